//! The full page and puzzles stop where a link ends, so that the link shows exactly what is on screen.

use playground_session::session::{Action, Command, NodeId, Replay, Session};
use playground_session::view::library;
use playground_text::Lang;

const HOUR_US: u64 = 3_600_000_000;

fn full_page(servers: u64) -> Session {
    let mut session = Session::new(7);
    session.set_full_page(true);
    session.update(Action::SetServers { servers });
    session
}

fn seek_far(session: &mut Session, us: u64) {
    while session.now_us() < us && !session.scene().is_at_link_end {
        session.update(Action::SeekTo { us });
    }
}

#[track_caller]
fn assert_stopped_and_shareable(session: &mut Session) {
    session.update(Action::Play);
    session.tick(100_000);
    assert!(session.scene().is_at_link_end && !session.is_playing());
    let (opened, replay) = Session::with_code(&session.code()).unwrap();
    assert_eq!(replay, Replay::Exact);
    assert_eq!(opened.recorded(), session.recorded());
}

#[test]
fn the_full_page_stops_after_an_hour_and_other_elements_keep_running() {
    let mut session = full_page(1);
    seek_far(&mut session, HOUR_US - 1_000);
    session.update(Action::SetSlowdown { milli: 1_000 });
    session.update(Action::Play);
    session.tick(50_000);
    assert_eq!((session.now_us(), session.end_us()), (HOUR_US, HOUR_US));
    session.update(Action::Crash { server: 1 });
    session.update(Action::StepForward);
    session.update(Action::SeekTo { us: HOUR_US + 1 });
    assert_stopped_and_shareable(&mut session);

    session.update(Action::SeekTo { us: HOUR_US - 1_000 });
    assert!(!session.scene().is_at_link_end);
    session.set_full_page(false);
    session.update(Action::SeekTo { us: HOUR_US + 1 });
    assert_eq!(session.now_us(), HOUR_US + 1);
}

#[test]
#[ignore = "slow"]
fn an_embedded_puzzle_stops_too() {
    let mut session = Session::new(7);
    let example = library(Lang::En).find("next-in-line").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    seek_far(&mut session, HOUR_US + 1);
    assert!(session.scene().is_at_link_end);
    assert!(session.now_us() <= HOUR_US);
}

#[test]
#[ignore = "slow"]
fn a_busy_cluster_stops_at_the_step_limit() {
    let mut session = full_page(9);
    session.update(Action::SetWritesPerSecond { writes: 1_000 });
    seek_far(&mut session, HOUR_US);
    session.update(Action::Crash { server: 2 });
    assert_eq!(session.timeline().moment().step, 2_000_000);
    assert_stopped_and_shareable(&mut session);
}

#[test]
#[ignore = "slow"]
fn commands_are_refused_once_a_link_has_no_room_for_them() {
    let many_cuts = |_| {
        let (from, to) = (NodeId(1), NodeId(2));
        let pair = [Command::Cut { from, to }, Command::Heal { from, to }];
        Action::DoAll(pair.into_iter().cycle().take(100).collect())
    };
    let long_write = |nth: u64| Action::Write {
        key: format!("k{nth}").into(),
        value: format!("{nth:~>256}").into(),
    };
    for (action, accepted) in [(many_cuts as fn(u64) -> Action, 100..=100), (long_write, 230..=255)] {
        let mut session = full_page(2);
        let refused = (0..300).find(|&nth| {
            session.update(Action::SeekTo {
                us: (nth + 1) * 500_000,
            });
            session.update(action(nth));
            session.scene().is_at_link_end
        });
        assert!(refused.is_some_and(|nth| accepted.contains(&nth)), "{refused:?}");
        assert_stopped_and_shareable(&mut session);

        session.update(Action::Undo);
        assert!(!session.scene().is_at_link_end);
    }
}
