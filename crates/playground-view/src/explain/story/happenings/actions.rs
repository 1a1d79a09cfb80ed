//! The happenings that come from outside the servers: commands, faults of the network, and clients.

use playground_model::cluster::Switch;
use playground_model::rules::rule_name;
use playground_model::{Actor, AnswerView, Role, label};
use playground_text::{Text, beats as words, story};
use raft_core::{Index, NodeId, Payload, ReadMode, Refusal, Settings, Term};
use raft_sim::{ClientId, Command, Event, EventKind, Links, MessageId, Operation, RetryReason};

use super::super::commands::duration_text;
use super::super::step::StepContext;
use crate::effects::log_before;
use crate::explain::happening::{Answer, Happening, LinkChange, LinkSetting, LinkValue, What};
use crate::queries::is_down;
use crate::sequence::operator_request;

impl StepContext<'_> {
    pub(super) fn action(&self, event: &Event) -> Option<Happening> {
        let server = event.server.map(|server| Actor::Server(server.0));
        let what = match (&event.kind, self.command()) {
            (EventKind::Commanded(command), _) => return self.commanded(event, command),
            (EventKind::Started { term }, Some(Command::Restart { server })) => {
                return Some(self.restart(*server, *term));
            }
            (EventKind::Crashed { is_planned: true, .. }, _) => What::Stops,
            (EventKind::Crashed { .. }, Some(Command::Crash { .. })) => What::Crashes,
            (EventKind::Crashed { .. }, Some(Command::CrashWhileWriting { .. })) => What::CrashesWhileWriting,
            (&EventKind::GaveUp { client, serial }, _) => {
                return Some(Happening {
                    things: vec![AnswerView::of_abandoned(self.abandoned(client, serial)?).text()],
                    ..self.happens(What::GivesUp, [Actor::Client(client.0)])
                });
            }
            (EventKind::WriteFailed { .. }, _) => What::FailsToWrite,
            (EventKind::Paused, _) => What::Pauses,
            (EventKind::Resumed, _) => What::Resumes,
            _ => return None,
        };
        Some(self.happens(what, server))
    }

    /// The command that this step carries out.
    pub(super) fn command(&self) -> Option<&Command> {
        match &self.events.first()?.kind {
            EventKind::Commanded(command) => Some(command),
            _ => None,
        }
    }

    fn commanded(&self, event: &Event, command: &Command) -> Option<Happening> {
        if let Some(request) = operator_request(self.world(), command) {
            return self.administration(request);
        }
        // A command that has no line in the story has either done nothing, or is told by the event that it causes.
        let told = self.command_line(event, command)?;
        let server = command.server().map(|server| Actor::Server(server.0));
        let what = match *command {
            Command::Cut { .. } | Command::Heal { .. } | Command::Partition { .. } | Command::HealAll => {
                self.link_change()?
            }
            Command::StallDisk { server } if self.before.stalled_disks.contains(&server) => return None,
            Command::StallDisk { .. } => What::DiskStalls,
            Command::UnstallDisk { .. } => What::DiskResumes,
            Command::EraseDisk { .. } => What::LosesDisk,
            Command::SetClock { by_us, .. } => What::ClockJumps { by_us },
            Command::SetLatency {
                on: Links::One { from, to },
                us_min,
                us_max,
            } => sets_link(from, to, LinkValue::Latency(duration_text(us_min, us_max))),
            Command::SetLoss {
                on: Links::One { from, to },
                ppm,
            } => sets_link(from, to, LinkValue::Fault(story::loss(ppm))),
            Command::SetDuplication {
                on: Links::One { from, to },
                ppm,
            } => sets_link(from, to, LinkValue::Fault(story::duplication(ppm))),
            Command::SetReordering {
                on: Links::One { from, to },
                ppm,
            } => sets_link(from, to, LinkValue::Fault(story::reordering(ppm))),
            Command::SetDrift { server, .. } => What::ClockDrifts {
                ppm: self.world().drift_ppm(server),
            },
            Command::SetDisk {
                server: Some(_),
                ref disk,
            } => What::DiskTakes(duration_text(disk.write_us_min, disk.write_us_max)),
            Command::FailWrite { .. } => What::WillFailToWrite,
            Command::Delay { message, .. } => return self.about_message(What::IsDelayed, message),
            Command::SetRule { rule, on } => {
                return Some(Happening {
                    things: vec![words::quoted(rule_name(rule))],
                    ..self.happens(What::SwitchesRules { on }, None)
                });
            }
            Command::SetSettings(ref settings) => {
                return Some(self.new_settings(self.timeline.settings_before(settings), settings));
            }
            Command::SetServerSettings { ref settings, .. } => {
                What::GetsSettings(new_timeout(self.world().settings(), settings))
            }
            Command::SetDisk { .. }
            | Command::SetLatency { .. }
            | Command::SetLoss { .. }
            | Command::SetDuplication { .. }
            | Command::SetReordering { .. } => What::Sets(told.what),
            _ => return None,
        };
        Some(self.happens(what, server))
    }

    /// A request to change the members or the leader; `None` if no server has seen it.
    fn administration(&self, request: Text) -> Option<Happening> {
        let is_decision = |event: &&Event| matches!(event.kind, EventKind::Refused { .. } | EventKind::Because(_));
        let decision = self.events.iter().find(is_decision)?;
        let what = match decision.kind {
            EventKind::Refused { why } => {
                let reason = match why {
                    Refusal::NotLeader { .. } => Some(words::is_no_leader()),
                    Refusal::ChangeUnderWay { .. } => Some(words::change_is_pending()),
                    Refusal::NothingCommittedInTerm => Some(words::first_commit_is_pending()),
                    Refusal::Transferring { .. } => Some(words::transfer_is_pending()),
                    // During a change, an outgoing voter is refused too.
                    Refusal::NotAVoter if decision.server.and_then(|id| self.joint_before(id)).is_none() => {
                        Some(words::is_no_other_voter())
                    }
                    _ => None,
                };
                What::Refuses(request, reason)
            }
            _ => What::IsAsked(request),
        };
        Some(self.happens(what, decision.server.map(|server| Actor::Server(server.0))))
    }

    fn link_change(&self) -> Option<What> {
        let servers = self.world().servers().iter().map(|server| server.id().0);
        // A link can be cut before its servers are added, but there is nothing to see of that.
        let exists = |id| self.world().server(id).is_some();
        let ids = |(from, to): (NodeId, NodeId)| (exists(from) && exists(to)).then_some((from.0, to.0));
        let change = LinkChange {
            servers: servers.collect(),
            cut_before: self.before.cut_links.iter().copied().filter_map(ids).collect(),
            cut_after: self.world().network().cuts().filter_map(ids).collect(),
        };
        (change.cut_before != change.cut_after).then_some(What::Links(change))
    }

    fn new_settings(&self, before: &Settings, after: &Settings) -> Happening {
        let switched = |on: bool| {
            let is_switched = |switch: &Switch| switch.is_on(after) == on && switch.is_on(before) != on;
            let names: Vec<Text> = Switch::ALL.into_iter().filter(is_switched).map(Switch::name).collect();
            (!names.is_empty()).then(|| Happening {
                things: names,
                ..self.happens(What::SwitchesOptions { on }, None)
            })
        };
        switched(true)
            .or_else(|| switched(false))
            .unwrap_or_else(|| self.happens(What::GetsSettings(new_timeout(before, after)), None))
    }

    /// A restart, with the most important thing that the crash has destroyed.
    fn restart(&self, server: NodeId, term: Term) -> Happening {
        let restart = |what| self.happens(what, [Actor::Server(server.0)]);
        let mut own_events = self
            .timeline
            .events()
            .iter()
            .rev()
            .filter(|event| event.server == Some(server));
        let crash = own_events.find(|event| matches!(event.kind, EventKind::Crashed { .. }));
        if let Some(entries) = crash.and_then(|crash| self.lost_entries(server, crash)) {
            return Happening {
                things: vec![entries],
                ..restart(What::Restarts)
            };
        }
        match crash.map(|crash| (crash, &crash.kind)) {
            Some((_, EventKind::Crashed { lost_vote: Some(_), .. })) => restart(What::RestartsWithoutVote),
            Some((_, EventKind::Crashed { lost_term: Some(_), .. })) => restart(What::RestartsInOlderTerm(term.0)),
            _ if term == Term(0) && self.world().last_durable(server) == Index(0) => restart(What::RestartsEmpty),
            Some((crash, _)) if self.lost_snapshot(server, crash).is_some() => restart(What::RestartsWithoutSnapshot),
            _ => restart(What::Restarts),
        }
    }

    /// The name of the entries that a crash has destroyed. A mere no-op is not worth a mention.
    fn lost_entries(&self, server: NodeId, crash: &Event) -> Option<Text> {
        let (first, last) = match crash.kind {
            EventKind::Crashed { kept, had, .. } if kept < had => (kept.next(), had),
            _ => return None,
        };
        let log = log_before(self.timeline, crash, server);
        let newest = log.as_ref().and_then(|log| log.get(last));
        let is_no_op = first == last && newest.is_some_and(|entry| entry.payload == Payload::NoOp);
        (!is_no_op).then(|| story::entry(label::entries_name(newest, first, last)))
    }

    /// What the network does to a message, and what clients send and receive.
    pub(super) fn exchange(&self, event: &Event) -> Option<Happening> {
        let server = event.server.map(|server| Actor::Server(server.0));
        let is_dropped = matches!(self.command(), Some(Command::Drop { .. }));
        let own = |client: ClientId| self.timeline.is_own(client).then_some(Actor::Client(client.0));
        Some(match event.kind {
            EventKind::Lost { from, message } => {
                let is_notable = self.before.notable_messages.iter().any(|(id, ..)| *id == message);
                let what = if is_dropped {
                    What::IsDropped { is_notable }
                } else {
                    What::AreLost
                };
                self.between(what, Actor::Server(from.0), server?)
            }
            EventKind::RequestLost { client, .. } => {
                self.between(What::IsDropped { is_notable: is_dropped }, own(client)?, server?)
            }
            EventKind::AnswerLost { client, .. } => {
                self.between(What::IsDropped { is_notable: true }, server?, own(client)?)
            }
            EventKind::Duplicated { message, .. } if self.command().is_some() => {
                self.about_message(What::IsDuplicated, message)?
            }
            EventKind::Called {
                client, ref operation, ..
            } => {
                let what = match *operation {
                    Operation::Write(_) => What::Writes,
                    Operation::Read { mode, .. } => What::Reads {
                        is_local: mode == ReadMode::Local,
                    },
                };
                Happening {
                    things: vec![request_name(&label::operation(operation))],
                    ..self.between(what, own(client)?, Actor::Server(self.asked_server(client)?.0))
                }
            }
            EventKind::Returned {
                client,
                serial,
                from,
                ref answer,
                stale,
            } => {
                let (what, thing) = match AnswerView::of(self.operation(client, serial)?, answer) {
                    answer if stale => (What::Answers(Answer::Stale), answer.text()),
                    answer if self.role(from) == Some(Role::Crashed) => (What::Answers(Answer::Late), answer.text()),
                    AnswerView::Written(write) => (What::ConfirmsWrites, request_name(&write)),
                    AnswerView::NotWritten(write) => (What::Answers(Answer::ConditionFailed), request_name(&write)),
                    answer => (What::Answers(Answer::Right), answer.text()),
                };
                Happening {
                    things: vec![thing],
                    ..self.between(what, Actor::Server(from.0), own(client)?)
                }
            }
            EventKind::TurnedAway { client, from, why, .. } if !is_down(self.world(), from) => {
                let what = match why {
                    RetryReason::Refused(Refusal::NotLeader { leader: Some(leader) })
                        if self.role(from) != Some(Role::Leader) =>
                    {
                        What::Redirects { leader: leader.0 }
                    }
                    RetryReason::Refused(Refusal::Transferring { .. }) => What::RefusesDuringTransfer,
                    _ => What::TurnsAway,
                };
                self.between(what, Actor::Server(from.0), own(client)?)
            }
            EventKind::ClientTimedOut {
                client,
                turned_away_by: None,
                ..
            } => self.between(What::Retries, own(client)?, Actor::Server(self.asked_server(client)?.0)),
            _ => return None,
        })
    }

    fn about_message(&self, what: What, message: MessageId) -> Option<Happening> {
        let (from, to) = self.ends(message)?;
        Some(self.between(what, from, to))
    }
}

fn sets_link(from: NodeId, to: NodeId, value: LinkValue) -> What {
    let links = [(from.0, to.0)].into();
    What::SetsLinks(LinkSetting { value, links })
}

/// A write has the same name as its entry.
fn request_name(label: &str) -> Text {
    story::entry(label::brief(label).into())
}

fn new_timeout(before: &Settings, after: &Settings) -> Option<Text> {
    let range = |settings: &Settings| (settings.election_timeout_us_min, settings.election_timeout_us_max);
    let (us_min, us_max) = range(after);
    (range(before) != range(after)).then(|| duration_text(us_min, us_max))
}
