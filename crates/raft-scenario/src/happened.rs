//! Counts what happens, so that no condition has to look through the history.
//!
//! Each event is looked at once, right after it has happened, and counted under the [`Topic`]s that the script asks
//! about. Roles like "the leader" can mean another server each time that a condition is evaluated, so the events of a
//! topic are counted apart for each pair of servers that they name.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use raft_core::aliases::TimeoutNowReceived;
use raft_core::session::{ClientId, Serial};
use raft_core::{EntriesRejection, Index, Node, NodeId, Payload, Reason, Refusal, Term, VoteDenial};

use crate::condition::{ClientState, Condition, DenialReason, ServerEvent, ServerState};
use crate::message_filter::MessageFilter;
use crate::refusal::refused_request;
use crate::who::Who;
use raft_sim::{Event, EventKind, InFlight, MessageId, Operation, Packet, Server, World, kv};

/// What a condition about events asks for, apart from the servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    Granted,
    /// For a reason, see [`reason_number`], or for any.
    Denied(Option<u8>),
    Stood,
    /// In a term, or in any.
    Elected(Option<Term>),
    GaveWay,
    MetHigherTerm,
    RefusedTerm,
    RefusedLog,
    Cut(u64),
    HeldBack,
    Applied(Index),
    Installed,
    LostQuorum,
    Ignored,
    Refused,
    RefusedTo(String),
    PutReadOff,
    ReadByLease,
    Crashed,
    Restarted,
    Paused,
    Resumed,
    WriteFailed,
    TookSnapshot,
    SteppedDown,
    BeganTransfer,
    AbandonedTransfer,
    GrantedPreVote,
    Told {
        client: ClientId,
        key: Arc<str>,
        value: Option<Arc<str>>,
        /// Whether the answer was outdated; none: either.
        stale: Option<bool>,
    },
    /// With whether the answer was outdated; none: either.
    ToldAnyValue(ClientId, Option<bool>),
    NotAsExpected(ClientId),
    TurnedAway(ClientId),
    AskedAgain(ClientId),
}

/// A part of the history. Parts are numbered, and each begins when the one before ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Part(u64);

impl Part {
    /// The beginning of the history.
    pub(crate) const FIRST: Part = Part(0);
}

/// How many events there have been.
#[derive(Clone, Debug, Default)]
struct Count {
    total: u64,
    /// The parts of the history that have such events, each with how many there were before it.
    parts: Vec<(Part, u64)>,
}

impl Count {
    fn add(&mut self, part: Part) {
        if self.parts.last().is_none_or(|(last, _)| *last < part) {
            self.parts.push((part, self.total));
        }
        self.total += 1;
    }

    /// How many there were before a part.
    fn before(&self, part: Part) -> u64 {
        let place = self.parts.partition_point(|(other, _)| *other < part);
        self.parts.get(place).map_or(self.total, |(_, before)| *before)
    }

    fn since(&self, part: Part) -> u64 {
        self.total - self.before(part)
    }

    fn forget_since(&mut self, part: Part) {
        self.total = self.before(part);
        self.parts.retain(|(other, _)| *other < part);
    }
}

/// The server on which an event happened, and the other one that it names, if there is any.
type Servers = (Option<NodeId>, Option<NodeId>);

/// What a condition about messages asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    /// A server sent them.
    Sent,
    /// A server received them.
    Got,
    /// They were to reach a server, and did not.
    Missed,
}

/// The messages that a condition asks for.
#[derive(Clone, Debug)]
struct Messages {
    fate: Fate,
    filter: MessageFilter,
    /// By the server that sends or receives them, and by the other one. The first message stands for all of them.
    counts: BTreeMap<(NodeId, Option<NodeId>), (InFlight, Count)>,
}

