//! The header lines that decide how a scenario looks. They never change its history.
//!
//! ```text
//! names: infra1, infra2, infra3
//! show: ring logs
//! layers: -heartbeats -timers
//! image: step 2
//! ```

use playground_text::{ServerNames, Text, grammar, mistakes};
use raft_sim::Config;

use crate::error::{ParseError, ParseErrorKind};
use crate::line::{Line, SourceLine};
use crate::parse::{Parser, lines_with_endings, without_byte_order_mark};
use crate::server_selector::ServerSelector;
use crate::spelling::{in_ascii, len_of_name};

/// The longest name that fits on a server's card.
const NAME_COLUMNS_MAX: u64 = 16;
const COMMAS: [char; 3] = [',', '，', '、'];
/// These separate or quote things in a script.
const SIGNS: [&str; 9] = ["|", ";", "=", "\"", "`", "#", "<", ">", "//"];
/// Apart from roles, the words that can come where a server does.
const RESERVED: [&str; 16] = [
    "nobody",
    "no one",
    "everything",
    "the rest",
    "rest",
    "the",
    "and",
    "or",
    "not",
    "to",
    "from",
    "learner",
    "voter",
    "entry",
    "zone",
    "member",
];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    pub names: ServerNames,
    pub show: Option<PageSetting>,
    pub layers: Option<PageSetting>,
    pub image: Option<ImageSetting>,
    /// What the log table leaves out.
    pub hide: Option<PageSetting>,
    /// These two are for the sequence diagram.
    pub lifelines: Option<PageSetting>,
    pub labels: Option<PageSetting>,
}

/// What the scenario's image shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImageSetting {
    pub line: usize,
    /// The caption to show, counted from 1. Without one, the image is a strip of all captions.
    pub step: Option<u64>,
}

impl ImageSetting {
    fn parse(line: &mut Line<'_>) -> Result<ImageSetting, ParseError> {
        let step = if line.accept("step") {
            Some(line.integer(grammar::number())?)
        } else if line.accept("strip") {
            None
        } else {
            return Err(line.expected(grammar::step_or_strip()));
        };
        line.expect_end()?;
        Ok(ImageSetting {
            line: line.number(),
            step,
        })
    }
}

/// A setting whose words only the page knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageSetting {
    line: usize,
    column: usize,
    words: String,
}

impl PageSetting {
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

    pub(crate) fn shows_sequence(&self) -> bool {
        let mut parts = self.show.iter().flat_map(|show| show.words.split([' ', ',']));
        parts.any(|part| part == "sequence")
    }

    /// Returns whether the line belongs to the presentation.
    pub(crate) fn parse_line(&mut self, line: &mut Line<'_>) -> Result<bool, ParseError> {
        let start = *line;
        let Some(heading) = Presentation::HEADINGS.into_iter().find(|heading| line.accept(heading)) else {
            return Ok(false);
        };
        line.expect_colon(&start)?;
        let value = *line;
        let is_repeated = if heading == "image" {
            self.image.replace(ImageSetting::parse(line)?).is_some()
        } else if heading == "names" {
            let written = line.rest_before_comment();
            let names = parse_names(written).map_err(|why| {
                value.with_example(value.error(ParseErrorKind::Invalid(why)), &corrected_names(written))
            })?;
            !std::mem::replace(&mut self.names, names).given().is_empty()
        } else {
            let written = line.rest_before_comment();
            let keywords = || in_ascii(written).to_lowercase();
            let (field, words) = match heading {
                "show" => (&mut self.show, keywords()),
                "layers" => (&mut self.layers, keywords()),
                "hide" => (&mut self.hide, respelled(written, line.names())),
                "lifelines" => (&mut self.lifelines, respelled(written, line.names())),
                _ => (&mut self.labels, written.to_owned()),
            };
            let setting = PageSetting {
                line: value.number(),
                column: value.column(),
                words,
            };
            field.replace(setting).is_some()
        };
        if is_repeated {
            Err(start.error(ParseErrorKind::Repeated(grammar::quoted(heading))))
        } else {
            Ok(true)
        }
    }
}

/// Spells the names in a list as they were declared.
fn respelled(list: &str, names: ServerNames) -> String {
    let respell = |item: &str| {
        let written = item.trim_end_matches(COMMAS).trim();
        let is_meant = |name: &&String| len_of_name(written, name) == Some(written.len());
        let declared = names.given().iter().find(is_meant);
        declared.map_or_else(|| item.to_owned(), |name| item.replace(written, name))
    };
    list.split_inclusive(COMMAS).map(respell).collect()
}

