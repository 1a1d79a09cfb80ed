//! The story: one line for each interesting event.
//!
//! Lines are written right after each step, because they mention things that may be gone later, such as an entry and
//! the servers that store it. They are kept, so that going back in time does not need a replay.
//!
//! The `Narrator` covers one unbroken range of events, which grows as it sees each new step. The cursor can move freely
//! within that range. To jump out of it, the playhead starts a new narrator at an earlier moment and replays.
//!
//! A *step* of the simulation can produce several events. Events are numbered from 1, so the number of events so far,
//! `World::events`, is also the ID of the latest one.
//!
//! Of the automatic workload, the story reports only retries and stale reads, because the rest would bury everything
//! else.

mod clients;
mod commands;
mod crashes;
mod decisions;
mod elections;
mod happenings;
mod majorities;
mod network;
mod replication;
mod step;
#[cfg(test)]
mod tests;

use std::ops::RangeInclusive;

use playground_text::Text;
use raft_core::{Configuration, Index, Instant, NodeId, Reason, Rule};
use raft_sim::{ClientId, Event, EventKind, MessageId, Operation, Serial, Timeline};

use self::elections::VoteRequest;
use self::majorities::Ballot;
use self::network::notable_message;
use self::replication::Append;
use self::step::StepContext;
pub(crate) use self::step::is_made_to_time_out;
use playground_model::{Role, Story};

use crate::explain::flight;
use crate::explain::happening::Happening;

const LINES_SHOWN: usize = 50;
/// Beyond this many lines, the older half is dropped. Rewinding to a dropped line replays the history.
const LINES_REMEMBERED: usize = 4_000;

/// After a jump, at most this much cluster time is replayed to write the story.
pub const STORY_US: u64 = 60_000_000;

/// Writes and keeps the lines about a part of the history.
#[derive(Debug)]
pub struct Narrator {
    /// All lines about the events `first_event..=last_event`, oldest first.
    lines: Vec<StoryLine>,
    first_event: u64,
    last_event: u64,
    /// The times that these events cover.
    time_range: RangeInclusive<Instant>,
    /// The state after the last event, which is also the state before the next step.
    before: StateBefore,
}

/// State from before a step. The step's lines may mention it even though the step has removed it.
#[derive(Debug, Default)]
struct StateBefore {
    /// Messages in flight whose loss would get a line, with their descriptions and whether their link was cut.
    notable_messages: Vec<(MessageId, Text, bool)>,
    appends: Vec<Append>,
    vote_requests: Vec<VoteRequest>,
    /// The last index that any server had committed.
    committed_index: Index,
    roles: Vec<(NodeId, Role)>,
    /// Each leader's followers and their matchIndex, but only while a rejection can change that.
    match_indexes: Vec<(NodeId, NodeId, Index)>,
    /// The running servers' configurations.
    configurations: Vec<(NodeId, Configuration)>,
    stalled_disks: Vec<NodeId>,
    drifting_clocks: Vec<NodeId>,
    cut_links: Vec<(NodeId, NodeId)>,
    /// The votes in the elections that were under way.
    ballots: Vec<Ballot>,
    /// The requests that were awaiting an answer.
    calls: Vec<(ClientId, Serial, Operation)>,
}

impl StateBefore {
    /// Captures the current state. This runs after every step, so it reuses its memory, and copies the requests and
    /// configurations only if they have changed.
    fn update(&mut self, timeline: &Timeline) {
        let world = timeline.world();
        let notable =
            |in_flight: &raft_sim::InFlight| Some((in_flight.id, notable_message(in_flight)?, in_flight.was_link_cut));
        self.notable_messages.clear();
        self.notable_messages.extend(world.in_flight().filter_map(notable));
        self.appends.clear();
        self.appends.extend(world.in_flight().filter_map(Append::of));
        self.vote_requests.clear();
        self.vote_requests.extend(world.in_flight().filter_map(VoteRequest::of));

        self.committed_index = world
            .properties()
            .map_or(Index(0), |checker| checker.committed().last_index());

        let servers = world.servers().iter();
        self.roles.clear();
        self.roles
            .extend(servers.map(|server| (server.id(), flight::role(server))));

        self.update_configurations(timeline);
        self.update_faults(timeline);
        self.update_match_indexes(timeline);

        self.ballots.clear();
        self.ballots.extend(world.running_nodes().filter_map(Ballot::of));
        self.update_calls(timeline);
    }

