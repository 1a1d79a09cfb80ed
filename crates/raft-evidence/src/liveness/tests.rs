//! Tests that the liveness checker accepts what Raft allows and reports what it forbids.
//!
//! The checker looks for a *group*: a majority of servers that run and reach each other. It then expects commits
//! (`expects_commits`). Once the group follows one leader (`leadership.is_led`), it also forbids election timeouts.
//! Tests assert these flags to show that the checker has not passed a run merely because it expected nothing.

use raft_core::{Change, Reason, Rule, Rules};
use raft_sim::{ClientId, Command, Config, EventId, EventKind};

use super::*;

const MS: u64 = 1_000;

/// Runs a cluster in which server 1 campaigns first, for twenty seconds or until the first outage. Each command comes
/// with its time in milliseconds.
fn check_cluster(config: Config, commands: &[(u64, Command)]) -> (Result<(), Outage>, LivenessChecker, World) {
    let mut world = World::new(config, 1);
    let mut checker = LivenessChecker::default();
    let first = Command::TimeOut { server: NodeId(1) };
    for (ms, command) in [(0, first)].iter().chain(commands) {
        let verdict = checker.advance(&mut world, Instant(ms * MS));
        if verdict.is_err() {
            return (verdict, checker, world);
        }
        world.command(command, &mut checker);
    }
    let verdict = checker.advance(&mut world, Instant(20_000 * MS));
    (verdict, checker, world)
}

fn cluster_of(servers: u64) -> Config {
    Config {
        servers,
        ..Config::default()
    }
}

/// Commands that keep `to` from hearing the `others`, from the start. It can still send to them.
fn cut_links_to(to: NodeId, others: &[u64]) -> Vec<(u64, Command)> {
    let cut = |&from: &u64| (0, Command::Cut { from: NodeId(from), to });
    others.iter().map(cut).collect()
}

#[test]
fn deaf_candidate_does_not_block_commits() {
    for others in [&[2, 3][..], &[2, 3, 4, 5]] {
        let config = cluster_of(others.len() as u64 + 1);
        let (verdict, checker, world) = check_cluster(config, &cut_links_to(NodeId(1), others));
        assert_eq!(verdict, Ok(()));
        assert!(checker.expects_commits());
        assert!(world.properties().unwrap().committed().last_index() > Index(0));
    }
}

/// Asserts that the commands cause no outage, and that server 1 remains the leader.
#[track_caller]
fn assert_leader_stays(config: Config, commands: &[(u64, Command)]) {
    let (verdict, checker, world) = check_cluster(config, commands);
    assert_eq!(verdict, Ok(()));
    assert!(checker.leadership.is_led);
    assert_eq!(world.leader(), Some(NodeId(1)));
}

#[test]
fn a_removed_server_does_not_disturb_the_others() {
    let change = Change::Remove(NodeId(3));
    assert_leader_stays(cluster_of(3), &[(1_000, Command::ChangeMembers { change })]);
}

#[test]
fn a_removed_majority_does_not_disturb_the_others() {
    let change = Change::Replace(Configuration::new([1, 2, 3].map(NodeId)));
    assert_leader_stays(cluster_of(9), &[(1_000, Command::ChangeMembers { change })]);
}

#[test]
fn a_server_removed_between_writes_does_not_disturb_the_others() {
    let write_at = |ms: u64| (ms, Command::put(ClientId(1), "x", ms.to_string()));
    let change = Change::Remove(NodeId(3));
    let removal = (1_000, Command::ChangeMembers { change });
    let commands = [write_at(990), removal, write_at(1_001), write_at(1_100)];
    assert_leader_stays(cluster_of(5), &commands);
}

/// After all timeouts have grown tenfold, the checker must still expect the leader to stay.
#[test]
fn changing_the_timeouts_does_not_excuse_a_new_election() {
    let mut world = World::new(cluster_of(3), 1);
    let mut checker = LivenessChecker::default();
    checker.advance(&mut world, Instant(2_000 * MS)).unwrap();

    let slow = crate::swarm::scale_timing(world.settings(), 10);
    world.command(&Command::SetSettings(slow.into()), &mut checker);
    checker.check(&world).unwrap();
    assert!(checker.leadership.is_led);
}

