//! Finds the cues and the happenings ahead of the cursor in a simulated cluster, by playing a copy.

use std::collections::BTreeMap;

use playground_model::{Actor, MessageKind, Role};
use playground_view::decisions::{Arrival, Interest};
use playground_view::explain::happening::Happening;
use playground_view::explain::story::{Narrator, StoryLine};
use playground_view::{confirms_nothing, kind_of, role};
use raft_core::{NodeId, Reason, Seq};
use raft_sim::{Client, Event, EventKind, InFlight, MessageId, Packet, Server, Timeline, World};

use super::cue::{Cue, Footage, Sight};
use super::flights::Flight;
use super::gesture::GestureFinder;

pub(crate) const GLANCE_US: u64 = 12_000;
/// The time between two heartbeats of a quiet cluster. The default cluster is then 25 times slower than real time.
const BEAT_SECONDS: f64 = 1.875;
/// Without a stop, the search covers this many of the longest election timeouts.
const TIMEOUTS_AHEAD: u64 = 3;
/// The most simulation steps to search with a stop, and without one. The latter must fit between two frames.
pub(crate) const STEPS_MAX: u64 = 20_000;
pub(crate) const OPEN_ENDED_STEPS_MAX: u64 = 600;
/// Without a leader, the search must get past the clients' retries to the election, or the wait cannot be shortened.
const LEADERLESS_STEPS_MAX: u64 = 5_000;

/// What the user has just done, at the cursor. Playback has yet to show it.
#[derive(Clone, Debug, Default)]
pub(crate) struct UserActions {
    cues: Vec<Cue>,
    happenings: Vec<Happening>,
    upshots: Vec<Happening>,
}

impl UserActions {
    /// Adds the step that has just been taken, and lets the narrator see it.
    pub(crate) fn add_step(&mut self, timeline: &Timeline, narrator: &mut Narrator) {
        let happening = narrator
            .happening(timeline)
            .or_else(|| Happening::of_queued_request(timeline));
        self.upshots
            .extend(happening.as_ref().and_then(|happening| happening.upshot(timeline)));
        self.happenings.extend(happening);
        narrator.update(timeline);
        self.cues
            .extend(narrator.lines_of_step(timeline.world().steps()).map(cue_of));
    }
}

/// The footage up to `until_us`, or for the next few election timeouts. It includes the messages that are under way.
pub(crate) fn look_ahead(timeline: &Timeline, actions: UserActions, until_us: Option<u64>) -> Footage {
    let world = timeline.world();
    let now_us = world.now().0;
    let settings = world.settings();
    let (mut end_us, steps_max) = match until_us {
        Some(us) => (us, STEPS_MAX),
        None => (
            now_us + TIMEOUTS_AHEAD * settings.election_timeout_us_max,
            OPEN_ENDED_STEPS_MAX,
        ),
    };

    let mut scout = Scout {
        cues: actions.cues,
        ..Scout::default()
    };
    for packet in world.in_flight() {
        scout.add_message(timeline, packet, kind_of(packet) == MessageKind::Heartbeat);
    }

    let mut happenings = actions.happenings;
    let mut upshots = actions.upshots;
    let mut step_times_us = Vec::new();
    let mut decisions = Vec::new();
    let mut finder = GestureFinder::new(timeline);
    let mut copy = timeline.fork();
    let mut narrator = Narrator::new(&copy);
    while copy.next_step_at().is_some_and(|at| at.0 <= end_us) {
        let steps = copy.world().steps() - world.steps();
        if steps >= steps_max && (steps >= LEADERLESS_STEPS_MAX || !awaits_election(copy.world())) {
            end_us = copy.world().now().0;
            break;
        }
        let arrivals = if until_us.is_some() {
            Arrival::due(&copy)
        } else {
            Vec::new()
        };
        copy.step_forward();
        let decision = arrivals.iter().find_map(|arrival| arrival.decision(&copy));
        decisions.extend(decision.filter(|decision| decision.interest != Interest::Routine));
        step_times_us.push(copy.world().now().0);
        let happening = narrator.happening(&copy);
        narrator.update(&copy);
        let events = copy.events();
        let events = &events[events.partition_point(|event| event.step < copy.world().steps())..];
        scout.add_step(&copy, events, &narrator);
        finder.add_step(&copy, events, happening.as_ref());
        upshots.extend(happening.as_ref().and_then(|happening| happening.upshot(&copy)));
        happenings.extend(happening);
    }

    // A caption may be about a retry that is still on its way.
    for packet in copy
        .world()
        .in_flight()
        .filter(|packet| until_us.is_some() && !packet.lost)
    {
        if !matches!(kind_of(packet), MessageKind::Heartbeat | MessageKind::Accepted) {
            scout.mark_as_news(packet.id);
        }
    }
    scout.cues.sort_by_key(|cue| cue.from_us);
    Footage {
        cues: scout.cues,
        happenings,
        upshots,
        flights: scout.flights.into_values().collect(),
        gestures: finder.gestures,
        decisions,
        follows_commit: world
            .servers()
            .iter()
            .filter_map(Server::state)
            .any(|state| state.iter().next().is_some()),
        from: timeline.moment(),
        step_times_us,
        end_us,
        glance_us: GLANCE_US,
        calm_speed: calm_speed(world),
    }
}

/// The cluster time per second at which a quiet cluster plays.
pub(crate) fn calm_speed(world: &World) -> f64 {
    world.settings().heartbeat_interval_us as f64 / BEAT_SECONDS
}

