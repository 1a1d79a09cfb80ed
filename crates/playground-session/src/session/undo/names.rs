//! Names a user's action for the Undo button, as in "Undo: crash S3".
//!
//! One action can issue several commands: isolating a server, for example, cuts each of its links. Groups of link
//! changes, crashes or restarts are named as a whole. Any other action is named after its last command.

use playground_model::label;
use playground_text::{Text, story, undo as words};
use raft_core::NodeId;
use raft_sim::{Command, Links, Operation};

/// Names one action after its commands, of which there must be at least one.
pub(super) fn of_commands(commands: &[Command]) -> Text {
    if let Some(name) = of_link_changes(commands) {
        return name;
    }
    if commands.len() > 1 {
        if commands.iter().all(|command| matches!(command, Command::Crash { .. })) {
            return words::crash_all(server_names(commands));
        }
        if commands
            .iter()
            .all(|command| matches!(command, Command::Restart { .. }))
        {
            return words::restart_all(server_names(commands));
        }
    }
    of_command(&commands[commands.len() - 1])
}

fn server_names(commands: &[Command]) -> Vec<Text> {
    let servers = commands.iter().filter_map(Command::server);
    servers.map(|id| story::server(id.0)).collect()
}

fn of_command(command: &Command) -> Text {
    match command {
        Command::Crash { server } | Command::CrashWhileWriting { server } => words::crash(server.0),
        Command::Restart { server } => words::restart(server.0),
        Command::Pause { server } => words::pause(server.0),
        Command::Resume { server } => words::resume(server.0),
        Command::TimeOut { server } => words::time_out(server.0),
        Command::SetDrift { server, .. } | Command::SetClock { server, .. } => words::clock(server.0),
        Command::SetDisk {
            server: Some(server), ..
        }
        | Command::StallDisk { server }
        | Command::UnstallDisk { server } => words::disk(server.0),
        Command::SetDisk { server: None, .. } => words::disks(),
        Command::TakeSnapshot { server } => words::snapshot(server.0),
        Command::Cut { .. } | Command::Heal { .. } | Command::Partition { .. } => words::partition(),
        Command::HealAll => words::heal(),
        Command::SetLatency { on, .. }
        | Command::SetLoss { on, .. }
        | Command::SetDuplication { on, .. }
        | Command::SetReordering { on, .. } => match *on {
            Links::All => words::network(),
            Links::One { from, to } => words::link(from.0.min(to.0), from.0.max(to.0)),
        },
        Command::Drop { .. } => words::lost_message(),
        Command::Delay { .. } => words::delayed_message(),
        Command::Duplicate { .. } => words::duplicated_message(),
        Command::Ask { operation, .. } => match operation {
            Operation::Write(write) => words::write(&label::write(write)),
            Operation::Read { key, .. } => words::read(key),
        },
        Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => words::members(),
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => words::transfer(to.0),
        Command::SetRule { .. } => words::rule(),
        Command::SetSettings(_) | Command::SetServerSettings { .. } => words::option(),
        // The remaining commands, such as erasing a disk, share a generic name.
        _ => match command.server() {
            Some(server) => words::fault(server.0),
            None => words::network(),
        },
    }
}

/// Names a change to one link, to one server's links or to the whole network. Returns `None` unless every command cuts
/// or heals a link.
fn of_link_changes(commands: &[Command]) -> Option<Text> {
    // Write each link with the lower ID first, so that its two directions are equal.
    let mut links: Vec<(NodeId, NodeId)> = Vec::new();
    for command in commands {
        match *command {
            Command::Cut { from, to } | Command::Heal { from, to } => links.push((from.min(to), from.max(to))),
            _ => return None,
        }
    }

    let (a, b) = links[0];
    if links.iter().all(|&link| link == (a, b)) {
        return Some(words::link(a.0, b.0));
    }

    // If all links share a server, it must be one of the ends of the first link.
    let is_on_every_link = |server: &NodeId| links.iter().all(|&(a, b)| a == *server || b == *server);
    Some(match [a, b].into_iter().find(is_on_every_link) {
        Some(server) => words::links_of(server.0),
        None if matches!(commands[0], Command::Heal { .. }) => words::heal(),
        None => words::partition(),
    })
}
