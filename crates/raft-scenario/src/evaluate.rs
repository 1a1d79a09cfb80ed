//! Evaluates conditions against a cluster and its history.

use raft_core::{Configuration, Index, Log, Node, NodeId, Payload, Role, Snapshot, Term};

use crate::condition::{Belief, ClientState, Condition, MemberList, Membership, ServerState};
use crate::server_selector::{ServerSelector, configuration};
use crate::tally::{Epoch, EventTally};
use raft_sim::{Client, Property, PropertyKind, Server, World, kv};

/// What conditions are evaluated against.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) world: &'a World,
    pub(crate) tally: &'a EventTally,
    /// Only events from this epoch on count.
    pub(crate) since: Epoch,
}

impl Condition {
    pub(crate) fn holds(&self, context: Context<'_>) -> bool {
        let Context { world, tally, since } = context;
        tally.add_work(1);
        match self {
            Condition::Not(condition) => !condition.holds(context),
            Condition::Either(groups) => groups
                .iter()
                .any(|conditions| conditions.iter().all(|condition| condition.holds(context))),
            Condition::Server(who, state) => who.holds_for(world, |id| {
                let server = world.server(id);
                server.is_some_and(|server| state.holds(server, context))
            }),
            Condition::Happened(who, event) => who.holds_for(world, |id| tally.times(event, id, since, world) > 0),
            Condition::HappenedTimes(who, event, times) => {
                let count = |id| tally.times(event, id, since, world);
                match who {
                    ServerSelector::Anybody => times.fit(who.ids(world).into_iter().map(count).sum()),
                    who => who.holds_for(world, |id| times.fit(count(id))),
                }
            }
            Condition::Client(client, ClientState::Waits) => world.client(*client).and_then(Client::call).is_some(),
            Condition::Client(client, ClientState::Believes(leader)) => refers_to(
                leader.as_ref(),
                world.client(*client).and_then(Client::known_leader),
                world,
            ),
            Condition::Client(client, state) => tally.times_at_client(*client, state, since, world) > 0,
            Condition::ClientTimes(client, state, times) => {
                times.fit(tally.times_at_client(*client, state, since, world))
            }
            Condition::Member(who, membership) => {
                let configuration = configuration(world);
                who.holds_for(world, |id| membership.applies_to(id, &configuration))
            }
            Condition::Members(members) => members.equal_to(&configuration(world)),
            Condition::InFlight(filter) => {
                let mut in_flight = world.in_flight().inspect(|_| tally.add_work(1));
                in_flight.any(|in_flight| !in_flight.lost && filter.matches(in_flight, world))
            }
            Condition::NobodyLeads => world.leader().is_none(),
            Condition::TwoLead => {
                world
                    .running_nodes()
                    .filter(|node| node.leader_state().is_some())
                    .count()
                    >= 2
            }
            Condition::SplitVote => is_vote_split(world),
            Condition::WriteVanished => tally.has_write_vanished(world),
            Condition::Violated(violated) => violated.iter().all(|&property| is_violated(world, property)),
            Condition::NothingViolated => {
                let properties = world.properties();
                properties.is_some_and(|properties| properties.violations().next().is_none())
            }
            Condition::Seen(property) => match property.kind() {
                PropertyKind::Sometimes => {
                    let properties = world.properties();
                    properties.is_some_and(|properties| properties.seen(*property).is_some())
                }
                PropertyKind::Always | PropertyKind::Eventually => is_violated(world, *property),
            },
        }
    }
}

/// Whether `who` selects the server `meant`. Without a selector, whether `meant` is `None`.
fn refers_to(who: Option<&ServerSelector>, meant: Option<NodeId>, world: &World) -> bool {
    match (who, meant) {
        (None, meant) => meant.is_none(),
        (Some(who), Some(id)) => who.ids(world).contains(&id),
        (Some(_), None) => false,
    }
}

