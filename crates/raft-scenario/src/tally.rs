//! Counts events as they happen, so that no condition has to search the history.
//!
//! Each event is examined once, right after it happens, and counted under the [`CountKey`]s that the script asks about.
//! A role like "the leader" can refer to a different server each time a condition is evaluated, so events are counted
//! separately for each pair of servers involved, and for the roles that they had.
//!
//! [`EventTally::new`] must see every condition in advance: it registers what to count, and any other count stays zero.
//! The caller divides the history into [`Epoch`]s. Each count remembers its value at the start of an epoch, so that a
//! condition can ask about recent events only, and so that rewinding the simulation can rewind the counts too.
//!
//! This file holds the data and registers what to count. `counting` updates the counts, and `queries` reads them.

mod counting;
mod epoch;
mod participant;
mod queries;

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{Index, NodeId, Payload, Term};

use crate::condition::{ClientState, Condition, EventFilter, ServerEvent, ServerState};
use crate::message_filter::{MessageFate, MessageFilter};
use epoch::Count;
use participant::Participants;
use raft_sim::{Event, InFlight, MessageId, Operation, World, kv};

pub use epoch::Sample;
pub(crate) use epoch::{Epoch, SAMPLES_MAX};
pub(crate) use participant::{Participant, PastRole};
pub(crate) use queries::Events;

/// What a condition about events asks for, apart from the servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum CountKey {
    Server(ServerEvent),
    /// A client was told that a key has this value, or no value.
    Told {
        client: ClientId,
        key: Arc<str>,
        value: Option<Arc<str>>,
        /// Whether the answer was stale; `None` matches both.
        stale: Option<bool>,
    },
    /// A client was told any value. The flag says whether the answer was stale; `None` matches both.
    ToldAnyValue(ClientId, Option<bool>),
    /// A compare-and-set has failed.
    NotAsExpected(ClientId),
    /// A server rejected a client's request.
    TurnedAway(ClientId),
    /// A client retried its request.
    AskedAgain(ClientId),
}

/// The server on which an event happened, and the other server involved, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct EventServers {
    pub(crate) on: Option<Participant>,
    pub(crate) peer: Option<Participant>,
}

impl EventServers {
    /// For an event that only involves a client.
    const NONE: EventServers = EventServers { on: None, peer: None };
}

/// The messages that a condition asks for.
#[derive(Clone, Debug)]
struct WatchedMessages {
    fate: MessageFate,
    filter: MessageFilter,
    /// Keyed by the server that sends or receives the messages, and its peer.
    counts: HashMap<EventServers, Count>,
}

/// What the tally remembers besides counts. It is not kept by epoch, so a caller that may rewind saves a copy for
/// [`EventTally::forget_since`].
#[derive(Clone, Debug, Default)]
pub(crate) struct LatestState {
    participants: Participants,
    /// The servers that have ever campaigned with their own vote.
    self_voters: BTreeSet<NodeId>,
    /// By candidate and voter: the latest denial of a vote or pre-vote, unless a grant or a victory has followed it.
    denials: BTreeMap<(NodeId, NodeId), Event>,
    has_local_reads: bool,
    /// The latest call of each client.
    calls: HashMap<ClientId, (Serial, Operation)>,
    /// The latest answer to each client.
    answers: HashMap<ClientId, ClientAnswer>,
    /// The messages in flight, if there is a condition about messages.
    in_flight: HashMap<MessageId, InFlight>,
    /// All entries with a write that have been in a log, if the script asks whether one has vanished.
    writes: Option<BTreeSet<(Index, Term)>>,
}

#[derive(Clone, Debug)]
pub(crate) struct ClientAnswer {
    /// `None` if the answer reports no value, as for a compare-and-set that has failed.
    pub(crate) reported: Option<KeyValue>,
    pub(crate) is_stale: bool,
}

/// A key and its value, if it has one.
pub(crate) type KeyValue = (Arc<str>, Option<Arc<str>>);

/// The key and the value that an entry writes.
type Put = (Arc<str>, Arc<str>);

/// Counts the events that a script's conditions ask about.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventTally {
    /// The epoch in which new events are counted.
    epoch: Epoch,
    /// Whether they belong to the election that `leader:` asks for.
    pub(crate) is_in_opening: bool,
    /// For each registered kind of event: how often it has happened, by the servers involved.
    counts: HashMap<CountKey, HashMap<EventServers, Count>>,
    messages: Vec<WatchedMessages>,
    latest: LatestState,
    /// For each write that the script looks for in logs: where servers have written it. It may have been removed since.
    write_positions: HashMap<Put, BTreeSet<(Index, Term)>>,
    /// The same writes, by their positions.
    writes_by_position: HashMap<(Index, Term), Put>,
    /// Whether the two maps above include the writes that the servers started with, for which there are no events.
    has_read_initial_logs: bool,
    /// For two servers whose logs have been compared: the last index up to which they are known to be the same.
    logs_match_until: RefCell<HashMap<(NodeId, NodeId), Index>>,
    /// See [`EventTally::work`]. This and the cache above are cells because queries update them through `&self`.
    work: Cell<u64>,
}

