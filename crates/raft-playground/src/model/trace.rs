//! A trace of another program, as the page describes it.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use playground_text::Text;

/// The open trace in a scene. Only the part of the page that shows traces knows what is in it.
#[derive(Clone)]
pub struct TraceHandle(Rc<dyn Any>);

impl TraceHandle {
    pub(crate) fn new(trace: OpenTrace) -> TraceHandle {
        TraceHandle(Rc::new(trace))
    }

    #[must_use]
    pub fn open(&self) -> Option<&OpenTrace> {
        self.0.downcast_ref()
    }
}

impl PartialEq for TraceHandle {
    fn eq(&self, other: &TraceHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for TraceHandle {}

impl fmt::Debug for TraceHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a trace")
    }
}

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
    pub broken: Rc<[Broken]>,
}

/// A broken guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// What happened, in a few words.
    pub headline: Text,
    /// Whether the mistake that broke the first guarantee explains this one too.
    pub is_consequence: bool,
    pub name: Text,
    pub meaning: Text,
    /// What led to it, oldest first. The last one broke the guarantee.
    pub steps: Rc<[Cause]>,
    /// What usually is wrong then.
    pub usually: Option<Text>,
    /// The rule that protects from it, and its example.
    pub rule: Option<(Text, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub event: u64,
    pub at_us: u64,
    /// Begins with the name of a server.
    pub what: Text,
    /// Where it stands in the file.
    pub line: Text,
}
