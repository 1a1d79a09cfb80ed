//! The bit encoding of the basic parts of a recording: numbers, lists, and the IDs of servers, clients and messages.
//!
//! `bits.number` writes a variable-length number with a given minimum size. A higher minimum makes large values shorter
//! and small ones longer. Existing links depend on these sizes, so they never change.

use raft_core::session::ClientId;
use raft_core::{NodeId, Term};

use super::CodeProblem;
use super::bits::{BitReader, BitWriter};
use super::text_context::TextContext;
use crate::MessageId;

/// The maximum length of any list: a partition's groups, a group's members, the initial disks or a disk's entries.
const LIST_MAX: u64 = 64;

const NODE_ID_MIN_BITS: u32 = 2;
const CLIENT_ID_MIN_BITS: u32 = 0;
const TERM_MIN_BITS: u32 = 2;
const MESSAGE_ID_MIN_BITS: u32 = 10;
const ZEROS_MIN_BITS: u32 = 1;
const DIGITS_MIN_BITS: u32 = 4;
const LIST_LEN_MIN_BITS: u32 = 2;

#[derive(Clone, Debug, Default)]
pub(super) struct Writer {
    pub(super) bits: BitWriter,
    /// The width in bits of an initial server's ID.
    pub(super) server_bits: u32,
    pub(super) context: TextContext,
}

pub(super) struct Reader<'a> {
    pub(super) bits: BitReader<'a>,
    /// The width in bits of an initial server's ID.
    pub(super) server_bits: u32,
    pub(super) context: TextContext,
}

impl Reader<'_> {
    pub(super) fn new(bytes: &[u8]) -> Reader<'_> {
        Reader {
            bits: BitReader::new(bytes),
            server_bits: 0,
            context: TextContext::default(),
        }
    }
}

/// The width in bits of a server ID in a cluster of this size, such as 3 for five servers. An ID that does not fit is
/// escaped with a zero.
pub(super) fn server_bits(servers: u64) -> u32 {
    u64::BITS - servers.leading_zeros()
}

/// A part of a recording that can be written and read.
pub(super) trait Codec: Sized {
    fn put(&self, w: &mut Writer);

    /// Reads what `put` has written. After a problem the reader returns only zeros, so every implementation must accept
    /// zeros and terminate.
    fn take(r: &mut Reader<'_>) -> Self;
}

/// An initial server's ID takes `server_bits` bits. Any other ID is written as a zero followed by the full number.
impl Codec for NodeId {
    fn put(&self, w: &mut Writer) {
        let fits_width = self.0 < 1 << w.server_bits;
        w.bits.bits(if fits_width { self.0 } else { 0 }, w.server_bits);
        if !fits_width || self.0 == 0 {
            w.bits.number(self.0, NODE_ID_MIN_BITS);
        }
    }

    fn take(r: &mut Reader<'_>) -> NodeId {
        match r.bits.bits(r.server_bits) {
            0 => NodeId(r.bits.number(NODE_ID_MIN_BITS)),
            id => NodeId(id),
        }
    }
}

/// Clients are numbered from 1, so subtracting 1 gives the first client the shortest encoding.
impl Codec for ClientId {
    fn put(&self, w: &mut Writer) {
        w.bits.number(self.0.wrapping_sub(1), CLIENT_ID_MIN_BITS);
    }

    fn take(r: &mut Reader<'_>) -> ClientId {
        ClientId(r.bits.number(CLIENT_ID_MIN_BITS).wrapping_add(1))
    }
}

impl Codec for Term {
    fn put(&self, w: &mut Writer) {
        w.bits.number(self.0, TERM_MIN_BITS);
    }

    fn take(r: &mut Reader<'_>) -> Term {
        Term(r.bits.number(TERM_MIN_BITS))
    }
}

impl Codec for MessageId {
    fn put(&self, w: &mut Writer) {
        w.bits.number(self.0, MESSAGE_ID_MIN_BITS);
    }

