//! Finds the decisions that a node makes only because a rule is off, by retrying the same input with the rule on.
//!
//! This serves explanations such as "S2 votes twice because a rule is off", and never changes the node. A *trial* runs
//! the next call on a clone. The rules that are off are switched on one by one, and each trial is compared with the one
//! before it. `influence` lists which decisions each rule can affect, so that a difference is attributed only to those.

use alloc::vec::Vec;

use super::Node;
use crate::{Command, Effect, Effects, Input, Instant, Reason, Role, Rule, Rules};

/// The effects of a call that are due to rules being off; see [`Node::missing_rules`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingRules<C>(Vec<(Effect<C>, Rule)>);

impl<C: Command> MissingRules<C> {
    /// The result when no effect is due to a missing rule.
    pub const NONE: Self = MissingRules(Vec::new());

    /// The rule that would prevent or change an effect.
    #[must_use]
    pub fn of(&self, effect: &Effect<C>) -> Option<Rule> {
        self.0.iter().find(|(other, _)| other == effect).map(|(_, rule)| *rule)
    }
}

/// The outcome of a trial call.
#[derive(PartialEq)]
struct Trial<C> {
    effects: Effects<C>,
    /// The node's role after the call, which holds its timers and its followers' progress.
    role: Role,
}

/// How a missing rule can affect a decision.
enum Influence {
    /// With the rule, the server might decide differently.
    Decides,
    /// With the rule, the same decision may come with different writes, messages or timers.
    Accompanies,
    /// The missing rule has shaped the state that the decision is based on.
    Earlier,
}

impl<C: Command> Node<C> {
    /// The effects of the next call that a switched-off rule would prevent or change, each with that rule. Call this
    /// before [`step`](Node::step) with the same input, or before [`tick`](Node::tick) with `None`.
    ///
    /// This does nothing while all rules are on. Otherwise it runs the call on copies of the node.
    ///
    /// # Panics
    ///
    /// Panics if [`step`](Node::step) would.
    #[must_use]
    pub fn missing_rules(&self, now: Instant, input: Option<&Input<C>>) -> MissingRules<C> {
        let mut found = Vec::new();
        let mut rules = self.settings.rules;
        if rules.are_all_on() {
            return MissingRules::NONE;
        }

        let actual = self.trial(rules, now, input);
        let mut previous_trial = None;
        for &rule in Rule::ALL.iter().filter(|&&rule| !self.rule(rule)) {
            let may_matter = |effect| self.influence(rule, effect).is_some();
            if !actual.effects.iter().any(may_matter) {
                continue;
            }

            // Each rule stays on for the next trial, because two disabled rules can mask each other.
            rules = rules.with(rule).in_a_broken_cluster();
            let without = previous_trial.as_ref().unwrap_or(&actual);
            let with = self.trial(rules, now, input);
            for effect in actual.effects.iter() {
                match self.influence(rule, effect) {
                    // `MissingRules::of` returns the first match, so a rule that changes the decision goes first.
                    Some(Influence::Decides) if without.makes_decision(effect) && !with.makes_decision(effect) => {
                        found.insert(0, (effect.clone(), rule));
                    }
                    Some(Influence::Accompanies) if *without != with => found.push((effect.clone(), rule)),
                    Some(Influence::Earlier) => found.push((effect.clone(), rule)),
                    _ => (),
                }
            }
            previous_trial = Some(with);
        }
        MissingRules(found)
    }

    fn trial(&self, rules: Rules, now: Instant, input: Option<&Input<C>>) -> Trial<C> {
        let mut node = self.clone();
        let mut effects = Effects::new();
        node.settings.rules = rules;
        match input {
            Some(input) => node.step(now, input.clone(), &mut effects),
            None => node.tick(now, &mut effects),
        }
        let role = node.role;
        Trial { effects, role }
    }

    /// How the absence of `rule` can affect `effect`, or `None` if it cannot.
    fn influence(&self, rule: Rule, effect: &Effect<C>) -> Option<Influence> {
        use Reason::*;
        use Rule::*;
        let reason = match effect {
            Effect::Because(reason) => reason,
            Effect::ReadReady { .. } if rule == ConfirmLeadershipForReads => return Some(Influence::Decides),
            _ => return None,
        };
        match (rule, reason) {
            (OneVotePerTerm | LogUpToDate | CompareTermFirst, VoteGranted { .. } | PreVoteGranted { .. })
            | (CompareTermFirst | EqualLogsMayWin, VoteDenied { .. } | PreVoteDenied { .. })
            | (MatchVoteTerm, VoteCounted { .. } | Elected { .. })
            | (DistinctVotes, Elected { .. })
            | (
                Majority | OverlappingMajorities | OnlyVotersCount | ConfigurationWhenAppended,
                ElectionTimedOut { .. }
                | Elected { .. }
                | MajorityMatched { .. }
                | QuorumLost { .. }
                | ReadConfirmed { .. },
            )
            | (ConfigurationWhenAppended, ConfigurationInForce { .. })
            | (CommitOwnTermOnly | PersistBeforeAcknowledge, MajorityMatched { .. })
            | (RefuseLowerTerm | CheckPreviousEntry | TruncateOnlyOnConflict, EntriesAccepted { .. })
            | (RefuseLowerTerm, LeaderHeard { .. })
            | (RefuseLowerTerm | KeepMatchingSuffix, SnapshotInstalled { .. })
            | (BoundCommitByMatch, CommitLearned { .. })
            | (OwnTermBeforeReads, ReadIndexStarted { .. } | LeaseHolds { .. })
            | (OwnTermBeforeMembership, Appended { .. }) => Some(Influence::Decides),

            (PersistVote | AdoptHigherTerm, VoteGranted { .. })
            | (AdoptHigherTerm | KeepTimerOnDeniedVote, VoteDenied { .. })
            | (RecordOwnVote, ElectionTimedOut { .. } | ElectionDelayEnded { .. } | TimeoutNowReceived { .. })
            | (RandomizedTimeouts, ElectionTimedOut { .. } | PreVoteBegan { .. } | HeartbeatTimedOut { .. })
            | (AcknowledgeOnlyTheRequest | PersistBeforeAcknowledge | WriteTermWithEntries, EntriesAccepted { .. })
            | (HintIsNotMatch, NextIndexDecreased { .. })
            | (NoOpPerTerm, Elected { .. })
            | (AnswerStaleLeaders, EntriesRejected { .. }) => Some(Influence::Accompanies),

            (LeaseMargin, LeaseHolds { .. }) => Some(Influence::Earlier),
            (RecordOwnVote, VoteGranted { term, .. }) => {
                let has_campaigned = matches!(self.role, Role::Candidate(_) | Role::Leader(_));
                (has_campaigned && *term == self.current_term()).then_some(Influence::Earlier)
            }
            _ => None,
        }
    }
}

impl<C: Command> Trial<C> {
    /// Whether the trial makes the decision in `effect`. Vote and replica counts may differ, and committing a later
    /// index also commits the earlier one.
    fn makes_decision(&self, effect: &Effect<C>) -> bool {
        use Effect::Because;
        use Reason::{Elected, MajorityMatched};
        self.effects.iter().any(|own| match (own, effect) {
            (Because(Elected { .. }), Because(Elected { .. })) => true,
            (Because(MajorityMatched { index, .. }), Because(MajorityMatched { index: other, .. })) => index >= other,
            _ => own == effect,
        })
    }
}
