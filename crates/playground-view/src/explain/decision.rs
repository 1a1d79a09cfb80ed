//! Describes each decision that a server makes. The page and the reports of `fuzz` and `verify`
//! use these texts. The story adds details that depend on the rest of the cluster, such as the names of entries.

mod elections;
mod membership;
mod reads;
mod replication;
mod snapshots;
mod transfers;

use std::fmt;

use playground_model::Section;
use playground_model::rule_off::{needs_real_majority, why_without};
use playground_text::{Lang, Text, reasons, server, story};
use raft_core::{Command, Node, NodeId, Reason, Rule};

use super::refusals::ignored;
use crate::majorities::quorum_size;

/// What [`Reason::VotesAskedAgain`] means, which depends on the server's role.
pub(crate) fn requested_again(server: u64, voters: u64, is_pre_vote: bool) -> Text {
    let voters = vec![story::voters(voters)];
    if is_pre_vote {
        story::requested_pre_votes_again(server, voters)
    } else {
        story::requested_votes_again(server, voters)
    }
}

/// What a server decided, why, and where to read about it.
pub struct Decision {
    pub what: Text,
    /// `None` for routine decisions, such as heartbeats.
    pub why: Option<Text>,
    pub section: Section,
}

impl Decision {
    /// Describes a decision that `node` has just made. Prefer this to [`Decision::of`], which assumes a voter.
    pub fn by<C: Command>(node: &Node<C>, reason: &Reason) -> Decision {
        let mut decision = Decision::of(node.id(), reason);
        if let Reason::ElectionTimedOut { term, .. } | Reason::ElectionDelayEnded { term, .. } = *reason
            && !node.configuration().is_voter(node.id())
        {
            decision.what = story::started_election_as_non_voter(node.id().0, term.0);
        }
        if let Reason::VotesAskedAgain { servers } = *reason {
            let is_pre_vote = matches!(node.role(), raft_core::Role::PreCandidate(_));
            decision.what = requested_again(node.id().0, servers, is_pre_vote);
        }
        if !needs_real_majority(node.configuration(), node.settings().rules) {
            decision.why = why_with_other_quorum(node, reason, decision.why);
        }
        decision
    }

