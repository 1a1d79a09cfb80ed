//! Which write the details show, and how a log entry leads to its write.

use raft_playground::model::Selection;
use raft_playground::model::details::{Details, WriteOutcome};
use raft_playground::session::{Action, Session};

use super::{SECOND_US, STAGE_COUNT, select_latest_write, session_with_leader};
use crate::controls::Controls;

#[test]
fn write_details_are_empty_before_the_first_write() {
    let details = select_latest_write(&mut session_with_leader(7));
    assert_eq!(details.request, None);
    assert_eq!(details.outcome, WriteOutcome::NothingWritten);
}

#[test]
fn an_entry_links_to_its_write() {
    let mut session = session_with_leader(7);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US + 200_000);
    let entry = |index| Selection::Entry {
        server: 1,
        index,
        term: 1,
    };
    let mut followed = Vec::new();
    for index in [2, 3] {
        session.update(Action::Select(entry(index)));
        let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
            panic!("expected the details of entry {index}");
        };
        let (client, serial) = details.write.unwrap();
        session.update(Action::Select(Selection::Write { client, serial }));
        let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
            panic!("expected write details");
        };
        assert_eq!(write.request, Some((details.label, client)));
        followed.push((write.stages.len(), write.outcome));
    }

    // The leader's no-op does not belong to a write.
    session.update(Action::Select(entry(1)));
    assert!(matches!(session.scene().details.as_deref(), Some(Details::Entry(details)) if details.write.is_none()));
    assert_eq!(followed, [(STAGE_COUNT, WriteOutcome::Safe); 2]);

    // If the cursor is before the request, the details say so.
    session.seek_to_us(SECOND_US / 2);
    session.update(Action::Select(Selection::Write { client: 1, serial: 2 }));
    let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
        panic!("expected write details");
    };
    assert_eq!(write.request, None);
    assert_eq!(write.outcome, WriteOutcome::NotRecorded);
}

#[test]
fn the_followed_write_does_not_change_under_a_workload() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 100 });
    session.seek_to_us(SECOND_US);
    session.update(Action::Select(Selection::LatestWrite));
    let followed = |session: &mut Session| match session.scene().details.as_deref() {
        Some(Details::Write(details)) => details.request.clone(),
        other => panic!("{other:?}"),
    };
    session.update(Action::NextStage);
    let first = followed(&mut session);
    assert!(first.is_some());

    for _ in 0..8 {
        session.update(Action::NextStage);
        assert_eq!(followed(&mut session), first);
    }

    // Once the reader writes, that write is followed instead.
    session.update(Action::WriteNext);
    assert_ne!(followed(&mut session), first);
}

#[test]
fn write_details_are_unchanged_minutes_later() {
    let mut session = session_with_leader(7);
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    let soon = select_latest_write(&mut session);
    assert_eq!(soon.outcome, WriteOutcome::Safe);

    for _ in 0..3 {
        session.advance_us(60 * SECOND_US);
    }
    assert_eq!(select_latest_write(&mut session), soon);

    session.seek_to_us(session.now_us() - 60 * SECOND_US);
    assert_eq!(select_latest_write(&mut session), soon);
}

/// After a minute, the event that appended the entry has been dropped. The timeline keeps commits as milestones, so the
/// entry's details link to its commit instead.
#[test]
fn an_old_entry_has_details() {
    let mut session = session_with_leader(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.seek_to_us(60 * SECOND_US);
    session.update(Action::Select(Selection::Entry {
        server: 1,
        index: 3,
        term: 1,
    }));
    let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
        panic!("expected entry details");
    };
    let (client, serial) = details.write.unwrap();
    session.update(Action::Select(Selection::Write { client, serial }));
    let Some(Details::Write(write)) = session.scene().details.as_deref().cloned() else {
        panic!("expected write details")
    };
    assert_eq!(write.outcome, WriteOutcome::Safe);
    assert!(!write.can_progress);

    session.update(Action::Back);
    let event = details.origin.expect("the entry is committed").event;
    session.update(Action::GoToEvent { event });
    let Some(Details::Entry(details)) = session.scene().details.as_deref().cloned() else {
        panic!("expected the entry to stay selected");
    };
    assert!(details.write.is_some(), "the write is available at the commit");
}
