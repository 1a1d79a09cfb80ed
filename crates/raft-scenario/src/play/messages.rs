//! Watches the messages that the cluster sends, and drops, delays or duplicates those that the script has selected.

use raft_sim::{Command, InFlight, MessageId};

use super::runner::{FaultRule, ScriptRunner};
use crate::MessageFault;

impl ScriptRunner {
    /// Counts the events from `first` on, which have just happened, and applies the fault rules to the messages that
    /// they sent. Duplicates made by a rule are exempt, or they would multiply forever.
    pub(super) fn process_events(&mut self, first: usize) {
        for in_flight in self.count_events(first) {
            let applies = |rule: &FaultRule| rule.filter.matches(&in_flight, &self.world);
            if let Some(position) = self.fault_rules.iter().position(applies) {
                let fault = self.fault_rules[position].fault;
                if self.fault_rules[position].once {
                    self.fault_rules.remove(position);
                }
                let first_of_fault = self.events.len();
                self.issue_unprocessed(fault.command(in_flight.id));
                self.count_events(first_of_fault);
            }
        }
    }

    /// Counts the events from `first` on. Returns the messages that a fault rule could apply to: those that the events
    /// sent and the network will not lose anyway, oldest first.
    fn count_events(&mut self, first: usize) -> Vec<InFlight> {
        let mut sent = self.messages_sent();
        self.tally.is_in_opening = self.opening.is_some();
        self.tally.count(&self.events[first..], &sent, &self.world);
        if !self.keeps_events {
            self.events.truncate(first);
        }
        sent.retain(|in_flight| !in_flight.lost);
        sent
    }

    /// The messages sent since the last call, oldest first. Empty if no fault rule or condition needs them.
    fn messages_sent(&mut self) -> Vec<InFlight> {
        let seen = std::mem::replace(&mut self.messages_seen, self.world.messages());
        if seen == self.messages_seen || self.fault_rules.is_empty() && !self.tally.needs_messages() {
            return Vec::new();
        }
        self.tally.sent_after(seen, &self.world)
    }
}

impl MessageFault {
    pub(crate) fn command(self, message: MessageId) -> Command {
        match self {
            MessageFault::Drop => Command::Drop { message },
            MessageFault::Delay(by_us) => Command::Delay { message, by_us },
            MessageFault::Duplicate => Command::Duplicate { message },
        }
    }
}
