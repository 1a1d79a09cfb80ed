//! The lines about timeouts, votes and changes of role.

use raft_core::{Body, Reason};
use raft_sim::EventKind;

use super::replication::deletes;
use super::{Claim, Oracle, Table};

pub(super) const CHECKS: Table = &[
    ("campaigns", |oracle, fact| {
        times_out(oracle, fact) && asks_for_votes(oracle, fact)
    }),
    ("campaigns_in", |oracle, fact| {
        times_out(oracle, fact) && asks_for_votes(oracle, fact) && enters_term(oracle, fact)
    }),
    ("becomes_candidate", |oracle, fact| {
        times_out(oracle, fact) && oracle.now.is_candidate(fact.who())
    }),
    ("campaigns_again", |oracle, fact| {
        oracle.before.is_candidate(fact.who()) && oracle.now.is_candidate(fact.who()) && enters_term(oracle, fact)
    }),
    ("campaigns_after_wait", |oracle, fact| {
        oracle.before.world.waits_to_campaign(fact.who()) && asks_for_votes(oracle, fact)
    }),
    ("campaigns_after_pre_vote", |oracle, fact| {
        let server = fact.who();
        oracle.begins(|cluster| cluster.is_candidate(server))
            && oracle.now.is_quorum(server, |voter| oracle.had_vote(server, voter))
    }),
    ("campaigns_alone", |oracle, fact| {
        oracle.now.is_sole_voter(fact.who()) && oracle.now.is_candidate(fact.who())
    }),
    ("campaigns_on_stalled_disk", |oracle, fact| {
        let server = fact.who();
        let is_new = !oracle.before.is_candidate(server) || oracle.before.term(server) < oracle.now.term(server);
        oracle.now.is_candidate(server) && is_new && oracle.now.is_stalled(server)
    }),
    ("takes_over", |oracle, fact| {
        oracle.received_body() == Some(&Body::TimeoutNow) && asks_for_votes(oracle, fact)
    }),
    ("asks_for_pre_votes", |oracle, fact| {
        times_out(oracle, fact) && oracle.has_sent(fact.who(), |body| matches!(body, Body::RequestPreVote { .. }))
    }),
    ("waits_to_campaign", |oracle, fact| {
        times_out(oracle, fact) && enters_term(oracle, fact) && oracle.now.world.waits_to_campaign(fact.who())
    }),
    ("cannot_campaign", |oracle, fact| {
        times_out(oracle, fact) && oracle.now.disk(fact.who()).is_some_and(|disk| disk.pending() > 0)
    }),
    ("votes", |oracle, fact| hears(oracle, fact) && votes(oracle, fact)),
    ("would_vote", |oracle, fact| {
        hears(oracle, fact) && grants_pre_vote(oracle, fact)
    }),
    ("denies_old_term", |oracle, fact| {
        let candidate = fact.whom();
        let its_term = oracle
            .now
            .term(candidate)
            .max(oracle.now.saved_state(candidate).current_term);
        denies(oracle, fact) && gets_old_message(oracle, fact) && its_term < oracle.now.term(fact.who())
    }),
    ("denies_second_vote", |oracle, fact| {
        denies(oracle, fact)
            && oracle
                .now
                .world
                .voted_for(fact.who())
                .is_some_and(|other| other != fact.whom())
    }),
    ("denies_old_log", |oracle, fact| {
        denies(oracle, fact) && oracle.now.last_position(fact.whom()) < oracle.now.last_position(fact.who())
    }),
    ("denies_old_report", |oracle, fact| {
        denies(oracle, fact)
            && oracle.candidate_log_end() < Some(oracle.now.last_position(fact.who()))
            && !is_late(oracle, fact)
    }),
    ("denies_late", |oracle, fact| {
        denies(oracle, fact) && is_late(oracle, fact)
    }),
    ("denies", denies),
    ("defends_leader", |oracle, fact| {
        denies(oracle, fact) && oracle.now.known_leader(fact.who()).is_some()
    }),
    ("denies_as_leader", |oracle, fact| {
        denies(oracle, fact) && oracle.now.leads(fact.who())
    }),
    ("becomes_leader", wins),
    ("wins", wins_with_votes),
    ("wins_term", |oracle, fact| {
        wins_with_votes(oracle, fact) && is_in_term(oracle, fact)
    }),
    ("wins_both", |oracle, fact| {
        wins(oracle, fact)
            && is_in_term(oracle, fact)
            && oracle.before.is_joint(fact.who())
            && has_majority(oracle, fact)
    }),
    ("gives_way", |oracle, fact| {
        hears(oracle, fact)
            && oracle.begins(|cluster| !cluster.campaigns(fact.who()))
            && oracle.now.known_leader(fact.who()) == Some(fact.whom())
            && oracle.has_won(fact.whom(), oracle.now.term(fact.who()))
    }),
    ("adopts_term", |oracle, fact| {
        let is_refused = matches!(
            oracle.received_body(),
            Some(Body::RequestPreVoteReply { granted: false, .. } | Body::RequestVoteReply { granted: false })
        );
        is_refused && enters_term(oracle, fact)
    }),
    ("steps_down", |oracle, fact| {
        steps_down(oracle, fact) && enters_term(oracle, fact)
    }),
    ("steps_down_and_drops", |oracle, fact| {
        steps_down(oracle, fact) && enters_term(oracle, fact) && deletes(oracle, fact)
    }),
    ("loses_quorum", |oracle, fact| {
        let server = fact.who();
        let is_heard = |voter| voter == server || oracle.has_heard_lately(server, voter);
        steps_down(oracle, fact) && times_out(oracle, fact) && !oracle.now.is_majority(server, is_heard)
    }),
    ("ignores_outsider", |oracle, fact| {
        let members = oracle.now.members(fact.who());
        let is_member = members.is_voter(fact.whom()) || members.learners().contains(&fact.whom());
        hears(oracle, fact) && ignores(oracle, fact) && !is_member
    }),
    ("hears_heartbeat", |oracle, fact| {
        hears(oracle, fact) && oracle.received_previous().is_some() && oracle.received_entries().is_empty()
    }),
    ("ignores_old_message", |oracle, fact| {
        ignores(oracle, fact)
            && oracle
                .received()
                .is_some_and(|message| message.term == fact.term("term"))
    }),
];

