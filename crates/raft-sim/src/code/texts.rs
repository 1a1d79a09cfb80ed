//! Compact encodings for keys and values, which repeat or count up in a recording, and for the page's write button.
//!
//! The writer and the reader keep the same `context`: the last number and the *words*, or non-numeric strings, seen so
//! far. Both must update it in the same way, because each string is encoded relative to it.
//!
//! In function names, `put` encodes and `take` decodes, as in [`Codec`].

use std::sync::Arc;

use super::CodeProblem;
use super::codec::{Codec, Reader, Writer, unzigzag, zigzag};
use crate::Command;

/// The `min_bits` for distances and positions. These are usually zero, which then takes a single bit.
const USUALLY_ZERO: u32 = 0;
/// The `min_bits` for a word's length: lengths up to 3 get the shortest encoding.
const SHORT_LENGTH_BITS: u32 = 2;

/// Encodes a command. The page's write button sets `x=1`, `x=2` and so on, so the context predicts that the last write
/// is repeated with the next number. One bit says whether the prediction is right. If not, the whole command follows.
pub(super) fn put_command(command: &Command, w: &mut Writer) {
    let is_predicted = matches!(command, Command::Ask { .. }) && *command == w.context.next_write();
    is_predicted.put(w);
    if is_predicted {
        // The value is not encoded, but it still becomes the last number.
        w.context.number = w.context.number.wrapping_add(1);
    } else {
        command.put(w);
    }
    w.context.note(command);
}

/// Reads what [`put_command`] has written.
pub(super) fn take_command(r: &mut Reader<'_>) -> Command {
    let is_predicted = bool::take(r);
    if is_predicted {
        // There is nothing to `note`: the client, the server and the key come from the context.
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
        let is_word = number.is_none();
        is_word.put(w);
        if let Some(number) = number {
            let predicted = w.context.number.wrapping_add(1);
            // Zigzag encoding keeps a small negative distance short.
            w.bits.number(zigzag(number.wrapping_sub(predicted)), USUALLY_ZERO);
            w.context.number = number;
            return;
        }

        if let Some(position) = w.context.words.iter().position(|word| word == self) {
            w.bits.number(position as u64, USUALLY_ZERO);
        } else {
            w.bits.number(w.context.words.len() as u64, USUALLY_ZERO);
            put_word(self, w);
            w.context.words.push(self.clone());
        }
    }

    fn take(r: &mut Reader<'_>) -> Arc<str> {
        let is_word = bool::take(r);
        if !is_word {
            let predicted = r.context.number.wrapping_add(1);
            let distance = unzigzag(r.bits.number(USUALLY_ZERO));
            r.context.number = predicted.wrapping_add(distance);
            return r.context.number.to_string().into();
        }

        let position = r.bits.number(USUALLY_ZERO);
        let word_count = r.context.words.len() as u64;
        if position > word_count {
            r.bits.fail(CodeProblem::Unknown {
                what: "text",
                tag: position,
            });
            return "".into();
        }
        if position == word_count {
            let word = take_word(r);
            r.context.words.push(word);
        }
        r.context.words[position as usize].clone()
    }
}

/// Writes a word that has not appeared before: its length, and then its bytes.
fn put_word(word: &str, w: &mut Writer) {
    w.bits.number(word.len() as u64, SHORT_LENGTH_BITS);
    for byte in word.bytes() {
        w.bits.bits(byte.into(), 8);
    }
}

/// Reads what [`put_word`] has written.
fn take_word(r: &mut Reader<'_>) -> Arc<str> {
    let mut bytes = Vec::new();
    for _ in 0..r.bits.number(SHORT_LENGTH_BITS) {
        bytes.push(r.bits.bits(8) as u8);
        // A damaged code can claim any length, so stop at the end of the input.
        if r.bits.check().is_err() {
            break;
        }
    }
    let word = String::from_utf8(bytes).unwrap_or_else(|_| {
        r.bits.fail(CodeProblem::NotUtf8);
        String::new()
    });
    // The writer never encodes a number as a word.
    if as_number(&word).is_some() {
        r.bits.fail(CodeProblem::NumberAsText);
    }
    word.into()
}

/// Parses a string as a number, provided that formatting the number gives the same string back.
fn as_number(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number: &u64| number.to_string() == text)
}
