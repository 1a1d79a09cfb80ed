//! Reads a file in pieces of any size: bytes become lines, lines become statements, and these become the runs.

use playground_text::Text;

use crate::builder::Builder;
use crate::decode::Decoder;
use crate::history::History;
use crate::lines::Lines;
use crate::objects::Objects;
use crate::order;
use crate::other_logs::OtherLog;
use crate::runs::{self, RunLines};
use crate::statement::Statements;

/// Why a line, or a part of it, was not read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Problem {
    /// The line is not JSON. It may be the program's other output.
    NotJson,
    /// The line's JSON is truncated.
    CutOff,
    /// The line starts like JSON but has a syntax error.
    Malformed,
    /// The line lacks this required field.
    Lacks(&'static str),
    /// The line names a new server after the limit of 1,000 has been reached.
    TooManyServers,
    /// The line has this unknown field.
    UnknownField(String),
    /// This field has an invalid value.
    WrongValue(String),
    /// The line's time is neither a number nor a date.
    WrongTime,
    /// The line's `t` is too large for seconds and was read in this unit.
    OtherUnit(&'static str),
    /// The line's fields have different names. Holds the suggested renames.
    OtherNames(String),
    /// The line uses non-JSON quotation marks, as when Python prints a dictionary.
    OtherQuotes,
    /// The line is not valid UTF-8.
    NotUtf8,
    /// The line's run has already ended.
    AfterEnd,
    /// The file is an archive of this kind.
    Archive(&'static str),
    /// The compressed file is damaged or cut off here.
    Damaged,
    /// Time runs backwards from here on, so the file is not judged.
    NewestFirst,
}

/// A problem and the lines that have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Skipped {
    /// Why the lines were skipped.
    pub problem: Problem,
    /// How many lines have the problem.
    pub count: u64,
    /// The numbers of the first few such lines, starting at 1.
    pub lines: Vec<u32>,
}

impl Skipped {
    /// Whether the whole line was left out, not only a part of it.
    #[must_use]
    pub fn is_whole_line(&self) -> bool {
        !matches!(
            self.problem,
            Problem::UnknownField(_) | Problem::WrongValue(_) | Problem::OtherUnit(_) | Problem::NotUtf8
        )
    }
}

/// What a file contains.
#[derive(Debug, Default)]
pub struct Trace {
    /// The runs, in the order of the file.
    pub runs: Vec<Run>,
    /// What could not be read.
    pub skipped: Vec<Skipped>,
    /// How many lines the file has.
    pub lines: u32,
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

/// Reads a trace.
///
/// ```
/// let mut reader = raft_trace_check::Reader::default();
/// reader.push(b"{\"t\":0.1,\"server\":\"S1\",\"role\":\"leader\",\"te");
/// reader.push(b"rm\":1}\n");
/// let trace = reader.finish();
/// assert_eq!(trace.runs[0].history.events().len(), 1);
/// ```
#[derive(Debug, Default)]
pub struct Reader {
    decoder: Decoder,
    lines: Lines,
    objects: Objects,
}

impl Reader {
    /// Reads the next bytes of the file.
    pub fn push(&mut self, bytes: &[u8]) {
        let mut read = |text: &[u8], line| self.objects.read_line(text, line);
        self.decoder.push(bytes, &mut |text| self.lines.push(text, &mut read));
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
        while loading.advance(usize::MAX) {}
        loading.finish()
    }

    /// Ends the file. The result builds the runs incrementally, so that a page can stay responsive.
    #[must_use]
    pub fn load(mut self) -> Loading {
        let mut read = |text: &[u8], line| self.objects.read_line(text, line);
        let problem = self.decoder.finish(&mut |text| self.lines.push(text, &mut read));
        self.lines.finish(&mut read);
        if let Some(problem) = problem {
            self.objects.skip(problem, self.lines.count.max(1));
        }
        if let Some(line) = order::runs_backwards(&self.objects.statements) {
            // Reversing the records would not help: run markers and etcd's lines were interpreted using the lines
            // before them.
            self.objects.skip(Problem::NewestFirst, line);
            self.objects.statements = Statements::default();
        }
        let (statements, mut skipped) = (self.objects.statements, self.objects.skipped);
        let is_backwards = skipped.iter().any(|it| it.problem == Problem::NewestFirst);
        let other_log = self
            .objects
            .other_log
            .filter(|_| statements.records.is_empty() && !is_backwards);
        // Advice on fields and syntax would mislead. Only 6.5840 output can have a faulty trace mixed into it.
        if other_log.is_some_and(|log| log != OtherLog::Course) {
            skipped.retain(|it| it.problem == Problem::NotJson);
        }
        let mut parts = runs::split(&statements, self.objects.marks);
        parts.reverse();
        Loading {
            statements,
            parts,
            current: None,
            done: 0,
            other_log,
            trace: Trace {
                runs: Vec::new(),
                skipped,
                lines: self.lines.count,
            },
        }
    }
}

/// A fully read file whose runs are still being built.
#[derive(Debug)]
pub struct Loading {
    statements: Statements,
    /// The runs that remain to be built, in reverse order.
    parts: Vec<RunLines>,
    current: Option<(Run, Builder)>,
    done: usize,
    other_log: Option<OtherLog>,
    trace: Trace,
}

impl Loading {
    /// Builds the next events, up to `events` of them. Returns whether there are more.
    pub fn advance(&mut self, events: usize) -> bool {
        if let Some((_, builder)) = &mut self.current {
            let before = builder.done();
            let has_more = builder.advance(&self.statements, events);
            self.done += builder.done() - before;
            if !has_more && let Some((run, builder)) = self.current.take() {
                let history = builder.finish();
                self.trace.runs.push(Run { history, ..run });
            }
        } else if let Some(part) = self.parts.pop() {
            let order = order::order(&self.statements, &part.records);
            let run = Run {
                name: part.name,
                guessed_at: part.guessed_at,
                history: History::default(),
            };
            self.current = Some((run, Builder::new(&self.statements, order, part.killed_instance_line)));
        }
        self.current.is_some() || !self.parts.is_empty()
    }

    /// How many events are done, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.statements.records.len())
    }

    /// If the file has no events because it is another well-known kind of log: a sentence that says what to do instead.
    #[must_use]
    pub fn hint(&self) -> Option<Text> {
        self.other_log.map(OtherLog::hint)
    }

    /// The runs that are complete.
    #[must_use]
    pub fn finish(self) -> Trace {
        self.trace
    }
}
