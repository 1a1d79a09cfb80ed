//! The story is the list of narrated events, latest first. It is the same however the cursor got to a moment.
//!
//! Each line says `what` happened and can say `why`. Equal trace hashes mean equal histories. Entry 1 is the first
//! leader's no-op, so the first write is entry 2.

use std::rc::Rc;

use playground_session::model::{Actor, MarkKind, Scene};
use playground_session::session::{Action, Notice, Replay, Session};
use playground_text::{Lang, Text, reasons, story};
use raft_sim::{Command, Config, Operation, Workload, kv};

use super::{SECOND_US, crash, play_until, play_until_leader, playing_session, write};
use crate::controls::Controls;

/// The state of a session at one time.
#[derive(Debug, PartialEq)]
struct Sample {
    now_us: u64,
    trace_hash: u64,
    scene: Rc<Scene>,
}

/// Plays eight periods in frames of `frame_us`, and samples the end of each. Between the periods, it writes a value,
/// crashes the leader, and writes again.
fn play_in_frames_of(frame_us: u64) -> Vec<Sample> {
    /// In real time. Every tested frame length divides it.
    const PERIOD_US: u64 = 1_200_000;
    let mut session = Session::new(5);
    session.update(Action::SetSlowdown { milli: 300 });
    session.update(Action::Play);
    let mut samples = Vec::new();
    for period in 0..8 {
        for _ in 0..PERIOD_US / frame_us {
            session.tick(frame_us);
        }
        samples.push(Sample {
            now_us: session.now_us(),
            trace_hash: session.trace_hash(),
            scene: session.scene(),
        });
        match (period, session.scene().leader) {
            (1 | 4, Some(_)) => session.update(Action::WriteNext),
            (2, Some(leader)) => crash(&mut session, leader),
            _ => {}
        }
    }
    samples
}

#[test]
fn history_is_independent_of_the_frame_rate() {
    let expected = play_in_frames_of(240_000);
    assert!(expected.last().unwrap().scene.story.len() > 20);
    assert_eq!(play_in_frames_of(16_000), expected);
    assert_eq!(play_in_frames_of(1_250), expected);
}

#[test]
fn playing_and_seeking_give_the_same_story() {
    let mut played = playing_session(13);
    play_until(&mut played, |scene| scene.leader.is_some());
    played.update(Action::WriteNext);
    (0..700).for_each(|_| played.tick(1_000));
    played.update(Action::Pause);

    // Repeat the recorded write at the same time in a second session, which only seeks.
    let mut jumped = Session::new(13);
    for (moment, command) in played.timeline().recording().commands.clone() {
        jumped.update(Action::SeekTo { us: moment.at.0 });
        let Command::Ask {
            operation: Operation::Write(kv::Write::Put { key, value }),
            ..
        } = command
        else {
            unreachable!()
        };
        write(&mut jumped, &key, &value);
    }
    jumped.update(Action::SeekTo { us: played.now_us() });
    assert_eq!(jumped.trace_hash(), played.trace_hash());
    assert_eq!(jumped.scene().story, played.scene().story);
    assert!(!jumped.scene().story.is_empty());
}

/// The path of a request (§5.3): the leader's log, the followers' logs, a majority, the commit, and its announcement.
#[test]
fn the_story_follows_one_write() {
    let mut session = playing_session(13);
    let leader = play_until_leader(&mut session);
    session.seek_to_us(SECOND_US);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US);
    let scene = session.scene();
    let mut lines: Vec<_> = scene.story.iter().filter(|line| line.at_us >= SECOND_US).collect();
    lines.reverse();

    // The client asks, and the leader appends.
    let entry = || "x=1".into();
    let appended = |server| story::appended(server, entry());
    assert_eq!(lines[0].what, story::client_asked_to_write(1, leader, "x=1"));
    assert_eq!(lines[0].why, Some(reasons::leader_takes_writes()));
    assert_eq!(lines[1].what, appended(leader));
    assert_eq!(lines[1].why, Some(reasons::client_wrote(2)));

    // Each follower applies the entry after appending it and after the leader has committed it.
    let mut followers: Vec<u64> = (1..=5).filter(|&server| server != leader).collect();
    let position = |what: Text| lines.iter().position(|line| line.what == what).unwrap();
    let committed = position(story::committed(leader, entry()));
    for &server in &followers {
        let applied = position(story::applied(server, entry()));
        assert!(position(appended(server)) < applied && committed < applied);
    }

    // The client gets its answer only after the commit.
    let answered = position(story::answered(leader, 1, story::written("x=1")));
    let received = position(story::client_received(1, leader, story::written("x=1")));
    assert!(committed < answered && answered < received);
    assert_eq!(lines.len(), 13, "no other event gets a line");

    // The majority is the leader and the followers that replied first, which appended the entry before the commit.
    followers.retain(|&server| position(appended(server)) < committed);
    let commit = lines[committed];
    let possible = possible_commit_reasons(leader, &followers);
    assert!(
        possible.iter().any(|why| commit.why.as_ref() == Some(why)),
        "{commit:?}"
    );
}

