//! Looks for evidence of why a cluster does not recover. Only behavior that repeats after the faults have ended counts.
//!
//! A stall breaks no guarantee, so no single event proves a bug. The functions here replay the trace from `healed_us`,
//! when the faults ended, and look for an event that a healthy cluster would not repeat. The result is `Evidence`: one
//! such event and the suspects, the bugs that fit it.

mod elections;
mod exchange;
mod rejections;
mod repeats;
mod suspect;

use raft_trace_check::{History, Role};

pub(crate) use self::elections::explain_missing_leader;
pub(crate) use self::exchange::Exchange;
use self::rejections::RejectedRequest;
pub(crate) use self::repeats::{detect_split_votes, detect_stuck_candidate};
pub(crate) use self::suspect::Suspect;

/// How often an event must occur to count as evidence. A single occurrence can be the effect of a delayed message.
const REPEATS_MIN: usize = 5;

/// An event that repeats, its description and the bugs that could cause it.
pub(crate) struct Evidence {
    pub(crate) event: usize,
    pub(crate) what: String,
    pub(crate) causes: Vec<Suspect>,
}

/// Explains why the last leader commits nothing, or keeps sending a request that a follower rejects. `exchange` is the
/// request and reply that keep repeating, if there are any. The first explanation that fits wins.
pub(crate) fn explain_missing_progress(history: &History, exchange: Option<&Exchange>) -> Option<Evidence> {
    let end = history.state(history.events().len());
    let leaders = repeats::server_ids(history).filter(|&id| end.server(id).role == Role::Leader);
    let leader = leaders.max_by_key(|&id| end.server(id).term)?;
    let rejected = exchange.and_then(|exchange| RejectedRequest::of(history, &end, leader, exchange));
    if let Some(request) = &rejected
        && let Some(evidence) = request.detect_wrong_previous_term()
    {
        return Some(evidence);
    }
    if let Some(evidence) = repeats::detect_stuck_leader(history, &end, leader) {
        return Some(evidence);
    }
    rejected?.explain()
}
