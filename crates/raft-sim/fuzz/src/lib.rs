//! The fuzzer's checks for decoding a *code*, the text form of a recording in a link (`v1.` followed by base64url).
//!
//! Decoding must never panic. A code that decodes must have a valid configuration, take little memory, and survive
//! being encoded and decoded again.

use std::mem::size_of_val;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use raft_core::{Change, NodeId};
use raft_sim::{Code, Command, Operation, kv};

/// The most memory that a decoded code can take, in bytes.
const MEMORY_MAX: usize = 8 << 20;

/// The first byte of a code whose content is deflated.
const DEFLATED: u8 = 1;

/// The three header bits of a final deflate block that uses the fixed Huffman codes.
const FINAL_FIXED_BLOCK: u8 = 0b011;

/// The number of decimal digits in `u64::MAX`.
const DIGITS_MAX: usize = 20;

/// Tries the bytes as a code's text, as its plain content, and as its deflated content.
pub fn read(bytes: &[u8]) {
    check(&String::from_utf8_lossy(bytes));
    check(&format!("v1.{}", base64url(bytes)));
    // Supply a valid deflate header, so that the fuzzer does not need to find one.
    if let Some((first, rest)) = bytes.split_first() {
        let block_start = (first & !0b111) | FINAL_FIXED_BLOCK;
        check(&format!("v1.{}", base64url(&[&[DEFLATED, block_start], rest].concat())));
    }
}

/// Decodes a text and checks the result. Rejecting the text is always acceptable.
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
    let on_heap = commands.iter().map(|(_, command)| heap_bytes(command)).sum::<usize>();
    let bytes_per_command = commands.first().map_or(0, size_of_val);
    commands.capacity() * bytes_per_command + on_heap
}

/// Estimates the memory that a command owns beyond its own size.
fn heap_bytes(command: &Command) -> usize {
    let id_bytes = |ids: &[NodeId]| size_of_val(ids);
    match command {
        Command::Partition { groups } => {
            size_of_val(&groups[..]) + groups.iter().map(|group| id_bytes(group)).sum::<usize>()
        }
        // Only numeric values are allocated anew for each command. Other strings are stored once and shared.
        Command::Ask { operation, .. } => match operation {
            Operation::Write(kv::Write::Put { value, .. }) => value.len().min(DIGITS_MAX),
            // Count the expected value as if it were as long as the new one.
            Operation::Write(kv::Write::CompareAndSet { value, .. }) => 2 * value.len().min(DIGITS_MAX),
            Operation::Read { .. } => 0,
        },
        Command::ChangeMembers {
            change: Change::Replace(configuration),
        }
        | Command::ChangeMembersAt {
            change: Change::Replace(configuration),
            ..
        } => id_bytes(configuration.voters()) + id_bytes(configuration.outgoing()) + id_bytes(configuration.learners()),
        Command::SetSettings(settings) | Command::SetServerSettings { settings, .. } => size_of_val(&**settings),
        _ => 0,
    }
}

/// Encodes bytes as the letters of a code.
pub fn base64url(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}
