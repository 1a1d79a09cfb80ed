//! Runs short campaigns, and the seeds that are known to reach rare situations. Each seed's message names its
//! situation.

use std::collections::BTreeSet;

use raft_sim::{Config, PropertyKind, Timeline};

use super::*;

#[test]
fn campaigns_pass_with_full_coverage() {
    let mut seen = BTreeSet::new();
    let mut committed = 0;
    for seed in 0..400 {
        match run_for(seed, 10_000 * MS) {
            Ok(summary) => {
                committed += summary.committed;
                seen.extend(summary.seen);
            }
            Err(failure) => panic!("{failure:?}"),
        }
    }

    let sometimes = Property::ALL.iter().copied();
    let sometimes = sometimes.filter(|property| property.kind() == PropertyKind::Sometimes);
    assert_eq!(seen, sometimes.collect(), "every coverage property has been seen");
    assert!(
        committed > 10_000,
        "the faults left hardly anything to check: {committed}"
    );
}

#[test]
fn rare_cases_pass() {
    // These seeds were found without surprises.
    let run = |seed| {
        let mut random = Random::new(seed);
        run_campaign(Campaign::new(Swarm::draw(&mut random), random, seed), seed)
    };
    run(31407962).expect("a removed server is no member, even if a member that is behind still names it");
    run(31411327).expect("such a server starts anew when it is added again");
    run(31410262).expect("progress counts anew when the members change");
    run(50133).expect("a tiny `uncommitted_bytes_max` causes no series of snapshots");
    run(55492).expect("a deposed leader may send entries that its follower has");
    run(630008872).expect("a removed server with a higher term gets no endless chunks");
    run(630018430).expect("logs that differ in many terms need many probes");
    run(740003309).expect("a backlog with one entry per round trip is an overload");
    run(740018561).expect("a removed server that is added again may depose the leader");
    run(850078104).expect("each leader begins with a full window");
    run(850091622).expect("a removed server is told although another change follows at once");
    run(1530000581).expect("duplicated replies make the leader repeat a window");
    run(1610019764).expect("a new leader first replicates a long backlog, one entry per round trip");
    run(1610029330).expect("the leader compacts just before its final message to a removed server");
}

#[test]
fn limits_of_raft_are_not_reported() {
    run(1280061741).expect("a server that was once the only voter keeps its disk");
    run(1280062822).expect("a former member that is added again passes on a removed server's term");
    run(2320090687).expect("a successor may campaign in a term that a removed server has started too");
}

/// These seeds reach their situations only if a deposed leader leaves its pending writes unanswered.
#[test]
fn what_raft_allows_is_not_reported() {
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
    let mut random = Random::new(4);
    let swarm = Swarm::draw(&mut random);
    let mut campaign = Campaign::new(swarm, random, 4);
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
