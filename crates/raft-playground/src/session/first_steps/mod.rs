//! The *first steps* are a checklist of four things that a new user should try. Each earns a *tick* (a check mark):
//!
//! 1. Write a value. This is done when one of the user's writes is committed.
//! 2. Crash the leader. This is done when a later term has a leader.
//! 3. Cut the leader off. This is done when both leaders have been sent a write and the new one has committed a write.
//! 4. Change the past. This is done when the user issues a command while the timeline's cursor is before its end.
//!
//! Ticks are stored and belong to the current cluster. The first three are awarded while the list is prepared for
//! display, so only states that reach the screen count.
//!
//! Each step also has a [`Stage`], which says what to do or wait for next. The stage is derived from the [`Situation`],
//! a summary of the cluster at the cursor, so it does not matter how the user got there. In that summary, a *sound*
//! leader is one that can commit.
//!
//! `plan` turns a stage into the actions of the step's button, and `episode` plans the film of what follows.

mod episode;
mod plan;

use playground_model::first_steps::{FirstStep, Intervention, Stage};
use playground_model::situation::{Fate, Leader, Shortage, Situation, Write};
use playground_view::majorities::has_majority_without;
use playground_view::queries::{down_servers, has_cuts, is_down, leader_node};
use playground_view::situation::situation_at;
use raft_core::{Node, Term};
use raft_sim::{Command, Milestone, MilestoneKind, Server, Timeline};

use super::opening;
use super::requests::written;
pub(crate) use episode::{Episode, Goal};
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
    pub(crate) crashed_leader_term: Option<Term>,
    /// The step that the user requested while there was no leader.
    pub(crate) deferred: Option<usize>,
}

/// What the cluster was like before an action.
pub(crate) struct Before {
    situation: Situation,
    /// The current branch, unless the user has changed the past already.
    first_branch: Option<u64>,
    /// The goal of the episode that was being told.
    pub(crate) open_goal: Option<Goal>,
}

impl FirstSteps {
    /// Call this before a command is recorded, while the timeline still shows what the command will change.
    pub(crate) fn before_command(&mut self, command: &Command, timeline: &Timeline) {
        self.deferred = None;
        self.done[GO_BACK] |= is_in_past(timeline);
        if let Command::Crash { server } = command
            && let Some(leader) = timeline.world().node_of(*server)
            && leader.leader_state().is_some()
        {
            self.crashed_leader_term = Some(leader.current_term());
        }
    }

    /// Removes and returns the deferred step, once there is a leader for it.
    pub(crate) fn take_deferred(&mut self, timeline: &Timeline) -> Option<usize> {
        self.deferred
            .take_if(|_| has_established_leader(&situation_at(timeline), timeline))
    }

    pub(crate) fn before_action(&self, open_goal: Option<Goal>, timeline: &Timeline) -> Before {
        Before {
            situation: situation_at(timeline),
            first_branch: (!self.done[GO_BACK]).then(|| timeline.branch_number()),
            open_goal,
        }
    }

    /// What an action's commands lead to, if they carry out an instruction that is still open.
    pub(crate) fn goal_of(&self, commands: &[Command], before: &Before, timeline: &Timeline) -> Option<Goal> {
        if let Some(left) = before.first_branch.filter(|&left| left != timeline.branch_number()) {
            return Some(Goal::Branch { left });
        }
        let situation = situation_at(timeline);
        let writes = commands.iter().any(|command| written(command).is_some());
        let was_split = before.situation.cut_off_leader().is_some();
        if situation.cut_off_leader().is_some() {
            return (!self.done[CUT_LEADER_OFF] && (writes || !was_split)).then_some(Goal::Split);
        }
        let was_heal_due = self.stage(CUT_LEADER_OFF, &before.situation, timeline) == Stage::Heal;
        if was_split && (was_heal_due || !self.done[CUT_LEADER_OFF]) && !has_cuts(timeline.world()) {
            return Goal::repair(&before.situation);
        }
        match before.situation.sound_leader() {
            Some(leader) if situation.down.contains(&leader.server) => {
                (!self.done[CRASH_LEADER]).then_some(Goal::Election { crashed: leader.server })
            }
            leader => (writes && leader.is_some() && !self.done[WRITE]).then_some(Goal::Commit),
        }
    }

