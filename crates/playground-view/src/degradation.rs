//! Finds what is worse than normal about the network and the disks, and the commands that repair it.
//!
//! Normal is the default configuration, with the latencies of the cluster's zones. The cluster's own configuration
//! would not do, because a new cluster inherits the previous one's network and disks.

use playground_model::cluster::Degradation;
use playground_text::{Text, cluster as words};
use raft_sim::{Command, Config, DiskConfig, Links, NetworkConfig, Server, World};

use crate::queries::other_servers;

pub(crate) fn degradation(world: &World) -> Degradation {
    let normal = Config::default();
    let mut found = Degradation::default();
    add_network(&mut found, world, &normal.network);
    add_single_links(&mut found, world, &normal.network);
    add_disks(&mut found, world, &normal.disk);
    found
}

fn add_network(found: &mut Degradation, world: &World, normal: &NetworkConfig) {
    let mut all = world.network().all().clone();
    // Zones override the network's latency, and setting it would erase theirs.
    if !world.config().zones.is_empty() {
        all.latency_us_min = normal.latency_us_min;
        all.latency_us_max = normal.latency_us_max;
    }
    for (problem, repair) in link_problems(Links::All, &all, normal) {
        found.problems.push(problem);
        found.repairs.push(repair);
    }
}

/// Adds the links with a problem that the whole network does not have.
fn add_single_links(found: &mut Degradation, world: &World, normal: &NetworkConfig) {
    let mut links = Vec::new();
    let mut problems = Vec::new();
    for from in world.servers().iter().map(Server::id) {
        for to in other_servers(world, from) {
            let mut normal = normal.clone();
            if let Some(us) = world.config().zones.latency_us(from, to) {
                normal.latency_us_min = us;
                normal.latency_us_max = us;
            }
            for (problem, repair) in link_problems(Links::One { from, to }, world.network().link(from, to), &normal) {
                if !found.problems.contains(&problem) {
                    found.repairs.push(repair);
                    push_if_new(&mut links, (from.min(to).0, from.max(to).0));
                    push_if_new(&mut problems, problem);
                }
            }
        }
    }
    match links[..] {
        [] => {}
        [(a, b)] => found
            .problems
            .extend(problems.into_iter().map(|problem| words::on_link(problem, a, b))),
        _ => found.problems.push(words::degraded_links(links.len() as u64)),
    }
}

/// Each way in which these settings are worse than normal, with its repair.
fn link_problems(on: Links, link: &NetworkConfig, normal: &NetworkConfig) -> Vec<(Text, Command)> {
    let us_min = normal.latency_us_min;
    let us_max = normal.latency_us_max;
    let ppm = 0;
    let mut problems = Vec::new();
    if link.loss_ppm > ppm {
        problems.push((words::has_loss(link.loss_ppm), Command::SetLoss { on, ppm }));
    }
    if link.latency_us_max > us_max {
        problems.push((
            words::has_latency(link.latency_us_max),
            Command::SetLatency { on, us_min, us_max },
        ));
    }
    if link.duplication_ppm > ppm {
        problems.push((
            words::has_duplicates(link.duplication_ppm),
            Command::SetDuplication { on, ppm },
        ));
    }
    if link.reordering_ppm > ppm {
        problems.push((
            words::has_reordering(link.reordering_ppm),
            Command::SetReordering { on, ppm },
        ));
    }
    problems
}

fn add_disks(found: &mut Degradation, world: &World, normal: &DiskConfig) {
    let is_slow = |server: &&Server| server.disk().config().write_us_max > normal.write_us_max;
    let slow: Vec<_> = world.servers().iter().filter(is_slow).map(Server::id).collect();
    match slow[..] {
        [] => {}
        [server] => found.problems.push(words::slow_disk(server.0)),
        _ => found.problems.push(words::slow_disks(slow.len() as u64)),
    }
    if !slow.is_empty() {
        let disk = normal.clone();
        found.repairs.push(Command::SetDisk { server: None, disk });
    }

    let is_stalled = |server: &&Server| server.disk().is_stalled();
    let stalled: Vec<_> = world.servers().iter().filter(is_stalled).map(Server::id).collect();
    match stalled[..] {
        [] => {}
        [server] => found.problems.push(words::stalled_disk(server.0)),
        _ => found.problems.push(words::stalled_disks(stalled.len() as u64)),
    }
    found
        .repairs
        .extend(stalled.into_iter().map(|server| Command::UnstallDisk { server }));
}

fn push_if_new<T: PartialEq>(items: &mut Vec<T>, item: T) {
    if !items.contains(&item) {
        items.push(item);
    }
}