#[test]
fn transfer_during_membership_change_has_no_timeout() {
    let four = Configuration::new([1, 2, 3, 4].map(NodeId));
    // Server 2 or 3 is told to campaign before the other's answer commits the joint configuration.
    for after_ms in [0, 10, 20, 30, 40, 60] {
        for to in [NodeId(2), NodeId(3)] {
            let change = Change::Replace(four.clone());
            let commands = [
                (1_000, Command::ChangeMembers { change }),
                (1_000 + after_ms, Command::TransferLeadership { to }),
            ];
            let (verdict, checker, world) = check_cluster(cluster_of(3), &commands);
            assert_eq!(verdict, Ok(()), "to {to}, {after_ms} ms after the change");
            assert!(checker.leadership.is_led);
            assert_eq!(world.leader(), Some(to));
        }
    }
}

/// Server 3 hears nothing and keeps campaigning. Without `KeepTimerOnDeniedVote`, each of its vote requests restarts
/// the other servers' election timers.
#[test]
fn a_cluster_that_commits_nothing_is_reported() {
    let mut config = cluster_of(3);
    config.raft.rules = Rules::ALL.without(Rule::KeepTimerOnDeniedVote);
    // Server 3 misses the write, so no server votes for it.
    let mut commands = cut_links_to(NodeId(3), &[1, 2]);
    commands.push((1_000, Command::put(ClientId(1), "x", "1")));

    let (verdict, ..) = check_cluster(config, &commands);
    assert_eq!(verdict, Err(Outage::NothingCommitted));
}

#[test]
fn a_needless_timeout_is_reported() {
    let (verdict, mut checker, world) = check_cluster(cluster_of(3), &[]);
    assert_eq!(verdict, Ok(()));

    assert_eq!(pretend_timeout(&mut checker, &world), Err(Outage::NeedlessTimeout));
}

#[test]
fn a_server_that_knew_of_its_removal_may_not_time_out_when_added_again() {
    let change = Change::Remove(NodeId(2));
    let (verdict, mut checker, mut world) = check_cluster(cluster_of(3), &[(1_000, Command::ChangeMembers { change })]);
    assert_eq!(verdict, Ok(()));

    let change = Change::AddVoter(NodeId(2));
    world.command(&Command::ChangeMembers { change }, &mut checker);
    // Before and after the leader's first message arrives.
    for wait_ms in [1, 100] {
        let until = world.now().after_us(wait_ms * MS);
        checker.advance(&mut world, until).unwrap();
        assert_eq!(
            pretend_timeout(&mut checker.clone(), &world),
            Err(Outage::NeedlessTimeout)
        );
    }
}

#[test]
fn a_server_that_missed_its_removal_is_excused_only_until_the_leader_reaches_it() {
    let server = NodeId(2);
    let removal = Command::ChangeMembers {
        change: Change::Remove(server),
    };
    let (verdict, mut checker, mut world) =
        check_cluster(cluster_of(3), &[(900, Command::Crash { server }), (1_000, removal)]);
    assert_eq!(verdict, Ok(()));
    world.command(&Command::Restart { server }, &mut checker);
    assert!(!checker.is_being_added_again(server, &world));

    let change = Change::AddVoter(server);
    world.command(&Command::ChangeMembers { change }, &mut checker);
    let added = world.now();
    // A message takes 10 to 15 ms.
    for ms in (1..10).chain(16..200) {
        checker.advance(&mut world, added.after_us(ms * MS)).unwrap();
        assert_eq!(checker.is_being_added_again(server, &world), ms < 10, "{ms} ms");
    }
}

/// The checker's verdict if server 2 were to time out now.
fn pretend_timeout(checker: &mut LivenessChecker, world: &World) -> Result<(), Outage> {
    let term = world.server(NodeId(2)).unwrap().node().unwrap().current_term().next();
    checker.record(&Event {
        id: EventId(0),
        at: world.now(),
        step: world.steps(),
        cause: None,
        reason: None,
        missing_rule: None,
        server: Some(NodeId(2)),
        kind: EventKind::Because(Reason::ElectionTimedOut { term, waited_us: 0 }),
    });
    checker.check(world)
}

#[test]
fn a_group_has_a_majority_if_there_is_one() {
    let mut world = World::new(cluster_of(5), 1);
    let all = Configuration::new((1..=5).map(NodeId));
    // This leaves three sets that are connected in both directions: {1, 2, 3}, {2, 4} and {3, 5}.
    for (from, to) in [(1, 4), (1, 5), (2, 5), (4, 3), (5, 4)].map(|(from, to)| (NodeId(from), NodeId(to))) {
        world.command(&Command::Cut { from, to }, &mut ());
    }

    assert_eq!(find_group(&world, &all), BTreeSet::from([1, 2, 3].map(NodeId)));
    // A smaller group is preferred if the larger one has no majority.
    let two = Configuration::new([2, 4].map(NodeId));
    assert_eq!(find_group(&world, &two), BTreeSet::from([2, 4].map(NodeId)));
}
