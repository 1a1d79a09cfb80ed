//! Which key and which mode the read buttons use.

use playground_text::Lang;
use raft_core::ReadMode;
use raft_playground::model::cluster::Switch;
use raft_playground::session::{Action, Session};
use raft_sim::{Command, Operation};

use super::{SECOND_US, session_with_leader};
use crate::controls::Controls;

#[test]
fn reads_use_leases_and_the_workload_key() {
    let mut session = session_with_leader();
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.seek_to_us(2 * SECOND_US);

    // Clicks the read button, checks that the key has a value, and returns the read's mode.
    let read = |session: &mut Session| {
        session.update(Action::ReadNext);
        let commands = &session.timeline().recording().commands;
        let Some((
            _,
            Command::Ask {
                operation: Operation::Read { key, mode },
                ..
            },
        )) = commands.last()
        else {
            panic!("no read");
        };
        let leader = session.world().leader().unwrap();
        let state = session.world().server(leader).unwrap().state().unwrap();
        assert!(state.get(key).is_some(), "there is {key}");
        *mode
    };
    assert_eq!(read(&mut session), ReadMode::ReadIndex);

    session.update(Action::ToggleSwitch(Switch::CheckQuorum));
    session.update(Action::ToggleSwitch(Switch::LeaseReads));
    assert_eq!(read(&mut session), ReadMode::Lease);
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

    session.update(Action::ReadNext);
    let recording = session.timeline().recording();
    let Some((
        _,
        Command::Ask {
            to,
            operation: Operation::Read { key, .. },
            ..
        },
    )) = recording.commands.last()
    else {
        panic!("expected a read");
    };
    assert_eq!(&**key, "key");
    assert_eq!(*to, session.world().leader());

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
    let wait = |session: &mut Session| {
        session.advance_us(SECOND_US);
    };

    // Every server gets x, but one follower is isolated before y is written.
    session.update(Action::WriteNext);
    wait(&mut session);
    let server = session.scene().leader.unwrap() % 5 + 1;
    session.update(Action::Isolate { server });
    session.update(Action::WriteNext);
    wait(&mut session);

    // Reads from a server, and returns the key that was asked for.
    let read = |session: &mut Session, server| {
        let mode = ReadMode::Local;
        session.update(Action::ReadFrom { server, mode });
        match &session.timeline().recording().commands.last().unwrap().1 {
            Command::Ask { operation, .. } => operation.key().to_string(),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(read(&mut session, server), "x", "y is not there");
    assert_eq!(read(&mut session, server % 5 + 1), "y");
}
