//! The line that says what is happening during playback.

use std::rc::Rc;

use playground_text::Text;

use super::{Actor, Highlight, MessageView, Target};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subtitle {
    pub text: Text,
    /// Whether the cluster has moved on from what the line says.
    pub is_past: bool,
    /// What the reader should look at. `None` if the line is past, or if nothing in the picture should recede.
    pub focus: Option<Focus>,
}

/// What a line is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Focus {
    pub targets: Highlight,
    /// The IDs of the messages that belong to the line. `None` if all of them may.
    pub messages: Option<Rc<[u64]>>,
}

impl Focus {
    /// Whether the line names this server or client.
    pub fn names(&self, actor: Actor) -> bool {
        match actor {
            Actor::Server(server) => self.targets.has(Target::Server(server)),
            Actor::Client(client) => self.targets.has(Target::Client(client)),
            Actor::Operator | Actor::Cluster => false,
        }
    }

    pub fn includes(&self, message: &MessageView) -> bool {
        self.messages.as_ref().is_none_or(|ids| ids.contains(&message.id))
    }
}
