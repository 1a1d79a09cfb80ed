//! How a script refers to servers: by number ("S1"), by role ("the leader") or by zone ("zone east").

use std::fmt;

use playground_text::{grammar, mistakes};
use raft_core::{Configuration, Node, NodeId, Role};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::truth::{self, Truth, Unknown};
use raft_sim::{Server, World};

/// One or more servers. Roles are looked up when the instruction is carried out or the condition is evaluated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerSelector {
    /// "S1".
    Server(NodeId),
    /// "the leader": if there are several, the one with the highest term.
    Leader,
    /// "a candidate": the one with the lowest number.
    Candidate,
    /// "the crashed server": if several are down, the one with the lowest number.
    Crashed,
    /// "a follower": the one with the lowest number.
    Follower,
    /// "every follower": all followers that are up.
    Followers,
    Everybody,
    /// "somebody": at least one server. An instruction uses the one with the lowest number that is up.
    Anybody,
    /// "a majority": more than half of the voters. An instruction uses those with the lowest numbers.
    Majority,
    /// "S1, S2".
    List(Vec<NodeId>),
    /// "zone east": all of its servers.
    Zone(String),
    /// At least one of a zone's servers, as in "zone east leads".
    AnyInZone(String),
}

impl ServerSelector {
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        line.refuse_displayed_name()?;
        if line.accept_any(&["the leader", "leader"]) {
            Ok(ServerSelector::Leader)
        } else if line.accept_any(&["a candidate", "the candidate"]) {
            Ok(ServerSelector::Candidate)
        } else if line.accept_any(&["the crashed server", "the server that crashed"]) {
            Ok(ServerSelector::Crashed)
        } else if line.accept("a follower") {
            Ok(ServerSelector::Follower)
        } else if line.accept_any(&["every follower", "all followers", "each follower"]) {
            Ok(ServerSelector::Followers)
        } else if line.accept_any(&["everybody", "everyone", "every server", "all servers", "all"]) {
            Ok(ServerSelector::Everybody)
        } else if line.accept_any(&["somebody", "someone", "anybody", "anyone", "any server", "a server"]) {
            Ok(ServerSelector::Anybody)
        } else if line.accept_any(&["a majority", "the majority"]) {
            line.accept_synonyms(&["of the servers"]);
            Ok(ServerSelector::Majority)
        } else if line.accept("zone") {
            Ok(ServerSelector::Zone(line.word(grammar::zone_name())?.to_string()))
        } else {
            ServerSelector::parse_list(line)
        }
    }

    /// Parses "S1" or "S1, S2".
    fn parse_list(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        let first = line.server().map_err(|_| line.expected(grammar::server_or_role()))?;
        let mut list = vec![first];
        loop {
            let mut ahead = *line;
            // A comma can also be followed by an action or a condition.
            if !ahead.accept_sign(",") || !ahead.is_at_server() {
                return Ok(ServerSelector::of(list));
            }
            *line = ahead;
            list.push(line.server()?);
        }
    }

    /// Like [`ServerSelector::parse`], but "and" can also join servers. Use this where "and" cannot begin another
    /// condition or instruction.
    pub(crate) fn parse_joined(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        let mut list = match ServerSelector::parse(line)? {
            ServerSelector::Server(id) => vec![id],
            ServerSelector::List(ids) => ids,
            role => return Ok(role),
        };
        let another = |line: &mut Line<'_>| {
            line.expect("and")?;
            line.server()
        };
        while let Some(id) = line.optional(another) {
            list.push(id);
        }
        Ok(ServerSelector::of(list))
    }

    /// Like [`ServerSelector::parse`], where only one server makes sense.
    pub(crate) fn parse_single(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        let start = *line;
        let who = ServerSelector::parse(line)?;
        if who.is_group() || matches!(who, ServerSelector::List(_)) {
            return Err(start.error(ParseErrorKind::Unmeant(mistakes::only_one_server())));
        }
        Ok(who)
    }

    /// Whether this means several servers without naming them.
    pub(crate) fn is_group(&self) -> bool {
        matches!(self, Self::Everybody | Self::Followers | Self::Majority)
    }

    /// The servers that are named by number, rather than by role or zone.
    pub(crate) fn numbers(&self) -> &[NodeId] {
        match self {
            ServerSelector::Server(id) => std::slice::from_ref(id),
            ServerSelector::List(ids) => ids,
            _ => &[],
        }
    }

    fn of(ids: Vec<NodeId>) -> ServerSelector {
        match ids[..] {
            [id] => ServerSelector::Server(id),
            _ => ServerSelector::List(ids),
        }
    }

    /// Whether `holds` is true for all these servers, and there is at least one. For "somebody" one is enough, and for
    /// "a majority" more than half.
    pub(crate) fn holds_for(&self, world: &World, holds: impl Fn(NodeId) -> Truth) -> Truth {
        let truths = self.ids(world).into_iter().map(holds);
        match (self, truths.len()) {
            (ServerSelector::Leader, 0) => Err(Unknown::NoLeader),
            (ServerSelector::Zone(_) | ServerSelector::AnyInZone(_), 0) => Err(Unknown::NoZone),
            (_, 0) => Ok(false),
            (ServerSelector::Anybody | ServerSelector::AnyInZone(_), _) => truth::any(truths),
            (ServerSelector::Majority, voters) => truth::at_least(voters / 2 + 1, truths),
            _ => truth::all(truths),
        }
    }

    /// Like [`ServerSelector::holds_for`], for how `subject` relates to these servers. The subject counts toward a
    /// majority, but "somebody" means somebody else.
    pub(crate) fn holds_for_peers(&self, subject: NodeId, world: &World, holds: impl Fn(NodeId) -> Truth) -> Truth {
        self.holds_for(world, |id| {
            if id == subject {
                Ok(*self != ServerSelector::Anybody)
            } else {
                holds(id)
            }
        })
    }

    /// Fails if the selector names an unknown zone. Unlike a missing leader or server, a zone can never appear later.
    pub(crate) fn check_zone(&self, world: &World) -> Result<(), Unknown> {
        match self {
            Self::Zone(name) | Self::AnyInZone(name) if world.config().zones.named(name).is_none() => {
                Err(Unknown::NoZone)
            }
            _ => Ok(()),
        }
    }

    /// The numbers of these servers. Some may not exist. For "somebody" and "a majority", returns all that could count.
    pub fn ids(&self, world: &World) -> Vec<NodeId> {
        let leader = world.leader();
        let ids_where = |matches: fn(&Server) -> bool| {
            let servers = world.servers().iter();
            servers.filter(move |server| matches(server)).map(Server::id)
        };
        match self {
            ServerSelector::Server(id) => vec![*id],
            ServerSelector::Candidate => ids_where(is_candidate).take(1).collect(),
            ServerSelector::Crashed => ids_where(is_down).take(1).collect(),
            ServerSelector::Leader => leader.into_iter().collect(),
            ServerSelector::Follower => ids_where(is_follower).take(1).collect(),
            ServerSelector::Followers => ids_where(is_follower).collect(),
            ServerSelector::Everybody | ServerSelector::Anybody => world.servers().iter().map(Server::id).collect(),
            ServerSelector::Majority => current_configuration(world).voters().to_vec(),
            ServerSelector::List(ids) => ids.clone(),
            ServerSelector::Zone(name) | ServerSelector::AnyInZone(name) => {
                let zones = &world.config().zones;
                zones
                    .named(name)
                    .map_or_else(Vec::new, |zone| world.servers_in_zone(zone).collect())
            }
        }
    }
}

