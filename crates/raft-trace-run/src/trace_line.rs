//! One line of a run's trace, such as `{"us":180000,"server":"S1","role":"leader"}`.

use serde::Serialize;
use serde_json::Value;

use crate::server::name;

#[derive(Serialize)]
pub(crate) struct Line<'a> {
    pub(crate) us: u64,
    pub(crate) server: String,
    #[serde(flatten)]
    pub(crate) occurrence: Option<Occurrence<'a>>,
    #[serde(flatten)]
    pub(crate) state: ChangedState,
    /// The position in the server's code that has sent the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) source: Option<&'a str>,
}

impl<'a> Line<'a> {
    /// `server` is an index from 0, so server 0 is written as `S1`.
    pub(crate) fn new(us: u64, server: usize, occurrence: Option<Occurrence<'a>>) -> Line<'a> {
        Line {
            us,
            server: name(server),
            occurrence,
            state: ChangedState::default(),
            source: None,
        }
    }

    /// The JSON object and a line break.
    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).expect("all keys are strings") + "\n"
    }
}

/// What has happened to the server, or what it has done.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Occurrence<'a> {
    Event(String),
    Send(SentMessage<'a>),
    Receive { from: String, id: u64 },
    Lose { from: String, id: u64 },
    Cut(Vec<String>),
}

/// The parts of the server's state that have changed.
#[derive(Default, PartialEq, Serialize)]
pub(crate) struct ChangedState {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) role: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) term: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) vote: Option<Option<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) snapshot: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) after: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) log: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) commit: Option<u64>,
}

#[derive(Serialize)]
pub(crate) struct SentMessage<'a> {
    pub(crate) to: String,
    pub(crate) id: u64,
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub(crate) kind: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) term: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) ok: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) index: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) index_term: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) commit: Option<u64>,
    /// A count or a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) entries: Option<Value>,
}
