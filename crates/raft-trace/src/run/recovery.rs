//! Watches a cluster after everything is healed: a leader must emerge, and all servers must commit its log.

use super::clients::Clients;
use super::protocol::role_name;
use super::recorder::Shown;
use super::server::name;
use crate::Role;

/// How many election timeouts a cluster has for this. A leader that goes back one entry per heartbeat needs about 30.
pub(super) const TIMEOUTS_MAX: u64 = 100;
/// A request can fail, so clients try again after so many looks.
const RETRY_LOOKS: u64 = 10;

/// It looks at the cluster once per election timeout.
pub(super) struct Recovery {
    healed_us: u64,
    looks: u64,
    /// The leader and its term.
    leader: Option<(usize, Option<u64>)>,
    /// The last index of its log after the write.
    goal: Option<u64>,
}

pub(super) enum Next {
    Wait,
    /// A client reads from this server and writes: a leader commits earlier entries only with one of its own term.
    Ask(usize),
    Done,
    Stuck(Stuck),
}

pub(super) struct Stuck {
    pub(super) has_leader: bool,
    pub(super) headline: String,
    /// The state of each server.
    pub(super) servers: Vec<String>,
}

impl Recovery {
    pub(super) fn new(healed_us: u64) -> Recovery {
        Recovery {
            healed_us,
            looks: 0,
            leader: None,
            goal: None,
        }
    }

    pub(super) fn look(&mut self, servers: &[Shown], clients: &Clients) -> Next {
        self.looks += 1;
        let mut leaders = (0..servers.len()).filter(|&server| servers[server].role == Role::Leader);
        let leader = leaders.next().filter(|_| leaders.next().is_none());
        let known = leader.map(|server| (server, servers[server].term));
        let is_new = std::mem::replace(&mut self.leader, known) != known;
        self.goal = if is_new {
            None
        } else {
            self.goal.or(leader.and_then(|server| servers[server].last_index()))
        };
        // A program that never tells its role shows by its replies that it works.
        let tells_roles = servers
            .iter()
            .any(|server| !matches!(server.role, Role::Unknown | Role::Follower))
            || clients.replies() == 0;
        let problem = match leader {
            None if tells_roles => Some("there is no single leader".to_string()),
            Some(_) if is_new => Some("the leader still changes".to_string()),
            _ => self.lagging(servers).or_else(|| {
                let is_mute = clients.replies() > 0 && !clients.has_written_since(self.healed_us);
                is_mute.then(|| "no write gets a reply".to_string())
            }),
        };
        match (problem, leader) {
            (None, _) => Next::Done,
            (Some(headline), _) if self.looks >= TIMEOUTS_MAX => Next::Stuck(Stuck {
                has_leader: leader.is_some() && !is_new,
                headline,
                servers: servers.iter().enumerate().map(describe).collect(),
            }),
            (_, Some(leader)) if is_new || self.looks.is_multiple_of(RETRY_LOOKS) => Next::Ask(leader),
            (_, None) if self.looks.is_multiple_of(2) => Next::Ask(self.looks as usize / 2 % servers.len()),
            _ => Next::Wait,
        }
    }

    fn lagging(&self, servers: &[Shown]) -> Option<String> {
        let goal = self.goal?;
        let first = |is_behind: &dyn Fn(&Shown) -> bool| servers.iter().position(is_behind).map(name);
        let lacks = first(&|server| server.last_index().is_some_and(|last| last < goal));
        let uncommitted = first(&|server| server.commit.is_some_and(|commit| commit < goal));
        let lacks = lacks.map(|server| format!("{server} still lacks entry {goal}"));
        lacks.or(uncommitted.map(|server| format!("{server} has not committed entry {goal}")))
    }
}

fn describe((place, server): (usize, &Shown)) -> String {
    let numbers = [
        ("term", server.term),
        ("last index", server.last_index()),
        ("commit index", server.commit),
    ];
    let numbers = numbers
        .iter()
        .filter_map(|(what, number)| Some(format!(", {what} {}", (*number)?)));
    format!(
        "{}: {}{}",
        name(place),
        role_name(server.role),
        numbers.collect::<String>()
    )
}