impl fmt::Display for ServerSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServerSelector::Server(id) => write!(f, "S{id}"),
            ServerSelector::Leader => f.write_str("the leader"),
            ServerSelector::Candidate => f.write_str("a candidate"),
            ServerSelector::Crashed => f.write_str("the crashed server"),
            ServerSelector::Follower => f.write_str("a follower"),
            ServerSelector::Followers => f.write_str("every follower"),
            ServerSelector::Everybody => f.write_str("everybody"),
            ServerSelector::Anybody => f.write_str("somebody"),
            ServerSelector::Majority => f.write_str("a majority"),
            ServerSelector::Zone(name) | ServerSelector::AnyInZone(name) => write!(f, "zone {name}"),
            ServerSelector::List(ids) => {
                let names: Vec<String> = ids.iter().map(|id| format!("S{id}")).collect();
                f.write_str(&names.join(", "))
            }
        }
    }
}

/// The current configuration: the leader's or, without a leader, the one in the most up-to-date log.
pub(crate) fn current_configuration(world: &World) -> Configuration {
    let leader = world.leader().and_then(|id| world.server(id));
    let last_term_and_index = |server: &&Server| {
        let log = server.log();
        (log.term_at(log.last_index()), log.last_index())
    };
    let server = leader.or_else(|| world.servers().iter().max_by_key(last_term_and_index));
    server.map(Server::configuration).unwrap_or_default()
}

fn is_follower(server: &Server) -> bool {
    matches!(server.node().map(Node::role), Some(Role::Follower(_)))
}

fn is_candidate(server: &Server) -> bool {
    let role = server.node().map(Node::role);
    matches!(role, Some(Role::Candidate(_) | Role::PreCandidate(_)))
}

fn is_down(server: &Server) -> bool {
    server.node().is_none()
}
