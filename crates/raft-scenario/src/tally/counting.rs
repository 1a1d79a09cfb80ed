//! Translates the simulator's events into the events that conditions can name, and counts them.
//!
//! One event can count several times: an election is both "was elected" and "was elected in term 2". Counts that no
//! condition has asked for are discarded. Throughout, `on` is the server on which the event happened, and `peer` is the
//! other server involved.
//!
//! Besides counting, this keeps track of what later events and queries need: the messages in flight, each client's
//! latest request and answer, and where writes are in the logs. *Work* measures the cost of all this in a way that is
//! the same on every machine. An *epoch* is a section of the history; see the parent module.

use raft_core::session::{ClientId, Serial};
use raft_core::{Body, EntriesRejection, Index, NodeId, Payload, Reason, Refusal, VoteDenial};

use super::{ClientAnswer, CountKey, EventServers, EventTally, KeyValue, Participant, key_and_value};
use crate::condition::{DenialReason, ServerEvent};
use crate::message_filter::{MessageFate, kind_name};
use crate::refusal::refused_request;
use raft_sim::{Event, EventKind, InFlight, MessageId, Operation, Packet, RetryReason, Server, World, kv};

impl EventTally {
    /// Counts events that have just happened. `sent` holds the messages that they sent, if any condition needs
    /// messages.
    pub(crate) fn count(&mut self, events: &[Event], sent: &[InFlight], world: &World) {
        self.add_work(events.len() as u64);
        self.read_initial_logs_once(world);
        if self.needs_messages() {
            let sent = sent.iter().map(|in_flight| (in_flight.id, in_flight.clone()));
            self.latest.in_flight.extend(sent);
        }
        for event in events {
            self.count_event(event, world);
        }
        if let Some((event, request)) = refused_request(events) {
            self.add_event(ServerEvent::RefusedTo(request), event);
        }
        if self.needs_events() {
            self.latest.participants.update(world);
        }
    }

    /// Records the writes that the servers start with, for which there are no events.
    fn read_initial_logs_once(&mut self, world: &World) {
        if self.has_read_initial_logs {
            return;
        }
        self.has_read_initial_logs = true;
        for server in world.servers() {
            self.record_write_positions(Some(server), Index(1), server.log().last_index());
        }
    }

    fn add_event(&mut self, kind: ServerEvent, event: &Event) {
        self.add_event_with_peer(kind, event, None);
    }

    fn add_event_with_peer(&mut self, kind: ServerEvent, event: &Event, peer: Option<NodeId>) {
        let mut servers = self.servers_before(event.server, peer);
        if matches!(
            kind,
            ServerEvent::Granted | ServerEvent::GrantedPreVote | ServerEvent::Denied(_)
        ) {
            servers.peer = peer.map(Participant::asking_for_vote);
        }
        self.add(&CountKey::Server(kind), servers, event);
    }

    fn servers_before(&self, on: Option<NodeId>, peer: Option<NodeId>) -> EventServers {
        let before = |id| Participant {
            is_in_opening: self.is_in_opening,
            ..self.latest.participants.before(id)
        };
        EventServers {
            on: on.map(before),
            peer: peer.map(before),
        }
    }

    /// Counts one event, if a condition has registered its key.
    fn add(&mut self, count_key: &CountKey, servers: EventServers, event: &Event) {
        if let Some(counts) = self.counts.get_mut(count_key) {
            counts.entry(servers).or_default().add(self.epoch, event, None);
        }
    }

