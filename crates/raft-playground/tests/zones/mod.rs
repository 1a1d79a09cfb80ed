//! Tests zones, which are groups of servers that are close together. This file has the shared helpers.

mod editing;
mod outages;
mod table;

use raft_playground::model::details::Details;
use raft_playground::model::zones::FailureTable;
use raft_playground::model::{Action, Selection};
use raft_playground::session::Session;

fn session_with_zones(zones: &str) -> Session {
    let mut session = Session::new(7);
    session.update(Action::SetZones(zones.parse().expect(zones)));
    session
}

fn failure_table(session: &mut Session) -> FailureTable {
    session.update(Action::Select(Selection::Failures));
    match session.scene().details.as_deref() {
        Some(Details::Failures(table)) => (**table).clone(),
        other => panic!("no table: {other:?}"),
    }
}
