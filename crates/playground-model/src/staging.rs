//! The *staging* is what a film adds to one scene: the causes that take no time in the cluster, and the comparisons
//! that servers make. None of it is part of the cluster's state.

use std::rc::Rc;

use playground_text::Text;

use super::{Comparison, Effect, EffectKind, Focus, MessageView};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Staging {
    /// Messages that were dropped as they left, or have waited for a paused server, with how far they have come.
    pub messages: Vec<(MessageView, Share)>,
    /// The servers that are about to be timed out, with how much of their remaining time is still drawn.
    pub timers: Vec<(u64, Share)>,
    /// An operator's request, with the server that it goes to and how far it has come.
    pub request: Option<(Text, u64, Share)>,
    pub comparison: Option<(Comparison, Phase)>,
    /// The cluster times at which the film rests, in order.
    pub rests_us: Rc<[u64]>,
    pub past_focus: Option<PastFocus>,
}

/// The focus of a line that is over. What has receded under it stays so, until the next line begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastFocus {
    pub focus: Focus,
    /// The cluster time at which the line has ended.
    pub until_us: u64,
}

/// How far a comparison has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The reader has clicked the message, so the result is shown while it is still on its way.
    Previewed,
    /// The message has arrived, and the picture waits. The close-up has faded in this far.
    Held(Share),
    /// The receiver has acted.
    Decided,
}

/// A number from 0 to 1 that can be compared exactly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share(u16);

impl Share {
    pub const WHOLE: Share = Share(u16::MAX);

    pub fn new(share: f64) -> Share {
        Share((share * f64::from(u16::MAX)) as u16)
    }

    pub fn get(self) -> f64 {
        f64::from(self.0) / f64::from(u16::MAX)
    }
}

impl Staging {
    pub fn is_moving(&self) -> bool {
        self.request.is_some() || !self.messages.is_empty() || !self.timers.is_empty() || self.comparison.is_some()
    }

    /// What remains for a reader who prefers reduced motion: the comparison and the request, with everything in its
    /// place.
    #[must_use]
    pub fn without_motion(self) -> Staging {
        let settled = |(comparison, phase)| match phase {
            Phase::Held(_) => (comparison, Phase::Held(Share::WHOLE)),
            Phase::Decided | Phase::Previewed => (comparison, phase),
        };
        Staging {
            comparison: self.comparison.map(settled),
            request: self.request.map(|(text, server, _)| (text, server, Share::WHOLE)),
            past_focus: self.past_focus,
            ..Staging::default()
        }
    }

    /// The comparison, until its receiver acts. Its result would then cover the reply, or the changed entries.
    pub fn close_up(&self) -> Option<(Comparison, Phase)> {
        self.comparison.filter(|&(_, phase)| phase != Phase::Decided)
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
