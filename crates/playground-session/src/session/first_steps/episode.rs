//! An *episode* is what follows one of the first steps' instructions: a passage, and the sentence on which it ends.
//!
//! Its end is found by playing a copy of the history, and the sentence is worded from the cluster there. If the goal is
//! not met soon, or a guarantee is violated on the way, there is no episode and playback goes on as in free play.
//!
//! Unlike a goal of the embedding page, an episode fires no events, and the reader's click shows at once, before its
//! line. The pause before Heal is at a moment from which the overwrite comes before the client's retry.

use std::rc::Rc;

use playground_model::situation::{Fate, Shortage, Situation, Write};
use playground_text::{Text, first_steps as words, headline, story};
use playground_view::situation::situation_at;
use raft_sim::{Command, MilestoneKind, Moment, Timeline};

use super::facts::{
    are_logs_repaired, are_writes_answered, awaits_opening_write, committed_in, has_both_fates, has_established_leader,
    have_writes_landed, is_commit_known, lesson_situation, stuck_write,
};
use crate::session::opening;

/// How far to search for an episode's end: in the longest election timeouts, and in simulation steps.
const TIMEOUTS_MAX: u64 = 6;
const STEPS_MAX: u64 = 2_000;
/// After a change to the past, a cluster that does not settle is watched for this many of those timeouts.
const OUTCOME_TIMEOUTS: u64 = 2;
/// How many moments to try for the pause before Heal. In a quiet cluster, they cover a heartbeat interval.
const PAUSES_MAX: usize = 30;

#[derive(Clone, Debug)]
pub(crate) struct Episode {
    pub(crate) goal: Goal,
    /// The moment before the reader's commands.
    pub(crate) from: Moment,
    /// The moment after them. The film never goes back further, because a click there would change the past.
    pub(crate) acted: Moment,
    pub(crate) to: Moment,
    pub(crate) conclusion: Text,
    /// Explains the second copy of the opening's write, if its retry has left one, or else a new branch.
    pub(crate) closing_note: Option<Text>,
    /// Whether the history has at most one election before the episode, and another within it.
    pub(crate) has_second_election: bool,
}

/// What an episode leads to. Writes are given by their labels, such as `x=1`.
#[derive(Clone, Debug)]
pub(crate) enum Goal {
    /// The leader that has crashed has a successor.
    Election { crashed: u64 },
    /// The reader's writes are answered and applied.
    Commit,
    /// Two servers lead, and every write has got as far as it can.
    Split,
    /// The leader that was cut off has stepped down, and the logs agree again.
    Repair {
        old: u64,
        /// The position in the recording of the write that `old` could not commit.
        stuck: Option<usize>,
        committed: Option<Rc<str>>,
    },
    /// A write that was lost is answered after all.
    Retry(Rc<str>),
    /// After a change to the past, the cluster has settled or has been seen to be stuck.
    Outcome {
        /// The goal that the same action would have had during the lesson.
        expected: Option<Box<Goal>>,
        /// The branch that the change has left.
        left: Option<u64>,
    },
}

impl Episode {
    /// Plans the way from the cursor to a goal.
    pub(crate) fn new(goal: Goal, from: Moment, timeline: &Timeline) -> Option<Episode> {
        let mut copy = timeline.fork();
        let world = timeline.world();
        let timeout_us = world.settings().election_timeout_us_max;
        let deadline = world.now().after_us(TIMEOUTS_MAX * timeout_us);
        // The opening's write must be over before the next instruction, or it would turn up there.
        let finishes_opening =
            opening::is_under_way(timeline) || awaits_opening_write(&lesson_situation(timeline), timeline);
        loop {
            let mut milestones = copy.milestones().iter();
            if milestones.any(|milestone| milestone.kind == MilestoneKind::Violated) {
                return None;
            }
            let situation = lesson_situation(&copy);
            let is_early =
                finishes_opening && (awaits_opening_write(&situation, &copy) || !is_commit_known(&situation, &copy));
            let has_waited = copy.world().now() >= world.now().after_us(OUTCOME_TIMEOUTS * timeout_us);
            let conclusion = match goal.conclusion(&situation, &copy) {
                None if has_waited && matches!(goal, Goal::Outcome { .. }) => conclude_outcome(&situation, &copy),
                conclusion => conclusion,
            };
            if !is_early && let Some(conclusion) = conclusion {
                let pause = match goal {
                    Goal::Split => pause_before_heal(&situation, &copy),
                    _ => None,
                };
                return Some(Episode {
                    closing_note: match goal {
                        Goal::Outcome { left, .. } => left.map(|left| words::branched(timeline.branch_number(), left)),
                        _ if finishes_opening => explain_second_copy(&copy),
                        _ => None,
                    },
                    has_second_election: elections(timeline) <= 1 && elections(&copy) > 1,
                    goal,
                    from,
                    acted: timeline.moment(),
                    to: pause.unwrap_or(copy.moment()),
                    conclusion,
                });
            }
            if copy.next_step_at()? > deadline || copy.world().steps() > world.steps() + STEPS_MAX {
                return None;
            }
            copy.step_forward();
        }
    }
}