/// What is not counted, but replaced by later events.
#[derive(Clone, Debug, Default)]
pub(crate) struct Latest {
    /// The latest call of each client.
    calls: HashMap<ClientId, (Serial, Operation)>,
    /// The latest answer to each client: the key and the value that it tells, if any, and whether it is outdated.
    answers: HashMap<ClientId, (Option<Told>, bool)>,
    /// The messages in flight, if there is a condition about messages.
    in_flight: HashMap<MessageId, InFlight>,
    /// All entries with a write that have been in a log, if the script asks whether one has vanished.
    writes: Option<BTreeSet<(Index, Term)>>,
}

/// A key and its value; none: it has none.
pub(crate) type Told = (Arc<str>, Option<Arc<str>>);

/// The key and the value of an entry.
type Put = (Arc<str>, Arc<str>);

/// What has happened so far, as far as a script asks about it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Happened {
    part: Part,
    counts: BTreeMap<Topic, BTreeMap<Servers, Count>>,
    messages: Vec<Messages>,
    latest: Latest,
    /// For each entry that the script looks for in logs: where servers have written it. It can have been removed since.
    written: HashMap<Put, BTreeSet<(NodeId, Index)>>,
    /// For two servers whose logs have been compared: the last index up to which they are known to be the same.
    same_until: RefCell<HashMap<(NodeId, NodeId), Index>>,
    work: Cell<u64>,
}

impl Happened {
    /// Prepares for the conditions of a script.
    pub(crate) fn new<'a>(conditions: impl Iterator<Item = &'a Condition>) -> Happened {
        let mut happened = Happened::default();
        let mut rest: Vec<&Condition> = conditions.collect();
        while let Some(condition) = rest.pop() {
            match condition {
                Condition::Not(condition) => rest.push(condition),
                Condition::Either(groups) => rest.extend(groups.iter().flatten()),
                Condition::Happened(_, event) | Condition::HappenedTimes(_, event, _) => happened.prepare(event),
                Condition::Client(client, state) | Condition::ClientTimes(client, state, _) => {
                    happened
                        .counts
                        .extend(Topic::of_client(*client, state).map(|topic| (topic, BTreeMap::new())));
                }
                Condition::Server(_, ServerState::Logged(key, value)) => {
                    happened.written.entry((key.clone(), value.clone())).or_default();
                }
                Condition::WriteVanished => happened.latest.writes = Some(BTreeSet::new()),
                _ => {}
            }
        }
        happened
    }

    fn prepare(&mut self, event: &ServerEvent) {
        match (event, Topic::of_server(event)) {
            (_, Some(topic)) => drop(self.counts.entry(topic).or_default()),
            (event, None) => {
                if let Some((fate, filter)) = event.messages()
                    && self.messages_of(fate, filter).is_none()
                {
                    self.messages.push(Messages {
                        fate,
                        filter: filter.clone(),
                        counts: BTreeMap::new(),
                    });
                }
            }
        }
    }

    fn messages_of(&self, fate: Fate, filter: &MessageFilter) -> Option<&Messages> {
        let mut all = self.messages.iter();
        all.find(|messages| messages.fate == fate && messages.filter == *filter)
    }

    /// Whether a condition asks for more than the world tells.
    pub(crate) fn needs_events(&self) -> bool {
        !self.counts.is_empty() || !self.written.is_empty() || self.latest.writes.is_some() || self.needs_messages()
    }

    /// Whether a condition asks for the content of messages.
    pub(crate) fn needs_messages(&self) -> bool {
        !self.messages.is_empty()
    }

    /// The messages in flight that were sent after the first `seen`, in the order of sending.
    pub(crate) fn sent_after(&self, seen: u64, world: &World) -> Vec<InFlight> {
        let all = world.in_flight().inspect(|_| self.add_work(1));
        let mut sent: Vec<InFlight> = all.filter(|in_flight| in_flight.id.0 > seen).cloned().collect();
        sent.sort_by_cached_key(|in_flight| in_flight.id.0);
        sent
    }

    /// Begins another part of the history, and returns it.
    pub(crate) fn begin_part(&mut self) -> Part {
        self.part.0 += 1;
        self.part
    }

    pub(crate) fn latest(&self) -> &Latest {
        &self.latest
    }

    /// Forgets what has happened since the beginning of a part. `latest` is what was the latest then.
    pub(crate) fn forget_since(&mut self, part: Part, latest: Latest) {
        let counts = self.counts.values_mut().flat_map(BTreeMap::values_mut);
        let messages = self
            .messages
            .iter_mut()
            .flat_map(|messages| messages.counts.values_mut());
        let counts = counts.chain(messages.map(|(_, count)| count));
        counts.for_each(|count| count.forget_since(part));
        self.same_until.get_mut().clear();
        self.latest = latest;
    }

    /// How much has been looked at: events, conditions and entries. This is what a script costs besides its cluster.
    pub(crate) fn work(&self) -> u64 {
        self.work.get()
    }

    pub(crate) fn add_work(&self, work: u64) {
        self.work.set(self.work.get() + work);
    }
}

