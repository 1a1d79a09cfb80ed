//! The first steps: what a new user should try once. Each step has several stages, and its tick belongs to the
//! current cluster.
//!
//! The next stage is derived from the cluster's state, so it does not matter how the user got there.

use raft_core::{Index, Node, NodeId, Payload, Term};
use raft_sim::{ClientId, Command, Milestone, MilestoneKind, Moment, Operation, Serial, Server, World, kv};

use super::{Session, links, opening};
use crate::model::Action;
use crate::model::first_steps::{CutOff, FirstStep, Intervention, Stage};
use crate::model::network::partition_of_sides;
use crate::view::queries::{leader_node, running_nodes, workload_clients};

const WRITE: usize = 0;
const CRASH_LEADER: usize = 1;
const CUT_LEADER_OFF: usize = 2;
const GO_BACK: usize = 3;

/// Which of the first steps the user has done, and what is needed to notice the next one.
#[derive(Clone, Debug, Default)]
pub(super) struct FirstSteps {
    done: [bool; 4],
    /// The leader that the user crashed last, and its term.
    crashed: Option<(NodeId, Term)>,
    /// The step that the user requested while there was no leader.
    deferred: Option<usize>,
    /// Whether a step has just restarted servers.
    has_restarted: bool,
    /// What the leader that was cut off could not commit before the user healed the network.
    uncommitted: Option<UncommittedWrite>,
}

/// A write in the log of a leader without a majority.
#[derive(Clone, Copy, Debug)]
struct UncommittedWrite {
    healed_at: Moment,
    leader: NodeId,
    index: Index,
    term: Term,
    client: ClientId,
    serial: Serial,
}

impl Session {
    pub fn first_steps_done(&self) -> [bool; 4] {
        self.first_steps.done
    }

    /// Ticks off what the user has done before a reload, and restores the first visit's pace.
    pub fn restore_first_steps(&mut self, done: [bool; 4], is_paced: bool) {
        (self.first_steps.done, self.is_paced) = (done, is_paced);
        self.scene_cache.invalidate_all();
    }

    /// Tracks what a command is about to do.
    pub(super) fn before_command(&mut self, command: &Command) {
        let is_in_past = self.timeline.moment() < self.timeline.end();
        let world = self.timeline.world();
        let steps = &mut self.first_steps;
        steps.deferred = None;
        steps.has_restarted = false;
        steps.done[GO_BACK] |= is_in_past;
        match command {
            Command::Crash { server } => {
                let node = world.server(*server).and_then(Server::node);
                if let Some(leader) = node.filter(|node| node.leader_state().is_some()) {
                    steps.crashed = Some((*server, leader.current_term()));
                }
            }
            Command::Ask { .. } => {}
            Command::Heal { .. } | Command::HealAll => {
                let now = self.timeline.moment();
                steps.uncommitted = uncommitted(world, now).or(steps.uncommitted);
            }
            _ => steps.uncommitted = None,
        }
    }

    /// The steps at the cursor. The write's tick follows the latest write; the other steps stay done.
    pub(super) fn first_steps_view(&mut self) -> [FirstStep; 4] {
        let stages = [WRITE, CRASH_LEADER, CUT_LEADER_OFF, GO_BACK].map(|step_index| self.stage(step_index));
        self.first_steps.done[WRITE] = self.has_written() && !self.is_write_pending();
        self.first_steps.done[CUT_LEADER_OFF] |= stages[CUT_LEADER_OFF] == Stage::Heal;
        let newest_term = leader_node(self.world()).map(Node::current_term);
        let crashed_term = self.first_steps.crashed.map(|(_, term)| term);
        self.first_steps.done[CRASH_LEADER] |= crashed_term.is_some() && newest_term > crashed_term;
        let steps = &self.first_steps;
        let step = |step_index| FirstStep {
            is_done: steps.done[step_index],
            stage: stages[step_index],
        };
        [WRITE, CRASH_LEADER, CUT_LEADER_OFF, GO_BACK].map(step)
    }

