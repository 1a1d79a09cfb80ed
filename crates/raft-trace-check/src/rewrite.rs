//! Writes a trace anew from what was read, for a link or a report.
//!
//! A trace file is often a program's whole log, with passwords in lines and fields that the page never shows. The
//! *rewritten* trace is made from the [`Statements`] and not from the file's text, so it holds only what the reader has
//! understood. Each event stays on its line, and the other lines are empty. Reading it gives the same histories and the
//! same verdict.
//!
//! `native` and `etcd` write the events, each in the format in which it came. `markers` writes what no event can say.

mod etcd;
pub(crate) mod markers;
mod native;

use std::iter;

use serde::{Serialize, Serializer};
use serde_json::value::{RawValue, to_raw_value};

use self::etcd::EtcdWriter;
use self::markers::Marker;
use crate::history::ServerId;
use crate::problem::{self, Skipped};
use crate::runs::RunMarkers;
use crate::statement::{Format, Statements};
use crate::time;

/// Everything that was read from a file.
pub(crate) struct Contents<'a> {
    pub(crate) statements: &'a Statements,
    pub(crate) marks: &'a RunMarkers,
    pub(crate) skipped: &'a [Skipped],
    pub(crate) first_unread_line: Option<u32>,
    pub(crate) lines: u32,
}

impl Contents<'_> {
    /// The rewritten trace, or `None` if it is longer than `bytes_max`.
    pub(crate) fn rewrite(&self, bytes_max: usize) -> Option<String> {
        let statements = self.statements;
        let mut output = Output {
            text: String::new(),
            line: 1,
            bytes_max,
        };
        let mut message_ids = native::MessageIds::default();
        let mut etcd = EtcdWriter::default();
        let mut markers = markers::of_runs(self.marks, statements.records.len())
            .into_iter()
            .peekable();
        let mut run = None;

        for (position, record) in statements.records.iter().enumerate() {
            while let Some((switch, marker)) = markers.next_if(|(switch, _)| switch.record <= position) {
                run = Some(switch.run);
                output.write(record.line, &marker.to_json())?;
            }
            let event = match record.format {
                Format::Native => native::event(statements, position, &mut message_ids),
                Format::Etcd => etcd.event(statements, position, run),
            };
            output.write(record.line, &event)?;
        }

        // Even a run without events matters: a file that marks its runs is not searched for unmarked ones.
        for (_, marker) in markers {
            output.write(self.lines, &marker.to_json())?;
        }
        if !self.skipped.is_empty() || self.first_unread_line.is_some() {
            let marker = Marker::Skipped {
                skipped: problem::without_own_names(self.skipped),
                first_unread_line: self.first_unread_line,
            };
            output.write(self.lines, &marker.to_json())?;
        }
        output.write(self.lines.saturating_add(1), "")?;
        Some(output.text)
    }
}

struct Output {
    text: String,
    /// The number of the line that `text` ends in.
    line: u32,
    bytes_max: usize,
}

impl Output {
    /// Appends an object to a line, after any that are already there. Returns `None` if the text would get too long.
    fn write(&mut self, line: u32, object: &str) -> Option<()> {
        let line_feeds = line.saturating_sub(self.line);
        if self.text.len() + line_feeds as usize + object.len() > self.bytes_max {
            return None;
        }
        self.text.extend(iter::repeat_n('\n', line_feeds as usize));
        self.text.push_str(object);
        self.line += line_feeds;
        Some(())
    }
}

/// A JSON object that is being written. Unlike a map, it keeps its fields in order and can repeat a name, as an event
/// in the original file can.
#[derive(Default)]
struct Object {
    fields: Vec<(&'static str, Box<RawValue>)>,
}

impl Object {
    fn add(&mut self, name: &'static str, value: impl Serialize) {
        self.fields
            .push((name, to_raw_value(&value).expect("all keys are strings")));
    }

    fn add_some(&mut self, name: &'static str, value: Option<impl Serialize>) {
        if let Some(value) = value {
            self.add(name, value);
        }
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).expect("all keys are strings")
    }
}

impl Serialize for Object {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.fields.iter().map(|(name, value)| (name, value)))
    }
}

/// A time as a number of seconds. A float would lose the nanoseconds of a Unix time.
fn seconds(at_ns: i64) -> Box<RawValue> {
    RawValue::from_string(time::in_seconds(at_ns)).expect("a decimal number")
}

fn server_name(statements: &Statements, server: ServerId) -> &str {
    &statements.servers[usize::from(server.0)]
}

fn server_names<'a>(statements: &'a Statements, servers: &[ServerId]) -> Vec<&'a str> {
    servers.iter().map(|&server| server_name(statements, server)).collect()
}
