//! Explains a cluster that has no lasting leader after the faults have ended at `healed_us`.
//!
//! Two kinds of events are suspicious: a follower campaigns although its term has a leader, or a server refuses a vote
//! that it should grant. Each yields `Evidence` with the bugs that fit it, and the most frequent evidence is reported.

use std::collections::BTreeMap;

use raft_trace_check::{Change, History, Message, MessageKind, Role, Server, ServerId, State, Vote};
use raft_trace_text::stalls as texts;

use super::{Evidence, REPEATS_MIN, Suspect};

/// Replays the history from `healed_us`, collects the suspicious events, and returns an example of the most frequent
/// kind. `timeout_us` is the cluster's typical election timeout.
pub(crate) fn explain_missing_leader(history: &History, healed_us: u64, timeout_us: u64) -> Option<Evidence> {
    let mut state = history.state(history.position_at(healed_us));
    let mut found: Vec<Evidence> = Vec::new();
    let mut times = HeartbeatTimes {
        longest_gap_us: longest_heartbeat_gap_us(history, healed_us),
        ..HeartbeatTimes::default()
    };
    while let Some(event) = history.events().get(state.position()) {
        let position = state.position();
        let id = event.server;
        let now_us = event.at_us;
        let before = state.server(id).clone();
        state.advance(history);

        for change in history.changes(position) {
            match *change {
                Change::Role(Role::Leader) => {
                    times.elected_us.insert(id, now_us);
                }
                Change::Role(Role::Candidate) if before.role == Role::Follower => {
                    if let Some(leader) = leader_of_term(&state, before.term) {
                        found.extend(times.explain_timeout(history, position, leader, timeout_us));
                    }
                }
                Change::Sent(sent) => {
                    let message = &history.messages()[sent.0 as usize].message;
                    if let Some(to) = message.to {
                        times.sent_us.insert((id, to), now_us);
                    }
                    found.extend(detect_needless_refusal(history, &state, message));
                }
                Change::Received(received) => {
                    let message = &history.messages()[received.0 as usize].message;
                    if message.kind == MessageKind::AppendEntries && message.term == state.server(id).term {
                        times.heard_us.insert(id, now_us);
                    }
                }
                _ => (),
            }
        }
    }
    most_frequent(found)
}

/// Groups the evidence by its suspected bugs, and returns the earliest item of the largest group. Returns `None` if
/// that group is so small that it could be chance.
fn most_frequent(mut found: Vec<Evidence>) -> Option<Evidence> {
    let count = |evidence: &Evidence| found.iter().filter(|other| other.causes == evidence.causes).count();
    let highest_count = found.iter().map(count).max()?;
    if highest_count < REPEATS_MIN {
        return None;
    }
    let first = found.iter().position(|evidence| count(evidence) == highest_count)?;
    Some(found.swap_remove(first))
}

fn leader_of_term(state: &State, term: Option<u64>) -> Option<ServerId> {
    let leads = |server: &Server| server.role == Role::Leader && server.term == term;
    state.servers().iter().position(leads).map(|slot| ServerId(slot as u16))
}

/// The times that show whether a follower's timeout was the leader's fault or its own.
#[derive(Default)]
struct HeartbeatTimes {
    /// When each server was last elected.
    elected_us: BTreeMap<ServerId, u64>,
    /// When the last message of any kind was sent, by sender and receiver.
    sent_us: BTreeMap<(ServerId, ServerId), u64>,
    /// When each server last received an AppendEntries in its current term.
    heard_us: BTreeMap<ServerId, u64>,
    /// The longest time between two heartbeats, or `None` if no follower was sent two in one term.
    longest_gap_us: Option<u64>,
}

