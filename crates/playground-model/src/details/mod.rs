//! The details of the selection, with one file for each kind of selection.

mod client;
mod entry;
mod event;
mod link;
mod message;
mod server;
mod write;

pub use client::{ClientDetails, EventLine, Statement};
pub use entry::EntryDetails;
pub use event::{EventDetails, RootCause};
pub use link::LinkDetails;
pub use message::{MessageDetails, MessageField};
pub use server::{Field, FieldName, FieldSection, Peer, RoleChange, RoleDiagram, RoleState, ServerDetails};
pub use write::{WriteDetails, WriteOutcome, WriteStage};

use super::zones::FailureTable;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Details {
    Client(ClientDetails),
    Message(MessageDetails),
    Link(LinkDetails),
    Entry(EntryDetails),
    Event(EventDetails),
    Write(WriteDetails),
    Server(Box<ServerDetails>),
    Failures(Box<FailureTable>),
}
