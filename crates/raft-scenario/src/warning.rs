//! Warnings about lines that are valid but probably not what the author meant, such as dropping the messages of a
//! server that never exists.

use playground_text::{Text, mistakes};
use raft_core::NodeId;

use crate::lists::join;
use crate::{Condition, Instruction, ScriptAction, ServerSelector};

/// How many warnings are shown. More would bury the script's result.
const SHOWN_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// The line number in the script, starting at 1.
    pub line: usize,
    pub message: Text,
}

/// One sentence for each of the first warnings. Returns `None` if there are none.
pub(crate) fn describe(warnings: &[Warning]) -> Option<Text> {
    let sentence = |warning: &Warning| mistakes::warning(warning.line as u64, warning.message.shortened());
    let sentences: Vec<Text> = warnings.iter().take(SHOWN_MAX).map(sentence).collect();
    join(&sentences, mistakes::sentences)
}

/// The servers whose events, messages or links an action is about. The action can succeed even if they never exist,
/// so the runner remembers these servers and warns about the missing ones.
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
