//! The first steps: four things that a new user should try once. Each step has several stages, and its tick belongs to
//! the current cluster.
//!
//! The stage is derived from the cluster's state, so it does not matter how the user got there. `plan` turns a stage
//! into the actions of the step's button.

mod plan;
mod writes;

use raft_core::{Node, NodeId, Term};
use raft_sim::{Command, Milestone, MilestoneKind, Server, Timeline, World, kv};

use super::majority::{
    down_servers, has_cuts, has_majority, is_down, is_majority_running, leader_in_minority, leader_of_majority, side_of,
};
use crate::model::first_steps::{CutOff, FirstStep, Intervention, Stage};
use crate::view::queries::leader_node;
use plan::Outcome;
pub(crate) use plan::Plan;
use writes::{UncommittedWrite, has_pending_request, has_written, is_write_pending, uncommitted_writes, user_writes};

const WRITE: usize = 0;
const CRASH_LEADER: usize = 1;
const CUT_LEADER_OFF: usize = 2;
const GO_BACK: usize = 3;
const STEPS: [usize; 4] = [WRITE, CRASH_LEADER, CUT_LEADER_OFF, GO_BACK];

/// The steps that the user has done, and the few facts about them that the cluster's state does not show.
#[derive(Clone, Debug, Default)]
pub(crate) struct FirstSteps {
    pub(crate) done: [bool; 4],
    /// The leader that the user crashed last, and its term.
    crashed: Option<(NodeId, Term)>,
    /// The step that the user requested while there was no leader.
    deferred: Option<usize>,
    /// Whether a step has just restarted servers.
    has_restarted: bool,
    /// The write that the cut-off leader had not committed when the user healed the network.
    uncommitted: Option<UncommittedWrite>,
}

impl FirstSteps {
    /// Call this before a command is recorded, while the timeline still shows what the command will change.
    pub(crate) fn before_command(&mut self, command: &Command, timeline: &Timeline) {
        self.deferred = None;
        self.has_restarted = false;
        self.done[GO_BACK] |= timeline.moment() < timeline.end();
        match command {
            Command::Crash { server } => {
                if let Some(leader) = timeline
                    .world()
                    .node_of(*server)
                    .filter(|node| node.leader_state().is_some())
                {
                    self.crashed = Some((*server, leader.current_term()));
                }
            }
            Command::Ask { .. } => {}
            Command::Heal { .. } | Command::HealAll => {
                self.uncommitted = UncommittedWrite::find(timeline).or(self.uncommitted);
            }
            _ => self.uncommitted = None,
        }
    }

    /// Call this after a plan's actions, because each of their commands clears what is remembered here.
    pub(crate) fn remember(&mut self, outcome: Outcome) {
        match outcome {
            Outcome::Taken => {}
            Outcome::Deferred(step) => self.deferred = Some(step),
            Outcome::CutOff { has_restarted } => self.has_restarted = has_restarted,
        }
    }

    /// The deferred step, as soon as a leader has committed an entry in its term.
    pub(crate) fn take_deferred(&mut self, world: &World) -> Option<usize> {
        let has_committed =
            |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
        self.deferred
            .take_if(|_| leader_of_majority(world).is_some_and(has_committed))
    }

    /// Updates the ticks and returns the steps at the cursor. The write's tick follows the latest write; the other
    /// steps stay done.
    pub(crate) fn view(&mut self, timeline: &Timeline) -> [FirstStep; 4] {
        let stages = STEPS.map(|step| self.stage(step, timeline));
        let newest_term = leader_node(timeline.world()).map(Node::current_term);
        self.done[WRITE] = has_written(timeline) && !is_write_pending(timeline);
        self.done[CRASH_LEADER] |= self.crashed.is_some_and(|(_, term)| newest_term > Some(term));
        self.done[CUT_LEADER_OFF] |= stages[CUT_LEADER_OFF] == Stage::Heal;
        STEPS.map(|step| FirstStep {
            is_done: self.done[step],
            stage: stages[step],
        })
    }

