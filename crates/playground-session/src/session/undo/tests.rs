//! Tests of undo. A session's code stands for its whole history and its cursor, so equal codes mean equal states.

use playground_model::Selection;
use playground_model::cluster::Switch;
use playground_model::network::{Dial, Preset};
use playground_text::Lang;

use raft_sim::Command;

use crate::session::{Action, Session};

fn with_leader() -> Session {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 1_000_000 });
    session
}

fn undo_label(session: &mut Session, lang: Lang) -> String {
    let undo = session.scene().undo.clone();
    undo.map(|undo| undo.text(lang)).unwrap_or_default()
}

fn advance_us(session: &mut Session, us: u64) {
    let us = session.now_us() + us;
    session.update(Action::SeekTo { us });
}

#[test]
fn undo_reverts_one_change_at_a_time() {
    let mut session = with_leader();
    let start = session.code();
    let story = session.scene().story.clone();
    assert_eq!(undo_label(&mut session, Lang::En), "");

    session.update(Action::Crash { server: 3 });
    advance_us(&mut session, 500_000);
    let crashed = session.code();
    session.update(Action::Partition(Preset::Bridge));
    session.update(Action::Select(Selection::Server(2)));
    advance_us(&mut session, 500_000);
    assert_eq!(undo_label(&mut session, Lang::En), "split the network");

    session.update(Action::Undo);
    assert_eq!(session.code(), crashed);
    assert_eq!(session.scene().selection, Selection::Server(2));
    assert_eq!(undo_label(&mut session, Lang::En), "crash S3");
    assert_eq!(undo_label(&mut session, Lang::Zh), "S3 宕机");

    session.update(Action::Undo);
    assert_eq!(session.code(), start);
    assert_eq!(session.scene().story, story);
    assert_eq!(undo_label(&mut session, Lang::En), "");

    session.update(Action::Undo);
    // Everything that was undone is one branch, and can be undone there again.
    assert_eq!(session.scene().branches, 1);
    session.update(Action::SwitchBranch(0));
    assert!(session.timeline().recording().commands.len() > 2);
    assert_eq!(undo_label(&mut session, Lang::En), "split the network");

    session.update(Action::Undo);
    assert_eq!(session.code(), crashed);
}

#[test]
fn undo_in_the_past_brings_the_old_future_back() {
    let mut session = with_leader();
    session.update(Action::WriteNext);
    advance_us(&mut session, 1_000_000);
    let end = session.end_us();
    let hash = session.trace_hash();

    session.update(Action::SeekTo { us: 500_000 });
    session.update(Action::Isolate { server: 1 });
    advance_us(&mut session, 1_000_000);
    assert_eq!(undo_label(&mut session, Lang::En), "change S1’s links");

    session.update(Action::Undo);
    assert_eq!(session.now_us(), 500_000);
    assert_eq!(session.end_us(), end);
    session.update(Action::SeekTo { us: end });
    assert_eq!(session.trace_hash(), hash);
    assert_eq!(undo_label(&mut session, Lang::En), "write x=1");
}

#[test]
fn undo_brings_the_old_cluster_back() {
    let mut session = with_leader();
    session.update(Action::Crash { server: 3 });
    advance_us(&mut session, 1_000_000);
    let before = session.code();
    session.update(Action::SetServers { servers: 3 });
    session.update(Action::Reset { seed: 99 });
    session.update(Action::WriteNext);

    for undone in ["write x=1", "new cluster", "new cluster"] {
        assert_eq!(undo_label(&mut session, Lang::En), undone);
        session.update(Action::Undo);
    }
    assert_eq!(session.code(), before);
    assert_eq!(session.scene().servers.len(), 5);
    assert!(!session.scene().story.is_empty());
    assert_eq!(undo_label(&mut session, Lang::En), "crash S3");
}

#[test]
fn undo_names_each_change() {
    let mut session = with_leader();
    let on = Some((1, 2));
    for (action, en) in [
        (Action::ToggleLink { a: 2, b: 1 }, "change the link between S1 and S2"),
        // All rules are on already, so this records nothing and the label stays.
        (Action::SwitchAllRulesOn, "change the link between S1 and S2"),
        (Action::ToggleSwitch(Switch::CheckQuorum), "change an option"),
        (
            Action::SetDial {
                dial: Dial::Loss,
                on,
                stop: 3,
            },
            "change the link between S1 and S2",
        ),
        (Action::ReadNext, "read x"),
        (Action::Do(Command::HealAll), "heal the network"),
        (Action::SetDisk { server: 2, disk: None }, "change S2’s disk"),
    ] {
        session.update(action);
        assert_eq!(undo_label(&mut session, Lang::En), en);
    }
}

