//! Interprets the fuzzer's bytes: as the text of a code, and as the content of one, also deflated.
//!
//! Every code that is decoded can be simulated, takes little memory, and can be encoded again.

use std::mem::size_of_val;

use raft_core::{Change, NodeId};
use raft_sim::{Code, Command, Operation, kv};

/// The most memory that a decoded code can take, in bytes.
const MEMORY_MAX: usize = 8 << 20;

/// Reads the bytes in each of these forms.
pub fn read(bytes: &[u8]) {
    check(&String::from_utf8_lossy(bytes));
    check(&format!("v1.{}", base64url(bytes)));
    // The marks of deflated content and of the only supported block type, so that the fuzzer does not need to find
    // them.
    if let Some((first, rest)) = bytes.split_first() {
        check(&format!("v1.{}", base64url(&[&[1, first & !7 | 0b011], rest].concat())));
    }
}

fn check(text: &str) {
    let Ok(code) = Code::decode(text) else {
        return;
    };
    assert_eq!(
        code.recording.config.check(),
        Ok(()),
        "a cluster that cannot be simulated"
    );
    assert!(
        memory(&code) <= MEMORY_MAX,
        "{} bytes of memory for {text}",
        memory(&code)
    );
    let again = Code::decode(&code.encode());
    assert_eq!(again.as_ref(), Ok(&code), "the code of what was read from {text}");
}

/// The memory of a recording, without the overhead of the allocator.
fn memory(code: &Code) -> usize {
    let commands = &code.recording.commands;
    let behind = commands
        .iter()
        .map(|(_, command)| memory_behind(command))
        .sum::<usize>();
    commands.capacity() * size_of_val(&commands[..commands.len().min(1)]) + behind
}

fn memory_behind(command: &Command) -> usize {
    let ids = |ids: &[NodeId]| size_of_val(ids);
    match command {
        Command::Partition { groups } => {
            size_of_val(&groups[..]) + groups.iter().map(|group| ids(group)).sum::<usize>()
        }
        // Texts that occur several times are shared, so this is an upper bound.
        Command::Ask { operation, .. } => match operation {
            Operation::Write(kv::Write::Put { value, .. }) => value.len().min(20),
            Operation::Write(kv::Write::CompareAndSet { value, .. }) => 2 * value.len().min(20),
            Operation::Read { .. } => 0,
        },
        Command::ChangeMembers {
            change: Change::Replace(configuration),
        }
        | Command::ChangeMembersAt {
            change: Change::Replace(configuration),
            ..
        } => ids(configuration.voters()) + ids(configuration.outgoing()) + ids(configuration.learners()),
        Command::SetSettings(settings) | Command::SetServerSettings { settings, .. } => size_of_val(&**settings),
        _ => 0,
    }
}

/// Encodes bytes like a code.
pub fn base64url(bytes: &[u8]) -> String {
    let letters = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let bit = |offset: usize| {
        bytes
            .get(offset / 8)
            .map_or(0, |byte| usize::from(byte >> (7 - offset % 8) & 1))
    };
    let letter = |offset: usize| letters[(0..6).fold(0, |six, nth| six << 1 | bit(offset + nth))];
    (0..bytes.len() * 8)
        .step_by(6)
        .map(|offset| char::from(letter(offset)))
        .collect()
}
