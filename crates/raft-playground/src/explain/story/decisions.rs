//! Describes servers' decisions for the story, the page's list of events. Each `Story` value is one line.
//!
//! A node reports each decision as a `Reason`. A routine decision gets no line. Any other starts as a plain line, which
//! says what happened and why. That line is then refined with what the reason alone does not tell, such as the server's
//! earlier role and the step's other events. The longer cases are in `elections`, `replication` and `majorities`.

use playground_text::{Text, reasons, story};
use raft_core::aliases::{InvalidMessage, ReadIndexStarted, SnapshotChunkReceived, StaleMessage, TimeoutNowReceived};
use raft_core::{IgnoreReason, Index, NodeId, Reason, VoteDenial};
use raft_sim::{Event, EventKind, Server};

use super::replication::EntryRange;
use super::step::StepContext;
use crate::model::Section::{Dissertation, Paper};
use crate::model::StoryKind::{Consequence, Elected, LostElection, MinorNews, Notable, StartedElection};
use crate::model::{Actor, Role, Story};

impl StepContext<'_> {
    /// The line about a decision, made more precise by what else is known about the step.
    pub(super) fn refined_decision_line(&self, event: &Event, id: NodeId, reason: &Reason) -> Option<Story> {
        let server = id.0;
        // A heartbeat gets a line only if its sender has since fallen silent.
        if let Reason::EntriesAccepted { from, appended: 0, .. } = *reason
            && event.missing_rule.is_none()
        {
            let what = story::restarted_timer(server, self.timeout_after_last_heartbeat_ms(id, from)?);
            let line = Story::new(event, Actor::Server(server), what).of_kind(Consequence);
            return Some(line.because(reasons::late_heartbeat(from.0)).see(Paper("5.2")));
        }
        if is_routine(reason) {
            return None;
        }
        let mut line = self.plain_line(event, id, reason);
        // A server that has just restarted knows no leader, but withholds its vote in case a lease still depends on it.
        if defends_leader(reason) && !self.world().server(id).is_some_and(Server::has_known_leader) {
            line = line.because(reasons::may_owe_lease()).see(Dissertation("6.4.1"));
        }

        Some(match *reason {
            Reason::ElectionTimedOut { waited_us, .. } => {
                self.with_election_reason(id, waited_us, line).of_kind(StartedElection)
            }
            Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. } => {
                let line = match self.role_before(id) {
                    Role::PreCandidate | Role::Candidate => line.because(reasons::attempt_failed()),
                    _ => self.with_drift_note(id, line),
                };
                self.with_forced_timeout(id, line)
            }
            Reason::QuorumLost { .. } => self.with_forced_timeout(id, line).of_kind(Notable),
            Reason::Removed { .. } => line.of_kind(Notable),
            Reason::RemovalReported { .. } => line.of_kind(MinorNews),
            Reason::ElectionDelayEnded { own_vote, .. } => {
                let line = match self.world().voted_for(id) {
                    Some(to) if !own_vote => line.because(reasons::wait_ended_after_vote(to.0)),
                    _ => line,
                };
                self.with_forced_timeout(id, line).of_kind(StartedElection)
            }
            TimeoutNowReceived { .. } => line.of_kind(StartedElection),
            Reason::VotesAskedAgain { .. } => {
                let what = match self.role_before(id) {
                    Role::PreCandidate => story::requested_pre_votes_again(server, self.sent_to(id)),
                    _ => story::requested_votes_again(server, self.sent_to(id)),
                };
                self.with_forced_timeout(id, Story { what, ..line })
                    .of_kind(Consequence)
            }
            Reason::HigherTerm { theirs, .. } => self.new_term_line(id, theirs, line)?,
            // A repeated vote writes nothing to disk and gets no line.
            Reason::VoteGranted { .. } if !self.has_written(id) => return None,
            // A vote does not restart the random wait of a two-stage election.
            Reason::VoteGranted { to, .. } if self.world().waits_to_campaign(id) || !self.shows_election_timer(id) => {
                line.because(reasons::vote_free(to.0)).of_kind(Consequence)
            }
            Reason::VoteGranted { to, .. } => line
                .because(reasons::vote_restarts_timer(reasons::vote_free(to.0)))
                .of_kind(Consequence),
            // A removed server's membership query only looks like a pre-vote request; see the core's `removal.rs`.
            Reason::PreVoteGranted { to, .. } | Reason::PreVoteDenied { to, .. }
                if self.world().node_of(to).is_some_and(|asker| !asker.may_campaign()) =>
            {
                return None;
            }
            Reason::VoteDenied { .. } | Reason::PreVoteGranted { .. } | Reason::PreVoteDenied { .. } => {
                line.of_kind(Consequence)
            }
            Reason::Elected { votes, .. } => self.with_victory_reason(id, votes, line).of_kind(Elected),
            Reason::LeaderHeard { leader, term, .. } if self.role_before(id) == Role::PreCandidate => {
                let what = story::ended_pre_vote(server, leader.0);
                Story { what, ..line }.because(reasons::leader_heard(leader.0, term.0))
            }
            Reason::LeaderHeard { .. } => line.of_kind(LostElection),
            Reason::EntriesAccepted {
                from,
                matched,
                appended,
                truncated,
            } => {
                let first = Index(matched.0 + 1 - appended);
                self.accepted_line(id, from, EntryRange { first, last: matched }, truncated, &line)
            }
            Reason::MajorityMatched { index, .. } => self.committed_line(id, index, line)?,
            Reason::CommitLearned { .. } => self.commit_learned_line(id, line)?,
            Reason::Appended { index, .. } => self.appended_line(id, index, line)?,
            Reason::ConfigurationInForce { index, joint, .. } => self.configuration_line(id, index, joint, line),
            ReadIndexStarted { .. } if self.is_sole_voter(id) => line.because(reasons::sole_voter()),
            Reason::Compacted { .. } | Reason::SnapshotInstalled { .. } => line.of_kind(MinorNews),
            _ => line,
        })
    }

    /// The servers to which a server sent a message in this step.
    fn sent_to(&self, server: NodeId) -> Vec<Text> {
        let events = self.events.iter().filter(|event| event.server == Some(server));
        let sent = events.filter_map(|event| match event.kind {
            EventKind::Sent { to, .. } => Some(story::server(to.0)),
            _ => None,
        });
        sent.collect()
    }

    /// Whether a server started a disk write in this step.
    fn has_written(&self, server: NodeId) -> bool {
        let mut events = self.events.iter().filter(|event| event.server == Some(server));
        events.any(|event| matches!(event.kind, EventKind::WriteIssued { .. }))
    }
}

