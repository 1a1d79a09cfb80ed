//! Keeps free play up with a user who acts faster than the effects can be shown.
//!
//! *Haste* is a factor on the speed of a quiet cluster and of waits. Nothing then plays slower than a quiet cluster. It
//! applies from the second of two actions in quick succession until the user rests. Time that was lost to a lesson's
//! film is made up for, and the haste lasts while a leader could commit requests that are queued or were sent to a
//! crashed server. Puzzles and constant speeds keep their pace.

/// An action's effects take about this long to show, so an action that follows sooner is a quick one.
const REST_US: u64 = 2_500_000;
/// A message then crosses in about a fifth of a second.
const HASTE: f64 = 1.6;
/// Playback may be this far behind that speed, because the first of the quick actions has played at leisure. Any more
/// is made up for in the same time again.
const SLACK_SECONDS: f64 = 2.0;
const LAG_SECONDS_MAX: f64 = 6.0;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Haste {
    /// `None` once the user has rested.
    last_action: Option<LastAction>,
}

#[derive(Clone, Copy, Debug)]
struct LastAction {
    cluster_us: u64,
    /// The real time for which playback has run since.
    age_us: u64,
    /// How far playback was behind. `None` if this was not a quick action.
    lag_seconds: Option<f64>,
}

impl Haste {
    /// Actions without a frame between them count as one.
    pub(crate) fn note_action(&mut self, now_us: u64, calm_speed: f64) {
        let lag_seconds = self.last_action.and_then(|last| {
            if last.age_us == 0 {
                return last.lag_seconds;
            }
            let shown_seconds = now_us.saturating_sub(last.cluster_us) as f64 / (HASTE * calm_speed);
            let lag_seconds = last.lag_seconds.unwrap_or(0.0) + last.age_us as f64 / 1e6 - shown_seconds;
            Some(lag_seconds.clamp(0.0, LAG_SECONDS_MAX))
        });
        self.last_action = Some(LastAction {
            cluster_us: now_us,
            age_us: 0,
            lag_seconds,
        });
    }

    pub(crate) fn advance(&mut self, elapsed_us: u64) {
        if let Some(last) = &mut self.last_action {
            last.age_us += elapsed_us;
        }
        self.last_action.take_if(|last| last.age_us >= REST_US);
    }

    /// `None` unless the user is acting quickly, or has left a backlog of requests that the cluster is working through.
    pub(crate) fn factor(&self, has_backlog: bool) -> Option<f64> {
        match self.last_action.and_then(|last| last.lag_seconds) {
            Some(lag_seconds) => Some(HASTE * (lag_seconds / SLACK_SECONDS).max(1.0)),
            None => has_backlog.then_some(HASTE),
        }
    }
}
