//! The events that can happen to a cluster, and the strategies that generate them.

use proptest::collection::vec;
use proptest::prelude::*;
use raft_core::{Change, Configuration, Message, NodeId, ReadMode};

use super::forgery::{message, number};

/// The size of the largest cluster in these tests.
const SERVERS: usize = 5;

/// One step of a test. `server` and `nth` index the servers and the messages in flight, and wrap around, so that every
/// event applies to every cluster.
#[derive(Clone, Debug)]
pub(super) enum Event {
    /// The server's clock moves.
    Wait { server: usize, us: u64 },
    /// A client proposes a command of this length.
    Propose { server: usize, len: usize },
    /// A client wants to read.
    Read { server: usize, mode: ReadMode },
    /// The host changes the members.
    Change { server: usize, change: Change },
    /// The host transfers the leadership.
    Transfer { server: usize, to: NodeId },
    /// The host has written a snapshot of the state machine as it was `back` entries ago.
    Compact { server: usize, back: u64 },
    /// The oldest pending writes become durable.
    Persist { server: usize, count: usize },
    /// The server crashes after `written` more of its writes have reached the disk, and restarts.
    Restart { server: usize, written: usize },
    /// A message arrives. A copy of it may stay in flight.
    Deliver { nth: usize, is_copied: bool },
    /// A message is lost.
    Lose { nth: usize },
    /// A forged message arrives, whatever its receiver is.
    Forge { server: usize, message: Message<String> },
    /// A forged message arrives that looks valid: it comes from another member, and its numbers fit the server's own.
    ForgePlausible { server: usize, message: Message<String> },
}

/// Events in a cluster without forged messages.
pub(super) fn honest_event() -> impl Strategy<Value = Event> {
    let position = || 0..SERVERS;
    // One heartbeat interval, or the longest election timeout.
    let wait = prop_oneof![4 => Just(75_000u64), 1 => Just(300_000)];
    prop_oneof![
        2 => (position(), wait).prop_map(|(server, us)| Event::Wait { server, us }),
        2 => (position(), 0..40usize).prop_map(|(server, len)| Event::Propose { server, len }),
        12 => (position(), 1..4usize).prop_map(|(server, count)| Event::Persist { server, count }),
        1 => (position(), 0..3usize).prop_map(|(server, written)| Event::Restart { server, written }),
        1 => (position(), mode()).prop_map(|(server, mode)| Event::Read { server, mode }),
        1 => (position(), change()).prop_map(|(server, change)| Event::Change { server, change }),
        1 => (position(), 1..6u64).prop_map(|(server, to)| Event::Transfer { server, to: NodeId(to) }),
        1 => (position(), 0..3u64).prop_map(|(server, back)| Event::Compact { server, back }),
        24 => (0..20usize, prop::bool::weighted(0.1)).prop_map(|(nth, is_copied)| Event::Deliver { nth, is_copied }),
        1 => (0..20usize).prop_map(|nth| Event::Lose { nth }),
    ]
}

fn mode() -> impl Strategy<Value = ReadMode> {
    prop_oneof![Just(ReadMode::ReadIndex), Just(ReadMode::Lease), Just(ReadMode::Local)]
}

pub(super) fn members() -> impl Strategy<Value = Configuration> {
    let ids = || vec((1..6u64).prop_map(NodeId), 0..4);
    (ids(), ids()).prop_map(|(voters, learners)| Configuration::new(voters).with_learners(learners))
}

fn change() -> impl Strategy<Value = Change> {
    let id = || (1..6u64).prop_map(NodeId);
    prop_oneof![
        2 => id().prop_map(Change::AddVoter),
        1 => id().prop_map(Change::AddLearner),
        1 => id().prop_map(Change::Remove),
        2 => members().prop_map(Change::Replace),
    ]
}

/// The honest events, plus forged messages and clocks that jump to the highest possible time.
pub(super) fn any_event() -> impl Strategy<Value = Event> {
    // Boxed, because without optimisation the strategies are too large for the stack of a test.
    let message = message().boxed();
    let forge = (0..SERVERS, message.clone()).prop_map(|(server, message)| Event::Forge { server, message });
    let plausible = (0..SERVERS, message).prop_map(|(server, message)| Event::ForgePlausible { server, message });
    let wait = (0..SERVERS, number()).prop_map(|(server, us)| Event::Wait { server, us });
    prop_oneof![40 => honest_event(), 20 => forge, 20 => plausible, 1 => wait]
}
