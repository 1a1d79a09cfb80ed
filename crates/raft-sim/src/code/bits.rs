//! Reads and writes single bits and variable-length numbers.
//!
//! Bits are written starting with the lowest bit of the first byte.

use super::CodeProblem;

#[derive(Clone, Debug, Default)]
pub(super) struct BitWriter {
    bytes: Vec<u8>,
    /// How many bits of the last byte are used; zero if it is full.
    used_bits: u32,
}

impl BitWriter {
    pub(super) fn bit(&mut self, bit: bool) {
        self.bits(bit.into(), 1);
    }

    /// Writes the lowest `count` bits of a value, lowest first.
    pub(super) fn bits(&mut self, mut value: u64, mut count: u32) {
        while count > 0 {
            if self.used_bits == 0 {
                self.bytes.push(0);
            }
            let fitting = count.min(8 - self.used_bits);
            if let Some(last) = self.bytes.last_mut() {
                *last |= ((value % (1 << fitting)) as u8) << self.used_bits;
            }
            self.used_bits = (self.used_bits + fitting) % 8;
            value >>= fitting;
            count -= fitting;
        }
    }

    /// Writes a number as an exponential-Golomb code: first its size in unary, then its offset among the numbers of
    /// that size. The smallest size is `min_bits`, and each following size covers twice as many numbers. With a
    /// `min_bits` of 2:
    ///
    /// | numbers | size prefix | offset |
    /// | --- | --- | --- |
    /// | 0 to 3 | `0` | 2 bits |
    /// | 4 to 11 | `10` | 3 bits |
    /// | 12 to 27 | `110` | 4 bits |
    ///
    /// Each number has exactly one encoding. With a suitable `min_bits`, that is barely longer than its binary form.
    pub(super) fn number(&mut self, value: u64, min_bits: u32) {
        let (size, offset) = size_and_offset(value, min_bits);
        self.bits(u64::MAX, size - min_bits);
        self.bit(false);
        self.bits(offset, size);
    }

    pub(super) fn byte_count(&self) -> usize {
        self.bytes.len()
    }

    /// Returns the bytes written. The last byte is padded with zeros.
    pub(super) fn into_bytes(self) -> Vec<u8> {
        self.bytes
    }
}

/// The size of a number in bits, and its position among the numbers of that size.
fn size_and_offset(value: u64, min_bits: u32) -> (u32, u64) {
    // The numbers of each size begin at 2^size - 2^min_bits.
    let shifted = u128::from(value) + (1 << min_bits);
    let size = shifted.ilog2();
    (size, (shifted - (1 << size)) as u64)
}

/// How many bits [`BitWriter::number`] writes.
pub(super) fn number_len(value: u64, min_bits: u32) -> u64 {
    let (size, _) = size_and_offset(value, min_bits);
    let prefix_bits = size - min_bits + 1;
    u64::from(prefix_bits + size)
}

/// Reads what a [`BitWriter`] has written, or any other bytes.
///
/// After the first problem, all bits and numbers read as zero. Callers therefore check the reader once, before they use
/// the result, instead of checking every read.
pub(super) struct BitReader<'a> {
    bytes: &'a [u8],
    /// How many bits have been read.
    read: usize,
    /// The first problem.
    problem: Option<CodeProblem>,
}

