//! What a reader can do, from the outside: actions in, scenes out.

use std::collections::BTreeSet;
use std::rc::Rc;

use playground_text::Lang;
use playground_text::{Text, reasons, story};
use raft_core::{ElectionStyle, NodeId, Settings};
use raft_playground::model::{
    Actor, LogRow, MarkKind, MessageKind, Role, Scene, Selection, Story, TimerKind, VoteState,
};
use raft_playground::session::{Action, Notice, Replay, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, Session};
use raft_sim::{Code, Command, Config, DiskConfig, NetworkConfig, Operation, Workload, kv};

use crate::limit::Limit;

const SECOND_US: u64 = 1_000_000;

/// A session that plays at top speed.
fn playing(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.update(Action::SetSlowdown {
        milli: SLOWDOWN_MILLI_MIN,
    });
    session.update(Action::Play);
    session
}

/// A session with other settings that plays in frames of a millisecond.
fn playing_with(raft: Settings, seed: u64) -> Session {
    let config = Config {
        raft,
        ..Config::default()
    };
    let mut session = Session::with_config(config, seed);
    session.update(Action::SetSlowdown { milli: 1_000 });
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

fn leader(scene: &Scene) -> Option<u64> {
    let leaders = scene.servers.iter().filter(|server| server.role == Role::Leader);
    leaders.max_by_key(|server| server.term).map(|server| server.id)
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
    let entries = |scene: &Scene| leader(scene).map(|leader| scene.logs[leader as usize - 1].entries.len());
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

fn labels(row: &LogRow) -> String {
    let labels: Vec<Rc<str>> = row.entries.iter().map(|entry| entry.label).collect();
    labels.join(" ")
}

fn state(row: &LogRow) -> String {
    let pairs: Vec<String> = row.state.iter().map(|(key, value)| format!("{key}={value}")).collect();
    pairs.join(" ")
}

/// The scene without the future beyond the cursor and without the user's actions.
fn picture(scene: &Scene) -> Scene {
    Scene {
        lanes: Rc::default(),
        marks: Rc::default(),
        span_us: 0,
        future_us: None,
        undo: None,
        first_steps: Default::default(),
        ..scene.clone()
    }
}

fn commands(session: &Session) -> usize {
    session.timeline().recording().commands.len()
}

#[test]
fn a_session_opens_just_before_the_first_election() {
    for seed in 0..50 {
        let mut session = Session::new(seed);
        let scene = session.scene();
        assert!(!scene.playing);
        assert!(
            scene
                .servers
                .iter()
                .all(|server| server.role == Role::Follower && server.term == 0)
        );
        assert!(scene.story.is_empty() && scene.messages.is_empty());
        // Two seconds of real time at the default speed.
        session.update(Action::Play);
        (0..120).for_each(|_| session.tick(16_667));
        let scene = session.scene();
        let first = scene.story.last().expect("something happens within two seconds");
        assert!(
            first.what == story::started_election(first.who.server().unwrap(), 1),
            "seed {seed}: {first:?}"
        );
    }
}

#[test]
fn a_leader_crashes_and_another_one_is_elected() {
    let mut session = playing(7);
    let first = leader(&play_until(&mut session, |scene| leader(scene).is_some())).unwrap();
    let term = session.scene().servers[first as usize - 1].term;
    session.update(Action::Toggle { server: first });
    let scene = session.scene();
    assert_eq!(scene.servers[first as usize - 1].role, Role::Crashed);
    assert_eq!((scene.leader, leader(&scene)), (None, None));

    let second = leader(&play_until(&mut session, |scene| leader(scene).is_some())).unwrap();
    assert_ne!(first, second);
    assert!(session.scene().servers[second as usize - 1].term > term);

    session.update(Action::Toggle { server: first });
    let scene = play_until(&mut session, |scene| {
        scene.servers[first as usize - 1].leader == Some(second)
    });
    assert_eq!(scene.servers[first as usize - 1].role, Role::Follower);
}

#[test]
fn a_write_reaches_every_log_and_every_map() {
    let mut session = playing(7);
    play_until(&mut session, |scene| scene.leader.is_some());
    session.update(Action::WriteNext);
    play_until(&mut session, |scene| scene.clients[0].call.is_none());
    write(&mut session, "color", "blue");
    let scene = play_until(&mut session, |scene| scene.logs.iter().all(|row| row.commit_index == 3));
    for row in scene.logs.iter() {
        assert_eq!(labels(row), "— x=1 color=blue");
        assert_eq!(state(row), "color=blue x=1");
        assert!(row.entries.iter().all(|entry| entry.committed && entry.durable));
    }
    let leader = scene.leader.unwrap();
    for row in scene.logs.iter() {
        let expected = (row.server != leader).then_some((4, 3));
        assert_eq!(
            row.progress.map(|progress| (progress.next_index, progress.match_index)),
            expected
        );
    }
}

#[test]
fn crash_losses_are_shown() {
    let mut session = playing(7);
    let leader = play_until(&mut session, |scene| scene.leader.is_some()).leader.unwrap();
    play_until(&mut session, |scene| scene.logs.iter().all(|row| row.commit_index == 1));
    let row = &write_next(&mut session).logs[leader as usize - 1];
    assert_eq!(
        (row.durable_index, row.entries.get(1).unwrap().durable),
        (1, false),
        "the write is not durable yet"
    );
    crash(&mut session, leader);
    let scene = session.scene();
    let server = &scene.servers[leader as usize - 1];
    let row = &scene.logs[leader as usize - 1];
    assert_eq!(server.log_after_crash.map(|log| (log.kept, log.had)), Some((1, 2)));
    assert_eq!((server.timer, server.leader, server.commit_index), (None, None, 0));
    assert!(row.crashed);
    assert_eq!((labels(row), state(row)), ("—".to_owned(), String::new()));
    assert_eq!(scene.story[0].what, story::crashed(leader));
    assert_eq!(scene.story[0].why, Some(reasons::log_partly_kept(1, 2)));
}

#[test]
fn rewinding_restores_the_scene() {
    let mut session = playing(11);
    let mut seen = Vec::new();
    for frame in 0..400 {
        session.tick(1_000);
        match frame {
            100 | 250 => session.update(Action::WriteNext),
            200 => {
                let leader = session.scene().leader.unwrap();
                crash(&mut session, leader);
            }
            _ => {}
        }
        seen.push((session.now_us(), session.trace_hash(), session.scene()));
    }
    session.update(Action::Pause);
    let paused = |scene: &Scene| Scene {
        playing: false,
        ..picture(scene)
    };
    // Back and forth, in an order that has nothing to do with time.
    for index in (0..seen.len()).map(|i| i * 149 % seen.len()) {
        let (us, hash, scene) = &seen[index];
        session.update(Action::SeekTo { us: *us });
        assert_eq!(session.now_us(), *us);
        assert_eq!(session.trace_hash(), *hash, "at {us}");
        assert_eq!(picture(&session.scene()), paused(scene), "at {us}");
    }
    assert_eq!(commands(&session), 3, "seeking is not recorded");
    assert!(session.timeline().branches().is_empty());
}

#[test]
fn stepping_goes_from_event_to_event_and_back() {
    let mut session = Session::new(3);
    session.update(Action::Play);
    session.update(Action::StepForward);
    assert!(!session.is_playing(), "stepping pauses playback");
    let mut seen = Vec::new();
    for _ in 0..200 {
        seen.push((session.trace_hash(), picture(&session.scene())));
        session.update(Action::StepForward);
    }
    for (hash, scene) in seen.into_iter().rev() {
        session.update(Action::StepBack);
        assert_eq!(session.trace_hash(), hash);
        assert_eq!(picture(&session.scene()), scene);
    }
}

#[test]
fn stepping_back_stops_at_time_zero() {
    let mut session = Session::new(3);
    session.update(Action::SeekTo { us: 0 });
    (0..3).for_each(|_| session.update(Action::StepBack));
    assert_eq!(session.now_us(), 0);
    assert!(session.scene().story.is_empty());
}

#[test]
fn history_is_independent_of_the_frame_rate() {
    let run = |frame_us: u64| {
        let mut session = Session::new(5);
        session.update(Action::SetSlowdown { milli: 300 });
        session.update(Action::Play);
        let mut hashes = Vec::new();
        for part in 0..8 {
            (0..1_200_000 / frame_us).for_each(|_| session.tick(frame_us));
            hashes.push((session.now_us(), session.trace_hash(), session.scene()));
            match (part, session.scene().leader) {
                (1 | 4, Some(_)) => session.update(Action::WriteNext),
                (2, Some(leader)) => crash(&mut session, leader),
                _ => {}
            }
        }
        hashes
    };
    let slow = run(240_000);
    assert!(slow.last().unwrap().2.story.len() > 20);
    assert_eq!(run(16_000), slow);
    assert_eq!(run(1_250), slow);
}

#[test]
fn a_late_frame_advances_time_by_a_bounded_amount() {
    let mut session = playing(5);
    let before = session.now_us();
    session.tick(3_600 * SECOND_US);
    assert_eq!(
        session.now_us() - before,
        2_500_000,
        "capped at a quarter of a second, at ten times real time"
    );
}

#[test]
fn fractions_of_a_microsecond_add_up_at_the_slowest_speed() {
    let mut session = Session::new(5);
    session.update(Action::SetSlowdown { milli: u64::MAX });
    session.update(Action::Play);
    let before = session.now_us();
    (0..1_000).for_each(|_| session.tick(1_500));
    assert_eq!(session.now_us() - before, 1_500);
}

#[test]
fn the_speed_has_its_stops_and_its_limits() {
    let mut session = Session::new(5);
    let mut speeds = vec![session.scene().slowdown_milli];
    for _ in 0..20 {
        session.update(Action::Slower);
        speeds.push(session.scene().slowdown_milli);
    }
    speeds.dedup();
    assert_eq!(speeds, [25_000, 50_000, 100_000, 250_000, 500_000, SLOWDOWN_MILLI_MAX]);
    session.update(Action::SetSlowdown { milli: 0 });
    assert_eq!(session.scene().slowdown_milli, SLOWDOWN_MILLI_MIN);
    session.update(Action::Faster);
    assert_eq!(session.scene().slowdown_milli, SLOWDOWN_MILLI_MIN);
    session.update(Action::SetSlowdown { milli: 30_000 });
    session.update(Action::Faster);
    assert_eq!(session.scene().slowdown_milli, 25_000);
}

#[test]
fn a_command_in_the_past_starts_a_branch() {
    let mut session = playing(9);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let first = scene.leader.unwrap();
    session.update(Action::SeekTo {
        us: elected_at + SECOND_US,
    });
    let old = (session.timeline().end(), session.trace_hash());
    let marks = session.scene().marks.len();

    session.update(Action::SeekTo { us: elected_at });
    crash(&mut session, first);
    // Commands come at round times.
    assert_eq!(session.end_us(), elected_at.next_multiple_of(100));
    let scene = play_until(&mut session, |scene| leader(scene).is_some());
    assert_ne!(leader(&scene), Some(first));
    assert!(scene.marks.len() > marks);
    let crashes = scene.story.iter().filter(|story| story.what == story::crashed(first));
    assert_eq!(crashes.count(), 1);

    let branches = session.timeline().branches();
    assert_eq!(branches.len(), 1);
    assert_eq!((branches[0].end, branches[0].recording.commands.len()), (old.0, 0));
    let mut again = raft_sim::Timeline::replay(branches[0].recording.clone());
    again.seek(branches[0].end);
    assert_eq!(again.world().trace_hash().0, old.1);
}

#[test]
fn branches_can_be_switched_back_and_forth() {
    let mut session = playing(9);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let first = scene.leader.unwrap();
    assert_eq!(scene.branches, 0);
    let calm = elected_at + SECOND_US;
    session.update(Action::SeekTo { us: calm });
    let old = (session.now_us(), session.trace_hash(), session.scene());

    session.update(Action::SeekTo { us: elected_at });
    crash(&mut session, first);
    play_until(&mut session, |scene| leader(scene).is_some());
    let new = (session.now_us(), session.trace_hash(), session.scene());
    assert_eq!(new.2.branches, 1);

    session.notices();
    for (us, hash, scene) in [&old, &new, &old] {
        session.update(Action::CycleBranches);
        assert_eq!((session.now_us(), session.trace_hash()), (*us, *hash));
        let shown = session.scene();
        assert_eq!((shown.branches, &shown.story), (1, &scene.story), "one for the other");
        assert_eq!((&shown.lanes, &shown.marks), (&scene.lanes, &scene.marks));
        assert!(session.notices().is_empty(), "switching emits no notices");
    }
    session.update(Action::StepBack);
    write(&mut session, "x", "1");
    assert_eq!(session.scene().branches, 1, "a step back leaves nothing behind");
    session.update(Action::Reset { seed: 9 });
    session.update(Action::CycleBranches);
    assert_eq!(session.trace_hash(), Session::new(9).trace_hash(), "nothing is kept");
}

#[test]
fn cycling_visits_every_branch() {
    let mut session = playing(9);
    let mut hashes = Vec::new();
    for value in ["1", "2", "3", "4"] {
        session.update(Action::SeekTo { us: SECOND_US / 2 });
        write(&mut session, "x", value);
        session.update(Action::SeekTo { us: SECOND_US });
        hashes.push(session.trace_hash());
    }
    let kept = session.scene().branches;
    let all: BTreeSet<_> = hashes.iter().copied().collect();
    assert_eq!((kept, all.len()), (3, 4));
    for hash in hashes.iter().chain(&hashes) {
        session.update(Action::CycleBranches);
        assert_eq!(session.trace_hash(), *hash);
        assert_eq!(session.scene().branches, kept, "one for the other");
    }
}

#[test]
fn changing_the_size_or_workload_resets_the_cluster() {
    let mut session = playing(7);
    play_until(&mut session, |scene| scene.leader.is_some());
    session.update(Action::SetServers { servers: 9 });
    assert_eq!((session.scene().servers.len(), session.seed()), (9, 7));
    session.update(Action::SetWritesPerSecond { writes: 500 });
    assert_eq!(session.scene().servers.len(), 9, "the size is kept");
    session.update(Action::SeekTo { us: SECOND_US });
    assert!(session.scene().messages.len() > 20, "the workload is running");
    session.update(Action::SetWritesPerSecond { writes: 0 });
    session.update(Action::SetServers { servers: 5 });
    assert_eq!(session.trace_hash(), Session::new(7).trace_hash());
    session.update(Action::SeekTo { us: SECOND_US });
    let hash = session.trace_hash();
    for servers in [0, 10, u64::MAX] {
        session.update(Action::SetServers { servers });
    }
    session.update(Action::SetWritesPerSecond { writes: u64::MAX });
    assert_eq!(session.trace_hash(), hash, "invalid values are ignored");
}

#[test]
fn playing_and_seeking_give_the_same_story() {
    let mut played = playing(13);
    play_until(&mut played, |scene| scene.leader.is_some());
    played.update(Action::WriteNext);
    (0..700).for_each(|_| played.tick(1_000));
    played.update(Action::Pause);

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
    let mut session = playing(13);
    let leader = play_until(&mut session, |scene| scene.leader.is_some()).leader.unwrap();
    session.update(Action::SeekTo { us: SECOND_US });
    session.update(Action::WriteNext);
    session.update(Action::SeekTo { us: 2 * SECOND_US });
    let scene = session.scene();
    let mut lines: Vec<_> = scene.story.iter().filter(|line| line.at_us >= SECOND_US).collect();
    lines.reverse();
    let entry = || "x=1".into();
    let appended = |server| story::appended(server, entry());
    assert_eq!(lines[0].what, story::client_asked_to_write(1, leader, "x=1"));
    assert_eq!(lines[0].why, Some(reasons::leader_takes_writes()));
    assert_eq!(lines[1].what, appended(leader));
    assert_eq!(lines[1].why, Some(reasons::client_wrote(2)));
    let mut followers: Vec<u64> = (1..=5).filter(|&server| server != leader).collect();
    let position = |what: Text| lines.iter().position(|line| line.what == what).unwrap();
    let committed = position(story::committed(leader, entry()));
    for &server in &followers {
        let applied = position(story::applied(server, entry()));
        assert!(position(appended(server)) < applied && committed < applied);
    }
    let answered = position(story::answered(leader, 1, story::written("x=1")));
    let known = position(story::client_received(1, leader, story::written("x=1")));
    assert!(committed < answered && answered < known);
    assert_eq!(lines.len(), 13, "no other event gets a line");

    // The majority is the leader and the followers that replied first, which appended the entry before the commit.
    followers.retain(|&server| position(appended(server)) < committed);
    let stored_on = |mut servers: [u64; 3]| {
        servers.sort_unstable();
        let servers = servers.into_iter().map(story::server).collect();
        Some(reasons::stored_on_majority(2, servers, 3, 5))
    };
    let pairs = followers.iter().flat_map(|&a| followers.iter().map(move |&b| (a, b)));
    let mut majorities = pairs.filter(|(a, b)| a < b).map(|(a, b)| stored_on([leader, a, b]));
    assert!(
        majorities.any(|why| why == lines[committed].why),
        "{:?}",
        lines[committed]
    );
}

#[test]
fn each_line_of_the_story_leads_to_its_moment() {
    let mut session = playing(13);
    play_until(&mut session, |scene| scene.leader.is_some());
    session.update(Action::WriteNext);
    session.update(Action::SeekTo {
        us: session.now_us() + 20 * SECOND_US,
    });
    let story = session.scene().story.clone();
    assert!(story.len() > 20);
    for line in story.iter() {
        session.update(Action::GoToEvent { event: line.event });
        assert_eq!(session.now_us(), line.at_us);
        assert!(session.scene().story.contains(line), "{line:?}");
        assert!(!session.is_playing());
    }
    let before = session.trace_hash();
    for event in [0, u64::MAX] {
        session.update(Action::GoToEvent { event });
        assert_eq!(session.trace_hash(), before);
    }
}

#[test]
fn impossible_actions_are_ignored() {
    let mut session = playing(7);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let leader = scene.leader.unwrap();
    session.update(Action::SeekTo {
        us: session.now_us() + SECOND_US,
    });
    session.update(Action::SeekTo {
        us: session.now_us() - SECOND_US,
    });
    let hash = session.trace_hash();
    let end = session.end_us();
    let write_to = |server| Action::WriteTo {
        server,
        key: "x".into(),
        value: "1".into(),
    };
    for action in [
        Action::Crash { server: 0 },
        Action::Crash { server: 6 },
        Action::Crash { server: u64::MAX },
        Action::Restart { server: leader },
        Action::Restart { server: 6 },
        Action::Toggle { server: 6 },
        Action::Select(Selection::Server(6)),
        write_to(6),
    ] {
        session.update(action.clone());
        assert_eq!((session.trace_hash(), session.end_us()), (hash, end), "{action:?}");
        assert_eq!(session.scene().selected(), None);
    }
    assert_eq!((commands(&session), session.timeline().branches().len()), (0, 0));

    crash(&mut session, leader);
    let hash = session.trace_hash();
    session.update(Action::Crash { server: leader });
    assert_eq!((session.trace_hash(), commands(&session)), (hash, 1));

    session.update(Action::SeekTo { us: u64::MAX });
    assert!(
        session.now_us() <= end + 61 * SECOND_US,
        "a seek far into the future is capped"
    );
}

#[test]
fn a_follower_redirects_a_write() {
    let mut session = playing(7);
    let scene = play_until(&mut session, |scene| {
        scene.servers.iter().all(|server| server.leader.is_some())
    });
    let leader = scene.leader.unwrap();
    let follower = leader % 5 + 1;
    session.update(Action::WriteTo {
        server: follower,
        key: "x".into(),
        value: "1".into(),
    });
    let refused = story::rejected_write(follower, "x=1");
    let scene = play_until(&mut session, |scene| {
        scene.story.iter().any(|line| line.what == refused)
    });
    let story = scene.story.iter().find(|line| line.what == refused).unwrap();
    assert_eq!(story.why, Some(reasons::not_leader(leader)));
}

/// A client does not need to know who the leader is, or whether there is one: it retries until it gets an answer.
#[test]
fn without_a_leader_a_client_asks_one_server_after_the_other() {
    let mut session = playing(7);
    assert_eq!(session.scene().leader, None);
    session.update(Action::WriteNext);
    let client = &session.scene().clients[0];
    let call = client.call.as_ref().unwrap();
    assert_eq!((client.id, &*call.label, call.tries), (1, "x=1", 1));
    let scene = play_until(&mut session, |scene| scene.logs.iter().all(|row| state(row) == "x=1"));
    assert_eq!((&scene.clients[0].call, scene.clients[0].queued), (&None, 0));
    let told = |what: &Text| scene.story.iter().any(|line| line.what.is_like(what));
    assert!(told(&story::client_waits(1)));
    assert!(told(&story::client_retried(1, 1)));
}

/// The reader's client is separate from the workload's clients.
#[test]
fn the_reader_has_a_separate_client() {
    for (writes, reader) in [(10, 2), (100, 11), (1_000, 16)] {
        let mut session = playing(7);
        session.update(Action::SetWritesPerSecond { writes });
        session.update(Action::SeekTo { us: SECOND_US });
        session.update(Action::WriteNext);
        let known = story::client_received(reader, 1, story::written(""));
        let knows = |line: &Story| line.who == Actor::Client(reader) && line.what.is_like(&known);
        play_until(&mut session, |scene| scene.story.iter().any(&knows));
        session.update(Action::SeekTo { us: 2 * SECOND_US });
        let scene = session.scene();
        assert_eq!(scene.clients.len() as u64, reader);
        // The workload's writes get no lines in the story, but they fill the logs.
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
    let mut session = playing(7);
    play_until(&mut session, |scene| scene.leader.is_some());
    let opened = session.now_us();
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
    session.update(Action::SeekTo { us: opened - 1 });
    assert_eq!(session.scene().next_write, ("x".into(), "1".into()));
}

#[test]
fn a_scene_is_the_same_until_something_changes() {
    let mut session = Session::new(7);
    session.update(Action::Play);
    let scene = session.scene();
    assert!(Rc::ptr_eq(&scene, &session.scene()));
    let before = session.now_us();
    session.tick(1_000);
    assert_eq!(session.now_us(), before + 40, "time has passed");
    assert!(Rc::ptr_eq(&scene, &session.scene()), "nothing has happened");
    for action in [
        Action::Play,
        Action::Crash { server: 9 },
        Action::Select(Selection::Nothing),
    ] {
        session.update(action);
        assert!(Rc::ptr_eq(&scene, &session.scene()));
    }
}

#[test]
fn scenes_share_unchanged_parts() {
    let mut session = playing(7);
    play_until(&mut session, |scene| scene.leader.is_some());
    session.update(Action::WriteNext);
    let is_over = |scene: &Scene| scene.clients[0].call.is_none();
    let is_everywhere = |scene: &Scene| scene.logs.iter().all(|row| row.commit_index == 2);
    let before = play_until(&mut session, |scene| is_over(scene) && is_everywhere(scene));
    session.update(Action::Select(Selection::Server(2)));
    let selected = session.scene();
    assert!(!Rc::ptr_eq(&before, &selected));
    assert!(Rc::ptr_eq(&before.servers, &selected.servers));
    assert!(Rc::ptr_eq(&before.logs, &selected.logs));
    assert!(Rc::ptr_eq(&before.story, &selected.story));
    assert!(Rc::ptr_eq(&before.lanes, &selected.lanes));
    assert!(Rc::ptr_eq(&before.properties, &selected.properties));

    // Heartbeats change timers and messages, not the logs.
    session.update(Action::SeekTo {
        us: session.now_us() + 80_000,
    });
    let later = session.scene();
    assert_ne!(before.servers, later.servers);
    assert!(Rc::ptr_eq(&before.logs, &later.logs));
    assert!(Rc::ptr_eq(&before.story, &later.story));

    // One more entry in one log leaves the other rows alone.
    let written = write_next(&mut session);
    let leader = written.leader.unwrap() as usize - 1;
    for index in 0..5 {
        let same = later.logs[index].entries == written.logs[index].entries;
        assert_eq!(same, index != leader);
        assert!(Rc::ptr_eq(&later.logs[index].state, &written.logs[index].state));
    }
}

#[test]
fn a_candidates_votes_are_on_their_way_then_granted() {
    let mut session = playing(7);
    let is_candidate = |scene: &Scene| scene.servers.iter().any(|server| server.role == Role::Candidate);
    let scene = play_until(&mut session, is_candidate);
    let candidate = scene
        .servers
        .iter()
        .find(|server| server.role == Role::Candidate)
        .unwrap();
    assert_eq!((candidate.votes.len(), candidate.majority), (5, 3));
    assert!(
        candidate.votes.iter().all(|vote| vote.state == VoteState::Pending),
        "the candidate's own vote is still being written"
    );
    assert_eq!(candidate.voted_for, Some(candidate.id));
    let id = candidate.id;
    let granted = |scene: &Scene| {
        let votes = scene.servers[id as usize - 1].votes.iter();
        votes.filter(|vote| vote.state == VoteState::Granted).count()
    };
    let scene = play_until(&mut session, |scene| granted(scene) == 1);
    let votes = &scene.servers[id as usize - 1].votes;
    let own = votes.iter().find(|vote| vote.state == VoteState::Granted).unwrap();
    assert_eq!(own.from, id);
    play_until(&mut session, |scene| leader(scene) == Some(id));
    assert!(session.scene().servers[id as usize - 1].votes.is_empty());
}

#[test]
fn a_crashed_servers_vote_is_shown_as_missing() {
    let mut session = playing(7);
    for server in 1..=4 {
        crash(&mut session, server);
    }
    let candidate = |scene: &Scene| scene.servers[4].clone();
    let scene = play_until(&mut session, |scene| {
        candidate(scene)
            .votes
            .iter()
            .any(|vote| vote.state == VoteState::Missing)
    });
    assert_eq!(candidate(&scene).role, Role::Candidate);
    play_until(&mut session, |scene| {
        let states: Vec<VoteState> = candidate(scene).votes.iter().map(|vote| vote.state).collect();
        states
            == [
                VoteState::Missing,
                VoteState::Missing,
                VoteState::Missing,
                VoteState::Missing,
                VoteState::Granted,
            ]
    });
}

#[test]
fn notices_come_once_and_only_going_forward() {
    let mut session = playing(7);
    let scene = play_until(&mut session, |scene| scene.leader.is_some());
    let elected_at = session.now_us();
    let first = scene.leader.unwrap();
    let elected = session.notices();
    let kinds = |notices: &[Notice]| notices.iter().map(|notice| notice.kind).collect::<Vec<_>>();
    assert_eq!(kinds(&elected), [MarkKind::Elected]);
    assert_eq!(
        elected[0].text.text(Lang::En),
        format!("S{first} became the leader of term 1")
    );
    assert!(session.notices().is_empty());

    session.update(Action::WriteNext);
    play_until(&mut session, |scene| scene.logs.iter().all(|row| row.commit_index == 2));
    crash(&mut session, first);
    session.update(Action::Restart { server: first });
    let notices = session.notices();
    assert_eq!(
        kinds(&notices),
        [MarkKind::Committed, MarkKind::Crashed, MarkKind::Restarted]
    );
    assert!(notices.iter().all(|notice| notice.who == Actor::Server(first)));

    session.update(Action::SeekTo {
        us: elected_at - 20_000,
    });
    assert!(session.notices().is_empty());
    session.tick(2_000);
    assert_eq!(kinds(&session.notices()), [MarkKind::Elected], "it happens again");
}

#[test]
fn the_slider_keeps_its_length_when_a_branch_begins() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 8 * SECOND_US });
    session.update(Action::SeekTo { us: SECOND_US });
    crash(&mut session, 1);
    let scene = session.scene();
    assert_eq!((scene.branches, scene.span_us), (1, 10 * SECOND_US));
}

