//! A server's menu: every action, with the reason if it is currently impossible.
//!
//! The menu is a list of rows, divided into groups. A row has a single item, or a name and several alternatives, such
//! as the clock's speeds. Each item lists its obstacles with `unless`. An item with an obstacle stays in the menu,
//! disabled, and shows the first obstacle that applies.

use playground_model::Action;
use playground_model::cluster::MemberChanges;
use playground_model::menu::Obstacle;
use playground_model::menu::{MenuItem, MenuRow, ServerMenu};
use playground_text::server as words;
use raft_core::{Change, Configuration, Node, NodeId, Payload, ReadMode};
use raft_sim::{Command, Config, DiskConfig, World};

use crate::majorities::current_members;
use crate::queries::{is_isolated, leader_node, other_servers};

/// The drift of a slow clock: half speed.
const SLOW_PPM: i64 = -500_000;
/// The drift of a fast clock: double speed.
const FAST_PPM: i64 = 1_000_000;
/// A slow disk's write time, which is longer than the leader normally waits for a majority.
const SLOW_DISK_US: u64 = 50_000;

/// `None` if there is no such server.
pub fn server_menu(world: &World, server: u64) -> Option<ServerMenu> {
    let rows = rows(world, world.server(NodeId(server))?);
    Some(ServerMenu { server, rows })
}

fn rows(world: &World, server: &raft_sim::Server) -> Vec<MenuRow> {
    let id = server.id();
    let members = match leader_node(world) {
        Some(leader) => leader.configuration().clone(),
        None => server.configuration(),
    };
    let down: Obstacle = (server.node().is_none(), words::is_down);
    let paused: Obstacle = (server.is_paused(), words::is_paused);
    let is_compacted = server
        .node()
        .is_some_and(|node| node.commit_index() <= node.snapshot().last.index);

    let crash = match server.node() {
        None => MenuItem::of(words::restart(), Command::Restart { server: id }),
        Some(_) => MenuItem::of(words::crash(), Command::Crash { server: id }),
    };
    let pause = if server.is_paused() {
        MenuItem::of(words::resume(), Command::Resume { server: id })
    } else {
        MenuItem::of(words::pause(), Command::Pause { server: id }).unless([down])
    };
    let time_out = MenuItem::of(words::time_out(), Command::TimeOut { server: id }).unless([down, paused]);
    let write = MenuItem::new(words::write_here(), Action::WriteNextTo { server: id.0 });
    let snapshot = MenuItem::of(words::take_snapshot(), Command::TakeSnapshot { server: id });
    let erase = MenuItem::of(words::erase_disk(), Command::EraseDisk { server: id });

    let mut rows = vec![
        row(crash),
        row(pause),
        row(time_out),
        first_of_group(write),
        read_row(world, id),
        first_of_group(isolation_item(world, id)),
        row(transfer_item(world, id, &members)),
        row(snapshot.unless([down, paused, (is_compacted, words::nothing_to_compact)])),
    ];
    rows.extend(membership_rows(world, id, &members));
    rows.extend([clock_row(world, id), disk_row(world, id), row(erase)]);
    rows
}

fn row(item: MenuItem) -> MenuRow {
    MenuRow {
        name: None,
        begins_group: false,
        items: vec![item],
    }
}

fn first_of_group(item: MenuItem) -> MenuRow {
    MenuRow {
        begins_group: true,
        ..row(item)
    }
}

fn isolation_item(world: &World, id: NodeId) -> MenuItem {
    let action = Action::Isolate { server: id.0 };
    if is_isolated(world, id) {
        return MenuItem::new(words::reconnect(), action);
    }
    MenuItem::new(words::isolate(), action).unless([(world.servers().len() < 2, words::no_other_server)])
}

fn transfer_item(world: &World, to: NodeId, members: &Configuration) -> MenuItem {
    let leadership = leader_node(world).and_then(Node::leader_state);
    let is_transferring = leadership.is_some_and(|state| state.transfer.is_some());
    MenuItem::of(words::transfer(), Command::TransferLeadership { to }).unless([
        (leadership.is_none(), words::no_leader),
        (world.leader() == Some(to), words::leads_already),
        (!members.is_voter(to), words::only_voters_lead),
        (is_transferring, words::transfer_in_progress),
    ])
}

/// The membership changes that the Cluster menu offers.
pub fn member_changes(world: &World) -> MemberChanges {
    let members = match leader_node(world) {
        Some(leader) => leader.configuration().clone(),
        None => current_members(world),
    };
    let ids = world.servers().iter().map(raft_sim::Server::id);
    MemberChanges {
        members: members.members().count() as u64,
        add: add_item(world, &members),
        remove: ids.map(|id| (id.0, remove_item(world, id, &members))).collect(),
    }
}

fn membership_rows(world: &World, id: NodeId, members: &Configuration) -> Vec<MenuRow> {
    let [no_leader, in_progress] = change_obstacles(world, members);
    let only_voter = only_voter(id, members);
    let item = |name, change| MenuItem::of(name, Command::ChangeMembers { change });

    let make_voter = item(words::make_voter(), Change::AddVoter(id)).unless([no_leader, in_progress]);
    let make_learner = item(words::make_learner(), Change::AddLearner(id)).unless([no_leader, in_progress, only_voter]);
    let mut rows = if members.is_voter(id) {
        vec![first_of_group(make_learner)]
    } else if members.contains(id) {
        vec![first_of_group(make_voter)]
    } else {
        vec![first_of_group(make_voter), row(make_learner)]
    };

    rows.extend([row(remove_item(world, id, members)), row(add_item(world, members))]);
    rows
}

