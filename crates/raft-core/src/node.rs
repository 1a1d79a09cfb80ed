//! One server of a Raft cluster as a deterministic state machine.
//!
//! This file holds the state of the paper's figure 2 and dispatches each input and message to its handler.
//!
//! A handler changes the state in memory and notes changes to the persistent state in `pending_write`. Before it
//! returns, it calls `persist_changes`, which hands those changes to the host as a numbered write. The node never waits
//! for the disk. Instead, each outgoing message names the write that must be durable before the host may send it.
//!
//! `self.rule(…)` is always true in correct Raft. A [`Rule`] is switched off only to show what breaks without it.
//!
//! The handlers are in the submodules:
//!
//! - Elections: `election` is the candidate's side, `voting` is the voter's side, and `timers` has the election timer.
//! - The log: `replication` is the leader's side, `replicator` builds its messages, and `follower` is the follower's
//!   side. `persistence` issues writes, and applies what is committed.
//! - Snapshots: `compaction` takes them, `snapshot_sender` is the leader's side, and `snapshots` is the follower's.
//! - Further features: `check_quorum`, `reads`, `membership`, `transfer` and `new_settings`.
//! - Beyond the paper: `absent_followers`, `backpressure`, `window` and `lost_entries`, with their state in `tracking`,
//!   and `initial_members`, `removal`, `removed_learners` and `reserve`.
//! - `tick` dispatches expired timers, `invariants` has the assertions, and `status` has the public getters.
//!   `missing_rules` finds out whether a switched-off rule has changed a step.

mod absent_followers;
mod backpressure;
mod check_quorum;
mod compaction;
mod election;
mod follower;
mod initial_members;
mod invariants;
mod lost_entries;
mod membership;
pub(crate) mod missing_rules;
mod new_settings;
mod persistence;
mod reads;
mod removal;
mod removed_learners;
mod replication;
mod replicator;
mod reserve;
mod snapshot_sender;
mod snapshots;
mod status;
mod tick;
mod timers;
mod tracking;
mod transfer;
mod voting;
mod window;

use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use crate::durability::Durability;
use crate::role::{Follower, Role};
use crate::{
    Body, ByNode, Command, Configuration, Effects, HardState, IgnoreReason, Index, Input, InstallSnapshot, Instant,
    Log, Message, NodeId, Payload, Random, Reason, Retention, Rule, Seq, Settings, Sink, Snapshot, Stable, Term, Write,
};

/// A single server in a Raft cluster.
///
/// A clone is a checkpoint: given the same calls it has exactly the same effects as the original.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node<C> {
    id: NodeId,
    settings: Settings,
    random: Random,

    // Persistent state on all servers (figure 2). A change counts only when its write is durable.
    hard_state: HardState,
    snapshot: Arc<Snapshot>,
    log: Log<C>,

    // Volatile state on all servers (figure 2). The node applies entries in the same step that commits them, so
    // `last_applied` would always equal `commit_index`.
    commit_index: Index,
    role: Role,
    /// Whether the server has neither heard from a leader nor reached an election timeout since it started.
    has_just_started: bool,

    /// The configurations in the snapshot and in the log, each with the index of its entry, oldest first. Never empty.
    configurations: Vec<ConfigurationEntry>,
    /// Whether the current term and vote were still not durable when the election timer last expired.
    had_unwritten_vote: bool,
    /// How many extra votes each voter's repeated replies have added to the latest candidacy. Empty in correct Raft.
    repeated_votes: ByNode<usize>,
    /// This server's removal, if it has only learned of it from another server's report.
    reported_removal: Option<removal::ReportedRemoval>,
    /// Removed learners whose last configuration was compacted recently.
    former_learners: removed_learners::FormerLearners,
    /// The leader's bookkeeping beyond the state in its role.
    tracking: tracking::LeaderTracking,
    /// The snapshot being received from the leader, if any.
    incoming_snapshot: Option<snapshots::IncomingSnapshot>,
    /// Recently compacted entries.
    reserve: Option<reserve::Reserve<C>>,
    /// Which writes are durable.
    durability: Durability,
    /// Changes to the persistent state since the last write was issued. Empty between calls.
    pending_write: Write<C>,
}

/// A configuration, and the index from which it is in effect.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ConfigurationEntry {
    /// The index of the log entry that holds the configuration, or the last index of the snapshot that does.
    index: Index,
    configuration: Configuration,
}

