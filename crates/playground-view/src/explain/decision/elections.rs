//! Describes a server's decisions about timeouts, terms and votes.
//!
//! Each function words one variant of `raft_core::Reason`: what `server` did, why, and which section of the Raft paper
//! or dissertation covers it.

use playground_model::Section::{Dissertation, Paper};
use playground_text::{events, messages, reasons, server as roles, story};
use raft_core::{NodeId, Term, VoteDenial};

use super::Decision;
use crate::explain::refusals::denied;

pub(super) fn timed_out(server: u64, term: Term, waited_us: u64) -> Decision {
    let what = story::started_election(server, term.0);
    match waited_us {
        // The model checker has no clocks and reports a wait of zero, which is not worth mentioning.
        0 => Decision::routine(what, Paper("5.2")),
        _ => Decision::new(what, reasons::election_timed_out(waited_us / 1_000), Paper("5.2")),
    }
}

pub(super) fn began_pre_vote(server: u64, next_term: Term, waited_us: u64) -> Decision {
    let why = reasons::checks_before_election(waited_us / 1_000);
    Decision::new(story::started_pre_vote(server, next_term.0), why, Dissertation("9.6"))
}

pub(super) fn granted_pre_vote(server: u64, to: NodeId, next_term: Term) -> Decision {
    let what = messages::grants_pre_vote(server, to.0, next_term.0);
    let why = reasons::no_leader_heard(to.0);
    Decision::new(what, why, Dissertation("9.6"))
}

pub(super) fn denied_pre_vote(server: u64, to: NodeId, denial: VoteDenial) -> Decision {
    let (why, section) = match denial {
        VoteDenial::LowerTerm { mine, theirs } => {
            (reasons::term_has_begun(to.0, mine.0, theirs.0), Dissertation("9.6"))
        }
        _ => denied(server, to.0, denial),
    };
    Decision::new(messages::denies_pre_vote(server, to.0), why, section)
}

pub(super) fn counted_pre_vote(server: u64, from: NodeId, granted: bool, votes: u64, needed: u64) -> Decision {
    let what = if granted {
        events::counted_pre_vote(server, from.0)
    } else {
        events::noted_pre_vote_denial(server, from.0)
    };
    Decision::new(what, reasons::pre_votes_so_far(votes, needed), Dissertation("9.6"))
}

/// The first stage of a two-stage election: the server has timed out, and waits `delay_us` before it requests votes.
pub(super) fn began_delay(server: u64, term: Term, waited_us: u64, delay_us: u64) -> Decision {
    let what = story::waits_to_campaign(server, term.0, delay_us / 1_000);
    let why = reasons::heartbeat_timed_out(waited_us / 1_000);
    Decision::new(what, why, Paper("5.2"))
}

/// The second stage: the server requests votes. `own_vote` is whether it has voted for itself.
pub(super) fn ended_delay(server: u64, term: Term, own_vote: bool) -> Decision {
    let what = if own_vote {
        story::started_election(server, term.0)
    } else {
        story::started_election_without_own_vote(server, term.0)
    };
    Decision::new(what, reasons::wait_ended(), Paper("5.2"))
}

pub(super) fn postponed(server: u64) -> Decision {
    Decision::new(story::postponed_election(server), reasons::disk_is_busy(), Paper("5.2"))
}

/// The reason does not say whether these were votes or pre-votes.
pub(super) fn asked_again(server: u64, servers: u64) -> Decision {
    let what = story::asked_voters_again(server, vec![story::voters(servers)]);
    let why = reasons::no_reply();
    Decision::new(what, why, Paper("5.1"))
}

pub(super) fn moved_to_term(server: u64, from: NodeId, mine: Term, theirs: Term) -> Decision {
    let why = reasons::higher_term(from.0, mine.0, theirs.0);
    Decision::new(story::moved_to_term(server, theirs.0), why, Paper("5.1"))
}

pub(super) fn granted_vote(server: u64, to: NodeId, term: Term) -> Decision {
    let why = reasons::vote_free(to.0);
    Decision::new(story::granted_vote(server, to.0, term.0), why, Paper("5.2"))
}

pub(super) fn denied_vote(server: u64, to: NodeId, denial: VoteDenial) -> Decision {
    let (why, section) = denied(server, to.0, denial);
    Decision::new(story::denied_vote(server, to.0), why, section)
}

pub(super) fn counted_vote(server: u64, from: NodeId, granted: bool, votes: u64, needed: u64) -> Decision {
    let what = if granted {
        events::counted_vote(server, from.0)
    } else {
        events::noted_denial(server, from.0)
    };
    Decision::new(what, reasons::votes_so_far(votes, needed), Paper("5.2"))
}

pub(super) fn won(server: u64, term: Term, votes: u64, needed: u64) -> Decision {
    Decision::new(story::elected(server, term.0), roles::won(votes, needed), Paper("5.2"))
}

pub(super) fn heard_leader(server: u64, leader: NodeId, term: Term, was_candidate: bool) -> Decision {
    let what = if was_candidate {
        story::lost_election(server, leader.0)
    } else {
        events::follows(server, leader.0)
    };
    Decision::new(what, reasons::another_won(leader.0, term.0), Paper("5.2"))
}

pub(super) fn lost_quorum(server: u64) -> Decision {
    Decision::new(story::resigned(server), reasons::quorum_lost(), Dissertation("6.2"))
}