/// Adds a new server. If the ring is full, it brings back a server that was removed.
fn add_item(world: &World, members: &Configuration) -> MenuItem {
    let item = |name, id| {
        let change = Change::AddVoter(NodeId(id));
        MenuItem::of(name, Command::ChangeMembers { change })
    };
    let next = world.servers().len() as u64 + 1;
    let removed = (1..next).filter(|&id| !members.contains(NodeId(id)));
    let [no_leader, in_progress] = change_obstacles(world, members);
    match (next..=Config::SERVERS_MAX).chain(removed).next() {
        Some(id) => item(words::add(id), id).unless([no_leader, in_progress]),
        None => item(words::add_none(), next).unless([no_leader, in_progress, (true, words::cluster_is_full)]),
    }
}

fn remove_item(world: &World, id: NodeId, members: &Configuration) -> MenuItem {
    let [no_leader, in_progress] = change_obstacles(world, members);
    let not_a_member: Obstacle = (!members.contains(id), words::not_a_member);
    let change = Change::Remove(id);
    let item = MenuItem::of(words::remove(), Command::ChangeMembers { change });
    item.unless([no_leader, in_progress, not_a_member, only_voter(id, members)])
}

/// What can prevent any membership change.
fn change_obstacles(world: &World, members: &Configuration) -> [Obstacle; 2] {
    let is_uncommitted = leader_node(world).is_some_and(|leader| {
        let mut uncommitted = leader.log().iter_from(leader.commit_index().next());
        uncommitted.any(|(_, entry)| matches!(entry.payload, Payload::Configuration(_)))
    });
    [
        (world.leader().is_none(), words::no_leader),
        (members.is_joint() || is_uncommitted, words::change_in_progress),
    ]
}

fn only_voter(id: NodeId, members: &Configuration) -> Obstacle {
    (members.is_voter(id) && members.voters().len() == 1, words::only_voter)
}

fn read_row(world: &World, id: NodeId) -> MenuRow {
    let read = |name, hint, mode| MenuItem {
        hint: Some(hint),
        ..MenuItem::new(name, Action::ReadFrom { server: id.0, mode })
    };
    let no_leases: Obstacle = (world.settings().lease_drift_ppm_max.is_none(), words::no_leases);
    MenuRow {
        name: Some(words::read_here()),
        begins_group: false,
        items: vec![
            read(words::read_index(), words::read_index_hint(), ReadMode::ReadIndex),
            read(words::read_lease(), words::read_lease_hint(), ReadMode::Lease).unless([no_leases]),
            read(words::read_local(), words::read_local_hint(), ReadMode::Local),
        ],
    }
}

fn clock_row(world: &World, server: NodeId) -> MenuRow {
    let drift = world.server(server).map_or(0, |server| server.clock().drift_ppm());
    let clock = |name, ppm: i64| MenuItem {
        chosen: Some(drift.signum() == ppm.signum()),
        ..MenuItem::of(name, Command::SetDrift { server, ppm })
    };
    MenuRow {
        name: Some(words::clock()),
        begins_group: true,
        items: vec![
            clock(words::clock_slow(), SLOW_PPM),
            clock(words::clock_accurate(), 0),
            clock(words::clock_fast(), FAST_PPM),
        ],
    }
}

fn disk_row(world: &World, server: NodeId) -> MenuRow {
    let usual = world.config().disk.clone();
    let disk = world.server(server).map(raft_sim::Server::disk);
    let is_stalled = disk.is_some_and(raft_sim::Disk::is_stalled);
    let is_slow = disk.is_some_and(|disk| disk.config().write_us_max > usual.write_us_max);
    let slow = DiskConfig {
        write_us_min: SLOW_DISK_US,
        write_us_max: SLOW_DISK_US,
    };
    let state = |name, chosen, action| MenuItem {
        chosen: Some(chosen),
        ..MenuItem::new(name, action)
    };
    let set = |disk| Action::SetDisk { server: server.0, disk };
    MenuRow {
        name: Some(words::disk()),
        begins_group: false,
        items: vec![
            state(words::disk_normal(), !is_stalled && !is_slow, set(Some(usual))),
            state(
                words::disk_slow(SLOW_DISK_US / 1_000),
                !is_stalled && is_slow,
                set(Some(slow)),
            ),
            state(words::disk_stalled(), is_stalled, set(None)),
        ],
    }
}

/// The commands that cut all of a server's links, or heal them if they are all cut already.
pub fn isolate(world: &World, id: NodeId) -> Vec<Command> {
    let directions = other_servers(world, id).flat_map(|other| [(id, other), (other, id)]);
    if is_isolated(world, id) {
        directions.map(|(from, to)| Command::Heal { from, to }).collect()
    } else {
        let intact = directions.filter(|&(from, to)| !world.network().is_cut(from, to));
        intact.map(|(from, to)| Command::Cut { from, to }).collect()
    }
}

/// The commands that set a disk's speed and resume the disk if it is stalled. If `disk` is `None`, they stall it
/// instead.
pub fn set_disk(world: &World, server: NodeId, disk: Option<DiskConfig>) -> Vec<Command> {
    let is_stalled = world.server(server).is_some_and(|server| server.disk().is_stalled());
    let Some(disk) = disk else {
        return vec![Command::StallDisk { server }];
    };
    let set_speed = Command::SetDisk {
        server: Some(server),
        disk,
    };
    if is_stalled {
        vec![Command::UnstallDisk { server }, set_speed]
    } else {
        vec![set_speed]
    }
}
