//! Tolerates spelling: typographic variants of ASCII characters, plurals, synonyms and typing errors.
//!
//! There are two levels. The parser accepts what [`is_keyword`] matches, and for some verbs also [`is_tense_of`]. The
//! looser [`nearest`] only finds a suggestion for a line that has been rejected.

mod similar;

use unicode_normalization::char::decompose_canonical;

pub(crate) use similar::nearest;

/// The distance from an ASCII character to its full-width form.
const FULL_WIDTH_OFFSET: u32 = '！' as u32 - '!' as u32;

/// Replaces typographic variants by ASCII characters, one for one, so that columns stay the same.
pub(crate) fn in_ascii(text: &str) -> String {
    text.chars().map(char_in_ascii).collect()
}

pub(crate) fn char_in_ascii(char: char) -> char {
    match char {
        // The full-width forms are in ASCII order.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(char as u32 - FULL_WIDTH_OFFSET).unwrap_or(char),
        '。' => '.',
        '、' => ',',
        '“' | '”' | '„' | '「' | '」' => '"',
        '∶' | '︰' | '﹕' => ':',
        '‐' | '‑' | '‒' | '–' | '—' | '―' | '−' => '-',
        '丨' | '│' | '∣' => '|',
        // The Greek letter mu becomes the micro sign, which looks the same. Only this replacement is not ASCII.
        'μ' => 'µ',
        // Invisible characters.
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => ' ',
        _ if char.is_whitespace() => ' ',
        _ => char,
    }
}

/// Whether a character is in or after the first Unicode block for Chinese, Japanese and Korean.
pub(crate) fn is_cjk(char: char) -> bool {
    char >= '\u{2e80}'
}

/// Whether a word is this keyword. Case is ignored, and so is the difference between singular and plural.
pub(crate) fn is_keyword(token: &str, keyword: &str) -> bool {
    const IRREGULAR: &[[&str; 2]] = &[
        ["is", "are"],
        ["has", "have"],
        ["was", "were"],
        ["does", "do"],
        ["entry", "entries"],
    ];
    let same = |one: &str, other: &str| one.eq_ignore_ascii_case(other);
    // Short words are excluded because of units: "ms" is not the plural of "m".
    let is_plural_of =
        |many: &str, one: &str| one.len() > 2 && many.strip_suffix(['s', 'S']).is_some_and(|s| same(s, one));
    same(token, keyword)
        || is_plural_of(token, keyword)
        || is_plural_of(keyword, token)
        || IRREGULAR
            .iter()
            .any(|[one, many]| same(token, one) && same(keyword, many) || same(token, many) && same(keyword, one))
}

/// Whether a word is another tense of a keyword, as "crash" is of "crashed" and "taken" of "took".
pub(crate) fn is_tense_of(token: &str, keyword: &str) -> bool {
    /// Each row begins with the past tense, which is the form that the keyword must have.
    const IRREGULAR: &[&[&str]] = &[
        &["was", "is", "been"],
        &["became", "become"],
        &["began", "begin", "begun"],
        &["denied", "deny", "denies"],
        &["applied", "apply", "applies"],
        &["gave", "give", "given"],
        &["got", "get", "gotten"],
        &["held", "hold"],
        &["lost", "lose"],
        &["met", "meet"],
        &["sent", "send"],
        &["took", "take", "taken"],
        &["caught", "catch"],
    ];
    is_present_of_regular_verb(token, keyword)
        || IRREGULAR
            .iter()
            .any(|forms| forms[0] == keyword && forms.iter().any(|form| is_keyword(token, form)))
}

/// Whether `past` ends in "ed" and `token` is its present tense. That is the stem ("crashed"), the stem without its
/// doubled consonant ("logged"), or the stem plus "e" ("voted").
fn is_present_of_regular_verb(token: &str, past: &str) -> bool {
    let Some(stem) = past.strip_suffix("ed") else {
        return false;
    };
    if is_keyword(token, stem) {
        return true;
    }
    // A double "s" belongs to the verb itself, as in "missed".
    let is_doubled = matches!(stem.as_bytes(), [.., one, other] if one == other && *one != b's');
    if is_doubled {
        is_keyword(token, &stem[..stem.len() - 1])
    } else {
        let stem_with_e = &past[..=stem.len()];
        is_keyword(token, stem_with_e)
    }
}

/// If the text begins with this name, returns the length of the match in bytes. ASCII case is ignored, and "é" matches
/// whether it is one character or an "e" with a combining accent.
pub(crate) fn len_of_name(text: &str, name: &str) -> Option<usize> {
    let mut letters = Vec::new();
    for letter in name.chars().map(char_in_ascii) {
        decompose_canonical(letter, |part| letters.push(part.to_ascii_lowercase()));
    }
    let mut found = Vec::new();
    for (offset, letter) in text.char_indices() {
        decompose_canonical(char_in_ascii(letter), |part| found.push(part.to_ascii_lowercase()));
        if found.len() >= letters.len() {
            return (found == letters).then_some(offset + letter.len_utf8());
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_width_characters_are_read_as_ascii() {
        for (written, ascii) in [
            ("Ｓ１，Ｓ２：", "S1,S2:"),
            ("（x＝1）；　＃", "(x=1); #"),
            ("S1 –＞ S2 ｜ S3。", "S1 -> S2 | S3."),
            ("5％、10\u{a0}ms", "5%,10 ms"),
            ("票", "票"),
        ] {
            assert_eq!(in_ascii(written), ascii);
            assert_eq!(written.chars().count(), ascii.chars().count(), "{written}");
        }
    }

    #[test]
    fn keywords_match_in_singular_and_plural() {
        for (token, keyword) in [
            ("Server", "servers"),
            ("lead", "leads"),
            ("have", "has"),
            ("ENTRIES", "entry"),
        ] {
            assert!(is_keyword(token, keyword), "{token} is {keyword}");
        }
        for (token, keyword) in [("m", "ms"), ("u", "us"), ("los", "lost"), ("as", "a")] {
            assert!(!is_keyword(token, keyword), "{token} is not {keyword}");
        }
    }
}
