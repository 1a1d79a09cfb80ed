//! Writes the story's lines about clients' requests and their answers. The story is the page's list of events, and each
//! `Story` value is one line.
//!
//! A client sends a request, a server answers or rejects it, and the client receives the result. Either message can be
//! lost, and a client that times out tries again. The methods follow that order.
//!
//! The user's own clients get a line at each stage. The automatic clients would flood the story, so they get lines only
//! for trouble: a message that the user has dropped, a retry or an outdated read.
//!
//! A line says what happened. `because` sets its reason, `and` adds a sentence to the reason, `without` blames a rule
//! of Raft that the user has switched off, and `see` cites a section of the paper or the dissertation. A method
//! returns `None` if its event gets no line.

use playground_model::Section::{self, Dissertation, Paper};
use playground_model::StoryKind::Notable;
use playground_model::rule_off::rule_is_off;
use playground_model::{Actor, AnswerView, Role, Story, label};
use playground_text::{Text, reasons, story};
use raft_core::{Index, NodeId, ReadId, ReadMode, Reason, Refusal, Rule};
use raft_sim::{Client, ClientId, Command, Event, EventKind, Operation, RetryReason, Serial, kv};

use super::step::StepContext;
use crate::explain::refusals::refusal;
use crate::requests::request_in_words;

