//! Detectors for an entry that was committed too early.
//!
//! Each `pub(super)` function that takes `Clues` looks for one bug in a student's Raft. The clues say how the run has
//! failed, and the `Inquiry` looks up the trace's events and the journal's writes to fields. A detector returns a
//! `Proof`, which names the line at fault, or `None` as soon as a fact is unknown or does not fit.
//!
//! An `event` is a position in the trace and belongs to one server. A `Flight` is a message with the events in which it
//! was `sent` and `ended`. A `Write` changes a field from `old` to `new` at the virtual time `us`, which is how it is
//! matched with an event. A `Harm` is a failure that the test harness has seen itself, such as a panic.
//!
//! Solutions come from MIT's course or from TinyKV. TinyKV calls matchIndex `Match` and has separate heartbeat
//! messages, which carry a commit index but get no consistency check.

use std::ops::RangeInclusive;

use raft_core::Rule;
use raft_trace_check::{Change, Fact, Flight, Guarantee, MessageKind, Role, ServerId, Violation};
use raft_trace_text::lab_code as texts;

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::harm::{Harm, HarmKind};
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::Place;

/// An event in which a server has committed the entry at `index`.
struct Commit {
    event: u32,
    index: u64,
}

/// An event in which a leader may have acted on a wrong matchIndex.
struct MatchIndexUse {
    event: u32,
    /// The values of matchIndex that would explain what the leader did.
    match_indexes: RangeInclusive<u64>,
}

/// Detects a leader whose matchIndex for a follower is higher than anything that follower has acknowledged in this
/// term.
///
/// For each event that such a matchIndex could explain, this looks for a follower that lacked the entry although the
/// leader's matchIndex covered it. `blame_match` then works out how the value got there.
pub(super) fn unearned_match(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    for MatchIndexUse { event, match_indexes } in suspect_match_index_uses(inquiry, clues) {
        let state = inquiry.history.state(event as usize + 1);
        let leader = state.server(inquiry.server_id(event));
        if leader.role != Role::Leader {
            continue;
        }

        for (follower, server) in state.servers().iter().enumerate() {
            let lacks_entry = inquiry.shares_entry(server, leader, *match_indexes.start()) == Some(false);
            if lacks_entry
                && let Some(write) = last_match_index_write(inquiry, event, follower)
                && match_indexes.contains(&write.index())
                && let Some(proof) = blame_match(inquiry, event, ServerId(follower as u16), write)
            {
                return Some(proof);
            }
        }
    }
    None
}

/// A leader moves its commit index to an entry from an earlier term.
pub(super) fn commit_of_earlier_term(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let rule = clues.violation?.rule.filter(|&rule| rule == Rule::CommitOwnTermOnly)?;
    commits_behind_violation(clues).find_map(|Commit { event, .. }| {
        let leader = inquiry.state_after(event);
        let index = leader.commit?;
        let term = leader.term?;
        let entry_term = inquiry.history.entry(leader.log.get(index)?).term?;
        if leader.role != Role::Leader || entry_term >= term {
            return None;
        }

        let write = inquiry.last_write(event, Field::Commit)?;
        let evidence = texts::committed_earlier_term(inquiry.name(event), term, index, entry_term);
        let proof = Proof::new(Cause::Breaks(rule), Place::of_write(write));
        Some(proof.with_evidence(write.us, evidence))
    })
}

/// A TinyKV follower commits a wrong entry for a heartbeat whose commit index is beyond the follower's Match.
pub(super) fn heartbeat_beyond_match(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    commits_behind_violation(clues).find_map(|Commit { event, index }| {
        let heartbeat = misleading_heartbeat(inquiry, event, index)?;
        let leader_commit = inquiry
            .message_fields(heartbeat)
            .iter()
            .find(|field| field.name == "Commit")?
            .number()?;
        let sent = heartbeat.sent?;
        let matched = last_match_index_write(inquiry, sent, inquiry.server(event))?.new;
        if leader_commit <= matched || leader_commit < index.cast_signed() {
            return None;
        }

        let evidence = texts::told_beyond_match(inquiry.name(sent), inquiry.name(event), leader_commit, matched);
        let proof = Proof::new(Cause::HeartbeatBeyondMatch, inquiry.place_of_message(heartbeat));
        Some(proof.with_evidence(inquiry.at_us(sent), evidence))
    })
}

