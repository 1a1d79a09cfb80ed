//! Tests an unedited solution of MIT's 6.5840 or of TinyKV: `docs/course-labs.md`.
//!
//! `package` finds the solution, and [`Lab::prepare`] builds it. A `survey` then finds out what the solution implements
//! and where it keeps its state, and the usual search plays the seeds. `solution` runs the solution with the Go module
//! in `go/`, and `judge` judges each run.
//!
//! A copy of the solution is rewritten, because the alternatives fall short. Go's `testing/synctest` gives virtual time
//! but still schedules goroutines randomly, so a failure could be neither repeated nor shrunk. A patched runtime would
//! need its own Go. Rewriting works with any ordinary Go, and it replaces single names such as `time.Now`, so the rest
//! of each package stays real.
//!
//! # The Go module
//!
//! - `builder` copies the solution, drops the course's tester, and rewrites goroutines, channels, locks, clocks and
//!   files into calls to `sim`. In the packages listed in `replacements.go`, it refuses every name that is neither
//!   replaced nor known to be harmless.
//! - `sim` runs goroutines one at a time, in a seeded order, on a virtual clock. What it cannot simulate ends the
//!   command with exit code 2 (`solution/limit.rs`), never with a finding.
//! - `host` holds all servers of one run, takes commands from `solution/protocol.rs` and checks what the servers apply.
//! - `mit` and `tinykv` play the part of each course's tester. `mit` also guesses the solution's fields.
//! - `standins` replace the course's packages. `builder/additions.go` keeps what a student has added to them.
//!
//! The builder also puts a *probe* after each statement that can change a field (`builder/probes.go`). Probes do
//! nothing during a search. For the report, the shrunk failure is played once more, and `host/journal.go` records which
//! line changes which field.

mod introduction;
pub(crate) mod judge;
mod package;
mod replay;
pub(crate) mod solution;
mod survey;

use std::path::Path;

pub use self::package::find_package;
pub use self::replay::Replay;
use self::solution::build;
use self::solution::survey::Survey;
pub use self::solution::{Lab, LabOptions, Part};
use crate::server::Error;
use crate::swarm::Fault;

/// The faults that the course's tests lack and that `--with` adds. Slow disks cannot be added.
pub const OPTIONAL_FAULTS: [Fault; 2] = [Fault::Pauses, Fault::Repeats];

/// The keys of `--fields`, with which a user says where the solution keeps its state.
pub const FIELDS: [&str; 3] = ["log", "commit", "offset"];

impl Lab {
    /// Builds a copy of the Raft package in this folder, and surveys it.
    ///
    /// # Errors
    ///
    /// If Go is missing or too old, the solution does not compile, or it lacks what the options ask for.
    pub fn prepare(package: &Path, settings: LabOptions) -> Result<Lab, Error> {
        let mut lab = Lab {
            built: build::build(package, settings.debug)?,
            settings,
            survey: Survey::default(),
        };
        lab.survey = survey::take(&lab)?;
        Ok(lab)
    }

    /// Says which parts are tested and which fields were guessed.
    #[must_use]
    pub fn introduction(&self) -> String {
        introduction::describe(self)
    }

    /// The faults that do not apply to this solution.
    #[must_use]
    pub fn impossible_faults(&self) -> Vec<Fault> {
        let mut faults = vec![Fault::SlowDisks];
        // Persistence comes in part C, so an earlier solution cannot survive a crash.
        if self.part() < Part::C {
            faults.push(Fault::Crashes);
        }
        faults
    }
}
