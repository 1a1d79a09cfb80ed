//! Searches for other solutions of a puzzle: shorter ones, and ones that bypass its idea.
//! The *idea* is a list of hidden goals that the author expects every solution to meet along the way.
//!
//! The search tries the moves that the page offers, at random moments, and variations of the author's solution. Finding
//! nothing proves nothing, so the page says "best known".
//!
//! Each attempt makes a plan, plays it from the start of the task, and skips the moves that the puzzle does not allow.
//! A [`Judge`] then checks the recording against the goals, and another one checks it against the idea.

mod moves;

use raft_core::Random;

use crate::allowed::Allowed;
use crate::judge::{Judge, Verdict};
use crate::{Play, Scenario};
use moves::{Move, offered_moves};
use raft_sim::{Code, Command, Moment, Recording, Timeline};

/// After its last move an attempt runs for as long as the author's whole solution, and this many microseconds more.
const EXTRA_US: u64 = 1_000_000;

/// How many moves to expect of a puzzle that has neither `moves:` nor a solution.
const DEFAULT_EXPECTED_MOVES: u64 = 3;

#[derive(Clone)]
struct PlannedMove {
    /// How long the cluster runs before the move.
    pause_us: u64,
    /// `None` for a random move, which is chosen when its time comes.
    fixed_move: Option<Move>,
}

#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// How many attempts solved the puzzle.
    pub solutions: u64,
    pub shortest: Option<Solution>,
    /// The shortest solution, if it beats the puzzle's `moves:` or, without that line, the author's solution.
    pub shorter: Option<Solution>,
    /// A solution that bypasses the puzzle's idea.
    pub around: Option<Solution>,
}

impl Findings {
    fn add(&mut self, found: Solution, bypasses_idea: bool) {
        self.solutions += 1;
        let beats = |best: &Option<Solution>| best.as_ref().is_none_or(|best| found.moves < best.moves);
        if bypasses_idea && beats(&self.around) {
            self.around = Some(found.clone());
        }
        if beats(&self.shortest) {
            self.shortest = Some(found);
        }
    }
}

#[derive(Clone, Debug)]
pub struct Solution {
    pub recording: Recording,
    /// When the goals are met.
    pub at: Moment,
    pub moves: u64,
}

impl Solution {
    /// The solution's code, for a link.
    pub fn code(&self) -> String {
        let mut timeline = Timeline::replay(self.recording.clone());
        timeline.seek(self.at);
        Code::new(self.recording.clone(), self.at, timeline.world().trace_hash()).encode()
    }
}

impl Scenario {
    /// Makes a deterministic series of attempts at this puzzle. Returns `None` if the scenario is not a puzzle, or its
    /// script fails.
    pub fn search(&self, attempts: u64) -> Option<Findings> {
        let puzzle = self.puzzle.as_ref()?;
        let play = self.play();
        if !play.failures.is_empty() {
            return None;
        }

        // The first caption presents the task. Every attempt starts from that moment.
        let task_stop = play.stops.first()?;
        let mut goal = Judge::new(&task_stop.task, &play.recording, task_stop.moment);
        let mut idea = Judge::new(&puzzle.idea, &play.recording, task_stop.moment);
        let mut start = Timeline::replay(goal.start().clone());
        start.seek(task_stop.moment);

        let authors_moves = group_into_moves(&play, task_stop.moment);
        let has_solution = puzzle.line.is_some();
        let fewest_known = puzzle.moves.or(has_solution.then_some(authors_moves.len() as u64));
        let mut search = SolutionSearch {
            authors_moves,
            solution_us: if has_solution {
                play.end.at.0 - task_stop.moment.at.0
            } else {
                EXTRA_US
            },
            allowed: task_stop.task.allowed.clone()?,
            random: Random::new(self.seed),
            expected_moves: fewest_known.unwrap_or(DEFAULT_EXPECTED_MOVES),
            start,
        };

        let mut findings = Findings::default();
        for nth in 0..attempts {
            // Alternate between variations of the author's solution and random plans.
            let plan = if has_solution && nth % 2 == 0 {
                search.vary_solution()
            } else {
                search.random_plan()
            };
            let (recording, until) = search.play_plan(plan);
            let Verdict::Solved { at, moves } = goal.verdict(&recording, until) else {
                continue;
            };
            let bypasses_idea = !matches!(idea.verdict(&recording, at), Verdict::Solved { .. });
            findings.add(Solution { recording, at, moves }, bypasses_idea);
        }

        let is_shorter = |found: &Solution| fewest_known.is_some_and(|moves| found.moves < moves);
        findings.shorter = findings.shortest.clone().filter(is_shorter);
        Some(findings)
    }
}

