//! Splits text into lines with any line ending, and strips color codes. JSON spread over several lines is joined into
//! one.
//!
//! The text arrives in pieces of any size through `push`, and `finish` flushes the rest. A line that leaves a brace
//! open and ends in `{`, `[` or `,` starts an [`OpenObject`], which collects lines until its braces balance.

use std::borrow::Cow;
use std::mem;

use crate::limits::{Limits, TooLarge};

const ESCAPE: u8 = 0x1b;
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Receives each line that is not empty, with its number.
type LineSink<'a> = &'a mut dyn FnMut(&[u8], u32) -> Result<(), TooLarge>;

#[derive(Debug, Default)]
pub(crate) struct Lines {
    /// The number of complete lines so far.
    pub(crate) count: u32,
    /// The beginning of a line whose end has not been read yet.
    partial_line: Vec<u8>,
    /// Whether a line feed has been seen. From then on a carriage return ends no line, as in editors.
    has_line_feeds: bool,
    /// Whether the last line ended in a carriage return, so that a line feed right after it ends no further line.
    follows_return: bool,
    open: Option<OpenObject>,
    limits: Limits,
}

/// A JSON object that continues on the next line.
#[derive(Debug)]
struct OpenObject {
    text: Vec<u8>,
    /// The number of the line on which the object begins.
    line: u32,
    /// How many braces are still open.
    depth: i64,
}

impl Lines {
    pub(crate) fn new(limits: Limits) -> Lines {
        Lines {
            limits,
            ..Lines::default()
        }
    }

    /// Passes the lines that `bytes` completes to `out`, and keeps the unfinished rest for the next call.
    pub(crate) fn push(&mut self, mut bytes: &[u8], out: LineSink<'_>) -> Result<(), TooLarge> {
        while let Some(end) = bytes.iter().position(|&byte| self.is_line_ending(byte)) {
            self.check_len(end)?;

            // The first "\r\n" is found as two line endings, and the empty text between them is not a line. After that,
            // only "\n" ends a line, and the "\r" is trimmed as whitespace.
            let is_feed = bytes[end] == b'\n';
            let completes_crlf = is_feed && self.follows_return && end == 0;
            self.follows_return = !is_feed;
            self.has_line_feeds |= is_feed;

            // A line needs copying only if it began in an earlier piece.
            if !self.partial_line.is_empty() {
                let mut whole = mem::take(&mut self.partial_line);
                whole.extend_from_slice(&bytes[..end]);
                self.end_line(&whole, out)?;
            } else if !completes_crlf {
                self.end_line(&bytes[..end], out)?;
            }
            bytes = &bytes[end + 1..];
        }
        self.check_len(bytes.len())?;
        self.partial_line.extend_from_slice(bytes);
        Ok(())
    }

    fn is_line_ending(&self, byte: u8) -> bool {
        byte == b'\n' || (byte == b'\r' && !self.has_line_feeds)
    }

    /// Checks that the current line, together with the object that it may continue, can take `more` bytes.
    fn check_len(&self, more: usize) -> Result<(), TooLarge> {
        let (line, open_len) = match &self.open {
            Some(open) => (open.line, open.text.len()),
            None => (self.count.saturating_add(1), 0),
        };
        let bytes_max = self.limits.line_bytes;
        if open_len + self.partial_line.len() + more > bytes_max {
            return Err(TooLarge::Line { line, bytes_max });
        }
        Ok(())
    }

    /// Passes on a last line that has no line ending, and an object that was never closed.
    pub(crate) fn finish(&mut self, out: LineSink<'_>) -> Result<(), TooLarge> {
        let partial_line = mem::take(&mut self.partial_line);
        if !partial_line.is_empty() {
            self.end_line(&partial_line, out)?;
        }
        if let Some(open) = self.open.take() {
            out(&open.text, open.line)?;
        }
        Ok(())
    }

    /// Counts a complete line, cleans it and passes it on.
    fn end_line(&mut self, line: &[u8], out: LineSink<'_>) -> Result<(), TooLarge> {
        self.count = self.count.saturating_add(1);
        if self.count as usize > self.limits.lines {
            return Err(TooLarge::Lines { max: self.limits.lines });
        }
        let line = without_colors(line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line));
        self.join_or_emit(line.trim_ascii(), out)
    }

    /// Passes a trimmed line to `out`. The lines of a multiline object are held back, and passed as one when it ends.
    fn join_or_emit(&mut self, line: &[u8], out: LineSink<'_>) -> Result<(), TooLarge> {
        if let Some(mut open) = self.open.take() {
            if open.continues_with(line) {
                open.text.push(b'\n');
                open.text.extend_from_slice(line);
                open.depth += brace_balance(line);
                if open.depth <= 0 {
                    return out(&open.text, open.line);
                }
                self.open = Some(open);
                return Ok(());
            }
            // The object was cut off. Pass on what there is of it, and treat this line as a new one.
            out(&open.text, open.line)?;
        }

        match line.last() {
            None => (),
            Some(b'{' | b'[' | b',') if brace_balance(line) > 0 => {
                self.open = Some(OpenObject {
                    text: line.to_vec(),
                    line: self.count,
                    depth: brace_balance(line),
                });
            }
            Some(_) => out(line, self.count)?,
        }
        Ok(())
    }
}

impl OpenObject {
    /// Whether a line can be the next part of this object. An object that was cut off must not swallow the next event,
    /// or the `=== ` line with which Go announces a test.
    fn continues_with(&self, line: &[u8]) -> bool {
        match line.first() {
            // A blank line, a key or a closing bracket cannot begin an event.
            None | Some(b'"' | b'}' | b']') => true,
            // An opening bracket can begin an event, so it belongs here only where an array's next item is expected.
            Some(b'{' | b'[') => {
                let text = self.text.trim_ascii_end();
                text.ends_with(b"[") || text.ends_with(b"},") || text.ends_with(b"],")
            }
            // This is a bare value such as a number, unless it looks like an event with a prefix or like Go's line.
            Some(_) => !line.contains(&b'{') && !line.starts_with(b"=== "),
        }
    }
}

/// How many more braces a line opens than it closes, outside of strings.
fn brace_balance(line: &[u8]) -> i64 {
    let mut depth = 0;
    let mut is_in_string = false;
    let mut bytes = line.iter();
    while let Some(byte) = bytes.next() {
        match byte {
            // Skip the escaped byte, which may be a quote.
            b'\\' => drop(bytes.next()),
            b'"' => is_in_string = !is_in_string,
            b'{' if !is_in_string => depth += 1,
            b'}' if !is_in_string => depth -= 1,
            _ => (),
        }
    }
    depth
}

/// Removes ANSI color codes such as `\x1b[31m`.
fn without_colors(line: &[u8]) -> Cow<'_, [u8]> {
    if !line.contains(&ESCAPE) {
        return Cow::Borrowed(line);
    }
    let mut parts = line.split(|&byte| byte == ESCAPE);
    let mut plain = parts.next().unwrap_or_default().to_vec();
    for part in parts {
        // A color code runs from `[` to the first letter.
        let code_len = match part.iter().position(u8::is_ascii_alphabetic) {
            Some(letter) if part.starts_with(b"[") => letter + 1,
            _ => 0,
        };
        plain.extend_from_slice(&part[code_len..]);
    }
    Cow::Owned(plain)
}
