//! Collects what a failed condition looked at, so that its author can see how it was read.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::NodeId;
use raft_sim::{Call, Client, ClientId, EventId, Property, World};

use super::Context;
use super::events::{Reading, Readings};
use crate::condition::{ClientState, Condition, EventFilter, ServerEvent, ServerState};
use crate::server_selector::ServerSelector;
use crate::tally::{Events, SAMPLES_MAX, Sample};

/// What the conditions of a failed line looked at. It is empty for a failure that is not about a condition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// The servers that were asked.
    pub asked: BTreeSet<NodeId>,
    /// Each role in the conditions, as a script writes it, and the servers that it refers to. For `None`, those are the
    /// servers that had the role when an event happened.
    pub roles: BTreeMap<String, Option<Vec<NodeId>>>,
    /// One for each condition about events, without duplicates.
    pub events: Vec<CountedEvents>,
    /// The last event of the election that `leader:` asks for.
    pub opening_end: Option<EventId>,
    pub waiting: Vec<WaitingClient>,
    /// The first few votes that are still denied to the servers that should have won them.
    pub denials: Vec<Sample>,
    /// Whether a violation of linearizability was expected in a history with local reads, which that property exempts.
    pub has_exempt_reads: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CountedEvents {
    pub total: u64,
    /// The first few of them.
    pub first: Vec<Sample>,
    /// The first few events of the same kind that did not count, because they involve other servers.
    pub others: Vec<Sample>,
}

/// A client whose request has not been answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingClient {
    pub id: ClientId,
    /// Where the client last sent its request.
    pub asked: NodeId,
    pub is_server_down: bool,
    /// The leader, if that is another server and the client has asked no one else yet.
    pub leader: Option<NodeId>,
}

impl Evidence {
    pub(crate) fn of(conditions: &[Condition], opening_end: Option<EventId>, context: Context<'_>) -> Evidence {
        if conditions.is_empty() {
            return Evidence::default();
        }
        let mut collector = Collector {
            context,
            evidence: Evidence {
                opening_end,
                ..Evidence::default()
            },
            clients: BTreeSet::new(),
        };
        // The true parts of a line explain nothing, unless it failed because all of them came true too early.
        let is_true = |condition: &Condition| condition.holds(context);
        let are_all_true = conditions.iter().all(is_true);
        for condition in conditions
            .iter()
            .filter(|condition| are_all_true || !is_true(condition))
        {
            collector.add(condition);
            if !are_all_true {
                collector.add_obstacles(condition);
            }
        }
        Evidence {
            waiting: waiting_clients(&collector.clients, context.world),
            ..collector.evidence
        }
    }
}

struct Collector<'a> {
    context: Context<'a>,
    evidence: Evidence,
    /// The clients that the conditions name.
    clients: BTreeSet<ClientId>,
}