pub(super) fn times_out(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.has_event(fact.who(), |kind| *kind == EventKind::TimerFired)
}

/// The requests wait for the disk, so none leaves while it is stalled.
fn asks_for_votes(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.now.is_candidate(fact.who())
        && oracle.has_sent(fact.who(), |body| matches!(body, Body::RequestVote { .. }))
        && !oracle.now.is_stalled(fact.who())
}

/// Whether the candidate `whom` is done with the campaign that its request is from.
fn is_late(oracle: &Oracle, fact: &Claim) -> bool {
    let (cluster, candidate) = (&oracle.now, fact.whom());
    let is_current = oracle.received().is_some_and(|request| match request.body {
        Body::RequestVote { .. } => cluster.is_candidate(candidate) && cluster.term(candidate) == request.term,
        _ => cluster.is_pre_candidate(candidate) && cluster.term(candidate) < request.term,
    });
    !is_current
}

pub(super) fn is_in_term(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.now.term(fact.who()) == fact.term("term")
}

fn enters_term(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.begins(|cluster| cluster.term(fact.who()) == fact.term("term"))
}

pub(super) fn receives(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.received().is_some_and(|message| message.to == fact.who())
}

/// Whether `who` gets a message from `whom`.
pub(super) fn hears(oracle: &Oracle, fact: &Claim) -> bool {
    receives(oracle, fact) && oracle.received_from(fact.whom())
}

pub(super) fn gets_old_message(oracle: &Oracle, fact: &Claim) -> bool {
    receives(oracle, fact)
        && oracle
            .received()
            .is_some_and(|message| message.term < oracle.now.term(fact.who()))
}

pub(super) fn votes(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.replies(fact.who(), |body| *body == Body::RequestVoteReply { granted: true })
}

pub(super) fn grants_pre_vote(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.replies(fact.who(), |body| {
        matches!(body, Body::RequestPreVoteReply { granted: true, .. })
    })
}

/// Whether `who` is asked for its vote or pre-vote, and does not grant it.
pub(super) fn refuses(oracle: &Oracle, fact: &Claim) -> bool {
    receives(oracle, fact)
        && oracle.candidate_log_end().is_some()
        && !votes(oracle, fact)
        && !grants_pre_vote(oracle, fact)
}

fn denies(oracle: &Oracle, fact: &Claim) -> bool {
    hears(oracle, fact) && refuses(oracle, fact)
}

fn ignores(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.decides(fact.who(), |reason| matches!(reason, Reason::Ignored { .. }))
}

pub(super) fn wins(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.begins(|cluster| cluster.leads(fact.who()))
}

fn wins_with_votes(oracle: &Oracle, fact: &Claim) -> bool {
    wins(oracle, fact) && oracle.election(fact.who()).votes == fact.number("votes")
}

/// Whether a real majority has voted for `who`.
pub(super) fn has_majority(oracle: &Oracle, fact: &Claim) -> bool {
    let server = fact.who();
    oracle
        .before
        .is_majority(server, |voter| oracle.had_vote(server, voter))
}

pub(super) fn steps_down(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.begins(|cluster| !cluster.leads(fact.who())) && oracle.now.is_running(fact.who())
}