    /// Whether a server has applied one of the user's writes.
    fn has_written(&self) -> bool {
        let is_applied = |command: &Command| {
            let Command::Ask {
                operation: Operation::Write(kv::Write::Put { key, value } | kv::Write::CompareAndSet { key, value, .. }),
                ..
            } = command
            else {
                return false;
            };
            let mut states = self.world().servers().iter().filter_map(Server::state);
            states.any(|state| state.get(key).is_some_and(|stored| **stored == **value))
        };
        let given = opening::given_commands(self.timeline.recording());
        self.commands_before_cursor().skip(given).any(is_applied)
    }

    /// Does what comes next in a step.
    pub(super) fn take_first_step(&mut self, step_index: usize) {
        let stage = self.stage(step_index);
        self.play();
        match stage {
            Stage::Begin
            | Stage::AwaitLeader
            | Stage::Overwritten(_)
            | Stage::WrittenAgain(_)
            | Stage::NoMajority(_) => self.begin_first_step(step_index),
            Stage::AwaitElection(_) | Stage::AwaitSecondLeader(_) | Stage::AwaitCommit => {}
            Stage::WriteToBoth(leaders) => leaders.into_iter().for_each(|leader| self.write_next_to(leader)),
            Stage::WriteTo(leader) => self.write_next_to(leader),
            Stage::Heal | Stage::ChangePast(Intervention::Heal) => self.command(Command::HealAll),
            Stage::ChangePast(Intervention::Crash(server)) => self.command(Command::Crash { server: NodeId(server) }),
            Stage::ChangePast(Intervention::Restart) => {
                self.restart_all();
            }
        }
    }

    /// Tracks the user's progress during playback.
    pub(super) fn check_progress(&mut self) {
        self.check_goals();
        self.begin_deferred_step();
    }

    /// Begins the deferred step as soon as a leader has committed an entry in its term.
    fn begin_deferred_step(&mut self) {
        let Some(step_index) = self.first_steps.deferred else {
            return;
        };
        let is_known = |leader: &Node<_>| leader.log().term_at(leader.commit_index()) == Some(leader.current_term());
        if leader_of_majority(self.world()).is_some_and(is_known) {
            self.first_steps.deferred = None;
            self.update(Action::TakeFirstStep(step_index));
        }
    }

    fn begin_first_step(&mut self, step_index: usize) {
        if step_index == GO_BACK && self.elections().next().is_some() {
            self.playback.pause();
            return self.seek_to(self.end_us() / 2);
        }
        let Some(leader) = leader_of_majority(self.world()).map(Node::id) else {
            self.restore_majority();
            self.first_steps.deferred = Some(step_index);
            return;
        };
        match step_index {
            WRITE => self.write_next(),
            CRASH_LEADER => self.command(Command::Crash { server: leader }),
            _ => {
                // Otherwise the other side might have no majority.
                let has_restarted = self.restart_all();
                let servers = self.world().servers().len() as u64;
                let from_leader = |id: u64| (id + servers - leader.0) % servers;
                let sides: Vec<bool> = (1..=servers).map(|id| from_leader(id) < (servers - 1) / 2).collect();
                self.commands(partition_of_sides(&sides).into_iter().collect());
                self.first_steps.has_restarted = has_restarted;
            }
        }
    }

    /// Restarts servers and heals the network if no majority can communicate: an election needs one.
    fn restore_majority(&mut self) {
        if majority_repair(self.world()).is_some() {
            self.restart_all();
            self.command(Command::HealAll);
        }
    }

    /// Returns whether any server was down.
    fn restart_all(&mut self) -> bool {
        let down = self.world().servers().iter().filter(|server| server.node().is_none());
        let restart = |server: &Server| Command::Restart { server: server.id() };
        let commands: Vec<Command> = down.map(restart).collect();
        let was_down = !commands.is_empty();
        self.commands(commands);
        was_down
    }

