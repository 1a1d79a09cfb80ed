//! A write's stages, from the client's request until every server knows of the commit.
//!
//! `WriteAndFollow` issues a write and shows its stages. `NextStage` advances time until the write makes progress.
//!
//! The stages are: sent, appended, replicated, stored, committed, applied, answered, and learned by the other servers.
//! A stage has notes with its details, such as `write::others(3, 4)` when three of four other servers have learned of
//! the commit. `is_like` compares notes without their numbers. `Limit` fails a test whose loop does not end.

use playground_session::model::details::{Details, WriteDetails, WriteOutcome};
use playground_session::session::{Action, Command, Session};
use playground_text::write;
use raft_core::{Index, NodeId, Rule};
use raft_sim::EventKind;

use super::{
    COMMITTED_STAGE, LEARNED_STAGE, SECOND_US, SENT_STAGE, STAGE_COUNT, STORED_STAGE, cause_chain, select_event,
    select_latest_write, server_after, session_with_leader, step_to_higher_term,
};
use crate::controls::Controls;
use crate::limit::Limit;

fn done_by_stage(details: &WriteDetails) -> Vec<bool> {
    details.stages.iter().map(|stage| stage.done.is_some()).collect()
}

fn stages_done(details: &WriteDetails) -> usize {
    done_by_stage(details).iter().filter(|done| **done).count()
}

/// Advances from stage to stage until the latest write can make no more progress.
fn finish_write(session: &mut Session) {
    let mut limit = Limit::default();
    while select_latest_write(session).can_progress {
        limit.count();
        session.update(Action::NextStage);
    }
}

/// Like `finish_write`, but asserts that each advance takes time. Returns the number of stages done after each one.
fn finish_write_checking_time(session: &mut Session) -> Vec<usize> {
    let mut done_counts = Vec::new();
    let mut limit = Limit::default();
    while select_latest_write(session).can_progress {
        limit.count();
        let before_us = session.now_us();
        session.update(Action::NextStage);
        let details = select_latest_write(session);
        assert!(session.now_us() > before_us, "seed {}: {details:?}", session.seed());
        done_counts.push(stages_done(&details));
    }
    done_counts
}

#[test]
fn a_write_goes_through_its_stages_in_order() {
    let mut session = session_with_leader(7);
    session.update(Action::WriteAndFollow);
    let done_counts = finish_write_checking_time(&mut session);

    // The last stage is visited four times: once for each follower that learns of the commit.
    assert!(
        done_counts.is_sorted() && done_counts.len() > 6 && done_counts.ends_with(&[STAGE_COUNT; 4]),
        "{done_counts:?}"
    );
    let details = select_latest_write(&mut session);
    assert_eq!(details.outcome, WriteOutcome::Safe);
    assert_eq!(details.stages[LEARNED_STAGE].notes[..], [write::others(4, 4)]);
    let completions = details.stages.iter().filter_map(|stage| stage.done);
    let times: Vec<u64> = completions.map(|(_event, at_us)| at_us).collect();
    assert!(times.is_sorted(), "{times:?}");
}

#[test]
fn a_write_reports_waiting_and_pauses_at_a_retry() {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    for _ in 0..2 {
        session.update(Action::NextStage);
    }

    // Block all acknowledgements, so that the leader cannot commit and the client eventually retries.
    for from in (1..=5).map(NodeId).filter(|id| id.0 != leader) {
        let to = NodeId(leader);
        session.issue(Command::Cut { from, to });
    }

    // After a retry, the "sent" stage's second note counts the tries. `NextStage` must stop at the first retry.
    let mut limit = Limit::default();
    let tries_note = loop {
        limit.count();
        session.update(Action::NextStage);
        let details = select_latest_write(&mut session);
        if let Some(tries) = details.stages[SENT_STAGE]
            .notes
            .get(1)
            .filter(|note| note.is_like(&write::tries(0)))
        {
            break tries.clone();
        }
        assert!(session.now_us() < 5 * SECOND_US, "{details:?}");
    };
    assert_eq!(tries_note, write::tries(2));
}

#[test]
fn a_write_completes_on_a_crashed_follower_only_after_its_restart() {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    let server = server_after(leader);
    session.update(Action::Crash { server });
    session.update(Action::WriteAndFollow);

    // Once only the crashed follower is missing, `NextStage` reports that the write is stuck and leaves time alone.
    let mut limit = Limit::default();
    let now_us = loop {
        limit.count();
        let now_us = session.now_us();
        session.update(Action::NextStage);
        if matches!(session.scene().details.as_deref(), Some(Details::Write(details)) if details.is_stuck) {
            break now_us;
        }
    };
    assert_eq!(session.now_us(), now_us, "time has not moved");
    assert_eq!(
        select_latest_write(&mut session).stages[LEARNED_STAGE].notes[..],
        [write::others(3, 4)]
    );

    session.update(Action::Restart { server });
    session.update(Action::NextStage);
    assert_eq!(
        select_latest_write(&mut session).stages[LEARNED_STAGE].notes[..],
        [write::others(4, 4)]
    );
    assert!(!select_latest_write(&mut session).can_progress);
}

#[test]
fn a_write_to_a_new_leader_completes() {
    for seed in 0..8 {
        let mut session = Session::new(seed);
        let mut limit = Limit::default();
        while session.scene().leader.is_none() {
            limit.count();
            session.update(Action::StepForward);
        }
        session.update(Action::Play);
        session.update(Action::WriteAndFollow);
        assert!(!session.is_playing());
        finish_write_checking_time(&mut session);
        assert_eq!(
            stages_done(&select_latest_write(&mut session)),
            STAGE_COUNT,
            "seed {seed}"
        );
    }
}

