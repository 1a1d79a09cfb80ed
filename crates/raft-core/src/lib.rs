//! The Raft consensus algorithm as a deterministic state machine.
//!
//! A [`Node`] is one server in a cluster. It makes all of Raft's decisions: who the leader is, which entries are
//! committed, who the members are and when a read is safe. It performs no I/O and has no clock, threads or source of
//! randomness. Your program, the *host*, passes in the current time and each input, and carries out the [`Effects`]
//! that the node returns. The same calls produce the same effects on every machine, so you can simulate, replay and
//! model-check a cluster with the same code that serves its clients.
//!
//! Section numbers (§) refer to the extended version of "In Search of an Understandable Consensus Algorithm" (Ongaro
//! and Ousterhout, 2014). "Dissertation" refers to Ongaro's "Consensus: Bridging Theory and Practice" (2014).
//!
//! # What the host does
//!
//! `examples/threads` implements all of these steps and is meant to be copied. Its servers use threads, channels and
//! files, and are killed, added and removed while clients write.
//!
//! 1. **Start the node.** Load the server's persistent state into a [`Stable`]. For a server that has never run, use
//!    [`Stable::new`], passing the same configuration on each initial member, or [`Configuration::default`] on a server
//!    that joins later. Store this initial `Stable`, because no [`Write`] repeats its configuration. Restore the state
//!    machine from `stable.snapshot`, whose data is initially empty. Then call [`Node::new`] with
//!    [`Settings::production`] or your own settings, using a different seed on each server. Restarting works the same
//!    way.
//! 2. **Keep time.** Call [`Node::tick`] when [`Node::next_deadline`] is reached, even if inputs are waiting, because a
//!    leader that is too busy to tick sends no heartbeats. The simplest approach is to tick before each input. Read
//!    each [`Instant`] from the server's own clock, which must never run backward. Servers do not compare their clocks.
//! 3. **Pass in inputs** with [`Node::step`] whenever a message arrives ([`Input::Message`]), a write becomes durable
//!    ([`Input::Persisted`]) or a client makes a request. Messages may be lost, duplicated, delayed and reordered.
//! 4. **Carry out the effects** in order after each call:
//!    - [`Effect::Persist`]: write the data to disk atomically, after all earlier writes. Once it is durable, pass in
//!      [`Input::Persisted`]; if several writes have completed, you only need to report the last one. Write on a
//!      separate thread, so that the node can keep working and one sync can cover all pending writes. A new or renamed
//!      file is durable only after its directory has also been synced. If a sync fails, stop the server, because the
//!      contents of the disk are then unknown.
//!    - [`Effect::Send`]: send the message as soon as the write it refers to is durable.
//!    - [`Effect::Apply`]: apply the committed entry to the state machine. Each entry is delivered once, in log order.
//!      An entry without a command changes nothing.
//!    - [`Effect::Restore`]: replace the state machine with the snapshot that the leader sent.
//!    - [`Effect::Proposed`], [`Effect::Refused`], [`Effect::ReadReady`], [`Effect::ReadRefused`]: reply to the client.
//!    - [`Effect::Because`]: the reason for a decision. Log it or ignore it; [`Effects::without_reasons`] omits these
//!      effects.
//!
//!    If every nanosecond counts, implement [`Sink`] to handle each effect as it is produced.
//! 5. **Accept writes** with [`Input::Propose`]. The same call returns either `Proposed` or `Refused`. A follower
//!    refuses writes and names the leader; you can show the text of a [`Refusal`] to the client. `Proposed` gives the
//!    new entry's index and term. The write is committed if an entry with that term is applied at that index, and lost
//!    if an entry with a different term is applied there. If a snapshot beyond that index is restored, the outcome is
//!    unknown. When the node stops [leading](Node::leader_state), tell any waiting clients that the outcome is unknown.
//!    Never tell them that the write failed, because the next leader may still commit it. Clients then retry, as they
//!    would after a timeout, and the state machine uses [`session::Sessions`] to avoid applying a write twice.
//! 6. **Accept reads** with [`Input::Read`]. When `ReadReady` arrives, carry out all the effects that precede it and
//!    then read from the state machine. [`ReadMode`] determines how fresh the result is and what it costs.
//! 7. **Compact the log** from time to time. Take a snapshot of the state machine, including its
//!    [sessions](session::Sessions::iter), and pass it in with [`Input::Compact`]. The node keeps
//!    [the most recent log entries](Settings::compaction_keeps) and sends the snapshot to followers that need earlier
//!    ones. If you append writes to a file, you can keep the file short by rewriting the whole [`Stable`] at each
//!    snapshot, as the example does. A server that has joined with the default configuration cannot compact the entries
//!    before the first membership change ([`Node::knows_members_at`]), unless you tell it the cluster's initial members
//!    with [`Node::set_initial_configuration`]. To keep fewer entries for other servers, call [`Node::compact`]
//!    instead.
//! 8. **Change the membership** with [`Input::ChangeMembers`], one change at a time. A change affects either a single
//!    server ([`Change::AddVoter`], [`Change::AddLearner`], [`Change::Remove`]) or any number of servers through joint
//!    consensus ([`Change::Replace`]). Add a new server as a learner, and promote it to a voter once
//!    [`Leader::progress`] shows that it has caught up. Shut down a removed server after the leader has applied the
//!    change.
//! 9. **Transfer leadership** with [`Input::TransferLeadership`] before you stop the leader. Otherwise, the cluster
//!    will be without a leader for an election timeout. No effect announces a successful transfer; call
//!    [`Node::leader`] to find the new leader.
//! 10. **After a crash**, start again from step 1. Writes that were not yet durable are lost. A server that has lost
//!     its disk must rejoin as a new member with a new [`NodeId`], because it has forgotten its votes and the entries
//!     it acknowledged. Under its old ID, it would get the log back, but it could help elect a leader that is missing
//!     committed entries. This is true even if it was removed first: while it replays the log, it acts on old
//!     configurations that contain its ID, and can elect itself under one of them.
//!
//! # Three servers
//!
//! In this example, three in-memory servers elect a leader and replicate a command:
//!
//! ```
//! use raft_core::*;
//!
//! let configuration = Configuration::new([NodeId(1), NodeId(2), NodeId(3)]);
//! let mut disks = vec![Stable::<u64>::new(configuration); 3];
//! let mut nodes: Vec<Node<u64>> = (1..=3)
//!     .map(|id| Node::new(NodeId(id), Settings::production(), disks[id as usize - 1].clone(), id))
//!     .collect();
//! let mut applied = vec![Vec::new(); 3];
//! let mut inputs: Vec<(usize, Input<u64>)> = Vec::new();
//! let mut effects = Effects::new();
//!
//! for now in (0..5_000_000).step_by(1_000).map(Instant) {
//!     for at in 0..3 {
//!         nodes[at].tick(now, &mut effects);
//!         // In this example, writes become durable and messages arrive within a millisecond.
//!         for (_, input) in inputs.extract_if(.., |(to, _)| *to == at) {
//!             nodes[at].step(now, input, &mut effects);
//!         }
//!         if now == Instant(4_000_000) && nodes[at].leader() == Some(nodes[at].id()) {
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
//! [`Settings`] holds the options and documents their defaults. The defaults match the paper; for real servers, start
//! from [`Settings::production`]. All servers in a cluster should use the same settings.
//!
//! - [`ElectionStyle::Standard`] is the election described in the paper: a follower waits for a random time, then
//!   increments its term and becomes a candidate (§5.2). [`ElectionStyle::TwoStage`] is the variant taught in many
//!   lectures: when heartbeats stop, the follower increments its term immediately and then waits for a random delay,
//!   during which it can still vote for another server. This variant is equally safe, because a server still votes only
//!   once per term and makes its vote durable first. However, a single late heartbeat is enough to start a new term.
//! - **PreVote** (`pre_vote`): a server asks whether it could win before it increments its term. PreVote cannot be
//!   combined with two-stage elections, which increment the term first.
//! - **CheckQuorum** (`check_quorum`): a leader that does not hear from a majority steps down, and a server that is
//!   hearing from a leader ignores vote requests.
//! - **Lease reads** (`lease_drift_ppm_max`): a leader serves reads without contacting the other servers for as long as
//!   no other leader can have been elected. This requires CheckQuorum and clocks that stay within the allowed drift.
//! - Batches, windows, chunks and limits: see each field's documentation for its unit and purpose.
//!
//! [`Settings::check`] rejects inconsistent settings, and [`Node::new`] panics if you pass them in.
//!
//! Use PreVote and CheckQuorum together. They matter when messages get through in only one direction, or only between
//! some of the servers:
//!
//! - **With neither**, a server that can send messages but cannot hear the leader can depose one leader after another.
//!   The other servers elect a new leader each time, so writes still commit. It is worse when the leader can send but
//!   not receive: its heartbeats keep the followers from starting an election, and no write commits until someone
//!   restarts it. Only CheckQuorum makes such a leader step down.
//! - **With PreVote alone**, a cluster gets stuck if the only server that connects its two sides still hears from the
//!   old leader, because that server denies every pre-vote. With CheckQuorum, the old leader steps down and a new one
//!   can be elected.
//! - **With CheckQuorum alone**, servers that hear from the leader ignore a candidate that does not. But when that
//!   candidate hears from the leader again, its higher term deposes the leader once.
//! - **With both**, the cluster has a leader and commits writes whenever a majority of the voters are running and
//!   connected in both directions, provided that their round trips and disk writes take well under an election timeout
//!   (§5.6). Slower disks can cause every election to time out. If a leader's majority includes a server with a stalled
//!   disk, it remains leader but commits nothing until the host stops that server.
//!
//! A removed server does not disrupt the cluster. The leader tells it that it has been removed, and it stops starting
//! elections. If its election timer expires before the leader can reach it, it is ignored by every member that knows
//! the removal is committed. `node/removal.rs` explains how it then finds out.
//!
//! # Features and dependencies
//!
//! The crate requires `alloc` but not `std`. By default, it has no dependencies.
//!
//! The `serde` feature implements `Serialize` and `Deserialize` for everything that a server sends or stores
//! ([`Message`], [`Write`], [`Stable`], [`Configuration`], [`session::Sessions`] and their parts), and for client
//! requests and replies ([`Change`], [`ReadMode`], [`Refusal`]). It works with any format. Field names and variant
//! order are stable, so later versions can read what earlier versions wrote. Deserialization fails on contradictory
//! values, such as a server that is both a voter and a learner. If you need checksums, add them in the host.
//!
//! Without `serde`, a host can read and construct the same values through their public fields and methods, as
//! `examples/threads/codec.rs` does.
//!
//! # Limits
//!
//! - The host provides transport and storage; [`Message`] and [`Write`] are plain data.
//! - The crate does not protect against malicious servers. A node ignores corrupt or impossible messages and reports
//!   why ([`IgnoreReason`]), but a forged message that looks valid can do damage. Allow only cluster members on the
//!   network.
//! - The latest snapshot, the log since that snapshot and any snapshot being received are kept in memory. Compacted
//!   entries also stay in memory for two election timeouts, in case the leader changes. They stay longer while there is
//!   no leader, while one of a new leader's followers needs them, or while a follower receives the snapshot before
//!   them.
//! - A leader that has sent TimeoutNow gets no more leases in that term, even if the transfer fails. Its lease reads
//!   then cost a round of heartbeats.
//! - A removed learner may never learn of its removal if it is unreachable until that entry has been compacted. Servers
//!   remember it for ten more election timeouts, but only in memory. It disrupts nothing, and the host must shut it
//!   down.
//! - The host decides when to compact the log, when a learner has caught up and which sessions to
//!   [remove](session::Sessions::forget). Sessions do not expire on their own.
//! - A follower refuses writes and linearizable reads rather than forwarding them to the leader.
//! - The leader does not delay proposals in order to batch them. It sends each proposal immediately if the follower's
//!   window has room, and batches only the proposals that had to wait.
//!
//! # Rules that can be switched off
//!
//! [`Rules`] exists for teaching and testing. It is the set of [`Rule`]s that keep Raft safe or live, all of which are
//! on by default. Switching a rule off shows what it is for, and each rule's documentation names the property that is
//! then violated. The node does not panic even with rules switched off.
//!
//! # The source
//!
//! Start with "Reading the implementation", which follows one election, one write and one repair through these files.
//! It is `docs/implementation.md` in the repository, and `implementation.html` on the playground's site.
//!
//! | file | contents |
//! | --- | --- |
//! | `node.rs` | the state from the paper's figure 2, and the dispatch of inputs and messages |
//! | `node/tick.rs`, `node/invariants.rs` | the dispatch of timeouts, and the assertions that follow each call |
//! | `node/election.rs`, `node/voting.rs` | elections: the candidate's side and the voter's side |
//! | `node/timers.rs`, `node/check_quorum.rs` | the election timer, and stepping down without a majority |
//! | `node/replication.rs`, `node/replicator.rs` | log replication: the leader's side, and the messages it sends |
//! | `node/follower.rs`, `node/persistence.rs` | the follower's side of log replication; disk writes and commits |
//! | `node/compaction.rs`, `node/snapshot_sender.rs` | taking a snapshot, and sending it to a follower |
//! | `node/reads.rs`, `node/snapshots.rs`, `node/transfer.rs` | reads, receiving snapshots, leadership transfer |
//! | `node/membership.rs`, `node/initial_members.rs` | membership changes; servers that lack the initial members |
//! | `node/removal.rs`, `node/removed_learners.rs` | how a removed server learns of its removal |
//! | `node/backpressure.rs`, `node/window.rs` | flow control: limits on uncommitted bytes and on messages in flight |
//! | `node/tracking.rs`, `node/reserve.rs` | leader state beyond figure 2, and recently compacted entries |
//! | `node/absent_followers.rs`, `node/lost_entries.rs` | followers that are silent or have lost their disks |
//! | `node/new_settings.rs`, `node/status.rs` | settings that change at run time, and the public accessors |
//! | `role.rs` | [`Role`]: the state that is specific to a follower, candidate or leader |
//! | `message.rs`, `effects.rs`, `sink.rs` | messages, a node's inputs and effects, and where the effects go |
//! | `entry.rs`, `entries.rs` | [`Entry`]: a log entry; [`Entries`]: a batch of entries in a message or a write |
//! | `log.rs`, `quorum.rs` | [`Log`] and [`Configuration`]: plain data and arithmetic |
//! | `progress.rs`, `durability.rs` | each follower's [`Progress`], and the pending writes |
//! | `stable.rs`, `snapshot.rs` | [`Stable`]: the persistent state, and the [`Write`]s that change it |
//! | `settings.rs` | [`Settings`] and their checks |
//! | `rules.rs`, `node/missing_rules.rs` | the rules that can be switched off, and how that changes a step |
//! | `reason.rs` | [`Reason`]: why the node did something, as data |
//! | `session.rs` | [`session`]: client sessions for the host's state machine |
//! | `encoding.rs`, `bytes_encoding.rs` | `serde` support for types with invariants, and for bytes |

#![no_std]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

extern crate alloc;
#[cfg(test)]
extern crate std;

mod by_node;
#[cfg(feature = "serde")]
mod bytes_encoding;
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
pub use effects::{Change, Effect, Input, ReadMode, Refusal};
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
pub use reason::{EntriesRejection, IgnoreReason, Reason, VoteDenial};
pub use role::{Candidate, Follower, Leader, PendingRead, PreCandidate, Role, Transfer};
pub use rules::{Rule, Rules};
pub use settings::{ElectionStyle, Settings, SettingsError};
pub use sink::{Effects, Sink};
pub use snapshot::{Retention, Snapshot};
pub use stable::{HardState, SnapshotWrite, Stable, Suffix, Write};
pub use time::{Instant, Timer};
