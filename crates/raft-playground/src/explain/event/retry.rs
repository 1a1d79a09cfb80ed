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

/// The line about the user's action that lost or delayed the request or the answer, or that kept the server from
/// answering.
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
        asked,
        gave_up: event,
        server: to,
    };

    // Each suspect returns the line about its command, if it applies.
    let dropped = |lost: EventId| {
        let command = timeline.event(timeline.event(lost)?.cause?)?;
        let is_drop = matches!(command.kind, EventKind::Commanded(Command::Drop { .. }));
        if is_drop { narrator.line(lost.0) } else { None }
    };
    let server_fault = |until: EventId| {
        let operation = causes.iter().find_map(|cause| match &cause.kind {
            EventKind::Called { operation, .. } => Some(operation),
            _ => None,
        })?;
        blocking_fault(timeline, narrator, &attempt, Some(operation), until)
    };
    // A paused server does not receive messages.
    let stopped = || blocking_fault(timeline, narrator, &attempt, None, event.id);
    let lossy = || last_setting_at_least(narrator, event.id, LOSS_PPM_MIN, loss_ppm);
    let slow = || last_setting_at_least(narrator, event.id, LONG_US, latency_us_max);
    let slow_disk = || last_setting_at_least(narrator, event.id, LONG_US, disk_write_us_max);
    let (fate, answer) = trace_request(timeline, asked, request, event);
    let delayed = || {
        last_setting_at_least(narrator, event.id, LONG_US, |command| match command {
            Command::Delay { message, by_us } if *message == request || Some(*message) == answer => Some(*by_us),
            _ => None,
        })
    };

    match fate {
        RequestFate::Lost(lost) => dropped(lost).or_else(|| server_fault(event.id)).or_else(lossy),
        RequestFate::AnswerLost(lost) => dropped(lost).or_else(lossy),
        RequestFate::InFlight => stopped().or_else(delayed).or_else(slow),
        // A refusal needs no majority, so only the server's own faults can explain it.
        RequestFate::Answered(answered) if turned_away_by.is_some() => {
            blocking_fault(timeline, narrator, &attempt, None, answered)
        }
        // The answer is in flight, but too late.
        RequestFate::Answered(answered) => server_fault(answered).or_else(delayed).or_else(slow),
        RequestFate::Arrived => server_fault(event.id).or_else(slow_disk),
    }
}

/// Latencies and disk writes at least this long can make an answer late.
const LONG_US: u64 = 100_000;
/// Any loss at all can explain a lost message.
const LOSS_PPM_MIN: u64 = 1;

/// Finds the last command before an event that changed a setting, and returns its line if the new value is at least
/// `least`. `value` extracts the setting from a command, and returns `None` for unrelated commands.
fn last_setting_at_least(
    narrator: &Narrator,
    before: EventId,
    least: u64,
    value: impl Fn(&Command) -> Option<u64>,
) -> Option<&StoryLine> {
    let mut lines = narrator.lines_between(0, before.0).iter().rev();
    let (line, value) = lines.find_map(|line| match &line.event.kind {
        EventKind::Commanded(command) => Some((line, value(command)?)),
        _ => None,
    })?;
    (value >= least).then_some(line)
}

fn loss_ppm(command: &Command) -> Option<u64> {
    match command {
        Command::SetLoss { on: Links::All, ppm } => Some(*ppm),
        _ => None,
    }
}

fn latency_us_max(command: &Command) -> Option<u64> {
    match command {
        Command::SetLatency {
            on: Links::All, us_max, ..
        } => Some(*us_max),
        _ => None,
    }
}

fn disk_write_us_max(command: &Command) -> Option<u64> {
    match command {
        Command::SetDisk { disk, .. } => Some(disk.write_us_max),
        _ => None,
    }
}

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
struct FailedAttempt<'a> {
    asked: &'a Event,
    gave_up: &'a Event,
    server: NodeId,
}

/// The line about the fault that kept the server from answering between the request and an event. The server is assumed
/// to be the leader, because any other server would have rejected the request. If `operation` is `None`, only the
/// server's own faults count.
fn blocking_fault<'a>(
    timeline: &Timeline,
    narrator: &'a Narrator,
    attempt: &FailedAttempt<'_>,
    operation: Option<&Operation>,
    until: EventId,
) -> Option<&'a StoryLine> {
    let FailedAttempt { asked, gave_up, server } = *attempt;
    // Use the configuration and rules from the time when the client gave up.
    let (configuration, rules) = timeline.configuration_after(gave_up, server)?;
    let is_quorum = |answers: &dyn Fn(NodeId) -> bool| configuration.quorum_value(rules, answers);
    let members: Vec<NodeId> = configuration.members().collect();

    // Follow the faults through the story. Blame the line that began the ongoing outage, or else the line that began
    // the last outage that ended after the request.
    let mut faults = Faults::default();
    let mut ongoing: Option<&StoryLine> = None;
    let mut ended = None;
    for line in narrator.lines_between(0, until.0) {
        faults.update(&line.event, &members);
        match (ongoing, faults.can_answer(server, operation, is_quorum)) {
            (None, false) => ongoing = Some(line),
            (Some(fault), true) => {
                if line.event.id > asked.id {
                    ended = Some(fault);
                }
                ongoing = None;
            }
            _ => {}
        }
    }
    ongoing.or(ended)
}
