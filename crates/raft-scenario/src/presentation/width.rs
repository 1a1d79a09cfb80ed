//! Measures names and notes in columns, because the picture has limited room for them.

use playground_text::{Text, mistakes};

use crate::spelling::is_cjk;

/// How much of an overlong text its error quotes.
const QUOTED_BYTES_MAX: usize = 120;

/// Checks that a text fits into the picture.
pub(crate) fn check_width(text: &str, columns_max: u64) -> Result<(), Text> {
    let columns: u64 = text.chars().map(columns_of).sum();
    if columns > columns_max {
        Err(mistakes::too_wide(
            &text[..text.floor_char_boundary(QUOTED_BYTES_MAX)],
            columns_max,
        ))
    } else {
        Ok(())
    }
}

/// A Chinese character is as wide as two letters.
fn columns_of(letter: char) -> u64 {
    if is_cjk(letter) { 2 } else { 1 }
}
