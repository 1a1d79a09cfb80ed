//! What the scene shows of a client, from its request to its answer.

use playground_text::{Lang, details as words};
use raft_playground::model::details::{ClientDetails, Details};
use raft_playground::model::{Actor, AnswerView, MessageKind, Selection};
use raft_playground::session::{Action, Session};

use super::{selected_message, session_with_heartbeats, step_until};
use crate::controls::Controls;

fn selected_client(session: &mut Session) -> ClientDetails {
    match session.scene().details.as_deref() {
        Some(Details::Client(details)) => details.clone(),
        other => panic!("expected a client, got {other:?}"),
    }
}

#[test]
fn requests_and_answers_are_shown_in_flight() {
    let mut session = session_with_heartbeats();
    session.update(Action::WriteNext);
    let scene = session.scene();
    assert_eq!(scene.requests.len(), 1);
    let leader = scene.leader.unwrap();
    assert_eq!(scene.requests[0].ends(), (Actor::Client(1), Actor::Server(leader)));
    assert_eq!(
        scene.requests[0].text.text(Lang::En),
        format!("Client 1 asked S{leader} to write x=1")
    );
    let client = &scene.clients[0];
    assert!(client.is_own);
    assert!(client.call.is_some());
    assert!(client.answer.is_none());

    // The leader sends its answer.
    step_until(&mut session, |scene| {
        scene.requests.iter().any(|message| message.kind == MessageKind::Answer)
    });
    let scene = session.scene();
    assert_eq!(scene.requests[0].ends(), (Actor::Server(leader), Actor::Client(1)));

    session.update(Action::Select(Selection::Message(scene.requests[0].id)));
    assert_eq!(selected_message(&mut session).title, words::client_answer());

    // The answer arrives.
    step_until(&mut session, |scene| scene.clients[0].answer.is_some());
    let scene = session.scene();
    assert!(scene.requests.is_empty() && scene.clients[0].call.is_none());
    assert_eq!(scene.clients[0].answer, Some(AnswerView::Written("x=1".into())));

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

    // The client does not exist before its request, and is unchanged after seeking forward again.
    let now_us = session.now_us();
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
    session.update(Action::SetSlowdown { milli: 1_000 });

    // Building the scene incrementally and from scratch gives the same result.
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
