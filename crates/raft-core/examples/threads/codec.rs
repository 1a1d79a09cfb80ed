//! How the disk encodes the core's types: everything is a sequence of 8-byte words.
//!
//! With the core's feature `serde`, a host does not need this file. A host with a real network would encode messages in
//! the same way; in this example they stay in the process.

use raft_core::session::{ClientId, Serial};
use raft_core::{
    Configuration, Entry, HardState, Index, Log, NodeId, Payload, Position, Snapshot, Stable, Suffix, Term, Write,
};

use crate::protocol::Add;

const WORD_BYTES: usize = 8;

/// Precedes an optional field that has a value. It equals `u64::from(true)`.
const PRESENT: u64 = 1;

// The word that says what kind of payload an entry has.
const NO_OP: u64 = 0;
const COMMAND: u64 = 1;
const CONFIGURATION: u64 = 2;

/// A record: the number of words, their checksum, and the words.
pub(crate) fn record(words: &[u64]) -> Vec<u8> {
    let head = [words.len() as u64, checksum(words)];
    to_bytes(head.iter().chain(words).copied())
}

/// The first record, if it is complete, and the bytes after it.
pub(crate) fn first_record(bytes: &[u8]) -> Option<(Words, &[u8])> {
    let (head, rest) = bytes.split_at_checked(2 * WORD_BYTES)?;
    let mut head = from_bytes(head);
    let word_count = usize::try_from(head.next()?).ok()?;
    let expected_checksum = head.next()?;

    let (words, after) = rest.split_at_checked(word_count.checked_mul(WORD_BYTES)?)?;
    let words: Vec<u64> = from_bytes(words).collect();
    (checksum(&words) == expected_checksum).then_some((words.into_iter(), after))
}

/// FNV-1a over words.
fn checksum(words: &[u64]) -> u64 {
    let mix = |sum: u64, word: &u64| (sum ^ word).wrapping_mul(0x0100_0000_01b3);
    words.iter().fold(0xcbf2_9ce4_8422_2325, mix)
}

pub(crate) fn to_bytes(words: impl IntoIterator<Item = u64>) -> Vec<u8> {
    words.into_iter().flat_map(u64::to_le_bytes).collect()
}

pub(crate) fn from_bytes(bytes: &[u8]) -> impl Iterator<Item = u64> {
    let (words, _) = bytes.as_chunks();
    words.iter().copied().map(u64::from_le_bytes)
}

/// The remaining words of a record. Functions that read them return `None` if the words make no sense.
pub(crate) type Words = std::vec::IntoIter<u64>;

pub(crate) fn stable_to_words(stable: &Stable<Add>) -> Vec<u64> {
    let Stable {
        hard_state,
        snapshot,
        log,
    } = stable;
    let mut words = Vec::new();
    put_hard_state(&mut words, *hard_state);
    put_position(&mut words, snapshot.last);
    put_configuration(&mut words, &snapshot.configuration);
    put_list(&mut words, from_bytes(&snapshot.data).collect(), Vec::push);
    put_position(&mut words, log.base());
    let entries = log.iter_from(log.first_index()).map(|(_, entry)| entry);
    put_list(&mut words, entries.collect(), put_entry);
    words
}

pub(crate) fn stable_from_words(mut words: Words) -> Option<Stable<Add>> {
    let words = &mut words;
    let hard_state = take_hard_state(words)?;
    let snapshot = Snapshot {
        last: take_position(words)?,
        configuration: take_configuration(words)?,
        data: to_bytes(take_list(words, Words::next)?),
    };
    let mut log = Log::new();
    log.reset(take_position(words)?);
    log.extend(take_list(words, take_entry)?);
    Some(Stable {
        hard_state,
        snapshot: snapshot.into(),
        log,
    })
}

/// Encodes a write without a snapshot. For a write with a snapshot, the disk creates a new file.
pub(crate) fn write_to_words(write: &Write<Add>) -> Vec<u64> {
    let mut words = Vec::new();
    words.push(u64::from(write.hard_state.is_some()));
    if let Some(hard_state) = write.hard_state {
        put_hard_state(&mut words, hard_state);
    }
    words.push(u64::from(write.suffix.is_some()));
    if let Some(Suffix { first_index, entries }) = &write.suffix {
        words.push(first_index.0);
        put_list(&mut words, entries.iter().collect(), put_entry);
    }
    words
}

pub(crate) fn write_from_words(mut words: Words) -> Option<Write<Add>> {
    let words = &mut words;
    let mut write = Write::default();
    if words.next()? == PRESENT {
        write.hard_state = Some(take_hard_state(words)?);
    }
    if words.next()? == PRESENT {
        write.suffix = Some(Suffix {
            first_index: Index(words.next()?),
            entries: take_list(words, take_entry)?.into(),
        });
    }
    Some(write)
}

fn put_hard_state(words: &mut Vec<u64>, hard_state: HardState) {
    let HardState {
        current_term,
        voted_for,
    } = hard_state;
    // Zero means "no vote", because no server in this example has that ID.
    words.extend([current_term.0, voted_for.map_or(0, |id| id.0)]);
}

fn take_hard_state(words: &mut Words) -> Option<HardState> {
    Some(HardState {
        current_term: Term(words.next()?),
        voted_for: Some(words.next()?).filter(|&id| id != 0).map(NodeId),
    })
}

fn put_position(words: &mut Vec<u64>, position: Position) {
    words.extend([position.term.0, position.index.0]);
}

fn take_position(words: &mut Words) -> Option<Position> {
    Some(Position {
        term: Term(words.next()?),
        index: Index(words.next()?),
    })
}

fn put_entry(words: &mut Vec<u64>, entry: &Entry<Add>) {
    words.push(entry.term.0);
    match &entry.payload {
        Payload::NoOp => words.push(NO_OP),
        Payload::Command(Add { client, serial }) => words.extend([COMMAND, client.0, serial.0]),
        Payload::Configuration(configuration) => {
            words.push(CONFIGURATION);
            put_configuration(words, configuration);
        }
    }
}

fn take_entry(words: &mut Words) -> Option<Entry<Add>> {
    let term = Term(words.next()?);
    let payload = match words.next()? {
        NO_OP => Payload::NoOp,
        COMMAND => Payload::Command(Add {
            client: ClientId(words.next()?),
            serial: Serial(words.next()?),
        }),
        CONFIGURATION => Payload::Configuration(take_configuration(words)?),
        _ => return None,
    };
    Some(Entry { term, payload })
}

fn put_configuration(words: &mut Vec<u64>, configuration: &Configuration) {
    for ids in [
        configuration.voters(),
        configuration.outgoing(),
        configuration.learners(),
    ] {
        put_list(words, ids.to_vec(), |words, id| words.push(id.0));
    }
}

fn take_configuration(words: &mut Words) -> Option<Configuration> {
    let mut ids = || take_list(words, |words| words.next().map(NodeId));
    let voters = ids()?;
    let outgoing = ids()?;
    let learners = ids()?;
    let next = Configuration::new(voters).with_learners(learners);
    // If `outgoing` is empty, the result equals `next` and is not joint.
    Some(Configuration::new(outgoing).joint_with(&next))
}

fn put_list<T>(words: &mut Vec<u64>, list: Vec<T>, put: impl Fn(&mut Vec<u64>, T)) {
    words.push(list.len() as u64);
    list.into_iter().for_each(|item| put(words, item));
}

fn take_list<T>(words: &mut Words, take: impl Fn(&mut Words) -> Option<T>) -> Option<Vec<T>> {
    let length = words.next()?;
    (0..length).map(|_| take(words)).collect()
}
