//! Finds what led to a violation, and the Raft rule that is usually to blame.
//!
//! Rules that leave clear evidence, such as a double vote, are tried first.
//!
//! The checker only reports a *contradiction*: the one or two [`Step`]s that cannot both happen in Raft, such as two
//! elections in one term. This module looks back through the history for the steps behind them. One bug often breaks
//! several guarantees in turn, so a violation can also inherit the explanation of an earlier one.

mod commits;
mod elections;
mod lost_entries;

use raft_core::Rule;

use self::commits::explain_different_commits;
use self::elections::{explain_double_vote, explain_two_leaders};
use self::lost_entries::{explain_lost_entry, rule_broken_by_overwrite, rule_broken_by_removal};
use crate::history::{Change, History, Role, Server, ServerId};
use crate::log::EntryId;
use crate::violation::{Fact, Guarantee, Step, Violation};

/// The explanation of one violation. The default explains nothing.
#[derive(Default)]
struct CauseChain {
    /// What led to the violation, in any order.
    steps: Vec<Step>,
    /// The rule that was most likely broken.
    rule: Option<Rule>,
}

impl CauseChain {
    fn new(steps: Vec<Step>, rule: Rule) -> CauseChain {
        CauseChain {
            steps,
            rule: Some(rule),
        }
    }

    fn without_steps(rule: Option<Rule>) -> CauseChain {
        CauseChain {
            steps: Vec::new(),
            rule,
        }
    }
}

/// Fills in each violation's `led_to`, `rule` and `follows_from`. The violations must be in the order in which they
/// happened.
pub(crate) fn explain(history: &History, violations: &mut [Violation]) {
    // A Log Matching violation suggests that a follower skipped the consistency check, unless a snapshot caused it.
    let has_snapshot = |event: u32| installs_snapshot(history.changes(event as usize));
    let logs_differ = violations
        .iter()
        .any(|violation| violation.guarantee == Guarantee::LogMatching && !has_snapshot(violation.event));

    for slot in 0..violations.len() {
        let (earlier, rest) = violations.split_at_mut(slot);
        let violation = &mut rest[0];
        let CauseChain { mut steps, rule } = find_cause(history, violation, earlier, logs_differ);
        steps.sort_by_key(|step| step.event);
        steps.dedup();
        steps.retain(|step| !violation.contradiction.contains(step));
        violation.led_to = steps;
        violation.rule = rule;

        if let Some(first) = earlier.iter().find(|first| leads_to(first, violation)) {
            violation.follows_from = first.follows_from.or(Some(first.guarantee));
            violation.rule = first.rule.or(rule);
        }
    }

    for violation in violations {
        if violation.guarantee == Guarantee::LogMatching {
            backdate_first_step(history, violation);
        }
    }
}

/// The checker only sees when two logs begin to differ. This dates the first log's step to when its entry was written.
fn backdate_first_step(history: &History, mismatch: &mut Violation) {
    if let [first, _] = &mut mismatch.contradiction[..]
        && let Some(event) = written_at(history, first)
    {
        first.event = event;
    }
}

/// Explains one violation, given the `earlier` ones. `logs_differ` says whether Log Matching is broken too, perhaps
/// later.
fn find_cause(history: &History, violation: &Violation, earlier: &[Violation], logs_differ: bool) -> CauseChain {
    let inherited = |guarantee| inherited_cause(earlier, guarantee);
    let two_leaders = || inherited(Guarantee::ElectionSafety);

    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, [first, second]) => explain_two_leaders(history, first, second),
        (Guarantee::OneVotePerTerm, [first, second]) => explain_double_vote(history, first, second),
        (Guarantee::LeaderCompleteness, [committed, lacks]) => explain_lost_entry(history, committed, lacks),
        (Guarantee::StateMachineSafety, [first, second]) => inherited(Guarantee::LeaderCompleteness)
            .or_else(two_leaders)
            .or_else(|| inherited(Guarantee::LeaderAppendOnly))
            .unwrap_or_else(|| explain_different_commits(history, first, second, logs_differ)),
        (Guarantee::LogMatching, _) => two_leaders()
            .or_else(|| inherited(Guarantee::LeaderAppendOnly))
            .unwrap_or(CauseChain::without_steps(Some(Rule::CheckPreviousEntry))),
        (Guarantee::LeaderAppendOnly, [removed]) => {
            two_leaders().unwrap_or_else(|| CauseChain::without_steps(rule_broken_by_overwrite(history, removed)))
        }
        (Guarantee::TermsNeverFall, _) => explain_fallen_term(history, violation),
        (Guarantee::CommitsNeverFall, [fell]) => CauseChain::without_steps(rule_broken_by_removal(history, fell)),
        _ => CauseChain::default(),
    }
}

