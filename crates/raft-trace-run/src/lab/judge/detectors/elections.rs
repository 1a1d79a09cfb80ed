//! Detectors for a server that has led, or acted as a leader, without the right to do so.
//!
//! Each detector looks for one bug in a student's Raft, after a run has violated one of Raft's guarantees. It starts
//! from the violation in the [`Clues`], and uses the [`Inquiry`] to look up the run's events, its messages and the
//! assignments to the servers' fields. It returns a [`Proof`], which names the line at fault, or `None` as soon as a
//! fact is unknown or does not fit.
//!
//! An `event` is an index into the trace. Each event happens on one server, so it also identifies that server. A
//! [`Flight`] is a message together with the events in which it was `sent` and in which it `ended` (arrived or was
//! lost).

use std::collections::BTreeSet;

use raft_core::Rule;
use raft_trace_check::internal::{has_led, indexes};
use raft_trace_check::{Change, Fact, Flight, MessageKind, Role, Step};
use raft_trace_text::lab_code as texts;

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::journal::Field;
use crate::lab::solution::place::{Focus, Place};

/// Detects a candidate that becomes the leader and moves to a new term in the same step.
pub(super) fn new_term_on_winning(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    elections(inquiry, clues).into_iter().find_map(|event| {
        let write = inquiry.last_write(event, Field::Term)?;
        let is_same_step = write.us == inquiry.at_us(event) && inquiry.state_before(event).role == Role::Candidate;
        is_same_step.then(|| Proof::new(Cause::NewTermOnWinning, Place::of_write(write)))
    })
}

/// Detects a server that becomes the leader without a majority of votes from its term.
pub(super) fn too_few_votes(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let mut events = elections(inquiry, clues).into_iter();
    events.find_map(|event| prove_too_few_votes(inquiry, event))
}

/// Checks one election, which a server has won in `event`.
fn prove_too_few_votes(inquiry: Inquiry<'_>, event: u32) -> Option<Proof> {
    let term = inquiry.state_after(event).term?;
    let servers = inquiry.history.servers().len();
    let votes = votes_received(inquiry, event, term)?;
    if is_majority(votes, servers) {
        return None;
    }

    // If the last reply grants a vote in an earlier term (or an unknown one), the server has counted a stale vote.
    let last = vote_replies(inquiry, event).max_by_key(|reply| reply.ended)?;
    let cause = if last.message.accepts == Some(true) && last.message.term < Some(term) {
        Cause::Breaks(Rule::MatchVoteTerm)
    } else {
        Cause::LeadsWithoutMajority
    };

    // Point to the function that reads the reply's yes-or-no field, because that function counts the votes.
    let flags = inquiry.message_fields(last).iter().filter(|field| field.is_flag());
    let focus = Focus::Using(flags.map(|flag| flag.name.clone()).collect());
    let leader = inquiry.name(event);
    let write = inquiry.last_write(event, Field::Role)?;
    let line = Place::new(texts::became_leader(leader), &write.stack).with_focus(focus);
    let what = texts::led_with_votes(leader, term, votes, servers);
    Some(Proof::new(cause, line).with_evidence(inquiry.at_us(event), what))
}

/// Detects an AppendEntries request that led to the violation, and whose sender never won the request's term.
pub(super) fn request_of_non_leader(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let violation = clues.violation?;
    let last_affected_index = *indexes(violation)?.end();
    let steps = violation.steps();

    for flight in inquiry.history.messages() {
        let arrival = flight.ended;
        if flight.message.kind != MessageKind::AppendEntries || !flight.arrived || arrival > violation.event {
            continue;
        }
        let led_to_violation = removes_entry_up_to(inquiry, arrival, last_affected_index)
            || steps.iter().any(|step| step.event == arrival);
        if led_to_violation && let Some(proof) = prove_sender_never_won(inquiry, flight) {
            return Some(proof);
        }
    }
    None
}