/// The text of a scenario whose header has this line of the presentation, such as `image: strip`, instead of any that
/// it had.
pub fn with_heading(text: &str, heading: &str, value: &str) -> String {
    let text = without_byte_order_mark(text);
    let parser = Parser::new(text);
    let mut lines: Vec<(&str, &str)> = lines_with_endings(text).collect();
    let heading_of = |written: &str| {
        let source = SourceLine::new(1, written);
        let line = source.line();
        let is_heading = !parser.is_indented(written) && !line.is_at_end();
        is_heading.then(|| line.peek().to_ascii_lowercase())
    };
    let own = lines
        .iter()
        .position(|(written, _)| heading_of(written).is_some_and(|other| other == heading));
    // The line above a title is the only place that every header has.
    let title = || {
        lines
            .iter()
            .position(|(written, _)| heading_of(written).is_some_and(|other| other != "version"))
    };
    let Some(at) = own.or_else(title) else {
        return text.to_owned();
    };
    let (written, ending) = lines[at];
    let margin = &written[..written.len() - written.trim_start().len()];
    let line = format!("{margin}{heading}: {value}");
    lines.splice(at..at + usize::from(own.is_some()), [(&*line, ending)]);
    lines
        .into_iter()
        .flat_map(|(written, ending)| [written, ending])
        .collect()
}

/// The names that a line declares, if it does so correctly.
pub(crate) fn declared_names(written: &str) -> Option<ServerNames> {
    let mut presentation = Presentation::default();
    presentation.parse_line(&mut SourceLine::new(1, written).line()).ok()?;
    Some(presentation.names).filter(|names| !names.given().is_empty())
}

/// Parses the servers' names, separated by commas.
///
/// # Errors
///
/// If a name is too long, or is that of a client or of another server.
pub fn parse_names(text: &str) -> Result<ServerNames, Text> {
    let names = text.trim().split_terminator(COMMAS);
    let names: Vec<String> = names
        .map(|name| name.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    if names.len() as u64 > Config::SERVERS_MAX {
        return Err(mistakes::too_many_names(Config::SERVERS_MAX));
    }
    for (nth, name) in names.iter().enumerate() {
        let plain = in_ascii(name).to_ascii_lowercase();
        check_width(name, NAME_COLUMNS_MAX)?;
        if name.is_empty() {
            return Err(mistakes::empty_name());
        }
        if let Some(sign) = SIGNS.into_iter().find(|sign| plain.contains(sign)) {
            return Err(mistakes::sign_in_name(name, sign));
        }
        if names[..nth]
            .iter()
            .any(|other| len_of_name(other, name) == Some(other.len()))
        {
            return Err(mistakes::repeated_name(name));
        }
        if plain != format!("s{}", nth + 1) && is_server_or_client(&plain) {
            return Err(mistakes::ambiguous_name(name));
        }
    }
    Ok(ServerNames::new(&names))
}

/// A valid list that is like an invalid one. Each name is shortened, numbered or replaced, as far as necessary.
fn corrected_names(list: &str) -> String {
    let given = list.split(COMMAS).filter(|name| !name.trim().is_empty());
    let mut names: Vec<String> = Vec::new();
    for (number, name) in (1..=Config::SERVERS_MAX).zip(given) {
        let name = SIGNS.iter().fold(name.to_owned(), |name, sign| name.replace(sign, "-"));
        let name = cut_to_width(&name, NAME_COLUMNS_MAX);
        let fits = |name: &String| parse_names(&[&names[..], std::slice::from_ref(name)].concat().join(",")).is_ok();
        let corrected = [name.to_owned(), format!("{name}-{number}")].into_iter().find(fits);
        names.push(corrected.unwrap_or_else(|| format!("S{number}")));
    }
    names.join(", ")
}

/// Whether a name in lower case is like `s2` or `c1`.
fn is_server_or_client(name: &str) -> bool {
    name.strip_prefix(['s', 'c'])
        .is_some_and(|number| number.parse::<u64>().is_ok())
}

/// Whether a name is a number, a role or a reserved word. Such a name is only displayed, and instructions cannot use
/// it.
pub(crate) fn has_a_meaning(name: &str) -> bool {
    let source = SourceLine::new(1, name);
    let is_whole = |accept: fn(&mut Line<'_>) -> bool| {
        let mut line = source.line();
        accept(&mut line) && line.is_at_end()
    };
    name.parse::<u64>().is_ok()
        || is_whole(|line| line.accept_any(&RESERVED))
        || is_whole(|line| {
            !matches!(
                line.optional(ServerSelector::parse),
                None | Some(ServerSelector::Server(_))
            )
        })
}

/// Checks that a text fits into the picture.
pub(crate) fn check_width(text: &str, columns_max: u64) -> Result<(), Text> {
    let columns: u64 = text.chars().map(columns_of).sum();
    if columns > columns_max {
        Err(mistakes::too_wide(&text[..text.floor_char_boundary(120)], columns_max))
    } else {
        Ok(())
    }
}

/// The beginning of a text that fits into the picture. It ends with a whole word, if one fits.
pub(crate) fn cut_to_width(text: &str, columns_max: u64) -> &str {
    let text = text.trim();
    let mut columns = 0;
    let mut last_space = None;
    for (offset, letter) in text.char_indices() {
        if letter == ' ' {
            last_space = Some(offset);
        }
        columns += columns_of(letter);
        if columns > columns_max {
            return &text[..last_space.unwrap_or(offset)];
        }
    }
    text
}

/// A Chinese character is as wide as two letters.
fn columns_of(letter: char) -> u64 {
    const FIRST_CJK: char = '\u{2e80}';
    if letter >= FIRST_CJK { 2 } else { 1 }
}
