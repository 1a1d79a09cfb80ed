//! The base64url encoding (RFC 4648, section 5, without padding).
//!
//! Decoding errors name the offending character, and only the canonical encoding is accepted.

use super::CodeError;

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

pub(super) fn encode(bytes: &[u8]) -> String {
    let mut letters = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for chunk in bytes.chunks(3) {
        let mut word = [0; 4];
        word[1..=chunk.len()].copy_from_slice(chunk);
        let word = u32::from_be_bytes(word);
        // Each letter encodes six bits, so three bytes need four letters, two need three and one needs two.
        for letter in 0..=chunk.len() {
            letters.push(char::from(LETTERS[(word >> (18 - 6 * letter) & 63) as usize]));
        }
    }
    letters
}

/// Decodes `letters`. `nth` is the position of the first letter in the whole code, and is used in errors.
pub(super) fn decode(letters: &str, nth: usize) -> Result<Vec<u8>, CodeError> {
    let mut bytes = Vec::with_capacity(letters.len() / 4 * 3 + 2);
    // The bits that have been read but do not fill a byte yet.
    let mut pending = 0u32;
    let mut pending_bits = 0;
    for (position, letter) in letters.chars().enumerate() {
        let not_a_letter = CodeError::NotALetter {
            nth: nth + position,
            found: letter,
        };
        let sextet = LETTERS
            .iter()
            .position(|&known| char::from(known) == letter)
            .ok_or(not_a_letter)?;
        pending = pending << 6 | sextet as u32;
        pending_bits += 6;
        if pending_bits >= 8 {
            pending_bits -= 8;
            bytes.push((pending >> pending_bits) as u8);
            pending &= (1 << pending_bits) - 1;
        }
    }
    // Six pending bits mean that the last letter completed no byte. Fewer are padding and must be zeros, so that no two
    // texts decode to the same bytes.
    if pending_bits == 6 || pending != 0 {
        Err(CodeError::Torn)
    } else {
        Ok(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_examples_of_the_rfc() {
        for (bytes, letters) in [
            ("", ""),
            ("f", "Zg"),
            ("foo", "Zm9v"),
            ("foob", "Zm9vYg"),
            ("fooba", "Zm9vYmE"),
            ("foobar", "Zm9vYmFy"),
        ] {
            assert_eq!(encode(bytes.as_bytes()), letters);
            assert_eq!(decode(letters, 0), Ok(bytes.as_bytes().to_vec()));
        }
        assert_eq!(encode(&[0xfb, 0xff]), "-_8");
    }

    #[test]
    fn invalid_letters_are_named_with_their_position() {
        let not_a_letter = |nth, found| Err(CodeError::NotALetter { nth, found });
        assert_eq!(decode("Zm+v", 4), not_a_letter(6, '+'));
        assert_eq!(decode("Zm9v=", 4), not_a_letter(8, '='));
        assert_eq!(decode("键", 4), not_a_letter(4, '键'));
    }

    #[test]
    fn missing_letters_are_an_error() {
        assert_eq!(decode("Zm9vY", 0), Err(CodeError::Torn));
        assert_eq!(decode("Zh", 0), Err(CodeError::Torn));
    }
}
