//! Reads keys and values, such as `user:42=alice`, `price=9.99` or `/config/replicas=3`.
//!
//! Without quotation marks, a key or a value is a run of any characters but spaces and the script's own
//! [signs](SCRIPT_SIGNS). It stops before "//", and never ends in a period or a colon. A colon inside it can also be
//! the one that ends a trigger; [`Line::with_data_colons_before`] lets the caller try both readings.

use std::sync::Arc;

use playground_text::{Text, grammar, hints, mistakes};

use super::Line;
use crate::error::{ParseError, ParseErrorKind};
use crate::spelling::{char_in_ascii, is_keyword};

/// These separate, quote or group things in a script, or are part of an arrow.
const SCRIPT_SIGNS: &str = ",;=#|\"'‘’`<>()[]{}→⟶↔⟷";
/// A key does not end in one of these, so that "x!=1" and "x+=1" are mistakes rather than the keys "x!" and "x+".
const OPERATORS: [char; 11] = ['!', '+', '-', '*', '~', '^', '%', '&', '?', ':', '.'];

pub(crate) fn is_in_data(char: char) -> bool {
    !char.is_whitespace() && !char.is_control() && !SCRIPT_SIGNS.contains(char)
}

/// The value without quotation marks that a text begins with.
fn leading_value(text: &str) -> &str {
    let run = &text[..text.find(|char| !is_in_data(char)).unwrap_or(text.len())];
    let before_comment = run.split_once("//").map_or(run, |(before, _)| before);
    before_comment.trim_end_matches(['.', ':'])
}

fn leading_key(text: &str) -> &str {
    leading_value(text).trim_end_matches(OPERATORS)
}

/// Whether a text stays the same if it is written without quotation marks, as a key or as a value.
pub(crate) fn is_bare_data(text: &str) -> bool {
    !text.is_empty() && leading_key(text) == text && text.chars().all(|char| char_in_ascii(char) == char)
}

impl<'a> Line<'a> {
    /// Reads a key and a value: "x=1".
    pub(crate) fn key_value(&mut self) -> Result<(Arc<str>, Arc<str>), ParseError> {
        let key = self.key(grammar::key_and_value())?;
        self.expect_sign("=").map_err(|error| {
            let (_, rest_of_key) = self.words_between_spaces();
            let has_space = rest_of_key.split_once('=').is_some_and(|(key, _)| is_bare_data(key));
            if has_space {
                error.with_hint(hints::quote_data())
            } else {
                error
            }
        })?;
        Ok((key.into(), self.value()?.into()))
    }

