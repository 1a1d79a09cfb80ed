//! Checks that a template's braces are balanced and that its placeholders match its arguments.
//!
//! The built-in templates are checked at compile time. A `const fn` cannot use iterators or `format!`, so these
//! functions walk through bytes with `while` loops.

use super::Template;

const ARGS_MAX: usize = 16;
/// A longer error message is cut off.
const MESSAGE_BYTES_MAX: usize = 200;

/// Fails at compile time unless the templates of a topic use each of their arguments, and no others.
pub const fn check(topic: &str, templates: &[Template]) {
    let mut index = 0;
    while index < templates.len() {
        let Template { name, args, texts } = &templates[index];
        let [english, chinese] = *texts;
        check_text(&["the English text ", topic, "::", name], english, args);
        check_text(&["the Chinese text ", topic, "::", name], chinese, args);
        index += 1;
    }
}

/// Panics if a template is wrong. The message begins with the pieces of `label`, which name the text.
pub(super) const fn check_text(label: &[&str], template: &str, args: &[&str]) {
    let text = template.as_bytes();
    if text.is_empty() {
        fail(label, " is empty");
    }

    let mut is_used = [false; ARGS_MAX];
    let mut at = 0;
    while at < text.len() {
        if text[at] == b'}' {
            fail(label, " closes a brace that it has not opened");
        }
        if text[at] == b'{' {
            let name_start = at + 1;
            while at < text.len() && !matches!(text[at], b'}' | b':' | b'|') {
                at += 1;
            }
            match arg_index(text, name_start, at, args) {
                Some(index) => is_used[index] = true,
                None => fail(label, " names an argument that does not exist"),
            }

            // Skip the rest of the placeholder, such as `:ms`.
            while at < text.len() && text[at] != b'}' {
                at += 1;
            }
            if at == text.len() {
                fail(label, " does not close a brace");
            }
        }
        at += 1;
    }

    let mut index = 0;
    while index < args.len() {
        if !is_used[index] {
            fail(label, " leaves out an argument");
        }
        index += 1;
    }
}

/// The index of the argument whose name is `text[from..to]`.
const fn arg_index(text: &[u8], from: usize, to: usize, args: &[&str]) -> Option<usize> {
    let mut index = 0;
    while index < args.len() {
        let name = args[index].as_bytes();
        let mut matched = 0;
        while matched < name.len() && from + matched < to && name[matched] == text[from + matched] {
            matched += 1;
        }
        if matched == name.len() && from + matched == to {
            return Some(index);
        }
        index += 1;
    }
    None
}

/// Joins the message by hand, because a panic at compile time formats only a single string.
const fn fail(label: &[&str], problem: &str) -> ! {
    let mut message = [0; MESSAGE_BYTES_MAX];
    let mut len = 0;
    let mut piece = 0;
    while piece < label.len() {
        len = append(&mut message, len, label[piece]);
        piece += 1;
    }
    len = append(&mut message, len, problem);

    match str::from_utf8(message.split_at(len).0) {
        Ok(message) => panic!("{}", message),
        Err(_) => panic!("a text is wrong"),
    }
}

/// Copies as much of `text` as fits after the buffer's first `len` bytes, and returns the new length.
const fn append(buffer: &mut [u8], len: usize, text: &str) -> usize {
    let mut copied = 0;
    while copied < text.len() && len + copied < buffer.len() {
        buffer[len + copied] = text.as_bytes()[copied];
        copied += 1;
    }
    len + copied
}
