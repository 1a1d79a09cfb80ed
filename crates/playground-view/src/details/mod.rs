//! Builds the details of the selection, with one file for each kind of selection.

mod client;
mod disk;
mod entry;
mod fields;
mod link;
mod message;
mod role_diagram;
mod role_history;
mod server;
mod write;

use raft_core::{Index, Term};
use raft_sim::Timeline;

pub(crate) use client::answer;
pub use write::followed;

use playground_model::Selection;
use playground_model::details::Details;

use self::client::client_details;
use self::entry::entry_details;
use self::link::link_details;
use self::message::message_details;
use self::server::server_details;
use self::write::followed_write_details;
use super::session_view::SessionView;
use crate::explain::event::event_details;
use crate::explain::story::Narrator;

/// Returns `None` if the selection does not exist at the cursor. `last` holds the details that were last shown in
/// the same history.
pub(crate) fn selection_details(
    timeline: &Timeline,
    narrator: &Narrator,
    view: &SessionView,
    last: Option<&Details>,
) -> Option<Details> {
    let selection = view.selection;
    let last_write = match last {
        Some(Details::Write(details)) => Some(details),
        _ => None,
    };
    match selection {
        Selection::Client(id) => client_details(timeline, id).map(Details::Client),
        Selection::Message(id) => message_details(timeline, narrator, id, view.dragged).map(Details::Message),
        Selection::Link(a, b) => link_details(timeline.world(), a, b).map(Details::Link),
        Selection::Entry { server, index, term } => {
            entry_details(timeline, server, Index(index), Term(term)).map(Details::Entry)
        }
        Selection::Event(id) => event_details(timeline, narrator, id).map(Details::Event),
        Selection::LatestWrite | Selection::Write { .. } => {
            let details = followed_write_details(timeline, selection, view.is_stuck, last_write);
            Some(Details::Write(details))
        }
        Selection::Server(id) => server_details(timeline, id).map(|details| Details::Server(Box::new(details))),
        _ => None,
    }
}