#[test]
fn the_slider_grows_in_round_steps() {
    let mut session = Session::new(7);
    let mut spans = vec![session.scene().span_us];
    for seconds in 1..130 {
        session.update(Action::SeekTo {
            us: seconds * SECOND_US,
        });
        assert!(session.scene().span_us > session.end_us());
        spans.push(session.scene().span_us);
    }
    spans.dedup();
    let seconds: Vec<u64> = spans.iter().map(|span| span / SECOND_US).collect();
    assert_eq!(seconds, [1, 2, 5, 10, 20, 50, 100, 200]);
    session.update(Action::SeekTo { us: 0 });
    assert_eq!(
        session.scene().span_us,
        200 * SECOND_US,
        "the slider does not shrink after a rewind"
    );
}

#[test]
fn lanes_show_each_servers_past() {
    let mut session = playing(7);
    let first = play_until(&mut session, |scene| scene.leader.is_some()).leader.unwrap();
    crash(&mut session, first);
    play_until(&mut session, |scene| scene.leader.is_some());
    session.update(Action::Restart { server: first });
    session.update(Action::SeekTo {
        us: session.now_us() + SECOND_US,
    });
    let scene = session.scene();
    let roles = |server: u64| -> Vec<(Role, u64)> {
        let stretches = scene.lanes[server as usize - 1].stretches.iter();
        stretches.map(|stretch| (stretch.role, stretch.term)).collect()
    };
    let expected = [
        (Role::Follower, 0),
        (Role::Candidate, 1),
        (Role::Leader, 1),
        (Role::Crashed, 1),
        (Role::Follower, 1),
        (Role::Follower, 2),
    ];
    assert_eq!(roles(first), expected);
    assert_eq!(roles(scene.leader.unwrap()).last(), Some(&(Role::Leader, 2)));
    for lane in scene.lanes.iter() {
        assert!(lane.stretches.is_sorted_by_key(|stretch| stretch.from_us));
        let last = lane.stretches.last().unwrap();
        let server = &scene.servers[lane.server as usize - 1];
        assert_eq!((last.role, last.term), (server.role, server.term));
    }
    let kinds: Vec<MarkKind> = scene.marks.iter().map(|mark| mark.kind).collect();
    assert_eq!(
        kinds,
        [
            MarkKind::Elected,
            MarkKind::Crashed,
            MarkKind::Elected,
            MarkKind::Restarted
        ]
    );
}

