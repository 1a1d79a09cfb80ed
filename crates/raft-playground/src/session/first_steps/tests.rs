//! Tests of the *first steps*, a newcomer's checklist: commit a write, crash the leader, cut the leader off and write
//! to both sides, and go back in time to change something.
//!
//! A step gets a *tick* (a check mark) when it is done, and its [`Stage`] says what it needs next. The action
//! `TakeFirstStep` presses the step's button. Without a leader, the step is *deferred* until one is elected.
//!
//! Every session here has five servers, which have a leader after one second.

use playground_model::first_steps::{Intervention, Stage};
use playground_model::network::Preset;
use raft_sim::Command;

use super::{CRASH_LEADER, CUT_LEADER_OFF, GO_BACK, STEPS, WRITE};
use crate::session::{Action, Session};

const FRAME_US: u64 = 16_667;

fn advance_us(session: &mut Session, us: u64) {
    let us = session.now_us() + us;
    session.update(Action::SeekTo { us });
}

fn is_done(session: &mut Session, step_index: usize) -> bool {
    session.scene().first_steps[step_index].is_done
}

fn done_steps(session: &mut Session) -> Vec<usize> {
    STEPS.into_iter().filter(|&step| is_done(session, step)).collect()
}

fn stage(session: &mut Session, step_index: usize) -> Stage {
    session.scene().first_steps[step_index].stage
}

/// The server after the leader in the ring.
fn some_follower(session: &mut Session) -> u64 {
    session.scene().leader.unwrap() % 5 + 1
}

/// Plays until the step reaches another stage, and returns that stage.
fn play_to_next_stage(session: &mut Session, step_index: usize) -> Stage {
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
    // Automatic writes do not count.
    session.update(Action::SetWritesPerSecond { writes: 10 });
    advance_us(&mut session, 1_000_000);
    assert!(done_steps(&mut session).is_empty());

    // The ticks accumulate until the cluster is reset.
    tick_write_by_committing(&mut session);
    toggle_follower_without_a_tick(&mut session);
    tick_partition_by_writing_to_both_sides(&mut session);
    tick_the_rest_by_crashing_a_past_leader(&mut session);

    session.update(Action::Reset { seed: 1 });
    assert!(done_steps(&mut session).is_empty());
}

/// The user's own write counts once it is committed.
fn tick_write_by_committing(session: &mut Session) {
    session.update(Action::WriteNext);
    assert!(!is_done(session, WRITE), "not committed yet");
    advance_us(session, 500_000);
    assert_eq!(done_steps(session), [WRITE]);
}

/// Crashing a follower does not count.
fn toggle_follower_without_a_tick(session: &mut Session) {
    let follower = some_follower(session);
    session.update(Action::Toggle { server: follower });
    session.update(Action::Toggle { server: follower });
    advance_us(session, 500_000);
    assert!(!is_done(session, CRASH_LEADER), "not the leader");
}

/// Cutting the leader off counts after a write to each side.
fn tick_partition_by_writing_to_both_sides(session: &mut Session) {
    let leader = session.scene().leader.unwrap();
    session.update(Action::Partition(Preset::LeaderInMinority));
    session.update(Action::WriteNextTo { server: leader });
    let mut rounds = 0..20_000;
    while session.scene().leaders.len() < 2 {
        rounds.next().expect("too many iterations");
        advance_us(session, 10_000);
    }
    let leaders = session.scene().leaders.clone();
    assert_eq!(*leaders, [leaders[0], leader], "the old leader does not know yet");
    assert_eq!(
        stage(session, CUT_LEADER_OFF),
        Stage::WriteTo(leaders[0]),
        "only one side"
    );

    session.update(Action::WriteNext);
    assert!(!is_done(session, CUT_LEADER_OFF), "not committed yet");
    advance_us(session, 200_000);
    assert_eq!(done_steps(session), [WRITE, CUT_LEADER_OFF]);
    let waiting_clients = session
        .scene()
        .clients
        .iter()
        .filter(|client| client.is_own && client.call.is_some())
        .count();
    assert_eq!(waiting_clients, 1, "another client writes to the other side, and waits");
    session.update(Action::Do(Command::HealAll));
}

