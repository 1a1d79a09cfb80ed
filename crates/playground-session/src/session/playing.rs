//! Advances playback by one animation frame: briefs the director, and plays as far as it says.

use playground_model::Subtitle;
use playground_model::example::Outline;
use playground_view::queries::is_down;
use playground_view::situation::situation_at;
use raft_sim::{Client, Moment};

use super::Session;
use super::example::{ActiveExample, PuzzleAttempt};
use super::screening::Screening;
use crate::director::Brief;

/// At a higher constant speed, in cluster time per second, free play gets no lines. Nobody could read them, and looking
/// ahead would take much of each frame.
const NARRATED_SPEED_MAX: f64 = 200_000.0;

impl Session {
    /// Advances a playing session by `elapsed_us` of real time, the time since the last frame.
    pub fn tick(&mut self, elapsed_us: u64) {
        if !self.is_playing() {
            return;
        }

        // A seek may have left the story, the list of events, out of date.
        self.bench.playhead.complete_story();

        self.update_screening();
        let shown_before = (self.subtitle(), self.staging());
        let steps_before = self.world().steps();
        let span_us_before = self.bench.playhead.span_us();
        self.bench.playhead.playback.haste.advance(elapsed_us);
        self.play_frame(elapsed_us);
        self.stop_at_link_end();

        self.in_example(ActiveExample::check_goals);

        let has_changed = self.world().steps() != steps_before
            || self.bench.playhead.span_us() != span_us_before
            || (self.subtitle(), self.staging()) != shown_before;
        self.bench.scenes.end_frame(elapsed_us, has_changed);
    }

    /// Converts the real time to simulated time, and plays that far unless something pauses playback on the way.
    fn play_frame(&mut self, elapsed_us: u64) {
        let waits = self.waits_for_reader();
        let film_us = self.bench.playhead.playback.film_us(elapsed_us);
        if self.running_film().is_some()
            && let Some(screening) = &mut self.place.screening
        {
            let (to, is_line_over) = screening.advance(film_us, waits);
            self.bench.playhead.drop_film();
            self.play_to(to);
            self.settle_screening();
            if is_line_over {
                self.bench.playhead.pause();
                self.bench.scenes.invalidate_all();
            }
        } else {
            self.plan();
            let to = self.bench.playhead.frame_end(elapsed_us);
            self.play_to(to);
        }
    }

    /// The film that sets the pace instead of the director.
    pub(super) fn running_film(&self) -> Option<&Screening> {
        self.paced_screening().filter(|screening| !screening.is_over())
    }

    pub(super) fn play(&mut self) {
        self.waits_after_lines = false;
        self.resume();
    }

    pub(super) fn resume(&mut self) {
        self.bench.playhead.play();
        self.in_example(ActiveExample::play);
    }

    pub(super) fn plan(&mut self) {
        if let Some(faults) = &mut self.bench.random_faults {
            faults.schedule(self.bench.playhead.timeline());
        }
        let brief = self.brief();
        if brief.stop.is_none() && brief.constant_speed.is_some_and(|speed| speed > NARRATED_SPEED_MAX) {
            return self.bench.playhead.drop_film();
        }
        let no_outline = Outline::default();
        let outline = self
            .example
            .open()
            .and_then(|open| open.next_outline(self.bench.timeline()));
        self.bench.playhead.plan(brief, outline.unwrap_or(&no_outline));
    }

    /// Tells the director what the reader sees, and where playback is heading.
    fn brief(&self) -> Brief {
        let attempt = self.example.attempt();
        let stop = self.planned_stop();
        let playback = &self.bench.playhead.playback;
        let keeps_pace = attempt.is_some() || !playback.is_paced();
        Brief {
            layers: self.watched_layers,
            locale: self.locale,
            stop: stop.map(|(moment, _)| moment),
            is_passage: stop.is_some_and(|(_, is_passage)| is_passage),
            thinking_speed: attempt.map(PuzzleAttempt::thinking_speed),
            constant_speed: playback.constant_speed(),
            haste: if keeps_pace {
                None
            } else {
                playback.haste.factor(self.has_backlog())
            },
        }
    }

    /// Whether a leader could commit the user's requests, but they are queued up or were sent to a crashed server.
    fn has_backlog(&self) -> bool {
        let is_held_up = |client: &Client| {
            client.queued() > 0 || client.call().is_some_and(|call| is_down(self.world(), call.asked))
        };
        let mut clients = self.world().clients().iter();
        clients.any(|client| self.timeline().is_own(client.id()) && is_held_up(client))
            && situation_at(self.timeline()).sound_leader().is_some()
    }

    /// The caption to which an example is running.
    pub(super) fn run_target(&self) -> Option<Moment> {
        self.example.open().and_then(ActiveExample::run_target)
    }

    pub(super) fn skip_to_stop(&mut self) {
        let Some(screening) = self.place.screening.as_mut().filter(|screening| !screening.is_over()) else {
            return;
        };
        screening.skip_lines();
        let end = screening.passage.end();
        self.resume();
        self.play_to(end.into());
    }

    /// The line on screen. Within a passage, it is also shown while playback is paused.
    pub(super) fn subtitle(&self) -> Option<Subtitle> {
        let of_director = || self.bench.playhead.playback.director.subtitle();
        if self.is_playing() {
            return self.running_film().map_or_else(of_director, Screening::subtitle);
        }
        // An example that has yet to start shows its title. A script without captions may only set up a cluster.
        let screening = self.place.screening.as_ref()?;
        let is_told = screening.was_shown || self.example.open().is_none_or(ActiveExample::has_captions);
        screening.subtitle().filter(|_| screening.has_begun() && is_told)
    }

    /// A figure moves by whole steps, and has no room for panels that the reader has not asked for. Returns whether the
    /// setting has changed.
    pub fn set_figure(&mut self, is_figure: bool) -> bool {
        let is_change = std::mem::replace(&mut self.is_figure, is_figure) != is_figure;
        if is_change {
            self.bench.scenes.invalidate_all();
        }
        is_change
    }
}