/// Counting.
impl Happened {
    /// Counts events that have just happened. `sent` are the messages that were sent in them, if conditions ask for
    /// messages.
    pub(crate) fn count(&mut self, events: &[Event], sent: &[InFlight], world: &World) {
        self.add_work(events.len() as u64);
        if self.needs_messages() {
            let sent = sent.iter().map(|in_flight| (in_flight.id, in_flight.clone()));
            self.latest.in_flight.extend(sent);
        }
        for event in events {
            self.count_event(event, world);
        }
        if let Some((Some(by), request)) = refused_request(events) {
            self.add(&Topic::RefusedTo(request), (Some(by), None));
        }
    }

    fn add(&mut self, topic: &Topic, servers: Servers) {
        if let Some(counts) = self.counts.get_mut(topic) {
            counts.entry(servers).or_default().add(self.part);
        }
    }

    fn count_event(&mut self, event: &Event, world: &World) {
        let on = event.server;
        match &event.kind {
            EventKind::Because(reason) => self.count_reason(on, *reason),
            EventKind::Applied { index, .. } => self.add(&Topic::Applied(*index), (on, None)),
            EventKind::Refused { .. } | EventKind::ReadRefused { .. } => self.add(&Topic::Refused, (on, None)),
            EventKind::Crashed { kept, .. } => {
                self.add(&Topic::Crashed, (on, None));
                self.note_change(on, *kept);
            }
            EventKind::WriteIssued {
                entries: Some((first, last)),
                ..
            } => {
                self.note_change(on, first.previous());
                self.note_written(on.and_then(|id| world.server(id)), *first, *last);
            }
            EventKind::Sent { message, .. } | EventKind::Answered { message, .. } => {
                self.count_message(Fate::Sent, on, *message, world);
            }
            EventKind::Delivered { message, .. } | EventKind::RequestDelivered { message, .. } => {
                self.count_message(Fate::Got, on, *message, world);
                self.latest.in_flight.remove(message);
            }
            EventKind::Lost { message, .. }
            | EventKind::Undeliverable { message, .. }
            | EventKind::RequestLost { message, .. } => {
                self.count_message(Fate::Missed, on, *message, world);
                self.latest.in_flight.remove(message);
            }
            EventKind::AnswerLost { message, .. } => drop(self.latest.in_flight.remove(message)),
            EventKind::Started { .. } => self.add(&Topic::Restarted, (on, None)),
            EventKind::Paused => self.add(&Topic::Paused, (on, None)),
            EventKind::Resumed => self.add(&Topic::Resumed, (on, None)),
            EventKind::WriteFailed { .. } => self.add(&Topic::WriteFailed, (on, None)),
            EventKind::Called {
                client,
                serial,
                operation,
            } => drop(self.latest.calls.insert(*client, (*serial, operation.clone()))),
            EventKind::Returned {
                client,
                serial,
                answer,
                stale,
                ..
            } => self.count_answer(*client, *serial, answer, *stale),
            EventKind::TurnedAway { client, from, why, .. } => {
                let named = match why {
                    Refusal::NotLeader { leader } => *leader,
                    Refusal::Transferring { to } => Some(*to),
                    _ => None,
                };
                self.add(&Topic::TurnedAway(*client), (Some(*from), named));
            }
            EventKind::ClientTimedOut { client, .. } => self.add(&Topic::AskedAgain(*client), (None, None)),
            _ => {}
        }
    }

