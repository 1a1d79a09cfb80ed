//! Queries for diagnosing a failed run: which line of the student's code caused an event, and which message led to it.
//!
//! A run of a student's solution leaves two records. The trace (`History`) is a list of events, each on one server, and
//! of messages (`Flight`s). An event is identified by its position in that list, and a flight has the events in which
//! it was `sent` and in which it `ended`. The journal lists every `Write` to a field of the solution, with its call
//! stack. A write does not know its event, so the two are matched by server and virtual time.
//!
//! A `Step` is an event that the checker cites as evidence, such as a vote. A `Harm` is a failure that ended the run,
//! such as a panic, and the *failing line* is the top of its call stack. A solution is written for one of two courses:
//! MIT's 6.5840 or TinyKV.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use raft_trace_check::internal::{Scope, find_mistake};
use raft_trace_check::{Change, Fact, Flight, History, MessageKind, Mistake, Role, Server, ServerId, Step};
use raft_trace_report::names;
use raft_trace_text::lab_code as texts;

use crate::lab::solution::harm::Harm;
use crate::lab::solution::journal::{Field, MessageField, Write};
use crate::lab::solution::place::Place;
use crate::lab::solution::protocol::LabRun;

/// A position after every event.
const END_OF_TRACE: u32 = u32::MAX;

/// Read-only queries about one finished run.
#[derive(Clone, Copy)]
pub(super) struct Inquiry<'a> {
    pub(super) run: &'a LabRun,
    pub(super) history: &'a History,
    pub(super) end_us: u64,
}

impl<'a> Inquiry<'a> {
    // Events and the servers' states.

    pub(super) fn at_us(self, event: u32) -> u64 {
        self.history.events()[event as usize].at_us
    }

    pub(super) fn server_id(self, event: u32) -> ServerId {
        self.history.events()[event as usize].server
    }

    /// The event's server as an index, which is how the journal identifies servers.
    pub(super) fn server(self, event: u32) -> usize {
        self.server_id(event).0.into()
    }

