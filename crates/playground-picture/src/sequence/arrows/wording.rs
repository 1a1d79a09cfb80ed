//! Decides what an arrow's label says about the fate of its messages, and words the arrow for screen readers.
//!
//! A label can have a *remark*, such as "delayed", which follows the message's content after a comma. It can also have
//! a *status* in parentheses, which says that the message is lost or still in flight.

use playground_model::sequence::{Fate, Message};
use playground_model::{Layer, MessageKind, Role};
use playground_text::{Text, sequence as words};

use crate::sequence::canvas::Canvas;
use crate::sequence::labels::ArrowLabel;

pub(super) struct ArrowWording {
    pub(super) label: ArrowLabel,
    /// The sender, the receivers and the label, for screen readers.
    pub(super) spoken: String,
}

impl Canvas<'_> {
    /// Words the arrow for `messages`, which are one message or the copies of a broadcast.
    ///
    /// `remark` is the [`fate_remark`] or "delayed". The caller passes `None` if the label must say neither. `fields`
    /// is the line that lists the message's fields, if it is shown.
    pub(super) fn arrow_wording(
        &self,
        messages: &[&Message],
        mut remark: Option<Text>,
        fields: Option<&str>,
    ) -> ArrowWording {
        let mut status = self.in_flight_status(messages);
        let says_in_flight = status.is_some();

        // If all messages are lost, any remark is "lost". After a comma it would seem to be about an entry, so it
        // becomes the status instead.
        let says_lost = remark.is_some() && fate_remark(messages).is_some();
        if says_lost {
            remark = None;
            status = Some(words::lost());
        }
        let remarks = self.term_remark(messages).into_iter().chain(remark);
        let remark = remarks.reduce(words::with_comma);
        let label = self.subject.arrow_label(messages[0], remark, status);

        // A screen reader cannot see the arrowheads, so each receiver gets any fate that the label omits.
        let mut receivers = Vec::with_capacity(messages.len());
        for message in messages {
            let name = self.lifeline_name(message.to);
            receivers.push(match message.end {
                Some((_, Fate::Lost)) if !says_lost => words::in_parentheses(name, words::lost()),
                Some((_, Fate::ReceiverDown)) => words::in_parentheses(name, words::down()),
                Some((_, Fate::ReceiverStopped)) => words::in_parentheses(name, words::stopped()),
                None if !says_in_flight => words::in_parentheses(name, words::in_flight()),
                _ => name,
            });
        }
        let content = match fields {
            Some(fields) => format!("{}; {fields}", label.whole),
            None => label.whole.clone(),
        };
        let sender = self.lifeline_name(messages[0].from);
        let spoken = self.subject.localize(&words::arrow(sender, receivers, &content));
        ArrowWording { label, spoken }
    }

    /// Says which messages are in flight. The status appears only while an example is stopped at a caption, where the
    /// reader has time to wonder why an arrow has not arrived.
    fn in_flight_status(&self, messages: &[&Message]) -> Option<Text> {
        self.subject.current_stop()?;

        let in_flight = messages.iter().filter(|message| message.end.is_none());
        let receivers: Vec<Text> = in_flight.map(|message| self.lifeline_name(message.to)).collect();
        match receivers.len() {
            0 => None,
            1 if messages.len() == 1 && self.is_overtaken(messages[0]) => Some(words::still_in_flight()),
            count if count == messages.len() => Some(words::in_flight()),
            _ => Some(words::in_flight_to(receivers)),
        }
    }

    /// Names the term of a leader's message if a receiver is in a different term or is a candidate. In those cases, the
    /// term determines how the receiver reacts.
    fn term_remark(&self, messages: &[&Message]) -> Option<Text> {
        let content = &messages[0].content;
        let layers = self.subject.layers;
        let term = content.term?;
        let is_from_leader = matches!(content.kind, MessageKind::Heartbeat | MessageKind::Entries(_));
        let shows_server_terms = layers.has(Layer::States) && layers.has(Layer::Terms);
        // If the fields are shown, they already name the term.
        if !is_from_leader || !shows_server_terms || layers.has(Layer::Fields) {
            return None;
        }

        for message in messages {
            let Some(receiver) = self.standing(message.to) else {
                continue;
            };
            let may_arrive = message.end.is_none_or(|(_, fate)| fate == Fate::Arrived);
            // Term 0 means that the term is unknown.
            let has_other_term = receiver.term > 0 && receiver.term != term;
            if may_arrive && (has_other_term || receiver.role == Role::Candidate) {
                return Some(words::term(term));
            }
        }
        None
    }
}

/// Says "lost" if all of the messages are lost.
pub(super) fn fate_remark(messages: &[&Message]) -> Option<Text> {
    let are_lost = messages
        .iter()
        .all(|message| matches!(message.end, Some((_, Fate::Lost))));
    are_lost.then(words::lost)
}
