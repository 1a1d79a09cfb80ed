//! Describes a server's decisions about appending, replicating and committing entries.
//!
//! Each function words one variant of `raft_core::Reason`: what `server` did, why, and which section of the Raft paper
//! or dissertation covers it. A routine decision has no "why".

use playground_model::Section::{Dissertation, Paper};
use playground_text::{events, reasons, story};
use raft_core::{EntriesRejection, Index, NodeId, Term};

use super::Decision;
use crate::explain::refusals;

pub(super) fn sent_heartbeats(server: u64) -> Decision {
    Decision::routine(events::sent_heartbeats(server), Paper("5.2"))
}

pub(super) fn appended(server: u64, index: Index, term: Term) -> Decision {
    Decision::routine(events::appended(server, index.0, term.0), Paper("5.3"))
}

pub(super) fn accepted(server: u64, from: NodeId, matched: Index, appended: u64, truncated: u64) -> Decision {
    let what = events::accepted(server, from.0, matched.0, appended, truncated);
    Decision::routine(what, Paper("5.3"))
}

pub(super) fn rejected(server: u64, from: NodeId, rejection: EntriesRejection) -> Decision {
    let (why, section) = refusals::rejected(from.0, rejection);
    Decision::new(story::rejected_entries(server, from.0), why, section)
}

/// The leader lowered a follower's next index after a rejection.
pub(super) fn went_back(server: u64, to: NodeId, next_index: Index) -> Decision {
    let why = reasons::follower_differs(to.0);
    Decision::new(story::went_back(server, to.0, next_index.0), why, Paper("5.3"))
}

pub(super) fn reset_match_index(server: u64, from: NodeId, matched: Index) -> Decision {
    let why = reasons::follower_lost_entries(from.0, matched.0);
    Decision::new(story::reset_match_index(server, from.0), why, Dissertation("3.8"))
}

pub(super) fn noted_match(server: u64, from: NodeId, matched: Index) -> Decision {
    Decision::routine(events::matched(server, from.0, matched.0), Paper("5.3"))
}

/// A majority stores the entry, but the leader cannot commit it by counting replicas: it is from an earlier term.
pub(super) fn held_commit(server: u64, index: Index, entry_term: Term, current_term: Term) -> Decision {
    let why = reasons::of_earlier_term(entry_term.0, current_term.0);
    Decision::new(story::held_commit(server, index.0), why, Paper("5.4.2"))
}

pub(super) fn committed(server: u64, index: Index, servers: u64, needed: u64) -> Decision {
    let why = reasons::replicas(servers, needed);
    Decision::new(events::committed(server, index.0), why, Paper("5.3"))
}

pub(super) fn learned_commit(server: u64, from: NodeId, index: Index) -> Decision {
    let why = reasons::leader_commit_reaches(from.0, index.0);
    Decision::new(events::committed(server, index.0), why, Paper("5.3"))
}