#[test]
fn an_overwrite_is_not_counted_and_cites_the_heal() {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    session.update(Action::NextStage);

    // Leave the leader with one follower. The other three elect a new leader, whose entry takes the write's index.
    let follower_in_minority = NodeId(server_after(leader));
    let minority = vec![NodeId(leader), follower_in_minority];
    let others = (1..=5).map(NodeId).filter(|id| !minority.contains(id)).collect();
    let groups = vec![minority, others];
    session.issue(Command::Partition { groups });
    let mut limit = Limit::default();
    while !matches!(select_latest_write(&mut session).outcome, WriteOutcome::Overwritten(_)) {
        limit.count();
        session.update(Action::StepForward);
    }

    // Their entry at that index must not be counted as a copy of the write.
    let details = select_latest_write(&mut session);
    assert_eq!(details.stages[STORED_STAGE].notes[..], [write::followers(1, 4)]);
    assert!(details.stages[COMMITTED_STAGE].failed, "{details:?}");

    // The old leader steps down once the partition heals, and the healing is among the causes.
    session.issue(Command::HealAll);
    let step_down = step_to_higher_term(&mut session, NodeId(leader));
    let lines = cause_chain(&select_event(&mut session, step_down));
    assert!(
        lines.contains(&"All links were healed · manual".to_owned()),
        "{lines:?}"
    );
}

#[test]
fn write_stages_handle_restarts_and_removals() {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteAndFollow);
    finish_write(&mut session);

    // A restarted server applies the write (entry 2) again, but must be counted only once.
    let server = server_after(leader);
    session.update(Action::Crash { server });
    session.update(Action::Restart { server });
    let caught_up_us = session.now_us() + 400_000;
    session.seek_to_us(caught_up_us);
    let applied = session.timeline().events().iter().filter(|event| {
        event.server == Some(NodeId(server)) && matches!(event.kind, EventKind::Applied { index: Index(2), .. })
    });
    assert_eq!(applied.count(), 2);
    let details = select_latest_write(&mut session);
    assert_eq!(details.stages[LEARNED_STAGE].notes[..], [write::others(4, 4)]);
    assert!(!details.can_progress);

    // After the server is removed, the next write does not wait for it.
    let change = raft_core::Change::Remove(NodeId(server));
    session.issue(Command::ChangeMembers { change });
    session.seek_to_us(caught_up_us + SECOND_US);
    session.update(Action::WriteAndFollow);
    session.seek_to_us(caught_up_us + SECOND_US + 300_000);
    let details = select_latest_write(&mut session);
    assert_eq!(details.stages[LEARNED_STAGE].notes[..], [write::others(3, 3)]);
    assert!(!details.can_progress);
}

#[test]
fn a_write_to_a_single_server_has_five_stages() {
    let mut session = Session::new(7);
    session.update(Action::SetServers { servers: 1 });
    session.seek_to_us(SECOND_US);
    session.update(Action::WriteAndFollow);
    finish_write_checking_time(&mut session);
    let details = select_latest_write(&mut session);
    assert_eq!(done_by_stage(&details), [true; 5], "{details:?}");
    assert_eq!(details.outcome, WriteOutcome::Safe);
}

/// Crashes the leader once this many stages of a write are done. Returns the write's details right after the crash,
/// and three seconds later.
fn crash_leader_after_stages(stages: usize) -> (WriteDetails, WriteDetails) {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteNext);
    let mut limit = Limit::default();
    while stages_done(&select_latest_write(&mut session)) < stages {
        limit.count();
        session.update(Action::NextStage);
    }
    session.update(Action::Crash { server: leader });
    let at_crash = select_latest_write(&mut session);
    session.advance_us(3 * SECOND_US);
    (at_crash, select_latest_write(&mut session))
}

#[test]
fn write_outcomes_after_a_leader_crash() {
    // Before the request arrives: the client retries on other servers until it reaches the next leader.
    let (at_crash, later) = crash_leader_after_stages(1);
    assert_eq!(at_crash.outcome, WriteOutcome::NotAppended);
    assert_eq!(later.outcome, WriteOutcome::Safe);
    assert!(later.stages[SENT_STAGE].notes[1].is_like(&write::tries(2)), "{later:?}");

    // Only the leader has the entry, which may or may not have reached its disk.
    let (at_crash, later) = crash_leader_after_stages(3);
    assert!(
        matches!(at_crash.outcome, WriteOutcome::Gone | WriteOutcome::Uncommitted(1)),
        "{at_crash:?}"
    );
    assert_eq!(later.outcome, WriteOutcome::Safe, "the client retried");

    // Some of the followers have the entry.
    let (at_crash, later) = crash_leader_after_stages(4);
    assert!(
        matches!(at_crash.outcome, WriteOutcome::Uncommitted(1..)),
        "{at_crash:?}"
    );
    assert_eq!(later.outcome, WriteOutcome::Safe);

    // Once a majority has the entry, the write is safe, whether or not the client knows.
    let (at_crash, later) = crash_leader_after_stages(6);
    assert!(
        matches!(at_crash.outcome, WriteOutcome::SafeUnanswered | WriteOutcome::Safe),
        "{at_crash:?}"
    );
    assert_eq!(later.outcome, WriteOutcome::Safe);
}

#[test]
fn the_commit_stage_names_the_disabled_majority_rule() {
    let mut session = Session::new(7);
    session.seek_to_us(SECOND_US);
    let rule = Rule::Majority;
    session.issue(Command::SetRule { rule, on: false });
    session.update(Action::WriteAndFollow);
    finish_write(&mut session);
    let commit = &select_latest_write(&mut session).stages[COMMITTED_STAGE];
    let said = format!("{:?} {:?}", commit.what, commit.notes);
    assert!(
        said.starts_with("The leader commits") && said.contains("Without the rule"),
        "{said}"
    );
}
