//! Deflate compression (RFC 1951), for the recordings and scripts in links.
//!
//! Inflating is left to `miniz_oxide`, because browsers also write links and can use any kind of block. The encoder is
//! our own and writes one block with the fixed Huffman codes: a recording must always get the same link, and a
//! library's output can change between versions.
//!
//! The encoder writes each byte as a literal symbol, unless it starts a *match*: a repetition of earlier bytes, which
//! is written as a length and a distance back. Each of those two numbers is a symbol that selects a range, followed by
//! extra bits that select the value in the range.

use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

use super::CodeError;
use super::bits::BitWriter;

/// The symbol for the end of a block.
const END_OF_BLOCK: u16 = 256;

/// The first of the symbols that encode a match length.
const FIRST_LENGTH_SYMBOL: u16 = 257;

const LENGTH_MIN: usize = 3;
const LENGTH_MAX: usize = 258;

const LENGTH_SYMBOLS: u16 = 29;
const DISTANCE_SYMBOLS: u16 = 30;

/// The size of a hash in the [`MatchTable`].
const HASH_BITS: u32 = 12;

const DISTANCE_MAX: usize = 32 * 1024;

/// The three header bits of a final block that uses the fixed codes.
const FINAL_FIXED_BLOCK: u64 = 0b011;

/// The length of every distance symbol's fixed code.
const DISTANCE_CODE_BITS: u32 = 5;

/// A prime near 2^32 divided by the golden ratio, for multiplicative hashing.
const HASH_MULTIPLIER: u32 = 0x9e37_79b1;

/// Compresses greedily: `abcabcabc` becomes the literals `abc` and a match of length 6 at distance 3.
pub(super) fn deflate(bytes: &[u8]) -> Vec<u8> {
    let mut writer = BitWriter::default();
    writer.bits(FINAL_FIXED_BLOCK, 3);

    let mut table = MatchTable(vec![0; 1 << HASH_BITS]);
    let mut at = 0;
    while at < bytes.len() {
        let next = if let Some(Match { length, distance }) = table.find_match(bytes, at) {
            put_match(&mut writer, length, distance);
            at + length
        } else {
            put_symbol(&mut writer, u16::from(bytes[at]));
            at + 1
        };
        // A later match can start at any of the bytes just encoded.
        for position in at..next {
            table.insert(bytes, position);
        }
        at = next;
    }
    put_symbol(&mut writer, END_OF_BLOCK);
    writer.into_bytes()
}

/// A repetition of the `length` bytes that start `distance` bytes earlier.
struct Match {
    length: usize,
    distance: usize,
}

/// Maps the hash of three bytes to their latest position plus one; zero if they have not occurred.
struct MatchTable(Vec<usize>);

impl MatchTable {
    /// The table's slot for the three bytes at `at`, or `None` if fewer than three are left.
    fn slot(&mut self, bytes: &[u8], at: usize) -> Option<&mut usize> {
        let &[a, b, c] = bytes.get(at..at + 3)?.first_chunk()?;
        let hash = u32::from_le_bytes([a, b, c, 0]).wrapping_mul(HASH_MULTIPLIER) >> (u32::BITS - HASH_BITS);
        self.0.get_mut(hash as usize)
    }

    fn insert(&mut self, bytes: &[u8], at: usize) {
        if let Some(slot) = self.slot(bytes, at) {
            *slot = at + 1;
        }
    }

    /// Finds a match for the bytes at `at`. Only the latest position with the same hash is tried.
    fn find_match(&mut self, bytes: &[u8], at: usize) -> Option<Match> {
        let start = self.slot(bytes, at)?.checked_sub(1)?;
        let distance = at - start;
        if distance > DISTANCE_MAX {
            return None;
        }
        let pairs = bytes[start..].iter().zip(&bytes[at..]).take(LENGTH_MAX);
        let length = pairs.take_while(|(a, b)| a == b).count();
        // After a hash collision, too few bytes are equal.
        (length >= LENGTH_MIN).then_some(Match { length, distance })
    }
}

