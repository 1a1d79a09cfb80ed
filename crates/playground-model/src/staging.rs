//! What a film draws of causes that take no time in the cluster. None of it is part of the cluster's state.

use std::rc::Rc;

use super::{Effect, EffectKind, MessageView};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Staging {
    /// Messages that were dropped as they left, or have waited for a paused server, with how far they have come.
    pub messages: Vec<(MessageView, Share)>,
    /// The servers that are about to be timed out, with how much of their remaining time is still drawn.
    pub timers: Vec<(u64, Share)>,
    /// The cluster times at which the film rests, in order.
    pub rests_us: Rc<[u64]>,
}

/// A number from 0 to 1 that can be compared exactly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share(u16);

impl Share {
    pub fn new(share: f64) -> Share {
        Share((share * f64::from(u16::MAX)) as u16)
    }

    pub fn get(self) -> f64 {
        f64::from(self.0) / f64::from(u16::MAX)
    }
}

impl Staging {
    pub fn is_moving(&self) -> bool {
        !self.messages.is_empty() || !self.timers.is_empty()
    }

    /// The factor for the time that a server's timer has left.
    pub fn timer_factor(&self, server: u64) -> f64 {
        let timer = self.timers.iter().find(|(id, _)| *id == server);
        timer.map_or(1.0, |(_, share)| share.get())
    }

    /// An effect's progress from 0 to 1, unless it is over. An entry slides faster if that gets it into its tray before
    /// the picture rests.
    pub fn progress_of(&self, effect: &Effect, now_us: u64) -> Option<f64> {
        let next_rest_us = self.rests_us.iter().find(|&&us| us >= effect.at_us);
        let lasts_us = match (&effect.kind, next_rest_us) {
            // Playback rests a microsecond early if another step is due at the same time.
            (EffectKind::Received { .. }, Some(rest_us)) => {
                effect.lasts_us.min((rest_us - effect.at_us).saturating_sub(1))
            }
            _ => effect.lasts_us,
        };
        let age_us = now_us.checked_sub(effect.at_us)?;
        (age_us < lasts_us).then(|| age_us as f64 / lasts_us as f64)
    }
}
