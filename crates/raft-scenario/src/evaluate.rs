//! Evaluates conditions against a cluster and its history.
//!
//! A condition about state reads the [`World`], and a condition about events reads the [`EventTally`]. The result is a
//! [`Truth`]: true, false or unknown. Unknown is its `Err`, so `?` passes it on, and "not" leaves it unknown.

mod events;
mod evidence;
mod peers;
mod server;
mod subjects;

use raft_core::{Configuration, Index, NodeId, Position, Term};

use crate::condition::{Belief, ClientState, Condition, EventFilter, MemberList, Membership, ServerEvent, ServerState};
use crate::message_filter::MessageFilter;
use crate::server_selector::{ServerSelector, current_configuration};
use crate::tally::{Epoch, EventTally};
use crate::times::Times;
use crate::truth::{self, Truth, Unknown};
use peers::Polarity;
use raft_sim::{Client, ClientId, Property, PropertyKind, World};
use server::{is_cut_off, term_of};
use subjects::{Counterpart, Subject};

pub use evidence::{CountedEvents, Evidence, WaitingClient};
pub(crate) use server::{count_votes, has_logged, vote_of};

/// What conditions are evaluated against.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) world: &'a World,
    pub(crate) tally: &'a EventTally,
    /// Events before this epoch (a numbered stretch of the history) are ignored.
    pub(crate) since: Epoch,
}

impl Condition {
    /// Whether the condition is known to be true.
    pub(crate) fn holds(&self, context: Context<'_>) -> bool {
        self.evaluate(Polarity::Positive, context) == Ok(true)
    }

    pub(crate) fn truth_of_all(conditions: &[Condition], context: Context<'_>) -> Truth {
        truth::all(
            conditions
                .iter()
                .map(|condition| condition.evaluate(Polarity::Positive, context)),
        )
    }

    /// The servers that make these conditions true together, like those of "everybody" but not those of "somebody".
    pub(crate) fn joint_subjects(conditions: &[Condition], world: &World) -> Vec<NodeId> {
        let subjects = conditions.iter().filter_map(|condition| match condition {
            Condition::Server(_, ServerState::AllMatched) => Some(&ServerSelector::Followers),
            Condition::Server(who, _) | Condition::Happened(who, _) | Condition::HappenedTimes(who, ..) => Some(who),
            _ => None,
        });
        let mut ids: Vec<NodeId> = subjects
            .filter(|who| !who.is_any())
            .flat_map(|who| who.ids(world))
            .collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }

    /// The servers without which the condition checks nothing. Only servers that are named directly ("S2") count, not
    /// roles ("the leader"). Membership is another matter: a server that was never added is indeed no member.
    pub(crate) fn watched_servers(&self) -> Vec<NodeId> {
        let named = match self {
            Condition::Not(condition) | Condition::NegatedVerb(condition) => return condition.watched_servers(),
            Condition::Either(groups) => return groups.iter().flatten().flat_map(Condition::watched_servers).collect(),
            Condition::Happened(who, _) | Condition::HappenedTimes(who, ..) => [Some(who), None],
            Condition::Server(who, state) => match state.positive() {
                ServerState::Believes(Belief::Member(..)) => [Some(who), None],
                state => [Some(who), state.peers()],
            },
            Condition::Client(_, ClientState::Believes(leader)) => [leader.as_ref(), None],
            _ => [None, None],
        };
        let selectors = self.other_servers().into_iter().chain(named).flatten();
        selectors.flat_map(ServerSelector::numbers).copied().collect()
    }

    /// The client that the condition names. "a client" and "no client" are alternatives of all clients, and name none.
    pub(crate) fn watched_client(&self) -> Option<ClientId> {
        match self {
            Condition::Not(condition) => condition.watched_client(),
            Condition::Client(client, _) | Condition::ClientTimes(client, ..) => Some(*client),
            _ => None,
        }
    }

    /// The servers that an event, a message or a link must involve, apart from the condition's subject.
    fn other_servers(&self) -> [Option<&ServerSelector>; 2] {
        match self {
            Condition::Happened(_, event) | Condition::HappenedTimes(_, event, _) => [event.peers(), None],
            Condition::Client(_, ClientState::TurnedAway { by, to })
            | Condition::ClientTimes(_, ClientState::TurnedAway { by, to }, _) => [by.as_ref(), to.as_ref()],
            Condition::InFlight(filter) => filter.servers(),
            Condition::Server(_, ServerState::Reaches(peers, _)) => [Some(peers), None],
            _ => [None, None],
        }
    }

    /// Fails if any part names an unknown zone, so that a true alternative cannot hide the mistake.
    fn check_zones(&self, world: &World) -> Result<(), Unknown> {
        let named = match self {
            Condition::Not(condition) | Condition::NegatedVerb(condition) => return condition.check_zones(world),
            Condition::Either(groups) => return groups.iter().flatten().try_for_each(|part| part.check_zones(world)),
            Condition::Server(who, state) => [Some(who), state.peers()],
            Condition::Happened(who, _) | Condition::HappenedTimes(who, ..) | Condition::Member(who, _) => {
                [Some(who), None]
            }
            Condition::Client(_, ClientState::Believes(leader)) => [leader.as_ref(), None],
            _ => [None, None],
        };
        let mut selectors = named.into_iter().chain(self.other_servers()).flatten();
        selectors.try_for_each(|who| who.check_zone(world))
    }

