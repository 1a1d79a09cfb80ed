//! Crashes, partitions, repairs and writes that happen by themselves.
//!
//! Each *turn* is one ordinary command at the end of the history. What it is and when it comes depend only on that
//! history and its seed, not on the frames. A link therefore replays the turns without the switch for random faults.

use std::collections::BTreeMap;

use playground_model::network::partition_of_sides;
use playground_model::random_faults::FaultCounts;
use playground_view::queries::{down_servers, has_cuts, past_commands};
use playground_view::situation::{lacks_majority, situation_at};
use raft_core::{Node, NodeId, Random};
use raft_sim::{Command, Instant, Moment, Timeline, World};

use super::first_steps::has_established_leader;
use super::requests::Requests;

/// The next turn waits for the cluster to recover, but for no more than this many of the longest election timeouts.
const TIMEOUTS_MAX: u64 = 2;
/// A fault that would leave no majority is allowed in one of this many turns.
const RECKLESS_TURNS: u64 = 10;
const COMMANDS_MAX: usize = 4_000;

#[derive(Clone, Debug)]
pub(crate) struct RandomFaults {
    /// When the next turn is due. `None` until it has been scheduled.
    due: Option<Instant>,
    /// The moments of the turns, in any branch, sorted.
    turns: Vec<Moment>,
}

impl RandomFaults {
    /// The first turn comes as soon as the cursor is at the end of the history.
    pub(crate) fn new(timeline: &Timeline) -> RandomFaults {
        RandomFaults {
            due: Some(timeline.end().at),
            turns: Vec::new(),
        }
    }

    pub(crate) fn reschedule(&mut self) {
        self.due = None;
    }

    /// Chooses the time of the next turn, unless it is still to come or the cursor is in the past.
    pub(crate) fn schedule(&mut self, timeline: &Timeline) {
        if self.due(timeline).is_none() && timeline.moment() == timeline.end() && !has_commands_to_come(timeline) {
            self.due = Some(recovered_at(timeline));
        }
    }

    pub(crate) fn due(&self, timeline: &Timeline) -> Option<Instant> {
        self.due
            .filter(|&due| due >= timeline.end().at && !has_commands_to_come(timeline))
    }

    /// Notes that the last command was a turn.
    pub(crate) fn add_turn(&mut self, timeline: &Timeline) {
        if let Some((moment, _)) = timeline.recording().commands.last()
            && let Err(position) = self.turns.binary_search(moment)
        {
            self.turns.insert(position, *moment);
        }
    }

    pub(crate) fn counts(&self, timeline: &Timeline) -> FaultCounts {
        let world = timeline.world();
        // A client is answered in order, so its unanswered requests are its last ones.
        let mut unanswered: BTreeMap<_, usize> = world
            .clients()
            .iter()
            .map(|client| (client.id(), client.queued() + usize::from(client.call().is_some())))
            .collect();
        let mut counts = FaultCounts::default();
        // Both lists are sorted, so walking them together saves a search for each command.
        let mut turns = self.turns.iter().rev().peekable();
        for (moment, command) in past_commands(timeline).iter().rev() {
            while turns.next_if(|&turn| turn > moment).is_some() {}
            let is_turn = turns.peek() == Some(&moment);
            match command {
                Command::Ask { client, .. } => match unanswered.get_mut(client) {
                    Some(count @ 1..) => *count -= 1,
                    _ => counts.confirmed_writes += u64::from(is_turn),
                },
                Command::Crash { .. } | Command::Partition { .. } => counts.faults += u64::from(is_turn),
                _ => {}
            }
        }
        counts
    }
}

/// A link or an example can have commands beyond the furthest moment that has been played.
fn has_commands_to_come(timeline: &Timeline) -> bool {
    let last = timeline.recording().commands.last();
    last.is_some_and(|(moment, _)| moment.step >= timeline.end().step)
}

/// When there is a leader again and the writes are answered, to the nearest heartbeat interval.
fn recovered_at(timeline: &Timeline) -> Instant {
    let settings = timeline.world().settings();
    let mut at = timeline.world().now();
    let deadline = at.after_us(TIMEOUTS_MAX * settings.election_timeout_us_max);
    let mut copy = timeline.fork();
    loop {
        at = at.after_us(settings.heartbeat_interval_us);
        copy.advance_to(at);
        let situation = situation_at(&copy);
        let is_answered = situation.writes.iter().all(|write| write.asked.is_none());
        let has_recovered = has_established_leader(&situation, &copy) && is_answered;
        if has_recovered || situation.shortage.is_some() || at >= deadline {
            return at;
        }
    }
}

/// The command of the turn at the cursor; `None` once the history is about to outgrow a link.
pub(crate) fn choose(timeline: &Timeline) -> Option<Command> {
    let world = timeline.world();
    let recording = timeline.recording();
    if recording.commands.len() >= COMMANDS_MAX {
        return None;
    }
    let mut random = Random::new(Random::new(recording.seed).next_u64() ^ world.now().0);
    let situation = situation_at(timeline);

    // A write after each fault makes the logs differ, which is what puts Raft's rules to the test.
    let last = recording.commands.last().map(|(_, command)| command);
    let write = Some(Requests::new(timeline).write_next());
    if situation.sound_leader().is_some() && matches!(last, Some(Command::Crash { .. } | Command::Partition { .. })) {
        return write;
    }

    let mut choices = faults(timeline, &mut random);
    if situation.shortage.is_some() || random.between(1, RECKLESS_TURNS) > 1 {
        choices.retain(|fault| leaves_majority(fault, world));
    }
    choices.extend(down_servers(world).map(|server| Command::Restart { server }));
    choices.extend(has_cuts(world).then_some(Command::HealAll));
    pick(&choices, &mut random).or(write)
}

/// Crashing the leader, crashing any server, and cutting off some neighbors in the ring.
fn faults(timeline: &Timeline, random: &mut Random) -> Vec<Command> {
    let world = timeline.world();
    let running: Vec<NodeId> = world.running_nodes().map(Node::id).collect();
    let victims = [world.leader(), pick(&running, random)].into_iter().flatten();
    let mut faults: Vec<Command> = victims.map(|server| Command::Crash { server }).collect();

    let servers = world.servers().len() as u64;
    if !has_cuts(world) {
        let offset = random.between(1, servers);
        let size = random.between(1, (servers / 2).max(1));
        let sides: Vec<bool> = (0..servers).map(|nth| (nth + offset) % servers < size).collect();
        faults.extend(partition_of_sides(&sides));
    }
    faults
}

fn leaves_majority(fault: &Command, world: &World) -> bool {
    let mut copy = world.clone();
    copy.command(fault, &mut ());
    !lacks_majority(&copy)
}

fn pick<T: Clone>(choices: &[T], random: &mut Random) -> Option<T> {
    let last = choices.len().checked_sub(1)?;
    Some(choices[random.between(0, last as u64) as usize].clone())
}
