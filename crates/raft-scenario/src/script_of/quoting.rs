//! Makes arbitrary text fit into a line of a script.

use crate::spelling::char_in_ascii;

/// A key or a value, in quotation marks unless it is a plain word. "no" is quoted too, because it is a keyword in
/// "if no x". Line breaks and quotation marks cannot be quoted, so they become underscores.
pub(super) fn quote_if_needed(text: &str) -> String {
    if !text.is_empty() && text.chars().all(char::is_alphanumeric) && !text.eq_ignore_ascii_case("no") {
        return text.to_string();
    }
    let is_forbidden = |char| is_line_break(char) || char_in_ascii(char) == '"';
    format!("\"{}\"", text.replace(is_forbidden, "_"))
}

pub(super) fn is_line_break(char: char) -> bool {
    char.is_control() || ['\u{2028}', '\u{2029}'].contains(&char)
}