    /// What comes next in a step.
    fn stage(&self, step_index: usize) -> Stage {
        let world = self.world();
        if self.first_steps.deferred == Some(step_index) {
            return Stage::AwaitLeader;
        }
        match (step_index, world.leader(), self.first_steps.crashed) {
            (WRITE, ..) if leader_of_majority(world).is_some() && self.is_write_pending() => Stage::AwaitCommit,
            (CRASH_LEADER, None, Some((crashed, _))) if is_down(world, crashed) => Stage::AwaitElection(crashed.0),
            (CUT_LEADER_OFF, newest, _) => match (majority_repair(world), leader_in_minority(world)) {
                (Some(change), _) => Stage::NoMajority(change),
                (None, Some(old)) => self.stage_of_split(old, newest),
                (None, None) => self.stage_after_split(newest),
            },
            (GO_BACK, ..) if self.timeline.moment() < self.timeline.end() => {
                self.suggested_change().map_or(Stage::Begin, Stage::ChangePast)
            }
            _ => Stage::Begin,
        }
    }

    /// Whether the user waits for a write. One that a deposed leader holds belongs to the step that cut it off.
    fn is_write_pending(&self) -> bool {
        let world = self.world();
        let is_pending = |server| has_pending_request(world, server);
        let given = opening::given_commands(self.timeline.recording());
        self.commands_before_cursor().nth(given).is_some()
            && match leader_of_majority(world) {
                Some(leader) => is_pending(leader.id()),
                None => world.servers().iter().map(Server::id).any(is_pending),
            }
    }

    /// What comes next while a leader is cut off from the majority.
    fn stage_of_split(&self, old: &Node<kv::Command>, newest: Option<NodeId>) -> Stage {
        let world = self.world();
        let newest = newest.and_then(|newest| world.server(newest)?.node());
        let Some(new) = newest.filter(|newest| newest.id() != old.id()) else {
            return Stage::AwaitSecondLeader(CutOff {
                leader: old.id().0,
                servers: side_of(world, old.id()).len() as u64,
                all: world.servers().len() as u64,
                has_restarted: self.first_steps.has_restarted,
            });
        };
        let has_old = uncommitted_writes(world, old).next().is_some() || has_pending_request(world, old.id());
        let has_new = user_writes(world, new).next().is_some() || has_pending_request(world, new.id());
        match (has_new, has_old) {
            (false, false) => Stage::WriteToBoth([new.id().0, old.id().0]),
            (true, false) => Stage::WriteTo(old.id().0),
            (false, true) => Stage::WriteTo(new.id().0),
            (true, true) if user_writes(world, new).any(|(index, _)| index <= new.commit_index()) => Stage::Heal,
            (true, true) => Stage::AwaitCommit,
        }
    }

    /// What happened to the write that a leader could not commit, once the network is healed.
    fn stage_after_split(&self, newest: Option<NodeId>) -> Stage {
        let world = self.world();
        let lost = self.first_steps.uncommitted;
        let lost = lost.filter(|lost| lost.healed_at <= self.timeline.moment());
        let of = |server: NodeId| world.server(server).filter(|server| server.node().is_some());
        let Some((lost, old, new)) = lost.and_then(|lost| Some((lost, of(lost.leader)?, of(newest?)?))) else {
            return Stage::Begin;
        };
        let log = old.log();
        if lost.index < log.first_index() || log.term_at(lost.index) == Some(lost.term) {
            return Stage::Begin;
        }
        let mut sessions = new.state().into_iter().flat_map(|state| state.sessions().iter());
        if sessions.any(|(client, serial, _)| client == lost.client && serial >= lost.serial) {
            Stage::WrittenAgain(lost.leader.0)
        } else {
            Stage::Overwritten(lost.leader.0)
        }
    }

    /// The change with the most visible effect: crashing the current leader, or else the next one. If the others could
    /// not elect a replacement, nothing would happen, so a repair is suggested instead.
    fn suggested_change(&self) -> Option<Intervention> {
        let (world, now) = (self.world(), self.timeline.moment());
        if let Some(change) = majority_repair(world) {
            return Some(change);
        }
        let upcoming = self.elections().filter(|election| election.moment > now);
        let leaders = world
            .leader()
            .into_iter()
            .chain(upcoming.filter_map(|election| election.server));
        let mut servers = leaders.chain(world.servers().iter().map(Server::id));
        let server = servers.find(|&server| !is_down(world, server))?;
        let is_cut = world.network().cuts().next().is_some();
        Some(match has_majority(world, Some(server)) {
            false if is_cut => Intervention::Heal,
            false if world.servers().iter().any(|server| server.node().is_none()) => Intervention::Restart,
            _ => Intervention::Crash(server.0),
        })
    }

