//! Assembles a violation's explanation: its steps, the first mistake behind it and the bugs that fit.
//!
//! There are two sources of evidence. The better one is a [`Mistake`]: an event in which a server visibly broke a rule,
//! and whose [`Reach`] (the term or the entries that it can affect) includes the violation. Without one, the causes are
//! inferred from the violation itself, and the bugs that would leave the same trace are listed.
//!
//! For example, suppose that a follower has needlessly removed entries 4 to 6. That mistake can explain a later leader
//! without entry 5, but not one without entry 2.

mod inferred;

use std::ops::RangeInclusive;
use std::rc::Rc;

use playground_text::{Text, trace as words};

use self::inferred::inferred_causes;
use crate::bug::Cause;
use crate::describe::sentence;
use crate::history::{Change, History, Role, ServerId};
use crate::mistake::{self, Mistake, Reach, Scope};
use crate::test_notes::withholds_hints;
use crate::{Fact, Guarantee, Step, Violation};

/// Why a guarantee was broken.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Diagnosis {
    /// What led to the violation, oldest first: an event's index and what happened there.
    pub steps: Vec<(u32, Text)>,
    /// The bugs that fit. If there are several, the trace does not show which one the program has.
    pub causes: Vec<Cause>,
    /// Whether one of the steps shows a server breaking the rule. Otherwise the causes are inferred from the effects.
    pub shows_mistake: bool,
    #[doc(hidden)]
    pub mistake: Option<Mistake>,
}

/// Explains one of `all` violations in a history. `names` has one name for each server.
#[must_use]
pub fn diagnose(history: &History, names: &[Rc<str>], violation: &Violation, all: &[Violation]) -> Diagnosis {
    // A trace can ask for no hints. The diagnosis then shows the contradiction, but not what has caused it.
    if withholds_hints(history) {
        let steps = violation.contradiction.iter();
        return Diagnosis {
            steps: steps.map(|step| (step.event, sentence(history, names, step))).collect(),
            causes: Vec::new(),
            shows_mistake: false,
            mistake: None,
        };
    }

    // If this violation is a consequence of another, look for the mistake behind that one.
    let root = all.iter().find(|other| Some(other.guarantee) == violation.follows_from);
    let root = root.unwrap_or(violation);
    let mistake = mistake_behind(history, names, root);

    let steps = describe_steps(history, names, violation, mistake.as_ref());
    let causes = match &mistake {
        Some(mistake) => mistake.causes.clone(),
        // Prefer the root violation, provided that the checker has traced it to a rule.
        None if root.rule.is_some() => inferred_causes(history, root),
        None => inferred_causes(history, violation),
    };
    Diagnosis {
        steps,
        causes,
        shows_mistake: mistake.is_some(),
        mistake,
    }
}

/// Describes the violation's steps and the mistake, oldest first. Each sentence comes with its event's index.
fn describe_steps(
    history: &History,
    names: &[Rc<str>],
    violation: &Violation,
    mistake: Option<&Mistake>,
) -> Vec<(u32, Text)> {
    let describe = |step: &Step| (step.event, sentence(history, names, step));
    let mut steps = violation.steps();
    let Some(mistake) = mistake else {
        return steps.iter().map(describe).collect();
    };

    // The mistake is direct evidence, so it replaces the steps that were only inferred about the same event, and those
    // that count servers. The contradicting steps always stay.
    let is_replaced = |step: &Step| step.event == mistake.event || matches!(step.fact, Fact::Counted { .. });
    steps.retain(|step| violation.contradiction.contains(step) || !is_replaced(step));

    // If the mistake and the violation share an event, the mistake comes first.
    let mut sentences: Vec<_> = steps.iter().map(describe).collect();
    let position = sentences.partition_point(|&(event, _)| event <= mistake.event && event < violation.event);
    sentences.insert(position, (mistake.event, mistake.what.clone()));
    sentences
}

/// The first mistake that can have led to the violation.
fn mistake_behind(history: &History, names: &[Rc<str>], violation: &Violation) -> Option<Mistake> {
    let scope = match violation.guarantee {
        Guarantee::TermsNeverFall => return None,
        Guarantee::ElectionSafety | Guarantee::OneVotePerTerm => Scope::Elections,
        _ => Scope::Logs,
    };
    let is_cause = |mistake: &Mistake| is_within_reach(history, mistake, violation);
    mistake::find(history, names, violation.event, scope, &is_cause)
}

/// Whether the violation is within the mistake's reach. A program can have several bugs, and some do no harm in a run.
fn is_within_reach(history: &History, mistake: &Mistake, violation: &Violation) -> bool {
    // The term that has two leaders, or in which a server has voted twice.
    let contested_term = violation.contradiction.iter().find_map(|step| match step.fact {
        Fact::Elected { term } | Fact::Voted { term, .. } => Some(term),
        _ => None,
    });
    let is_about_votes = matches!(
        violation.guarantee,
        Guarantee::ElectionSafety | Guarantee::OneVotePerTerm
    );
    match &mistake.reach {
        Reach::SecondVote(term) => is_about_votes && Some(*term) == contested_term,
        Reach::Leadership(term) => {
            if is_about_votes {
                // A server that never steps down can also become a later term's second leader.
                has_stayed_leader(history, mistake, violation) || Some(*term) == contested_term
            } else {
                // A wrong claim to a term can damage logs only if the server did lead that term.
                has_led(history, history.events()[mistake.event as usize].server, *term)
            }
        }
        Reach::Entries(reached) => {
            // The two ranges of entries must overlap.
            indexes(violation).is_none_or(|range| range.start() <= reached.end() && reached.start() <= range.end())
        }
        // Refusing votes can delay an election, but cannot violate safety.
        Reach::Refusals => false,
    }
}

/// Whether one of a term's two leaders has kept its role from the mistake until that term.
fn has_stayed_leader(history: &History, mistake: &Mistake, violation: &Violation) -> bool {
    let server = history.events()[mistake.event as usize].server;
    let is_role = |change: &Change| matches!(change, Change::Role(_));
    let changes_role = |event: u32| history.changes_on(server, event).iter().any(is_role);
    violation.contradiction.iter().any(|step| {
        matches!(step.fact, Fact::Elected { .. })
            && step.server == server
            && mistake.event <= step.event
            && !(mistake.event..=step.event).any(changes_role)
    })
}

/// The entries that a violation is about.
pub fn indexes(violation: &Violation) -> Option<RangeInclusive<u64>> {
    Some(match violation.contradiction.last()?.fact {
        Fact::Committed { index, .. } | Fact::Lacks { index } => index..=index,
        // Log Matching compares an entry and the one before it.
        Fact::Has { index, .. } => index.saturating_sub(1)..=index,
        Fact::Removed { first, last } => first..=last,
        Fact::CommitFell { from, to } => to.saturating_add(1)..=from,
        _ => return None,
    })
}

/// Whether the server was ever the leader of this term.
pub fn has_led(history: &History, id: ServerId, term: u64) -> bool {
    let mut state = history.state(0);
    while state.advance(history) {
        if (state.server(id).role, state.server(id).term) == (Role::Leader, Some(term)) {
            return true;
        }
    }
    false
}

impl Diagnosis {
    /// The causes in one sentence.
    #[must_use]
    pub fn conclusion(&self) -> Option<Text> {
        let causes = self.causes.iter().map(|cause| cause.text.clone());
        let text = causes.reduce(words::either)?;
        Some(match self.causes.len() {
            1 if self.shows_mistake => words::the_cause(text),
            1 => words::usually(text),
            _ => words::possible_causes(text),
        })
    }
}
