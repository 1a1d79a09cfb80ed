//! Resource limits for scripts. They stop any script within a few seconds and a few hundred megabytes.

use std::cmp::Reverse;
use std::collections::HashMap;

use playground_text::{Text, failures, hints, mistakes};
use raft_core::Body;

use crate::tally::EventTally;
use playground_text::grouped;
use raft_sim::{MessageId, Packet, World};

const STEPS_MAX: u64 = 1_000_000;
/// The maximum number of steps, including those that were undone after a `when` timed out.
const ALL_STEPS_MAX: u64 = 2 * STEPS_MAX;
/// The maximum number of messages in flight.
const MESSAGES_MAX: usize = 50_000;
const EVENTS_MAX: u64 = 5_000_000;
/// The maximum work spent on conditions. Each event and each evaluation of a condition counts as one unit.
const WORK_MAX: u64 = 50_000_000;

/// The maximum number of failures that a script reports. The script continues after that.
pub(crate) const FAILURES_MAX: usize = 100;

/// Counting the messages in flight takes linear time, so it is only done after this many more have been sent.
const SENT_PER_COUNT: u64 = 1_000;

/// Checks a running script against the limits.
#[derive(Debug, Default)]
pub(crate) struct Limits {
    /// How many messages had been sent when those in flight were last counted.
    sent_at_last_count: u64,
}

impl Limits {
    /// Describes the exceeded limit, if any, and how to stay within it. `steps` includes the undone steps.
    pub(crate) fn exceeded(&mut self, world: &World, steps: u64, tally: &EventTally) -> Option<Text> {
        let exceeded = |limit, hint| Some(mistakes::with_hint(limit, hint));
        if world.steps() >= STEPS_MAX {
            return exceeded(failures::too_many_steps(&grouped(STEPS_MAX)), hints::shorten_run());
        }
        if steps >= ALL_STEPS_MAX {
            let undone = grouped(steps - world.steps());
            return exceeded(failures::too_many_waits(&undone), hints::lower_patience());
        }
        if world.events() >= EVENTS_MAX {
            return exceeded(failures::too_many_events(&grouped(EVENTS_MAX)), hints::shorten_run());
        }
        if tally.work() >= WORK_MAX {
            return exceeded(failures::too_much_work(), hints::fewer_conditions());
        }

        // Rewinding a wait restores an earlier world, which has sent fewer messages.
        self.sent_at_last_count = self.sent_at_last_count.min(world.messages());
        if world.messages() - self.sent_at_last_count < SENT_PER_COUNT {
            return None;
        }
        self.sent_at_last_count = world.messages();
        let messages = world.in_flight().count();
        if messages < MESSAGES_MAX {
            return None;
        }
        let limit = failures::too_many_messages(&grouped(messages as u64), most_common(world)?);
        exceeded(limit, hints::fewer_messages())
    }
}

/// Describes the most common kind of message in flight. A tie goes to the kind with the oldest message.
fn most_common(world: &World) -> Option<Text> {
    let mut kinds: HashMap<Text, (u64, MessageId)> = HashMap::new();
    for in_flight in world.in_flight() {
        let kind = match &in_flight.packet {
            Packet::Raft(message) => failures::between(describe_kind(&message.body), message.from.0, message.to.0),
            Packet::Request(_) => failures::requests(),
            Packet::Reply(_) => failures::replies(),
        };
        let (count, oldest) = kinds.entry(kind).or_insert((0, in_flight.id));
        *count += 1;
        *oldest = in_flight.id.min(*oldest);
    }
    let most_common = kinds
        .into_iter()
        .max_by_key(|&(_, (count, oldest))| (count, Reverse(oldest)));
    most_common.map(|(kind, _)| kind)
}

fn describe_kind<C>(body: &Body<C>) -> Text {
    match body {
        Body::AppendEntries(_) => failures::append_entries(),
        Body::AppendEntriesReply { .. } | Body::AppendEntriesRejected { .. } => failures::append_entries_replies(),
        Body::InstallSnapshot(_) => failures::snapshot_chunks(),
        Body::InstallSnapshotReply { .. } => failures::snapshot_replies(),
        _ => failures::election_messages(),
    }
}
