//! What the scene shows of the user's writes: the client, the logs and the state machines.
//!
//! Each leader's first entry is a no-op, labelled "—". A server's position in the scene's lists is its id minus one.
//! The *story* is the page's list of events, newest first. `is_like` compares texts without their arguments.

use std::rc::Rc;

use playground_session::model::{Actor, LogRow, Scene, Story};
use playground_session::session::Action;
use playground_text::{Text, reasons, story};

use super::{SECOND_US, applied_values, crash, play_until, play_until_leader, playing_session, write, write_next};
use crate::controls::Controls;

fn entry_labels(row: &LogRow) -> String {
    let labels: Vec<Rc<str>> = row.entries.iter().map(|entry| entry.label).collect();
    labels.join(" ")
}

fn all_have_commit_index(scene: &Scene, index: u64) -> bool {
    scene.logs.iter().all(|row| row.commit_index == index)
}

fn story_line<'a>(scene: &'a Scene, what: &Text) -> Option<&'a Story> {
    scene.story.iter().find(|line| line.what == *what)
}

#[test]
fn a_write_reaches_every_log_and_every_map() {
    let mut session = playing_session(7);
    play_until_leader(&mut session);
    session.update(Action::WriteNext);
    play_until(&mut session, |scene| scene.clients[0].call.is_none());
    write(&mut session, "color", "blue");
    let scene = play_until(&mut session, |scene| all_have_commit_index(scene, 3));
    for row in scene.logs.iter() {
        assert_eq!(entry_labels(row), "— x=1 color=blue");
        assert_eq!(applied_values(row), "color=blue x=1");
        assert!(row.entries.iter().all(|entry| entry.committed && entry.durable));
    }

    // The leader knows that every follower has all three entries. It tracks no progress for itself.
    let leader = scene.leader.unwrap();
    assert!(scene.logs[leader as usize - 1].progress.is_none());
    for row in scene.logs.iter().filter(|row| row.server != leader) {
        let progress = row.progress.unwrap();
        assert_eq!(progress.next_index, 4);
        assert_eq!(progress.match_index, 3);
    }
}

#[test]
fn crash_losses_are_shown() {
    let mut session = playing_session(7);
    let leader = play_until_leader(&mut session);
    play_until(&mut session, |scene| all_have_commit_index(scene, 1));

    // Crash the leader while the write is in its log, but only the no-op is on its disk.
    let row = &write_next(&mut session).logs[leader as usize - 1];
    assert_eq!(row.durable_index, 1);
    assert!(!row.entries.get(1).unwrap().durable, "the write is not durable yet");
    crash(&mut session, leader);
    let scene = session.scene();
    let server = &scene.servers[leader as usize - 1];
    let row = &scene.logs[leader as usize - 1];

    // The server has lost the write and all of its volatile state.
    let log = server.log_after_crash.unwrap();
    assert_eq!(log.had, 2);
    assert_eq!(log.kept, 1);
    assert_eq!(server.timer, None);
    assert_eq!(server.leader, None);
    assert_eq!(server.commit_index, 0);
    assert!(row.crashed);
    assert_eq!(entry_labels(row), "—");
    assert_eq!(applied_values(row), "");

    // The story explains the loss.
    assert_eq!(scene.story[0].what, story::crashed(leader));
    assert_eq!(scene.story[0].why, Some(reasons::log_partly_kept(1, 2)));
}

#[test]
fn a_follower_redirects_a_write() {
    let mut session = playing_session(7);
    let scene = play_until(&mut session, |scene| {
        scene.servers.iter().all(|server| server.leader.is_some())
    });
    let leader = scene.leader.unwrap();
    let follower = leader % 5 + 1;
    session.update(Action::WriteTo {
        server: Some(follower),
        key: "x".into(),
        value: "1".into(),
    });
    let refused = story::rejected_write(follower, "x=1");
    let scene = play_until(&mut session, |scene| story_line(scene, &refused).is_some());
    let refusal = story_line(&scene, &refused).unwrap();
    assert_eq!(refusal.why, Some(reasons::not_leader(leader)));
}

/// A client does not need to know who the leader is, or whether there is one: it retries until it gets an answer.
#[test]
fn without_a_leader_a_client_asks_one_server_after_the_other() {
    let mut session = playing_session(7);
    assert_eq!(session.scene().leader, None);

    session.update(Action::WriteNext);
    let client = &session.scene().clients[0];
    let call = client.call.as_ref().unwrap();
    assert_eq!(client.id, 1);
    assert_eq!(&*call.label, "x=1");
    assert_eq!(call.tries, 1);
    let scene = play_until(&mut session, |scene| {
        scene.logs.iter().all(|row| applied_values(row) == "x=1")
    });
    assert_eq!(scene.clients[0].call, None);
    assert_eq!(scene.clients[0].queued, 0);
    let story_has = |what: &Text| scene.story.iter().any(|line| line.what.is_like(what));
    assert!(story_has(&story::client_waits(1)));
    assert!(story_has(&story::client_retried(1, 1)));
}

/// The reader, who is the page's user, does not share a client with the automatic workload.
#[test]
fn the_reader_has_a_separate_client() {
    // The reader's client gets the first id after those of the workload, which has more clients at higher rates.
    for (writes, reader) in [(10, 2), (100, 11), (1_000, 16)] {
        let mut session = playing_session(7);
        session.update(Action::SetWritesPerSecond { writes });
        session.seek_to_us(SECOND_US);
        session.update(Action::WriteNext);

        // The story reports the answer to the reader's write.
        let answer = story::client_received(reader, 1, story::written(""));
        let is_answer = |line: &Story| line.who == Actor::Client(reader) && line.what.is_like(&answer);
        play_until(&mut session, |scene| scene.story.iter().any(&is_answer));
        session.seek_to_us(2 * SECOND_US);
        let scene = session.scene();
        assert_eq!(scene.clients.len() as u64, reader);

        // The workload's writes get no lines in the story, but they fill the logs. The bounds are loose, because
        // the first election takes up part of the two seconds.
        assert!(scene.story.iter().all(|line| line.who != Actor::Client(1)));
        let entries = scene.logs[0].commit_index;
        assert!(
            (writes / 8..2 * writes).contains(&entries),
            "{entries} of {writes} a second"
        );
    }
}

#[test]
fn the_button_names_what_it_will_write() {
    let mut session = playing_session(7);
    play_until_leader(&mut session);
    let first_write_us = session.now_us();
    let mut named = Vec::new();
    for _ in 0..4 {
        let (key, value) = session.scene().next_write.clone();
        let scene = write_next(&mut session);
        let log = &scene.logs[scene.leader.unwrap() as usize - 1];
        let label = format!("{key}={value}");
        assert_eq!(*log.entries.last().unwrap().label, label);
        named.push(label);
        play_until(&mut session, |scene| scene.clients[0].call.is_none());
    }
    assert_eq!(named, ["x=1", "y=2", "z=3", "x=4"]);

    // Rewinding to before the first write starts the series again.
    session.seek_to_us(first_write_us - 1);
    assert_eq!(session.scene().next_write, ("x".into(), "1".into()));
}
