//! Tests the timeline through the session's public interface: each test sends actions and inspects the scene.
//!
//! If the user rewinds and then acts, the old future is kept as a *branch*. A branch has a permanent `number`, which
//! the user sees, and an `index` in the list of the other branches, which actions use and which can change.
//!
//! The timeline has a *lane* for each server. A lane consists of *stretches*, during which the server's role and term
//! stay the same, and has *marks* for events such as crashes.

use std::rc::Rc;

use playground_session::layout::mark_at;
use playground_session::model::branches::Branches;
use playground_session::model::{Mark, MarkKind, Selection, TimePanel};
use playground_session::session::{Action, Command, NodeId, Player, Session};
use playground_text::Lang;

use crate::controls::Controls;

/// A cluster whose history forks at about 1 s. In branch 1, the leader crashes, and time runs to 2 s. In branch 2,
/// which is current, the leader receives a write instead, and time runs to 1.5 s.
fn forked() -> Session {
    let mut session = Session::new(7);
    session.seek_to_us(1_000_000);
    let leader = session.scene().leader.expect("somebody leads after a second");
    session.update(Action::Crash { server: leader });
    session.seek_to_us(2_000_000);
    session.seek_to_us(1_000_000);
    session.update(Action::StepBack);
    session.update(Action::WriteNext);
    session.seek_to_us(1_500_000);
    session
}

fn branches(session: &mut Session) -> Rc<Branches> {
    session.scene().branch_list.clone().expect("the list is open")
}

#[track_caller]
fn assert_branch_numbers(session: &mut Session, current: u64, others: &[u64]) {
    let list = branches(session);
    let other_numbers: Vec<u64> = list.others.iter().map(|branch| branch.number).collect();
    assert_eq!(list.number, current);
    assert_eq!(other_numbers, others);
}

#[test]
fn a_branch_shows_its_divergence_and_end() {
    let mut session = forked();
    assert_eq!(session.scene().branch_list, None, "the list starts closed");

    session.update(Action::TogglePanel(TimePanel::Branches));
    let list = branches(&mut session);
    let [branch] = &*list.others else {
        panic!("one branch, not {}", list.others.len())
    };
    assert!(
        (900_000..=1_000_100).contains(&branch.diverges_us),
        "{}",
        branch.diverges_us
    );
    assert_eq!(branch.end_us, 2_000_000);

    // `done` is that branch's first action after the fork, and `instead` is the current branch's.
    let (at_us, done) = branch.done.as_ref().expect("a server was crashed");
    assert!(*at_us >= branch.diverges_us, "{at_us}");
    let description = done.text(Lang::En);
    assert!(description.contains("crashed"), "{description}");
    let (_, instead) = branch.instead.as_ref().expect("there was a write");
    let instead = instead.text(Lang::Zh);
    assert!(instead.contains("x=1"), "{instead}");
    assert!(branch.leader.is_some(), "another leader was elected");

    session.update(Action::TogglePanel(TimePanel::Branches));
    assert_eq!(session.scene().branch_list, None);
}

#[test]
fn switching_branches_keeps_the_old_one() {
    let mut session = forked();
    session.update(Action::TogglePanel(TimePanel::Branches));
    let hash = session.trace_hash();
    session.update(Action::SwitchBranch(5));
    assert_eq!(session.trace_hash(), hash, "there is no such branch");

    session.update(Action::SwitchBranch(0));
    assert_eq!(session.now_us(), 2_000_000);
    let list = branches(&mut session);
    assert_eq!(list.others.len(), 1);
    assert_eq!(list.others[0].end_us, 1_500_000);

    session.update(Action::SwitchBranch(0));
    assert_eq!(session.trace_hash(), hash);
}

/// Branches reuse message and event ids, so nothing from one branch may leak into the other's scene. Each scene is
/// compared with a fresh session that is opened from the branch's link.
#[test]
fn a_branch_looks_the_same_as_its_link() {
    for seed in 1..=50 {
        // Both branches end with messages in flight: from an election in one, and from a write in the other.
        let mut session = Session::new(seed);
        session.seek_to_us(1_000_000);
        let server = NodeId(3);
        session.issue(Command::TimeOut { server });
        session.seek_to_us(1_008_000);
        let event = session.world().events();
        session.seek_to_us(999_999);
        session.update(Action::WriteNext);
        session.seek_to_us(1_008_000);

        // Select the same event ID in each branch in turn.
        for _ in 0..2 {
            session.update(Action::Select(Selection::Event(event)));
            let shown = session.scene();
            let (mut other, _) = Session::with_code(&session.code()).expect("a valid code");
            other.update(Action::Select(Selection::Event(event)));
            let from_link = other.scene();
            assert_eq!(shown.messages, from_link.messages);
            assert_eq!(shown.requests, from_link.requests);
            assert_eq!(shown.details, from_link.details);
            session.update(Action::SwitchBranch(0));
        }
    }
}

