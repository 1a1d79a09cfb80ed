//! The line that says what is happening during playback.

use std::ops::Range;
use std::rc::Rc;

use playground_text::Text;
use raft_sim::Moment;

use super::{Actor, Highlight, MessageKind, MessageView, Target};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subtitle {
    pub text: Text,
    /// From just before the first event that the line tells of until just after the last.
    pub span: Range<Moment>,
    /// Whether the cluster has moved on from what the line says.
    pub is_past: bool,
    /// What the reader should look at. `None` if the line is past, or if nothing in the picture should recede.
    pub focus: Option<Focus>,
}

/// The lines on the way to a caption or a goal, and the reader's place among them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lines {
    pub texts: Rc<[Text]>,
    /// The index of the line on screen; `None` once the caption or the goal has been reached.
    pub current: Option<usize>,
    /// Whether the reader has seen any of them, rather than jumped to the caption.
    pub were_shown: bool,
    /// Whether Next and Back move by a line. They don't at a constant speed, with reduced motion, in a tour, or on
    /// the way to a figure's caption.
    pub are_steppable: bool,
    /// Whether playback pauses after each line.
    pub wait_for_reader: bool,
    /// Whether they lead to a goal of the embedding page.
    pub lead_to_goal: bool,
}

impl Lines {
    /// The lines before the reader's place.
    pub fn earlier(&self) -> &[Text] {
        &self.texts[..self.current.unwrap_or(self.texts.len())]
    }

    pub fn can_go_back(&self) -> bool {
        self.are_steppable && !self.earlier().is_empty()
    }
}

/// What a line is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Focus {
    /// What the line names, and the entries that it is about.
    pub targets: Highlight,
    /// The one server that acts or decides, if there is one.
    pub protagonist: Option<u64>,
    /// The IDs of the messages that belong to the line. `None` if all of them may.
    pub messages: Option<Rc<[u64]>>,
    /// The servers and clients that don't recede, although the line does not name them. `None` if no tally, note or
    /// client recedes.
    pub context: Option<Highlight>,
}

impl Focus {
    /// The same highlights, with nothing receding.
    #[must_use]
    pub fn on_paper(&self) -> Focus {
        Focus {
            messages: None,
            context: None,
            ..self.clone()
        }
    }

    /// Whether the line names this server or client.
    pub fn names(&self, actor: Actor) -> bool {
        match actor {
            Actor::Server(server) => self.targets.has(Target::Server(server)),
            Actor::Client(client) => self.targets.has(Target::Client(client)),
            Actor::Operator | Actor::Cluster => false,
        }
    }

    /// Whether a message belongs to the line. So does a named client's request, and a vote between two named servers.
    pub fn includes(&self, message: &MessageView) -> bool {
        let (from, to) = message.ends();
        let is_named = match message.kind {
            MessageKind::Request => self.names(from),
            MessageKind::VoteGranted => self.names(from) && self.names(to),
            _ => false,
        };
        is_named || self.messages.as_ref().is_none_or(|ids| ids.contains(&message.id))
    }
}
