//! Raft, the consensus algorithm, as a deterministic state machine.
//!
//! A [`Node`] is one server of a cluster. It makes all of Raft's decisions: who is the leader, which entries are
//! committed, who the members are, when a read is safe. It does no I/O and has no clock, no threads and no source of
//! randomness. The host passes in the time and what has happened, and carries out the [`Effects`] that the node returns.
//! The same calls give the same effects on every machine, so a cluster can be simulated, replayed and model-checked with
//! the code that serves its clients.
//!
//! Section numbers (§) are those of the extended version of "In Search of an Understandable Consensus Algorithm"
//! (Ongaro and Ousterhout, 2014); "dissertation" is Ongaro's "Consensus: Bridging Theory and Practice" (2014).
//!
//! # What the host does
//!
//! `examples/threads` does all of this and is meant to be copied: servers with threads, channels and files, which are
//! killed, added and removed while clients write.
//!
//! 1. **Start.** Read the server's disk into a [`Stable`]. For a server that has never run, use [`Stable::new`]: with
//!    the same configuration on each of the first members, and with [`Configuration::default`] on a server that joins
//!    later. Store this first `Stable`, because no [`Write`] repeats its configuration. Restore the state machine from
//!    `stable.snapshot`, whose data is empty at first. Then call [`Node::new`], with [`Settings::production`] or your own
//!    settings, and with a different seed on each server. A restart works the same way.
//! 2. **Keep time.** Call [`Node::tick`] when [`Node::next_deadline`] is reached, even while inputs are waiting: a leader
//!    that is too busy to tick sends no heartbeats. The simplest way is to call it before each input. An [`Instant`] is
//!    read from the server's own clock, which must never go back; servers do not compare their clocks.
//! 3. **Pass in inputs** with [`Node::step`]: a message has arrived ([`Input::Message`]), a write has become durable
//!    ([`Input::Persisted`]), a client has made a request. Messages may be lost, duplicated, delayed and reordered.
//! 4. **Carry out the effects** after each call, in their order:
//!    - [`Effect::Persist`]: write this to disk, after all writes before it, completely or not at all. When it is
//!      durable, pass in [`Input::Persisted`]; for several writes, the number of the last one is enough. Do this on a
//!      separate thread: the node continues meanwhile, and one sync makes all waiting writes durable. A new or renamed
//!      file is durable only when its directory has been synced too. If a sync fails, stop the server, because the
//!      content of the disk is then unknown.
//!    - [`Effect::Send`]: send this message as soon as the write that it names is durable.
//!    - [`Effect::Apply`]: apply this committed entry to the state machine. Entries come in the order of the log, each
//!      once. An entry without a command changes nothing.
//!    - [`Effect::Restore`]: replace the state machine by this snapshot, which the leader has sent.
//!    - [`Effect::Proposed`], [`Effect::Refused`], [`Effect::ReadReady`], [`Effect::ReadRefused`]: answer the client.
//!    - [`Effect::Because`]: why the node did this. Log it or ignore it; [`Effects::without_reasons`] leaves it out.
//!
//!    A host that needs every nanosecond implements [`Sink`], and takes each effect as it arises.
//! 5. **Accept writes** with [`Input::Propose`]. The same call returns `Proposed` or `Refused`. A follower refuses writes
//!    and names the leader; the text of a [`Refusal`] can be shown to the client. `Proposed` gives the index and the term
//!    of the entry. The write is committed when an entry of that term is applied at that index, and lost if an entry of
//!    another term is. If a snapshot is restored beyond that index, it may be either. When the node stops
//!    [leading](Node::leader_state), tell the clients that are still waiting that the outcome is unknown, never that the write
//!    has failed: the next leader may commit it. They repeat their writes, as after a timeout. The state machine keeps [`session::Sessions`] so that it applies no write twice.
//! 6. **Accept reads** with [`Input::Read`]. When `ReadReady` comes, carry out all effects before it, then read the state
//!    machine. [`ReadMode`] says how fresh the result is and what it costs.
//! 7. **Compact the log** from time to time: write a snapshot of the state machine, with its
//!    [sessions](session::Sessions::iter), and pass it in with [`Input::Compact`]. The node keeps
//!    [the last entries of the log](Settings::compaction_keeps) and sends the snapshot to followers that need earlier
//!    ones. A file of writes stays short if the host rewrites the whole [`Stable`] with each snapshot, as the example does.
//! 8. **Change the members** with [`Input::ChangeMembers`], one change at a time: either one server ([`Change::AddVoter`],
//!    [`Change::AddLearner`], [`Change::Remove`]) or any number by joint consensus ([`Change::Replace`]). Add a new server
//!    as a learner, and make it a voter when it has caught up, which [`Leader::progress`] shows. Shut a removed server
//!    down when the leader has applied the change.
//! 9. **Transfer the leadership** with [`Input::TransferLeadership`] before you stop the leader. Otherwise the cluster has
//!    no leader for an election timeout. A successful transfer has no effect of its own: [`Node::leader`] names the new
//!    leader.
//! 10. **After a crash**, start again at 1. Writes that were not durable are lost. A server that has lost its disk must
//!     return as a new member with a new [`NodeId`], because it has forgotten its votes and what it acknowledged. Under
//!     its old ID it would get the log again, but it could help to elect a leader that lacks committed entries.
//!
//! # Three servers
//!
//! Three servers in memory elect a leader and replicate a command:
//!
//! ```
//! use raft_core::*;
//!
//! let configuration = Configuration::new([NodeId(1), NodeId(2), NodeId(3)]);
//! let mut disks = vec![Stable::<u64>::new(configuration); 3];
//! let mut nodes: Vec<Node<u64>> = (1..=3)
//!     .map(|id| Node::new(NodeId(id), Settings::default(), disks[id as usize - 1].clone(), id))
//!     .collect();
//! let mut applied = vec![Vec::new(); 3];
//! let mut inputs: Vec<(usize, Input<u64>)> = Vec::new();
//! let mut effects = Effects::new();
//!
//! for now in (0..2_000_000).step_by(1_000).map(Instant) {
//!     for at in 0..3 {
//!         nodes[at].tick(now, &mut effects);
//!         // In this example, writes become durable and messages arrive within a millisecond.
//!         for (_, input) in inputs.extract_if(.., |(to, _)| *to == at) {
//!             nodes[at].step(now, input, &mut effects);
//!         }
//!         if now == Instant(1_000_000) && nodes[at].leader() == Some(nodes[at].id()) {
//!             nodes[at].step(now, Input::Propose(42), &mut effects);
//!         }
//!         for effect in effects.drain() {
//!             match effect {
//!                 Effect::Persist { seq, write } => {
//!                     disks[at].write(write);
//!                     inputs.push((at, Input::Persisted { seq }));
//!                 }
//!                 Effect::Send { message, .. } => inputs.push((message.to.0 as usize - 1, Input::Message(message))),
//!                 Effect::Apply { entry, .. } => applied[at].push(entry.payload),
//!                 Effect::Restore { .. } => unreachable!("no server compacts its log"),
//!                 // Answers to clients, and reasons.
//!                 _ => {}
//!             }
//!         }
//!     }
//! }
//! assert!(applied.iter().all(|log| *log == [Payload::NoOp, Payload::Command(42)]));
//! ```
//!
//! # Options
//!
//! [`Settings`] holds the options, each with its default. The defaults are Raft as in the paper; real servers start from
//! [`Settings::production`]. All servers of a cluster should have the same settings.
//!
//! - [`ElectionStyle::Standard`] is the paper's election: a follower waits a random time, then increments its term and
//!   becomes a candidate (§5.2). [`ElectionStyle::TwoStage`] is the election of many lectures: when heartbeats stop, the
//!   follower increments its term at once, and waits a random delay in which it may still vote for another server. It is
//!   equally safe, because a server still votes once per term and its vote is durable first; but a single late heartbeat
//!   already costs a term.
//! - **PreVote** (`pre_vote`): a server asks whether it could win before it increments its term. It cannot be combined
//!   with the two-stage election, which increments the term first.
//! - **CheckQuorum** (`check_quorum`): a leader that does not hear from a majority steps down, and a server that hears
//!   from a leader ignores vote requests.
//! - **Lease reads** (`lease_drift_ppm_max`): a leader answers reads without asking the others while no other leader can
//!   have been elected. This relies on clocks that keep to the allowed drift, and on CheckQuorum.
//! - Batches, windows, chunks and limits: each field documents its unit and its purpose.
//!
//! [`Settings::check`] rejects settings that do not fit together; [`Node::new`] panics if it is given such settings.
//!
//! Use PreVote and CheckQuorum together. They matter when messages get through in one direction only, or only between some
//! of the servers:
//!
//! - **With neither**, a server whose own messages arrive, but that does not hear from the leader, can depose leaders again
//!   and again. The others elect a new leader each time, and writes commit. A leader in that position is worse: its heartbeats
//!   keep the followers from starting an election, and no write commits until somebody restarts it. Only CheckQuorum makes
//!   it step down.
//! - **With PreVote alone**, a cluster gets stuck if the only server that connects both sides of it still hears from the
//!   old leader: it denies every pre-vote. With CheckQuorum the old leader steps down, and another one can be elected.
//! - **With CheckQuorum alone**, servers that hear from a leader ignore such a candidate. When it hears from the leader again,
//!   its higher term deposes that leader once.
//! - **With both**, there is a leader that commits wherever a majority of the voters is up and connected in both
//!   directions, if its round trips and disk writes take well under an election timeout (§5.6). A slower disk can make
//!   every election time out. And a leader whose majority includes a stalled disk stays, and commits nothing until the
//!   host stops that server.
//!
//! A removed server does not disturb the others. The leader tells it of its removal, and it starts no more elections. If
//! the leader cannot reach it before its election timer expires, every member that knows that the removal is committed
//! ignores it.
//!
//! # Features and dependencies
//!
//! The crate needs `alloc`, but not `std`. By default it has no dependencies.
//!
//! The feature `serde` implements `Serialize` and `Deserialize` for everything that a server sends or stores
//! ([`Message`], [`Write`], [`Stable`], [`Configuration`], [`session::Sessions`] and their parts), and for the requests of
//! clients and the answers to them ([`Change`], [`ReadMode`], [`Refusal`]). It works with any format. Field names and the
//! order of variants do not change, so later versions read what earlier ones wrote. Deserializing fails for contradictory
//! values, such as a server that is both voter and learner. The host adds checksums if it needs them.
//!
//! Without `serde`, a host reads and builds the same values through their public fields and methods, as
//! `examples/threads/codec.rs` does.
//!
//! # Limits
//!
//! - Transport and storage are the host's: [`Message`] and [`Write`] are plain data.
//! - The crate does not protect against malicious servers. A node ignores damaged and impossible messages, and gives the
//!   reason ([`IgnoreReason`]), but a forged message that looks valid can do harm. Let only members into the network.
//! - The log since the last snapshot, the snapshot itself, and a snapshot that is being received are kept in memory. So are
//!   compacted entries, in case the leader changes: for two election timeouts, and longer while there is no leader or a new
//!   leader's follower needs them.
//! - The host decides when to compact the log, when a learner has caught up, and which sessions to
//!   [remove](session::Sessions::forget): they do not expire.
//! - A follower refuses writes and linearizable reads, and does not forward them to the leader.
//! - The leader does not delay proposals to batch them. It sends each one at once while a follower's window has room, and
//!   batches those that had to wait.
//!
//! # Rules that can be switched off
//!
//! [`Rules`] is for teaching and testing. It is the set of [`Rule`]s that make Raft safe or live, and by default all are
//! on. With one off, the cluster shows what the rule is for: its documentation names the property that is then violated.
//! The node does not panic even then.
//!
//! # The source
//!
//! | file | content |
//! | --- | --- |
//! | `node.rs` | the state of the paper's figure 2, and the handling of inputs, messages and timeouts |
//! | `node/election.rs`, `node/voting.rs`, `node/check_quorum.rs` | elections: the candidate's side, the voter's side, and leaders that step down |
//! | `node/replication.rs`, `node/replicator.rs`, `node/follower.rs` | log replication: the leader's side, with what it sends, and the follower's |
//! | `node/reads.rs`, `node/membership.rs`, `node/snapshots.rs`, `node/transfer.rs` | one capability each |
//! | `node/persistence.rs`, `node/timers.rs`, `node/status.rs` | writes and commit, the election timer, and what can be read from outside |
//! | `role.rs` | [`Role`]: the state that only a follower, a candidate or a leader has |
//! | `message.rs`, `effects.rs`, `sink.rs` | the messages between servers; the inputs and effects of a node; where the effects go |
//! | `entry.rs`, `entries.rs` | [`Entry`]: a log entry; [`Entries`]: several in a message or a write |
//! | `log.rs`, `quorum.rs`, `progress.rs`, `durability.rs` | [`Log`], [`Configuration`], [`Progress`] and pending writes: plain data and arithmetic, with tests of their own |
//! | `stable.rs`, `snapshot.rs` | [`Stable`]: the persistent state, and the [`Write`]s that change it |
//! | `settings.rs`, `rules.rs` | the settings; the rules that can be switched off |
//! | `reason.rs` | [`Reason`]: why the node did something, as data |
//! | `session.rs` | [`session`]: client sessions, for the host's state machine |
//! | `encoding.rs` | the feature `serde`, for types with invariants |