    fn count_event(&mut self, event: &Event, world: &World) {
        let on = event.server;
        match &event.kind {
            EventKind::Because(reason) => {
                self.count_reason(event, *reason);
                self.track_denials(event, *reason, world);
            }
            EventKind::Applied {
                index,
                term,
                took_effect,
            } => {
                self.add_event(ServerEvent::Applied(*index), event);
                // With a rule off, two servers can have different entries at one position. So the position only decides
                // if the server has already compacted its entry.
                let write = match on.and_then(|id| world.entry(id, *index)) {
                    Some(entry) => key_and_value(&entry.payload).map(|(key, value)| (key.clone(), value.clone())),
                    None => self.writes_by_position.get(&(*index, *term)).cloned(),
                };
                if let Some((key, value)) = write {
                    if *took_effect {
                        self.add_event(ServerEvent::AppliedWrite(key.clone(), value.clone()), event);
                    }
                    self.add_event(ServerEvent::CommittedWrite(key, value), event);
                }
            }
            EventKind::Restored {
                discarded: Some((first, last)),
                ..
            } => self.count_removal(event, last.0 + 1 - first.0),
            EventKind::Refused { .. } | EventKind::ReadRefused { .. } => {
                self.add_event(ServerEvent::Refused, event);
            }
            EventKind::Crashed { kept, .. } => {
                self.add_event(ServerEvent::Crashed, event);
                self.invalidate_log_comparisons(on, *kept);
            }
            EventKind::WriteIssued {
                entries: Some((first, last)),
                ..
            } => {
                self.invalidate_log_comparisons(on, first.previous());
                self.record_write_positions(on.and_then(|id| world.server(id)), *first, *last);
            }
            EventKind::Sent { message, .. } | EventKind::Answered { message, .. } => {
                self.count_message(MessageFate::Sent, event, *message, world);
            }
            EventKind::Delivered { message, .. } | EventKind::RequestDelivered { message, .. } => {
                self.count_message(MessageFate::Received, event, *message, world);
                self.latest.in_flight.remove(message);
            }
            EventKind::Lost { message, .. }
            | EventKind::Undeliverable { message, .. }
            | EventKind::RequestLost { message, .. } => {
                self.count_message(MessageFate::Missed, event, *message, world);
                self.latest.in_flight.remove(message);
            }
            EventKind::AnswerLost { message, .. } => {
                self.latest.in_flight.remove(message);
            }
            EventKind::Started { .. } => self.add_event(ServerEvent::Restarted, event),
            EventKind::Paused => self.add_event(ServerEvent::Paused, event),
            EventKind::Resumed => self.add_event(ServerEvent::Resumed, event),
            EventKind::WriteFailed { .. } => self.add_event(ServerEvent::WriteFailed, event),
            EventKind::Called {
                client,
                serial,
                operation,
            } => {
                self.latest.has_local_reads |= !operation.is_linearizable();
                self.latest.calls.insert(*client, (*serial, operation.clone()));
            }
            EventKind::Returned {
                client,
                serial,
                answer,
                stale,
                ..
            } => self.count_answer(event, *client, *serial, answer, *stale),
            EventKind::TurnedAway { client, from, why, .. } => self.count_refusal(event, *client, *from, *why),
            EventKind::ClientTimedOut { client, .. } => {
                self.add(&CountKey::AskedAgain(*client), EventServers::NONE, event);
            }
            _ => {}
        }
    }

