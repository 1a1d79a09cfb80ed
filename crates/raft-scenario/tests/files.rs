//! A file that is not intact plain text gets a hint.

use playground_text::{Lang, Text};

fn check(bytes: &[u8]) -> Result<(), Text> {
    raft_scenario::check_file(bytes, &playground_encoding::decode(bytes).text)
}

#[test]
fn a_script_may_contain_the_replacement_character() {
    assert_eq!(check("title: Zo\u{fffd}".as_bytes()), Ok(()));
}

#[test]
fn other_file_formats_get_a_hint() {
    for (bytes, message) in [
        (
            // Marked as UTF-8, but with one Windows-1252 letter.
            &b"\xef\xbb\xbftitle: \xe9\x80\x89\xe4\xb8\xbe\ntext: Zo\xeb\nat 0 ms: crash S1"[..],
            "line 2: \"text: Zo\u{fffd}\" has characters that cannot be read; save the file as UTF-8",
        ),
        (
            b"title: t\nat 0 \0ms: crash S1",
            "line 2: the file has a null byte, so it is damaged or is UTF-16 without a byte order mark; \
             retype the line, or save the file as UTF-8",
        ),
        (
            b"t\0i\0t\0l\0e\0:\0t\0",
            "line 1: the file has a null byte, so it is damaged or is UTF-16 without a byte order mark; \
             retype the line, or save the file as UTF-8",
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
            "line 1: \"ti\u{fffd}\" has characters that cannot be read; save the file as UTF-8",
        ),
    ] {
        assert_eq!(check(bytes).unwrap_err().text(Lang::En), message);
    }
}
