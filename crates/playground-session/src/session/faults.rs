//! Translates the user's faults and repairs into the simulator's commands.
//!
//! The functions here only read the world and return commands, which the session records. An empty list means that
//! there is nothing to do. The simulator cuts each direction of a link separately, and a `Partition` replaces all
//! earlier cuts, so a cut that should survive a partition has to be repeated after it.

use playground_model::network::{Dial, Preset, cut};
use playground_model::zones::{ZoneFault, ZoneView};
use playground_view::links::slowest_disk;
use playground_view::queries::{disabled_rules, has_cuts, is_down};
use playground_view::zones::{outer_links, zones};
use raft_core::NodeId;
use raft_sim::{Command, Links, NetworkConfig, Server, Timeline, World};

use super::requests::commands_before_cursor;

/// Whether a command applies to the world as it is. A server that is down cannot crash, for example. The simulator
/// would ignore such a command, but recording it in the past would still begin a new branch of the history.
pub(crate) fn is_possible(world: &World, command: &Command) -> bool {
    match command {
        Command::Crash { server } | Command::Pause { server } | Command::TimeOut { server } => {
            world.node_of(*server).is_some()
        }
        Command::Restart { server } => is_down(world, *server),
        Command::HealAll => has_cuts(world),
        Command::SetRule { rule, on } => world.rules().has(*rule) != *on,
        Command::Drop { message } | Command::Delay { message, .. } | Command::Duplicate { message } => {
            world.in_flight().any(|in_flight| in_flight.id == *message)
        }
        other => other.server().is_none_or(|server| world.server(server).is_some()),
    }
}

/// Crashes a running server, or restarts one that is down. Only a running server has a node.
pub(crate) fn toggle_server(world: &World, server: NodeId) -> Command {
    match world.node_of(server) {
        Some(_) => Command::Crash { server },
        None => Command::Restart { server },
    }
}

pub(crate) fn switch_all_rules_on(world: &World) -> Vec<Command> {
    disabled_rules(world.rules())
        .map(|rule| Command::SetRule { rule, on: true })
        .collect()
}

/// Cuts the link between two servers in both directions; if it is cut in either direction, heals it.
pub(crate) fn toggle_link(world: &World, a: NodeId, b: NodeId) -> Vec<Command> {
    if a == b || world.server(a).is_none() || world.server(b).is_none() {
        return Vec::new();
    }
    let cuts = [(a, b), (b, a)]
        .into_iter()
        .filter(|&(from, to)| world.network().is_cut(from, to));
    let heals: Vec<Command> = cuts.map(|(from, to)| Command::Heal { from, to }).collect();
    if heals.is_empty() {
        vec![cut(a, b), cut(b, a)]
    } else {
        heals
    }
}

pub(crate) fn partition(world: &World, preset: Preset) -> Vec<Command> {
    let plan = preset.plan(world.servers().len() as u64, world.leader().map(|leader| leader.0));
    plan.map(|plan| plan.commands).unwrap_or_default()
}

/// Partitions the servers along a line drawn through the picture. Links that are already cut on either side stay cut.
/// Returns nothing if all links across the line are cut already.
///
/// `sides` says which side of the line each server is on, starting with S1.
pub(crate) fn partition_along_line(world: &World, sides: &[bool]) -> Vec<Command> {
    let network = world.network();
    let ids = || world.servers().iter().map(Server::id);
    let side = |NodeId(id): NodeId| sides.get(usize::try_from(id).ok()?.checked_sub(1)?);
    let is_across = |a, b| side(a) != side(b);
    let reaches = |from, to| !is_across(from, to) && !network.is_cut(from, to);
    let cuts_anything = ids().any(|a| ids().any(|b| is_across(a, b) && !network.is_cut(a, b)));
    if !cuts_anything {
        return Vec::new();
    }

    // A server belongs to a group if it is connected to any member, in at least one direction.
    let groups = connected_groups(world, |a, b| reaches(a, b) || reaches(b, a));

    // The partition replaces all earlier cuts, so repeat those within a group.
    let is_together = |(a, b): &(NodeId, NodeId)| groups.iter().any(|group| group.contains(a) && group.contains(b));
    let cuts: Vec<_> = network
        .cuts()
        .filter(is_together)
        .map(|(from, to)| cut(from, to))
        .collect();
    std::iter::once(Command::Partition { groups }).chain(cuts).collect()
}

/// Divides the servers into groups that have no links between them.
fn connected_groups(world: &World, is_linked: impl Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for id in world.servers().iter().map(Server::id) {
        if !groups.iter().any(|group| group.contains(&id)) {
            groups.push(connected_group(world, id, &is_linked));
        }
    }
    groups
}

/// The servers that are linked to `server`, directly or through others, in order of ID.
fn connected_group(world: &World, server: NodeId, is_linked: impl Fn(NodeId, NodeId) -> bool) -> Vec<NodeId> {
    let ids = || world.servers().iter().map(Server::id);
    let mut found = vec![server];
    let mut next = 0;
    while let Some(&from) = found.get(next) {
        let new: Vec<NodeId> = ids()
            .filter(|&to| !found.contains(&to) && is_linked(from, to))
            .collect();
        found.extend(new);
        next += 1;
    }
    ids().filter(|id| found.contains(id)).collect()
}

