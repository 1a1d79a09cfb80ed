//! An attempt at a puzzle: its start, what it forbids, and the link that proves a solution.

use std::rc::Rc;

use playground_text::{Text, practice as words};
use raft_core::{Instant, NodeId, ReadMode, Rule};
use raft_scenario::Verdict;
use raft_sim::{Code, Command, Links, MessageId, Moment, Recording, Timeline};

use super::goals::GoalAttempt;
use super::undo::UndoStack;
use super::{Session, sharing, speed};
use crate::model::example::Example;
use crate::model::menu::ServerMenu;
use crate::model::network::Preset;
use crate::model::practice::{Attempt, AttemptResult, Practice, RowButton};
use crate::model::{Action, Selection};
use crate::view::{menu, objections};

/// A puzzle runs fast enough for its solution to take at most this much real time, unless the reader has chosen a
/// speed.
const SOLUTION_US_MAX: u64 = 15_000_000;
/// The latest moment that a link is checked up to: ten minutes of a quiet cluster. More would block the page.
const PROOF_END: Moment = Moment {
    step: 200_000,
    at: Instant(600_000_000),
};

/// A puzzle that the reader has solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// The puzzle's id in links.
    pub puzzle: Rc<str>,
    pub moves: u64,
    /// The code that proves it.
    pub code: String,
}

/// Checks the code in a link to a solution.
pub fn check_solution(puzzle: &Example, code: &str) -> AttemptResult {
    let Some(mut attempt) = Code::decode(&puzzle.code)
        .ok()
        .and_then(|own| begin(puzzle, &own.recording))
    else {
        return AttemptResult::Void(words::no_puzzle());
    };
    match read_proof(code) {
        Ok((recording, until)) => objections::outcome(attempt.judge.verdict(&recording, until)),
        Err(why) => AttemptResult::Void(why),
    }
}

fn begin(puzzle: &Example, recording: &Recording) -> Option<GoalAttempt> {
    let task = puzzle.stops.first().filter(|_| puzzle.puzzle().is_some())?;
    GoalAttempt::begin(task.exercise.as_ref()?, recording, task.moment())
}

/// The recording in a code, and up to where it is checked.
fn read_proof(code: &str) -> Result<(Recording, Moment), Text> {
    let code = Code::decode(code).map_err(|error| sharing::link_problem(&error))?;
    if code.moment.step > PROOF_END.step || code.moment.at > PROOF_END.at {
        return Err(words::too_long());
    }
    let code = code.for_this_engine(PROOF_END);
    Ok((code.recording, code.moment))
}

impl Session {
    /// The reader's work on the open puzzle; none while its solution is shown.
    pub(super) fn attempt(&self) -> Option<&GoalAttempt> {
        self.goal_attempt().filter(|_| self.tour_step().is_none())
    }

    /// Goes to the start of the open puzzle, without any move.
    pub(super) fn begin_attempt(&mut self) {
        let Some(open) = self.example.open_mut() else { return };
        let Some(mut attempt) = begin(&open.example, &open.recording) else {
            return;
        };
        attempt.shows_hint = open.goal_attempt.as_ref().is_some_and(|attempt| attempt.shows_hint);
        let solution_us = open.example.stops.last().map_or(0, |end| end.us - attempt.begin.at.0);
        let speeds = std::iter::successors(Some(speed::SLOWDOWN_MILLI_DEFAULT), |&milli| Some(speed::faster(milli)));
        let slowdown = speeds
            .take(5)
            .find(|milli| solution_us * milli / 1_000 <= SOLUTION_US_MAX);
        open.suggest_slowdown(slowdown.or(Some(1_000)));
        let (start, begin) = (attempt.judge.start().clone(), attempt.begin);
        open.begin_attempt(attempt);
        self.show_history(start, begin);
    }