    fn elections(&self) -> impl Iterator<Item = &Milestone> {
        let all = self.timeline.milestones().iter();
        all.filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)))
    }
}

/// The last write that the leader without a majority could not commit.
fn uncommitted(world: &World, healed_at: Moment) -> Option<UncommittedWrite> {
    let leader = leader_in_minority(world)?;
    let (index, command) = uncommitted_writes(world, leader).last()?;
    Some(UncommittedWrite {
        healed_at,
        leader: leader.id(),
        index,
        term: leader.current_term(),
        client: command.client,
        serial: command.serial,
    })
}

/// Whether one of the user's clients is waiting for this server's answer.
fn has_pending_request(world: &World, server: NodeId) -> bool {
    let workload = workload_clients(world);
    let mut own = world.clients().iter().filter(|client| client.id().0 > workload);
    own.any(|client| client.call().is_some_and(|call| call.asked == server))
}

/// The user's writes in a leader's current term.
fn user_writes<'a>(
    world: &World,
    leader: &'a Node<kv::Command>,
) -> impl Iterator<Item = (Index, &'a kv::Command)> + use<'a> {
    let term = leader.current_term();
    let entries = leader.log().iter_from(leader.log().first_index());
    let workload = workload_clients(world);
    entries.filter_map(move |(index, entry)| match &entry.payload {
        Payload::Command(command) if entry.term == term && command.client.0 > workload => Some((index, command)),
        _ => None,
    })
}

fn uncommitted_writes<'a>(
    world: &World,
    leader: &'a Node<kv::Command>,
) -> impl Iterator<Item = (Index, &'a kv::Command)> + use<'a> {
    let committed = leader.commit_index();
    user_writes(world, leader).filter(move |&(index, _)| index > committed)
}

pub(super) fn has_leader_in_minority(world: &World) -> bool {
    leader_in_minority(world).is_some()
}

/// The repair that lets a majority communicate again; `None` if one already can.
fn majority_repair(world: &World) -> Option<Intervention> {
    if has_majority(world, None) {
        return None;
    }
    let mut running = running_nodes(world);
    let ids: Vec<NodeId> = running.clone().map(Node::id).collect();
    Some(match running.any(|node| !is_minority(node, &ids)) {
        true => Intervention::Heal,
        false => Intervention::Restart,
    })
}

/// Whether a majority of servers is running and connected, not counting `without`.
fn has_majority(world: &World, without: Option<NodeId>) -> bool {
    let is_up = |server: NodeId| !is_down(world, server) && Some(server) != without;
    running_nodes(world).any(|node| {
        let mut side = side_of(world, node.id());
        side.retain(|&server| is_up(server));
        !is_minority(node, &side)
    })
}

/// The newest leader, unless it is cut off.
fn leader_of_majority(world: &World) -> Option<&Node<kv::Command>> {
    let leader = leader_node(world)?;
    Some(leader).filter(|leader| !is_minority(leader, &side_of(world, leader.id())))
}

fn leader_in_minority(world: &World) -> Option<&Node<kv::Command>> {
    let mut leaders = running_nodes(world).filter(|node| node.leader_state().is_some());
    leaders.find(|leader| is_minority(leader, &side_of(world, leader.id())))
}

fn is_down(world: &World, server: NodeId) -> bool {
    world.server(server).is_some_and(|server| server.node().is_none())
}

fn is_minority<C: raft_core::Command>(leader: &Node<C>, side: &[NodeId]) -> bool {
    let configuration = leader.configuration();
    let voters = side.iter().filter(|&&server| configuration.is_voter(server)).count();
    voters < configuration.majority()
}

/// The servers on the same side of the network as a server.
fn side_of(world: &World, server: NodeId) -> Vec<NodeId> {
    let network = world.network();
    links::connected(world, server, &|a, b| !network.is_cut(a, b) || !network.is_cut(b, a))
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
            session.scene_cache.invalidate_all();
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
