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

use playground_text::{grammar, hints, mistakes};
use raft_core::session::ClientId;
use raft_core::{Index, NodeId};

use crate::LocalizedText;
use crate::error::{ParseError, ParseErrorKind};
use crate::failure::FailureKind;
use crate::line::Line;
use crate::presentation::{Presentation, check_width, cut_to_width};
use crate::server_selector::ServerSelector;
use crate::task::{Choice, Task};
use raft_sim::{Moment, World};

/// The longest note that fits on two lines of the smallest card.
const NOTE_COLUMNS_MAX: u64 = 30;
/// A lifeline has more room.
const SEQUENCE_NOTE_COLUMNS_MAX: u64 = 60;
/// How far a range of highlighted entries can reach beyond its first entry.
const RANGE_MAX: u64 = 32;

/// The narration of one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub text: LocalizedText,
    /// Whether it is a question that the next caption answers.
    pub is_question: bool,
    /// Each with its line's number and text, for reporting a failure.
    pub annotations: Vec<(usize, String, Annotation)>,
    /// How the picture differs from the header's at this caption.
    pub look: Box<Presentation>,
    /// The possible answers to the question.
    pub choices: Vec<Choice>,
    /// The reader's task from here on. It has no goals if there is no task.
    pub task: Task,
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
    /// This field and the next two hold what the caption highlights.
    pub servers: Vec<NodeId>,
    pub entries: Vec<Index>,
    pub clients: Vec<ClientId>,
    pub notes: Vec<(NodeId, LocalizedText)>,
    /// The possible answers to the question.
    pub choices: Vec<LocalizedText>,
    /// The position of the correct choice; `None` unless exactly one came true.
    pub right_choice: Option<usize>,
    /// The reader's task from here on.
    pub task: Task,
}

/// What a line adds to the captions of a step.
pub(crate) enum CaptionLine {
    /// Text, in the rest of the line and in the more deeply indented lines below.
    Words {
        is_chinese: bool,
        is_question: bool,
    },
    Annotation(Annotation),
    /// A note on lifelines that include a client's or the operator's.
    Note(Vec<Lifeline>, LocalizedText),
    /// A possible answer, in the rest of the line.
    Choice,
    /// A goal, in the rest of the line.
    Goal,
    /// A line such as `layers:`, which applies to this caption only.
    Look,
}

/// A keyword that begins a caption's text.
struct TextKeyword {
    names: &'static [&'static str],
    is_chinese: bool,
    is_question: bool,
}

const TEXT_KEYWORDS: &[TextKeyword] = &[
    TextKeyword {
        names: &["say"],
        is_chinese: false,
        is_question: false,
    },
    TextKeyword {
        names: &["说", "說"],
        is_chinese: true,
        is_question: false,
    },
    TextKeyword {
        names: &["ask"],
        is_chinese: false,
        is_question: true,
    },
    TextKeyword {
        names: &["问", "問"],
        is_chinese: true,
        is_question: true,
    },
];

