//! What must be true of a node between calls. Only debug builds check it.

use super::Node;
use crate::Command;
use crate::role::{Leader, Role};

impl<C: Command> Node<C> {
    /// Checks the invariants after every call. The last two hold only while the rules keep all messages valid. If such
    /// a rule is off, it is left to the simulator to find out what breaks.
    pub(super) fn check_invariants(&self) {
        debug_assert!(self.pending_write.is_empty(), "a change was not written");
        debug_assert!(!self.configurations.is_empty(), "there is no configuration");
        debug_assert!(
            self.log.base().index <= self.snapshot.last.index,
            "a compacted entry is not in the snapshot"
        );
        debug_assert!(
            self.durability.durable_index() <= self.log.last_index(),
            "the durable index is beyond the end of the log"
        );

        if let Role::Leader(Leader { progress, .. }) = &self.role {
            for peer in progress.values() {
                debug_assert!(
                    peer.match_index < peer.next_index,
                    "next_index must be above match_index"
                );
                debug_assert!(
                    peer.next_index <= self.log.last_index().next(),
                    "next_index is beyond the end of the log"
                );
            }
        }

        if self.settings.rules.keep_messages_sound() {
            debug_assert!(
                self.commit_index <= self.log.last_index(),
                "the commit index is beyond the end of the log"
            );
            debug_assert!(
                self.log.last_position().term <= self.current_term(),
                "the last entry is from a later term than the current one"
            );
        }
    }
}
