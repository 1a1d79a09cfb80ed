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

    // The checker adds a `Counted` step if a server won an election or committed an entry without a majority.
    let miscount = violation
        .led_to
        .iter()
        .find(|step| matches!(step.fact, Fact::Counted { .. }));
    if let Some(step) = miscount
        && let Fact::Counted { had, voters } = step.fact
    {
        let is_election = history
            .changes(step.event as usize)
            .contains(&Change::Role(Role::Leader));
        if is_election {
            return causes_of_miscount(history, step, had as usize, voters as usize);
        }
        if rule == Rule::Majority {
            // The leader either required too few copies, or counted a follower that lacked the entry.
            return vec![
                Cause::too_few(had as usize, voters as usize),
                Cause::new(words::blame_match_too_high()),
            ];
        }
    }

    match rule {
        // A follower also ends up with a wrong entry if it checks correctly but keeps a conflicting entry.
        Rule::CheckPreviousEntry => vec![Cause::of(rule), Cause::new(words::blame_kept_conflict())],
        // No step shows a vote for an outdated log, so a majority that is too small would explain it as well.
        Rule::LogUpToDate if violation.led_to.is_empty() => vec![Cause::of(rule), Cause::new(words::blame_too_few())],
        _ => vec![Cause::of(rule)],
    }
}

/// Lists the bugs that can explain why a candidate won although its `votes` are not a majority of the `voters`.
///
/// The votes are recounted as each bug would count them. For example, a candidate with two of five votes and one grant
/// from an earlier term reaches a majority if it ignores the terms of replies.
fn causes_of_miscount(history: &History, elected: &Step, votes: usize, voters: usize) -> Vec<Cause> {
    let term = history.state_after(elected.event).server(elected.server).term;
    let replies = VoteReplies::count(history, elected, term);

    let is_majority = |votes: usize| votes * 2 > voters;
    let wins_with_stale_grants = is_majority(votes + replies.stale);
    // The 1 is the candidate's own vote.
    let wins_with_duplicates = is_majority(1 + replies.granted);
    let wins_with_refusals = is_majority(votes + replies.refused);
    // If the trace shows no replies, all the common bugs remain possible.
    let has_no_replies = replies.stale + replies.granted + replies.refused == 0;

    let mut causes = Vec::new();
    if wins_with_stale_grants || has_no_replies {
        causes.push(Cause::of(Rule::MatchVoteTerm));
    }
    if wins_with_duplicates || has_no_replies {
        causes.push(Cause::of(Rule::DistinctVotes));
    }
    if wins_with_refusals {
        causes.push(Cause::new(words::blame_counted_refusal()));
    }

    // The size of a majority may be off by one. A wrong size is also the fallback if no recount fits.
    let is_one_vote_short = votes == voters / 2;
    if is_one_vote_short || has_no_replies || causes.is_empty() {
        causes.push(Cause::too_few(votes, voters));
    }

    // If stale or repeated replies do not explain the win, the candidate may have kept an earlier election's votes.
    let is_several_votes_short = votes < voters / 2;
    let may_have_kept_votes = has_received_earlier_grant(history, elected, term) || is_several_votes_short;
    if may_have_kept_votes && !wins_with_stale_grants && !wins_with_duplicates {
        causes.push(Cause::new(words::blame_kept_votes()));
    }
    causes
}

/// Whether the candidate had received a vote from before `term`, or from an unknown term, before it was elected.
fn has_received_earlier_grant(history: &History, elected: &Step, term: Option<u64>) -> bool {
    history.messages().iter().any(|flight| {
        let reply = &flight.message;
        let is_grant = reply.kind == MessageKind::RequestVoteReply && reply.accepts == Some(true);
        let was_received = reply.to == Some(elected.server) && flight.arrived && flight.ended < elected.event;
        is_grant && was_received && reply.term < term
    })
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
