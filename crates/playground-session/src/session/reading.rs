//! Moves the reader through the lines of the passage at the cursor.
//!
//! A film plays by itself until the reader pauses or goes back. From then on it *waits*: playback pauses at the end of
//! each line, until the reader presses Play.

use playground_model::example::Outline;
use playground_model::{Lines, Staging};
use raft_sim::Moment;

use super::Session;
use super::example::ActiveExample;
use super::first_steps::Goal;
use super::screening::{Passage, Screening};

impl Session {
    /// With reduced motion, Next and Back move by whole steps.
    pub fn set_reduced_motion(&mut self, is_reduced: bool) {
        if std::mem::replace(&mut self.has_reduced_motion, is_reduced) != is_reduced {
            self.bench.scenes.invalidate_all();
        }
    }

    /// Discards the reader's place if it belongs to another history.
    pub(super) fn follow_history(&mut self) {
        self.place.follow(self.bench.playhead.history());
    }

    /// Plans the film of the passage at the cursor if necessary, and finds the reader's place in it.
    pub(super) fn update_screening(&mut self) {
        self.follow_history();
        self.follow_clicked_message();
        let audience = (self.watched_layers, self.locale);
        let passage = self.passage();
        let old = self.place.screening.take();
        let Some(passage) = passage else { return };
        let mut screening = match old.filter(|old| old.passage == passage) {
            Some(old) if old.audience == audience => old,
            old => self.plan_screening(passage, old.as_ref()),
        };
        screening.follow(self.timeline().moment());
        if let Some((stop, open)) = screening.passage.stop.zip(self.example.open())
            && open.has_reached(stop)
        {
            screening.finish();
        }
        self.place.screening = Some(screening);
    }

    /// Plans the film again, because the example's lines have been translated.
    pub(super) fn translate_screening(&mut self) {
        if let Some(old) = self.place.screening.take() {
            self.place.screening = Some(self.plan_screening(old.passage.clone(), Some(&old)));
        }
    }

    fn plan_screening(&self, passage: Passage, old: Option<&Screening>) -> Screening {
        let goal = self.episode().map(|episode| &episode.goal);
        let unscripted = Outline {
            explains_write: matches!(goal, Some(Goal::Commit)),
            restarts_in_passing: matches!(goal, Some(Goal::Split)),
            ..Outline::default()
        };
        let outline = self.example.open().and_then(|open| match passage.stop {
            Some(stop) => open.outline(stop),
            None => open.next_outline(self.timeline()),
        });
        let audience = (self.watched_layers, self.locale);
        let mut screening = Screening::new(passage, outline.unwrap_or(&unscripted), audience, self.timeline());
        if let Some(old) = old {
            screening.keep_place_of(old);
        }
        screening
    }

    /// The episode, or else the way to the goal, unless the example is heading for a caption instead.
    fn passage(&self) -> Option<Passage> {
        if let Some(episode) = self.episode() {
            return Some(Passage {
                bounds: vec![episode.from, episode.to],
                stop: None,
            });
        }
        let cursor = self.timeline().moment();
        let shown = self.place.screening.as_ref();
        let to_goal = self
            .place
            .passage_to_goal(cursor)
            .filter(|passage| match self.run_target() {
                Some(caption) => {
                    let is_revisited = shown.is_some_and(|shown| shown.passage == *passage && !shown.is_over());
                    (self.place.stop_condition.is_waiting() || is_revisited) && passage.end() <= caption
                }
                None => true,
            });
        if to_goal.is_some() {
            return to_goal;
        }
        let passage = self.example.open()?.passage(&self.bench.playhead)?;
        // A film that has begun in the opening election keeps those lines when it gets to the example's usual start.
        let continued = shown
            .map(|shown| &shown.passage)
            .filter(|shown| shown.stop == passage.stop && shown.bounds.ends_with(&passage.bounds));
        Some(continued.cloned().unwrap_or(passage))
    }

    /// The screening, unless the speed is constant.
    pub(super) fn paced_screening(&self) -> Option<&Screening> {
        if self.bench.playhead.playback.is_paced() {
            self.place.screening.as_ref()
        } else {
            None
        }
    }

    /// The screening, if Next and Back move by its lines. In a figure, they move by the steps that its counter shows.
    fn steppable_screening(&self) -> Option<&Screening> {
        let screening = self.paced_screening()?;
        let is_tour = self.example.open().is_some_and(ActiveExample::is_tour);
        let is_counted = self.is_figure && screening.passage.stop.is_some();
        (!is_tour && !is_counted && !self.has_reduced_motion).then_some(screening)
    }

