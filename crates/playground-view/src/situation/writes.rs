//! Works out what has happened to the user's writes.
//!
//! The writes are found among the recorded commands. Each is identified by its client and serial number, and its `Fate`
//! is worked out by looking for it in the logs, the state machines and the network.

use playground_model::label;
use playground_model::situation::{Fate, Leader, Standing, Write};
use raft_core::{Index, Node, NodeId, Payload, Term};
use raft_sim::{Client, Packet, Server, Timeline};

use super::election;
use crate::queries::{RecordedWrite, own_clients, started_writes};

/// A write is looked for in the uncommitted end of each log, and in this many entries before it.
const COMMITTED_ENTRIES_SEARCHED: u64 = 32;

/// The writes in progress and each client's last finished write, oldest first. Automatic clients are left out, and so
/// are the writes that their clients have given up on.
pub(super) fn writes(timeline: &Timeline, leaders: &[Leader]) -> Vec<Write> {
    let mut writes = Vec::new();
    for client in own_clients(timeline) {
        for recorded in started_writes(timeline, client) {
            if client.abandoned(recorded.serial).is_some() {
                break;
            }
            let request = WriteRequest {
                timeline,
                client,
                recorded,
            };
            writes.push(request.describe(leaders));
            if request.call().is_none() {
                break;
            }
        }
    }
    writes.sort_by_key(|write| write.command);
    writes
}

/// A write that one of the user's clients has sent, with everything needed to find it in the cluster.
struct WriteRequest<'a> {
    timeline: &'a Timeline,
    client: &'a Client,
    recorded: RecordedWrite<'a>,
}

impl WriteRequest<'_> {
    fn describe(&self, leaders: &[Leader]) -> Write {
        Write {
            command: self.recorded.position,
            label: label::brief(&label::write(self.recorded.write)),
            asked: self.call().map(|call| call.asked.0),
            fate: self.committed_fate().unwrap_or_else(|| self.pending_fate(leaders)),
            is_retry: self.is_retry(),
            doubled_on: self.leader_that_appended_again(),
        }
    }

    /// The client's outstanding call for this write, or `None` once the client has its answer.
    fn call(&self) -> Option<&raft_sim::Call> {
        self.client.call().filter(|call| call.serial == self.recorded.serial)
    }

    /// Where a server's log has the write. A retry can add a second entry.
    fn entries(&self, server: &Server) -> impl Iterator<Item = (Index, Term)> {
        let log = server.log();
        // A crashed server has no commit index, so count back from the end of its log.
        let reference_index = server.node().map_or(log.last_index(), Node::commit_index);
        let first = Index(reference_index.0.saturating_sub(COMMITTED_ENTRIES_SEARCHED)).max(log.first_index());
        log.iter_from(first).filter_map(|(index, entry)| match &entry.payload {
            Payload::Command(command)
                if (command.client, command.serial) == (self.client.id(), self.recorded.serial) =>
            {
                Some((index, entry.term))
            }
            _ => None,
        })
    }

    fn is_retry(&self) -> bool {
        self.call().is_some_and(|call| call.tries > 1)
    }

    /// The server that appended the write a second time as leader. Its followers only copied that entry.
    fn leader_that_appended_again(&self) -> Option<u64> {
        for server in self.timeline.world().servers() {
            let last_duplicate = self.entries(server).skip(1).last();
            if let Some((_, term)) = last_duplicate
                && let Some(elected) = election(self.timeline, term)
                && elected.server == Some(server.id())
            {
                return Some(server.id().0);
            }
        }
        None
    }

    /// Returns `Fate::Committed` if the write is committed. An old or compacted entry is not found in the logs, so it
    /// is also enough that a server has applied the write or that the client has its answer.
    fn committed_fate(&self) -> Option<Fate> {
        let servers = self.timeline.world().servers();
        let committed_on = |server: &Server| {
            let commit_index = server.node()?.commit_index();
            self.entries(server).find(|&(index, _)| index <= commit_index)
        };
        let entry = servers.iter().find_map(committed_on);

        let is_committed = entry.is_some() || self.is_applied() || self.call().is_none();
        if !is_committed {
            return None;
        }
        let is_compacted = |index: Index| servers.iter().any(|server| index <= server.log().base().index);
        Some(Fate::Committed {
            entry: entry.map(|(index, term)| (index.0, term.0)),
            is_everywhere: servers.iter().all(|server| committed_on(server).is_some()),
            is_compacted: entry.is_some_and(|(index, _)| is_compacted(index)),
            failed_at: entry.and_then(|(_, term)| self.failed_first_server(term)),
        })
    }

    /// Whether the client's session on any server shows that the write has been applied.
    fn is_applied(&self) -> bool {
        let states = self.timeline.world().servers().iter().filter_map(Server::state);
        let mut sessions = states.flat_map(|state| state.sessions().iter());
        sessions.any(|(client, serial, _)| client == self.client.id() && serial >= self.recorded.serial)
    }

    /// The server that the client asked first, if the committed entry came from a different leader.
    fn failed_first_server(&self, entry_term: Term) -> Option<u64> {
        let leader = election(self.timeline, entry_term)?.server;
        let first_asked = self.recorded.to?;
        (leader != Some(first_asked)).then_some(first_asked.0)
    }

    /// The fate of an uncommitted write. Several servers can believe that they lead; `leaders` has the highest term
    /// first, so the newest leader that is handling the write determines its fate.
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
                // The leader can reach a majority. If it is the only member, it just waits for its own disk.
                Standing::Sound if has_write && is_alone => return Fate::Saving { leader },
                Standing::Sound if has_write => return Fate::Copying { leader },
                Standing::Sound if sent_to == Some(leader) => return Fate::Sent { to: leader },
                // Either the leader's messages or the replies to them do not get through.
                Standing::CutOff | Standing::Deaf if has_write => return Fate::Stuck { leader, copies },
                _ => {}
            }
        }

        // No leader is handling the write.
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
            Packet::Request(request)
                if (request.client, request.serial) == (self.client.id(), self.recorded.serial) =>
            {
                Some(request.to.0)
            }
            _ => None,
        })
    }
}
