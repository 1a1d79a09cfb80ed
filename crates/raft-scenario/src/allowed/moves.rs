//! Groups a reader's commands into moves, and checks each move against what the puzzle allows.

use raft_core::{Change, NodeId};
use raft_sim::{Command, Links, Moment};

use super::{Allowed, Limit, Objection, Tool};

/// The commands of one click are at most this many microseconds apart, because the timeline rounds their times.
const CLICK_US_MAX: u64 = 100;

impl Allowed {
    /// Counts the moves in these commands. A move is what one click can do: both directions of a link, for example, and
    /// where partitions are allowed, all links that change at one moment.
    ///
    /// # Errors
    ///
    /// The first move that is not allowed.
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

            let objection = |limit| Objection {
                nth: moves.len() as u64,
                tool,
                limit,
            };
            let permit = self.permit(tool).ok_or_else(|| objection(None))?;
            if let Some(&server) = permit.except.iter().find(|&&server| affects_server(command, server)) {
                return Err(objection(Some(Limit::Server(server))));
            }
            let is_exceeded = |&max: &u64| moves.iter().filter(|&&other| other == tool).count() as u64 > max;
            if let Some(max) = permit.times_max.filter(is_exceeded) {
                return Err(objection(Some(Limit::Times(max))));
            }
        }
        Ok(moves.len() as u64)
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

/// Whether one click sends both commands.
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
    match (command, changed_link(command)) {
        (_, Some((from, to))) => from == server || to == server,
        (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. }, _) => match change {
            Change::AddVoter(id) | Change::AddLearner(id) | Change::Remove(id) => *id == server,
            _ => true,
        },
        (Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. }, _) => *to == server,
        _ => command.server().is_none_or(|id| id == server),
    }
}
