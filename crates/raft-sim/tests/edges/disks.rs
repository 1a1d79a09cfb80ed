//! Disk writes that fail, and *torn* writes, which a crash interrupts halfway.

use raft_core::Random;
use raft_sim::{ClientId, Command, Config, EventKind, NodeId, Workload, World};

use super::watched::{SECOND, Watched, three_servers};

#[test]
fn a_server_stops_when_a_write_fails() {
    let mut watched = Watched::new(three_servers(), 1);
    let server = watched.follower();
    let before = watched.last_on_disk(server);

    watched.command(&Command::FailWrite { server });
    watched.wait(SECOND);
    assert!(
        watched.server(server).node().is_some(),
        "the server has not written anything yet"
    );

    watched.command(&Command::put(ClientId(1), "x", "1"));
    let failed = watched.await_event(|kind| matches!(kind, EventKind::WriteFailed { .. }));
    let crashed = watched
        .events
        .iter()
        .find(|event| event.cause == Some(failed.id))
        .unwrap();
    assert_eq!(crashed.server, Some(server));
    assert!(matches!(crashed.kind, EventKind::Crashed { .. }));
    assert_eq!(watched.last_on_disk(server), before);

    watched.command(&Command::Restart { server });
    watched.wait(SECOND);
    assert_eq!(watched.last_on_disk(server), before + 1, "the next write succeeds");
}

#[test]
fn a_torn_write_leaves_its_first_part() {
    let mut watched = Watched::new(three_servers(), 1);
    let leader = watched.leader();
    let server = watched.follower();
    let before = watched.last_on_disk(server);

    // The leader sends four entries at once to a follower that was away.
    watched.command(&Command::Cut {
        from: leader,
        to: server,
    });
    for client in 1..=4 {
        watched.command(&Command::put(ClientId(client), "x", "1"));
    }
    watched.wait(SECOND / 10);
    watched.command(&Command::Heal {
        from: leader,
        to: server,
    });
    let entries_written = |kind: &EventKind| match kind {
        EventKind::WriteIssued { entries, .. } => entries.map_or(0, |(first, last)| last.0 - first.0 + 1),
        _ => 0,
    };
    watched.await_event(|kind| entries_written(kind) == 4);

    // Half of the four entries reach the disk.
    watched.command(&Command::CrashWhileWriting { server });
    let crash = *watched.server(server).crash().unwrap();
    assert_eq!(crash.had.0, before + 4, "the last entry in memory");
    assert_eq!(crash.kept.0, before + 2, "the last entry that survives");
    assert_eq!(crash.on_disk.0, before + 2);

    watched.command(&Command::Restart { server });
    watched.wait(SECOND);
    assert_eq!(watched.last_on_disk(server), before + 4);
    assert_eq!(watched.world.properties().unwrap().violations().count(), 0);
}

/// Raft's guarantees hold, whichever part of a write survives a crash.
#[test]
fn disk_errors_break_no_property() {
    let mut failed = 0;
    let mut torn = 0;
    for seed in 1..=50 {
        let mut random = Random::new(seed);
        let config = Config {
            workload: Some(Workload {
                clients: 4,
                ..Workload::puts(20_000)
            }),
            snapshot_every: Some(20),
            ..Config::default()
        };
        let mut watched = Watched::new(config, seed);

        for _ in 0..40 {
            watched.wait(random.between(1, 200_000));
            let server = NodeId(random.between(1, 5));
            let is_writing = watched.server(server).disk().pending() > 0;
            let command = match random.between(0, 2) {
                0 => Command::FailWrite { server },
                _ if is_writing => Command::CrashWhileWriting { server },
                _ => Command::Restart { server },
            };
            torn += u64::from(matches!(command, Command::CrashWhileWriting { .. }));
            watched.command(&command);
        }
        for server in (1..=5).map(NodeId) {
            watched.command(&Command::Restart { server });
        }
        watched.wait(10 * SECOND);

        let events = watched.events.iter();
        failed += events
            .filter(|event| matches!(event.kind, EventKind::WriteFailed { .. }))
            .count();
        let violations: Vec<_> = watched.world.properties().unwrap().violations().collect();
        assert!(violations.is_empty(), "seed {seed}: {violations:?}");
    }
    assert!(failed > 50, "only {failed} writes failed");
    assert!(torn > 50, "only {torn} writes were torn");
}

#[test]
fn a_stall_can_end_between_two_writes_that_finish_together() {
    let mut config = three_servers();
    config.servers = 1;
    config.disk.write_us_min = config.disk.write_us_max;
    config.network.latency_us_min = config.network.latency_us_max;
    let mut world = World::new(config, 1);
    let server = NodeId(1);
    world.advance_to(world.now().after_us(SECOND), &mut ());
    world.command(&Command::StallDisk { server }, &mut ());
    for client in 1..=2 {
        world.command(&Command::put(ClientId(client), "x", "1"), &mut ());
    }

    for steps in 0..10 {
        let mut fork = world.clone();
        fork.command(&Command::UnstallDisk { server }, &mut ());
        fork.advance_to(fork.now().after_us(SECOND), &mut ());
        assert!(
            fork.clients().iter().all(|client| client.call().is_none()),
            "after {steps} steps"
        );
        world.step(&mut ());
    }
}
