//! Works out what has happened to the user's writes.
//!
//! The writes are found among the recorded commands. Each is identified by its client and serial number, and its `Fate`
//! is worked out by looking for it in the logs, the state machines and the network.

use std::collections::BTreeMap;

use raft_core::{Index, Node, NodeId, Payload, Term};
use raft_sim::{Client, Command, Operation, Packet, Serial, Server, Timeline, kv};

use super::election;
use crate::model::label;
use crate::model::situation::{Fate, Leader, Standing, Write};
use crate::view::queries::{past_commands, workload_clients};

/// A write is looked for in the uncommitted end of each log, and in this many entries before it.
const COMMITTED_ENTRIES_SEARCHED: u64 = 32;

/// The writes in progress and each client's last finished write, oldest first. Automatic clients are left out.
pub(super) fn writes(timeline: &Timeline, leaders: &[Leader]) -> Vec<Write> {
    let world = timeline.world();
    let mut request_counts = BTreeMap::new();
    // Keyed by client and by whether the write is under way, so a finished write replaces the client's earlier ones.
    let mut latest = BTreeMap::new();
    for (position, (_, command)) in past_commands(timeline).iter().enumerate() {
        let Command::Ask { client, to, operation } = command else {
            continue;
        };
        // A client numbers its requests in the order in which it was given them.
        let count = request_counts.entry(client).or_insert(0);
        *count += 1;
        let serial = Serial(*count);

        let (Operation::Write(write), Some(client)) = (operation, world.client(*client)) else {
            continue;
        };
        let is_workload = client.id().0 <= workload_clients(world);
        let is_queued = client.call().is_some_and(|call| call.serial < serial);
        if is_workload || is_queued {
            continue;
        }
        let request = WriteRequest {
            timeline,
            position,
            write,
            client,
            serial,
            to: *to,
        };
        latest.insert((client.id(), request.call().is_some()), request);
    }

    let mut writes: Vec<Write> = latest.values().map(|request| request.describe(leaders)).collect();
    writes.sort_by_key(|write| write.command);
    writes
}

struct WriteRequest<'a> {
    timeline: &'a Timeline,
    /// The position of the write's command in the recording.
    position: usize,
    write: &'a kv::Write,
    client: &'a Client,
    serial: Serial,
    /// The server that was asked first, if the command says so.
    to: Option<NodeId>,
}

impl WriteRequest<'_> {
    fn describe(&self, leaders: &[Leader]) -> Write {
        Write {
            command: self.position,
            label: label::write(self.write),
            asked: self.call().map(|call| call.asked.0),
            fate: self.committed_fate().unwrap_or_else(|| self.pending_fate(leaders)),
            is_retry: self.is_retry(),
            doubled_on: self.doubled_on(),
        }
    }

    /// The client's outstanding call for this write, or `None` once the client has its answer.
    fn call(&self) -> Option<&raft_sim::Call> {
        self.client.call().filter(|call| call.serial == self.serial)
    }

    /// Where a server's log has the write. A retry can add a second entry.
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

    fn is_retry(&self) -> bool {
        self.call().is_some_and(|call| call.tries > 1)
    }

    /// The server that appended the write a second time as leader. Its followers only copied that entry.
    fn doubled_on(&self) -> Option<u64> {
        self.timeline.world().servers().iter().find_map(|server| {
            let (_, term) = self.entries(server).skip(1).last()?;
            (election(self.timeline, term)?.server == Some(server.id())).then_some(server.id().0)
        })
    }

    /// `None` unless a server has committed or applied the write, or the client has its answer.
    fn committed_fate(&self) -> Option<Fate> {
        let servers = self.timeline.world().servers();
        let committed_on = |server: &Server| {
            let commit_index = server.node()?.commit_index();
            self.entries(server).find(|&(index, _)| index <= commit_index)
        };
        let entry = servers.iter().find_map(committed_on);

        if entry.is_none() && !self.is_applied() && self.call().is_some() {
            return None;
        }
        Some(Fate::Committed {
            entry: entry.map(|(index, term)| (index.0, term.0)),
            is_everywhere: servers.iter().all(|server| committed_on(server).is_some()),
            is_compacted: entry
                .is_some_and(|(index, _)| servers.iter().any(|server| index <= server.log().base().index)),
            failed_at: entry.and_then(|(_, term)| self.failed_at(term)),
        })
    }

    /// Whether the client's session on any server shows that the write has been applied.
    fn is_applied(&self) -> bool {
        let states = self.timeline.world().servers().iter().filter_map(Server::state);
        let mut sessions = states.flat_map(|state| state.sessions().iter());
        sessions.any(|(client, serial, _)| client == self.client.id() && serial >= self.serial)
    }

    /// The server at which the first attempt failed: the one that was asked first, unless it led `term`, the term of
    /// the committed entry.
    fn failed_at(&self, term: Term) -> Option<u64> {
        let election = election(self.timeline, term)?;
        self.to.filter(|&to| election.server != Some(to)).map(|to| to.0)
    }

    /// The fate of an uncommitted write. `leaders` are sorted newest first, and the first one that is involved decides.
    fn pending_fate(&self, leaders: &[Leader]) -> Fate {
        let world = self.timeline.world();
        let holders = world
            .servers()
            .iter()
            .filter(|server| self.entries(server).next().is_some());
        let holders: Vec<u64> = holders.map(|server| server.id().0).collect();
        let copies = holders.len() as u64;
        let sent_to = self.in_flight_to();

        for state in leaders {
            let leader = state.server;
            let has_write = holders.contains(&leader);
            let configuration = world.configuration(NodeId(leader));
            let is_alone = configuration.is_some_and(|configuration| configuration.members().eq([NodeId(leader)]));
            match state.standing {
                Standing::Sound if has_write && is_alone => return Fate::Saving { leader },
                Standing::Sound if has_write => return Fate::Copying { leader },
                Standing::Sound if sent_to == Some(leader) => return Fate::Sent { to: leader },
                Standing::CutOff | Standing::Deaf if has_write => return Fate::Stuck { leader, copies },
                _ => {}
            }
        }
        if copies > 0 {
            Fate::Unconfirmed { copies }
        } else if let Some(to) = sent_to
            && !self.is_retry()
        {
            Fate::Sent { to }
        } else {
            Fate::InNoLog
        }
    }

    /// The server to which the request is on its way, if any.
    fn in_flight_to(&self) -> Option<u64> {
        let world = self.timeline.world();
        world.in_flight().find_map(|flight| match &flight.packet {
            Packet::Request(request) if (request.client, request.serial) == (self.client.id(), self.serial) => {
                Some(request.to.0)
            }
            _ => None,
        })
    }
}
