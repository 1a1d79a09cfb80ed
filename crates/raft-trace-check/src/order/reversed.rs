//! Recognizes a file whose newest line comes first, by counting how often each server's time rises and falls.

use crate::statement::Statements;

/// A server whose time falls this often can count as reversed, whatever the order of the others.
const FALLS_MIN: u64 = 8;

/// How one server's timestamps change from each of its lines to the next.
#[derive(Clone, Default)]
struct Clock {
    previous_ns: Option<i64>,
    rises: u64,
    falls: u64,
    first_falling_line: Option<u32>,
}

/// If the file is in reverse order, returns the first line that is older than its predecessor.
pub(crate) fn first_reversed_line(statements: &Statements) -> Option<u32> {
    let mut clocks = count_rises_and_falls(statements);

    // A single fall means little, unless the term falls too.
    let falls: u64 = clocks.iter().map(|clock| clock.falls).sum();
    let has_enough_falls = falls > 1 || (falls == 1 && ends_in_lower_term(statements));
    let is_file_reversed = has_enough_falls && clocks.iter().all(|clock| clock.falls >= clock.rises);

    // Keep only the clocks that mostly fall. One that was merely set back still moves forward most of the time.
    clocks.retain(|clock| clock.falls > 2 * clock.rises && (is_file_reversed || clock.falls >= FALLS_MIN));
    clocks.iter().filter_map(|clock| clock.first_falling_line).min()
}

fn count_rises_and_falls(statements: &Statements) -> Vec<Clock> {
    let mut clocks = vec![Clock::default(); statements.servers.len()];
    for (position, record) in statements.records.iter().enumerate() {
        let clock = &mut clocks[usize::from(record.server.0)];
        let Some(previous_ns) = clock.previous_ns.replace(record.at_ns) else {
            continue;
        };
        if record.at_ns > previous_ns {
            clock.rises += 1;
        }
        // A restart may reset the clock, so a fall does not count if the line says that the server starts.
        if record.at_ns < previous_ns && !statements.reported(position).starts {
            clock.falls += 1;
            clock.first_falling_line.get_or_insert(record.line);
        }
    }
    clocks
}

/// Whether the file's last line has a lower term than its first. The file must not be empty.
fn ends_in_lower_term(statements: &Statements) -> bool {
    let first = statements.reported(0).term;
    let last = statements.reported(statements.records.len() - 1).term;
    first
        .zip(last)
        .is_some_and(|(first_term, last_term)| last_term < first_term)
}
