//! Explains why a follower keeps rejecting the same AppendEntries request.
//!
//! A follower rejects a request if it lacks the entry at prevLogIndex, and a correct leader then backs up. If the
//! request repeats, there are three usual causes: the request misstates the leader's log, the follower has acknowledged
//! something that it does not have, or the leader does not back up. The follower's earlier replies in the same term
//! tell these apart. The evidence is always about the exchange that the report prints.
//!
//! An *event* is an index into the trace's events. A [`Flight`] is a message with the events that sent and ended it.

use raft_trace_check::{Flight, History, Message, MessageKind, ServerId, State};
use raft_trace_text::stalls as texts;

use super::{Evidence, Exchange, REPEATS_MIN, Suspect};

/// An AppendEntries request that the last leader keeps sending in vain.
pub(super) struct RejectedRequest<'a> {
    history: &'a History,
    /// The cluster at the end of the run.
    end: &'a State,
    leader: ServerId,
    follower: ServerId,
    request: Message,
    /// The request's prevLogIndex.
    previous_index: u64,
    /// The event in which the request was last sent.
    sent_event: usize,
}

/// An InstallSnapshot request that the follower has accepted.
struct AcknowledgedSnapshot {
    request: Message,
    /// The event in which the follower replied.
    reply_event: usize,
}

impl<'a> RejectedRequest<'a> {
    /// Returns `None` unless the exchange is a rejected AppendEntries request from `leader`'s last term, and the trace
    /// has its details.
    pub(super) fn of(history: &'a History, end: &'a State, leader: ServerId, exchange: &Exchange) -> Option<Self> {
        let request = exchange.request.message;
        let is_from_leader = request.from == Some(leader) && request.term == end.server(leader).term;
        if request.kind != MessageKind::AppendEntries || !is_from_leader || !exchange.is_refused() {
            return None;
        }
        Some(RejectedRequest {
            history,
            end,
            leader,
            follower: request.to?,
            request,
            previous_index: request.index?,
            sent_event: exchange.request.sent? as usize,
        })
    }

    /// Detects a request that contradicts the leader's own log.
    pub(super) fn detect_wrong_previous_term(&self) -> Option<Evidence> {
        if self.previous_index == 0 {
            // There is no entry 0, and programs differ in the term that they give it. So if the term is not 0, the
            // fault may also be the follower's, for rejecting a request that starts at the first entry.
            let mut evidence = self.check_previous_term(0)?;
            evidence.causes.push(Suspect::RejectsFirst);
            return Some(evidence);
        }
        let previous = self.end.server(self.leader).log.get(self.previous_index)?;
        self.check_previous_term(self.history.entry(previous).term?)
    }

    /// Compares the request with what the follower has acknowledged in this term.
    pub(super) fn explain(&self) -> Option<Evidence> {
        // A few rejections are normal. Only a series that lasts until the end of the run needs explaining.
        let replies = self.replies(MessageKind::AppendEntriesReply);
        let newest_first = replies.iter().rev();
        let rejections = newest_first.take_while(|reply| reply.message.accepts == Some(false));
        if rejections.count() < REPEATS_MIN {
            return None;
        }

        // The follower may have acknowledged the very entry that it now says it lacks.
        if let Some(reply) = replies.iter().find(|reply| self.acknowledges_previous_entry(reply)) {
            return self.detect_false_acknowledgement(reply);
        }

        // Or it may have acknowledged a snapshot that ends with that entry.
        let mut installed = None;
        if let Some(snapshot) = self.acknowledged_snapshot() {
            // Without the snapshot's index, nothing shows how much the follower has acknowledged, so give up.
            let last_included = snapshot.request.index?;
            if last_included == self.previous_index {
                return Some(self.explain_rejection_after_snapshot(&snapshot));
            }
            installed = Some(last_included);
        }

        let appended = replies.iter().copied().filter_map(acknowledged_index).max();
        Some(self.explain_repetition(appended, installed))
    }

    fn acknowledges_previous_entry(&self, reply: &Flight) -> bool {
        self.previous_index > 0 && acknowledged_index(reply).is_some_and(|index| index >= self.previous_index)
    }

    /// Returns evidence if the request's prevLogTerm differs from `actual`.
    fn check_previous_term(&self, actual: u64) -> Option<Evidence> {
        let claimed = self.request.index_term?;
        (claimed != actual).then(|| Evidence {
            event: self.sent_event,
            what: texts::claims_term(self.name(self.leader), claimed, self.previous_index, actual),
            causes: vec![Suspect::WrongPreviousTerm],
        })
    }

