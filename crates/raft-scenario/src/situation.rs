//! Describes the part of a cluster's state that a false condition asks about.
//!
//! Each condition is reduced to an [`Aspect`]: "S1 has x=1" asks about the value of x. Each distinct aspect is then
//! described once. An aspect of a server is described for all servers, so that the author can compare them.

mod servers;

use playground_text::{Text, situations};
use raft_core::Role;
use raft_core::session::ClientId;

use crate::condition::{Condition, EventFilter, ServerEvent};
use crate::evaluate::Context;
use crate::lists::join;
use crate::server_selector::current_configuration;
use crate::tally::ClientAnswer;
use servers::{ServerAspect, describe_members, server_list};

use raft_sim::{Client, Config, Server, World};

/// How many aspects are described at most. "a client" alone expands to one per client, so leave room for a few more.
const ASPECTS_MAX: usize = Config::CLIENTS_MAX as usize + 8;

/// What a condition asks about.
#[derive(Clone, PartialEq, Eq)]
enum Aspect {
    /// Roles and terms. Also the fallback for conditions without a more specific aspect.
    Roles,
    Members,
    Client(ClientId),
    Servers(ServerAspect),
}

/// Describes what these conditions ask about, or else the roles.
pub(crate) fn describe_situation(context: Context<'_>, conditions: &[Condition]) -> Text {
    let mut asked = Vec::new();
    conditions
        .iter()
        .for_each(|condition| Aspect::collect(condition, &mut asked));
    // "a client" expands to every possible client. Describe only those that exist.
    let clients = asked
        .iter()
        .filter(|aspect| matches!(aspect, Aspect::Client(_)))
        .count();
    if clients as u64 == Config::CLIENTS_MAX {
        asked.retain(|aspect| !matches!(aspect, Aspect::Client(id) if context.world.client(*id).is_none()));
    }
    let descriptions: Vec<Text> = asked.iter().map(|aspect| aspect.describe(context)).collect();
    join(&descriptions, situations::semicolon).unwrap_or_else(|| describe_roles(context.world))
}

/// Describes each server's role and term.
pub(crate) fn describe_roles(world: &World) -> Text {
    let roles: Vec<Text> = world.servers().iter().map(describe_role).collect();
    join(&roles, situations::comma).expect("a cluster has a server")
}

/// Lists the servers that exist.
pub(crate) fn describe_servers(world: &World) -> Text {
    situations::servers(server_list(world.servers().iter().map(Server::id)))
}

impl Aspect {
    /// Adds what a condition asks about, without duplicates.
    fn collect(condition: &Condition, aspects: &mut Vec<Aspect>) {
        let asked = match condition {
            Condition::Not(condition) | Condition::NegatedVerb(condition) => {
                return Aspect::collect(condition, aspects);
            }
            Condition::Either(groups) => {
                let conditions = groups.iter().flatten();
                return conditions.for_each(|condition| Aspect::collect(condition, aspects));
            }
            Condition::Member(..) | Condition::Members(_) => Aspect::Members,
            Condition::Client(client, _) | Condition::ClientTimes(client, ..) => Aspect::Client(*client),
            Condition::Server(_, state) => ServerAspect::of(state).map_or(Aspect::Roles, Aspect::Servers),
            Condition::Ever(_) => Aspect::Servers(ServerAspect::Committed),
            Condition::Happened(_, event) => Aspect::of_event(event),
            Condition::HappenedTimes(_, event, _) => {
                Aspect::Servers(ServerAspect::EventCount(event.clone())).add_to(aspects);
                Aspect::of_event(event)
            }
            _ => Aspect::Roles,
        };
        asked.add_to(aspects);
    }

    /// The state that best explains why an event has or has not happened.
    fn of_event(filter: &EventFilter) -> Aspect {
        let EventFilter::Event(event, _) = filter else {
            return Aspect::Roles;
        };
        match event {
            ServerEvent::Applied(_) => Aspect::Servers(ServerAspect::Committed),
            ServerEvent::AppliedWrite(key, _) => Aspect::Servers(ServerAspect::Value(key.clone())),
            ServerEvent::TookSnapshot => Aspect::Servers(ServerAspect::Snapshots),
            // A leader only sends its snapshot if it has compacted entries that the follower lacks.
            ServerEvent::InstalledSnapshot | ServerEvent::Truncated(_) => Aspect::Servers(ServerAspect::Log),
            _ => Aspect::Roles,
        }
    }

    fn add_to(self, aspects: &mut Vec<Aspect>) {
        if aspects.len() < ASPECTS_MAX && !aspects.contains(&self) {
            aspects.push(self);
        }
    }

    fn describe(&self, context: Context<'_>) -> Text {
        match self {
            Aspect::Roles => describe_roles(context.world),
            Aspect::Members => describe_members(&current_configuration(context.world)),
            Aspect::Client(client) => describe_client(context, *client),
            Aspect::Servers(aspect) => aspect.describe_all(context),
        }
    }
}

fn describe_role(server: &Server) -> Text {
    let id = server.id().0;
    let role = match server.node() {
        None => situations::down(vec![situations::server(id)]),
        Some(node) => {
            let term = node.current_term().0;
            match node.role() {
                Role::Leader(_) => situations::leads(id, term),
                Role::Candidate(_) => situations::is_candidate(id, term),
                Role::PreCandidate(_) => situations::asks_for_pre_votes(id, term),
                Role::Follower(follower) => match follower.leader {
                    Some(leader) => situations::follows(id, leader.0, term),
                    None => situations::knows_no_leader(id, term),
                },
            }
        }
    };
    if server.is_paused() {
        situations::paused(role)
    } else {
        role
    }
}

/// Describes the latest answer to a client, and whether the client is waiting for another one.
fn describe_client(context: Context<'_>, client: ClientId) -> Text {
    let told = match context.tally.latest().answer_to(client) {
        Some(answer) => describe_answer(client, answer),
        None => situations::no_answer(client.0),
    };
    let is_waiting = context.world.client(client).and_then(Client::call).is_some();
    if is_waiting { situations::waiting(told) } else { told }
}

fn describe_answer(client: ClientId, answer: &ClientAnswer) -> Text {
    let reported = match &answer.reported {
        Some((key, Some(value))) => format!("{key}={value}"),
        Some((key, None)) => format!("no {key}"),
        None => return situations::told_not_as_expected(client.0),
    };
    if answer.is_stale {
        situations::told_stale(client.0, &reported)
    } else {
        situations::told(client.0, &reported)
    }
}
