//! Finds the line behind a mistake that the trace checker has seen.
//!
//! The checker knows the event in which a server broke a rule, and the mistake's `Reach`: whether it affects votes, a
//! leadership or entries. The journal, which lists every write to a field of the student's Raft, supplies the line.

use raft_core::Rule;
use raft_trace_check::internal::Reach;
use raft_trace_check::{Flight, MessageKind, Mistake, Role};

use super::Clues;
use crate::lab_judge::cause::Cause;
use crate::lab_judge::explanation::Proof;
use crate::lab_judge::inquiry::Inquiry;
use crate::solution::journal::Field;
use crate::solution::place::Place;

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
        // In 6.5840, how much a reply acknowledges is only inferred from its request.
        Some(Rule::AcknowledgeOnlyTheRequest) if !inquiry.run.is_tinykv => Cause::FalseAcknowledgement,
        rule => Cause::Traced(cause.text.clone(), rule),
    };
    Some(Proof::new(cause, line))
}

/// The line that sent the event's message, or else the line that changed the field which the mistake is about.
fn find_line(inquiry: Inquiry<'_>, clues: &Clues<'_>, mistake: &Mistake) -> Option<Place> {
    let event = mistake.event;
    if let Some(sent) = inquiry.message_sent(event) {
        return has_effect(inquiry, sent).then(|| inquiry.place_of_message(sent));
    }

    let write = match mistake.reach {
        Reach::SecondVote(_) => inquiry.last_write(event, Field::Vote)?,
        Reach::Refusals | Reach::Leadership(_) => inquiry.last_write(event, Field::Term)?,
        Reach::Entries(_) => {
            // The other mistakes about entries are commits, for which the trace can only guess at the reason.
            let before = inquiry.state_before(event);
            let resizes_log = before.log.last_index() != inquiry.state_after(event).log.last_index();
            if before.role == Role::Leader || !resizes_log || is_undone(inquiry, clues, mistake) {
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
    let changes = |event: u32, kinds: &[Field]| {
        let mut writes = kinds.iter().filter_map(|&kind| inquiry.last_write(event, kind));
        writes.any(|write| write.us == inquiry.at_us(event))
    };
    if flight.message.kind != MessageKind::AppendEntriesReply {
        return true;
    }
    let follower_acts = flight
        .sent
        .is_some_and(|sent| changes(sent, &[Field::Log, Field::Commit]));
    let leader_acts = flight.arrived && changes(flight.ended, &[Field::Match]);
    follower_acts || leader_acts
}

/// Whether the server had got back all the entries that it removed by the time of the violation.
fn is_undone(inquiry: Inquiry<'_>, clues: &Clues<'_>, mistake: &Mistake) -> bool {
    let before = inquiry.state_before(mistake.event);
    let after = inquiry.state_after(mistake.event);
    let last = before.log.last_index();
    clues.violation.is_some_and(|violation| {
        let state = inquiry.history.state(violation.event as usize + 1);
        after.log.last_index() < last
            && inquiry.shares_entry(state.server(inquiry.server_id(mistake.event)), &before, last) == Some(true)
    })
}