/// The explanation of an earlier violation of `guarantee`, including that violation's own steps.
fn inherited_cause(earlier: &[Violation], guarantee: Guarantee) -> Option<CauseChain> {
    let cause = earlier.iter().find(|violation| violation.guarantee == guarantee)?;
    let steps = cause.led_to.iter().chain(&cause.contradiction).copied();
    Some(CauseChain {
        steps: steps.collect(),
        rule: cause.rule,
    })
}

/// Explains a term that decreased: the server either lost it in a restart or adopted a lower one.
fn explain_fallen_term(history: &History, violation: &Violation) -> CauseChain {
    let last = violation.contradiction.last();
    let restart = last.and_then(|last| last_restart(history, last.server, 0, last.event));
    match restart {
        // The term and the vote are saved together.
        Some(restart) => CauseChain::new(vec![restart], Rule::PersistVote),
        None => CauseChain::without_steps(Some(Rule::RefuseLowerTerm)),
    }
}

fn installs_snapshot(changes: &[Change]) -> bool {
    changes.iter().any(|change| matches!(change, Change::Snapshot(_)))
}

/// Whether one mistake explains both: the same rule is to blame, or the later guarantee depends on the first.
fn leads_to(first: &Violation, later: &Violation) -> bool {
    let spoils_logs = first.guarantee == Guarantee::ElectionSafety || first.guarantee.is_about_logs();
    let needs_logs = later.guarantee == Guarantee::CommitsNeverFall || later.guarantee.is_about_logs();
    let blames_same_rule = first.rule.is_some() && first.rule == later.rule;
    blames_same_rule || (spoils_logs && needs_logs)
}

/// The event in which the server wrote the entry that the step `holding` refers to.
fn written_at(history: &History, holding: &Step) -> Option<u32> {
    let Fact::Has { index, .. } = holding.fact else {
        return None;
    };
    let writes = |change: &Change| matches!(*change, Change::Log(slot) if history.log_change(slot).0.keeps < index);
    (0..=holding.event).rfind(|&event| history.changes_on(holding.server, event).iter().any(writes))
}

/// The last restart of a server between two events.
fn last_restart(history: &History, server: ServerId, after: u32, until: u32) -> Option<Step> {
    let mut events = (after..=until).rev();
    let event = events.find(|&event| {
        let happened = history.events().get(event as usize);
        let is_here = happened.is_some_and(|event| event.server == server);
        is_here && history.changes(event as usize).contains(&Change::Started)
    })?;
    // The first start is not a restart.
    let has_run = history.events()[..event as usize]
        .iter()
        .any(|event| event.server == server);
    let state = history.state_after(event);
    let Server { term, vote, .. } = *state.server(server);
    let fact = Fact::Restarted { term, vote };
    has_run.then_some(Step { event, server, fact })
}

/// The voters according to a server, or all servers if the trace does not report its configuration.
pub(crate) fn voters(history: &History, server: &Server) -> Vec<ServerId> {
    match server.members {
        Some(members) => history.members()[members as usize].voters.clone(),
        None => (0..history.servers().len()).map(|slot| ServerId(slot as u16)).collect(),
    }
}

/// Whether the trace says nothing about a server, whose file may be missing.
fn is_silent(server: &Server) -> bool {
    server.role == Role::Unknown && server.log.last_index() == 0
}

/// Whether the server has this entry at `index`, or has compacted that index.
fn has_entry(history: &History, server: &Server, index: u64, entry: EntryId) -> bool {
    let mine = server.log.get(index);
    index <= server.log.base() || mine.is_some_and(|mine| history.are_same(mine, entry))
}
