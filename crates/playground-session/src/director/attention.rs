//! Decides how long each cue and each wait stays on screen.
//!
//! Cues of one kind that overlap, such as a candidate's four requests, form a *round*. The reader's *patience* is the
//! number of rounds of each kind that get their full time. Each further round gets half the time of the one before,
//! unless a line is about it.
//!
//! A puzzle keeps its waits until the reader's moves are certain to solve it.

use std::mem::discriminant;
use std::ops::Range;

use playground_model::{Layer, Layers, MessageKind, StoryKind};

use super::cue::{Cue, Footage, Sight};
use super::pace::Demand;

/// The fastest message of a round crosses in this time, and the average one in about 0.7 s.
pub(super) const FLIGHT_SECONDS: f64 = 0.65;
const DISK_WRITE_SECONDS: f64 = 0.15;
/// How long playback rests on an event.
const GLANCE_SECONDS: f64 = 0.55;
/// The longest wait, without the glance before it and the changes of speed.
const WAIT_SECONDS: f64 = 1.2;
/// A short wait plays this many times faster than a quiet cluster.
const WAIT_SPEEDUP: f64 = 2.0;
const SECONDS_TO_STOP_MIN: f64 = 1.2;
const PATIENCE: u32 = 2;
const OPEN_ENDED_PATIENCE: u32 = 3;
/// With no stop to hurry to, endless elections keep this share of their time. Other repetitions become background.
const OPEN_ENDED_SHARE_MIN: f64 = 0.4;

/// The cues worth watching, each with the share of its full time that it gets.
pub(super) struct Attention<'a> {
    footage: &'a Footage,
    cues: Vec<(Cue, f64)>,
    /// When the answers of a steady traffic are sent, which is only background. A gap is no wait while they go on.
    traffic_us: Vec<u64>,
}

impl<'a> Attention<'a> {
    /// The cues in a `watched` stretch are never repetitions.
    pub(super) fn until_stop(footage: &'a Footage, layers: Layers, watched: &[Range<u64>]) -> Attention<'a> {
        let mut attention = Attention::new(footage, layers, PATIENCE);
        for (cue, share) in &mut attention.cues {
            if watched
                .iter()
                .any(|stretch| cue.from_us < stretch.end && stretch.start <= cue.to_us)
            {
                *share = 1.0;
            }
        }
        attention
    }

    pub(super) fn open_ended(footage: &'a Footage, layers: Layers) -> Attention<'a> {
        let mut attention = Attention::new(footage, layers, OPEN_ENDED_PATIENCE);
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
        let traffic = attention
            .cues
            .iter()
            .filter(|(cue, share)| is_traffic(cue) && *share < 1.0);
        attention.traffic_us = traffic.map(|(cue, _)| cue.from_us).collect();
        attention.cues.retain(|&(_, share)| share >= OPEN_ENDED_SHARE_MIN);
        attention
    }

    fn new(footage: &'a Footage, layers: Layers, patience: u32) -> Attention<'a> {
        let mut rounds = Rounds::default();
        let mut shares = Vec::new();
        for &cue in footage
            .cues
            .iter()
            .filter(|cue| cue.has_news() && cue.is_visible(layers))
        {
            let repeats = rounds.count(cue, footage.glance_us).saturating_sub(patience);
            if repeats == 0 && is_turning_point(cue.sight) {
                rounds.0.retain(|round| is_turning_point(round.sight));
            }
            shares.push((cue, 0.5_f64.powi(repeats.min(16) as i32)));
        }
        Attention {
            footage,
            cues: shares,
            traffic_us: Vec::new(),
        }
    }

    pub(super) fn cue_times(&self) -> impl Iterator<Item = u64> {
        self.cues.iter().map(|(cue, _)| cue.from_us)
    }

    pub(super) fn demands_until_stop(&self, from_us: u64, stop_us: u64) -> Vec<Demand> {
        let (mut demands, quiet_from_us) = self.demands(from_us);
        demands.extend([
            self.wait(quiet_from_us, stop_us, 1.0),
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
        let (mut demands, quiet_from_us) = self.demands(from_us);
        let (from_us, speed) = match thinking_speed {
            Some(speed) => (from_us, speed),
            None => (quiet_from_us, self.footage.calm_speed),
        };
        demands.push(Demand::at_speed(from_us, to_us, speed));
        demands
    }

    /// The demands of the cues and of the waits between them, and the time at which the last cue is over.
    fn demands(&self, from_us: u64) -> (Vec<Demand>, u64) {
        let glance_us = self.footage.glance_us;
        let mut demands = Vec::new();
        let mut quiet_from_us = from_us;
        for &(cue, share) in &self.cues {
            let until = |to_us, seconds: f64| Demand {
                from_us: cue.from_us,
                to_us,
                seconds: seconds * share,
            };
            let demand = match cue.sight {
                // A lost message gets only halfway.
                Sight::Message { is_lost: true, .. } => until(cue.to_us, FLIGHT_SECONDS / 2.0),
                Sight::Message { .. } => until(cue.to_us, FLIGHT_SECONDS),
                Sight::DiskWrite => until(cue.to_us, DISK_WRITE_SECONDS),
                Sight::Event(..) => until(cue.from_us + glance_us, GLANCE_SECONDS),
            };
            if let Some(&busy_until_us) = self.traffic_us.iter().rfind(|&&us| us <= cue.from_us) {
                demands.push(Demand::at_speed(quiet_from_us, busy_until_us, self.footage.calm_speed));
            }
            demands.extend([self.wait(quiet_from_us, cue.from_us, share), demand]);
            // A delayed message or a stalled disk must not hide the wait that it causes.
            quiet_from_us = quiet_from_us.max(demand.to_us.min(cue.from_us + 2 * glance_us));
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
