//! Why a server sent a message, or made a decision that has no line in the story.
//!
//! Most decisions have a usual sentence that says why they lead to a message. The others fall back on the reason for
//! the decision itself. If the usual sentence would state a rule that is off, no reason is given.

use playground_model::Section::{self, Dissertation, Paper};
use playground_text::{Text, reasons};
use raft_core::{Body, Message, NodeId, Reason, Rule, Rules};
use raft_sim::{Event, EventId, EventKind, Timeline, kv};

use super::decision::Decision;
use super::flight::between_servers;
use super::story::Narrator;

/// A sentence about the decision that led to an event, and the section of the paper that explains it. The event can be
/// the decision itself or a message that `server` sent because of it.
pub fn why(timeline: &Timeline, narrator: &Narrator, event: u64, server: u64) -> Option<(Text, Section)> {
    let decision = decision_behind(timeline, &timeline.event(EventId(event))?)?;
    let EventKind::Because(reason) = decision.kind else {
        return None;
    };
    let explain_decision = || match narrator.line(decision.id.0) {
        // The story knows the circumstances of the decision.
        Some(line) => line.story.why.clone().zip(line.story.section),
        None => {
            let Decision { why, section, .. } = Decision::of(NodeId(server), &reason).without(decision.missing_rule);
            Some((why?, section))
        }
    };
    let is_decision_itself = decision.id.0 == event;
    // A missing rule can explain a commit, but not the messages that announce it.
    let announces_commit = !is_decision_itself && matches!(reason, Reason::MajorityMatched { .. });
    if decision.missing_rule.is_some() && !announces_commit {
        return explain_decision();
    }
    if assumes_disabled_rule(&reason, timeline.world().rules()) {
        return None;
    }

    let is_joint = || {
        let known = timeline.configuration_after(&decision, NodeId(server));
        known.is_some_and(|(configuration, _)| configuration.is_joint())
    };
    Some(match reason {
        // In joint consensus, the vote counts in these reasons cover only one of the two configurations.
        Reason::VoteCounted { .. } | Reason::PreVoteCounted { .. } if is_joint() => {
            (reasons::needs_both_majorities(), Paper("6"))
        }
        // An acknowledgment does not always lead to another message.
        Reason::FollowerMatched { .. } if is_decision_itself => return None,
        Reason::HeartbeatDue => why_at_heartbeat(timeline, EventId(event)),
        // The reason is about the ignored message, not about this reply to it.
        Reason::Ignored { from, .. } if !is_decision_itself => {
            let (why, section) = explain_decision()?;
            (reasons::answers_ignored(from.0, why), section)
        }
        _ => usual_sentence(&reason).or_else(explain_decision)?,
    })
}

/// Why a decision leads to a message, for the decisions whose sentence does not depend on the circumstances.
fn usual_sentence(reason: &Reason) -> Option<(Text, Section)> {
    Some(match reason {
        Reason::Appended { .. } => (reasons::new_entry(), Paper("5.3")),
        Reason::EntriesAccepted { matched, .. } => (reasons::log_matches(matched.0), Paper("5.3")),
        Reason::FollowerMatched { from, matched } => (reasons::follower_acknowledged(from.0, matched.0), Paper("5.3")),
        Reason::MajorityMatched { index, .. } => (reasons::entry_committed(index.0), Paper("5.3")),
        Reason::NextIndexDecreased { to, next_index } => (reasons::resends_from(to.0, next_index.0), Paper("5.3")),
        Reason::ElectionTimedOut { term, .. }
        | Reason::ElectionDelayEnded { term, .. }
        | Reason::TimeoutNowReceived { term, .. } => (reasons::is_candidate(term.0), Paper("5.2")),
        Reason::PreVoteBegan { next_term, .. } => (reasons::asks_before_election(next_term.0), Dissertation("9.6")),
        Reason::VoteGranted { to, .. } => (reasons::vote_free(to.0), Paper("5.4.1")),
        Reason::SnapshotChunkReceived { .. } => (reasons::next_piece(), Paper("7")),
        Reason::SnapshotInstalled { last, .. } => (reasons::log_matches(last.index.0), Paper("7")),
        Reason::TransferBegan { to } | Reason::TimeoutNowSent { to } => {
            (reasons::hands_over(to.0), Dissertation("3.10"))
        }
        Reason::ReadIndexStarted { .. } => (reasons::read_waits(), Paper("8")),
        _ => return None,
    })
}

