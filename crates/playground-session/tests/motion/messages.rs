//! Selecting, delaying, dropping and duplicating messages in flight.

use playground_session::model::Selection;
use playground_session::session::{Action, Command, Links, MessageId, Session};
use playground_text::details as words;

use super::{selected_message, session_with_heartbeats, step_until};
use crate::controls::Controls;
use crate::limit::Limit;

/// The ids of the selected message's duplicates.
fn copy_ids(session: &mut Session) -> Vec<u64> {
    selected_message(session).copies.iter().map(|copy| copy.id).collect()
}

fn step_until_nothing_is_in_flight(session: &mut Session) {
    let mut limit = Limit::default();
    while session.scene().in_flight().count() > 0 {
        limit.count();
        session.update(Action::StepForward);
    }
}

#[test]
fn a_message_and_its_duplicates_list_each_other() {
    let mut session = session_with_heartbeats();
    let id = session.scene().messages[0].id;
    session.update(Action::Select(Selection::Message(id)));
    assert_eq!(selected_message(&mut session).copies.len(), 0);
    let message_id = MessageId(id);
    session.issue(Command::Duplicate { message: message_id });
    session.issue(Command::Duplicate { message: message_id });
    let copies = copy_ids(&mut session);
    assert_eq!(copies.len(), 2);

    // A duplicate lists the original and the other duplicate, and still lists the latter once the original is dropped.
    session.update(Action::Select(Selection::Message(copies[0])));
    assert_eq!(copy_ids(&mut session), [id, copies[1]]);

    session.issue(Command::Drop { message: message_id });
    assert_eq!(copy_ids(&mut session), [copies[1]]);
}

#[test]
fn a_retried_request_is_not_a_duplicate() {
    let mut session = Session::new(7);
    session.update(Action::SetServers { servers: 1 });
    session.seek_to_us(1_000_000);
    session.issue(Command::SetLatency {
        on: Links::All,
        us_min: 2_000_000,
        us_max: 2_000_000,
    });
    session.update(Action::WriteNext);
    let first = session.scene().requests[0].id;
    let message_id = MessageId(first);
    session.issue(Command::Duplicate { message: message_id });

    // The network is so slow that the client retries. The original, its duplicate and the retry are then in flight.
    step_until(&mut session, |scene| scene.requests.len() > 2);
    let ids: Vec<u64> = session.scene().requests.iter().map(|request| request.id).collect();
    let copies = ids.iter().map(|&id| {
        session.update(Action::Select(Selection::Message(id)));
        copy_ids(&mut session)
    });
    let copies: Vec<Vec<u64>> = copies.collect();
    assert_eq!(copies, [vec![ids[1]], vec![first], vec![]]);
}

#[test]
fn selecting_a_message_pauses_and_shows_fields() {
    let mut session = session_with_heartbeats();
    session.update(Action::Play);
    let id = session.scene().messages[0].id;
    session.update(Action::Select(Selection::Message(id)));
    assert!(!session.is_playing());
    let details = selected_message(&mut session);
    assert_eq!(details.title, words::request("AppendEntries"));
    let names: Vec<&str> = details.fields.iter().map(|field| field.name).collect();
    let paper = [
        "term",
        "leaderId",
        "prevLogIndex",
        "prevLogTerm",
        "entries[]",
        "leaderCommit",
        "round",
    ];
    assert_eq!(names, paper);
    assert_eq!(&*details.fields[4].value, "[]");
    assert_eq!(session.scene().selected_message().map(|message| message.id), Some(id));
}

#[test]
fn next_message_cycles_through_messages() {
    let mut session = session_with_heartbeats();
    session.update(Action::Play);
    let count = session.scene().in_flight().count() as u64;
    session.update(Action::NextMessage { back: false });
    assert!(!session.is_playing());
    assert_eq!(selected_message(&mut session).nth, (1, count));

    session.update(Action::NextMessage { back: false });
    assert_eq!(selected_message(&mut session).nth, (2, count));

    session.update(Action::NextMessage { back: true });
    session.update(Action::NextMessage { back: true });
    assert_eq!(selected_message(&mut session).nth, (count, count), "it wraps around");
}

#[test]
fn next_message_advances_if_none_is_in_flight() {
    let mut session = session_with_heartbeats();
    step_until_nothing_is_in_flight(&mut session);
    let before_us = session.now_us();
    session.update(Action::NextMessage { back: true });
    assert_eq!(session.now_us(), before_us, "no earlier message");

    session.update(Action::Play);
    session.update(Action::NextMessage { back: false });
    assert!(!session.is_playing());
    let sent_us = selected_message(&mut session).message.sent_us;
    assert!(sent_us >= before_us && sent_us == session.now_us(), "{sent_us}");

    // No message is sent if every server is down or there is only one, so time does not advance.
    let servers: Vec<u64> = session.scene().servers.iter().map(|server| server.id).collect();
    for server in servers {
        session.update(Action::Crash { server });
    }
    let mut alone = session_with_heartbeats();
    alone.update(Action::SetServers { servers: 1 });
    alone.update(Action::SeekTo { us: 2_000_000 });
    for mut session in [session, alone] {
        step_until_nothing_is_in_flight(&mut session);
        session.update(Action::Select(Selection::Nothing));
        let before = session.timeline().moment();
        session.update(Action::NextMessage { back: false });
        assert_eq!(session.scene().selection, Selection::Nothing);
        assert_eq!(session.timeline().moment(), before);
    }
}

#[test]
fn a_dragged_message_is_delayed_on_release() {
    let mut session = session_with_heartbeats();
    let before = session.scene().messages[0].clone();
    let commands = session.timeline().recording().commands.len();
    let id = before.id;
    session.update(Action::Select(Selection::Message(id)));
    session.update(Action::DragMessage {
        message: id,
        by_us: 9_000,
    });
    assert_eq!(session.scene().messages[0].arrives_us, before.arrives_us + 9_000);
    assert_eq!(
        selected_message(&mut session).message.arrives_us,
        before.arrives_us + 9_000
    );
    assert_eq!(
        session.timeline().recording().commands.len(),
        commands,
        "no command is recorded until the release"
    );

    // Dragging the message back restores its arrival time.
    session.update(Action::DragMessage { message: id, by_us: 0 });
    assert_eq!(session.scene().messages[0], before);

    session.update(Action::DragMessage {
        message: id,
        by_us: 5_000,
    });
    // Releasing the message issues the command, whose delay replaces the drag's.
    let message = MessageId(id);
    let by_us = 5_000;
    session.issue(Command::Delay { message, by_us });
    assert_eq!(session.scene().messages[0].arrives_us, before.arrives_us + 5_000);
    assert_eq!(session.timeline().recording().commands.len(), commands + 1);
}

#[test]
fn messages_can_be_dropped_and_duplicated() {
    let mut session = session_with_heartbeats();
    let scene = session.scene();
    let id = scene.messages[0].id;
    let count = scene.messages.len();
    session.issue(Command::Duplicate { message: MessageId(id) });
    assert_eq!(session.scene().messages.len(), count + 1);

    session.update(Action::Select(Selection::Message(id)));
    session.issue(Command::Drop { message: MessageId(id) });
    let scene = session.scene();
    assert!(scene.messages.len() == count && scene.messages.iter().all(|message| message.id != id));
    assert_eq!(scene.details, None, "a dropped message has no details");
}
