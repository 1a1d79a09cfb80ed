//! The likely bug in a traced program, which the checker reports as the cause of a problem that it has found.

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

    /// The bug of ignoring a rule. If no sentence describes that bug, the text is the rule's ID.
    #[doc(hidden)]
    pub fn of(rule: Rule) -> Cause {
        Cause {
            text: blame(rule).unwrap_or_else(|| words::name(rule.id())),
            rule: Some(rule),
        }
    }

    /// A server treated `counted` of `total` servers as a majority.
    pub(crate) fn too_few(counted: usize, total: usize) -> Cause {
        let mut cause = Cause::of(Rule::Majority);
        // The rule's own sentence says "half of the servers", which is only right for exactly half.
        if counted * 2 != total {
            cause.text = words::blame_too_few();
        }
        cause
    }
}
