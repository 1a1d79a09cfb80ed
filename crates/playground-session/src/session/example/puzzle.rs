//! The user's attempt at a puzzle, and the link that proves a solution.
//!
//! A puzzle is a recorded history (an [`Example`]) with goals, such as "S3 leads". Its first caption sets the task, and
//! any later captions show the author's solution. The user's *moves* are the commands that they add to the recording.
//!
//! [`PuzzleAttempt`] does not store the moves, because the timeline has them. [`Goals`] judges the timeline's
//! recording, [`Limits`] says which moves are allowed next, and a [`Forecast`] simulates ahead to see whether the goals
//! will be met without another move.
//!
//! A *proof* is an attempt's recording, encoded as a [`Code`] for a link, so that anyone can replay and judge it. Moves
//! that were loaded from a proof are not credited to the user.
//!
//! A puzzle restricts the moves but prescribes no solution. A random search cannot prove that no shorter solution
//! exists, so the page says “best known”. A solution has captions, because a silent replay would not say what to do and
//! when.

use std::rc::Rc;

use playground_model::example::Example;
use playground_model::exercise::Hint;
use playground_model::practice::{Attempt, AttemptResult};
use playground_text::{Text, practice as words};
use playground_view::objections;
use raft_scenario::Verdict;
use raft_sim::{Code, Command, Moment, Recording, Timeline};

use super::forecast::Forecast;
use super::goals::Goals;
use super::limits::Limits;
use crate::session::link_end::LINK_END;
use crate::session::playhead::Playhead;
use crate::session::sharing::link_problem;

/// The waits of a puzzle's solution add up to about this much real time.
const SOLUTION_SECONDS: f64 = 15.0;
/// Homework comes without a solution, so this duration is assumed: enough for an election or two.
const UNKNOWN_SOLUTION_US: u64 = 600_000;
/// How much longer than the known solution the page waits before it suggests another move.
const PATIENCE_US: u64 = 50_000;

/// A puzzle that the user has solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// The puzzle's ID in links.
    pub puzzle: Rc<str>,
    pub moves: u64,
    /// The code that proves the solution.
    pub code: String,
}

/// Replays a proof and judges whether it solves the puzzle.
pub fn check_solution(puzzle: &Example, code: &str) -> AttemptResult {
    // An example whose own code is unreadable is reported as not being a puzzle.
    let puzzle_code = Code::decode(&puzzle.code).ok();
    let Some(mut attempt) = puzzle_code.and_then(|start| PuzzleAttempt::new(puzzle, &start.recording)) else {
        return AttemptResult::Void(words::no_puzzle());
    };
    match read_proof(code) {
        Ok((recording, until)) => objections::outcome(attempt.goals.judge.verdict(&recording, until)),
        Err(why) => AttemptResult::Void(why),
    }
}

#[derive(Debug)]
pub(crate) struct PuzzleAttempt {
    pub(super) goals: Goals,
    pub(super) shows_hint: bool,
    /// The puzzle's ID in links.
    id: Rc<str>,
    /// When the user takes over.
    start_us: u64,
    /// The cluster time from the puzzle's first caption to its last.
    example_duration_us: u64,
    /// Whether the puzzle includes its author's solution.
    has_solution: bool,
    /// How many moves the author's solution makes before it lets any time pass.
    opening_moves: u64,
    /// `None` until the user has moved.
    forecast: Option<Forecast>,
    /// Why the user's last move or link was refused.
    refusal: Option<Text>,
    /// The proof from which the moves were loaded. It is cleared when the user adds a move of their own.
    loaded_proof: Option<Rc<str>>,
    /// The last solution that was reported to the page.
    reported: Option<Verdict>,
}

impl PuzzleAttempt {
    /// An attempt without any moves. `None` if the example is not a puzzle.
    pub(super) fn new(example: &Example, recording: &Recording) -> Option<PuzzleAttempt> {
        let puzzle = example.puzzle()?;
        let task = example.stops.first()?;
        let last = example.stops.last()?;
        let goals = Goals::of(task, recording, task.moment())?;
        Some(PuzzleAttempt {
            opening_moves: opening_moves(&goals, recording),
            goals,
            shows_hint: false,
            id: example.id.clone(),
            start_us: task.us,
            example_duration_us: last.us.saturating_sub(task.us),
            has_solution: puzzle.has_solution,
            forecast: None,
            refusal: None,
            loaded_proof: None,
            reported: None,
        })
    }