    /// Counts a node's decision. If a condition can name a detail, like the term of an election, the event is counted
    /// both with and without that detail.
    fn count_reason(&mut self, event: &Event, reason: Reason) {
        let on = event.server;
        let (kind, peer) = match reason {
            Reason::VoteGranted { to, .. } => (ServerEvent::Granted, Some(to)),
            Reason::VoteDenied { to, by } | Reason::PreVoteDenied { to, by } => {
                self.add_event_with_peer(ServerEvent::Denied(Some(by.into())), event, Some(to));
                (ServerEvent::Denied(None), Some(to))
            }
            Reason::ElectionDelayEnded { own_vote: false, .. } => (ServerEvent::BecameCandidate, None),
            Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } | Reason::TimeoutNowReceived { .. } => {
                self.latest.self_voters.extend(on);
                (ServerEvent::BecameCandidate, None)
            }
            Reason::Elected { term, .. } => {
                self.add_event(ServerEvent::Elected(Some(term)), event);
                (ServerEvent::Elected(None), None)
            }
            Reason::LeaderHeard {
                leader,
                was_candidate: true,
                ..
            } => (ServerEvent::Conceded, Some(leader)),
            Reason::HigherTerm { .. } => {
                if on.is_some_and(|id| self.latest.participants.before(id).role == super::PastRole::Leader) {
                    self.add_event(ServerEvent::SteppedDown, event);
                }
                (ServerEvent::MetHigherTerm, None)
            }
            Reason::EntriesRejected {
                from,
                by: EntriesRejection::LowerTerm { .. },
            } => (ServerEvent::RejectedTerm, Some(from)),
            Reason::EntriesRejected { from, .. } => (ServerEvent::RejectedEntries, Some(from)),
            Reason::EntriesAccepted { truncated, .. } if truncated > 0 => return self.count_removal(event, truncated),
            Reason::CommitHeld { .. } => (ServerEvent::HeldCommitBack, None),
            Reason::SnapshotInstalled { .. } => (ServerEvent::InstalledSnapshot, None),
            Reason::QuorumLost { .. } => {
                self.add_event(ServerEvent::SteppedDown, event);
                (ServerEvent::LostQuorum, None)
            }
            Reason::Removed { .. } => (ServerEvent::SteppedDown, None),
            Reason::Compacted { .. } => (ServerEvent::TookSnapshot, None),
            Reason::TransferBegan { to } => (ServerEvent::BeganTransfer, Some(to)),
            Reason::TransferAbandoned { to } => (ServerEvent::AbandonedTransfer, Some(to)),
            Reason::PreVoteGranted { to, .. } => (ServerEvent::GrantedPreVote, Some(to)),
            Reason::Ignored { from, .. } => (ServerEvent::Ignored, Some(from)),
            Reason::ReadWaitsForCommit { .. } => (ServerEvent::DelayedRead, None),
            Reason::LeaseHolds { .. } => (ServerEvent::ReadByLease, None),
            _ => return,
        };
        self.add_event_with_peer(kind, event, peer);
    }

    fn count_removal(&mut self, event: &Event, entries: u64) {
        self.add_event(ServerEvent::Truncated(None), event);
        self.add_event(ServerEvent::Truncated(Some(entries)), event);
    }

    /// Remembers the denials that can explain why a server has not been elected.
    fn track_denials(&mut self, event: &Event, reason: Reason, world: &World) {
        let Some(on) = event.server else { return };
        let denials = &mut self.latest.denials;
        match reason {
            Reason::VoteDenied { to, .. } | Reason::PreVoteDenied { to, .. } if world.leader() != Some(to) => {
                denials.insert((to, on), event.clone());
            }
            Reason::VoteGranted { to, .. } | Reason::PreVoteGranted { to, .. } => {
                denials.remove(&(to, on));
            }
            Reason::Elected { .. } => denials.retain(|&(candidate, _), _| candidate != on),
            _ => {}
        }
    }

    /// Counts a refusal that a client received. The peer is the server to which the client was redirected, if any.
    fn count_refusal(&mut self, event: &Event, client: ClientId, from: NodeId, why: RetryReason) {
        let peer = match why {
            RetryReason::Refused(Refusal::Transferring { to }) => Some(to),
            _ => why.leader(),
        };
        self.add(
            &CountKey::TurnedAway(client),
            self.servers_before(Some(from), peer),
            event,
        );
    }

    /// Counts an answer for conditions like "c1 was told x=1", and remembers it as the client's latest.
    fn count_answer(&mut self, event: &Event, client: ClientId, serial: Serial, answer: &kv::Answer, is_stale: bool) {
        let call = self.latest.calls.get(&client).filter(|(number, _)| *number == serial);
        let reported = call.and_then(|(_, operation)| reported_value(operation, answer));
        if let Some((key, value)) = &reported {
            // `None` is the key for conditions that do not care whether the answer was stale.
            for stale in [None, Some(is_stale)] {
                let key = key.clone();
                let value = value.clone();
                let count_key = CountKey::Told {
                    client,
                    key,
                    value,
                    stale,
                };
                self.add(&count_key, EventServers::NONE, event);
                self.add(&CountKey::ToldAnyValue(client, stale), EventServers::NONE, event);
            }
        }
        // A compare-and-set has failed.
        if *answer == kv::Answer::NotAsExpected {
            self.add(&CountKey::NotAsExpected(client), EventServers::NONE, event);
        }
        self.latest.answers.insert(client, ClientAnswer { reported, is_stale });
    }

    /// Counts a message that was sent, received or missed, once for each watched filter that matches it.
    fn count_message(&mut self, fate: MessageFate, event: &Event, message: MessageId, world: &World) {
        let (Some(on), Some(in_flight)) = (event.server, self.latest.in_flight.get(&message)) else {
            return;
        };
        // `None` stands for a client.
        let (from, to) = match &in_flight.packet {
            Packet::Raft(message) => (Some(message.from), Some(message.to)),
            Packet::Request(request) => (None, Some(request.to)),
            Packet::Reply(reply) => (Some(reply.from), None),
        };
        let is_sent = fate == MessageFate::Sent;
        let peer = if is_sent { to } else { from };
        let mut servers = self.servers_before(Some(on), peer);
        if is_sent {
            // A server sends its first messages in the same step in which it takes on a role.
            servers.on = Some(self.latest.participants.after(on, world));
        }
        if peer == candidate_of(&in_flight.packet) {
            servers.peer = peer.map(Participant::asking_for_vote);
        }
        for watched in self.messages.iter_mut().filter(|watched| watched.fate == fate) {
            self.work.set(self.work.get() + 1);
            // The filter's servers are resolved later, when the condition is evaluated.
            if watched.filter.matches_with(in_flight, |_, _| true) {
                let kind = kind_name(&in_flight.packet);
                watched
                    .counts
                    .entry(servers)
                    .or_default()
                    .add(self.epoch, event, Some(kind));
            }
        }
    }

    /// The tally caches up to which index two servers' logs match. When a server's log changes after `last_unchanged`,
    /// this lowers the cached index for every pair that includes the server.
    fn invalidate_log_comparisons(&mut self, server: Option<NodeId>, last_unchanged: Index) {
        for ((one, other), logs_match_until) in self.logs_match_until.get_mut() {
            if server == Some(*one) || server == Some(*other) {
                *logs_match_until = last_unchanged.min(*logs_match_until);
            }
        }
    }

    /// Notes the positions of the writes that conditions ask about, among a server's entries `first..=last`.
    fn record_write_positions(&mut self, server: Option<&Server>, first: Index, last: Index) {
        let Some(node) = server.and_then(Server::node) else {
            return;
        };
        if self.write_positions.is_empty() && self.latest.writes.is_none() {
            return;
        }
        for (index, entry) in node.log().iter_from(first).take_while(|(index, _)| *index <= last) {
            self.add_work(1);
            // A condition that asks whether any write has vanished needs the positions of all writes.
            if let (Some(writes), Payload::Command(_)) = (&mut self.latest.writes, &entry.payload) {
                writes.insert((index, entry.term));
            }
            // A condition that names a write, like x=1, needs only the positions of that write.
            if let Some((key, value)) = key_and_value(&entry.payload)
                && let Some(locations) = self.write_positions.get_mut(&(key.clone(), value.clone()))
            {
                locations.insert((index, entry.term));
                self.writes_by_position
                    .insert((index, entry.term), (key.clone(), value.clone()));
            }
        }
    }
}