#[test]
fn another_seed_is_another_cluster() {
    let mut session = playing(7);
    play_until(&mut session, |scene| scene.leader.is_some());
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
        session.update(Action::SeekTo { us: 3 * SECOND_US });
        session.update(Action::WriteNext);
        session.update(Action::SeekTo { us: 4 * SECOND_US });
        let scene = session.scene();
        assert_eq!(scene.servers.len() as u64, servers);
        assert!(scene.logs.iter().all(|row| state(row) == "x=1"), "{servers} servers");
        assert!(scene.properties.len() == 9 && scene.properties.iter().all(|property| property.violation.is_none()));
    }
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
    session.update(Action::SeekTo { us: early });
    let then = session.scene().story.clone();
    assert_eq!(then.len(), 50);
    session.update(Action::SeekTo { us: 30 * SECOND_US });
    let late = session.scene().story.clone();
    session.update(Action::SeekTo { us: early });
    assert_eq!(session.scene().story, then);
    session.update(Action::SeekTo { us: 30 * SECOND_US });
    assert_eq!(session.scene().story, late);
    assert!(session.scene().marks.len() <= 500);
}

/// A server asks whether it could win, and campaigns only if a majority says yes (dissertation, §9.6).
#[test]
fn pre_vote_is_shown_and_explained() {
    let raft = Settings {
        pre_vote: true,
        ..Settings::default()
    };
    let mut session = playing_with(raft, 7);
    let asking = |scene: &Scene| {
        scene
            .servers
            .iter()
            .find(|server| server.role == Role::PreCandidate)
            .cloned()
    };
    let scene = play_until(&mut session, |scene| asking(scene).is_some());
    let server = asking(&scene).unwrap();
    assert_eq!((server.term, server.voted_for), (0, None), "nothing is promised yet");
    let kinds: Vec<MessageKind> = scene.messages.iter().map(|message| message.kind).collect();
    assert_eq!(kinds, [MessageKind::PreVoteRequest; 4]);
    for mark in server.votes.iter() {
        let is_own = mark.from == server.id;
        let expected = if is_own { VoteState::Granted } else { VoteState::Pending };
        assert_eq!(mark.state, expected);
    }

    let scene = play_until(&mut session, |scene| leader(scene).is_some());
    let server = server.id;
    let term = 1;
    assert_eq!(leader(&scene), Some(server));
    let line = |what: Text| scene.story.iter().find(|line| line.what == what).unwrap();
    line(story::started_pre_vote(server, term));
    let would_win = reasons::majority_would_vote(3, 5);
    assert_eq!(line(story::started_election(server, term)).why, Some(would_win));
}

