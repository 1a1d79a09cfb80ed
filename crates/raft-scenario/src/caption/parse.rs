//! Recognizes the lines that make up a caption: "say:", "ask:", "choice:", "goal:", "note on" and "look at". A line of
//! narration, "narrate:", is written like a caption's text.
//!
//! `is_sequence` says whether the scenario shows a sequence diagram. Only then can a client have a note, or a caption
//! have its own display settings.

use playground_text::{grammar, hints, mistakes};
use raft_core::Index;

use super::{Annotation, Highlight, Lifeline, NoteOwner};
use crate::LocalizedText;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::presentation::check_width;
use crate::server_selector::ServerSelector;

/// The longest note that fits on two lines of the smallest card.
const NOTE_COLUMNS_MAX: u64 = 30;
/// The longest note on a lifeline (a column of a sequence diagram), which has more room than a server's card.
const SEQUENCE_NOTE_COLUMNS_MAX: u64 = 60;
/// How far a range of highlighted entries can reach beyond its first entry.
const RANGE_MAX: u64 = 32;

/// What a line adds to the captions of a step.
pub(crate) enum CaptionLine {
    /// Text, in the rest of the line and in the more deeply indented lines below.
    Words {
        is_chinese: bool,
        is_question: bool,
    },
    /// The text of a `narrate` line.
    Narration {
        is_chinese: bool,
    },
    Annotation(Annotation),
    /// A note on lifelines that include a client's or the operator's.
    Note(Vec<Lifeline>, LocalizedText),
    /// A possible answer, in the rest of the line.
    Choice,
    /// A goal, in the rest of the line.
    Goal,
    /// A line such as `layers:`, which applies to this caption only.
    DisplaySetting,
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
        let start = *line;
        let kind = if let Some(keyword) = TEXT_KEYWORDS.iter().find(|keyword| line.accept_any(keyword.names)) {
            // "ask S2 to remove S3" is an instruction.
            if keyword.is_question && !line.clone().accept_sign(":") && asks_server(*line) {
                *line = start;
                return Ok(None);
            }
            CaptionLine::Words {
                is_chinese: keyword.is_chinese,
                is_question: keyword.is_question,
            }
        } else if line.accept("narrate") {
            CaptionLine::Narration { is_chinese: false }
        } else if line.accept("旁白") {
            CaptionLine::Narration { is_chinese: true }
        } else if line.accept("choice") {
            CaptionLine::Choice
        } else if line.accept("goal") || line.accept("目标") {
            CaptionLine::Goal
        } else if is_sequence && line.accept_any(&["show", "layers", "hide", "lifelines"]) {
            CaptionLine::DisplaySetting
        } else {
            return CaptionLine::parse_annotation(line, is_sequence);
        };
        line.expect_colon(&start)?;
        Ok(Some(kind))
    }

    /// Parses "note on …" or "look at …". Returns `None` for any other line.
    fn parse_annotation(line: &mut Line<'_>, is_sequence: bool) -> Result<Option<CaptionLine>, ParseError> {
        let start = *line;
        if line.accept_any(&["note on", "note"]) {
            CaptionLine::parse_note(line, &start, is_sequence).map(Some)
        } else if line.accept("look at") {
            CaptionLine::parse_highlights(line).map(Some)
        } else {
            Ok(None)
        }
    }

    fn parse_highlights(line: &mut Line<'_>) -> Result<CaptionLine, ParseError> {
        let mut highlights = Highlight::parse(line)?;
        while line.accept_sign(",") || line.accept("and") {
            highlights.extend(Highlight::parse(line)?);
        }
        line.accept_sign(".");
        line.expect_end()?;
        Ok(CaptionLine::Annotation(Annotation::Highlights(highlights)))
    }

    fn parse_note(line: &mut Line<'_>, start: &Line<'_>, is_sequence: bool) -> Result<CaptionLine, ParseError> {
        let owner = parse_note_owner(line, is_sequence)?;
        line.expect_colon(start)?;
        let columns_max = if is_sequence {
            SEQUENCE_NOTE_COLUMNS_MAX
        } else {
            NOTE_COLUMNS_MAX
        };
        let text = parse_note_text(line, columns_max)?;
        Ok(match owner {
            NoteOwner::Servers(who) => CaptionLine::Annotation(Annotation::Note(who, text)),
            NoteOwner::Lifelines(lifelines) => CaptionLine::Note(lifelines, text),
        })
    }
}

fn parse_note_owner(line: &mut Line<'_>, is_sequence: bool) -> Result<NoteOwner, ParseError> {
    // Look ahead for a client or the operator. Without a sequence diagram they are invalid, so the lookahead uses a
    // quiet copy, whose keywords the editor does not offer.
    let is_server = |lifeline: &Lifeline| matches!(lifeline, Lifeline::Server(_));
    let mut ahead = if is_sequence { *line } else { line.quiet_copy() };
    let names_non_server = ahead
        .optional(Lifeline::parse_list)
        .is_some_and(|list| !list.iter().all(is_server));
    if !names_non_server {
        return ServerSelector::parse_joined(line).map(NoteOwner::Servers);
    }
    if !is_sequence {
        return Err(line.error(ParseErrorKind::Invalid(mistakes::note_needs_sequence())));
    }
    Lifeline::parse_list(line).map(NoteOwner::Lifelines)
}

/// Reads the rest of the line as a note. A bar separates the English text from the Chinese one.
fn parse_note_text(line: &Line<'_>, columns_max: u64) -> Result<LocalizedText, ParseError> {
    let words = line.rest_as_written();
    let (en, zh) = words.split_once(['|', '｜']).unwrap_or((words, words));
    let Err(why) = check_width(en.trim(), columns_max).and(check_width(zh.trim(), columns_max)) else {
        return Ok(LocalizedText::of(en, zh));
    };
    Err(line
        .error(ParseErrorKind::Invalid(why))
        .with_hint(hints::shorten_note()))
}

/// Whether the words after "ask" are a server and "to".
fn asks_server(mut line: Line<'_>) -> bool {
    line.optional(ServerSelector::parse).is_some() && line.accept("to")
}

impl Lifeline {
    fn parse(line: &mut Line<'_>) -> Result<Lifeline, ParseError> {
        if line.is_at_client() {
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
                return Err(start.error(ParseErrorKind::Invalid(mistakes::reversed_indexes())));
            }
            Ok(indexes.map(Index).map(Highlight::Entry).collect())
        } else if line.is_at_client() {
            Ok(vec![Highlight::Client(line.client()?)])
        } else {
            Ok(vec![Highlight::Servers(ServerSelector::parse(line)?)])
        }
    }
}