    /// Whether the user has gone back in time, and has yet to change anything there.
    pub(crate) fn has_gone_back(&self, timeline: &Timeline) -> bool {
        !self.done[GO_BACK] && is_in_past(timeline)
    }

    /// Updates the ticks, which stay once they are earned, and returns the steps at the cursor.
    pub(crate) fn update_ticks_and_list(
        &mut self,
        situation: &Situation,
        timeline: &Timeline,
    ) -> [FirstStep; STEPS.len()] {
        let stages = STEPS.map(|step| self.stage(step, situation, timeline));
        self.done[WRITE] |= has_committed_user_write(situation, timeline);
        self.done[CRASH_LEADER] |= self.is_crashed_leader_replaced(situation);
        self.done[CUT_LEADER_OFF] |= stages[CUT_LEADER_OFF] == Stage::Heal;
        STEPS.map(|step| FirstStep {
            is_done: self.done[step],
            stage: stages[step],
        })
    }

    fn is_crashed_leader_replaced(&self, situation: &Situation) -> bool {
        match (situation.leaders.first(), self.crashed_leader_term) {
            (Some(newest), Some(crashed_term)) => Term(newest.term) > crashed_term,
            _ => false,
        }
    }

    /// What comes next in a step.
    pub(crate) fn stage(&self, step: usize, situation: &Situation, timeline: &Timeline) -> Stage {
        // If no majority is left, waiting for a leader is pointless until the user has repaired the cluster.
        let repair = situation.shortage.map(|shortage| match shortage {
            Shortage::Disconnected => Intervention::Heal,
            Shortage::AllDown | Shortage::TooFewRunning => Intervention::Restart,
        });
        if repair.is_none() && self.awaits_leader(step, situation) {
            return Stage::AwaitLeader;
        }
        match step {
            CUT_LEADER_OFF => match (repair, situation.cut_off_leader()) {
                (Some(repair), _) => Stage::NoMajority(repair),
                (None, Some(old)) => stage_of_split(old, situation),
                (None, None) => Stage::Begin,
            },
            GO_BACK if is_in_past(timeline) => {
                let change = repair.or_else(|| suggested_change(timeline));
                change.map_or(Stage::Begin, Stage::ChangePast)
            }
            _ => Stage::Begin,
        }
    }

    /// Whether a step has been deferred, or has crashed a leader that has no successor yet.
    fn awaits_leader(&self, step: usize, situation: &Situation) -> bool {
        let awaits_successor = self.crashed_leader_term.is_some() && situation.leaders.is_empty();
        self.deferred == Some(step) || (step == CRASH_LEADER && awaits_successor)
    }
}

/// Whether a sound leader has committed an entry from its own term.
pub(super) fn has_established_leader(situation: &Situation, timeline: &Timeline) -> bool {
    let has_committed = |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
    situation.sound_leader().is_some() && leader_node(timeline.world()).is_some_and(has_committed)
}

fn is_in_past(timeline: &Timeline) -> bool {
    timeline.moment() < timeline.end()
}

/// Whether a write by the user is committed. The scripted write that the page opens with does not count.
fn has_committed_user_write(situation: &Situation, timeline: &Timeline) -> bool {
    let is_by_user = |write: &&Write| write.command >= opening::given_commands(timeline.recording());
    situation.writes.iter().filter(is_by_user).any(Write::is_committed)
}

/// What comes next while the leader `old` is cut off from the majority. The user waits for a second leader, writes to
/// both, sees that only the new one commits, and heals the network.
fn stage_of_split(old: &Leader, situation: &Situation) -> Stage {
    let Some(new) = situation.sound_leader() else {
        return Stage::AwaitSecondLeader;
    };
    let mut fates = situation.writes.iter().map(|write| write.fate);
    let has_waiting_client = |leader: &Leader| situation.writes.iter().any(|write| write.asked == Some(leader.server));
    let new_has_committed =
        fates.any(|fate| matches!(fate, Fate::Committed { entry: Some((_, term)), .. } if term == new.term));
    let wrote_to_new = new_has_committed || has_waiting_client(new);
    let wrote_to_old = old.has_pending_write || has_waiting_client(old);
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
    let future_leaders = upcoming.filter_map(|election| election.server);
    let all_servers = world.servers().iter().map(Server::id);
    let mut by_preference = world.leader().into_iter().chain(future_leaders).chain(all_servers);
    let server = by_preference.find(|&server| !is_down(world, server))?;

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
