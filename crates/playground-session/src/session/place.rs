//! The reader's place: where playback is heading, and how much of the way has been told.
//!
//! All of it is planned by playing one history ahead, and says nothing about any other. [`Place::follow`] therefore
//! discards it when the history on screen changes, whatever has changed it.

use std::mem;

use raft_sim::Moment;

use super::clicked_message::ClickedMessage;
use super::first_steps::Episode;
use super::playhead::HistoryId;
use super::screening::{Passage, Screening};
use super::stop_condition::StopCondition;

#[derive(Debug)]
pub(super) struct Place {
    /// What the other fields were planned for.
    history: HistoryId,
    pub(super) stop_condition: StopCondition,
    /// The [bounds](Passage::bounds) of the way to the embedding page's goal. They outlast the wait for the goal, so
    /// that the reader can still go back.
    pub(super) goals: Vec<Moment>,
    pub(super) episode: Option<Episode>,
    pub(super) screening: Option<Screening>,
    pub(super) clicked_message: Option<ClickedMessage>,
    /// Where a command was refused because a link had no room for it.
    pub(super) full_at: Option<Moment>,
}

impl Place {
    pub(super) fn new(history: HistoryId) -> Place {
        Place {
            history,
            stop_condition: StopCondition::Nothing,
            goals: Vec::new(),
            episode: None,
            screening: None,
            clicked_message: None,
            full_at: None,
        }
    }

    /// Starts afresh if the history is another one. Only the outcome of a wait remains, for the page to take.
    pub(super) fn follow(&mut self, history: HistoryId) {
        if self.history != history {
            let old = mem::replace(self, Place::new(history));
            self.stop_condition = old.stop_condition;
            self.stop_condition.interrupt();
        }
    }

    /// Call this when an action has moved the cursor. Unless the film has moved it, the reader has left the passage.
    pub(super) fn note_move(&mut self, cursor: Moment) {
        if !self.screening.as_ref().is_some_and(|screening| screening.is_at(cursor)) {
            self.episode = None;
            if !self.stop_condition.is_waiting() {
                self.goals.clear();
            }
        }
    }

    /// Adds the way to a goal. It continues the passage if it begins at the previous goal.
    pub(super) fn add_goal(&mut self, from: Moment, goal: Moment) {
        if self.goals.last() != Some(&from) {
            self.goals = vec![from];
            self.screening = None;
        }
        if goal > from {
            self.goals.push(goal);
        }
    }

    pub(super) fn passage_to_goal(&self, cursor: Moment) -> Option<Passage> {
        let [start, .., end] = self.goals[..] else { return None };
        (start..=end).contains(&cursor).then(|| Passage {
            bounds: self.goals.clone(),
            stop: None,
        })
    }
}