    /// The cluster time per second that leaves the user time to act: from 25 times slower than real time to real time.
    pub(crate) fn thinking_speed(&self) -> f64 {
        (self.example_duration_us as f64 / SOLUTION_SECONDS).clamp(1e6 / 25.0, 1e6)
    }

    /// Whether a history is an attempt at this puzzle, rather than another cluster's.
    pub(crate) fn is_about(&self, recording: &Recording) -> bool {
        self.goals.judge.start().is_same_cluster(recording)
    }

    pub(crate) fn limits<'a>(&'a self, timeline: &'a Timeline) -> Limits<'a> {
        Limits::new(&self.goals, timeline)
    }

    /// Returns whether the puzzle allows these commands at the cursor, without running them.
    ///
    /// While the puzzle is unsolved, a refusal is stored for display, and an allowed move makes a loaded attempt the
    /// user's own.
    pub(crate) fn try_move(&mut self, commands: &[Command], timeline: &Timeline) -> bool {
        let refusal = self.limits(timeline).why_not(commands);
        let is_allowed = refusal.is_none();
        if !self.goals.are_met() && !commands.is_empty() {
            self.refusal = refusal;
            if is_allowed {
                self.adopt_linked_moves();
            }
        }
        is_allowed
    }

    pub(crate) fn clear_refusal(&mut self) {
        self.refusal = None;
    }

    /// Makes the moves that came with a link the user's own.
    pub(crate) fn adopt_linked_moves(&mut self) {
        self.loaded_proof = None;
    }

    /// Loads the attempt in a proof. Returns the history to show, and the moment at which it shows the puzzle solved or
    /// ends. If the proof is unusable, stores the reason for display and returns `None`.
    pub(super) fn load_proof(&mut self, code: Rc<str>) -> Option<(Recording, Moment)> {
        let (recording, until) = match read_proof(&code) {
            Ok(proof) => proof,
            Err(why) => {
                self.refusal = Some(why);
                return None;
            }
        };
        let end = match self.goals.judge.verdict(&recording, until) {
            Verdict::Solved { at, .. } => self.goals.shown_at(&recording, at),
            Verdict::Open { .. } | Verdict::NotAllowed(_) => until,
            // The recording does not start like this puzzle or has been tampered with, so it may not be safe to replay.
            verdict @ (Verdict::OtherStart | Verdict::Forged) => {
                if let AttemptResult::Void(why) = objections::outcome(verdict) {
                    self.refusal = Some(words::link_does_not_count(why));
                }
                return None;
            }
        };
        self.loaded_proof = Some(code);
        Some((recording, end))
    }

    /// The attempt's code, up to where it solves the puzzle or else up to the cursor. `None` before the first move.
    pub(crate) fn proof(&self, timeline: &Timeline) -> Option<String> {
        let end = match self.goals.verdict {
            Verdict::Solved { at, .. } => at,
            Verdict::Open { moves: 1.. } | Verdict::NotAllowed(_) => timeline.moment(),
            _ => return None,
        };
        let mut recording = timeline.recording().clone();
        recording.truncate_at_step(end.step);
        // A code includes the history's hash at its final moment, which can be before the cursor.
        let mut replay = timeline.fork();
        replay.seek(end);
        Some(Code::new(recording, end, replay.world().trace_hash()).encode())
    }

    /// The user's solution, unless an earlier call has returned it. A solution that came with a link does not count.
    pub(crate) fn take_solution(&mut self, timeline: &Timeline) -> Option<Solution> {
        let verdict = self.goals.verdict;
        let Verdict::Solved { moves, .. } = verdict else {
            return None;
        };
        if self.loaded_proof.is_some() || self.reported == Some(verdict) {
            return None;
        }
        self.reported = Some(verdict);
        Some(Solution {
            puzzle: self.id.clone(),
            moves,
            code: self.proof(timeline)?,
        })
    }

    /// Recomputes the forecast if the user's moves have changed.
    pub(super) fn update_forecast(&mut self, recording: &Recording) {
        let is_current = matches!(&self.forecast, Some(forecast) if forecast.is_about(recording));
        if self.is_under_way() && !is_current {
            self.forecast = Forecast::of(&self.goals, recording, self.solution_us());
        }
    }

