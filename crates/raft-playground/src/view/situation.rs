//! Derives the [`Situation`] from the world.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use raft_core::{Index, Node, NodeId, Payload, Role, Rules, Term};
use raft_sim::{
    Client, Command, Milestone, MilestoneKind, Moment, Operation, Packet, Serial, Server, Timeline, World, kv,
};

use super::majorities::{can_answer, current_members, delivers, electorate, quorum, reach};
use super::queries::{down_servers, running_nodes, workload_clients};
use crate::model::label;
use crate::model::situation::{Fate, Leader, Shortage, Situation, Standing, Write};
use crate::model::zones::Quorum;

/// A write is looked for in the uncommitted end of each log, and in this many entries before it.
const COMMITTED_ENTRIES_SEARCHED: u64 = 32;

impl Situation {
    pub(crate) fn of(timeline: &Timeline) -> Situation {
        let world = timeline.world();
        let mut leaders: Vec<Leader> = running_nodes(world).filter_map(|node| leader(timeline, node)).collect();
        leaders.sort_by_key(|leader| Reverse(leader.term));
        let campaigns = |node: &&Node<_>| {
            matches!(node.role(), Role::Candidate(_) | Role::PreCandidate(_)) && is_running(world, node.id())
        };
        let quorum = quorum(world, &leaders);
        Situation {
            quorum,
            shortage: quorum.filter(|quorum| !quorum.is_met()).map(|_| shortage(world)),
            candidates: running_nodes(world).filter(campaigns).map(|node| node.id().0).collect(),
            down: down_servers(world).map(|server| server.0).collect(),
            has_begun: running_nodes(world).any(|node| node.current_term() > Term(0)),
            is_raft: world.rules() == Rules::ALL
                && world
                    .properties()
                    .is_none_or(|checked| checked.violations().next().is_none()),
            writes: writes(timeline, &leaders),
            leaders,
        }
    }
}

fn is_running(world: &World, server: NodeId) -> bool {
    can_answer(world, server, server)
}

fn shortage(world: &World) -> Shortage {
    let running = electorate(&current_members(world), world.rules()).count(|voter| is_running(world, NodeId(voter)));
    match running_nodes(world).next() {
        None => Shortage::AllDown,
        Some(_) if running.is_met() => Shortage::Disconnected,
        Some(_) => Shortage::TooFewRunning,
    }
}

fn election(timeline: &Timeline, term: Term) -> Option<&Milestone> {
    timeline
        .milestones()
        .iter()
        .rfind(|milestone| milestone.kind == MilestoneKind::Elected(term))
}

fn past_commands(timeline: &Timeline) -> &[(Moment, Command)] {
    let commands = &timeline.recording().commands;
    &commands[..commands.partition_point(|(moment, _)| moment.step < timeline.world().steps())]
}

fn leader(timeline: &Timeline, node: &Node<kv::Command>) -> Option<Leader> {
    node.leader_state()?;
    let world = timeline.world();
    let id = node.id();
    let reach = reach(world, node);
    let is_ahead =
        |other: &Node<_>| other.current_term() > node.current_term() && node.configuration().contains(other.id());
    let listens =
        |voter| is_running(world, voter) && delivers(world, id, voter) && !world.node_of(voter).is_some_and(is_ahead);
    let standing = match reach.is_met() {
        _ if world.is_paused(id) => Standing::Paused,
        false if node.configuration().is_quorum(node.settings().rules, listens) => Standing::Deaf,
        false => Standing::CutOff,
        true if running_nodes(world).any(|other| is_ahead(other) && can_answer(world, id, other.id())) => {
            Standing::Outdated
        }
        true => Standing::Sound,
    };
    let (reached, voters) = Quorum::best_of([&reach]).map_or((0, 0), |weakest| (weakest.connected, weakest.voters));
    let last = node.log().get(node.log().last_index());
    let mut pending = node.log().iter_from(Index(node.commit_index().0 + 1));
    Some(Leader {
        has_pending_write: pending.any(|(_, entry)| matches!(&entry.payload, Payload::Command(command) if command.client.0 > workload_clients(world))),
        server: id.0,
        term: node.current_term().0,
        standing,
        reached,
        voters,
        is_new: last.is_some_and(|entry| matches!(entry.payload, Payload::NoOp)) && past_commands(timeline).last().map(|(moment, _)| *moment) < election(timeline, node.current_term()).map(|election| election.moment),
    })
}