impl BitReader<'_> {
    pub(super) fn new(bytes: &[u8]) -> BitReader<'_> {
        BitReader {
            bytes,
            read: 0,
            problem: None,
        }
    }

    /// Records a problem, unless there was an earlier one.
    pub(super) fn fail(&mut self, problem: CodeProblem) {
        self.problem.get_or_insert(problem);
    }

    /// Returns the first problem, if any.
    pub(super) fn check(&self) -> Result<(), CodeProblem> {
        self.problem.map_or(Ok(()), Err)
    }

    pub(super) fn bit(&mut self) -> bool {
        self.bits(1) == 1
    }

    /// Reads `count` bits, at most 64.
    pub(super) fn bits(&mut self, count: u32) -> u64 {
        if self.problem.is_some() {
            return 0;
        }
        let mut value = 0;
        for offset in 0..count {
            let Some(byte) = self.bytes.get(self.read / 8) else {
                self.fail(CodeProblem::EndsEarly);
                return 0;
            };
            value |= u64::from(byte >> (self.read % 8) & 1) << offset;
            self.read += 1;
        }
        value
    }

    /// Reads what [`BitWriter::number`] has written with the same `min_bits`.
    pub(super) fn number(&mut self, min_bits: u32) -> u64 {
        let mut size = min_bits;
        // Read the size prefix. `fail` also ends this loop, because all later bits read as zero.
        while self.bit() {
            size += 1;
            if size > u64::BITS {
                self.fail(CodeProblem::NumberTooLarge);
            }
        }
        // The first number of this size is 2^size - 2^min_bits. Wrapping gives the right result for a size of 64 bits.
        let first_of_size = 1u64.checked_shl(size).unwrap_or(0).wrapping_sub(1 << min_bits);
        let number = self.bits(size).checked_add(first_of_size);
        self.or_too_large(number)
    }

    /// Unwraps a number, recording a "too large" problem if it is `None`.
    pub(super) fn or_too_large(&mut self, number: Option<u64>) -> u64 {
        if number.is_none() {
            self.fail(CodeProblem::NumberTooLarge);
        }
        match number {
            Some(number) if self.problem.is_none() => number,
            _ => 0,
        }
    }

    /// Checks that everything has been read, except for the zeros that fill the last byte.
    pub(super) fn end(mut self) -> Result<(), CodeProblem> {
        self.check()?;
        let left = self.bytes.len() * 8 - self.read;
        let is_padding = left < 8 && self.bits(left as u32) == 0;
        if is_padding { Ok(()) } else { Err(CodeProblem::GoesOn) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_round_trip_with_the_expected_length() {
        let edges = (0..64).flat_map(|bit| [(1 << bit) - 1, 1 << bit, (1 << bit) + 1]);
        for value in edges.chain([u64::MAX - 1, u64::MAX]) {
            for min_bits in 0..32 {
                let mut writer = BitWriter::default();
                writer.number(value, min_bits);
                let bytes = writer.into_bytes();
                let mut reader = BitReader::new(&bytes);
                assert_eq!(reader.number(min_bits), value, "{value} from {min_bits} bits");
                assert_eq!(
                    reader.read as u64,
                    number_len(value, min_bits),
                    "{value} from {min_bits} bits"
                );
                assert_eq!(reader.end(), Ok(()), "{value} from {min_bits} bits");
            }
        }
    }

    #[test]
    fn small_numbers_are_short() {
        let lens = |min_bits| [0, 1, 2, 3, 7, 1_000_000].map(|value| number_len(value, min_bits));
        assert_eq!(lens(0), [1, 3, 3, 5, 7, 39]);
        assert_eq!(lens(2), [3, 3, 3, 3, 5, 37]);
        assert_eq!(lens(20), [21; 6]);
    }

    #[test]
    fn a_number_that_overflows_u64_is_refused() {
        let mut reader = BitReader::new(&[0xff; 99]);
        assert_eq!(reader.number(0), 0);
        assert_eq!(reader.check(), Err(CodeProblem::NumberTooLarge));

        // The first number with a size of 64 bits is `u64::MAX`, so an offset of 1 overflows.
        let mut writer = BitWriter::default();
        writer.bits(u64::MAX, 64);
        writer.bit(false);
        writer.bits(1, 64);
        let bytes = writer.into_bytes();
        let mut reader = BitReader::new(&bytes);
        assert_eq!(reader.number(0), 0);
        assert_eq!(reader.check(), Err(CodeProblem::NumberTooLarge));
    }

    #[test]
    fn after_the_end_all_bits_are_zero() {
        let mut reader = BitReader::new(&[0xff]);
        assert_eq!(reader.bits(4), 0b1111);
        assert_eq!(reader.check(), Ok(()));
        assert_eq!(reader.bits(5), 0);
        assert_eq!(reader.number(7), 0);
        reader.fail(CodeProblem::NotUtf8);
        assert_eq!(reader.check(), Err(CodeProblem::EndsEarly));
        assert_eq!(reader.end(), Err(CodeProblem::EndsEarly));
    }

    #[test]
    fn extra_bits_are_an_error() {
        assert_eq!(BitReader::new(&[0]).end(), Err(CodeProblem::GoesOn));
        let mut reader = BitReader::new(&[0b10]);
        assert!(!reader.bit());
        assert_eq!(reader.end(), Err(CodeProblem::GoesOn));
    }
}