    /// When playback should pause because the moves so far have solved the puzzle, if that is still ahead. It can be
    /// after the goals are met; see [`Goals::shown_at`].
    pub(crate) fn solved_at(&self, timeline: &Timeline) -> Option<Moment> {
        let now = timeline.moment();
        let forecast = self.forecast.as_ref()?;
        let is_valid = forecast.is_about(timeline.recording()) && forecast.holds_at(now);
        forecast.solved_at().filter(|&solved| is_valid && solved > now)
    }

    /// What the user should do next.
    pub(super) fn hint(&self, playhead: &Playhead) -> Option<Hint> {
        let now = playhead.timeline().moment();
        let forecast = self.valid_forecast(now);
        let Verdict::Open { moves } = self.goals.verdict else {
            return None;
        };
        let will_be_solved = self.solved_at(playhead.timeline()).is_some();
        if forecast.is_some_and(Forecast::is_dead_end) {
            Some(Hint::DeadEnd)
        } else if self.has_waited_enough(playhead) && !will_be_solved {
            Some(Hint::TryMore)
        } else if self.is_under_way() && !playhead.is_playing() {
            let needs_move = moves < self.opening_moves && !will_be_solved;
            Some(if needs_move { Hint::TryMore } else { Hint::Play })
        } else {
            None
        }
    }

    /// The puzzle's part of the page's URL: its ID, followed by `&` and the loaded proof if there is one.
    pub(super) fn address(&self) -> Rc<str> {
        match &self.loaded_proof {
            Some(code) => format!("{}&{code}", self.id).into(),
            None => self.id.clone(),
        }
    }

    pub(super) fn view(&self) -> Attempt {
        Attempt {
            outcome: objections::outcome(self.goals.verdict),
            allowed: self.goals.judge.allowed().map_or_else(Vec::new, objections::allowed),
            shows_hint: self.shows_hint,
            is_from_link: self.loaded_proof.is_some(),
            refusal: self.refusal.clone(),
        }
    }

    /// Whether the user has moved, and the puzzle is still open.
    fn is_under_way(&self) -> bool {
        matches!(self.goals.verdict, Verdict::Open { moves: 1.. })
    }

    fn valid_forecast(&self, now: Moment) -> Option<&Forecast> {
        let forecast = self.forecast.as_ref()?;
        (self.is_under_way() && forecast.holds_at(now)).then_some(forecast)
    }

    /// How much cluster time a solution is expected to take.
    fn solution_us(&self) -> u64 {
        if self.has_solution {
            self.example_duration_us
        } else {
            UNKNOWN_SOLUTION_US
        }
    }

    /// Whether more time has passed since the last move, or else the start, than the whole solution takes.
    fn has_waited_enough(&self, playhead: &Playhead) -> bool {
        let now_us = playhead.now_us();
        let commands = &playhead.timeline().recording().commands;
        let mut move_times_us = commands.iter().map(|(moment, _)| moment.at.0);
        let last_move_us = move_times_us.rfind(|&us| us <= now_us).unwrap_or_default();
        now_us.saturating_sub(last_move_us.max(self.start_us)) > self.solution_us() + PATIENCE_US
    }
}

/// Counts the moves that the author's recording makes at the time of its first move.
fn opening_moves(goals: &Goals, recording: &Recording) -> u64 {
    let solution = &recording.commands[goals.judge.start().commands.len()..];
    let opening = solution.chunk_by(|(one, _), (next, _)| one.at == next.at).next();
    let moves = goals.judge.allowed().zip(opening);
    moves.map_or(0, |(allowed, opening)| allowed.count_moves(opening).unwrap_or(0))
}

/// Decodes a proof into its recording and the moment up to which it is checked. The error is a message for the user.
fn read_proof(code: &str) -> Result<(Recording, Moment), Text> {
    let code = Code::decode(code).map_err(|error| link_problem(&error))?;
    if code.moment.step > LINK_END.step || code.moment.at > LINK_END.at {
        return Err(words::too_long());
    }
    // The link may have been made with another version of the simulator.
    let code = code.for_this_engine(LINK_END);
    Ok((code.recording, code.moment))
}