/// Whether a server withheld its vote because it assumes that there is a leader.
fn defends_leader(reason: &Reason) -> bool {
    match *reason {
        Reason::PreVoteDenied { by, .. } => matches!(by, VoteDenial::LeaderAlive { .. }),
        Reason::Ignored { by, .. } => matches!(by, IgnoreReason::LeaderAlive { .. }),
        _ => false,
    }
}

/// Whether a decision is too routine for a line, such as a heartbeat that changes nothing, a counted vote or a late
/// reply.
fn is_routine(reason: &Reason) -> bool {
    match *reason {
        Reason::VoteCounted { .. }
        | Reason::PreVoteCounted { .. }
        | SnapshotChunkReceived { .. }
        | Reason::HeartbeatDue
        | Reason::FollowerMatched { .. } => true,
        // These reasons appear in the line about the read's answer.
        Reason::ReadConfirmed { .. } | Reason::LeaseHolds { .. } => true,
        Reason::LeaderHeard { was_candidate, .. } => !was_candidate,
        Reason::EntriesAccepted { appended, .. } => appended == 0,
        Reason::Ignored { by, .. } => matches!(
            by,
            IgnoreReason::NotForMe
                | IgnoreReason::UnknownServer
                | IgnoreReason::OldTerm { .. }
                | InvalidMessage
                | StaleMessage
        ),
        _ => false,
    }
}