impl Collector<'_> {
    fn add(&mut self, condition: &Condition) {
        let Context { world, tally, since } = self.context;
        match condition {
            Condition::Not(condition) | Condition::NegatedVerb(condition) => self.add(condition),
            Condition::Either(groups) => groups.iter().flatten().for_each(|part| self.add(part)),
            Condition::Server(who, state) => {
                self.add_asked(who, state.counterparts());
                let leader = (*state == ServerState::IsTheLeader).then_some(&ServerSelector::Leader);
                self.add_current_roles([Some(who), state.peers(), leader]);
            }
            Condition::Member(who, _) => {
                self.evidence.asked.extend(who.ids(world));
                self.add_current_roles([Some(who)]);
            }
            Condition::InFlight(filter) => self.add_current_roles(filter.servers()),
            Condition::Happened(who, event) | Condition::HappenedTimes(who, event, _) => {
                let on = Readings::of_subject(who, event, world).chosen;
                if let Reading::Servers(_) = on {
                    self.add_asked(who, event.peers());
                }
                self.add_role(who, &on);
                let peer = self.read_role(event.peers());
                self.add_events(tally.server_events(event, since), &on, &peer);
            }
            Condition::Ever(event) => {
                let anybody = Reading::Unrestricted;
                self.add_events(tally.server_events(event, since), &anybody, &anybody);
            }
            Condition::Client(client, state) | Condition::ClientTimes(client, state, _) => {
                self.clients.insert(*client);
                match state {
                    ClientState::Waits => {}
                    ClientState::Believes(leader) => self.add_current_roles([leader.as_ref()]),
                    _ => {
                        let [by, to] = condition.other_servers().map(|who| self.read_role(who));
                        self.add_events(tally.client_events(*client, state, since), &by, &to);
                    }
                }
            }
            _ => {}
        }
    }

    /// Notes what may have kept a condition from coming true, although the condition does not ask about it.
    fn add_obstacles(&mut self, condition: &Condition) {
        use ServerState::{Follows, HasVotes, IsTheLeader, Leads, VotedFor};
        match condition {
            Condition::Either(groups) => groups.iter().flatten().for_each(|part| self.add_obstacles(part)),
            Condition::Server(candidate, Leads(_) | IsTheLeader | HasVotes(_))
            | Condition::Server(_, Follows(Some(candidate)) | VotedFor(Some(candidate)))
            | Condition::Happened(candidate, EventFilter::Event(ServerEvent::Elected(_), _))
            | Condition::Happened(_, EventFilter::Event(ServerEvent::Granted, Some(candidate))) => {
                self.add_denials(candidate);
            }
            Condition::Violated(properties) if properties.contains(&Property::Linearizability) => {
                self.evidence.has_exempt_reads = self.context.tally.latest().has_local_reads();
            }
            _ => {}
        }
    }

    fn add_denials(&mut self, candidates: &ServerSelector) {
        let Context { world, tally, .. } = self.context;
        let ids = match candidates {
            ServerSelector::Leader if world.leader().is_none() => ServerSelector::Anybody.ids(world),
            _ => candidates.ids(world),
        };
        let events = ids.into_iter().flat_map(|id| tally.latest().denials_of(id)).cloned();
        let samples: Vec<Sample> = events
            .map(|event| Sample {
                event,
                message_kind: None,
            })
            .collect();
        keep_earliest(&mut self.evidence.denials, &samples);
    }

    /// A subject that names no server leaves out a single peer, as in "nobody can reach S1".
    fn add_asked(&mut self, who: &ServerSelector, peers: Option<&ServerSelector>) {
        let world = self.context.world;
        let means_others = who.is_any() || (who.is_group() && *who != ServerSelector::Majority);
        let is_left_out = |id| means_others && peers.is_some_and(|peers| peers.ids(world) == [id]);
        self.evidence
            .asked
            .extend(who.ids(world).into_iter().filter(|&id| !is_left_out(id)));
    }

    fn add_current_roles<const N: usize>(&mut self, selectors: [Option<&ServerSelector>; N]) {
        for who in selectors.into_iter().flatten() {
            self.add_role(who, &Reading::Servers(who.ids(self.context.world)));
        }
    }

    /// Notes and returns what the servers after an event's verb refer to.
    fn read_role(&mut self, who: Option<&ServerSelector>) -> Reading {
        let reading = Readings::of(who, self.context.world).chosen;
        if let Some(who) = who {
            self.add_role(who, &reading);
        }
        reading
    }

    fn add_role(&mut self, who: &ServerSelector, reading: &Reading) {
        if who.role().is_some() {
            let servers = match reading {
                Reading::Servers(ids) => Some(ids.clone()),
                _ => None,
            };
            self.evidence.roles.insert(who.to_string(), servers);
        }
    }

    fn add_events(&mut self, events: Events<'_>, on: &Reading, peer: &Reading) {
        let mut counted = CountedEvents::default();
        for (servers, count, samples) in events.samples() {
            if !on.includes(servers.on) || !peer.includes(servers.peer) {
                keep_earliest(&mut counted.others, samples);
            } else {
                counted.total += count;
                keep_earliest(&mut counted.first, samples);
            }
        }
        if !self.evidence.events.contains(&counted) {
            self.evidence.events.push(counted);
        }
    }
}

fn keep_earliest(kept: &mut Vec<Sample>, more: &[Sample]) {
    kept.extend_from_slice(more);
    kept.sort_by_key(|sample| sample.event.id);
    kept.dedup();
    kept.truncate(SAMPLES_MAX);
}

/// The first few clients that wait, beginning with the `named` ones. A workload's clients count only if they are named.
fn waiting_clients(named: &BTreeSet<ClientId>, world: &World) -> Vec<WaitingClient> {
    let workload_clients = world.config().workload.as_ref().map_or(0, |workload| workload.clients);
    let others = world.clients().iter().map(Client::id);
    let others = others.filter(|id| id.0 > workload_clients && !named.contains(id));
    let waiting = named.iter().copied().chain(others).filter_map(|id| {
        let &Call { asked, tries, .. } = world.client(id)?.call()?;
        Some(WaitingClient {
            id,
            asked,
            is_server_down: world.server(asked).is_some_and(|server| server.node().is_none()),
            leader: world.leader().filter(|&leader| leader != asked && tries == 1),
        })
    });
    waiting.take(SAMPLES_MAX).collect()
}
