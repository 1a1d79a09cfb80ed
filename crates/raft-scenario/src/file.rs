//! Decodes a scenario file in any common encoding, for the command line and the page. The caller supplies the decoder
//! and the guess, so that the page needs no encoding tables until a file does.

const UTF_8: &str = "UTF-8";
const UTF_16LE: &str = "UTF-16LE";
const UTF_16BE: &str = "UTF-16BE";

/// Decodes bytes in the encoding with this label of the Encoding Standard, without a byte order mark. `None` if they
/// are not valid there.
pub type Decoder<'a> = &'a dyn Fn(&str, &[u8]) -> Option<String>;

/// A decoded file.
#[derive(Debug, PartialEq)]
pub struct DecodedFile {
    /// Its text.
    pub text: String,
    /// The label of its encoding.
    pub encoding: String,
    /// Whether the encoding was guessed from the content.
    pub is_guess: bool,
}

const BYTE_ORDER_MARKS: [(&[u8], &str); 3] = [
    (b"\xef\xbb\xbf", UTF_8),
    (b"\xff\xfe", UTF_16LE),
    (b"\xfe\xff", UTF_16BE),
];

/// The first bytes of other file formats, with a description.
const NO_TEXTS: &[(&[u8], &str)] = &[
    (b"PK\x03\x04", "a word processor document or an archive"),
    (b"{\\rtf", "a rich text (RTF) document"),
    (b"\xd0\xcf\x11\xe0", "a word processor document"),
    (b"%PDF", "a PDF"),
    (b"\xff\xfe\0\0", "saved as UTF-32"),
    (b"\0\0\xfe\xff", "saved as UTF-32"),
];

/// Old Chinese encodings, each with the headings of a scenario. These are better evidence than a guess.
const CHINESE: &[(&str, [&str; 2])] = &[("GBK", ["标题", "说明"]), ("Big5", ["標題", "說明"])];

/// Decodes a file. `guess` is the label of its likeliest encoding, in case it is not Unicode.
///
/// # Errors
///
/// A message for the person who saved the file.
pub fn decode(bytes: &[u8], decoder: Decoder<'_>, guess: &str) -> Result<DecodedFile, String> {
    let decode = |encoding: &str, is_guess| {
        decoder(encoding, bytes).map(|text| DecodedFile {
            text,
            encoding: encoding.to_owned(),
            is_guess,
        })
    };
    if let Some((_, what)) = NO_TEXTS.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err(format!("line 1: the file is {what}; save it as UTF-8 plain text"));
    }
    if bytes.iter().all(u8::is_ascii_whitespace) {
        return Err("line 1: the file is empty; begin with a line like \"title: My first scenario\"".to_string());
    }
    if let Some(&(_, encoding)) = BYTE_ORDER_MARKS.iter().find(|(mark, _)| bytes.starts_with(mark)) {
        return decode(encoding, false).ok_or_else(|| broken(bytes, encoding));
    }
    if let Some(encoding) = utf_16_without_mark(bytes) {
        return decode(encoding, true).ok_or_else(|| broken(bytes, encoding));
    }
    if let Some(zero) = bytes.iter().position(|byte| *byte == 0) {
        let line = bytes[..zero].iter().filter(|byte| **byte == b'\n').count() + 1;
        return Err(format!(
            "line {line}: the file is damaged: it contains a null byte; retype the line"
        ));
    }
    if let Some(saved) = decode(UTF_8, false) {
        return Ok(saved);
    }
    let has_headings =
        |saved: &DecodedFile, headings: &[&str]| headings.iter().any(|heading| saved.text.contains(heading));
    let known = CHINESE
        .iter()
        .find_map(|(encoding, headings)| decode(encoding, true).filter(|saved| has_headings(saved, headings)));
    let likely = || decode(guess, true).filter(|_| !is_damaged_utf_8(bytes));
    known.or_else(likely).ok_or_else(|| broken(bytes, UTF_8))
}

/// A script is mostly ASCII, so in UTF-16 every other byte is zero.
fn utf_16_without_mark(bytes: &[u8]) -> Option<&'static str> {
    let zeros = |first: usize| bytes.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let (high, low) = (zeros(0), zeros(1));
    // A few zeros indicate damage, not UTF-16.
    if high.max(low) < bytes.len() / 8 || high.max(low) < 4 * high.min(low) || high == low {
        None
    } else if high > low {
        Some(UTF_16BE)
    } else {
        Some(UTF_16LE)
    }
}

/// Whether most non-ASCII bytes are valid UTF-8, which rarely happens by chance. Another encoding would garble them all.
fn is_damaged_utf_8(bytes: &[u8]) -> bool {
    let invalid: usize = bytes.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    4 * invalid < bytes.iter().filter(|byte| !byte.is_ascii()).count()
}

/// The position of the first invalid byte, and how to fix it.
fn broken(bytes: &[u8], encoding: &'static str) -> String {
    let first = match std::str::from_utf8(bytes) {
        Err(error) if encoding == UTF_8 => error.valid_up_to(),
        _ => {
            return format!("the file is damaged: part of it is not valid {encoding}; save it as UTF-8");
        }
    };
    let before = String::from_utf8_lossy(&bytes[..first]);
    let line = before.matches('\n').count() + 1;
    let end = bytes[first..].iter().position(|byte| matches!(byte, b'\n' | b'\r'));
    let start = before.rfind('\n').map_or(0, |start| start + 1);
    let text = String::from_utf8_lossy(&bytes[start..end.map_or(bytes.len(), |end| first + end)]).into_owned();
    format!("line {line}: \"{text}\" has characters that cannot be read; save the file as UTF-8")
}
