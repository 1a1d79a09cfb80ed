//! Finds where a line appears: as its event, or the motion that leads up to it, is about to begin. Any wait before
//! that belongs to the line before.
//!
//! A line must be on time: within a second of its appearing, its event has begun, or the chain of messages, the gesture
//! or the comparison that leads to it. An idle wait counts toward the reading time of the line before.

use playground_view::explain::happening::{Happening, Weight, What};
use raft_sim::Moment;

use super::Draft;
use crate::director::cue::Footage;
use crate::director::flights;

/// Motion that pauses for longer than this many glances has come to an end.
const PAUSE_GLANCES_MAX: u64 = 1;

/// The beginning of what leads up to an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LeadIn {
    /// When to begin watching.
    pub(super) from_us: u64,
    /// When there is something to see: a message leaves, or else the event happens.
    pub(super) onset_us: u64,
}

impl LeadIn {
    /// The lead-in of a line that cannot appear before `earliest`.
    pub(super) fn of(draft: &Draft, earliest: Moment, footage: &Footage) -> LeadIn {
        if draft.before == draft.last {
            // A line without an event is about the wait itself.
            return LeadIn::at(earliest.at.0);
        }
        let first = footage.happenings_between(draft.before, draft.last).first();
        let own = first.map(|first| LeadIn::of_causes(first, footage));
        let mut lead_in = own.filter(|own| own.from_us <= draft.lead_us).unwrap_or(LeadIn {
            from_us: draft.lead_us,
            onset_us: draft.before.at.0,
        });
        if draft.is_authored {
            for earlier in notable(footage.happenings_between(earliest, draft.before)).rev() {
                let leads_on = earlier.moment.at.0 + PAUSE_GLANCES_MAX * footage.glance_us >= lead_in.from_us;
                if leads_on || may_sum_up(draft, earlier) {
                    lead_in = lead_in.min(LeadIn::of_causes(earlier, footage));
                }
            }
        }
        lead_in
    }

    /// The lead-in of the first thing to see between two moments.
    pub(super) fn of_first(from: Moment, to: Moment, footage: &Footage) -> Option<LeadIn> {
        let all = notable(footage.happenings_between(from, to));
        all.map(|happening| LeadIn::of_causes(happening, footage)).min()
    }

    /// Follows the messages that have brought a happening about, back to a timer, a disk or an action.
    fn of_causes(happening: &Happening, footage: &Footage) -> LeadIn {
        let at_us = happening.moment.at.0;
        if happening.what.is_action() {
            return LeadIn::at(at_us);
        }
        let is_done_to_message = matches!(
            happening.what,
            What::IsDropped { .. } | What::IsDelayed | What::IsDuplicated
        );
        let Some(message) = flights::cause(&footage.flights, happening).filter(|_| !is_done_to_message) else {
            return LeadIn {
                from_us: at_us.saturating_sub(footage.glance_us),
                onset_us: at_us,
            };
        };
        let is_cause = |earlier: &&Happening| {
            Some(earlier.moment.step) == message.decided_at_step
                && earlier.moment < happening.moment
                && earlier.moment.at.0 + PAUSE_GLANCES_MAX * footage.glance_us >= message.from_us
        };
        match footage.happenings.iter().find(is_cause) {
            Some(cause) => LeadIn::of_causes(cause, footage),
            None => LeadIn::at(message.from_us),
        }
    }

    fn at(us: u64) -> LeadIn {
        LeadIn {
            from_us: us,
            onset_us: us,
        }
    }
}

/// An author's line often also tells of an action that has no line, or of what its servers did before its event.
fn may_sum_up(draft: &Draft, earlier: &Happening) -> bool {
    if earlier.what.is_action() {
        earlier.weight() == Weight::Essential
    } else {
        earlier.who.iter().any(|&actor| draft.focus.names(actor))
    }
}

pub(super) fn notable(happenings: &[Happening]) -> impl DoubleEndedIterator<Item = &Happening> {
    happenings
        .iter()
        .filter(|happening| happening.weight() > Weight::Routine)
}
