//! The one list of the places that playback is heading for. An example's stop at a caption is one kind of them.
//!
//! The director plans the way to the nearest stop, a frame goes no further than that, and the stops decide whether a
//! violation pauses playback. To add a kind of pause, add a [`Stop`] to [`Session::stops`]:
//!
//! - The list is derived afresh whenever it is read, and playback rewinds to a stop that is behind the cursor. List a
//!   stop only while it is ahead.
//! - If only its time is known, use [`Position::at`]. If the simulation has to run ahead to find it, do that in
//!   [`Session::look_for_goals`].
//!
//! The end of a line is no stop, because it is a time in a film and not in the history. The end of a link (`link_end`)
//! and a goal that a seek has met (`check_goals`) pause after any move of the cursor.

use raft_sim::{Instant, Moment};

use super::Session;
use super::example::ActiveExample;
use super::workbench::OnViolation;
use crate::director::Position;

struct Stop {
    /// `None` for a goal that has not come into sight yet.
    at: Option<Position>,
    way: Way,
    /// Runs with the cursor at the stop. Playback goes on unless this pauses it.
    on_arrival: fn(&mut Session),
}

/// How playback gets to a stop.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    /// Line by line, in the film that `reading` plans for it. The stop explains any violation, so none pauses playback
    /// while the stop is listed.
    Passage,
    /// As in free play, at a pace that arrives within a few seconds.
    Paced,
    /// As in free play. The director does not know of the stop.
    Unplanned,
}

impl Session {
    /// If several stops share a moment, they all arrive, in this order.
    fn stops(&self) -> Vec<Stop> {
        let timeline = self.timeline();
        let cursor = timeline.moment();
        let example = self.example.open();
        let stop = |moment: Option<Moment>, way, on_arrival| {
            let at = Some(moment?.into());
            Some(Stop { at, way, on_arrival })
        };

        let film_end = self.running_film().map(|film| film.passage.end());
        let solution = self.example.attempt().and_then(|attempt| attempt.solved_at(timeline));
        let goals_met = example.and_then(ActiveExample::goals_met_at);
        let page_goal = self.place.stop_condition.is_waiting().then(|| Stop {
            at: self.place.stop_condition.expected().map(Position::from),
            way: Way::Passage,
            on_arrival: Session::reach_page_goal,
        });
        let random_turn = self
            .bench
            .random_faults
            .as_ref()
            .and_then(|faults| faults.due(timeline));
        let random_turn = random_turn.map(|Instant(us)| Stop {
            at: Some(Position::at(us)),
            // A reader who has rewound must not be hurried to the end of the history.
            way: if cursor == timeline.end() {
                Way::Paced
            } else {
                Way::Unplanned
            },
            on_arrival: Session::take_random_turn,
        });

        let stops = [
            stop(self.episode_end(), Way::Passage, Session::reach_episode_end),
            stop(film_end, Way::Passage, Session::end_passage),
            stop(self.run_target(), Way::Passage, Session::reach_caption),
            page_goal,
            stop(self.questions.next_stop(cursor), Way::Paced, Session::pause),
            stop(solution, Way::Paced, Session::pause),
            stop(goals_met, Way::Unplanned, Session::pause),
            random_turn,
        ];
        stops.into_iter().flatten().collect()
    }

    /// The stop that the director plans for, and whether the way there is a passage.
    pub(super) fn planned_stop(&self) -> Option<(Moment, bool)> {
        let cursor = self.timeline().moment();
        let planned = self.stops().into_iter().filter(|stop| stop.way != Way::Unplanned);
        planned
            .filter_map(|stop| Some((last_moment_of(stop.at?), stop.way == Way::Passage)))
            .filter(|&(moment, _)| moment >= cursor)
            .min_by_key(|&(moment, is_passage)| (moment.at, moment.step, !is_passage))
    }

