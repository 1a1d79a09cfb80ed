//! Completions for an editor.
//!
//! There is no second grammar. The word that is being typed is replaced by a character that matches nothing, so the
//! parser tries every keyword that is valid at that position, and `SourceLine` records them.

use crate::error::ParseErrorKind;
use crate::line::{Offer, PROBE, is_in_data};
use crate::parse::{Parser, lines, without_byte_order_mark};
use crate::spelling::{char_in_ascii, in_ascii};

/// What can be typed at the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// How many characters before the cursor an option replaces: the part of a word that has been typed.
    pub replaces: usize,
    /// Words and phrases, in the order in which the parser tries them. In the middle of a phrase, an option is the rest
    /// of that phrase.
    pub options: Vec<String>,
}

/// The keywords and names that can continue a scenario. Errors in earlier lines are ignored.
pub fn completions(text_before_cursor: &str) -> Completions {
    let text = without_byte_order_mark(text_before_cursor);
    let word = &text[text.trim_end_matches(is_in_word).len()..];
    // A unit can follow its number without a space.
    let typed = word.trim_start_matches(|char: char| char.is_numeric() || char == '-');
    // A bare number has no completions.
    if typed.is_empty() && !word.is_empty() {
        return Completions::default();
    }
    // Nor has the rest of a key or a value, like the "t" of "file=a.t". A keyword can follow a colon or "5%".
    let before_word = &text[..text.len() - word.len()];
    if before_word.ends_with(|char| is_in_data(char_in_ascii(char)) && !":%+~".contains(char_in_ascii(char)))
        && !word.starts_with(char::is_numeric)
    {
        return Completions::default();
    }

    // Parse the text with the probe, and see which keywords the parser tries in its place.
    let probed = format!("{}{PROBE}", &text[..text.len() - typed.len()]);
    let mut parser = Parser::new(&probed);
    let mut tried = Vec::new();
    let mut beginning = "";
    let mut lines = lines(&probed).peekable();
    while let Some(written) = lines.next() {
        let source = parser.prepare_line(1, written).without_hints();
        if lines.peek().is_some() {
            // An earlier line only builds up the parser's state.
            let _may_fail = parser.parse_line(&source);
        } else {
            // The last line holds the probe. It is parsed on a copy, because `with_colon` parses it again.
            let _fails = parser.trial_copy().parse_line(&source);
            beginning = &written[..written.len() - PROBE.len()];
            tried = source.tried_after(beginning);
        }
    }

    let keywords = best_keywords(tried, typed);
    let options = keywords.into_iter().map(|words| with_colon(&parser, beginning, words));
    Completions {
        replaces: typed.chars().count(),
        options: options.collect(),
    }
}

/// The distinct keywords that begin with `typed`. Synonyms are left out if a preferred wording fits.
fn best_keywords(mut tried: Vec<(&'static str, Offer)>, typed: &str) -> Vec<&'static str> {
    let prefix = in_ascii(typed).to_ascii_lowercase();
    tried.retain(|(words, offer)| *offer != Offer::Never && words.to_ascii_lowercase().starts_with(&prefix));
    // `Offer::Preferred` sorts before `Offer::Synonym`.
    let best = tried.iter().map(|(_, offer)| *offer).min();
    let mut keywords = Vec::new();
    for (words, offer) in tried {
        if Some(offer) == best && !keywords.contains(&words) {
            keywords.push(words);
        }
    }
    keywords
}

fn is_in_word(char: char) -> bool {
    char.is_alphanumeric() || char == '-' || char == '_'
}

/// Adds a colon to the words if the parser requires one after them.
fn with_colon(parser: &Parser, beginning: &str, words: &str) -> String {
    let written = format!("{beginning}{words}{PROBE}");
    let probe_column = written.chars().count() - PROBE.len() + 1;
    let error = parser
        .trial_copy()
        .parse_line(&parser.prepare_line(1, &written).without_hints())
        .err();
    let needs_colon = error.is_some_and(|error| error.kind == ParseErrorKind::NoColon && error.column == probe_column);
    if needs_colon {
        format!("{words}:")
    } else {
        words.to_owned()
    }
}
