//! Why a client got no answer in time. The simulator does not record this as a cause of the timeout, but it is what
//! users want to know.
//!
//! A replay first finds how far the request got: its fate. Each fate has a few suspects, such as a dropped message or a
//! slow disk. They are looked up in a fixed order in the story, which has a line for each notable event, and the first
//! one that applies is blamed.

use raft_core::NodeId;
use raft_sim::{Command, Event, EventId, EventKind, Links, MessageId, Operation, Timeline};

use super::faults::Faults;
use crate::explain::story::{Narrator, StoryLine};

/// Latencies and disk writes at least this long can make an answer late.
const LONG_US: u64 = 100_000;
/// Any loss at all can explain a lost message.
const LOSS_PPM_MIN: u64 = 1;

/// The line about the user's action that lost or delayed the request or the answer, or that kept the server from
/// answering. `event` is the client's timeout, and `causes` are the events that led to it. Returns `None` for any other
/// kind of event, or if no suspect applies.
pub(super) fn why_unanswered<'a>(
    timeline: &Timeline,
    narrator: &'a Narrator,
    event: &Event,
    causes: &[Event],
) -> Option<&'a StoryLine> {
    let EventKind::ClientTimedOut { turned_away_by, .. } = event.kind else {
        return None;
    };
    let asked = causes
        .iter()
        .find(|cause| matches!(cause.kind, EventKind::Asked { .. }))?;
    let EventKind::Asked {
        message: request, to, ..
    } = asked.kind
    else {
        return None;
    };
    let attempt = FailedAttempt {
        timeline,
        narrator,
        causes,
        asked,
        gave_up: event,
        server: to,
    };
    let (fate, answer) = trace_request(timeline, asked, request, event);

    match fate {
        RequestFate::Lost(lost) => attempt
            .dropped_message(lost)
            .or_else(|| attempt.cluster_fault(event.id))
            .or_else(|| attempt.lossy_network()),
        RequestFate::AnswerLost(lost) => attempt.dropped_message(lost).or_else(|| attempt.lossy_network()),
        // A request stays in flight if its server is paused or its delivery is slow.
        RequestFate::InFlight => attempt
            .server_fault(event.id)
            .or_else(|| attempt.slow_delivery(request, answer)),
        // A refusal needs no majority, so only the server's own faults can explain it.
        RequestFate::Answered(answered) if turned_away_by.is_some() => attempt.server_fault(answered),
        // The answer is in flight, but too late.
        RequestFate::Answered(answered) => attempt
            .cluster_fault(answered)
            .or_else(|| attempt.slow_delivery(request, answer))
            .or_else(|| attempt.slow_replication()),
        RequestFate::Arrived => attempt.cluster_fault(event.id).or_else(|| attempt.slow_replication()),
    }
}

/// How far a request got. Each `EventId` is the event in which that happened.
enum RequestFate {
    /// The request was lost, or the server was down.
    Lost(EventId),
    InFlight,
    /// The request arrived, but the server has not answered.
    Arrived,
    /// The answer was sent.
    Answered(EventId),
    AnswerLost(EventId),
}

/// What had happened to a request by the time of `until`, and the id of the message that answered it.
fn trace_request(
    timeline: &Timeline,
    asked: &Event,
    request: MessageId,
    until: &Event,
) -> (RequestFate, Option<MessageId>) {
    let mut fate = RequestFate::InFlight;
    let mut answer = None;
    let EventKind::Asked { client, serial, .. } = asked.kind else {
        return (fate, answer);
    };
    timeline.replay_between(asked.at, until.at, |event| {
        // The replay goes by time, so it can include events just outside the attempt.
        if event.id <= asked.id || event.id >= until.id {
            return;
        }
        match event.kind {
            EventKind::RequestLost { message, .. } if message == request => fate = RequestFate::Lost(event.id),
            EventKind::RequestDelivered { message, .. } if message == request => fate = RequestFate::Arrived,
            EventKind::Answered {
                message,
                client: answered_client,
                serial: answered_serial,
                ..
            } if (answered_client, answered_serial) == (client, serial) => {
                answer = Some(message);
                fate = RequestFate::Answered(event.id);
            }
            EventKind::AnswerLost { message, .. } if answer == Some(message) => {
                fate = RequestFate::AnswerLost(event.id);
            }
            _ => {}
        }
    });
    (fate, answer)
}

/// A request that a client sent to one server and then gave up on.
struct FailedAttempt<'a, 'story> {
    timeline: &'a Timeline,
    narrator: &'story Narrator,
    causes: &'a [Event],
    /// The event in which the client sent the request.
    asked: &'a Event,
    /// The client's timeout.
    gave_up: &'a Event,
    server: NodeId,
}

