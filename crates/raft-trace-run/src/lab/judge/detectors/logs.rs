//! Detectors for a server that has lost entries, or has misreported the entries that it has.
//!
//! Each `pub(super)` function looks for one bug in a student's Raft. It returns a `Proof`, which names the line at
//! fault, or `None` as soon as a fact is unknown or does not fit.
//!
//! The `Clues` say how the run has failed: with a *violation* of one of Raft's guarantees, a *stall* in which the
//! cluster makes no progress, or a *harm* such as a panic. The `Inquiry` searches two records of the run:
//!
//! - The trace has numbered events, and a `Flight` for each message with the events in which it was `sent` and `ended`
//!   (arrived or was lost). An AppendEntries request's `index` is its prevLogIndex.
//! - The journal has a `Write` for every change to a field, with its call stack. A write belongs to an event if it has
//!   the same server and time.

use raft_core::Rule;
use raft_trace_check::internal::indexes;
use raft_trace_check::{Change, Fact, Flight, MessageKind, Step};
use raft_trace_text::lab_code as texts;

use super::Clues;
use super::commits::last_match_index_write;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::harm::HarmKind;
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::Place;
use crate::stall::Suspect;

/// A server that lost entries in a crash had not saved anything since it appended them.
pub(super) fn unsaved_entries(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let rule = Rule::PersistBeforeAcknowledge;
    let journal = &inquiry.run.journal;
    let event = log_change_breaking(clues, &[rule])?.event;
    let before_restart_us = inquiry.at_us(event).checked_sub(1)?;
    let unsaved = journal.unsaved(inquiry.server(event), before_restart_us);
    // For a log, `new` is its length and `kept` counts its unchanged entries, so the difference was appended.
    let append = unsaved
        .into_iter()
        .find(|write| write.kind == Field::Log && write.new > write.kept)?;
    let proof = Proof::new(Cause::Breaks(rule), Place::of_write(append));
    Some(proof.with_evidence(append.us, texts::never_saved(inquiry.name(event))))
}

/// A server changes its log for a request whose term is below its own.
pub(super) fn request_from_earlier_term(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let event = log_change_breaking(clues, &[Rule::RefuseLowerTerm])?.event;
    let request = inquiry.last_request(event)?;
    let request_term = request.message.term?;
    let own_term = inquiry.state_before(request.ended).term?;
    let write = inquiry.log_write(event)?;
    if request_term >= own_term || write.us != inquiry.at_us(request.ended) {
        return None;
    }

    let what = texts::obeyed_earlier_term(inquiry.name(event), own_term, request_term);
    let proof = Proof::new(Cause::Breaks(Rule::RefuseLowerTerm), Place::of_write(write));
    Some(proof.with_evidence(write.us, what))
}

/// A follower removes a committed entry for a leader that has the same entry.
pub(super) fn needless_removal(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let step = log_change_breaking(clues, &[Rule::TruncateOnlyOnConflict, Rule::KeepMatchingSuffix])?;
    let Fact::Removed { first, .. } = step.fact else {
        return None;
    };
    let request = inquiry.last_request(step.event)?;
    let state = inquiry.history.state(step.event as usize);
    let leader = state.server(request.message.from?);
    let leader_has_entry = inquiry.shares_entry(leader, state.server(step.server), first)?;
    let write = inquiry.requested_log_write(step.event)?;
    if !leader_has_entry || !write.removes_entries() {
        return None;
    }

    let cause = Cause::Breaks(clues.violation?.rule?);
    Some(Proof::new(cause, Place::of_write(write)))
}

/// A follower keeps the entries after a snapshot, although its entry at the snapshot's index was from another term. It
/// then refuses what follows the snapshot, or the violation involves one of those entries.
pub(super) fn kept_conflicting_log(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let messages = inquiry.history.messages().iter();
    messages
        .filter(|flight| flight.arrived && flight.message.kind == MessageKind::InstallSnapshot)
        .find_map(|snapshot| blame_snapshot_install(inquiry, clues, snapshot))
}