fn prove_sender_never_won(inquiry: Inquiry<'_>, flight: &Flight) -> Option<Proof> {
    let history = inquiry.history;
    let sent = flight.sent?;
    let term = flight.message.term?;
    let votes = votes_received(inquiry, sent, term)?;
    if is_majority(votes, history.servers().len()) || has_led(history, inquiry.server_id(sent), term) {
        return None;
    }

    let what = texts::sent_without_winning(inquiry.name(sent), term);
    let proof = Proof::new(Cause::SendsWithoutLeading, inquiry.place_of_message(flight));
    Some(proof.with_evidence(inquiry.at_us(sent), what))
}

/// Whether the event removes an entry at or before `last_index` from its server's log.
fn removes_entry_up_to(inquiry: Inquiry<'_>, event: u32, last_index: u64) -> bool {
    inquiry.has_change(event, |change| {
        let Change::Log(slot) = *change else { return false };
        let (log_change, _entries) = inquiry.history.log_change(slot);
        log_change.removes_from.is_some_and(|first| first <= last_index)
    })
}

/// Detects a server that grants its vote, although the request itself says that the candidate's log is behind.
pub(super) fn vote_for_outdated_log(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let violation = clues.violation?;
    if !matches!(violation.rule, Some(Rule::LogUpToDate | Rule::CompareTermFirst)) {
        return None;
    }

    violation
        .steps()
        .iter()
        .find_map(|step| prove_outdated_log(inquiry, step))
}

/// If the step is a vote, repeats the voter's comparison of the two logs (§5.4.1).
fn prove_outdated_log(inquiry: Inquiry<'_>, vote: &Step) -> Option<Proof> {
    let Fact::Voted { term, candidate } = vote.fact else {
        return None;
    };
    let wanted = (MessageKind::RequestVote, Some(candidate), Some(term));
    let mut requests = inquiry.received_messages(vote.event).map(|flight| flight.message);
    let request = requests.find(|request| (request.kind, request.from, request.term) == wanted)?;

    let log = inquiry.state_before(vote.event).log;
    let own_index = log.last_index();
    let own_term = inquiry.history.entry(log.get(own_index)?).term?;
    let claimed_index = request.index?;
    let claimed_term = request.index_term?;
    if (claimed_term, claimed_index) >= (own_term, own_index) {
        return None;
    }

    let voter = inquiry.name(vote.event);
    let what = texts::compared_logs(voter, own_index, own_term, claimed_index, claimed_term);
    let proof = Proof::new(
        Cause::Breaks(Rule::LogUpToDate),
        inquiry.place_of_message(inquiry.vote_message(vote)?),
    );
    Some(proof.with_evidence(inquiry.at_us(vote.event), what))
}

/// The events in which the leaders that are involved in the violation were elected.
fn elections(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Vec<u32> {
    let Some(violation) = clues.violation else {
        return Vec::new();
    };
    let mut events = Vec::new();
    for step in violation.steps() {
        // `Lacks` means that a leader lacks a committed entry.
        if matches!(step.fact, Fact::Elected { .. } | Fact::Lacks { .. })
            && let Some(event) = inquiry.last_election(step.event)
            && inquiry.state_before(event).role != Role::Leader
        {
            events.push(event);
        }
    }
    events
}

/// The votes from a term that have reached the event's server, including its own. `None` if the run does not show
/// which replies grant a vote.
fn votes_received(inquiry: Inquiry<'_>, event: u32, term: u64) -> Option<usize> {
    let is_grant =
        |flight: &Flight| flight.message.kind == MessageKind::RequestVoteReply && flight.message.accepts == Some(true);
    if !inquiry.history.messages().iter().any(is_grant) {
        return None;
    }

    let replies = vote_replies(inquiry, event).map(|flight| flight.message);
    let grants = replies.filter(|reply| (reply.accepts, reply.term) == (Some(true), Some(term)));
    let voters: BTreeSet<_> = grants
        .filter_map(|grant| grant.from)
        .chain([inquiry.server_id(event)])
        .collect();
    Some(voters.len())
}

fn is_majority(votes: usize, servers: usize) -> bool {
    votes * 2 > servers
}

fn vote_replies(inquiry: Inquiry<'_>, event: u32) -> impl Iterator<Item = &Flight> {
    let inbox = inquiry.received_messages(event);
    inbox.filter(|flight| flight.message.kind == MessageKind::RequestVoteReply)
}
