//! How long words take to read.

/// The time needed to read a text: a moment to find it, then about 220 English words or 350 Chinese characters a
/// minute.
pub fn reading_us(text: &str) -> u64 {
    const FINDING_US: u64 = 700_000;
    const LETTER_US: u64 = 50_000;
    /// A line of names and numbers has few letters for its words.
    const WORD_US_MIN: u64 = 250_000;
    const CJK_CHARACTER_US: u64 = 170_000;
    const FIRST_CJK: char = '\u{2e80}';
    let letter_us = |letter: char| {
        if letter >= FIRST_CJK {
            CJK_CHARACTER_US
        } else {
            LETTER_US
        }
    };
    let letters_us = FINDING_US + text.chars().map(letter_us).sum::<u64>();
    letters_us.max(WORD_US_MIN * text.split(' ').count() as u64)
}
