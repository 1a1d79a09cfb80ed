//! Detectors for a server that has voted twice in one term.
//!
//! The trace shows the two votes (`DoubleVote`), and the journal shows each write to the fields of the student's Raft.
//! A correct server records its vote in a field, saves that field, restores it after a crash and keeps it until its
//! term rises. The detectors check these duties one by one. Each returns a `Proof`, which names the line at fault, or
//! `None` as soon as a fact is unknown or does not fit.
//!
//! Every detector gets an `Inquiry`, which answers questions about the finished run, and the `Clues` about its failure.
//! A detector's comment describes the bug that it finds. The student's code is a *solution* to one of two courses,
//! MIT's 6.5840 or TinyKV. A server's *life* lasts from a start to the next crash.

use raft_core::Rule;
use raft_trace_check::{Fact, Step};
use raft_trace_text::lab_code as texts;

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::journal::{Field, Write};
use crate::lab::solution::place::Place;

/// A TinyKV server grants a vote in a new term, but puts its old term in the reply. The trace then shows two votes in
/// the old term.
pub(super) fn vote_with_old_term(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let vote = DoubleVote::find(inquiry, clues)?.second;
    // Give up unless the vote was really cast in a later term than its reply says.
    inquiry.true_term(&vote)?;
    Some(Proof::new(
        Cause::VoteWithOldTerm,
        inquiry.place_of_message(inquiry.vote_message(&vote)?),
    ))
}

/// Between the two votes, a line lowers the term.
pub(super) fn lowered_term(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let votes = DoubleVote::find(inquiry, clues)?;
    let fall = votes.writes_between(Field::Term).find(|write| write.new < write.old)?;
    Some(Proof::new(Cause::LoweredTerm, Place::of_write(fall)))
}

/// The server records its first vote, and crashes later without having saved anything since.
pub(super) fn unsaved_vote(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let votes = DoubleVote::find(inquiry, clues).filter(|votes| votes.has_restart)?;
    let unsaved = inquiry.run.journal.unsaved(votes.server, votes.first_us);
    let vote = unsaved.iter().copied().rfind(|write| votes.stores_first_vote(write))?;
    // If the server also comes back without the term that it did save, saving the vote would have changed nothing.
    let journal = &inquiry.run.journal;
    let is_term = |write: &&Write| write.kind == Field::Term;
    let unsaved_term = unsaved.iter().copied().find(is_term).map(|write| write.old);
    let saved_term = unsaved_term.or_else(|| votes.life.iter().copied().rfind(is_term).map(|write| write.new));
    let restored_term = journal.restored(votes.server, votes.second_us, Field::Term);
    if restored_term
        .zip(saved_term)
        .is_some_and(|(restored, saved)| restored < saved)
    {
        return None;
    }
    let proof = Proof::new(Cause::Breaks(Rule::PersistVote), Place::of_write(vote));
    Some(proof.with_evidence(vote.us, texts::never_saved(inquiry.name(votes.first.event))))
}

/// A TinyKV server's storage has the first vote, but the constructor returns a `Raft` without it.
pub(super) fn vote_not_restored(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let votes = DoubleVote::find(inquiry, clues).filter(|votes| votes.has_restart)?;
    let life = inquiry.run.journal.life(votes.server, votes.second_us);
    let first_write = |kind| life.iter().copied().find(|write| write.kind == kind);
    let saved = first_write(Field::SavedVote)?;
    let restored = first_write(Field::Vote)?;
    // This journal entry marks the statement that has created the `Raft`.
    let built = first_write(Field::Built)?;
    if saved.new != votes.candidate || !votes.is_no_vote(restored) {
        return None;
    }

    let voter = inquiry.name(votes.second.event);
    let what = texts::began_without_vote(voter, &restored.field, restored.new, saved.new);
    let proof = Proof::new(Cause::VoteNotRestored, Place::new(texts::built(voter), &built.stack));
    Some(proof.with_evidence(built.us, what))
}

/// The vote field stays empty while the server casts its first vote.
pub(super) fn unrecorded_vote(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let votes = DoubleVote::find(inquiry, clues)?;
    let last_write = inquiry.last_write(votes.first.event, Field::Vote)?;
    if !votes.is_no_vote(last_write) || votes.first_vote_write().is_some() {
        return None;
    }

    if votes.is_own {
        // Point to the line that raises the term, because that is where a candidate should record its own vote.
        let new_term = inquiry.last_write(votes.first.event, Field::Term)?;
        return Some(Proof::new(
            Cause::Breaks(Rule::RecordOwnVote),
            Place::of_write(new_term),
        ));
    }
    let reply = inquiry.vote_message(&votes.first)?;
    Some(Proof::new(Cause::UnrecordedVote, inquiry.place_of_message(reply)))
}

