//! Decides how long each cue and each wait stays on screen.
//!
//! Cues of one kind that overlap, such as a candidate's four requests, form a *round*. The reader's *patience* is the
//! number of rounds of each kind that get their full time. Each further round gets half the time of the one before,
//! unless it leads straight to something new.

use std::mem::discriminant;

use playground_model::{Layer, Layers, MessageKind, StoryKind};

use super::cue::{Cue, Footage, Sight};
use super::pace::Demand;
use super::subtitle::READING_US;

/// The fastest message of a round crosses in this time, and the average one in about 0.7 s.
const FLIGHT_SECONDS: f64 = 0.65;
const DISK_WRITE_SECONDS: f64 = 0.15;
/// How long playback rests on an event.
const GLANCE_SECONDS: f64 = 0.55;
/// The longest wait, without the glance before it and the changes of speed.
const WAIT_SECONDS: f64 = 1.2;
/// A short wait plays this many times faster than a quiet cluster.
const WAIT_SPEEDUP: f64 = 2.0;
const SECONDS_TO_STOP_MIN: f64 = 1.2;
/// Cues up to this many glances before something new lead to it: a round trip, with its disk writes.
const LEAD_IN_GLANCES: u64 = 3;
const OPEN_ENDED_PATIENCE: u32 = 3;
/// With no stop to hurry to, endless elections keep this share of their time. Other repetitions become background.
const OPEN_ENDED_SHARE_MIN: f64 = 0.4;

/// The cues worth watching, each with the share of its full time that it gets.
pub(super) struct Attention<'a> {
    footage: &'a Footage,
    cues: Vec<(Cue, f64)>,
    /// Whether steady traffic fills the gaps between the cues. Only the wait for an election is then shortened.
    is_busy: bool,
}