/// Crashing the leader in the past completes the other two steps.
fn tick_the_rest_by_crashing_a_past_leader(session: &mut Session) {
    session.update(Action::SeekTo { us: 1_000_000 });
    assert!(!is_done(session, GO_BACK), "rewinding alone does not count");
    let leader = session.scene().leader.unwrap();
    session.update(Action::Toggle { server: leader });
    assert_eq!(
        done_steps(session),
        [WRITE, CUT_LEADER_OFF, GO_BACK],
        "ticks stay, and there is no new leader yet"
    );
    assert_eq!(stage(session, CRASH_LEADER), Stage::AwaitLeader);
    advance_us(session, 1_000_000);
    session.update(Action::WriteNext);
    advance_us(session, 500_000);
    assert_eq!(done_steps(session), STEPS);
    session.update(Action::WriteNext);
    assert!(is_done(session, WRITE), "a tick stays");
}

#[test]
#[ignore = "slow"]
fn a_deferred_step_waits_for_a_leader() {
    for seed in 0..20 {
        for step_index in STEPS {
            let mut session = Session::new(seed);
            session.update(Action::TakeFirstStep(step_index));
            assert_eq!(stage(&mut session, step_index), Stage::AwaitLeader);
            assert!(session.is_playing());
            let stage = play_to_next_stage(&mut session, step_index);
            let steps = session.scene().first_steps;
            match step_index {
                WRITE => assert_eq!(session.scene().situation.writes.len(), 1),
                CRASH_LEADER => assert!(is_done(&mut session, CRASH_LEADER), "{steps:?}"),
                CUT_LEADER_OFF => assert!(matches!(stage, Stage::AwaitSecondLeader), "{steps:?}"),
                _ => assert!(matches!(stage, Stage::ChangePast(_)), "{steps:?}"),
            }
        }
    }
}

#[test]
fn a_command_cancels_a_deferred_step() {
    let mut session = Session::new(7);
    session.update(Action::TakeFirstStep(CRASH_LEADER));
    session.update(Action::Crash { server: 1 });
    assert_eq!(stage(&mut session, CRASH_LEADER), Stage::Begin);
}

#[test]
#[ignore = "slow"]
fn the_partition_step_goes_through_every_stage() {
    for seed in 0..20 {
        let mut session = Session::new(seed);
        advance_us(&mut session, 1_000_000);
        let old = session.scene().leader.unwrap();
        session.update(Action::TakeFirstStep(CUT_LEADER_OFF));
        assert_eq!(stage(&mut session, CUT_LEADER_OFF), Stage::AwaitSecondLeader);
        let Stage::WriteToBoth([new, cut_off]) = play_to_next_stage(&mut session, CUT_LEADER_OFF) else {
            panic!("expected WriteToBoth");
        };
        assert_eq!(session.scene().leader, Some(new));
        assert_eq!(cut_off, old);

        session.update(Action::TakeFirstStep(CUT_LEADER_OFF));
        assert_eq!(stage(&mut session, CUT_LEADER_OFF), Stage::AwaitCommit);
        assert!(!is_done(&mut session, CUT_LEADER_OFF));
        assert_eq!(play_to_next_stage(&mut session, CUT_LEADER_OFF), Stage::Heal);
        assert!(is_done(&mut session, CUT_LEADER_OFF));
        session.update(Action::TakeFirstStep(CUT_LEADER_OFF));
        assert_eq!(stage(&mut session, CUT_LEADER_OFF), Stage::Begin);
        assert!(session.world().network().cuts().next().is_none());
    }
}

