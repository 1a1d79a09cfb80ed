//! Questions about what a running cluster will do next. The simulation is deterministic once the reader has acted, so
//! running ahead gives the answer.
//!
//! The reader's last command chooses the question: a forced timeout asks who will lead, a write whether it will be
//! answered, a repair whether an entry will survive, and a silenced leader who will campaign first. Each `ask_` method
//! checks that its question is worth asking, and searches ahead for the step that decides it. The cursor never moves.

use playground_model::label;
use playground_text::{Text, practice as words, story};
use raft_core::{Index, Node, NodeId, Payload, Reason, Role, Term};
use raft_sim::{ClientId, Command, Event, EventKind, Moment, Operation, Packet, Server, Timeline, World, kv};

/// How far a question looks ahead, in multiples of the longest election timeout.
const TIMEOUTS_AHEAD: u64 = 5;
/// A question is skipped if answering it would take more steps than this, as can happen in a busy cluster.
const STEPS_AHEAD_MAX: u64 = 20_000;

/// Two timers can be told apart if they differ by the longest timeout divided by this number.
const TIMER_RESOLUTION: u64 = 20;

/// The positions of the choices in a question with two answers.
const YES: usize = 0;
const NO: usize = 1;

/// A question, and what its answer will be unless the reader interferes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub words: Text,
    pub choices: Vec<Text>,
    /// The index of the correct choice, and the explanation.
    pub answer: (usize, Text),
    /// Whether the question is about two timers whose arcs look the same.
    pub is_close: bool,
    /// The moment right after the reader's command.
    pub raised_at: Moment,
    /// The moment at which the picture shows everything needed to answer the question.
    pub asked_at: Moment,
    /// The moment at which the answer becomes visible.
    pub decided_at: Moment,
}

/// The question to ask right after the reader's commands, which must be the last ones before the cursor.
/// `had_leader` is the server that was the leader before those commands.
pub fn after(timeline: &Timeline, commands: &[Command], had_leader: Option<NodeId>) -> Option<Question> {
    let ahead = Lookahead { timeline };
    match commands.last()? {
        // Nothing in the picture shows which future messages the network will lose.
        Command::TimeOut { .. } | Command::Ask { .. } if loses_messages(timeline.world()) => None,
        Command::TimeOut { .. } => ahead.ask_who_leads(),
        Command::Ask {
            client,
            operation: Operation::Write(write),
            ..
        } => ahead.ask_whether_answered(*client, &label::write(write)),
        _ => {
            if commands.iter().any(is_repair)
                && let Some(question) = ahead.ask_which_entry_stays()
            {
                return Some(question);
            }
            ahead.ask_who_campaigns_first(had_leader?, commands)
        }
    }
}

fn loses_messages(world: &World) -> bool {
    let network = world.network();
    let ids = || world.servers().iter().map(Server::id);
    network.all().loss_ppm > 0 || ids().any(|from| ids().any(|to| network.link(from, to).loss_ppm > 0))
}

/// Whether a link is cut, a server is down or paused, or a disk is stalled.
fn has_fault(world: &World) -> bool {
    let is_broken = |server: &Server| !server.is_active() || server.disk().is_stalled();
    world.network().cuts().next().is_some() || world.servers().iter().any(is_broken)
}

fn is_repair(command: &Command) -> bool {
    matches!(
        command,
        Command::Heal { .. } | Command::HealAll | Command::Restart { .. }
    )
}

/// Finds answers by simulating from the timeline's cursor up to the *horizon*, [`TIMEOUTS_AHEAD`] timeouts later.
#[derive(Clone, Copy)]
struct Lookahead<'a> {
    timeline: &'a Timeline,
}

/// Why a search has no result.
enum NotFound {
    /// Nothing happens before the horizon. Holds the last moment that was checked.
    ByHorizon(Moment),
    /// There were too many steps to check, or none at all.
    Inconclusive,
}

