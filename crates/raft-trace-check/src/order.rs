//! Puts the events of a run in order, and gives them times on one clock.
//!
//! Lines that several servers wrote to one file are already in order, because a process writes in order even if its
//! clock is wrong. Only if time repeatedly jumps backward, as in concatenated files, are the lines merged by time.
//!
//! Either way, each server's clock is assumed to be ahead by a constant *offset*, which is estimated and subtracted. In
//! a shared file, the estimate comes from neighboring lines. Otherwise it comes from the messages. A *position* is the
//! index of a record, which is one parsed line.

mod reversed;

use std::collections::HashMap;

pub(crate) use self::reversed::first_reversed_line;
use crate::history::ServerId;
use crate::statement::{Claim, Record, Statements};

/// The records of a run in order, each with its time in microseconds since the first.
pub(crate) type Order = Vec<(u32, u64)>;

/// How much later than its timestamp a line may be written.
const LATE_NS: i64 = 100_000_000;

/// A record's time after its server's offset has been subtracted.
struct TimedRecord {
    position: u32,
    at_ns: i64,
}

/// Orders the records at these positions. The resulting times start at the earliest record and never decrease.
pub(crate) fn order(statements: &Statements, positions: &[u32]) -> Order {
    let records: Vec<Record> = positions
        .iter()
        .map(|&position| statements.records[position as usize])
        .collect();
    let offsets = offsets_by_neighbours(&records, statements.servers.len());
    let mut times = subtract_offsets(&records, positions, &offsets);
    if !is_in_file_order(&times) {
        times = subtract_offsets(&records, positions, &offsets_by_messages(statements, positions));
        times.sort_by_key(|record| record.at_ns);
    }

    let start_ns = times.iter().map(|record| record.at_ns).min().unwrap_or(0);
    let mut latest_us = 0;
    let in_order = times.into_iter().map(|record| {
        latest_us = latest_us.max(record.at_ns.saturating_sub(start_ns) as u64 / 1_000);
        (record.position, latest_us)
    });
    in_order.collect()
}

/// Whether at most 1% of the lines are late. If more are, the servers did not write to one file.
fn is_in_file_order(times: &[TimedRecord]) -> bool {
    let mut latest_ns = i64::MIN;
    let mut late_lines = 0;
    for record in times {
        latest_ns = latest_ns.max(record.at_ns);
        if latest_ns.saturating_sub(record.at_ns) > LATE_NS {
            late_lines += 1;
        }
    }
    late_lines * 100 <= times.len()
}

/// Subtracts the offsets. Keeps each server's clock monotonic, so that its own events stay in order.
fn subtract_offsets(records: &[Record], positions: &[u32], offsets: &[i64]) -> Vec<TimedRecord> {
    let mut last_ns = vec![i64::MIN; offsets.len()];
    let mut times = Vec::with_capacity(records.len());
    for (record, &position) in records.iter().zip(positions) {
        let server = usize::from(record.server.0);
        let at_ns = record.at_ns.saturating_sub(offsets[server]).max(last_ns[server]);
        last_ns[server] = at_ns;
        times.push(TimedRecord { position, at_ns });
    }
    times
}

/// How far each server's clock is ahead of the busiest server's. If two clocks agree, a line written between two of the
/// busiest server's lines has a time between theirs.
fn offsets_by_neighbours(records: &[Record], servers: usize) -> Vec<i64> {
    let mut counts = vec![0_u32; servers];
    for record in records {
        counts[usize::from(record.server.0)] += 1;
    }
    let busiest = (0..servers).max_by_key(|&server| counts[server]).unwrap_or(0);

    // The difference from the busiest server's previous line bounds an offset from above, and the difference from its
    // next line bounds it from below.
    let upper_bounds = median_differences(records.iter(), busiest, servers);
    let lower_bounds = median_differences(records.iter().rev(), busiest, servers);
    let offsets = lower_bounds.into_iter().zip(upper_bounds).map(|bounds| match bounds {
        (Some(low), Some(high)) => offset_between(low, high),
        _ => 0,
    });
    offsets.collect()
}

