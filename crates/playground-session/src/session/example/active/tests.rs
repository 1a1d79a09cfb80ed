//! Tests of an open example. `reached` is the number of stops that have been passed, and `has_left` says that the
//! captions no longer guide the user.

use playground_model::example::OpenExample;
use playground_model::library::Library;
use playground_model::network::Preset;
use playground_model::{Action, Role};
use playground_text::Lang;
use playground_view::library;
use raft_sim::Command;

use super::*;
use crate::session::Session;

const FRAME_US: u64 = 16_667;
/// More frames than playback ever needs to reach the next stop.
const FRAMES_MAX: u64 = 2_000;

fn open(library: &Library, id: &str, stop: usize) -> Session {
    let mut session = Session::new(1);
    let example = library.find(id).unwrap();
    session.update(Action::OpenExample { example, stop });
    session
}

/// Ticks frames until playback pauses.
fn play_until_paused(session: &mut Session) {
    for _ in 0..FRAMES_MAX {
        session.tick(FRAME_US);
        if !session.is_playing() {
            return;
        }
    }
    panic!("playback never pauses: {:?}", example_on_screen(session).reached)
}

fn tick_frames(session: &mut Session, count: u64) {
    for _ in 0..count {
        session.tick(FRAME_US);
    }
}

fn example_on_screen(session: &mut Session) -> OpenExample {
    session.scene().example.clone().unwrap()
}

#[test]
fn opening_an_example_is_undoable_only_if_it_replaces_a_history() {
    let library = library(Lang::En);
    let mut session = open(&library, "split-vote", 1);
    assert_eq!(session.scene().undo, None);
    let example = library.find("partition").unwrap();
    session.update(Action::OpenExample { example, stop: 1 });
    assert!(session.scene().undo.is_some());
}

#[test]
fn a_command_between_captions_keeps_time_running() {
    let library = library(Lang::En);
    let mut session = open(&library, "split-vote", 0);
    session.update(Action::Crash { server: 3 });
    tick_frames(&mut session, FRAMES_MAX);
    assert!(session.is_playing());
}

#[test]
#[ignore = "slow"]
fn time_runs_from_caption_to_caption_and_stops_there() {
    let library = library(Lang::En);
    for example in library.chapters.iter().flat_map(|chapter| &chapter.examples) {
        let id = &*example.id;
        let mut session = open(&library, id, 0);
        for (index, stop) in example.stops.iter().enumerate() {
            if session.is_playing() {
                play_until_paused(&mut session);
            }
            assert_eq!(session.timeline().moment(), stop.moment(), "{id}, stop {index}");
            let shown = example_on_screen(&mut session);
            assert_eq!(shown.reached, index + 1, "{id}, stop {index}");
            assert!(!shown.has_left, "{id}, stop {index}");
            session.update(Action::NextStop);
        }

        // Opening the last stop directly, as a link does, gives the same history as playing up to it.
        let last = example.stops.len() - 1;
        let linked = open(&library, id, last);
        assert_eq!(linked.timeline().moment(), example.stops[last].moment());
        let hash = linked.trace_hash();
        session.update(Action::GoToStop(last));
        assert_eq!(session.trace_hash(), hash, "{id}");
    }
}

/// If one of an example's questions led the user here, some stops show its answer above the caption. The link includes
/// the question at exactly those stops. Links count stops and questions from 1.
#[test]
fn a_link_names_the_question_whenever_its_answer_comes_first() {
    let mut session = open(&library(Lang::En), "two-data-centers", 0);
    session.update(Action::ShowAnswer(1));
    for (stop, answer, parameters) in [
        (0, Some(1), "&step=1&question=2"),
        (1, None, "&step=2"),
        (3, Some(1), "&step=4&question=2"),
    ] {
        session.update(Action::GoToStop(stop));
        let shown = example_on_screen(&mut session);
        assert_eq!(shown.answer, answer);
        assert_eq!(*shown.address, format!("two-data-centers{parameters}"));
    }

    // A question that does not exist has no answer to show.
    session.update(Action::ShowAnswer(99));
    assert_eq!(example_on_screen(&mut session).answer, None);
}

