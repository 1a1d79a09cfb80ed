//! Groups a reader's commands into moves, and checks each move against what the puzzle allows.
//!
//! A *move* is one click by the reader who solves a puzzle, and can issue several simulator commands. Only the commands
//! are recorded, so the moves have to be reconstructed: cutting S1 → S2 and then at once S2 → S1 is a single move.
//!
//! A [`Tool`] is a kind of move, such as a crash. A puzzle has a *permit* for each tool that it allows, which can limit
//! the number of uses and protect certain servers. An [`Objection`] says why a move is not allowed.

use raft_core::{Change, NodeId};
use raft_sim::{Command, Links, Moment};

use super::Allowed;
use crate::tool::{Limit, Objection, Tool};

/// The commands of one click are at most this many microseconds apart, because the timeline rounds their times.
const CLICK_US_MAX: u64 = 100;

impl Allowed {
    /// Counts the moves in these commands. A move is what one click can do: both directions of a link, for example, and
    /// where partitions are allowed, all links that change at one moment.
    ///
    /// # Errors
    ///
    /// Returns the objection to the first move that is not allowed.
    pub fn count_moves(&self, commands: &[(Moment, Command)]) -> Result<u64, Objection> {
        let has_partitions = self.permit(Tool::Partition).is_some();
        let mut moves: Vec<Tool> = Vec::new();
        let mut grouper = MoveGrouper::default();
        for (moment, command) in commands {
            let tool = match Tool::of(command) {
                Tool::CutLinks | Tool::HealLinks if has_partitions => Tool::Partition,
                tool => tool,
            };
            let continues_move = grouper.push(*moment, command, tool, moves.last().copied());
            if !continues_move {
                moves.push(tool);
            }
            self.check_latest_move(command, tool, &moves)?;
        }
        Ok(moves.len() as u64)
    }

    /// Checks a command against its tool's permit. `moves` lists the moves so far, including the command's own.
    fn check_latest_move(&self, command: &Command, tool: Tool, moves: &[Tool]) -> Result<(), Objection> {
        let objection = |limit| Objection {
            nth: moves.len() as u64,
            tool,
            limit,
        };
        let Some(permit) = self.permit(tool) else {
            // The tool is not allowed at all.
            return Err(objection(None));
        };
        for &protected in &permit.except {
            if affects_server(command, protected) {
                return Err(objection(Some(Limit::Server(protected))));
            }
        }
        if let Some(times_max) = permit.times_max {
            let times_used = moves.iter().filter(|&&used| used == tool).count() as u64;
            if times_used > times_max {
                return Err(objection(Some(Limit::Times(times_max))));
            }
        }
        Ok(())
    }
}

/// Finds the commands that belong to one move. They are issued in consecutive steps, at nearly the same time.
#[derive(Default)]
struct MoveGrouper<'a> {
    /// The commands of the current moment that may be the first half of a move. For example, cutting the link from S1
    /// to S2 waits here for the cut from S2 to S1.
    halves: Vec<&'a Command>,
    last_moment: Option<Moment>,
}

impl<'a> MoveGrouper<'a> {
    /// Adds the next command. Returns whether it continues a move that has already been counted.
    fn push(&mut self, moment: Moment, command: &'a Command, tool: Tool, last_move: Option<Tool>) -> bool {
        let is_next = |last: Moment| moment.step == last.step + 1 && moment.at <= last.at.after_us(CLICK_US_MAX);
        let is_same_moment = self.last_moment.is_some_and(is_next);
        self.last_moment = Some(moment);
        if !is_same_moment {
            self.halves.clear();
        }

        // A partition can take any number of commands. Every other move takes one or two.
        if tool == Tool::Partition {
            return is_same_moment && last_move == Some(tool);
        }
        if let Some(position) = self.halves.iter().position(|first| is_other_half(first, command)) {
            self.halves.swap_remove(position);
            return true;
        }
        self.halves.push(command);
        false
    }
}

/// The link that a command changes, if it changes exactly one.
fn changed_link(command: &Command) -> Option<(NodeId, NodeId)> {
    match *command {
        Command::Cut { from, to } | Command::Heal { from, to } => Some((from, to)),
        Command::SetLatency { on, .. }
        | Command::SetLoss { on, .. }
        | Command::SetDuplication { on, .. }
        | Command::SetReordering { on, .. } => match on {
            Links::One { from, to } => Some((from, to)),
            Links::All => None,
        },
        _ => None,
    }
}

/// Whether one click sends both commands: it ends a disk stall and sets a speed, or changes a link both ways.
fn is_other_half(first: &Command, second: &Command) -> bool {
    match (first, second) {
        (Command::UnstallDisk { .. }, Command::SetDisk { .. }) => first.server() == second.server(),
        _ => {
            let is_same_kind = std::mem::discriminant(first) == std::mem::discriminant(second);
            is_same_kind && changed_link(first).is_some_and(|(from, to)| changed_link(second) == Some((to, from)))
        }
    }
}

/// Whether a command can affect a server or one of its links. A command that names no server can affect any.
fn affects_server(command: &Command, server: NodeId) -> bool {
    if let Some((from, to)) = changed_link(command) {
        return from == server || to == server;
    }
    match command {
        Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. } => match change {
            Change::AddVoter(id) | Change::AddLearner(id) | Change::Remove(id) => *id == server,
            _ => true,
        },
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => *to == server,
        _ => command.server().is_none_or(|id| id == server),
    }
}
