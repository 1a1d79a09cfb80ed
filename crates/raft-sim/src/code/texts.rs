//! Compact encodings for keys and values, which repeat or count up in a recording, and for the page's write button.
//!
//! The writer and the reader keep the same `context`: the last number and the *words*, or non-numeric strings, seen so
//! far. Both must update it in the same way, because each string is encoded relative to it.

use std::sync::Arc;

use super::CodeProblem;
use super::codec::{Codec, Reader, Writer, unzigzag, zigzag};
use crate::Command;

/// Word lengths that fit into this many bits get the shortest encoding.
const SHORT_LENGTH_BITS: u32 = 2;

/// Writes a command. The page's write button puts `x=1`, `x=2` and so on, so a put that continues such a series takes a
/// single bit.
pub(super) fn put_command(command: &Command, w: &mut Writer) {
    let is_next_write = *command == w.context.next_write();
    is_next_write.put(w);
    if is_next_write {
        w.context.number = w.context.number.wrapping_add(1);
    } else {
        command.put(w);
    }
    w.context.note(command);
}

/// Reads what [`put_command`] has written.
pub(super) fn take_command(r: &mut Reader<'_>) -> Command {
    // The first bit says whether this is the predicted put.
    if bool::take(r) {
        let command = r.context.next_write();
        r.context.number = r.context.number.wrapping_add(1);
        return command;
    }
    let command = Command::take(r);
    r.context.note(&command);
    command
}

/// A string starts with a bit that says whether it is a word.
///
/// A number is written as its distance from the previous number's successor: after "7", "8" is written as 0. A word is
/// written as its position among the known words. The position just past the end introduces a new word, whose length
/// and bytes follow.
impl Codec for Arc<str> {
    fn put(&self, w: &mut Writer) {
        let number = as_number(self);
        number.is_none().put(w);
        if let Some(number) = number {
            let ahead = number.wrapping_sub(w.context.number.wrapping_add(1));
            w.bits.number(zigzag(ahead), 0);
            w.context.number = number;
            return;
        }

        let known_position = w.context.words.iter().position(|word| word == self);
        w.bits.number(known_position.unwrap_or(w.context.words.len()) as u64, 0);
        if known_position.is_none() {
            w.bits.number(self.len() as u64, SHORT_LENGTH_BITS);
            for byte in self.bytes() {
                w.bits.bits(byte.into(), 8);
            }
            w.context.words.push(self.clone());
        }
    }

    fn take(r: &mut Reader<'_>) -> Arc<str> {
        let is_word = bool::take(r);
        if !is_word {
            let ahead = unzigzag(r.bits.number(0));
            r.context.number = ahead.wrapping_add(r.context.number.wrapping_add(1));
            return r.context.number.to_string().into();
        }

        let tag = r.bits.number(0);
        let word_count = r.context.words.len() as u64;
        if tag > word_count {
            r.bits.fail(CodeProblem::Unknown { what: "text", tag });
            return "".into();
        }
        if tag == word_count {
            let word = take_word(r);
            r.context.words.push(word);
        }
        r.context.words[tag as usize].clone()
    }
}

/// Reads a string that has not appeared before.
fn take_word(r: &mut Reader<'_>) -> Arc<str> {
    let mut bytes = Vec::new();
    for _ in 0..r.bits.number(SHORT_LENGTH_BITS) {
        bytes.push(r.bits.bits(8) as u8);
        if r.bits.check().is_err() {
            break;
        }
    }
    let word = String::from_utf8(bytes).unwrap_or_else(|_| {
        r.bits.fail(CodeProblem::NotUtf8);
        String::new()
    });
    if as_number(&word).is_some() {
        r.bits.fail(CodeProblem::NumberAsText);
    }
    word.into()
}

/// Parses a string as a number, provided that formatting the number gives the same string back.
fn as_number(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number: &u64| number.to_string() == text)
}
