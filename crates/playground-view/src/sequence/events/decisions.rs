//! Records what Raft decides on each server.
//!
//! A node gives a [`Reason`] for each decision. Those that a reader needs become badges, which are labels on the
//! server's lifeline. The reason for a refusal is kept for the reply's arrow instead.
//!
//! A *fact* is a badge that is drawn only if its layer is on. A *routine* badge is also hidden when repeated elections
//! are folded, and a *fault* marks damage, such as deleted entries. A server's *standing* is its role and term. A
//! diagram with captions or notes has a *plot*, and gets minor badges too.

use playground_model::sequence::Badge;
use playground_model::{Layer, Layers, Role};
use playground_text::{Text, sequence as words, story};
use raft_core::{EntriesRejection, IgnoreReason, Index, Payload, Reason};
use raft_sim::{Server, World};

use super::{LearnedCommit, Listener, are_no_ops, log_of};
use crate::sequence::messages::{self, entries_of};

impl Listener {
    /// Adds to the diagram what `server` has decided in the simulator's step number `step`.
    pub(super) fn observe_decision(&mut self, world: &World, server: &Server, step: u64, reason: Reason) {
        let id = server.id().0;
        let has_workload = world.config().workload.is_some();
        match reason {
            // Elections and changes of role
            Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } | Reason::PreVoteBegan { .. } => {
                // A pre-candidate got this badge when its pre-vote began.
                if self.recorder.has_plot() && self.recorded_role(id) != Some(Role::PreCandidate) {
                    self.add_badge(id, Badge::Routine(words::timer_runs_out(), Layers::TIMEOUTS));
                }
                self.update_standing(server, None);
            }
            Reason::LeaderHeard { .. } => self.update_standing(server, None),
            // In joint consensus, `votes` counts only one of the two groups, so it is not shown.
            Reason::Elected { votes, .. } => {
                let tally = (!server.configuration().is_joint()).then(|| words::votes(votes));
                self.update_standing(server, tally);
            }
            Reason::HigherTerm { from, .. } => self.update_standing(server, Some(words::term_from(from.0))),
            Reason::QuorumLost { .. } => self.update_standing(server, Some(words::no_majority())),
            Reason::Removed { .. } => self.update_standing(server, Some(words::no_voter())),
            Reason::HeartbeatTimedOut { .. } => {
                self.add_fact(id, words::times_out(), Layer::Roles);
                self.update_standing(server, None);
            }
            Reason::VoteDenied { to, by } | Reason::PreVoteDenied { to, by } => {
                self.refusals.insert((id, to.0), messages::denial(by));
                if self.recorder.has_plot() && has_just_reset_timer(world, server) {
                    self.add_badge(id, Badge::Routine(words::resets_timer(), Layer::Countdowns.into()));
                }
            }
            Reason::Ignored { by, .. } => {
                let why = match by {
                    IgnoreReason::LeaderAlive { .. } => words::has_a_leader(),
                    IgnoreReason::UnknownServer => words::not_a_member(),
                    _ => return,
                };
                self.add_badge(id, Badge::Routine(words::ignores(why), Layer::Elections.into()));
            }
            Reason::TransferAbandoned { .. } => self.add_fact(id, words::gives_up_transfer(), Layers::NONE),

            // Replication
            Reason::EntriesRejected { from, by } => {
                self.refusals.insert((id, from.0), messages::rejection(by));
                // The logs do not match, so the leader has to repair this one. Show the log when it next changes.
                if !matches!(by, EntriesRejection::LowerTerm { .. }) {
                    self.in_repair.insert(id);
                }
            }
            Reason::EntriesAccepted {
                truncated: count @ 1.., ..
            } => {
                if let Some(entries) = self.deleted_entries(world, server, count) {
                    self.add_fault(id, words::deletes(entries));
                    self.add_badge(id, Badge::Log(log_of(server)));
                }
                self.in_repair.remove(&id);
            }
            Reason::EntriesAccepted { appended: 1.., .. } if self.in_repair.contains(&id) => {
                self.in_repair.remove(&id);
                self.add_badge(id, Badge::Log(log_of(server)));
            }
            // These get no badge, but the message that caused them is drawn even if it would otherwise be hidden.
            Reason::EntriesAccepted { appended: 1.., .. } | Reason::FollowerLostEntries { .. } => {
                self.recorder.arrival_matters(id);
            }
            Reason::NextIndexDecreased { to, next_index } => {
                self.add_fact(id, words::next_index(to.0, next_index.0), Layer::Progress);
            }

            // Commits
            Reason::MajorityMatched { index, servers, .. } => self.observe_commit(world, server, index, servers),
            Reason::CommitLearned { index, .. } => {
                self.advance_commit(id, index);
                self.learned_commit = Some(LearnedCommit {
                    last: index,
                    written: Vec::new(),
                });
            }
            // The leader cannot commit an entry from an earlier term (§5.4.2). Do not repeat that for the same entry.
            Reason::CommitHeld { index, entry_term, .. } if self.held_commits.get(&id) != Some(&index) => {
                self.held_commits.insert(id, index);
                self.add_fact(
                    id,
                    words::holds(entries_of(world, id, index.0, index.0), entry_term.0),
                    Layer::Commits,
                );
            }

            // Snapshots
            Reason::SnapshotInstalled { last, .. } => self.observe_snapshot(world, server, last.index),
            Reason::Compacted { last, .. } => self.add_fact(id, words::compacts(last.index.0), Layer::Logs),

            // Reads. Those of an automatic workload would flood the diagram, so they are shown only if they must wait.
            Reason::ReadWaitsForCommit { .. } => self.add_fact(id, words::read_waits(), Layer::Requests),
            Reason::LeaseHolds { .. } if !has_workload => {
                self.add_fact(id, words::lease_holds(), Layer::Requests);
            }
            Reason::ReadIndexStarted { .. } if !has_workload => self.read_step = Some(step),
            Reason::ReadConfirmed { .. } if !has_workload => {
                self.add_fact(id, words::confirmed(), Layer::Heartbeats);
            }
            _ => {}
        }
    }

    /// A leader commits up to `index`, because that entry has this many durable `copies`.
    fn observe_commit(&mut self, world: &World, server: &Server, index: Index, copies: u64) {
        let id = server.id().0;
        let first = self.advance_commit(id, index);
        // The badge leaves out leading no-ops, unless nothing else is committed.
        let first_named = (first..=index.0).find(|&index| !are_no_ops(server, index, index));
        let entries = entries_of(world, id, first_named.unwrap_or(first), index.0);

        let configuration = server.configuration();
        // A leader leaves a joint configuration in the very step that commits it.
        let mut committed = (first..=index.0).filter_map(|index| world.entry(server.id(), Index(index)));
        let has_joint_entry = committed.any(|entry| match &entry.payload {
            Payload::Configuration(members) => members.is_joint(),
            Payload::NoOp | Payload::Command(_) => false,
        });
        let voters = configuration.voters().len() as u64;
        let is_majority = 2 * copies > voters;
        // Where one majority does not explain the commit, the badge names the servers.
        let text = if configuration.is_joint() || has_joint_entry || !is_majority {
            words::commits_on(entries, holders(world, server, index))
        } else {
            words::commits_with(entries, copies, voters)
        };

        let badge = if are_no_ops(server, first, index.0) {
            Badge::NoOpCommit(text)
        } else {
            Badge::Fact(text, Layer::Commits.into())
        };
        self.add_badge(id, badge);
    }

    /// A follower that learns of a commit gets one badge for the writes that take effect, if any do.
    pub(super) fn observe_apply(&mut self, world: &World, id: u64, index: Index, took_effect: bool) {
        if took_effect && let Some(commit) = &mut self.learned_commit {
            commit.written.push(index.0);
        }
        if let Some(commit) = self.learned_commit.take_if(|commit| commit.last == index)
            && let Some(entries) = messages::entries_at(world, id, &commit.written)
        {
            self.add_fact(id, words::applies(entries), Layers::APPLYING);
        }
    }

    /// A follower installs a snapshot, which may also delete its entries after `last_included`.
    fn observe_snapshot(&mut self, world: &World, server: &Server, last_included: Index) {
        let id = server.id().0;
        self.advance_commit(id, last_included);
        self.add_fact(id, words::installs_snapshot(), Layer::Entries);

        let old_last = self.logs.get(&id).map_or(0, |log| log.last_index().0);
        if let Some(entries) = self.deleted_entries(world, server, old_last.saturating_sub(last_included.0)) {
            self.add_fault(id, words::deletes(entries));
        }
        self.logs.insert(id, server.log().clone());
    }

    /// Names those of a server's last `count` entries that it has truncated and not appended again.
    fn deleted_entries(&self, world: &World, server: &Server, count: u64) -> Option<Text> {
        let old = self.logs.get(&server.id().0)?;
        let last = old.last_index().0;
        let mut truncated = (last.saturating_sub(count) + 1..=last).map(Index);
        let first = truncated.find(|&index| old.get(index) != server.log().get(index))?;
        let entries: Vec<_> = old.iter_from(first).map(|(_, entry)| entry).collect();
        messages::entries(world, first.0, &entries)
    }

    /// Remembers a server's new commit index, and returns the first index that is newly committed. If the commit
    /// index has not risen, returns `index` itself.
    fn advance_commit(&mut self, server: u64, index: Index) -> u64 {
        let before = self.commits.insert(server, index.0).unwrap_or(0);
        (before + 1).min(index.0)
    }
}

/// The names of the servers that have a leader's entry.
fn holders(world: &World, leader: &Server, index: Index) -> Vec<Text> {
    let term = leader.log().term_at(index);
    let holders = world
        .servers()
        .iter()
        .filter(|server| server.log().term_at(index) == term);
    holders.map(|server| story::server(server.id().0)).collect()
}

fn has_just_reset_timer(world: &World, server: &Server) -> bool {
    let Some(raft_core::Role::Follower(follower)) = server.node().map(raft_core::Node::role) else {
        return false;
    };
    follower
        .election_timer
        .is_some_and(|timer| timer.started == server.clock().shows_at(world.now()))
}
