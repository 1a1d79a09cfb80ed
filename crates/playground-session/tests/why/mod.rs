//! Tests the details that answer "why?": the causes of an event, the stages of a write, and violated guarantees. This
//! file has the shared helpers.

mod causes;
mod client_timeouts;
mod elections;
mod initial_disks;
mod reasons;
mod terms;
mod violations;
mod write_details;
mod write_stages;

use playground_session::model::Selection;
use playground_session::model::details::{Details, EventDetails, WriteDetails};
use playground_session::session::{Action, Command, Links, Session};
use playground_text::{Lang, Text};
use raft_core::{NodeId, Reason};
use raft_sim::{Event, EventKind};

use crate::controls::Controls;
use crate::limit::Limit;

const SECOND_US: u64 = 1_000_000;

/// The positions of some of a write's stages. The stages are: sent, appended, replicated, stored, committed, applied,
/// answered, and learned by the other servers.
const SENT_STAGE: usize = 0;
const STORED_STAGE: usize = 3;
const COMMITTED_STAGE: usize = 4;
const LEARNED_STAGE: usize = 7;
const STAGE_COUNT: usize = 8;

fn english(text: &Text) -> String {
    text.text(Lang::En)
}

/// An event and then its causes, in English.
fn cause_chain(why: &EventDetails) -> Vec<String> {
    let causes = why.causes.iter().map(|line| line.what.text(Lang::En));
    std::iter::once(english(&why.what)).chain(causes).collect()
}

/// A session with a leader, one second in.
fn session_with_leader(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.seek_to_us(SECOND_US);
    assert!(
        session.scene().leader.is_some(),
        "seed {seed} has a leader after a second"
    );
    session
}

fn select_latest_write(session: &mut Session) -> WriteDetails {
    session.update(Action::Select(Selection::LatestWrite));
    match session.scene().details.as_deref() {
        Some(Details::Write(details)) => details.clone(),
        other => panic!("{other:?}"),
    }
}

fn select_event(session: &mut Session, event: u64) -> EventDetails {
    session.update(Action::Select(Selection::Event(event)));
    match session.scene().details.as_deref() {
        Some(Details::Event(details)) => details.clone(),
        other => panic!("{other:?}"),
    }
}

/// Steps until a server learns of a higher term, and returns that event.
fn step_to_higher_term(session: &mut Session, server: NodeId) -> u64 {
    let until_us = session.now_us() + 3 * SECOND_US;
    let mut limit = Limit::default();
    while session.now_us() < until_us {
        limit.count();
        session.update(Action::StepForward);
        let sees_higher_term = |event: &&Event| {
            event.server == Some(server) && matches!(event.kind, EventKind::Because(Reason::HigherTerm { .. }))
        };
        if let Some(event) = session.timeline().events().iter().find(sees_higher_term) {
            return event.id.0;
        }
    }
    panic!("S{} never sees a higher term", server.0);
}

/// From here on, every message on this link is lost.
fn lose_messages_on(from: NodeId, to: NodeId) -> Command {
    let on = Links::One { from, to };
    Command::SetLoss { on, ppm: 1_000_000 }
}

/// The next of the five servers around the ring.
fn server_after(server: u64) -> u64 {
    server % 5 + 1
}
