//! Makes arbitrary text fit into a line of a script.

use crate::line::is_bare_data;
use crate::spelling::char_in_ascii;

/// The words that have a meaning of their own in a key's place, as in "if no x" and "read from S1 x".
const KEYWORDS: [&str; 6] = ["no", "locally", "by", "to", "on", "from"];

/// A key or a value, in quotation marks if it needs them. Characters that cannot be quoted become
/// underscores.
pub(super) fn quote_if_needed(text: &str) -> String {
    // The parser converts a single full-width word to ASCII, except between single quotation marks.
    let is_converted = text.chars().any(|char| char_in_ascii(char) != char);
    if is_converted
        && text
            .chars()
            .map(char_in_ascii)
            .all(|char| char.is_alphanumeric() || "_-".contains(char))
    {
        return format!("'{text}'");
    }
    let first_word = text
        .split(|char: char| !char.is_alphanumeric())
        .next()
        .unwrap_or_default();
    let is_keyword = KEYWORDS.iter().any(|keyword| first_word.eq_ignore_ascii_case(keyword));
    if is_bare_data(text) && !is_keyword {
        return text.to_string();
    }
    format!("\"{}\"", text.replace(|char| !is_quotable(char), "_"))
}

/// Whether a key or a value in a script can contain this character: all can but line breaks and double quotation marks.
pub fn is_quotable(char: char) -> bool {
    !is_line_break(char) && char_in_ascii(char) != '"'
}

pub(super) fn is_line_break(char: char) -> bool {
    char.is_control() || ['\u{2028}', '\u{2029}'].contains(&char)
}
