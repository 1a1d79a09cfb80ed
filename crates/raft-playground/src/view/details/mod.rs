//! Builds the details of the selection, with one file for each kind of selection.

mod client;
mod disk;
mod entry;
mod fields;
#[cfg(test)]
mod initial_disk_tests;
mod link;
mod message;
mod role_diagram;
mod role_history;
mod server;
mod write;

use raft_core::{Index, Term};
use raft_sim::Timeline;

pub(crate) use client::answer;
pub(crate) use write::followed;

use super::session_view::SessionView;
use crate::explain::story::Narrator;
use crate::model::Selection;
use crate::model::details::{
    ClientDetails, Details, EntryDetails, EventDetails, LinkDetails, MessageDetails, ServerDetails, WriteDetails,
};

impl Details {
    /// Returns `None` if the selection does not exist at the cursor. `last` holds the details that were last shown in
    /// the same history.
    pub(crate) fn of(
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
            Selection::Client(id) => ClientDetails::of(timeline, id).map(Details::Client),
            Selection::Message(id) => MessageDetails::of(timeline, narrator, id, view.dragged).map(Details::Message),
            Selection::Link(a, b) => LinkDetails::of(timeline.world(), a, b).map(Details::Link),
            Selection::Entry { server, index, term } => {
                EntryDetails::of(timeline, server, Index(index), Term(term)).map(Details::Entry)
            }
            Selection::Event(id) => EventDetails::of(timeline, narrator, id).map(Details::Event),
            Selection::LatestWrite | Selection::Write { .. } => {
                let details = WriteDetails::of(timeline, selection, view.is_stuck, last_write);
                Some(Details::Write(details))
            }
            Selection::Server(id) => ServerDetails::of(timeline, id).map(|details| Details::Server(Box::new(details))),
            _ => None,
        }
    }
}