/// The lecture's election: the term increases first, then a random delay runs out.
#[test]
fn two_stage_elections_are_shown_and_explained() {
    let raft = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let mut session = playing_with(raft, 7);
    let waits = |scene: &Scene| {
        let mut timers = scene.servers.iter().map(|server| server.timer.map(|timer| timer.kind));
        timers.all(|kind| kind == Some(TimerKind::ElectionDelay))
    };
    let scene = play_until(&mut session, waits);
    assert!(
        scene
            .servers
            .iter()
            .all(|server| (server.role, server.term) == (Role::Follower, 1))
    );

    let scene = play_until(&mut session, |scene| leader(scene).is_some());
    let server = leader(&scene).unwrap();
    let term = 1;
    let is_wait = |line: &&Story| {
        let mut delays = 150..=300;
        let wait = |delay_ms| story::waits_to_campaign(line.who.server().unwrap(), 1, delay_ms);
        delays.any(|delay_ms| wait(delay_ms) == line.what)
    };
    assert_eq!(scene.story.iter().filter(is_wait).count(), 5);
    let stood = story::started_election(server, term);
    let stood = scene.story.iter().find(|line| line.what == stood).unwrap();
    assert_eq!(stood.why, Some(reasons::wait_ended()));
}

/// The names of all lines and reasons in the stories of sixty clusters with all kinds of losses and crashes. Stops
/// early once every expected name has appeared.
fn story_texts_under_faults(raft: Settings, awaited: &[&str]) -> BTreeSet<String> {
    let config = Config {
        raft,
        network: NetworkConfig {
            latency_us_min: 5_000,
            latency_us_max: 60_000,
            loss_ppm: 60_000,
            duplication_ppm: 0,
            reordering_ppm: 0,
        },
        disk: DiskConfig {
            write_us_min: 1_000,
            write_us_max: 60_000,
        },
        workload: Some(Workload::puts(60_000)),
        ..Config::default()
    };
    let mut told: BTreeSet<String> = BTreeSet::new();
    for seed in 0..90 {
        if !awaited.is_empty() && awaited.iter().all(|name| told.contains(*name)) {
            break;
        }
        let mut session = Session::with_config(config.clone(), seed);
        let mut random = raft_core::Random::new(seed);
        for step in 1..150 {
            session.update(Action::SeekTo {
                us: session.now_us() + random.between(20_000, 300_000),
            });
            let server = match session.scene().leader {
                Some(leader) if random.between(0, 2) == 0 => leader,
                _ => random.between(1, 5),
            };
            match step % 4 {
                0 => session.update(Action::WriteTo {
                    server,
                    key: "w".into(),
                    value: step.to_string().into(),
                }),
                _ => session.update(Action::Toggle { server }),
            }
            for line in session.scene().story.iter() {
                told.insert(line.what.name().to_owned());
                // Some lines have no reason.
                told.extend(line.why.iter().map(|why| format!("because {}", why.name())));
            }
        }
        assert!(
            session
                .scene()
                .properties
                .iter()
                .all(|property| property.violation.is_none()),
            "seed {seed}"
        );
    }
    told
}

