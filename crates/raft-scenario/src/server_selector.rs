//! How a script refers to servers: by number ("S1"), by role ("the leader") or by zone ("zone east").

use std::fmt;

use playground_text::{grammar, mistakes};
use raft_core::{Configuration, Node, NodeId, Role};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::truth::Unknown;
use raft_sim::{Server, World};

/// One or more servers. Roles are looked up when the instruction is carried out or the condition is evaluated.
/// `evaluate/subjects.rs` says whom a condition asks.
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
    /// At least one of a zone's servers, as in "somebody in zone east" or "zone east leads".
    AnyInZone(String),
    /// "the leaders", "the candidates" or "the crashed servers": all servers with this status.
    AllWith(Status),
    /// At least one server with this status. "The candidates did not crash" denies that any of them did.
    AnyWith(Status),
}

/// What the servers of a plural like "the candidates" have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The server believes that it leads, even if another server has a higher term.
    Leader,
    Candidate,
    Crashed,
}

impl ServerSelector {
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        line.refuse_displayed_name()?;
        let start = *line;
        // Keywords also match their plurals, which here mean more servers.
        let one_or_all = |end: &Line<'_>, one, status| {
            let mut words = end.written_since(&start).split_whitespace();
            let is_plural = words.any(|word| word.ends_with(['s', 'S']));
            if is_plural {
                ServerSelector::AllWith(status)
            } else {
                one
            }
        };
        if line.accept_any(&["the leader", "leader"]) {
            Ok(one_or_all(line, ServerSelector::Leader, Status::Leader))
        } else if line.accept_any(&["a candidate", "the candidate"]) {
            Ok(one_or_all(line, ServerSelector::Candidate, Status::Candidate))
        } else if line.accept_any(&["the crashed server", "the server that crashed"]) {
            Ok(one_or_all(line, ServerSelector::Crashed, Status::Crashed))
        } else if line.accept("a follower") {
            Ok(ServerSelector::Follower)
        } else if line.accept_any(&["every follower", "all followers", "each follower"]) {
            Ok(ServerSelector::Followers)
        } else if line.accept_any(&["everybody", "everyone", "every server", "all servers", "all"]) {
            Ok(ServerSelector::Everybody)
        } else if line.accept_any(&["somebody", "someone", "anybody", "anyone", "any server", "a server"]) {
            ServerSelector::parse_after_somebody(line)
        } else if line.accept_any(&["a majority", "the majority"]) {
            line.accept_synonyms(&["of the servers"]);
            Ok(ServerSelector::Majority)
        } else if line.accept("zone") {
            Ok(ServerSelector::Zone(line.word(grammar::zone_name())?.to_string()))
        } else {
            ServerSelector::parse_list(line)
        }
    }

    /// Parses the optional "in zone east" after "somebody" or "nobody".
    pub(crate) fn parse_after_somebody(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
        if line.accept_synonyms(&["in zone"]) {
            Ok(ServerSelector::AnyInZone(line.word(grammar::zone_name())?.to_string()))
        } else {
            Ok(ServerSelector::Anybody)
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
            return Err(start.error(ParseErrorKind::Invalid(mistakes::only_one_server())));
        }
        let ServerSelector::AllWith(status) = who else {
            return Ok(who);
        };
        // This is not an error, because stored scripts can have such a plural.
        line.report_flaw(mistakes::plural_for_one());
        Ok(match status {
            Status::Leader => ServerSelector::Leader,
            Status::Candidate => ServerSelector::Candidate,
            Status::Crashed => ServerSelector::Crashed,
        })
    }

    /// Whether this means several servers without naming them.
    pub(crate) fn is_group(&self) -> bool {
        matches!(self, Self::Everybody | Self::Followers | Self::Majority)
    }

    /// Whether any one of the servers will do.
    pub(crate) fn is_any(&self) -> bool {
        matches!(self, Self::Anybody | Self::AnyInZone(_) | Self::AnyWith(_))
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
            ServerSelector::AllWith(status) | ServerSelector::AnyWith(status) => match status {
                Status::Leader => ids_where(is_leader).collect(),
                Status::Candidate => ids_where(is_candidate).collect(),
                Status::Crashed => ids_where(is_down).collect(),
            },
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
            ServerSelector::Zone(name) => write!(f, "zone {name}"),
            ServerSelector::AnyInZone(name) => write!(f, "somebody in zone {name}"),
            ServerSelector::AllWith(status) | ServerSelector::AnyWith(status) => f.write_str(match status {
                Status::Leader => "the leaders",
                Status::Candidate => "the candidates",
                Status::Crashed => "the crashed servers",
            }),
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

fn is_leader(server: &Server) -> bool {
    server.node().is_some_and(|node| node.leader_state().is_some())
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