impl<C: Command> Node<C> {
    /// Starts a server. Use this both for the first start and for every restart.
    ///
    /// The host must first restore the state machine from the snapshot in `stable`, and the node then applies the
    /// entries after it. Call [`tick`](Node::tick) immediately: the node learns the time only through calls, so
    /// [`next_deadline`](Node::next_deadline) is `Instant(0)` until then.
    ///
    /// # Panics
    ///
    /// Panics if [`Settings::check`] rejects `settings`.
    #[must_use]
    pub fn new(id: NodeId, settings: Settings, stable: Stable<C>, seed: u64) -> Node<C> {
        if let Err(error) = settings.check() {
            panic!("invalid settings: {error}");
        }

        let Stable {
            hard_state,
            snapshot,
            log,
        } = stable;
        Node {
            id,
            settings,
            random: Random::new(seed),
            hard_state,
            configurations: configurations(&snapshot, &log),
            commit_index: snapshot.last.index,
            snapshot,
            durability: Durability::new(log.last_index()),
            log,
            // "When servers start up, they begin as followers" (§5.2).
            role: Role::Follower(Follower::default()),
            has_just_started: true,
            had_unwritten_vote: false,
            repeated_votes: ByNode::new(),
            reported_removal: None,
            former_learners: removed_learners::FormerLearners::new(),
            tracking: tracking::LeaderTracking::default(),
            incoming_snapshot: None,
            reserve: None,
            pending_write: Write::default(),
        }
    }

    /// Starts the election timer of a server that has just started. The first [`tick`](Node::tick) or
    /// [`step`](Node::step) does the same, so a host needs this only if it wants to know the deadline before then.
    pub fn start_timer(&mut self, now: Instant) {
        self.ensure_election_timer(now);
    }

    /// Handles one input and appends the resulting effects to `effects`.
    ///
    /// # Panics
    ///
    /// Panics if the host confirms a write that this node has not issued, or compacts entries that have not been
    /// applied. No message can cause a panic.
    pub fn step(&mut self, now: Instant, input: Input<C>, effects: &mut Effects<C>) {
        self.step_into(now, input, effects);
    }

    /// Like [`step`](Node::step), for a host with its own [`Sink`].
    pub fn step_into(&mut self, now: Instant, input: Input<C>, effects: &mut impl Sink<C>) {
        self.ensure_election_timer(now);
        match input {
            Input::Message(message) => self.receive(now, message, effects),
            Input::Persisted { seq } => self.handle_persisted(now, seq, effects),
            Input::Propose(command) => self.propose(now, command, effects),
            Input::Read { id, mode } => self.read(now, id, mode, effects),
            Input::ChangeMembers(change) => self.change_members(now, &change, effects),
            Input::TransferLeadership { to } => self.transfer_leadership(now, to, effects),
            Input::Compact { index, data } => self.compact(now, index, data, Retention::ForNextLeader, effects),
        }
        self.check_invariants();
    }

    /// Handles one message, as [`step_into`](Node::step_into) does with [`Input::Message`].
    pub fn receive(&mut self, now: Instant, message: Message<C>, effects: &mut impl Sink<C>) {
        // `admit` may adopt the message's term, even if it then drops the message.
        if !self.admit(now, &message, effects) {
            return;
        }

        let Message { from, term, body, .. } = message;
        match body {
            // RequestVote RPC (figure 2).
            Body::RequestVote { last, .. } => self.handle_request_vote(now, from, term, last, effects),
            Body::RequestVoteReply { granted } => self.count_vote(now, from, granted, effects),

            // AppendEntries RPC (figure 2).
            Body::AppendEntries(request) => self.handle_append_entries(now, from, term, request, effects),
            Body::AppendEntriesReply { match_index, round } => {
                self.handle_append_accepted(now, from, match_index, round, effects);
            }
            Body::AppendEntriesRejected {
                previous_index,
                hint,
                round,
            } => self.handle_append_rejected(now, from, previous_index, hint, round, effects),

            // InstallSnapshot RPC (figure 13). Beyond the paper, the same message can report only the members.
            Body::InstallSnapshot(report) if report.is_configuration_report() => {
                self.handle_configuration_report(now, from, term, &report, effects);
            }
            Body::InstallSnapshot(chunk) => self.handle_install_snapshot(now, from, term, &chunk, effects),
            Body::InstallSnapshotReply {
                last_index,
                next_offset,
                round,
            } => self.handle_install_snapshot_reply(now, from, last_index, next_offset, round, effects),

            // PreVote and leadership transfer (dissertation, §9.6 and §3.10).
            Body::RequestPreVote { next_term, last } => {
                self.handle_request_pre_vote(now, from, next_term, last, effects);
            }
            Body::RequestPreVoteReply { next_term, granted } => {
                self.count_pre_vote(now, from, next_term, granted, effects);
            }
            Body::TimeoutNow => self.handle_timeout_now(now, from, effects),
        }
        self.check_invariants();
    }