    fn count_reason(&mut self, on: Option<NodeId>, reason: Reason) {
        let (topic, other) = match reason {
            Reason::VoteGranted { to, .. } => (Topic::Granted, Some(to)),
            Reason::VoteDenied { to, by } | Reason::PreVoteDenied { to, by } => {
                let because = Topic::Denied(Some(reason_number(by.into())));
                self.add(&because, (on, Some(to)));
                (Topic::Denied(None), Some(to))
            }
            Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } | TimeoutNowReceived { .. } => {
                (Topic::Stood, None)
            }
            Reason::Elected { term, .. } => {
                self.add(&Topic::Elected(Some(term)), (on, None));
                (Topic::Elected(None), None)
            }
            Reason::LeaderHeard {
                leader,
                was_candidate: true,
                ..
            } => (Topic::GaveWay, Some(leader)),
            Reason::HigherTerm { .. } => (Topic::MetHigherTerm, None),
            Reason::EntriesRejected {
                from,
                by: EntriesRejection::LowerTerm { .. },
            } => (Topic::RefusedTerm, Some(from)),
            Reason::EntriesRejected { from, .. } => (Topic::RefusedLog, Some(from)),
            Reason::EntriesAccepted { truncated, .. } => (Topic::Cut(truncated), None),
            Reason::CommitHeld { .. } => (Topic::HeldBack, None),
            Reason::SnapshotInstalled { .. } => (Topic::Installed, None),
            Reason::QuorumLost { .. } => {
                self.add(&Topic::SteppedDown, (on, None));
                (Topic::LostQuorum, None)
            }
            Reason::Removed { .. } => (Topic::SteppedDown, None),
            Reason::Compacted { .. } => (Topic::TookSnapshot, None),
            Reason::TransferBegan { to } => (Topic::BeganTransfer, Some(to)),
            Reason::TransferAbandoned { to } => (Topic::AbandonedTransfer, Some(to)),
            Reason::PreVoteGranted { to, .. } => (Topic::GrantedPreVote, Some(to)),
            Reason::Ignored { from, .. } => (Topic::Ignored, Some(from)),
            Reason::ReadWaitsForCommit { .. } => (Topic::PutReadOff, None),
            Reason::LeaseHolds { .. } => (Topic::ReadByLease, None),
            _ => return,
        };
        self.add(&topic, (on, other));
    }

    fn count_answer(&mut self, client: ClientId, serial: Serial, answer: &kv::Answer, is_stale: bool) {
        let call = self.latest.calls.get(&client).filter(|(number, _)| *number == serial);
        let told = call.and_then(|(_, operation)| told(operation, answer));
        if let Some((key, value)) = &told {
            for stale in [None, Some(is_stale)] {
                let (key, value) = (key.clone(), value.clone());
                let topic = Topic::Told {
                    client,
                    key,
                    value,
                    stale,
                };
                self.add(&topic, (None, None));
                self.add(&Topic::ToldAnyValue(client, stale), (None, None));
            }
        }
        if *answer == kv::Answer::NotAsExpected {
            self.add(&Topic::NotAsExpected(client), (None, None));
        }
        self.latest.answers.insert(client, (told, is_stale));
    }

    fn count_message(&mut self, fate: Fate, on: Option<NodeId>, message: MessageId, world: &World) {
        let (Some(on), Some(in_flight)) = (on, self.latest.in_flight.get(&message)) else {
            return;
        };
        let (from, to) = match &in_flight.packet {
            Packet::Raft(message) => (Some(message.from), Some(message.to)),
            Packet::Request(request) => (None, Some(request.to)),
            Packet::Reply(reply) => (Some(reply.from), None),
        };
        for messages in self.messages.iter_mut().filter(|messages| messages.fate == fate) {
            // Which servers the condition names is seen when it is evaluated.
            let filter = messages.filter.clone();
            let filter = from
                .into_iter()
                .fold(filter, |filter, id| filter.sent_by(Who::Server(id)));
            let filter = to
                .into_iter()
                .fold(filter, |filter, id| filter.received_by(Who::Server(id)));
            self.work.set(self.work.get() + 1);
            if filter.matches(in_flight, world) {
                let other = if fate == Fate::Sent { to } else { from };
                let first = || (in_flight.clone(), Count::default());
                let (_, count) = messages.counts.entry((on, other)).or_insert_with(first);
                count.add(self.part);
            }
        }
    }

    /// The log of a server has other entries after `same`.
    fn note_change(&mut self, server: Option<NodeId>, same: Index) {
        let pairs = self.same_until.get_mut().iter_mut();
        let pairs = pairs.filter(|((one, other), _)| [Some(*one), Some(*other)].contains(&server));
        pairs.for_each(|(_, until)| *until = same.min(*until));
    }

    fn note_written(&mut self, server: Option<&Server>, first: Index, last: Index) {
        let Some((server, node)) = server.and_then(|server| Some((server, server.node()?))) else {
            return;
        };
        if self.written.is_empty() && self.latest.writes.is_none() {
            return;
        }
        for (index, entry) in node.log().iter_from(first).take_while(|(index, _)| *index <= last) {
            self.work.set(self.work.get() + 1);
            if let (Some(writes), Payload::Command(_)) = (&mut self.latest.writes, &entry.payload) {
                writes.insert((index, entry.term));
            }
            if let Some((key, value)) = key_and_value(&entry.payload)
                && let Some(places) = self.written.get_mut(&(key.clone(), value.clone()))
            {
                places.insert((server.id(), index));
            }
        }
    }
}