    /// Describes a decision from its reason alone.
    pub fn of(NodeId(server): NodeId, reason: &Reason) -> Decision {
        match *reason {
            Reason::ElectionTimedOut { term, waited_us } => elections::timed_out(server, term, waited_us),
            Reason::PreVoteBegan { next_term, waited_us } => elections::began_pre_vote(server, next_term, waited_us),
            Reason::PreVoteGranted { to, next_term } => elections::granted_pre_vote(server, to, next_term),
            Reason::PreVoteDenied { to, by } => elections::denied_pre_vote(server, to, by),
            Reason::PreVoteCounted {
                from,
                granted,
                votes,
                needed,
            } => elections::counted_pre_vote(server, from, granted, votes, needed),
            Reason::HeartbeatTimedOut {
                term,
                waited_us,
                delay_us,
            } => elections::began_delay(server, term, waited_us, delay_us),
            Reason::ElectionDelayEnded { term, own_vote } => elections::ended_delay(server, term, own_vote),
            Reason::ElectionPostponed => elections::postponed(server),
            Reason::VotesAskedAgain { servers } => elections::asked_again(server, servers),
            Reason::HigherTerm { from, mine, theirs } => elections::moved_to_term(server, from, mine, theirs),
            Reason::VoteGranted { to, term } => elections::granted_vote(server, to, term),
            Reason::VoteDenied { to, by } => elections::denied_vote(server, to, by),
            Reason::VoteCounted {
                from,
                granted,
                votes,
                needed,
            } => elections::counted_vote(server, from, granted, votes, needed),
            Reason::Elected { term, votes, needed } => elections::won(server, term, votes, needed),
            Reason::LeaderHeard {
                leader,
                term,
                was_candidate,
            } => elections::heard_leader(server, leader, term, was_candidate),
            Reason::QuorumLost { .. } => elections::lost_quorum(server),

            Reason::HeartbeatDue => replication::sent_heartbeats(server),
            Reason::Appended { index, term } => replication::appended(server, index, term),
            Reason::EntriesAccepted {
                from,
                matched,
                appended,
                truncated,
            } => replication::accepted(server, from, matched, appended, truncated),
            Reason::EntriesRejected { from, by } => replication::rejected(server, from, by),
            Reason::NextIndexDecreased { to, next_index } => replication::went_back(server, to, next_index),
            Reason::FollowerLostEntries { from, matched } => replication::reset_match_index(server, from, matched),
            Reason::FollowerMatched { from, matched } => replication::noted_match(server, from, matched),
            Reason::CommitHeld {
                index,
                entry_term,
                current_term,
            } => replication::held_commit(server, index, entry_term, current_term),
            Reason::MajorityMatched { index, servers, needed } => {
                replication::committed(server, index, servers, needed)
            }
            Reason::CommitLearned { from, index } => replication::learned_commit(server, from, index),

            Reason::Removed { index, .. } => membership::resigned(server, index),
            Reason::RemovalReported { from, index } => membership::learned_removal(server, from, index),
            Reason::ConfigurationInForce {
                index,
                voters,
                learners,
                joint,
            } => membership::switched(server, index, voters, learners, joint),

            Reason::TransferBegan { to } => transfers::began(server, to),
            Reason::TimeoutNowSent { to } => transfers::sent_timeout_now(server, to),
            Reason::TimeoutNowReceived { from, term } => transfers::received_timeout_now(server, from, term),
            Reason::TransferAbandoned { to } => transfers::abandoned(server, to),

            Reason::SnapshotNeeded { to, last } => snapshots::began_sending(server, to, last),
            Reason::SnapshotChunkReceived { from, bytes, done } => snapshots::received_chunk(server, from, bytes, done),
            Reason::SnapshotInstalled { last, kept } => snapshots::installed(server, last, kept),
            Reason::Compacted { last, first_index } => snapshots::took(server, last, first_index),

            Reason::ReadWaitsForCommit { .. } => reads::queued(server),
            Reason::ReadIndexStarted { .. } => reads::began_confirming(server),
            Reason::ReadConfirmed { .. } => reads::confirmed(server),
            Reason::LeaseHolds { left_us, .. } => reads::used_lease(server, left_us),

            Reason::Ignored { from, by } => {
                let (why, section) = ignored(by);
                Decision::new(story::ignored_message(server, from.0), why, section)
            }
        }
    }

    fn new(what: Text, why: Text, section: Section) -> Decision {
        Decision {
            what,
            why: Some(why),
            section,
        }
    }

    fn routine(what: Text, section: Section) -> Decision {
        Decision {
            what,
            why: None,
            section,
        }
    }

    /// Adjusts `why` to say that the decision was made without `rule`, which is switched off. `None` changes nothing.
    pub fn without(mut self, rule: Option<Rule>) -> Decision {
        if let Some(rule) = rule {
            self.why = Some(why_without(rule, self.why));
        }
        self
    }
}

/// Corrects the `usual` reason for a node whose quorum a disabled rule has changed. A [`Reason`] always reports the
/// size of a real majority, because it is part of a link's hash.
fn why_with_other_quorum<C: Command>(node: &Node<C>, reason: &Reason, usual: Option<Text>) -> Option<Text> {
    let needed = || quorum_size(node.configuration(), node.settings().rules);
    match *reason {
        Reason::PreVoteCounted { votes, .. } => Some(reasons::pre_votes_so_far(votes, needed()?)),
        Reason::VoteCounted { votes, .. } => Some(reasons::votes_so_far(votes, needed()?)),
        Reason::Elected { votes, .. } => Some(server::won(votes, needed()?)),
        Reason::CommitHeld {
            entry_term,
            current_term,
            ..
        } => Some(reasons::waits_for_own_term(entry_term.0, current_term.0)),
        // The commit may have changed the configuration by which the node counted.
        Reason::MajorityMatched { .. } | Reason::ConfigurationInForce { joint: true, .. } => None,
        _ => usual,
    }
}

/// Formats the decision in English, for the command-line tools.
impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.", self.what.text(Lang::En))?;
        self.why.iter().try_for_each(|why| write!(f, " {}", why.text(Lang::En)))
    }
}