#[derive(Default)]
struct Scout {
    cues: Vec<Cue>,
    /// The index of each message's cue.
    messages: BTreeMap<MessageId, usize>,
    flights: BTreeMap<MessageId, Flight>,
    /// When each disk write began.
    writes: BTreeMap<(Option<NodeId>, Seq), u64>,
}

impl Scout {
    /// Adds the cues of the step that has just been taken.
    fn add_step(&mut self, timeline: &Timeline, events: &[Event], narrator: &Narrator) {
        let world = timeline.world();
        let now_us = world.now().0;

        // A loss is seen on the message itself, and a cut link repeats it at every heartbeat. So it is with retries.
        let lines = narrator.lines_of_step(world.steps());
        let lines =
            lines.filter(|line| !matches!(line.event.kind, EventKind::Lost { .. }) && !is_about_retry(&line.event));
        let count_before = self.cues.len();
        self.cues.extend(lines.map(cue_of));
        let is_told = self.cues.len() > count_before;

        for event in events {
            match event.kind {
                EventKind::Delivered { message, .. } | EventKind::RequestDelivered { message, .. } if is_told => {
                    self.mark_as_news(message);
                }
                EventKind::WriteIssued { seq, .. } => {
                    self.writes.insert((event.server, seq), now_us);
                }
                EventKind::WriteDurable { seq } => {
                    if let Some(from_us) = self.writes.remove(&(event.server, seq)) {
                        self.cues.push(Cue {
                            from_us,
                            to_us: now_us,
                            sight: Sight::DiskWrite,
                        });
                    }
                }
                _ => {}
            }
        }

        let is_retry = events
            .iter()
            .any(|event| is_retry_timer(event) || continues_retries(event, timeline));
        // Only a command can delay or drop a message on its way.
        let is_command = events.iter().any(|event| matches!(event.kind, EventKind::Commanded(_)));
        let may_have_changed = |packet: &&InFlight| is_command || packet.sent_at.0 == now_us;
        for packet in world.in_flight().filter(may_have_changed) {
            match self.messages.get(&packet.id) {
                Some(&index) => {
                    self.cues[index].to_us = packet.ends_at().0;
                    self.flights
                        .entry(packet.id)
                        .and_modify(|flight| flight.to_us = packet.ends_at().0);
                }
                None => self.add_message(timeline, packet, is_retry),
            }
        }
    }

    fn mark_as_news(&mut self, message: MessageId) {
        if let Some(&index) = self.messages.get(&message)
            && let Sight::Message { has_news, .. } = &mut self.cues[index].sight
        {
            *has_news = true;
        }
    }

    fn add_message(&mut self, timeline: &Timeline, packet: &InFlight, is_retry: bool) {
        self.flights.insert(packet.id, flight_of(timeline, packet));
        self.messages.insert(packet.id, self.cues.len());
        self.cues.push(Cue {
            from_us: packet.sent_at.0,
            to_us: packet.ends_at().0,
            sight: Sight::Message {
                kind: kind_of(packet),
                has_news: !is_retry && !confirms_nothing(timeline, packet),
                is_lost: packet.lost,
            },
        });
    }
}

fn awaits_election(world: &World) -> bool {
    let mut roles = world.servers().iter().map(role);
    roles.all(|role| matches!(role, Role::Follower | Role::Crashed | Role::Stopped))
}

fn flight_of(timeline: &Timeline, packet: &InFlight) -> Flight {
    let (sender, receiver) = match &packet.packet {
        Packet::Raft(message) => (Actor::Server(message.from.0), Actor::Server(message.to.0)),
        Packet::Request(request) => (Actor::Client(request.client.0), Actor::Server(request.to.0)),
        Packet::Reply(reply) => (Actor::Server(reply.from.0), Actor::Client(reply.client.0)),
    };
    let sends_it = |event: &&Event| match event.kind {
        EventKind::Sent { message, .. } | EventKind::Asked { message, .. } | EventKind::Answered { message, .. } => {
            message == packet.id
        }
        _ => false,
    };
    let events = timeline.events();
    let mut recent = events.iter().rev().take_while(|event| event.at >= packet.sent_at);
    let decision = recent.find(sends_it).map(|sending| {
        let reason = sending
            .reason
            .and_then(|id| events.binary_search_by_key(&id, |event| event.id).ok());
        reason.map_or(sending, |index| &events[index])
    });
    Flight {
        id: packet.id.0,
        kind: kind_of(packet),
        sender,
        receiver,
        from_us: packet.sent_at.0,
        to_us: packet.ends_at().0,
        is_lost: packet.lost,
        decided_at_step: decision.map(|event| event.step),
    }
}

fn cue_of(StoryLine { story, .. }: &StoryLine) -> Cue {
    Cue::event(story.at_us, story.kind, story.who)
}

/// Whether a client's request has come to nothing, or the client tries again.
fn is_about_retry(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::RequestLost { .. }
            | EventKind::Answered { result: Err(_), .. }
            | EventKind::TurnedAway { .. }
            | EventKind::ClientTimedOut { .. }
    )
}

/// Whether an event sends a request again, or refuses one that has been sent before.
fn continues_retries(event: &Event, timeline: &Timeline) -> bool {
    let (EventKind::Asked { client, .. }
    | EventKind::Answered {
        client, result: Err(_), ..
    }) = event.kind
    else {
        return false;
    };
    let call = timeline.world().client(client).and_then(Client::call);
    call.is_some_and(|call| call.tries > 1)
}

fn is_retry_timer(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Because(Reason::HeartbeatDue | Reason::VotesAskedAgain { .. })
    )
}
