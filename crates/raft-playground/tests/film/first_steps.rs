//! "Start here", as its reader sees it.

use playground_text::Lang;
use raft_playground::model::Selection;
use raft_playground::model::first_steps::Told;
use raft_playground::model::network::Preset;
use raft_playground::session::{Action, Command, NodeId, Player, Rule, Session};

use super::viewer::watch;
use super::{faults, watch_after};
use crate::controls::Controls;

const WRITE: Action = Action::TakeFirstStep(0);
const CRASH: Action = Action::TakeFirstStep(1);
const SPLIT: Action = Action::TakeFirstStep(2);
const GO_BACK: Action = Action::TakeFirstStep(3);

/// The first visit, in which the reader waits this long after the opening.
fn visit(wait_ms: u64) -> Session {
    let mut session = Session::opening_result();
    session.show_first_steps(true);
    session.advance_us(wait_ms * 1_000);
    session
}

#[track_caller]
fn conclusion(session: &mut Session) -> String {
    assert!(!session.is_playing());
    match &session.scene().told {
        Some(Told::Over { conclusion, .. }) => conclusion.text(Lang::En),
        other => panic!("{other:?}"),
    }
}

/// Acts, plays as the page then does, and checks the lines and the conclusion.
#[track_caller]
fn check(session: &mut Session, action: Action, expected: &str) {
    session.update(action);
    let viewing = watch_after(session, Action::Play);
    let conclusion = conclusion(session);
    println!("{:#?}\n{:.1} s > {conclusion}", viewing.lines, viewing.seconds);
    assert!(conclusion.contains(expected), "{conclusion}");
    assert!((1..=8).contains(&viewing.lines.len()), "{:?}", viewing.lines);
    assert_eq!(faults(&viewing), [""; 0]);
    assert_eq!(session.take_wait(), None);
}

#[test]
#[ignore = "slow"]
fn each_button_leads_to_its_conclusion_whenever_the_reader_begins() {
    for wait_ms in (0..3_000).step_by(37) {
        let session = &mut visit(wait_ms);
        check(session, CRASH, "survived S1’s crash");
        check(session, WRITE, "y=2 is committed even with S1 down");
        check(session, SPLIT, "two leaders");
        check(session, SPLIT, "committed z=3, but x=4 is stuck");
        check(session, SPLIT, "x=4 was overwritten, and the committed z=3 survived");
        assert_eq!(session.holds("nobody logged x=4 and everybody logged z=3"), Ok(true));
        check(session, Action::Play, "its client retried");
        assert_eq!(session.holds("the leader has x=4"), Ok(true));

        session.update(GO_BACK);
        assert!(conclusion(session).contains("gone back in time"));
        check(session, GO_BACK, "this is branch 2");
    }
}

#[test]
fn the_ring_leads_to_the_same_conclusions() {
    let session = &mut visit(0);
    check(session, Action::WriteNext, "y=2 is committed, because");
    check(session, Action::Partition(Preset::LeaderInMinority), "two leaders");
    check(session, Action::WriteNextTo { server: 1 }, "with 2 of 5 servers");
    check(session, Action::WriteNext, "z=3 is stuck at S1");
    check(session, Action::Do(Command::HealAll), "z=3 was overwritten");

    // Again, while looking at another tab.
    session.update(Action::Undo);
    session.update(Action::Do(Command::HealAll));
    session.show_first_steps(false);
    watch_after(session, Action::Play);
    session.show_first_steps(true);
    assert!(conclusion(session).contains("z=3 was overwritten"));
}

#[test]
fn another_click_acts_at_once_and_the_step_goes_on() {
    let session = &mut visit(0);
    session.update(CRASH);
    assert_eq!(session.scene().situation.down, [1]);
    watch(session, |_, seconds| seconds > 0.3);
    session.update(Action::Toggle { server: 4 });
    assert_eq!(session.scene().situation.down, [1, 4]);
    check(session, Action::Play, "survived S1’s crash");
    assert_eq!(session.scene().branches, 0);
}

#[test]
fn hurrying_never_goes_back_in_time() {
    let session = &mut visit(0);
    for step in [CRASH, WRITE, SPLIT, SPLIT, SPLIT] {
        session.update(step);
        for _ in 0..session.scene().lines.as_ref().unwrap().texts.len() {
            session.update(Action::NextLine);
            assert_eq!(session.timeline().moment(), session.timeline().end());
        }
    }
    assert!(conclusion(session).contains("x=4 was overwritten"));
}

#[test]
fn a_step_is_told_only_once_and_only_under_its_tab() {
    let mut repeated = visit(0);
    check(&mut repeated, WRITE, "committed");
    let mut elsewhere = visit(0);
    elsewhere.show_first_steps(false);
    for mut session in [repeated, elsewhere] {
        session.update(Action::WriteNext);
        assert_eq!(session.scene().told, None);
        watch_after(&mut session, Action::Play);
        assert!(session.is_playing());
    }
}

