//! Reads a trace file incrementally, in two stages.
//!
//! A [`Reader`] takes bytes in pieces of any size, and parses the lines into *statements*: the facts that they state. A
//! [`Loading`] then builds a history for each *run*, which is the life of one cluster.
//!
//! In the reader, each part passes its output to the next one through a callback:
//!
//! ```text
//! bytes -> Decoder -> text -> Lines -> lines -> Objects -> Statements
//! ```

use playground_text::Text;

use crate::builder::Builder;
use crate::decode::Decoder;
use crate::history::History;
use crate::limits::{Limits, TooLarge};
use crate::lines::Lines;
use crate::objects::Objects;
use crate::order;
use crate::other_logs::OtherLog;
use crate::problem::{Problem, Skipped};
use crate::rewrite::Contents;
use crate::runs::{self, RunLines, RunMarkers};
use crate::statement::Statements;
use crate::unread;

/// What a file contains.
#[derive(Debug, Default)]
pub struct Trace {
    /// The runs, in the order of the file.
    pub runs: Vec<Run>,
    /// What could not be read.
    pub skipped: Vec<Skipped>,
    /// The first line with an event that could not be read in full, which may hide a violation. Lines that are not
    /// events, such as the program's other output, don't count.
    pub first_unread_line: Option<u32>,
    /// How many lines the file has.
    pub lines: u32,
    /// If the file has no events because it is another well-known kind of log: a sentence that says what to do instead.
    pub hint: Option<Text>,
}

/// One run of a cluster: a test, for example.
#[derive(Debug, Default)]
pub struct Run {
    /// The run's name, if the file gives one.
    pub name: Option<String>,
    /// The line at which all servers restarted with empty logs, if that is the only sign of a new run. The servers may
    /// instead have lost state that they should have kept.
    pub guessed_at: Option<u32>,
    /// The run's events.
    pub history: History,
}

/// Reads a trace. Unlike [`read()`](crate::read), it accepts a file of any size.
///
/// ```
/// let mut reader = raft_trace_check::Reader::default();
/// reader.push(b"{\"t\":0.1,\"server\":\"S1\",\"role\":\"leader\",\"te");
/// reader.push(b"rm\":1}\n");
/// let trace = reader.finish();
/// assert_eq!(trace.runs[0].history.events().len(), 1);
/// ```
#[derive(Debug)]
pub struct Reader {
    decoder: Decoder,
    lines: Lines,
    objects: Objects,
    limits: Limits,
    too_large: Option<TooLarge>,
}

impl Default for Reader {
    fn default() -> Reader {
        Reader::with_limits(Limits::default())
    }
}

impl Reader {
    /// A reader that stops at the first limit that the file exceeds. Its [`Loading`] then has no runs.
    #[doc(hidden)]
    #[must_use]
    pub fn with_limits(limits: Limits) -> Reader {
        Reader {
            decoder: Decoder::new(limits.file_bytes),
            lines: Lines::new(limits),
            objects: Objects::new(limits),
            limits,
            too_large: None,
        }
    }

    /// Reads the next bytes of the file.
    pub fn push(&mut self, bytes: &[u8]) {
        if self.too_large.is_some() {
            return;
        }
        let mut parse_line = |text: &[u8], line| self.objects.push(text, line);
        let decoded = self
            .decoder
            .push(bytes, &mut |text| self.lines.push(text, &mut parse_line));
        self.too_large = decoded.err();
    }

    /// The limit that the bytes so far exceed.
    #[doc(hidden)]
    #[must_use]
    pub fn too_large(&self) -> Option<TooLarge> {
        self.too_large
    }

    /// How many events have been read so far.
    #[must_use]
    pub fn events(&self) -> usize {
        self.objects.statements.records.len()
    }

    /// Ends the file and builds the history of every run.
    #[must_use]
    pub fn finish(self) -> Trace {
        let mut loading = self.load();
        // Even without a limit on events, each call only begins or completes one run.
        while loading.advance(usize::MAX) {}
        loading.finish()
    }

    /// Ends the file. The result builds the runs incrementally, so that a page can stay responsive.
    #[must_use]
    pub fn load(self) -> Loading {
        self.try_load().unwrap_or_else(Loading::refused)
    }

    fn try_load(mut self) -> Result<Loading, TooLarge> {
        if let Some(limit) = self.too_large {
            return Err(limit);
        }

        // Parse the text that is still buffered, such as a last line without a line break.
        let mut parse_line = |text: &[u8], line| self.objects.push(text, line);
        let problem = self
            .decoder
            .finish(&mut |text| self.lines.push(text, &mut parse_line))?;
        self.lines.finish(&mut parse_line)?;
        if let Some(problem) = problem.or(self.objects.is_in_array.then_some(Problem::CutOff)) {
            let line = self.lines.count.max(1);
            self.objects.skip(problem, line);
            self.objects.lose_event(line);
        }

        reject_reversed_file(&mut self.objects);
        if let Some(line) = unread::first_misnamed_line(&self.objects.skipped, &self.objects.statements.facts) {
            self.objects.lose_event(line);
        }
        self.objects.statements.shrink_to_fit();
        let other_log = recognized_other_log(&self.objects);
        let statements = self.objects.statements;
        let mut skipped = self.objects.skipped;

        // Advice on our fields and syntax would mislead someone who has opened another kind of log. The exception is
        // the test output of MIT's course 6.5840, which can have a faulty trace mixed into it.
        if other_log.is_some_and(|log| log != OtherLog::Course) {
            skipped.retain(|lines| lines.problem == Problem::NotJson);
        }

        let mut unbuilt_runs = runs::split(&statements, &self.objects.marks);
        if unbuilt_runs.len() > self.limits.runs {
            return Err(TooLarge::Runs { max: self.limits.runs });
        }
        unbuilt_runs.reverse();
        Ok(Loading {
            statements,
            marks: self.objects.marks,
            unbuilt_runs,
            trace: Trace {
                runs: Vec::new(),
                skipped,
                first_unread_line: self.objects.first_unread_line,
                lines: self.lines.count,
                hint: other_log.map(OtherLog::hint),
            },
            limits: self.limits,
            ..Loading::empty()
        })
    }
}