    pub(crate) fn key(&mut self, what: Text) -> Result<&'a str, ParseError> {
        self.bare_or_quoted(self.peek_key(), what)
    }

    pub(crate) fn value(&mut self) -> Result<&'a str, ParseError> {
        let bare = leading_value(self.rest_of_data());
        // "x=1#why" ends in a comment. "url=http://a" and "page=/a#top" do too, but not on purpose.
        let after = &self.rest()[bare.len()..];
        let touches_comment = bare != self.peek() && (after.starts_with('#') || after.starts_with("//"));
        if !bare.is_empty() && (touches_comment || after.starts_with("://")) {
            self.warn(mistakes::with_hint(mistakes::value_ends(bare), hints::quote_data()));
        }
        self.bare_or_quoted(bare, grammar::value())
    }

    /// Whether the script reads or writes the key that comes next.
    pub(crate) fn is_at_used_key(&self) -> bool {
        self.source.keys.is_used(self.peek_key())
    }

    /// Reads the key in "has no x". An unlikely key, as in "has no quorum", is an error if all of the script's keys are
    /// known, and a flaw otherwise.
    pub(crate) fn key_after_no(&mut self) -> Result<Arc<str>, ParseError> {
        let key = self.peek_key();
        if !key.is_empty() && !self.source.keys.is_plausible(key) {
            let message = mistakes::unused_key(key);
            if self.source.keys.is_complete {
                let hint = self.is_at_unquoted_signs().then(hints::quote_data);
                let error = self.error(ParseErrorKind::Invalid(message));
                return Err(ParseError { hint, ..error });
            }
            self.report_flaw(message);
        }
        self.key(grammar::key()).map(Arc::from)
    }

    /// The positions of the colons that could be either data or the end of a trigger, because no space follows them.
    pub(crate) fn inner_colons(&self) -> impl Iterator<Item = usize> + use<'a> {
        let (at, rest) = (self.at, self.rest());
        let offsets = rest.match_indices(':').map(|(offset, _)| offset);
        offsets
            .filter(move |offset| rest[offset + 1..].starts_with(is_in_data))
            .map(move |offset| at + offset)
    }

    /// Runs `read` with keys and values ending at any colon from `position` on.
    pub(crate) fn with_data_colons_before<T>(&mut self, position: usize, read: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.data_colons_end, position);
        let result = read(self);
        self.data_colons_end = outer;
        result
    }

    /// Runs `read` on words among which a key can take a keyword's place, like the "log" of "has log.level=info".
    pub(crate) fn among_keys<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.is_among_keys, true);
        let result = read(self);
        self.is_among_keys = outer;
        result
    }

    /// Whether the next word is only the beginning of a key.
    pub(super) fn is_in_longer_key(&self) -> bool {
        if !self.is_among_keys {
            return false;
        }
        let key = self.peek_key();
        let has_value = self.rest()[key.len()..].trim_start().starts_with('=');
        key.len() > self.peek().len() && (has_value || self.is_at_used_key())
    }

    /// Whether the cursor is in a key and a value that need quotation marks for their signs, as "x=a,b" does.
    pub(super) fn is_at_unquoted_signs(&self) -> bool {
        let (previous, current) = self.words_between_spaces();
        // A sign at the end usually belongs to the script, but not if it is doubled or the instruction goes on.
        let is_in_sentence = self.rest().starts_with('.') && self.rest().trim_end().len() > 1;
        let current = if is_in_sentence || current.ends_with("::") {
            current
        } else {
            current.trim_end_matches([',', ';', ':', '.'])
        };
        let is_mistake_of_another_kind = current.contains('"') || current.starts_with(['(', '\'', '‘']);
        match current.split_once('=') {
            _ if is_mistake_of_another_kind => false,
            // "x!=1", "x>=1" and "x==1" are comparisons, and "x=1,y=2" is a list.
            Some((key, _)) if key.is_empty() || key.ends_with(OPERATORS) || key.ends_with(['<', '>']) => false,
            Some((_, value)) if value.starts_with(['=', '\'', '‘']) => false,
            Some((_, value)) if value.contains([',', ';']) && value.contains('=') => false,
            Some((key, value)) => leading_key(key) != key || leading_value(value) != value,
            None => {
                let is_key = ["read", "get", "no"].iter().any(|word| is_keyword(previous, word));
                is_key && leading_key(current) != current
            }
        }
    }

    /// Whether the next word may be the rest of a value that has a space, as in "x=hello world".
    pub(super) fn is_after_unquoted_space(&self) -> bool {
        let (previous, _) = self.words_between_spaces();
        let follows_value = previous.split_once('=').is_some_and(|(_, value)| is_bare_data(value));
        follows_value && !self.is_at_end()
    }

    /// What is between the spaces around the cursor, preceded by the word before that.
    fn words_between_spaces(&self) -> (&'a str, &'a str) {
        let line = &self.source.ascii[..self.source.end];
        let start = line[..self.at.min(line.len())].rfind(' ').map_or(0, |space| space + 1);
        let previous = line[..start].split_whitespace().next_back().unwrap_or_default();
        (previous, line[start..].split(' ').next().unwrap_or_default())
    }

    fn peek_key(&self) -> &'a str {
        leading_key(self.rest_of_data())
    }

    /// The rest of the line, up to the first character that is not data.
    fn rest_of_data(&self) -> &'a str {
        let rest = self.rest();
        let is_end = |&(offset, char): &(usize, char)| {
            !is_in_data(char) || (char == ':' && self.at + offset >= self.data_colons_end)
        };
        rest.char_indices().find(is_end).map_or(rest, |(end, _)| &rest[..end])
    }
}