/// A line changes the recorded vote, although the term stays the same.
pub(super) fn replaced_vote(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let votes = DoubleVote::find(inquiry, clues).filter(|votes| !votes.has_restart)?;
    let record = votes.first_vote_write()?;
    if votes.writes_between(Field::Term).next().is_some() {
        return None;
    }

    let change = votes.next_change(record)?;
    let cause = if votes.is_no_vote(change) {
        Cause::ClearedVote
    } else {
        cause_of_overwrite(inquiry, &votes, change)?
    };
    Some(Proof::new(cause, Place::of_write(change)))
}

/// Tells whether `change`, which replaces the first vote's candidate, records the second vote or is a stray write.
fn cause_of_overwrite(inquiry: Inquiry<'_>, votes: &DoubleVote<'_>, change: &Write) -> Option<Cause> {
    // A solution that never clears this field must use another field to say whether the vote counts. An overwrite then
    // proves nothing.
    let mut writes = inquiry.run.journal.all().iter();
    if !writes.any(|write| write.field == change.field && votes.is_no_vote(write)) {
        return None;
    }

    // The write records the second vote if it happens at the same time and under the same function as sending it.
    let outline = &inquiry.run.outline;
    let send_stack = inquiry.send_stack(inquiry.vote_message(&votes.second)?);
    let is_second_vote = change.us == votes.second_us && outline.share_function(&change.stack, &send_stack);
    if is_second_vote {
        Some(Cause::Breaks(Rule::OneVotePerTerm))
    } else {
        Some(Cause::OverwrittenVote)
    }
}

/// Two votes of one server in one term.
struct DoubleVote<'a> {
    server: usize,
    first: Step,
    second: Step,
    first_us: u64,
    second_us: u64,
    /// Whether the first vote is for the server itself.
    is_own: bool,
    /// Whether the server restarts between the votes.
    has_restart: bool,
    /// The solution's own ID for the first vote's candidate.
    candidate: i64,
    /// The solution's own ID for S1: 0 in 6.5840, and 1 in TinyKV.
    lowest_id: i64,
    /// The server's writes from the start before the first vote until the next crash.
    life: Vec<&'a Write>,
}

impl<'a> DoubleVote<'a> {
    /// Takes the last vote among the violation's steps, and an earlier, different vote by the same server.
    fn find(inquiry: Inquiry<'a>, clues: &Clues<'_>) -> Option<DoubleVote<'a>> {
        let steps = clues.violation?.steps();
        let journal = &inquiry.run.journal;
        let mut votes = steps.into_iter().filter(|step| matches!(step.fact, Fact::Voted { .. }));
        let second = votes.next_back()?;
        let first = votes.find(|vote| vote.server == second.server && vote.fact != second.fact)?;
        let Fact::Voted { candidate, .. } = first.fact else {
            return None;
        };

        let server = inquiry.server(first.event);
        let first_us = inquiry.at_us(first.event);
        Some(DoubleVote {
            server,
            first,
            second,
            first_us,
            second_us: inquiry.at_us(second.event),
            is_own: candidate == first.server,
            has_restart: inquiry.restarts_between(&first, &second),
            candidate: journal.id(candidate.0.into()),
            lowest_id: journal.id(0),
            life: journal.life(server, first_us),
        })
    }

    /// The write that has put the first vote's candidate in the vote field, or `None` if the vote was not recorded.
    fn first_vote_write(&self) -> Option<&'a Write> {
        let writes_until_vote = || self.life.iter().copied().filter(|write| write.us <= self.first_us);
        let term_change = writes_until_vote().rfind(|write| write.kind == Field::Term);
        let term_start_us = term_change.map_or(0, |write| write.us);
        for write in writes_until_vote() {
            if write.us >= term_start_us && self.stores_first_vote(write) {
                return Some(write);
            }
        }

        // The journal shows only changes, and the field can still hold the same candidate from an earlier term.
        let latest = writes_until_vote().rfind(|write| write.kind == Field::Vote)?;
        self.stores_first_vote(latest).then_some(latest)
    }

    /// The next write to the same field, up to the second vote.
    fn next_change(&self, record: &Write) -> Option<&'a Write> {
        let position = self.life.iter().position(|&write| std::ptr::eq(write, record))?;
        let mut later = self.life[position + 1..].iter().copied();
        later.find(|write| write.field == record.field && write.us <= self.second_us)
    }

    /// The writes to a field after the first vote, up to the second.
    fn writes_between(&self, kind: Field) -> impl Iterator<Item = &'a Write> {
        let times = self.first_us + 1..=self.second_us;
        let writes = self.life.iter().copied();
        writes.filter(move |write| write.kind == kind && times.contains(&write.us))
    }

    fn stores_first_vote(&self, write: &Write) -> bool {
        write.kind == Field::Vote && write.new == self.candidate
    }

    /// Solutions store "no vote" as a number below every server's ID.
    fn is_no_vote(&self, vote: &Write) -> bool {
        vote.new < self.lowest_id
    }
}
