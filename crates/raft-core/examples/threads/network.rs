//! The simulated network: a channel to each running server.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::mpsc::Sender;
use std::sync::{Mutex, MutexGuard};

use raft_core::{Message, NodeId};

use crate::protocol::{Add, Event};

/// The inboxes of the running servers. A message to a server that is not running is lost.
#[derive(Default)]
pub(crate) struct Network {
    inboxes: Mutex<BTreeMap<NodeId, Sender<Event>>>,
}

impl Network {
    fn inboxes(&self) -> MutexGuard<'_, BTreeMap<NodeId, Sender<Event>>> {
        self.inboxes.lock().expect("a thread panicked while it held the lock")
    }

    pub(crate) fn connect(&self, id: NodeId, inbox: Sender<Event>) {
        self.inboxes().insert(id, inbox);
    }

    pub(crate) fn disconnect(&self, id: NodeId) {
        self.inboxes().remove(&id);
    }

    /// The next server in ascending order of IDs, or the first one after the last.
    pub(crate) fn server_after(&self, id: NodeId) -> NodeId {
        let inboxes = self.inboxes();
        let mut later = inboxes.range((Bound::Excluded(id), Bound::Unbounded));
        let next = later.next().or_else(|| inboxes.first_key_value());
        next.map_or(id, |(&next, _)| next)
    }

    pub(crate) fn send(&self, to: NodeId, event: Event) {
        if let Some(inbox) = self.inboxes().get(&to) {
            // A server that has just stopped receives nothing.
            let _ = inbox.send(event);
        }
    }

    pub(crate) fn deliver(&self, message: Message<Add>) {
        self.send(message.to, Event::Message(message));
    }
}
