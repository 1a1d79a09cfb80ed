//! Back-pressure: the leader refuses commands while too many bytes are waiting to be committed.
//!
//! At first, the leader accepts a command only if it fits under the limit. But a steady stream of small commands may
//! never leave room for a large one. So once a small command has overtaken a refused one, the leader accepts any
//! command while the waiting bytes are below the limit, which it then exceeds by at most one command.
//!
//! Reserving room for the refused command instead would block all writers until a retry that might never come.

use super::Node;
use crate::{Command, Entry, Index, Payload, Refusal};

/// How the leader applies the limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Admission {
    /// A command must fit under the limit.
    IfItFits {
        /// The size of the largest command refused since a command that large was last accepted; zero if there is none.
        refused_bytes: u64,
    },
    /// Any command is accepted while the waiting bytes are below the limit, whatever its size.
    BelowLimit,
}

impl Default for Admission {
    fn default() -> Admission {
        Admission::IfItFits { refused_bytes: 0 }
    }
}

impl<C: Command> Node<C> {
    /// Decides whether to refuse a command of this size. Only commands are limited, because a membership change may be
    /// just what helps a cluster that cannot keep up.
    pub(super) fn backpressure_refusal(&mut self, bytes: u64) -> Option<Refusal> {
        let waiting = self.expect_leader().uncommitted_bytes;
        let limit = self.settings.uncommitted_bytes_max;
        // If nothing is waiting, any command is accepted, however large it is.
        let fits = waiting == 0 || waiting.saturating_add(bytes) <= limit;
        let admission = &mut self.tracking.admission;
        let is_accepted = match admission {
            Admission::BelowLimit => fits || waiting < limit,
            Admission::IfItFits { refused_bytes } => {
                if !fits {
                    *refused_bytes = bytes.max(*refused_bytes);
                } else if bytes < *refused_bytes {
                    // This command overtakes a larger one that was refused and could starve.
                    *admission = Admission::BelowLimit;
                } else {
                    *refused_bytes = 0;
                }
                fits
            }
        };
        (!is_accepted).then_some(Refusal::TooMuchUncommitted { bytes: waiting })
    }

    /// Subtracts the commands up to `index`, which are about to be committed, from the uncommitted bytes.
    pub(super) fn release_uncommitted_bytes(&mut self, index: Index) {
        let bytes = command_bytes(self.log.slices(self.commit_index.next(), index).flatten());
        let leader = self.expect_leader_mut();
        leader.uncommitted_bytes = leader.uncommitted_bytes.saturating_sub(bytes);
    }
}

/// The size of the commands in these entries, in bytes. Other entries count as zero.
pub(super) fn command_bytes<'a, C: Command + 'a>(entries: impl IntoIterator<Item = &'a Entry<C>>) -> u64 {
    let bytes = entries.into_iter().map(|entry| match &entry.payload {
        Payload::Command(command) => command.size_bytes(),
        Payload::NoOp | Payload::Configuration(_) => 0,
    });
    bytes.fold(0, u64::saturating_add)
}
