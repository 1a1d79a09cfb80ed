//! Translates a scenario's error messages into Chinese.
//!
//! The messages come from the parser, the player, the configuration and the core, which all speak English. `chinese.txt`
//! is their catalogue, keyed by the English as in gettext.

/// The message of a [`ParseError`](crate::ParseError), of a [`Failure`](crate::Failure) or of
/// [`decode`](crate::decode), in Chinese. Quotations from the script, and parts that the catalogue lacks, are left
/// unchanged.
pub fn in_chinese(message: &str) -> String {
    translate(message, DEPTH_MAX)
}

/// No real message nests deeper than this, but a quoted line could.
const DEPTH_MAX: u8 = 12;

fn translate(message: &str, depth: u8) -> String {
    let mut rows = include_str!("chinese.txt")
        .lines()
        .filter_map(|row| row.split_once(" => "));
    let found = rows.find_map(|(english, chinese)| Some((parts(message, english)?, chinese)));
    let Some((parts, chinese)) = found.filter(|_| depth > 0) else {
        return message.to_string();
    };
    let mut parts = parts.into_iter();
    let mut text = String::new();
    for words in chinese.split("{}") {
        text += words;
        match parts.next() {
            Some(part) if text.matches('“').count() > text.matches('”').count() => text += part,
            Some(part) => text += &translate(part, depth - 1),
            None => (),
        }
    }
    text
}

/// The text that matches each `{}` of a pattern, if the message matches. A part never ends inside quotation marks.
fn parts<'a>(message: &'a str, pattern: &str) -> Option<Vec<&'a str>> {
    let mut between = pattern.split("{}").collect::<Vec<_>>().into_iter();
    let mut rest = message.strip_prefix(between.next()?)?;
    let Some(last) = between.next_back() else {
        return rest.is_empty().then(Vec::new);
    };
    let mut parts = Vec::new();
    for words in between {
        let mut is_quoted = false;
        let (end, _) = rest.char_indices().find(|&(at, letter)| {
            let ends = !is_quoted && rest[at..].starts_with(words);
            is_quoted ^= letter == '"';
            ends
        })?;
        parts.push(&rest[..end]);
        rest = &rest[end + words.len()..];
    }
    parts.push(rest.strip_suffix(last)?);
    Some(parts)
}