    fn evaluate(&self, polarity: Polarity, context: Context<'_>) -> Truth {
        let Context { world, tally, .. } = context;
        tally.add_work(1);
        self.check_zones(world)?;
        Ok(match self {
            Condition::Not(condition) => !condition.evaluate(Polarity::Negated, context)?,
            Condition::Either(groups) => {
                let evaluate = |condition: &Condition| condition.evaluate(polarity, context);
                truth::any(groups.iter().map(|group| truth::all(group.iter().map(evaluate))))?
            }

            // Servers.
            Condition::NegatedVerb(condition) => {
                condition.ask_servers(Polarity::Negated, Polarity::Negated, context)?
            }
            Condition::Server(..) | Condition::Member(..) | Condition::Happened(..) | Condition::HappenedTimes(..) => {
                self.ask_servers(Polarity::Positive, polarity, context)?
            }
            Condition::Ever(event) => event.has_ever_happened(context) || event.is_committed_at_start(context),

            // Clients.
            Condition::Client(client, ClientState::Waits) => world.client(*client).and_then(Client::call).is_some(),
            Condition::Client(client, ClientState::Believes(leader)) => polarity.refers_to(
                leader.as_ref(),
                world.client(*client).and_then(Client::known_leader),
                world,
            )?,
            Condition::Client(client, state) => state.has_happened(*client, Times::AtLeast(1), polarity, context)?,
            Condition::ClientTimes(client, state, times) => state.has_happened(*client, *times, polarity, context)?,

            // The cluster as a whole.
            Condition::Members(members) => members.equal_to(&current_configuration(world)),
            Condition::InFlight(filter) => is_in_flight(filter, polarity, context)?,
            Condition::NobodyLeads => world.leader().is_none(),
            Condition::TwoLead => count_leaders(world) >= 2,
            Condition::SplitVote => is_vote_split(world),
            Condition::WriteVanished => tally.has_write_vanished(world),
            Condition::Violated(violated) => violated.iter().all(|&property| is_violated(world, property)),
            Condition::NothingViolated => {
                let properties = world.properties();
                properties.is_some_and(|properties| properties.violations().next().is_none())
            }
            Condition::Seen(property) => is_seen(world, *property),
        })
    }

    /// Evaluates a condition whose subject is servers. `verb` says whether each server's answer is negated.
    fn ask_servers(&self, verb: Polarity, polarity: Polarity, context: Context<'_>) -> Truth {
        let subject = |who| Subject { who, verb };
        match self {
            Condition::Server(who, state) => servers_are_in_state(subject(who), state, polarity, context),
            Condition::Happened(who, event) => event.has_happened(subject(who), Times::AtLeast(1), polarity, context),
            Condition::HappenedTimes(who, event, times) => event.has_happened(subject(who), *times, polarity, context),
            Condition::Member(who, membership) => {
                let configuration = current_configuration(context.world);
                subject(who).holds(None, context.world, |id| Ok(membership.applies_to(id, &configuration)))
            }
            _ => unreachable!("only a condition about servers has a verb to ask them"),
        }
    }
}

impl EventFilter {
    fn peers(&self) -> Option<&ServerSelector> {
        match self {
            EventFilter::Event(_, peers) => peers.as_ref(),
            EventFilter::Message(fate, filter) => filter.peers(*fate),
        }
    }

    /// Whether the event has happened on any server, even before `context.since`.
    fn has_ever_happened(&self, context: Context<'_>) -> bool {
        context.tally.server_events(self, Epoch::FIRST).count(|_| true) > 0
    }

    /// For "x=1 is committed" or "entry 2 is committed": whether that entry is already committed in the logs that the
    /// header gives. No event shows this, because servers start with a commit index of 0.
    fn is_committed_at_start(&self, context: Context<'_>) -> bool {
        let config = context.world.config();
        let is_committed = |(index, term)| {
            // The check scans all initial logs, which counts toward the script's limit on work.
            context
                .tally
                .add_work(config.initial_disks.iter().map(|disk| disk.log.len() as u64).sum());
            config.is_committed_at_start(Position { term, index })
        };
        match self {
            EventFilter::Event(ServerEvent::Applied(wanted), _) => {
                let entries = config
                    .initial_disks
                    .iter()
                    .flat_map(|disk| (1..).map(Index).zip(disk.log.iter().copied()));
                entries.filter(|(index, _)| index == wanted).any(is_committed)
            }
            EventFilter::Event(ServerEvent::CommittedWrite(key, value), _) => {
                context.tally.positions_of(key, value).any(is_committed)
            }
            _ => false,
        }
    }
}