impl HeartbeatTimes {
    /// Explains why a follower started an election, in the event at `position`, although its term has a leader.
    ///
    /// If the leader has sent it nothing for over half a typical timeout, heartbeats are missing. If the follower
    /// received a heartbeat within the last third of a timeout, its timer is at fault. Anything else is inconclusive.
    fn explain_timeout(
        &self,
        history: &History,
        position: usize,
        leader: ServerId,
        timeout_us: u64,
    ) -> Option<Evidence> {
        let event = history.events()[position];
        let since = |at_us: &u64| event.at_us.saturating_sub(*at_us);
        // The silence began with the leader's last message or its election, whichever is later. `max` prefers any
        // known time to `None`.
        let last_sent_us = self.sent_us.get(&(leader, event.server));
        let silent_from_us = last_sent_us.max(self.elected_us.get(&leader))?;
        let silence_us = since(silent_from_us);
        let is_leader_silent = silence_us > timeout_us / 2;

        let (waited_us, causes) = if is_leader_silent {
            (silence_us, self.causes_of_silence())
        } else {
            let waited_us = since(self.heard_us.get(&event.server)?);
            let is_soon_after_heartbeat = waited_us < timeout_us / 3;
            if !is_soon_after_heartbeat {
                return None;
            }
            (waited_us, vec![Suspect::TimerNotReset, Suspect::TimeoutTooShort])
        };

        let pace = match self.longest_gap_us {
            Some(us) => texts::heartbeat_pace(us / 1_000),
            None => texts::no_second_heartbeat().to_owned(),
        };
        let follower = history.name(event.server);
        let leader = history.name(leader);
        let what = texts::timed_out(follower, waited_us / 1_000, leader, pace);
        Some(Evidence {
            event: position,
            what,
            causes,
        })
    }

    /// If a silent leader does send heartbeats, either they are too rare or the timeout is too short, and the trace
    /// cannot tell which.
    fn causes_of_silence(&self) -> Vec<Suspect> {
        if self.longest_gap_us.is_some() {
            vec![Suspect::NoHeartbeats, Suspect::TimeoutTooShort]
        } else {
            vec![Suspect::NoHeartbeats]
        }
    }
}

/// The longest time between two consecutive heartbeats to the same follower in the same term, since the faults ended.
fn longest_heartbeat_gap_us(history: &History, healed_us: u64) -> Option<u64> {
    let mut state = history.state(history.position_at(healed_us));
    let mut sent_us = BTreeMap::new();
    let mut longest_us = None;
    while let Some(event) = history.events().get(state.position()) {
        let sender = state.server(event.server);
        let changes = history.changes(state.position());
        for change in changes {
            let Change::Sent(id) = *change else { continue };
            let message = &history.messages()[id.0 as usize].message;
            if sender.role == Role::Leader && can_be_heartbeat(message.kind) {
                let last_us = sent_us.insert((event.server, sender.term, message.to), event.at_us);
                longest_us = longest_us.max(last_us.map(|us| event.at_us - us));
            }
        }
        state.advance(history);
    }
    longest_us
}

/// `Other` counts because an implementation may have its own message type for heartbeats.
fn can_be_heartbeat(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::AppendEntries | MessageKind::InstallSnapshot | MessageKind::Other
    )
}

/// Detects a server that has not voted but refuses a candidate whose log is at least as up to date as its own.
fn detect_needless_refusal(history: &History, state: &State, reply: &Message) -> Option<Evidence> {
    let from = reply.from?;
    let to = reply.to?;
    let voter = state.server(from);
    let candidate = state.server(to);
    let is_refusal = (reply.kind, reply.accepts) == (MessageKind::RequestVoteReply, Some(false));
    let campaigns_in_voters_term = candidate.role == Role::Candidate && candidate.term == voter.term;
    if !is_refusal || voter.vote != Vote::None || !campaigns_in_voters_term {
        return None;
    }
    // A server without a commit index reports no state, so its log is unknown rather than empty.
    if voter.commit.is_none() || candidate.commit.is_none() {
        return None;
    }

    let own = LogEnd::of(history, voter)?;
    let offered = LogEnd::of(history, candidate)?;
    if offered < own {
        return None;
    }

    // If the candidate's log is shorter, it is ahead only by its last term. The voter then seems to require both a term
    // and a length that are at least its own.
    let suspect = if offered.index < own.index {
        Suspect::BothTermAndLength
    } else {
        Suspect::RefusesUpToDate
    };
    Some(Evidence {
        // `state` is already past the event that sent the reply.
        event: state.position() - 1,
        what: texts::needless_refusal(
            history.name(from),
            own.index,
            own.term,
            history.name(to),
            offered.index,
            offered.term,
        ),
        causes: vec![suspect],
    })
}

/// A log's last entry. The greater of two is more up to date (section 5.4.1 of the paper).
#[derive(PartialEq, PartialOrd)]
struct LogEnd {
    term: u64,
    index: u64,
}

impl LogEnd {
    fn of(history: &History, server: &Server) -> Option<LogEnd> {
        let index = server.log.last_index();
        let term = match index {
            0 => 0,
            _ => history.entry(server.log.get(index)?).term?,
        };
        Some(LogEnd { term, index })
    }
}