fn is_vote_split(world: &World) -> bool {
    let configuration = configuration(world);
    let vote = |id: &NodeId| {
        let node = world.node_of(*id)?;
        Some((node.current_term(), node.voted_for()?))
    };
    let votes: Option<Vec<(Term, NodeId)>> = configuration.voters().iter().map(vote).collect();
    votes.is_some_and(|votes| {
        let count = |vote| votes.iter().filter(|&other| other == vote).count();
        votes
            .iter()
            .all(|vote| vote.0 == votes[0].0 && count(vote) < configuration.majority())
    })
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

impl Belief {
    fn is_held_by(&self, node: &Node<kv::Command>, world: &World) -> bool {
        match self {
            Belief::Members(members) => members.equal_to(node.configuration()),
            Belief::Member(who, membership) => {
                who.holds_for(world, |id| membership.applies_to(id, node.configuration()))
            }
            Belief::LeadsItself => node.leader() == Some(node.id()),
            Belief::Leader(who) => refers_to(who.as_ref(), node.leader(), world),
            Belief::HasEntry(who, index) => node.leader_state().is_some_and(|leader| {
                who.holds_for(world, |id| match id == node.id() {
                    true => node.log().last_index() >= *index,
                    false => leader.progress.get(id).is_some_and(|peer| peer.match_index >= *index),
                })
            }),
        }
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

impl ServerState {
    fn holds(&self, server: &Server, context: Context<'_>) -> bool {
        let Context { world, tally, .. } = context;
        let Some(node) = server.node() else {
            return self.holds_down(server);
        };
        let in_term = |term: &Option<Term>| term.is_none_or(|term| node.current_term() == term);
        match self {
            ServerState::Leads(term) => matches!(node.role(), Role::Leader(_)) && in_term(term),
            ServerState::IsCandidate(term) => matches!(node.role(), Role::Candidate(_)) && in_term(term),
            ServerState::Follows(of) => match (node.role(), of) {
                (Role::Follower(_), None) => true,
                (Role::Follower(follower), Some(who)) => follower.leader.is_some_and(|id| who.ids(world).contains(&id)),
                _ => false,
            },
            ServerState::Waits => matches!(node.role(), Role::Follower(follower) if follower.waits_to_stand),
            ServerState::IsDown => false,
            ServerState::IsUp => true,
            ServerState::IsPaused => server.is_paused(),
            ServerState::DiskIsStalled => server.disk().is_stalled(),
            ServerState::IsWriting => server.disk().pending() > 0,
            ServerState::ClockRuns(ppm) => server.clock().drift_ppm() == *ppm,
            ServerState::AsksForPreVotes => matches!(node.role(), Role::PreCandidate(_)),
            ServerState::HasVotes(votes) => match node.role() {
                Role::Candidate(candidate) => {
                    let granted = candidate.votes.values().filter(|&&granted| granted).count();
                    granted as u64 == *votes
                }
                _ => false,
            },
            ServerState::HasCommittedInTerm => {
                let is_leader = matches!(node.role(), Role::Leader(_));
                is_leader && node.log().term_at(node.commit_index()) == Some(node.current_term())
            }
            ServerState::HasLease => {
                let lease = node.leader_state().and_then(|leader| leader.lease);
                lease.is_some_and(|lease| !lease.is_due(server.clock().shows_at(world.now())))
            }
            ServerState::HasVoteOnDisk => server.volatile_state() == (None, None),
            ServerState::HasSnapshot(last) => has_snapshot(node.snapshot(), *last),
            ServerState::IsJoint => node.configuration().is_joint(),
            ServerState::Believes(belief) => belief.is_held_by(node, world),
            ServerState::Reaches(who, is_reachable) => {
                who.holds_for(world, |id| world.network().is_cut(server.id(), id) != *is_reachable)
            }
            ServerState::IsIsolated => {
                let is_cut = |from, to| from == to || world.network().is_cut(from, to);
                let mut others = world.servers().iter().map(Server::id);
                others.all(|id| is_cut(server.id(), id) && is_cut(id, server.id()))
            }
            ServerState::InTerm(term) => node.current_term() == *term,
            ServerState::PastTerm(term) => node.current_term() > *term,
            ServerState::Lacks { index, term } => lacks(node.log(), *index, *term),
            ServerState::VotedFor(who) => match (node.voted_for(), who) {
                (None, None) => true,
                (Some(id), Some(who)) => who.ids(world) == [id],
                _ => false,
            },
            ServerState::Entries(entries) => node.log().last_index().0 == *entries,
            ServerState::Entry { index, term, on_disk } => {
                let has = node.log().last_index() >= *index;
                let of_term = term.is_none_or(|term| node.log().term_at(*index) == Some(term));
                has && of_term && (!on_disk || node.durable_index() >= *index)
            }
            // The comparison ends at the first difference, so the length of the log does not matter.
            ServerState::Log(terms) => {
                let log = node.log().iter_from(Index(1)).map(|(_, entry)| entry.term);
                log.eq(terms.iter().copied())
            }
            ServerState::SameLog(who) => {
                let same = |id: &NodeId| {
                    let other = world.node_of(*id);
                    other.is_some_and(|other| tally.have_same_log(node, other))
                };
                let ids = who.ids(world);
                !ids.is_empty() && ids.iter().all(same)
            }
            ServerState::Logged(key, value) => tally.has_logged(node, key, value),
            ServerState::LoggedAnyValue => {
                let mut entries = node.log().iter_from(Index(1));
                entries.any(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
            }
            ServerState::AnyValue => server.state().is_some_and(|state| state.iter().next().is_some()),
            ServerState::Committed(index) => node.commit_index() >= *index,
            ServerState::CommitIndex(index) => node.commit_index() == *index,
            ServerState::Value(key, value) => server.state().and_then(|state| state.get(key)) == value.as_ref(),
            ServerState::AllMatched => node.leader_state().is_some_and(|leader| {
                let last = node.log().last_index();
                let members = node.configuration().members().filter(|&id| id != node.id());
                let mut matched = members.map(|id| leader.progress.get(id).map(|peer| peer.match_index));
                matched.all(|matched| matched == Some(last))
            }),
        }
    }

    /// Evaluates the state for a server that is down, using only its disk and its clock.
    fn holds_down(&self, server: &Server) -> bool {
        let stable = server.disk().stable();
        match self {
            ServerState::IsDown | ServerState::HasVoteOnDisk => true,
            ServerState::DiskIsStalled => server.disk().is_stalled(),
            ServerState::ClockRuns(ppm) => server.clock().drift_ppm() == *ppm,
            ServerState::HasSnapshot(last) => has_snapshot(&stable.snapshot, *last),
            ServerState::IsJoint => server.configuration().is_joint(),
            ServerState::InTerm(term) => stable.hard_state.current_term == *term,
            ServerState::PastTerm(term) => stable.hard_state.current_term > *term,
            ServerState::Lacks { index, term } => lacks(&stable.log, *index, *term),
            ServerState::Entries(entries) => stable.log.last_index().0 == *entries,
            ServerState::Entry { index, term, .. } => {
                let has = stable.log.last_index() >= *index;
                has && term.is_none_or(|term| stable.log.term_at(*index) == Some(term))
            }
            _ => false,
        }
    }
}

fn has_snapshot(snapshot: &Snapshot, last: Option<Index>) -> bool {
    match last {
        Some(last) => snapshot.last.index == last,
        None => snapshot.last.index > Index(0),
    }
}

fn lacks(log: &Log<kv::Command>, index: Index, term: Option<Term>) -> bool {
    let is_other = |term: Term| log.term_at(index) != Some(term);
    log.last_index() < index || term.is_some_and(is_other)
}