/// What conditions ask.
impl Happened {
    /// How many events of this kind there have been on a server since the beginning of a part.
    pub(crate) fn times(&self, event: &ServerEvent, id: NodeId, since: Part, world: &World) -> usize {
        let Some(topic) = Topic::of_server(event) else {
            return self.times_of_messages(event, id, since, world);
        };
        let counts = self.counts.get(&topic).into_iter().flatten();
        let named = event.names().map(|who| who.ids(world));
        let is_named = |other: Option<NodeId>| {
            let named = named.as_ref();
            named.is_none_or(|named| other.is_some_and(|other| named.contains(&other)))
        };
        let meant = counts.filter(|((on, other), _)| *on == Some(id) && is_named(*other));
        self.sum(meant.map(|(_, count)| count.since(since)))
    }

    fn times_of_messages(&self, event: &ServerEvent, id: NodeId, since: Part, world: &World) -> usize {
        let Some((fate, filter)) = event.messages() else {
            return 0;
        };
        let from_here = match fate {
            Fate::Sent => filter.clone().sent_by(Who::Server(id)),
            Fate::Got | Fate::Missed => filter.clone().received_by(Who::Server(id)),
        };
        let counts = self.messages_of(fate, filter).map(|messages| &messages.counts);
        let counts = counts.into_iter().flatten();
        let meant = counts.filter(|((on, _), (first, _))| *on == id && from_here.matches(first, world));
        self.sum(meant.map(|(_, (_, count))| count.since(since)))
    }

