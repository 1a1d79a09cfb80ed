//! Connects the first steps to the session: carries out their instructions, begins an episode when the reader takes
//! one, and suspends the lesson while the reader experiments.
//!
//! Going back to the lesson returns to the history that the reader left, because an experiment can leave a cluster in
//! which no instruction works, such as one with two members or with every message lost.

use playground_model::Action;
use playground_model::first_steps::{Instruction, Prompt, Told};
use playground_text::first_steps as words;
use playground_view::situation::is_raft;
use raft_core::Term;
use raft_sim::{Command, Moment};

use super::Session;
use super::first_steps::{self, Before, Departure, Episode, Goal};
use super::screening::Screening;
use super::workbench::{Origin, Workbench};

impl Session {
    fn is_guided(&self) -> bool {
        let is_driven = self.place.stop_condition.is_waiting();
        self.shows_first_steps && self.example.open().is_none() && !is_driven && !self.is_lesson_suspended()
    }

    /// The lesson promises what Raft guarantees, so it also stops if a link or an attribute has turned a rule off.
    fn is_lesson_suspended(&self) -> bool {
        self.bench.first_steps.departure.is_some() || self.bench.random_faults.is_some() || !is_raft(self.world())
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
        if matches!(action, Action::Play | Action::TogglePlay | Action::TakeFirstStep)
            && !self.is_playing()
            && self.finished_episode().is_some()
            && let Some(Instruction::Retry(write)) = self.instruction()
        {
            let retry = Episode::new(Goal::Retry(write), self.timeline().moment(), self.timeline());
            self.begin_episode(retry);
        }
        // An episode that the cursor has passed must not come back.
        let cursor = self.timeline().moment();
        self.place.episode.take_if(|episode| episode.to < cursor);
        // A reader who reads a line again has not gone back in time, so they act on the present.
        let present = self.timeline().end();
        if self.place.episode.is_some() && cursor < present && applies_to_present(action) {
            self.bench.playhead.jump_within_history(present);
        }
        if first_steps::is_experiment(action) && self.example.open().is_none() && !self.is_lesson_suspended() {
            self.suspend_lesson();
        }
        if !action.changes_cluster() || !self.is_guided() {
            return None;
        }
        let is_over = self.place.screening.as_ref().is_some_and(Screening::is_over);
        let open_goal = match &self.place.episode {
            Some(episode) if !is_over => Some(episode.goal.clone()),
            _ => None,
        };
        Some(
            self.bench
                .first_steps
                .before(open_goal, self.has_rewound(), self.timeline()),
        )
    }

    /// Plans the episode for the action's commands, if the lesson has asked for them. An earlier episode has ended with
    /// its history.
    pub(super) fn guide_after(&mut self, before: &Before) {
        let Some(commands) = self.bench.undo_stack.just_recorded() else {
            return;
        };
        let timeline = self.bench.playhead.timeline();
        let recorded = &timeline.recording().commands;
        let (from, _) = recorded[recorded.len() - commands.len()];
        if let Some(goal) = self.bench.first_steps.note_action(commands, before, timeline) {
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
        if let Some(episode) = self.episode() {
            let has_new_term = self.world().running_nodes().any(|node| node.current_term() > Term(1));
            let finished = self.finished_episode();
            // The first election that the reader causes brings a new term, and ends with a second blank entry.
            let election_note = (episode.has_second_election && has_new_term).then(|| match finished {
                Some(_) => words::no_op(),
                None => words::term(),
            });
            Some(Told {
                conclusion: finished.map(|episode| episode.conclusion.clone()),
                note: finished
                    .and_then(|episode| episode.closing_note.clone())
                    .or(election_note),
            })
        } else {
            self.has_rewound().then(|| Told {
                conclusion: Some(words::gone_back()),
                note: None,
            })
        }
    }

    /// Whether the reader has finished the lesson, and is now paused so far in the past that an action would branch.
    fn has_rewound(&self) -> bool {
        let timeline = self.timeline();
        let is_in_past = timeline.moment() < timeline.end() && timeline.is_future_worth_keeping();
        let is_finished = self.bench.first_steps.progress.is_finished();
        is_finished && is_in_past && !self.is_playing() && self.episode().is_none() && self.is_guided()
    }

    /// Notes the tasks that are done at the cursor, and says what the lesson asks there.
    pub(super) fn prompt(&mut self) -> Prompt {
        if self.is_lesson_suspended() || self.example.open().is_some() {
            return Prompt::Suspended;
        }
        let timeline = self.bench.playhead.timeline();
        self.bench.first_steps.progress.note_tasks(&self.bench.playhead);
        if self.has_rewound() {
            return Prompt::Rewound;
        }
        // An action can be undone, and an action in the past also starts another branch of the history.
        let has_acted = self.undo_name().is_some() || !timeline.branches().is_empty() || self.episode().is_some();
        self.bench.first_steps.prompt(has_acted, timeline)
    }

    /// The instruction at the cursor, unless the lesson is suspended.
    pub(super) fn instruction(&mut self) -> Option<Instruction> {
        if self.is_lesson_suspended() {
            return None;
        }
        let timeline = self.bench.playhead.timeline();
        self.bench.first_steps.progress.note_tasks(&self.bench.playhead);
        self.bench.first_steps.instruction(timeline)
    }

    fn suspend_lesson(&mut self) {
        self.bench.first_steps.departure = Some(Departure::new(&self.code(), &self.save_instruction()));
        self.forget_episode();
    }

    /// Takes the lesson up again if the experiment has been undone, or has had no effect.
    pub(super) fn end_empty_experiment(&mut self) {
        let recording = self.bench.playhead.timeline().recording();
        let is_unchanged = |departure: &mut Departure| departure.is_from(recording);
        if self.bench.random_faults.is_none()
            && let Some(departure) = self.bench.first_steps.departure.take_if(is_unchanged)
        {
            self.restore_instruction(&departure.instruction, Default::default());
        }
    }

    /// Returns to where the reader left the lesson, or else to its opening. Undo brings the experiment back.
    pub(super) fn resume_lesson(&mut self) {
        let departure = self.bench.first_steps.departure.clone();
        let left = departure
            .and_then(|Departure { code, instruction, .. }| Some((self.take_replayed(&code)?.bench, instruction)));
        let (bench, instruction) = left.unwrap_or_else(|| (Workbench::opening(), "".into()));
        self.show_cluster(bench, Origin::FirstSteps);
        self.follow_history();
        self.restore_instruction(&instruction, Default::default());
        if self.finished_episode().is_some() {
            self.bench.playhead.pause();
        } else {
            self.play();
        }
    }

    pub(super) fn rewind_lesson(&mut self) {
        if let Some(moment) = first_steps::last_heal(self.timeline()) {
            self.bench.playhead.pause();
            self.bench.playhead.jump_to(moment);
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
