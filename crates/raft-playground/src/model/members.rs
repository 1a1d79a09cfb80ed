//! What a configuration entry changes, compared with the configuration before it.

use playground_text::{Text, picture as words};
use raft_core::{Configuration, Index, Log, NodeId, Payload};
use raft_sim::kv;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberChange {
    /// The server joins, as a voter or as a learner.
    Add(u64),
    Promote(u64),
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
    pub(crate) fn at(log: &Log<kv::Command>, index: Index, known: &KnownMembers) -> Option<MemberChange> {
        let Payload::Configuration(new) = &log.get(index)?.payload else {
            return None;
        };
        let old = known.in_force_at(log, index.previous());
        Some(old.map_or(MemberChange::Other, |old| MemberChange::between(old, new)))
    }

    fn between(old: &Configuration, new: &Configuration) -> MemberChange {
        use MemberChange as C;
        if old.is_joint() && !new.is_joint() {
            return C::LeaveJoint;
        }
        // A joint configuration is judged by the members that it leads to.
        let goal = new.leave_joint();
        let leaving = old.members().filter(|&id| !goal.contains(id)).map(|id| C::Remove(id.0));
        let change = |id: NodeId| match (old.is_voter(id), goal.is_voter(id)) {
            _ if !old.contains(id) => Some(C::Add(id.0)),
            (false, true) => Some(C::Promote(id.0)),
            (true, false) => Some(C::Demote(id.0)),
            _ => None,
        };
        let changes: Vec<MemberChange> = leaving.chain(goal.members().filter_map(change)).collect();
        match changes[..] {
            [only] if !new.is_joint() => only,
            [C::Remove(old), C::Add(new) | C::Promote(new)] if goal.is_voter(NodeId(new)) => C::Replace { old, new },
            _ if new.is_joint() => C::EnterJoint,
            _ => C::Other,
        }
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
pub(crate) struct KnownMembers {
    pub(crate) index: Index,
    pub(crate) configuration: Configuration,
}

impl KnownMembers {
    /// The configuration that applies to the entry at `index`, unless compaction has discarded it.
    pub(crate) fn in_force_at<'a>(&'a self, log: &'a Log<kv::Command>, index: Index) -> Option<&'a Configuration> {
        let mut earlier = (1..=index.0).rev().map_while(|index| log.get(Index(index)));
        let in_log = earlier.find_map(|entry| match &entry.payload {
            Payload::Configuration(configuration) => Some(configuration),
            _ => None,
        });
        // Members that are only known for a later index say nothing about this one.
        in_log.or((self.index <= index).then_some(&self.configuration))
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
