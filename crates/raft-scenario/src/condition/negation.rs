//! The negations that follow the subject of a condition, and what they mean for a group of servers.

use playground_text::{hints, mistakes};

use super::{ClientState, Condition, ServerState};
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::server_selector::{ServerSelector, Status};
use crate::times::Times;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Negation {
    /// "does not lead" or "isn't the leader".
    Not,
    /// "no longer leads".
    NoLonger,
    /// "never crashed" or "was never elected".
    Never,
    /// "has no snapshot" or "sent no vote".
    No,
}

impl Negation {
    /// Reads "not", "no longer" or "never", if one follows. "still" is skipped, because it changes nothing.
    pub(super) fn parse(line: &mut Line<'_>) -> Option<Negation> {
        if line.accept_adverb("not") {
            Some(Negation::Not)
        } else if line.accept_adverb("no longer") {
            Some(Negation::NoLonger)
        } else if line.accept_adverb("never") {
            Some(Negation::Never)
        } else {
            line.accept_adverb("still");
            None
        }
    }

    /// Rejects "never" before a state: a condition only sees the current state, not earlier ones. Also rejects
    /// "no longer" before an event, which cannot be undone.
    pub(super) fn check(self, condition: &Condition, start: Line<'_>) -> Result<(), ParseError> {
        let is_state = matches!(
            condition,
            Condition::Server(..)
                | Condition::Member(..)
                | Condition::Client(_, ClientState::Waits | ClientState::Believes(_))
        );
        if is_state && self == Negation::Never {
            let hint = hints::never_or_not();
            return Err(start.error(ParseErrorKind::NeverOfState).with_hint(hint));
        }
        if !is_state && self == Negation::NoLonger {
            return Err(start.error(ParseErrorKind::Invalid(mistakes::no_longer_of_event())));
        }
        Ok(())
    }

    /// Negates a condition for each of these servers: "S1 and S2 do not lead" means that neither does.
    ///
    /// `condition` builds the positive condition for any servers. The result is usually "not (it holds for any of
    /// them)". "Everybody does not lead" is ambiguous and therefore an error.
    pub(super) fn apply(
        self,
        condition: impl Fn(ServerSelector) -> Condition,
        who: ServerSelector,
        start: Line<'_>,
    ) -> Result<Condition, ParseError> {
        let positive = condition(who.clone());
        self.check(&positive, start)?;
        let holds_for_any = match (who, positive) {
            // "everybody has no snapshot" is unambiguous: it negates each server's state.
            (who, Condition::Server(_, state)) if self == Negation::No => {
                return Ok(Condition::Server(who, state.negated()));
            }
            (ServerSelector::List(ids), _) => {
                let each = ids.into_iter().map(|id| vec![condition(ServerSelector::Server(id))]);
                Condition::Either(each.collect())
            }
            // A zone is isolated as a whole.
            (ServerSelector::Zone(_), positive @ Condition::Server(_, ServerState::IsIsolated)) => positive,
            (ServerSelector::Zone(name), _) => condition(ServerSelector::AnyInZone(name)),
            (ServerSelector::AllWith(status), Condition::Happened(..) | Condition::HappenedTimes(..)) => {
                condition(ServerSelector::AnyWith(status))
            }
            (ServerSelector::AllWith(status), _) => return Ok(negate_role(condition(ServerSelector::AnyWith(status)))),
            (ServerSelector::Follower | ServerSelector::Candidate | ServerSelector::Crashed, positive) => {
                return Ok(negate_role(positive));
            }
            (who, _) if who.is_group() || who.is_any() => {
                let hint = hints::negate_group();
                return Err(start.error(ParseErrorKind::NegatedGroup).with_hint(hint));
            }
            (_, positive) => positive,
        };
        Ok(Condition::Not(Box::new(holds_for_any)))
    }
}

/// Negates a condition whose subject is a role.
fn negate_role(positive: Condition) -> Condition {
    use ServerSelector::{AnyWith, Candidate, Crashed, Follower};
    match positive {
        // "the crashed server is no longer down" denies the role itself, so it holds once nobody has that role.
        Condition::Server(Crashed | AnyWith(Status::Crashed), ServerState::IsDown)
        | Condition::Server(Candidate | AnyWith(Status::Candidate), ServerState::IsCandidate(_))
        | Condition::Server(Follower, ServerState::Follows(None)) => Condition::Not(Box::new(positive)),
        _ => Condition::NegatedVerb(Box::new(positive)),
    }
}

impl Condition {
    /// Whether the condition says that an event has not happened, so that waiting cannot make it true.
    pub(crate) fn denies_event(&self) -> bool {
        match self {
            Condition::Not(condition) | Condition::NegatedVerb(condition) => condition.asserts_event(),
            Condition::Either(groups) => groups.iter().flatten().all(Condition::denies_event),
            Condition::HappenedTimes(.., times) | Condition::ClientTimes(.., times) => times.is_upper_bound(),
            Condition::NothingViolated => true,
            _ => false,
        }
    }

    /// Whether the condition says that an event has happened.
    fn asserts_event(&self) -> bool {
        match self {
            Condition::Either(groups) => groups.iter().flatten().all(Condition::asserts_event),
            Condition::Happened(..) | Condition::Ever(_) | Condition::Violated(_) | Condition::Seen(_) => true,
            Condition::Client(_, state) => !matches!(state, ClientState::Waits | ClientState::Believes(_)),
            Condition::HappenedTimes(.., times) | Condition::ClientTimes(.., times) => {
                matches!(times, Times::AtLeast(_))
            }
            _ => false,
        }
    }
}
