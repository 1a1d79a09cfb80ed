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
//! `plan` turns a stage into the actions of the step's button.

mod plan;

use std::mem::{Discriminant, discriminant};

use playground_model::first_steps::{FirstStep, Intervention, Stage};
use playground_model::situation::{Fate, Leader, Shortage, Situation, Write};
use playground_view::majorities::has_majority_without;
use playground_view::queries::{down_servers, has_cuts, is_down, leader_node};
use playground_view::situation::situation_at;
use raft_core::{Node, Term};
use raft_sim::{Command, Milestone, MilestoneKind, Server, Timeline};

use super::opening;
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
    /// The stages for which playback has already paused.
    paused_for: Vec<Discriminant<Stage>>,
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

    /// Removes and returns the deferred step, once a sound leader has committed an entry from its own term.
    pub(crate) fn take_deferred(&mut self, timeline: &Timeline) -> Option<usize> {
        let has_committed =
            |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
        let step = self.deferred?;
        let is_ready =
            leader_node(timeline.world()).is_some_and(has_committed) && situation_at(timeline).sound_leader().is_some();
        if !is_ready {
            return None;
        }
        self.deferred = None;
        Some(step)
    }

    /// Whether playback should pause now, because the cut-off leader has a write and the reader has to act next. Its
    /// client would soon give up and find the other leader, so that no write would be left to lose. This is true only
    /// once for each stage, so the reader can still play on.
    pub(crate) fn take_pause(&mut self, timeline: &Timeline) -> bool {
        if !has_cuts(timeline.world()) {
            return false;
        }
        let situation = situation_at(timeline);
        let (Some(old), Some(new)) = (situation.cut_off_leader(), situation.sound_leader()) else {
            return false;
        };
        let stage = stage_of_split(old, &situation);
        let is_answered = situation.writes.iter().all(|write| write.asked != Some(new.server));
        let awaits_reader = old.has_pending_write && is_answered && matches!(stage, Stage::WriteTo(_) | Stage::Heal);
        let is_new = awaits_reader && !self.paused_for.contains(&discriminant(&stage));
        if is_new {
            self.paused_for.push(discriminant(&stage));
        }
        is_new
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