#[test]
fn a_write_to_the_majority_alone_does_not_finish_the_partition_step() {
    let mut session = Session::new(7);
    advance_us(&mut session, 1_000_000);
    session.update(Action::TakeFirstStep(CUT_LEADER_OFF));
    assert!(matches!(
        play_to_next_stage(&mut session, CUT_LEADER_OFF),
        Stage::WriteToBoth(_)
    ));
    session.update(Action::WriteNext);
    for _ in 0..200 {
        advance_us(&mut session, 1_000);
        assert!(!is_done(&mut session, CUT_LEADER_OFF));
    }
}

#[test]
fn the_partition_step_restarts_servers_first() {
    let mut session = Session::new(7);
    advance_us(&mut session, 1_000_000);
    let follower = some_follower(&mut session);
    session.update(Action::Crash { server: follower });
    session.update(Action::TakeFirstStep(CUT_LEADER_OFF));
    assert!(session.scene().situation.down.is_empty());
}

#[test]
fn the_crash_step_restores_a_majority_first() {
    let mut session = Session::new(7);
    for server in 1..=3 {
        session.update(Action::Crash { server });
    }
    session.update(Action::TakeFirstStep(CRASH_LEADER));
    play_to_next_stage(&mut session, CRASH_LEADER);
    assert!(is_done(&mut session, CRASH_LEADER));
}

#[test]
fn changing_the_past_has_a_visible_effect() {
    for seed in 0..20 {
        let mut session = Session::new(seed);
        advance_us(&mut session, 1_000_000);
        let leader = session.scene().leader.unwrap();
        // In a healthy past, the step suggests crashing the leader.
        session.update(Action::SeekTo { us: 900_000 });
        assert_eq!(
            stage(&mut session, GO_BACK),
            Stage::ChangePast(Intervention::Crash(leader))
        );

        advance_us(&mut session, 100_000);
        session.update(Action::Partition(Preset::LeaderInMinority));
        advance_us(&mut session, 1_000_000);
        let end_us = session.now_us();
        // In a 3-2 partition, crashing the leader would leave no side with a majority, so the step suggests healing.
        session.update(Action::SeekTo { us: end_us - 100_000 });
        assert_eq!(stage(&mut session, GO_BACK), Stage::ChangePast(Intervention::Heal));
        session.update(Action::TakeFirstStep(GO_BACK));
        assert!(is_done(&mut session, GO_BACK));
        assert!(session.world().network().cuts().next().is_none());
    }
}

#[test]
fn without_a_majority_the_steps_say_what_helps() {
    let mut session = Session::new(7);
    advance_us(&mut session, 1_000_000);
    session.update(Action::Partition(Preset::LeaderInMinority));
    advance_us(&mut session, 1_000_000);
    assert!(!matches!(stage(&mut session, CUT_LEADER_OFF), Stage::NoMajority(_)));

    // Crashing the new leader leaves two servers on each side, so healing helps.
    let leader = session.scene().leader.unwrap();
    session.update(Action::Crash { server: leader });
    assert_eq!(
        stage(&mut session, CUT_LEADER_OFF),
        Stage::NoMajority(Intervention::Heal)
    );
    session.update(Action::Do(Command::HealAll));
    assert!(!matches!(stage(&mut session, CUT_LEADER_OFF), Stage::NoMajority(_)));

    // With three of five servers down, only a restart helps.
    let others = (1..=5).filter(|&server| server != leader);
    for server in others.take(2) {
        session.update(Action::Crash { server });
    }
    assert_eq!(
        stage(&mut session, CUT_LEADER_OFF),
        Stage::NoMajority(Intervention::Restart)
    );

    // The step that changes the past suggests the restart too, and its button restores the majority.
    advance_us(&mut session, 100_000);
    session.update(Action::SeekTo {
        us: session.now_us() - 50_000,
    });
    assert_eq!(stage(&mut session, GO_BACK), Stage::ChangePast(Intervention::Restart));
    session.update(Action::TakeFirstStep(GO_BACK));
    assert!(!matches!(stage(&mut session, CUT_LEADER_OFF), Stage::NoMajority(_)));
}
