//! Edge cases that no short script reaches.
//!
//! The tests drive nodes directly. They either connect a few servers with `deliver`, or play a single server's peers
//! with `receive`. A follower's next deadline is its election timeout, so `wait_for_deadline` makes it a candidate.
//! `servers[0]` is S1. A `Limit` counts the rounds of a loop, so that an endless one fails instead of hanging.

use std::collections::VecDeque;

use raft_core::{
    AppendEntries, Body, Change, Command, Configuration, Effect, Effects, Entry, Index, Input, InstallSnapshot,
    Instant, Message, Node, NodeId, Payload, Position, Round, Rule, Rules, Seq, Settings, Sink, Stable, Term,
};

use crate::limit::Limit;

/// A command with this size in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct SizedCommand(u64);

impl Command for SizedCommand {
    fn size_bytes(&self) -> u64 {
        self.0
    }
}

/// A server whose writes are durable at once.
struct Server {
    node: Node<SizedCommand>,
    now: Instant,
    effects: Effects<SizedCommand>,
}

impl Server {
    fn new(id: u64, settings: Settings, configuration: Configuration) -> Server {
        let node = Node::new(NodeId(id), settings, Stable::new(configuration), id);
        let now = Instant(0);
        let effects = Effects::new();
        let mut server = Server { node, now, effects };
        server.wait(0);
        server
    }

    /// Moves the server's clock, and returns the messages it sends.
    fn wait(&mut self, us: u64) -> Vec<Message<SizedCommand>> {
        self.now = self.now.after_us(us);
        self.node.tick(self.now, &mut self.effects);
        self.process_effects()
    }

    /// Moves the server's clock to its next deadline.
    fn wait_for_deadline(&mut self) -> Vec<Message<SizedCommand>> {
        let deadline = self.node.next_deadline().unwrap();
        self.wait(deadline.since_us(self.now))
    }

    fn step(&mut self, input: Input<SizedCommand>) -> Vec<Message<SizedCommand>> {
        self.node.step(self.now, input, &mut self.effects);
        self.process_effects()
    }

    fn receive(&mut self, from: NodeId, term: Term, body: Body<SizedCommand>) -> Vec<Message<SizedCommand>> {
        let to = self.node.id();
        self.step(Input::Message(Message { from, to, term, body }))
    }

    /// Confirms writes until the node issues no more, and returns the messages that it has sent.
    fn process_effects(&mut self) -> Vec<Message<SizedCommand>> {
        let mut sent = Vec::new();
        let mut limit = Limit::default();
        loop {
            limit.count();
            let mut durable = None;
            for effect in self.effects.drain() {
                match effect {
                    Effect::Persist { seq, .. } => durable = Some(seq),
                    Effect::Send { message, .. } => sent.push(message),
                    _ => {}
                }
            }
            let Some(seq) = durable else { return sent };
            self.node.step(self.now, Input::Persisted { seq }, &mut self.effects);
        }
    }

    fn is_leader(&self) -> bool {
        self.node.leader_state().is_some()
    }
}

fn voters(count: u64) -> Configuration {
    Configuration::new((1..=count).map(NodeId))
}

fn cluster(count: u64) -> Vec<Server> {
    let server = |id| Server::new(id, Settings::default(), voters(count));
    (1..=count).map(server).collect()
}

/// Delivers all messages until there are none.
fn deliver(servers: &mut [Server], sent: Vec<Message<SizedCommand>>) {
    let mut in_flight = VecDeque::from(sent);
    let mut limit = Limit::default();
    while let Some(message) = in_flight.pop_front() {
        limit.count();
        if let Some(to) = servers.iter_mut().find(|server| server.node.id() == message.to) {
            in_flight.extend(to.step(Input::Message(message)));
        }
    }
}

/// A request with entries from index 1 on, and the leader's commit index.
fn append(entries: Vec<Entry<SizedCommand>>, commit: Index) -> Body<SizedCommand> {
    Body::AppendEntries(AppendEntries {
        previous: Position::default(),
        entries: entries.into(),
        commit,
        round: Round(1),
    })
}

fn entry(term: Term, payload: Payload<SizedCommand>) -> Entry<SizedCommand> {
    Entry { term, payload }
}

