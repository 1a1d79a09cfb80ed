//! Tests zones, which are groups of servers that are close together. This file has the shared helpers.

mod editing;
mod outages;
mod table;

use playground_session::model::details::Details;
use playground_session::model::zones::FailureTable;
use playground_session::model::{Action, Selection};
use playground_session::session::Session;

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
