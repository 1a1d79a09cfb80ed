//! Lines about servers' decisions.
//!
//! A node reports each decision as a `Reason`. A routine decision gets no line. Any other starts as a plain line, which
//! says what happened and why. The methods here refine that line with what the reason alone does not tell, such as the
//! server's earlier role and the step's other events. Most of them take the line and return the refined one.

use playground_text::{Text, reasons, story};
use raft_core::aliases::{InvalidMessage, ReadIndexStarted, SnapshotChunkReceived, StaleMessage, TimeoutNowReceived};
use raft_core::{IgnoreReason, Index, NodeId, Payload, Reason, Rule, Term, VoteDenial};
use raft_sim::{Event, EventKind, Server};

use super::step::{StepContext, is_made_to_time_out};
use crate::explain::rule_off::missing_joint_rule;
use crate::model::Section::{Dissertation, Paper};
use crate::model::StoryKind::{
    Appended, Committed, Consequence, Elected, LostElection, MinorNews, Notable, StartedElection,
};
use crate::model::{Actor, Role, Story, label};

/// Consecutive log entries, including both ends.
#[derive(Clone, Copy)]
struct EntryRange {
    first: Index,
    last: Index,
}

impl StepContext<'_> {
    /// The line about a decision, made more precise by what else is known about the step.
    pub(super) fn decided(&self, event: &Event, id: NodeId, reason: &Reason) -> Option<Story> {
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
        if defends_leader(reason) && !self.world().server(id).is_some_and(Server::has_known_leader) {
            line = line.because(reasons::may_owe_lease()).see(Dissertation("6.4.1"));
        }

        Some(match *reason {
            Reason::ElectionTimedOut { waited_us, .. } => {
                self.why_election(id, waited_us, line).of_kind(StartedElection)
            }
            Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. } => {
                let line = match self.role_before(id) {
                    Role::PreCandidate | Role::Candidate => line.because(reasons::attempt_failed()),
                    _ => self.by_own_clock(id, line),
                };
                self.with_forced_timeout(id, line)
            }
            Reason::QuorumLost { .. } => self.with_forced_timeout(id, line).of_kind(Notable),
            Reason::Removed { .. } => line.of_kind(Notable),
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
            Reason::HigherTerm { theirs, .. } => self.moved_to_term(id, theirs, line)?,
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
            Reason::Elected { votes, .. } => self.why_elected(id, votes, line).of_kind(Elected),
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

    /// The line about entries that a follower has accepted, after deleting `truncated` entries of its own.
    fn accepted_line(&self, id: NodeId, from: NodeId, entries: EntryRange, truncated: u64, line: &Story) -> Story {
        let (what, why) = self.describe_append(id, from, entries, truncated);
        let mut line = Story { what, why, ..*line };
        if let Some(ms) = self.timeout_after_last_heartbeat_ms(id, from) {
            line = line.and(reasons::entries_restart_timer(ms));
        }
        match self.payload(id, entries.first, entries.last) {
            _ if truncated > 0 => line.of_kind(Notable),
            Some(Payload::NoOp) => line.of_kind(Consequence),
            _ => line,
        }
    }

    /// The line about a leader that has advanced its commit index to `index`.
    fn committed_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        let EntryRange { first, last } = self.applied_range(id)?;
        let is_no_op = matches!(self.payload(id, first, last), Some(Payload::NoOp));
        let what = story::committed(id.0, self.entries(id, first, last));
        let kind = if is_no_op { Consequence } else { Committed };
        Some(self.why_committed(id, index, Story { what, kind, ..line }))
    }

    /// The line about a follower that has learned of a commit and applied the entries.
    fn commit_learned_line(&self, id: NodeId, line: Story) -> Option<Story> {
        let EntryRange { first, last } = self.applied_range(id)?;
        // The leader's line is enough for no-ops and configurations.
        if let Some(Payload::NoOp | Payload::Configuration(_)) = self.payload(id, first, last) {
            return None;
        }
        let what = story::applied(id.0, self.entries(id, first, last));
        let line = Story { what, ..line }.of_kind(Consequence);
        let skips_duplicates = self.world().rules().has(Rule::DeduplicateRetries);
        Some(match label::original(last, |index| self.world().entry(id, index)) {
            Some(original) if first == last && skips_duplicates => line.and(reasons::without_effect(original.0)),
            _ => line,
        })
    }

    /// The line about an entry that a leader has appended.
    fn appended_line(&self, id: NodeId, index: Index, line: Story) -> Option<Story> {
        let what = story::appended(id.0, self.entries(id, index, index));
        let line = Story { what, ..line }.of_kind(Notable);
        Some(match self.payload(id, index, index)? {
            Payload::NoOp => line.because(reasons::new_leader()).see(Paper("8")).of_kind(Consequence),
            Payload::Configuration(_) if self.joint_before(id).is_some() => {
                line.because(reasons::leaves_joint(index.0)).see(Paper("6"))
            }
            Payload::Configuration(_) => line.because(reasons::members_change(index.0)).see(Paper("6")),
            Payload::Command(command) => match label::original(index, |index| self.world().entry(id, index)) {
                Some(first) => line
                    .because(self.why_repeated(command, first))
                    .without(self.if_disabled(Rule::DeduplicateRetries))
                    .see(Paper("8")),
                _ => line.because(reasons::client_wrote(index.0)).of_kind(Appended),
            },
        })
    }

    /// The line about the configuration at `index`, which a server has begun to use.
    fn configuration_line(&self, id: NodeId, index: Index, is_joint: bool, line: Story) -> Story {
        let has_installed = self
            .reasons(id)
            .any(|reason| matches!(reason, Reason::SnapshotInstalled { .. }));
        let waits_for_commit = !self.world().rules().has(Rule::ConfigurationWhenAppended);
        if (has_installed || waits_for_commit) && self.configuration_before(id) == self.world().configuration(id) {
            let what = story::kept_configuration(id.0);
            Story {
                what,
                why: None,
                ..line
            }
        } else if self.has_deleted_after(id, index) {
            line.because(reasons::configuration_deleted())
        } else if self.lacks_majority_for(id, index) {
            let what = story::change_is_stuck(id.0);
            let needs_majority = self.world().rules().has(Rule::Majority);
            let why = needs_majority.then(|| reasons::change_needs_majority(index.0));
            Story { what, why, ..line }
        } else if is_joint {
            line.without(missing_joint_rule(self.world().rules()))
        } else {
            line.without(self.if_disabled(Rule::ConfigurationWhenAppended))
        }
    }

    /// Whether a server's configuration is the leader's uncommitted entry, and the leader cannot reach a majority.
    fn lacks_majority_for(&self, server: NodeId, index: Index) -> bool {
        let world = self.world();
        let network = self.world().network();
        let Some(leader) = world.leader().and_then(|id| world.node_of(id)) else {
            return false;
        };
        let is_connected = |id| !network.is_cut(leader.id(), id) && !network.is_cut(id, leader.id());
        // A server that is being added starts after this step.
        let can_answer = |id| world.server(id).is_none_or(|server| server.node().is_some()) && is_connected(id);
        leader.commit_index() < index
            && world
                .configuration(server)
                .is_some_and(|known| *known == *leader.configuration())
            && !leader.configuration().is_quorum(leader.settings().rules, can_answer)
    }

    /// Replaces the reason if the user triggered the timeout. The server's clock has jumped, so its waiting time would
    /// be misleading.
    fn with_forced_timeout(&self, server: NodeId, line: Story) -> Story {
        let is_decision = |event: &&Event| event.server == Some(server) && matches!(event.kind, EventKind::Because(_));
        let mut decisions = self.events.iter().filter(is_decision);
        if decisions.any(|decision| is_made_to_time_out(self.timeline.events(), decision)) {
            line.because(reasons::made_to_time_out())
        } else {
            line
        }
    }

    /// Adds the reason for an election. With PreVote, the timeout already had its own line, so the reason is the
    /// majority of pre-votes.
    fn why_election(&self, server: NodeId, waited_us: u64, line: Story) -> Story {
        let votes = self.reasons(server).filter_map(|reason| match *reason {
            // The server's own pre-vote.
            Reason::PreVoteBegan { .. } => Some(1),
            Reason::PreVoteCounted { votes, .. } => Some(votes),
            _ => None,
        });
        if let Some(votes) = votes.last() {
            return self.why_pre_vote_won(server, votes, line);
        }
        let line = match self.why_not_elected(server) {
            Some(why) => self
                .by_own_clock(server, line.because(reasons::no_majority(waited_us / 1_000)))
                .and(why),
            // PreVote has been switched off meanwhile.
            None if self.role_before(server) == Role::PreCandidate => line.because(reasons::attempt_failed()),
            None => self.by_own_clock(server, line),
        };
        self.with_forced_timeout(server, line)
    }

    /// Qualifies the waiting time in a reason if the server's clock drifts.
    fn by_own_clock(&self, server: NodeId, line: Story) -> Story {
        match self.world().drift_ppm(server) {
            0 => line,
            _ => line.and(reasons::by_own_clock()),
        }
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

    /// The line about a server moving to a higher term. A follower that also votes gets no such line, because the line
    /// about its vote names the term.
    fn moved_to_term(&self, id: NodeId, Term(term): Term, line: Story) -> Option<Story> {
        let server = id.0;
        let voted = |reason: &Reason| matches!(reason, Reason::VoteGranted { .. });
        let what = match self.role_before(id) {
            Role::Leader => {
                let what = story::stepped_down(server, term);
                return Some(Story { what, ..line }.of_kind(Notable));
            }
            Role::Candidate => story::ended_candidacy(server, term),
            _ => return (!self.reasons(id).any(voted)).then(|| line.of_kind(Consequence)),
        };
        Some(Story { what, ..line })
    }

    /// Whether a server deleted entries after `index` in this step.
    fn has_deleted_after(&self, server: NodeId, index: Index) -> bool {
        self.reasons(server).any(|reason| match *reason {
            Reason::EntriesAccepted {
                matched,
                appended,
                truncated,
                ..
            } => truncated > 0 && index.0 + appended <= matched.0,
            _ => false,
        })
    }

    /// What a follower did with accepted entries, and why.
    fn describe_append(
        &self,
        id: NodeId,
        from: NodeId,
        EntryRange { first, last }: EntryRange,
        truncated: u64,
    ) -> (Text, Option<Text>) {
        let server = id.0;
        let from = from.0;
        let entries = self.entries(id, first, last);
        let conflict = || {
            if self.world().is_sound() {
                reasons::never_committed(reasons::conflict(from))
            } else {
                reasons::conflict(from)
            }
        };
        if let Some(old) = self.deleted_entry_names(id, first, truncated) {
            return (story::replaced_these(server, old, entries), Some(conflict()));
        }
        if truncated > 0 {
            return (story::replaced(server, truncated, entries), Some(conflict()));
        }
        let previous = first.previous();
        let why = self.world().term_at(id, previous).map(|term| match previous {
            Index(0) => reasons::from_first_entry(from),
            _ if self.world().is_sound() => reasons::previous_matches(from, previous.0, term.0),
            _ => reasons::has_previous(from, previous.0, term.0),
        });
        (story::appended(server, entries), why)
    }

    /// The names of the entries that a server has just deleted, if there are only a few. A write that a client retried
    /// can occur several times but is named only once.
    fn deleted_entry_names(&self, server: NodeId, first: Index, count: u64) -> Option<Vec<Text>> {
        const NAMED_MAX: usize = 3;
        let mut names: Vec<Text> = Vec::new();
        for index in first.0..first.0 + count {
            let name = story::entry(label::entry_name(self.world().entry_on_disk(server, Index(index))?));
            if !names.contains(&name) {
                names.push(name);
            }
            if names.len() > NAMED_MAX {
                return None;
            }
        }
        (!names.is_empty()).then_some(names)
    }

    /// The first and the last entry that a server applied in this step.
    fn applied_range(&self, server: NodeId) -> Option<EntryRange> {
        let mut applied = self.events.iter().filter_map(|event| match event.kind {
            EventKind::Applied { index, .. } if event.server == Some(server) => Some(index),
            _ => None,
        });
        let first = applied.next()?;
        let last = applied.next_back().unwrap_or(first);
        Some(EntryRange { first, last })
    }

    /// The ring and the inspector show a follower's election timer only if it is a voter in its own configuration.
    fn shows_election_timer(&self, server: NodeId) -> bool {
        self.world()
            .configuration(server)
            .is_some_and(|members| members.is_voter(server))
    }

    /// A follower's new election timeout, if the leader that it just heard from has since fallen silent. Every
    /// heartbeat resets the timer, but only the last one determines who times out first.
    fn timeout_after_last_heartbeat_ms(&self, server: NodeId, leader: NodeId) -> Option<u64> {
        let is_leading = self.role(leader) == Some(Role::Leader) && !self.world().is_paused(leader);
        if is_leading || !self.shows_election_timer(server) {
            return None;
        }
        Some(self.world().election_timeout_us(server)? / 1_000)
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
