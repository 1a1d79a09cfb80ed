//! Names servers, by number or by role.

use std::fmt;

use raft_core::{NodeId, Role};

use crate::error::ParseError;
use crate::evaluate::configuration;
use crate::failure::FailureKind;
use crate::line::Line;
use raft_sim::{Server, World};

/// One or more servers. Roles are looked up when the instruction is carried out or the condition is evaluated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    /// "S1".
    Server(NodeId),
    /// "the leader": if there are several, the one of the highest term.
    Leader,
    /// "a candidate": the one with the lowest number.
    Candidate,
    /// "the crashed server": if several are down, the one with the lowest number.
    Crashed,
    /// "a follower": the one with the lowest number.
    Follower,
    /// "every follower": all followers that are up.
    Followers,
    /// "everybody".
    Everybody,
    /// "somebody": at least one server. An instruction uses the one with the lowest number that is up.
    Anybody,
    /// "a majority": more than half of the voters. An instruction uses those with the lowest numbers.
    Majority,
    /// "S1, S2".
    List(Vec<NodeId>),
}

impl Who {
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Who, ParseError> {
        if line.accept_any(&["the leader", "leader"]) {
            Ok(Who::Leader)
        } else if line.accept_any(&["a candidate", "the candidate"]) {
            Ok(Who::Candidate)
        } else if line.accept_any(&["the crashed server", "the server that crashed"]) {
            Ok(Who::Crashed)
        } else if line.accept("a follower") {
            Ok(Who::Follower)
        } else if line.accept_any(&["every follower", "all followers", "each follower"]) {
            Ok(Who::Followers)
        } else if line.accept_any(&["everybody", "everyone", "every server", "all servers", "all"]) {
            Ok(Who::Everybody)
        } else if line.accept_any(&["somebody", "anybody", "any server", "a server"]) {
            Ok(Who::Anybody)
        } else if line.accept_any(&["a majority", "the majority", "a majority of the servers"]) {
            Ok(Who::Majority)
        } else {
            let first = line
                .server()
                .map_err(|_| line.expected("a server, \"S1\" to \"S9\" or \"the leader\""))?;
            let mut list = vec![first];
            loop {
                let mut ahead = *line;
                // After the comma an action or a condition can follow, too.
                if !ahead.accept_sign(",") || !ahead.is_at_name('s') {
                    return Ok(Who::of(list));
                }
                *line = ahead;
                list.push(line.server()?);
            }
        }
    }

    /// Like [`Who::parse`], but "and" can also join servers, because it cannot join two conditions or instructions
    /// here.
    pub(crate) fn parse_joined(line: &mut Line<'_>) -> Result<Who, ParseError> {
        let mut list = match Who::parse(line)? {
            Who::Server(id) => vec![id],
            Who::List(ids) => ids,
            role => return Ok(role),
        };
        let another = |line: &mut Line<'_>| {
            line.expect("and")?;
            line.server()
        };
        while let Some(id) = line.optional(another) {
            list.push(id);
        }
        Ok(Who::of(list))
    }

    fn of(ids: Vec<NodeId>) -> Who {
        match ids[..] {
            [id] => Who::Server(id),
            _ => Who::List(ids),
        }
    }

    /// The servers for an instruction.
    ///
    /// # Errors
    ///
    /// There are none, or one of them does not exist.
    pub(crate) fn resolve(&self, world: &World) -> Result<Vec<NodeId>, FailureKind> {
        let ids = self.named(world)?;
        match ids.iter().find(|&&id| world.server(id).is_none()) {
            Some(&id) => Err(FailureKind::NoServer(id)),
            None => Ok(ids),
        }
    }

    /// Like [`Who::resolve`], but a server that is named may be added later.
    ///
    /// # Errors
    ///
    /// There are none.
    pub(crate) fn named(&self, world: &World) -> Result<Vec<NodeId>, FailureKind> {
        let mut ids = self.ids(world);
        if *self == Who::Anybody {
            ids.retain(|&id| world.server(id).is_some_and(|server| server.node().is_some()));
            ids.truncate(1);
        }
        if *self == Who::Majority {
            ids.truncate(ids.len() / 2 + 1);
        }
        if ids.is_empty() {
            return Err(FailureKind::NoMatch);
        }
        Ok(ids)
    }

    /// Whether `holds` is true for all these servers, and there is at least one. For "somebody" one is enough, and for "a
    /// majority" more than half.
    pub(crate) fn holds_for(&self, world: &World, holds: impl Fn(NodeId) -> bool) -> bool {
        let ids = self.ids(world);
        match self {
            Who::Anybody => ids.into_iter().any(holds),
            Who::Majority => 2 * ids.iter().filter(|&&id| holds(id)).count() > ids.len(),
            _ => !ids.is_empty() && ids.into_iter().all(holds),
        }
    }

    /// The numbers of these servers. Some may not exist.
    #[must_use]
    pub fn ids(&self, world: &World) -> Vec<NodeId> {
        let leader = world.leader();
        let follows = |server: &&Server| {
            let is_follower = |role: &Role| matches!(role, Role::Follower(_));
            server.node().is_some_and(|node| is_follower(node.role()))
        };
        let followers = || world.servers().iter().filter(follows).map(Server::id);
        let first = |matches: fn(&&Server) -> bool| world.servers().iter().find(matches).map(Server::id);
        let is_down = |server: &&Server| server.node().is_none();
        let is_candidate = |server: &&Server| {
            let role = server.node().map(raft_core::Node::role);
            matches!(role, Some(Role::Candidate(_) | Role::PreCandidate(_)))
        };
        match self {
            Who::Server(id) => vec![*id],
            Who::Candidate => first(is_candidate).into_iter().collect(),
            Who::Crashed => first(is_down).into_iter().collect(),
            Who::Leader => leader.into_iter().collect(),
            Who::Follower => followers().take(1).collect(),
            Who::Followers => followers().collect(),
            Who::Everybody | Who::Anybody => world.servers().iter().map(Server::id).collect(),
            Who::Majority => configuration(world).voters().to_vec(),
            Who::List(ids) => ids.clone(),
        }
    }
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Who::Server(id) => write!(f, "S{id}"),
            Who::Leader => f.write_str("the leader"),
            Who::Candidate => f.write_str("a candidate"),
            Who::Crashed => f.write_str("the crashed server"),
            Who::Follower => f.write_str("a follower"),
            Who::Followers => f.write_str("every follower"),
            Who::Everybody => f.write_str("everybody"),
            Who::Anybody => f.write_str("somebody"),
            Who::Majority => f.write_str("a majority"),
            Who::List(ids) => {
                let names: Vec<String> = ids.iter().map(|id| format!("S{id}")).collect();
                f.write_str(&names.join(", "))
            }
        }
    }
}