/// The suspects. Each returns the line about its command, if it applies.
impl<'story> FailedAttempt<'_, 'story> {
    /// A command that dropped this very message. Unlike the other suspects, it returns the line about the loss.
    fn dropped_message(&self, lost: EventId) -> Option<&'story StoryLine> {
        let cause_id = self.timeline.event(lost)?.cause?;
        let cause = self.timeline.event(cause_id)?;
        let is_drop = matches!(cause.kind, EventKind::Commanded(Command::Drop { .. }));
        if is_drop { self.narrator.line(lost.0) } else { None }
    }

    fn lossy_network(&self) -> Option<&'story StoryLine> {
        last_setting_at_least(self.narrator, self.gave_up.id, LOSS_PPM_MIN, loss_ppm)
    }

    /// A delay of the request or the answer, or else a slow network.
    fn slow_delivery(&self, request: MessageId, answer: Option<MessageId>) -> Option<&'story StoryLine> {
        let delay_us = |command: &Command| match command {
            Command::Delay { message, by_us } if *message == request || Some(*message) == answer => Some(*by_us),
            _ => None,
        };
        let latency_us = |command: &Command| latency_us_max(command, Links::All);
        last_setting_at_least(self.narrator, self.gave_up.id, LONG_US, delay_us)
            .or_else(|| last_setting_at_least(self.narrator, self.gave_up.id, LONG_US, latency_us))
    }

    /// The slowest disk or link that the server had to wait for. Only the members that it could reach count, and a
    /// follower's only if there is no majority without the slow ones.
    fn slow_replication(&self) -> Option<&'story StoryLine> {
        let (configuration, rules) = self.timeline.configuration_after(self.gave_up, self.server)?;
        let members: Vec<NodeId> = configuration.members().collect();
        let mut faults = Faults::default();
        for line in self.narrator.lines_between(0, self.gave_up.id.0) {
            faults.update(&line.event, &members);
        }
        let takes_part = |member| faults.is_running(member) && faults.are_connected(self.server, member);
        let is_fast = |member| takes_part(member) && self.slowest_setting(member).is_none();
        if configuration.quorum_value(rules, is_fast) {
            return None;
        }
        let reachable = members.iter().copied().filter(|&member| takes_part(member));
        let slowest = reachable
            .filter_map(|member| self.slowest_setting(member))
            .max_by_key(|&(us, _)| us);
        slowest.map(|(_, line)| line)
    }

    /// The longest delay on the way to a member's disk and back, if it is long, and the line that set it.
    fn slowest_setting(&self, member: NodeId) -> Option<(u64, &'story StoryLine)> {
        let last = |value_of: &dyn Fn(&Command) -> Option<u64>| last_setting(self.narrator, self.gave_up.id, value_of);
        let disk = last(&|command| disk_write_us_max(command, member));
        let links = [(self.server, member), (member, self.server)]
            .into_iter()
            .filter(|(from, to)| from != to)
            .filter_map(|(from, to)| last(&|command| latency_us_max(command, Links::One { from, to })));
        links
            .chain(disk)
            .filter(|&(us, _)| us >= LONG_US)
            .max_by_key(|&(us, _)| us)
    }

    /// A fault of the server itself.
    fn server_fault(&self, until: EventId) -> Option<&'story StoryLine> {
        self.blocking_fault(None, until)
    }

    /// A fault of the server, or of the majority that the request needs.
    fn cluster_fault(&self, until: EventId) -> Option<&'story StoryLine> {
        let operation = self.causes.iter().find_map(|cause| match &cause.kind {
            EventKind::Called { operation, .. } => Some(operation),
            _ => None,
        })?;
        self.blocking_fault(Some(operation), until)
    }

    /// The fault that kept the server from answering between the request and an event. The server is assumed to be the
    /// leader, because any other server would have rejected the request. If `operation` is `None`, only the server's
    /// own faults count.
    fn blocking_fault(&self, operation: Option<&Operation>, until: EventId) -> Option<&'story StoryLine> {
        // Use the configuration and rules from the time when the client gave up.
        let (configuration, rules) = self.timeline.configuration_after(self.gave_up, self.server)?;
        let is_quorum = |answers: &dyn Fn(NodeId) -> bool| configuration.quorum_value(rules, answers);
        let members: Vec<NodeId> = configuration.members().collect();

        // Follow the faults through the story. Blame the line that began the ongoing outage, or else the line that
        // began the last outage that ended after the request.
        let mut faults = Faults::default();
        let mut ongoing_outage: Option<&StoryLine> = None;
        let mut ended_outage = None;
        for line in self.narrator.lines_between(0, until.0) {
            faults.update(&line.event, &members);
            if faults.can_answer(self.server, operation, is_quorum) {
                // An outage that ended before the request was sent cannot have delayed it.
                if ongoing_outage.is_some() && line.event.id > self.asked.id {
                    ended_outage = ongoing_outage;
                }
                ongoing_outage = None;
            } else if ongoing_outage.is_none() {
                ongoing_outage = Some(line);
            }
        }
        ongoing_outage.or(ended_outage)
    }
}

/// Finds the last command before an event that changed a setting, and returns the new value and its line. `value_of`
/// extracts the setting from a command, and returns `None` for unrelated commands.
fn last_setting(
    narrator: &Narrator,
    before: EventId,
    value_of: impl Fn(&Command) -> Option<u64>,
) -> Option<(u64, &StoryLine)> {
    let mut lines = narrator.lines_between(0, before.0).iter().rev();
    lines.find_map(|line| match &line.event.kind {
        EventKind::Commanded(command) => Some((value_of(command)?, line)),
        _ => None,
    })
}

/// The line of [`last_setting`], if the value is at least `least`.
fn last_setting_at_least(
    narrator: &Narrator,
    before: EventId,
    least: u64,
    value_of: impl Fn(&Command) -> Option<u64>,
) -> Option<&StoryLine> {
    last_setting(narrator, before, value_of).and_then(|(value, line)| (value >= least).then_some(line))
}

fn loss_ppm(command: &Command) -> Option<u64> {
    match command {
        Command::SetLoss { on: Links::All, ppm } => Some(*ppm),
        _ => None,
    }
}

fn latency_us_max(command: &Command, links: Links) -> Option<u64> {
    match command {
        Command::SetLatency { on, us_max, .. } if [Links::All, links].contains(on) => Some(*us_max),
        _ => None,
    }
}

fn disk_write_us_max(command: &Command, of: NodeId) -> Option<u64> {
    match command {
        Command::SetDisk { server, disk } if server.is_none_or(|server| server == of) => Some(disk.write_us_max),
        _ => None,
    }
}
