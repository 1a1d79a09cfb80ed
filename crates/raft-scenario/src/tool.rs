//! The kinds of moves in a puzzle, and the objections to a move.

use raft_core::NodeId;
use raft_sim::{Command, Operation};

/// A kind of move. [`Tool::of`] lists the commands that belong to each.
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
pub(crate) const NAMES: &[(&[&str], Tool)] = &[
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
            Command::Drop { .. } | Command::Delay { .. } | Command::Duplicate { .. } | Command::GiveUp { .. } => {
                Tool::Messages
            }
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

/// Why a move is not allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Objection {
    /// The number of the move, from 1.
    pub nth: u64,
    pub tool: Tool,
    /// The limit that the move exceeds; `None` if the tool is not allowed at all.
    pub limit: Option<Limit>,
}

/// A limit of a [`Permit`](crate::Permit).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The tool can only be used this many times.
    Times(u64),
    /// The tool must not affect this server.
    Server(NodeId),
}
