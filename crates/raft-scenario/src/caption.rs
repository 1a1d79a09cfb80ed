//! Captions: what is said about a moment of a history, and where to look.
//!
//! ```text
//! when S3 leads:
//!     say: Now there are two leaders, but in different terms.
//!     说: 现在有两个 Leader，不过任期不同。
//!     look at S1, S3 and entry 3
//! ```

use raft_core::session::ClientId;
use raft_core::{Index, NodeId};

use crate::LocalizedText;
use crate::error::ParseError;
use crate::failure::FailureKind;
use crate::line::Line;
use crate::task::{Choice, Task};
use crate::who::Who;
use raft_sim::{Moment, World};

/// What is said at a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The words.
    pub text: LocalizedText,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// Where to look.
    pub look_at: Vec<Highlight>,
    /// The possible answers to the question.
    pub choices: Vec<Choice>,
    /// What the reader is to bring about from here; it has no goals if there is nothing.
    pub task: Task,
}

/// Something to look at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// Servers.
    Servers(Who),
    /// An entry, in all logs.
    Entry(Index),
    /// A client.
    Client(ClientId),
}

/// A caption with its moment in the history that was played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// When it is said.
    pub moment: Moment,
    /// The words.
    pub text: LocalizedText,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// The servers to look at.
    pub servers: Vec<NodeId>,
    /// The entries to look at.
    pub entries: Vec<Index>,
    /// The clients to look at.
    pub clients: Vec<ClientId>,
    /// The possible answers to the question.
    pub choices: Vec<LocalizedText>,
    /// The place of the one that came true; none: not exactly one did.
    pub right_choice: Option<usize>,
    /// What the reader is to bring about from here.
    pub task: Task,
}

/// What a line adds to the captions of a step.
pub(crate) enum CaptionLine {
    /// Words, which the rest of the line and deeper lines below contain.
    Words { is_chinese: bool, is_question: bool },
    /// Where to look.
    Look(Vec<Highlight>),
    /// A possible answer, which the rest of the line contains.
    Choice,
    /// A goal, likewise.
    Goal,
}

const WORDS: &[(&[&str], bool, bool)] = &[
    (&["say"], false, false),
    (&["说", "說"], true, false),
    (&["ask"], false, true),
    (&["问", "問"], true, true),
];

impl CaptionLine {
    /// None: the line is no part of a caption.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<CaptionLine>, ParseError> {
        for &(names, is_chinese, is_question) in WORDS {
            let start = *line;
            if line.accept_any(names) {
                // "ask S2 to remove S3" is an instruction.
                if is_question && !line.clone().accept_sign(":") && asks_server(*line) {
                    *line = start;
                    return Ok(None);
                }
                line.expect_colon(&start)?;
                return Ok(Some(CaptionLine::Words {
                    is_chinese,
                    is_question,
                }));
            }
        }
        let start = *line;
        for (name, kind) in [("choice", CaptionLine::Choice), ("goal", CaptionLine::Goal)] {
            if line.accept(name) {
                return line.expect_colon(&start).map(|()| Some(kind));
            }
        }
        if !line.accept("look at") {
            return Ok(None);
        }
        let mut highlights = vec![Highlight::parse(line)?];
        while line.accept_sign(",") || line.accept("and") {
            highlights.push(Highlight::parse(line)?);
        }
        line.accept_sign(".");
        line.expect_end()?;
        Ok(Some(CaptionLine::Look(highlights)))
    }
}

fn asks_server(mut line: Line<'_>) -> bool {
    line.optional(Who::parse).is_some() && line.accept("to")
}

impl Highlight {
    fn parse(line: &mut Line<'_>) -> Result<Highlight, ParseError> {
        if line.accept("entry") {
            Ok(Highlight::Entry(line.index()?))
        } else if line.is_at_name('c') {
            line.client().map(Highlight::Client)
        } else {
            Who::parse(line).map(Highlight::Servers)
        }
    }
}

impl Caption {
    pub(crate) fn words_mut(&mut self, is_chinese: bool) -> &mut String {
        if is_chinese {
            &mut self.text.zh
        } else {
            &mut self.text.en
        }
    }

    /// The caption at this moment of the cluster.
    ///
    /// # Errors
    ///
    /// There is nothing to look at.
    pub(crate) fn at(&self, world: &World) -> Result<Stop, FailureKind> {
        let mut stop = Stop {
            moment: world.moment(),
            text: LocalizedText::of(&self.text.en, &self.text.zh),
            is_question: self.is_question,
            servers: Vec::new(),
            entries: Vec::new(),
            clients: Vec::new(),
            choices: self.choices.iter().map(|choice| choice.words.clone()).collect(),
            right_choice: None,
            task: self.task.clone(),
        };
        for highlight in &self.look_at {
            match highlight {
                Highlight::Servers(who) => stop.servers.extend(who.resolve(world)?),
                Highlight::Entry(index) => stop.entries.push(*index),
                Highlight::Client(client) => stop.clients.push(*client),
            }
        }
        Ok(stop)
    }
}
