//! Warnings about lines that are valid but probably not what the author meant.
//!
//! Some warnings are *flaws*: a line has not run as it reads, or a claim has passed that may be false. A flawed script
//! fails for its author, in `play`, `render` and the editor. For its readers, it plays and passes like any other, so
//! that stored links and images keep opening.

use playground_text::{Text, failures, mistakes};
use raft_core::NodeId;

use crate::lists::join;
use crate::{Condition, Instruction, ScriptAction, ServerSelector};

/// How many warnings are shown. More would bury the script's result.
const SHOWN_MAX: usize = 5;

/// Who gets the result of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// Gets flaws as failures.
    Author,
    /// Gets flaws as warnings.
    Reader,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// The line number in the script, starting at 1, or 0 if the warning concerns the whole script.
    pub line: usize,
    pub message: Text,
    pub is_flaw: bool,
}

impl Warning {
    pub(crate) fn doubt(line: usize, message: Text) -> Warning {
        Warning {
            line,
            message,
            is_flaw: false,
        }
    }

    pub(crate) fn flaw(line: usize, message: Text) -> Warning {
        Warning {
            line,
            message,
            is_flaw: true,
        }
    }

    /// The line and the message, worded like a [`Failure`](crate::Failure).
    pub fn describe(&self) -> Text {
        match self.line {
            0 => self.message.shortened(),
            line => failures::flaw(line as u64, self.message.shortened()),
        }
    }
}

/// One sentence for each of the first warnings that are not failures for this audience. `None` if there are none.
pub(crate) fn describe(warnings: &[Warning], audience: Audience) -> Option<Text> {
    let sentences: Vec<Text> = warnings
        .iter()
        .filter(|warning| audience == Audience::Reader || !warning.is_flaw)
        .take(SHOWN_MAX)
        .map(|warning| mistakes::warning(warning.line as u64, warning.message.shortened()))
        .collect();
    join(&sentences, mistakes::sentences)
}

/// The servers whose events, messages or links an action is about. The action can succeed even if they never exist,
/// so the runner remembers these servers and reports the missing ones.
pub(crate) fn watched_servers(action: &ScriptAction) -> Vec<NodeId> {
    match action {
        ScriptAction::Expect(conditions) | ScriptAction::ExpectWithin(conditions, _) => {
            conditions.iter().flat_map(Condition::watched_servers).collect()
        }
        ScriptAction::Do(Instruction::Messages(.., filter)) => {
            let sender_and_receiver = filter.servers().into_iter().flatten();
            sender_and_receiver.flat_map(ServerSelector::numbers).copied().collect()
        }
        _ => Vec::new(),
    }
}