/// Blames the write that installed this snapshot, if it kept conflicting entries that the failure involves.
fn blame_snapshot_install(inquiry: Inquiry<'_>, clues: &Clues<'_>, snapshot: &Flight) -> Option<Proof> {
    let event = snapshot.ended;
    let index = snapshot.message.index?;
    let term = snapshot.message.index_term?;
    let before = inquiry.state_before(event);
    let after = inquiry.state_after(event);

    let own_term = inquiry.history.entry(before.log.get(index)?).term?;
    let last = before.log.last_index();
    let is_kept = after.snapshot == index && last > index && inquiry.shares_entry(&after, &before, last)?;
    if own_term == term || !is_kept || !failure_involves(inquiry, clues, event, index, last) {
        return None;
    }

    let write = inquiry
        .log_write(event)
        .filter(|write| write.us == inquiry.at_us(event))?;
    let what = texts::kept_after_snapshot(inquiry.name(event), index, own_term, term, last);
    let proof = Proof::new(Cause::KeepsConflictingLog, Place::of_write(write));
    Some(proof.with_evidence(write.us, what))
}

/// Whether the failure involves the entries after `snapshot`, up to `last`, which a server has kept in `event`.
fn failure_involves(inquiry: Inquiry<'_>, clues: &Clues<'_>, event: u32, snapshot: u64, last: u64) -> bool {
    let server = inquiry.server_id(event);
    // In a stall, the server keeps refusing the entries that directly follow the snapshot.
    if let Some(refused) = clues.refused_request()
        && refused.message.to == Some(server)
        && refused.message.index == Some(snapshot)
    {
        return true;
    }

    // A violation must begin at one of the kept entries, and involve this server from the snapshot on.
    let Some(violation) = clues.violation else { return false };
    let steps = violation.steps();
    let is_about_entries = indexes(violation).is_some_and(|wrong| (snapshot + 1..=last).contains(wrong.start()));
    is_about_entries && steps.iter().any(|step| step.server == server && step.event >= event)
}

/// A follower acknowledges an entry that it does not have, and the leader believes it.
pub(super) fn false_acknowledgement(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    counted_acknowledgement(inquiry, clues).or_else(|| contradicted_acknowledgement(inquiry, clues))
}

/// The leader counts the false acknowledgement toward the violation's commit.
fn counted_acknowledgement(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let steps = clues.violation?.steps();
    steps.iter().find_map(|step| blame_counted_reply(inquiry, step))
}

/// Blames the reply sent in `step` if it acknowledges a missing entry and the leader's matchIndex then covers it.
fn blame_counted_reply(inquiry: Inquiry<'_>, step: &Step) -> Option<Proof> {
    let Fact::AcknowledgedWithout { index } = step.fact else {
        return None;
    };
    let reply = inquiry.message_sent(step.event)?;
    if !reply.arrived || reply.message.accepts != Some(true) {
        return None;
    }
    // A compaction at the same time may have lost the entry, in which case the reply was right.
    if inquiry.takes_own_snapshot(step.event) {
        return None;
    }

    // Some solutions accept any heartbeat, which is harmless if the leader ignores the reply.
    let write = last_match_index_write(inquiry, reply.ended, inquiry.server(step.event))?;
    let is_counted = write.us == inquiry.at_us(reply.ended) && write.index() >= index;
    is_counted.then(|| Proof::new(Cause::FalseAcknowledgement, inquiry.place_of_message(reply)))
}

/// The follower keeps refusing what follows the entry that it has acknowledged to this leader.
fn contradicted_acknowledgement(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let refused = clues.refused_request()?;
    let mut accepted = inquiry
        .received_messages(refused.sent?)
        .filter(|Flight { message, .. }| {
            message.kind == MessageKind::AppendEntriesReply
                && message.accepts == Some(true)
                && message.from == refused.message.to
                && message.term == refused.message.term
        });

    accepted.find_map(|reply| blame_dropped_entries(inquiry, reply, refused.message.index))
}

