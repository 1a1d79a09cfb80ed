//! Recognizes a file whose newest line comes first, by counting how often each server's time rises and falls.

use crate::statement::Statements;

/// A server whose time falls this often can count as reversed, whatever the order of the others.
const FALLS_MIN: u64 = 8;

/// If the file is in reverse order, returns the first line that is older than its predecessor. A clock that is set back
/// or reset by a restart still moves forward most of the time.
pub(crate) fn first_reversed_line(statements: &Statements) -> Option<u32> {
    #[derive(Clone, Default)]
    struct Clock {
        at_ns: Option<i64>,
        rises: u64,
        falls: u64,
        first_fall: Option<u32>,
    }

    let mut clocks = vec![Clock::default(); statements.servers.len()];
    for (position, record) in statements.records.iter().enumerate() {
        let clock = &mut clocks[usize::from(record.server.0)];
        let before = clock.at_ns.replace(record.at_ns).unwrap_or(record.at_ns);
        clock.rises += u64::from(record.at_ns > before);
        if record.at_ns < before && !statements.reported(position).starts {
            clock.falls += 1;
            clock.first_fall.get_or_insert(record.line);
        }
    }

    // A single fall means little, unless the term falls too.
    let falls: u64 = clocks.iter().map(|clock| clock.falls).sum();
    let has_enough_falls = falls > 1 || (falls == 1 && ends_in_lower_term(statements));
    let is_file_reversed = has_enough_falls && clocks.iter().all(|clock| clock.falls >= clock.rises);

    // Keep the clocks that fall more than twice as often as they rise.
    clocks.retain(|clock| clock.falls > 2 * clock.rises && (is_file_reversed || clock.falls >= FALLS_MIN));
    clocks.iter().filter_map(|clock| clock.first_fall).min()
}

/// Whether the file's last line has a lower term than its first. The file must not be empty.
fn ends_in_lower_term(statements: &Statements) -> bool {
    let first = statements.reported(0).term;
    let last = statements.reported(statements.records.len() - 1).term;
    first
        .zip(last)
        .is_some_and(|(first_term, last_term)| last_term < first_term)
}
