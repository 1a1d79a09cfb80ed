//! The servers that take part in an event, with the roles that they had at the time.

use raft_core::{Node, NodeId, Role};
use raft_sim::World;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum PastRole {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Participant {
    pub(crate) id: NodeId,
    /// For a server that is down, the role in which it crashed.
    pub(crate) role: PastRole,
    pub(crate) is_down: bool,
    /// Whether the event belongs to the election that `leader:` asks for.
    pub(crate) is_in_opening: bool,
}

/// Each server as it was before the events that are being counted, because an event can end its server's role.
#[derive(Clone, Debug, Default)]
pub(super) struct Participants(Vec<Participant>);

impl Participants {
    pub(super) fn before(&self, id: NodeId) -> Participant {
        let known = self.0.iter().find(|server| server.id == id);
        known.copied().unwrap_or(Participant {
            id,
            role: PastRole::default(),
            is_down: false,
            is_in_opening: false,
        })
    }

    pub(super) fn after(&self, id: NodeId, world: &World) -> Participant {
        let node = world.node_of(id);
        let role = match node.map(Node::role) {
            Some(Role::Follower(_)) => PastRole::Follower,
            Some(Role::PreCandidate(_) | Role::Candidate(_)) => PastRole::Candidate,
            Some(Role::Leader(_)) => PastRole::Leader,
            None => self.before(id).role,
        };
        Participant {
            id,
            role,
            is_down: node.is_none(),
            is_in_opening: false,
        }
    }

    pub(super) fn update(&mut self, world: &World) {
        self.0 = world
            .servers()
            .iter()
            .map(|server| self.after(server.id(), world))
            .collect();
    }
}

impl Participant {
    /// A server that asks for a vote does so as a candidate, even if its election is over when the request arrives.
    pub(super) fn asking_for_vote(id: NodeId) -> Participant {
        Participant {
            id,
            role: PastRole::Candidate,
            is_down: false,
            is_in_opening: false,
        }
    }
}
