//! Evaluates conditions about past events, and decides which servers a role in them refers to.
//!
//! A role has two *readings*. In "the leader crashed", it is the server that led at the time. In "the leader became a
//! candidate", it is the server that leads now. The first reading applies to an event that ends the role, and to
//! "a candidate" once there is none. The second applies to everything else.
//!
//! If that reading finds no event but the other one does, the author could mean either, so the result is unknown.

use raft_core::NodeId;
use raft_sim::{ClientId, World};

use super::{Context, Counterpart, Polarity, Subject};
use crate::condition::{ClientState, EventFilter, ServerEvent};
use crate::message_filter::{MessageFate, MessageKind};
use crate::server_selector::{ServerSelector, Status};
use crate::tally::{Events, Participant, PastRole};
use crate::times::Times;
use crate::truth::{Truth, Unknown};

/// The two sides of a verb. In "S1 sent a vote to S2", S1 is the subject and S2 is the peer.
#[derive(Clone, Copy)]
enum Side {
    Subject,
    Peer,
}

impl EventFilter {
    pub(super) fn has_happened(
        &self,
        subject: Subject<'_>,
        times: Times,
        polarity: Polarity,
        context: Context<'_>,
    ) -> Truth {
        let Context { world, tally, since } = context;
        let Subject { who, verb } = subject;
        let events = tally.server_events(self, since);
        let subjects = Readings::of_subject(who, self, world);
        let peers = Readings::of(self.peers(), world);
        check_readings(events, &subjects, &peers)?;

        let is_past = !matches!(subjects.chosen, Reading::Servers(_));
        if !is_past && who.role() == Some(Role::Down) && who.ids(world).is_empty() {
            return Err(Unknown::UnclearRole);
        }
        let who = if is_past { &ServerSelector::Anybody } else { who };
        let subject = Subject { who, verb };
        let count = |on: Option<NodeId>, peer: &Reading| {
            events.count(|event| {
                is_server(event.on, on) && (!is_past || subjects.chosen.includes(event.on)) && peer.includes(event.peer)
            })
        };
        let fits_peer = |on, peer| Ok(times.fit(count(on, &Reading::Servers(vec![peer]))));
        let fits = |on: Option<NodeId>| {
            let claim = if times.is_upper_bound() {
                Polarity::Negated
            } else {
                Polarity::Positive
            };
            let others = self.peers().into_iter().flat_map(|who| who.others_with_role(world));
            let others = others.filter(|&peer| Some(peer) != on).map(|peer| fits_peer(on, peer));
            claim.for_role(Ok(times.fit(count(on, &peers.chosen))), others)
        };
        match self.peers() {
            // In "got a vote from everybody", the event must involve each server of the group.
            Some(group) if polarity.checks_each(group) => subject.holds(None, world, |on| {
                let counterpart = Counterpart {
                    id: on,
                    supports_itself: self.is_own_support(on, Side::Subject, context),
                };
                group.holds_for_others(counterpart, world, |peer| fits_peer(Some(on), peer))
            }),
            // "somebody crashed twice" adds up the events of all servers.
            _ if *who == ServerSelector::Anybody => verb.apply(fits(None)),
            peers => {
                let supports_itself = |id| self.is_own_support(id, Side::Peer, context);
                let counterpart = Counterpart::among(peers, world, supports_itself);
                let verdict = subject.holds(counterpart, world, |on| fits(Some(on)));
                subject.check_other_counterparts(verdict, peers, world, |id| {
                    let counterpart = Counterpart {
                        id,
                        supports_itself: supports_itself(id),
                    };
                    subject.holds(Some(counterpart), world, |on| fits_peer(Some(on), id))
                })
            }
        }
    }