    pub(crate) fn lines(&self) -> Option<Lines> {
        let screening = self.place.screening.as_ref()?;
        Some(Lines {
            texts: screening.texts.clone(),
            current: screening.line(),
            were_shown: screening.was_shown || !screening.is_over(),
            are_steppable: self.steppable_screening().is_some(),
            wait_for_reader: self.waits_for_reader(),
            lead_to_goal: screening.passage.stop.is_none() && self.episode().is_none(),
        })
    }

    pub(super) fn waits_for_reader(&self) -> bool {
        self.waits_after_lines && self.steppable_screening().is_some()
    }

    pub(super) fn staging(&self) -> Staging {
        let mut staging = self.paced_screening().map(Screening::staging).unwrap_or_default();
        if self.has_reduced_motion {
            staging = staging.without_motion();
        }
        let clicked = self.place.clicked_message.as_ref();
        staging.comparison = clicked
            .and_then(|clicked| clicked.comparison(self.timeline()))
            .or(staging.comparison);
        staging
    }

    pub(super) fn has_next_line(&self) -> bool {
        self.steppable_screening().is_some_and(|screening| !screening.is_over())
    }

    /// Whether a remote's forward key leads to a line or a step, rather than to the next event.
    pub fn can_read_on(&self) -> bool {
        self.has_next_line()
            || self
                .example
                .open()
                .is_some_and(|open| open.has_next_stop(self.timeline()))
    }

    /// Whether a remote's back key leads to a line or a step.
    pub fn can_read_back(&self) -> bool {
        let passage = self.steppable_screening().map(|screening| &screening.passage);
        let follows_caption = passage.is_some_and(|passage| passage.stop.is_some_and(|stop| stop > 0));
        self.lines().is_some_and(|lines| lines.can_go_back())
            || follows_caption
            || self
                .example
                .open()
                .is_some_and(|open| open.has_previous_stop(self.timeline()))
    }

    pub(super) fn next_line(&mut self) {
        let is_playing = self.is_playing();
        let has_next_line = self.has_next_line();
        let (Some(screening), true) = (&mut self.place.screening, has_next_line) else {
            return self.in_example(ActiveExample::run_to_next_stop);
        };
        if !is_playing {
            self.waits_after_lines |= screening.has_begun();
            return self.resume();
        }
        match screening
            .following_line(self.waits_after_lines)
            .and_then(|line| screening.go_to_start(line))
        {
            Some(moment) => self.move_in_film(moment),
            None => self.skip_to_stop(),
        }
    }

    /// Does nothing if no line or caption comes before this one in the history on screen.
    pub(super) fn previous_line(&mut self) {
        let has_caption = |open: &ActiveExample| open.has_reached(0) && !open.is_taken_over(self.timeline());
        if let Some(lines) = self.lines().filter(Lines::can_go_back) {
            self.go_to_line(lines.earlier().len() - 1);
        } else if self.example.open().is_some_and(has_caption) {
            self.waits_after_lines = true;
            self.place.goals.clear();
            self.in_example(ActiveExample::go_to_previous_stop);
        }
    }

    pub(super) fn go_to_line(&mut self, line: usize) {
        if self.steppable_screening().is_some()
            && let Some(screening) = &mut self.place.screening
            && let Some(moment) = screening.go_to_rest(line)
        {
            if let Some(stop) = screening.passage.stop {
                self.in_example(|open, _| open.head_for(stop));
            }
            self.waits_after_lines = true;
            self.bench.playhead.pause();
            self.move_in_film(moment);
        }
    }

    pub(super) fn return_to_example(&mut self) {
        let Some(open) = self.example.open_mut() else { return };
        let line = open.return_to_bookmark(&mut self.bench);
        self.place.goals.clear();
        self.update_screening();
        if let Some(screening) = &mut self.place.screening
            && let Some(line) = line.or(screening.line_place())
        {
            screening.return_to_line(line);
        }
    }

    pub(super) fn replay_to_stop(&mut self) {
        self.place.screening = None;
        self.waits_after_lines = false;
        self.in_example(ActiveExample::replay_to_stop);
    }

    /// Forgets the way to the embedding page's goal, and lets films play by themselves again.
    pub(super) fn forget_goals(&mut self) {
        self.place.goals.clear();
        self.waits_after_lines = false;
    }

    /// Going forward plays through the events, so that the embedding page hears of each.
    fn move_in_film(&mut self, moment: Moment) {
        let moment = self.episode().map_or(moment, |episode| moment.max(episode.acted));
        let playhead = &mut self.bench.playhead;
        if moment < playhead.timeline().moment() {
            playhead.jump_to(moment);
        } else {
            playhead.play_to_moment(moment);
        }
        // If a step is due at the moment's time, the cursor is still at the previous step.
        playhead.wait_until(moment.at);
        self.settle_screening();
    }

    pub(super) fn settle_screening(&mut self) {
        if let Some(screening) = &mut self.place.screening {
            screening.settle(self.bench.timeline().moment());
        }
    }
}