impl<'a> Attention<'a> {
    pub(super) fn until_stop(footage: &'a Footage, layers: Layers, stop_us: u64, patience: u32) -> Attention<'a> {
        let visible = || footage.cues.iter().copied().filter(|cue| cue.is_visible(layers));
        if visible().any(|cue| cue.has_news()) {
            Attention::new(footage, visible().filter(Cue::has_news), patience, Some(stop_us))
        } else {
            // If nothing else happens, the first and last heartbeats are the subject.
            let mut attention = Attention::new(footage, visible(), 1, Some(stop_us));
            attention.cues.retain(|&(_, share)| share == 1.0);
            attention
        }
    }

    pub(super) fn open_ended(footage: &'a Footage, layers: Layers) -> Attention<'a> {
        let cues = footage
            .cues
            .iter()
            .copied()
            .filter(|cue| cue.has_news() && cue.is_visible(layers));
        let mut attention = Attention::new(footage, cues, OPEN_ENDED_PATIENCE, None);
        for (cue, share) in &mut attention.cues {
            if is_about_leadership(cue.sight) {
                *share = share.max(OPEN_ENDED_SHARE_MIN);
            }
        }
        let is_traffic = |cue: &Cue| {
            matches!(
                cue.sight,
                Sight::Message {
                    kind: MessageKind::Answer,
                    ..
                }
            )
        };
        attention.is_busy = attention
            .cues
            .iter()
            .any(|(cue, share)| is_traffic(cue) && *share < 1.0);
        attention.cues.retain(|&(_, share)| share >= OPEN_ENDED_SHARE_MIN);
        attention
    }

    fn new(
        footage: &'a Footage,
        cues: impl Iterator<Item = Cue>,
        patience: u32,
        stop_us: Option<u64>,
    ) -> Attention<'a> {
        let mut rounds = Rounds::default();
        let mut shares = Vec::new();
        for cue in cues {
            let repeats = rounds.count(cue, footage.glance_us).saturating_sub(patience);
            if repeats == 0 && is_turning_point(cue.sight) {
                rounds.0.retain(|round| is_turning_point(round.sight));
            }
            shares.push((cue, 0.5_f64.powi(repeats.min(16) as i32)));
        }

        let mut next_new_us = stop_us;
        for (cue, share) in shares.iter_mut().rev() {
            if *share == 1.0 && cue.is_headline() {
                next_new_us = Some(cue.from_us);
            } else if next_new_us.is_some_and(|us| us <= cue.from_us + LEAD_IN_GLANCES * footage.glance_us) {
                *share = 1.0;
            }
        }
        Attention {
            footage,
            cues: shares,
            is_busy: false,
        }
    }

    pub(super) fn cue_times(&self) -> impl Iterator<Item = u64> {
        self.cues.iter().map(|(cue, _)| cue.from_us)
    }

    pub(super) fn demands_until_stop(&self, from_us: u64, stop_us: u64, leisure: f64) -> Vec<Demand> {
        let (mut demands, quiet_from_us) = self.demands(from_us, Some(stop_us), leisure);
        demands.extend([
            self.wait(quiet_from_us, stop_us, leisure),
            Demand {
                from_us,
                to_us: stop_us,
                seconds: SECONDS_TO_STOP_MIN,
            },
            // Brake for the stop as for any event.
            Demand {
                from_us: stop_us,
                to_us: stop_us + self.footage.glance_us,
                seconds: GLANCE_SECONDS,
            },
        ]);
        demands
    }

    pub(super) fn open_ended_demands(&self, from_us: u64, to_us: u64, thinking_speed: Option<f64>) -> Vec<Demand> {
        let (mut demands, quiet_from_us) = self.demands(from_us, None, 1.0);
        let (from_us, speed) = match thinking_speed {
            Some(speed) => (from_us, speed),
            None => (quiet_from_us, self.footage.calm_speed),
        };
        demands.push(Demand::at_speed(from_us, to_us, speed));
        demands
    }

    /// The demands of the cues and of the waits between them, and the time at which the last cue is over. `leisure`
    /// scales everything but the flights.
    fn demands(&self, from_us: u64, stop_us: Option<u64>, leisure: f64) -> (Vec<Demand>, u64) {
        let glance_us = self.footage.glance_us;
        let mut demands = Vec::new();
        let mut quiet_from_us = from_us;
        for (nth, &(cue, share)) in self.cues.iter().enumerate() {
            let until = |to_us, seconds: f64| Demand {
                from_us: cue.from_us,
                to_us,
                seconds: seconds * share,
            };
            let demand = match cue.sight {
                // A lost message gets only halfway.
                Sight::Message { is_lost: true, .. } => until(cue.to_us, FLIGHT_SECONDS / 2.0),
                Sight::Message { .. } => until(cue.to_us, FLIGHT_SECONDS),
                Sight::DiskWrite => until(cue.to_us, DISK_WRITE_SECONDS * leisure),
                Sight::Event(..) => until(cue.from_us + glance_us, GLANCE_SECONDS * leisure),
            };
            if self.is_busy && !is_about_leadership(cue.sight) {
                demands.push(Demand::at_speed(quiet_from_us, cue.from_us, self.footage.calm_speed));
            }
            demands.extend([self.wait(quiet_from_us, cue.from_us, share * leisure), demand]);
            // A delayed message or a stalled disk must not hide the wait that it causes.
            quiet_from_us = quiet_from_us.max(demand.to_us.min(cue.from_us + 2 * glance_us));

            // Leave time to read about an event before the next one. Events in quick succession share that time.
            if cue.is_headline() && cue.from_us >= from_us {
                let later = self.cues[nth + 1..].iter().filter(|(next, _)| next.is_headline());
                let mut times = later.map(|(next, _)| next.from_us).chain(stop_us);
                let next_us = times.find(|&us| us >= cue.from_us + glance_us * 3 / 4);
                demands.extend(next_us.map(|us| until(us, READING_US as f64 / 1e6 * leisure)));
            }
        }
        (demands, quiet_from_us)
    }

    fn wait(&self, from_us: u64, to_us: u64, share: f64) -> Demand {
        let seconds = to_us.saturating_sub(from_us) as f64 / (WAIT_SPEEDUP * self.footage.calm_speed);
        Demand {
            from_us,
            to_us,
            seconds: seconds.min(WAIT_SECONDS) * share,
        }
    }
}

/// The latest round of each kind.
#[derive(Default)]
struct Rounds(Vec<Round>);

struct Round {
    sight: Sight,
    number: u32,
    until_us: u64,
}

impl Rounds {
    /// The number of the round to which the next cue belongs, counted from 1.
    fn count(&mut self, cue: Cue, glance_us: u64) -> u32 {
        let until_us = cue.from_us + glance_us;
        let Some(round) = self.0.iter_mut().find(|round| look_alike(round.sight, cue.sight)) else {
            self.0.push(Round {
                sight: cue.sight,
                number: 1,
                until_us,
            });
            return 1;
        };
        if cue.from_us > round.until_us {
            round.number += 1;
            round.until_us = until_us;
        }
        round.number
    }
}

fn look_alike(one: Sight, other: Sight) -> bool {
    match (one, other) {
        (
            Sight::Message { kind, is_lost, .. },
            Sight::Message {
                kind: other,
                is_lost: is_other_lost,
                ..
            },
        ) => discriminant(&kind) == discriminant(&other) && is_lost == is_other_lost,
        (Sight::Event(kind, who), Sight::Event(other_kind, other)) => {
            kind == other_kind && discriminant(&who) == discriminant(&other)
        }
        _ => one == other,
    }
}

/// After a turning point, everything else is new again.
fn is_turning_point(sight: Sight) -> bool {
    matches!(
        sight,
        Sight::Event(StoryKind::Elected | StoryKind::Crashed | StoryKind::Restarted, _)
    )
}

fn is_about_leadership(sight: Sight) -> bool {
    match sight {
        Sight::Message { kind, is_lost, .. } => kind.layer() == Layer::Elections && !is_lost,
        _ => is_turning_point(sight) || matches!(sight, Sight::Event(StoryKind::StartedElection, _)),
    }
}
