//! The state that lets a link encode a recording's keys and values in few bits.
//!
//! Each string is encoded relative to the earlier ones, so the encoder and the decoder keep identical copies of this
//! state. It also predicts the next command: the page's write button puts `x=1`, `x=2` and so on, and a command that
//! matches the prediction takes a single bit.

use std::sync::Arc;

use raft_core::NodeId;
use raft_core::session::ClientId;

use crate::client::Operation;
use crate::{Command, kv};

/// What has already appeared in the recording. Keys tend to repeat, and the values from the page's write button count
/// up.
#[derive(Clone, Debug)]
pub(super) struct TextContext {
    /// All non-numeric strings, in order of first appearance.
    pub(super) words: Vec<Arc<str>>,
    /// The most recent numeric string.
    pub(super) number: u64,
    /// The client, server and key of the last put.
    client: ClientId,
    to: Option<NodeId>,
    key: Arc<str>,
}

impl Default for TextContext {
    /// Starts as if the write button had just written a zero.
    fn default() -> TextContext {
        TextContext {
            words: Vec::new(),
            number: 0,
            client: ClientId(1),
            to: None,
            key: "x".into(),
        }
    }
}

impl TextContext {
    /// The command that the write button would issue next: the last put, with the next number as its value.
    pub(super) fn next_write(&self) -> Command {
        let key = self.key.clone();
        let value = self.number.wrapping_add(1).to_string().into();
        Command::Ask {
            client: self.client,
            to: self.to,
            operation: Operation::Write(kv::Write::Put { key, value }),
        }
    }

    /// If the command is a put, remembers its client, server and key for the next prediction. Encoding or decoding the
    /// value updates `number`.
    pub(super) fn note(&mut self, command: &Command) {
        if let Command::Ask { client, to, operation } = command
            && let Operation::Write(kv::Write::Put { key, .. }) = operation
        {
            self.client = *client;
            self.to = *to;
            self.key = key.clone();
        }
    }
}
