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

use std::fmt::Display;
use std::iter;

use self::etcd::EtcdWriter;
use self::markers::Marker;
use crate::history::ServerId;
use crate::json::quoted;
use crate::problem::{self, Skipped};
use crate::runs::RunMarkers;
use crate::statement::{Format, Statements};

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

/// A JSON object that is being written. Its values must already be JSON.
#[derive(Default)]
struct Object {
    fields: Vec<String>,
}

impl Object {
    fn add(&mut self, name: &str, value: impl Display) {
        self.fields.push(format!("\"{name}\":{value}"));
    }

    fn add_some(&mut self, name: &str, value: Option<impl Display>) {
        if let Some(value) = value {
            self.add(name, value);
        }
    }

    fn finish(self) -> String {
        format!("{{{}}}", self.fields.join(","))
    }
}

fn list(items: impl IntoIterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(","))
}

fn server_name(statements: &Statements, server: ServerId) -> String {
    quoted(&statements.servers[usize::from(server.0)])
}

fn server_names(statements: &Statements, servers: &[ServerId]) -> String {
    list(servers.iter().map(|&server| server_name(statements, server)))
}
