//! Detects the type of an opened file. The scenario parser goes first, because a scenario can quote JSON and links.

use playground_text::{Text, problems};
use raft_scenario::{Scenario, check_file};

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
    pub fn as_text(text: String) -> OpenedFile {
        let is_document = DOCUMENT_MARKS.iter().any(|mark| text.contains(mark));
        if is_document || text.contains(ARCHIVE_MARKS) || text.contains('\0') {
            return OpenedFile::Other(String::new());
        }
        OpenedFile::Other(text)
    }

    /// Identifies a file from its bytes and their decoded text. Fails for a document, and for a scenario or a list of
    /// links that is not intact text.
    pub fn identify(bytes: &[u8], text: &str) -> Result<OpenedFile, Text> {
        let checked = check_file(bytes, text);
        let has_null_bytes = text.contains('\0');
        // The ASCII between the null bytes is still enough to tell the file's type.
        let text = text.replace('\0', "");

        let has_trace_events = TRACE_FIELDS.iter().any(|field| text.contains(field));
        // A survey tool's export can have JSON in its header.
        let has_links = LINK_MARKS.iter().any(|mark| text.contains(mark));
        let is_document = DOCUMENT_MARKS.iter().any(|mark| text.contains(mark));

        // The strongest evidence comes first.
        Ok(match checked {
            Ok(()) if Scenario::parse(&text).is_ok() => OpenedFile::Scenario(text),
            _ if has_trace_events => OpenedFile::Trace,
            // The text looks like a scenario but has mistakes, which are reported when it is opened.
            Ok(()) if Scenario::is_meant(&text) => OpenedFile::Scenario(text),
            // Probably a scenario that was saved in the wrong format or encoding. `why` tells its author so.
            Err(why) if is_document || Scenario::is_meant(&text) => return Err(problems::bad_file(why)),
            _ if has_null_bytes && has_links => return Err(problems::null_bytes()),
            // The file is JSON or binary, so let the trace reader diagnose it.
            _ if text.contains(ARCHIVE_MARKS) || (text.contains("{\"") && !has_links) => OpenedFile::Trace,
            _ => OpenedFile::Other(text),
        })
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    fn identify(bytes: &[u8]) -> Result<OpenedFile, String> {
        OpenedFile::identify(bytes, &String::from_utf8_lossy(bytes)).map_err(|why| why.text(Lang::Zh))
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
    fn a_damaged_or_rtf_scenario_is_rejected() {
        assert!(identify(b"title: D\xe9j\xe0").unwrap_err().contains("请另存为 UTF-8"));
        assert!(identify(b"{\\rtf1 title: t}").unwrap_err().contains("富文本"));
    }

    #[test]
    fn utf_16_without_a_byte_order_mark_is_named() {
        for text in ["title: t\nat 5 ms: crash S2", "王伟,#puzzle=a-tie"] {
            let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            assert!(identify(&bytes).unwrap_err().contains("不带 BOM 的 UTF-16"), "{text}");
        }
    }
}
