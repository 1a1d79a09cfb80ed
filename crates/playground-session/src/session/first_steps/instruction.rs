//! Chooses the lesson's next instruction. It is always one that the cluster at the cursor allows.

use playground_model::first_steps::{Awaited, Instruction};
use playground_model::situation::{Leader, Shortage, Situation, Standing};
use playground_view::queries::{has_cuts, past_commands};
use raft_sim::Timeline;

use super::facts;
use super::progress::{Progress, Task};

/// With fewer voters, those without the leader are no majority.
const VOTERS_TO_SPLIT_MIN: u64 = 3;

/// How long to wait with links cut, in the longest election timeouts since the last command.
const TIMEOUTS_MAX: u64 = 6;

pub(super) fn next(progress: &Progress, timeline: &Timeline) -> Instruction {
    match for_open_task(progress, timeline) {
        // With only some links cut, a majority can be connected and still never elect a leader or answer a client.
        Instruction::Wait(_) if has_cuts(timeline.world()) && has_waited_long(timeline) => Instruction::Heal,
        instruction => instruction,
    }
}

fn has_waited_long(timeline: &Timeline) -> bool {
    let world = timeline.world();
    let patience_us = TIMEOUTS_MAX * world.settings().election_timeout_us_max;
    let last = past_commands(timeline).last();
    last.is_some_and(|(moment, _)| world.now() > moment.at.after_us(patience_us))
}

/// A partition is seen through to its end before any other task.
fn for_open_task(progress: &Progress, timeline: &Timeline) -> Instruction {
    let situation = &facts::lesson_situation(timeline);
    let is_done = |task| progress.is_done(task, timeline);
    if let Some(repair) = repair(situation, timeline) {
        return repair;
    }
    if is_done(Task::WriteToBoth) && !is_done(Task::Heal) {
        return if has_cuts(timeline.world()) {
            Instruction::Heal
        } else {
            Instruction::Wait(Awaited::Repair)
        };
    }
    let old = situation.cut_off_leader();
    let Some(leader) = situation.sound_leader() else {
        return Instruction::Wait(old.map_or(Awaited::Leader, |_| Awaited::SecondLeader));
    };
    if facts::awaits_opening_write(situation, timeline) {
        return Instruction::Wait(Awaited::Writes);
    }

    if is_done(Task::WriteToBoth) {
        if !is_done(Task::Retry)
            && let Some(write) = facts::write_to_retry(situation)
        {
            return Instruction::Retry(write.label.clone());
        }
    } else if let Some(old) = old {
        return between_two_leaders(leader, old, situation);
    }

    if !is_done(Task::CrashLeader) {
        Instruction::CrashLeader(leader.server)
    } else if old.is_some() {
        Instruction::Heal
    } else if !facts::are_writes_answered(situation) {
        Instruction::Wait(Awaited::Writes)
    } else if !is_done(Task::Write) {
        Instruction::Write
    } else if leader.voters < VOTERS_TO_SPLIT_MIN {
        Instruction::StartOver
    } else {
        Instruction::CutOff {
            leader: leader.server,
            down: situation.down.clone(),
        }
    }
}

/// What must be done before there can be a sound leader.
pub(super) fn repair(situation: &Situation, timeline: &Timeline) -> Option<Instruction> {
    // A deaf leader gets too few replies to commit, but its heartbeats keep the others from campaigning.
    let has_deaf_leader = situation.leaders.iter().any(|leader| leader.standing == Standing::Deaf);
    match situation.shortage {
        Some(Shortage::AllDown | Shortage::TooFewRunning) => situation.down.first().copied().map(Instruction::Restart),
        Some(Shortage::Disconnected) => has_cuts(timeline.world()).then_some(Instruction::Heal),
        None => (has_deaf_leader && has_cuts(timeline.world())).then_some(Instruction::Heal),
    }
}

fn between_two_leaders(new: &Leader, old: &Leader, situation: &Situation) -> Instruction {
    match (
        facts::has_had_write(new, situation),
        facts::has_had_write(old, situation),
    ) {
        (false, false) => Instruction::WriteToBoth([new.server, old.server]),
        (true, false) => Instruction::WriteTo(old.server),
        (false, true) => Instruction::WriteTo(new.server),
        (true, true) => Instruction::Wait(Awaited::Writes),
    }
}
