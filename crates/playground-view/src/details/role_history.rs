//! Finds a server's last change of role by walking backward through its milestones.
//!
//! The timeline keeps the milestones of the whole history but only the latest events, so an old change is known without
//! its reason. Wherever a role is an `Option<RoleState>`, `None` means that the server is down.

use playground_model::details::RoleState;
use raft_core::{Instant, NodeId, Reason, Term};
use raft_sim::{Event, EventKind, Milestone, MilestoneKind, Timeline};

use crate::explain::story::is_made_to_time_out;

/// A milestone that changed a server's role.
#[derive(Clone, Copy)]
pub(super) struct RoleMilestone {
    pub(super) event: u64,
    pub(super) at: Instant,
    pub(super) to: Option<RoleState>,
    /// The term in which the server became a follower, if it did.
    pub(super) follows_since: Option<Term>,
    /// Whether the server started or restarted here.
    pub(super) is_start: bool,
    /// Whether the user triggered the timeout.
    pub(super) is_by_hand: bool,
    pub(super) won_pre_vote: bool,
    /// `None` if the event is no longer recorded.
    pub(super) reason: Option<Reason>,
    pub(super) missing_rule: Option<raft_core::Rule>,
}

/// The server's previous role, and the change that ended it.
pub(super) fn last_role_change(
    timeline: &Timeline,
    server: NodeId,
    current: Option<RoleState>,
) -> Option<(Option<RoleState>, RoleMilestone)> {
    let until = timeline.world().events();
    let milestones = timeline.milestones();
    let reached = milestones.partition_point(|milestone| milestone.event.0 <= until);
    let own = milestones[..reached]
        .iter()
        .rev()
        .filter(|milestone| milestone.server == Some(server));
    let mut changes = own.filter_map(|milestone| role_milestone(timeline, milestone));
    let mut last = changes.next()?;
    if last.to != current && current == Some(RoleState::Follower) {
        // There is no milestone for giving up a wait or a campaign within a term.
        let is_later = |event: &&Event| event.server == Some(server) && (last.event..=until).contains(&event.id.0);
        let later: Vec<&Event> = timeline.events().iter().filter(is_later).collect();
        if let Some(change) = return_to_follower(&later, last.to) {
            return Some((last.to, change));
        }
    }

    // Find the role before `last`. A follower that moves to a higher term remains a follower, so go back to the first
    // of several such milestones.
    for before in changes {
        if (before.to, last.to) == (Some(RoleState::Follower), Some(RoleState::Follower)) {
            last = before;
        } else if (before.to, last.to) == (Some(RoleState::Waiting), Some(RoleState::Waiting)) {
            // Between two waits the server was a follower, because it heard from a leader.
            return Some((Some(RoleState::Follower), last));
        } else {
            return Some((before.to, last));
        }
    }
    match last.to {
        _ if last.is_start => Some((None, last)),
        // The server has been a follower since the cluster started, and has only moved to a higher term.
        Some(RoleState::Follower) => None,
        _ => Some((Some(RoleState::Follower), last)),
    }
}

/// Finds the event that ended a wait or a campaign within a term, among a server's `events` since it took that `role`.
fn return_to_follower(events: &[&Event], role: Option<RoleState>) -> Option<RoleMilestone> {
    let first_with = |matches: &dyn Fn(Reason) -> bool| {
        events.iter().find_map(|event| match event.kind {
            EventKind::Because(reason) if matches(reason) => Some((event, reason)),
            _ => None,
        })
    };
    let ended_campaign = |reason| matches!(reason, Reason::LeaderHeard { was_candidate, .. } if was_candidate);
    let can_end_role = |reason| match reason {
        Reason::LeaderHeard { .. } | Reason::RemovalReported { .. } => true,
        // Only a new vote ends a pre-vote, but a repeated one has the same reason. Hence `ended_campaign` goes first.
        Reason::VoteGranted { .. } => role == Some(RoleState::PreCandidate),
        _ => false,
    };
    let (event, reason) = first_with(&ended_campaign).or_else(|| first_with(&can_end_role))?;
    Some(RoleMilestone {
        missing_rule: event.missing_rule,
        event: event.id.0,
        at: event.at,
        to: Some(RoleState::Follower),
        follows_since: None,
        is_start: false,
        is_by_hand: false,
        won_pre_vote: false,
        reason: Some(reason),
    })
}

/// Combines a milestone with its event, if that is still recorded. `None` if the milestone is not about a role.
fn role_milestone(timeline: &Timeline, milestone: &Milestone) -> Option<RoleMilestone> {
    let events = timeline.events();
    let event_index = events.binary_search_by_key(&milestone.event, |event| event.id).ok();
    let reason = event_index.and_then(|index| match events[index].kind {
        EventKind::Because(reason) => Some(reason),
        _ => None,
    });
    let to = match milestone.kind {
        MilestoneKind::BecameFollower(_) if matches!(reason, Some(Reason::HeartbeatTimedOut { .. })) => {
            Some(RoleState::Waiting)
        }
        MilestoneKind::Started(_) | MilestoneKind::BecameFollower(_) => Some(RoleState::Follower),
        MilestoneKind::BeganPreVote(_) => Some(RoleState::PreCandidate),
        MilestoneKind::BecameCandidate(_) => Some(RoleState::Candidate),
        MilestoneKind::Elected(_) => Some(RoleState::Leader),
        MilestoneKind::Crashed | MilestoneKind::Stopped => None,
        MilestoneKind::Committed(_) | MilestoneKind::Violated => return None,
    };
    let is_start = matches!(milestone.kind, MilestoneKind::Started(_));
    debug_assert!(!is_start || reason.is_none(), "a start is no decision of a node");
    Some(RoleMilestone {
        event: milestone.event.0,
        at: milestone.moment.at,
        to,
        follows_since: match milestone.kind {
            MilestoneKind::Started(term) | MilestoneKind::BecameFollower(term) => Some(term),
            _ => None,
        },
        is_start,
        won_pre_vote: event_index.is_some_and(|index| won_pre_vote(&events[..=index])),
        is_by_hand: event_index.is_some_and(|index| is_made_to_time_out(events, &events[index])),
        reason,
        missing_rule: event_index.and_then(|index| events[index].missing_rule),
    })
}

/// Whether the last of these events made a server a candidate because it won its pre-vote.
fn won_pre_vote(events: &[Event]) -> bool {
    let [.., before, last] = events else { return false };
    matches!(last.kind, EventKind::Because(Reason::ElectionTimedOut { .. }))
        && matches!(
            before.kind,
            EventKind::Because(Reason::PreVoteCounted { .. } | Reason::PreVoteBegan { .. })
        )
}
