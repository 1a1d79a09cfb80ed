//! Checks that what the page says is true after every event, while a *random reader*, a simulated user, breaks,
//! repairs and rewinds a cluster.
//!
//! Each text on the page is a *claim*. The *oracle* replays the same history and knows what really happened. A *check*
//! lists the conditions that make one kind of claim true, and the *judge* runs the checks.
//!
//! The checks are tested too. The judge *plants faults* by garbling true claims, and each condition must reject at
//! least one of them. A check that has not been seen both to accept and to reject is *idle*, which fails the test.
//!
//! `rare.txt` has histories that a random reader rarely finds. In each of them, S1 times out at the start.
//!
//! `lines` judges the generated subtitles, which are about several steps each. `marks` judges colors and corners.
//!
//! For a longer run: `CLAIM_SEEDS=2000 cargo test -p playground-session --test integration claims:: -- --ignored`

mod cases;
mod checks;
mod claim;
mod cluster;
mod judge;
mod lines;
mod marks;
mod oracle;
mod page;
mod reader;
mod visit;

use std::ops::Range;

use judge::Judge;
use oracle::Oracle;
use playground_session::model::Layers;
use playground_session::session::{Action, Session};
use playground_session::view::transcribe;
use playground_text::Lang;
use raft_core::{Random, Retention, Rule, Settings};
use raft_scenario::included;
use raft_sim::Config;
pub(crate) use reader::random_action;
use visit::{Visit, check_line, rules_blamed};

/// Enough for every claim to be made. `CLAIM_SEEDS` asks for more or fewer, and `CLAIM_FROM` for others.
const SEEDS: u64 = 60;
/// How many random actions each reader takes.
const ACTIONS: usize = 24;

fn seeds() -> Range<u64> {
    let number = |name, default| std::env::var(name).map_or(default, |text| text.parse().expect("a number"));
    let first = number("CLAIM_FROM", 0);
    first..first + number("CLAIM_SEEDS", SEEDS)
}

/// Any other run cannot be expected to exercise every check.
fn has_usual_seeds() -> bool {
    seeds().start == 0 && seeds().end >= SEEDS
}

#[test]
#[ignore = "slow"]
fn every_claim_is_true_and_every_check_catches_a_planted_fault() {
    let mut judge = Judge::new();
    let mut failures = Vec::new();
    for example in included::all() {
        if let Err(failure) = check_example(example, &mut judge) {
            failures.push(format!("{}: {failure}", example.name));
        }
    }

    // Blank lines separate the histories, and the first line of each is its title.
    let rare = std::fs::read_to_string("tests/claims/rare.txt")
        .unwrap()
        .replace("\r\n", "\n");
    for history in rare.split("\n\n") {
        let (title, script) = history.split_once('\n').expect("a title and a script");
        if let Err(failure) = cases::watch(script, &mut judge) {
            failures.push(format!("{title}: {failure}"));
        }
    }

    for seed in seeds() {
        if let Err(failure) = check_random_reader(seed, &mut judge) {
            failures.push(format!("seed {seed}: {failure}"));
        }
    }

    if has_usual_seeds() {
        failures.extend(judge.idle_checks());
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Checks each event of a built-in example that the page explains: both what happened and why.
fn check_example(example: &included::Included, judge: &mut Judge) -> Result<(), String> {
    let play = example.scenario().play();
    let mut lines = Vec::new();
    transcribe(&play.recording, play.end, |event, what, why| {
        if let Some(why) = why {
            lines.push((event.clone(), what, why));
        }
    });

    // An example that is named after a Raft rule shows what breaks without it, so some reason must blame that rule.
    if let Some(rule) = Rule::from_id(example.name) {
        let mut blamed_rules = lines.iter().flat_map(|(_, _, why)| rules_blamed(why));
        if !blamed_rules.any(|blamed| blamed == rule) {
            return Err("no reason names the rule".to_owned());
        }
    }

    let mut oracle = Oracle::new(&play.recording);
    for (event, what, why) in lines {
        while oracle.now.world.steps() < event.step {
            oracle.advance(&play.recording);
        }
        check_line(judge, &oracle, &event, &what)?;
        check_line(judge, &oracle, &event, &why)?;
        judge.plant_faults(&oracle);
    }
    Ok(())
}

/// Lets a random reader use the page, and checks the page after every action and step.
fn check_random_reader(seed: u64, judge: &mut Judge) -> Result<(), String> {
    let mut random = Random::new(seed);
    let habit = Habit::ALL[seed as usize % Habit::ALL.len()];
    let mut visit = Visit::new(starting_session(seed));
    for nth in 0..ACTIONS {
        // Four in ten actions come from the menus and one switches a rule, if the habit allows that.
        let action = match random.between(0, 9) {
            _ if habit == Habit::SetsOptionFirst && nth == 0 => reader::random_option(&mut random),
            0..=3 if habit != Habit::StaysOnFirstScreen => reader::advanced_action(&mut random, &visit.session),
            4 if habit == Habit::SwitchesRules => reader::toggle_rule(&mut random, &visit.session),
            _ => random_action(&mut random, &visit.session),
        };
        visit.act(action, judge)?;

        // Squaring favors short waits, so that actions often interrupt each other's effects.
        for _ in 0..random.between(0, 11).pow(2) {
            visit.act(Action::StepForward, judge)?;
        }
    }
    Ok(())
}

/// Which controls a random reader uses.
#[derive(Clone, Copy, PartialEq)]
enum Habit {
    /// Uses only the basic controls.
    StaysOnFirstScreen,
    /// Also uses the advanced actions in the menus.
    UsesMenus,
    /// Like `UsesMenus`, but begins by setting a random option.
    SetsOptionFirst,
    /// Like `UsesMenus`, but also switches Raft's rules off and on.
    SwitchesRules,
}

impl Habit {
    const ALL: [Habit; 4] = [
        Habit::StaysOnFirstScreen,
        Habit::UsesMenus,
        Habit::SetsOptionFirst,
        Habit::SwitchesRules,
    ];
}

/// Picks one of three clusters by seed: the one that a first-time visitor sees after the introductory write, a new one,
/// or a small one whose snapshots discard every entry that they cover.
fn starting_session(seed: u64) -> Session {
    match seed % 3 {
        0 => Session::opening_result(),
        1 => Session::new(seed),
        _ => Session::with_config(
            Config {
                servers: 3,
                raft: Settings {
                    compaction_keeps: 0,
                    ..Settings::default()
                },
                manual_retention: Retention::Nothing,
                ..Config::default()
            },
            seed,
        ),
    }
}

/// If an author hides the clients, no sentence on the page may mention one.
#[test]
#[ignore = "slow"]
fn hidden_clients_are_not_mentioned() {
    const STEPS_PER_ACTION: i32 = 25;
    let hidden = page::without_clients();
    let mut mentions = 0;
    for seed in 0..8 {
        let mut session = Session::new(seed);
        let mut random = Random::new(seed);
        for step in 0..600 {
            let action = if step % STEPS_PER_ACTION == 0 {
                random_action(&mut random, &session)
            } else {
                Action::StepForward
            };
            session.update(action);
            let scene = session.scene();
            let mentions_client = |layers| {
                page::sentences(&scene, layers)
                    .iter()
                    .any(|text| text.text(Lang::En).contains("client"))
            };
            assert!(!mentions_client(hidden), "seed {seed}, step {step}");
            mentions += usize::from(mentions_client(Layers::DEFAULT));
        }
    }
    // With clients shown, the same scenes must mention them often, or this test would prove nothing.
    assert!(mentions > 100, "{mentions}");
}
