//! Servers that do not know the cluster's initial members.
//!
//! The initial configuration is not in any log entry. A server that joins with an empty disk and receives the log from
//! the start therefore knows no members until the first configuration entry. Until then, it takes no snapshots and
//! reports no removals.
//!
//! Earlier releases did take such snapshots, and hosts may still have them. A snapshot without members covers no
//! configuration entry, so it implies the initial members. A server that installs one keeps the members that it knows,
//! and a server that already has one has *lost* its members. It asks its leader, which answers with a [configuration
//! report](super::removal).
//!
//! Putting the initial configuration into an entry would shift every index in existing logs and links. Instead, a host
//! can pass it to `Node::set_initial_configuration`, as the simulator does by default.

use alloc::sync::Arc;

use super::Node;
use crate::{Body, Command, Configuration, Index, InstallSnapshot, NodeId, Round, Seq, Sink, Snapshot, SnapshotWrite};

/// A snapshot reply with this index is a request for the members. No leader ever sends a snapshot at this index.
pub(super) const INITIAL_SNAPSHOT: Index = Index(0);

impl<C: Command> Node<C> {
    /// Whether this server knows the members as of the entry at `index`. If not, it ignores
    /// [`Input::Compact`](crate::Input::Compact) for that index, because a snapshot must name the members (§7).
    #[must_use]
    pub fn knows_members_at(&self, index: Index) -> bool {
        !self.configuration_at(index).is_unknown()
    }

    /// Tells a server that joined later which configuration the cluster started with, so that it can compact its log at
    /// any index. If its snapshot names no members, the node rewrites it with this configuration. Any other server
    /// ignores the call.
    pub fn set_initial_configuration(&mut self, configuration: Configuration, effects: &mut impl Sink<C>) {
        if !self.snapshot.configuration.is_unknown() || configuration.is_unknown() {
            return;
        }
        self.configurations[0].configuration = configuration.clone();
        self.snapshot = Arc::new(Snapshot {
            configuration,
            ..Snapshot::clone(&self.snapshot)
        });
        if self.snapshot.last.index > INITIAL_SNAPSHOT {
            self.pending_write.snapshot = Some(SnapshotWrite {
                snapshot: self.snapshot.clone(),
                keep_after: Some(self.log.base().index),
            });
            self.persist_changes(effects);
        }
    }

    /// The configuration to install with a snapshot, given the one that the leader sent.
    pub(super) fn configuration_to_install(&self, from_leader: Configuration) -> Configuration {
        if from_leader.is_unknown() {
            self.snapshot.configuration.clone()
        } else {
            from_leader
        }
    }

    /// Whether the snapshot names no members, and no committed entry has named them since.
    pub(super) fn has_lost_members(&self) -> bool {
        self.snapshot.last.index > INITIAL_SNAPSHOT
            && self.snapshot.configuration.is_unknown()
            && !self.knows_members_at(self.commit_index)
    }

    /// Asks the leader for the members, in reply to its message from `round`. Leaders running earlier releases ignore
    /// the request.
    pub(super) fn ask_for_initial_members(&self, leader: NodeId, round: Round, effects: &mut impl Sink<C>) {
        let question = || Body::InstallSnapshotReply {
            last_index: INITIAL_SNAPSHOT,
            next_offset: 0,
            round,
        };
        self.send(leader, question, Seq::NONE, effects);
    }

    /// Answers a follower's request for the members with the leader's committed configuration.
    pub(super) fn report_members(&mut self, to: NodeId, effects: &mut impl Sink<C>) {
        if self.peer_or_ignore(to, effects).is_none() {
            return;
        }
        if let Some(report) = self.configuration_report() {
            self.send(to, || Body::InstallSnapshot(report), Seq::NONE, effects);
        }
    }

    /// Whether a report names the initial members that this server has lost. It does if this server has the reported
    /// entry and no configuration entry up to that point.
    pub(super) fn names_lost_members(&self, report: &InstallSnapshot) -> bool {
        let last = report.last;
        let has_entry = last.index <= self.commit_index || self.log.position_at(last.index) == Some(last);
        self.has_lost_members() && has_entry && !self.knows_members_at(last.index)
    }
}
