//! Delivers, delays, duplicates and drops messages.
//!
//! A message's fate is drawn when it is sent. Even a lost message travels as a packet, and is dropped when it arrives.
//! That is also when a cut link or a crashed receiver takes effect.

use raft_trace_check::describe::grouped;
use raft_trace_text::recovery as texts;
use serde_json::Value;

use super::hosts::{Envelope, HostTask};
use super::link::Link;
use super::{Decision, Halt, ScheduledEvent, VirtualWorld};
use crate::protocol::short;
use crate::script::{FaultScript, contains};
use crate::server::{Input, index_of, name};
use crate::trace_line::Occurrence;

/// Beyond these limits, the servers are flooding the network. A typical run has about 1,000 messages, with 30 in flight
/// at a time.
const MESSAGES_MAX: u64 = 200_000;
const IN_FLIGHT_MAX: u64 = 5_000;
/// A course's solution can send this many messages before the faults end, and as many again afterwards.
const LAB_MESSAGES_MAX: u64 = 40_000;

pub(super) fn messages_max(script: &FaultScript) -> u64 {
    script.lab.map_or(MESSAGES_MAX, |_| LAB_MESSAGES_MAX)
}

pub(super) struct Packet {
    link: Link,
    id: u64,
    message: Value,
    is_lost: bool,
}

impl VirtualWorld<'_, '_> {
    pub(super) fn send_all(&mut self, from: usize, messages: Vec<Value>) -> Result<(), Halt> {
        for mut message in messages {
            let Some(to) = message["to"].as_str().and_then(index_of) else {
                continue;
            };
            self.check_flood(from, &message)?;
            message["from"] = name(from).into();
            self.send(Link { from, to }, message);
        }
        Ok(())
    }

    fn send(&mut self, link: Link, message: Value) {
        let sender = &mut self.hosts[link.from];
        sender.sent[link.to] += 1;
        let number = sender.sent[link.to];
        let delay = sender.send_delay;

        let mut rng = self.rng_for(Decision::MessageFate { link, number });
        let network = self.network;
        let is_lost = rng.between(1, 100) <= network.loss_percent;
        let is_repeated = rng.between(1, 100) <= network.repeat_percent;
        let is_late = rng.between(1, 100) <= network.late_percent;

        let extra_us = if self.now_us < delay.until_us {
            delay.extra_us
        } else {
            0
        };
        let usual_us = network.latency_us + rng.between(0, network.jitter_us) + extra_us;
        // A late message takes up to three more election timeouts. That delay is halved up to three times, because
        // short and long delays find different bugs.
        let late_us = usual_us + (rng.between(0, 3 * self.script.timeout_us) >> rng.between(0, 3));

        if is_repeated {
            // No jitter means that reordering is off, so the duplicate must not arrive late.
            let delay_us = if network.jitter_us == 0 { usual_us } else { late_us };
            self.send_packet(link, message.clone(), false, delay_us);
        }
        let delay_us = if is_late && !is_lost { late_us } else { usual_us };
        self.send_packet(link, message, is_lost, delay_us);
    }

    /// Records one copy of a message and schedules its arrival.
    fn send_packet(&mut self, link: Link, message: Value, is_lost: bool, delay_us: u64) {
        self.counts.messages += 1;
        self.in_flight += 1;
        let id = self.counts.messages;
        self.recorder
            .write_message(self.now_us, link.from, link.to, id, &message);
        if let Some(lab) = &mut self.cluster.lab {
            lab.note_sent(&message);
        }

        let packet = Packet {
            link,
            id,
            message,
            is_lost,
        };
        self.schedule(delay_us, ScheduledEvent::Arrive(packet));
    }

    /// Gives a course's solution a new allowance of messages when the faults end.
    pub(super) fn renew_message_limit(&mut self) {
        if self.script.lab.is_some() {
            self.messages_max = self.counts.messages + LAB_MESSAGES_MAX;
        }
    }

    /// Halts the run if too many messages are in flight or have been sent.
    fn check_flood(&self, from: usize, message: &Value) -> Result<(), Halt> {
        let how_many = if self.in_flight >= IN_FLIGHT_MAX {
            texts::in_flight(grouped(IN_FLIGHT_MAX))
        } else if self.counts.messages >= self.messages_max {
            texts::messages_sent(grouped(self.counts.messages))
        } else {
            return Ok(());
        };
        let last = match [&message["type"], &message["to"], &message["sent_at"]].map(Value::as_str) {
            [Some(kind), Some(to), Some(source)] => texts::last_message(kind, to, source),
            _ => message.to_string(),
        };
        let text = texts::flood(name(from), how_many, short(&last));
        Err(Halt::Flood {
            server: from,
            text,
            cause: None,
        })
    }

    pub(super) fn receive_packet(&mut self, packet: Packet) -> Result<(), Halt> {
        let Packet { link, id, .. } = packet;
        let Link { from, to } = link;
        self.in_flight -= 1;
        if packet.is_lost || !self.hosts[to].is_up || contains(self.cut[from], to) {
            self.lose(&packet.message, link, id);
            return Ok(());
        }
        let input = Input::Receive(packet.message);
        let envelope = Some(Envelope { from, id });
        self.deliver(to, HostTask { input, envelope })
    }

    pub(super) fn lose(&mut self, message: &Value, link: Link, id: u64) {
        let from = name(link.from);
        self.recorder.write(self.now_us, link.to, Occurrence::Lose { from, id });
        self.fail_call(message, link);
    }
}