#![no_std]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

extern crate alloc;
#[cfg(test)]
extern crate std;

mod by_node;
mod durability;
mod effects;
#[cfg(feature = "serde")]
mod encoding;
mod entries;
mod entry;
mod ids;
mod log;
mod message;
mod node;
mod progress;
mod quorum;
mod random;
mod reason;
mod role;
mod rules;
pub mod session;
mod settings;
mod sink;
mod snapshot;
mod stable;
mod time;

/// Runs the example in the README as a test.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;

pub use by_node::ByNode;
pub use effects::{Change, Effect, Effects, Input, ReadMode, Refusal};
pub use entries::Entries;
pub use entry::{Command, Entry, Payload, Position};
pub use ids::{Index, NodeId, ReadId, Round, Seq, Term};
pub use log::Log;
pub use message::{AppendEntries, Body, InstallSnapshot, Message};
pub use node::Node;
pub use node::missing_rules::MissingRules;
pub use progress::{Progress, ProgressState};
pub use quorum::Configuration;
pub use random::Random;
#[allow(deprecated)]
pub use reason::Ignorance;
pub use reason::{EntriesRejection, IgnoreReason, Reason, VoteDenial, aliases};
pub use role::{Candidate, Follower, Leader, PendingRead, PreCandidate, Role, Transfer};
pub use rules::{Rule, Rules};
pub use settings::{ElectionStyle, Settings, SettingsError};
pub use sink::Sink;
pub use snapshot::Snapshot;
pub use stable::{HardState, SnapshotWrite, Stable, Suffix, Write};
pub use time::{Instant, Timer};