#[test]
fn no_answer_is_printed_above_a_quiz() {
    for library in [Lang::En, Lang::Zh].map(library) {
        for example in library.chapters.iter().flat_map(|chapter| &chapter.examples) {
            if example.questions.is_empty() {
                continue;
            }
            // A search result opens the way to the first stop, and a link can name any stop.
            for (index, stop) in example.stops.iter().enumerate() {
                let mut session = open(&library, &example.id, index);
                for question in 0..example.questions.len() {
                    session.update(Action::ShowAnswer(question));
                    let shown = example_on_screen(&mut session);
                    assert_eq!(shown.answer, Some(question), "{}", shown.address);
                    assert_eq!(shown.is_answer_folded(), stop.is_question, "{}", shown.address);
                }
            }
        }
    }
}

#[test]
fn a_user_who_leaves_an_example_can_return() {
    let library = library(Lang::En);
    let mut session = open(&library, "partition", 1);
    let hash = session.trace_hash();

    // A command leaves the example.
    session.update(Action::Crash { server: 3 });
    assert!(example_on_screen(&mut session).has_left);
    session.update(Action::Play);
    tick_frames(&mut session, 60);
    assert!(session.is_playing(), "captions must not pause the user's own history");

    // Going to a stop restores the example's history.
    session.update(Action::GoToStop(1));
    assert_eq!(session.trace_hash(), hash);
    assert!(!example_on_screen(&mut session).has_left);

    // The user can also leave without a command. The example stays on screen until it is closed.
    session.update(Action::LeaveExample);
    assert!(session.is_playing());
    assert!(example_on_screen(&mut session).has_left);
    session.update(Action::CloseExample);
    assert_eq!(session.scene().example, None);
}

/// A rule has two examples: `majority` with the rule off, and `with-majority` with it on. Each leads to the other, and
/// the same example follows both.
#[test]
fn a_rule_has_a_link_for_each_of_its_histories() {
    let library = library(Lang::En);
    let without = library.find("majority").unwrap();
    let with = library.find("with-majority").unwrap();
    assert_eq!(without.with_rule, Some(with.clone()));
    assert_eq!(library.without_rule(&with), Some(without.clone()));
    assert_eq!(library.after(&with.id), library.after(&without.id));
}

/// Running a script already simulates its history. A session that is handed this *prepared* history must show the same
/// as one that replays the example.
#[test]
#[ignore = "slow"]
fn a_long_history_is_not_replayed_again() {
    let text = "\
title: t
workload: 4 clients every 10 ms, 4 keys
at 0 ms: time out S1
at 20 s
    say: One.
at 30 s
    say: Two.";
    let script = playground_view::ScenarioRun::new(text).unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    let played = script
        .finish(Lang::En)
        .unwrap_or_else(|error| panic!("{}", error.text(Lang::En)));
    let example = Rc::new(played.example);
    let open_with = |timeline, stop| {
        let mut session = Session::new(1);
        session.take_history(timeline);
        let example = example.clone();
        session.update(Action::OpenExample { example, stop });
        session
    };

    // A prepared history already reaches the last caption. A replayed one has not reached the first yet.
    let mut prepared = open_with(played.timeline.clone(), 0);
    let mut replayed = open_with(None, 0);
    assert!(prepared.end_us() >= 30_000_000);
    assert!(replayed.end_us() < 20_000_000);

    // Both show the same at the first caption.
    for session in [&mut prepared, &mut replayed] {
        assert_eq!(session.now_us(), 20_000_000 - LEAD_IN_US_MAX);
        play_until_paused(session);
    }
    assert_eq!(prepared.trace_hash(), replayed.trace_hash());
    assert_eq!(prepared.scene().story, replayed.scene().story);

    // They also agree when they are opened at the second caption.
    assert_eq!(
        open_with(played.timeline, 1).trace_hash(),
        open_with(None, 1).trace_hash()
    );
}

#[test]
fn scrubbing_the_timeline_changes_the_caption() {
    let library = library(Lang::En);
    let mut session = open(&library, "partition", 3);
    let stops = example_on_screen(&mut session).example.stops.clone();
    session.update(Action::SeekTo { us: stops[1].us + 1 });
    assert_eq!(example_on_screen(&mut session).reached, 2);
    session.update(Action::SeekTo { us: 0 });
    assert_eq!(example_on_screen(&mut session).reached, 0);
}

