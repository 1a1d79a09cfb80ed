//! The lines about violated guarantees, and about what a server does only because a rule is off.

use std::cmp::Ordering;

use playground_session::model::property;
use raft_core::{Body, Index, NodeId, Payload, Position, Reason, Rule};
use raft_sim::EventKind;

use super::clients::{serves_read, uses_lease};
use super::elections::{gets_old_message, has_majority, hears, is_in_term, receives, refuses, times_out, votes, wins};
use super::replication::{commits, deletes, goes_back, names_entries};
use super::{Claim, Oracle, Table};
use crate::claims::cluster::Cluster;

pub(super) const VIOLATIONS: Table = &[
    ("second_leader", |oracle, fact| {
        wins_too(oracle, fact) && is_in_term(oracle, fact)
    }),
    ("and_two_leaders", wins_too),
    ("wins_without", |oracle, fact| {
        wins(oracle, fact) && lacks_committed(oracle, fact, fact.who())
    }),
    ("commits_past_leader", |oracle, fact| {
        let is_newer = oracle.now.saved_state(fact.whom()).current_term > oracle.now.term(fact.who());
        commits(oracle, fact) && is_newer && lacks_committed(oracle, fact, fact.whom())
    }),
    ("violated", |oracle, fact| {
        oracle
            .violations()
            .any(|violated| property::name(violated) == *fact.text("property"))
    }),
    ("stalled", |oracle, fact| {
        let mut stalls = oracle.violations().filter_map(property::stall);
        stalls.any(|stall| stall == *fact.text("stall"))
    }),
    ("and_deletes", deletes),
];

