//! Each built-in scenario does what it says, and its recording replays without the script.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use raft_core::{ElectionStyle, Rule, Rules};
use raft_scenario::Scenario;
use raft_scenario::included::{Included, all, named};

use crate::support::replay_problems;

/// Runs a check on all matching scenarios, on all processors, and reports all that fail by name.
fn check_all(is_selected: impl Fn(&Included) -> bool, check: impl Fn(&Included) -> Vec<String> + Sync) {
    let selected: Vec<&Included> = all().filter(|included| is_selected(included)).collect();
    assert!(!selected.is_empty());
    let next = AtomicUsize::new(0);
    let failures = Mutex::new(Vec::new());
    let work = || {
        while let Some(included) = selected.get(next.fetch_add(1, Ordering::Relaxed)) {
            let found = check(included).into_iter();
            let found = found.map(|failure| format!("{}: {failure}", included.name));
            failures.lock().expect("no thread panics").extend(found);
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(work);
        }
    });
    let failures = failures.into_inner().expect("no thread panics");
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// What a caption says must be true whatever the random numbers are.
#[test]
#[ignore = "slow"]
fn scenarios_pass_with_any_seed() {
    const SEEDS: u64 = 20;
    check_all(
        |_| true,
        |included| {
            let mut scenario = included.scenario();
            // A puzzle only has to work with its own seed.
            let seed_count = if scenario.puzzle.is_some() { 1 } else { SEEDS };
            let own_seed = scenario.seed;

            let mut problems = Vec::new();
            for seed in own_seed..own_seed + seed_count {
                scenario.seed = seed;
                let play = scenario.play();
                let mut found: Vec<String> = play.failures.iter().map(ToString::to_string).collect();
                if seed == own_seed {
                    found.extend(replay_problems(&play));
                }
                problems.extend(found.iter().map(|problem| format!("with seed {seed}: {problem}")));
            }
            problems
        },
    );
}

#[test]
fn without_a_rule_something_breaks() {
    for included in all().filter(|included| included.chapter == "rules") {
        let scenario = included.scenario();
        assert!(!scenario.violates().is_empty(), "{}: nothing breaks", included.name);
        assert!(
            !scenario.config.raft.rules.are_all_on(),
            "{}: no rule is off",
            included.name
        );
    }
}

/// The same scripts, with all rules on: steps can time out, but no property is violated.
#[test]
#[ignore = "slow"]
fn with_all_rules_nothing_breaks() {
    check_all(
        |included| !included.scenario().config.raft.rules.are_all_on(),
        |included| {
            let play = included.scenario().with_all_rules().play();
            let properties = play.world.properties().into_iter();
            let violations = properties.flat_map(raft_sim::Properties::violations);
            let violations = violations.map(|violation| format!("{violation:?} with all rules"));
            violations.chain(replay_problems(&play)).collect()
        },
    );
}

#[test]
fn every_rule_has_its_scenario() {
    for rule in Rule::ALL {
        let included = named(rule.id()).unwrap_or_else(|| panic!("no scenario for {}", rule.id()));
        let rules = included.scenario().config.raft.rules;
        assert_eq!(rules, Rules::ALL.without(*rule), "{} alone is off", rule.id());
    }
}

/// A user's file can be in one language, but these must be in both.
#[test]
fn every_scenario_has_both_languages() {
    for included in all() {
        let Scenario { title, text, .. } = included.scenario();
        assert!(title.en != title.zh && text.en != text.zh, "{}", included.name);
    }
}

/// The lecture uses two-stage elections, but no example should use them before they are explained.
#[test]
fn the_course_uses_two_stage_elections_once_it_has_explained_them() {
    let course: Vec<&Included> = all().filter(|included| included.chapter == "course").collect();
    let explained = course
        .iter()
        .position(|included| included.name == "course-two-stages")
        .expect("the course explains two-stage elections");
    for (index, included) in course.iter().enumerate() {
        let is_two_stage = included.scenario().config.raft.election_style != ElectionStyle::Standard;
        assert_eq!(is_two_stage, index >= explained, "{}", included.name);
    }
}

#[test]
fn scenario_names_are_unique() {
    let names: BTreeSet<&str> = all().map(|included| included.name).collect();
    assert_eq!(names.len(), all().count(), "a name is used twice");
}

#[test]
fn a_course_applies_its_election_style_to_its_scenarios() {
    let style = |name| named(name).unwrap().scenario().config.raft.election_style;
    assert_eq!(style("split-vote"), ElectionStyle::Standard);
    assert_eq!(style("course-split-vote"), ElectionStyle::TWO_STAGE);

    // No built-in scenario has Windows line endings.
    assert_eq!(all().find(|included| included.source.contains('\r')), None);
}
