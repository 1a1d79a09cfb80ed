//! The time slider's lanes, which show each server's roles and terms over time.
//!
//! A lane is a series of stretches. A stretch begins at a milestone that changes the server's role or term, and lasts
//! until the next stretch begins.

use playground_model::{Lane, Role, Stretch};
use playground_text::story;
use raft_sim::{Config, Milestone, MilestoneKind, Server, Timeline};

use super::shared::shared_or_new;

/// Beyond this many, the stretches in a lane cannot be told apart.
const STRETCHES_MAX: u64 = 600;

pub(super) fn lanes(timeline: &Timeline) -> Vec<Lane> {
    let servers = timeline.world().servers();
    let config = timeline.world().config();
    let mut stretches: Vec<Vec<Stretch>> = servers
        .iter()
        .map(|server| Vec::from_iter(initial_stretch(config, server)))
        .collect();

    for milestone in timeline.milestones() {
        if let Some(id) = milestone.server
            && let Ok(index) = servers.binary_search_by_key(&id, Server::id)
        {
            let lane = &mut stretches[index];
            lane.extend(stretch_begun_by(milestone, lane.last()));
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
/// `span_us` is the time that the slider covers. Unchanged lanes are shared with `last`.
pub fn thinned(mut lanes: Vec<Lane>, last: &[Lane], span_us: u64) -> Vec<Lane> {
    for (index, lane) in lanes.iter_mut().enumerate() {
        // A lane with few stretches keeps even the short ones.
        let is_crowded = lane.stretches.len() as u64 > STRETCHES_MAX;
        let length_us_min = if is_crowded { span_us / STRETCHES_MAX } else { 0 };
        let visible = visible_stretches(&lane.stretches, length_us_min);
        lane.stretches = shared_or_new(last.get(index).map(|last| &last.stretches), visible);
    }
    lanes
}

/// Drops the short stretches and joins the equal neighbors that remain. With a minimum of 0, nothing changes.
fn visible_stretches(stretches: &[Stretch], length_us_min: u64) -> Vec<Stretch> {
    let mut visible: Vec<Stretch> = Vec::new();
    for (index, stretch) in stretches.iter().enumerate() {
        let next = stretches.get(index + 1);
        let is_long_enough = next.is_none_or(|next| next.from_us - stretch.from_us >= length_us_min);
        let is_change = visible
            .last()
            .is_none_or(|last| last.role != stretch.role || last.term != stretch.term);
        if is_long_enough && (is_change || length_us_min == 0) {
            visible.push(*stretch);
        }
    }
    visible
}

/// The stretch at time 0. A server that joined later has none.
fn initial_stretch(config: &Config, server: &Server) -> Option<Stretch> {
    let is_initial = server.id().0 <= config.servers;
    is_initial.then(|| Stretch {
        from_us: 0,
        role: Role::Follower,
        term: config.initial_disk(server.id()).map_or(0, |disk| disk.term.0),
    })
}

fn stretch_begun_by(milestone: &Milestone, before: Option<&Stretch>) -> Option<Stretch> {
    let term_before = before.map_or(0, |before| before.term);
    let (role, term) = match milestone.kind {
        // A pre-candidate has not incremented its term yet.
        MilestoneKind::BeganPreVote(_) => (Role::PreCandidate, term_before),
        MilestoneKind::BecameCandidate(term) => (Role::Candidate, term.0),
        MilestoneKind::Elected(term) => (Role::Leader, term.0),
        MilestoneKind::BecameFollower(term) | MilestoneKind::Started(term) => (Role::Follower, term.0),
        MilestoneKind::Crashed => (Role::Crashed, term_before),
        MilestoneKind::Stopped => (Role::Stopped, term_before),
        MilestoneKind::Committed(_) | MilestoneKind::Violated => return None,
    };
    Some(Stretch {
        from_us: milestone.moment.at.0,
        role,
        term,
    })
}
