//! Which key and which mode the read buttons use. The user chooses no key, so the session picks one that has a
//! value. `ReadNext` is the main read button, and `ReadFrom` is the one in a server's menu.

use playground_session::model::cluster::Switch;
use playground_session::session::{Action, Session};
use playground_text::Lang;
use raft_core::{NodeId, ReadMode};
use raft_sim::{Command, Operation};

use super::{SECOND_US, session_with_leader};
use crate::controls::Controls;

/// The request that a read button has issued.
struct Read {
    to: Option<NodeId>,
    key: String,
    mode: ReadMode,
}

#[track_caller]
fn click(session: &mut Session, button: Action) -> Read {
    session.update(button);
    let (_, command) = session.timeline().recording().commands.last().unwrap();
    match command {
        Command::Ask {
            to,
            operation: Operation::Read { key, mode },
            ..
        } => Read {
            to: *to,
            key: key.to_string(),
            mode: *mode,
        },
        other => panic!("expected a read: {other:?}"),
    }
}

#[track_caller]
fn assert_leader_has_value(session: &Session, key: &str) {
    let leader = session.world().leader().unwrap();
    let state = session.world().server(leader).unwrap().state().unwrap();
    assert!(state.get(key).is_some(), "{key} has no value");
}

/// The next of the five servers around the ring.
fn next_server(server: u64) -> u64 {
    server % 5 + 1
}

#[test]
fn reads_use_leases_and_the_workload_key() {
    let mut session = session_with_leader();
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.seek_to_us(2 * SECOND_US);

    // Only the automatic writes have set any keys. Leases are off by default.
    let read = click(&mut session, Action::ReadNext);
    assert_leader_has_value(&session, &read.key);
    assert_eq!(read.mode, ReadMode::ReadIndex);

    // Lease reads require CheckQuorum.
    session.update(Action::ToggleSwitch(Switch::CheckQuorum));
    session.update(Action::ToggleSwitch(Switch::LeaseReads));
    let read = click(&mut session, Action::ReadNext);
    assert_leader_has_value(&session, &read.key);
    assert_eq!(read.mode, ReadMode::Lease);
}

#[test]
fn a_read_uses_the_last_written_key() {
    let mut session = session_with_leader();
    assert_eq!(&*session.scene().next_read, "x");

    session.update(Action::Write {
        key: "key".into(),
        value: "7".into(),
    });
    session.seek_to_us(2 * SECOND_US);
    assert_eq!(&*session.scene().next_read, "key");

    let read = click(&mut session, Action::ReadNext);
    assert_eq!(read.key, "key");
    assert_eq!(read.to, session.world().leader());

    // The story, the page's list of events, names the key too.
    session.seek_to_us(3 * SECOND_US);
    let lines: Vec<_> = session
        .scene()
        .story
        .iter()
        .map(|line| line.what.text(Lang::En))
        .collect();
    assert!(lines.iter().any(|line| line.contains("key")), "{lines:?}");
}

#[test]
fn read_from_a_server_asks_for_a_key_with_a_value_there() {
    let mut session = session_with_leader();

    // Every server gets x, but one follower is isolated before y is written.
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    let isolated = next_server(session.scene().leader.unwrap());
    session.update(Action::Isolate { server: isolated });
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);

    let connected = next_server(isolated);
    for (server, key) in [(isolated, "x"), (connected, "y")] {
        let mode = ReadMode::Local;
        let read = click(&mut session, Action::ReadFrom { server, mode });
        assert_eq!(read.key, key, "S{server}");
    }
}
