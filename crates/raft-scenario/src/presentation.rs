//! The header lines that decide how a scenario looks. They never change its history.
//!
//! ```text
//! names: infra1, infra2, infra3
//! show: ring logs
//! layers: -heartbeats -timers
//! image: step 2
//! ```
//!
//! A *heading* is the keyword before the colon. This crate interprets `names`, `image` and the clients' `labels`, and
//! passes the other values on to the page as text.

mod labels;
mod names;
mod width;

use playground_text::{Names, Text, grammar};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::{Line, SourceLine};
use crate::spelling::in_ascii;
use names::with_declared_spelling;

pub use labels::{split_labels, unquoted};
pub(crate) use names::is_reserved_name;
pub use names::parse_names;
pub(crate) use width::check_width;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    pub names: Names,
    /// Which parts of the page are shown.
    pub show: Option<PageSetting>,
    /// Which details, such as heartbeats or timers, are drawn.
    pub layers: Option<PageSetting>,
    pub image: Option<ImageSetting>,
    /// What the log table leaves out.
    pub hide: Option<PageSetting>,
    /// The sequence diagram's columns.
    pub lifelines: Option<PageSetting>,
    /// The sequence diagram's labels. Those of clients are also among the `names`.
    pub labels: Option<PageSetting>,
}

/// What the scenario's image shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImageSetting {
    pub line: usize,
    pub kind: ImageKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageKind {
    /// One caption, counted from 1.
    Step(u64),
    /// All captions, as numbered stills.
    Strip,
    /// The whole story, as an animation.
    Clip,
}

impl ImageSetting {
    fn parse(line: &mut Line<'_>) -> Result<ImageSetting, ParseError> {
        let kind = if line.accept("step") {
            ImageKind::Step(line.integer(grammar::number())?)
        } else if line.accept("strip") {
            ImageKind::Strip
        } else if line.accept("clip") {
            ImageKind::Clip
        } else {
            return Err(line.expected(grammar::kind_of_image()));
        };
        line.expect_end()?;
        Ok(ImageSetting {
            line: line.number(),
            kind,
        })
    }
}

/// A setting that this crate keeps as text, because only the page knows its valid values. The position is for errors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageSetting {
    line: usize,
    column: usize,
    words: String,
}

impl PageSetting {
    pub fn line(&self) -> usize {
        self.line
    }

    /// Interprets the setting's text with the page's own parser.
    ///
    /// # Errors
    ///
    /// The error of `parse`, with the setting's position.
    pub fn parse<T>(&self, parse: impl FnOnce(&str) -> Result<T, Text>) -> Result<T, ParseError> {
        parse(&self.words).map_err(|why| ParseError {
            column: self.column,
            ..ParseError::in_line(self.line, ParseErrorKind::Invalid(why))
        })
    }
}

impl Presentation {
    pub(crate) const HEADINGS: [&str; 7] = ["names", "show", "layers", "hide", "image", "lifelines", "labels"];

    pub fn shows_sequence(&self) -> bool {
        let mut parts = self.show.iter().flat_map(|show| show.words.split([' ', ',']));
        parts.any(|part| part == "sequence")
    }

    /// Parses and stores a line that begins with one of the `HEADINGS`. Returns `false` for any other line.
    pub(crate) fn parse_line(&mut self, line: &mut Line<'_>) -> Result<bool, ParseError> {
        let start = *line;
        let Some(heading) = Presentation::HEADINGS.into_iter().find(|heading| line.accept(heading)) else {
            return Ok(false);
        };
        line.expect_colon(&start)?;
        if heading == "labels" {
            let written = line.quiet_copy().rest_before_comment();
            labels::check_separators(written).map_err(|why| line.error(ParseErrorKind::Invalid(why)))?;
            self.names = self.names.with_clients(&labels::client_names(written));
        }
        let is_repeated = match heading {
            "image" => self.image.replace(ImageSetting::parse(line)?).is_some(),
            "names" => {
                let names = expect_names(line)?.with_clients(self.names.given_to_clients());
                let previous = std::mem::replace(&mut self.names, names);
                !previous.given().is_empty()
            }
            _ => self.replace_page_setting(heading, line).is_some(),
        };
        if is_repeated {
            Err(start.error(ParseErrorKind::Repeated(grammar::quoted(heading))))
        } else {
            Ok(true)
        }
    }

    /// Stores the rest of the line under `heading`, and returns the previous setting.
    fn replace_page_setting(&mut self, heading: &str, line: &mut Line<'_>) -> Option<PageSetting> {
        let value = *line;
        let written = line.rest_before_comment();
        // Keywords and server names are normalized. The remaining heading, "labels", keeps its text as written.
        let keywords = || in_ascii(written).to_lowercase();
        let (field, words) = match heading {
            "show" => (&mut self.show, keywords()),
            "layers" => (&mut self.layers, keywords()),
            "hide" => (&mut self.hide, with_declared_spelling(written, line.names())),
            "lifelines" => (&mut self.lifelines, with_declared_spelling(written, line.names())),
            _ => (&mut self.labels, written.to_owned()),
        };
        let setting = PageSetting {
            line: value.number(),
            column: value.column(),
            words,
        };
        field.replace(setting)
    }
}

/// Parses the rest of the line as server names.
fn expect_names(line: &mut Line<'_>) -> Result<Names, ParseError> {
    let start = *line;
    let written = line.rest_before_comment();
    parse_names(written).map_err(|why| start.error(ParseErrorKind::Invalid(why)))
}

/// The servers' or the clients' names that a line declares, if it does so correctly.
pub(crate) fn declared_names(written: &str) -> Option<Names> {
    let mut presentation = Presentation::default();
    presentation.parse_line(&mut SourceLine::new(1, written).line()).ok()?;
    Some(presentation.names).filter(|&names| names != Names::default())
}
