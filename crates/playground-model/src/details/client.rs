//! What the details panel shows when the user selects a client.

use std::rc::Rc;

use playground_text::{Locale, Text, events};

use crate::ClientView;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientDetails {
    pub client: ClientView,
    /// The server that the client believes to be the leader.
    pub known_leader: Option<u64>,
    /// The client's recorded requests and answers, newest first.
    pub history: Rc<[EventLine]>,
}

/// A one-line description of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventLine {
    pub event: u64,
    pub at_us: u64,
    pub what: Statement,
}

/// The text of an [`EventLine`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    Plain(Text),
    /// Something that the user did.
    ByHand(Text),
}

impl Statement {
    pub fn text(&self, locale: impl Into<Locale>) -> String {
        let locale = locale.into();
        match self {
            Statement::Plain(text) => text.text(locale),
            Statement::ByHand(text) => events::by_hand(text.clone()).text(locale),
        }
    }
}

impl From<Text> for Statement {
    fn from(text: Text) -> Statement {
        Statement::Plain(text)
    }
}
