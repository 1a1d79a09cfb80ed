//! The state of the panel that shows the sequence diagram.
//!
//! Each arrow in the diagram is a message, identified by the event that sent it. Selecting an arrow can rewind the
//! cursor to when that message was in flight. The panel then remembers where the cursor came from, so that deselecting
//! can return there.

use playground_model::Selection;
use playground_model::sequence::{Plot, Sequence};
use playground_view::sequence::SequenceView;
use raft_sim::{EventId, EventKind, InFlight, MessageId, Moment, Timeline};

use super::playhead::Playhead;

#[derive(Debug, Default)]
pub(crate) struct SequencePanel {
    /// The part of the diagram that has been built so far, by replaying the history.
    view: SequenceView,
    /// The event in which the selected message was sent.
    arrow: Option<u64>,
    /// Where the cursor was before it went to that message. The diagram still ends at this moment, so that selecting
    /// an arrow does not remove the later ones.
    origin: Option<Moment>,
}

impl SequencePanel {
    /// Builds the diagram. An event that is selected in the details takes precedence over the selected arrow.
    pub(crate) fn sequence(&mut self, timeline: &Timeline, plot: Option<&Plot>, selection: Selection) -> Sequence {
        let selected = match selection {
            Selection::Event(event) => Some(event),
            _ => self.arrow,
        };
        let until = self.origin.unwrap_or(timeline.moment());
        self.view.sequence(timeline, plot, until, selected)
    }

    /// Selects the arrow of the message that was sent in `event`, without moving the cursor.
    pub(crate) fn select(&mut self, event: u64) {
        self.arrow = Some(event);
    }

    /// Moves the cursor to where the message sent in `event` is halfway to its receiver, or else to where it was sent.
    /// Returns the message, or `None` if the event sent none.
    pub(crate) fn go_to_message(&mut self, event: u64, playhead: &mut Playhead) -> Option<MessageId> {
        let id = match playhead.timeline().event(EventId(event))?.kind {
            EventKind::Sent { message, .. }
            | EventKind::Duplicated { message, .. }
            | EventKind::Asked { message, .. }
            | EventKind::Answered { message, .. } => message,
            _ => return None,
        };
        let origin = *self.origin.get_or_insert(playhead.timeline().moment());

        // Rewind to the sending, where the message's arrival time can be looked up. Then go halfway, unless the diagram
        // ends first.
        playhead.go_to_event(event);
        let halfway_us = find_in_flight(playhead, id).map(|message| message.sent_at.0.midpoint(message.arrives_at.0));
        if let Some(us) = halfway_us
            && us < origin.at.0
        {
            playhead.seek_to(us);
        }

        // The message may have been dropped before it got halfway.
        if find_in_flight(playhead, id).is_none() {
            playhead.go_to_event(event);
        }
        Some(id)
    }

    /// Clears the selection. Returns where the cursor was before it.
    pub(crate) fn deselect(&mut self) -> Option<Moment> {
        self.arrow = None;
        self.origin.take()
    }

    /// Drops the selection and the part of the diagram after `step`. Call this before recording a command there.
    pub(crate) fn forget_after(&mut self, step: u64) {
        self.deselect();
        self.view.forget_after(step);
    }

    /// Drops everything that refers to events by number, because the numbers may now mean something else.
    pub(crate) fn history_changed(&mut self) {
        *self = SequencePanel::default();
    }
}

fn find_in_flight(playhead: &Playhead, id: MessageId) -> Option<&InFlight> {
    playhead.world().in_flight().find(|message| message.id == id)
}