#[test]
fn a_branch_keeps_its_number_whichever_is_shown() {
    let mut session = forked();
    session.update(Action::TogglePanel(TimePanel::Branches));

    assert_branch_numbers(&mut session, 2, &[1]);

    session.update(Action::SwitchBranch(0));
    assert_branch_numbers(&mut session, 1, &[2]);

    // A new branch gets the next number.
    session.seek_to_us(1_200_000);
    session.update(Action::WriteNext);
    assert_branch_numbers(&mut session, 3, &[1, 2]);

    // Comparing with branch 2 and switching to it renumber nothing.
    let list = branches(&mut session);
    let index = list.others.iter().find(|branch| branch.number == 2).unwrap().index;
    session.update(Action::Compare(Some(index)));
    assert_eq!(branches(&mut session).comparison.as_ref().unwrap().numbers, [3, 2]);

    session.update(Action::SwitchBranch(index));
    assert_branch_numbers(&mut session, 2, &[3, 1]);
}

#[test]
fn a_comparison_shows_the_differences() {
    let mut session = forked();
    session.update(Action::TogglePanel(TimePanel::Branches));
    session.update(Action::Play);
    session.update(Action::Compare(Some(0)));
    assert!(!session.is_playing(), "comparing pauses playback");
    let comparison = branches(&mut session).comparison.clone().expect("a comparison");
    assert_eq!(comparison.at_us, 1_500_000);
    // Each branch has a first event that the other lacks.
    let [one, other] = &comparison.first;
    assert!(one.is_some() && other.is_some());
    assert!(!comparison.servers.is_empty(), "the leader crashed in one branch");

    // A server is listed only if its fields, its log or its stored keys differ.
    for server in &*comparison.servers {
        let rows_differ = server.rows.iter().any(|(_, [one, other])| one != other);
        assert!(rows_differ || server.log_from.is_some() || !server.keys.is_empty());
    }

    // If the other branch is simulated further for the comparison, `left_us` reports its original end.
    let end_us = branches(&mut session).others[0].end_us;
    for (us, expected) in [(end_us, None), (end_us + 1, Some(end_us))] {
        session.seek_to_us(us);
        assert_eq!(branches(&mut session).comparison.as_ref().unwrap().left_us, expected);
    }

    session.seek_to_us(500_000);
    let before = branches(&mut session)
        .comparison
        .clone()
        .expect("the comparison follows the cursor");
    assert!(before.servers.is_empty(), "no differences before the fork");

    session.update(Action::Compare(None));
    assert_eq!(branches(&mut session).comparison, None);
}

#[test]
fn a_long_history_has_a_bounded_number_of_stretches_and_marks() {
    // One more than `STRETCHES_MAX` in `playground-view/src/lanes.rs`.
    const STRETCHES_LIMIT: usize = 601;
    const MARKS_LIMIT: usize = 1_000;

    // Steady writes, and after each of three minutes a burst of 40 crashes and restarts.
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 50 });
    for minute in 1..=3 {
        let us = minute * 60_000_000;
        session.seek_to_us(us);
        for half_seconds in 0..40 {
            session.update(Action::Toggle {
                server: half_seconds % 5 + 1,
            });
            session.seek_to_us(us + half_seconds * 500_000);
        }
    }

    let scene = session.scene();
    for lane in &*scene.lanes {
        assert!(lane.stretches.len() <= STRETCHES_LIMIT, "{}", lane.stretches.len());
        let last = lane.stretches.last().expect("the lane is not empty");
        let server = &scene.servers[lane.server as usize - 1];
        assert_eq!(last.role, server.role, "the lane ends in the current role");
        assert_eq!(last.term, server.term, "the lane ends in the current term");
        let marks = scene.marks.iter().filter(|mark| mark.server == lane.server);
        assert!(marks.count() <= MARKS_LIMIT);
    }
}

#[test]
fn pointing_near_a_mark_hits_it() {
    let mark = |server, at_us| Mark {
        at_us,
        server,
        kind: MarkKind::Crashed,
    };
    let marks = [mark(1, 1_000), mark(2, 1_400), mark(1, 1_600)];
    let tolerance_us = 300;
    let hit_us = |server, pointer_us| mark_at(&marks, server, pointer_us, tolerance_us).map(|mark| mark.at_us);

    assert_eq!(hit_us(1, 1_350), Some(1_600));
    assert_eq!(hit_us(1, 1_250), Some(1_000));
    assert_eq!(hit_us(2, 1_350), Some(1_400));
    assert_eq!(hit_us(1, 2_000), None, "too far from any mark");
    assert_eq!(hit_us(3, 1_000), None, "S3 has no marks");
}

#[test]
fn the_sequence_diagram_of_a_quiet_history_reaches_back_only_some_minutes() {
    let mut session = Session::new(7);
    for minute in 1..=5 {
        session.seek_to_us(minute * 60_000_000);
        if minute == 1 {
            assert!(!session.sequence(None).has_earlier, "it begins with the election");
        }
    }
    assert!(session.sequence(None).has_earlier);
}