    /// Whether the server on one side of this event also does the other side's part for itself. A leader or a candidate
    /// has what it proposes and agrees with it, but a follower sends itself no entries.
    fn is_own_support(&self, id: NodeId, side: Side, context: Context<'_>) -> bool {
        let (kind, fate) = match self {
            EventFilter::Event(ServerEvent::Granted, _) => (MessageKind::Vote, MessageFate::Sent),
            EventFilter::Event(ServerEvent::GrantedPreVote, _) => (MessageKind::PreVote, MessageFate::Sent),
            EventFilter::Event(..) => return false,
            EventFilter::Message(fate, filter) => (filter.kind(), *fate),
        };
        let has_right_direction = match (fate, side) {
            (MessageFate::Sent, Side::Subject) | (MessageFate::Received, Side::Peer) => kind.is_proposal(),
            (MessageFate::Sent, Side::Peer) | (MessageFate::Received, Side::Subject) => kind.is_consent(),
            (MessageFate::Missed, _) => false,
        };
        has_right_direction
            && match (kind, side) {
                // A two-stage candidate may have given its vote away.
                (MessageKind::Vote, _) => context.tally.latest().has_voted_for_itself(id),
                // Any server reaches itself, but only a leader is among those that support it.
                (MessageKind::Message, Side::Peer) => context
                    .world
                    .node_of(id)
                    .is_some_and(|node| node.leader_state().is_some()),
                _ => true,
            }
    }

    pub(crate) fn count_on(&self, id: NodeId, context: Context<'_>) -> usize {
        let peers = Readings::of(self.peers(), context.world);
        let events = context.tally.server_events(self, context.since);
        events.count(|event| is_server(event.on, Some(id)) && peers.chosen.includes(event.peer))
    }
}

impl ClientState {
    pub(super) fn has_happened(
        &self,
        client: ClientId,
        times: Times,
        polarity: Polarity,
        context: Context<'_>,
    ) -> Truth {
        let Context { world, tally, since } = context;
        let events = tally.client_events(client, self, since);
        // Only a refusal involves servers: the one that refused, and the leader that it named.
        let ClientState::TurnedAway { by, to } = self else {
            return Ok(times.fit(events.count(|_| true)));
        };
        check_readings(
            events,
            &Readings::of(by.as_ref(), world),
            &Readings::of(to.as_ref(), world),
        )?;
        let verdict = |claim: Polarity| {
            polarity.involves(by.as_ref(), world, |by| {
                polarity.involves(to.as_ref(), world, |to| {
                    let [by, to] = [by, to].map(|who| Readings::of(who, world).chosen);
                    let count = events.count(|event| by.includes(event.on) && to.includes(event.peer));
                    claim.apply(Ok(times.fit(count)))
                })
            })
        };
        if times.is_upper_bound() {
            // The result is also unknown if only another server with the role exceeds the bound.
            verdict(Polarity::Negated)?;
        }
        verdict(Polarity::Positive)
    }
}

/// Fails if there are events only under a reading that was not chosen.
fn check_readings(events: Events<'_>, on: &Readings, peer: &Readings) -> Result<(), Unknown> {
    let is_unclear = (on.other.is_some() || peer.other.is_some())
        && events.count(|event| on.chosen.includes(event.on) && peer.chosen.includes(event.peer)) == 0
        && events.count(|event| on.may_include(event.on) && peer.may_include(event.peer)) > 0;
    if is_unclear { Err(Unknown::UnclearRole) } else { Ok(()) }
}

/// Whether the participant is the wanted server, if one is wanted.
fn is_server(participant: Option<Participant>, wanted: Option<NodeId>) -> bool {
    wanted.is_none() || wanted == participant.map(|server| server.id)
}

/// What one side of an event can refer to.
pub(super) struct Readings {
    pub(super) chosen: Reading,
    /// `None` unless the script names a role.
    other: Option<Reading>,
}

