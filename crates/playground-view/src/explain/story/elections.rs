//! Describes timeouts, the start of an election and changes of term for the story, the page's list of events.
//!
//! A method that takes a `line` gets the generic description of a server's decision, and refines it with the other
//! events of the same simulation step.

use playground_model::StoryKind::{Consequence, Notable};
use playground_model::{Role, Story};
use playground_text::{reasons, story};
use raft_core::{Body, NodeId, Reason, Term};
use raft_sim::{Event, EventKind, InFlight, MessageId};

use super::step::{StepContext, is_made_to_time_out};
use crate::explain::flight::between_servers;

/// What a request for a vote says beyond the voter's decision. The world forgets a message as it arrives.
#[derive(Debug)]
pub(super) struct VoteRequest {
    id: MessageId,
    pub(super) term: Term,
    pub(super) is_pre_vote: bool,
}

impl VoteRequest {
    pub(super) fn of(flight: &InFlight) -> Option<VoteRequest> {
        let (_, message) = between_servers(flight)?;
        let is_pre_vote = matches!(message.body, Body::RequestPreVote { .. });
        (is_pre_vote || matches!(message.body, Body::RequestVote { .. })).then_some(VoteRequest {
            id: flight.id,
            term: message.term,
            is_pre_vote,
        })
    }
}

impl StepContext<'_> {
    pub(super) fn arrived_vote_request(&self) -> Option<&VoteRequest> {
        let EventKind::Delivered { message, .. } = self.events.first()?.kind else {
            return None;
        };
        self.before.vote_requests.iter().find(|request| request.id == message)
    }

    /// Adds the reason for an election. With PreVote, the timeout already had its own line, so the reason is the
    /// majority of pre-votes.
    pub(super) fn with_election_reason(&self, server: NodeId, waited_us: u64, line: Story) -> Story {
        let pre_vote_counts = self.reasons(server).filter_map(|reason| match *reason {
            // The server's own pre-vote.
            Reason::PreVoteBegan { .. } => Some(1),
            Reason::PreVoteCounted { votes, .. } => Some(votes),
            _ => None,
        });
        if let Some(votes) = pre_vote_counts.last() {
            return self.with_pre_vote_reason(server, votes, line);
        }
        let line = match self.why_not_elected(server) {
            Some(why) => self
                .with_drift_note(server, line.because(reasons::no_majority(waited_us / 1_000)))
                .and(why),
            // PreVote has been switched off meanwhile.
            None if self.role_before(server) == Role::PreCandidate => line.because(reasons::attempt_failed()),
            None => self.with_drift_note(server, line),
        };
        self.with_forced_timeout(server, line)
    }

    /// Replaces the reason if the user triggered the timeout. The server's clock has jumped, so its waiting time would
    /// be misleading.
    pub(super) fn with_forced_timeout(&self, server: NodeId, line: Story) -> Story {
        let is_decision = |event: &&Event| event.server == Some(server) && matches!(event.kind, EventKind::Because(_));
        let mut decisions = self.events.iter().filter(is_decision);
        if decisions.any(|decision| is_made_to_time_out(self.timeline.events(), decision)) {
            line.because(reasons::made_to_time_out())
        } else {
            line
        }
    }

    /// Qualifies the waiting time in a reason if the server's clock drifts.
    pub(super) fn with_drift_note(&self, server: NodeId, line: Story) -> Story {
        match self.world().drift_ppm(server) {
            0 => line,
            _ => line.and(reasons::by_own_clock()),
        }
    }

    /// The line about a server moving to a higher term. A follower that also votes gets no such line, because the line
    /// about its vote names the term.
    pub(super) fn new_term_line(&self, id: NodeId, Term(term): Term, line: Story) -> Option<Story> {
        let server = id.0;
        let voted = |reason: &Reason| matches!(reason, Reason::VoteGranted { .. });
        let what = match self.role_before(id) {
            Role::Leader => {
                let what = story::stepped_down(server, term);
                return Some(Story { what, ..line }.of_kind(Notable));
            }
            Role::Candidate => story::ended_candidacy(server, term),
            _ if self.reasons(id).any(voted) => return None,
            _ => return Some(line.of_kind(Consequence)),
        };
        Some(Story { what, ..line })
    }

    /// A follower's new election timeout, if the leader that it just heard from has since fallen silent. Every
    /// heartbeat resets the timer, but only the last one determines who times out first.
    pub(super) fn timeout_after_last_heartbeat_ms(&self, server: NodeId, leader: NodeId) -> Option<u64> {
        let is_leading = self.role(leader) == Some(Role::Leader) && !self.world().is_paused(leader);
        if is_leading || !self.shows_election_timer(server) {
            return None;
        }
        Some(self.world().election_timeout_us(server)? / 1_000)
    }

    /// The ring and the inspector show a follower's election timer only if it is a voter in its own configuration.
    pub(super) fn shows_election_timer(&self, server: NodeId) -> bool {
        self.world()
            .configuration(server)
            .is_some_and(|members| members.is_voter(server))
    }
}