    /// What comes next in a step.
    pub(crate) fn stage(&self, step: usize, timeline: &Timeline) -> Stage {
        let world = timeline.world();
        if self.deferred == Some(step) {
            return Stage::AwaitLeader;
        }
        match (step, world.leader(), self.crashed) {
            (WRITE, ..) if leader_of_majority(world).is_some() && is_write_pending(timeline) => Stage::AwaitCommit,
            (CRASH_LEADER, None, Some((crashed, _))) if is_down(world, crashed) => Stage::AwaitElection(crashed.0),
            (CUT_LEADER_OFF, ..) => match (majority_repair(world), leader_in_minority(world)) {
                (Some(repair), _) => Stage::NoMajority(repair),
                (None, Some(old)) => self.stage_of_split(old, world),
                (None, None) => self
                    .uncommitted
                    .and_then(|write| write.fate(timeline))
                    .unwrap_or(Stage::Begin),
            },
            (GO_BACK, ..) if timeline.moment() < timeline.end() => {
                suggested_change(timeline).map_or(Stage::Begin, Stage::ChangePast)
            }
            _ => Stage::Begin,
        }
    }

    /// What comes next while the leader `old` is cut off from the majority.
    fn stage_of_split(&self, old: &Node<kv::Command>, world: &World) -> Stage {
        let Some(new) = leader_node(world).filter(|newest| newest.id() != old.id()) else {
            return Stage::AwaitSecondLeader(CutOff {
                leader: old.id().0,
                servers: side_of(world, old.id()).len() as u64,
                all: world.servers().len() as u64,
                has_restarted: self.has_restarted,
            });
        };
        let old_has_write = uncommitted_writes(world, old).next().is_some() || has_pending_request(world, old.id());
        let new_has_write = user_writes(world, new).next().is_some() || has_pending_request(world, new.id());
        match (new_has_write, old_has_write) {
            (false, false) => Stage::WriteToBoth([new.id().0, old.id().0]),
            (true, false) => Stage::WriteTo(old.id().0),
            (false, true) => Stage::WriteTo(new.id().0),
            (true, true) if user_writes(world, new).any(|(index, _)| index <= new.commit_index()) => Stage::Heal,
            (true, true) => Stage::AwaitCommit,
        }
    }
}

/// The change to the past with the most visible effect: crashing the current leader, or else the next one. If the
/// others could not elect a replacement, nothing would happen, so a repair is suggested instead.
fn suggested_change(timeline: &Timeline) -> Option<Intervention> {
    let world = timeline.world();
    if let Some(repair) = majority_repair(world) {
        return Some(repair);
    }
    let upcoming = elections(timeline).filter(|election| election.moment > timeline.moment());
    let leaders = world
        .leader()
        .into_iter()
        .chain(upcoming.filter_map(|election| election.server));
    let mut servers = leaders.chain(world.servers().iter().map(Server::id));
    let server = servers.find(|&server| !is_down(world, server))?;
    Some(match has_majority(world, Some(server)) {
        false if has_cuts(world) => Intervention::Heal,
        false if down_servers(world).next().is_some() => Intervention::Restart,
        _ => Intervention::Crash(server.0),
    })
}

/// The repair that lets a majority communicate again; `None` if one already can.
fn majority_repair(world: &World) -> Option<Intervention> {
    if has_majority(world, None) {
        None
    } else if is_majority_running(world) {
        Some(Intervention::Heal)
    } else {
        Some(Intervention::Restart)
    }
}

fn elections(timeline: &Timeline) -> impl Iterator<Item = &Milestone> {
    let milestones = timeline.milestones().iter();
    milestones.filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)))
}

#[cfg(test)]
mod tests {
    use raft_sim::Command;

    use crate::model::first_steps::{Intervention, Stage};
    use crate::model::network::Preset;
    use crate::session::{Action, Session};

    const FRAME_US: u64 = 16_667;

    fn after(session: &mut Session, us: u64) {
        let us = session.now_us() + us;
        session.update(Action::SeekTo { us });
    }

    fn done(session: &mut Session) -> [bool; 4] {
        session.scene().first_steps.map(|step| step.is_done)
    }

    fn stage(session: &mut Session, step_index: usize) -> Stage {
        session.scene().first_steps[step_index].stage
    }

    /// Plays until the step reaches another stage, and returns that stage.
    fn play_on(session: &mut Session, step_index: usize) -> Stage {
        let before = stage(session, step_index);
        session.update(Action::Play);
        for _ in 0..2_000 {
            session.tick(FRAME_US);
            session.bench.scenes.invalidate_all();
            if stage(session, step_index) != before {
                return stage(session, step_index);
            }
        }
        panic!("the step is stuck at {before:?}");
    }

