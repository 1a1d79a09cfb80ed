//! Catches a label that would swallow the next one. The page splits a `labels:` line only at the commas outside
//! parentheses and quotes, so after any other separator, the next label would silently become text.

use playground_text::{Text, mistakes};

use crate::line::{Line, SourceLine};
use crate::message_filter::MessageKind;
use crate::spelling::char_in_ascii;

/// More than the longest thing that a label can rename, with its "=".
const NAME_BYTES_MAX: usize = 60;

pub(super) fn check_separators(labels: &str) -> Result<(), Text> {
    let mut depth = 0_usize;
    let mut is_quoted = false;
    // The first label inside a parenthesis or a quotation that is still open.
    let mut enclosed = None;
    for (offset, letter) in labels.char_indices() {
        match char_in_ascii(letter) {
            '"' => is_quoted = !is_quoted,
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        let rest = &labels[offset + letter.len_utf8()..];
        let precedes_label = matches!(char_in_ascii(letter), ',' | ';' | '|') && begins_with_label(rest);
        if depth > 0 || is_quoted {
            enclosed = enclosed.or(precedes_label.then_some(rest));
        } else if precedes_label && !",，".contains(letter) {
            return Err(mistakes::swallowed_label(rest.trim()));
        } else {
            enclosed = None;
        }
    }
    enclosed.map_or(Ok(()), |rest| Err(mistakes::swallowed_label(rest.trim())))
}

fn begins_with_label(text: &str) -> bool {
    let source = SourceLine::new(1, &text[..text.floor_char_boundary(NAME_BYTES_MAX)]);
    let mut line = source.line();
    let can_be_renamed = line.optional(Line::client).is_some()
        || line.accept_any(&["operator", "command", "PreVote denial", "refusal"])
        || line.optional(MessageKind::parse).is_some();
    // "entries={entries}" shows a field.
    can_be_renamed && line.accept_sign("=") && !line.accept_sign("{")
}
