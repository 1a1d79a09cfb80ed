//! Questions about the cluster that the lesson's tasks, instructions and episodes share.

use playground_model::situation::{Fate, Leader, Situation, Standing, Write};
use playground_view::queries::leader_node;
use playground_view::situation::situation_at;
use raft_core::Node;
use raft_sim::Timeline;

use crate::session::opening;

/// The situation at the cursor. The opening's write is not the reader's, so it is listed only until it is answered.
pub(super) fn lesson_situation(timeline: &Timeline) -> Situation {
    let given = opening::given_commands(timeline.recording());
    let mut situation = situation_at(timeline);
    situation
        .writes
        .retain(|write| write.command >= given || write.asked.is_some());
    situation
}

pub(super) fn awaits_opening_write(situation: &Situation, timeline: &Timeline) -> bool {
    let given = opening::given_commands(timeline.recording());
    situation.writes.iter().any(|write| write.command < given)
}

pub(super) fn are_writes_answered(situation: &Situation) -> bool {
    situation.writes.iter().all(|write| write.asked.is_none())
}

/// Whether a sound leader has committed an entry from its own term.
pub(crate) fn has_established_leader(situation: &Situation, timeline: &Timeline) -> bool {
    let has_committed = |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
    situation.sound_leader().is_some() && leader_node(timeline.world()).is_some_and(has_committed)
}

/// Whether nothing is under way: there is an established leader, and every write has got as far as it can.
pub(super) fn is_settled(situation: &Situation, timeline: &Timeline) -> bool {
    let has_queues = timeline.world().clients().iter().any(|client| client.queued() > 0);
    has_established_leader(situation, timeline) && have_writes_landed(situation) && !has_queues
}

/// Whether each write is answered, or is in every log that a leader that is cut off can reach.
pub(super) fn have_writes_landed(situation: &Situation) -> bool {
    situation
        .writes
        .iter()
        .all(|write| match (write.fate, situation.cut_off_leader()) {
            (Fate::Stuck { copies, .. }, Some(old)) => copies >= old.reached,
            _ => write.asked.is_none(),
        })
}

/// Whether one of the two leaders in a partition has been sent a write.
pub(super) fn has_had_write(leader: &Leader, situation: &Situation) -> bool {
    let landed = match leader.standing {
        Standing::CutOff => stuck_write(situation),
        _ => committed_in(leader.term, situation),
    };
    landed.is_some() || situation.writes.iter().any(|write| write.asked == Some(leader.server))
}

pub(super) fn stuck_write(situation: &Situation) -> Option<&Write> {
    let mut writes = situation.writes.iter();
    writes.rfind(|write| matches!(write.fate, Fate::Stuck { .. }))
}

pub(super) fn committed_in(term: u64, situation: &Situation) -> Option<&Write> {
    let mut writes = situation.writes.iter();
    writes.rfind(|write| matches!(write.fate, Fate::Committed { entry: Some((_, own)), .. } if own == term))
}

/// Whether the majority's leader has committed a write, while another is stuck at a leader that is cut off.
pub(super) fn has_both_fates(situation: &Situation) -> bool {
    let committed = situation
        .sound_leader()
        .and_then(|new| committed_in(new.term, situation));
    committed.is_some() && stuck_write(situation).is_some()
}

/// The oldest write that only a retry can commit.
pub(super) fn write_to_retry(situation: &Situation) -> Option<&Write> {
    let leader = situation.sound_leader().map(|leader| leader.server);
    let mut waiting = situation.writes.iter().filter(|write| write.asked.is_some());
    waiting.find(|write| write.is_retry || write.asked != leader)
}

/// Whether the servers that the leader reaches have its commit index.
pub(super) fn is_commit_known(situation: &Situation, timeline: &Timeline) -> bool {
    let world = timeline.world();
    let commit_index = leader_node(world).map(Node::commit_index);
    let informed = world
        .running_nodes()
        .filter(|node| Some(node.commit_index()) == commit_index);
    Some(informed.count() as u64) >= situation.sound_leader().map(|leader| leader.reached)
}

/// Whether every running server has saved the leader's last committed entry, and so all before it.
pub(super) fn are_logs_repaired(timeline: &Timeline) -> bool {
    let world = timeline.world();
    leader_node(world).is_some_and(|leader| {
        let mut running = world.servers().iter().filter(|server| server.node().is_some());
        running.all(|server| server.disk().stable().log.term_at(leader.commit_index()) == Some(leader.current_term()))
    })
}