    /// Shows the attempt in a link, at the moment at which it solves the open puzzle.
    pub(super) fn open_proof(&mut self, code: Rc<str>) {
        self.begin_attempt();
        let is_puzzle = self.attempt().is_some();
        let Some(attempt) = self.goal_attempt_mut().filter(|_| is_puzzle) else {
            return;
        };
        let (recording, until) = match read_proof(&code) {
            Ok(proof) => proof,
            Err(why) => return attempt.refusal = Some(why),
        };
        let end = match attempt.judge.verdict(&recording, until) {
            Verdict::Solved { at, .. } => at,
            Verdict::Open { .. } | Verdict::NotAllowed(_) => until,
            // Such a history may not be safe to replay.
            verdict @ (Verdict::OtherStart | Verdict::Forged) => {
                if let AttemptResult::Void(why) = objections::outcome(verdict) {
                    attempt.refusal = Some(words::link_does_not_count(why));
                }
                return;
            }
        };
        attempt.link = Some(code);
        self.show_history(recording, end);
    }

    /// Treats the moves that came with a link as the reader's own, from before a reload.
    pub fn adopt_attempt(&mut self) {
        if let Some(attempt) = self.goal_attempt_mut() {
            attempt.link = None;
        }
        self.scene_cache.invalidate_all();
    }

    /// Replaces the history and clears the undo stack, so that one undo too many does not leave the puzzle.
    fn show_history(&mut self, recording: Recording, moment: Moment) {
        self.replace_timeline(Timeline::replay(recording));
        self.undo_stack = UndoStack::default();
        self.playback.pause();
        self.timeline.seek(moment);
        self.select(Selection::Nothing);
        self.finish_jump();
    }

    /// The code of the reader's attempt: up to where it solves the puzzle, or else up to the cursor. None without any move.
    pub fn proof(&self) -> Option<String> {
        let end = match self.attempt()?.verdict {
            Verdict::Solved { at, .. } => at,
            Verdict::Open { moves: 1.. } | Verdict::NotAllowed(_) => self.timeline.moment(),
            _ => return None,
        };
        let mut recording = self.timeline.recording().clone();
        recording.commands.retain(|(moment, _)| moment.step < end.step);
        let mut timeline = Timeline::replay(recording.clone());
        timeline.seek(end);
        Some(Code::new(recording, end, timeline.world().trace_hash()).encode())
    }

    /// The puzzle that the reader has solved since the last call.
    pub fn take_solution(&mut self) -> Option<Solution> {
        let attempt = self
            .attempt()
            .filter(|attempt| attempt.link.is_none() && attempt.reported != Some(attempt.verdict))?;
        let verdict @ Verdict::Solved { moves, .. } = attempt.verdict else {
            return None;
        };
        self.goal_attempt_mut()?.reported = Some(verdict);
        Some(Solution {
            puzzle: self.example.open()?.example.id.clone(),
            moves,
            code: self.proof()?,
        })
    }

    /// Whether the puzzle allows these commands at the cursor. If not, the panel says why.
    pub(super) fn permits(&mut self, commands: &[Command]) -> bool {
        let why = self.why_not(commands);
        let is_allowed = why.is_none();
        if let Some(attempt) = self
            .goal_attempt_mut()
            .filter(|attempt| !attempt.is_solved() && !commands.is_empty())
        {
            attempt.link.take_if(|_| is_allowed);
            attempt.refusal = why;
        }
        if !is_allowed {
            // Details would cover the reason.
            self.select(Selection::Nothing);
        }
        is_allowed
    }

    /// If the puzzle forbids a command, but allows exactly one action in a server's menu: that action.
    pub(super) fn only_move_instead_of(&self, command: &Command, server: u64) -> Option<Action> {
        self.why_not(std::slice::from_ref(command))?;
        let items = ServerMenu::of(self.world(), server)?
            .rows
            .into_iter()
            .flat_map(|row| row.items);
        let possible = items.filter(|item| item.why_not.is_none() && item.chosen != Some(true));
        let mut allowed = possible
            .map(|item| item.action)
            .filter(|action| self.why_not(&self.commands_of(action)).is_none());
        allowed.next().filter(|_| allowed.next().is_none())
    }

