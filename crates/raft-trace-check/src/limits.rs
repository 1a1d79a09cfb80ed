//! The limits that keep a small file, such as a compressed one, from exhausting memory or being read for hours.

use std::fmt;

use playground_text::{Lang, Text, trace as words};

use playground_text::grouped;

const MB: usize = 1_000_000;

/// How much a [`Reader`](crate::Reader) accepts. By default, there are no limits.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The length of the file, and of its content if it is compressed.
    pub file_bytes: usize,
    /// The number of lines, including those that are not events.
    pub lines: usize,
    /// The length of a line, or of an object that spans several. A line can hold many events.
    pub line_bytes: usize,
    /// The length of one event's JSON.
    pub event_bytes: usize,
    /// The length of a server's name.
    pub name_bytes: usize,
    /// The number of events in all runs.
    pub events: usize,
    /// The number of runs.
    pub runs: usize,
    /// The estimated memory. It applies separately to the parsed lines and to the histories built from them.
    pub memory_bytes: usize,
}

impl Limits {
    /// The limits of the page and the command, which `docs/traces.md` lists.
    pub const STANDARD: Limits = Limits {
        file_bytes: 1_000 * MB,
        lines: 50_000_000,
        line_bytes: 128 * MB,
        event_bytes: 20 * MB,
        name_bytes: 1_000,
        events: 4_000_000,
        runs: 100_000,
        memory_bytes: 750 * MB,
    };
}

impl Default for Limits {
    fn default() -> Limits {
        Limits {
            file_bytes: usize::MAX,
            lines: usize::MAX,
            line_bytes: usize::MAX,
            event_bytes: usize::MAX,
            name_bytes: usize::MAX,
            events: usize::MAX,
            runs: usize::MAX,
            memory_bytes: usize::MAX,
        }
    }
}

/// Which of the [`Limits`] a file exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the limits are described in `Limits`")]
pub enum TooLarge {
    File { bytes_max: usize },
    Lines { max: usize },
    Line { line: u32, bytes_max: usize },
    Event { line: u32, bytes_max: usize },
    Name { line: u32, bytes_max: usize },
    Events { max: usize },
    Runs { max: usize },
    Memory { line: u32, bytes_max: usize },
}

impl TooLarge {
    /// Says which limit is exceeded, and where.
    #[must_use]
    pub fn text(self) -> Text {
        let mb = |bytes: usize| grouped((bytes / MB) as u64);
        let count = |count: usize| grouped(count as u64);
        match self {
            TooLarge::File { bytes_max } => words::file_too_large(&mb(bytes_max)),
            TooLarge::Lines { max } => words::too_many_lines(&count(max)),
            TooLarge::Line { line, bytes_max } => words::line_too_long(line.into(), &mb(bytes_max)),
            TooLarge::Event { line, bytes_max } => words::event_too_long(line.into(), &mb(bytes_max)),
            TooLarge::Name { line, bytes_max } => words::name_too_long(line.into(), &count(bytes_max)),
            TooLarge::Events { max } => words::too_many_events(&count(max)),
            TooLarge::Runs { max } => words::too_many_runs(&count(max)),
            TooLarge::Memory { line, bytes_max } => words::too_much_memory(line.into(), &mb(bytes_max)),
        }
    }
}

impl fmt::Display for TooLarge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().text(Lang::En))
    }
}

impl std::error::Error for TooLarge {}
