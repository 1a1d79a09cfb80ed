//! Sets or removes header lines in a scenario's text and leaves the other lines as they were written.

use crate::line::SourceLine;
use crate::parse::{Parser, lines_with_endings, without_byte_order_mark};

/// Sets a header line, such as `image: strip`, in a scenario's text. Replaces an existing line with that heading.
pub fn with_heading(text: &str, heading: &str, value: &str) -> String {
    let text = without_byte_order_mark(text);
    let parser = Parser::new(text);
    let mut lines: Vec<(&str, &str)> = lines_with_endings(text).collect();
    let existing = lines
        .iter()
        .position(|(written, _)| heading_of(written, &parser).as_deref() == Some(heading));
    let Some(index) = existing.or_else(|| insertion_index(&lines, &parser)) else {
        return text.to_owned();
    };

    // The new line takes its indentation and its line ending from the line that is there now.
    let (written, ending) = lines[index];
    let margin = &written[..written.len() - written.trim_start().len()];
    // A line that is replaced keeps its comment.
    let comment = existing.and(written.find(" #")).map_or("", |start| &written[start..]);
    let new_line = format!("{margin}{heading}: {value}{comment}");
    if existing.is_some() {
        lines[index] = (new_line.as_str(), ending);
    } else {
        lines.insert(index, (new_line.as_str(), ending));
    }
    lines
        .into_iter()
        .flat_map(|(written, ending)| [written, ending])
        .collect()
}

/// Removes lines by their numbers, which count from 1 as in the parser's messages.
pub fn without_lines(text: &str, is_removed: impl Fn(usize) -> bool) -> String {
    (1..)
        .zip(lines_with_endings(text))
        .filter(|&(number, _)| !is_removed(number))
        .flat_map(|(_, (written, ending))| [written, ending])
        .collect()
}

/// Where a new header line goes: above the first heading other than `version`. A valid header has one, its title.
fn insertion_index(lines: &[(&str, &str)], parser: &Parser) -> Option<usize> {
    lines
        .iter()
        .position(|(written, _)| heading_of(written, parser).is_some_and(|heading| heading != "version"))
}

/// A line's first word in lower case, or `None` if the line is indented, blank or a comment.
fn heading_of(written: &str, parser: &Parser) -> Option<String> {
    let source = SourceLine::new(1, written);
    let line = source.line();
    let is_heading = !parser.is_indented(written) && !line.is_at_end();
    is_heading.then(|| line.peek().to_ascii_lowercase())
}