impl From<VoteDenial> for DenialReason {
    fn from(by: VoteDenial) -> DenialReason {
        match by {
            VoteDenial::LowerTerm { .. } => DenialReason::Term,
            VoteDenial::AlreadyVoted { .. } => DenialReason::Vote,
            VoteDenial::LogBehind { .. } => DenialReason::Log,
            VoteDenial::LeaderAlive { .. } => DenialReason::Leader,
        }
    }
}

/// The server whose election a message belongs to.
fn candidate_of(packet: &Packet) -> Option<NodeId> {
    let Packet::Raft(message) = packet else { return None };
    match message.body {
        Body::RequestVote { .. } | Body::RequestPreVote { .. } => Some(message.from),
        Body::RequestVoteReply { .. } | Body::RequestPreVoteReply { .. } => Some(message.to),
        _ => None,
    }
}

/// The key and the value that an answer reports to a client, if it reports one.
fn reported_value(operation: &Operation, answer: &kv::Answer) -> Option<KeyValue> {
    let value = match (operation, answer) {
        (Operation::Write(write), kv::Answer::Written) => Some(write.value().clone()),
        (Operation::Read { .. }, kv::Answer::Value(value)) => value.clone(),
        _ => return None,
    };
    Some((operation.key().clone(), value))
}
