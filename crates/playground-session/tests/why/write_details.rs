//! Tests which write the details panel shows, and how a log entry links to its write.
//!
//! The panel follows a client's write through its stages, from the request to the answer. A write is identified by its
//! client and that client's serial number.

use playground_session::model::Selection;
use playground_session::model::details::{Details, EntryDetails, WriteDetails, WriteOutcome};
use playground_session::session::{Action, Session};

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
    let mut session = session_with_two_writes();
    for index in [2, 3] {
        let entry = select_entry(&mut session, index);
        let (client, serial) = entry.write.unwrap();
        session.update(Action::Select(Selection::Write { client, serial }));

        let write = shown_write(&mut session);
        assert_eq!(write.request, Some((entry.label, client)));
        assert_eq!(write.stages.len(), STAGE_COUNT);
        assert_eq!(write.outcome, WriteOutcome::Safe);
    }

    // The leader's no-op does not belong to a write.
    assert!(select_entry(&mut session, 1).write.is_none());

    // After rewinding to before the request, the write is unknown.
    session.seek_to_us(SECOND_US / 2);
    session.update(Action::Select(Selection::Write { client: 1, serial: 2 }));
    let write = shown_write(&mut session);
    assert_eq!(write.request, None);
    assert_eq!(write.outcome, WriteOutcome::NotRecorded);
}

#[test]
fn the_followed_write_does_not_change_under_a_workload() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 100 });
    session.seek_to_us(SECOND_US);
    session.update(Action::Select(Selection::LatestWrite));
    session.update(Action::NextStage);
    let first = shown_write(&mut session).request;
    assert!(first.is_some());

    for _ in 0..8 {
        session.update(Action::NextStage);
        assert_eq!(shown_write(&mut session).request, first);
    }

    // Once the reader writes, that write is followed instead.
    session.update(Action::WriteNext);
    assert_ne!(shown_write(&mut session).request, first);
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
    let entry = select_entry(&mut session, 3);
    let (client, serial) = entry.write.unwrap();
    session.update(Action::Select(Selection::Write { client, serial }));
    let write = shown_write(&mut session);
    assert_eq!(write.outcome, WriteOutcome::Safe);
    assert!(!write.can_progress);

    // Return to the entry and follow its link to the commit. The entry stays selected.
    session.update(Action::Back);
    let event = entry.origin.expect("the entry is committed").event;
    session.update(Action::GoToEvent { event });
    let entry = shown_entry(&mut session);
    assert!(entry.write.is_some(), "the write is available at the commit");
}

/// A cluster whose logs hold the leader's no-op at index 1, and committed writes at indexes 2 and 3.
fn session_with_two_writes() -> Session {
    let mut session = session_with_leader(7);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US + 200_000);
    session
}

/// Selects an entry from term 1 in S1's log, and returns its details.
fn select_entry(session: &mut Session, index: u64) -> EntryDetails {
    session.update(Action::Select(Selection::Entry {
        server: 1,
        index,
        term: 1,
    }));
    shown_entry(session)
}

fn shown_entry(session: &mut Session) -> EntryDetails {
    match session.scene().details.as_deref() {
        Some(Details::Entry(details)) => details.clone(),
        other => panic!("expected entry details, got {other:?}"),
    }
}

fn shown_write(session: &mut Session) -> WriteDetails {
    match session.scene().details.as_deref() {
        Some(Details::Write(details)) => details.clone(),
        other => panic!("expected write details, got {other:?}"),
    }
}
