//! Tests the pace and the lines as a reader sees them. With `--ignored --nocapture`, the test of every step of every
//! example prints each step's lines and the timings.

mod causes;
mod comparisons;
mod first_steps;
mod impatient;
mod lines;
mod names;
mod passages;
mod piles;
mod quiet;
mod random_faults;
mod reader;
mod subjects;
mod viewer;

use std::collections::HashSet;
use std::mem::discriminant;
use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::model::{Layers, MessageKind, Role};
use playground_session::session::{Action, Command, Player, Session};
use playground_session::view::{DrawReason, DrawScheduler, library};
use playground_text::Lang;

use crate::controls::Controls;
use viewer::{Viewing, watch};

/// Every built-in example, and each replay with a rule on.
pub(crate) fn examples(lang: Lang) -> impl Iterator<Item = Rc<Example>> {
    let examples = library(lang).chapters.into_iter().flat_map(|chapter| chapter.examples);
    examples
        .flat_map(|example| [example.with_rule.clone(), Some(example)])
        .flatten()
}

/// The example without its written lines, so that it gets generated ones.
pub(crate) fn unnarrated(mut example: Rc<Example>) -> Rc<Example> {
    for stop in &mut Rc::make_mut(&mut example).stops {
        stop.outline.narration.clear();
    }
    example
}

fn at_stop(id: &str, stop: usize) -> Session {
    open_at(library(Lang::En).find(id).unwrap(), stop)
}

fn unnarrated_at_stop(id: &str, stop: usize) -> Session {
    open_at(unnarrated(library(Lang::En).find(id).unwrap()), stop)
}

fn open_at(example: Rc<Example>, stop: usize) -> Session {
    let mut session = Session::new(1);
    session.update(Action::OpenExample { example, stop });
    session.update(Action::GoToStop(stop));
    session
}

fn watch_after(session: &mut Session, action: Action) -> Viewing {
    session.update(action);
    watch(session, |_, _| false)
}

fn quiet_cluster(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.seek_to_us(2_000_000 + seed * 7_000);
    session.update(Action::Play);
    session
}

fn percentile(values: &[f64], percent: usize) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    values[(values.len() - 1) * percent / 100]
}

fn words_per_line(viewings: &[Viewing]) -> Vec<f64> {
    let texts = viewings.iter().flat_map(Viewing::texts);
    texts.map(|text| text.split(' ').count() as f64).collect()
}

/// What is wrong with any film, however much it repeats itself.
fn faults(viewing: &Viewing) -> Vec<String> {
    let mut faults = Vec::new();
    if viewing.jerk > 1.6 {
        faults.push(format!("the speed jumps {:.1} times", viewing.jerk));
    }
    let replaced = viewing.lines.iter().rev().skip(1);
    faults.extend(
        replaced
            .filter(|line| line.seconds < 1.0)
            .map(|line| format!("unreadable: {line:?}")),
    );
    faults
}

/// Watches every step of the examples, and prints its lines. Returns the viewings and what is wrong with them.
fn watch_examples(examples: impl Iterator<Item = Rc<Example>>, lang: Lang) -> (Vec<Viewing>, Vec<String>) {
    let mut viewings = Vec::new();
    let mut problems = Vec::new();
    for example in examples {
        let mut session = Session::new(1);
        session.watch(example.presentation.layers.unwrap_or(Layers::DEFAULT), lang.into());
        session.update(Action::OpenExample {
            example: example.clone(),
            stop: 0,
        });
        for (step, stop) in (1..).zip(&example.stops) {
            let viewing = watch(&mut session, |_, _| false);
            assert_eq!(session.timeline().moment(), stop.moment(), "{} {step}", example.id);
            println!("{} {step} ({:.1} s)", example.id, viewing.seconds);
            for line in &viewing.lines {
                println!("    {:4.1} s  {}", line.from_seconds, line.text.text(lang));
            }
            println!("    > {}", stop.text);

            let mut faults = faults(&viewing);
            faults.extend(lines::faults(&viewing, stop, lang, session.timeline()));
            if viewing.seconds > 45.0 || viewing.longest_wait > 3.5 {
                faults.push(format!(
                    "takes {:.1} s, waits {:.1} s",
                    viewing.seconds, viewing.longest_wait
                ));
            }
            if step == 1 && !stop.outline.narration.is_empty() && viewing.frozen_seconds > 2.0 {
                faults.push(format!("opens frozen for {:.1} s", viewing.frozen_seconds));
            }
            problems.extend(faults.iter().map(|fault| format!("{} {step}: {fault}", example.id)));
            viewings.extend((viewing.seconds > 0.0).then_some(viewing));
            session.update(Action::NextStop);
        }
    }
    (viewings, problems)
}

