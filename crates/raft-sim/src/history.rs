//! Collects every client's calls and answers, so that they can be checked afterwards.

use raft_core::Instant;

use crate::client::Operation;
use crate::kv::Answer;
use crate::linearizability::{CallId, Linearizability, NotLinearizable};
use crate::{Config, Event, EventId, EventKind, Observer};

/// Every client's calls, in the order in which they started. Pass this to a world as its observer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CallHistory {
    calls: Vec<RecordedCall>,
    /// The checker's state before the first call.
    start: Linearizability,
}

/// A client's call and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedCall {
    /// The call's client and serial number.
    pub id: CallId,
    /// What the client asked for.
    pub operation: Operation,
    /// When the call started.
    pub called_at: Instant,
    /// The event in which the call started.
    pub called_by: EventId,
    /// How the call returned, or `None` if it has not.
    pub returned: Option<Returned>,
}

/// When and how a call returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Returned {
    /// When the call returned.
    pub at: Instant,
    /// The event in which the call returned.
    pub by: EventId,
    /// The answer that the client received.
    pub answer: Answer,
}

/// Whether a history is linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HistoryVerdict {
    /// Some order of the calls explains all answers.
    Linearizable,
    /// No order of the calls explains all answers.
    NotLinearizable(NotLinearizable),
    /// No contradiction was found, but some answers could not be checked, because there were too many possible
    /// explanations.
    Undecided {
        /// How many answers could not be checked.
        unjudged: u64,
    },
}

impl CallHistory {
    /// Creates an empty history for this cluster. Unlike the default, it allows reads to return values from the initial
    /// disks.
    #[must_use]
    pub fn new(config: &Config) -> CallHistory {
        CallHistory {
            calls: Vec::new(),
            start: Linearizability::new(config),
        }
    }

    /// The calls, in the order in which they started.
    #[must_use]
    pub fn calls(&self) -> &[RecordedCall] {
        &self.calls
    }

    /// The call with this ID. If a client has used a serial number twice, returns the later call.
    #[must_use]
    pub fn call(&self, id: CallId) -> Option<&RecordedCall> {
        self.calls.iter().rfind(|call| call.id == id)
    }

    /// Checks the whole history.
    #[must_use]
    pub fn check(&self) -> HistoryVerdict {
        let mut checker = self.start.clone();
        for (call, returned) in self.in_order() {
            let CallId { client, serial } = call.id;
            match returned {
                None => checker.called(client, serial, &call.operation),
                Some(returned) => {
                    if let Err(violation) = checker.returned(client, serial, &returned.answer) {
                        return HistoryVerdict::NotLinearizable(violation);
                    }
                }
            }
        }
        match checker.unjudged() {
            0 => HistoryVerdict::Linearizable,
            unjudged => HistoryVerdict::Undecided { unjudged },
        }
    }

    /// All starts and returns, in the order in which they happened. A start is paired with `None`.
    fn in_order(&self) -> Vec<(&RecordedCall, Option<&Returned>)> {
        let mut events = Vec::new();
        for call in &self.calls {
            events.push((call.called_by, call, None));
            if let Some(returned) = &call.returned {
                events.push((returned.by, call, Some(returned)));
            }
        }
        events.sort_by_key(|&(event, ..)| event);
        events.into_iter().map(|(_, call, returned)| (call, returned)).collect()
    }
}

impl Observer for CallHistory {
    fn observe(&mut self, event: Event) {
        match event.kind {
            EventKind::Called {
                client,
                serial,
                operation,
            } => self.calls.push(RecordedCall {
                id: CallId { client, serial },
                operation,
                called_at: event.at,
                called_by: event.id,
                returned: None,
            }),
            EventKind::Returned {
                client, serial, answer, ..
            } => {
                let id = CallId { client, serial };
                if let Some(call) = self.calls.iter_mut().rfind(|call| call.id == id) {
                    call.returned = Some(Returned {
                        at: event.at,
                        by: event.id,
                        answer,
                    });
                }
            }
            _ => (),
        }
    }
}

#[cfg(test)]
mod tests;