/// A follower commits an entry that its leader does not have, and that lies beyond the end of the request.
pub(super) fn commit_beyond_request(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    commits_behind_violation(clues).find_map(|Commit { event, index }| {
        let request = inquiry.last_received(event)?;
        let last = request.message.index? + u64::from(request.message.entries);
        let write = inquiry.last_write(event, Field::Commit)?;
        let is_for_request =
            request.message.kind == MessageKind::AppendEntries && write.us == inquiry.at_us(request.ended);
        if !is_for_request || index <= last || !differs_from_sender(inquiry, event, request, index)? {
            return None;
        }

        let evidence = texts::committed_beyond_request(inquiry.name(event), index, last);
        let proof = Proof::new(Cause::Breaks(Rule::BoundCommitByMatch), Place::of_write(write));
        Some(proof.with_evidence(write.us, evidence))
    })
}

/// Detects a write that lowers the commit index. The run can fail in two ways: the checker sees the index fall, or the
/// server panics in a line that expects commitIndex to be at least lastApplied.
pub(super) fn lowered_commit(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let write = if let Some(violation) = clues.violation
        && violation.guarantee == Guarantee::CommitsNeverFall
    {
        inquiry.last_write(violation.event, Field::Commit)?
    } else {
        let panic = clues.harm.filter(|harm| harm.kind == HarmKind::Panic)?;
        fall_below_applied(inquiry, panic)?
    };
    (write.new < write.old).then(|| Proof::new(Cause::LoweredCommit, Place::of_write(write)))
}

/// The write that took the commit index below the last applied index, if the panicking line uses both.
fn fall_below_applied<'a>(inquiry: Inquiry<'a>, harm: &Harm) -> Option<&'a Write> {
    let inputs = inquiry.failing_line_inputs(harm);
    let applied = inputs.iter().find(|write| write.kind == Field::Applied)?;
    let commit = inputs.iter().find(|write| write.kind == Field::Commit)?;
    if commit.new >= applied.new {
        return None;
    }

    let mut writes = inquiry.run.journal.latest(harm.server);
    writes.find(|write| write.field == commit.field && applied.new <= write.old)
}

/// The commits among the steps that have led to the violation.
fn commits_behind_violation(clues: &Clues<'_>) -> impl Iterator<Item = Commit> {
    let steps = clues.violation.into_iter().flat_map(Violation::steps);
    steps.filter_map(|step| match step.fact {
        Fact::Committed { index, .. } => Some(Commit {
            event: step.event,
            index,
        }),
        _ => None,
    })
}

