//! The first steps: four things that a new user should try once. They are to write, to crash the leader, to cut the
//! leader off and to change the past.
//!
//! Each step has a stage, which says what comes next, and a tick (a check mark) once it is done. The stage is derived
//! from the cluster's `Situation`, so it does not matter how the user got there. The tick is stored and belongs to the
//! current cluster. The first three ticks are earned in `update_ticks_and_list`, so only situations on screen count.
//!
//! `plan` turns a stage into the actions of the step's button.

mod plan;

use raft_core::{Node, Term};
use raft_sim::{Command, Milestone, MilestoneKind, Server, Timeline};

use super::opening;
use crate::model::first_steps::{FirstStep, Intervention, Stage};
use crate::model::situation::{Fate, Leader, Shortage, Situation, Write};
use crate::view::majorities::has_majority_without;
use crate::view::queries::{down_servers, has_cuts, is_down, leader_node};
pub(crate) use plan::Plan;

// A step is identified by its position in the list on the page.
const WRITE: usize = 0;
const CRASH_LEADER: usize = 1;
const CUT_LEADER_OFF: usize = 2;
const GO_BACK: usize = 3;
const STEPS: [usize; 4] = [WRITE, CRASH_LEADER, CUT_LEADER_OFF, GO_BACK];

/// The steps that the user has done, and the few facts about them that the cluster's state does not show.
#[derive(Clone, Debug, Default)]
pub(crate) struct FirstSteps {
    pub(crate) done: [bool; STEPS.len()],
    /// The term of the leader that the user crashed last.
    crashed_leader_term: Option<Term>,
    /// The step that the user requested while there was no leader.
    pub(crate) deferred: Option<usize>,
}

impl FirstSteps {
    /// Call this before a command is recorded, while the timeline still shows what the command will change.
    pub(crate) fn before_command(&mut self, command: &Command, timeline: &Timeline) {
        self.deferred = None;
        self.done[GO_BACK] |= timeline.moment() < timeline.end();
        if let Command::Crash { server } = command
            && let Some(leader) = timeline.world().node_of(*server)
            && leader.leader_state().is_some()
        {
            self.crashed_leader_term = Some(leader.current_term());
        }
    }

    /// The deferred step, as soon as a leader has committed an entry in its term.
    pub(crate) fn take_deferred(&mut self, timeline: &Timeline) -> Option<usize> {
        let has_committed =
            |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
        let step = self.deferred?;
        let is_ready = leader_node(timeline.world()).is_some_and(has_committed)
            && Situation::of(timeline).sound_leader().is_some();
        if !is_ready {
            return None;
        }
        self.deferred = None;
        Some(step)
    }

    /// Updates the ticks, which stay once they are earned, and returns the steps at the cursor.
    pub(crate) fn update_ticks_and_list(
        &mut self,
        situation: &Situation,
        timeline: &Timeline,
    ) -> [FirstStep; STEPS.len()] {
        let stages = STEPS.map(|step| self.stage(step, situation, timeline));
        let newest_term = situation.leaders.first().map(|leader| Term(leader.term));
        let is_own = |write: &&Write| write.command >= opening::given_commands(timeline.recording());
        self.done[WRITE] |= situation.writes.iter().filter(is_own).any(Write::is_committed);
        self.done[CRASH_LEADER] |= newest_term
            .zip(self.crashed_leader_term)
            .is_some_and(|(newest, crashed)| newest > crashed);
        self.done[CUT_LEADER_OFF] |= stages[CUT_LEADER_OFF] == Stage::Heal;
        STEPS.map(|step| FirstStep {
            is_done: self.done[step],
            stage: stages[step],
        })
    }

    /// What comes next in a step.
    pub(crate) fn stage(&self, step: usize, situation: &Situation, timeline: &Timeline) -> Stage {
        let repair = situation.shortage.map(|shortage| match shortage {
            Shortage::Disconnected => Intervention::Heal,
            Shortage::AllDown | Shortage::TooFewRunning => Intervention::Restart,
        });
        if repair.is_none() && self.awaits_leader(step, situation) {
            return Stage::AwaitLeader;
        }
        if step == CUT_LEADER_OFF {
            if let Some(repair) = repair {
                return Stage::NoMajority(repair);
            }
            situation
                .cut_off_leader()
                .map_or(Stage::Begin, |old| stage_of_split(old, situation))
        } else if step == GO_BACK && timeline.moment() < timeline.end() {
            let change = repair.or_else(|| suggested_change(timeline));
            change.map_or(Stage::Begin, Stage::ChangePast)
        } else {
            Stage::Begin
        }
    }

    /// Whether a step has been deferred, or has crashed a leader that has no successor yet.
    fn awaits_leader(&self, step: usize, situation: &Situation) -> bool {
        let awaits_successor = self.crashed_leader_term.is_some() && situation.leaders.is_empty();
        self.deferred == Some(step) || (step == CRASH_LEADER && awaits_successor)
    }
}

/// What comes next while the leader `old` is cut off from the majority.
fn stage_of_split(old: &Leader, situation: &Situation) -> Stage {
    let Some(new) = situation.sound_leader() else {
        return Stage::AwaitSecondLeader;
    };
    let fates = || situation.writes.iter().map(|write| write.fate);
    let is_asked = |leader: &Leader| situation.writes.iter().any(|write| write.asked == Some(leader.server));
    let new_has_committed =
        fates().any(|fate| matches!(fate, Fate::Committed { entry: Some((_, term)), .. } if term == new.term));
    let wrote_to_new = new_has_committed || is_asked(new);
    let wrote_to_old = old.has_pending_write || is_asked(old);
    match (wrote_to_new, wrote_to_old) {
        (false, false) => Stage::WriteToBoth([new.server, old.server]),
        (true, false) => Stage::WriteTo(old.server),
        (false, true) => Stage::WriteTo(new.server),
        (true, true) if new_has_committed => Stage::Heal,
        (true, true) => Stage::AwaitCommit,
    }
}

/// The change to the past with the most visible effect: crashing the current leader, or else the next one. If the
/// others could not elect a replacement, nothing would happen, so a repair is suggested instead.
fn suggested_change(timeline: &Timeline) -> Option<Intervention> {
    let world = timeline.world();
    let upcoming = elections(timeline).filter(|election| election.moment > timeline.moment());
    let leaders = world
        .leader()
        .into_iter()
        .chain(upcoming.filter_map(|election| election.server));
    let mut servers = leaders.chain(world.servers().iter().map(Server::id));
    let server = servers.find(|&server| !is_down(world, server))?;

    if !has_majority_without(world, server) {
        if has_cuts(world) {
            return Some(Intervention::Heal);
        }
        if down_servers(world).next().is_some() {
            return Some(Intervention::Restart);
        }
    }
    Some(Intervention::Crash(server.0))
}

fn elections(timeline: &Timeline) -> impl Iterator<Item = &Milestone> {
    let milestones = timeline.milestones().iter();
    milestones.filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)))
}

#[cfg(test)]
mod tests;
