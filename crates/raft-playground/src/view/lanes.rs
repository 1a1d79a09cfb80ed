//! The time slider's lanes, which show each server's roles and terms over time.

use playground_text::story;
use raft_sim::{Milestone, MilestoneKind, Timeline};

use super::shared::shared_or_new;
use crate::model::{Lane, Role, Stretch};

/// Beyond this many, the stretches in a lane cannot be told apart.
const STRETCHES_MAX: u64 = 600;

pub(super) fn lanes(timeline: &Timeline) -> Vec<Lane> {
    let servers = timeline.world().servers();
    let config = timeline.world().config();
    let first = |server: &raft_sim::Server| Stretch {
        from_us: 0,
        role: Role::Follower,
        term: config.initial_disk(server.id()).map_or(0, |disk| disk.term.0),
    };
    // A server that joined later has no stretch before it joined.
    let is_initial = |server: &raft_sim::Server| server.id().0 <= config.servers;
    let begin = |server| Vec::from_iter(is_initial(server).then(|| first(server)));
    let mut stretches: Vec<Vec<Stretch>> = servers.iter().map(begin).collect();
    for milestone in timeline.milestones() {
        let index = |id| servers.binary_search_by_key(&id, raft_sim::Server::id).ok();
        if let Some(index) = milestone.server.and_then(index) {
            let lane = &mut stretches[index];
            lane.extend(stretch(milestone, lane.last()));
        }
    }
    let lanes = servers.iter().zip(stretches);
    lanes
        .map(|(server, stretches)| Lane {
            server: server.id().0,
            name: story::server(server.id().0),
            stretches: stretches.into(),
        })
        .collect()
}

/// Leaves out stretches that are too short to be seen, so that the cost of drawing does not grow with the history.
pub(crate) fn thinned(mut lanes: Vec<Lane>, last: &[Lane], span_us: u64) -> Vec<Lane> {
    let least_us = span_us / STRETCHES_MAX;
    for (index, lane) in lanes.iter_mut().enumerate() {
        // A lane with few stretches keeps even the short ones.
        let least_us = if lane.stretches.len() as u64 > STRETCHES_MAX {
            least_us
        } else {
            0
        };
        let mut visible: Vec<Stretch> = Vec::new();
        for (index, stretch) in lane.stretches.iter().enumerate() {
            let next = lane.stretches.get(index + 1);
            let is_visible = next.is_none_or(|next| next.from_us - stretch.from_us >= least_us);
            let is_other = visible
                .last()
                .is_none_or(|last| (last.role, last.term) != (stretch.role, stretch.term));
            if is_visible && (is_other || least_us == 0) {
                visible.push(*stretch);
            }
        }
        lane.stretches = shared_or_new(last.get(index).map(|last| &last.stretches), visible);
    }
    lanes
}

/// The stretch that a milestone begins, if it begins one.
fn stretch(milestone: &Milestone, before: Option<&Stretch>) -> Option<Stretch> {
    let term_before = before.map_or(0, |before| before.term);
    let (role, term) = match milestone.kind {
        // A pre-candidate has not incremented its term yet.
        MilestoneKind::BeganPreVote(_) => (Role::PreCandidate, term_before),
        MilestoneKind::BecameCandidate(term) => (Role::Candidate, term.0),
        MilestoneKind::Elected(term) => (Role::Leader, term.0),
        MilestoneKind::BecameFollower(term) | MilestoneKind::Started(term) => (Role::Follower, term.0),
        MilestoneKind::Crashed => (Role::Crashed, term_before),
        MilestoneKind::Committed(_) | MilestoneKind::Violated => return None,
    };
    Some(Stretch {
        from_us: milestone.moment.at.0,
        role,
        term,
    })
}
