//! Opens a trace. The file is read in chunks and analyzed in small steps, so that the page stays responsive.
//!
//! The caller passes the file's bytes to `push`, calls `advance` until it returns false, and then calls `finish`.
//! Meanwhile the trace goes through three phases: reading parses the lines, loading builds a history for each run, and
//! checking goes through each history twice, first for the guarantees and then for the overview.

use std::rc::Rc;

use playground_text::{Text, trace as words};
use raft_trace_check::describe::{self, grouped};
use raft_trace_check::internal::{Limits, TestFailure, TooLarge, withhold_verdict};
use raft_trace_check::{
    Checker, Guarantee, History, Loading, Problem, Reader, Run as TracedRun, Skipped, Verdict, Violation,
};

use super::overview::OverviewBuilder;
use super::{PreparedRun, Viewer, broken, names};
use crate::model::property::{Property, ViolationView};
use crate::model::trace::TraceViolation;
use crate::model::{Mark, MarkKind};

/// A step takes about a millisecond.
const EVENTS_PER_STEP: usize = 500;
/// How much of the progress of "reading" is the file's bytes. The rest is building the history.
const BYTES_PERCENT: u64 = 60;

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

/// The check of a run whose history is complete.
struct RunCheck {
    run: TracedRun,
    history: Rc<History>,
    checker: Checker,
    overview_builder: OverviewBuilder,
    has_checked: bool,
}

impl Opening {
    /// `bytes` is the length of the file, if that is known.
    /// Fails if the file is too large.
    pub fn new(name: &str, bytes: Option<u64>) -> Result<Opening, Text> {
        let name = describe::short(name);
        let bytes_max = Limits::STANDARD.file_bytes;
        if bytes > Some(bytes_max as u64) {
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
        if loading.advance(EVENTS_PER_STEP) {
            return OpeningPhase::Loading(loading);
        }
        if let Some(why) = loading.too_large() {
            return OpeningPhase::Refused(why);
        }

        self.hint = loading.hint();
        let trace = loading.finish();
        self.skipped = trace.skipped;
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
        if check.advance() {
            checks.current = Some(check);
        } else {
            self.runs.push(check.finish(self.runs.len() as u64 + 1));
        }
        OpeningPhase::Checking(checks)
    }

    /// Completes the analysis and returns the viewer. Fails if the trace exceeds a limit or has no events.
    pub fn finish(mut self) -> Result<Viewer, Text> {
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

impl RunCheck {
    fn new(mut run: TracedRun) -> Box<RunCheck> {
        let history = Rc::new(std::mem::take(&mut run.history));
        Box::new(RunCheck {
            checker: Checker::new(&history),
            overview_builder: OverviewBuilder::new(&history),
            has_checked: false,
            history,
            run,
        })
    }

    fn advance(&mut self) -> bool {
        if !self.has_checked {
            self.has_checked = !self.checker.advance(&self.history, EVENTS_PER_STEP);
            return true;
        }
        self.overview_builder.advance(&self.history, EVENTS_PER_STEP)
    }

    fn finish(self, number: u64) -> PreparedRun {
        let RunCheck {
            run,
            history,
            checker,
            overview_builder,
            ..
        } = self;
        let names = names::short(history.servers());
        let names: Vec<Rc<str>> = names.iter().map(|name| describe::plain(name).into()).collect();
        let mut verdict = checker.verdict(&history);
        let is_withheld = withhold_verdict(&history, &mut verdict);
        let Verdict { violations, doubts } = verdict;
        let end_us = history.events().last().map_or(1, |event| event.at_us.max(1));
        let overview = overview_builder.finish(end_us);

        let (broken, failing_events): (Vec<_>, Vec<_>) = failures(&history, &names, &violations).into_iter().unzip();
        let violated = broken
            .iter()
            .zip(&failing_events)
            .map(|(broken, &event)| violated_property(&history, broken, event));
        let holds = |guarantee: &&Guarantee| {
            !is_withheld && violations.iter().all(|violation| violation.guarantee != **guarantee)
        };
        let held = Guarantee::ALL.iter().filter(holds).copied().map(held_property);
        let properties = violated.chain(held).collect();

        PreparedRun {
            title: run.name.map_or_else(
                || words::run_number(number),
                |name| words::name(&describe::short(&name)),
            ),
            guessed: run.guessed_at.map(describe::guessed_run),
            broken: broken.into(),
            doubts: doubts.iter().map(describe::doubt).collect(),
            properties,
            marks: with_violations(&overview.marks, &history, &failing_events),
            failing_events,
            violations,
            overview,
            names,
            history,
        }
    }
}

/// A run's marks, plus one for each violation.
fn with_violations(marks: &[Mark], history: &History, events: &[u32]) -> Rc<[Mark]> {
    let violated = events.iter().map(|&event| Mark {
        at_us: history.events()[event as usize].at_us,
        server: 0,
        kind: MarkKind::Violated,
    });
    marks.iter().copied().chain(violated).collect()
}

fn violated_property(history: &History, broken: &TraceViolation, event: u32) -> Property {
    Property {
        violation: Some(ViolationView {
            at_us: history.events()[event as usize].at_us,
            event: super::event_id(event),
            facts: broken.meaning.clone(),
            answers: Rc::default(),
            without: Rc::default(),
        }),
        name: broken.name.clone(),
        meaning: broken.meaning.clone(),
    }
}

fn held_property(guarantee: Guarantee) -> Property {
    let [name, meaning] = describe::guarantee(guarantee);
    Property {
        violation: None,
        name,
        meaning,
    }
}

/// Each failure with its event. What has failed the test comes first, as in the test's own report. The rest is in
/// order of time.
fn failures(history: &History, names: &[Rc<str>], violations: &[Violation]) -> Vec<(TraceViolation, u32)> {
    let mut failures = Vec::new();
    let mut listed: Vec<&Violation> = violations.iter().collect();
    if let Some(failure) = TestFailure::find(history) {
        match violations.iter().position(|violation| failure.is(violation, history)) {
            Some(index) => listed[..=index].rotate_right(1),
            None => failures.push((broken::failed_test(failure), failure.event)),
        }
    }

    let leading = match listed.first() {
        Some(first) if failures.is_empty() => Some(first.guarantee),
        _ => None,
    };
    for violation in listed {
        let broken = broken::broken(history, names, violation, violations, leading);
        failures.push((broken, violation.event));
    }
    failures
}