fn explain_second_copy(timeline: &Timeline) -> Option<Text> {
    let situation = situation_at(timeline);
    let write = situation.writes.iter().find(|write| write.command == 0)?;
    Some(headline::applied_once(&write.label, write.doubled_on?))
}

/// How many leaders have been elected up to the cursor.
fn elections(timeline: &Timeline) -> usize {
    let past = timeline.milestones().iter();
    past.filter(|milestone| {
        matches!(milestone.kind, MilestoneKind::Elected(_)) && milestone.moment <= timeline.moment()
    })
    .count()
}

/// The first moment at which Heal would overwrite the stuck write before its retry arrives. That depends on whose
/// heartbeat is due first.
fn pause_before_heal(situation: &Situation, timeline: &Timeline) -> Option<Moment> {
    if !has_both_fates(situation) {
        return None;
    }
    let mut copy = timeline.fork();
    for _ in 0..PAUSES_MAX {
        let goal = Goal::repair(&lesson_situation(&copy))?;
        let mut healed = copy.fork();
        healed.record(Command::HealAll);
        let end = Episode::new(goal.clone(), copy.moment(), &healed)?.to;
        healed.seek(end);
        if goal.lost_write(&lesson_situation(&healed)).is_some() {
            return Some(copy.moment());
        }
        copy.step_forward();
    }
    None
}

impl Goal {
    /// The goal of healing a network with two leaders.
    pub(super) fn repair(split: &Situation) -> Option<Goal> {
        Some(Goal::Repair {
            old: split.cut_off_leader()?.server,
            stuck: stuck_write(split).map(|write| write.command),
            committed: committed_in(split.sound_leader()?.term, split).map(|write| write.label.clone()),
        })
    }

    /// What the reader has seen; `None` until the goal is met.
    fn conclusion(&self, situation: &Situation, timeline: &Timeline) -> Option<Text> {
        let is_answered = are_writes_answered(situation);
        match self {
            _ if !has_established_leader(situation, timeline) => None,
            Goal::Outcome {
                expected: Some(expected),
                ..
            } => expected.conclusion(situation, timeline),
            Goal::Outcome { .. } if is_answered => conclude_outcome(situation, timeline),
            Goal::Outcome { .. } => None,
            &Goal::Election { crashed } => {
                let new = situation.sound_leader()?.server;
                (new != crashed).then(|| words::replaced(crashed, new))
            }
            Goal::Commit | Goal::Retry(_) if !is_answered || !is_commit_known(situation, timeline) => None,
            Goal::Commit => conclude_commit(situation),
            Goal::Retry(write) => Some(words::retried(write, situation.sound_leader()?.server)),
            Goal::Split => conclude_split(situation),
            Goal::Repair { old, committed, .. } => {
                let new = situation.sound_leader()?.server;
                if new == *old || situation.down.contains(old) || !are_logs_repaired(timeline) {
                    return None;
                }
                Some(match (committed, self.lost_write(situation)) {
                    (Some(kept), Some(lost)) => words::survived_and_lost(*old, &lost.label, kept),
                    (None, Some(lost)) => words::lost(*old, &lost.label),
                    (_, None) => words::stepped_down(*old, new),
                })
            }
        }
    }

    fn lost_write<'a>(&self, situation: &'a Situation) -> Option<&'a Write> {
        let Goal::Repair { stuck: Some(stuck), .. } = self else {
            return None;
        };
        let write = situation.writes.iter().find(|write| write.command == *stuck)?;
        matches!(write.fate, Fate::InNoLog | Fate::Sent { .. }).then_some(write)
    }
}

/// Whether the cluster can go on, and what to do if it cannot.
fn conclude_outcome(situation: &Situation, timeline: &Timeline) -> Option<Text> {
    match (situation.shortage, situation.sound_leader()) {
        (Some(Shortage::Disconnected), _) => Some(words::stuck_apart()),
        (Some(Shortage::AllDown | Shortage::TooFewRunning), _) => Some(words::stuck_down()),
        (None, Some(leader)) if has_established_leader(situation, timeline) => {
            Some(words::goes_on(leader.server, leader.reached, leader.voters))
        }
        (None, _) => None,
    }
}

fn conclude_commit(situation: &Situation) -> Option<Text> {
    let write = situation.writes.last()?;
    let absent: Vec<Text> = situation.down.iter().copied().map(story::server).collect();
    Some(if absent.is_empty() {
        words::committed(&write.label)
    } else {
        words::committed_without(&write.label, absent)
    })
}

fn conclude_split(situation: &Situation) -> Option<Text> {
    let (old, new) = (situation.cut_off_leader()?, situation.sound_leader()?);
    if !have_writes_landed(situation) {
        return None;
    }
    Some(match (committed_in(new.term, situation), stuck_write(situation)) {
        (None, None) => words::two_leaders(new.server, old.server),
        (Some(committed), None) => words::new_commits(new.server, &committed.label),
        (None, Some(stuck)) => words::old_is_stuck(old.server, &stuck.label, old.reached, old.voters),
        (Some(committed), Some(stuck)) => {
            words::only_new_commits(new.server, &committed.label, old.server, &stuck.label)
        }
    })
}
