//! Checks that a file is intact plain text, for the command line and the page.

use playground_text::{Text, hints, mistakes};

use crate::size::SizeLimit;

/// Checks a file before it is parsed. `text` is the decoded `bytes`, with U+FFFD in place of invalid ones.
///
/// # Errors
///
/// A message for the person who saved the file.
pub fn check_file(bytes: &[u8], text: &str) -> Result<(), Text> {
    if bytes.len() > SizeLimit::Scenario.bytes_max() {
        return Err(SizeLimit::Scenario.text());
    }
    if let Some(format) = other_format(bytes) {
        return Err(mistakes::in_line(1, mistakes::with_hint(format, hints::save_as_text())));
    }
    if text.trim_ascii().is_empty() {
        let hint = hints::add_title();
        return Err(mistakes::in_line(1, mistakes::with_hint(mistakes::empty_file(), hint)));
    }

    let first_line_with = |character: char| (1..).zip(text.lines()).find(|(_, line)| line.contains(character));
    if let Some((number, _)) = first_line_with('\0') {
        return Err(mistakes::in_line(number, mistakes::null_byte()));
    }
    // In valid UTF-8, the character is the author's own.
    if str::from_utf8(bytes).is_err()
        && let Some((number, line)) = first_line_with(char::REPLACEMENT_CHARACTER)
    {
        return Err(mistakes::in_line(number, mistakes::unreadable(line).shortened()));
    }
    Ok(())
}

/// Recognizes other file formats by their first bytes.
fn other_format(bytes: &[u8]) -> Option<Text> {
    Some(match bytes {
        [b'P', b'K', 3, 4, ..] => mistakes::archive(),
        [b'{', b'\\', b'r', b't', b'f', ..] => mistakes::rich_text(),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => mistakes::document(),
        [b'%', b'P', b'D', b'F', ..] => mistakes::pdf(),
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => mistakes::utf_32(),
        _ => return None,
    })
}
