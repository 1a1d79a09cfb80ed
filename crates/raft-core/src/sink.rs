//! Where a node's effects go.

use crate::{Effect, Entry, Index, Message, Reason, Seq, Write};

/// Receives a node's effects as they are produced, in the order in which the host must carry them out.
///
/// [`Effects`](crate::Effects) is the sink that collects them in a list. A host that passes its own sink to
/// [`Node::step_into`](crate::Node::step_into) avoids that list, as well as a copy of each entry that it applies. Only
/// [`push`](Sink::push) is required: the other methods call it unless the host overrides them.
///
/// ```
/// use raft_core::*;
///
/// /// A single server that adds up numbers.
/// struct Host {
///     disk: Stable<u64>,
///     written: Seq,
///     sum: u64,
/// }
///
/// impl Sink<u64> for Host {
///     fn push(&mut self, _: Effect<u64>) {} // Answers to clients, and reasons.
///
///     fn persist(&mut self, seq: Seq, write: Write<u64>) {
///         self.disk.write(write);
///         self.written = seq;
///     }
///
///     fn apply(&mut self, _: Index, entry: &Entry<u64>) {
///         if let Payload::Command(number) = entry.payload {
///             self.sum += number;
///         }
///     }
/// }
///
/// let disk = Stable::new(Configuration::new([NodeId(1)]));
/// let mut node = Node::new(NodeId(1), Settings::default(), disk.clone(), 7);
/// let mut host = Host { disk, written: Seq(0), sum: 0 };
/// node.start_timer(Instant(0));
/// let now = node.next_deadline().unwrap();
/// node.tick_into(now, &mut host);
/// node.step_into(now, Input::Persisted { seq: host.written }, &mut host);
/// node.step_into(now, Input::Propose(42), &mut host);
/// assert_eq!(host.sum, 0, "the entry is not durable yet");
/// node.step_into(now, Input::Persisted { seq: host.written }, &mut host);
/// assert_eq!(host.sum, 42);
/// ```
pub trait Sink<C: Clone> {
    /// Handles any effect that no other method has handled.
    fn push(&mut self, effect: Effect<C>);

    /// Handles [`Effect::Persist`].
    fn persist(&mut self, seq: Seq, write: Write<C>) {
        self.push(Effect::Persist { seq, write });
    }

    /// Handles [`Effect::Send`]. The message must not be sent until the write `after` is durable.
    ///
    /// `message` is a function so that a queue can make room first and build the message in place, with
    /// `queue.extend(iter::once_with(message))`: copying a new message takes as long as handling a heartbeat. A message
    /// that is never built is lost, like any other that does not arrive.
    fn send(&mut self, after: Seq, message: impl FnOnce() -> Message<C>) {
        let message = message();
        self.push(Effect::Send { message, after });
    }

    /// Handles [`Effect::Apply`].
    fn apply(&mut self, index: Index, entry: &Entry<C>) {
        let entry = entry.clone();
        self.push(Effect::Apply { index, entry });
    }

    /// Whether the host wants [`Effect::Because`]. If not, the node does not compute reasons.
    fn wants_reasons(&self) -> bool {
        true
    }

    /// Handles [`Effect::Because`].
    fn because(&mut self, reason: Reason) {
        if self.wants_reasons() {
            self.push(Effect::Because(reason));
        }
    }
}
