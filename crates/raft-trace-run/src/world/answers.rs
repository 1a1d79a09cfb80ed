//! Inspects a server's answer before it takes effect. An answer can name a server that does not exist, show that the
//! server campaigns endlessly, or reveal a habit that helps to explain a later failure.

use raft_trace_check::Role;
use raft_trace_check::describe::grouped;
use raft_trace_text::servers as texts;
use serde_json::Value;

use super::{Halt, VirtualWorld};
use crate::protocol::short;
use crate::server::{Answer, Input, index_of, name};

/// How many elections one server may start. A run lasts less than 150 election timeouts, so a server that waits for its
/// timer never gets near this.
const CAMPAIGNS_MAX: u64 = 1_000;
/// An alarm counts as postponed only if it moves by more than this.
const ALARM_TOLERANCE_US: u64 = 1_000;

impl VirtualWorld<'_, '_> {
    /// Stops a candidate that campaigns without pause. It would reach the message limit too, but only after many
    /// seconds.
    pub(super) fn count_campaign(&mut self, server: usize, answer: &Answer) -> Result<(), Halt> {
        let before = &self.recorder.servers[server];
        let host = &mut self.hosts[server];
        let is_candidate = answer.role.unwrap_or(before.role) == Role::Candidate;
        // `None` is less than any term, so an answer that reports no term never counts.
        if is_candidate && answer.term > before.term {
            host.campaigns += 1;
        }
        if host.campaigns < CAMPAIGNS_MAX {
            return Ok(());
        }

        let rounded_timeout_us = self.script.timeout_us / 1_000 * 1_000;
        let text = raft_trace_text::recovery::endless_elections(
            name(server),
            grouped(CAMPAIGNS_MAX),
            self.now_us,
            rounded_timeout_us,
        );
        Err(Halt::Flood {
            server,
            text,
            cause: Some(raft_trace_text::recovery::restless()),
        })
    }

    pub(super) fn note_habits(&mut self, server: usize, input: &Input, answer: &Answer) {
        self.habits.has_saved |= answer.save.is_some();
        self.habits.has_shown_role |= answer.role.is_some();
        self.habits.has_shown_leader |= answer.role == Some(Role::Leader);
        // A Maelstrom node's message keeps its original in `line`, and gets a `type` only if it was recognized.
        let is_unreadable = |message: &Value| message["line"].is_object() && message["type"].is_null();
        self.habits.has_unreadable_messages |= answer.send.iter().any(is_unreadable);
        if self.refusal_postpones_timer(server, input, answer) {
            self.habits.postponed.get_or_insert((self.now_us, server));
        }
    }

    /// Whether the answer refuses a vote and still moves the election timer to a later time.
    fn refusal_postpones_timer(&self, server: usize, input: &Input, answer: &Answer) -> bool {
        let (Input::Receive(request), [reply]) = (input, &answer.send[..]) else {
            return false;
        };
        let (Some(old_alarm_us), Some(new_alarm_us)) = (self.hosts[server].alarm_us, answer.wake_us) else {
            return false;
        };

        let is_refusal =
            request["type"] == "RequestVote" && reply["type"] == "RequestVoteReply" && reply["ok"] == false;
        // Many correct servers reset their timer when they move to a higher term, so only other refusals count.
        let before = &self.recorder.servers[server];
        let keeps_term = request["term"].as_u64().is_some_and(|term| Some(term) <= before.term);
        // An alarm less than half an election timeout away is a periodic tick, not the election timer.
        let threshold_us = old_alarm_us.max(self.now_us + self.script.timeout_us / 2);
        let is_later = new_alarm_us > threshold_us + ALARM_TOLERANCE_US;
        is_refusal && keeps_term && is_later && before.role != Role::Leader
    }

    /// Fails if the answer sends a message to, or votes for, a server that does not exist.
    pub(super) fn check_names(&self, answer: &Answer) -> Result<(), String> {
        let is_server = |name: &str| index_of(name).is_some_and(|index| index < self.script.servers);
        let mut messages = answer.send.iter().chain(&answer.send_early);
        if let Some(message) = messages.find(|message| !message["to"].as_str().is_some_and(is_server)) {
            return Err(texts::unknown_recipient(short(&message.to_string())));
        }
        match answer.vote.iter().flatten().find(|vote| !is_server(vote)) {
            Some(vote) => Err(texts::unknown_vote(short(vote))),
            None => Ok(()),
        }
    }
}