/// Every event has a text in both languages, and nothing panics.
#[test]
fn the_story_covers_every_notable_event() {
    // One entry per message, so entries from an earlier term arrive before the leader's own.
    let settings = Settings {
        batch_bytes_max: 1,
        ..Settings::default()
    };
    let told = story_texts_under_faults(settings, &[]);
    let expected = [
        "appended",
        "answered",
        "applied",
        "requested_votes_again",
        "client_asked_to_write",
        "client_received",
        "client_retried",
        "client_redirected",
        "client_waits",
        "client_queued_write",
        "committed",
        "crashed",
        "elected",
        "lost_election",
        "held_commit",
        "lost_answer",
        "lost_message",
        "lost_request",
        "moved_to_term",
        "postponed_election",
        "because disk_is_busy",
        "rejected_entries",
        "denied_vote",
        "rejected_write",
        "replaced",
        "replaced_these",
        "restarted",
        "stepped_down",
        "ended_candidacy",
        "started_election",
        "granted_vote",
        "went_back",
        "because voted_for_another",
        "because candidate_in_lower_term",
        "because client_wrote",
        "because client_repeated",
        "because request_repeated",
        "because never_committed",
        "because log_kept",
        "because log_lost",
        "because log_partly_kept",
        "because log_was_empty",
        "because deletion_lost",
        "because both",
        "because committed_and_applied",
        "because server_down",
        "because follower_differs",
        "because from_first_entry",
        "because higher_term",
        "because leader_committed",
        "because another_won",
        "because leader_in_lower_term",
        "because leader_takes_writes",
        "because log_behind",
        "because stored_on_majority",
        "because majority_voted",
        "because leader_named",
        "because network_loses",
        "because new_leader",
        "because no_reply",
        "because not_leader",
        "because not_leader_either",
        "because of_earlier_term",
        "because one_request_at_a_time",
        "because only_leaders_answer",
        "because previous_differs",
        "because previous_matches",
        "because previous_missing",
        "because log_empty",
        "because client_will_retry",
        "because restarted",
        "because election_timed_out",
        "because no_leader_named",
        "because voted_for_itself",
        "because vote_restarts_timer",
        "because late_heartbeat",
        "restarted_timer",
        "outcome_unknown",
    ];
    let missing: Vec<&str> = expected.into_iter().filter(|name| !told.contains(*name)).collect();
    assert!(missing.is_empty(), "missing from the story: {missing:?}");
    let unexpected: Vec<&String> = told.iter().filter(|name| !expected.contains(&name.as_str())).collect();
    assert!(unexpected.is_empty(), "unexpected in the story: {unexpected:?}");
}

