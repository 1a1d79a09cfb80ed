//! A trace of another program, as the page describes it.

use std::rc::Rc;

use playground_text::Text;

/// The open trace in a scene. Handles are compared by pointer.
#[derive(Clone, Debug)]
pub struct TraceHandle(Rc<OpenTrace>);

impl TraceHandle {
    pub(crate) fn new(trace: OpenTrace) -> TraceHandle {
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
    /// The name of its file.
    pub name: Rc<str>,
    /// How many servers and events it has, and how long it takes.
    pub summary: Text,
    /// The names of all runs in the file, and whether a guarantee is broken there.
    pub runs: Rc<[(Text, bool)]>,
    /// The index of the run that is shown.
    pub run: usize,
    /// Why a run begins where no line announces one.
    pub guessed: Option<Text>,
    /// How many lines were not read; none if all were.
    pub not_read: Option<Text>,
    /// What could not be read, with its lines.
    pub skipped: Rc<[Text]>,
    /// What the trace cannot decide.
    pub doubts: Rc<[Text]>,
    /// The verdict if nothing is broken.
    pub all_hold: Text,
    /// What was checked.
    pub checked: Text,
    /// The broken guarantees, the first one first.
    pub broken: Rc<[TraceViolation]>,
}

/// A broken guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceViolation {
    /// What happened, in a few words.
    pub headline: Text,
    /// Whether the mistake that broke the first guarantee explains this one too.
    pub is_consequence: bool,
    pub name: Text,
    pub meaning: Text,
    /// What led to it, oldest first. The last one broke the guarantee.
    pub steps: Rc<[TraceCause]>,
    /// The usual cause of such a violation.
    pub usually: Option<Text>,
    /// The rule that prevents it, and the id of the rule's example.
    pub rule: Option<(Text, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceCause {
    pub event: u64,
    pub at_us: u64,
    /// Begins with the name of a server.
    pub what: Text,
    /// Its line in the file.
    pub line: Text,
}
