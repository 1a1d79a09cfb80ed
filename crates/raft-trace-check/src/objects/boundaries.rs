//! Finds where objects begin and end in a text that can also hold other output and broken JSON.

use crate::json;

/// An event's first field name ends within this many bytes.
const FIELD_LEN_MAX: usize = 32;
/// An object that only wraps events has fewer fields than this.
const WRAPPER_FIELDS_MAX: usize = 1_000;

/// Finds where the JSON starts, skipping a logger's own braces, as in `node{id=1}:`.
pub(super) fn object_start(text: &[u8]) -> Option<usize> {
    (0..text.len()).find(|&at| text[at] == b'{' && text[at + 1..].trim_ascii_start().starts_with(b"\""))
}

/// Whether a text starts with an event that is longer than `bytes_max`. An object that wraps events can be longer.
pub(super) fn is_long_event(text: &[u8], bytes_max: usize) -> bool {
    if text.len() <= bytes_max {
        return false;
    }
    let mut fields = 0;
    let mut is_event = false;
    let len = json::fields(text, |key, _| {
        fields += 1;
        is_event |= ["server", "event", "nid"]
            .iter()
            .any(|name| key.eq_ignore_ascii_case(name));
    });
    fields > WRAPPER_FIELDS_MAX || (is_event && len.is_ok_and(|len| len > bytes_max))
}

/// How many bytes to skip for an object with a syntax error: up to its closing brace, or else to where it was torn off.
/// `has_tried_torn` allows one search for a tear per text, because each may scan to the end of the line.
pub(super) fn broken_len(text: &[u8], has_tried_torn: &mut bool) -> Option<usize> {
    if let Ok(len) = json::len(text) {
        return Some(len);
    }
    if *has_tried_torn {
        return None;
    }
    *has_tried_torn = true;
    torn_len(text)
}

/// The length of a half-written object. When a program is killed mid-line, its next event continues on that line and
/// starts with the same field. In `{"t":1,"ser{"t":2}`, the torn object ends before the second `{"t":`.
fn torn_len(text: &[u8]) -> Option<usize> {
    let line = text.split(|&byte| byte == b'\n').next()?;
    Some(1 + find(&line[1..], opening(line)?)?)
}

/// The start of an object, up to the colon after its first field's name.
pub(super) fn opening(text: &[u8]) -> Option<&[u8]> {
    let colon = text.iter().take(FIELD_LEN_MAX).position(|&byte| byte == b':')?;
    Some(&text[..=colon])
}

/// Whether a line begins an array of objects.
pub(super) fn opens_array(line: &[u8]) -> bool {
    let items = line.strip_prefix(b"[").map(<[u8]>::trim_ascii_start);
    items.is_some_and(|items| items.is_empty() || object_start(items) == Some(0))
}

/// Whether a line has a closing bracket after its last object.
pub(super) fn closes_array(line: &[u8]) -> bool {
    line.iter().rfind(|byte| b"}]".contains(byte)) == Some(&b']')
}

pub(super) fn find(text: &[u8], part: &[u8]) -> Option<usize> {
    text.windows(part.len()).position(|window| window == part)
}

pub(super) fn line_feeds(text: &[u8]) -> u32 {
    text.iter().filter(|&&byte| byte == b'\n').count() as u32
}