#[test]
fn the_story_covers_the_options() {
    let options = Settings {
        pre_vote: true,
        check_quorum: true,
        ..Settings::default()
    };
    let two_stages = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let expected_of_options = [
        "started_pre_vote",
        "grants_pre_vote",
        "denies_pre_vote",
        "resigned",
        "ignored_message",
        "because checks_before_election",
        "because majority_would_vote",
        "because no_leader_heard",
        "because has_leader",
        "because heard_leader",
        "because quorum_lost",
    ];
    let expected_of_two_stages = [
        "waits_to_campaign",
        "started_election_without_own_vote",
        "stepped_down",
        "ended_candidacy",
        "because heartbeat_timed_out",
        "because wait_ended",
        "because wait_ended_after_vote",
    ];
    for (settings, expected) in [
        (options, &expected_of_options[..]),
        (two_stages, &expected_of_two_stages),
    ] {
        let told = story_texts_under_faults(settings, expected);
        let missing: Vec<&&str> = expected.iter().filter(|name| !told.contains(**name)).collect();
        assert!(missing.is_empty(), "missing from the story: {missing:?}");
    }
}

#[test]
fn rewinding_rebuilds_a_dropped_story() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 19_900_000 });
    let then = session.scene().story.clone();
    assert!(then.len() > 5, "a leader was elected");
    for value in 0..600 {
        session.update(Action::SeekTo {
            us: 19_900_000 + value * 40_000,
        });
        session.update(Action::WriteNext);
    }
    session.update(Action::SeekTo { us: 19_899_999 });
    assert_eq!(session.scene().story, then);
}