    #[test]
    fn ticks_follow_what_the_user_has_done_in_this_cluster() {
        let mut session = Session::new(7);
        session.update(Action::SetWritesPerSecond { writes: 10 });
        after(&mut session, 1_000_000);
        assert_eq!(done(&mut session), [false; 4]);

        session.update(Action::WriteNext);
        assert!(!done(&mut session)[0], "not committed yet");
        after(&mut session, 500_000);
        assert_eq!(done(&mut session), [true, false, false, false]);

        let follower = session.scene().leader.unwrap() % 5 + 1;
        session.update(Action::Toggle { server: follower });
        session.update(Action::Toggle { server: follower });
        after(&mut session, 500_000);
        assert!(!done(&mut session)[1], "not the leader");

        let leader = session.scene().leader.unwrap();
        session.update(Action::Partition(Preset::LeaderInMinority));
        session.update(Action::WriteNextTo { server: leader });
        let mut rounds = 0..20_000;
        while session.scene().leaders.len() < 2 {
            rounds.next().expect("too many iterations");
            after(&mut session, 10_000);
        }
        let leaders = session.scene().leaders.clone();
        assert_eq!(*leaders, [leaders[0], leader], "the old leader does not know yet");
        assert_eq!(stage(&mut session, 2), Stage::WriteTo(leaders[0]), "only one side");
        session.update(Action::WriteNext);
        assert!(!done(&mut session)[2], "not committed yet");
        after(&mut session, 200_000);
        assert_eq!(done(&mut session), [true, false, true, false]);
        let own = session
            .scene()
            .clients
            .iter()
            .filter(|it| it.is_own && it.call.is_some())
            .count();
        assert_eq!(own, 1, "another client writes to the other side, and waits");
        session.update(Action::Do(Command::HealAll));

        session.update(Action::SeekTo { us: 1_000_000 });
        assert!(!done(&mut session)[3], "rewinding alone does not count");
        let leader = session.scene().leader.unwrap();
        session.update(Action::Toggle { server: leader });
        assert_eq!(
            done(&mut session),
            [false, false, true, true],
            "this branch has no write, and no new leader yet"
        );
        assert_eq!(stage(&mut session, 1), Stage::AwaitElection(leader));
        after(&mut session, 1_000_000);
        session.update(Action::WriteNext);
        after(&mut session, 500_000);
        assert_eq!(done(&mut session), [true; 4]);
        session.update(Action::WriteNext);
        assert!(!done(&mut session)[0], "the latest write is not committed yet");
        session.update(Action::Reset { seed: 1 });
        assert_eq!(done(&mut session), [false; 4]);
    }

    #[test]
    fn a_deferred_step_waits_for_a_leader() {
        for seed in 0..20 {
            for step_index in 0..4 {
                let mut session = Session::new(seed);
                session.update(Action::TakeFirstStep(step_index));
                assert_eq!(stage(&mut session, step_index), Stage::AwaitLeader);
                assert!(session.is_playing());
                let stage = play_on(&mut session, step_index);
                let leader = session.scene().first_steps;
                match step_index {
                    0 => assert_eq!((stage, session.scene().details.is_some()), (Stage::AwaitCommit, false)),
                    1 => assert!(matches!(stage, Stage::AwaitElection(_)), "{leader:?}"),
                    2 => assert!(matches!(stage, Stage::AwaitSecondLeader(_)), "{leader:?}"),
                    _ => assert!(matches!(stage, Stage::ChangePast(_)), "{leader:?}"),
                }
            }
        }
    }

    #[test]
    fn a_command_cancels_a_deferred_step() {
        let mut session = Session::new(7);
        session.update(Action::TakeFirstStep(1));
        session.update(Action::Crash { server: 1 });
        assert_eq!(stage(&mut session, 1), Stage::Begin);
    }

