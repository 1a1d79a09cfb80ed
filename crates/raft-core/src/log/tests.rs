//! Tests of the log. Its block arithmetic is compared with a plain vector.

use super::*;
use crate::{Payload, Random};

/// The size of each entry in these tests.
const ENTRY_BYTES: u64 = 16;

fn entry(term: u64) -> Entry<u64> {
    Entry {
        term: Term(term),
        payload: Payload::Command(term),
    }
}

fn log(terms: &[u64]) -> Log<u64> {
    let mut log = Log::new();
    for &term in terms {
        log.append(entry(term));
    }
    log
}

/// The naive reference model of a log.
#[derive(Default)]
struct Model {
    /// The index of the last compacted entry.
    base: u64,
    entries: Vec<Entry<u64>>,
}

impl Model {
    fn last_index(&self) -> u64 {
        self.base + self.entries.len() as u64
    }
}

/// Applies the same random operation to the log and the model. New entries are from `term`.
fn change_both(log: &mut Log<u64>, model: &mut Model, term: u64, random: &mut Random) {
    match random.between(0, 19) {
        0 => {
            let last = random.between(model.base, model.last_index() + 3);
            log.truncate_after(Index(last));
            model.entries.truncate(to_usize(last - model.base));
        }
        1 => {
            let index = random.between(model.base, model.last_index());
            log.compact(Index(index));
            model.entries.drain(..to_usize(index - model.base));
            model.base = index;
        }
        2 => {
            let entries = alloc::vec![entry(term); to_usize(random.between(0, 70))];
            log.append_all(entries.iter().cloned());
            model.entries.extend(entries);
        }
        _ => {
            assert_eq!(log.append(entry(term)), Index(model.last_index() + 1));
            model.entries.push(entry(term));
        }
    }
}

fn assert_random_reads_agree(log: &Log<u64>, model: &Model, random: &mut Random) {
    assert_eq!(log.base().index, Index(model.base));
    assert_eq!(log.last_index(), Index(model.last_index()));

    // One entry, which may be compacted or beyond the end.
    let index = random.between(0, model.last_index() + 2);
    let slot = index.checked_sub(model.base + 1).map(to_usize);
    assert_eq!(log.get(Index(index)), slot.and_then(|slot| model.entries.get(slot)));

    // A range, which may span several blocks.
    let skipped = random.between(0, 80);
    let count = random.between(0, 80);
    let first = Index(model.base + skipped + 1);
    let last = Index(model.base + skipped + count);
    let expected = |count| model.entries.iter().skip(to_usize(skipped)).take(to_usize(count));
    assert!(log.slices(first, last).flatten().eq(expected(count)));
    assert!(log.batch(first, ENTRY_BYTES * count).iter().eq(expected(count.max(1))));
    assert_eq!(log.get(first), model.entries.get(to_usize(skipped)));
}

#[test]
fn agrees_with_a_vector() {
    let mut random = Random::new(42);
    let mut log = Log::new();
    let mut model = Model::default();
    let mut clones = Vec::new();
    for step in 0..5_000 {
        change_both(&mut log, &mut model, step, &mut random);
        assert_random_reads_agree(&log, &model, &mut random);
        if step % 100 == 0 {
            clones.push((log.clone(), model.entries.clone()));
        }
    }

    for (clone, expected) in clones {
        let entries: Vec<_> = clone.iter_from(Index(0)).map(|(_, entry)| entry.clone()).collect();
        assert_eq!(entries, expected, "a clone changed with its original");

        let mut rebuilt = Log::new();
        rebuilt.reset(clone.base());
        rebuilt.extend(expected);
        assert_eq!(clone, rebuilt, "two logs with equal entries are unequal");
    }
}

/// The naive reference model compares every entry.
#[test]
fn agrees_until_finds_the_first_difference() {
    let mut random = Random::new(7);
    let mut differing = 0;
    let mut agreeing = 0;
    for _ in 0..500 {
        // Two logs start out sharing their blocks, and are then changed independently.
        let mut log = log(&[1; 100][..usize::try_from(random.between(0, 100)).unwrap()]);
        let mut other = log.clone();
        for log in [&mut log, &mut other] {
            log.compact(Index(random.between(0, 20)));
            log.truncate_after(Index(random.between(0, 120)));
            for _ in 0..random.between(0, 40) {
                log.append(entry(random.between(1, 2)));
            }
        }

        let last = log.last_index().min(other.last_index());
        let from = log.base().index.max(other.base().index);
        let mut expected = from.min(last);
        while expected < last && log.get(expected.next()) == other.get(expected.next()) {
            expected = expected.next();
        }
        assert_eq!(log.agrees_until(&other), expected, "{log:?} {other:?}");
        assert_eq!(other.agrees_until(&log), expected);
        if expected < last {
            differing += 1;
        } else {
            agreeing += 1;
        }
    }
    assert!(agreeing > 20 && differing > 20, "{agreeing} agree, {differing} differ");
}

#[test]
fn terms_before_and_after_the_log() {
    let log = log(&[1, 1, 3]);
    assert_eq!(log.term_at(Index(0)), Some(Term(0)));
    assert_eq!(log.term_at(Index(3)), Some(Term(3)));
    assert_eq!(log.term_at(Index(4)), None);
    assert_eq!(log.term_at(Index(u64::MAX)), None);
}

#[test]
fn last_with_term_at_most_skips_a_term() {
    let log = log(&[1, 1, 4, 4, 4, 6]);
    assert_eq!(log.last_with_term_at_most(Term(5), Index(6)), Index(5));
    assert_eq!(log.last_with_term_at_most(Term(3), Index(6)), Index(2));
    assert_eq!(log.last_with_term_at_most(Term(6), Index(99)), Index(6));
    assert_eq!(log.last_with_term_at_most(Term(0), Index(6)), Index(0));
}

#[test]
fn batch_has_a_limit_but_at_least_one_entry() {
    let log = log(&[1, 1, 1, 1]);
    assert_eq!(log.batch(Index(2), 2 * ENTRY_BYTES).len(), 2);
    assert_eq!(log.batch(Index(2), 1).len(), 1);
    assert_eq!(log.batch(Index(5), 2 * ENTRY_BYTES).len(), 0);
    assert_eq!(log.batch(Index(0), u64::MAX).len(), 4);
}
