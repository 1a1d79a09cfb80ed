//! How the page describes a trace from another Raft implementation.

use std::rc::Rc;

use playground_text::{Names, Text};

/// The open trace in a scene. Handles are compared by pointer.
#[derive(Clone, Debug)]
pub struct TraceHandle(Rc<OpenTrace>);

impl TraceHandle {
    pub fn new(trace: OpenTrace) -> TraceHandle {
        TraceHandle(Rc::new(trace))
    }

    pub fn open(&self) -> Option<&OpenTrace> {
        Some(&self.0)
    }
}

impl PartialEq for TraceHandle {
    fn eq(&self, other: &TraceHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for TraceHandle {}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenTrace {
    /// The trace's file name.
    pub name: Rc<str>,
    pub names: Names,
    /// The number of servers and events in the trace, and its duration.
    pub summary: Text,
    /// The name of each run in the file, and whether that run violates a guarantee.
    pub runs: Rc<[(Text, bool)]>,
    /// The index of the run that is shown.
    pub run: usize,
    /// Why a new run is assumed to start even though no line announces it.
    pub guessed: Option<Text>,
    /// How many lines could not be read; `None` if all were read.
    pub not_read: Option<Text>,
    /// What could not be read, with line numbers.
    pub skipped: Rc<[Text]>,
    /// What cannot be determined from the trace.
    pub doubts: Rc<[Text]>,
    /// The verdict to show if no guarantee is violated.
    pub all_hold: Text,
    /// What was checked.
    pub checked: Text,
    /// The violated guarantees, earliest first.
    pub broken: Rc<[TraceViolation]>,
    /// The log index at which a guarantee is violated, while the cursor is at that violation.
    pub violated_index: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceViolation {
    /// What happened, in a few words.
    pub headline: Text,
    /// Whether the mistake behind the first violation also explains this one.
    pub is_consequence: bool,
    pub name: Text,
    pub meaning: Text,
    /// The events that led to the violation, oldest first. The last one violated the guarantee.
    pub steps: Rc<[TraceCause]>,
    /// The usual cause of such a violation.
    pub usually: Option<Text>,
    /// The rule that prevents the violation, and the id of that rule's example.
    pub rule: Option<(Text, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceCause {
    pub event: u64,
    pub at_us: u64,
    /// This text begins with a server's name.
    pub what: Text,
    /// The event's line in the file.
    pub line: Text,
}
