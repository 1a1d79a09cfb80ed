//! Makes a loop fail instead of hang when what it waits for never happens.

/// Counts the rounds of a loop.
#[derive(Default)]
pub(crate) struct Limit(u32);

impl Limit {
    /// Far more than any test needs.
    const ROUNDS_MAX: u32 = 20_000;

    #[track_caller]
    pub(crate) fn count(&mut self) {
        self.0 += 1;
        assert!(self.0 <= Limit::ROUNDS_MAX, "the loop does not end");
    }
}