fn watch_random_faults(session: &mut Session, seconds: u64) {
    session.update(Action::SetSlowdown { milli: 1_000 });
    session.update(Action::Play);
    (0..seconds * 20).for_each(|_| session.tick(50_000));
}

#[test]
fn undo_passes_over_random_faults_and_redo_brings_them_back() {
    let mut session = with_leader();
    session.update(Action::Crash { server: 3 });
    session.update(Action::ToggleRandomFaults);
    watch_random_faults(&mut session, 3);
    assert!(session.timeline().recording().commands.len() > 5);
    assert_eq!(undo_label(&mut session, Lang::En), "crash S3");
    let stormy = session.code();

    session.update(Action::Undo);
    assert!(session.timeline().recording().commands.is_empty());
    watch_random_faults(&mut session, 2);
    assert_eq!(undo_label(&mut session, Lang::En), "");
    session.update(Action::Redo);
    assert_eq!(session.code(), stormy);
}

#[test]
fn only_branches_without_the_users_commands_are_dropped() {
    let mut session = with_leader();
    session.update(Action::WriteNext);
    let written = session.timeline().recording().clone();
    session.update(Action::SeekTo { us: 500_000 });
    leave_empty_branches(&mut session);
    let branches = session.timeline().branches();
    assert_eq!(branches.len(), 1 + super::SPARE_BRANCHES_MAX);
    assert_eq!(branches[0].recording, written);
}

#[test]
fn undo_at_the_present_leaves_no_future() {
    let mut session = with_leader();
    advance_us(&mut session, 12_345);
    session.update(Action::Crash { server: 3 });
    session.update(Action::Undo);
    assert_eq!(session.scene().future_us, None);
}

#[test]
fn a_new_change_ends_redo_except_for_a_cluster_with_work() {
    for (has_work, redo) in [(false, None), (true, Some("new cluster".to_owned()))] {
        let mut session = with_leader();
        session.update(Action::SetServers { servers: 3 });
        if has_work {
            session.update(Action::WriteNext);
            session.update(Action::Undo);
        }
        session.update(Action::Undo);
        session.update(Action::Crash { server: 1 });
        session.update(Action::Undo);
        session.update(Action::Crash { server: 2 });
        assert_eq!(session.scene().redo.as_ref().map(|redo| redo.text(Lang::En)), redo);
    }
}

#[test]
fn a_random_fault_at_the_moment_of_an_undone_change_does_not_endanger_its_branch() {
    let mut session = with_leader();
    session.update(Action::WriteNext);
    let written = session.timeline().recording().clone();
    session.update(Action::Undo);
    session.update(Action::ToggleRandomFaults);
    watch_random_faults(&mut session, 1);
    session.update(Action::ToggleRandomFaults);
    assert_eq!(session.timeline().recording().commands[0].0, written.commands[0].0);
    leave_empty_branches(&mut session);
    assert_eq!(session.timeline().branches()[0].recording, written);
}

fn leave_empty_branches(session: &mut Session) {
    for _ in 0..30 {
        session.update(Action::Toggle { server: 3 });
        advance_us(session, 500_000);
        session.update(Action::SeekTo {
            us: session.now_us() - 200_000,
        });
    }
}

#[test]
fn starting_a_puzzle_again_can_be_undone_but_opening_it_cannot() {
    let mut session = with_leader();
    let example = playground_view::library(Lang::En).find("next-in-line").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    session.update(Action::Toggle { server: 4 });
    let attempt = session.proof();
    session.update(Action::GoToStop(0));
    session.update(Action::GoToStop(0));
    assert_eq!(undo_label(&mut session, Lang::En), "start again");
    session.update(Action::Undo);
    assert_eq!(session.proof(), attempt);
    session.update(Action::Undo);
    assert_eq!(undo_label(&mut session, Lang::En), "");
}