/// Discards all statements and reports a problem if the file lists its newest line first. Reversing the statements
/// would not help, because run markers and etcd's lines were interpreted using the lines before them.
fn reject_reversed_file(objects: &mut Objects) {
    if let Some(line) = order::first_reversed_line(&objects.statements) {
        objects.skip(Problem::NewestFirst, line);
        objects.lose_event(line);
        objects.statements = Statements::default();
    }
}

/// The well-known kind of log that the file resembles, unless the file is a trace.
fn recognized_other_log(objects: &Objects) -> Option<OtherLog> {
    let is_reversed_trace = objects
        .skipped
        .iter()
        .any(|lines| lines.problem == Problem::NewestFirst);
    let is_trace = !objects.statements.records.is_empty() || is_reversed_trace;
    if is_trace { None } else { objects.other_log }
}

/// A fully read file whose runs are still being built.
#[derive(Debug)]
pub struct Loading {
    statements: Statements,
    marks: RunMarkers,
    /// The runs that remain to be built, in reverse order.
    unbuilt_runs: Vec<RunLines>,
    /// The run that is being built.
    current: Option<(Run, Builder)>,
    /// How many events have been built, in all runs.
    events_built: usize,
    trace: Trace,
    limits: Limits,
    /// The memory of the complete runs.
    built_bytes: usize,
    too_large: Option<TooLarge>,
}

impl Loading {
    fn empty() -> Loading {
        Loading {
            statements: Statements::default(),
            marks: RunMarkers::default(),
            unbuilt_runs: Vec::new(),
            current: None,
            events_built: 0,
            trace: Trace::default(),
            limits: Limits::default(),
            built_bytes: 0,
            too_large: None,
        }
    }

    fn refused(why: TooLarge) -> Loading {
        Loading {
            too_large: Some(why),
            ..Loading::empty()
        }
    }

    /// Builds the next events, up to `events` of them. Returns whether there are more.
    pub fn advance(&mut self, events: usize) -> bool {
        if self.current.is_none() {
            self.begin_next_run();
        } else if let Err(limit) = self.continue_run(events) {
            *self = Loading::refused(limit);
            return false;
        }
        self.current.is_some() || !self.unbuilt_runs.is_empty()
    }

    /// Puts the next run's lines in order, and makes it the current run.
    fn begin_next_run(&mut self) {
        let Some(lines) = self.unbuilt_runs.pop() else { return };
        let order = order::order(&self.statements, &lines.records);
        let run = Run {
            name: lines.name,
            guessed_at: lines.guessed_at,
            history: History::default(),
        };
        self.current = Some((run, Builder::new(&self.statements, order, lines.killed_instance_line)));
    }

    /// Adds up to `events` events to the current run, and moves the run to the trace once it is complete.
    fn continue_run(&mut self, events: usize) -> Result<(), TooLarge> {
        let Some((_, builder)) = &mut self.current else {
            return Ok(());
        };
        let events_before = builder.events_added();
        let bytes_max = self.limits.memory_bytes;
        let has_more = builder
            .advance(&self.statements, events, bytes_max - self.built_bytes)
            .map_err(|line| TooLarge::Memory { line, bytes_max })?;
        self.events_built += builder.events_added() - events_before;

        if !has_more && let Some((run, builder)) = self.current.take() {
            let history = builder.finish();
            self.built_bytes += history.memory_bytes();
            self.trace.runs.push(Run { history, ..run });
        }
        Ok(())
    }

    /// How many events are done, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.events_built, self.statements.records.len())
    }

    /// The limit that the file exceeds, as far as it has been built.
    #[doc(hidden)]
    #[must_use]
    pub fn too_large(&self) -> Option<TooLarge> {
        self.too_large
    }

    /// The trace for a link or a report, written anew from what was read. `None` if the file was refused, or if the
    /// text would be longer than `bytes_max`.
    #[doc(hidden)]
    #[must_use]
    pub fn rewrite(&self, bytes_max: usize) -> Option<String> {
        if self.too_large.is_some() {
            return None;
        }
        let contents = Contents {
            statements: &self.statements,
            marks: &self.marks,
            skipped: &self.trace.skipped,
            first_unread_line: self.trace.first_unread_line,
            lines: self.trace.lines,
        };
        contents.rewrite(bytes_max)
    }

    /// The runs that are complete.
    #[must_use]
    pub fn finish(self) -> Trace {
        self.trace
    }
}
