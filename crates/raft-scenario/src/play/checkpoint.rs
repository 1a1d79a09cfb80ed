//! Saves a running script's cluster, so that a wait that comes to nothing can be undone.

use raft_core::{Instant, NodeId};
use raft_sim::World;

use super::runner::{FaultRule, ScriptRunner};
use crate::ending::Endings;
use crate::tally::{Epoch, LatestState};

/// The state that is restored after a wait times out.
#[derive(Debug)]
pub(super) struct Checkpoint {
    world: World,
    latest: LatestState,
    command_count: usize,
    event_count: usize,
    messages_seen: u64,
    fault_rules: Vec<FaultRule>,
    election_delays: Vec<(Instant, NodeId)>,
    endings: Endings,
}

impl ScriptRunner {
    pub(super) fn save_checkpoint(&self) -> Box<Checkpoint> {
        Box::new(Checkpoint {
            world: self.world.clone(),
            latest: self.tally.latest().clone(),
            command_count: self.recording.commands.len(),
            event_count: self.events.len(),
            messages_seen: self.messages_seen,
            fault_rules: self.fault_rules.clone(),
            election_delays: self.election_delays.clone(),
            endings: self.endings.clone(),
        })
    }

    /// Undoes everything since the start of an epoch.
    pub(super) fn restore(&mut self, checkpoint: Checkpoint, epoch: Epoch) {
        self.tally.forget_since(epoch, checkpoint.latest);
        self.world = checkpoint.world;
        self.recording.truncate(checkpoint.command_count);
        self.events.truncate(checkpoint.event_count);
        self.messages_seen = checkpoint.messages_seen;
        self.fault_rules = checkpoint.fault_rules;
        self.election_delays = checkpoint.election_delays;
        self.endings = checkpoint.endings;
    }
}
