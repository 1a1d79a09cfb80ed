//! Opens a trace. The file is read in chunks and analyzed in small steps, so that the page stays responsive.
//!
//! The caller passes the file's bytes to `push`, calls `advance` until it returns false, and then calls `finish`.
//! Meanwhile the trace goes through three phases: reading parses the lines, loading builds a history for each run, and
//! checking goes through each history twice, first for the guarantees and then for the overview.

use std::rc::Rc;

use playground_text::{Text, trace as words};
use raft_trace_check::describe::{self, grouped};
use raft_trace_check::internal::{Limits, TooLarge};
use raft_trace_check::{Loading, Problem, Reader, Run as TracedRun, Skipped};

use super::run_check::RunCheck;
use super::{PreparedRun, Viewer};

/// A step takes about a millisecond.
const EVENTS_PER_STEP: usize = 500;
/// How much of the progress of "reading" is the file's bytes. The rest is building the history.
const BYTES_PERCENT: u64 = 60;
/// A trace beyond these limits is not rewritten, because it would take time and still not fit in a link.
const LINKED_EVENTS_MAX: usize = 16_000;
const LINKED_BYTES_MAX: usize = 2_000_000;

/// A trace that is being opened.
pub struct Opening {
    name: Rc<str>,
    /// The file's length, if known.
    bytes: Option<u64>,
    read_bytes: u64,
    phase: OpeningPhase,
    runs: Vec<PreparedRun>,
    skipped: Vec<Skipped>,
    /// Advice for the user if the file turns out to be another kind of log.
    hint: Option<Text>,
    text_for_link: Option<String>,
}

enum OpeningPhase {
    Reading(Box<Reader>),
    Loading(Box<Loading>),
    Checking(Checks),
    Done,
    Refused(TooLarge),
}

/// The runs are checked one after another.
struct Checks {
    /// The runs whose check has not begun, in reverse order.
    waiting: Vec<TracedRun>,
    run_count: usize,
    current: Option<Box<RunCheck>>,
}

impl Opening {
    /// `bytes` is the length of the file, if that is known.
    /// Fails if the file is too large.
    pub fn new(name: &str, bytes: Option<u64>) -> Result<Opening, Text> {
        let name = describe::short(name);
        let bytes_max = Limits::STANDARD.file_bytes;
        if bytes.is_some_and(|length| length > bytes_max as u64) {
            return Err(refusal(&name, TooLarge::File { bytes_max }));
        }
        Ok(Opening {
            name: name.into(),
            bytes,
            read_bytes: 0,
            phase: OpeningPhase::Reading(Box::new(Reader::with_limits(Limits::STANDARD))),
            runs: Vec::new(),
            skipped: Vec::new(),
            hint: None,
            text_for_link: None,
        })
    }

