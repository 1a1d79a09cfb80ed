//! The goals of a caption, in a tour or in a puzzle.
//!
//! Whether they are met depends only on the recording and the cursor, so undo, seeking and branches need no special
//! handling.

use playground_model::example::Stop;
use playground_model::exercise::Exercise;
use raft_core::Instant;
use raft_scenario::{Condition, Judge, Task, Verdict};
use raft_sim::{Moment, Recording, Timeline};

use super::tie;

#[derive(Debug)]
pub(super) struct Goals {
    pub(super) judge: Judge,
    /// The moment from which events count toward the goals.
    pub(super) begin: Moment,
    /// The verdict at the cursor, as of the last [`Goals::update`].
    pub(super) verdict: Verdict,
    /// Where [`Goals::look_ahead`] has found the goals met, until the next [`Goals::update`].
    pub(super) met_ahead: Option<Moment>,
    ends_in_split_vote: bool,
}

impl Goals {
    /// `None` if the stop's caption has no goals.
    pub(super) fn of(stop: &Stop, recording: &Recording, begin: Moment) -> Option<Goals> {
        let Some(Exercise::Goals { task, .. }) = &stop.exercise else {
            return None;
        };
        let task = Task::parse(task).ok()?;
        let last_stage = task.goals.iter().rposition(|goal| goal.follows).unwrap_or(0);
        let mut last_conditions = task.goals[last_stage..].iter().flat_map(|goal| &goal.conditions);
        Some(Goals {
            judge: Judge::new(&task, recording, begin),
            begin,
            verdict: Verdict::Open { moves: 0 },
            met_ahead: None,
            ends_in_split_vote: last_conditions.any(|condition| *condition == Condition::SplitVote),
        })
    }

    /// When the picture shows that the goals were met at the moment `met`. That is later only for a split vote.
    pub(super) fn shown_at(&self, recording: &Recording, met: Moment) -> Moment {
        if self.ends_in_split_vote {
            tie::all_votes_counted(recording, met)
        } else {
            met
        }
    }

    pub(super) fn are_met(&self) -> bool {
        matches!(self.verdict, Verdict::Solved { .. })
    }

    /// Judges the goals at the cursor. Returns whether they have just been met.
    pub(super) fn update(&mut self, timeline: &Timeline) -> bool {
        let were_met = self.are_met();
        self.met_ahead = None;
        self.verdict = self.judge.verdict(timeline.recording(), timeline.moment());
        self.are_met() && !were_met
    }

    /// Finds out whether goals that are still open are met up to time `us`.
    pub(super) fn look_ahead(&mut self, recording: &Recording, us: u64) {
        if !self.are_met() {
            self.met_ahead = solved_before(&mut self.judge, recording, us);
        }
    }

    /// Whether these goals still apply at the cursor. They don't if the user has rewound to before `begin` or has
    /// switched to another cluster.
    pub(super) fn apply_to(&mut self, timeline: &Timeline) -> bool {
        let now = timeline.moment();
        self.begin <= now && self.judge.verdict(timeline.recording(), now) != Verdict::OtherStart
    }
}

/// The first moment, up to time `us`, at which the judge's goals are met.
pub(crate) fn solved_before(judge: &mut Judge, recording: &Recording, us: u64) -> Option<Moment> {
    // Only the time limits the search, not the number of steps.
    let step = u64::MAX;
    let at = Instant(us);
    match judge.verdict(recording, Moment { step, at }) {
        Verdict::Solved { at, .. } => Some(at),
        _ => None,
    }
}
