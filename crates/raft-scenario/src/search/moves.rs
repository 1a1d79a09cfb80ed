//! The moves that the search for puzzle solutions can choose from. A move is the commands of one click.

use raft_core::{Change, NodeId, ReadMode};
use raft_sim::{ClientId, Command, World};

/// The commands of one click.
pub(super) type Move = Vec<Command>;

/// The moves that the page's buttons and server menus offer.
pub(super) fn offered_moves(world: &World) -> Vec<Move> {
    let ids: Vec<NodeId> = world.servers().iter().map(raft_sim::Server::id).collect();
    let is_free = |id: &ClientId| world.client(*id).is_none_or(|client| client.call().is_none());
    // Reads and writes use the first of three clients that is not waiting for an answer.
    let client = (1..=3).map(ClientId).find(is_free).unwrap_or(ClientId(1));
    let members = |change| Command::ChangeMembers { change };
    let mut single_commands = vec![
        Command::HealAll,
        members(Change::AddVoter(NodeId(ids.len() as u64 + 1))),
    ];
    let mut moves = Vec::new();
    for &server in &ids {
        let others = || ids.iter().copied().filter(move |&other| other != server);
        single_commands.extend([
            Command::Crash { server },
            Command::Restart { server },
            Command::Pause { server },
            Command::TimeOut { server },
            Command::StallDisk { server },
            Command::TakeSnapshot { server },
            Command::EraseDisk { server },
            Command::TransferLeadership { to: server },
            // The step count gives each write a distinct value.
            Command::put(client, "x", world.steps().to_string()).to(server),
            members(Change::Remove(server)),
            members(Change::AddLearner(server)),
            Command::Partition {
                groups: vec![vec![server], others().collect()],
            },
        ]);
        // Half speed and double speed.
        single_commands.extend([-500_000, 1_000_000].map(|ppm| Command::SetDrift { server, ppm }));
        let modes = [ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local];
        single_commands.extend(modes.map(|mode| Command::read(client, "x", mode).to(server)));

        // For each pair of servers: split the pair from the rest, or toggle both directions of its link.
        for other in others().filter(|&other| other > server) {
            let rest = others().filter(|&third| third != other).collect();
            let groups = vec![vec![server, other], rest];
            single_commands.push(Command::Partition { groups });
            let toggle = |(from, to)| {
                if world.network().is_cut(server, other) {
                    Command::Heal { from, to }
                } else {
                    Command::Cut { from, to }
                }
            };
            moves.push([(server, other), (other, server)].map(toggle).to_vec());
        }
    }
    moves.extend(single_commands.into_iter().map(|command| vec![command]));
    moves
}
