//! Limits on a scenario's text, in bytes. They are far beyond anything written by hand.

use playground_text::{Text, mistakes};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SizeLimit {
    /// `web/element/opening/script-file.js` has the same limit.
    Scenario,
    Line,
    /// A key, a value or a zone's name.
    Value,
}

impl SizeLimit {
    pub const fn bytes_max(self) -> usize {
        match self {
            SizeLimit::Scenario => 2_000_000,
            SizeLimit::Line => 1_000_000,
            SizeLimit::Value => 100_000,
        }
    }

    pub(crate) fn text(self) -> Text {
        let kb = self.bytes_max() as u64 / 1_000;
        match self {
            SizeLimit::Scenario => mistakes::scenario_too_large(kb / 1_000),
            SizeLimit::Line => mistakes::line_too_long(kb / 1_000),
            SizeLimit::Value => mistakes::value_too_long(kb),
        }
    }
}
