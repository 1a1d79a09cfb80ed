//! The base64url encoding (RFC 4648, section 5, without padding). Only the canonical encoding is accepted.

use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use base64::{DecodeError, Engine as _};

use super::CodeError;

pub(super) fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes `letters`. `nth` is the position of the first letter in the whole code, and is used in errors.
pub(super) fn decode(letters: &str, nth: usize) -> Result<Vec<u8>, CodeError> {
    URL_SAFE_NO_PAD.decode(letters).map_err(|error| {
        let offset = match error {
            DecodeError::InvalidByte(offset, _) => letters.floor_char_boundary(offset),
            DecodeError::InvalidPadding => letters.trim_end_matches('=').len(),
            DecodeError::InvalidLength(_) | DecodeError::InvalidLastSymbol(..) => return CodeError::Torn,
        };
        CodeError::NotALetter {
            nth: nth + letters[..offset].chars().count(),
            found: letters[offset..]
                .chars()
                .next()
                .expect("the offset is that of a character"),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_letters_are_named_with_their_position() {
        let not_a_letter = |nth, found| Err(CodeError::NotALetter { nth, found });
        assert_eq!(decode("Zm+v", 4), not_a_letter(6, '+'));
        assert_eq!(decode("Zm9v=", 4), not_a_letter(8, '='));
        assert_eq!(decode("Zg==", 4), not_a_letter(6, '='));
        assert_eq!(decode("键", 4), not_a_letter(4, '键'));
        assert_eq!(decode("Zm键", 4), not_a_letter(6, '键'));
    }

    #[test]
    fn missing_letters_are_an_error() {
        assert_eq!(decode("Zm9vY", 0), Err(CodeError::Torn));
        assert_eq!(decode("Zh", 0), Err(CodeError::Torn));
    }
}
