//! A scenario file is decoded from any common encoding, and other file formats get a hint.

use encoding_rs::{BIG5, Encoding, GBK, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use playground_text::{Lang, Text};
use raft_scenario::DecodedFile;

fn decode(bytes: &[u8]) -> Result<DecodedFile, Text> {
    let decoder = |label: &str, bytes: &[u8]| {
        let (text, had_errors) = Encoding::for_label(label.as_bytes())?.decode_with_bom_removal(bytes);
        (!had_errors).then(|| text.into_owned())
    };
    raft_scenario::decode(bytes, &decoder, playground_encoding::guess(bytes))
}

const CHINESE: &str = "标题: 选举\n说明: 你好。\nat 0 ms: crash S1\n";

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

/// Checks the decoded text and the detected encoding, and returns the file.
#[track_caller]
fn assert_decodes(bytes: &[u8], text: &str, encoding: &'static Encoding) -> DecodedFile {
    let file = decode(bytes).unwrap();
    assert_eq!(file.text, text);
    assert_eq!(file.encoding, encoding.name());
    file
}

#[test]
fn utf_8_and_byte_order_marks_need_no_guess() {
    let with_mark = format!("\u{feff}{CHINESE}");
    for (bytes, encoding) in [
        (CHINESE.as_bytes().to_vec(), UTF_8),
        (with_mark.as_bytes().to_vec(), UTF_8),
        (utf_16(&with_mark, u16::to_le_bytes), UTF_16LE),
        (utf_16(&with_mark, u16::to_be_bytes), UTF_16BE),
    ] {
        let file = assert_decodes(&bytes, CHINESE, encoding);
        assert!(!file.is_guess, "{file:?}");
    }
}

#[test]
fn other_encodings_are_guessed() {
    let traditional = "標題: 選舉\nat 0 ms: crash S1\n";
    for (bytes, text, encoding) in [
        // Recognized by their zero bytes.
        (utf_16(CHINESE, u16::to_le_bytes), CHINESE, UTF_16LE),
        (utf_16(CHINESE, u16::to_be_bytes), CHINESE, UTF_16BE),
        // Recognized by their Chinese headings.
        (GBK.encode(CHINESE).0.into_owned(), CHINESE, GBK),
        (BIG5.encode(traditional).0.into_owned(), traditional, BIG5),
        // Left to `playground_encoding`.
        (GBK.encode("title: 选举").0.into_owned(), "title: 选举", GBK),
        (GBK.encode("title: 李玥").0.into_owned(), "title: 李玥", GBK),
        (b"title: D\xe9j\xe0 vu".into(), "title: Déjà vu", WINDOWS_1252),
    ] {
        let file = assert_decodes(&bytes, text, encoding);
        assert!(file.is_guess, "{file:?}");
    }
}

#[test]
fn other_file_formats_get_a_hint() {
    for (bytes, message) in [
        (
            // UTF-8, except for one Windows-1252 letter.
            &b"title: \xe9\x80\x89\xe4\xb8\xbe\ntext: Zo\xeb\nat 0 ms: crash S1"[..],
            "line 2: \"text: Zo\u{fffd}\" has characters that cannot be read; save the file as UTF-8",
        ),
        (
            b"title: t\nat 0 \0ms: crash S1",
            "line 2: the file is damaged: it contains a null byte; retype the line",
        ),
        (
            b" \r\n",
            "line 1: the file is empty; begin with a line like \"title: My first scenario\"",
        ),
        (
            b"PK\x03\x04\x14\0",
            "line 1: the file is a word processor document or an archive; save it as UTF-8 plain text",
        ),
        (
            b"{\\rtf1\\ansi title: t}",
            "line 1: the file is a rich text (RTF) document; save it as UTF-8 plain text",
        ),
        (
            // UTF-16 that ends in the middle of a character.
            b"\xff\xfet\0i\0t",
            "the file is damaged: part of it is not valid UTF-16LE; save it as UTF-8",
        ),
    ] {
        assert_eq!(decode(bytes).unwrap_err().text(Lang::En), message);
    }
}