/// The reason for committing entry 2, for each majority that the leader forms with two of these followers.
fn possible_commit_reasons(leader: u64, followers: &[u64]) -> Vec<Text> {
    let mut possible = Vec::new();
    for (position, &first) in followers.iter().enumerate() {
        for &second in &followers[position + 1..] {
            let mut majority = [leader, first, second];
            majority.sort_unstable();
            let names = majority.into_iter().map(story::server).collect();
            possible.push(reasons::stored_on_majority(2, names, 3, 5));
        }
    }
    possible
}

#[test]
fn each_line_of_the_story_leads_to_its_moment() {
    let mut session = playing_session(13);
    play_until_leader(&mut session);
    session.update(Action::WriteNext);
    session.advance_us(20 * SECOND_US);
    let story = session.scene().story.clone();
    assert!(story.len() > 20);

    for line in story.iter() {
        session.update(Action::GoToEvent { event: line.event });
        assert_eq!(session.now_us(), line.at_us);
        assert!(session.scene().story.contains(line), "{line:?}");
        assert!(!session.is_playing());
    }

    // Going to an event that does not exist changes nothing.
    let before = session.trace_hash();
    for event in [0, u64::MAX] {
        session.update(Action::GoToEvent { event });
        assert_eq!(session.trace_hash(), before);
    }
}

/// A notice reports a notable event to the page. `notices` returns those that have not been fetched yet.
#[test]
fn notices_come_once_and_only_going_forward() {
    let mut session = playing_session(7);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let leader = scene.leader.unwrap();
    let elected = session.notices();
    let kinds = |notices: &[Notice]| notices.iter().map(|notice| notice.kind).collect::<Vec<_>>();
    assert_eq!(kinds(&elected), [MarkKind::Elected]);
    assert_eq!(
        elected[0].text.text(Lang::En),
        format!("S{leader} became the leader of term 1")
    );
    assert!(session.notices().is_empty());

    session.update(Action::WriteNext);
    play_until(&mut session, |scene| scene.logs.iter().all(|row| row.commit_index == 2));
    crash(&mut session, leader);
    session.update(Action::Restart { server: leader });
    let notices = session.notices();
    assert_eq!(
        kinds(&notices),
        [MarkKind::Committed, MarkKind::Crashed, MarkKind::Restarted]
    );
    assert!(notices.iter().all(|notice| notice.who == Actor::Server(leader)));

    // Rewinding reports nothing, but playing through the election reports it again.
    session.seek_to_us(elected_at - 20_000);
    assert!(session.notices().is_empty());

    session.tick(2_000);
    assert_eq!(kinds(&session.notices()), [MarkKind::Elected], "it happens again");
}

/// In a long, busy history, the beginning of the story is dropped and rebuilt on demand.
#[test]
fn a_dropped_story_is_rebuilt() {
    let config = Config {
        workload: Some(Workload::puts(20_000)),
        ..Config::default()
    };
    let mut session = Session::with_config(config.clone(), 7);
    let early = 5 * SECOND_US;
    session.seek_to_us(early);
    let early_story = session.scene().story.clone();
    assert_eq!(early_story.len(), 50);

    session.seek_to_us(30 * SECOND_US);
    let late_story = session.scene().story.clone();
    session.seek_to_us(early);
    assert_eq!(session.scene().story, early_story);

    session.seek_to_us(30 * SECOND_US);
    assert_eq!(session.scene().story, late_story);
    assert!(session.scene().marks.len() <= 500);
}

#[test]
fn rewinding_rebuilds_a_dropped_story() {
    const FIRST_WRITE_US: u64 = 19_900_000;
    let mut session = Session::new(7);
    session.seek_to_us(FIRST_WRITE_US);
    let early_story = session.scene().story.clone();
    assert!(early_story.len() > 5, "a leader was elected");

    // Enough writes to push the election out of the story.
    for nth in 0..600 {
        session.seek_to_us(FIRST_WRITE_US + nth * 40_000);
        session.update(Action::WriteNext);
    }
    session.seek_to_us(FIRST_WRITE_US - 1);
    assert_eq!(session.scene().story, early_story);
}

#[test]
fn a_quiet_cluster_keeps_its_old_story() {
    let mut session = Session::new(7);
    session.seek_to_us(3 * SECOND_US);
    let early_story = session.scene().story.clone();
    assert!(early_story.len() > 5, "a leader was elected");

    for minute in 1..=3 {
        session.seek_to_us(minute * 60 * SECOND_US);
        assert_eq!(session.scene().story, early_story);
    }
    session.seek_to_us(90 * SECOND_US);
    assert_eq!(session.scene().story, early_story);

    // A session that is opened from the encoded recording has the story too.
    let (mut other, replay) = Session::with_code(&session.code()).unwrap();
    assert_eq!(replay, Replay::Exact);
    assert_eq!(other.scene().story, early_story);
}
