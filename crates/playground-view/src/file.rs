//! Detects the type of an opened file. The scenario parser goes first, because a scenario can quote JSON and links.

use playground_text::{Text, problems};
use raft_scenario::{Decoder, Scenario, decode};

/// The JSON fields that name the server in a trace's events.
const TRACE_FIELDS: [&str; 2] = ["\"server\"", "\"nid\""];
const LINK_MARKS: [&str; 3] = ["#puzzle=", "#example=", "#v1."];
/// What gives away an RTF, PDF or Word file.
const DOCUMENT_MARKS: [&str; 3] = ["{\\rtf", "%PDF-", "word/document"];
/// Control characters from the signatures of ZIP and gzip files.
const ARCHIVE_MARKS: [char; 2] = ['\x03', '\x1f'];

#[derive(Debug, PartialEq, Eq)]
pub enum OpenedFile {
    /// A scenario, possibly with errors.
    Scenario(String),
    /// A trace, or another format that the trace reader can diagnose.
    Trace,
    /// Any other text, which may contain a link.
    Other(String),
}

impl OpenedFile {
    /// Like [`OpenedFile::identify`], for a file that was dropped on the class list. Any text is `Other`, and so is
    /// anything else, but without a text.
    pub fn as_text(bytes: &[u8], decoder: Decoder<'_>, guess: &str) -> (OpenedFile, Option<String>) {
        let (text, guessed_encoding) = match decode(bytes, decoder, guess) {
            Ok(decoded) => (decoded.text, decoded.is_guess.then_some(decoded.encoding)),
            // The links are ASCII, and a damaged name matches nothing.
            Err(_) => (String::from_utf8_lossy(bytes).into_owned(), None),
        };
        let is_document = DOCUMENT_MARKS.iter().any(|mark| text.contains(mark));
        if is_document || text.contains(ARCHIVE_MARKS) || text.contains('\0') {
            return (OpenedFile::Other(String::new()), None);
        }
        (OpenedFile::Other(text), guessed_encoding)
    }

    /// Identifies a file, and also returns its encoding if that had to be guessed. Fails if a scenario or a document
    /// cannot be decoded. `guess` is the encoding to try if the bytes do not reveal theirs.
    pub fn identify(bytes: &[u8], decoder: Decoder<'_>, guess: &str) -> Result<(OpenedFile, Option<String>), Text> {
        let decoded = decode(bytes, decoder, guess);
        let guessed_encoding = match &decoded {
            Ok(decoded) if decoded.is_guess => Some(decoded.encoding.clone()),
            _ => None,
        };
        let text = match &decoded {
            Ok(decoded) => decoded.text.clone(),
            // The ASCII in an undecodable file is still enough to tell its type.
            Err(_) => String::from_utf8_lossy(bytes).replace('\0', ""),
        };

        let has_trace_events = TRACE_FIELDS.iter().any(|field| text.contains(field));
        // A survey tool's export can have JSON in its header.
        let has_links = LINK_MARKS.iter().any(|mark| text.contains(mark));
        let is_document = DOCUMENT_MARKS.iter().any(|mark| text.contains(mark));

        // The strongest evidence comes first.
        let file = match decoded {
            Ok(_) if Scenario::parse(&text).is_ok() => OpenedFile::Scenario(text),
            _ if has_trace_events => OpenedFile::Trace,
            // The text looks like a scenario but has mistakes, which are reported when it is opened.
            Ok(_) if Scenario::is_meant(&text) => OpenedFile::Scenario(text),
            // Probably a scenario that was saved in the wrong format or encoding. `why` tells its author so.
            Err(why) if is_document || Scenario::is_meant(&text) => return Err(problems::bad_file(why)),
            // The file is JSON or binary, so let the trace reader diagnose it.
            _ if text.contains(ARCHIVE_MARKS) || (text.contains("{\"") && !has_links) => OpenedFile::Trace,
            _ => OpenedFile::Other(text),
        };
        Ok((file, guessed_encoding))
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    fn identify(bytes: &[u8]) -> Result<OpenedFile, String> {
        let decoder = |label: &str, bytes: &[u8]| match label {
            "UTF-8" => String::from_utf8(bytes.to_vec()).ok(),
            _ => None,
        };
        let file = OpenedFile::identify(bytes, &decoder, "");
        file.map(|(file, _)| file).map_err(|why| why.text(Lang::Zh))
    }

    #[test]
    fn a_scenario_is_recognised_even_if_it_quotes_other_formats() {
        for text in [
            "TITLE: t\nAt 5 ms: Crash S2",
            "标题：甲\nat 5 ms：crash S2",
            "title: Like #example=tour in v2.something\nthen\n  say: It writes {\"server\":1}.",
            "title: Like #example=tour\nat 5 ms: explode",
            "No title\nat 5 ms: crash S2",
        ] {
            assert_eq!(identify(text.as_bytes()), Ok(OpenedFile::Scenario(text.into())));
        }
    }

    #[test]
    fn events_and_archives_go_to_the_trace_reader() {
        let latin_1_event = b"title: v2.something\n{\"t\":1,\"server\":\"\xe9\"}";
        let gzip = b"\x1f\x8b\x08\0";
        let zip = b"PK\x03\x04";
        for bytes in [&latin_1_event[..], gzip, zip] {
            assert_eq!(identify(bytes), Ok(OpenedFile::Trace));
        }
    }

    #[test]
    fn other_text_is_passed_on() {
        assert_eq!(
            identify(b"See #example=tour"),
            Ok(OpenedFile::Other("See #example=tour".into()))
        );
    }

    /// The Chinese errors say "save as UTF-8" and "rich text".
    #[test]
    fn a_scenario_in_latin_1_or_rtf_is_rejected() {
        assert!(identify(b"title: D\xe9j\xe0").unwrap_err().contains("请另存为 UTF-8"));
        assert!(identify(b"{\\rtf1 title: t}").unwrap_err().contains("富文本"));
    }
}