/// The leader of five servers, elected by two others.
fn leader_with_check_quorum() -> Server {
    let settings = Settings {
        check_quorum: true,
        ..Settings::default()
    };
    let mut leader = Server::new(1, settings, voters(5));
    leader.wait_for_deadline();
    leader.receive(NodeId(2), Term(1), Body::RequestVoteReply { granted: true });
    leader.receive(NodeId(3), Term(1), Body::RequestVoteReply { granted: true });
    assert!(leader.is_leader());
    leader
}

/// Lets time pass without any replies until the leader steps down. Returns how long that took, in microseconds.
fn wait_for_step_down(leader: &mut Server) -> u64 {
    let since = leader.now;
    let mut limit = Limit::default();
    while leader.is_leader() {
        limit.count();
        leader.wait_for_deadline();
    }
    leader.now.since_us(since)
}

/// A follower's reply that it has the leader's first entry.
fn no_op_acknowledged() -> Body<SizedCommand> {
    Body::AppendEntriesReply {
        match_index: Index(1),
        round: Round(1),
    }
}

#[test]
fn a_leader_steps_down_after_one_election_timeout() {
    let timeout_us = Settings::default().election_timeout_us_max;
    let mut leader = leader_with_check_quorum();
    assert_eq!(wait_for_step_down(&mut leader), timeout_us);
}

#[test]
fn replies_from_a_majority_restart_the_step_down_timeout() {
    let timeout_us = Settings::default().election_timeout_us_max;
    let mut leader = leader_with_check_quorum();
    leader.wait(timeout_us - 1);
    leader.receive(NodeId(2), Term(1), no_op_acknowledged());
    leader.receive(NodeId(4), Term(1), no_op_acknowledged());
    assert_eq!(wait_for_step_down(&mut leader), timeout_us);
}

#[test]
fn every_valid_term_has_a_successor() {
    // A damaged message carries a huge term. Whether S2 adopts or ignores it, a leader must still be elected.
    for term in [Term::JUMP_MAX, Term::JUMP_MAX + 1, Term::VALID_MAX.0] {
        let mut servers = cluster(3);
        servers[1].receive(NodeId(3), Term(term), Body::RequestVoteReply { granted: false });

        // Run the cluster for 20 s, in ticks of 10 ms.
        for _ in 0..2_000 {
            let sent = servers.iter_mut().flat_map(|server| server.wait(10_000)).collect();
            deliver(&mut servers, sent);
        }

        let committed = servers.iter().all(|server| server.node.commit_index() > Index(0));
        assert!(
            committed,
            "after a damaged message of term {term} nothing commits for 20 s"
        );
    }
}

#[test]
fn a_leader_commits_a_command_of_the_maximum_size() {
    let mut servers = cluster(3);
    let sent = servers[0].wait_for_deadline();
    deliver(&mut servers, sent);
    assert!(servers[0].is_leader());

    // Entries 2 and 3 follow the no-op. Only S2's last reply arrives, so they are committed together.
    let mut sent = servers[0].step(Input::Propose(SizedCommand(u64::MAX)));
    sent.extend(servers[0].step(Input::ChangeMembers(Change::AddLearner(NodeId(4)))));
    let to_s2 = sent.into_iter().filter(|message| message.to == NodeId(2));
    let answers: Vec<_> = to_s2
        .flat_map(|message| servers[1].step(Input::Message(message)))
        .collect();
    servers[0].step(Input::Message(answers.last().unwrap().clone()));

    assert_eq!(servers[0].node.commit_index(), Index(3));
    assert_eq!(servers[0].node.leader_state().unwrap().uncommitted_bytes, 0);
}

#[test]
fn a_new_leader_inherits_commands_of_the_maximum_size() {
    let mut successor = Server::new(1, Settings::default(), voters(3));
    let large = || entry(Term(1), Payload::Command(SizedCommand(u64::MAX)));
    successor.receive(NodeId(2), Term(1), append(vec![large(), large()], Index(0)));

    successor.wait_for_deadline();
    successor.receive(NodeId(3), Term(2), Body::RequestVoteReply { granted: true });
    // The sum of the two sizes saturates instead of overflowing.
    assert_eq!(successor.node.leader_state().unwrap().uncommitted_bytes, u64::MAX);
}

#[test]
fn a_leader_leaves_an_initial_joint_configuration() {
    let joint = voters(3).joint_with(&voters(2));
    let mut servers: Vec<Server> = (1..=3)
        .map(|id| Server::new(id, Settings::default(), joint.clone()))
        .collect();
    let sent = servers[0].wait_for_deadline();
    deliver(&mut servers, sent);
    assert!(servers[0].is_leader());
    assert_eq!(*servers[0].node.configuration(), voters(2));
}