    fn take(r: &mut Reader<'_>) -> MessageId {
        MessageId(r.bits.number(MESSAGE_ID_MIN_BITS))
    }
}

/// People choose round numbers, so this encodes the number of trailing zeros and then the remaining digits: 150,000 is
/// written as 4 and 15.
impl Codec for u64 {
    fn put(&self, w: &mut Writer) {
        let mut zeros = 0;
        let mut digits = *self;
        while digits != 0 && digits.is_multiple_of(10) {
            zeros += 1;
            digits /= 10;
        }
        w.bits.number(zeros, ZEROS_MIN_BITS);
        w.bits.number(digits, DIGITS_MIN_BITS);
    }

    fn take(r: &mut Reader<'_>) -> u64 {
        let zeros = r.bits.number(ZEROS_MIN_BITS);
        let digits = r.bits.number(DIGITS_MIN_BITS);
        let power = u32::try_from(zeros).ok().and_then(|zeros| 10u64.checked_pow(zeros));
        r.bits.or_too_large(power.and_then(|power| power.checked_mul(digits)))
    }
}

impl Codec for usize {
    fn put(&self, w: &mut Writer) {
        (*self as u64).put(w);
    }

    /// Fails if the number is too large for this machine.
    fn take(r: &mut Reader<'_>) -> usize {
        let number = u64::take(r);
        usize::try_from(number).unwrap_or_else(|_| {
            r.bits.fail(CodeProblem::NumberTooLarge);
            0
        })
    }
}

/// Encoded as a sign and an absolute value.
impl Codec for i64 {
    fn put(&self, w: &mut Writer) {
        (*self < 0).put(w);
        self.unsigned_abs().put(w);
    }

    fn take(r: &mut Reader<'_>) -> i64 {
        let is_negative = bool::take(r);
        let magnitude = u64::take(r);
        let number = if is_negative {
            0i64.checked_sub_unsigned(magnitude)
        } else {
            0i64.checked_add_unsigned(magnitude)
        };
        number.unwrap_or_else(|| {
            r.bits.fail(CodeProblem::NumberTooLarge);
            0
        })
    }
}

impl Codec for bool {
    fn put(&self, w: &mut Writer) {
        w.bits.bit(*self);
    }

    fn take(r: &mut Reader<'_>) -> bool {
        r.bits.bit()
    }
}

impl<P: Codec> Codec for Option<P> {
    fn put(&self, w: &mut Writer) {
        self.is_some().put(w);
        if let Some(item) = self {
            item.put(w);
        }
    }

    fn take(r: &mut Reader<'_>) -> Option<P> {
        bool::take(r).then(|| P::take(r))
    }
}

impl<P: Codec> Codec for Vec<P> {
    fn put(&self, w: &mut Writer) {
        w.bits.number(self.len() as u64, LIST_LEN_MIN_BITS);
        for item in self {
            item.put(w);
        }
    }

    fn take(r: &mut Reader<'_>) -> Vec<P> {
        let count = r.bits.number(LIST_LEN_MIN_BITS);
        if count > LIST_MAX {
            r.bits.fail(CodeProblem::TooMany { count, max: LIST_MAX });
        }
        (0..count.min(LIST_MAX)).map(|_| P::take(r)).collect()
    }
}

/// Maps a difference in two's complement to a number that is small if the difference is close to zero: 0, -1, 1 and -2
/// become 0, 1, 2 and 3.
pub(super) fn zigzag(difference: u64) -> u64 {
    let difference = difference.cast_signed();
    (difference << 1 ^ difference >> 63).cast_unsigned()
}

/// The inverse of [`zigzag`].
pub(super) fn unzigzag(number: u64) -> u64 {
    number >> 1 ^ (number & 1).wrapping_neg()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zigzag_is_reversible() {
        for difference in [0, 1, 2, 1 << 40, u64::MAX, u64::MAX - 1, 1 << 63, (1 << 63) - 1] {
            assert_eq!(unzigzag(zigzag(difference)), difference);
        }
        assert_eq!([0, u64::MAX, 1, u64::MAX - 1].map(zigzag), [0, 1, 2, 3]);
    }
}