impl CaptionLine {
    /// Returns `None` if the line is not part of a caption.
    pub(crate) fn parse(line: &mut Line<'_>, is_sequence: bool) -> Result<Option<CaptionLine>, ParseError> {
        for &TextKeyword {
            names,
            is_chinese,
            is_question,
        } in TEXT_KEYWORDS
        {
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
        for (name, kind) in [
            ("choice", CaptionLine::Choice),
            ("goal", CaptionLine::Goal),
            ("目标", CaptionLine::Goal),
        ] {
            if line.accept(name) {
                return line.expect_colon(&start).map(|()| Some(kind));
            }
        }
        if is_sequence && line.accept_any(&["show", "layers", "hide", "lifelines"]) {
            return line.expect_colon(&start).map(|()| Some(CaptionLine::Look));
        }
        if line.accept_any(&["note on", "note"]) {
            return CaptionLine::parse_note(line, &start, is_sequence).map(Some);
        }
        if !line.accept("look at") {
            return Ok(None);
        }
        let mut highlights = Highlight::parse(line)?;
        while line.accept_sign(",") || line.accept("and") {
            highlights.extend(Highlight::parse(line)?);
        }
        line.accept_sign(".");
        line.expect_end()?;
        Ok(Some(CaptionLine::Annotation(Annotation::Highlights(highlights))))
    }

    fn parse_note(line: &mut Line<'_>, start: &Line<'_>, is_sequence: bool) -> Result<CaptionLine, ParseError> {
        let is_server = |lifeline: &Lifeline| matches!(lifeline, Lifeline::Server(_));
        let mut ahead = if is_sequence { *line } else { line.aside() };
        let has_others = ahead
            .optional(Lifeline::parse_list)
            .is_some_and(|list| !list.iter().all(is_server));
        if has_others && !is_sequence {
            return Err(line.error(ParseErrorKind::Invalid(mistakes::note_needs_sequence())));
        }
        let owner = if has_others {
            NoteOwner::Lifelines(Lifeline::parse_list(line)?)
        } else {
            NoteOwner::Servers(ServerSelector::parse_joined(line)?)
        };
        line.expect_colon(start)?;
        let columns_max = if is_sequence {
            SEQUENCE_NOTE_COLUMNS_MAX
        } else {
            NOTE_COLUMNS_MAX
        };
        let text = note_text(line, columns_max)?;
        Ok(match owner {
            NoteOwner::Servers(who) => CaptionLine::Annotation(Annotation::Note(who, text)),
            NoteOwner::Lifelines(lifelines) => CaptionLine::Note(lifelines, text),
        })
    }
}

/// Reads the rest of the line as a note. A bar separates the English text from the Chinese one.
fn note_text(line: &Line<'_>, columns_max: u64) -> Result<LocalizedText, ParseError> {
    let words = line.rest_as_written();
    let (en, zh) = words.split_once(['|', '｜']).unwrap_or((words, words));
    let Err(why) = check_width(en.trim(), columns_max).and(check_width(zh.trim(), columns_max)) else {
        return Ok(LocalizedText::of(en, zh));
    };

    let mut shortened = vec![cut_to_width(en, columns_max), cut_to_width(zh, columns_max)];
    shortened.dedup();
    let error = line
        .error(ParseErrorKind::Invalid(why))
        .with_hint(hints::shorten_note());
    Err(line.with_example(error, &shortened.join(" | ")))
}

fn asks_server(mut line: Line<'_>) -> bool {
    line.optional(ServerSelector::parse).is_some() && line.accept("to")
}

impl Lifeline {
    fn parse(line: &mut Line<'_>) -> Result<Lifeline, ParseError> {
        if line.is_at_name('c') {
            line.client().map(Lifeline::Client)
        } else if line.accept_any(&["the operator", "operator"]) {
            Ok(Lifeline::Operator)
        } else {
            line.server().map(Lifeline::Server)
        }
    }

    fn parse_list(line: &mut Line<'_>) -> Result<Vec<Lifeline>, ParseError> {
        let mut lifelines = vec![Lifeline::parse(line)?];
        while line.accept_sign(",") || line.accept("and") {
            lifelines.push(Lifeline::parse(line)?);
        }
        Ok(lifelines)
    }
}

impl Highlight {
    /// Parses one item of a list. "entries 1 to 7" gives a highlight for each entry.
    fn parse(line: &mut Line<'_>) -> Result<Vec<Highlight>, ParseError> {
        if line.accept("entry") {
            let Index(first) = line.index()?;
            let start = *line;
            let last = line.after_keyword(&["to"], |line| line.integer_up_to(first + RANGE_MAX, grammar::index()))?;
            let indexes = first..=last.unwrap_or(first);
            if indexes.is_empty() {
                return Err(start.error(ParseErrorKind::Unmeant(mistakes::reversed_indexes())));
            }
            Ok(indexes.map(Index).map(Highlight::Entry).collect())
        } else if line.is_at_name('c') {
            Ok(vec![Highlight::Client(line.client()?)])
        } else {
            Ok(vec![Highlight::Servers(ServerSelector::parse(line)?)])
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
    /// # Errors
    ///
    /// If the annotation matches no server.
    pub(crate) fn annotate(&mut self, annotation: &Annotation, world: &World) -> Result<(), FailureKind> {
        match annotation {
            Annotation::Highlights(highlights) => {
                for highlight in highlights {
                    match highlight {
                        Highlight::Servers(who) => self.servers.extend(who.named(world)?),
                        Highlight::Entry(index) => self.entries.push(*index),
                        Highlight::Client(client) => self.clients.push(*client),
                    }
                }
            }
            Annotation::Note(who, note) => {
                // A server that has not been added yet has an empty seat.
                let servers = who.named(world)?;
                self.notes
                    .extend(servers.into_iter().map(|server| (server, note.clone())));
            }
        }
        Ok(())
    }
}