/// A follower that has the first 100 bytes of S2's snapshot of entries 1 and 2.
fn follower_with_partial_snapshot() -> Server {
    let chunk = InstallSnapshot {
        last: Position {
            term: Term(1),
            index: Index(2),
        },
        configuration: voters(3),
        offset: 0,
        data: vec![7; 100],
        done: false,
        round: Round(1),
    };
    let mut follower = Server::new(1, Settings::default(), voters(3));
    follower.receive(NodeId(2), Term(1), Body::InstallSnapshot(chunk));
    assert_eq!(follower.node.snapshot_bytes_received(), 100);
    follower
}

#[test]
fn a_partial_snapshot_is_dropped_when_its_entries_are_committed() {
    let mut follower = follower_with_partial_snapshot();
    let entries = vec![entry(Term(1), Payload::NoOp), entry(Term(1), Payload::NoOp)];
    follower.receive(NodeId(2), Term(1), append(entries, Index(2)));
    assert_eq!(follower.node.snapshot_bytes_received(), 0, "the snapshot is obsolete");
}

#[test]
fn a_partial_snapshot_is_dropped_when_a_new_leader_takes_over() {
    let mut follower = follower_with_partial_snapshot();
    let entries = vec![entry(Term(1), Payload::NoOp), entry(Term(1), Payload::NoOp)];
    follower.receive(NodeId(3), Term(2), append(entries, Index(0)));
    assert_eq!(
        follower.node.snapshot_bytes_received(),
        0,
        "the snapshot's sender has been deposed"
    );
}

/// Whether a follower removes a committed entry if a message says so.
fn removes_committed_entry(rules: Rules) -> bool {
    let settings = Settings {
        rules,
        ..Settings::default()
    };
    let mut follower = Server::new(1, settings, voters(3));
    follower.receive(
        NodeId(2),
        Term(1),
        append(vec![entry(Term(1), Payload::NoOp)], Index(1)),
    );
    assert_eq!(follower.node.commit_index(), Index(1));
    follower.receive(
        NodeId(3),
        Term(2),
        append(vec![entry(Term(2), Payload::NoOp)], Index(1)),
    );
    follower.node.log().term_at(Index(1)) == Some(Term(2))
}

/// Under *sound* rules, no server sends a message that contradicts a committed entry, so a follower ignores it as
/// damaged. If a missing rule makes such messages possible, the follower must obey, or the bug would stay hidden.
#[test]
fn only_unsound_rules_let_a_follower_remove_committed_entries() {
    assert!(!removes_committed_entry(Rules::ALL));
    for &rule in Rule::ALL {
        let rules = Rules::ALL.without(rule);
        assert_eq!(
            removes_committed_entry(rules),
            !rules.keep_messages_sound(),
            "{}",
            rule.id()
        );
    }
}

#[test]
fn a_sink_may_drop_a_message_without_building_it() {
    /// Drops every message, and fails the test at the second one.
    struct FullQueue {
        dropped: u32,
    }
    impl Sink<SizedCommand> for FullQueue {
        fn push(&mut self, _: Effect<SizedCommand>) {}

        fn send(&mut self, _: Seq, _: impl FnOnce() -> Message<SizedCommand>) {
            self.dropped += 1;
            assert_eq!(self.dropped, 1, "the leader sends the entry again at once");
        }
    }

    let mut leader = Server::new(1, Settings::default(), Configuration::new([1, 2].map(NodeId)));
    leader.wait_for_deadline();
    leader.receive(NodeId(2), Term(1), Body::RequestVoteReply { granted: true });
    leader.receive(NodeId(2), Term(1), no_op_acknowledged());

    // The node must end up in the same state whether the sink builds the message or drops it.
    let mut with_ordinary_sink = leader.node.clone();
    with_ordinary_sink.step(leader.now, Input::Propose(SizedCommand(1)), &mut Effects::new());
    let mut queue = FullQueue { dropped: 0 };
    leader
        .node
        .step_into(leader.now, Input::Propose(SizedCommand(1)), &mut queue);

    assert_eq!(queue.dropped, 1);
    assert_eq!(leader.node, with_ordinary_sink);
}
