//! What a puzzle allows the reader to do, and how moves are counted.
//!
//! Both depend only on the recorded commands, so a link is checked in the same way as a reader's clicks.
//!
//! A move is what one click does. A tool is a kind of move, such as crashing a server, and a permit allows one tool.

mod moves;

use playground_text::grammar;
use raft_core::NodeId;

use crate::error::ParseError;
use crate::line::Line;
use crate::server_selector::ServerSelector;
use raft_sim::{Command, Operation};

/// A kind of command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Crash,
    Restart,
    Pause,
    TimeOut,
    Write,
    Read,
    CutLinks,
    HealLinks,
    /// Any number of links at once, both cutting and healing.
    Partition,
    Messages,
    Network,
    Clocks,
    Disks,
    Snapshots,
    Members,
    Transfer,
    EraseDisks,
    Rules,
    Options,
}

/// Each tool's names on a `may:` line. Error messages use the first one.
const NAMES: &[(&[&str], Tool)] = &[
    (&["crash"], Tool::Crash),
    (&["restart"], Tool::Restart),
    (&["pause"], Tool::Pause),
    (&["time out"], Tool::TimeOut),
    (&["write"], Tool::Write),
    (&["read"], Tool::Read),
    (&["cut links", "cut a link", "cut"], Tool::CutLinks),
    (&["heal links", "heal a link", "heal"], Tool::HealLinks),
    (&["partition"], Tool::Partition),
    (&["disturb messages", "messages"], Tool::Messages),
    (&["change the network", "network"], Tool::Network),
    (&["change clocks", "clocks"], Tool::Clocks),
    (&["change disks", "disks"], Tool::Disks),
    (&["take snapshots", "take a snapshot", "snapshots"], Tool::Snapshots),
    (&["change the members", "members"], Tool::Members),
    (&["transfer leadership"], Tool::Transfer),
    (&["erase disks"], Tool::EraseDisks),
    (&["switch rules", "rules"], Tool::Rules),
    (&["set options", "options"], Tool::Options),
];

/// "everything" excludes these tools, because they change the Raft that the puzzle is about.
const BEYOND_EVERYTHING: [Tool; 3] = [Tool::EraseDisks, Tool::Rules, Tool::Options];

/// A puzzle's `may:` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Allowed {
    /// Whether the puzzle says "everything".
    pub is_everything: bool,
    /// In the order in which the puzzle lists them.
    pub permits: Vec<Permit>,
}

/// An allowed tool, with its limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Permit {
    pub tool: Tool,
    /// The maximum number of moves with this tool; `None` if there is no limit.
    pub times_max: Option<u64>,
    /// The servers that the tool must not affect, including their links.
    pub except: Vec<NodeId>,
}

/// Why a move is not allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Objection {
    /// The number of the move, from 1.
    pub nth: u64,
    pub tool: Tool,
    /// The limit that the move exceeds; `None` if the tool is not allowed at all.
    pub limit: Option<Limit>,
}

/// A limit of a [`Permit`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The tool can only be used this many times.
    Times(u64),
    /// The tool must not affect this server.
    Server(NodeId),
}

impl Allowed {
    /// Parses a list like "crash once, cut links except those of S4".
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Allowed, ParseError> {
        let mut allowed = Allowed {
            is_everything: false,
            permits: Vec::new(),
        };
        loop {
            if line.accept("everything") {
                allowed.is_everything = true;
            } else {
                allowed.permits.push(Permit::parse(line)?);
            }
            if !line.accept_sign(",") && !line.accept("and") {
                line.accept_sign(".");
                return line.expect_end().map(|()| allowed);
            }
        }
    }

    /// The permit for a tool, or `None` if the tool is forbidden. A listed tool keeps its limits despite "everything".
    pub fn permit(&self, tool: Tool) -> Option<Permit> {
        let named = self.permits.iter().find(|permit| permit.tool == tool).cloned();
        let is_included = self.is_everything && !BEYOND_EVERYTHING.contains(&tool);
        named.or(is_included.then(|| Permit {
            tool,
            times_max: None,
            except: Vec::new(),
        }))
    }

    /// The total number of allowed moves; `None` if a tool has no limit.
    pub(crate) fn moves_max(&self) -> Option<u64> {
        if self.is_everything {
            return None;
        }
        let mut limits = self.permits.iter().map(|permit| permit.times_max);
        limits.try_fold(0, |total: u64, times| total.checked_add(times?))
    }
}

impl Permit {
    fn parse(line: &mut Line<'_>) -> Result<Permit, ParseError> {
        let named = NAMES.iter().find(|(names, _)| line.accept_any(names));
        let &(_, tool) = named.ok_or_else(|| line.expected(grammar::kind_of_move()))?;
        let times_max = if line.accept("once") {
            Some(1)
        } else if line.accept("twice") {
            Some(2)
        } else if line.is_at_digit() {
            let times = line.integer(grammar::number())?;
            line.expect("times")?;
            Some(times)
        } else {
            None
        };
        let mut except = Vec::new();
        if line.accept_any(&["except", "but not"]) {
            let _is_optional = line.accept("those of");
            let start = *line;
            except = match ServerSelector::parse_joined(line)? {
                ServerSelector::Server(id) => vec![id],
                ServerSelector::List(ids) => ids,
                _ => return Err(start.expected(grammar::list_of_servers())),
            };
        }
        Ok(Permit {
            tool,
            times_max,
            except,
        })
    }
}

impl Tool {
    pub fn of(command: &Command) -> Tool {
        match command {
            Command::Crash { .. } | Command::CrashWhileWriting { .. } | Command::FailWrite { .. } => Tool::Crash,
            Command::Restart { .. } => Tool::Restart,
            Command::Pause { .. } | Command::Resume { .. } => Tool::Pause,
            Command::TimeOut { .. } => Tool::TimeOut,
            Command::Ask { operation, .. } => match operation {
                Operation::Write(_) => Tool::Write,
                Operation::Read { .. } => Tool::Read,
            },
            Command::Cut { .. } => Tool::CutLinks,
            Command::Heal { .. } => Tool::HealLinks,
            Command::Partition { .. } | Command::HealAll => Tool::Partition,
            Command::Drop { .. } | Command::Delay { .. } | Command::Duplicate { .. } => Tool::Messages,
            Command::SetLatency { .. }
            | Command::SetLoss { .. }
            | Command::SetDuplication { .. }
            | Command::SetReordering { .. } => Tool::Network,
            Command::SetDrift { .. } | Command::SetClock { .. } => Tool::Clocks,
            Command::SetDisk { .. } | Command::StallDisk { .. } | Command::UnstallDisk { .. } => Tool::Disks,
            Command::TakeSnapshot { .. } => Tool::Snapshots,
            Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => Tool::Members,
            Command::TransferLeadership { .. } | Command::TransferLeadershipAt { .. } => Tool::Transfer,
            Command::EraseDisk { .. } => Tool::EraseDisks,
            Command::SetRule { .. } => Tool::Rules,
            Command::SetSettings(_) | Command::SetServerSettings { .. } | Command::StopWorkload => Tool::Options,
        }
    }

    /// The tool's name in scripts.
    pub(crate) fn name(self) -> &'static str {
        let named = NAMES.iter().find(|(_, tool)| *tool == self);
        named.map_or("", |(names, _)| names[0])
    }
}
