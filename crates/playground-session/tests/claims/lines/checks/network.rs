//! The lines about links and single messages.

use playground_text::{Lang, beats, story};
use raft_core::NodeId;
use raft_sim::{Command, EventKind, InFlight, Links, Packet};

use super::{Claim, Oracle, Table, is_time};
use crate::claims::cluster::Cluster;

pub(super) const CHECKS: Table = &[
    ("splits", splits),
    ("regroups", splits),
    ("heals", |oracle, _| oracle.begins(|cluster| cuts(cluster).is_empty())),
    ("is_isolated", |oracle, fact| {
        all_links_become(oracle, fact.id("server"), true)
    }),
    ("is_reconnected", |oracle, fact| {
        all_links_become(oracle, fact.id("server"), false)
    }),
    ("cut_between", |oracle, fact| {
        oracle.begins(|cluster| link(cluster, fact.who(), fact.whom()) == [true; 2])
    }),
    ("cut_one_way", |oracle, fact| {
        oracle.begins(|cluster| link(cluster, fact.who(), fact.whom())[0])
    }),
    ("healed_between", |oracle, fact| {
        oracle.begins(|cluster| link(cluster, fact.who(), fact.whom()) == [false; 2])
    }),
    ("healed_one_way", |oracle, fact| {
        oracle.begins(|cluster| !link(cluster, fact.who(), fact.whom())[0])
    }),
    ("links_are_cut", |oracle, _| {
        cuts(&oracle.now).len() > cuts(&oracle.before).len().max(1)
    }),
    ("links_change", |oracle, _| cuts(&oracle.now) != cuts(&oracle.before)),
    ("link_takes", |oracle, fact| {
        let link = oracle.now.world.network().link(fact.who(), fact.whom());
        is_time(fact.text("time"), link.latency_us_min, link.latency_us_max)
    }),
    ("several_links_take", |oracle, fact| match oracle.command() {
        Some(&Command::SetLatency { us_min, us_max, .. }) => is_time(fact.text("time"), us_min, us_max),
        _ => false,
    }),
    ("link_fails", |oracle, fact| {
        let (from, to) = (fact.who(), fact.whom());
        faulty_links(oracle, fact) == Some(Links::One { from, to })
    }),
    ("several_links_fail", |oracle, fact| {
        faulty_links(oracle, fact).is_some()
    }),
    ("is_lost", is_lost),
    ("are_lost", is_lost),
    ("is_delayed", is_delayed),
    ("are_delayed", is_delayed),
    ("is_duplicated", is_duplicated),
    ("are_duplicated", is_duplicated),
];

/// The links that get the `fault` in this step.
fn faulty_links(oracle: &Oracle, fact: &Claim) -> Option<Links> {
    let (links, fault) = match *oracle.command()? {
        Command::SetLoss { on, ppm } => (on, story::loss(ppm)),
        Command::SetDuplication { on, ppm } => (on, story::duplication(ppm)),
        Command::SetReordering { on, ppm } => (on, story::reordering(ppm)),
        _ => return None,
    };
    (fault == *fact.text("fault")).then_some(links)
}

/// Whether the link is cut in each direction.
fn link(cluster: &Cluster, one: NodeId, other: NodeId) -> [bool; 2] {
    let network = cluster.world.network();
    [network.is_cut(one, other), network.is_cut(other, one)]
}

/// The cut links between existing servers.
fn cuts(cluster: &Cluster) -> Vec<(NodeId, NodeId)> {
    let exists = |id| cluster.world.server(id).is_some();
    let cuts = cluster.world.network().cuts();
    cuts.filter(|&(from, to)| exists(from) && exists(to)).collect()
}

fn all_links_become(oracle: &Oracle, server: NodeId, is_cut: bool) -> bool {
    oracle.begins(|cluster| cluster.all(|other| other == server || link(cluster, server, other) == [is_cut; 2]))
}

fn splits(oracle: &Oracle, fact: &Claim) -> bool {
    let groups = fact.text("groups").text(Lang::En);
    let group = |NodeId(id)| groups.split('|').position(|group| group.contains(&format!("S{id}")));
    oracle.begins(|cluster| {
        cluster.all(|from| cluster.all(|to| link(cluster, from, to)[0] == (group(from) != group(to))))
    })
}

/// What is on its way from `who` to `whom`, either of which can be a client.
fn packets<'a>(cluster: &'a Cluster, fact: &Claim) -> impl Iterator<Item = &'a InFlight> {
    cluster.world.in_flight().filter(|flight| {
        let (from, to) = match &flight.packet {
            Packet::Raft(message) => (story::server(message.from.0), story::server(message.to.0)),
            Packet::Request(request) => (beats::client(request.client.0), story::server(request.to.0)),
            Packet::Reply(reply) => (story::server(reply.from.0), beats::client(reply.client.0)),
        };
        from == *fact.text("who") && to == *fact.text("whom")
    })
}

fn is_lost(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.step.iter().any(|event| match event.kind {
        EventKind::Lost { message, .. }
        | EventKind::RequestLost { message, .. }
        | EventKind::AnswerLost { message, .. } => packets(&oracle.before, fact).any(|flight| flight.id == message),
        _ => false,
    })
}

fn is_delayed(oracle: &Oracle, fact: &Claim) -> bool {
    packets(&oracle.before, fact)
        .any(|old| packets(&oracle.now, fact).any(|new| new.id == old.id && new.arrives_at > old.arrives_at))
}

fn is_duplicated(oracle: &Oracle, fact: &Claim) -> bool {
    matches!(oracle.command(), Some(Command::Duplicate { .. }))
        && packets(&oracle.now, fact).count() > packets(&oracle.before, fact).count()
}
