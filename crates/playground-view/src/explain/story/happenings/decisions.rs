//! The happenings that are a server's own decisions.

use playground_model::{Actor, Role, Target, label};
use playground_text::{Text, beats as words, story};
use raft_core::{
    Body, Configuration, EntriesRejection, IgnoreReason, Index, NodeId, Payload, Reason, Rule, Term, VoteDenial,
};
use raft_sim::EventKind;

use super::super::replication::EntryRange;
use super::super::step::StepContext;
use crate::explain::flight::between_servers;
use crate::explain::happening::{Denial, Happening, Load, Prelude, Recipients, What};
use crate::queries::{is_on_quorum, shows_only_terms};

/// A line points at no more entries than this, which are the last ones.
const POINTED_ENTRIES_MAX: u64 = 4;

impl StepContext<'_> {
    pub(super) fn decision(&self, server: NodeId, reason: &Reason) -> Option<Happening> {
        let (what, whom) = match self.election_decision(server, reason) {
            Some(decision) => decision,
            None => match self.log_decision(server, reason) {
                Some(happening) => return Some(happening),
                None => self.other_decision(server, reason)?,
            },
        };
        let things = match what {
            What::StepsDown { .. } | What::InstallsSnapshot { .. } => self.deleted_entries(server),
            _ => Vec::new(),
        };
        Some(Happening {
            whom: Vec::from_iter(whom.map(|whom| Actor::Server(whom.0))),
            things,
            ..self.happens(what, [Actor::Server(server.0)])
        })
    }

    /// What a server decides in an election, and about whom.
    fn election_decision(&self, server: NodeId, reason: &Reason) -> Option<(What, Option<NodeId>)> {
        let campaigns = |Term(term), after| {
            let after = if self.is_sole_voter(server) {
                Prelude::SoleVoter
            } else if self.before.stalled_disks.contains(&server) {
                Prelude::StalledDisk
            } else {
                after
            };
            (What::Campaigns { term, after }, None)
        };
        // A server that may not campaign asks for pre-votes only to learn whether it has been removed.
        let may_campaign = |id| self.world().node_of(id).is_none_or(raft_core::Node::may_campaign);
        Some(match *reason {
            Reason::ElectionTimedOut { term, .. } => match self.role_before(server) {
                Role::PreCandidate if !self.is_timeout() => campaigns(term, Prelude::PreVote),
                Role::Candidate => campaigns(term, Prelude::FailedElection),
                _ => campaigns(term, Prelude::Timeout),
            },
            Reason::ElectionDelayEnded { term, .. } => campaigns(term, Prelude::Wait),
            Reason::TimeoutNowReceived { term, .. } => campaigns(term, Prelude::Transfer),
            Reason::PreVoteBegan { .. } if !self.is_sole_voter(server) => (What::AsksForPreVotes, None),
            Reason::HeartbeatTimedOut { term, .. } => (What::WaitsToCampaign { term: term.0 }, None),
            Reason::ElectionPostponed => (What::CannotCampaign, None),
            Reason::VoteGranted { to, .. } => (What::Votes { is_pre_vote: false }, Some(to)),
            Reason::PreVoteGranted { to, .. } if may_campaign(to) => (What::Votes { is_pre_vote: true }, Some(to)),
            Reason::VoteDenied { to, by } | Reason::PreVoteDenied { to, by } if may_campaign(to) => {
                (What::Denies(self.denial(server, to, by)), Some(to))
            }
            Reason::Ignored {
                from,
                by: IgnoreReason::LeaderAlive { heard_us_ago },
            } => {
                let denial = self.denial(server, from, VoteDenial::LeaderAlive { heard_us_ago });
                (What::Denies(denial), Some(from))
            }
            Reason::Ignored {
                from,
                by: IgnoreReason::UnknownServer,
            } => (What::IgnoresOutsider, Some(from)),
            Reason::Elected { term, votes, .. } => {
                let is_joint = self.world().configuration(server).is_some_and(Configuration::is_joint);
                let votes = (!is_joint).then_some(votes);
                (What::Wins { term: term.0, votes }, None)
            }
            Reason::LeaderHeard {
                leader,
                was_candidate: true,
                ..
            } => (What::GivesWay, Some(leader)),
            Reason::HigherTerm { .. } if self.has_installed_snapshot(server) => return None,
            Reason::HigherTerm { theirs, .. } if self.role_before(server) == Role::Leader => {
                (What::StepsDown { term: theirs.0 }, None)
            }
            Reason::HigherTerm { theirs, .. } if self.is_refused_pre_candidate(server) => {
                (What::AdoptsTerm { term: theirs.0 }, None)
            }
            Reason::QuorumLost { .. } => (What::LosesQuorum, None),
            _ => return None,
        })
    }

    fn denial(&self, server: NodeId, candidate: NodeId, by: VoteDenial) -> Denial {
        let knows_leader = self.world().node_of(server).is_some_and(|node| node.leader().is_some());
        match by {
            VoteDenial::LowerTerm { mine, .. } if self.current_term(candidate) >= Some(mine) => Denial::Late,
            VoteDenial::LowerTerm { .. } => Denial::LowerTerm,
            VoteDenial::AlreadyVoted { for_ } if for_ == server => Denial::Rival,
            VoteDenial::AlreadyVoted { .. } => Denial::AlreadyVoted,
            VoteDenial::LogBehind { .. } if self.is_log_behind(candidate, server) => Denial::LogBehind,
            VoteDenial::LogBehind { .. } if self.has_moved_on(candidate) => Denial::Late,
            VoteDenial::LogBehind { .. } => Denial::ReportBehind,
            VoteDenial::LeaderAlive { .. } if self.role(server) == Some(Role::Leader) => Denial::Leading,
            VoteDenial::LeaderAlive { .. } if knows_leader => Denial::LeaderAlive,
            VoteDenial::LeaderAlive { .. } => Denial::Caution,
        }
    }

    /// Whether the campaign is over that the arriving request is from.
    fn has_moved_on(&self, candidate: NodeId) -> bool {
        let Some(request) = self.arrived_vote_request() else {
            return false;
        };
        let term = self.current_term(candidate);
        match self.role(candidate) {
            Some(Role::Candidate) => request.is_pre_vote || term != Some(request.term),
            Some(Role::PreCandidate) => !request.is_pre_vote || term >= Some(request.term),
            _ => true,
        }
    }

    /// Whether a pre-candidate has only learned of a term. A request with that term would lead to more decisions.
    fn is_refused_pre_candidate(&self, server: NodeId) -> bool {
        let mut reasons = self.reasons(server);
        self.role_before(server) == Role::PreCandidate
            && reasons.all(|reason| matches!(reason, Reason::HigherTerm { .. } | Reason::Ignored { .. }))
    }

    /// A decision that adds, deletes, commits or applies entries.
    fn log_decision(&self, server: NodeId, reason: &Reason) -> Option<Happening> {
        let about = |first: Index, last: Index, what: &dyn Fn(Load) -> Option<What>| {
            let (things, load) = self.entry_names(server, first, last);
            let pointed = first.0.max((last.0 + 1).saturating_sub(POINTED_ENTRIES_MAX))..=last.0;
            Some(Happening {
                things,
                entries: pointed
                    .map(|index| Target::Entry {
                        server: server.0,
                        index,
                    })
                    .collect(),
                ..self.happens(what(load)?, [Actor::Server(server.0)])
            })
        };
        let is_retry = |index| {
            let payload = self.payload(server, index, index);
            let is_own = matches!(payload, Some(Payload::Command(command)) if self.timeline.is_own(command.client));
            is_own && self.is_copy(server, index)
        };
        match *reason {
            Reason::Appended { index, .. } => about(index, index, &|load| match load {
                Load::Routine if is_retry(index) => Some(What::AppendsAgain),
                // The only voter commits an entry without waiting for its copies.
                Load::Writes if !self.is_sole_voter(server) => Some(What::Replicates(self.recipients(server, index))),
                Load::Writes => Some(What::Appends(load)),
                Load::Members | Load::Routine => None,
            }),
            Reason::EntriesAccepted {
                from,
                matched,
                appended: appended @ 1..,
                truncated,
            } => {
                let appends = about(Index(matched.0 + 1 - appended), matched, &|load| {
                    Some(What::Appends(load))
                })?;
                if truncated == 0 {
                    return Some(appends);
                }
                Some(Happening {
                    what: What::Overwrites,
                    whom: vec![Actor::Server(from.0)],
                    things: self.deleted_entries(server),
                    ..appends
                })
            }
            Reason::MajorityMatched { index, .. } => {
                let ends_with_no_op = matches!(self.payload(server, index, index), Some(Payload::NoOp));
                let is_joint = self.world().configuration(server).is_some_and(Configuration::is_joint);
                let first = self.applied_range(server)?.first;
                let follows_writes =
                    first < index && self.entry_names(server, first, index.previous()).1 == Load::Writes;
                let last = if ends_with_no_op && follows_writes {
                    index.previous()
                } else {
                    index
                };
                let mut commits = about(first, last, &|load| match load {
                    _ if !self.is_on_quorum(server, index) => Some(What::CommitsLostCopy),
                    _ if self.joint_before(server).is_some() && !is_joint => Some(What::LeavesJoint),
                    Load::Writes if ends_with_no_op => Some(What::CommitsWithNoOp {
                        were_committed: last <= self.before.committed_index,
                    }),
                    load => Some(What::Commits(load)),
                })?;
                // “Commits x=1” would repeat what was said of the write's first entry.
                if first == last && self.is_copy(server, last) {
                    commits.things = vec![story::entry(label::entries_name(None, first, last))];
                }
                Some(commits)
            }
            Reason::CommitHeld { index, .. } => about(index, index, &|load| {
                (load == Load::Writes).then_some(What::HoldsCommit)
            }),
            Reason::CommitLearned { .. } if self.has_written_value(server) => {
                let EntryRange { first, last } = self.applied_range(server)?;
                let mut applies = about(first, last, &|load| (load == Load::Writes).then_some(What::Applies))?;
                // “Applies x=1” would say that the write takes effect.
                if self.skips_write(server) {
                    applies.things = vec![story::entry(label::entries_name(None, first, last))];
                }
                Some(applies)
            }
            _ => None,
        }
    }

    /// The followers to which a leader has sent its entry at `index` in this step.
    fn recipients(&self, leader: NodeId, index: Index) -> Recipients {
        let world = self.world();
        let is_new = |id| {
            let mut kinds = self.events.iter().map(|event| &event.kind);
            kinds.any(|kind| matches!(*kind, EventKind::Sent { message, .. } if message == id))
        };
        let sent = world.in_flight().filter(|packet| is_new(packet.id));
        let recipients: Vec<NodeId> = sent
            .filter_map(between_servers)
            .filter_map(|(_, message)| match &message.body {
                Body::AppendEntries(request) if request.previous.index.0 + request.entries.len() as u64 >= index.0 => {
                    Some(message.to)
                }
                _ => None,
            })
            .collect();
        let mut members = world.configuration(leader).into_iter().flat_map(Configuration::members);
        if recipients.is_empty() {
            Recipients::None
        } else if members.all(|id| id == leader || recipients.contains(&id)) {
            Recipients::All
        } else {
            Recipients::Some
        }
    }

    /// Whether enough servers still have the entry of its own term that a leader commits.
    fn is_on_quorum(&self, leader: NodeId, index: Index) -> bool {
        self.configuration_before(leader)
            .is_none_or(|members| is_on_quorum(self.world(), leader, members, index))
    }

    /// Whether a server applies a retry or a failed compare-and-set in this step.
    fn skips_write(&self, server: NodeId) -> bool {
        self.events.iter().any(|event| match event.kind {
            EventKind::Applied {
                index,
                took_effect: false,
                ..
            } => {
                matches!(self.payload(server, index, index), Some(Payload::Command(_)))
            }
            _ => false,
        })
    }

    fn other_decision(&self, server: NodeId, reason: &Reason) -> Option<(What, Option<NodeId>)> {
        Some(match *reason {
            Reason::EntriesAccepted { from, .. } if self.arrived_append()?.is_heartbeat => {
                (What::HearsHeartbeat, Some(from))
            }
            Reason::EntriesRejected { from, by } => {
                let what = match by {
                    EntriesRejection::LowerTerm { theirs, .. } if self.current_term(from) > Some(theirs) => {
                        What::RejectsLateMessage { term: theirs.0 }
                    }
                    EntriesRejection::LowerTerm { mine, .. } => What::RejectsOldLeader { term: mine.0 },
                    EntriesRejection::PreviousMissing { previous, .. } => What::RejectsGap {
                        index: previous.index.0,
                    },
                    EntriesRejection::PreviousDiffers { previous, .. } => What::RejectsConflict {
                        index: previous.index.0,
                    },
                };
                (what, Some(from))
            }
            Reason::NextIndexDecreased { to, next_index } => (What::GoesBack { index: next_index.0 }, Some(to)),
            Reason::Ignored {
                by: IgnoreReason::OldTerm { theirs },
                ..
            } => (What::IgnoresOldMessage { term: theirs.0 }, None),

            Reason::ReadIndexStarted { .. } => (What::ChecksLeadership, None),
            Reason::ReadWaitsForCommit { .. } => (What::HoldsRead, None),
            Reason::LeaseHolds { .. } => (What::UsesLease, None),

            Reason::Removed { .. } => (What::Resigns, None),
            Reason::RemovalReported { .. } => (What::LearnsRemoval, None),
            Reason::TransferAbandoned { to } => (What::AbandonsTransfer, Some(to)),
            Reason::Compacted { last, .. } => {
                let what = What::TakesSnapshot {
                    index: Some(last.index.0),
                    is_ordered: self.command().is_some(),
                };
                (what, None)
            }
            Reason::SnapshotNeeded { to, .. } => (What::SendsSnapshot, Some(to)),
            Reason::SnapshotInstalled { last, .. } => {
                let what = What::InstallsSnapshot {
                    index: last.index.0,
                    steps_down: self.role_before(server) == Role::Leader,
                };
                (what, None)
            }
            _ => return None,
        })
    }

    /// The names of the entries that a server deletes in this step, if they have short names.
    pub(super) fn deleted_entries(&self, server: NodeId) -> Vec<Text> {
        let Some((first, count)) = self.deleted_range(server) else {
            return Vec::new();
        };
        // Without a rule, a server also deletes the entries that it appends again at once.
        let world = self.world();
        let is_back = |&index: &Index| {
            world
                .entry(server, index)
                .is_some_and(|entry| Some(entry) == world.entry_on_disk(server, index))
        };
        let restored = (first.0..first.0 + count).map(Index).take_while(is_back).count() as u64;
        match self.deleted_entry_names(server, Index(first.0 + restored), count - restored) {
            Some(names) if !shows_only_terms(world) => names,
            _ if self.may_miss(Rule::TruncateOnlyOnConflict) || self.may_miss(Rule::KeepMatchingSuffix) => Vec::new(),
            _ => vec![words::conflicting_entries()],
        }
    }
}
