//! The header's prose: the title, the description, questions and so on.
//!
//! Each text has a heading for each language. The tables here map a heading to the field of [`Head`] that holds its
//! text, so that the indented lines below the heading can be appended to the same field.

use playground_text::{Text, grammar};

use super::questions::{QuestionLines, TextList};
use super::{Head, repeated_error};
use crate::error::ParseError;
use crate::line::Line;
use crate::presentation::Presentation;

/// Selects one of the header's texts, in one language.
pub(crate) type TextField = fn(&mut Head) -> &mut Option<String>;

/// A heading that can appear only once.
struct Heading {
    names: &'static [&'static str],
    /// What an error calls the heading.
    label: fn() -> Text,
    field: TextField,
}

const HEADINGS: &[Heading] = &[
    Heading {
        names: &["title"],
        label: grammar::title,
        field: |head| &mut head.title.en,
    },
    Heading {
        names: &["标题", "標題"],
        label: grammar::chinese_title,
        field: |head| &mut head.title.zh,
    },
    Heading {
        names: &["text", "description"],
        label: grammar::description,
        field: |head| &mut head.text.en,
    },
    Heading {
        names: &["说明", "說明"],
        label: grammar::chinese_description,
        field: |head| &mut head.text.zh,
    },
    Heading {
        names: &["keywords"],
        label: grammar::keywords,
        field: |head| &mut head.keywords.en,
    },
    Heading {
        names: &["关键词", "關鍵詞"],
        label: grammar::chinese_keywords,
        field: |head| &mut head.keywords.zh,
    },
    Heading {
        names: &["hint"],
        label: grammar::hint,
        field: |head| &mut head.puzzle.hint.en,
    },
    Heading {
        names: &["提示"],
        label: grammar::chinese_hint,
        field: |head| &mut head.puzzle.hint.zh,
    },
    Heading {
        names: &["learned"],
        label: || grammar::quoted("learned"),
        field: |head| &mut head.puzzle.learned.en,
    },
    Heading {
        names: &["收获", "收穫"],
        label: || grammar::quoted("收获"),
        field: |head| &mut head.puzzle.learned.zh,
    },
];

/// Selects the questions or the answers, in one language.
type ListField = fn(&mut QuestionLines) -> &mut TextList;

/// The headings that can appear several times.
const REPEATABLE: [(&[&str], ListField); 4] = [
    (&["question"], |lines| &mut lines.questions_en),
    (&["问题", "問題"], |lines| &mut lines.questions_zh),
    (&["answer"], |lines| &mut lines.answers_en),
    (&["回答", "答案"], |lines| &mut lines.answers_zh),
];

/// The names of all headings. A line that begins with one belongs to the header.
pub(crate) fn heading_names() -> impl Iterator<Item = &'static str> {
    let once = HEADINGS.iter().flat_map(|heading| heading.names);
    once.chain(REPEATABLE.iter().flat_map(|(names, _)| *names))
        .copied()
        .chain(Presentation::HEADINGS)
}

/// A text that further lines can continue.
#[derive(Clone, Copy)]
pub(crate) enum HeaderText {
    /// A text that appears only once, such as the title.
    Single(TextField),
    /// The most recent question or answer.
    LastOf(ListField),
}

impl HeaderText {
    /// The text read so far, or `None` if `head` has not read the text's heading.
    pub(crate) fn get_mut(self, head: &mut Head) -> Option<&mut String> {
        match self {
            HeaderText::Single(field) => field(head).as_mut(),
            HeaderText::LastOf(list) => list(&mut head.questions).last_mut().map(|(_, text)| text),
        }
    }
}

impl Head {
    /// Parses a heading and the first line of its text, like "title: …". Returns `None` for any other line.
    pub(super) fn parse_text(&mut self, line: &mut Line<'_>) -> Result<Option<HeaderText>, ParseError> {
        let start = *line;
        if let Some(Heading { label, field, .. }) = HEADINGS.iter().find(|heading| line.accept_any(heading.names)) {
            line.expect_colon(&start)?;
            let text = field(self);
            if text.is_some() {
                return Err(repeated_error(start, label()));
            }
            *text = Some(line.rest_as_written().to_string());
            Ok(Some(HeaderText::Single(*field)))
        } else if let Some((_, list)) = REPEATABLE.into_iter().find(|(names, _)| line.accept_any(names)) {
            line.expect_colon(&start)?;
            list(&mut self.questions).push((start.number(), line.rest_as_written().to_string()));
            Ok(Some(HeaderText::LastOf(list)))
        } else {
            Ok(None)
        }
    }
}
