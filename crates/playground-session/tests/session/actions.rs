//! Which actions replace the cluster, which are recorded, and which are ignored.
//!
//! The *trace hash* is a fingerprint of the history up to the cursor, so equal hashes mean equal histories.

use playground_session::model::Selection;
use playground_session::session::{Action, SLOWDOWN_MILLI_MIN, Session};
use raft_core::NodeId;
use raft_sim::{Command, Config};

use super::{
    SECOND_US, applied_values, command_count, crash, newest_leader, play_until, play_until_leader, playing_session,
    write,
};
use crate::controls::Controls;

#[test]
fn changing_the_size_or_workload_resets_the_cluster() {
    let mut session = playing_session(7);
    play_until_leader(&mut session);
    session.update(Action::SetServers { servers: 9 });
    assert_eq!(session.scene().servers.len(), 9);
    assert_eq!(session.seed(), 7);

    session.update(Action::SetWritesPerSecond { writes: 500 });
    assert_eq!(session.scene().servers.len(), 9, "the size is kept");

    session.seek_to_us(SECOND_US);
    assert!(session.scene().messages.len() > 20, "the workload is running");

    // Going back to the defaults gives the same cluster as a new session.
    session.update(Action::SetWritesPerSecond { writes: 0 });
    session.update(Action::SetServers { servers: 5 });
    assert_eq!(session.trace_hash(), Session::new(7).trace_hash());
}

#[test]
fn an_invalid_size_or_workload_is_ignored() {
    let mut session = playing_session(7);
    session.seek_to_us(SECOND_US);
    let hash = session.trace_hash();
    for servers in [0, 10, u64::MAX] {
        session.update(Action::SetServers { servers });
    }
    session.update(Action::SetWritesPerSecond { writes: u64::MAX });
    assert_eq!(session.trace_hash(), hash, "invalid values are ignored");
}

/// Returns a session of five servers, and its leader. The cursor is one second in the past, where any recorded action
/// would start a branch.
fn rewound_session() -> (Session, u64) {
    let mut session = playing_session(7);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    session.advance_us(SECOND_US);
    session.seek_to_us(session.now_us() - SECOND_US);
    (session, scene.leader.unwrap())
}

#[test]
fn impossible_actions_are_ignored() {
    let (mut session, leader) = rewound_session();
    let hash = session.trace_hash();
    let end = session.end_us();

    // Each action names a server that does not exist, or restarts one that is running.
    for action in [
        Action::Crash { server: 0 },
        Action::Crash { server: 6 },
        Action::Crash { server: u64::MAX },
        Action::Restart { server: leader },
        Action::Restart { server: 6 },
        Action::Toggle { server: 6 },
        Action::Select(Selection::Server(6)),
        Action::WriteTo {
            server: Some(6),
            key: "x".into(),
            value: "1".into(),
        },
    ] {
        session.update(action.clone());
        assert_eq!(session.trace_hash(), hash, "{action:?}");
        assert_eq!(session.end_us(), end, "{action:?}");
        assert_eq!(session.scene().selected(), None);
    }
    assert_eq!(command_count(&session), 0);
    assert_eq!(session.timeline().branches().len(), 0);
}

#[test]
fn crashing_a_server_twice_records_only_the_first_crash() {
    let (mut session, leader) = rewound_session();
    crash(&mut session, leader);
    let hash = session.trace_hash();
    session.update(Action::Crash { server: leader });
    assert_eq!(session.trace_hash(), hash);
    assert_eq!(command_count(&session), 1);
}

#[test]
fn a_seek_goes_at_most_about_a_minute_beyond_the_history() {
    let (mut session, leader) = rewound_session();
    let end = session.end_us();
    crash(&mut session, leader);

    session.seek_to_us(u64::MAX);
    assert!(
        session.now_us() <= end + 61 * SECOND_US,
        "a seek far into the future is capped"
    );
}

#[test]
fn another_seed_is_another_cluster() {
    let mut session = playing_session(7);
    play_until_leader(&mut session);
    session.update(Action::Select(Selection::Server(3)));
    session.update(Action::Reset { seed: 8 });
    assert_eq!(session.seed(), 8);
    assert_eq!(session.trace_hash(), Session::new(8).trace_hash());
    assert!(session.is_playing(), "a reset keeps playing");
    assert_eq!(session.scene().slowdown_milli, SLOWDOWN_MILLI_MIN);
    assert_eq!(session.scene().selected(), None);
    assert!(session.notices().is_empty());
}

#[test]
fn clusters_of_every_size_work() {
    for servers in 1..=Config::SERVERS_MAX {
        let config = Config {
            servers,
            ..Config::default()
        };
        let mut session = Session::with_config(config, 7);
        session.seek_to_us(3 * SECOND_US);
        session.update(Action::WriteNext);
        session.seek_to_us(4 * SECOND_US);
        let scene = session.scene();
        assert_eq!(scene.servers.len() as u64, servers);
        assert!(
            scene.logs.iter().all(|row| applied_values(row) == "x=1"),
            "{servers} servers"
        );
        assert_eq!(scene.properties.len(), 9, "every guarantee is checked");
        assert!(scene.properties.iter().all(|property| property.violation.is_none()));
    }
}

/// In read-only mode, the page only allows actions that do not change the cluster.
#[test]
fn changes_cluster_is_true_exactly_for_recorded_actions() {
    let mut original = playing_session(7);
    let server = newest_leader(&play_until(&mut original, |scene| scene.leader.is_some())).unwrap();
    write(&mut original, "x", "1");
    let code = original.code();

    // Tries the action on a fresh copy of the session.
    let is_recorded = |action: &Action| {
        let (mut session, _) = Session::with_code(&code).unwrap();
        let (before, _) = session.recorded();
        session.update(action.clone());
        let (after, _) = session.recorded();
        after != before
    };

    // These actions start a new cluster.
    for action in [
        Action::Reset { seed: 8 },
        Action::SetServers { servers: 7 },
        Action::SetWritesPerSecond { writes: 10 },
        Action::SetSnapshotEvery { entries: 10 },
    ] {
        assert!(action.replaces_cluster() && action.changes_cluster(), "{action:?}");
        assert!(is_recorded(&action), "{action:?}");
    }

    // These actions add a command to the current cluster's history.
    for action in [
        Action::WriteNext,
        Action::ReadNext,
        Action::Toggle { server },
        Action::Isolate { server },
        Action::TakeFirstStep,
        Action::Do(Command::TimeOut { server: NodeId(server) }),
    ] {
        assert!(!action.replaces_cluster() && action.changes_cluster(), "{action:?}");
        assert!(is_recorded(&action), "{action:?}");
    }

    // These actions only move the cursor or change the view.
    for action in [
        Action::Play,
        Action::StepForward,
        Action::StepBack,
        Action::SeekTo { us: 9 * SECOND_US },
        Action::GoToEvent { event: 3 },
        Action::NextMessage { back: false },
        Action::NextStage,
        Action::Select(Selection::Server(server)),
        Action::Forward,
        Action::Backward,
        Action::CloseExample,
        Action::Faster,
    ] {
        assert!(!action.changes_cluster() && !is_recorded(&action), "{action:?}");
    }
}