    /// Decides whether a message reaches its handler. It drops the messages that must be ignored, and adopts a higher
    /// term from the others (figure 2, "Rules for Servers").
    fn admit(&mut self, now: Instant, message: &Message<C>, effects: &mut impl Sink<C>) -> bool {
        self.ensure_election_timer(now);
        if let Some(by) = self.reason_to_ignore(now, message) {
            effects.because(Reason::Ignored { from: message.from, by });
            if by == IgnoreReason::UnknownServer && message.body.is_vote_request() {
                self.answer_removed_server(now, message.from, effects);
            }
            return false;
        }

        let Message {
            from, term, ref body, ..
        } = *message;
        let is_request_vote = matches!(body, Body::RequestVote { .. });
        if term > self.current_term()
            && (!is_request_vote || self.rule(Rule::AdoptHigherTerm))
            // A removed server may have incremented its term before it learned of its removal. Its reply must not
            // depose the leader.
            && (body.is_request() || self.is_member(from))
        {
            self.adopt_term(now, from, term, effects);
            if !body.is_request() {
                // A reply from a higher term cannot answer any request from the term that this server has just adopted.
                self.persist_changes(effects);
                return false;
            }
        }
        true
    }

    /// Passes a configuration report to the protocol that needs it: [`initial_members`] or [`removal`].
    fn handle_configuration_report(
        &mut self,
        now: Instant,
        from: NodeId,
        term: Term,
        report: &InstallSnapshot,
        effects: &mut impl Sink<C>,
    ) {
        if self.names_lost_members(report) {
            self.set_initial_configuration(report.configuration.clone(), effects);
        } else if self.reveals_own_removal(report) {
            self.handle_removal_report(now, from, term, report, effects);
        } else {
            effects.because(Reason::Ignored {
                from,
                by: IgnoreReason::StaleMessage,
            });
        }
        self.persist_changes(effects);
    }

    /// Returns the reason to drop this message, if there is one.
    fn reason_to_ignore(&self, now: Instant, message: &Message<C>) -> Option<IgnoreReason> {
        let Message { from, to, term, body } = message;
        if *to != self.id {
            return Some(IgnoreReason::NotForMe);
        }

        // Accept requests from unknown servers: the configuration that adds them may not have arrived yet
        // (dissertation, §4.1).
        if *from == self.id || (!body.is_request() && !self.expects_reply_from(*from, *term)) {
            return Some(IgnoreReason::UnknownServer);
        }

        // This reply answers a request from an earlier term, and only shows that a later term has begun (§5.1). It
        // tells the current leader nothing about reads, leases or the log.
        if *term == self.current_term() && body.carries_only_term() {
            return Some(IgnoreReason::StaleMessage);
        }

        // With a rule switched off, servers may send messages that no correct server sends.
        let is_valid = if self.settings.rules.keep_messages_sound() {
            message.is_valid()
        } else {
            message.is_in_range()
        };
        if !is_valid || !term.is_plausible_in(self.current_term()) {
            return Some(IgnoreReason::InvalidMessage);
        }

        // A removed server cannot win an election, so its requests must not change the term.
        if let Body::RequestPreVote { last, .. } | Body::RequestVote { last, .. } = body
            && self.is_removed(*from, *last)
        {
            return Some(IgnoreReason::UnknownServer);
        }
        if *term < self.current_term() && !self.accepts_old_term(body) {
            return Some(IgnoreReason::OldTerm { theirs: *term });
        }

        // "If a server receives a RequestVote request within the minimum election timeout of hearing from
        // a current leader, it does not update its term or grant its vote" (dissertation, §4.2.3).
        let would_disturb = match body {
            Body::RequestVote { transfer, .. } => self.settings.check_quorum && !transfer,
            // A pre-vote request does not depose the leader (dissertation, §9.6), and this server would deny it anyway.
            // A member with a higher term reports that term when it answers the leader.
            Body::RequestPreVote { .. } => *term > self.current_term(),
            _ => false,
        };
        if would_disturb && let Some(heard_us_ago) = self.leader_heard_us_ago(now) {
            return Some(IgnoreReason::LeaderAlive { heard_us_ago });
        }
        None
    }