impl Lookahead<'_> {
    /// Asks which server will request votes first, after the leader has crashed, been paused or lost a link.
    fn ask_who_campaigns_first(self, leader: NodeId, commands: &[Command]) -> Option<Question> {
        let world = self.timeline.world();
        let servers = out_of_reach(world, leader)?;
        let was_silenced = commands.iter().any(|command| can_silence(command, leader));
        if servers.len() < 2 || !was_silenced || campaigning_server(world).is_some() {
            return None;
        }

        let (first, decided_at) = self.search(|world, _| campaigning_server(world)).ok()?;
        let correct_choice = servers.iter().position(|&server| server == first)?;

        // The question is fair only if the timers show the answer before the campaign begins.
        let (margin_us, asked_at) = self.settled_timer_margin(leader, first, &servers)?;
        if asked_at >= decided_at {
            return None;
        }

        let choices = servers.iter().map(|server| story::server(server.0)).collect();
        let answer = (correct_choice, words::asked_first(first.0));
        Some(Question {
            is_close: margin_us < world.settings().election_timeout_us_max / TIMER_RESOLUTION,
            asked_at,
            ..self.question(words::who_asks_first(leader.0), choices, answer, decided_at)
        })
    }

    /// Runs ahead until none of the leader's last heartbeats is in flight, because each resets a timer to a new random
    /// timeout. Returns how many microseconds `first`'s timer is then ahead of the others, and that moment.
    fn settled_timer_margin(self, leader: NodeId, first: NodeId, servers: &[NodeId]) -> Option<(u64, Moment)> {
        let margin_if_settled = |world: &World| {
            if self.has_earlier_message_in_flight(world, leader, servers) {
                return None;
            }
            // If there is no other timer to compare with, the margin is unlimited.
            Some(timer_margin_us(world, first, servers).unwrap_or(u64::MAX))
        };
        match margin_if_settled(self.timeline.world()) {
            Some(margin_us) => Some((margin_us, self.timeline.moment())),
            None => self.search(|world, _| margin_if_settled(world)).ok(),
        }
    }

    /// Whether a message that `from` had sent by the cursor's time is still on its way to one of the servers in `to`.
    fn has_earlier_message_in_flight(self, world: &World, from: NodeId, to: &[NodeId]) -> bool {
        let mut earlier = world
            .in_flight()
            .filter(|flight| flight.sent_at <= self.timeline.moment().at);
        earlier.any(|flight| match &flight.packet {
            Packet::Raft(message) => message.from == from && to.contains(&message.to),
            _ => false,
        })
    }

    /// Asks who will become leader, after a server was made to time out.
    fn ask_who_leads(self) -> Option<Question> {
        // The choices are the candidates in the highest term, followed by "nobody".
        let is_candidate = |node: &&Node<_>| matches!(node.role(), Role::Candidate(_));
        let all_candidates = || active_nodes(self.timeline.world()).filter(is_candidate);
        let term = all_candidates().map(Node::current_term).max()?;
        let in_term = all_candidates().filter(|node| node.current_term() == term);
        let candidates: Vec<NodeId> = in_term.map(Node::id).collect();

        let (result, at) = self
            .search(|world, events| election_result(world, events, &candidates, term))
            .ok()?;
        let answer = match result {
            ElectionResult::WonBy(id) => (candidates.iter().position(|&other| other == id)?, words::won(id.0)),
            ElectionResult::NoWinner => (candidates.len(), words::nobody_won()),
        };
        let choices = candidates.iter().map(|server| story::server(server.0));
        Some(self.question(
            words::who_leads(term.0),
            choices.chain([words::nobody()]).collect(),
            answer,
            at,
        ))
    }

    /// Asks whether a write will be answered, if there is a fault in the cluster.
    fn ask_whether_answered(self, client: ClientId, write: &str) -> Option<Question> {
        let world = self.timeline.world();
        if !has_fault(world) {
            return None;
        }

        // The write must be the client's only open request, so that the client's next answer is for this write.
        let mut clients = world.clients().iter();
        let caller = clients.find(|other| other.id() == client)?;
        if caller.call().is_none() || caller.queued() > 0 {
            return None;
        }

        let answered = |_: &World, events: &[Event]| {
            events.iter().find_map(|event| match event.kind {
                EventKind::Returned { client: to, from, .. } if to == client => Some(from),
                _ => None,
            })
        };
        let (answer, at) = match self.search(answered) {
            Ok((from, at)) => ((YES, words::was_answered(from.0)), at),
            Err(NotFound::ByHorizon(end)) => ((NO, words::still_waits(client.0)), end),
            Err(NotFound::Inconclusive) => return None,
        };
        let question = words::is_answered(client.0, write, self.horizon_us());
        Some(self.question(question, vec![words::yes(), words::no()], answer, at))
    }

    /// Asks whether an entry will survive a repair, if one server has a write that it does not know to be committed and
    /// another server lacks it.
    fn ask_which_entry_stays(self) -> Option<Question> {
        let DisputedWrite {
            server,
            index,
            term,
            write,
        } = first_disputed_write(self.timeline.world())?;

        let (stays, at) = self
            .search(|world, _| entry_survives(world, server, index, term))
            .ok()?;
        let answer = if stays {
            (YES, words::has_stayed())
        } else {
            (NO, words::was_deleted())
        };
        let question = words::what_becomes_of(&label::write(write), server.0);
        Some(self.question(question, vec![words::stays(), words::is_deleted()], answer, at))
    }

    /// Runs ahead, calling `check` with each step's events, and returns the first result with its moment.
    fn search<T>(self, mut check: impl FnMut(&World, &[Event]) -> Option<T>) -> Result<(T, Moment), NotFound> {
        let now = self.timeline.moment();
        let mut found = None;
        let mut last = now;
        let horizon = now.at.after_us(self.horizon_us());
        let stopped = self.timeline.find_ahead(horizon, |world, events| {
            last = world.moment();
            // `events` also has the events of earlier steps.
            let step_start = events.partition_point(|event| event.step < world.steps());
            found = check(world, &events[step_start..]);
            found.is_some() || last.step > now.step + STEPS_AHEAD_MAX
        });

        // Unless the closure stopped it, the search has checked every step up to the horizon.
        let reached_horizon = stopped.is_none() && last > now;
        match found {
            Some(found) => Ok((found, last)),
            None if reached_horizon => Err(NotFound::ByHorizon(last)),
            None => Err(NotFound::Inconclusive),
        }
    }

    fn horizon_us(self) -> u64 {
        TIMEOUTS_AHEAD * self.timeline.world().settings().election_timeout_us_max
    }

    /// A question that is asked immediately, at the cursor.
    fn question(self, words: Text, choices: Vec<Text>, answer: (usize, Text), decided_at: Moment) -> Question {
        Question {
            words,
            choices,
            answer,
            is_close: false,
            raised_at: self.timeline.moment(),
            asked_at: self.timeline.moment(),
            decided_at,
        }
    }
}

