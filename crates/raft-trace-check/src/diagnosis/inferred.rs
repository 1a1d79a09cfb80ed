//! Lists the bugs that fit a violation when the trace does not show the mistake itself.
//!
//! The checker has already named the rule that is usually to blame. Different bugs can leave the same trace, so this
//! module adds those that the trace cannot rule out.

use playground_text::trace as words;
use raft_core::Rule;

use crate::bug::Cause;
use crate::history::{Change, History, MessageKind, Role};
use crate::{Fact, Guarantee, Step, Violation};

/// The rule that the violation points to, and the other bugs that leave the same evidence.
pub(super) fn inferred_causes(history: &History, violation: &Violation) -> Vec<Cause> {
    let Some(rule) = violation.rule else {
        return cause_of_lowered_commit(history, violation).into_iter().collect();
    };
    // The step, if any, in which a server won or committed without a majority: it `had` only so many of the `voters`.
    let counted = violation.led_to.iter().find_map(|step| match step.fact {
        Fact::Counted { had, voters } => Some((step, had as usize, voters as usize)),
        _ => None,
    });
    let is_election = |step: &Step| {
        history
            .changes(step.event as usize)
            .contains(&Change::Role(Role::Leader))
    };
    match (rule, counted) {
        (_, Some((step, votes, voters))) if is_election(step) => causes_of_miscount(history, step, votes, voters),
        (Rule::Majority, Some((_, holders, voters))) => {
            vec![
                Cause::too_few(holders, voters),
                Cause::new(words::blame_match_too_high()),
            ]
        }
        (Rule::CheckPreviousEntry, _) => vec![Cause::of(rule), Cause::new(words::blame_kept_conflict())],
        (Rule::LogUpToDate, _) if violation.led_to.is_empty() => {
            vec![Cause::of(rule), Cause::new(words::blame_too_few())]
        }
        _ => vec![Cause::of(rule)],
    }
}

/// The bugs that can explain why a candidate won with too few `votes`.
fn causes_of_miscount(history: &History, elected: &Step, votes: usize, voters: usize) -> Vec<Cause> {
    let term = history.state_after(elected.event).server(elected.server).term;
    let VoteReplies {
        stale,
        granted,
        refused,
    } = VoteReplies::count(history, elected, term);

    // List each miscount that would have given the candidate a majority. If the trace shows no replies, the common ones
    // all remain possible.
    let has_no_replies = stale + granted + refused == 0;
    let is_majority = |votes: usize| votes * 2 > voters;
    let mut causes = Vec::new();
    if has_no_replies || is_majority(votes + stale) {
        causes.push(Cause::of(Rule::MatchVoteTerm));
    }
    // The candidate's own vote, plus every grant including duplicates.
    if has_no_replies || is_majority(1 + granted) {
        causes.push(Cause::of(Rule::DistinctVotes));
    }
    if is_majority(votes + refused) {
        causes.push(Cause::new(words::blame_counted_refusal()));
    }
    if votes == voters / 2 || has_no_replies || causes.is_empty() {
        causes.push(Cause::too_few(votes, voters));
    }

    // If stale or repeated replies do not explain the win, the candidate may have kept an earlier election's votes.
    let had_votes_before = history.messages().iter().any(|flight| {
        let reply = &flight.message;
        (reply.kind, reply.accepts, reply.to) == (MessageKind::RequestVoteReply, Some(true), Some(elected.server))
            && flight.arrived
            && flight.ended < elected.event
            && reply.term < term
    });
    if (had_votes_before || votes < voters / 2) && !is_majority(votes + stale) && !is_majority(1 + granted) {
        causes.push(Cause::new(words::blame_kept_votes()));
    }
    causes
}

/// The vote replies that a candidate received during one candidacy, including duplicates.
#[derive(Default)]
struct VoteReplies {
    /// Votes that were granted in an earlier term.
    stale: usize,
    granted: usize,
    refused: usize,
}

impl VoteReplies {
    /// Counts backward from the election to the event in which the candidate entered `term`.
    fn count(history: &History, elected: &Step, term: Option<u64>) -> VoteReplies {
        let mut replies = VoteReplies::default();
        for event in (0..=elected.event).rev() {
            let changes = history.changes_on(elected.server, event);
            if changes.iter().any(|change| matches!(change, Change::Term(_))) {
                break;
            }
            for change in changes {
                let Change::Received(id) = *change else { continue };
                let reply = history.message(id);
                if reply.kind != MessageKind::RequestVoteReply {
                    continue;
                }
                if reply.accepts == Some(false) {
                    replies.refused += 1;
                } else if reply.term.is_some() && reply.term < term {
                    replies.stale += 1;
                } else {
                    replies.granted += 1;
                }
            }
        }
        replies
    }
}

/// Explains a commit index that fell when a request arrived. Read literally, the Raft paper's figure 2 lets a delayed
/// request with fewer entries lower a follower's commit index.
fn cause_of_lowered_commit(history: &History, violation: &Violation) -> Option<Cause> {
    let is_request = |change: &Change| match *change {
        Change::Received(id) => history.message(id).kind == MessageKind::AppendEntries,
        _ => false,
    };
    let is_caused_by_request = history.changes(violation.event as usize).iter().any(is_request);
    (violation.guarantee == Guarantee::CommitsNeverFall && is_caused_by_request)
        .then(|| Cause::new(words::blame_lowered_commit()))
}
