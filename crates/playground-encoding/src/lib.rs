//! Guesses the encoding of a text that is not Unicode, with Firefox's detector.
//!
//! The detector's tables are large, so the page loads this crate as a separate WebAssembly file, and only when the user
//! opens such a text.

#[cfg(target_family = "wasm")]
mod exports;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{EUC_JP, ISO_8859_2, WINDOWS_1250, WINDOWS_1252, WINDOWS_1254, WINDOWS_1257};

/// With fewer non-ASCII bytes than this, the detector cannot tell the non-Latin scripts apart.
const EVIDENCE_BYTES_MIN: usize = 20;

/// The name of the likeliest encoding, as in the Encoding Standard.
pub fn guess(bytes: &[u8]) -> &'static str {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let likeliest = detector.guess(None, Utf8Detection::Deny);
    let is_latin = [WINDOWS_1252, WINDOWS_1250, WINDOWS_1254, WINDOWS_1257, ISO_8859_2].contains(&likeliest);
    let has_little_evidence = bytes.iter().filter(|byte| !byte.is_ascii()).count() < EVIDENCE_BYTES_MIN;
    // In doubt, guess again as if the text came from a `.cn` site, because Chinese is the playground's second language.
    // EUC-JP is always doubtful: it resembles GBK, and no spreadsheet saves it.
    let is_doubtful = likeliest == EUC_JP || (has_little_evidence && !is_latin);
    match is_doubtful {
        true => detector.guess(Some(b"cn"), Utf8Detection::Deny).name(),
        false => likeliest.name(),
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::Encoding;

    #[test]
    fn class_lists_are_recognized() {
        for (name, students) in [
            ("GBK", "王伟 李芳"),
            ("GBK", "李玥 王珺"),
            ("GBK", "张堃 李玥 刘喆 陈旻 黄燚 赵磊 孙悦"),
            ("Big5", "陳志明 林雅婷 黃淑芬 張家豪 王怡君"),
            ("Shift_JIS", "山田太郎 佐藤花子 鈴木一郎 高橋健 田中美咲"),
            ("EUC-KR", "김민준 이서연 박지훈 최수아"),
            ("windows-1252", "Jörg José Zoë"),
            ("windows-1250", "Dvořák Tomáš Černý Kateřina"),
            ("windows-1251", "Петров Смирнова Кузнецов Олег"),
        ] {
            let row = |student| format!("{student},https://example.org/#puzzle=a-tie\r\n");
            let list: String = students.split(' ').map(row).collect();
            let (bytes, ..) = Encoding::for_label(name.as_bytes()).unwrap().encode(&list);
            assert_eq!(super::guess(&bytes), name, "{students}");
        }
    }
}
