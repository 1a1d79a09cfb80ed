//! Resource limits for scripts. Any script ends within them, after a few seconds and a few hundred megabytes.

use std::collections::HashMap;

use raft_core::Body;

use crate::tally::EventTally;
use raft_sim::{Packet, World};

/// The maximum number of simulation steps.
const STEPS_MAX: u64 = 1_000_000;
/// The maximum number of steps, including those that were undone after a `when` timed out.
const ALL_STEPS_MAX: u64 = 2 * STEPS_MAX;
/// The maximum number of messages in flight.
const MESSAGES_MAX: usize = 50_000;
/// The maximum number of events.
const EVENTS_MAX: u64 = 5_000_000;
/// The maximum work for conditions: each event counts once, and each condition whenever it is evaluated.
const WORK_MAX: u64 = 50_000_000;

/// Counting the messages in flight takes linear time, so it is only done after this many more have been sent.
const SENT_PER_COUNT: u64 = 1_000;

/// Checks a running script against the limits.
#[derive(Debug, Default)]
pub(crate) struct Limits {
    /// How many messages had been sent when those in flight were last counted.
    sent: u64,
}

impl Limits {
    /// Describes the exceeded limit, if any, and how to stay within it. `steps` includes the undone steps.
    pub(crate) fn exceeded(&mut self, world: &World, steps: u64, tally: &EventTally) -> Option<String> {
        if world.steps() >= STEPS_MAX {
            let advice = "wait for less time, or make the workload's clients write less often";
            return Some(format!("the cluster has taken {} steps; {advice}", grouped(STEPS_MAX)));
        }
        if steps >= ALL_STEPS_MAX {
            let advice = "lower the patience, or wait for something that has not happened yet";
            return Some(format!(
                "the script has waited {} steps without success; {advice}",
                grouped(steps - world.steps())
            ));
        }
        if world.events() >= EVENTS_MAX {
            let advice = "wait for less time, or make the workload's clients write less often";
            return Some(format!("there have been {} events; {advice}", grouped(EVENTS_MAX)));
        }
        if tally.work() >= WORK_MAX {
            let advice = "wait for fewer conditions at once, or for less time";
            return Some(format!(
                "the conditions take too long to evaluate after each event; {advice}"
            ));
        }
        // The count goes down when a wait is undone.
        self.sent = self.sent.min(world.messages());
        if world.messages() - self.sent < SENT_PER_COUNT {
            return None;
        }
        self.sent = world.messages();
        let messages = world.in_flight().count();
        (messages >= MESSAGES_MAX).then(|| {
            let advice = "lower the latency, the duplication or the number of messages \"in flight\"";
            let messages = grouped(messages as u64);
            format!(
                "{messages} messages are in flight, most of them {}; {advice}",
                most_common(world)
            )
        })
    }
}

/// Describes the most common kind of message in flight.
fn most_common(world: &World) -> String {
    let mut counts: HashMap<String, u64> = HashMap::new();
    for in_flight in world.in_flight() {
        let what = match &in_flight.packet {
            Packet::Raft(message) => format!("{} from S{} to S{}", name(&message.body), message.from, message.to),
            Packet::Request(_) => "client requests".to_string(),
            Packet::Reply(_) => "replies to clients".to_string(),
        };
        *counts.entry(what).or_default() += 1;
    }
    let most_common = counts.iter().map(|(what, count)| (count, what)).max();
    most_common.map_or_else(String::new, |(_, what)| what.clone())
}

fn name<C>(body: &Body<C>) -> &'static str {
    match body {
        Body::AppendEntries(_) => "AppendEntries",
        Body::AppendEntriesReply { .. } | Body::AppendEntriesRejected { .. } => "replies to AppendEntries",
        Body::InstallSnapshot(_) => "snapshot chunks",
        Body::InstallSnapshotReply { .. } => "replies to snapshot chunks",
        _ => "election messages",
    }
}

/// A number with commas: 1,000,000.
fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let needs_comma = |at: usize| at > 0 && (digits.len() - at).is_multiple_of(3);
    let chars = digits.chars().enumerate();
    chars
        .flat_map(|(at, digit)| needs_comma(at).then_some(',').into_iter().chain([digit]))
        .collect()
}
