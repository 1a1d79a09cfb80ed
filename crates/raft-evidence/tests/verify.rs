//! Runs the quick part of `cargo xtask verify`: the model checker on small clusters, with all rules on and with one
//! rule off. A *bound* limits a run's timeouts, crashes and requests.
//!
//! An outcome lists the properties that `held` in every state, and the situations that were `seen` in some state. The
//! latter show that a bound is large enough to test anything.

use raft_core::Rule;
use raft_evidence::verify::{Bound, NeededRule, SearchOrder, bounds, needed_rules, run, small_bounds};

/// The number of safety properties in the paper's figure 3.
const FIGURE_3_PROPERTIES: usize = 5;

#[test]
fn small_bounds_hold_every_property() {
    for bound in small_bounds() {
        let outcome = run(&bound, SearchOrder::Everything, &mut |_| ());
        assert!(outcome.holds(), "{}, {bound}: {outcome:?}", bound.name);

        // No property is left out. Only the bounds with reads have an additional one.
        let checks_reads = outcome.held.contains(&"Linearizable reads");
        assert_eq!(
            outcome.held.len(),
            FIGURE_3_PROPERTIES + usize::from(checks_reads),
            "the properties of figure 3"
        );
        assert_eq!(bound.name.contains("read"), checks_reads);

        // Elections are contested, unless only one server can time out.
        assert!(outcome.seen.contains(&"two candidates at once") || bound.timeouts == 1);
    }
}

/// A new server can be asked for a snapshot before it knows the members. Its members must still match its log.
#[test]
fn a_new_server_compacts_in_a_prepared_cluster() {
    let bound = bounds()
        .into_iter()
        .find(|bound| bound.name == "a snapshot and a new server");
    let bound = Bound {
        crashes: 0,
        ..bound.expect("the bound is listed")
    };
    let outcome = run(&bound, SearchOrder::Everything, &mut |_| ());
    assert!(outcome.holds(), "{outcome:?}");
    assert!(outcome.held.contains(&"Members match the log"));
    assert!(
        outcome
            .seen
            .contains(&"a new server is asked to compact before it knows the members")
    );
}

/// The rules whose violation is found fastest.
const QUICK_RULES: [Rule; 11] = [
    Rule::OneVotePerTerm,
    Rule::PersistVote,
    Rule::RecordOwnVote,
    Rule::DistinctVotes,
    Rule::Majority,
    Rule::LogUpToDate,
    Rule::CommitOwnTermOnly,
    Rule::TruncateOnlyOnConflict,
    Rule::ConfirmLeadershipForReads,
    Rule::OwnTermBeforeMembership,
    Rule::ConfigurationWhenAppended,
];

#[test]
fn needed_rules_prevent_their_violations() {
    let is_sampled = std::env::var_os("SAMPLED_TESTS").is_some();
    let rule_count = if is_sampled { 3 } else { QUICK_RULES.len() };
    for NeededRule {
        rule,
        breaks: property,
        bound,
    } in quick_rules().take(rule_count)
    {
        // With the rule off, the checker finds a violation of the property.
        let steps = counterexample_without(rule);
        let last = steps.last().expect("a violation has steps");
        assert!(last.starts_with(property), "without {}: {last}", rule.id());

        // With the rule on, no path of the same length violates anything. The last element is not a step.
        let outcome = run(&bound, SearchOrder::Steps(steps.len() - 1), &mut |_| ());
        assert!(outcome.violated.is_empty(), "with {}: {outcome:?}", rule.id());
    }
}

fn quick_rules() -> impl Iterator<Item = NeededRule> {
    needed_rules()
        .into_iter()
        .filter(|needed| QUICK_RULES.contains(&needed.rule))
}

/// The steps on the shortest path to a violation with the rule off, followed by a description of the violation. Each
/// step has its event on the first line, and explanations on any further lines.
fn counterexample_without(rule: Rule) -> Vec<String> {
    let needed = needed_rules()
        .into_iter()
        .find(|needed| needed.rule == rule)
        .expect("the rule is listed as needed");
    let outcome = run(
        &needed.without_rule(),
        SearchOrder::ShortestViolation(needed.breaks),
        &mut |_| (),
    );
    let mut violated = outcome.violated.into_iter();
    let violation = violated.find(|(property, _)| *property == needed.breaks);
    violation.map(|(_, steps)| steps).unwrap_or_default()
}

#[test]
fn counterexamples_use_the_pages_wording() {
    let steps = counterexample_without(Rule::PersistVote);
    let expected = "\
A timer on S1 expired
A timer on S2 expired
S1 asks S3 for its vote in term 1; S1 reports the log on its disk, which is empty
S3 votes for S1 in term 1
S3 crashed and restarted; pending writes: 0 saved, 0 lost
S2 asks S3 for its vote in term 1; S2 reports the log on its disk, which is empty
S3 votes for S2 in term 1
Election Safety is violated: leaders were S1 in term 1, S2 in term 1";
    let events: Vec<&str> = steps.iter().filter_map(|step| step.lines().next()).collect();
    assert_eq!(events.join("\n"), expected);

    // The step in which S3 receives S2's request names the missing rule.
    let second_vote = &steps[5];
    assert!(second_vote.contains("S3 voted for S2 in term 1."), "{second_vote}");
    assert!(
        second_vote.contains("Without the rule that votes must be saved to disk"),
        "{second_vote}"
    );
}
