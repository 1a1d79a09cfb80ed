//! The same checks as the fuzz target with random bytes, and with codes of which some bits are changed. They run on any
//! compiler, with all other tests.
//!
//! A fuzzer learns which bytes reach new code; this test does not.

// `pub` is needed where this is a crate of its own, for the fuzzer.
#[allow(unreachable_pub)]
#[path = "src/lib.rs"]
mod any_code;

use raft_core::Random;

#[test]
fn any_bytes_are_a_recording_or_an_error() {
    let mut random = Random::new(1);
    for _ in 0..10_000 {
        let length = random.between(0, 300);
        let bytes: Vec<u8> = (0..length).map(|_| random.between(0, 255) as u8).collect();
        any_code::read(&bytes);
    }
}

#[test]
fn a_code_with_a_few_changes_is_a_recording_or_an_error() {
    let mut random = Random::new(1);
    let golden = include_str!("../tests/codes.txt").lines();
    let codes: Vec<&str> = golden.filter(|line| line.starts_with('v')).collect();
    for _ in 0..10_000 {
        let mut code = codes[random.between(0, codes.len() as u64 - 1) as usize]
            .as_bytes()
            .to_vec();
        for _ in 0..random.between(1, 3) {
            let offset = random.between(3, code.len() as u64 - 1) as usize;
            code[offset] = any_code::base64url(&[random.between(0, 255) as u8]).as_bytes()[0];
        }
        any_code::read(&code);
    }
}

/// A few bits that could claim to need much memory.
#[test]
fn much_of_the_same_takes_little_memory() {
    for byte in 0..=255 {
        any_code::read(&vec![byte; 60_000]);
        // After a valid start: a seed of one byte, the usual configuration, and a huge number of commands.
        let head = [0x04, 0x00, 0x00, 0x03, 0xfe];
        any_code::read(&[&head[..], &vec![byte; 60_000]].concat());
    }
}
