//! Finds the line behind a mistake that the trace checker has seen.
//!
//! The checker knows the event in which a server broke a rule, and the mistake's `Reach`: whether it affects votes, a
//! leadership or entries. The journal, which lists every write to a field of the student's Raft, supplies the line.
//!
//! Blaming the wrong line is worse than blaming none, so a mistake that is ambiguous or harmless yields no proof.

use raft_core::Rule;
use raft_trace_check::internal::Reach;
use raft_trace_check::{Flight, MessageKind, Mistake, Role};

use super::Clues;
use crate::lab::judge::cause::Cause;
use crate::lab::judge::explanation::Proof;
use crate::lab::judge::inquiry::Inquiry;
use crate::lab::solution::journal::Field;
use crate::lab::solution::place::Place;

/// Blames the line that sent the mistaken message or changed the field, if the checker names exactly one cause.
pub(super) fn traced_mistake(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let mistake = clues.mistake.as_ref()?;
    let event = mistake.event;
    let [cause] = &mistake.causes[..] else {
        return None;
    };
    // If the server compacts its log at the same time, the trace cannot tell what has changed the entries.
    if matches!(mistake.reach, Reach::Entries(_)) && inquiry.takes_own_snapshot(event) {
        return None;
    }

    let line = find_line(inquiry, clues, mistake)?;
    let cause = match cause.rule {
        // In MIT's 6.5840 labs, how much a reply acknowledges is only inferred from its request, so the checker's own
        // description is not used.
        Some(Rule::AcknowledgeOnlyTheRequest) if !inquiry.run.is_tinykv => Cause::FalseAcknowledgement,
        rule => Cause::Traced(cause.text.clone(), rule),
    };
    Some(Proof::new(cause, line))
}

/// The line that sent the event's message, or else the line that changed the field which the mistake is about.
fn find_line(inquiry: Inquiry<'_>, clues: &Clues<'_>, mistake: &Mistake) -> Option<Place> {
    let event = mistake.event;
    if let Some(sent) = inquiry.message_sent(event) {
        if !has_effect(inquiry, sent) {
            return None;
        }
        return Some(inquiry.place_of_message(sent));
    }

    let write = match mistake.reach {
        Reach::SecondVote(_) => inquiry.last_write(event, Field::Vote)?,
        Reach::Refusals | Reach::Leadership(_) => inquiry.last_write(event, Field::Term)?,
        Reach::Entries(_) => {
            if !resizes_follower_log(inquiry, event) || is_truncation_undone(inquiry, clues, event) {
                return None;
            }
            inquiry.log_write(event)?
        }
    };
    Some(Place::of_write(write))
}

/// Whether a mistaken message matters. Some solutions accept any heartbeat, so an `AppendEntries` reply matters only if
/// the follower changes its log or commit index, or the leader its `matchIndex`.
fn has_effect(inquiry: Inquiry<'_>, flight: &Flight) -> bool {
    if flight.message.kind != MessageKind::AppendEntriesReply {
        return true;
    }
    let follower_acts = flight
        .sent
        .is_some_and(|sent| writes_field(inquiry, sent, Field::Log) || writes_field(inquiry, sent, Field::Commit));
    let leader_acts = flight.arrived && writes_field(inquiry, flight.ended, Field::Match);
    follower_acts || leader_acts
}

/// Whether the event's server writes to the field at the same instant as the event.
fn writes_field(inquiry: Inquiry<'_>, event: u32, field: Field) -> bool {
    let last_write = inquiry.last_write(event, field);
    last_write.is_some_and(|write| write.us == inquiry.at_us(event))
}

/// Whether the event lengthens or shortens the log of a server that is not a leader. The other mistakes about entries
/// are commits, for which the trace can only guess at the reason.
fn resizes_follower_log(inquiry: Inquiry<'_>, event: u32) -> bool {
    let before = inquiry.state_before(event);
    let after = inquiry.state_after(event);
    before.role != Role::Leader && before.log.last_index() != after.log.last_index()
}

/// Whether the event removes entries that the server has got back by the time of the violation. Such a truncation
/// does not explain the violation.
fn is_truncation_undone(inquiry: Inquiry<'_>, clues: &Clues<'_>, event: u32) -> bool {
    let before = inquiry.state_before(event);
    let after = inquiry.state_after(event);
    let old_last_index = before.log.last_index();
    let Some(violation) = clues.violation else { return false };
    if after.log.last_index() >= old_last_index {
        return false;
    }

    // `state(n)` is the cluster before event `n`, so this is the cluster just after the violation.
    let cluster = inquiry.history.state(violation.event as usize + 1);
    let server = cluster.server(inquiry.server_id(event));
    // By Log Matching, a server that has its old last entry again also has all earlier ones.
    inquiry.shares_entry(server, &before, old_last_index) == Some(true)
}
