//! What the explanations need to know about a history, whatever recorded it.

use std::sync::Arc;

use raft_core::{Configuration, Entry, Index, Instant, NodeId, Reason, Rules, Seq, Settings, Term, Write};
use raft_sim::{ClientId, Event, EventId, InFlight, MessageId, Milestone, Operation, Serial, kv};

use crate::model::Role;

/// A history, and the state of the cluster at a cursor in it.
pub(crate) trait History {
    fn now(&self) -> Instant;

    /// The number of events before the cursor.
    fn event_count(&self) -> u64;

    /// The recorded events before the cursor, oldest first.
    fn latest_events(&self) -> &[Event];

    /// Any event of the history, also if it must be replayed.
    fn event(&self, id: EventId) -> Option<Event>;

    /// An event and its causes, latest first; at most `max`, without repetitive ones.
    fn causes(&self, id: EventId, max: usize) -> Vec<Event>;

    /// The decision of the server that led to an event.
    fn reason(&self, id: EventId) -> Option<Reason>;

    /// The decisions of the server in an event and after it, in the same step.
    fn decisions(&self, id: EventId) -> Vec<Reason>;

    /// The milestones of the whole history, oldest first.
    fn milestones(&self) -> &[Milestone];

    /// Whether an event violated a property.
    fn is_violation(&self, id: EventId) -> bool;

    /// Replays the events between two times, and perhaps some before them.
    fn replay(&self, from: Instant, until: Instant, see: impl FnMut(&Event));

    /// A message that was sent in an event.
    fn message_sent(&self, with: &Event, message: MessageId) -> Option<InFlight>;

    /// A disk write that began in an event.
    fn write_issued(&self, with: &Event, seq: Seq) -> Option<Write<kv::Command>>;

    /// The configuration of a server and the rules right after an event.
    fn configuration_after(&self, event: &Event, server: NodeId) -> Option<(Configuration, Rules)>;

    fn roles(&self) -> impl Iterator<Item = (NodeId, Role)>;

    /// `None` if there is no such server.
    fn role(&self, server: NodeId) -> Option<Role> {
        self.roles().find_map(|(id, role)| (id == server).then_some(role))
    }

    /// `None` if the server is down.
    fn entry(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>>;

    /// The term of an entry, also if it is the last one in the snapshot.
    fn term_at(&self, server: NodeId, index: Index) -> Option<Term>;

    /// An entry on a server's disk: right after the server has replaced it in memory, that is still the old one.
    fn entry_on_disk(&self, server: NodeId, index: Index) -> Option<&Entry<kv::Command>>;

    /// The last entry on a server's disk.
    fn last_durable(&self, server: NodeId) -> Index;

    /// `None` if the server is down.
    fn configuration(&self, server: NodeId) -> Option<&Configuration>;

    /// The candidate for which a server voted in its current term.
    fn voted_for(&self, server: NodeId) -> Option<NodeId>;

    /// Whether a candidate or pre-candidate has a reply from a voter; `None` if `candidate` is neither.
    fn has_answer(&self, candidate: NodeId, voter: NodeId) -> Option<bool>;

    /// The voters that have an entry on disk, as far as the leader knows, by ascending number.
    fn stored_on(&self, leader: NodeId, index: Index) -> Vec<NodeId>;

    /// By how many millionths a server's clock runs fast; negative if it runs slow.
    fn drift_ppm(&self, server: NodeId) -> i64;

    /// Whether the link is cut in this direction.
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;

    fn in_flight(&self) -> impl Iterator<Item = &InFlight>;

    /// The requests that clients wait for.
    fn calls(&self) -> impl Iterator<Item = (ClientId, Serial, &Operation)>;

    /// Whether a client has queued requests.
    fn has_queued(&self, client: ClientId) -> bool;

    /// Whether a client belongs to the user, and not to the automatic workload.
    fn is_own(&self, client: ClientId) -> bool;

    fn rules(&self) -> Rules;

    /// Whether Raft's promises can be relied on: no rule for safety has been off, and no guarantee is violated.
    fn is_sound(&self) -> bool;

    fn is_paused(&self, server: NodeId) -> bool;

    /// Whether a follower is in the random wait of a two-stage election.
    fn waits_to_campaign(&self, server: NodeId) -> bool;

    /// The length of a follower's election timer, in microseconds.
    fn election_timeout_us(&self, server: NodeId) -> Option<u64>;

    /// Whether a server's disk has an entry, or a snapshot beyond it.
    fn has_on_disk(&self, server: NodeId, index: Index, term: Term) -> bool;

    /// The settings before the command that set these.
    fn settings_before(&self, settings: &Arc<Settings>) -> &Settings;
}
