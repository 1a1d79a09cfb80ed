//! Tests what moves on the page: messages, clients and the pace of redrawing. This file has the shared helpers.

mod clients;
mod messages;
mod redrawing;

use playground_session::model::details::{Details, MessageDetails};
use playground_session::model::{MessageKind, Scene};
use playground_session::session::{Action, Session};

use crate::controls::Controls;

/// A cluster with a leader, and heartbeats in flight.
fn session_with_heartbeats() -> Session {
    let mut session = Session::new(7);
    session.seek_to_us(1_000_000);
    step_until(&mut session, |scene| {
        scene
            .messages
            .iter()
            .any(|message| message.kind == MessageKind::Heartbeat)
    });
    session
}

fn step_until(session: &mut Session, holds: impl Fn(&Scene) -> bool) {
    for _ in 0..2_000 {
        if holds(&session.scene()) {
            return;
        }
        session.update(Action::StepForward);
    }
    panic!("the condition never holds");
}

fn selected_message(session: &mut Session) -> MessageDetails {
    match session.scene().details.as_deref() {
        Some(Details::Message(details)) => details.clone(),
        other => panic!("expected a message, got {other:?}"),
    }
}
