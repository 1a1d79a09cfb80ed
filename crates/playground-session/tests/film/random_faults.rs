//! Random faults, as a visitor watches them. With `--include-ignored --nocapture`, the tests print their pace and what
//! they find.

use playground_session::model::Selection;
use playground_session::session::{Action, Session};

use super::{at_stop, percentile, quiet_cluster};
use crate::controls::Controls;

const FRAME_US: u64 = 50_000;

fn switched_on(seed: u64) -> Session {
    let mut session = quiet_cluster(seed);
    session.update(Action::ToggleRandomFaults);
    session
}

fn command_count(session: &Session) -> usize {
    session.timeline().recording().commands.len()
}

fn play(session: &mut Session, seconds: u64) {
    (0..seconds * 1_000_000 / FRAME_US).for_each(|_| session.tick(FRAME_US));
}

/// Plays up to the next command, and returns the seconds on screen.
fn play_turn(session: &mut Session, frame_us: u64) -> f64 {
    let before = command_count(session);
    let frames = (1..60_000_000 / frame_us).find(|_| {
        session.tick(frame_us);
        command_count(session) > before
    });
    (frames.expect("a turn within a minute") * frame_us) as f64 / 1e6
}

#[test]
fn turns_can_be_followed_and_usually_leave_a_majority() {
    let mut seconds = Vec::new();
    let mut outages = 0;
    for seed in 0..10 {
        let mut session = switched_on(seed);
        play_turn(&mut session, FRAME_US);
        for _ in 0..40 {
            seconds.push(play_turn(&mut session, FRAME_US));
            outages += usize::from(session.scene().situation.shortage.is_some());
        }
        let commands = format!("{:?}", session.recorded().0.commands);
        let count = |kind: &str| commands.matches(kind).count() as u64;
        assert!(count("Restart") > 0 && count("HealAll") > 0, "{commands}");
        let counts = session.scene().random_faults.unwrap();
        assert_eq!(counts.faults, count("Crash") + count("Partition"));
        let waiting = session
            .world()
            .clients()
            .iter()
            .filter(|client| client.call().is_some());
        assert_eq!(counts.confirmed_writes, count("Ask") - waiting.count() as u64);
        let (replayed, _) = Session::with_code(&session.code()).unwrap();
        assert_eq!(replayed.trace_hash(), session.trace_hash());
    }
    let [shortest, median, longest] = [0, 50, 100].map(|percent| percentile(&seconds, percent));
    println!("turns take {shortest} to {longest} s, median {median}; {outages} of 400 leave no majority");
    assert!(shortest >= 1.5 && longest < 15.0 && outages < 40);
}

#[test]
fn the_history_does_not_depend_on_the_frames_or_the_speed() {
    let mut paced = switched_on(3);
    let mut fast = switched_on(3);
    fast.update(Action::SetSlowdown { milli: 1_000 });
    for _ in 0..20 {
        play_turn(&mut paced, 16_667);
        play_turn(&mut fast, 200_000);
    }
    assert_eq!(paced.code(), fast.code());
}

#[test]
fn the_past_is_replayed_as_it_was() {
    let mut session = switched_on(1);
    play(&mut session, 40);
    let commands = session.recorded().0.commands;
    session.seek_to_us(1_900_000);
    assert_eq!(session.scene().random_faults.unwrap().faults, 0);
    play(&mut session, 120);
    assert!(command_count(&session) > commands.len());
    assert!(session.recorded().0.commands.starts_with(&commands));
    assert_eq!(session.scene().branches, 0);

    session.update(Action::ToggleRandomFaults);
    let count = command_count(&session);
    play(&mut session, 30);
    assert_eq!((command_count(&session), session.scene().random_faults), (count, None));
}

#[test]
fn clusters_of_any_size_keep_going() {
    for servers in [1, 2, 4, 9] {
        let mut session = quiet_cluster(1);
        session.update(Action::SetServers { servers });
        session.update(Action::ToggleRandomFaults);
        play(&mut session, 180);
        let counts = session.scene().random_faults.unwrap();
        assert!(
            counts.faults > 0 && counts.confirmed_writes > 0,
            "{servers}: {counts:?}"
        );
    }
}

#[test]
fn they_leave_an_example_and_end_on_the_way_back() {
    let mut session = at_stop("partition", 0);
    session.update(Action::ToggleRandomFaults);
    play(&mut session, 90);
    assert!(session.scene().random_faults.unwrap().faults > 0);
    session.update(Action::GoToStop(0));
    assert_eq!(session.scene().random_faults, None);
}

#[test]
fn a_puzzle_refuses_them() {
    let mut session = at_stop("next-in-line", 0);
    session.update(Action::ToggleRandomFaults);
    assert_eq!(session.scene().random_faults, None);
}

#[test]
#[ignore = "slow"]
fn a_missing_rule_is_usually_found_within_two_minutes() {
    let is_found = |&seed: &u64| {
        let mut session = switched_on(seed);
        session.perform("switch off log-up-to-date").unwrap();
        play(&mut session, 120);
        !session.is_playing() && session.scene().selection == Selection::Guarantees
    };
    let found = (0..100).filter(is_found).count();
    println!("{found} of 100 seeds violate a guarantee");
    assert!(found > 50);
}