    fn update_configurations(&mut self, timeline: &Timeline) {
        let world = timeline.world();
        let current = || world.running_nodes().map(|node| (node.id(), node.configuration()));
        if !current().eq(self.configurations.iter().map(|(id, members)| (*id, members))) {
            self.configurations = current().map(|(id, members)| (id, members.clone())).collect();
        }
    }

    fn update_match_indexes(&mut self, timeline: &Timeline) {
        self.match_indexes.clear();
        let world = timeline.world();
        if world.rules().has(Rule::HintIsNotMatch) {
            return;
        }
        for node in world.running_nodes() {
            let followers = node
                .leader_state()
                .into_iter()
                .flat_map(|leader| leader.progress.iter());
            self.match_indexes
                .extend(followers.map(|(id, progress)| (node.id(), id, progress.match_index)));
        }
    }

    fn update_faults(&mut self, timeline: &Timeline) {
        self.stalled_disks.clear();
        self.drifting_clocks.clear();
        self.cut_links.clear();
        self.cut_links.extend(timeline.world().network().cuts());
        for server in timeline.world().servers() {
            if server.disk().is_stalled() {
                self.stalled_disks.push(server.id());
            }
            if server.clock().drift_ppm() != 0 {
                self.drifting_clocks.push(server.id());
            }
        }
    }

    fn update_calls(&mut self, timeline: &Timeline) {
        let world = timeline.world();
        let known = self.calls.iter().map(|(client, serial, _)| (*client, *serial));
        if !known.eq(world.calls().map(|(client, serial, _)| (client, serial))) {
            self.calls.clear();
            let calls = world.calls();
            self.calls
                .extend(calls.map(|(client, serial, operation)| (client, serial, operation.clone())));
        }
    }
}

/// An event, with the words that describe it.
#[derive(Debug)]
pub struct StoryLine {
    pub event: Event,
    pub story: Story,
}

impl Narrator {
    /// Creates a narrator that starts at the cursor and has no lines yet.
    pub fn new(timeline: &Timeline) -> Narrator {
        let last_event = timeline.world().events();
        let mut before = StateBefore::default();
        before.update(timeline);
        Narrator {
            lines: Vec::new(),
            first_event: last_event + 1,
            last_event,
            time_range: timeline.world().now()..=timeline.world().now(),
            before,
        }
    }

    /// Whether the lines are complete up to the cursor.
    pub fn covers_cursor(&self, timeline: &Timeline) -> bool {
        // The narrator started just before its first event, so that position is covered too.
        (self.first_event - 1..=self.last_event).contains(&timeline.world().events())
    }

    /// Whether there are enough lines to show the story at this time. Several steps can happen at the same time, and
    /// only [`Narrator::covers_cursor`] can tell whether all of them are covered.
    pub fn covers_time(&self, at: Instant) -> bool {
        let start = *self.time_range.start();
        let line_count = self.lines.partition_point(|line| line.story.at_us <= at.0);
        let is_list_full = line_count >= LINES_SHOWN;
        // A shorter list will do if a replay would not start any earlier.
        let starts_early_enough = start == Instant(0) || start.after_us(STORY_US) <= at;
        (is_list_full || starts_early_enough) && self.time_range.contains(&at)
    }

    /// Adds the lines about the last step, unless they exist already. Must be called after every step.
    pub fn update(&mut self, timeline: &Timeline) {
        let now = timeline.world().now();
        self.time_range = *self.time_range.start()..=now.max(*self.time_range.end());

        let new = self.untold_events(timeline);
        let Some(last) = new.last() else { return };
        self.last_event = last.id.0;

        for event in new {
            let step = StepContext {
                timeline,
                events: new,
                before: &self.before,
            };
            if let Some(story) = step.story(event)
                && !self.is_repeated(event, &story, timeline)
            {
                let event = event.clone();
                self.lines.push(StoryLine { event, story });
            }
        }
        self.before.update(timeline);

        if self.lines.len() > LINES_REMEMBERED {
            self.forget_oldest_lines(now);
        }
    }

    /// What the last step shows. Must be called before [`Narrator::update`] has seen that step.
    pub fn happening(&self, timeline: &Timeline) -> Option<Happening> {
        let step = StepContext {
            timeline,
            events: self.untold_events(timeline),
            before: &self.before,
        };
        step.happening()
    }

