//! Failures: where a run deviated from its script.

use std::fmt;

use playground_text::{Lang, Text, failures, hints, mistakes};
use raft_core::{Instant, NodeId, Refusal};

use crate::evaluate::Evidence;
use crate::failure_kind::{Defeat, FailureKind};
use crate::invalid::describe_settings_error;
use crate::tool::Objection;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The line number, counted from 1, or 0 if the failure concerns the whole script.
    pub line: usize,
    /// The text of the line.
    pub text: String,
    pub at: Instant,
    pub kind: FailureKind,
    /// The part of the cluster's state that the condition asks about, or else each server's role. If a named server
    /// does not exist, this lists the servers that do. If the script was stopped, it names the exceeded limit and how
    /// to stay within it.
    pub situation: Text,
    pub evidence: Evidence,
}

impl Failure {
    /// The line, the time and the [message](Failure::message).
    pub fn describe(&self) -> Text {
        match self.line {
            0 => failures::at_time(self.at.0, self.message()),
            line => failures::in_line(line as u64, self.at.0, self.message()),
        }
    }

    /// What failed, without the line, the time and the [situation](Failure::situation).
    pub fn message(&self) -> Text {
        let line_text = &self.text;
        let message = match &self.kind {
            FailureKind::TimedOut => failures::timed_out(line_text),
            FailureKind::TrueTooEarly => failures::true_too_early(line_text),
            FailureKind::TimePassed => failures::time_passed(line_text),
            FailureKind::NoServer(id) => failures::no_server(id.0, line_text),
            FailureKind::NoZone => failures::no_zone(line_text),
            FailureKind::NotActive(id) => failures::not_active(id.0, line_text),
            FailureKind::NotWaiting(client) => failures::not_waiting(client.0, line_text),
            FailureKind::NotWriting(id) => failures::not_writing(id.0, line_text),
            FailureKind::Refused { by: None, request, .. } => {
                mistakes::with_hint(failures::no_leader_to(request), hints::wait_for_leader())
            }
            FailureKind::Refused {
                by: Some(by),
                request,
                why,
                wait_for,
            } => {
                let hint = match wait_for {
                    _ if *why == Refusal::NothingCommittedInTerm => hints::wait_for_own_entry(by.0),
                    Some(index) => hints::wait_for_commit(by.0, index.0),
                    None => hints::expect_refusal(by.0),
                };
                mistakes::with_hint(failures::refused(by.0, request, describe_refusal(*why)), hint)
            }
            FailureKind::NoMatch => failures::no_match(line_text),
            FailureKind::NoMessage => failures::no_message(line_text),
            FailureKind::Settings(error) => failures::cannot_set(describe_settings_error(*error), line_text),
            FailureKind::False => failures::not_true(line_text),
            FailureKind::CannotTell(why) => failures::cannot_tell(why.text(), line_text),
            FailureKind::NotElected(id, why) => describe_defeat(*id, *why),
            FailureKind::NotAMember(id) => failures::not_a_member(id.0, line_text),
            FailureKind::OtherZone => failures::other_zone(line_text),
            FailureKind::OneSided => mistakes::with_hint(failures::one_sided(line_text), hints::name_other_side()),
            FailureKind::Violated(property) => mistakes::with_hint(
                failures::violated(property.id()),
                hints::expect_violation(property.id()),
            ),
            FailureKind::TrueChoices(count) => failures::true_choices(*count as u64, line_text),
            FailureKind::NotSolved => failures::not_solved(),
            FailureKind::NotAllowed(Objection { nth, tool, .. }) => failures::not_allowed(*nth, tool.name()),
            FailureKind::OtherMoves(moves) => mistakes::with_hint(failures::other_moves(), hints::state_moves(*moves)),
            FailureKind::SolvesItself => failures::solves_itself(),
            FailureKind::TooManySteps => failures::stopped(line_text),
        };
        message.shortened()
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe().text(Lang::En))
    }
}

fn describe_defeat(NodeId(server): NodeId, why: Defeat) -> Text {
    match why {
        Defeat::NotAVoter => failures::learner_cannot_win(server),
        Defeat::LogBehind => failures::log_cannot_win(server),
        Defeat::RuleOff(rule) => failures::cannot_win_without(server, rule.id()),
        Defeat::Unreachable => failures::voters_unreachable(server),
        Defeat::NoVotesInTime => failures::no_votes_in_time(server),
        Defeat::SteppedDown => failures::did_not_stay_leader(server),
    }
}

fn describe_refusal(why: Refusal) -> Text {
    match why {
        Refusal::NotLeader { leader: Some(leader) } => failures::other_leader(leader.0),
        Refusal::NotLeader { leader: None } => failures::unknown_leader(),
        Refusal::Transferring { to } => failures::transferring(to.0),
        Refusal::ChangeUnderWay { index } => failures::change_under_way(index.0),
        Refusal::NothingCommittedInTerm => failures::nothing_committed(),
        Refusal::NoVoters => failures::no_voters(),
        Refusal::NotAVoter => failures::not_a_voter(),
        Refusal::NoChange => failures::no_change(),
        Refusal::NoLeases => failures::no_leases(),
        Refusal::TooMuchUncommitted { bytes } => failures::too_much_uncommitted(bytes),
    }
}
