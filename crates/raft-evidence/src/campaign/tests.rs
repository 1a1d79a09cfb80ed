//! Tests of *campaigns*: simulations of a random cluster under random faults, all determined by a seed.
//!
//! Several tests pin seeds that reach a rare but legal situation, which the checkers must not report. The text beside
//! each seed describes that situation. `Swarm::draw` chooses the cluster and its kinds of faults, so a change to its
//! random draws changes what these seeds reach.

use std::collections::BTreeSet;

use raft_sim::{Config, PropertyKind, Timeline};

use super::*;

/// Prepares a seed's campaign without *surprises*, the extra faults that `run` injects right after a server's step.
fn campaign_without_surprises(seed: u64) -> Campaign {
    let mut random = Random::new(seed);
    let swarm = Swarm::draw(&mut random);
    Campaign::new(swarm, random, seed)
}

/// Passing means little if nothing happens, so the campaigns must also commit many entries and reach every situation
/// that a `Sometimes` property describes.
#[test]
fn campaigns_pass_with_full_coverage() {
    let fault_phase_us = 10_000 * MS;
    let mut seen = BTreeSet::new();
    let mut committed = 0;
    for seed in 0..400 {
        let summary = run_for(seed, fault_phase_us).unwrap_or_else(|failure| panic!("{failure:?}"));
        committed += summary.committed;
        seen.extend(summary.seen);
    }

    let sometimes = Property::ALL.iter().copied();
    let sometimes = sometimes.filter(|property| property.kind() == PropertyKind::Sometimes);
    assert_eq!(seen, sometimes.collect(), "every coverage property has been seen");
    assert!(
        committed > 10_000,
        "the faults left hardly anything to check: {committed}"
    );
}

/// These seeds were found without surprises, which would change their histories.
#[test]
fn rare_cases_pass() {
    let check = |seed| run_campaign(campaign_without_surprises(seed), seed);

    check(31407962).expect("a removed server is no member, even if a member that is behind still names it");
    check(31411327).expect("such a server starts anew when it is added again");
    check(31410262).expect("progress counts anew when the members change");
    check(50133).expect("a tiny `uncommitted_bytes_max` causes no series of snapshots");
    check(55492).expect("a deposed leader may send entries that its follower has");
    check(630008872).expect("a removed server with a higher term gets no endless chunks");
    check(630018430).expect("logs that differ in many terms need many probes");
    check(740003309).expect("a backlog with one entry per round trip is an overload");
    check(740018561).expect("a removed server that is added again may depose the leader");
    check(850078104).expect("each leader begins with a full window");
    check(850091622).expect("a removed server is told although another change follows at once");
    check(1530000581).expect("duplicated replies make the leader repeat a window");
    check(1610019764).expect("a new leader first replicates a long backlog, one entry per round trip");
    check(1610029330).expect("the leader compacts just before its final message to a removed server");
}

/// Raft itself has weak spots around membership changes. They must not count as bugs in this implementation.
#[test]
fn limits_of_raft_are_not_reported() {
    run(1280061741).expect("a server that was once the only voter keeps its disk");
    run(1280062822).expect("a former member that is added again passes on a removed server's term");
    run(2320090687).expect("a successor may campaign in a term that a removed server has started too");
    run(88310366).expect("a member that has the removal, but not its commit, adopts the removed server's term");
    run(111710684).expect("a server that missed its removal times out just after it is added again");
}

/// These seeds reach their situations only if a deposed leader leaves its pending writes unanswered.
#[test]
fn rare_cases_pass_with_silent_former_leaders() {
    for (seed, case) in [
        (7000003, "a server that joins twice needs snapshots each time"),
        (
            7002833,
            "a member that lacks a removal passes on the removed server's term",
        ),
    ] {
        let mut random = Random::new(seed);
        let mut swarm = Swarm::draw(&mut random);
        swarm.config.former_leaders_answer = false;
        let mut campaign = Campaign::new(swarm, random, seed);
        campaign.inject_faults().expect(case);
        campaign.run_with_standing_faults().expect(case);
    }
}

#[test]
fn a_recording_replays_the_campaign() {
    let mut campaign = campaign_without_surprises(4);
    campaign.inject_faults().unwrap();

    let mut timeline = Timeline::replay(campaign.recording.clone());
    timeline.seek(campaign.world.moment());
    assert_eq!(timeline.world().trace_hash(), campaign.world.trace_hash());
}

#[test]
fn a_cluster_without_a_leader_is_reported() {
    let mut random = Random::new(5);
    let mut swarm = Swarm::draw(&mut random);
    swarm.faults.clear();
    swarm.fault_phase_us = 0;
    swarm.config = Config {
        servers: 3,
        ..Config::default()
    };
    // If only a newer log can win, no server wins when all logs are equal.
    swarm.config.raft.rules = raft_core::Rules::ALL.without(raft_core::Rule::EqualLogsMayWin);

    let failure = run_for_property(swarm, random, 5, Property::LeaderEmerges).unwrap_err();
    let Finding::Violated(violation) = failure.problem else {
        panic!("{failure:?}");
    };
    assert_eq!(violation.property, Property::LeaderEmerges);
}