    /// What a violated guarantee does to playback.
    pub(super) fn on_violation(&self) -> OnViolation {
        if self.stops().iter().any(|stop| stop.way == Way::Passage) {
            OnViolation::Continue
        } else if self.is_figure {
            OnViolation::Pause
        } else {
            OnViolation::Stop
        }
    }

    /// Plays up to a position, unless a stop or a violation comes first.
    pub(super) fn play_to(&mut self, to: Position) {
        self.look_for_goals(to.us);
        let on_violation = self.on_violation();
        let Some(at) = self.first_stop_until(to) else {
            return self.bench.play_to(to, on_violation);
        };
        let arriving: Vec<Stop> = self.stops().into_iter().filter(|stop| stop.at == Some(at)).collect();

        // If the stop's own step violates a guarantee, the stop has the word.
        let step_before = at.step.map(|step| step.saturating_sub(1));
        self.bench.play_to(
            Position {
                step: step_before,
                ..at
            },
            on_violation,
        );
        if !self.is_playing() {
            return;
        }
        if at.step.is_some() {
            self.bench.playhead.play_to_moment(last_moment_of(at));
        }

        for stop in arriving {
            (stop.on_arrival)(self);
        }
        self.in_example(|open, bench| open.follow_cursor(false, bench));
        self.bench.scenes.invalidate_all();
    }

    /// A goal has a moment only once the simulation has run ahead to it.
    fn look_for_goals(&mut self, until_us: u64) {
        let timeline = self.bench.timeline();
        self.place.stop_condition.look_ahead(timeline.recording(), until_us);
        if let Some(open) = self.example.open_mut() {
            open.look_for_goals(timeline, until_us);
        }
    }

    fn first_stop_until(&self, limit: Position) -> Option<Position> {
        // The stops at the end of a film wait until its last line has been read.
        let unread_film = self.running_film().filter(|film| film.withholds_end());
        let withheld = unread_film.map(|film| Position::from(film.passage.end()));
        let is_in_reach = |at: &Position| {
            let is_step_in_reach = at.step.zip(limit.step).is_none_or(|(step, last)| step <= last);
            at.us <= limit.us && is_step_in_reach && Some(*at) != withheld
        };
        let positions = self.stops().into_iter().filter_map(|stop| stop.at);
        positions
            .filter(is_in_reach)
            .min_by_key(|&at| (at.us, last_moment_of(at).step))
    }
}

/// What happens on arrival.
impl Session {
    fn pause(&mut self) {
        self.bench.playhead.pause();
    }

    /// Pauses, and ends the film if it leads here.
    fn end_passage(&mut self) {
        self.pause();
        let cursor = self.timeline().moment();
        if let Some(screening) = &mut self.place.screening
            && screening.passage.end() == cursor
        {
            screening.finish();
            screening.settle(cursor);
        }
    }

    fn reach_episode_end(&mut self) {
        // The episode has had no film while the reader looked at another tab.
        self.update_screening();
        self.end_passage();
    }

    fn reach_caption(&mut self) {
        self.end_passage();
        self.in_example(|open, _| open.arrive_at_stop());
        self.bench.playhead.cut();
    }

    fn reach_page_goal(&mut self) {
        self.end_passage();
        let film_end = self.place.screening.as_ref().map(|film| film.passage.end());
        if film_end != Some(self.timeline().moment()) {
            // The cursor had left the way to the goal, which must not play now.
            self.forget_goals();
        }
        self.place.stop_condition.reach();
        self.bench.playhead.drop_film();
    }

    /// Issues the random faults' next command, and plays on.
    fn take_random_turn(&mut self) {
        if self.is_at_link_end() {
            return;
        }
        self.bench.take_random_turn();
        self.follow_history();
        self.questions.close_if_outdated(&self.bench);
        self.plan();
    }
}

/// A position without a step is after every step at its time.
fn last_moment_of(Position { us, step }: Position) -> Moment {
    Moment {
        step: step.unwrap_or(u64::MAX),
        at: Instant(us),
    }
}