#[test]
fn a_quiet_cluster_keeps_its_old_story() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 3 * SECOND_US });
    let then = session.scene().story.clone();
    assert!(then.len() > 5, "a leader was elected");
    for minute in 1..=3 {
        session.update(Action::SeekTo {
            us: minute * 60 * SECOND_US,
        });
        assert_eq!(session.scene().story, then);
    }
    session.update(Action::SeekTo { us: 90 * SECOND_US });
    assert_eq!(session.scene().story, then);
    let (mut other, replay) = Session::with_code(&session.code()).unwrap();
    assert_eq!((replay, &other.scene().story), (Replay::Exact, &then));
}

#[test]
fn a_code_with_too_many_steps_stops_at_its_time() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 3 * SECOND_US });
    let mut code = Code::decode(&session.code()).unwrap();
    code.moment.step = u64::MAX >> 1;
    let (other, replay) = Session::with_code(&code.encode()).unwrap();
    assert_eq!((replay, other.now_us()), (Replay::Exact, 3 * SECOND_US));
}

/// In read-only mode, the page only allows actions that do not change the cluster.
#[test]
fn changes_cluster_is_true_exactly_for_recorded_actions() {
    let mut led = playing(7);
    let server = leader(&play_until(&mut led, |scene| scene.leader.is_some())).unwrap();
    write(&mut led, "x", "1");
    let code = led.code();
    let is_recorded = |action: &Action| {
        let (mut session, _) = Session::with_code(&code).unwrap();
        let (before, _) = session.recorded();
        session.update(action.clone());
        session.recorded().0 != before
    };
    for action in [
        Action::Reset { seed: 8 },
        Action::SetServers { servers: 7 },
        Action::SetWritesPerSecond { writes: 10 },
        Action::SetSnapshotEvery { entries: 10 },
    ] {
        assert!(action.replaces_cluster() && action.changes_cluster(), "{action:?}");
        assert!(is_recorded(&action), "{action:?}");
    }
    for action in [
        Action::WriteNext,
        Action::ReadNext,
        Action::Toggle { server },
        Action::Isolate { server },
        Action::TakeFirstStep(1),
        Action::Do(Command::TimeOut { server: NodeId(server) }),
    ] {
        assert!(!action.replaces_cluster() && action.changes_cluster(), "{action:?}");
        assert!(is_recorded(&action), "{action:?}");
    }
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