/// The events behind the failure that a wrong matchIndex could explain.
fn suspect_match_index_uses(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Vec<MatchIndexUse> {
    let mut found = Vec::new();
    for Commit { event, index } in commits_behind_violation(clues) {
        if commits_without_majority(inquiry, event, index) {
            found.push(MatchIndexUse {
                event,
                match_indexes: index..=u64::MAX,
            });
        }

        // A leader has told a follower to commit a wrong entry.
        if let Some(heartbeat) = misleading_heartbeat(inquiry, event, index)
            && let Some(sent) = heartbeat.sent
        {
            found.push(MatchIndexUse {
                event: sent,
                match_indexes: index..=u64::MAX,
            });
        }
    }

    // A follower rejects the leader's request. Leaders often keep nextIndex above matchIndex, so a matchIndex equal to
    // the rejected prevLogIndex would explain why this one does not try an earlier index.
    if let Some(request) = clues.refused_request()
        && let Some(sent) = request.sent
        && let Some(index) = request.message.index
    {
        found.push(MatchIndexUse {
            event: sent,
            match_indexes: index..=index,
        });
    }
    found
}

/// Whether the event moves its server's commit index, although no majority has that server's entry at `index`.
fn commits_without_majority(inquiry: Inquiry<'_>, event: u32, index: u64) -> bool {
    let state = inquiry.history.state(event as usize + 1);
    let servers = state.servers();
    let committer = state.server(inquiry.server_id(event));
    let holders = servers
        .iter()
        .filter(|server| inquiry.shares_entry(server, committer, index) == Some(true));
    let has_majority = holders.count() * 2 > servers.len();
    !has_majority && inquiry.has_change(event, |change| matches!(change, Change::Commit(_)))
}

/// Works out why `write` left the leader with a wrong matchIndex for `follower` at `event`:
///
/// - If the write came before the election, the leader did not reset matchIndex.
/// - If it coincides with a reply from an earlier term, the leader trusted that stale reply.
/// - Otherwise, the leader computed a value that is too high.
///
/// Returns `None` if a reply from the current term could justify the value.
fn blame_match(inquiry: Inquiry<'_>, event: u32, follower: ServerId, write: &Write) -> Option<Proof> {
    let elected = inquiry.last_election(event)?;
    let term = inquiry.state_after(event).term;
    let kinds = [MessageKind::AppendEntriesReply, MessageKind::InstallSnapshotReply];
    // The write can stem from a reply that arrived just after the event, at the same time.
    let last = *inquiry.simultaneous_events(event).end();
    let acknowledgements = inquiry.received_messages(last).filter(|Flight { message, .. }| {
        kinds.contains(&message.kind) && message.from == Some(follower) && message.accepts != Some(false)
    });

    // In the comparisons below, an unknown term (`None`) is less than any known one.
    let current_replies = acknowledgements.clone().filter(|reply| reply.message.term >= term);
    let acknowledged = acknowledged_below(inquiry, current_replies, write)?;

    let is_stale = |reply: &Flight| reply.message.term < term && inquiry.at_us(reply.ended) == write.us;
    let role_write = inquiry.last_write(elected, Field::Role);
    let elected_us = role_write.map_or(inquiry.at_us(elected), |role_write| role_write.us);
    let proof = if write.us < elected_us {
        let caption = texts::became_leader(inquiry.name(event));
        Proof::new(Cause::MatchNotReset, Place::new(caption, &role_write?.stack))
    } else if acknowledgements.clone().any(is_stale) {
        Proof::new(Cause::StaleReply, Place::of_write(write))
    } else {
        Proof::new(Cause::MatchTooHigh, Place::of_write(write))
    };

    let leader = inquiry.name(event);
    let follower = inquiry.history.name(follower);
    let evidence = texts::matched_beyond_replies(leader, &write.field, write.new, follower, acknowledged);
    Some(proof.with_evidence(inquiry.at_us(event), evidence))
}

/// The highest index that the replies acknowledge. `None` if any of them could justify the write to matchIndex.
fn acknowledged_below<'a>(
    inquiry: Inquiry<'_>,
    replies: impl Iterator<Item = &'a Flight>,
    write: &Write,
) -> Option<u64> {
    let mut acknowledged = 0;
    for reply in replies {
        // A reply without an index may cover anything.
        acknowledged = acknowledged.max(reply.message.index?);
        // If the leader has only copied the value from a reply, the follower can be at fault.
        let is_copied = !inquiry.run.is_tinykv && carries_index(inquiry, reply, write.new);
        if is_copied || write.index() <= acknowledged {
            return None;
        }
    }
    Some(acknowledged)
}

/// Whether the leader could have taken `index` from a field of the reply other than a term. The field may be off by
/// one, because a reply can name the next index instead of the last matching one.
fn carries_index(inquiry: Inquiry<'_>, reply: &Flight, index: i64) -> bool {
    let fields = inquiry.message_fields(reply).iter();
    fields
        .filter(|field| !field.name.ends_with("Term"))
        .any(|field| field.number().is_some_and(|number| number.abs_diff(index) <= 1))
}

/// Returns the leader's last write to its matchIndex for `follower`, as of one of the leader's events.
pub(super) fn last_match_index_write(inquiry: Inquiry<'_>, event: u32, follower: usize) -> Option<&Write> {
    let journal = &inquiry.run.journal;
    let mut writes = journal.before(inquiry.server(event), inquiry.at_us(event));
    writes.find(|write| write.kind == Field::Match && journal.is_about(write, follower))
}

/// The TinyKV heartbeat for which a follower has committed an entry that the heartbeat's sender does not have.
fn misleading_heartbeat(inquiry: Inquiry<'_>, event: u32, index: u64) -> Option<&Flight> {
    let received = inquiry.last_received(event)?;
    // The paper has no separate heartbeat message, so the trace lists TinyKV's as `Other`.
    let is_heartbeat = inquiry.run.is_tinykv && received.message.kind == MessageKind::Other && received.ended == event;
    (is_heartbeat && differs_from_sender(inquiry, event, received, index)?).then_some(received)
}

/// Whether the receiver, after `event`, lacks the entry that the message's sender had at `index`. `None` if the
/// sender's entry is unknown.
fn differs_from_sender(inquiry: Inquiry<'_>, event: u32, message: &Flight, index: u64) -> Option<bool> {
    let shares = inquiry.shares_entry(&inquiry.state_after(event), &inquiry.state_after(message.sent?), index)?;
    Some(!shares)
}
