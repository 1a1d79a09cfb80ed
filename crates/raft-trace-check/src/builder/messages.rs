//! Pairs the line that sends a message with the line that receives or loses it. The pair becomes one [`Flight`].
//!
//! Both lines have the same *key*, a hash of the message's ID or content. Identical messages, such as heartbeats, share
//! a key and are assumed to arrive in the order in which they were sent. Either line can be missing from the trace.
//!
//! `mention` is one line's description of a message, as an index into `Statements::messages`. A [`MessageId`]
//! identifies a flight in the history.

use std::collections::VecDeque;

use super::Builder;
use crate::history::{Change, Flight, Message, MessageId, MessageKind, ServerId};
use crate::statement::{ReportedState, Statements};

/// The value of [`Flight::ended`] until the message's end is known.
const NOT_ENDED: u32 = u32::MAX;

/// How a flight ends.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Delivery {
    Arrived,
    Lost,
}

impl Builder {
    /// Records that a server sent a message, and queues the flight for the line that ends it.
    pub(super) fn send(&mut self, statements: &Statements, server: ServerId, mention: u32, reported: &ReportedState) {
        let event = self.history.events.len() as u32;
        let flight_id = self.new_flight(statements, mention, Some(event));

        let key = statements.messages[mention as usize].key;
        let same_key = self.in_flight.entry(key).or_default();
        // An identical message from before a restart may never have left, so arrivals are not matched with it.
        let start_event = self.started_at[usize::from(server.0)];
        if let Some(oldest) = same_key.front()
            && self.history.messages[oldest.0 as usize]
                .sent
                .is_none_or(|sent| sent < start_event)
        {
            same_key.clear();
        }
        same_key.push_back(flight_id);

        let message = self.history.messages[flight_id.0 as usize].message;
        self.infer_term_and_vote(server, &message, reported);
        if self.infers_logs {
            self.infer_from_send(server, flight_id, key);
        }
        self.apply_change(server, Change::Sent(flight_id));
    }

    /// Takes the sender's term and vote from a message, if no line of the trace reports them.
    fn infer_term_and_vote(&mut self, server: ServerId, message: &Message, reported: &ReportedState) {
        // A pre-vote can carry a term that its sender has not entered.
        let is_pre_vote = matches!(message.kind, MessageKind::PreVote | MessageKind::PreVoteReply);
        if let Some(term) = message.term
            && self.infers_terms
            && !is_pre_vote
            && self.state.server(server).term.is_none_or(|known| known < term)
        {
            self.set_term(server, term, reported);
        }

        // A server can send a vote and move on to a later term in one step.
        let is_from_earlier_term = match (message.term, self.state.server(server).term) {
            (Some(message_term), Some(server_term)) => message_term < server_term,
            _ => false,
        };
        if self.infers_votes && !is_from_earlier_term {
            match message.kind {
                MessageKind::RequestVote => self.set_vote(server, Some(server)),
                MessageKind::RequestVoteReply if message.accepts == Some(true) => self.set_vote(server, message.to),
                _ => (),
            }
        }
    }

    /// Records that a message arrived or was lost. It is matched with the oldest message in flight that has its key.
    pub(super) fn end_flight(
        &mut self,
        statements: &Statements,
        server: ServerId,
        mention: u32,
        delivery: Delivery,
        reported: &ReportedState,
    ) {
        let key = statements.messages[mention as usize].key;
        let waiting = self.in_flight.get_mut(&key).and_then(VecDeque::pop_front);
        if self.in_flight.get(&key).is_some_and(VecDeque::is_empty) {
            self.in_flight.remove(&key);
        }

        let arrived = delivery == Delivery::Arrived;
        // If no line has sent the message, its flight begins and ends here.
        let flight_id = waiting.unwrap_or_else(|| self.new_flight(statements, mention, None));
        let flight = &mut self.history.messages[flight_id.0 as usize];
        flight.ended = self.history.events.len() as u32;
        flight.arrived = arrived;
        if arrived && self.infers_logs {
            self.infer_from_arrival(server, flight_id, key, reported);
        }
        let change = if arrived {
            Change::Received(flight_id)
        } else {
            Change::Lost(flight_id)
        };
        self.apply_change(server, change);
    }

    /// Ends the flights whose end the trace does not show. Each is assumed to be lost after a typical delay, or at
    /// once if the trace shows no delays.
    pub(super) fn end_lost_flights(&mut self) {
        let typical_us = self.typical_delay_us();
        let history = &mut self.history;
        for slot in 0..history.messages.len() {
            let Flight { sent, ended, .. } = history.messages[slot];
            if let Some(sent) = sent
                && ended == NOT_ENDED
            {
                let sent_us = history.events[sent as usize].at_us;
                let events_until_loss = typical_us.map_or(0, |delay_us| history.position_at(sent_us + delay_us) as u32);
                // The flight ends with the last of those events, but never before it was sent.
                history.messages[slot].ended = sent.max(events_until_loss.saturating_sub(1));
            }
        }
    }

    /// The 90th percentile of the delays of the messages that arrived.
    fn typical_delay_us(&self) -> Option<u64> {
        let time_of = |event: u32| self.history.events[event as usize].at_us;
        let mut delays = Vec::new();
        for flight in &self.history.messages {
            if flight.arrived
                && let Some(sent) = flight.sent
            {
                delays.push(time_of(flight.ended) - time_of(sent));
            }
        }
        delays.sort_unstable();
        delays.get(delays.len() * 9 / 10).copied()
    }

    /// Adds a message to the history. `sent` is the event that sent it, or `None` if the trace shows only its end.
    fn new_flight(&mut self, statements: &Statements, mention: u32, sent: Option<u32>) -> MessageId {
        let reported = &statements.messages[mention as usize];
        let message = Message {
            from: reported.message.from.map(|id| self.translate_server(id)),
            to: reported.message.to.map(|id| self.translate_server(id)),
            ..reported.message
        };
        let event = self.history.events.len() as u32;
        self.history.messages.push(Flight {
            message,
            sent,
            ended: if sent.is_some() { NOT_ENDED } else { event },
            arrived: false,
        });
        if self.infers_logs {
            self.note_entries(statements, reported);
        }
        MessageId(self.history.messages.len() as u32 - 1)
    }
}