fn is_in_flight(filter: &MessageFilter, polarity: Polarity, context: Context<'_>) -> Truth {
    let Context { world, tally, .. } = context;
    let [senders, receivers] = filter.servers();
    let names_several = filter
        .servers()
        .into_iter()
        .flatten()
        .any(|end| polarity.checks_each(end));
    let is_between = |from: Option<&ServerSelector>, to: Option<&ServerSelector>| {
        // "from S1 to everybody" needs no message from S1 to itself.
        if names_several && from.zip(to).is_some_and(|(from, to)| from.ids(world) == to.ids(world)) {
            return match [senders, receivers] {
                [Some(ServerSelector::Majority), _] => filter.kind().is_consent(),
                [_, Some(ServerSelector::Majority)] => filter.kind().is_proposal(),
                _ => true,
            };
        }
        let mut filter = filter.clone();
        if let Some(from) = from {
            filter = filter.sent_by(from.clone());
        }
        if let Some(to) = to {
            filter = filter.received_by(to.clone());
        }
        let mut in_flight = world.in_flight().inspect(|_| tally.add_work(1));
        in_flight.any(|in_flight| !in_flight.lost && filter.matches(in_flight, world))
    };
    polarity.involves(senders, world, |from| {
        polarity.involves(receivers, world, |to| Ok(is_between(from, to)))
    })
}

fn servers_are_in_state(subject: Subject<'_>, state: &ServerState, polarity: Polarity, context: Context<'_>) -> Truth {
    let who = subject.who;
    let world = context.world;
    // Without a leader, "the leader leads" is false rather than unknown.
    let asks_who_leads = matches!(state, ServerState::Leads(_) | ServerState::IsTheLeader);
    if *who == ServerSelector::Leader && asks_who_leads && world.leader().is_none() {
        return Ok(false);
    }
    // As after "isolate zone east", the servers of an isolated zone may still reach each other.
    if let (ServerSelector::Zone(_), ServerState::IsIsolated) = (who, state) {
        let zone = who.ids(world);
        return who.holds_for(world, |id| Ok(is_cut_off(id, &zone, world)));
    }
    // "nobody believes S1 leads" is about the servers that are up.
    let must_be_up = matches!(who, ServerSelector::Anybody) && state.is_volatile_knowledge();
    // "nobody can reach zone east" is about the servers outside that zone.
    let insiders = match (who, state) {
        (
            ServerSelector::Anybody,
            ServerState::Reaches(peers @ (ServerSelector::List(_) | ServerSelector::Zone(_)), true),
        ) => peers.ids(world),
        _ => Vec::new(),
    };
    let others = state.counterparts();
    let leads = |id, term| ServerState::Leads(term).evaluate(id, polarity, context) == Ok(true);
    let supports_itself = |id| match state {
        ServerState::Follows(_) => leads(id, None),
        ServerState::FollowsInTerm(_, term) => leads(id, Some(*term)),
        _ => false,
    };
    let verdict = subject.holds(Counterpart::among(others, world, supports_itself), world, |id| {
        if insiders.contains(&id) || (must_be_up && world.node_of(id).is_none()) {
            Ok(false)
        } else {
            state.evaluate(id, polarity, context)
        }
    });
    subject.check_other_counterparts(verdict, others, world, |peer| {
        servers_are_in_state(subject, &state.with_counterpart(peer), polarity, context)
    })
}

/// Whether all voters have voted in the same term, and no candidate has a majority.
fn is_vote_split(world: &World) -> bool {
    let configuration = current_configuration(world);
    let vote = |id: &NodeId| {
        let server = world.server(*id)?;
        Some((term_of(server), vote_of(server)?))
    };
    let votes: Option<Vec<(Term, NodeId)>> = configuration.voters().iter().map(vote).collect();
    let Some(votes) = votes else { return false };

    let is_one_term = votes
        .iter()
        .zip(votes.iter().skip(1))
        .all(|((term, _), (next_term, _))| term == next_term);
    let has_majority = |vote| votes.iter().filter(|&other| other == vote).count() >= configuration.majority();
    is_one_term && !votes.iter().any(has_majority)
}

fn count_leaders(world: &World) -> usize {
    world
        .running_nodes()
        .filter(|node| node.leader_state().is_some())
        .count()
}

/// A coverage property is seen when its situation occurs, and any other property when it is violated.
fn is_seen(world: &World, property: Property) -> bool {
    match property.kind() {
        PropertyKind::Sometimes => world
            .properties()
            .is_some_and(|properties| properties.seen(property).is_some()),
        PropertyKind::Always | PropertyKind::Eventually => is_violated(world, property),
    }
}

fn is_violated(world: &World, property: Property) -> bool {
    let properties = world.properties();
    properties.is_some_and(|properties| properties.violation(property).is_some())
}

impl MemberList {
    fn equal_to(&self, configuration: &Configuration) -> bool {
        let learners = self.learners.as_deref();
        configuration.members().eq(self.ids.iter().copied())
            && learners.is_none_or(|learners| learners == configuration.learners())
    }
}

impl Membership {
    fn applies_to(self, id: NodeId, configuration: &Configuration) -> bool {
        match self {
            Membership::Member => configuration.contains(id),
            Membership::Voter => configuration.is_voter(id),
            Membership::Learner => configuration.contains(id) && !configuration.is_voter(id),
            Membership::NonMember => !configuration.contains(id),
        }
    }
}
