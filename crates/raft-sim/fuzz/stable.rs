//! Runs the fuzzer's checks as ordinary tests on stable Rust. They decode *codes*, the text form of a recording in a
//! link, from random bytes and from valid codes with a few letters changed.
//!
//! Unlike the fuzzer, these tests are not guided by coverage.

// The fuzzer builds the same file as a library, so its functions must be `pub`.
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
            // Replace a letter after the three-byte prefix `v1.` with a random base64url letter.
            let offset = random.between(3, code.len() as u64 - 1) as usize;
            code[offset] = any_code::base64url(&[random.between(0, 255) as u8]).as_bytes()[0];
        }
        any_code::read(&code);
    }
}

/// A long run of one byte can decode as huge counts and lengths, which must not cause huge allocations.
#[test]
#[ignore = "slow"]
fn much_of_the_same_takes_little_memory() {
    for byte in 0..=255 {
        any_code::read(&vec![byte; 60_000]);
        // After a valid start: a seed of one byte, the usual configuration, and a huge number of commands.
        let head = [0x04, 0x00, 0x00, 0x03, 0xfe];
        any_code::read(&[&head[..], &vec![byte; 60_000]].concat());
    }
}