#[test]
#[ignore = "slow"]
fn every_step_of_every_example_can_be_followed() {
    let (viewings, problems) = watch_examples(examples(Lang::En), Lang::En);
    let median_flight = |viewing: &Viewing| {
        let seconds: Vec<f64> = viewing.flights.iter().map(|&(_, seconds)| seconds).collect();
        (!seconds.is_empty()).then(|| percentile(&seconds, 50))
    };
    let steps: Vec<f64> = viewings.iter().map(|viewing| viewing.seconds).collect();
    let flights: Vec<f64> = viewings.iter().filter_map(median_flight).collect();
    let line_counts: Vec<f64> = viewings.iter().map(|viewing| viewing.lines.len() as f64).collect();
    let words = words_per_line(&viewings);

    println!("{} steps, at the 10th, 50th, 90th and 100th percentile:", steps.len());
    for (name, values) in [
        ("seconds", &steps),
        ("seconds of the median flight", &flights),
        ("lines", &line_counts),
        ("words in a line", &words),
    ] {
        println!(
            "{name}: {:.2?}",
            [10, 50, 90, 100].map(|percent| percentile(values, percent))
        );
    }
    let seconds: f64 = steps.iter().sum();
    let still: f64 = viewings.iter().map(|viewing| viewing.still_seconds).sum();
    let untold: f64 = viewings.iter().map(|viewing| viewing.untold_seconds).sum();
    let (still_share, untold_share) = (still / seconds, untold / (seconds - still));
    println!("of {seconds:.0} s, {still_share:.2} is still; of the motion, {untold_share:.2} has no current line");
    assert!(problems.is_empty(), "{problems:#?}");
    assert!(seconds / (steps.len() as f64) < 12.4, "the films have got longer");
    assert!(still_share < 0.32 && untold_share < 0.2);
    assert!(percentile(&line_counts, 90) <= 7.0 && percentile(&words, 90) <= 13.0);
    assert!((0.9..1.6).contains(&percentile(&flights, 50)));
}

