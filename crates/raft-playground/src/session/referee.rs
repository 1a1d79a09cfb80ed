//! The code that judges goals. It needs the parser of scenarios, so it is in the same file of the page.
//!
//! The page loads that file before it opens a puzzle or the tour, and calls [`install`]. Native programs have it from the
//! start.

use std::fmt;
use std::sync::OnceLock;

use raft_sim::scenario::{Allowed, Judge, Objection, Task, Verdict};
use raft_sim::{Command, Moment, Recording};

/// A [`Judge`], called through pointers.
pub(super) trait Referee: fmt::Debug {
    fn start(&self) -> &Recording;
    fn allowed(&self) -> Option<&Allowed>;
    fn verdict(&mut self, recording: &Recording, until: Moment) -> Verdict;
    fn percents(&self, at: Moment) -> Vec<u8>;
    fn objection(&self, recording: &Recording, now: Moment, commands: &[Command]) -> Option<Objection>;
}

impl Referee for Judge {
    fn start(&self) -> &Recording {
        Judge::start(self)
    }

    fn allowed(&self) -> Option<&Allowed> {
        Judge::allowed(self)
    }

    fn verdict(&mut self, recording: &Recording, until: Moment) -> Verdict {
        Judge::verdict(self, recording, until)
    }

    fn percents(&self, at: Moment) -> Vec<u8> {
        Judge::percents(self, at)
    }

    fn objection(&self, recording: &Recording, now: Moment, commands: &[Command]) -> Option<Objection> {
        Judge::objection(self, recording, now, commands)
    }
}

type New = fn(&str, &Recording, Moment) -> Option<Box<dyn Referee>>;

static INSTALLED: OnceLock<New> = OnceLock::new();

/// Enables goals in all sessions.
pub fn install() {
    INSTALLED.get_or_init(|| {
        |task, recording, begin| Some(Box::new(Judge::new(&Task::parse(task).ok()?, recording, begin)))
    });
}

/// Whether examples with goals can be opened.
#[must_use]
pub fn is_installed() -> bool {
    cfg!(not(target_family = "wasm")) || INSTALLED.get().is_some()
}

/// For a task that begins at a moment of a recording.
pub(super) fn new(task: &str, recording: &Recording, begin: Moment) -> Option<Box<dyn Referee>> {
    #[cfg(not(target_family = "wasm"))]
    install();
    INSTALLED.get()?(task, recording, begin)
}