    #[test]
    fn the_partition_step_goes_through_every_stage() {
        for seed in 0..20 {
            let mut session = Session::new(seed);
            after(&mut session, 1_000_000);
            let old = session.scene().leader.unwrap();
            session.update(Action::TakeFirstStep(2));
            let Stage::AwaitSecondLeader(cut) = stage(&mut session, 2) else {
                panic!("expected AwaitSecondLeader");
            };
            assert_eq!(
                (cut.leader, cut.servers, cut.all, cut.has_restarted),
                (old, 2, 5, false)
            );
            let Stage::WriteToBoth([new, both]) = play_on(&mut session, 2) else {
                panic!("expected WriteToBoth");
            };
            assert_eq!((session.scene().leader, both), (Some(new), old));
            session.update(Action::TakeFirstStep(2));
            assert_eq!(stage(&mut session, 2), Stage::AwaitCommit);
            assert!(!done(&mut session)[2]);
            assert_eq!(play_on(&mut session, 2), Stage::Heal);
            assert!(done(&mut session)[2]);
            session.update(Action::TakeFirstStep(2));
            assert_eq!(stage(&mut session, 2), Stage::Begin, "not overwritten yet");
            assert!(session.world().network().cuts().next().is_none());
            let healed_us = session.now_us();
            assert_eq!(play_on(&mut session, 2), Stage::Overwritten(old));
            assert_eq!(play_on(&mut session, 2), Stage::WrittenAgain(old));
            session.update(Action::WriteNext);
            assert_eq!(stage(&mut session, 2), Stage::WrittenAgain(old), "the text stays");
            session.update(Action::SeekTo { us: healed_us / 2 });
            assert_eq!(stage(&mut session, 2), Stage::Begin);
        }
    }

    #[test]
    fn a_write_to_the_majority_alone_does_not_finish_the_partition_step() {
        let mut session = Session::new(7);
        after(&mut session, 1_000_000);
        session.update(Action::TakeFirstStep(2));
        assert!(matches!(play_on(&mut session, 2), Stage::WriteToBoth(_)));
        session.update(Action::WriteNext);
        for _ in 0..200 {
            after(&mut session, 1_000);
            assert!(!done(&mut session)[2]);
        }
    }

    #[test]
    fn a_step_says_that_it_has_restarted_servers() {
        let mut session = Session::new(7);
        after(&mut session, 1_000_000);
        let follower = session.scene().leader.unwrap() % 5 + 1;
        session.update(Action::Crash { server: follower });
        session.update(Action::TakeFirstStep(2));
        let cut = stage(&mut session, 2);
        assert!(
            matches!(cut, Stage::AwaitSecondLeader(cut) if cut.has_restarted),
            "{cut:?}"
        );
    }

    #[test]
    fn the_crash_step_restores_a_majority_first() {
        let mut session = Session::new(7);
        for server in 1..=3 {
            session.update(Action::Crash { server });
        }
        session.update(Action::TakeFirstStep(1));
        assert!(matches!(play_on(&mut session, 1), Stage::AwaitElection(_)));
    }

    #[test]
    fn changing_the_past_has_a_visible_effect() {
        for seed in 0..20 {
            let mut session = Session::new(seed);
            after(&mut session, 1_000_000);
            let leader = session.scene().leader.unwrap();
            session.update(Action::SeekTo { us: 900_000 });
            assert_eq!(stage(&mut session, 3), Stage::ChangePast(Intervention::Crash(leader)));

            after(&mut session, 100_000);
            session.update(Action::Partition(Preset::LeaderInMinority));
            after(&mut session, 1_000_000);
            let end_us = session.now_us();
            // Two of the three on the larger side would be left, and no side could elect a leader.
            session.update(Action::SeekTo { us: end_us - 100_000 });
            assert_eq!(stage(&mut session, 3), Stage::ChangePast(Intervention::Heal));
            session.update(Action::TakeFirstStep(3));
            assert!(done(&mut session)[3]);
            assert!(session.world().network().cuts().next().is_none());
        }
    }

    #[test]
    fn without_a_majority_the_steps_say_what_helps() {
        let mut session = Session::new(7);
        after(&mut session, 1_000_000);
        session.update(Action::Partition(Preset::LeaderInMinority));
        after(&mut session, 1_000_000);
        assert!(!matches!(stage(&mut session, 2), Stage::NoMajority(_)));
        let leader = session.scene().leader.unwrap();
        session.update(Action::Crash { server: leader });
        assert_eq!(stage(&mut session, 2), Stage::NoMajority(Intervention::Heal));
        session.update(Action::Do(Command::HealAll));
        assert!(!matches!(stage(&mut session, 2), Stage::NoMajority(_)));
        let others = (1..=5).filter(|&server| server != leader);
        others
            .take(2)
            .for_each(|server| session.update(Action::Crash { server }));
        assert_eq!(stage(&mut session, 2), Stage::NoMajority(Intervention::Restart));
        after(&mut session, 100_000);
        session.update(Action::SeekTo {
            us: session.now_us() - 50_000,
        });
        assert_eq!(stage(&mut session, 3), Stage::ChangePast(Intervention::Restart));
        session.update(Action::TakeFirstStep(3));
        assert!(!matches!(stage(&mut session, 2), Stage::NoMajority(_)));
    }
}
