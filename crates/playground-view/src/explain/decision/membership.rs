//! Decisions about configurations.

use playground_model::Section::{Dissertation, Paper};
use playground_text::{reasons, story};
use raft_core::{Index, NodeId};

use super::Decision;

pub(super) fn resigned(server: u64, index: Index) -> Decision {
    Decision::new(story::resigned(server), reasons::removed(index.0), Paper("6"))
}

pub(super) fn learned_removal(server: u64, from: NodeId, index: Index) -> Decision {
    let why = reasons::removal_reported(from.0, index.0);
    Decision::new(story::learned_removal(server), why, Dissertation("4.2.3"))
}

pub(super) fn switched(server: u64, index: Index, voters: u64, learners: u64, joint: bool) -> Decision {
    // Every real configuration has a voter. A newcomer has none to fall back on if its first one is overwritten.
    if voters == 0 {
        return Decision::new(
            story::lost_configuration(server),
            reasons::no_configuration(),
            Paper("6"),
        );
    }
    let mut members = vec![story::voters(voters)];
    members.extend((learners > 0).then(|| story::learners(learners)));
    let (what, why) = if joint {
        (
            story::entered_joint_consensus(server, members),
            reasons::joint_consensus(index.0),
        )
    } else {
        (
            story::switched_configuration(server, members),
            reasons::latest_configuration(index.0),
        )
    };
    Decision::new(what, why, Paper("6"))
}