fn writes(timeline: &Timeline, leaders: &[Leader]) -> Vec<Write> {
    let world = timeline.world();
    let mut requests = BTreeMap::new();
    let mut latest = BTreeMap::new();
    for (position, (_, command)) in past_commands(timeline).iter().enumerate() {
        let Command::Ask { client, to, operation } = command else {
            continue;
        };
        // A client numbers its requests in the order in which it was given them.
        let serial = Serial(*requests.entry(client).and_modify(|count| *count += 1).or_insert(1));
        let client = world
            .client(*client)
            .filter(|client| client.id().0 > workload_clients(world));
        if let (Operation::Write(write), Some(client)) = (operation, client)
            && client.call().is_none_or(|call| call.serial >= serial)
        {
            let request = WriteRequest {
                timeline,
                client,
                serial,
                to: *to,
            };
            latest.insert((client.id(), request.call().is_some()), (position, write, request));
        }
    }
    let describe = |(command, write, request): (usize, _, WriteRequest<'_>)| Write {
        command,
        label: label::write(write),
        asked: request.call().map(|call| call.asked.0),
        fate: request.committed().unwrap_or_else(|| request.pending(leaders)),
        doubled_on: world
            .servers()
            .iter()
            .find(|server| request.entries(server).count() > 1)
            .map(|server| server.id().0),
    };
    let mut writes: Vec<Write> = latest.into_values().map(describe).collect();
    writes.sort_by_key(|write| write.command);
    writes
}

struct WriteRequest<'a> {
    timeline: &'a Timeline,
    client: &'a Client,
    serial: Serial,
    /// The server that was asked first, if the command says so.
    to: Option<NodeId>,
}

impl WriteRequest<'_> {
    /// `None` once the client has its answer.
    fn call(&self) -> Option<&raft_sim::Call> {
        self.client.call().filter(|call| call.serial == self.serial)
    }

    fn entries(&self, server: &Server) -> impl Iterator<Item = (Index, Term)> {
        let log = server.log();
        let settled = server.node().map_or(log.last_index(), Node::commit_index);
        let first = Index(settled.0.saturating_sub(COMMITTED_ENTRIES_SEARCHED)).max(log.first_index());
        log.iter_from(first).filter_map(|(index, entry)| match &entry.payload {
            Payload::Command(command) if (command.client, command.serial) == (self.client.id(), self.serial) => {
                Some((index, entry.term))
            }
            _ => None,
        })
    }

    fn committed(&self) -> Option<Fate> {
        let servers = self.timeline.world().servers();
        let committed_on = |server: &Server| {
            let commit_index = server.node()?.commit_index();
            self.entries(server).find(|&(index, _)| index <= commit_index)
        };
        let entry = servers.iter().find_map(committed_on);
        let mut sessions = servers
            .iter()
            .filter_map(Server::state)
            .flat_map(|state| state.sessions().iter());
        let is_applied = sessions.any(|(client, serial, _)| client == self.client.id() && serial >= self.serial);
        (entry.is_some() || is_applied || self.call().is_none()).then(|| Fate::Committed {
            entry: entry.map(|(index, term)| (index.0, term.0)),
            is_everywhere: servers.iter().all(|server| committed_on(server).is_some()),
            failed_at: entry.and_then(|(_, term)| self.failed_at(term)),
        })
    }

    /// The server that was asked first, unless it is the leader of the term in which the write was appended.
    fn failed_at(&self, term: Term) -> Option<u64> {
        let election = election(self.timeline, term)?;
        self.to.filter(|&to| election.server != Some(to)).map(|to| to.0)
    }

    fn pending(&self, leaders: &[Leader]) -> Fate {
        let world = self.timeline.world();
        let holders = world
            .servers()
            .iter()
            .filter(|server| self.entries(server).next().is_some());
        let holders: Vec<u64> = holders.map(|server| server.id().0).collect();
        let copies = holders.len() as u64;
        let sent_to = world.in_flight().find_map(|flight| match &flight.packet {
            Packet::Request(request) if (request.client, request.serial) == (self.client.id(), self.serial) => {
                Some(request.to.0)
            }
            _ => None,
        });
        let is_retry = self.call().is_some_and(|call| call.tries > 1);
        let with_leader = leaders.iter().find_map(
            |&Leader {
                 server: leader,
                 standing,
                 ..
             }| match standing {
                Standing::Sound if holders.contains(&leader) || sent_to == Some(leader) => {
                    Some(Fate::Copying { leader, is_retry })
                }
                Standing::CutOff | Standing::Deaf if holders.contains(&leader) => Some(Fate::Stuck { leader, copies }),
                _ => None,
            },
        );
        with_leader.unwrap_or(match sent_to {
            _ if copies > 0 => Fate::Unconfirmed { copies },
            Some(to) if !is_retry => Fate::Sent { to },
            _ => Fate::InNoLog,
        })
    }
}
