//! Where a node's effects go.

use alloc::vec::Vec;
use core::iter::once_with;

use crate::{Effect, Entry, Index, Message, Reason, Seq, Write};

/// Receives a node's effects as they are produced, in the order in which the host must carry them out.
///
/// [`Effects`] is the sink that collects them in a list. A host that passes its own sink to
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

/// The effects of one call, in the order in which the host must carry them out.
///
/// A host keeps one of these, passes it to each call and [drains](Effects::drain) it afterwards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[must_use = "the host must carry out the effects"]
pub struct Effects<C> {
    list: Vec<Effect<C>>,
    has_reasons: bool,
}

impl<C> Default for Effects<C> {
    fn default() -> Self {
        Effects {
            list: Vec::new(),
            has_reasons: true,
        }
    }
}

impl<C> Effects<C> {
    /// Creates an empty list.
    pub fn new() -> Effects<C> {
        Effects::default()
    }

    /// Creates an empty list that omits [`Effect::Because`], for a host that does not log reasons.
    pub fn without_reasons() -> Effects<C> {
        Effects {
            has_reasons: false,
            ..Effects::default()
        }
    }

    /// Removes and returns the effects in order.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect<C>> + '_ {
        self.list.drain(..)
    }

    /// Iterates over the effects in order.
    pub fn iter(&self) -> impl Iterator<Item = &Effect<C>> {
        self.list.iter()
    }

    /// Whether there are no effects.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

// `extend(once_with(…))` makes room first and then builds the effect in place, which saves the copy that `push` makes.
impl<C: Clone> Sink<C> for Effects<C> {
    fn push(&mut self, effect: Effect<C>) {
        self.list.push(effect);
    }

    fn send(&mut self, after: Seq, message: impl FnOnce() -> Message<C>) {
        self.list.extend(once_with(|| {
            let message = message();
            Effect::Send { message, after }
        }));
    }

    fn apply(&mut self, index: Index, entry: &Entry<C>) {
        self.list.extend(once_with(|| {
            let entry = entry.clone();
            Effect::Apply { index, entry }
        }));
    }

    fn because(&mut self, reason: Reason) {
        if self.has_reasons {
            self.list.extend(once_with(|| Effect::Because(reason)));
        }
    }

    fn wants_reasons(&self) -> bool {
        self.has_reasons
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Refusal;

    #[test]
    fn reasons_are_optional() {
        let why = Refusal::NoChange;
        let mut effects = Effects::<u64>::new();
        effects.because(Reason::HeartbeatDue);
        effects.push(Effect::Refused { why });
        let mut without = Effects::<u64>::without_reasons();
        without.because(Reason::HeartbeatDue);
        without.push(Effect::Refused { why });
        assert!(effects.iter().skip(1).eq(without.iter()));
        assert_eq!(without.iter().count(), 1);
    }
}
