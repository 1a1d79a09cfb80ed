//! The node's own random number generator. A clone of the node draws the same numbers.

/// SplitMix64 (Steele, Lea and Flood, 2014), which has eight bytes of state and works equally well with any seed. It is
/// meant for spreading election timeouts and is not cryptographically secure.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Random {
    state: u64,
}

impl Random {
    /// Creates a generator whose output depends only on the seed.
    #[must_use]
    pub fn new(seed: u64) -> Random {
        Random { state: seed }
    }

    /// The next number, uniform over all of `u64`.
    pub fn next_u64(&mut self) -> u64 {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A uniformly distributed number from `min` to `max` inclusive, or `min` if the range is empty.
    pub fn between(&mut self, min: u64, max: u64) -> u64 {
        let Some(span) = max.checked_sub(min).and_then(|width| width.checked_add(1)) else {
            // The range either covers all of `u64` or is empty.
            return if min <= max { self.next_u64() } else { min };
        };
        // The high half of the product maps the full range to the span (Lemire, 2019). The bias, below span / 2^64, is
        // far too small to matter for timeouts in microseconds.
        let scaled = (u128::from(self.next_u64()) * u128::from(span)) >> 64;
        min + u64::try_from(scaled).expect("the high half of a product of two u64 fits a u64")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_match_the_reference() {
        // The first outputs of the published reference for seed 1234567.
        let mut random = Random::new(1_234_567);
        assert_eq!(random.next_u64(), 6_457_827_717_110_365_317);
        assert_eq!(random.next_u64(), 3_203_168_211_198_807_973);
    }

    #[test]
    fn range_includes_both_ends() {
        let mut random = Random::new(1);
        let mut seen = [false; 3];
        for _ in 0..100 {
            let n = random.between(7, 9);
            seen[usize::try_from(n - 7).unwrap()] = true;
        }
        assert_eq!(seen, [true; 3]);

        // A single value, an empty range, and the full range, whose length overflows.
        assert_eq!(random.between(5, 5), 5);
        assert_eq!(random.between(5, 4), 5);
        let _ = random.between(0, u64::MAX);
    }
}
