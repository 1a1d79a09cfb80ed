//! Decodes a scenario file in any common encoding, for the command line and the page. The caller supplies the decoder
//! and the guess, so that the page needs no encoding tables until a file does.
//!
//! The evidence is tried from strongest to weakest: a byte order mark, the zero bytes of UTF-16, valid UTF-8, Chinese
//! headings in a legacy encoding, and finally the caller's guess.

use playground_text::{Text, hints, mistakes};

use crate::size::SizeLimit;

const UTF_8: &str = "UTF-8";
const UTF_16LE: &str = "UTF-16LE";
const UTF_16BE: &str = "UTF-16BE";

/// Decodes bytes and removes any byte order mark. The encoding is given by its label in the Encoding Standard. Returns
/// `None` if the bytes are invalid in that encoding.
pub type Decoder<'a> = &'a dyn Fn(&str, &[u8]) -> Option<String>;

#[derive(Debug, PartialEq)]
pub struct DecodedFile {
    pub text: String,
    /// A label from the Encoding Standard, such as `GBK`.
    pub encoding: String,
    /// Whether the encoding was guessed from the content.
    pub is_guess: bool,
}

const BYTE_ORDER_MARKS: [(&[u8], &str); 3] = [
    (b"\xef\xbb\xbf", UTF_8),
    (b"\xff\xfe", UTF_16LE),
    (b"\xfe\xff", UTF_16BE),
];

/// Legacy Chinese encodings, each with the headings "title" and "description" in simplified or traditional characters.
/// Finding such a heading in the decoded text is better evidence than the caller's guess.
const CHINESE: &[(&str, [&str; 2])] = &[("GBK", ["标题", "说明"]), ("Big5", ["標題", "說明"])];

/// Decodes a file. `guess` is the label of its likeliest encoding, in case it is not Unicode.
///
/// # Errors
///
/// A message for the person who saved the file.
pub fn decode(bytes: &[u8], decoder: Decoder<'_>, guess: &str) -> Result<DecodedFile, Text> {
    let decode_as = |encoding: &str, is_guess| {
        decoder(encoding, bytes).map(|text| DecodedFile {
            text,
            encoding: encoding.to_owned(),
            is_guess,
        })
    };

    if bytes.len() > SizeLimit::Scenario.bytes_max() {
        return Err(SizeLimit::Scenario.text());
    }
    if let Some(format) = other_format(bytes) {
        return Err(mistakes::in_line(1, mistakes::with_hint(format, hints::save_as_text())));
    }
    if bytes.iter().all(u8::is_ascii_whitespace) {
        let hint = hints::add_title();
        return Err(mistakes::in_line(1, mistakes::with_hint(mistakes::empty_file(), hint)));
    }

    if let Some(&(_, encoding)) = BYTE_ORDER_MARKS.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return decode_as(encoding, false).ok_or_else(|| encoding_error(bytes, encoding));
    }
    if let Some(encoding) = utf_16_without_mark(bytes) {
        return decode_as(encoding, true).ok_or_else(|| encoding_error(bytes, encoding));
    }
    if let Some(zero) = bytes.iter().position(|byte| *byte == 0) {
        let line = bytes[..zero].iter().filter(|byte| **byte == b'\n').count() + 1;
        return Err(mistakes::in_line(line as u64, mistakes::null_byte()));
    }
    if let Some(file) = decode_as(UTF_8, false) {
        return Ok(file);
    }

    // The file is not valid Unicode, so try the legacy encodings.
    for (encoding, headings) in CHINESE {
        if let Some(file) = decode_as(encoding, true)
            && headings.iter().any(|heading| file.text.contains(heading))
        {
            return Ok(file);
        }
    }
    if is_damaged_utf_8(bytes) {
        return Err(encoding_error(bytes, UTF_8));
    }
    decode_as(guess, true).ok_or_else(|| encoding_error(bytes, UTF_8))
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

/// Detects UTF-16 without a byte order mark. A scenario is mostly ASCII, so every other byte is zero: "a" is `00 61` in
/// big-endian order and `61 00` in little-endian order.
fn utf_16_without_mark(bytes: &[u8]) -> Option<&'static str> {
    let zeros = |first: usize| bytes.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let even_zeros = zeros(0);
    let odd_zeros = zeros(1);
    // A few zeros indicate damage, not UTF-16. The zeros on one side (even or odd offsets) must make up an eighth of
    // the file, and outnumber the other side's four to one.
    let are_frequent = even_zeros.max(odd_zeros) >= bytes.len() / 8;
    let are_on_one_side = even_zeros != odd_zeros && even_zeros.max(odd_zeros) >= 4 * even_zeros.min(odd_zeros);
    if !are_frequent || !are_on_one_side {
        None
    } else if even_zeros > odd_zeros {
        Some(UTF_16BE)
    } else {
        Some(UTF_16LE)
    }
}

/// Whether over three quarters of the non-ASCII bytes are valid UTF-8, which rarely happens by chance. Another encoding
/// would garble them all.
fn is_damaged_utf_8(bytes: &[u8]) -> bool {
    let invalid: usize = bytes.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    4 * invalid < bytes.iter().filter(|byte| !byte.is_ascii()).count()
}

/// The error for an invalid file. For UTF-8, it quotes the line with the first invalid byte.
fn encoding_error(bytes: &[u8], encoding: &'static str) -> Text {
    let invalid_at = match std::str::from_utf8(bytes) {
        Err(error) if encoding == UTF_8 => error.valid_up_to(),
        _ => return mistakes::invalid_encoding(encoding),
    };
    let before = String::from_utf8_lossy(&bytes[..invalid_at]);
    let line = before.matches('\n').count() + 1;
    let rest_length = bytes[invalid_at..]
        .iter()
        .position(|byte| matches!(byte, b'\n' | b'\r'));
    let line_end = rest_length.map_or(bytes.len(), |length| invalid_at + length);
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let text = String::from_utf8_lossy(&bytes[line_start..line_end]).into_owned();
    mistakes::in_line(line as u64, mistakes::unreadable(&text).shortened())
}
