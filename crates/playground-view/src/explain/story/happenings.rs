//! Finds the [`Happening`] of a step. A violated guarantee comes first, then the effect of a rule that is off, and then
//! the weightiest of the step's events. `actions` and `decisions` read the single events.

mod actions;
mod decisions;

use playground_model::{Actor, Target, label};
use playground_text::{Text, story};
use raft_core::{Index, NodeId, Payload, Reason, Rule};
use raft_sim::{Command, Event, EventKind, Fact, MessageId, Property, PropertyKind, Server, Violation};

use super::step::{StepContext, is_made_to_time_out};
use crate::explain::happening::{Answer, Deed, Happening, Load, What};
use crate::queries::shows_only_terms;

/// More entries than this are given by their indexes.
const NAMED_ENTRIES_MAX: usize = 3;

impl StepContext<'_> {
    pub(super) fn happening(&self) -> Option<Happening> {
        // Of equal weights, `max_by_key` takes the last, and the first should win.
        let candidates = self.events.iter().rev().filter_map(|event| self.happening_of(event));
        // A client sends a queued request as soon as it has its answer, which must not go untold.
        let is_answer = |happening: &Happening| matches!(happening.what, What::ConfirmsWrites | What::Answers(_));
        let ordinary = candidates.max_by_key(|happening| (is_answer(happening), happening.weight()));
        let violation = self.events.iter().find_map(|event| match &event.kind {
            EventKind::Violated(violation) => Some(violation),
            _ => None,
        });
        let happening = match (violation, self.effect_of_missing_rule().or(ordinary)) {
            (Some(violation), happening) => self.with_violation(violation, happening),
            (None, happening) => happening?,
        };
        let deleter = happening.who.first().and_then(|who| who.server());
        let mut retried = deleter.map_or_else(Vec::new, |server| self.retried_writes(NodeId(server)));
        retried.retain(|write| happening.deletes_entries() && happening.things.contains(write));
        Some(Happening {
            retried,
            message: self.message().map(|message| message.0),
            ..happening
        })
    }

    fn happening_of(&self, event: &Event) -> Option<Happening> {
        match (&event.kind, event.server) {
            (EventKind::Because(reason), Some(server)) => self.decision(server, reason),
            _ => self.action(event).or_else(|| self.exchange(event)),
        }
    }

    /// A happening of this step without any details.
    fn happens(&self, what: What, who: impl IntoIterator<Item = Actor>) -> Happening {
        Happening {
            what,
            who: who.into_iter().collect(),
            whom: Vec::new(),
            things: Vec::new(),
            retried: Vec::new(),
            entries: Vec::new(),
            violates: None,
            moment: self.timeline.moment(),
            message: None,
        }
    }

    fn between(&self, what: What, who: Actor, whom: Actor) -> Happening {
        Happening {
            whom: vec![whom],
            ..self.happens(what, [who])
        }
    }

    fn message(&self) -> Option<MessageId> {
        let first = self.events.first()?;
        match first.kind {
            EventKind::Delivered { message, .. }
            | EventKind::RequestDelivered { message, .. }
            | EventKind::RequestLost { message, .. }
            | EventKind::AnswerLost { message, .. }
            | EventKind::Lost { message, .. }
            | EventKind::Commanded(
                Command::Delay { message, .. } | Command::Duplicate { message } | Command::Drop { message },
            ) => Some(message),
            // A client's events name the answer only through their cause.
            EventKind::Returned { .. } | EventKind::TurnedAway { .. } => {
                match self.timeline.event(first.cause?)?.kind {
                    EventKind::Answered { message, .. } | EventKind::Duplicated { message, .. } => Some(message),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// Compares the logs as the picture shows them, with the entries that are not on disk yet.
    fn is_log_behind(&self, candidate: NodeId, voter: NodeId) -> bool {
        let end = |id| self.world().server(id).map(|server| server.log().last_position());
        end(candidate) < end(voter)
    }

    fn is_timeout(&self) -> bool {
        self.events.iter().any(|event| event.kind == EventKind::TimerFired)
    }

    /// Whether the step may have gone differently with this rule. An event names only one of the rules that are off.
    fn may_miss(&self, rule: Rule) -> bool {
        self.if_disabled(rule).is_some() && self.events.iter().any(|event| event.missing_rule.is_some())
    }

    fn effect_of_missing_rule(&self) -> Option<Happening> {
        let is_harmless = |event: &Event| match event.kind {
            // Stepping down, a pre-vote and a denial give nobody any power.
            EventKind::Because(
                Reason::QuorumLost { .. } | Reason::PreVoteGranted { .. } | Reason::VoteCounted { granted: false, .. },
            ) => true,
            EventKind::Because(Reason::VoteGranted { to, .. }) if event.missing_rule == Some(Rule::LogUpToDate) => {
                event.server.is_some_and(|voter| !self.is_log_behind(to, voter))
            }
            // The write that it does not wait for has nothing to do with the entries that it acknowledges.
            EventKind::Because(Reason::EntriesAccepted { matched, .. })
                if event.missing_rule == Some(Rule::PersistBeforeAcknowledge) =>
            {
                let server = event.server.and_then(|id| self.world().server(id));
                server.is_some_and(|server| matched <= self.world().stored_index(server))
            }
            // The hint has not raised the follower's matchIndex.
            EventKind::Because(Reason::NextIndexDecreased { to, .. }) => event.server.is_none_or(|leader| {
                let progress = self
                    .world()
                    .node_of(leader)
                    .and_then(|node| node.leader_state()?.progress.get(to));
                progress.is_none_or(|progress| self.before.match_indexes.contains(&(leader, to, progress.match_index)))
            }),
            // After a pre-vote or a forced timeout, the server has only drawn its next timeout.
            _ => {
                event.missing_rule == Some(Rule::RandomizedTimeouts)
                    && (!self.is_timeout() || is_made_to_time_out(self.timeline.events(), event))
            }
        };
        let (server, rule) = self
            .events
            .iter()
            .filter(|event| !is_harmless(event))
            .find_map(|event| {
                let rule = event.missing_rule.or_else(|| self.missing_deduplication(event))?;
                Some((event.server?, rule))
            })?;
        let deeds = self.reasons(server).filter_map(|reason| match reason {
            Reason::ElectionTimedOut { .. } | Reason::ElectionDelayEnded { .. } | Reason::TimeoutNowReceived { .. } => {
                Some(Deed::Campaigns)
            }
            Reason::Elected { .. } => Some(Deed::Wins),
            Reason::MajorityMatched { .. } => Some(Deed::Commits),
            _ => None,
        });
        let deed = deeds.last().unwrap_or(Deed::Other);
        // An unsaved vote does no harm until the server gives it to a second candidate, so its line names each.
        let candidates = self.reasons(server).filter_map(|reason| match reason {
            Reason::VoteGranted { to, .. } if rule == Rule::PersistVote => Some(Actor::Server(to.0)),
            _ => None,
        });
        Some(Happening {
            whom: candidates.collect(),
            things: self.deleted_entries(server),
            ..self.happens(What::Without(rule, deed), [Actor::Server(server.0)])
        })
    }

    /// This rule belongs to the state machine, so the node's events do not name it.
    fn missing_deduplication(&self, event: &Event) -> Option<Rule> {
        let rule = self.if_disabled(Rule::DeduplicateRetries)?;
        let EventKind::Because(Reason::MajorityMatched { index, .. }) = event.kind else {
            return None;
        };
        let server = event.server?;
        label::original(index, |index| self.world().entry(server, index)).map(|_| rule)
    }

    /// Words a violation as the event that the reader sees, if there is such a wording.
    fn with_violation(&self, violation: &Violation, happening: Option<Happening>) -> Happening {
        let actor = self.events.first().and_then(|event| event.server);
        let has_decided =
            |is_wanted: fn(&Reason) -> bool| actor.is_some_and(|actor| self.reasons(actor).any(is_wanted));
        let has_won = has_decided(|reason| matches!(reason, Reason::Elected { .. }));
        let has_committed = has_decided(|reason| matches!(reason, Reason::MajorityMatched { .. }));
        let who = actor.map(|server| Actor::Server(server.0));

        match (violation.facts, happening) {
            (
                [Fact::Leads { .. }, Fact::Leads { term, .. }],
                Some(Happening {
                    what: What::Wins { .. },
                    ..
                }),
            ) => self.happens(What::SecondLeader { term: term.0 }, who),
            ([Fact::Committed { index, term, .. }, Fact::Lacks { server, .. }], _) if has_won || has_committed => {
                let logs = self.world().servers().iter().map(Server::log);
                let mut copies = logs.filter_map(|log| log.get(index)).filter(|entry| entry.term == term);
                // If the term has had two leaders, its entries at one index can differ.
                let write = copies
                    .next()
                    .filter(|&entry| matches!(entry.payload, Payload::Command(_)) && copies.all(|copy| copy == entry));
                let named = write.filter(|_| !shows_only_terms(self.world()));
                let lacking = Happening {
                    things: vec![story::entry(label::entries_name(named, index, index))],
                    entries: vec![Target::Index(index.0)],
                    ..self.happens(What::WinsWithout, who)
                };
                if has_won {
                    return lacking;
                }
                Happening {
                    what: What::CommitsPastLeader,
                    whom: vec![Actor::Server(server.0)],
                    ..lacking
                }
            }
            (
                _,
                Some(
                    answer @ Happening {
                        what: What::Answers(_), ..
                    },
                ),
            ) if violation.property == Property::Linearizability => Happening {
                what: What::Answers(Answer::Wrong),
                ..answer
            },
            // A lack of progress is not the fault of whatever happens at its deadline.
            (_, Some(happening)) if violation.property.kind() != PropertyKind::Eventually => Happening {
                violates: Some(violation.property),
                ..happening
            },
            _ => {
                let culprit = violation.server().map(|server| Actor::Server(server.0));
                self.happens(What::Violates(violation.property), culprit)
            }
        }
    }

    /// Whether an entry repeats a request from earlier in a server's log, or in its snapshot.
    fn is_copy(&self, server: NodeId, index: Index) -> bool {
        let world = self.world();
        let compacted = |index| world.properties()?.committed().get(index);
        label::original(index, |index| world.entry(server, index).or_else(|| compacted(index))).is_some()
    }

    /// The names of some entries in a server's log, and what they hold. No-ops and retries are named only if there is
    /// nothing else.
    fn entry_names(&self, server: NodeId, first: Index, last: Index) -> (Vec<Text>, Load) {
        let mut writes = Vec::new();
        let mut has_members = false;
        let entry_at = |index| self.world().entry(server, index);
        for (index, entry) in (first.0..=last.0)
            .map(Index)
            .filter_map(|index| Some((index, entry_at(index)?)))
        {
            match &entry.payload {
                Payload::Command(command) if self.timeline.is_own(command.client) && !self.is_copy(server, index) => {
                    writes.push(story::entry(label::entry_name(entry)));
                }
                Payload::Configuration(_) => has_members = true,
                Payload::Command(_) | Payload::NoOp => {}
            }
            // The range will be named instead. After a restart, it is the whole log.
            if writes.len() > NAMED_ENTRIES_MAX {
                break;
            }
        }

        let load = match (writes.is_empty(), has_members) {
            (false, _) => Load::Writes,
            (true, true) => Load::Members,
            (true, false) => Load::Routine,
        };

        let names = if shows_only_terms(self.world()) && load == Load::Writes {
            vec![story::entry(label::entries_name(None, first, last))]
        } else if (1..=NAMED_ENTRIES_MAX).contains(&writes.len()) {
            writes
        } else {
            vec![story::entry(self.entries_name(server, first, last))]
        };
        (names, load)
    }
}
