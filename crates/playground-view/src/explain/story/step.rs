//! Decides which events get a line in the story, the page's list of events. Each `Story` value is one line.
//!
//! One step of the simulation produces several events, and each gets at most one line. `StepContext::story` passes an
//! event to the method that words it; those methods are grouped by topic in the neighboring modules. They see the world
//! as it is *after* the whole step, and must look in `before` for anything that the step has changed.

use playground_model::{Actor, AnswerView, Role, Story, StoryKind, label, property};
use playground_text::{Arg, reasons, story};
use raft_core::{Index, NodeId, Payload, Reason, Rule, Term};
use raft_sim::{Command, Event, EventKind, Timeline, Violation, kv};

use super::StateBefore;
use crate::explain::decision::Decision;
use crate::explain::flight;

/// A step of the history, with the state before it.
pub(super) struct StepContext<'a> {
    /// The cursor is right after the step.
    pub(super) timeline: &'a Timeline,
    pub(super) events: &'a [Event],
    pub(super) before: &'a StateBefore,
}

impl StepContext<'_> {
    pub(super) fn world(&self) -> &raft_sim::World {
        self.timeline.world()
    }

    /// The role of a server after the step; `None` if there is no such server.
    pub(super) fn role(&self, server: NodeId) -> Option<Role> {
        self.world().server(server).map(flight::role)
    }

    /// A crashed server's term is the one on its disk.
    pub(super) fn current_term(&self, server: NodeId) -> Option<Term> {
        let server = self.world().server(server)?;
        let saved = server.disk().stable().hard_state.current_term;
        Some(server.node().map_or(saved, raft_core::Node::current_term))
    }

    /// The line about one of the step's events, if it gets one. The workload's clients get lines only when something
    /// goes wrong.
    pub(super) fn story(&self, event: &Event) -> Option<Story> {
        match (&event.kind, event.server) {
            (EventKind::Commanded(command), _) => self.command_line(event, command),
            (EventKind::Because(reason), Some(server)) => self.decision_line(event, server, reason),
            (EventKind::Crashed { .. }, Some(server)) => Some(self.crash_line(event, server)),
            (EventKind::WriteFailed { .. }, Some(NodeId(server))) => {
                let story = Story::new(event, Actor::Server(server), story::write_failed(server));
                Some(story.because(reasons::disk_unknown()))
            }
            (EventKind::Started { term }, Some(server)) => Some(self.start_line(event, server, *term)),
            (EventKind::Paused, Some(NodeId(server))) => {
                let story = Story::new(event, Actor::Server(server), story::paused(server));
                Some(story.because(reasons::frozen()).of_kind(StoryKind::MinorNews))
            }
            (EventKind::Resumed, Some(NodeId(server))) => {
                let story = Story::new(event, Actor::Server(server), story::resumed(server));
                Some(
                    story
                        .because(reasons::handles_queued_messages())
                        .of_kind(StoryKind::MinorNews),
                )
            }
            (EventKind::Called { client, operation, .. }, _) => self.request_line(event, *client, operation),
            (EventKind::RequestLost { client, serial, .. }, Some(to)) => {
                self.lost_request_line(event, *client, *serial, to)
            }
            (
                EventKind::Answered {
                    client, serial, result, ..
                },
                Some(server),
            ) => self.answer_line(event, server, *client, *serial, result),
            (EventKind::AnswerLost { client, serial, .. }, Some(server)) => {
                self.lost_answer_line(event, server, *client, *serial)
            }
            (
                EventKind::Returned {
                    client,
                    serial,
                    from,
                    answer,
                    stale,
                },
                _,
            ) => {
                let answer = AnswerView::of(self.operation(*client, *serial)?, answer);
                self.received_answer_line(event, *client, *from, &answer, *stale)
            }
            (EventKind::TurnedAway { client, from, why, .. }, _) => {
                self.received_refusal_line(event, *client, *from, *why)
            }
            (
                EventKind::ClientTimedOut {
                    client, turned_away_by, ..
                },
                _,
            ) => self.retry_line(event, *client, *turned_away_by),
            (EventKind::GaveUp { client, serial }, _) => self.give_up_line(event, *client, *serial),
            (EventKind::Refused { why }, server) => self.refused_command_line(event, server, *why),
            (EventKind::Lost { message, from }, Some(to)) => self.lost_message_line(event, *message, *from, to),
            (EventKind::Duplicated { message, of }, _) => self.duplicate_line(event, *message, *of),
            (EventKind::Violated(violation), _) => Some(violation_line(event, violation)),
            // These are covered by the line about another event in the same step or exchange.
            (
                EventKind::Asked { .. }
                | EventKind::RequestDelivered { .. }
                | EventKind::TimerFired
                | EventKind::Sent { .. }
                | EventKind::Delivered { .. }
                | EventKind::Undeliverable { .. }
                | EventKind::WriteIssued { .. }
                | EventKind::WriteDurable { .. }
                | EventKind::Applied { .. }
                | EventKind::Proposed { .. }
                | EventKind::Restored { .. }
                | EventKind::ReadReady { .. }
                | EventKind::ReadRefused { .. },
                _,
            ) => None,
            // Cannot happen: these events always have a server.
            (
                EventKind::Because(_)
                | EventKind::Crashed { .. }
                | EventKind::WriteFailed { .. }
                | EventKind::Started { .. }
                | EventKind::Paused
                | EventKind::Resumed
                | EventKind::RequestLost { .. }
                | EventKind::Answered { .. }
                | EventKind::AnswerLost { .. }
                | EventKind::Lost { .. },
                None,
            ) => None,
        }
    }

    /// A decision that a disabled rule has changed gets a line that names the rule, even if it is otherwise routine.
    fn decision_line(&self, event: &Event, server: NodeId, reason: &Reason) -> Option<Story> {
        match event.missing_rule {
            None => self.refined_decision_line(event, server, reason),
            // The line about the answer to the read names the rule.
            Some(_) if matches!(reason, Reason::ReadConfirmed { .. } | Reason::LeaseHolds { .. }) => None,
            rule => {
                let line = self.refined_decision_line(event, server, reason);
                let line = line.unwrap_or_else(|| self.plain_line(event, server, reason));
                Some(line.without(rule))
            }
        }
    }

    /// The line about a decision, without regard to the rest of the step.
    pub(super) fn plain_line(&self, event: &Event, server: NodeId, reason: &Reason) -> Story {
        let Decision { what, why, section } = match self.world().node_of(server) {
            Some(node) => Decision::by(node, reason),
            None => Decision::of(server, reason),
        };
        let line = Story::new(event, Actor::Server(server.0), what).see(section);
        Story { why, ..line }
    }

    /// Returns the rule if it is off.
    pub(super) fn if_disabled(&self, rule: Rule) -> Option<Rule> {
        (!self.world().rules().has(rule)).then_some(rule)
    }

    /// The decisions that a server made in this step.
    pub(super) fn reasons(&self, server: NodeId) -> impl Iterator<Item = &Reason> {
        self.events.iter().filter_map(move |event| match &event.kind {
            EventKind::Because(reason) if event.server == Some(server) => Some(reason),
            _ => None,
        })
    }

    /// The role of a server before the step. A server that did not exist yet counts as a follower.
    pub(super) fn role_before(&self, server: NodeId) -> Role {
        let mut roles = self.before.roles.iter();
        let role = roles.find(|(id, _)| *id == server);
        role.map_or(Role::Follower, |(_, role)| *role)
    }

    /// The name of the entries from `first` to `last` within a sentence.
    pub(super) fn entries_name(&self, server: NodeId, first: Index, last: Index) -> Arg {
        label::entries_name(self.world().entry(server, last), first, last)
    }

    /// The payload, if the range is a single entry.
    pub(super) fn payload(&self, server: NodeId, first: Index, last: Index) -> Option<&Payload<kv::Command>> {
        if first != last {
            return None;
        }
        Some(&self.world().entry(server, last)?.payload)
    }
}

fn violation_line(event: &Event, violation: &Violation) -> Story {
    let property = property::name(violation.property);
    let (who, what) = match violation.server() {
        Some(NodeId(server)) => (Actor::Server(server), story::violated(server, property)),
        None => (Actor::Cluster, story::violated_by_all(property)),
    };
    Story::new(event, who, property::stall(violation.property).unwrap_or(what))
        .of_kind(StoryKind::Violated)
        .because(property::contradiction(violation.facts))
}

/// Whether a decision followed from a timeout that the user triggered. `events` holds the recorded events.
pub(crate) fn is_made_to_time_out(events: &[Event], decision: &Event) -> bool {
    let cause_of = |event: &Event| {
        let index = events.binary_search_by_key(&event.cause?, |event| event.id).ok()?;
        Some(&events[index])
    };
    let timer = cause_of(decision).filter(|cause| cause.kind == EventKind::TimerFired);
    let set_by = timer.and_then(cause_of).map(|cause| &cause.kind);
    matches!(set_by, Some(EventKind::Commanded(Command::TimeOut { .. })))
}
