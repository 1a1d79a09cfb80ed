//! The command `verify`: explores all bounds, searches for violations without each rule, and prints the results.
//!
//! A *bound* is a small cluster with limits on its timeouts, crashes and requests. An *example* is a situation that the
//! model checker must reach, to show that those limits are not too tight.

use std::time::{Duration, Instant as Clock};

use raft_core::ElectionStyle;

use super::bound::Bound;
use super::catalogue::{NeededRule, bounds, large_bounds, needed_rules};
use super::run::{Exploration, Explored, SearchOrder, run};
use playground_text::grouped;

/// Runs everything; the large bounds only if `is_large`. Returns whether all results are as expected: no violation with
/// all rules on, all examples seen, and a violation without each rule.
pub fn verify(is_large: bool) -> bool {
    let started = Clock::now();
    let mut bounds = bounds();
    let needed_rules = needed_rules();
    if is_large {
        bounds.extend(large_bounds());
    }

    println!("With all rules on: exploring every interleaving within each bound, using the real node implementation.");
    println!("Messages are lost, delayed, reordered and duplicated without limit.");
    let explored: Vec<Exploration> = bounds.iter().map(explore).collect();
    println!(
        "\nWith one rule off: finding the shortest path to a violation. With the rule on, there must be none within \
         the same number of steps."
    );
    let confirmed = needed_rules.iter().filter(|needed| check_needed(needed)).count();

    let held = explored.iter().filter(|outcome| outcome.holds()).count();
    let states = explored.iter().map(|outcome| outcome.explored.states as u64).sum();
    println!(
        "\n{held} of {} bounds hold, {} states in total; {confirmed} of {} rules are shown to be necessary; {}",
        bounds.len(),
        grouped(states),
        needed_rules.len(),
        format_duration(started.elapsed())
    );
    held == bounds.len() && confirmed == needed_rules.len()
}

fn explore(bound: &Bound) -> Exploration {
    println!("\n{}, {} election: {bound}", bound.name, election_style_name(bound));
    let outcome = run(bound, SearchOrder::Everything, &mut print_progress);
    println!("  {}", format_size(&outcome.explored));
    for property in &outcome.held {
        println!("  holds: {property}");
    }
    for example in &outcome.seen {
        println!("  seen:  {example}");
    }
    print_problems(&outcome);
    outcome
}

/// Whether a rule is necessary: without it there is a violation, and with it there is none in as many steps.
fn check_needed(needed: &NeededRule) -> bool {
    let NeededRule { rule, breaks, bound } = needed;
    println!(
        "\nwithout {}, {} election: {bound}",
        rule.id(),
        election_style_name(bound)
    );
    let search = SearchOrder::ShortestViolation(breaks);
    let off = run(&needed.without_rule(), search, &mut print_progress);
    let Some((_, steps)) = off.violated.iter().find(|(property, _)| property == breaks) else {
        println!("  NOT FOUND: {breaks} holds; {}", format_size(&off.explored));
        return false;
    };
    println!("  {breaks} is violated; found among {}", format_size(&off.explored));
    print_steps(steps);

    // The last line describes the violation and is not a step.
    let on = run(bound, SearchOrder::Steps(steps.len() - 1), &mut print_progress);
    let holds = on.violated.is_empty();
    let verdict = if holds {
        "no property is violated within the same number of steps"
    } else {
        "STILL VIOLATED"
    };
    println!("  with the rule: {verdict}; {}", format_size(&on.explored));
    for (property, steps) in &on.violated {
        print_violation(property, steps);
    }
    holds
}

fn print_progress(explored: &Explored) {
    println!("  … {}", format_size(explored));
}

fn print_problems(outcome: &Exploration) {
    for (property, steps) in &outcome.violated {
        print_violation(property, steps);
    }
    for example in &outcome.missed {
        println!("  NOT SEEN: {example}");
    }
}

fn print_violation(property: &str, steps: &[String]) {
    println!("  VIOLATED: {property}");
    print_steps(steps);
}

fn print_steps(steps: &[String]) {
    for (step, number) in steps.iter().zip(1..) {
        println!("  {number:>4}. {step}");
    }
}

fn election_style_name(bound: &Bound) -> &'static str {
    match bound.settings.election_style {
        ElectionStyle::Standard => "standard",
        ElectionStyle::TwoStage { .. } => "two-stage",
    }
}

fn format_size(explored: &Explored) -> String {
    let Explored {
        states,
        steps,
        depth,
        took,
    } = explored;
    format!(
        "{} states, {} transitions, up to {depth} steps deep, {}",
        grouped(*states as u64),
        grouped(*steps as u64),
        format_duration(*took)
    )
}

fn format_duration(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
