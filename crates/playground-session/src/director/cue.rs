//! A *cue* is something to see in a simulation or a trace: a message in flight, a disk write or an event.

use playground_model::{Actor, Layer, Layers, MessageKind, StoryKind};
use playground_view::decisions::Decision;
use playground_view::explain::happening::{Happening, What};
use raft_sim::{Instant, Moment};

use super::flights::Flight;
use super::gesture::{Gesture, GestureKind};

/// The cues of a stretch, and the time scales of its cluster.
#[derive(Clone, Debug)]
pub struct Footage {
    /// Sorted by their start.
    pub cues: Vec<Cue>,
    /// In order. A trace has none.
    pub happenings: Vec<Happening>,
    /// The [upshots](Happening::upshot) of those happenings that have one, in order.
    pub upshots: Vec<Happening>,
    /// In the order in which they leave. A trace has none.
    pub flights: Vec<Flight>,
    /// In order. A trace has none.
    pub gestures: Vec<Gesture>,
    /// In order, without the routine ones. Only the way to a stop has any, and a trace has none.
    pub decisions: Vec<Decision>,
    /// Whether a write was committed before the stretch.
    pub follows_commit: bool,
    /// Where the stretch begins. In a trace, only the times of moments mean anything.
    pub from: Moment,
    /// The time of each simulation step after `from`.
    pub step_times_us: Vec<u64>,
    /// How far the search got. In a busy cluster, that can be less than was asked for.
    pub end_us: u64,
    /// For how long an event's marks are fresh. This is about one message's flight.
    pub glance_us: u64,
    /// The cluster time per second at which a quiet cluster plays.
    pub calm_speed: f64,
}

/// Something to see. An event starts and ends at the same time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cue {
    pub from_us: u64,
    pub to_us: u64,
    pub sight: Sight,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Sight {
    /// A message in flight. Heartbeats, their replies and retries bring news only if their arrival changes something.
    Message {
        kind: MessageKind,

        has_news: bool,
        is_lost: bool,
    },
    DiskWrite,
    /// An event that has a line in the story.
    Event(StoryKind, Actor),
}

impl Cue {
    pub(crate) fn event(at_us: u64, kind: StoryKind, who: Actor) -> Cue {
        Cue {
            from_us: at_us,
            to_us: at_us,
            sight: Sight::Event(kind, who),
        }
    }

    pub(crate) fn has_news(&self) -> bool {
        !matches!(self.sight, Sight::Message { has_news: false, .. })
    }

    pub(super) fn is_visible(&self, layers: Layers) -> bool {
        match self.sight {
            Sight::Message { kind, .. } => layers.has(kind.layer()),
            Sight::DiskWrite => layers.has(Layer::Details) || layers.has(Layer::Disks),
            Sight::Event(_, who) => layers.shows_actor(who),
        }
    }
}

impl Footage {
    /// The moment after everything that happens up to a time.
    pub(crate) fn moment_at(&self, us: u64) -> Moment {
        Moment {
            step: self.from.step + self.step_times_us.partition_point(|&step_us| step_us <= us) as u64,
            at: Instant(us),
        }
    }

    /// Puts the upshots in the place of their happenings.
    pub(super) fn tell_upshots(&mut self) {
        for upshot in self.upshots.drain(..) {
            if let Ok(index) = self
                .happenings
                .binary_search_by_key(&upshot.moment, |happening| happening.moment)
            {
                self.happenings[index] = upshot;
            }
        }
    }

    /// The part between two moments.
    pub(super) fn between(&self, from: Moment, to: Moment) -> Footage {
        let mut part = self.clone();
        part.follows_commit |= self
            .happenings_between(self.from, from)
            .iter()
            .any(|earlier| earlier.what.commits_writes());
        part.happenings = self.happenings_between(from, to).to_vec();
        part.step_times_us = self
            .step_times_us
            .iter()
            .copied()
            .skip(from.step.saturating_sub(self.from.step) as usize)
            .collect();
        part.from = from;
        part
    }

    /// The moment before the step that has led to `moment`, and before any commands that have forced it to time out.
    pub(super) fn before_cause(&self, moment: Moment) -> Moment {
        let mut before = just_before(moment);
        for gesture in self.gestures.iter().rev() {
            if gesture.moment == before && matches!(gesture.kind, GestureKind::Timeout { .. }) {
                before = just_before(before);
            }
        }
        before
    }

    /// The happenings after `from`, up to and including `to`.
    pub(super) fn happenings_between(&self, from: Moment, to: Moment) -> &[Happening] {
        let later = self.happenings_after(from);
        &later[..later.partition_point(|happening| happening.moment <= to)]
    }

    pub(super) fn time_of_step(&self, step: u64) -> Option<Instant> {
        let index = usize::try_from(step.checked_sub(self.from.step + 1)?).ok()?;
        self.step_times_us.get(index).copied().map(Instant)
    }

    pub(super) fn happenings_after(&self, moment: Moment) -> &[Happening] {
        &self.happenings[self.happenings.partition_point(|happening| happening.moment <= moment)..]
    }

    /// The step whose event a script has waited for, if it went on after `step`. The messages that a `drop every`
    /// catches are dropped in between.
    pub(super) fn awaited_step(&self, mut step: u64) -> u64 {
        let until = self
            .happenings
            .partition_point(|happening| happening.moment.step <= step);
        for happening in self.happenings[..until].iter().rev() {
            if happening.moment.step != step || !matches!(happening.what, What::IsDropped { .. }) {
                break;
            }
            step -= 1;
        }
        step
    }

    /// When the cluster has settled: a glance into the first gap in the news, from `us` on, that exceeds `quiet_us`.
    pub(crate) fn settles_at(&self, mut us: u64, quiet_us: u64) -> u64 {
        for cue in self.cues.iter().filter(|cue| cue.has_news()) {
            if cue.from_us <= us + quiet_us {
                us = us.max(cue.to_us);
            }
        }
        us + self.glance_us
    }
}

/// The same time, but before the step that has led to `moment`.
pub(super) fn just_before(moment: Moment) -> Moment {
    Moment {
        step: moment.step.saturating_sub(1),
        ..moment
    }
}
