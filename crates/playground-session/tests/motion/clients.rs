//! What the scene shows of a client, from its request to its answer.

use playground_session::model::details::{ClientDetails, Details};
use playground_session::model::{Actor, AnswerView, MessageKind, Selection};
use playground_session::session::{Action, Session};
use playground_text::{Lang, details as words};

use super::{selected_message, session_with_heartbeats, step_until};
use crate::controls::Controls;

fn selected_client(session: &mut Session) -> ClientDetails {
    match session.scene().details.as_deref() {
        Some(Details::Client(details)) => details.clone(),
        other => panic!("expected a client, got {other:?}"),
    }
}

/// A session in which client 1 has just sent the write `x=1`, a little over a second in. Also returns the leader.
fn session_with_request() -> (Session, u64) {
    let mut session = session_with_heartbeats();
    session.update(Action::WriteNext);
    let leader = session.scene().leader.unwrap();
    (session, leader)
}

/// Like [`session_with_request`], but the client has just received its answer.
fn session_with_answer() -> (Session, u64) {
    let (mut session, leader) = session_with_request();
    step_until(&mut session, |scene| scene.clients[0].answer.is_some());
    (session, leader)
}

#[test]
fn a_request_is_shown_in_flight_while_its_client_waits() {
    let (mut session, leader) = session_with_request();
    let scene = session.scene();
    assert_eq!(scene.requests.len(), 1);
    assert_eq!(scene.requests[0].ends(), (Actor::Client(1), Actor::Server(leader)));
    assert_eq!(
        scene.requests[0].text.text(Lang::En),
        format!("Client 1 asked S{leader} to write x=1")
    );
    let client = &scene.clients[0];
    assert!(client.is_own);
    assert!(client.call.is_some());
    assert!(client.answer.is_none());
}

#[test]
fn an_answer_is_shown_in_flight() {
    let (mut session, leader) = session_with_request();
    // `requests` has the messages between clients and servers, in both directions.
    step_until(&mut session, |scene| {
        scene.requests.iter().any(|message| message.kind == MessageKind::Answer)
    });
    let scene = session.scene();
    assert_eq!(scene.requests[0].ends(), (Actor::Server(leader), Actor::Client(1)));

    session.update(Action::Select(Selection::Message(scene.requests[0].id)));
    assert_eq!(selected_message(&mut session).title, words::client_answer());
}

#[test]
fn an_answer_ends_the_call() {
    let (mut session, _) = session_with_answer();
    let scene = session.scene();
    assert!(scene.requests.is_empty());
    assert!(scene.clients[0].call.is_none());
    assert_eq!(scene.clients[0].answer, Some(AnswerView::Written("x=1".into())));
}

#[test]
fn details_show_the_known_leader_and_the_history() {
    let (mut session, leader) = session_with_answer();
    session.update(Action::Select(Selection::Client(1)));
    let details = selected_client(&mut session);
    assert_eq!(details.known_leader, Some(leader));
    // The client's history lists the newest event first.
    let history: Vec<String> = details.history.iter().map(|line| line.what.text(Lang::En)).collect();
    assert_eq!(history.len(), 2, "{history:?}");
    assert!(
        history[0].starts_with("Client 1 received") && history[0].contains("x=1"),
        "{history:?}"
    );
    assert_eq!(history[1], format!("Client 1 asked S{leader} to write x=1"));
}

#[test]
fn seeking_removes_and_restores_a_client() {
    let (mut session, _) = session_with_answer();
    let now_us = session.now_us();

    // The client does not exist before its first request.
    session.seek_to_us(1_000_000);
    assert!(session.scene().clients.is_empty());

    session.seek_to_us(now_us);
    assert_eq!(
        session.scene().clients[0].answer,
        Some(AnswerView::Written("x=1".into()))
    );
}

#[test]
fn a_busy_client_shows_its_last_answer() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.update(Action::Play);
    // Play in real time.
    session.update(Action::SetSlowdown { milli: 1_000 });

    // The scene's clients are updated from frame to frame, but a client's details are built from scratch. Check now and
    // then that the two agree.
    for frame in 0..200 {
        session.tick(16_000);
        session.scene_while_playing();
        if frame % 20 == 0 {
            let clients = session.scene().clients.clone();
            session.update(Action::Select(Selection::Client(1)));
            if let Some(first) = clients.first() {
                assert_eq!(selected_client(&mut session).client, *first);
            }
        }
    }
    assert!(session.scene().clients[0].answer.is_some());
    assert!(!session.scene().clients[0].is_own);
}