/// What the tour's caption at a step asks for.
fn tour_actions(session: &mut Session, step: usize) -> Vec<Action> {
    let scene = session.scene();
    let followers = scene.servers.iter().filter(|server| server.role == Role::Follower);
    let crash = |server| Action::Crash { server };
    match step {
        1 | 2 => Vec::new(),
        3 => vec![Action::WriteNext],
        4 => vec![crash(scene.leader.unwrap())],
        5 => vec![Action::Restart {
            server: scene.situation.down[0],
        }],
        6 => vec![Action::Partition(Preset::LeaderInMinority), Action::WriteNext],
        7 => vec![Action::WriteNext, Action::Do(Command::HealAll)],
        _ => {
            let crashes = followers.take(3).map(|server| crash(server.id));
            crashes.chain([Action::WriteNext]).collect()
        }
    }
}

/// Does what the captions ask for, and presses Write `writes` more times at `early_step`, before playing on.
fn take_tour(library: &Library, early_step: usize, writes: usize) {
    let mut session = open(library, "tour", 0);
    play_until_paused(&mut session);
    let stops = example_on_screen(&mut session).example.stops.len();
    loop {
        let step = example_on_screen(&mut session).reached;
        if step == stops {
            return;
        }
        let case = format!("step {step}, after {writes} writes at step {early_step}");
        if step == 7 {
            let scene = session.scene();
            let leaders = scene.servers.iter().filter(|server| server.role == Role::Leader);
            let old = leaders.map(|server| server.id).find(|&id| Some(id) != scene.leader);
            let mut calls = scene.clients.iter().filter_map(|client| client.call.as_ref());
            assert!(calls.any(|call| Some(call.asked) == old), "no client waits: {case}");
        }

        let from_us = session.now_us();
        let extra = vec![Action::WriteNext; if step == early_step { writes } else { 0 }];
        for action in [tour_actions(&mut session, step), extra].concat() {
            session.update(action);
        }
        session.update(Action::Play);
        while example_on_screen(&mut session).reached == step {
            assert!(
                session.is_playing() && session.now_us() < from_us + 3_000_000,
                "stalled: {case}"
            );
            session.tick(250_000);
        }
        assert!(
            !session.is_playing() && !example_on_screen(&mut session).has_left,
            "{case}"
        );
    }
}

#[test]
fn the_tour_advances_when_the_visitor_acts() {
    take_tour(&library(Lang::En), 1, 0);
}

/// Four writes keep all of the user's clients busy. At step 4, they go to the crashed leader.
#[test]
fn no_early_write_stalls_the_tour() {
    let library = library(Lang::En);
    for step in 1..=8 {
        for writes in [1, 4] {
            take_tour(&library, step, writes);
        }
    }
}

#[test]
fn the_tour_waits_for_a_write_to_the_old_leader() {
    let mut session = open(&library(Lang::En), "tour", 5);
    let old = session.scene().leader.unwrap();
    session.update(Action::Partition(Preset::LeaderInMinority));
    // The reader is slow, so Write goes to the majority's new leader.
    for action in [Action::Play, Action::WriteNext] {
        session.update(action);
        let until_us = session.now_us() + 500_000;
        while session.is_playing() && session.now_us() < until_us {
            session.tick(250_000);
        }
        assert_eq!(example_on_screen(&mut session).reached, 6);
    }
    session.update(Action::WriteNextTo { server: old });
    play_until_paused(&mut session);
    assert_eq!(example_on_screen(&mut session).reached, 7);
}

/// The caption says that the client has retried, however long the reader has taken to heal the network.
#[test]
fn the_tour_waits_for_the_overwritten_write() {
    let library = library(Lang::En);
    for wait_us in (0..2_000_000).step_by(100_000) {
        let mut session = open(&library, "tour", 6);
        session.update(Action::WriteNext);
        let us = session.now_us() + wait_us;
        for action in [Action::SeekTo { us }, Action::Do(Command::HealAll), Action::Play] {
            session.update(action);
        }
        while session.is_playing() {
            assert!(session.now_us() < us + 3_000_000, "stalled after {wait_us} µs");
            session.tick(250_000);
        }
        assert_eq!(example_on_screen(&mut session).reached, 8);
        assert_eq!(session.holds("everybody has y=2"), Ok(true), "after {wait_us} µs");
    }
}