    /// How many such events there have been at a client since the beginning of a part.
    pub(crate) fn times_at_client(&self, client: ClientId, state: &ClientState, since: Part, world: &World) -> usize {
        let counts = Topic::of_client(client, state).and_then(|topic| self.counts.get(&topic));
        let counts = counts.into_iter().flatten();
        let is = |who: &Option<Who>, id: Option<NodeId>| {
            let who = who.as_ref();
            who.is_none_or(|who| id.is_some_and(|id| who.ids(world).contains(&id)))
        };
        let meant = counts.filter(|((from, named), _)| match state {
            ClientState::TurnedAway { by, to } => is(by, *from) && is(to, *named),
            _ => true,
        });
        self.sum(meant.map(|(_, count)| count.since(since)))
    }

    fn sum(&self, counts: impl Iterator<Item = u64>) -> usize {
        let total: u64 = counts.inspect(|_| self.add_work(1)).sum();
        usize::try_from(total).unwrap_or(usize::MAX)
    }

    /// Whether the log of a server has an entry that puts this value.
    pub(crate) fn has_logged(&self, node: &Node<kv::Command>, key: &Arc<str>, value: &Arc<str>) -> bool {
        let puts = |index: Index| {
            self.add_work(1);
            let write = node.log().get(index).and_then(|entry| key_and_value(&entry.payload));
            write == Some((key, value))
        };
        let places = self.written.get(&(key.clone(), value.clone()));
        let all = (node.id(), Index(0))..=(node.id(), Index(u64::MAX));
        let mut places = places.into_iter().flat_map(|places| places.range(all.clone()).rev());
        places.any(|(_, index)| puts(*index))
    }

    /// Whether an entry with a write was in a log, and is in none now. One that a snapshot covers counts as kept.
    pub(crate) fn has_write_vanished(&self, world: &World) -> bool {
        self.latest.writes.iter().flatten().any(|&(index, term)| {
            self.add_work(1);
            let mut logs = world.servers().iter().map(Server::log);
            !logs.any(|log| index < log.first_index() || log.term_at(index) == Some(term))
        })
    }

    /// Whether two servers have the same entries in their logs.
    pub(crate) fn have_same_log(&self, one: &Node<kv::Command>, other: &Node<kv::Command>) -> bool {
        let pair = (one.id(), other.id());
        let (one, other) = (one.log(), other.log());
        // One of them may have compacted more.
        if one.last_position() != other.last_position() {
            return false;
        }
        let mut all = self.same_until.borrow_mut();
        let until = all.entry(pair).or_default();
        *until = one.base().index.max(other.base().index).max(*until);
        let mut entries = one.iter_from(until.next()).zip(other.iter_from(until.next()));
        let first_other = entries.find(|(mine, theirs)| {
            self.add_work(1);
            mine != theirs
        });
        *until = first_other.map_or(one.last_index(), |((index, _), _)| index.previous());
        *until == one.last_index()
    }
}

/// What is the latest, in the words of conditions.
impl Latest {
    /// The latest answer to a client: what it tells, if that is a value, and whether it is outdated.
    pub(crate) fn answer_to(&self, client: ClientId) -> Option<&(Option<Told>, bool)> {
        self.answers.get(&client)
    }
}