    /// Reads the next bytes of the file.
    /// Fails if it exceeds a limit.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), Text> {
        let OpeningPhase::Reading(reader) = &mut self.phase else {
            return Ok(());
        };
        reader.push(bytes);
        self.read_bytes += bytes.len() as u64;
        reader.too_large().map_or(Ok(()), |why| Err(refusal(&self.name, why)))
    }

    pub fn progress(&self) -> Text {
        let percent = |(done, all): (usize, usize)| (done * 100 / all.max(1)) as u64;
        match (&self.phase, self.bytes) {
            (OpeningPhase::Reading(_), Some(bytes)) => {
                words::reading(&self.name, self.read_bytes * BYTES_PERCENT / bytes.max(1))
            }
            (OpeningPhase::Reading(reader), None) => words::reading_lines(&self.name, &grouped(reader.events() as u64)),
            (OpeningPhase::Loading(loading), _) => {
                let loaded = percent(loading.progress()) * (100 - BYTES_PERCENT) / 100;
                words::reading(&self.name, BYTES_PERCENT + loaded)
            }
            (OpeningPhase::Checking(checks), _) => {
                let begun = checks.run_count - checks.waiting.len();
                words::checking(&self.name, percent((begun, checks.run_count)))
            }
            (OpeningPhase::Done | OpeningPhase::Refused(_), _) => words::checking(&self.name, 100),
        }
    }

    /// Performs the next step of the analysis, and returns whether there is more to do. Call this only after the last
    /// bytes have been pushed.
    pub fn advance(&mut self) -> bool {
        self.phase = match std::mem::replace(&mut self.phase, OpeningPhase::Done) {
            OpeningPhase::Reading(reader) => OpeningPhase::Loading(Box::new(reader.load())),
            OpeningPhase::Loading(loading) => self.advance_loading(loading),
            OpeningPhase::Checking(checks) => self.advance_checks(checks),
            end @ (OpeningPhase::Done | OpeningPhase::Refused(_)) => end,
        };
        !matches!(self.phase, OpeningPhase::Done | OpeningPhase::Refused(_))
    }

    fn advance_loading(&mut self, mut loading: Box<Loading>) -> OpeningPhase {
        let has_more = loading.advance(EVENTS_PER_STEP);
        if has_more {
            return OpeningPhase::Loading(loading);
        }
        if let Some(why) = loading.too_large() {
            return OpeningPhase::Refused(why);
        }

        let (_, events) = loading.progress();
        if events <= LINKED_EVENTS_MAX {
            self.text_for_link = loading.rewrite(LINKED_BYTES_MAX);
        }
        let trace = loading.finish();
        self.skipped = trace.skipped;
        self.hint = trace.hint;
        let mut waiting = trace.runs;
        waiting.reverse();
        OpeningPhase::Checking(Checks {
            run_count: waiting.len(),
            waiting,
            current: None,
        })
    }

    fn advance_checks(&mut self, mut checks: Checks) -> OpeningPhase {
        let current = checks.current.take();
        let Some(mut check) = current.or_else(|| checks.waiting.pop().map(RunCheck::new)) else {
            return OpeningPhase::Done;
        };
        let has_more = check.advance(EVENTS_PER_STEP);
        if has_more {
            checks.current = Some(check);
        } else {
            self.runs.push(check.finish(self.runs.len() as u64 + 1));
        }
        OpeningPhase::Checking(checks)
    }

    /// The trace as a link carries it: written anew, with only what was read. `None` if it is too long for a link. Call
    /// this once `advance` has returned false.
    pub fn take_text_for_link(&mut self) -> Option<String> {
        self.text_for_link.take()
    }

    /// Completes the analysis and returns the viewer. Fails if the trace exceeds a limit or has no events.
    pub fn finish(mut self) -> Result<Viewer, Text> {
        // Perform any steps that the caller has left.
        while self.advance() {}
        if let OpeningPhase::Refused(why) = self.phase {
            return Err(refusal(&self.name, why));
        }
        if self.runs.is_empty() {
            return Err(self.why_empty());
        }
        Ok(Viewer::new(self.name, self.runs.into(), self.skipped))
    }

    fn why_empty(self) -> Text {
        let mut no_events = describe::no_events(&self.name);
        if let Some(hint) = self.hint {
            no_events = words::with_hint(hint, no_events);
        }
        // Lines that are not JSON are usually just the program's other output, so don't blame them.
        let reasons = self
            .skipped
            .iter()
            .filter(|skipped| skipped.problem != Problem::NotJson);
        // Report a reversed file if there is one, and otherwise the most frequent problem.
        match reasons.max_by_key(|skipped| (skipped.problem == Problem::NewestFirst, skipped.count)) {
            Some(skipped) if matches!(skipped.problem, Problem::Archive(_) | Problem::NewestFirst) => {
                words::not_read_because(&self.name, describe::skipped(skipped))
            }
            Some(skipped) => words::no_events_because(no_events, describe::skipped(skipped)),
            None => no_events,
        }
    }
}

fn refusal(name: &str, why: TooLarge) -> Text {
    words::not_read_because(name, why.text())
}
