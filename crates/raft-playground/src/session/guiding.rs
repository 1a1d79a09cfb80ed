//! Begins an episode when the reader takes one of the first steps, and says what the guide tells of it.

use playground_model::Action;
use playground_model::first_steps::Told;
use playground_text::first_steps as words;
use raft_sim::{Command, Moment};

use super::Session;
use super::first_steps::{Before, Episode, Goal};
use super::screening::Screening;

impl Session {
    fn is_guided(&self) -> bool {
        let is_driven = self.bench.random_faults.is_some() || self.place.stop_condition.is_waiting();
        self.shows_first_steps && self.example.open().is_none() && !is_driven
    }

    /// The episode at the cursor, while the reader can see its words. Its end outlasts a look at another tab.
    pub(super) fn episode(&self) -> Option<&Episode> {
        let episode = self.place.episode.as_ref()?;
        let cursor = self.timeline().moment();
        let is_shown = cursor == episode.to || (self.is_guided() && (episode.from..episode.to).contains(&cursor));
        is_shown.then_some(episode)
    }

    /// Where playback will pause for the episode. The client's retry would undo what a partition shows, so those pauses
    /// also apply while the reader looks at another tab, such as the logs.
    pub(super) fn episode_end(&self) -> Option<Moment> {
        let episode = self.place.episode.as_ref()?;
        let applies = self.is_guided() || matches!(episode.goal, Goal::Split | Goal::Repair { .. });
        (applies && episode.to > self.timeline().moment()).then_some(episode.to)
    }

    /// The episode, once its last line has been shown.
    fn finished_episode(&self) -> Option<&Episode> {
        let is_over = self.place.screening.as_ref()?.is_over();
        self.episode().filter(|_| is_over)
    }

    /// Call this before an action, and pass the result to [`Session::guide_after`].
    pub(super) fn guide_before(&mut self, action: &Action) -> Option<Before> {
        if matches!(action, Action::Play | Action::TogglePlay)
            && let Some(lost) = self.finished_episode().and_then(|episode| episode.lost.clone())
        {
            self.begin_episode(Episode::new(
                Goal::Retry(lost),
                self.timeline().moment(),
                self.timeline(),
            ));
        }
        // An episode that the cursor has passed must not come back.
        let cursor = self.timeline().moment();
        self.place.episode.take_if(|episode| episode.to < cursor);
        // A reader who reads a line again has not gone back in time, so they act on the present.
        let present = self.timeline().end();
        if self.place.episode.is_some() && cursor < present && applies_to_present(action) {
            self.bench.playhead.jump_within_history(present);
        }
        if !action.changes_cluster() || !self.is_guided() {
            return None;
        }
        let is_over = self.place.screening.as_ref().is_some_and(Screening::is_over);
        let open_goal = match &self.place.episode {
            Some(episode) if !is_over => Some(episode.goal.clone()),
            _ => None,
        };
        Some(self.bench.first_steps.before_action(open_goal, self.timeline()))
    }

    /// Plans the episode for the action's commands. One that they have interrupted goes on toward the same goal.
    pub(super) fn guide_after(&mut self, before: Before) {
        let Some(commands) = self.bench.undo_stack.just_recorded() else {
            return;
        };
        let timeline = self.bench.playhead.timeline();
        let recorded = &timeline.recording().commands;
        let (from, _) = recorded[recorded.len() - commands.len()];
        let goal = self.bench.first_steps.goal_of(commands, &before, timeline);
        if let Some(goal) = goal.or(before.open_goal) {
            self.begin_episode(Episode::new(goal, from, timeline));
        }
    }

    /// The film begins with the lines about the reader's commands, although the picture shows their result at once.
    fn begin_episode(&mut self, episode: Option<Episode>) {
        self.place.episode = episode;
        self.forget_goals();
        self.place.screening = None;
        self.update_screening();
        if let Some(screening) = &mut self.place.screening {
            screening.go_to_start(0);
        }
    }

    /// Call this after a command of the embedding page, which expects no pause.
    pub fn forget_episode(&mut self) {
        self.place.episode = None;
    }

    pub(super) fn told(&self) -> Option<Told> {
        if let Some(episode) = self.finished_episode() {
            Some(Told::Over {
                conclusion: episode.conclusion.clone(),
                retry: episode.lost.clone(),
            })
        } else if self.episode().is_some() {
            Some(Told::UnderWay)
        } else if self.is_guided() && !self.is_playing() && self.bench.first_steps.has_gone_back(self.timeline()) {
            Some(Told::Over {
                conclusion: words::gone_back(self.timeline().branch_number()),
                retry: None,
            })
        } else {
            None
        }
    }
}

/// A message on screen may have arrived by the present, so it can only be changed where it is.
fn applies_to_present(action: &Action) -> bool {
    match action {
        Action::Do(Command::Drop { .. } | Command::Delay { .. } | Command::Duplicate { .. }) => false,
        _ => action.changes_cluster(),
    }
}