/// Whether the usual sentence for a decision, or a number in it, relies on a rule that is off.
fn assumes_disabled_rule(reason: &Reason, rules: Rules) -> bool {
    let counting_rules = [
        Rule::Majority,
        Rule::DistinctVotes,
        Rule::OnlyVotersCount,
        Rule::OverlappingMajorities,
    ];
    let counts_properly = counting_rules.into_iter().all(|rule| rules.has(rule));
    let acknowledging_rules = [
        Rule::CheckPreviousEntry,
        Rule::AcknowledgeOnlyTheRequest,
        Rule::PersistBeforeAcknowledge,
    ];
    let acknowledges_properly = acknowledging_rules.into_iter().all(|rule| rules.has(rule));

    match reason {
        Reason::VoteCounted { .. } | Reason::PreVoteCounted { .. } => !counts_properly,
        Reason::EntriesAccepted { .. } | Reason::SnapshotInstalled { .. } => !acknowledges_properly,
        Reason::ElectionTimedOut { .. }
        | Reason::ElectionDelayEnded { .. }
        | Reason::TimeoutNowReceived { .. }
        | Reason::ReadIndexStarted { .. } => !rules.has(Rule::Majority),
        Reason::ConfigurationInForce { .. } => !counts_properly || !rules.has(Rule::ConfigurationWhenAppended),
        _ => false,
    }
}

/// The decision that an event follows from. An event records its server's latest decision, which can be a mere side
/// effect of the decision that caused a message.
fn decision_behind(timeline: &Timeline, event: &Event) -> Option<Event> {
    let latest = timeline.event(event.reason?)?;
    let EventKind::Sent { to, .. } = event.kind else {
        return Some(latest);
    };
    match latest.kind {
        // A configuration comes into force as a side effect of appending an entry or installing a snapshot.
        EventKind::Because(Reason::ConfigurationInForce { .. }) => {
            let previous = decision_before(timeline, &latest)?;
            match previous.kind {
                EventKind::Because(Reason::Appended { .. }) if is_more_than_heartbeat(timeline, event) => {
                    Some(previous)
                }
                EventKind::Because(Reason::SnapshotInstalled { .. }) => Some(previous),
                _ => None,
            }
        }
        // A follower gets more entries because of its acknowledgment, not because of the commit that followed.
        EventKind::Because(Reason::MajorityMatched { .. }) if is_more_than_heartbeat(timeline, event) => {
            let previous = decision_before(timeline, &latest)?;
            match previous.kind {
                EventKind::Because(Reason::FollowerMatched { from, .. }) if from == to => Some(previous),
                _ => None,
            }
        }
        _ => Some(latest),
    }
}

fn decision_before(timeline: &Timeline, decision: &Event) -> Option<Event> {
    let preceding_event = timeline.event(EventId(decision.id.0 - 1))?;
    timeline.event(preceding_event.reason?)
}

/// When a heartbeat is due, a follower that lags behind may get entries or a snapshot chunk instead, and a successor
/// is told again to start its election.
fn why_at_heartbeat(timeline: &Timeline, event: EventId) -> (Text, Section) {
    match timeline.event(event).and_then(|sent| message_of(timeline, &sent)) {
        Some(message) if message.body == Body::TimeoutNow => (reasons::hands_over(message.to.0), Dissertation("3.10")),
        Some(message) if !is_heartbeat(&message) => (reasons::instead_of_heartbeat(message.to.0), Paper("5.2")),
        _ => (reasons::heartbeat_due(), Paper("5.2")),
    }
}

/// Whether an event sends a server anything other than a heartbeat.
fn is_more_than_heartbeat(timeline: &Timeline, sent: &Event) -> bool {
    message_of(timeline, sent).is_some_and(|message| !is_heartbeat(&message))
}

fn is_heartbeat(message: &Message<kv::Command>) -> bool {
    matches!(&message.body, Body::AppendEntries(request) if request.entries.is_empty())
}

/// The message that an event sends to a server.
fn message_of(timeline: &Timeline, sent: &Event) -> Option<Message<kv::Command>> {
    let EventKind::Sent { message: id, .. } = sent.kind else {
        return None;
    };
    // Try the messages in flight first, because looking up one that has arrived takes a replay.
    let in_flight = timeline.world().in_flight().find(|packet| packet.id == id).cloned();
    let packet = in_flight.or_else(|| timeline.message_sent(sent, id))?;
    between_servers(&packet).map(|(_, message)| message.clone())
}
