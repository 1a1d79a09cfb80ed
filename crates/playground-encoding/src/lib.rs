//! Turns a file's bytes into text. Unicode is decoded as the Encoding Standard says, and any other encoding is guessed
//! by Firefox's detector.
//!
//! The page does the same in `web/element/opening/encoding.js`, with the browser's decoder. The detector's tables are
//! large, so the page loads this crate as a separate WebAssembly file, and only when it needs a guess.

#[cfg(target_family = "wasm")]
mod exports;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};

#[derive(Debug, PartialEq)]
pub struct DecodedFile {
    /// Has U+FFFD in place of invalid bytes.
    pub text: String,
    /// The encoding's name, if the file is not Unicode. The user should be told.
    pub guessed_encoding: Option<&'static str>,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, or else the likeliest other encoding.
pub fn decode(bytes: &[u8]) -> DecodedFile {
    let is_unicode = Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok();
    let guessed = (!is_unicode).then(|| guess(bytes, false));
    // A byte order mark overrides the encoding.
    let (text, ..) = guessed.unwrap_or(UTF_8).decode(bytes);
    DecodedFile {
        text: text.into_owned(),
        guessed_encoding: guessed.map(Encoding::name),
    }
}

/// The detector takes its hint as a top-level domain. With `expects_chinese`, it recognizes GBK from a single name, but
/// also mistakes most other encodings for GBK.
fn guess(bytes: &[u8], expects_chinese: bool) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(expects_chinese.then_some(b"cn"), Utf8Detection::Deny)
}

#[cfg(test)]
mod tests {
    use encoding_rs::{BIG5, EUC_KR, GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};

    use super::*;

    fn class_list(students: &str) -> String {
        let row = |student| format!("{student},https://example.org/#puzzle=a-tie\r\n");
        students.split(' ').map(row).collect()
    }

    #[test]
    fn unicode_needs_no_guess() {
        let text = "标题: 选举\n";
        let marked = format!("\u{feff}{text}");
        for bytes in [
            text.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        ] {
            let file = decode(&bytes);
            assert_eq!((&*file.text, file.guessed_encoding), (text, None));
        }
    }

    #[test]
    fn a_damaged_file_keeps_the_encoding_of_its_byte_order_mark() {
        for bytes in [&b"\xef\xbb\xbfZo\xeb"[..], b"\xff\xfeZ\0o\0\xeb"] {
            let file = decode(bytes);
            assert_eq!((&*file.text, file.guessed_encoding), ("Zo\u{fffd}", None));
        }
    }

    #[test]
    fn other_encodings_are_guessed() {
        for (encoding, text) in [
            (GBK, "title: 选举".to_owned()),
            (GBK, "标题: 选举\n说明: 你好。\nat 0 ms: crash S1\n".to_owned()),
            (BIG5, "標題: 選舉\nat 0 ms: crash S1\n".to_owned()),
            (WINDOWS_1252, "title: Déjà vu".to_owned()),
            (WINDOWS_1252, "title: S1’s log".to_owned()),
            (GBK, class_list("张堃 李玥 刘喆 陈旻 黄燚 赵磊 孙悦")),
            (BIG5, class_list("陳志明 林雅婷 黃淑芬 張家豪 王怡君")),
            (SHIFT_JIS, class_list("山田太郎 佐藤花子 鈴木一郎 高橋健 田中美咲")),
            (EUC_KR, class_list("김민준 이서연 박지훈 최수아")),
            (WINDOWS_1252, class_list("Jörg José Zoë")),
            (WINDOWS_1250, class_list("Dvořák Tomáš Černý Kateřina")),
            (WINDOWS_1251, class_list("Петров Смирнова Кузнецов Олег")),
        ] {
            let file = decode(&encoding.encode(&text).0);
            assert_eq!((file.text, file.guessed_encoding), (text, Some(encoding.name())));
        }
    }

    #[test]
    fn the_hint_settles_a_list_of_few_chinese_names() {
        for students in ["李玥", "王伟 李芳", "李玥 王珺"] {
            assert_eq!(guess(&GBK.encode(&class_list(students)).0, true), GBK, "{students}");
        }
    }
}
