//! Tests an unedited solution of MIT's 6.5840 or of TinyKV: `docs/course-labs.md`.
//!
//! The Go sources in `lab/` rewrite a copy of the solution into a program that runs a whole cluster on a seeded
//! scheduler. `package` finds the solution, `build` compiles that program, and `protocol` talks to it. A `survey` then
//! finds out what the solution implements and where it keeps its state, and the usual search plays the seeds.
//!
//! Only what the course's tests can see makes a seed fail (`verdict`), and none of that depends on a guessed field. The
//! guesses are only used to draw the picture and to name causes.
//!
//! For its report, a failure is played once more with a `journal` of which line changes which field. `failures` says
//! what was seen and where. Only the `detectors` name a `cause`, and only for a line that the run shows breaking a
//! rule. Both look things up through an `inquiry`, and their `explanation` quotes the solution's `source`.

mod build;
mod cause;
mod deadlock;
mod detectors;
mod explanation;
mod failures;
mod harm;
mod inquiry;
mod journal;
mod limit;
mod notes;
mod package;
mod place;
pub(crate) mod protocol;
mod replay;
mod source;
pub(crate) mod stricter;
mod survey;
pub(crate) mod verdict;
mod work_folder;

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use command_text::lab_verdict as texts;

use self::build::Built;
pub use self::package::find_package;
pub use self::replay::Replay;
use self::survey::Survey;
use crate::server::Error;
use crate::swarm::Fault;

/// The faults that the course's tests lack and that `--with` adds. Slow disks cannot be added.
pub const OPTIONAL_FAULTS: [Fault; 2] = [Fault::Pauses, Fault::Repeats];

/// The fields that a user can name.
pub const FIELDS: [&str; 3] = ["log", "commit", "offset"];

/// A solution that is ready to run. Dropping it removes the copy.
pub struct Lab {
    built: Built,
    settings: LabOptions,
    survey: Survey,
}

/// The options of `raft-trace lab`.
#[derive(Clone, Debug)]
pub struct LabOptions {
    /// The last part to test. `None` tests every part that the solution implements.
    pub part: Option<Part>,
    /// The user's corrections to the guessed fields, keyed by the names in [`FIELDS`].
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
        survey::describe(self)
    }

    /// The faults that do not apply to this solution.
    #[must_use]
    pub fn impossible_faults(&self) -> Vec<Fault> {
        let mut faults = vec![Fault::SlowDisks];
        faults.extend((self.part() < Part::C).then_some(Fault::Crashes));
        faults
    }

    /// The last part that is tested.
    pub(crate) fn part(&self) -> Part {
        self.survey.part
    }

    pub(crate) fn timeout_us(&self) -> u64 {
        self.survey.timeout_us
    }

    /// The survey's script counts as seed 0, because a failure there could have hidden a part from the survey.
    pub(crate) fn first_script(&self) -> super::script::FaultScript {
        survey::script(self.timeout_us(), self.part())
    }
}

/// Says how the reports' names map to the solution's own numbers.
pub(crate) fn numbering(is_tinykv: bool) -> &'static str {
    match is_tinykv {
        true => texts::numbering_tinykv(),
        false => texts::numbering_mit(),
    }
}