/// Causes a fault in a whole zone (a group of servers, such as a data center), or ends that fault.
pub(crate) fn toggle_zone(timeline: &Timeline, zone: usize, fault: ZoneFault) -> Vec<Command> {
    let world = timeline.world();
    let Some(view) = zones(world).into_iter().nth(zone) else {
        return Vec::new();
    };
    let servers = world.servers_in_zone(zone);
    match fault {
        ZoneFault::Down if view.is_down => servers.map(|server| Command::Restart { server }).collect(),
        ZoneFault::Down => {
            let running = servers.filter(|&server| world.node_of(server).is_some());
            running.map(|server| Command::Crash { server }).collect()
        }
        ZoneFault::CutOff if view.is_cut_off => reconnect_zone(timeline, zone),
        ZoneFault::CutOff => cut_off_zone(world, &view),
    }
}

/// Cuts a zone off from all other servers. The zone becomes the partition's first group, which is how
/// [`reconnect_zone`] later finds the zones that the user chose.
fn cut_off_zone(world: &World, zone: &ZoneView) -> Vec<Command> {
    let is_inside =
        |server: &Server| (zone.first..=zone.last).contains(&server.id().0) || zone.newcomers.contains(&server.id().0);
    let sides: Vec<bool> = world.servers().iter().map(is_inside).collect();
    let mut commands = partition_along_line(world, &sides);
    if let Some(Command::Partition { groups }) = commands.first_mut() {
        let own = groups.iter().position(|group| group.contains(&NodeId(zone.first)));
        groups.swap(0, own.unwrap_or(0));
    }
    commands
}

/// Connects a zone to the zones that are not cut off.
///
/// The network alone does not always say which those are. If the user cuts off A and B out of three zones, C is just as
/// isolated as they are, yet reconnecting A should join it to C only. In that case, the user's earlier commands decide.
fn reconnect_zone(timeline: &Timeline, zone: usize) -> Vec<Command> {
    let world = timeline.world();
    let views = zones(world);
    let cut_off_by_user = servers_cut_off_by_user(timeline);

    let are_all_cut_off = views.iter().all(|view| view.is_cut_off);
    let stays_cut_off = |id: NodeId| {
        if are_all_cut_off {
            return cut_off_by_user.contains(&id);
        }
        let zone = world.config().zones.zone_of(id);
        zone.is_some_and(|zone| views[zone].is_cut_off)
    };

    let mut commands = Vec::new();
    for (inside, outside) in outer_links(world, zone) {
        if !stays_cut_off(outside) {
            let directions = [(inside, outside), (outside, inside)];
            commands.extend(directions.map(|(from, to)| Command::Heal { from, to }));
        }
    }
    // Heal everything if there is no zone to join, or if these commands would heal every cut anyway.
    if commands.is_empty() || commands.len() == world.network().cuts().count() {
        return vec![Command::HealAll];
    }
    commands
}

/// The servers in the first group of each partition since the last `HealAll`; see [`cut_off_zone`].
fn servers_cut_off_by_user(timeline: &Timeline) -> Vec<NodeId> {
    let mut cut_off_by_user = Vec::new();
    for command in commands_before_cursor(timeline) {
        match command {
            Command::Partition { groups } => cut_off_by_user.extend(groups.first().into_iter().flatten()),
            Command::HealAll => cut_off_by_user.clear(),
            _ => {}
        }
    }
    cut_off_by_user
}

/// The commands that move a slider to its nth `position`. They apply to both directions of the `link` between
/// two servers, or to all links and disks if `link` is `None`.
pub(crate) fn dial_commands(dial: Dial, world: &World, link: Option<(u64, u64)>, position: usize) -> Vec<Command> {
    let value = dial.value(position);
    let network = world.network();
    let Some((a, b)) = link else {
        return vec![command_for(dial, value, Links::All, network.all(), world)];
    };
    let directions = [(NodeId(a), NodeId(b)), (NodeId(b), NodeId(a))];
    let command = |(from, to)| command_for(dial, value, Links::One { from, to }, network.link(from, to), world);
    directions.map(command).into()
}

/// The command that gives a slider a value on links whose settings are `current`.
fn command_for(dial: Dial, value: u64, on: Links, current: &NetworkConfig, world: &World) -> Command {
    // Change a copy first, because moving one end of a range can move the other end too.
    let mut link = current.clone();
    let mut disk = slowest_disk(world);
    dial.change(value, &mut link, &mut disk);
    match dial {
        Dial::LatencyMin | Dial::LatencyMax => Command::SetLatency {
            on,
            us_min: link.latency_us_min,
            us_max: link.latency_us_max,
        },
        Dial::Loss => Command::SetLoss { on, ppm: value },
        Dial::Duplication => Command::SetDuplication { on, ppm: value },
        Dial::Reordering => Command::SetReordering { on, ppm: value },
        Dial::Disk => Command::SetDisk { server: None, disk },
    }
}