    /// Once the puzzle is solved, everything is allowed.
    fn why_not(&self, commands: &[Command]) -> Option<Text> {
        let attempt = self
            .attempt()
            .filter(|attempt| matches!(attempt.verdict, Verdict::Open { .. }))?;
        let now = self.timeline.moment();
        if now < attempt.begin && !commands.is_empty() {
            return Some(words::before_start());
        }
        let objection = attempt.judge.objection(self.timeline.recording(), now, commands)?;
        Some(objections::why_not(objection))
    }

    pub(super) fn attempt_view(&self) -> Option<Attempt> {
        let attempt = self.attempt()?;
        Some(Attempt {
            outcome: objections::outcome(attempt.verdict),
            allowed: attempt.judge.allowed().map_or_else(Vec::new, objections::allowed),
            shows_hint: attempt.shows_hint,
            is_from_link: attempt.link.is_some(),
            refusal: attempt.refusal.clone(),
        })
    }

    /// Which buttons, settings, menu items and actions in the open details the puzzle forbids.
    pub(super) fn limits(&self) -> Practice {
        if self.attempt().is_none() {
            return Practice::default();
        }
        let menu = self
            .selected
            .server
            .and_then(|server| ServerMenu::of(self.world(), server));
        let items = menu.into_iter().flat_map(|menu| menu.rows).flat_map(|row| row.items);
        let of_details = match self.selected.current {
            Selection::Message(id) => vec![Command::Drop { message: MessageId(id) }],
            Selection::Link(a, b) => [(a, b), (b, a)]
                .map(|(from, to)| (NodeId(from), NodeId(to)))
                .into_iter()
                .flat_map(|(from, to)| [Command::Cut { from, to }, Command::Heal { from, to }])
                .collect(),
            _ => Vec::new(),
        };
        let offered = items
            .map(|item| item.action)
            .chain(of_details.into_iter().map(Action::Do));
        let (on, rule) = (Links::All, Rule::Majority);
        let buttons = [RowButton::Write, RowButton::Read, RowButton::Partition, RowButton::Heal];
        Practice {
            buttons: buttons.map(|button| self.why_not(&self.commands_of(&action_of(button)))),
            forbidden: offered
                .filter_map(|it| self.why_not(&self.commands_of(&it)).map(|why| (it, why)))
                .collect(),
            no_dials: self.why_not(&[Command::SetLoss { on, ppm: 0 }]),
            no_switches: self.why_not(&[Command::SetRule { rule, on: false }]),
            ..Practice::default()
        }
    }

    /// Commands like those that an action of a button or a menu would record.
    fn commands_of(&self, action: &Action) -> Vec<Command> {
        let (world, client) = (self.world(), self.user_client());
        let to_leader = |ask: Command| world.leader().into_iter().fold(ask, Command::to);
        match *action {
            Action::Do(ref command) => vec![command.clone()],
            Action::WriteNext => vec![to_leader(Command::put(client, "", ""))],
            Action::WriteNextTo { server } => vec![Command::put(client, "", "").to(NodeId(server))],
            Action::ReadNext => vec![to_leader(Command::read(client, "", ReadMode::ReadIndex))],
            Action::ReadFrom { server, mode } => vec![Command::read(client, "", mode).to(NodeId(server))],
            Action::Partition(_) => vec![Command::Partition { groups: Vec::new() }],
            Action::Isolate { server } => menu::isolate(world, NodeId(server)),
            Action::SetDisk { server, ref disk } => menu::set_disk(world, NodeId(server), disk.clone()),
            _ => Vec::new(),
        }
    }
}

fn action_of(button: RowButton) -> Action {
    match button {
        RowButton::Write => Action::WriteNext,
        RowButton::Read => Action::ReadNext,
        RowButton::Partition => Action::Partition(Preset::Halves),
        RowButton::Heal => Action::Do(Command::HealAll),
    }
}
