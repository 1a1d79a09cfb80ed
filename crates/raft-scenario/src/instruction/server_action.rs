//! What a scenario can do to a server: one row for each action, with the phrases that begin it and its commands.

use raft_core::NodeId;

use crate::failure_kind::FailureKind;
use raft_sim::{Command, Server, World};

/// Generates `ServerAction`, its `PHRASES` and its `commands` from rows of the form `Variant [phrases] => commands;`.
/// The leading `|world, server|` names the variables that the rows can use.
macro_rules! server_actions {
    (|$world:ident, $server:ident| $($(#[$doc:meta])* $name:ident [$($phrase:literal),*] => $commands:expr;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ServerAction {
            $($(#[$doc])* $name,)*
        }

        impl ServerAction {
            pub(super) const PHRASES: &[(&[&str], ServerAction)] = &[$((&[$($phrase),*], ServerAction::$name),)*];

            pub(super) fn commands(self, $server: NodeId, $world: &World) -> Vec<Command> {
                match self {
                    $(ServerAction::$name => $commands,)*
                }
            }
        }
    };
}

// The crashes and the stop have no phrases here, because the parser tells them apart by what follows the server, as
// in "crash S1 during a write".
server_actions! { |world, server|
    Crash [] => vec![Command::Crash { server }];
    /// A crash that is shown as planned.
    Stop [] => vec![Command::Crash { server }];
    CrashWhileWriting [] => vec![Command::CrashWhileWriting { server }];
    Restart ["restart", "start", "recover"] => vec![Command::Restart { server }];
    /// Like `Restart`, but a running server crashes first.
    Reboot ["reboot"] => reboot(world, server);
    Pause ["pause", "freeze", "suspend"] => vec![Command::Pause { server }];
    Resume ["resume", "unpause", "unfreeze"] => vec![Command::Resume { server }];
    /// Makes the server's next timer expire now. For a candidate, that is the election timer.
    TimeOut ["time out", "timeout"] => vec![Command::TimeOut { server }];
    /// Like `TimeOut`, but the random wait of a two-stage election is not shortened.
    ExpireTimer ["expire the timer of"] => vec![Command::TimeOut { server }];
    Stall ["stall the disk of"] => vec![Command::StallDisk { server }];
    Unstall ["unstall the disk of"] => vec![Command::UnstallDisk { server }];
    /// Makes the server's next disk write fail.
    FailWrite ["fail the next write of"] => vec![Command::FailWrite { server }];
    /// Erases the server's disk. A running server crashes.
    Erase ["erase the disk of", "wipe the disk of", "wipe"] => vec![Command::EraseDisk { server }];
    Snapshot ["take a snapshot on", "compact the log of", "snapshot"] => vec![Command::TakeSnapshot { server }];
    /// Cuts all of the server's links.
    Isolate ["isolate", "cut off", "disconnect"] => all_links(world, server, true);
    /// Restores all of the server's links.
    Rejoin ["rejoin", "reconnect"] => all_links(world, server, false);
}

impl ServerAction {
    /// Words a command as an instruction, such as "pause S1". Uses the first phrase of the first action that produces
    /// exactly this command.
    pub(crate) fn instruction_for(command: &Command, world: &World) -> Option<String> {
        let server = command.server()?;
        let fits = |action: ServerAction| action.commands(server, world) == std::slice::from_ref(command);
        let (phrases, _) = ServerAction::PHRASES.iter().find(|(_, action)| fits(*action))?;
        Some(format!("{} S{server}", phrases.first()?))
    }

    /// Why the action cannot be applied to this server, if it cannot.
    pub(super) fn problem(self, id: NodeId, world: &World) -> Option<FailureKind> {
        let is_writing = world.server(id).is_some_and(|server| server.disk().pending() > 0);
        (self == ServerAction::CrashWhileWriting && !is_writing).then_some(FailureKind::NotWriting(id))
    }
}

fn reboot(world: &World, server: NodeId) -> Vec<Command> {
    let crash = world.node_of(server).map(|_| Command::Crash { server });
    crash.into_iter().chain([Command::Restart { server }]).collect()
}

fn all_links(world: &World, server: NodeId, cut: bool) -> Vec<Command> {
    let others = world.servers().iter().map(Server::id).filter(|&other| other != server);
    let links = others.flat_map(|other| [(server, other), (other, server)]);
    links.map(|link| link_command(link, cut)).collect()
}

pub(super) fn link_command((from, to): (NodeId, NodeId), cut: bool) -> Command {
    if cut {
        Command::Cut { from, to }
    } else {
        Command::Heal { from, to }
    }
}
