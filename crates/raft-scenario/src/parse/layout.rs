//! Splits a scenario's text into lines, and measures their indentation.

/// The last two are Unicode's line and paragraph separators.
const LINE_BREAKS: [char; 4] = ['\n', '\r', '\u{2028}', '\u{2029}'];

/// Some editors put an invisible mark at the start of a file.
pub(crate) fn without_byte_order_mark(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text)
}

/// Splits a text into lines at any system's line endings.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = &str> {
    lines_with_endings(text).map(|(line, _)| line)
}

/// Each line with its line ending, which is empty if the last line has none.
pub(crate) fn lines_with_endings(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = text;
    std::iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }
        let (line, after_line) = rest.split_at(rest.find(LINE_BREAKS).unwrap_or(rest.len()));
        let ending_len = if after_line.starts_with("\r\n") {
            2
        } else {
            after_line.chars().next().map_or(0, char::len_utf8)
        };
        let (ending, next_lines) = after_line.split_at(ending_len);
        rest = next_lines;
        Some((line, ending))
    })
}

/// The indentation that all lines share, as in a scenario copied from another text. Ignores blank lines and comments.
pub(super) fn margin(text: &str) -> usize {
    let code_lines = lines(text).filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with(['#', '＃']));
    code_lines.map(indentation).min().unwrap_or(0)
}

pub(super) fn indentation(line: &str) -> usize {
    line.chars().take_while(|char| char.is_whitespace()).count()
}