    /// Detects that the follower sent `reply`, which acknowledges prevLogIndex, while it had a different entry there.
    fn detect_false_acknowledgement(&self, reply: &Flight) -> Option<Evidence> {
        let event = reply.sent? as usize;
        // `state` takes a number of events, so add one to include the reply.
        let after_reply = self.history.state(event + 1);
        let followers_entry = after_reply.server(self.follower).log.get(self.previous_index)?;
        let leaders_entry = self.end.server(self.leader).log.get(self.previous_index)?;
        // If the follower did have the leader's entry, it lost it later, which these messages do not explain.
        if self.history.are_same(followers_entry, leaders_entry) {
            return None;
        }
        Some(Evidence {
            event,
            what: texts::false_acknowledgement(self.name(self.follower), self.previous_index, self.name(self.leader)),
            causes: vec![Suspect::AcknowledgesTooMuch],
        })
    }

    /// The follower rejects the entries right after a snapshot that it has accepted. Either the request's prevLogTerm
    /// contradicts the snapshot, or the snapshot has left the follower with the wrong term at that index.
    fn explain_rejection_after_snapshot(&self, snapshot: &AcknowledgedSnapshot) -> Evidence {
        if let Some(snapshot_term) = snapshot.request.index_term
            && let Some(evidence) = self.check_previous_term(snapshot_term)
        {
            return evidence;
        }
        Evidence {
            event: snapshot.reply_event,
            what: texts::refuses_after_snapshot(self.name(self.follower), self.previous_index, self.name(self.leader)),
            causes: vec![Suspect::KeepsConflictingLog, Suspect::WrongSnapshotTerm],
        }
    }

    /// The evidence when nothing more specific fits. `appended` and `installed` are the indexes of the last entry and
    /// the last snapshot that the follower has acknowledged.
    fn explain_repetition(&self, appended: Option<u64>, installed: Option<u64>) -> Evidence {
        // This is `None` only if the follower has acknowledged neither.
        let acknowledged = appended.max(installed);
        let compacted_up_to = self.end.server(self.follower).snapshot.max(installed.unwrap_or(0));
        let causes = if self.previous_index < compacted_up_to {
            vec![Suspect::BeforeSnapshot]
        } else if self.previous_index == 0 {
            vec![Suspect::RejectsFirst]
        } else if acknowledged.is_some() {
            // After an acknowledgement, the leader knows where the logs match, so it has misread that reply.
            vec![Suspect::MatchTooHigh, Suspect::NextNotLowered]
        } else {
            vec![Suspect::NextNotLowered, Suspect::MatchTooHigh]
        };
        let remark = acknowledged.map(texts::acknowledged_only).unwrap_or_default();
        Evidence {
            event: self.sent_event,
            what: texts::keeps_sending(
                self.name(self.leader),
                self.previous_index,
                self.name(self.follower),
                remark,
            ),
            causes,
        }
    }

    /// The newest snapshot that the follower has acknowledged, and the event in which it first did. In the paper, the
    /// reply has only a term, so any reply in the request's term counts unless it says no.
    fn acknowledged_snapshot(&self) -> Option<AcknowledgedSnapshot> {
        let requests = self.delivered_messages(MessageKind::InstallSnapshot, self.leader, self.follower);
        let replies = self.replies(MessageKind::InstallSnapshotReply);
        let mut newest: Option<AcknowledgedSnapshot> = None;
        for reply in replies {
            if reply.message.accepts == Some(false) {
                continue;
            }
            let Some(reply_event) = reply.sent else { continue };

            // A reply does not name its request, so assume that it answers the last one that had arrived.
            let arrived = requests.iter().filter(|request| request.ended <= reply_event);
            let Some(answered) = arrived.max_by_key(|request| request.ended) else {
                continue;
            };
            let request = answered.message;
            if newest.as_ref().is_none_or(|known| request.index > known.request.index) {
                newest = Some(AcknowledgedSnapshot {
                    request,
                    reply_event: reply_event as usize,
                });
            }
        }
        newest
    }

    fn replies(&self, kind: MessageKind) -> Vec<&'a Flight> {
        self.delivered_messages(kind, self.follower, self.leader)
    }

    /// The messages from the request's term that have arrived.
    fn delivered_messages(&self, kind: MessageKind, from: ServerId, to: ServerId) -> Vec<&'a Flight> {
        let is_wanted = |flight: &&Flight| {
            let message = &flight.message;
            let is_on_link = message.from == Some(from) && message.to == Some(to);
            flight.arrived && is_on_link && message.kind == kind && message.term == self.request.term
        };
        self.history.messages().iter().filter(is_wanted).collect()
    }

    fn name(&self, id: ServerId) -> &'a str {
        self.history.name(id)
    }
}

/// The index up to which a reply accepts entries. `None` for a rejection, or if the reply does not say.
fn acknowledged_index(reply: &Flight) -> Option<u64> {
    if reply.message.accepts == Some(true) {
        reply.message.index
    } else {
        None
    }
}
