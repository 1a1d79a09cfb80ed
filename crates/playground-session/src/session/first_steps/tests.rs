//! Which instruction the first steps give, and when they count one as done. `tests/film/first_steps.rs` watches the
//! episodes. A session here has a leader after one second.

use playground_model::first_steps::{Awaited, INSTRUCTIONS, Instruction, Prompt};
use playground_model::network::Preset;
use raft_core::{Random, Rule};
use raft_sim::{Command, Config};

use crate::session::{Action, Session};

fn advance_ms(session: &mut Session, ms: u64) {
    let us = session.now_us() + ms * 1_000;
    session.update(Action::SeekTo { us });
}

fn with_leader(seed: u64) -> Session {
    let mut session = Session::new(seed);
    advance_ms(&mut session, 1_000);
    session
}

#[track_caller]
fn prompt(session: &mut Session) -> (u64, Instruction) {
    match session.scene().first_steps.clone() {
        Prompt::Instruction { number, instruction } => (number, instruction),
        other => panic!("{other:?}"),
    }
}

fn leader(session: &mut Session) -> u64 {
    session.scene().leader.unwrap()
}

/// Advances until the instruction is no longer a wait.
fn wait(session: &mut Session) {
    for _ in 0..1_000 {
        if !matches!(session.instruction(), Some(Instruction::Wait(_))) {
            return;
        }
        advance_ms(session, 10);
    }
    panic!("stuck at {:?}", session.instruction());
}

#[test]
fn a_task_counts_however_it_was_done_and_only_in_this_cluster() {
    let session = &mut with_leader(7);
    let first = leader(session);
    session.update(Action::WriteNext);
    assert_eq!(prompt(session), (1, Instruction::CrashLeader(first)));
    advance_ms(session, 500);
    assert_eq!(prompt(session), (2, Instruction::CrashLeader(first)));

    session.update(Action::Toggle { server: first % 5 + 1 });
    advance_ms(session, 500);
    assert_eq!(prompt(session).0, 2, "not the leader");
    session.update(Action::Toggle { server: first });
    assert_eq!(prompt(session), (2, Instruction::Wait(Awaited::Leader)));
    wait(session);
    assert!(matches!(prompt(session), (3, Instruction::CutOff { down, .. }) if down.len() == 2));

    session.update(Action::Reset { seed: 1 });
    assert_eq!(prompt(session), (1, Instruction::Wait(Awaited::Leader)));
}

#[test]
fn a_write_to_the_majority_alone_is_not_a_write_to_both() {
    let session = &mut with_leader(7);
    let old = leader(session);
    session.update(Action::Partition(Preset::LeaderInMinority));
    assert_eq!(prompt(session), (1, Instruction::Wait(Awaited::SecondLeader)));
    wait(session);
    let new = leader(session);
    assert_eq!(prompt(session), (2, Instruction::WriteToBoth([new, old])));
    session.update(Action::WriteNext);
    for _ in 0..200 {
        advance_ms(session, 1);
        assert_eq!(prompt(session), (2, Instruction::WriteTo(old)));
    }
}

#[test]
fn without_a_majority_the_instruction_says_what_helps() {
    let session = &mut with_leader(7);
    session.update(Action::Partition(Preset::LeaderInMinority));
    wait(session);
    // Crashing the new leader leaves two servers on each side.
    let crashed = leader(session);
    session.update(Action::Crash { server: crashed });
    assert_eq!(prompt(session).1, Instruction::Heal);

    for server in (1..=5).filter(|&server| server != crashed).take(2) {
        session.update(Action::Crash { server });
    }
    assert!(matches!(prompt(session).1, Instruction::Restart(_)));
    session.update(Action::TakeFirstStep);
    assert_eq!(session.scene().situation.down.len(), 2);
}

#[test]
fn a_cluster_with_a_rule_off_leads_back_to_the_opening() {
    let mut config = Config::default();
    config.raft.rules = config.raft.rules.without(Rule::Majority);
    let mut session = Session::with_config(config, 7);
    assert_eq!(session.scene().first_steps, Prompt::Suspended);
    session.update(Action::ResumeFirstSteps);
    assert_eq!(session.code(), Session::opening().code());
    assert_eq!(prompt(&mut session), (1, Instruction::Wait(Awaited::Leader)));
}

#[test]
#[ignore = "slow"]
fn after_any_clicks_the_buttons_lead_to_the_end_and_the_counter_never_falls() {
    for seed in 0..40 {
        let random = &mut Random::new(seed);
        let servers = random.between(3, 7);
        let config = Config {
            servers,
            ..Config::default()
        };
        let session = &mut Session::with_config(config, seed);
        let mut highest = 0;
        for click in 0.. {
            assert!(click < 100, "seed {seed} is stuck at {:?}", session.instruction());
            match session.scene().first_steps {
                Prompt::Finished { .. } => break,
                Prompt::Instruction { number, .. } => {
                    assert!((highest..=INSTRUCTIONS).contains(&number), "seed {seed}");
                    highest = number;
                }
                _ => assert_eq!(highest, 0, "seed {seed}"),
            }
            let [a, b] = [(); 2].map(|()| random.between(1, servers));
            session.update(match if click < 20 { random.between(0, 9) } else { u64::MAX } {
                0 => Action::Toggle { server: a },
                1 => Action::ToggleLink { a, b },
                2 => Action::WriteNextTo { server: a },
                3 => Action::Partition(Preset::LeaderInMinority),
                4 => Action::Do(Command::HealAll),
                _ => Action::TakeFirstStep,
            });
            for _ in 0..random.between(0, 30) {
                advance_ms(session, 10);
                session.scene();
            }
        }
    }
}
