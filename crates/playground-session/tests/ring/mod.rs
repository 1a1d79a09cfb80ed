//! Tests what the ring of servers shows, and what can be done to its links. This file has the shared helpers.

mod layers;
mod links;
mod partitions;
mod reads;
mod request_draft;
mod servers;
mod signs;

use playground_session::session::Session;

use crate::controls::Controls;

const SECOND_US: u64 = 1_000_000;

/// A cluster with a leader.
fn session_with_leader() -> Session {
    let mut session = Session::new(7);
    session.seek_to_us(SECOND_US);
    assert!(session.scene().leader.is_some());
    session
}

fn leader_of(session: &mut Session) -> u64 {
    session.scene().leader.expect("somebody leads")
}