    pub(super) fn name(self, event: u32) -> &'a str {
        self.history.name(self.server_id(event))
    }

    pub(super) fn has_change(self, event: u32, is_wanted: impl Fn(&Change) -> bool) -> bool {
        self.history.changes(event as usize).iter().any(is_wanted)
    }

    /// The event's server just before the event.
    pub(super) fn state_before(self, event: u32) -> Server {
        self.history.state(event as usize).server(self.server_id(event)).clone()
    }

    /// The event's server just after the event.
    pub(super) fn state_after(self, event: u32) -> Server {
        self.history
            .state(event as usize + 1)
            .server(self.server_id(event))
            .clone()
    }

    /// A server's last reported state. It lacks any changes that the server made just before a panic.
    pub(super) fn final_state(self, server: usize) -> Option<Server> {
        let end = self.history.state(self.history.events().len());
        end.servers().get(server).cloned()
    }

    /// The event in which the event's server last became the leader.
    pub(super) fn last_election(self, event: u32) -> Option<u32> {
        (0..=event).rfind(|&earlier| {
            self.server_id(earlier) == self.server_id(event)
                && self.has_change(earlier, |change| *change == Change::Role(Role::Leader))
        })
    }

    /// The event in which the server last started.
    pub(super) fn last_start(self, server: usize) -> Option<u32> {
        let mut events = 0..self.history.events().len() as u32;
        events.rfind(|&event| self.server(event) == server && self.is_start(event))
    }

    /// Whether the first step's server restarts before the second step.
    pub(super) fn restarts_between(self, first: &Step, second: &Step) -> bool {
        let mut events = first.event + 1..=second.event;
        events.any(|event| self.server_id(event) == first.server && self.is_start(event))
    }

    fn is_start(self, event: u32) -> bool {
        self.has_change(event, |change| *change == Change::Started)
    }

    pub(super) fn first_mistake(self, is_wanted: &dyn Fn(&Mistake) -> bool) -> Option<Mistake> {
        find_mistake(
            self.history,
            &names(self.history),
            END_OF_TRACE,
            Scope::Everything,
            is_wanted,
        )
    }

    /// Whether `server` has the entry that `holder` has at the index, in its log or its snapshot. `None` if the holder
    /// has no entry there.
    pub(super) fn shares_entry(self, server: &Server, holder: &Server, index: u64) -> Option<bool> {
        let entry = holder.log.get(index)?;
        let own = server.log.get(index);
        Some(index <= server.log.base() || own.is_some_and(|own| self.history.are_same(own, entry)))
    }

    // The writes behind events.

    /// The last write to a field of the event's server, up to the event.
    pub(super) fn last_write(self, event: u32, kind: Field) -> Option<&'a Write> {
        self.run.journal.last(self.server(event), self.at_us(event), kind)
    }

    /// The write that caused the event's change to the log. If the server has truncated its log and appended to it at
    /// the same instant, this is the first truncation.
    pub(super) fn log_write(self, event: u32) -> Option<&'a Write> {
        let writes = self.run.journal.before(self.server(event), self.at_us(event));
        let mut newest_first = writes.filter(|write| write.kind == Field::Log).peekable();
        let last = *newest_first.peek()?;
        let simultaneous = newest_first.take_while(|write| write.us == last.us);
        let first_truncation = simultaneous.filter(|write| write.removes_entries()).last();
        first_truncation.or(Some(last))
    }

    /// Like [`Self::log_write`], but only if the server made the write in order to handle a leader's request.
    pub(super) fn requested_log_write(self, event: u32) -> Option<&'a Write> {
        let write = self.log_write(event)?;
        let request = self.last_request(event)?;

        // A write that comes after the reply is no longer part of handling the request.
        let reply_kinds = [MessageKind::AppendEntriesReply, MessageKind::InstallSnapshotReply];
        for earlier in request.ended..event {
            let precedes_write = self.server_id(earlier) == self.server_id(event) && self.at_us(earlier) < write.us;
            if precedes_write
                && let Some(sent) = self.message_sent(earlier)
                && reply_kinds.contains(&sent.message.kind)
            {
                return None;
            }
        }

        if self.takes_own_snapshot(event) {
            return None;
        }
        Some(write)
    }

    /// The server's first and last events at this event's time. The journal cannot tell such events apart.
    pub(super) fn simultaneous_events(self, event: u32) -> RangeInclusive<u32> {
        let events = 0..self.history.events().len() as u32;
        let mut simultaneous = events
            .filter(|&other| self.server_id(other) == self.server_id(event) && self.at_us(other) == self.at_us(event));
        let first = simultaneous.next().unwrap_or(event);
        first..=simultaneous.next_back().unwrap_or(first)
    }

    /// Whether the server's snapshot advances at this event's time, although no leader has sent it that snapshot. A
    /// change to the log at that time may come from the compaction rather than from a request.
    pub(super) fn takes_own_snapshot(self, event: u32) -> bool {
        let (first, last) = self.simultaneous_events(event).into_inner();
        let snapshot = self.state_after(last).snapshot;
        let brings_snapshot = |flight: &Flight| {
            flight.message.kind == MessageKind::InstallSnapshot
                && flight.message.index.is_none_or(|index| index == snapshot)
        };
        snapshot > self.state_before(first).snapshot && !self.received_messages(last).any(brings_snapshot)
    }

    /// Whether the failing line, or a line that has called it, depends on the write's field.
    pub(super) fn is_input_of_failing_line(self, harm: &Harm, write: &Write) -> bool {
        let frames = self.run.outline.frames(&harm.stack);
        let mut fields = frames.iter().flat_map(|frame| &frame.inputs().fields);
        fields.any(|field| field == write.name())
    }

    /// The last write to each field on which the failing line depends, newest first.
    pub(super) fn failing_line_inputs(self, harm: &Harm) -> Vec<&'a Write> {
        let mut seen_fields = BTreeSet::new();
        let mut inputs = Vec::new();
        for write in self.run.journal.latest(harm.server) {
            let is_newest_for_field = seen_fields.insert(&write.field);
            if is_newest_for_field && self.is_input_of_failing_line(harm, write) {
                inputs.push(write);
            }
        }
        inputs
    }

    // Messages.

    pub(super) fn message_sent(self, event: u32) -> Option<&'a Flight> {
        self.history.messages().iter().find(|flight| flight.sent == Some(event))
    }

    /// The messages that the event's server has received up to the event, in no particular order.
    pub(super) fn received_messages(self, event: u32) -> impl Iterator<Item = &'a Flight> + Clone {
        let to = Some(self.server_id(event));
        let messages = self.history.messages().iter();
        messages.filter(move |flight| flight.arrived && flight.ended <= event && flight.message.to == to)
    }

    pub(super) fn last_received(self, event: u32) -> Option<&'a Flight> {
        self.received_messages(event).max_by_key(|flight| flight.ended)
    }

    /// The message that the server received at the moment when the run ended.
    pub(super) fn fatal_message(self, server: usize) -> Option<&'a Flight> {
        let messages = self.history.messages().iter();
        let arrivals = messages.filter(|flight| flight.arrived && self.server(flight.ended) == server);
        let last = arrivals.max_by_key(|flight| flight.ended)?;
        (self.at_us(last.ended) == self.end_us).then_some(last)
    }

    /// The last AppendEntries or InstallSnapshot that the event's server has received up to the event. It can be
    /// several events old, because a handler can be delayed.
    pub(super) fn last_request(self, event: u32) -> Option<&'a Flight> {
        let kinds = [MessageKind::AppendEntries, MessageKind::InstallSnapshot];
        let requests = self
            .received_messages(event)
            .filter(|flight| kinds.contains(&flight.message.kind));
        requests.max_by_key(|flight| flight.ended)
    }

    /// The last snapshot that the server has received.
    pub(super) fn last_snapshot(self, server: usize) -> Option<&'a Flight> {
        let is_snapshot = |flight: &&Flight| flight.arrived && flight.message.kind == MessageKind::InstallSnapshot;
        let snapshots = self.history.messages().iter().filter(is_snapshot);
        snapshots
            .filter(|flight| self.server(flight.ended) == server)
            .max_by_key(|flight| flight.ended)
    }

    /// The reply that has granted a vote, or the request with which a candidate has voted for itself.
    pub(super) fn vote_message(self, vote: &Step) -> Option<&'a Flight> {
        let Fact::Voted { term, candidate } = vote.fact else {
            return None;
        };
        self.history.messages().iter().find(|Flight { message, .. }| {
            let is_ballot = match message.kind {
                MessageKind::RequestVoteReply => (message.accepts, message.to) == (Some(true), Some(candidate)),
                MessageKind::RequestVote => candidate == vote.server,
                _ => false,
            };
            is_ballot && (message.from, message.term) == (Some(vote.server), Some(term))
        })
    }

    /// The term in which a TinyKV server has really cast a vote, if its reply names an earlier one. For example, a
    /// server that adopts term 5 from a request but puts its old term 4 in the reply only seems to vote in term 4.
    pub(super) fn true_term(self, vote: &Step) -> Option<u64> {
        if !self.run.is_tinykv {
            return None;
        }
        let reply = self.vote_message(vote)?;
        let replied = reply.sent?;
        let request = self
            .received_messages(replied)
            .filter(|flight| flight.message.kind == MessageKind::RequestVote && flight.message.from == reply.message.to)
            .max_by_key(|flight| flight.ended)?;

        let request_term = request.message.term?;
        let is_mislabeled = reply.message.term? < request_term && self.state_after(replied).term == Some(request_term);
        is_mislabeled.then_some(request_term)
    }

    /// The message's fields under the solution's own names. Empty for a request of 6.5840.
    pub(super) fn message_fields(self, flight: &Flight) -> &'a [MessageField] {
        let mut flights = self.history.messages().iter();
        let slot = flights.position(|other| other.sent == flight.sent);
        slot.map_or(&[], |slot| self.run.journal.message(slot))
    }

    /// As in `Term=2 Success=false`. `None` for a message whose fields are unknown.
    pub(super) fn format_fields(self, flight: &Flight) -> Option<String> {
        let fields: Vec<String> = self.message_fields(flight).iter().map(ToString::to_string).collect();
        (!fields.is_empty()).then(|| fields.join(" "))
    }

    /// The code that sent a request or decided on a reply, with a caption for the report.
    pub(super) fn place_of_message(self, flight: &Flight) -> Place {
        let sender = flight.message.from.map_or("?", |id| self.history.name(id));
        let kind = flight.message.kind;
        let what = if let Some(request) = request_answered_by(kind) {
            let request = format!("{request:?}");
            match self.format_fields(flight) {
                Some(content) => texts::answered_with(sender, request, content),
                None => texts::answered(sender, request),
            }
        } else if kind == MessageKind::Other {
            texts::sent_message(sender)
        } else {
            texts::sent(sender, format!("{kind:?}"))
        };
        Place::new(what, &self.send_stack(flight))
    }

    /// The call stack that has sent a message, innermost position first.
    pub(super) fn send_stack(self, flight: &Flight) -> Vec<String> {
        let source = flight.sent.and_then(|event| self.history.source(event));
        let positions = source.into_iter().flat_map(|source| source.split(" ← "));
        positions.map(str::to_owned).collect()
    }
}

/// The kind of request that a reply answers. `None` if `kind` is not a reply.
fn request_answered_by(kind: MessageKind) -> Option<MessageKind> {
    match kind {
        MessageKind::PreVoteReply => Some(MessageKind::PreVote),
        MessageKind::RequestVoteReply => Some(MessageKind::RequestVote),
        MessageKind::AppendEntriesReply => Some(MessageKind::AppendEntries),
        MessageKind::InstallSnapshotReply => Some(MessageKind::InstallSnapshot),
        _ => None,
    }
}
