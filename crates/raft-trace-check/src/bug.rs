//! The bugs that a mistake or a diagnosis can name as a cause.

use playground_text::{Text, trace as words};
use raft_core::Rule;

use crate::describe::blame;

/// A bug that fits the evidence in a trace.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Cause {
    /// What the program does wrong.
    pub text: Text,
    /// The rule that the program breaks, if the simulator has an example for it.
    pub rule: Option<Rule>,
}

impl Cause {
    #[doc(hidden)]
    pub fn new(text: Text) -> Cause {
        Cause { text, rule: None }
    }

    #[doc(hidden)]
    pub fn of(rule: Rule) -> Cause {
        Cause {
            text: blame(rule).unwrap_or_else(|| words::name(rule.id())),
            rule: Some(rule),
        }
    }

    /// A server treated `had` of `all` servers as a majority.
    pub(crate) fn too_few(had: usize, all: usize) -> Cause {
        let mut cause = Cause::of(Rule::Majority);
        if had * 2 != all {
            cause.text = words::blame_too_few();
        }
        cause
    }
}
