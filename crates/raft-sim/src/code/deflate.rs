//! Deflate compression (RFC 1951), for the recordings and scripts in links.
//!
//! The same bytes can be deflated in many ways, and browsers and other releases also write links. To compare two links,
//! compare what they decode to.

use miniz_oxide::deflate::{CompressionLevel, compress_to_vec};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

use super::CodeError;

pub(super) fn deflate(bytes: &[u8]) -> Vec<u8> {
    compress_to_vec(bytes, CompressionLevel::DefaultLevel as u8)
}

/// Inflates at most `max` bytes. Like a browser, it rejects anything after the last block.
pub(super) fn inflate(mut deflated: &[u8], max: usize) -> Result<Vec<u8>, CodeError> {
    let mut inflater = Box::<DecompressorOxide>::default();
    let mut bytes = Vec::new();
    loop {
        let len = bytes.len();
        // Double the buffer, starting at 4 KiB. Allow one byte more than the limit, to detect output that exceeds it.
        bytes.resize((2 * len).max(4096).min(max.saturating_add(1)), 0);
        let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, read, written) = decompress(&mut inflater, deflated, &mut bytes, len, flags);
        deflated = &deflated[read..];
        bytes.truncate(len + written);
        match status {
            _ if bytes.len() > max => return Err(CodeError::TooMuch),
            TINFLStatus::HasMoreOutput => {}
            TINFLStatus::Done if deflated.is_empty() => return Ok(bytes),
            _ => return Err(CodeError::Damaged),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Level 0 writes stored blocks, and the others choose between fixed and dynamic codes, as browsers do.
    fn assert_round_trips(bytes: &[u8]) {
        for deflated in [compress_to_vec(bytes, 0), compress_to_vec(bytes, 1), deflate(bytes)] {
            assert_eq!(inflate(&deflated, bytes.len()).as_deref(), Ok(bytes));
        }
    }

    #[test]
    fn the_buffer_grows_up_to_the_limit() {
        for length in [0, 1, 4_095, 4_096, 4_097, 40_000] {
            assert_round_trips(&vec![7; length]);
        }
    }

    #[test]
    fn inflation_stops_at_the_limit() {
        let deflated = deflate(&vec![0; 1 << 20]);
        assert!(deflated.len() < 10_000);
        assert_eq!(inflate(&deflated, 65_536), Err(CodeError::TooMuch));
    }

    #[test]
    fn invalid_data_is_rejected() {
        // A valid stream with one byte too few, and with one too many.
        let fine = deflate(b"abcabcabc");
        assert_eq!(inflate(&fine[..fine.len() - 1], 99), Err(CodeError::Damaged));
        let longer = [fine.as_slice(), &[0]].concat();
        assert_eq!(inflate(&longer, 99), Err(CodeError::Damaged));

        // A match that starts before the first byte.
        assert_eq!(inflate(&[0x03, 0x02, 0x00], 99), Err(CodeError::Damaged));

        // A stored block without a length, and no block at all.
        assert_eq!(inflate(&[0b001], 99), Err(CodeError::Damaged));
        assert_eq!(inflate(&[], 99), Err(CodeError::Damaged));
    }

    proptest! {
        #[test]
        fn arbitrary_bytes_round_trip(bytes in prop::collection::vec(0..4u8, 0..2_000), noise: Vec<u8>) {
            assert_round_trips(&bytes);
            assert_round_trips(&noise);
        }

        #[test]
        fn any_input_stays_within_the_limit(bytes: Vec<u8>, max in 0..5_000usize) {
            prop_assert!(inflate(&bytes, max).map_or(true, |inflated| inflated.len() <= max));
        }
    }
}