pub(super) enum Reading {
    /// Any server, or none.
    Unrestricted,
    /// Any server, once the leader that `leader:` names is in place. To the author, that one has never been a follower.
    AfterOpening,
    Servers(Vec<NodeId>),
    /// Any server that had the role when the event happened.
    AtTheTime(Role),
    /// Any server that had the role at the time, except these, which have it now.
    Formerly(Role, Vec<NodeId>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Up(PastRole),
    Down,
}

impl Readings {
    pub(super) fn of(who: Option<&ServerSelector>, world: &World) -> Readings {
        let Some(who) = who else {
            return Readings {
                chosen: Reading::Unrestricted,
                other: None,
            };
        };
        let current = who.ids(world);
        if *who == ServerSelector::Candidate && current.is_empty() {
            return Readings {
                chosen: Reading::AtTheTime(Role::Up(PastRole::Candidate)),
                other: None,
            };
        }
        Readings {
            chosen: Reading::Servers(current),
            other: who.role().map(Reading::AtTheTime),
        }
    }

    pub(super) fn of_subject(who: &ServerSelector, filter: &EventFilter, world: &World) -> Readings {
        // Nothing says at which time "every follower" or "the leaders" would have to be looked up.
        let means_all = matches!(who, ServerSelector::Followers | ServerSelector::AllWith(_));
        if !means_all && let Some(chosen) = who.role().and_then(|role| role.reading_if_ended_by(filter)) {
            return Readings {
                chosen,
                other: Some(Reading::Servers(who.ids(world))),
            };
        }
        let mut readings = Readings::of(Some(who), world);
        if let (Some(role), Some(_)) = (who.role(), &readings.other) {
            readings.other = Some(Reading::Formerly(role, who.all_with_role(world)));
        }
        readings
    }

    fn may_include(&self, participant: Option<Participant>) -> bool {
        self.chosen.includes(participant) || self.other.as_ref().is_some_and(|other| other.includes(participant))
    }
}

impl Reading {
    pub(super) fn includes(&self, participant: Option<Participant>) -> bool {
        match (self, participant) {
            (Reading::Unrestricted, _) => true,
            (_, None) => false,
            (Reading::AfterOpening, Some(server)) => !server.is_in_opening,
            (Reading::Servers(ids), Some(server)) => ids.contains(&server.id),
            (Reading::AtTheTime(Role::Up(role)), Some(server)) => server.role == *role,
            (Reading::AtTheTime(Role::Down), Some(server)) => server.is_down,
            (Reading::Formerly(role, current), Some(server)) => {
                !current.contains(&server.id) && Reading::AtTheTime(*role).includes(participant)
            }
        }
    }
}

impl Role {
    /// The reading for an event that ends this role, or is part of ending it.
    fn reading_if_ended_by(self, filter: &EventFilter) -> Option<Reading> {
        use PastRole::{Candidate, Follower, Leader};
        use ServerEvent as Event;
        let EventFilter::Event(event, _) = filter else {
            return None;
        };
        match (self, event) {
            // Every campaign begins with a follower, even if the server has another role by the time of these events.
            (Role::Up(Follower), Event::BecameCandidate | Event::Elected(_)) => Some(Reading::AfterOpening),
            (_, Event::Restarted)
            | (Role::Up(_), Event::Crashed | Event::WriteFailed)
            | (Role::Up(Candidate), Event::Elected(_) | Event::Conceded | Event::MetHigherTerm)
            | (
                Role::Up(Leader),
                Event::LostQuorum | Event::SteppedDown | Event::BeganTransfer | Event::MetHigherTerm,
            ) => Some(Reading::AtTheTime(self)),
            _ => None,
        }
    }
}

impl ServerSelector {
    pub(super) fn role(&self) -> Option<Role> {
        Some(match self {
            Self::Follower | Self::Followers => Role::Up(PastRole::Follower),
            Self::Candidate | Self::AllWith(Status::Candidate) | Self::AnyWith(Status::Candidate) => {
                Role::Up(PastRole::Candidate)
            }
            Self::Leader | Self::AllWith(Status::Leader) | Self::AnyWith(Status::Leader) => Role::Up(PastRole::Leader),
            Self::Crashed | Self::AllWith(Status::Crashed) | Self::AnyWith(Status::Crashed) => Role::Down,
            _ => return None,
        })
    }
}
