//! Captions: the narration of a moment in a history, and what to highlight.
//!
//! ```text
//! when S3 leads:
//!     say: Now there are two leaders, but in different terms.
//!     说: 现在有两个 Leader，不过任期不同。
//!     look at S1, S3 and entry 3
//!     note on S1: knows no better | 还蒙在鼓里
//! ```
//!
//! The parser assembles a [`Caption`] from [`CaptionLine`]s. When the script is played, the caption becomes a [`Stop`]:
//! it gets its moment, and roles like "the leader" are replaced by the servers that have them then.

mod parse;

use raft_core::session::ClientId;
use raft_core::{Index, NodeId};

use crate::LocalizedText;
use crate::failure_kind::FailureKind;
use crate::presentation::Presentation;
use crate::server_selector::ServerSelector;
use crate::task::{Choice, Task};
use raft_sim::{Moment, World};

pub(crate) use parse::CaptionLine;

/// The narration of one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub text: LocalizedText,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// The highlights and notes, each with its line's number and text for reporting a failure.
    pub annotations: Vec<(usize, String, Annotation)>,
    /// Display settings, such as `layers:`, that override the header's for this caption only.
    pub look: Box<Presentation>,
    /// The possible answers to the question.
    pub choices: Vec<Choice>,
    /// The reader's task from here on. It has no goals if there is no task.
    pub task: Task,
}

/// A `narrate` line, placed in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    pub line: usize,
    /// The moment before the instructions that the line is about. It equals `moment` if there are none.
    pub from: Moment,
    pub moment: Moment,
    /// The servers that the block has waited for, if its conditions name several.
    pub servers: Vec<NodeId>,
    /// The index of the stop to which playback is on its way.
    pub stop: usize,
    pub text: LocalizedText,
}

/// What a line below a caption adds to the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Annotation {
    Highlights(Vec<Highlight>),
    /// A few words to show beside these servers.
    Note(ServerSelector, LocalizedText),
}

impl Annotation {
    pub(crate) fn servers(&self) -> Vec<&ServerSelector> {
        match self {
            Annotation::Note(who, _) => vec![who],
            Annotation::Highlights(highlights) => highlights
                .iter()
                .filter_map(|highlight| match highlight {
                    Highlight::Servers(who) => Some(who),
                    Highlight::Entry(_) | Highlight::Client(_) => None,
                })
                .collect(),
        }
    }
}

/// Whose lifeline a note is on, in a sequence diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteOwner {
    Servers(ServerSelector),
    Lifelines(Vec<Lifeline>),
}

/// A column of a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifeline {
    Server(NodeId),
    Client(ClientId),
    /// Whoever asks for changes of membership and transfers of leadership.
    Operator,
}

/// Something that a caption highlights.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Highlight {
    Servers(ServerSelector),
    /// The entry at this index, in every log.
    Entry(Index),
    Client(ClientId),
}

/// A caption, placed at its moment in the played history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    pub moment: Moment,
    pub text: LocalizedText,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// The line of the last `when` before the caption, if that `when` timed out.
    pub missed_line: Option<usize>,
    /// The highlighted servers.
    pub servers: Vec<NodeId>,
    /// The highlighted log indexes.
    pub entries: Vec<Index>,
    /// The highlighted clients.
    pub clients: Vec<ClientId>,
    pub notes: Vec<(NodeId, LocalizedText)>,
    /// The possible answers to the question.
    pub choices: Vec<LocalizedText>,
    /// The position of the correct choice; `None` unless exactly one came true.
    pub right_choice: Option<usize>,
    /// The reader's task from here on.
    pub task: Task,
}

impl Caption {
    /// Places the caption at a moment, without its annotations.
    pub(crate) fn at(&self, moment: Moment) -> Stop {
        Stop {
            moment,
            text: LocalizedText::of(&self.text.en, &self.text.zh),
            is_question: self.is_question,
            missed_line: None,
            servers: Vec::new(),
            entries: Vec::new(),
            clients: Vec::new(),
            notes: Vec::new(),
            choices: self.choices.iter().map(|choice| choice.words.clone()).collect(),
            right_choice: None,
            task: self.task.clone(),
        }
    }
}

impl Stop {
    /// Adds highlights or a note. Roles like "the leader" are resolved against `world`.
    ///
    /// # Errors
    ///
    /// If the annotation matches no server.
    pub(crate) fn annotate(&mut self, annotation: &Annotation, world: &World) -> Result<(), FailureKind> {
        match annotation {
            Annotation::Highlights(highlights) => {
                for highlight in highlights {
                    match highlight {
                        Highlight::Servers(who) => self.servers.extend(who.resolve_allowing_future(world)?),
                        Highlight::Entry(index) => self.entries.push(*index),
                        Highlight::Client(client) => self.clients.push(*client),
                    }
                }
            }
            Annotation::Note(who, note) => {
                // A server that has not been added yet can have a note, because the picture reserves its place.
                let servers = who.resolve_allowing_future(world)?;
                self.notes
                    .extend(servers.into_iter().map(|server| (server, note.clone())));
            }
        }
        Ok(())
    }
}
