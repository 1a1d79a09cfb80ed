//! Estimates the width of a text in the system's font, which the page uses outside the ring. The ring's font has known
//! widths; see `font.rs`.

use std::borrow::Cow;

use unicode_segmentation::UnicodeSegmentation;

/// An upper bound for the width of a text in em, in bold type of a common sans-serif font.
pub fn ems(text: &str) -> f64 {
    text.chars().map(letter_ems).sum()
}

/// Truncates a text to a width in em, with an ellipsis.
pub fn shortened(text: &str, ems_max: f64) -> Cow<'_, str> {
    if ems(text) <= ems_max {
        return text.into();
    }
    let mut width = letter_ems('…');
    let fits = |letter: &&str| {
        width += ems(letter);
        width <= ems_max
    };
    let mut short: String = text.graphemes(true).take_while(fits).collect();
    short.push('…');
    short.into()
}

fn letter_ems(letter: char) -> f64 {
    match letter {
        '0'..='9' => 0.65,
        ' ' | '.' | ',' | ':' | ';' | 'i' | 'j' | 'l' => 0.4,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 1.12,
        'a'..='z' => 0.72,
        '!'..='~' => 0.86,
        // This is enough for the widest letters of other scripts.
        _ => 1.12,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::tenths;

    #[test]
    fn a_text_is_as_wide_as_its_letters() {
        assert_eq!(tenths(ems("")), tenths(0.0));
        assert_eq!(tenths(ems("x=12")), tenths(0.72 + 0.86 + 1.3));
        assert_eq!(tenths(ems("日志")), tenths(2.24));
        assert_eq!(shortened("x=12", 3.0), "x=12");
        assert_eq!(shortened("x=123456", 4.0), "x=12…");
        assert_eq!(shortened("日志", 1.2), "…");
    }
}