    /// The events that have not been narrated. There are none if a step is being replayed after a rewind.
    fn untold_events<'a>(&self, timeline: &'a Timeline) -> &'a [Event] {
        let events = timeline.events();
        let new_count = events
            .iter()
            .rev()
            .take_while(|event| event.id.0 > self.last_event)
            .count();
        &events[events.len() - new_count..]
    }

    /// Drops the older half of the lines, and shrinks the covered range to match.
    fn forget_oldest_lines(&mut self, now: Instant) {
        self.lines.drain(..LINES_REMEMBERED / 2);
        let first = &self.lines[0].story;
        self.first_event = first.event;
        self.time_range = Instant(first.at_us)..=now;
    }

    /// Drops the lines after the cursor, because the history changes there.
    pub fn forget_future(&mut self, timeline: &Timeline) {
        let cursor_event = timeline.world().events();
        self.lines.truncate(self.count_up_to(cursor_event));
        self.last_event = self.last_event.min(cursor_event);
        self.time_range = *self.time_range.start()..=*self.time_range.end().min(&timeline.world().now());
        self.before.update(timeline);
    }

    /// The lines to show when `cursor_event` is the latest event, newest first.
    pub fn latest(&self, cursor_event: u64) -> impl Iterator<Item = &Story> {
        let lines = &self.lines[..self.count_up_to(cursor_event)];
        lines.iter().rev().take(LINES_SHOWN).map(|line| &line.story)
    }

    /// The number of lines that precede those returned by [`Narrator::latest`].
    pub(crate) fn count_before_latest(&self, cursor_event: u64) -> u64 {
        self.count_up_to(cursor_event).saturating_sub(LINES_SHOWN) as u64
    }

    /// The lines about the events after `after`, up to and including `until`.
    pub fn lines_between(&self, after: u64, until: u64) -> &[StoryLine] {
        let first = self.count_up_to(after);
        let last = self.count_up_to(until);
        &self.lines[first.min(last)..last]
    }

    /// The line about the event with this ID, if it has one.
    pub fn line(&self, event: u64) -> Option<&StoryLine> {
        match self.lines_between(event.checked_sub(1)?, event) {
            [line] => Some(line),
            _ => None,
        }
    }

    pub fn lines_of_step(&self, step: u64) -> impl Iterator<Item = &StoryLine> {
        let first = self.lines.partition_point(|line| line.event.step < step);
        self.lines[first..]
            .iter()
            .take_while(move |line| line.event.step == step)
    }

    /// The number of lines about events up to and including `event`.
    fn count_up_to(&self, event: u64) -> usize {
        self.lines.partition_point(|line| line.story.event <= event)
    }

    /// Whether a line repeats an earlier one, as when a candidate keeps requesting votes or a leader keeps resending
    /// entries over a cut link.
    fn is_repeated(&self, event: &Event, story: &Story, timeline: &Timeline) -> bool {
        let mut actor_lines = self.lines.iter().rev().filter(|line| line.story.who == story.who);

        // A repeated vote request is compared with the previous one, but only within the same election.
        let asks_again = |event: &Event| matches!(event.kind, EventKind::Because(Reason::VotesAskedAgain { .. }));
        if asks_again(event) {
            let last = actor_lines.find(|line| asks_again(&line.event) || starts_election(&line.event));
            return last.is_some_and(|line| line.story.what == story.what);
        }

        let is_same = |line: &StoryLine| (&line.story.what, &line.story.why) == (&story.what, &story.why);

        // A rule that is switched off can affect every heartbeat. Compare with the server's previous line.
        let is_heartbeat = matches!(
            event.kind,
            EventKind::Because(Reason::EntriesAccepted { appended: 0, .. })
        );
        if is_heartbeat && story.missing_rule.is_some() {
            return actor_lines.next().is_some_and(is_same);
        }

        // A cut link loses every retry. Other lines can come in between, so compare with all the actor's recent lines.
        let is_on_cut_link = match (&event.kind, event.server) {
            (EventKind::Lost { from, .. }, Some(to)) => timeline.world().network().is_cut(*from, to),
            _ => false,
        };
        is_on_cut_link && actor_lines.take(LINES_SHOWN).any(is_same)
    }
}

/// Whether a server became a candidate and voted for itself.
pub(crate) fn starts_election(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Because(
            Reason::ElectionTimedOut { .. }
                | Reason::ElectionDelayEnded { own_vote: true, .. }
                | Reason::TimeoutNowReceived { .. }
        )
    )
}
