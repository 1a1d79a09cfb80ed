//! Tests that the limits on messages allow normal operation and catch waste.

use raft_core::{Rule, Rules};
use raft_sim::{Command, Config, Links};

use super::*;

/// Runs a cluster of three up to a time, and returns what its server 3 has received since the beginning.
fn usages_after(world: &mut World, cost: &mut CostChecker, until: Instant) -> Usages {
    let group = BTreeSet::from([1, 2, 3].map(NodeId));
    while world.next_step_at().is_some_and(|next| next <= until) {
        let mut events = Vec::new();
        world.step(&mut events);
        events.iter().for_each(|event| cost.record(event));
        cost.count(world, &group);
    }
    world.advance_to(until, &mut ());
    let mut usages = cost.usages(world);
    usages.find(|(id, _)| *id == NodeId(3)).expect("it has an account").1
}

fn three_servers(change: impl Fn(&mut Config)) -> World {
    let mut config = Config {
        servers: 3,
        ..Config::default()
    };
    change(&mut config);
    World::new(config, 1)
}

#[test]
fn an_idle_leader_sends_only_heartbeats() {
    let mut world = three_servers(|_| ());
    world.command(&Command::TimeOut { server: NodeId(1) }, &mut ());
    world.advance_to(Instant(1_000_000), &mut ());
    let mut cost = CostChecker::new(&world, world.members());
    let usages = usages_after(&mut world, &mut cost, Instant(1_750_000));

    // 750 ms are ten heartbeat intervals, and nothing else is sent.
    let spent: Vec<u64> = usages.iter().map(|(_, usage)| usage.spent).collect();
    assert_eq!(spent, [10, 0, 0, 0, 0]);
    assert_eq!(usages.exceeded(), None);
}

#[test]
fn snapshot_cost_is_bounded_under_duplication() {
    let mut world = three_servers(|config| {
        config.raft.snapshot_chunk_bytes = 1;
        config.raft.compaction_keeps = 0;
    });
    let server = NodeId(3);
    world.command(&Command::TimeOut { server: NodeId(1) }, &mut ());
    world.advance_to(Instant(1_000_000), &mut ());

    // Server 3 misses a write, which the leader compacts.
    world.command(&Command::Crash { server }, &mut ());
    world.command(&Command::put(raft_sim::ClientId(1), "x", "1"), &mut ());
    world.advance_to(Instant(2_000_000), &mut ());
    world.command(&Command::TakeSnapshot { server: NodeId(1) }, &mut ());

    // It returns to a network that duplicates half of all messages.
    let on = Links::All;
    let ppm = 500_000;
    world.command(&Command::SetDuplication { on, ppm }, &mut ());
    world.command(&Command::Restart { server }, &mut ());
    let mut cost = CostChecker::new(&world, world.members());
    let usages = usages_after(&mut world, &mut cost, Instant(10_000_000));

    let chunks = usages.of(Resource::Chunks);
    assert!(chunks.spent >= 50, "{chunks:?}");
    assert_eq!(usages.exceeded(), None);
}

#[test]
fn endless_elections_are_a_waste() {
    // With this rule off, no server wins an election while all logs are equal.
    let mut world = three_servers(|config| config.raft.rules = Rules::ALL.without(Rule::EqualLogsMayWin));
    let mut cost = CostChecker::new(&world, world.members());

    // Vote requests are allowed until a leader is due.
    let soon = Instant(world.liveness_timeout_us());
    assert_eq!(usages_after(&mut world, &mut cost, soon).exceeded(), None);

    // After that, the allowance stops growing while the requests continue.
    let late = Instant(20 * soon.0);
    let exceeded = usages_after(&mut world, &mut cost, late).exceeded();
    assert_eq!(exceeded, Some(Resource::VoteRequests));
}
