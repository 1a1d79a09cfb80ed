//! What a configuration entry changes, compared with the configuration before it.

use playground_text::{Text, picture as words};
use raft_core::{Configuration, Index, Log, NodeId, Payload};
use raft_sim::kv;

/// The summary that labels a configuration entry, such as "add S4". The numbers are server IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberChange {
    /// The server joins, as a voter or as a learner.
    Add(u64),
    /// A learner becomes a voter.
    Promote(u64),
    /// A voter becomes a learner.
    Demote(u64),
    Remove(u64),
    Replace {
        old: u64,
        new: u64,
    },
    /// Joint consensus begins, and too much changes to name it all (§6).
    EnterJoint,
    LeaveJoint,
    /// Too much changes to name it all, or the previous configuration is no longer known.
    Other,
}

impl MemberChange {
    /// The change that the entry at `index` makes, if it is a configuration.
    pub fn at(log: &Log<kv::Command>, index: Index, known: &KnownMembers) -> Option<MemberChange> {
        let Payload::Configuration(new) = &log.get(index)?.payload else {
            return None;
        };
        let old = known.in_force_at(log, index.previous());
        Some(old.map_or(MemberChange::Other, |old| MemberChange::between(old, new)))
    }

    fn between(old: &Configuration, new: &Configuration) -> MemberChange {
        if old.is_joint() && !new.is_joint() {
            return Self::LeaveJoint;
        }
        // A joint configuration is judged by the members that it leads to.
        let goal = new.leave_joint();
        let changes = Self::per_server(old, &goal);
        match changes[..] {
            [only] if !new.is_joint() => only,
            // One server leaves, and another becomes a voter in its place.
            [Self::Remove(leaving), Self::Add(successor) | Self::Promote(successor)]
                if goal.is_voter(NodeId(successor)) =>
            {
                Self::Replace {
                    old: leaving,
                    new: successor,
                }
            }
            _ if new.is_joint() => Self::EnterJoint,
            _ => Self::Other,
        }
    }

    /// Lists one change for each server whose membership differs. Removals come first.
    fn per_server(old: &Configuration, new: &Configuration) -> Vec<MemberChange> {
        let mut changes = Vec::new();
        for id in old.members() {
            if !new.contains(id) {
                changes.push(Self::Remove(id.0));
            }
        }
        for id in new.members() {
            if !old.contains(id) {
                changes.push(Self::Add(id.0));
            } else if !old.is_voter(id) && new.is_voter(id) {
                changes.push(Self::Promote(id.0));
            } else if old.is_voter(id) && !new.is_voter(id) {
                changes.push(Self::Demote(id.0));
            }
        }
        changes
    }

    pub fn text(self) -> Text {
        match self {
            MemberChange::Add(server) => words::add(server),
            MemberChange::Promote(server) => words::promote(server),
            MemberChange::Demote(server) => words::demote(server),
            MemberChange::Remove(server) => words::remove(server),
            MemberChange::Replace { old, new } => words::replace(old, new),
            MemberChange::EnterJoint => words::enter_joint(),
            MemberChange::LeaveJoint => words::leave_joint(),
            MemberChange::Other => words::new_members(),
        }
    }
}

/// The members at one index, known from outside the log: from the cluster's start, or from a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownMembers {
    pub index: Index,
    pub configuration: Configuration,
}

impl KnownMembers {
    /// The configuration that applies to the entry at `index`, unless compaction has discarded it.
    pub fn in_force_at<'a>(&'a self, log: &'a Log<kv::Command>, index: Index) -> Option<&'a Configuration> {
        // Search backward for the latest configuration entry, as far as the log reaches.
        for earlier in (1..=index.0).rev() {
            let Some(entry) = log.get(Index(earlier)) else { break };
            if let Payload::Configuration(configuration) = &entry.payload {
                return Some(configuration);
            }
        }
        // Members that are only known for a later index say nothing about this one.
        (self.index <= index).then_some(&self.configuration)
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    #[test]
    fn an_entry_is_named_by_what_it_changes() {
        let cluster = |ids: &[u64]| Configuration::new(ids.iter().copied().map(NodeId));
        let check = |old: &Configuration, new: &Configuration, expected| {
            assert_eq!(MemberChange::between(old, new).text().text(Lang::En), expected);
        };
        let three = cluster(&[1, 2, 3]);
        let four = cluster(&[1, 2, 3, 4]);
        let learning = three.with_learner(NodeId(4));
        let joint = three.joint_with(&cluster(&[1, 4, 5]));
        check(&three, &four, "add S4");
        check(&three, &learning, "add S4");
        check(&learning, &four, "promote S4");
        check(&four, &learning, "demote S4");
        check(&four, &three, "remove S4");
        check(&three, &three.joint_with(&cluster(&[1, 2, 4])), "replace S3→S4");
        check(&three, &joint, "old+new voters");
        check(&joint, &joint.leave_joint(), "new voters");
    }
}