#[test]
fn a_command_of_the_embedding_page_is_not_told() {
    let mut session = visit(0);
    session.perform("crash the leader").unwrap();
    watch_after(&mut session, Action::Play);
    assert!(session.is_playing());
}

#[test]
fn a_constant_speed_ends_on_the_conclusion_too() {
    let session = &mut visit(0);
    session.update(Action::SetSlowdown { milli: 100 });
    watch_after(session, CRASH);
    assert!(conclusion(session).contains("survived"));
}

#[test]
fn a_violation_pauses_a_step() {
    let session = &mut visit(0);
    let rule = Rule::from_id("one-vote-per-term").unwrap();
    session.update(Action::Do(Command::SetRule { rule, on: false }));
    session.perform("latency 10 ms").unwrap();
    session.update(CRASH);
    let time_out = |id| Command::TimeOut { server: NodeId(id) };
    session.update(Action::DoAll([2, 3].map(time_out).into()));
    watch_after(session, Action::Play);
    assert!(!session.is_playing());
    assert_eq!(session.scene().selection, Selection::Guarantees);
}

#[test]
fn reading_a_line_again_does_not_change_the_past() {
    for lines_back in 1..=6 {
        let session = &mut visit(0);
        check(session, CRASH, "survived");
        (0..lines_back).for_each(|_| session.update(Action::Backward));
        check(session, Action::WriteNext, "y=2 is committed");
        assert_eq!(session.first_steps_done(), [true, true, false, false]);
        assert_eq!(session.scene().branches, 0);
    }
}

#[test]
fn page_up_stays_in_the_present_where_lines_cannot_be_stepped() {
    let mut calm = visit(0);
    calm.set_reduced_motion(true);
    let mut constant = visit(0);
    constant.update(Action::SetSlowdown { milli: 10_000 });
    for mut session in [calm, constant] {
        watch_after(&mut session, CRASH);
        session.update(Action::Backward);
        session.update(Action::WriteNext);
        assert_eq!(session.scene().branches, 0);
        assert!(!session.first_steps_done()[3]);
    }
}

#[test]
fn a_server_that_crashes_after_the_commit_was_not_down_for_it() {
    let session = &mut visit(0);
    check(session, WRITE, "y=2 is committed, because");
    session.update(Action::Backward);
    session.update(Action::Toggle { server: 3 });
    watch_after(session, Action::Play);
    assert!(conclusion(session).contains("y=2 is committed, because"));
}

/// Reloads as the page does, and checks that the guide shows the same.
#[track_caller]
fn reload(session: &mut Session) {
    let shown = |session: &mut Session| {
        let scene = session.scene();
        let lines = scene.lines.as_ref().map(|lines| (lines.texts.clone(), lines.current));
        (scene.told.clone(), scene.first_steps, lines, session.code())
    };
    let before = shown(session);
    let (mut reloaded, _) = Session::with_code(&session.code()).unwrap();
    reloaded.restore_first_steps(session.first_steps_done());
    reloaded.show_first_steps(true);
    reloaded.restore_instruction(&session.save_instruction());
    assert_eq!(shown(&mut reloaded), before);
    *session = reloaded;
}

#[test]
#[ignore = "slow"]
fn a_reload_keeps_the_line_the_conclusion_and_the_instruction() {
    for wait_ms in (0..900).step_by(113) {
        let session = &mut visit(wait_ms);
        for action in [CRASH, WRITE, SPLIT, SPLIT, SPLIT, Action::Play] {
            session.update(action);
            watch(session, |_, seconds| seconds > wait_ms as f64 / 400.0);
            reload(session);
            watch_after(session, Action::Resume);
            reload(session);
            session.update(Action::Backward);
            reload(session);
            watch_after(session, Action::Play);
        }
        assert!(conclusion(session).contains("its client retried"));
        session.update(GO_BACK);
        reload(session);
        check(session, GO_BACK, "this is branch 2");
    }
}

#[test]
fn a_reload_under_another_tab_keeps_the_pause_before_the_retry() {
    let session = &mut visit(0);
    check(session, SPLIT, "two leaders");
    check(session, SPLIT, "is stuck");
    session.update(SPLIT);
    session.show_first_steps(false);

    let (mut reloaded, _) = Session::with_code(&session.code()).unwrap();
    reloaded.restore_instruction(&session.save_instruction());
    watch_after(&mut reloaded, Action::Play);
    reloaded.show_first_steps(true);
    assert!(conclusion(&mut reloaded).contains("was overwritten"));
}

#[test]
fn a_missing_or_damaged_instruction_is_ignored() {
    for text in ["", "x", "- - 1", "- - 0 0 9 9 1 1 - commit", "- - 0 0 0 0 0 0 - dance"] {
        let mut session = visit(0);
        session.restore_instruction(text);
        assert_eq!(session.scene().told, None, "{text}");
    }
}
