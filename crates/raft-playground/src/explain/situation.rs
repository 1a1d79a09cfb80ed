//! One sentence for a newcomer about what a working cluster is doing right now.

use playground_text::{Text, first_steps as words, story};

use crate::model::{EntryState, LogTail, NO_OP_LABEL, Role, Scene, ServerView};

/// Each sentence covers several messages, so that it stays on screen long enough to be read.
pub fn situation(scene: &Scene) -> Text {
    scene
        .leader
        .map_or_else(|| election(scene), |leader| replication(scene, leader))
}

fn election(scene: &Scene) -> Text {
    let with_role = |roles: &'static [Role]| scene.servers.iter().filter(|server| roles.contains(&server.role));
    let candidates: Vec<u64> = with_role(&[Role::Candidate, Role::PreCandidate])
        .map(|it| it.id)
        .collect();
    match *candidates {
        [] if scene.servers.iter().all(|server| server.term == 0) => words::nobody_leads(),
        [] => words::no_heartbeats(),
        [candidate] => words::one_candidate(candidate),
        _ => words::candidates(candidates.into_iter().map(story::server).collect()),
    }
}

fn replication(scene: &Scene, leader: u64) -> Text {
    let logs = || scene.servers.iter().zip(&scene.activity.tails);
    let own = logs().find(|(server, _)| server.id == leader);
    let Some((index, last)) = own.and_then(|(_, tail)| Some((tail.last_index, tail.entries.last()?))) else {
        return words::keeps_leading(leader);
    };
    let mut calls = scene.clients.iter().filter_map(|client| client.call.as_ref());
    let write = calls.find(|call| call.asked == leader && call.label.contains('='));
    let is_committed = |tail: &LogTail| tail.get(index).is_some_and(|it| it.state == EntryState::Committed);
    let is_done = |(server, tail): (&ServerView, &LogTail)| server.role == Role::Crashed || is_committed(tail);
    match write {
        Some(write) if write.label != last.label || last.state != EntryState::Committed => {
            words::copying(leader, &write.label)
        }
        _ if &*last.label == NO_OP_LABEL => words::has_won(leader),
        _ if last.state != EntryState::Committed || !last.label.contains('=') => words::keeps_leading(leader),
        _ if logs().all(|(_, tail)| is_committed(tail)) => words::in_every_log(&last.label, leader),
        _ if logs().all(is_done) => words::keeps_leading(leader),
        _ => words::on_a_majority(&last.label),
    }
}
