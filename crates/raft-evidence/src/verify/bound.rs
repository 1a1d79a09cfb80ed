//! Bounds: which clusters the model checker explores, and how far.
//!
//! Raft has infinitely many states. A [`Bound`] makes them finite by limiting how often each kind of event can happen,
//! for example "3 servers, 2 election timeouts, no heartbeats, one crash, a write". The report prints it in that form.

use std::fmt;

use raft_core::{Change, Configuration, ElectionStyle, Entry, NodeId, Rules, Settings, Stable};

use super::state::server_slot;

/// The limits of a run. Within them, every interleaving is explored.
#[derive(Clone, Debug)]
pub struct Bound {
    /// The bound's title in the report.
    pub name: &'static str,
    /// The number of servers, which are numbered from 1.
    pub servers: u64,
    /// Servers `1..=voters` are the voters at the start.
    pub voters: u64,
    /// Only servers `1..=campaigners` can time out and start elections.
    pub campaigners: u64,
    /// How many election timeouts there are. Each starts a term or a pre-vote.
    pub timeouts: u8,
    /// How many heartbeats leaders send, besides messages with entries.
    pub heartbeats: u8,
    /// How many crashes there are. Servers restart immediately.
    pub crashes: u8,
    /// How many times a server compacts its log up to its commit index. Any server can do so at any time.
    pub compactions: u8,
    /// The requests to leaders, in this order. Each can come at any time.
    pub requests: Vec<LeaderRequest>,
    /// Whether disk writes take time, so that a crash can lose them. If not, they are durable immediately.
    pub slow_disks: bool,
    /// The initial logs, S1's first. A server that is not listed starts with an empty log.
    pub logs: Vec<Vec<Entry<u64>>>,
    /// What has happened before the exploration begins, if anything.
    pub start: Option<Start>,
    pub settings: Settings,
}

/// A prepared state: S1 has been elected and has committed its no-op, and no message is in flight.
#[derive(Clone, Copy, Debug)]
pub struct Start {
    /// Servers `1..=servers` have taken part. The others have missed everything.
    pub servers: u64,
}

/// A request to a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderRequest {
    /// A new command.
    Write,
    /// A membership change.
    Members(Change),
    /// A transfer of leadership.
    Transfer(NodeId),
    /// A linearizable read (§8).
    Read,
}

impl Bound {
    /// Three servers, without any timeouts, crashes or requests.
    pub fn new(name: &'static str, election_style: ElectionStyle) -> Bound {
        Bound {
            name,
            servers: 3,
            voters: 3,
            campaigners: 3,
            timeouts: 0,
            heartbeats: 0,
            crashes: 0,
            compactions: 0,
            requests: Vec::new(),
            slow_disks: false,
            logs: Vec::new(),
            start: None,
            settings: Settings {
                election_style,
                ..Settings::default()
            },
        }
    }

    pub fn with_rules(&self, rules: Rules) -> Bound {
        let mut bound = self.clone();
        bound.settings.rules = rules;
        bound
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.servers).map(NodeId)
    }

    /// Whether the servers differ only in their numbers. If so, the checker can treat states that differ only by a
    /// renumbering as one.
    pub(super) fn servers_are_alike(&self) -> bool {
        let is_for_any_server = |request: &LeaderRequest| matches!(request, LeaderRequest::Write | LeaderRequest::Read);
        self.voters == self.servers
            && self.campaigners == self.servers
            && self.logs.is_empty()
            && self.start.is_none()
            && self.requests.iter().all(is_for_any_server)
    }

    pub(super) fn initial_members(&self) -> Configuration {
        Configuration::new((1..=self.voters).map(NodeId))
    }

    /// The disk of a server at the start.
    pub(super) fn disk(&self, id: NodeId) -> Stable<u64> {
        // A server that has yet to be added knows no members.
        if id.0 > self.voters {
            return Stable::new(Configuration::default());
        }
        let mut disk = Stable::new(self.initial_members());
        for entry in self.logs.get(server_slot(id)).into_iter().flatten() {
            disk.log.append(entry.clone());
        }

        // All voters start in the highest term of any log, so that no new leader reuses an existing entry's term.
        let terms = self.logs.iter().flatten().map(|entry| entry.term);
        disk.hard_state.current_term = terms.max().unwrap_or_default();
        disk
    }

    fn write_event_limits(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            ", {}",
            quantity(self.timeouts, "election timeout", "election timeouts")
        )?;
        if self.campaigners < self.servers {
            write!(f, " (on servers 1 to {})", self.campaigners)?;
        }
        write!(f, ", {}", quantity(self.heartbeats, "heartbeat", "heartbeats"))?;
        write!(f, ", {}", quantity(self.crashes, "crash", "crashes"))?;
        if self.compactions > 0 {
            write!(
                f,
                ", {} on any server",
                quantity(self.compactions, "compaction", "compactions")
            )?;
        }
        for request in &self.requests {
            write!(f, ", {request}")?;
        }
        Ok(())
    }

    fn write_initial_state(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(start) = self.start {
            write!(f, "; at the start, servers 1 to {} have elected S1", start.servers)?;
        }
        if !self.logs.is_empty() {
            let terms = |log: &Vec<Entry<u64>>| log.iter().map(|entry| entry.term.0).collect::<Vec<_>>();
            let logs: Vec<_> = self.logs.iter().map(terms).collect();
            write!(f, "; the logs start with entries from terms {logs:?}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Bound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Bound { servers, voters, .. } = self;
        write!(f, "{servers} servers")?;
        if voters < servers {
            write!(f, " (initially {voters} of them voters)")?;
        }
        self.write_event_limits(f)?;
        f.write_str(if self.slow_disks {
            "; writes take time and are lost in crashes"
        } else {
            "; writes are durable immediately"
        })?;
        self.write_initial_state(f)
    }
}

/// A number with its noun, as in "no crashes", "one crash" or "2 crashes".
fn quantity(number: u8, one: &str, many: &str) -> String {
    match number {
        0 => format!("no {many}"),
        1 => format!("one {one}"),
        _ => format!("{number} {many}"),
    }
}

impl fmt::Display for LeaderRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LeaderRequest::Write => f.write_str("a write"),
            LeaderRequest::Members(Change::AddVoter(id)) => write!(f, "a change that makes S{id} a voter"),
            LeaderRequest::Members(Change::AddLearner(id)) => write!(f, "a change that makes S{id} a learner"),
            LeaderRequest::Members(Change::Remove(id)) => write!(f, "a change that removes S{id}"),
            LeaderRequest::Members(Change::Replace(next)) => {
                f.write_str("a change that sets the voters to")?;
                next.voters().iter().try_for_each(|id| write!(f, " S{id}"))
            }
            LeaderRequest::Transfer(to) => write!(f, "a leadership transfer to S{to}"),
            LeaderRequest::Read => f.write_str("a read"),
        }
    }
}