/// For each server, the median difference between its times and the `reference` server's preceding time in `records`.
fn median_differences<'a>(
    records: impl Iterator<Item = &'a Record>,
    reference: usize,
    servers: usize,
) -> Vec<Option<i64>> {
    let mut differences = vec![Vec::new(); servers];
    let mut reference_ns = None;
    for record in records {
        let server = usize::from(record.server.0);
        if server == reference {
            reference_ns = Some(record.at_ns);
        } else if let Some(reference_ns) = reference_ns {
            differences[server].push(record.at_ns.saturating_sub(reference_ns));
        }
    }
    differences.into_iter().map(median).collect()
}

fn median(mut values: Vec<i64>) -> Option<i64> {
    let middle = values.len() / 2;
    values.sort_unstable();
    values.get(middle).copied()
}

/// Zero if the bounds allow the clocks to be right, otherwise their midpoint.
fn offset_between(low: i64, high: i64) -> i64 {
    if low <= 0 && high >= 0 { 0 } else { low / 2 + high / 2 }
}

/// How far each server's clock is ahead of the first server's, given that no message arrives before it was sent.
fn offsets_by_messages(statements: &Statements, positions: &[u32]) -> Vec<i64> {
    let servers = statements.servers.len();
    let shortest = shortest_delays(statements, positions);

    // Spread the offsets along the links that have messages in both directions. A measured delay is the true delay plus
    // the receiver's lead, so that lead is between `-back` and `there`. If messages seem to take 12 ms there and -8 ms
    // back, the receiver's clock is 8 to 12 ms ahead.
    let mut offsets: Vec<Option<i64>> = vec![None; servers];
    let mut reached = Vec::new();
    for first in 0..servers {
        if offsets[first].is_some() {
            continue;
        }
        offsets[first] = Some(0);
        reached.push(first);
        while let Some(from) = reached.pop() {
            let from_offset = offsets[from].unwrap_or(0);
            let link = |a: usize, b: usize| shortest.get(&(ServerId(a as u16), ServerId(b as u16))).copied();
            for (to, offset) in offsets.iter_mut().enumerate().filter(|(_, offset)| offset.is_none()) {
                if let (Some(there), Some(back)) = (link(from, to), link(to, from)) {
                    let ahead = offset_between(back.saturating_neg(), there);
                    *offset = Some(from_offset.saturating_add(ahead));
                    reached.push(to);
                }
            }
        }
    }
    offsets.into_iter().map(|offset| offset.unwrap_or(0)).collect()
}

/// The shortest time that a message took from each sender to each receiver, by their own clocks.
fn shortest_delays(statements: &Statements, positions: &[u32]) -> HashMap<(ServerId, ServerId), i64> {
    struct Arrival {
        key: u64,
        link: (ServerId, ServerId),
        at_ns: i64,
    }

    let mut sent: HashMap<u64, Vec<i64>> = HashMap::new();
    let mut received = Vec::new();
    for position in positions.iter().map(|&position| position as usize) {
        let at_ns = statements.records[position].at_ns;
        for fact in statements.facts_of(position) {
            match *fact {
                Claim::Sent(id) => sent
                    .entry(statements.messages[id as usize].key)
                    .or_default()
                    .push(at_ns),
                Claim::Received(id) => {
                    let reported = &statements.messages[id as usize];
                    if let (Some(from), Some(to)) = (reported.message.from, reported.message.to) {
                        received.push(Arrival {
                            key: reported.key,
                            link: (from, to),
                            at_ns,
                        });
                    }
                }
                _ => (),
            }
        }
    }

    // Only a message that was sent exactly once can be paired with its arrival for certain.
    let mut shortest: HashMap<(ServerId, ServerId), i64> = HashMap::new();
    for Arrival { key, link, at_ns } in received {
        if let Some([sent_at]) = sent.get(&key).map(Vec::as_slice) {
            let delay_ns = at_ns.saturating_sub(*sent_at);
            let known = shortest.entry(link).or_insert(delay_ns);
            *known = delay_ns.min(*known);
        }
    }
    shortest
}
