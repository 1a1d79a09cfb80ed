//! What the button of a first step does at each stage, expressed as actions that the user could take by hand.

use raft_core::NodeId;
use raft_sim::{Command, Timeline, World};

use super::{CRASH_LEADER, GO_BACK, WRITE, elections};
use crate::model::Action;
use crate::model::first_steps::{Intervention, Stage};
use crate::model::network::partition_of_sides;
use crate::model::situation::{Situation, Standing};
use crate::view::queries::down_servers;

pub(crate) struct Plan {
    pub(crate) actions: Vec<Action>,
    /// Whether the step has to wait for a leader once the actions are done.
    pub(crate) is_deferred: bool,
}

impl Plan {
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

    fn begin(step: usize, situation: &Situation, timeline: &Timeline) -> Plan {
        if step == GO_BACK && elections(timeline).next().is_some() {
            // Rewind to the middle of the history.
            let us = timeline.end().at.0 / 2;
            return Plan::of([Action::Pause, Action::SeekTo { us }]);
        }
        let world = timeline.world();
        match (step, situation.sound_leader().map(|leader| NodeId(leader.server))) {
            (_, None) => Plan::defer(situation, world),
            (WRITE, Some(_)) => Plan::of([Action::WriteNext]),
            (CRASH_LEADER, Some(leader)) => Plan::of([Action::Crash { server: leader.0 }]),
            (_, Some(leader)) => Plan::cut_off(leader, world),
        }
    }

    /// Waits for an election, and first repairs the cluster if it cannot hold one.
    fn defer(situation: &Situation, world: &World) -> Plan {
        let is_blocked = situation.leaders.iter().any(|leader| leader.standing == Standing::Deaf);
        let actions = if situation.shortage.is_some() || is_blocked {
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
        let from_leader = |id: u64| (id + servers - leader.0) % servers;
        let sides: Vec<bool> = (1..=servers).map(|id| from_leader(id) < (servers - 1) / 2).collect();
        let partition = Action::DoAll(partition_of_sides(&sides).into_iter().collect());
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
