//! Splits a `labels:` line, and finds the clients' names in it. The page interprets the other labels.

use playground_text::{Text, mistakes};
use raft_sim::Config;

use crate::line::{Line, SourceLine};
use crate::message_filter::MessageKind;
use crate::spelling::char_in_ascii;

/// More than the longest thing that a label can rename, with its "=".
const NAME_BYTES_MAX: usize = 60;

const QUOTES: [char; 3] = ['"', '“', '”'];

/// Splits a list such as `c1 = app, AppendEntries = MsgApp`. A comma in parentheses or quotes belongs to its label.
pub fn split_labels(text: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let mut is_quoted = false;
    text.split_terminator(move |letter: char| {
        is_quoted ^= QUOTES.contains(&letter);
        match letter {
            '(' | '（' => depth += 1,
            ')' | '）' => depth -= 1,
            _ => {}
        }
        depth <= 0 && !is_quoted && ",，".contains(letter)
    })
}

pub fn unquoted(label: &str) -> &str {
    let inside = label.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES));
    inside.unwrap_or(label)
}

/// The clients' names in order, with an empty one for a client that has none. If one has several, the last wins.
pub(super) fn client_names(labels: &str) -> Vec<&str> {
    let mut names = Vec::new();
    for (renamed, name) in split_labels(labels).filter_map(|pair| pair.split_once(['=', '＝'])) {
        let number = renamed
            .trim()
            .strip_prefix(['c', 'C'])
            .and_then(|digits| digits.parse().ok());
        if let Some(number) = number.filter(|&number: &usize| (1..=Config::CLIENTS_MAX).contains(&(number as u64))) {
            names.resize(names.len().max(number), "");
            names[number - 1] = unquoted(name.trim());
        }
    }
    names
}

/// Catches a label that would swallow the next one: after any separator but a comma, that would silently become text.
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
