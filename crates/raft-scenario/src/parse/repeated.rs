//! Says how to resolve a heading or a setting that appears twice. The fix involves both lines, so no replacement for
//! the second line alone would be valid.

use playground_text::{Names, Text, hints};

use crate::error::{ParseError, ParseErrorKind};
use crate::head::{Continuation, Head};
use crate::line::{QUOTED_CHARS_MAX, SourceLine};

/// The headings whose values are lists. An author who repeats one probably wants the items of both lines.
const LIST_HEADINGS: &[&str] = &[
    "options",
    "without",
    "may",
    "names",
    "show",
    "layers",
    "hide",
    "lifelines",
    "labels",
    "keywords",
];

/// The hint for the line `later`, which repeats one of the lines `above` it. Returns `None` if `later` is too long to
/// quote, or if it is not a header line.
pub(super) fn hint(above: &[&str], later: &str, names: Names) -> Option<Text> {
    if later.chars().count() > QUOTED_CHARS_MAX {
        return None;
    }

    // Find the nearest earlier line that conflicts with `later`, by parsing the two together.
    let position = above.iter().rposition(|earlier| {
        parse_header(&[earlier, later], names).is_err_and(|error| matches!(error.kind, ParseErrorKind::Repeated(_)))
    })?;
    let earlier = above[position];
    let line_number = position as u64 + 1;

    // Give no hint if `later` is invalid on its own, like "log of S1, S1: 1". No earlier line is to blame then.
    parse_header(&[later], names).ok()?;

    match merge_lists(earlier, later) {
        Some(merged) if parse_header(&[&merged], names).is_ok() => Some(hints::merge_lines(line_number, &merged)),
        _ => Some(hints::keep_one(line_number, earlier.trim(), later.trim())),
    }
}

/// Parses these lines as if the header had no others.
fn parse_header(lines: &[&str], names: Names) -> Result<(), ParseError> {
    let mut head = Head::default();
    for written in lines {
        let source = SourceLine::new(1, written).with_names(names).without_hints();
        head.parse(&mut source.line(), Continuation::Nothing)?;
    }
    Ok(())
}

/// Merges "may: crash" and "may: write" into "may: crash, write". The caller must check that the result parses.
fn merge_lists(earlier: &str, later: &str) -> Option<String> {
    let (heading, mut items) = heading_and_items(earlier)?;
    let (_, later_items) = heading_and_items(later)?;
    for item in later_items {
        if !items.contains(&item) {
            items.push(item);
        }
    }
    Some(format!("{heading}: {}", items.join(", ")))
}

fn heading_and_items(written: &str) -> Option<(&'static str, Vec<String>)> {
    let source = SourceLine::new(1, written);
    let mut line = source.line();
    let heading = LIST_HEADINGS.iter().copied().find(|heading| line.accept(heading))?;
    line.expect_sign(":").ok()?;
    let items = line.rest_before_comment().split(',').map(|item| item.trim().to_owned());
    Some((heading, items.collect()))
}