impl EventTally {
    /// Creates an empty tally that counts what these conditions, and those nested in them, ask about.
    pub(crate) fn new<'a>(conditions: impl Iterator<Item = &'a Condition>) -> EventTally {
        let mut tally = EventTally::default();
        let mut unvisited: Vec<&Condition> = conditions.collect();
        while let Some(condition) = unvisited.pop() {
            match condition {
                Condition::Not(condition) | Condition::NegatedVerb(condition) => unvisited.push(condition),
                Condition::Either(groups) => unvisited.extend(groups.iter().flatten()),
                Condition::Happened(_, event) | Condition::HappenedTimes(_, event, _) | Condition::Ever(event) => {
                    tally.register(event);
                }
                Condition::Client(client, state) | Condition::ClientTimes(client, state, _) => {
                    if let Some(count_key) = CountKey::of_client(*client, state) {
                        tally.counts.insert(count_key, HashMap::new());
                    }
                }
                Condition::Server(_, state) => {
                    if let ServerState::Logged(key, value) = state.positive() {
                        tally.write_positions.entry((key.clone(), value.clone())).or_default();
                    }
                }
                Condition::WriteVanished => tally.latest.writes = Some(BTreeSet::new()),
                _ => {}
            }
        }
        tally
    }

    /// Creates the empty counts for a filter. Only events that have a count are counted.
    fn register(&mut self, filter: &EventFilter) {
        match filter {
            EventFilter::Event(event, _) => {
                // An applied write is recognized by its position in the log, so track that too.
                if let ServerEvent::AppliedWrite(key, value) | ServerEvent::CommittedWrite(key, value) = event {
                    self.write_positions.entry((key.clone(), value.clone())).or_default();
                }
                self.counts.entry(CountKey::Server(event.clone())).or_default();
            }
            EventFilter::Message(fate, filter) => {
                if self.messages_of(*fate, filter).is_some() {
                    return;
                }
                self.messages.push(WatchedMessages {
                    fate: *fate,
                    filter: filter.clone(),
                    counts: HashMap::new(),
                });
            }
        }
    }

    fn messages_of(&self, fate: MessageFate, filter: &MessageFilter) -> Option<&WatchedMessages> {
        self.messages
            .iter()
            .find(|messages| messages.fate == fate && messages.filter == *filter)
    }

    /// Whether any condition needs more than the world's current state.
    pub(crate) fn needs_events(&self) -> bool {
        !self.counts.is_empty()
            || !self.write_positions.is_empty()
            || self.latest.writes.is_some()
            || self.needs_messages()
    }

    /// Whether a condition asks for the content of messages.
    pub(crate) fn needs_messages(&self) -> bool {
        !self.messages.is_empty()
    }

    /// The messages in flight whose IDs are above `last_seen_id`, oldest first. IDs increase in the order of sending.
    pub(crate) fn sent_after(&self, last_seen_id: u64, world: &World) -> Vec<InFlight> {
        let mut sent: Vec<InFlight> = Vec::new();
        for in_flight in world.in_flight() {
            self.add_work(1);
            if in_flight.id.0 > last_seen_id {
                sent.push(in_flight.clone());
            }
        }
        sent.sort_unstable_by_key(|in_flight| in_flight.id);
        sent
    }

    pub(crate) fn begin_epoch(&mut self) -> Epoch {
        self.epoch = self.epoch.next();
        self.epoch
    }

    pub(crate) fn latest(&self) -> &LatestState {
        &self.latest
    }

    /// Forgets everything since the start of an epoch. `latest` is the state at that time.
    pub(crate) fn forget_since(&mut self, epoch: Epoch, latest: LatestState) {
        for count in self.counts.values_mut().flat_map(HashMap::values_mut) {
            count.forget_since(epoch);
        }
        for watched in &mut self.messages {
            for count in watched.counts.values_mut() {
                count.forget_since(epoch);
            }
        }
        // The logs are rewound too, so earlier comparisons no longer hold.
        self.logs_match_until.get_mut().clear();
        self.latest = latest;
    }

    /// How many events, conditions and entries have been examined: the script's cost beyond simulating its cluster.
    pub(crate) fn work(&self) -> u64 {
        self.work.get()
    }

    pub(crate) fn add_work(&self, work: u64) {
        self.work.set(self.work.get() + work);
    }
}

impl LatestState {
    pub(crate) fn has_voted_for_itself(&self, id: NodeId) -> bool {
        self.self_voters.contains(&id)
    }

    /// The denials that stand in a candidate's way, at most one from each voter.
    pub(crate) fn denials_of(&self, id: NodeId) -> impl Iterator<Item = &Event> {
        let denials = self.denials.iter();
        denials.filter_map(move |(&(candidate, _), event)| (candidate == id).then_some(event))
    }

    pub(crate) fn has_local_reads(&self) -> bool {
        self.has_local_reads
    }

    /// The latest answer to a client.
    pub(crate) fn answer_to(&self, client: ClientId) -> Option<&ClientAnswer> {
        self.answers.get(&client)
    }
}

impl CountKey {
    /// Returns `None` for a state that is not an event.
    fn of_client(client: ClientId, state: &ClientState) -> Option<CountKey> {
        Some(match state {
            ClientState::Told { key, value, stale } => CountKey::Told {
                client,
                key: key.clone(),
                value: value.clone(),
                stale: *stale,
            },
            ClientState::ToldAnyValue(stale) => CountKey::ToldAnyValue(client, *stale),
            ClientState::NotAsExpected => CountKey::NotAsExpected(client),
            ClientState::TurnedAway { .. } => CountKey::TurnedAway(client),
            ClientState::AskedAgain => CountKey::AskedAgain(client),
            ClientState::Waits | ClientState::Believes(_) => return None,
        })
    }
}

/// The key and the value that an entry writes; `None` if it does something else.
pub(crate) fn key_and_value(payload: &Payload<kv::Command>) -> Option<(&Arc<str>, &Arc<str>)> {
    match payload {
        Payload::Command(command) => Some((command.write.key(), command.write.value())),
        _ => None,
    }
}
