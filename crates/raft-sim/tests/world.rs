//! Tests of `World`, the simulated cluster: replication, crashes, message loss and the events that it emits.

use raft_core::{Body, Reason, Refusal, Role};
use raft_sim::{ClientId, Command, Config, Event, EventId, EventKind, Instant, Links, NodeId, Packet, Server, World};

use crate::limit::Limit;

const SECOND: u64 = 1_000_000;

fn write(value: &str) -> Command {
    Command::put(ClientId(1), "x", value)
}

/// A write by another client to a given server.
fn write_to(server: NodeId, client: u64, value: &str) -> Command {
    Command::put(ClientId(client), "x", value).to(server)
}

/// A world with a leader, after one second.
fn with_leader(seed: u64) -> (World, Vec<Event>) {
    let mut world = World::new(Config::default(), seed);
    let mut events = Vec::new();
    world.advance_to(Instant(SECOND), &mut events);
    (world, events)
}

/// How many state machines have this value for `x`.
fn servers_with(world: &World, value: &str) -> usize {
    let has_value = |server: &&Server| {
        server
            .state()
            .and_then(|state| state.get("x"))
            .is_some_and(|x| **x == *value)
    };
    world.servers().iter().filter(has_value).count()
}

#[test]
fn a_write_reaches_every_state_machine() {
    let (mut world, mut events) = with_leader(1);
    world.command(&write("1"), &mut events);
    world.advance_to(Instant(2 * SECOND), &mut events);
    assert_eq!(servers_with(&world, "1"), 5);
}

#[test]
fn a_minority_neither_elects_nor_commits() {
    let (mut world, mut events) = with_leader(2);
    let leader = world.leader().unwrap();
    let others = world.servers().iter().map(Server::id).filter(|&id| id != leader);
    for server in others.take(3).collect::<Vec<_>>() {
        world.command(&Command::Crash { server }, &mut events);
    }
    world.command(&write("1"), &mut events);
    world.advance_to(Instant(5 * SECOND), &mut events);
    assert_eq!(servers_with(&world, "1"), 0);
    assert_eq!(world.leader(), Some(leader), "it never sees a higher term");
}

#[test]
fn a_crash_loses_writes_that_are_not_durable() {
    let (mut world, mut events) = with_leader(3);
    let leader = world.leader().unwrap();
    let before = world.node_of(leader).unwrap().log().last_index();
    world.command(&write_to(leader, 1, "1"), &mut events);
    let mut limit = Limit::default();
    while world.node_of(leader).unwrap().log().last_index() == before {
        limit.count();
        assert!(world.step(&mut events));
    }
    let had = world.node_of(leader).unwrap().log().last_index();

    world.command(&Command::Crash { server: leader }, &mut events);
    let crashed = world.server(leader).unwrap();
    let crash = *crashed.crash().unwrap();
    assert_eq!(crash.had, had);
    assert_eq!(crash.kept.next(), had, "the write was still on its way to the disk");
    assert!(crashed.node().is_none());
    assert!(crashed.state().is_none());

    world.command(&Command::Restart { server: leader }, &mut events);
    let node = world.node_of(leader).unwrap();
    assert_eq!(node.log().last_index(), crash.kept);
    assert_eq!(node.commit_index().0, 0, "the commit index is volatile");
    assert!(matches!(node.role(), Role::Follower(_)));
}

#[test]
fn a_promise_waits_for_the_disk() {
    let mut world = World::new(Config::default(), 4);
    let mut events = Vec::new();
    let mut grants = 0;
    let mut limit = Limit::default();
    while world.now() < Instant(SECOND) {
        limit.count();
        world.step(&mut events);
        for in_flight in world.in_flight() {
            let Packet::Raft(message) = &in_flight.packet else {
                continue;
            };
            let Body::RequestVoteReply { granted: true } = message.body else {
                continue;
            };
            let voter = world.server(message.from).unwrap().disk().stable();
            assert_eq!(voter.hard_state.current_term, message.term);
            assert_eq!(voter.hard_state.voted_for, Some(message.to));
            grants += 1;
        }
    }
    assert!(grants > 0);
}

#[test]
fn a_network_that_loses_everything_delivers_nothing() {
    let mut config = Config::default();
    config.network.loss_ppm = Config::PPM_MAX;
    let mut world = World::new(config, 5);
    let mut events = Vec::new();
    world.advance_to(Instant(3 * SECOND), &mut events);

    let count = |is_wanted: fn(&EventKind) -> bool| events.iter().filter(|event| is_wanted(&event.kind)).count();
    assert_eq!(count(|kind| matches!(kind, EventKind::Delivered { .. })), 0);
    assert!(count(|kind| matches!(kind, EventKind::Lost { .. })) > 10);
    assert_eq!(world.leader(), None);

    world.command(&Command::SetLoss { on: Links::All, ppm: 0 }, &mut events);
    world.advance_to(Instant(6 * SECOND), &mut events);
    assert!(world.leader().is_some());
}

#[test]
fn a_single_server_elects_itself_and_commits() {
    let config = Config {
        servers: 1,
        ..Config::default()
    };
    let mut world = World::new(config, 6);
    world.advance_to(Instant(SECOND), &mut ());
    assert_eq!(world.leader(), Some(NodeId(1)));
    world.command(&write("1"), &mut ());
    world.advance_to(Instant(2 * SECOND), &mut ());
    assert_eq!(servers_with(&world, "1"), 1);
}

