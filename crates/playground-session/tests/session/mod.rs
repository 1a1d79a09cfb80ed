//! Tests a session from the outside: actions go in, and scenes come out. This file has the shared helpers.

mod actions;
mod branches;
mod cluster_menu;
mod elections;
mod link_end;
mod losses;
mod place;
mod playback;
mod scenes;
mod story;
mod story_coverage;
mod writes;

use std::rc::Rc;

use playground_session::model::{LogRow, Role, Scene};
use playground_session::session::{Action, SLOWDOWN_MILLI_MIN, Session};

use crate::limit::Limit;

const SECOND_US: u64 = 1_000_000;

/// A session that plays at top speed.
fn playing_session(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.update(Action::SetSlowdown {
        milli: SLOWDOWN_MILLI_MIN,
    });
    session.update(Action::Play);
    session
}

/// Plays frame by frame until `wanted` holds, for at most ten seconds of cluster time.
fn play_until(session: &mut Session, wanted: impl Fn(&Scene) -> bool) -> Rc<Scene> {
    let end_us = session.now_us() + 10 * SECOND_US;
    let mut limit = Limit::default();
    while !wanted(&session.scene()) {
        limit.count();
        assert!(session.now_us() < end_us, "not within ten seconds");

        session.tick(1_000);
    }
    session.scene()
}

fn newest_leader(scene: &Scene) -> Option<u64> {
    let leaders = scene.servers.iter().filter(|server| server.role == Role::Leader);
    leaders.max_by_key(|server| server.term).map(|server| server.id)
}

/// Plays until there is a leader, and returns its id.
fn play_until_leader(session: &mut Session) -> u64 {
    play_until(session, |scene| scene.leader.is_some()).leader.unwrap()
}

fn crash(session: &mut Session, server: u64) {
    session.update(Action::Crash { server });
}

fn write(session: &mut Session, key: &str, value: &str) {
    session.update(Action::Write {
        key: key.into(),
        value: value.into(),
    });
}

/// Issues the next write, and plays until it is in the leader's log.
fn write_next(session: &mut Session) -> Rc<Scene> {
    let entries = |scene: &Scene| newest_leader(scene).map(|leader| scene.logs[leader as usize - 1].entries.len());
    let before = entries(&session.scene());
    session.update(Action::WriteNext);
    let mut limit = Limit::default();
    while entries(&session.scene()) == before {
        limit.count();
        session.update(Action::StepForward);
    }
    session.update(Action::Play);
    session.scene()
}

fn applied_values(row: &LogRow) -> String {
    let pairs: Vec<String> = row.state.iter().map(|(key, value)| format!("{key}={value}")).collect();
    pairs.join(" ")
}

fn command_count(session: &Session) -> usize {
    session.timeline().recording().commands.len()
}
