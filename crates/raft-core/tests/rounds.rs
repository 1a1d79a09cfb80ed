//! A leader's list of open rounds stays short, whether followers answer or not.
//!
//! Heartbeats are numbered in *rounds*. With lease reads on, the leader remembers when each round began until a
//! majority has answered it. Until then, the round is *open*.

use raft_core::{
    Configuration, Effect, Effects, Input, Instant, Message, Node, NodeId, ReadId, ReadMode, Settings, Stable,
};

use crate::limit::Limit;

fn settings() -> Settings {
    Settings {
        check_quorum: true,
        lease_drift_ppm_max: Some(100),
        ..Settings::default()
    }
}

/// Carries out the effects, with writes that are durable at once, and returns the messages.
fn carry_out(node: &mut Node<u64>, now: Instant, effects: &mut Effects<u64>) -> Vec<Message<u64>> {
    let mut messages = Vec::new();
    let mut limit = Limit::default();
    loop {
        limit.count();
        let mut durable = None;
        for effect in effects.drain() {
            match effect {
                Effect::Persist { seq, .. } => durable = Some(seq),
                Effect::Send { message, .. } => messages.push(message),
                _ => {}
            }
        }
        let Some(seq) = durable else { return messages };
        node.step(now, Input::Persisted { seq }, effects);
    }
}

fn open_rounds(node: &Node<u64>) -> usize {
    node.leader_state().map_or(0, |leader| leader.open_rounds.len())
}

#[test]
fn a_single_server_has_no_open_rounds() {
    let stable = Stable::new(Configuration::new([NodeId(1)]));
    let mut node = Node::new(NodeId(1), settings(), stable, 1);
    let mut effects = Effects::new();
    for heartbeat in 0..100 {
        let now = node.next_deadline().unwrap();
        node.tick(now, &mut effects);
        carry_out(&mut node, now, &mut effects);
        let id = ReadId(heartbeat);
        let mode = ReadMode::ReadIndex;
        node.step(now, Input::Read { id, mode }, &mut effects);
        carry_out(&mut node, now, &mut effects);
        assert_eq!(open_rounds(&node), 0, "after heartbeat {heartbeat}");
    }
    assert!(node.leader_state().is_some());
}

#[test]
fn an_isolated_leader_has_few_open_rounds() {
    let settings = settings();
    let stable = Stable::new(Configuration::new([1, 2, 3].map(NodeId)));
    let nodes = [1, 2, 3].map(|id| Node::new(NodeId(id), settings.clone(), stable.clone(), id));
    let [mut leader, mut voter, _] = nodes;
    let mut effects = Effects::new();

    // Elect the leader, delivering only vote requests and their replies.
    let mut limit = Limit::default();
    while leader.leader_state().is_none() {
        limit.count();
        let now = leader.next_deadline().unwrap();
        leader.tick(now, &mut effects);
        for request in carry_out(&mut leader, now, &mut effects) {
            voter.step(now, Input::Message(request), &mut effects);
            for reply in carry_out(&mut voter, now, &mut effects) {
                leader.step(now, Input::Message(reply), &mut effects);
            }
            carry_out(&mut leader, now, &mut effects);
        }
    }

    // From here on, nothing is delivered. Each heartbeat opens a round, until CheckQuorum makes the leader step down
    // one election timeout after its election.
    let heartbeats = settings.election_timeout_us_max / settings.heartbeat_interval_us;
    for _ in 0..heartbeats {
        let now = leader.next_deadline().unwrap();
        leader.tick(now, &mut effects);
        carry_out(&mut leader, now, &mut effects);
        assert!(open_rounds(&leader) as u64 <= heartbeats);
    }
    assert!(leader.leader_state().is_none(), "no follower has answered");
}
