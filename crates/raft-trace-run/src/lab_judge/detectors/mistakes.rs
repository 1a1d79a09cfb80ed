//! Finds the line behind a mistake that the trace checker has seen.

use raft_core::Rule;
use raft_trace_check::internal::Reach;
use raft_trace_check::{Flight, MessageKind, Mistake, Role};

use super::Clues;
use crate::lab_judge::cause::Cause;
use crate::lab_judge::explanation::Proof;
use crate::lab_judge::inquiry::Inquiry;
use crate::solution::journal::Field;
use crate::solution::place::Place;

/// The mistake is a single message or a single change to a field, and the journal has its line.
pub(super) fn traced_mistake(inquiry: Inquiry<'_>, clues: &Clues<'_>) -> Option<Proof> {
    let mistake = clues.mistake.as_ref()?;
    let event = mistake.event;
    let [cause] = &mistake.causes[..] else {
        return None;
    };
    if matches!(mistake.reach, Reach::Entries(_)) && inquiry.compacts(event) {
        return None;
    }

    let line = match (inquiry.message_sent(event), &mistake.reach) {
        (Some(sent), _) if has_effect(inquiry, sent) => inquiry.place(sent),
        (Some(_), _) => return None,
        (None, Reach::SecondVote(_)) => Place::of_write(inquiry.last_write(event, Field::Vote)?),
        (None, Reach::Refusals | Reach::Leadership(_)) => Place::of_write(inquiry.last_write(event, Field::Term)?),
        (None, Reach::Entries(_)) => {
            // The other mistakes are commits, for which the trace can only guess at the reason.
            let before = inquiry.state_before(event);
            let changes_log =
                before.role != Role::Leader && before.log.last_index() != inquiry.state_after(event).log.last_index();
            if !changes_log || is_undone(inquiry, clues, mistake) {
                return None;
            }
            Place::of_write(inquiry.log_write(event)?)
        }
    };
    let cause = match cause.rule {
        // In 6.5840, how much a reply acknowledges is only inferred from its request.
        Some(Rule::AcknowledgeOnlyTheRequest) if !inquiry.run.is_tinykv => Cause::FalseAcknowledgement,
        rule => Cause::Traced(cause.text.clone(), rule),
    };
    Some(Proof::new(cause, line))
}

/// Some solutions accept any heartbeat. That is harmless as long as neither side acts on it.
fn has_effect(inquiry: Inquiry<'_>, flight: &Flight) -> bool {
    let changes = |event: u32, kinds: &[Field]| {
        let mut writes = kinds.iter().filter_map(|&kind| inquiry.last_write(event, kind));
        writes.any(|write| write.us == inquiry.at_us(event))
    };
    flight.message.kind != MessageKind::AppendEntriesReply
        || flight
            .sent
            .is_some_and(|sent| changes(sent, &[Field::Log, Field::Commit]))
        || flight.arrived && changes(flight.ended, &[Field::Match])
}

/// Whether the server had got back all the entries that it removed by the time of the violation.
fn is_undone(inquiry: Inquiry<'_>, clues: &Clues<'_>, mistake: &Mistake) -> bool {
    let before = inquiry.state_before(mistake.event);
    let after = inquiry.state_after(mistake.event);
    let last = before.log.last_index();
    clues.violation.is_some_and(|violation| {
        let state = inquiry.history.state(violation.event as usize + 1);
        after.log.last_index() < last
            && inquiry.shares_entry(state.server(inquiry.id(mistake.event)), &before, last) == Some(true)
    })
}
