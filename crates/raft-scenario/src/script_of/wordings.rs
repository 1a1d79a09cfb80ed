//! Turns a recorded simulator command back into *wordings*: script instructions, like "crash S1", that could issue it.

use raft_core::NodeId;
use raft_sim::{Command, Links, MessageId, Operation, World, kv};

use super::quoting::quote_if_needed;
use super::settings::{self, read_mode_suffix};
use crate::instruction::{ServerAction, describe_request};
use crate::message_filter::describe_message;
use crate::play::delays_election;
use crate::quantities::{percent, time, times};
use crate::server_selector::ServerSelector;

/// Wordings for a command that is about to be issued, in order of preference. Some also cover further commands, like
/// the other direction of a link. The last wording expresses this command alone, as closely as possible.
pub(super) fn wordings(command: &Command, world: &World) -> Vec<String> {
    match command {
        Command::CrashWhileWriting { server } => {
            vec![
                format!("crash S{server} in the middle of a write"),
                format!("crash S{server}"),
            ]
        }
        Command::Cut { from, to } => [vec![format!("isolate S{from}")], link_wordings("cut", *from, *to, "")].concat(),
        Command::Heal { from, to } => [vec![format!("rejoin S{from}")], link_wordings("heal", *from, *to, "")].concat(),
        Command::Partition { groups } => partition_wordings(groups),
        Command::SetLatency { on, us_min, us_max } => link_setting_wordings("latency", *on, &times(*us_min, *us_max)),
        Command::SetLoss { on, ppm } => link_setting_wordings("loss", *on, &percent(*ppm)),
        Command::SetDuplication { on, ppm } => link_setting_wordings("duplication", *on, &percent(*ppm)),
        Command::SetReordering { on, ppm } => link_setting_wordings("reordering", *on, &percent(*ppm)),
        Command::Drop { message: id } => message_wordings("drop", *id, "", world),
        Command::Delay { message: id, by_us } => {
            message_wordings("delay", *id, &format!(" by {}", time(*by_us)), world)
        }
        Command::Duplicate { message: id } => message_wordings("duplicate", *id, "", world),
        _ => vec![only_wording(command, world)],
    }
}

/// The wording of a command that has no alternatives.
fn only_wording(command: &Command, world: &World) -> String {
    let request = || describe_request(command).unwrap_or_default();
    match command {
        Command::Crash { server } => format!("crash S{server}"),
        Command::SetDrift { server, ppm: 0 } => format!("the clock of S{server} runs right"),
        Command::SetDrift { server, ppm } => {
            let direction = if *ppm > 0 { "fast" } else { "slow" };
            format!(
                "the clock of S{server} runs {} {direction}",
                percent(ppm.unsigned_abs())
            )
        }
        Command::SetClock { server, by_us } => {
            let direction = if *by_us < 0 { "back" } else { "forward" };
            format!(
                "the clock of S{server} jumps {direction} by {}",
                time(by_us.unsigned_abs())
            )
        }
        Command::TimeOut { server } if delays_election(world, *server) => format!("expire the timer of S{server}"),
        Command::SetDisk { server, disk } => {
            let takes = times(disk.write_us_min, disk.write_us_max);
            match server {
                Some(server) => format!("the disk of S{server} takes {takes}"),
                None => format!("disk {takes}"),
            }
        }
        Command::FailWrite { server } => format!("the next write of S{server} fails"),
        Command::GiveUp { client } => format!("c{} gives up", client.0),
        Command::StopWorkload => "stop the workload".to_string(),
        Command::HealAll => "heal everything".to_string(),
        Command::Ask { client, to, operation } => {
            let to = to.map(|server| format!(" to S{server}")).unwrap_or_default();
            format!("{} by c{}{to}", call_wording(operation), client.0)
        }
        Command::ChangeMembers { .. } | Command::TransferLeadership { .. } => request(),
        Command::ChangeMembersAt { server, .. } | Command::TransferLeadershipAt { server, .. } => {
            format!("{} at S{server}", request())
        }
        Command::SetRule { rule, on } => format!("switch {} {}", if *on { "on" } else { "off" }, rule.id()),
        Command::SetSettings(new) => settings::set_instruction(world.settings(), new),
        Command::SetServerSettings { server, settings: new } => {
            let change = settings::set_instruction(&world.settings_of(*server), new);
            let (name, rest) = change.split_once(':').unwrap_or_default();
            format!("{name} of S{server}:{rest}")
        }
        // The remaining commands act on one server, and take their words from the table that the parser uses.
        _ => ServerAction::instruction_for(command, world).expect("the table has a row for the command"),
    }
}

fn link_wordings(verb: &str, from: NodeId, to: NodeId, suffix: &str) -> Vec<String> {
    ["<->", "->"]
        .map(|arrow| format!("{verb} S{from} {arrow} S{to}{suffix}"))
        .into()
}

fn link_setting_wordings(name: &str, on: Links, value: &str) -> Vec<String> {
    match on {
        Links::All => vec![format!("{name} {value}")],
        Links::One { from, to } => link_wordings(name, from, to, &format!(" {value}")),
    }
}

/// Two wordings for a partition. The first writes an empty group as "the rest", which is exact if the other groups name
/// all servers. The second leaves empty groups out.
fn partition_wordings(groups: &[Vec<NodeId>]) -> Vec<String> {
    let wording = |empty: Option<&str>| {
        let name = |group: &Vec<NodeId>| {
            if group.is_empty() {
                empty.map(str::to_string)
            } else {
                Some(ServerSelector::List(group.clone()).to_string())
            }
        };
        let names: Vec<String> = groups.iter().filter_map(name).collect();
        // A server in no group is alone, so a single group with one server separates all servers.
        match &names[..] {
            [] => "partition S1 | the rest alone".to_string(),
            [group] => format!("partition {group} | the rest alone"),
            _ => format!("partition {}", names.join(" | ")),
        }
    };
    vec![wording(Some("the rest")), wording(None)]
}

/// Names a message by its description alone, and then with its number, in case several messages fit the description.
fn message_wordings(verb: &str, id: MessageId, suffix: &str, world: &World) -> Vec<String> {
    let in_flight = world.in_flight().find(|in_flight| in_flight.id == id);
    let what = in_flight.map_or_else(
        || "message".to_string(),
        |in_flight| describe_message(&in_flight.packet),
    );
    vec![
        format!("{verb} the {what}{suffix}"),
        format!("{verb} the {what} number {}{suffix}", id.0),
    ]
}

fn call_wording(operation: &Operation) -> String {
    match operation {
        Operation::Write(write) => {
            let key = quote_if_needed(write.key());
            let condition = match write {
                kv::Write::Put { .. } => String::new(),
                kv::Write::CompareAndSet { expected: None, .. } => format!(" if no {key}"),
                kv::Write::CompareAndSet {
                    expected: Some(value), ..
                } => format!(" if {key}={}", quote_if_needed(value)),
            };
            format!("write {key}={}{condition}", quote_if_needed(write.value()))
        }
        Operation::Read { key, mode } => format!("read {}{}", quote_if_needed(key), read_mode_suffix(*mode, " ")),
    }
}