#[test]
#[ignore = "slow"]
fn the_chinese_lines_can_be_followed_too() {
    let (_, problems) = watch_examples(examples(Lang::Zh), Lang::Zh);
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
#[ignore = "slow"]
fn the_examples_can_be_followed_with_generated_lines() {
    for lang in [Lang::En, Lang::Zh] {
        let (viewings, problems) = watch_examples(examples(lang).filter(is_narrated).map(unnarrated), lang);
        assert!(problems.is_empty(), "{problems:#?}");
        let line_counts: Vec<f64> = viewings.iter().map(|viewing| viewing.lines.len() as f64).collect();
        assert!(percentile(&line_counts, 90) <= 8.0 && percentile(&words_per_line(&viewings), 90) <= 12.0);
    }
}

fn is_narrated(example: &Rc<Example>) -> bool {
    !example.has_goals() && !example.has_rule_on()
}

#[test]
fn every_step_that_moves_has_written_lines_in_both_languages() {
    for (english, chinese) in examples(Lang::En).zip(examples(Lang::Zh)) {
        let mut from = english.start();
        for (stop, chinese_stop) in english.stops.iter().zip(&chinese.stops) {
            let lines = &stop.outline.narration;
            if stop.moment() > from {
                assert_eq!(
                    !lines.is_empty(),
                    is_narrated(&english),
                    "{}: {}",
                    english.id,
                    stop.text
                );
            }
            for (line, chinese_line) in lines.iter().zip(&chinese_stop.outline.narration) {
                assert_ne!(line.text, chinese_line.text, "{}", english.id);
            }
            from = stop.moment();
        }
    }
}

#[test]
fn a_crashed_leader_is_replaced_after_a_short_wait_and_in_plain_sight() {
    for seed in 0..20 {
        let mut session = quiet_cluster(seed);
        let server = session.scene().leader.unwrap();
        session.update(Action::Toggle { server });
        let wait = watch(&mut session, |scene, _| {
            scene.servers.iter().any(|server| server.role == Role::Candidate)
        });
        assert!((1.2..3.0).contains(&wait.seconds), "{seed}: {wait:?}");
        assert_eq!(wait.texts()[0], format!("S{server} crashes."));
        let election = watch(&mut session, |scene, _| scene.leader.is_some());
        assert!(election.flights.len() >= 2);
        assert!(
            election
                .flights
                .iter()
                .all(|(_, seconds)| (0.55..1.4).contains(seconds)),
            "{seed}: {election:?}"
        );
    }
}

/// The seconds on screen until another server leads.
fn seconds_to_replace_leader(session: &mut Session) -> f64 {
    let server = session.scene().leader.unwrap();
    session.update(Action::Toggle { server });
    session.update(Action::Play);
    watch(session, |scene, _| scene.leader.is_some()).seconds
}

#[test]
fn retries_do_not_drag_out_the_wait_for_an_election() {
    let mut busy = Session::new(1);
    busy.update(Action::SetElectionTimeout { ms: 1_000 });
    busy.update(Action::SetWritesPerSecond { writes: 20 });
    busy.seek_to_us(5_000_000);
    let seconds = seconds_to_replace_leader(&mut busy);
    assert!(seconds < 8.0, "with automatic writes: {seconds}");

    for us in [0, 2_000, 20_000] {
        let mut example = at_stop("own-term-before-reads", 0);
        example.seek_to_us(example.timeline().recording().commands[1].0.at.0 + us);
        let seconds = seconds_to_replace_leader(&mut example);
        assert!(seconds < 8.0, "{us} µs after a write: {seconds}");
    }
}

#[test]
#[ignore = "slow"]
fn random_clicks_are_narrated_and_do_not_change_with_the_pace() {
    for seed in 0..20 {
        let mut session = quiet_cluster(seed);
        let mut is_hurried = false;
        for click in 0..8 {
            // The history's hash serves as a seeded random number.
            let random = session.trace_hash();
            let server = random / 8 % 5 + 1;
            let commands = session.recorded().0.commands.len();
            session.update(match random % 5 {
                0 | 1 => Action::Toggle { server },
                2 => Action::WriteNext,
                3 => Action::Isolate { server },
                _ => Action::Do(Command::HealAll),
            });
            if session.recorded().0.commands.len() == commands {
                session.advance_us(100_000);
                continue;
            }
            assert!(session.scene().subtitle.is_some(), "{seed} {click}");
            let pause_seconds = 2 + random / 64 % 8;
            let viewing = watch(&mut session, |scene, seconds| {
                let mut calls = scene.clients.iter().filter_map(|client| client.call.as_ref());
                is_hurried |= calls.any(|call| scene.situation.down.contains(&call.asked));
                seconds > pause_seconds as f64
            });
            assert_eq!(faults(&viewing), [""; 0], "{seed} {click}: {viewing:?}");
            let mut seen: HashSet<_> = viewing.begun.iter().map(discriminant).collect();
            for &(kind, seconds) in &viewing.flights {
                let is_first = seen.insert(discriminant(&kind));
                assert!(
                    !is_first || is_hurried || seconds >= 0.45,
                    "{seed} {click}: the first {kind:?} takes {seconds:.2} s"
                );
            }
            is_hurried = pause_seconds < 3;
        }
        let (replayed, _) = Session::with_code(&session.code()).unwrap();
        assert_eq!(replayed.trace_hash(), session.trace_hash());
    }
}

#[test]
#[ignore = "slow"]
fn a_quiet_cluster_does_not_race_and_a_busy_one_does_not_crawl() {
    for writes in [0, 1, 10, 100] {
        let mut session = quiet_cluster(1);
        session.update(Action::SetWritesPerSecond { writes });
        watch(&mut session, |_, _| false);
        let from_us = session.now_us();
        let slowdown = watch(&mut session, |_, _| false).seconds * 1e6 / (session.now_us() - from_us) as f64;
        assert!((20.0..32.0).contains(&slowdown), "{writes} writes a second: {slowdown}");
    }
}

#[test]
fn a_step_can_be_replayed_slowed_down_and_finished_at_once() {
    let mut session = at_stop("partition", 0);
    let normal = watch_after(&mut session, Action::NextStop);
    let end = session.timeline().moment();
    assert!(normal.lines.len() >= 2, "{normal:?}");
    assert_eq!(watch_after(&mut session, Action::ReplayToStop).texts(), normal.texts());

    session.update(Action::Slower);
    let slow = watch_after(&mut session, Action::ReplayToStop);
    assert!((slow.seconds - 2.0 * normal.seconds).abs() < 0.1);

    session.update(Action::SetSlowdown { milli: 10_000 });
    session.update(Action::ReplayToStop);
    let from_us = session.now_us();
    session.tick(100_000);
    assert_eq!(session.now_us() - from_us, 10_000);
    assert_eq!(watch_after(&mut session, Action::NextStop).seconds, 0.0);
    assert_eq!(session.timeline().moment(), end);
}

#[test]
fn a_crash_is_seen_even_if_the_server_restarts_at_once() {
    let mut session = at_stop("persist-vote", 0);
    session.update(Action::ReplayToStop);
    watch(&mut session, |scene, _| scene.situation.down == [3]);
    let down = watch(&mut session, |scene, _| scene.situation.down.is_empty());
    assert!(down.seconds > 0.7, "{down:?}");
}

#[test]
fn a_crash_during_a_replay_keeps_the_readers_step() {
    let mut session = at_stop("partition", 2);
    session.update(Action::ReplayToStop);
    session.update(Action::Toggle { server: 4 });
    assert_eq!(session.scene().example.as_ref().unwrap().return_number, 3);
}

#[test]
fn hidden_messages_take_no_time() {
    let [shown, hidden] = [Layers::DEFAULT, Layers::NONE].map(|layers| {
        let mut session = quiet_cluster(1);
        session.watch(layers, Lang::En.into());
        session.perform("read x by c1 to the leader").unwrap();
        session.stop_when("not c1 waits").unwrap();
        watch(&mut session, |_, _| false).seconds
    });
    assert!(hidden + 0.5 < shown, "{hidden} and {shown}");
}

#[test]
fn the_log_table_agrees_with_the_ring_in_every_frame() {
    let mut session = at_stop("partition", 0);
    session.update(Action::NextStop);
    let mut scheduler = DrawScheduler::default();
    let mut drawn = session.scene();
    while session.is_playing() {
        session.tick(16_667);
        drawn = scheduler.next_scene(DrawReason::Playing, &drawn, &session.scene_while_playing());
        for (row, node) in drawn.logs.iter().zip(session.world().running_nodes()) {
            assert_eq!(
                (row.last_index(), row.commit_index),
                (node.log().last_index().0, node.commit_index().0)
            );
        }
        let in_table: Vec<u64> = drawn
            .logs
            .iter()
            .map(playground_session::model::LogRow::last_index)
            .collect();
        let in_ring: Vec<u64> = drawn.activity.tails.iter().map(|tail| tail.last_index).collect();
        assert_eq!(in_table, in_ring);
    }
}

#[test]
fn a_trace_is_paced_like_a_simulation() {
    let (recording, end) = at_stop("partition", 3).recorded();
    let mut text = String::new();
    recording.write_trace(end, |_, lines| text += lines);
    let mut trace = crate::trace::open(&text).unwrap();
    trace.update(Action::Play);
    let viewing = watch(&mut trace, |_, _| false);
    let votes = viewing
        .flights
        .iter()
        .filter(|(kind, _)| *kind == MessageKind::VoteGranted);
    let votes: Vec<f64> = votes.map(|&(_, seconds)| seconds).collect();
    assert_eq!(votes.len(), 6);
    assert!(votes.iter().all(|seconds| (0.55..1.4).contains(seconds)), "{votes:?}");
}
