//! Splits a scenario's text into lines, and measures their indentation.

/// Some editors put an invisible mark at the start of a file.
pub(crate) fn without_byte_order_mark(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text)
}

/// Splits a text into lines at any system's line endings.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = &str> {
    lines_with_endings(text).map(|(line, _)| line)
}

pub(crate) fn lines_with_endings(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = Some(text).filter(|text| !text.is_empty());
    std::iter::from_fn(move || {
        let text = rest?;
        let end = text.find(['\n', '\r', '\u{2028}', '\u{2029}']).unwrap_or(text.len());
        let after = &text[end..];
        let break_len = if after.starts_with("\r\n") {
            2
        } else {
            after.chars().next().map_or(0, char::len_utf8)
        };
        rest = Some(&after[break_len..]).filter(|rest| !rest.is_empty());
        Some((&text[..end], &after[..break_len]))
    })
}

/// The indentation that all lines share, as in a scenario copied from another text.
pub(super) fn margin(text: &str) -> usize {
    let filled = lines(text).filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with(['#', '＃']));
    filled.map(indentation).min().unwrap_or(0)
}

pub(super) fn indentation(line: &str) -> usize {
    line.chars().take_while(|char| char.is_whitespace()).count()
}