fn put_match(writer: &mut BitWriter, length: usize, distance: usize) {
    let symbol = symbol_for(length, LENGTH_SYMBOLS, length_range);
    put_symbol(writer, FIRST_LENGTH_SYMBOL + symbol);
    let range = length_range(symbol);
    writer.bits((length - range.base) as u64, range.extra_bits);

    let symbol = symbol_for(distance, DISTANCE_SYMBOLS, distance_range);
    put_huffman(writer, symbol, DISTANCE_CODE_BITS);
    let range = distance_range(symbol);
    writer.bits((distance - range.base) as u64, range.extra_bits);
}

/// The 2^`extra_bits` values from `base` on that share a symbol.
struct SymbolRange {
    base: usize,
    extra_bits: u32,
}

/// The last symbol whose range starts at or below `value`.
fn symbol_for(value: usize, symbols: u16, range_of: fn(u16) -> SymbolRange) -> u16 {
    let above = (1..symbols).find(|&symbol| range_of(symbol).base > value);
    above.unwrap_or(symbols) - 1
}

/// The table of lengths in RFC 1951, section 3.2.5. The first eight symbols and the last have one length each. In
/// between, the ranges double in size with every four symbols.
fn length_range(symbol: u16) -> SymbolRange {
    let extra_bits = match symbol {
        8..28 => u32::from(symbol) / 4 - 1,
        _ => 0,
    };
    let base = match symbol {
        0..8 => usize::from(symbol) + LENGTH_MIN,
        8..28 => (usize::from(4 + symbol % 4) << extra_bits) + LENGTH_MIN,
        28.. => LENGTH_MAX,
    };
    SymbolRange { base, extra_bits }
}

/// The table of distances. The first four symbols have one distance each. After them, the ranges double in size with
/// every two symbols.
fn distance_range(symbol: u16) -> SymbolRange {
    let extra_bits = (u32::from(symbol) / 2).saturating_sub(1);
    let base = match symbol {
        0..4 => usize::from(symbol) + 1,
        4.. => (usize::from(2 + symbol % 2) << extra_bits) + 1,
    };
    SymbolRange { base, extra_bits }
}

/// Writes a symbol with the fixed code (RFC 1951, section 3.2.6).
fn put_symbol(writer: &mut BitWriter, symbol: u16) {
    match symbol {
        0..144 => put_huffman(writer, 0x30 + symbol, 8),
        144..256 => put_huffman(writer, 0x190 + (symbol - 144), 9),
        256..280 => put_huffman(writer, symbol - 256, 7),
        280.. => put_huffman(writer, 0xc0 + (symbol - 280), 8),
    }
}

/// Huffman codes start with the highest bit, unlike everything else.
fn put_huffman(writer: &mut BitWriter, code: u16, len: u32) {
    for position in (0..len).rev() {
        writer.bit(code >> position & 1 == 1);
    }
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
        let by_library = [0, 1, 9].map(|level| miniz_oxide::deflate::compress_to_vec(bytes, level));
        for deflated in by_library.iter().chain([&deflate(bytes)]) {
            assert_eq!(inflate(deflated, bytes.len()).as_deref(), Ok(bytes));
        }
    }

    #[test]
    fn every_match_length_round_trips() {
        assert_round_trips(b"");
        for length in 0..600 {
            assert_round_trips(&vec![7; length]);
        }
    }

    #[test]
    fn near_and_far_matches_round_trip() {
        // Each input is random bytes whose beginning repeats after `distance`. The last two are too far for a match.
        let mut random = raft_core::Random::new(1);
        let noise: Vec<u8> = (0..40_000).map(|_| random.between(0, 255) as u8).collect();
        for distance in (0..64).chain([100, 1_000, 10_000, 24_577, 32_767, 32_768, 32_769, 39_000]) {
            let mut bytes = noise[..distance].to_vec();
            bytes.extend(&noise[..distance.min(300)]);
            assert_round_trips(&bytes);
        }
    }

    #[test]
    fn repetitions_get_shorter() {
        let bytes = b"crash, restart, ".repeat(100);
        assert!(deflate(&bytes).len() < 50, "{}", deflate(&bytes).len());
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
        let mut writer = BitWriter::default();
        writer.bits(FINAL_FIXED_BLOCK, 3);
        put_match(&mut writer, 3, 1);
        assert_eq!(inflate(&writer.into_bytes(), 99), Err(CodeError::Damaged));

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
