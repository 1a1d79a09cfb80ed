//! Tests that each safety check detects a violation. A correct cluster never causes one, so these tests mix servers
//! from independent simulations (*worlds*), whose leaders and logs contradict each other.

use raft_core::Instant;

use super::*;
use crate::{Command, World};

/// The three servers of a six-second history in which a client writes `value`.
fn servers(seed: u64, value: &str) -> Vec<Server> {
    let config = Config {
        servers: 3,
        ..Config::default()
    };
    let mut world = World::new(config, seed);
    for second in 1..=5 {
        world.advance_to(Instant(second * 1_000_000), &mut ());
        world.command(&Command::put(ClientId(1), "x", value), &mut ());
    }
    world.advance_to(Instant(6_000_000), &mut ());
    assert_eq!(world.properties().unwrap().violations().count(), 0);
    world.servers().to_vec()
}

fn leader_position(servers: &[Server]) -> usize {
    let is_leader = |server: &Server| server.node().is_some_and(|node| node.leader() == Some(node.id()));
    servers.iter().position(is_leader).unwrap()
}

/// Two worlds with different logs, and with different leaders in the same term.
fn two_worlds() -> (Vec<Server>, Vec<Server>) {
    let one = servers(1, "1");
    let term = |servers: &[Server]| servers[leader_position(servers)].node().unwrap().current_term();
    let worlds = (2..).map(|seed| servers(seed, "2"));
    let mut conflicting =
        worlds.filter(|other| leader_position(other) != leader_position(&one) && term(other) == term(&one));
    let other = conflicting.next().unwrap();
    (one, other)
}

/// Runs a check and returns the properties that it finds violated.
fn violated_by(check: impl FnOnce(&mut Vec<Contradiction>)) -> Vec<Property> {
    let mut found = Vec::new();
    check(&mut found);
    found.into_iter().map(|(property, _)| property).collect()
}

/// Reports the election of the servers' leader, and returns the properties that this violates.
fn elect(properties: &mut Properties, servers: &[Server]) -> Vec<Property> {
    violated_by(|found| properties.leader_elected(&servers[leader_position(servers)], EventId(1), found))
}

/// Reports that the server at `position` has applied an entry, and returns the properties that this violates.
fn apply(properties: &mut Properties, servers: &[Server], position: usize, index: Index) -> Vec<Property> {
    let entry = servers[position].node().unwrap().log().get(index).unwrap();
    violated_by(|found| properties.entry_applied(&servers[position], index, entry, EventId(1), found))
}

#[test]
fn two_leaders_of_a_term() {
    let (one, other) = two_worlds();
    let mut properties = Properties::default();

    assert_eq!(elect(&mut properties, &one), []);
    assert_eq!(elect(&mut properties, &one), [], "the same leader again is fine");
    assert_eq!(elect(&mut properties, &other), [Property::ElectionSafety]);
}

#[test]
fn a_leader_that_rewrites() {
    let (one, _) = two_worlds();
    let leader = &one[leader_position(&one)];
    let last = leader.node().unwrap().log().last_index();
    let wrote = |first| violated_by(|found| Properties::leader_wrote(leader, first, last, found));
    assert_eq!(wrote(last.next()), []);
    assert_eq!(wrote(last), [Property::LeaderAppendOnly]);
}

#[test]
fn logs_that_differ_at_the_same_index_and_term() {
    let (one, mut mixed) = two_worlds();
    let changed = |servers: &[Server]| violated_by(|found| Properties::log_changed(servers, 0, Index(1), found));
    assert_eq!(changed(&one), []);
    mixed[0] = one[0].clone();
    assert_eq!(changed(&mixed), [Property::LogMatching]);
}

#[test]
fn different_entries_applied_at_the_same_index() {
    let (one, other) = two_worlds();
    let mut properties = Properties::default();

    assert_eq!(apply(&mut properties, &one, 0, Index(1)), []);
    assert_eq!(apply(&mut properties, &one, 0, Index(2)), []);
    assert_eq!(
        apply(&mut properties, &other, 0, Index(1)),
        [],
        "a no-op of the same term is the same entry"
    );
    assert_eq!(
        apply(&mut properties, &other, 0, Index(2)),
        [Property::StateMachineSafety]
    );
}

/// The three servers of a history without writes, whose leaders were restarted until term 3 or later.
fn servers_in_later_term() -> Vec<Server> {
    let config = Config {
        servers: 3,
        ..Config::default()
    };
    let mut world = World::new(config, 1);
    for _ in 0..20_000 {
        if let Some(server) = world.leader() {
            if world.node_of(server).unwrap().current_term() >= Term(3) {
                return world.servers().to_vec();
            }
            world.command(&Command::Crash { server }, &mut ());
            world.command(&Command::Restart { server }, &mut ());
        }
        world.advance_to(world.now().after_us(1_000_000), &mut ());
    }
    panic!("too many iterations");
}

#[test]
fn a_later_leader_without_a_committed_entry() {
    let (one, _) = two_worlds();
    let later = servers_in_later_term();
    let mut properties = Properties::default();
    for (index, _) in one[0].log().iter_from(Index(1)) {
        assert_eq!(apply(&mut properties, &one, 0, index), []);
    }

    assert_eq!(elect(&mut properties, &one), []);
    assert_eq!(elect(&mut properties, &later), [Property::LeaderCompleteness]);
}

#[test]
fn an_entry_committed_after_a_later_leader_was_elected_without_it() {
    let (one, _) = two_worlds();
    let mut mixed = servers_in_later_term();
    let follower = (0..3).find(|&position| position != leader_position(&mixed)).unwrap();
    let mut properties = Properties::default();
    assert_eq!(elect(&mut properties, &mixed), []);
    mixed[follower] = one[follower].clone();

    let mut violated = apply(&mut properties, &mixed, follower, Index(1));
    violated.extend(apply(&mut properties, &mixed, follower, Index(2)));

    assert!(violated.contains(&Property::LeaderCompleteness));
}