impl Topic {
    /// None: the event is about a message.
    fn of_server(event: &ServerEvent) -> Option<Topic> {
        Some(match event {
            ServerEvent::Granted(_) => Topic::Granted,
            ServerEvent::Denied(_, because) => Topic::Denied(because.map(reason_number)),
            ServerEvent::Stood => Topic::Stood,
            ServerEvent::Elected(term) => Topic::Elected(*term),
            ServerEvent::GaveWay(_) => Topic::GaveWay,
            ServerEvent::MetHigherTerm => Topic::MetHigherTerm,
            ServerEvent::RefusedTerm(_) => Topic::RefusedTerm,
            ServerEvent::RefusedLog(_) => Topic::RefusedLog,
            ServerEvent::Cut(entries) => Topic::Cut(*entries),
            ServerEvent::HeldBack => Topic::HeldBack,
            ServerEvent::Applied(index) => Topic::Applied(*index),
            ServerEvent::Installed => Topic::Installed,
            ServerEvent::LostQuorum => Topic::LostQuorum,
            ServerEvent::Ignored(_) => Topic::Ignored,
            ServerEvent::Refused => Topic::Refused,
            ServerEvent::RefusedTo(request) => Topic::RefusedTo(request.clone()),
            ServerEvent::PutReadOff => Topic::PutReadOff,
            ServerEvent::ReadByLease => Topic::ReadByLease,
            ServerEvent::Crashed => Topic::Crashed,
            ServerEvent::Restarted => Topic::Restarted,
            ServerEvent::Paused => Topic::Paused,
            ServerEvent::Resumed => Topic::Resumed,
            ServerEvent::WriteFailed => Topic::WriteFailed,
            ServerEvent::TookSnapshot => Topic::TookSnapshot,
            ServerEvent::SteppedDown => Topic::SteppedDown,
            ServerEvent::BeganTransfer(_) => Topic::BeganTransfer,
            ServerEvent::AbandonedTransfer(_) => Topic::AbandonedTransfer,
            ServerEvent::GrantedPreVote(_) => Topic::GrantedPreVote,
            ServerEvent::Sent(_) | ServerEvent::Got(_) | ServerEvent::Missed(_) => return None,
        })
    }

    /// None: the state is no event.
    fn of_client(client: ClientId, state: &ClientState) -> Option<Topic> {
        Some(match state {
            ClientState::Told { key, value, stale } => Topic::Told {
                client,
                key: key.clone(),
                value: value.clone(),
                stale: *stale,
            },
            ClientState::ToldAnyValue(stale) => Topic::ToldAnyValue(client, *stale),
            ClientState::NotAsExpected => Topic::NotAsExpected(client),
            ClientState::TurnedAway { .. } => Topic::TurnedAway(client),
            ClientState::AskedAgain => Topic::AskedAgain(client),
            ClientState::Waits | ClientState::Believes(_) => return None,
        })
    }
}

impl ServerEvent {
    /// The other server that an event of this kind names, if it names one.
    fn names(&self) -> Option<&Who> {
        match self {
            ServerEvent::Granted(who)
            | ServerEvent::Denied(who, _)
            | ServerEvent::GaveWay(who)
            | ServerEvent::RefusedTerm(who)
            | ServerEvent::RefusedLog(who)
            | ServerEvent::Ignored(who)
            | ServerEvent::BeganTransfer(who)
            | ServerEvent::AbandonedTransfer(who)
            | ServerEvent::GrantedPreVote(who) => Some(who),
            _ => None,
        }
    }

    /// The messages that an event is about, if it is about any.
    fn messages(&self) -> Option<(Fate, &MessageFilter)> {
        match self {
            ServerEvent::Sent(filter) => Some((Fate::Sent, filter)),
            ServerEvent::Got(filter) => Some((Fate::Got, filter)),
            ServerEvent::Missed(filter) => Some((Fate::Missed, filter)),
            _ => None,
        }
    }
}

fn reason_number(because: DenialReason) -> u8 {
    because as u8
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

/// The key and the value that an answer tells a client; none: it tells no value.
fn told(operation: &Operation, answer: &kv::Answer) -> Option<Told> {
    let value = match (operation, answer) {
        (
            Operation::Write(kv::Write::Put { value, .. } | kv::Write::CompareAndSet { value, .. }),
            kv::Answer::Written,
        ) => Some(value.clone()),
        (Operation::Read { .. }, kv::Answer::Value(value)) => value.clone(),
        _ => return None,
    };
    Some((operation.key().clone(), value))
}

/// The key and the value that an entry puts; none: it does something else.
fn key_and_value(payload: &Payload<kv::Command>) -> Option<(&Arc<str>, &Arc<str>)> {
    match payload {
        Payload::Command(command) => match &command.write {
            kv::Write::Put { key, value } => Some((key, value)),
            kv::Write::CompareAndSet { .. } => None,
        },
        _ => None,
    }
}