/// A write in one server's log that another active server lacks, and that no active server knows to be committed.
struct DisputedWrite<'a> {
    server: NodeId,
    index: Index,
    term: Term,
    write: &'a kv::Write,
}

fn first_disputed_write(world: &World) -> Option<DisputedWrite<'_>> {
    for node in active_nodes(world) {
        for (index, entry) in node.log().iter_from(node.commit_index().next()) {
            if let Payload::Command(command) = &entry.payload
                && is_disputed(world, index, entry.term)
            {
                return Some(DisputedWrite {
                    server: node.id(),
                    index,
                    term: entry.term,
                    write: &command.write,
                });
            }
        }
    }
    None
}

fn is_disputed(world: &World, index: Index, term: Term) -> bool {
    let has_entry = |node: &Node<_>| node.log().term_at(index) == Some(term);
    let has_committed = |node: &Node<_>| node.commit_index() >= index && has_entry(node);
    !active_nodes(world).all(has_entry) && !active_nodes(world).any(has_committed)
}

/// Whether a server has committed an entry (`true`) or removed it (`false`). Returns `None` while that is unknown.
fn entry_survives(world: &World, server: NodeId, index: Index, term: Term) -> Option<bool> {
    let node = world.server(server)?.node()?;
    // A snapshot does not reveal whether the entry stayed.
    if index < node.log().first_index() {
        return None;
    }
    let has_entry = node.log().term_at(index) == Some(term);
    let is_decided = !has_entry || node.commit_index() >= index;
    is_decided.then_some(has_entry)
}

/// Whether a command can keep the leader's heartbeats from a follower.
fn can_silence(command: &Command, leader: NodeId) -> bool {
    match *command {
        Command::Crash { server } | Command::Pause { server } => server == leader,
        Command::Cut { from, .. } => from == leader,
        Command::Partition { .. } => true,
        _ => false,
    }
}

/// The active servers that will get no further heartbeats from the leader.
fn out_of_reach(world: &World, leader: NodeId) -> Option<Vec<NodeId>> {
    let is_stopped = !world.server(leader)?.is_active();
    let others = active_nodes(world).map(Node::id).filter(|&id| id != leader);
    Some(
        others
            .filter(|&id| is_stopped || world.network().is_cut(leader, id))
            .collect(),
    )
}

fn campaigning_server(world: &World) -> Option<NodeId> {
    active_nodes(world)
        .find(|node| matches!(node.role(), Role::Candidate(_) | Role::PreCandidate(_)))
        .map(Node::id)
}

/// How much earlier `first`'s timer expires than any other of these servers' timers.
fn timer_margin_us(world: &World, first: NodeId, servers: &[NodeId]) -> Option<u64> {
    let deadline_us = |id| {
        let server = world.server(id)?;
        Some(server.clock().time_of(server.node()?.next_deadline()?).0)
    };
    let others = servers.iter().copied().filter(|&id| id != first);
    let second_us = others.filter_map(deadline_us).min()?;
    Some(second_us.saturating_sub(deadline_us(first)?))
}

/// The servers that are up and not paused.
fn active_nodes(world: &World) -> impl Iterator<Item = &Node<kv::Command>> {
    let active = world.servers().iter().filter(|server| server.is_active());
    active.filter_map(Server::node)
}

enum ElectionResult {
    WonBy(NodeId),
    NoWinner,
}

/// How the election for `term` has ended in the step with these events, or `None` if it is still open.
fn election_result(world: &World, events: &[Event], candidates: &[NodeId], term: Term) -> Option<ElectionResult> {
    if let Some(id) = winner(events, term) {
        return Some(ElectionResult::WonBy(id));
    }
    let mut running = candidates.iter().filter_map(|&id| world.server(id)?.node());
    let is_over = running.all(|node| node.current_term() > term);
    is_over.then_some(ElectionResult::NoWinner)
}

fn winner(events: &[Event], of: Term) -> Option<NodeId> {
    let is_win = |event: &&Event| matches!(event.kind, EventKind::Because(Reason::Elected { term, .. }) if term == of);
    events.iter().find(is_win)?.server
}
