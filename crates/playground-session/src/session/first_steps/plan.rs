//! Decides what an instruction's button does. It only takes actions that the user could take by hand.

use playground_model::Action;
use playground_model::first_steps::Instruction;
use playground_model::network::partition_of_sides;
use raft_sim::{Command, Config, World};

pub(crate) fn actions_for(instruction: Instruction, world: &World) -> Vec<Action> {
    let write_to = |server| Action::WriteNextTo { server };
    match instruction {
        Instruction::CrashLeader(server) => vec![Action::Crash { server }],
        Instruction::Write => vec![Action::WriteNext],
        // Crashed servers restart first, or the other side might have no majority either.
        Instruction::CutOff { leader, down } => {
            let restarts = down.into_iter().map(|server| Action::Restart { server });
            restarts.chain([cut_off(leader, world)]).collect()
        }
        Instruction::WriteToBoth(leaders) => leaders.map(write_to).into(),
        Instruction::WriteTo(leader) => vec![write_to(leader)],
        Instruction::Heal => vec![Action::Do(Command::HealAll)],
        Instruction::Restart(server) => vec![Action::Restart { server }],
        Instruction::StartOver => vec![Action::SetServers {
            servers: Config::default().servers,
        }],
        Instruction::Retry(_) | Instruction::Wait(_) => Vec::new(),
    }
}

/// Puts the leader in a minority with the next servers around the ring: with 5 servers and leader S5, S5 and S1.
fn cut_off(leader: u64, world: &World) -> Action {
    let servers = world.servers().len() as u64;
    let minority_size = (servers - 1) / 2;
    let distance_from_leader = |id: u64| (id + servers - leader) % servers;
    let is_in_minority: Vec<bool> = (1..=servers)
        .map(|id| distance_from_leader(id) < minority_size)
        .collect();
    Action::DoAll(partition_of_sides(&is_in_minority).into_iter().collect())
}