impl StepContext<'_> {
    /// The request that a client was waiting on before the step.
    pub(super) fn operation(&self, client: ClientId, serial: Serial) -> Option<&Operation> {
        let mut calls = self.before.calls.iter();
        let call = calls.find(|(caller, number, _)| (*caller, *number) == (client, serial));
        call.map(|(.., operation)| operation)
    }

    /// The request, if its client has given up on it.
    pub(super) fn abandoned(&self, client: ClientId, serial: Serial) -> Option<&Operation> {
        self.world().client(client)?.abandoned(serial)
    }

    /// The server to which a client sends a request in this step.
    pub(super) fn asked_server(&self, client: ClientId) -> Option<NodeId> {
        self.events.iter().find_map(|event| match event.kind {
            EventKind::Asked { client: who, to, .. } if who == client => Some(to),
            _ => None,
        })
    }

    /// The line about a new request. Its reason says how the server that is asked handles such a request.
    pub(super) fn request_line(&self, event: &Event, client: ClientId, operation: &Operation) -> Option<Story> {
        if !self.timeline.is_own(client) {
            return None;
        }
        let to = self.asked_server(client)?;
        let what = label::request_text(client.0, to.0, operation);
        let line = Story::new(event, Actor::Client(client.0), what).of_kind(Notable);

        let has_leases = self.world().settings_of(to).lease_drift_ppm_max.is_some();
        let wants_lease = matches!(
            operation,
            Operation::Read {
                mode: ReadMode::Lease,
                ..
            }
        );
        let role = self.role(to);
        // None of the reasons below applies if the server is down or does not offer this kind of read.
        if role.is_some_and(Role::is_down) || (wants_lease && !has_leases) {
            return Some(line);
        }

        let line = if !operation.is_linearizable() {
            line.because(reasons::anybody_reads())
        } else if role == Some(Role::Leader) {
            // A leader that does not yet know that it has been deposed still accepts requests.
            match operation {
                Operation::Write(_) => line.because(reasons::leader_takes_writes()),
                Operation::Read { .. } => line
                    .because(reasons::leader_takes_reads())
                    .without(self.if_disabled(Rule::ConfirmLeadershipForReads)),
            }
        } else {
            line.because(reasons::only_leaders_answer())
        };
        Some(line.see(Paper("8")))
    }

    /// The line about a request that a client queues because it is still waiting for an earlier answer.
    pub(super) fn queued_request_line(&self, event: &Event, client: ClientId, operation: &Operation) -> Option<Story> {
        let label = label::operation(operation);
        let what = match operation {
            Operation::Write(_) => story::client_queued_write(client.0, &label),
            Operation::Read { .. } => story::client_queued_read(client.0, &label),
        };
        let line = Story::new(event, Actor::Client(client.0), what).because(reasons::one_request_at_a_time());
        self.world().has_queued(client).then_some(line)
    }

    pub(super) fn lost_request_line(
        &self,
        event: &Event,
        client: ClientId,
        serial: Serial,
        to: NodeId,
    ) -> Option<Story> {
        let who = Actor::Client(client.0);
        let line = match self.dropped_message_line(event, who, Actor::Server(to.0)) {
            Some(dropped) => dropped,
            None if self.timeline.is_own(client) => Story::new(event, who, story::lost_request(client.0, to.0)),
            None => return None,
        };
        // Another copy of the request may have been answered.
        if self.operation(client, serial).is_none() {
            return Some(line);
        }
        let why = match self.role(to)? {
            Role::Crashed => reasons::server_down(to.0),
            Role::Stopped => reasons::server_stopped(to.0),
            _ => reasons::client_will_retry(),
        };
        Some(line.because(why).see(Paper("8")))
    }

    /// The line about a server replying to a client: with a result, with "outcome unknown" or with a refusal.
    pub(super) fn answer_line(
        &self,
        event: &Event,
        NodeId(server): NodeId,
        client: ClientId,
        serial: Serial,
        result: &Result<kv::Answer, RetryReason>,
    ) -> Option<Story> {
        if !self.timeline.is_own(client) {
            return None;
        }
        let operation = self.operation(client, serial)?;
        let new_line = |what: Text| Story::new(event, Actor::Server(server), what);
        match result {
            Ok(answer) => {
                let what = story::answered(server, client.0, AnswerView::of(operation, answer).text());
                let (why, section) = match answer {
                    kv::Answer::Written => (reasons::committed_and_applied(), Paper("5.3")),
                    kv::Answer::NotAsExpected => (reasons::not_as_expected(), Paper("5.3")),
                    kv::Answer::Value(_) => self.why_read(event, NodeId(server)),
                };
                let missing_rule = self.disabled_rule_behind(event);
                Some(new_line(what).because(why).without(missing_rule).see(section))
            }
            Err(RetryReason::OutcomeUnknown { .. }) => {
                let line = new_line(story::outcome_unknown(server, client.0)).because(reasons::may_still_commit());
                Some(self.with_retry_effect(line, operation).see(Dissertation("6.2")))
            }
            // The server accepted the read as leader, but stepped down before it could answer.
            Err(RetryReason::Refused(Refusal::NotLeader { .. }))
                if matches!(operation, Operation::Read { .. }) && self.role_before(NodeId(server)) == Role::Leader =>
            {
                let line = new_line(story::rejected_read(server));
                Some(line.because(reasons::deposed_during_read()).see(Paper("8")))
            }
            Err(RetryReason::Refused(why)) => {
                let what = match operation {
                    Operation::Write(write) => story::rejected_write(server, &label::write(write)),
                    Operation::Read { .. } => story::rejected_read(server),
                };
                let (why, section) = refusal(*why);
                let line = new_line(what).because(why);
                Some(Story { section, ..line })
            }
        }
    }

    /// The switched-off rule, if any, that affected one of the event's direct causes in this step.
    fn disabled_rule_behind(&self, event: &Event) -> Option<Rule> {
        let is_cause = |other: &&Event| event.cause == Some(other.id) || event.reason == Some(other.id);
        self.events.iter().filter(is_cause).find_map(|cause| cause.missing_rule)
    }

    /// Why the server may answer a read: it has confirmed its leadership, or it holds a lease. If it made neither
    /// decision about this read in this step, the read is a local one.
    fn why_read(&self, answered: &Event, server: NodeId) -> (Text, Section) {
        let read = self.answered_read_id(answered);
        for reason in self.reasons(server) {
            match *reason {
                Reason::ReadConfirmed { id, .. } if read == Some(id) => {
                    let why = if self.is_sole_voter(server) {
                        reasons::sole_voter()
                    } else {
                        reasons::leadership_confirmed()
                    };
                    return (why, Paper("8"));
                }
                Reason::LeaseHolds { id, left_us } if read == Some(id) => {
                    return (reasons::lease_valid(left_us / 1_000), Dissertation("6.4.1"));
                }
                _ => {}
            }
        }
        (reasons::local_read(), Paper("8"))
    }

    /// The node's ID for the read that an event answers, taken from the `ReadReady` event that caused the answer.
    fn answered_read_id(&self, answered: &Event) -> Option<ReadId> {
        let cause = self.events.iter().find(|event| Some(event.id) == answered.cause)?;
        match cause.kind {
            EventKind::ReadReady { id, .. } => Some(id),
            _ => None,
        }
    }

    pub(super) fn lost_answer_line(
        &self,
        event: &Event,
        server: NodeId,
        client: ClientId,
        serial: Serial,
    ) -> Option<Story> {
        let who = Actor::Server(server.0);
        let line = match self.dropped_message_line(event, who, Actor::Client(client.0)) {
            Some(dropped) => dropped,
            None if self.abandoned(client, serial).is_some() => {
                Story::new(event, who, story::late_answer(server.0, client.0))
            }
            None if self.timeline.is_own(client) => Story::new(event, who, story::lost_answer(server.0, client.0)),
            None => return None,
        };
        Some(match self.operation(client, serial) {
            Some(operation) => self.with_retry_effect(line.because(reasons::client_will_retry()), operation),
            // Another copy of the answer has arrived, or the client has given up.
            None => line,
        })
    }

    /// Extends a retry's reason with a sentence on whether the write can take effect twice. A read needs no such
    /// sentence.
    fn with_retry_effect(&self, line: Story, operation: &Operation) -> Story {
        let line = line.see(Paper("8"));
        if matches!(operation, Operation::Read { .. }) {
            return line;
        }
        let missing_rule = self.if_disabled(Rule::DeduplicateRetries);
        match missing_rule {
            None => line.and(reasons::executed_once()),
            Some(rule) => Story { missing_rule, ..line }.and(rule_is_off(rule)),
        }
    }

    /// Why a leader appends a write that it already has at index `first`. The client's retry is blamed only if the
    /// network cannot have duplicated the request.
    pub(super) fn why_repeated(&self, command: &kv::Command, first: Index) -> Text {
        let call = self.world().client(command.client).and_then(Client::call);
        let has_retried = call.is_some_and(|call| call.serial == command.serial && call.tries > 1);
        if has_retried && !self.may_have_duplicated() {
            reasons::client_repeated(first.0)
        } else {
            reasons::request_repeated(first.0)
        }
    }

    /// Whether the network can have duplicated a message by now.
    fn may_have_duplicated(&self) -> bool {
        if self.world().config().network.duplication_ppm > 0 {
            return true;
        }
        let commands = self.timeline.recording().commands.iter();
        commands
            .filter(|(moment, _)| moment.step < self.world().steps())
            .any(|(_, command)| matches!(command, Command::Duplicate { .. } | Command::SetDuplication { .. }))
    }

    /// The line about a client receiving its answer. The server's own line already explains the answer.
    pub(super) fn received_answer_line(
        &self,
        event: &Event,
        client: ClientId,
        from: NodeId,
        answer: &AnswerView,
        is_outdated: bool,
    ) -> Option<Story> {
        let new_line = |what: Text| Story::new(event, Actor::Client(client.0), what).of_kind(Notable);
        if is_outdated {
            let line = new_line(story::client_read_outdated(client.0, answer.text()));
            return Some(line.because(reasons::server_behind(from.0)).see(Paper("8")));
        }
        self.timeline
            .is_own(client)
            .then(|| new_line(story::client_received(client.0, from.0, answer.text())))
    }

    /// The line about a client receiving a refusal. It either turns at once to the leader that `from` named, or waits.
    pub(super) fn received_refusal_line(
        &self,
        event: &Event,
        client: ClientId,
        from: NodeId,
        why: RetryReason,
    ) -> Option<Story> {
        let (what, why) = match (self.asked_server(client), why) {
            (Some(NodeId(to)), _) => (
                story::client_redirected(client.0, to),
                reasons::leader_named(from.0, to),
            ),
            (None, RetryReason::Refused(Refusal::Transferring { to })) => {
                (story::client_waits(client.0), reasons::successor_named(from.0, to.0))
            }
            (None, _) => (story::client_waits(client.0), reasons::no_leader_named(from.0)),
        };
        let line = Story::new(event, Actor::Client(client.0), what);
        self.timeline.is_own(client).then(|| line.because(why).see(Paper("8")))
    }

    /// The line about a client resending its request. `turned_away_by` is the server that refused the last attempt,
    /// or `None` if no answer came in time.
    pub(super) fn retry_line(&self, event: &Event, client: ClientId, turned_away_by: Option<NodeId>) -> Option<Story> {
        let call = self.world().client(client)?.call()?;
        let line = Story::new(
            event,
            Actor::Client(client.0),
            story::client_retried(client.0, call.asked.0),
        );
        let why = turned_away_by.map_or_else(reasons::no_answer_in_time, |from| reasons::told_to_retry(from.0));
        Some(self.with_retry_effect(line.because(why), &call.operation))
    }

    pub(super) fn give_up_line(&self, event: &Event, client: ClientId, serial: Serial) -> Option<Story> {
        let operation = self.abandoned(client, serial)?;
        let what = story::client_gave_up(client.0, AnswerView::of_abandoned(operation).text());
        let line = Story::new(event, Actor::Client(client.0), what).of_kind(Notable);
        Some(match operation {
            Operation::Write(_) => line.because(reasons::no_more_retries()),
            Operation::Read { .. } => line,
        })
    }

    /// The line about a rejected user command, such as a membership change. A client's rejected request gets its line
    /// from the answer instead.
    pub(super) fn refused_command_line(&self, event: &Event, server: Option<NodeId>, why: Refusal) -> Option<Story> {
        let cause = self.events.iter().find(|other| Some(other.id) == event.cause)?;
        let EventKind::Commanded(command) = &cause.kind else {
            return None;
        };
        // The command was meant for the leader, but no leader was there to take it.
        let Some(NodeId(server)) = server else {
            let what = match self.world().leader() {
                Some(leader) => story::leader_is_paused(leader.0),
                None => story::no_leader(),
            };
            return Some(Story::new(event, Actor::Cluster, what));
        };
        let (why, section) = self.why_command_refused(NodeId(server), command, why);
        let what = match request_in_words(self.world(), command) {
            Some(request) => story::refused(server, request),
            None => story::rejected_request(server),
        };
        let line = Story::new(event, Actor::Server(server), what).because(why);
        Some(Story { section, ..line })
    }

    /// Explains a refusal. During joint consensus, a leader refuses to transfer leadership to a voter that is on its
    /// way out. The usual "not a voter" would be untrue there, so that case has its own wording.
    fn why_command_refused(&self, server: NodeId, command: &Command, why: Refusal) -> (Text, Option<Section>) {
        if matches!(why, Refusal::NotAVoter)
            && let Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } = command
            && *to != server
            && let Some(joint) = self.joint_before(server)
            && joint.is_voter(*to)
        {
            return (reasons::successor_is_leaving(to.0), Some(Paper("6")));
        }
        refusal(why)
    }
}