#[test]
fn a_cluster_that_is_down_stays_down() {
    let (mut world, mut events) = with_leader(7);
    for server in 1..=5 {
        let server = NodeId(server);
        world.command(&Command::Crash { server }, &mut events);
    }
    world.advance_to(Instant(60 * SECOND), &mut events);
    assert_eq!(world.next_step_at(), None);
    assert!(!world.step(&mut events));

    // The client retries every half second, which makes 20 requests in ten seconds.
    world.command(&write("1"), &mut events);
    world.advance_to(Instant(70 * SECOND), &mut events);
    let lost = |event: &&Event| matches!(event.kind, EventKind::RequestLost { .. });
    assert_eq!(events.iter().filter(lost).count(), 20);

    let no_leader = Refusal::NotLeader { leader: None };
    world.command(&Command::TransferLeadership { to: NodeId(1) }, &mut events);
    assert_eq!(events.last().unwrap().kind, EventKind::Refused { why: no_leader });
}

#[test]
fn an_observer_does_not_change_the_history() {
    let mut watched = World::new(Config::default(), 8);
    let mut unwatched = World::without_properties(Config::default(), 8);
    let mut events = Vec::new();
    watched.advance_to(Instant(5 * SECOND), &mut events);
    unwatched.advance_to(Instant(5 * SECOND), &mut ());
    assert_eq!(watched.trace_hash(), unwatched.trace_hash());
    assert_eq!(watched.events(), unwatched.events());
}

#[test]
fn the_seed_determines_the_history() {
    assert_ne!(with_leader(9).0.trace_hash(), with_leader(10).0.trace_hash());
    assert_eq!(with_leader(9).0.trace_hash(), with_leader(9).0.trace_hash());
}

#[test]
fn causes_precede_effects_and_end_outside() {
    let (mut world, mut events) = with_leader(11);
    world.command(&write("1"), &mut events);
    world.advance_to(Instant(2 * SECOND), &mut events);

    let first = events[0].id.0;
    let event_by_id = |id: EventId| {
        id.0.checked_sub(first)
            .map(|index| &events[usize::try_from(index).unwrap()])
    };
    for event in &events {
        assert!(event.cause.is_none_or(|cause| cause < event.id), "{event:?}");
    }

    // The causes of the commit lead back through replies, disk writes and requests to the client.
    let commit = events
        .iter()
        .rev()
        .find(|event| matches!(event.kind, EventKind::Because(Reason::MajorityMatched { .. })));
    let mut chain = vec![commit.unwrap()];
    while let Some(cause) = chain.last().unwrap().cause.and_then(event_by_id) {
        chain.push(cause);
    }

    let kinds: Vec<&EventKind> = chain.iter().map(|event| &event.kind).collect();
    assert!(
        matches!(
            kinds[..],
            [
                EventKind::Because(_),
                EventKind::Delivered { .. },
                EventKind::Sent { .. },
                EventKind::WriteDurable { .. },
                EventKind::WriteIssued { .. },
                EventKind::Delivered { .. },
                EventKind::Sent { .. },
                EventKind::RequestDelivered { .. },
                ..,
                EventKind::Asked { .. },
                EventKind::Called { .. },
                EventKind::Commanded(Command::Ask { .. }),
            ]
        ),
        "{kinds:#?}"
    );
}

#[test]
fn crash_undoes_a_truncation_that_is_not_durable() {
    let (mut world, mut events) = with_leader(12);
    let old_leader = world.leader().unwrap();
    let others: Vec<NodeId> = world
        .servers()
        .iter()
        .map(Server::id)
        .filter(|&id| id != old_leader)
        .collect();

    // The leader appends five entries that no other server receives.
    for &server in &others {
        world.command(&Command::Crash { server }, &mut events);
    }
    for client in 1..=5 {
        world.command(&write_to(old_leader, client, "1"), &mut events);
    }
    world.advance_to(Instant(2 * SECOND), &mut events);

    // The others elect a new leader without it.
    world.command(&Command::Crash { server: old_leader }, &mut events);
    for &server in &others {
        world.command(&Command::Restart { server }, &mut events);
    }
    world.advance_to(Instant(5 * SECOND), &mut events);
    world.command(&Command::Restart { server: old_leader }, &mut events);

    // The server removes its five entries when it hears from the new leader, and crashes at that moment.
    let is_truncation = |event: &Event| {
        let truncates = matches!(
            event.kind,
            EventKind::Because(Reason::EntriesAccepted { truncated: 5, .. })
        );
        truncates && event.server == Some(old_leader)
    };
    let mut limit = Limit::default();
    while !events.iter().any(is_truncation) {
        limit.count();
        assert!(world.step(&mut events));
    }
    world.command(&Command::Crash { server: old_leader }, &mut events);

    let crash = world.server(old_leader).unwrap().crash().unwrap();
    assert!(crash.kept <= crash.had, "{crash:?}");
    assert_eq!(crash.on_disk.0, crash.kept.0 + 5, "{crash:?}");
}

#[test]
fn a_refused_client_pauses_for_an_election_timeout_except_in_old_histories() {
    // `former_leaders_answer` is off in old links. There the pause is just over a quarter of the client's timeout.
    for (former_leaders_answer, pause_us) in [(true, 300_000), (false, 5 * SECOND + 1)] {
        let config = Config {
            client_timeout_us: 20 * SECOND,
            former_leaders_answer,
            ..Config::default()
        };
        let mut world = World::new(config, 1);
        let mut events = Vec::new();
        world.command(&write_to(NodeId(2), 1, "1"), &mut events);
        world.advance_to(Instant(6 * SECOND), &mut events);

        let first = |is_wanted: fn(&EventKind) -> bool| events.iter().find(|event| is_wanted(&event.kind)).unwrap().at;
        let refused = first(|kind| matches!(kind, EventKind::TurnedAway { .. }));
        let retried = first(|kind| matches!(kind, EventKind::ClientTimedOut { .. }));
        assert_eq!(retried.since_us(refused), pause_us);
    }
}