    /// Whether to handle a message from an earlier term. Requests are handled, because the reply tells the sender about
    /// the later term.
    fn accepts_old_term(&self, body: &Body<C>) -> bool {
        match body {
            Body::RequestVoteReply { .. } => !self.rule(Rule::MatchVoteTerm),
            Body::TimeoutNow => false,
            _ => body.is_request(),
        }
    }

    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1).
    fn adopt_term(&mut self, now: Instant, from: NodeId, term: Term, effects: &mut impl Sink<C>) {
        let mine = self.current_term();
        assert!(mine < term, "a server adopts only a higher term");
        effects.because(Reason::HigherTerm {
            from,
            mine,
            theirs: term,
        });
        self.set_hard_state(HardState {
            current_term: term,
            voted_for: None,
        });
        self.become_follower(now, None, effects);
    }

    /// Becomes a follower, from any role. A running election timer keeps its deadline, because the server has neither
    /// heard from a leader nor granted a vote (figure 2, "Rules for Servers: Followers"). A leader has no election
    /// timer and starts one.
    fn become_follower(&mut self, now: Instant, leader: Option<NodeId>, effects: &mut impl Sink<C>) {
        if let Role::Follower(follower) = &mut self.role {
            follower.leader = leader;
            return;
        }

        let election_timer = match &self.role {
            Role::PreCandidate(candidate) => candidate.election_timer,
            Role::Candidate(candidate) => candidate.election_timer,
            Role::Follower(_) | Role::Leader(_) => self.new_follower_timer(now),
        };
        let follower = Follower {
            leader,
            election_timer: Some(election_timer),
            ..Follower::default()
        };
        if let Role::Leader(leader_state) = core::mem::replace(&mut self.role, Role::Follower(follower)) {
            reads::refuse_pending_reads(leader_state, leader, effects);
        }
    }

    /// Has the host send a message once the write `after` is durable. `body` is a function so that the sink can build
    /// the message in place.
    fn send(&self, to: NodeId, body: impl FnOnce() -> Body<C>, after: Seq, effects: &mut impl Sink<C>) {
        self.send_in_term(self.current_term(), to, body, after, effects);
    }

    fn send_in_term(
        &self,
        term: Term,
        to: NodeId,
        body: impl FnOnce() -> Body<C>,
        after: Seq,
        effects: &mut impl Sink<C>,
    ) {
        let from = self.id;
        effects.send(after, || {
            let body = body();
            Message { from, to, term, body }
        });
    }

    /// Whether a rule is switched on.
    fn rule(&self, rule: Rule) -> bool {
        self.settings.rules.has(rule)
    }
}

impl<C> Node<C> {
    /// Removes differences that no later decision depends on, so that a model checker can compare nodes. It resets the
    /// random number generator and renumbers the writes relative to the last durable one. The node then behaves as
    /// before, except for the lengths of its timeouts and the numbers of its writes.
    ///
    /// Returns the amount subtracted from every write's sequence number. The host must subtract it from the numbers
    /// that it holds too.
    pub fn normalize(&mut self) -> Seq {
        self.random = Random::new(0);
        let subtracted = self.durability.renumber();
        if let Role::Candidate(candidate) = &mut self.role {
            candidate.vote_write = Seq(candidate.vote_write.0.saturating_sub(subtracted.0));
        }
        subtracted
    }
}

/// The configurations in the snapshot and in the log after it, oldest first.
fn configurations<C>(snapshot: &Snapshot, log: &Log<C>) -> Vec<ConfigurationEntry> {
    let mut configurations = vec![ConfigurationEntry {
        index: snapshot.last.index,
        configuration: snapshot.configuration.clone(),
    }];
    for (index, entry) in log.iter_from(snapshot.last.index.next()) {
        if let Payload::Configuration(configuration) = &entry.payload {
            let configuration = configuration.clone();
            configurations.push(ConfigurationEntry { index, configuration });
        }
    }
    configurations
}
