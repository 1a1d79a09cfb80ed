//! Describes each decision that a server makes. The page, the `fuzz` and `verify` reports and the core's transcripts
//! all use these texts. The story adds details that depend on the rest of the cluster, such as the names of entries.

use std::fmt;

use playground_text::{Lang, Text, events, messages, reasons, server as roles, story};
use raft_core::aliases::{
    NextIndexDecreased, ReadIndexStarted, SnapshotChunkReceived, TimeoutNowReceived, TimeoutNowSent,
};
use raft_core::{Index, NodeId, Reason, Rule};

use super::refusals::{denied, ignored, rejected};
use super::rule_off::why_without;
use crate::model::Section::{self, Dissertation, Paper};

/// What a server decided, why, and where to read about it.
pub struct Decision {
    pub what: Text,
    /// `None` for routine decisions, such as heartbeats.
    pub why: Option<Text>,
    pub section: Section,
}

impl Decision {
    pub fn of(NodeId(server): NodeId, reason: &Reason) -> Decision {
        let routine = |what, section| Decision {
            what,
            why: None,
            section,
        };
        let counted = |granted, vote: fn(u64, u64) -> Text| if granted { vote } else { events::noted_denial };
        let (what, (why, section)) = match *reason {
            // The model checker has no clocks.
            Reason::ElectionTimedOut { term, waited_us: 0 } => {
                return routine(story::started_election(server, term.0), Paper("5.2"));
            }
            Reason::ElectionTimedOut { term, waited_us } => (
                story::started_election(server, term.0),
                (reasons::election_timed_out(waited_us / 1_000), Paper("5.2")),
            ),
            Reason::PreVoteBegan { next_term, waited_us } => (
                story::started_pre_vote(server, next_term.0),
                (reasons::checks_before_election(waited_us / 1_000), Dissertation("9.6")),
            ),
            Reason::PreVoteGranted { to, next_term } => (
                messages::grants_pre_vote(server, to.0, next_term.0),
                (reasons::no_leader_heard(to.0), Dissertation("9.6")),
            ),
            Reason::PreVoteDenied { to, by } => (messages::denies_pre_vote(server, to.0), denied(server, to.0, by)),
            Reason::HeartbeatTimedOut {
                term,
                waited_us,
                delay_us,
            } => (
                story::waits_to_campaign(server, term.0, delay_us / 1_000),
                (reasons::heartbeat_timed_out(waited_us / 1_000), Paper("5.2")),
            ),
            Reason::ElectionDelayEnded { term, own_vote: true } => (
                story::started_election(server, term.0),
                (reasons::wait_ended(), Paper("5.2")),
            ),
            Reason::ElectionDelayEnded { term, own_vote: false } => (
                story::started_election_without_own_vote(server, term.0),
                (reasons::wait_ended(), Paper("5.2")),
            ),
            TimeoutNowReceived { from, term } => (
                story::started_election(server, term.0),
                (reasons::leader_transfers(from.0), Dissertation("3.10")),
            ),
            Reason::VotesAskedAgain { servers } => (
                story::requested_votes_again(server, vec![story::voters(servers)]),
                (reasons::no_reply(), Paper("5.1")),
            ),
            Reason::HigherTerm { from, mine, theirs } => (
                story::moved_to_term(server, theirs.0),
                (reasons::higher_term(from.0, mine.0, theirs.0), Paper("5.1")),
            ),
            Reason::VoteGranted { to, term } => (
                story::granted_vote(server, to.0, term.0),
                (reasons::vote_free(to.0), Paper("5.2")),
            ),
            Reason::VoteDenied { to, by } => (story::denied_vote(server, to.0), denied(server, to.0, by)),
            Reason::VoteCounted {
                from,
                granted,
                votes,
                needed,
            } => {
                let what = counted(granted, events::counted_vote);
                (
                    what(server, from.0),
                    (reasons::votes_so_far(votes, needed), Paper("5.2")),
                )
            }
            Reason::PreVoteCounted {
                from,
                granted,
                votes,
                needed,
            } => {
                let what = counted(granted, events::counted_pre_vote);
                (
                    what(server, from.0),
                    (reasons::votes_so_far(votes, needed), Dissertation("9.6")),
                )
            }
            Reason::Elected { term, votes, needed } => (
                story::elected(server, term.0),
                (roles::won(votes, needed), Paper("5.2")),
            ),
            Reason::LeaderHeard {
                leader,
                term,
                was_candidate,
            } => {
                let what = if was_candidate {
                    story::lost_election
                } else {
                    events::follows
                };
                (
                    what(server, leader.0),
                    (reasons::another_won(leader.0, term.0), Paper("5.2")),
                )
            }
            Reason::ElectionPostponed => (
                story::postponed_election(server),
                (reasons::disk_is_busy(), Paper("5.2")),
            ),
            Reason::QuorumLost { .. } => (story::resigned(server), (reasons::quorum_lost(), Dissertation("6.2"))),

            Reason::HeartbeatDue => return routine(events::sent_heartbeats(server), Paper("5.2")),
            Reason::Appended { index, term } => {
                return routine(events::appended(server, index.0, term.0), Paper("5.3"));
            }
            Reason::EntriesAccepted {
                from,
                matched,
                appended,
                truncated,
            } => {
                return routine(
                    events::accepted(server, from.0, matched.0, appended, truncated),
                    Paper("5.3"),
                );
            }
            Reason::EntriesRejected { from, by } => (story::rejected_entries(server, from.0), rejected(from.0, by)),
            NextIndexDecreased { to, next_index } => (
                story::went_back(server, to.0, next_index.0),
                (reasons::follower_differs(to.0), Paper("5.3")),
            ),
            Reason::FollowerLostEntries { from, matched } => (
                story::reset_match_index(server, from.0),
                (reasons::follower_lost_entries(from.0, matched.0), Dissertation("3.8")),
            ),
            Reason::FollowerMatched { from, matched } => {
                return routine(events::matched(server, from.0, matched.0), Paper("5.3"));
            }
            Reason::CommitHeld {
                index,
                entry_term,
                current_term,
            } => (
                story::held_commit(server, index.0),
                (reasons::of_earlier_term(entry_term.0, current_term.0), Paper("5.4.2")),
            ),
            Reason::MajorityMatched { index, servers, needed } => (
                events::committed(server, index.0),
                (reasons::replicas(servers, needed), Paper("5.3")),
            ),
            Reason::CommitLearned { from, index } => (
                events::committed(server, index.0),
                (reasons::leader_committed(from.0, index.0), Paper("5.3")),
            ),

            Reason::Removed { index, .. } => (story::resigned(server), (reasons::removed(index.0), Paper("6"))),
            Reason::RemovalReported { from, index } => (
                story::learned_removal(server),
                (reasons::removal_reported(from.0, index.0), Dissertation("4.2.3")),
            ),
            Reason::ConfigurationInForce {
                index,
                voters,
                learners,
                joint,
            } => {
                let mut members = vec![story::voters(voters)];
                members.extend((learners > 0).then(|| story::learners(learners)));
                match joint {
                    true => (
                        story::entered_joint_consensus(server, members),
                        (reasons::joint_consensus(index.0), Paper("6")),
                    ),
                    false => (
                        story::switched_configuration(server, members),
                        (reasons::latest_configuration(index.0), Paper("6")),
                    ),
                }
            }
            Reason::TransferBegan { to } => (
                story::started_transfer(server, to.0),
                (reasons::successor_catches_up(to.0), Dissertation("3.10")),
            ),
            TimeoutNowSent { to } => (
                story::sent_timeout_now(server, to.0),
                (reasons::successor_has_all(to.0), Dissertation("3.10")),
            ),
            Reason::TransferAbandoned { to } => (
                story::abandoned_transfer(server, to.0),
                (reasons::successor_silent(to.0), Dissertation("3.10")),
            ),

            Reason::SnapshotNeeded { to, last } => (
                story::started_snapshot(server, to.0, last.index.0),
                (reasons::entries_compacted(to.0), Paper("7")),
            ),
            SnapshotChunkReceived { from, bytes, done } => {
                let what = if done { events::has_snapshot } else { events::has_bytes };
                return routine(what(server, from.0, bytes), Paper("7"));
            }
            Reason::SnapshotInstalled { last, kept } => {
                let why = match kept {
                    0 => reasons::snapshot_replaced_log(),
                    _ => reasons::snapshot_kept_entries(kept),
                };
                (story::installed_snapshot(server, last.index.0), (why, Paper("7")))
            }
            Reason::Compacted { last, first_index } => {
                let why = match first_index {
                    Index(1) => reasons::log_not_compacted(),
                    Index(first) => reasons::log_compacted(first),
                };
                (story::took_snapshot(server, last.index.0), (why, Paper("7")))
            }

            Reason::ReadWaitsForCommit { .. } => (
                story::queued_read(server),
                (reasons::nothing_committed_in_term(), Paper("8")),
            ),
            ReadIndexStarted { .. } => (
                story::confirms_leadership(server),
                (reasons::may_be_deposed(), Paper("8")),
            ),
            Reason::ReadConfirmed { .. } => (
                events::read_ready(server),
                (reasons::leadership_confirmed(), Paper("8")),
            ),
            Reason::LeaseHolds { left_us, .. } => (
                events::read_ready(server),
                (reasons::lease_valid(left_us / 1_000), Dissertation("6.4.1")),
            ),
            Reason::Ignored { from, by } => (story::ignored_message(server, from.0), ignored(by)),
        };
        let why = Some(why);
        Decision { what, why, section }
    }

    /// Adjusts the reason if a disabled rule changed the decision.
    pub fn without(mut self, rule: Option<Rule>) -> Decision {
        if let Some(rule) = rule {
            self.why = Some(why_without(rule, self.why));
        }
        self
    }
}

/// Formats the decision in English, for the command-line tools.
impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.", self.what.text(Lang::En))?;
        self.why.iter().try_for_each(|why| write!(f, " {}", why.text(Lang::En)))
    }
}