pub(super) const MISDEEDS: Table = &[
    ("wins_short", |oracle, fact| {
        // The tally shows the configuration that the server uses, which need not be the latest in its log.
        let members = oracle.before.members(fact.who());
        wins(oracle, fact) && !Cluster::is_majority_of(&members, |voter| oracle.had_vote(fact.who(), voter))
    }),
    ("wins_by_old_members", |oracle, fact| {
        let (cluster, server) = (&oracle.before, fact.who());
        let mut uncommitted = cluster.commit_index(server).0 + 1..=cluster.last_position(server).index.0;
        is_off(oracle, Rule::ConfigurationWhenAppended)
            && wins(oracle, fact)
            && uncommitted.any(|index| cluster.is_member_change(server, Index(index)))
    }),
    ("commits_short", |oracle, fact| {
        let server = fact.who();
        let index = oracle.now.commit_index(server);
        let is_counted = |id| oracle.now.match_index(server, id) >= Some(index);
        commits_anything(oracle, fact) && !oracle.before.is_majority(server, is_counted)
    }),
    ("trusts_minority", |oracle, fact| {
        let rules = [Rule::Majority, Rule::OverlappingMajorities, Rule::OnlyVotersCount];
        let counts = |reason: &Reason| matches!(reason, Reason::ElectionTimedOut { .. } | Reason::ReadConfirmed { .. });
        rules.into_iter().any(|rule| is_off(oracle, rule)) && oracle.decides(fact.who(), counts)
    }),
    ("votes_twice", |oracle, fact| {
        let term = oracle.now.term(fact.who());
        votes(oracle, fact)
            && oracle
                .now
                .count(|candidate| oracle.has_voted(fact.who(), candidate, term))
                > 1
    }),
    ("votes_unsaved", |oracle, fact| {
        let is_saved = oracle.now.saved_state(fact.who()).voted_for == Some(fact.whom())
            && oracle.now.saved_state(fact.who()).current_term == oracle.now.term(fact.who());
        is_off(oracle, Rule::PersistVote) && hears(oracle, fact) && votes(oracle, fact) && !is_saved
    }),
    ("skips_own_vote", |oracle, fact| {
        oracle.now.is_candidate(fact.who()) && oracle.now.world.voted_for(fact.who()).is_none()
    }),
    ("counts_old_vote", counts_old_vote),
    ("wins_by_old_vote", |oracle, fact| {
        counts_old_vote(oracle, fact) && wins(oracle, fact)
    }),
    ("counts_vote_twice", |oracle, fact| {
        is_off(oracle, Rule::DistinctVotes) && wins(oracle, fact) && !has_majority(oracle, fact)
    }),
    ("votes_for_old_log", |oracle, fact| {
        let end = |id| oracle.now.last_position(id);
        votes(oracle, fact)
            && oracle
                .received()
                .is_some_and(|request| end(request.from) < end(fact.who()))
    }),
    ("compares_lengths", |oracle, fact| {
        let own_length = oracle.now.last_position(fact.who()).index;
        let by_length = oracle.candidate_log_end().map(|end| end.index.cmp(&own_length));
        is_off(oracle, Rule::CompareTermFirst) && receives(oracle, fact) && by_length != compare_logs(oracle, fact)
    }),
    ("refuses_equal_log", |oracle, fact| {
        refuses(oracle, fact) && compare_logs(oracle, fact) == Some(Ordering::Equal)
    }),
    ("commits_old_entry", |oracle, fact| {
        let server = fact.who();
        let term = oracle.before.term_at(server, oracle.now.commit_index(server));
        commits_anything(oracle, fact) && term < Some(oracle.now.term(server))
    }),
    ("commits_unsaved", |oracle, fact| {
        let server = fact.who();
        let index = oracle.now.commit_index(server);
        let is_unsaved = |id| {
            let is_counted = id == server || oracle.now.match_index(server, id) >= Some(index);
            is_counted && !oracle.before.has_copy(id, server, index)
        };
        commits_anything(oracle, fact) && oracle.now.any(is_unsaved)
    }),
    ("keeps_old_term", |oracle, fact| {
        oracle.replies(fact.who(), |body| matches!(body, Body::RequestVoteReply { .. }))
            && oracle
                .received()
                .is_some_and(|request| request.term > oracle.now.term(fact.who()))
    }),
    ("obeys_old_leader", |oracle, fact| {
        gets_old_message(oracle, fact) && oracle.replies(fact.who(), |body| !body.carries_only_term())
    }),
    ("skips_check", |oracle, fact| {
        let conflicts = oracle
            .received_previous()
            .is_some_and(|entry| !oracle.before.has_entry(fact.who(), entry));
        conflicts && acknowledged(oracle, fact).is_some()
    }),
    ("truncates", |oracle, fact| {
        let truncates = |reason: &Reason| matches!(reason, Reason::EntriesAccepted { truncated: 1.., .. });
        let Some(first) = oracle.received_previous().map(|previous| previous.index.next()) else {
            return false;
        };
        let own_term = oracle.before.term_at(fact.who(), first);
        let conflicts = oracle
            .received_entries()
            .first()
            .is_some_and(|new| Some(new.term) != own_term);
        oracle.decides(fact.who(), truncates) && !conflicts
    }),
    ("commits_unchecked", |oracle, fact| {
        last_checked(oracle).is_some_and(|checked| oracle.newly_committed(fact.who()).any(|index| index > checked))
    }),
    ("acknowledges_too_much", |oracle, fact| {
        last_checked(oracle).is_some_and(|checked| acknowledged(oracle, fact) > Some(checked))
    }),
    ("trusts_hint", |oracle, fact| {
        let has_risen = |id| oracle.now.match_index(fact.who(), id) > oracle.before.match_index(fact.who(), id);
        goes_back(oracle, fact) && oracle.now.any(has_risen)
    }),
    ("acknowledges_unsaved", |oracle, fact| {
        let saved = oracle
            .now
            .node(fact.who())
            .map(|node| oracle.now.unsaved(node).last_saved);
        is_off(oracle, Rule::PersistBeforeAcknowledge) && acknowledged(oracle, fact) > saved
    }),
    ("leaves_term_unsaved", |oracle, fact| {
        let is_new_term = oracle.now.term(fact.who()) > oracle.now.saved_state(fact.who()).current_term;
        let has_appended = oracle.now.last_position(fact.who()) != oracle.before.last_position(fact.who());
        is_off(oracle, Rule::WriteTermWithEntries) && is_new_term && has_appended
    }),
    ("skips_confirmation", |oracle, fact| {
        is_off(oracle, Rule::ConfirmLeadershipForReads) && serves_read(oracle, fact)
    }),
    ("reads_early", |oracle, fact| {
        let reads = |reason: &Reason| matches!(reason, Reason::ReadIndexStarted { .. } | Reason::LeaseHolds { .. });
        oracle.before.awaits_first_commit(fact.who()) && oracle.decides(fact.who(), reads)
    }),
    ("trusts_lease", |oracle, fact| {
        is_off(oracle, Rule::LeaseMargin) && uses_lease(oracle, fact)
    }),
    ("changes_members_early", |oracle, fact| {
        let next = oracle.before.last_position(fact.who()).index.next();
        oracle.before.awaits_first_commit(fact.who()) && oracle.now.is_member_change(fact.who(), next)
    }),
    ("discards_log", |oracle, fact| {
        matches!(oracle.received_body(), Some(Body::InstallSnapshot(_)))
            && !oracle.deleted_entries(fact.who()).is_empty()
    }),
    ("switches_late", |oracle, fact| {
        let (cluster, server) = (&oracle.now, fact.who());
        let commits_change = |index| cluster.is_member_change(server, index) || cluster.has_compacted(server, index);
        let has_switched = oracle.before.members(server) != cluster.members(server);
        let last = cluster.payload(server, cluster.last_position(server).index);
        let holds_back = matches!(last, Some(Payload::Configuration(new)) if *new != cluster.members(server));
        holds_back || has_switched && oracle.newly_committed(server).any(commits_change)
    }),
    ("applies_twice", |oracle, fact| {
        let payload = |index| oracle.before.payload(fact.who(), index);
        oracle.has_event(fact.who(), |kind| match *kind {
            EventKind::Applied { index, .. } => (1..index.0).any(|earlier| payload(Index(earlier)) == payload(index)),
            _ => false,
        }) && is_off(oracle, Rule::DeduplicateRetries)
    }),
    ("times_out_in_step", |oracle, fact| {
        is_off(oracle, Rule::RandomizedTimeouts) && times_out(oracle, fact) && !oracle.was_timer_forced(fact.who())
    }),
    ("resets_timer", |oracle, fact| {
        refuses(oracle, fact) && oracle.has_reset_timer(fact.who())
    }),
    ("skips_no_op", |oracle, fact| {
        wins(oracle, fact) && oracle.now.last_position(fact.who()).term < oracle.now.term(fact.who())
    }),
    ("stays_silent", |oracle, fact| {
        gets_old_message(oracle, fact) && !oracle.replies(fact.who(), |_| true)
    }),
];

