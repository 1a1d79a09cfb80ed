//! Decisions during a leadership transfer.

use playground_model::Section::Dissertation;
use playground_text::{reasons, story};
use raft_core::{NodeId, Term};

use super::Decision;

pub(super) fn began(server: u64, to: NodeId) -> Decision {
    let why = reasons::successor_catches_up(to.0);
    Decision::new(story::started_transfer(server, to.0), why, Dissertation("3.10"))
}

pub(super) fn sent_timeout_now(server: u64, to: NodeId) -> Decision {
    let why = reasons::successor_has_all(to.0);
    Decision::new(story::sent_timeout_now(server, to.0), why, Dissertation("3.10"))
}

pub(super) fn received_timeout_now(server: u64, from: NodeId, term: Term) -> Decision {
    let why = reasons::leader_transfers(from.0);
    Decision::new(story::started_election(server, term.0), why, Dissertation("3.10"))
}

pub(super) fn abandoned(server: u64, to: NodeId) -> Decision {
    let why = reasons::successor_silent(to.0);
    Decision::new(story::abandoned_transfer(server, to.0), why, Dissertation("3.10"))
}