/// Blames a reply that acknowledges `refused_index`, although the follower's log ended before that index.
fn blame_dropped_entries(inquiry: Inquiry<'_>, reply: &Flight, refused_index: Option<u64>) -> Option<Proof> {
    let sent = reply.sent?;
    let index = reply.message.index?;
    let request = inquiry.last_request(sent)?.message;
    let last = inquiry.state_after(sent).log.last_index();
    // Accepting a request whose previous entry is missing is another bug, which the trace checker finds.
    let has_dropped_entries = request.index? <= last && last < index && !inquiry.takes_own_snapshot(sent);
    if !has_dropped_entries || refused_index != Some(index) {
        return None;
    }

    let what = texts::acknowledged_beyond_log(inquiry.name(sent), index, last);
    let proof = Proof::new(Cause::FalseAcknowledgement, inquiry.place_of_message(reply));
    Some(proof.with_evidence(inquiry.at_us(sent), what))
}

/// A leader keeps sending a request whose prevLogTerm contradicts its own log.
pub(super) fn wrong_previous_term(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let sent = clues.stall?.shows_only(Suspect::WrongPreviousTerm)?;
    let request = inquiry.message_sent(sent)?;
    // The term of the snapshot's last entry is only inferred. The line that stored it may be the one at fault.
    let is_in_log = request.message.index? > inquiry.state_after(request.sent?).snapshot;
    is_in_log.then(|| Proof::new(Cause::WrongPreviousTerm, inquiry.place_of_message(request)))
}

/// A TinyKV follower overwrites an entry without lowering `stabled`, the index of its last saved entry. The new entry
/// is therefore applied without ever being saved.
pub(super) fn stabled_not_lowered(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let harm = clues.harm.filter(|harm| harm.kind == HarmKind::Unsaved)?;
    // This harm's first detail is the index of the unsaved entry.
    let index: i64 = harm.detail(0).parse().ok()?;
    let overwrite = (0..inquiry.history.events().len() as u32)
        .rev()
        .filter(|&event| inquiry.server(event) == harm.server)
        .find_map(|event| overwrite_of_entry(inquiry, event, index))?;

    let is_stale = stays_stabled(inquiry, harm.server, index, overwrite.us);
    is_stale.then(|| Proof::new(Cause::StabledNotLowered, Place::of_write(overwrite)))
}

/// Whether the server's `stabled` covered `index` just before `since_us`, and has done so ever since.
fn stays_stabled(inquiry: Inquiry<'_>, server: usize, index: i64, since_us: u64) -> bool {
    let newest_first = inquiry.run.journal.latest(server);
    for write in newest_first.filter(|write| write.name() == "stabled") {
        if write.new < index {
            return false;
        }
        if write.us < since_us {
            return true;
        }
    }
    false
}

/// The write that truncates the log, if the event receives an AppendEntries request that has the entry at `index`.
fn overwrite_of_entry(inquiry: Inquiry<'_>, event: u32, index: i64) -> Option<&Write> {
    if !inquiry.has_change(event, |change| matches!(change, Change::Received(_))) {
        return None;
    }
    let request = inquiry.last_received(event)?;
    let previous = i64::try_from(request.message.index?).ok()?;
    let has_entry = (previous + 1..=previous + i64::from(request.message.entries)).contains(&index);
    if request.message.kind != MessageKind::AppendEntries || !has_entry {
        return None;
    }

    let write = inquiry.log_write(request.ended)?;
    (write.removes_entries() && write.us == inquiry.at_us(request.ended)).then_some(write)
}

/// The step in which a log changed, if the trace attributes the violation to one of these rules.
fn log_change_breaking(clues: &Clues<'_>, rules: &[Rule]) -> Option<Step> {
    let violation = clues.violation?;
    if !rules.contains(&violation.rule?) {
        return None;
    }
    let mut steps = violation.steps().into_iter();
    steps.find(|step| matches!(step.fact, Fact::Removed { .. } | Fact::Has { .. }))
}
