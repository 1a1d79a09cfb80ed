//! Describes servers' decisions for the story, the page's list of events. Each `Story` value is one line.
//!
//! A node reports each decision as a `Reason`. A routine decision gets no line. Any other starts as a plain line, which
//! says what happened and why. That line is then refined with what the reason alone does not tell, such as the server's
//! earlier role and the step's other events. The longer cases are in `elections`, `replication` and `majorities`.
//!
//! On a line, `because` replaces the reason, `see` cites a section of the paper or the dissertation, and `of_kind`
//! classifies the event, which decides how prominently the page shows it.

use playground_model::Section::{Dissertation, Paper};
use playground_model::StoryKind::{Consequence, Elected, LostElection, MinorNews, Notable, StartedElection};
use playground_model::{Actor, Role, Story};
use playground_text::{Text, reasons, story};
use raft_core::{EntriesRejection, IgnoreReason, Index, NodeId, Reason, Term, VoteDenial};
use raft_sim::{Event, EventKind, Server};

use super::replication::EntryRange;
use super::step::StepContext;

impl StepContext<'_> {
    /// The line about a decision, made more precise by what else is known about the step.
    pub(super) fn refined_decision_line(&self, event: &Event, server: NodeId, reason: &Reason) -> Option<Story> {
        // A request that appends nothing counts as a heartbeat, unless a switched-off rule affected its acceptance.
        if let Reason::EntriesAccepted { from, appended: 0, .. } = *reason
            && event.missing_rule.is_none()
        {
            return self.late_heartbeat_line(event, server, from);
        }
        if is_routine(reason) {
            return None;
        }
        let mut line = self.plain_line(event, server, reason);
        // A server that has just restarted knows no leader, but withholds its vote in case a lease still depends on it.
        if defends_leader(reason) && !self.world().server(server).is_some_and(Server::has_known_leader) {
            line = line.because(reasons::may_owe_lease()).see(Dissertation("6.4.1"));
        }
        self.refine_plain_line(server, reason, line)
    }

    /// The line about a heartbeat whose sender is now paused or no longer leads. Such a heartbeat matters because it
    /// postpones the next election. Other heartbeats get no line.
    fn late_heartbeat_line(&self, event: &Event, follower: NodeId, from: NodeId) -> Option<Story> {
        let timeout_ms = self.timeout_after_last_heartbeat_ms(follower, from)?;
        let what = story::restarted_timer(follower.0, timeout_ms);
        let line = Story::new(event, Actor::Server(follower.0), what).of_kind(Consequence);
        Some(line.because(reasons::late_heartbeat(from.0)).see(Paper("5.2")))
    }

    /// Adjusts the wording and kind of a decision's plain line. Returns `None` if it turns out not to be worth showing.
    fn refine_plain_line(&self, server: NodeId, reason: &Reason, line: Story) -> Option<Story> {
        Some(match *reason {
            // Timeouts and stepping down. `with_forced_timeout` replaces the reason if the user triggered the timeout.
            Reason::ElectionTimedOut { waited_us, .. } => self
                .with_election_reason(server, waited_us, line)
                .of_kind(StartedElection),
            Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. } => {
                let line = match self.role_before(server) {
                    Role::PreCandidate | Role::Candidate => line.because(reasons::attempt_failed()),
                    _ => self.with_drift_note(server, line),
                };
                self.with_forced_timeout(server, line)
            }
            Reason::QuorumLost { .. } => self.with_forced_timeout(server, line).of_kind(Notable),
            Reason::Removed { .. } => line.of_kind(Notable),
            Reason::RemovalReported { .. } => line.of_kind(MinorNews),
            Reason::ElectionDelayEnded { own_vote, .. } => {
                let line = match self.world().voted_for(server) {
                    Some(to) if !own_vote => line.because(reasons::wait_ended_after_vote(to.0)),
                    _ => line,
                };
                self.with_forced_timeout(server, line).of_kind(StartedElection)
            }
            Reason::TimeoutNowReceived { .. } => line.of_kind(StartedElection),
            Reason::VotesAskedAgain { .. } => {
                let what = match self.role_before(server) {
                    Role::PreCandidate => story::requested_pre_votes_again(server.0, self.sent_to(server)),
                    _ => story::requested_votes_again(server.0, self.sent_to(server)),
                };
                self.with_forced_timeout(server, Story { what, ..line })
                    .of_kind(Consequence)
            }

            // Terms, votes and the outcome of an election.
            Reason::HigherTerm { theirs, .. } => self.new_term_line(server, theirs, line)?,
            // A server that stays in a lower term can vote twice in this one, so the usual reason does not apply.
            Reason::VoteGranted { term, .. } if self.is_behind_term(server, term) => Story { why: None, ..line },
            Reason::VoteGranted { to, .. } => self.granted_vote_line(server, to, line)?,
            // A server that may not campaign sends a pre-vote request only to learn whether it has been removed (see
            // the core's `removal.rs`), so the reply is not part of an election.
            Reason::PreVoteGranted { to, .. } | Reason::PreVoteDenied { to, .. }
                if self.world().node_of(to).is_some_and(|asker| !asker.may_campaign()) =>
            {
                return None;
            }
            Reason::VoteDenied {
                to,
                by: VoteDenial::LowerTerm { theirs, .. },
            } => self.with_lateness(to, theirs, line).of_kind(Consequence),
            Reason::VoteDenied { .. } | Reason::PreVoteGranted { .. } | Reason::PreVoteDenied { .. } => {
                line.of_kind(Consequence)
            }
            Reason::Elected { votes, .. } => self.with_victory_reason(server, votes, line).of_kind(Elected),
            Reason::LeaderHeard { leader, term, .. } if self.role_before(server) == Role::PreCandidate => {
                let what = story::ended_pre_vote(server.0, leader.0);
                Story { what, ..line }.because(reasons::leader_heard(leader.0, term.0))
            }
            Reason::LeaderHeard { .. } => line.of_kind(LostElection),

            // Replication, reads and snapshots.
            Reason::EntriesAccepted {
                from,
                matched,
                appended,
                truncated,
            } => {
                let first = Index(matched.0 + 1 - appended);
                self.accepted_line(server, from, EntryRange { first, last: matched }, truncated, &line)
            }
            // A server that knows of its removal accepts committed entries from any term (see the core's `removal.rs`),
            // so the term need not be why it rejected these.
            Reason::EntriesRejected {
                from,
                by: EntriesRejection::LowerTerm { .. },
            } if self.may_know_of_removal(server, from) => Story { why: None, ..line },
            Reason::EntriesRejected {
                from,
                by: EntriesRejection::LowerTerm { theirs, .. },
            } => self.with_lateness(from, theirs, line),
            Reason::MajorityMatched { index, .. } => self.committed_line(server, index, line)?,
            Reason::CommitLearned { from, .. } => self.commit_learned_line(server, from, line)?,
            Reason::Appended { index, .. } => self.appended_line(server, index, line)?,
            Reason::ConfigurationInForce { index, voters: 1.., .. } => self.configuration_line(server, index, line),
            Reason::ReadIndexStarted { .. } if self.is_sole_voter(server) => line.because(reasons::sole_voter()),
            Reason::Compacted { .. } | Reason::SnapshotInstalled { .. } => line.of_kind(MinorNews),
            _ => line,
        })
    }

    /// The line about a vote, which also says so if the vote visibly restarted the voter's election timer.
    fn granted_vote_line(&self, voter: NodeId, candidate: NodeId, line: Story) -> Option<Story> {
        // A repeated vote writes nothing to disk and gets no line.
        if !self.has_written(voter) {
            return None;
        }
        let mut why = reasons::vote_free(candidate.0);
        // In a two-stage election, a server waits a random time before it campaigns. A vote does not restart that wait.
        if !self.world().waits_to_campaign(voter) && self.shows_election_timer(voter) {
            why = reasons::vote_restarts_timer(why);
        }
        Some(line.because(why).of_kind(Consequence))
    }

    /// Calls a message late if its sender has left the term that it was `sent_in`.
    fn with_lateness(&self, sender: NodeId, sent_in: Term, line: Story) -> Story {
        match self.current_term(sender) {
            Some(term) if term > sent_in => line.and(reasons::arrived_late(sender.0, term.0)),
            _ => line,
        }
    }

    fn is_behind_term(&self, server: NodeId, term: Term) -> bool {
        let node = self.world().node_of(server);
        node.is_some_and(|node| node.current_term() < term)
    }

    /// Whether `server` is no longer in `leader`'s configuration, and has stopped campaigning.
    fn may_know_of_removal(&self, server: NodeId, leader: NodeId) -> bool {
        let members = self.world().configuration(leader);
        let is_removed = members.is_some_and(|members| !members.contains(server));
        is_removed && self.world().node_of(server).is_some_and(|node| !node.may_campaign())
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
        | Reason::SnapshotChunkReceived { .. }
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
                | IgnoreReason::InvalidMessage
                | IgnoreReason::StaleMessage
        ),
        _ => false,
    }
}
