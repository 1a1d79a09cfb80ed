//! What the button of a first step does at each stage, expressed as actions that the user could take by hand.

use raft_core::{Node, NodeId};
use raft_sim::{Command, Timeline, World};

use super::{CRASH_LEADER, GO_BACK, WRITE, elections};
use crate::model::Action;
use crate::model::first_steps::{Intervention, Stage};
use crate::model::network::partition_of_sides;
use crate::session::majority::{down_servers, has_majority, leader_of_majority};

pub(crate) struct Plan {
    pub(crate) actions: Vec<Action>,
    pub(crate) outcome: Outcome,
}

/// What the first steps must remember once a plan's actions are done.
#[derive(Clone, Copy)]
pub(crate) enum Outcome {
    Taken,
    /// This step has to wait for a leader.
    Deferred(usize),
    CutOff {
        has_restarted: bool,
    },
}

impl Plan {
    pub(crate) fn new(step: usize, stage: Stage, timeline: &Timeline) -> Plan {
        let write_to = |server| Action::WriteNextTo { server };
        match stage {
            Stage::Begin
            | Stage::AwaitLeader
            | Stage::Overwritten(_)
            | Stage::WrittenAgain(_)
            | Stage::NoMajority(_) => Plan::begin(step, timeline),
            Stage::AwaitElection(_) | Stage::AwaitSecondLeader(_) | Stage::AwaitCommit => Plan::of([]),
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
            outcome: Outcome::Taken,
        }
    }

    fn begin(step: usize, timeline: &Timeline) -> Plan {
        if step == GO_BACK && elections(timeline).next().is_some() {
            let us = timeline.end().at.0 / 2;
            return Plan::of([Action::Pause, Action::SeekTo { us }]);
        }
        let world = timeline.world();
        match (step, leader_of_majority(world).map(Node::id)) {
            (_, None) => Plan::defer(step, world),
            (WRITE, Some(_)) => Plan::of([Action::WriteNext]),
            (CRASH_LEADER, Some(leader)) => Plan::of([Action::Crash { server: leader.0 }]),
            (_, Some(leader)) => Plan::cut_off(leader, world),
        }
    }

    /// Waits for an election, and first repairs the cluster if it has no majority to hold one.
    fn defer(step: usize, world: &World) -> Plan {
        let actions = match has_majority(world, None) {
            true => Vec::new(),
            false => vec![restart_all(world), Action::Do(Command::HealAll)],
        };
        Plan {
            actions,
            outcome: Outcome::Deferred(step),
        }
    }

    /// Puts the leader in a minority. Crashed servers restart first, or the other side might have no majority either.
    fn cut_off(leader: NodeId, world: &World) -> Plan {
        let servers = world.servers().len() as u64;
        let from_leader = |id: u64| (id + servers - leader.0) % servers;
        let sides: Vec<bool> = (1..=servers).map(|id| from_leader(id) < (servers - 1) / 2).collect();
        let partition = Action::DoAll(partition_of_sides(&sides).into_iter().collect());
        let has_restarted = down_servers(world).next().is_some();
        Plan {
            actions: vec![restart_all(world), partition],
            outcome: Outcome::CutOff { has_restarted },
        }
    }
}

fn restart_all(world: &World) -> Action {
    Action::DoAll(down_servers(world).map(|server| Command::Restart { server }).collect())
}