fn is_off(oracle: &Oracle, rule: Rule) -> bool {
    !oracle.now.has_rule(rule)
}

fn wins_too(oracle: &Oracle, fact: &Claim) -> bool {
    let term = oracle.now.term(fact.who());
    wins(oracle, fact) && oracle.now.count(|id| oracle.has_won(id, term)) > 1
}

fn lacks_committed(oracle: &Oracle, fact: &Claim, server: NodeId) -> bool {
    names_entries(fact, [Some(oracle.now.committed())], |entry: Position| {
        // If a term has had two leaders, its entries at one index can differ.
        let cluster = &oracle.before;
        let has_rival = |id| {
            cluster.has_entry(id, entry) && cluster.payload(id, entry.index) != cluster.payload(server, entry.index)
        };
        !cluster.has_entry(server, entry) || cluster.any(has_rival)
    })
}

fn commits_anything(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.newly_committed(fact.who()).next().is_some()
}

fn counts_old_vote(oracle: &Oracle, fact: &Claim) -> bool {
    let is_counted = oracle.received().is_some_and(|reply| {
        reply.body == Body::RequestVoteReply { granted: true } && oracle.had_vote(fact.who(), reply.from)
    });
    gets_old_message(oracle, fact) && is_counted
}

/// How the log in a request for `who`'s vote compares with its own.
fn compare_logs(oracle: &Oracle, fact: &Claim) -> Option<Ordering> {
    Some(oracle.candidate_log_end()?.cmp(&oracle.now.last_position(fact.who())))
}

/// The index up to which the arriving AppendEntries shows that the logs match.
fn last_checked(oracle: &Oracle) -> Option<Index> {
    let last = oracle.received_entries().pop().or(oracle.received_previous())?;
    Some(last.index)
}

fn acknowledged(oracle: &Oracle, fact: &Claim) -> Option<Index> {
    let mut messages = oracle.new_messages(fact.who()).into_iter();
    messages.find_map(|message| match message.body {
        Body::AppendEntriesReply { match_index, .. } => Some(match_index),
        _ => None,
    })
}
