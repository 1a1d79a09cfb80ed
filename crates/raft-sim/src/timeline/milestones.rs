//! Milestones: the few events that summarize a history. Unlike other events, they are kept for the whole history.

use raft_core::{Index, NodeId, Reason, Term};

use crate::{Event, EventId, EventKind, Moment};

/// A change of role, a commit, a crash, a start or a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// The event that this milestone marks.
    pub event: EventId,
    /// When the event happened.
    pub moment: Moment,
    /// The server concerned, or `None` for the whole cluster.
    pub server: Option<NodeId>,
    /// What happened.
    pub kind: MilestoneKind,
}

/// The kind of a milestone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MilestoneKind {
    /// The server asks for pre-votes for this term.
    BeganPreVote(Term),
    /// The server becomes a candidate in this term.
    BecameCandidate(Term),
    /// The server is elected leader of this term.
    Elected(Term),
    /// The server becomes a follower in this term.
    BecameFollower(Term),
    /// The server crashes.
    Crashed,
    /// The server stops as planned.
    Stopped,
    /// The server starts, as a follower in the term on its disk.
    Started(Term),
    /// The leader commits the entries up to this one.
    Committed(Index),
    /// A property is violated.
    Violated,
}

impl MilestoneKind {
    /// Whether the server changes its role, or starts a new term in the same role.
    pub(super) fn changes_role(self) -> bool {
        !matches!(self, MilestoneKind::Committed(_) | MilestoneKind::Violated)
    }

    pub(super) fn is_candidacy(self) -> bool {
        matches!(self, MilestoneKind::BeganPreVote(_) | MilestoneKind::BecameCandidate(_))
    }
}

impl Milestone {
    /// Returns the milestone for an event, if the event is one.
    pub(super) fn of(event: &Event) -> Option<Milestone> {
        let kind = match &event.kind {
            EventKind::Started { term } => MilestoneKind::Started(*term),
            EventKind::Crashed { is_planned: true, .. } => MilestoneKind::Stopped,
            EventKind::Crashed { .. } => MilestoneKind::Crashed,
            EventKind::Violated(_) => MilestoneKind::Violated,
            EventKind::Because(reason) => match *reason {
                Reason::PreVoteBegan { next_term, .. } => MilestoneKind::BeganPreVote(next_term),
                Reason::ElectionTimedOut { term, .. }
                | Reason::ElectionDelayEnded { term, .. }
                | Reason::TimeoutNowReceived { term, .. } => MilestoneKind::BecameCandidate(term),
                Reason::HeartbeatTimedOut { term, .. } | Reason::QuorumLost { term } | Reason::Removed { term, .. } => {
                    MilestoneKind::BecameFollower(term)
                }
                Reason::Elected { term, .. } => MilestoneKind::Elected(term),
                Reason::HigherTerm { theirs, .. } => MilestoneKind::BecameFollower(theirs),
                Reason::LeaderHeard {
                    term,
                    was_candidate: true,
                    ..
                } => MilestoneKind::BecameFollower(term),
                Reason::MajorityMatched { index, .. } => MilestoneKind::Committed(index),
                _ => return None,
            },
            _ => return None,
        };
        Some(Milestone {
            event: event.id,
            moment: Moment {
                step: event.step,
                at: event.at,
            },
            server: event.server,
            kind,
        })
    }
}

/// The leader after these milestones, and its term. If there are several, returns the one with the highest term.
pub(super) fn leader_after(milestones: &[Milestone]) -> Option<(NodeId, Term)> {
    let mut leaders: Vec<(NodeId, Term)> = Vec::new();
    for Milestone { server, kind, .. } in milestones {
        let Some(server) = *server else { continue };
        match *kind {
            kind if !kind.changes_role() => {}
            MilestoneKind::Elected(term) => leaders.push((server, term)),
            _ => leaders.retain(|(leader, _)| *leader != server),
        }
    }
    leaders.into_iter().max_by_key(|(_, term)| *term)
}
