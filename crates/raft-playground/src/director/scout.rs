//! Finds the cues ahead of the cursor in a simulated cluster, by playing a copy.

use std::collections::BTreeMap;

use playground_model::MessageKind;
use playground_view::explain::story::{Narrator, StoryLine};
use playground_view::{confirms_nothing, kind_of};
use raft_core::{NodeId, Reason, Seq};
use raft_sim::{Event, EventKind, InFlight, MessageId, Timeline};

use super::cue::{Cue, Footage, Sight};

pub(crate) const GLANCE_US: u64 = 12_000;
/// The time between two heartbeats of a quiet cluster. The default cluster is then 25 times slower than real time.
const BEAT_SECONDS: f64 = 1.875;
/// Without a stop, the search covers this many of the longest election timeouts.
const TIMEOUTS_AHEAD: u64 = 3;
/// The most simulation steps to search with a stop, and without one. The latter must fit between two frames.
pub(crate) const STEPS_MAX: u64 = 20_000;
pub(crate) const OPEN_ENDED_STEPS_MAX: u64 = 600;

/// The cues up to `until_us`, or for the next few election timeouts. They include the messages that are under way, and
/// those lines in `told` that are about this very moment.
pub(crate) fn look_ahead(timeline: &Timeline, told: &[StoryLine], until_us: Option<u64>) -> Footage {
    let world = timeline.world();
    let now_us = world.now().0;
    let settings = world.settings();
    let (mut end_us, steps_max) = match until_us {
        Some(us) => (us, STEPS_MAX),
        None => (
            now_us + TIMEOUTS_AHEAD * settings.election_timeout_us_max,
            OPEN_ENDED_STEPS_MAX,
        ),
    };

    let mut scout = Scout::default();
    let just_told = told
        .iter()
        .rev()
        .map(|line| &line.story)
        .take_while(|line| line.at_us == now_us);
    scout
        .cues
        .extend(just_told.map(|line| Cue::event(now_us, line.kind, line.who)));
    for packet in world.in_flight() {
        scout.add_message(timeline, packet, kind_of(packet) == MessageKind::Heartbeat);
    }

    let mut copy = timeline.fork();
    let mut narrator = Narrator::new(&copy);
    while copy.next_step_at().is_some_and(|at| at.0 <= end_us) {
        if copy.world().steps() == world.steps() + steps_max {
            end_us = copy.world().now().0;
            break;
        }
        copy.step_forward();
        narrator.update(&copy);
        scout.add_step(&copy, &narrator);
    }

    // A caption may be about a retry that is still on its way.
    for packet in copy
        .world()
        .in_flight()
        .filter(|packet| until_us.is_some() && !packet.lost)
    {
        if !matches!(kind_of(packet), MessageKind::Heartbeat | MessageKind::Accepted) {
            scout.mark_as_news(packet.id);
        }
    }
    scout.cues.sort_by_key(|cue| cue.from_us);
    Footage {
        cues: scout.cues,
        end_us,
        glance_us: GLANCE_US,
        calm_speed: settings.heartbeat_interval_us as f64 / BEAT_SECONDS,
    }
}

#[derive(Default)]
struct Scout {
    cues: Vec<Cue>,
    /// The index of each message's cue.
    messages: BTreeMap<MessageId, usize>,
    /// When each disk write began.
    writes: BTreeMap<(Option<NodeId>, Seq), u64>,
}

impl Scout {
    /// Adds the cues of the step that has just been taken.
    fn add_step(&mut self, timeline: &Timeline, narrator: &Narrator) {
        let world = timeline.world();
        let now_us = world.now().0;
        let events = timeline.events();
        let events = &events[events.partition_point(|event| event.step < world.steps())..];

        // A loss is seen on the message itself, and a cut link repeats it at every heartbeat.
        let lines = narrator.lines_of_step(world.steps());
        let lines = lines.filter(|line| !matches!(line.event.kind, EventKind::Lost { .. }));
        let count_before = self.cues.len();
        self.cues
            .extend(lines.map(|line| Cue::event(now_us, line.story.kind, line.story.who)));
        let is_told = self.cues.len() > count_before;

        for event in events {
            match event.kind {
                EventKind::Delivered { message, .. } if is_told => self.mark_as_news(message),
                EventKind::WriteIssued { seq, .. } => {
                    self.writes.insert((event.server, seq), now_us);
                }
                EventKind::WriteDurable { seq } => {
                    if let Some(from_us) = self.writes.remove(&(event.server, seq)) {
                        self.cues.push(Cue {
                            from_us,
                            to_us: now_us,
                            sight: Sight::DiskWrite,
                        });
                    }
                }
                _ => {}
            }
        }

        let is_retry = events.iter().any(is_retry_timer);
        for packet in world.in_flight() {
            match self.messages.get(&packet.id) {
                // A command can delay or drop a message on its way.
                Some(&index) => self.cues[index].to_us = packet.ends_at().0,
                None => self.add_message(timeline, packet, is_retry),
            }
        }
    }

    fn mark_as_news(&mut self, message: MessageId) {
        if let Some(&index) = self.messages.get(&message)
            && let Sight::Message { has_news, .. } = &mut self.cues[index].sight
        {
            *has_news = true;
        }
    }

    fn add_message(&mut self, timeline: &Timeline, packet: &InFlight, is_retry: bool) {
        self.messages.insert(packet.id, self.cues.len());
        self.cues.push(Cue {
            from_us: packet.sent_at.0,
            to_us: packet.ends_at().0,
            sight: Sight::Message {
                kind: kind_of(packet),
                has_news: !is_retry && !confirms_nothing(timeline, packet),
                is_lost: packet.lost,
            },
        });
    }
}

fn is_retry_timer(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Because(Reason::HeartbeatDue | Reason::VotesAskedAgain { .. })
    )
}