struct SolutionSearch {
    /// A timeline whose cursor is at the start of the task.
    start: Timeline,
    allowed: Allowed,
    /// The author's solution. All of its moves are fixed.
    authors_moves: Vec<PlannedMove>,
    /// How long the author's solution takes, or `EXTRA_US` if there is none.
    solution_us: u64,
    /// How many moves a solution is expected to need.
    expected_moves: u64,
    random: Random,
}

impl SolutionSearch {
    /// Makes one attempt with allowed moves. Returns its recording and the moment at which it ends.
    fn play_plan(&mut self, plan: Vec<PlannedMove>) -> (Recording, Moment) {
        let mut timeline = self.start.clone();
        for PlannedMove { pause_us, fixed_move } in plan {
            timeline.advance_to(timeline.world().now().after_us(pause_us));

            // Pick one of the allowed candidates at random. If none is allowed, skip the move.
            let mut offered = match fixed_move {
                Some(commands) => vec![commands],
                None => offered_moves(timeline.world()),
            };
            offered.retain(|commands| self.is_allowed(commands, &timeline));
            if !offered.is_empty() {
                let chosen = offered.swap_remove(self.random_below(offered.len() as u64) as usize);
                chosen.into_iter().for_each(|command| timeline.record(command));
            }
        }
        let at = timeline.world().now().after_us(self.solution_us + EXTRA_US);
        // Only the time limits the attempt, not the number of steps.
        (timeline.recording().clone(), Moment { step: u64::MAX, at })
    }

    /// Whether the puzzle allows this move after those that the timeline already has.
    fn is_allowed(&self, commands: &[Command], timeline: &Timeline) -> bool {
        // The commands that set the puzzle up are not moves. The new commands take one step each, at the current time.
        let setup_len = self.start.recording().commands.len();
        let cursor = timeline.moment();
        let moments = (cursor.step..).map(|step| Moment { step, ..cursor });
        let mut attempt = timeline.recording().commands[setup_len..].to_vec();
        attempt.extend(moments.zip(commands.iter().cloned()));
        self.allowed.count_moves(&attempt).is_ok()
    }

    /// Plans up to two more moves than a solution is expected to need, each after a pause.
    fn random_plan(&mut self) -> Vec<PlannedMove> {
        let moves = 1 + self.random_below(self.expected_moves + 2);
        (0..moves)
            .map(|_| PlannedMove {
                pause_us: self.random_pause_us(),
                fixed_move: None,
            })
            .collect()
    }

    /// The solution with some moves left out, replaced, or at other times.
    fn vary_solution(&mut self) -> Vec<PlannedMove> {
        let mut plan = Vec::new();
        for mut planned in self.authors_moves.clone() {
            // Four of the 2n + 2 outcomes change a move, so on average one or two of the n moves change.
            match self.random_below(2 * self.authors_moves.len() as u64 + 2) {
                // Leave the move out.
                0 => continue,
                // Replace it with a random move.
                1 => planned.fixed_move = None,
                // Make it at another time.
                2 | 3 => planned.pause_us = self.random_pause_us(),
                _ => {}
            }
            plan.push(planned);
        }
        plan
    }

    /// A random pause: none, or up to the length of a few messages, an election, or the whole solution.
    fn random_pause_us(&mut self) -> u64 {
        const MESSAGES_US: u64 = 60_000;
        const ELECTION_US: u64 = 400_000;
        let bounds_us = [1, MESSAGES_US, ELECTION_US, self.solution_us + 1];
        let choice = self.random_below(bounds_us.len() as u64) as usize;
        self.random_below(bounds_us[choice])
    }

    fn random_below(&mut self, bound: u64) -> u64 {
        self.random.between(0, bound - 1)
    }
}

/// Groups a script's commands after `begin` into moves, each with the pause before it.
fn group_into_moves(play: &Play, begin: Moment) -> Vec<PlannedMove> {
    let solution = play
        .recording
        .commands
        .iter()
        .filter(|(moment, _)| moment.step >= begin.step);
    let solution: Vec<_> = solution.cloned().collect();
    let allowed = play.stops[0].task.allowed.as_ref();
    let moves_in_prefix = |len: usize| allowed.and_then(|allowed| allowed.count_moves(&solution[..len]).ok());
    let mut moves: Vec<PlannedMove> = Vec::new();
    let mut previous_at = begin.at;
    for (position, (moment, command)) in solution.iter().enumerate() {
        match moves.last_mut() {
            // A command that does not raise the number of moves belongs to the previous move.
            Some(PlannedMove {
                fixed_move: Some(commands),
                ..
            }) if moves_in_prefix(position) == moves_in_prefix(position + 1) => commands.push(command.clone()),
            _ => moves.push(PlannedMove {
                pause_us: moment.at.0 - previous_at.0,
                fixed_move: Some(vec![command.clone()]),
            }),
        }
        previous_at = moment.at;
    }
    moves
}
