//! Decides what a button in the *first steps* does. They are the checklist for new users: write a value, crash the
//! leader, cut the leader off, and change the past.
//!
//! Each step has one button, whose effect depends on the step's [`Stage`]. For example, "cut the leader off" first
//! partitions the network, later writes to both leaders, and finally heals the network. A button only takes actions
//! that the user could take by hand.

use playground_model::Action;
use playground_model::first_steps::{Intervention, Stage};
use playground_model::network::partition_of_sides;
use playground_model::situation::{Situation, Standing};
use playground_view::queries::down_servers;
use raft_core::NodeId;
use raft_sim::{Command, Timeline, World};

use super::{CRASH_LEADER, GO_BACK, WRITE, elections};

/// The effect of one click.
pub(crate) struct Plan {
    pub(crate) actions: Vec<Action>,
    /// Whether the step has to wait for a leader once the actions are done.
    pub(crate) is_deferred: bool,
}

impl Plan {
    /// Plans a click on a button. `step` is its position in the checklist, such as [`WRITE`].
    pub(crate) fn new(step: usize, stage: Stage, situation: &Situation, timeline: &Timeline) -> Plan {
        let write_to = |server| Action::WriteNextTo { server };
        match stage {
            Stage::Begin | Stage::NoMajority(_) => Plan::begin(step, situation, timeline),
            Stage::AwaitLeader | Stage::AwaitSecondLeader | Stage::AwaitCommit => Plan::of([]),
            Stage::WriteToBoth(leaders) => Plan::of(leaders.map(write_to)),
            Stage::WriteTo(leader) => Plan::of([write_to(leader)]),
            Stage::Heal | Stage::ChangePast(Intervention::Heal) => Plan::of([Action::Do(Command::HealAll)]),
            Stage::ChangePast(Intervention::Crash(server)) => Plan::of([Action::Crash { server }]),
            Stage::ChangePast(Intervention::Restart) => Plan::of([restart_all(timeline.world())]),
        }
    }

    fn of(actions: impl Into<Vec<Action>>) -> Plan {
        Plan {
            actions: actions.into(),
            is_deferred: false,
        }
    }

    /// Starts a step, or defers it if it needs a leader and no leader can commit.
    fn begin(step: usize, situation: &Situation, timeline: &Timeline) -> Plan {
        // Once there has been an election, there is a past to change. Rewind to just before the partition, so that no
        // earlier step is half done, or else to the middle of the history.
        if step == GO_BACK && elections(timeline).next().is_some() {
            let mut commands = timeline.recording().commands.iter();
            let partition = commands.rfind(|(_, command)| matches!(command, Command::Partition { .. }));
            let us = partition.map_or(timeline.end().at.0 / 2, |(moment, _)| moment.at.0.saturating_sub(1));
            return Plan::of([Action::Pause, Action::SeekTo { us }]);
        }

        let world = timeline.world();
        let Some(leader) = situation.sound_leader() else {
            return Plan::defer(situation, world);
        };
        match step {
            WRITE => Plan::of([Action::WriteNext]),
            CRASH_LEADER => Plan::of([Action::Crash { server: leader.server }]),
            // This is `CUT_LEADER_OFF`. A leader implies an election, so `GO_BACK` has returned above.
            _ => Plan::cut_off(NodeId(leader.server), world),
        }
    }

    /// Waits for an election, and first repairs the cluster if it cannot hold one.
    fn defer(situation: &Situation, world: &World) -> Plan {
        let lacks_majority = situation.shortage.is_some();
        // A deaf leader gets too few replies to commit, but its heartbeats keep the others from campaigning.
        let has_deaf_leader = situation.leaders.iter().any(|leader| leader.standing == Standing::Deaf);
        let actions = if lacks_majority || has_deaf_leader {
            vec![restart_all(world), Action::Do(Command::HealAll)]
        } else {
            Vec::new()
        };
        Plan {
            actions,
            is_deferred: true,
        }
    }

    /// Puts the leader in a minority. Crashed servers restart first, or the other side might have no majority either.
    fn cut_off(leader: NodeId, world: &World) -> Plan {
        let servers = world.servers().len() as u64;
        // The minority is the leader and the next servers around the ring: with 5 servers and leader S5, S5 and S1.
        let minority_size = (servers - 1) / 2;
        let distance_from_leader = |id: u64| (id + servers - leader.0) % servers;
        let is_in_minority: Vec<bool> = (1..=servers)
            .map(|id| distance_from_leader(id) < minority_size)
            .collect();
        let partition = Action::DoAll(partition_of_sides(&is_in_minority).into_iter().collect());
        Plan::of([restart_all(world), partition])
    }
}

/// Restarts every crashed server and resumes every paused one.
fn restart_all(world: &World) -> Action {
    let paused = world
        .running_nodes()
        .map(raft_core::Node::id)
        .filter(|&server| world.is_paused(server));
    let restarts = down_servers(world).map(|server| Command::Restart { server });
    let resumes = paused.map(|server| Command::Resume { server });
    Action::DoAll(restarts.chain(resumes).collect())
}
