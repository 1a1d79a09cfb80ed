//! A course's solution, compiled into a program that runs a whole cluster on a seeded scheduler.
//!
//! The Go sources in `go/` rewrite a copy of the solution. `build` compiles the program, and `protocol` talks to it.
//! The other modules hold what the program reports: a `harm`, a `deadlock`, `notes`, the `journal` of which line
//! changes which field, and the `source` that a report quotes.

pub(crate) mod build;
pub(crate) mod deadlock;
pub(crate) mod harm;
pub(crate) mod journal;
mod limit;
pub(crate) mod notes;
pub(crate) mod place;
pub(crate) mod protocol;
pub(crate) mod source;
pub(crate) mod survey;
mod work_folder;

use std::collections::BTreeMap;
use std::time::Duration;

use raft_trace_text::lab_verdict as texts;

use self::build::Built;
use self::survey::Survey;
use crate::script::FaultScript;

/// A solution that is ready to run. Dropping it removes the copy.
pub struct Lab {
    pub(crate) built: Built,
    pub(crate) settings: LabOptions,
    pub(crate) survey: Survey,
}

/// The options of `raft-trace lab`.
#[derive(Clone, Debug)]
pub struct LabOptions {
    /// The last part to test. `None` tests every part that the solution implements.
    pub part: Option<Part>,
    /// The user's corrections to the guessed fields, keyed by the names in [`FIELDS`](crate::lab::FIELDS).
    pub fields: BTreeMap<String, String>,
    /// Whether to switch the solution's `Debug` constant on, and collect what it prints.
    pub debug: bool,
    /// Whether reports and traces leave out causes and lines of code.
    pub withholds_hints: bool,
    /// How long the program may take to answer.
    pub wait: Duration,
}

/// The parts of 6.5840's Raft lab. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// Elections.
    A,
    /// The log.
    B,
    /// Persistence.
    C,
    /// Snapshots.
    D,
}

impl Lab {
    /// The last part that is tested.
    pub(crate) fn part(&self) -> Part {
        self.survey.part
    }

    pub(crate) fn timeout_us(&self) -> u64 {
        self.survey.timeout_us
    }

    /// The script that a search plays first, as seed 0. It is that of the survey, the trial run that detects which
    /// parts are implemented, because a failure there could have hidden a part.
    pub(crate) fn first_script(&self) -> FaultScript {
        survey::script(self.timeout_us(), self.part())
    }
}

/// Says how the reports' names map to the solution's own numbers.
pub(crate) fn numbering(is_tinykv: bool) -> &'static str {
    if is_tinykv {
        texts::numbering_tinykv()
    } else {
        texts::numbering_mit()
    }
}
