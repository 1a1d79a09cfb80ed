//! Looks for evidence of why a cluster does not recover. Only behavior that repeats after the faults have ended counts.

mod exchange;
mod repeats;
mod suspect;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use command_text::stalls as texts;

pub(crate) use self::exchange::Exchange;
pub(crate) use self::repeats::{lockstep, stuck_candidate};
pub(crate) use self::suspect::Suspect;
use raft_trace_check::{Change, Flight, History, Message, MessageKind, Role, Server, ServerId, State, Vote};

/// A single occurrence can be the effect of a message that was still delayed.
const REPEATS_MIN: usize = 5;

/// An event that repeats, its description and the bugs that could cause it.
pub(crate) struct Evidence {
    pub(crate) event: usize,
    pub(crate) what: String,
    pub(crate) causes: Vec<Suspect>,
}

/// Why leaders are not elected, or do not last.
pub(crate) fn without_leader(history: &History, healed_us: u64, timeout_us: u64) -> Option<Evidence> {
    let mut state = history.state(history.position_at(healed_us));
    let mut found: Vec<Evidence> = Vec::new();
    let mut contacts = Contacts {
        pause_us: longest_pause_us(history, healed_us),
        ..Contacts::default()
    };
    while let Some(happened) = history.events().get(state.position()) {
        let event = state.position();
        let id = happened.server;
        let now_us = happened.at_us;
        let before = state.server(id).clone();
        state.advance(history);
        for change in history.changes(event) {
            match *change {
                Change::Role(Role::Leader) => _ = contacts.elected_us.insert(id, now_us),
                Change::Role(Role::Candidate) if before.role == Role::Follower => {
                    let leads = |server: &Server| (server.role, server.term) == (Role::Leader, before.term);
                    let leader = state.servers().iter().position(leads).map(|slot| ServerId(slot as u16));
                    found.extend(leader.and_then(|leader| contacts.explain(history, event, leader, timeout_us)));
                }
                Change::Sent(sent) => {
                    let message = &history.messages()[sent.0 as usize].message;
                    contacts.sent_us.extend(message.to.map(|to| ((id, to), now_us)));
                    found.extend(needless_refusal(history, &state, message));
                }
                Change::Received(received) => {
                    let message = &history.messages()[received.0 as usize].message;
                    if message.kind == MessageKind::AppendEntries && message.term == state.server(id).term {
                        contacts.heard_us.insert(id, now_us);
                    }
                }
                _ => (),
            }
        }
    }
    let count = |evidence: &Evidence| found.iter().filter(|other| other.causes == evidence.causes).count();
    let most = found.iter().map(count).max().filter(|&most| most >= REPEATS_MIN)?;
    let first = found.iter().position(|evidence| count(evidence) == most)?;
    Some(found.swap_remove(first))
}

/// When each server was last elected, last sent anything to another server, and last heard from its leader.
#[derive(Default)]
struct Contacts {
    elected_us: BTreeMap<ServerId, u64>,
    sent_us: BTreeMap<(ServerId, ServerId), u64>,
    heard_us: BTreeMap<ServerId, u64>,
    /// The result of [`longest_pause_us`].
    pause_us: Option<u64>,
}

impl Contacts {
    /// Why a follower started an election although its term has a leader.
    fn explain(&self, history: &History, event: usize, leader: ServerId, timeout_us: u64) -> Option<Evidence> {
        let happened = history.events()[event];
        let since = |at_us: &u64| happened.at_us.saturating_sub(*at_us);
        let last_us = self.sent_us.get(&(leader, happened.server));
        let silence_us = since(last_us.max(self.elected_us.get(&leader))?);
        let heard_us = self.heard_us.get(&happened.server).map(since);
        let (waited_us, causes) = match self.pause_us {
            None if silence_us > timeout_us / 2 => (silence_us, vec![Suspect::NoHeartbeats]),
            // The trace cannot tell which of the two times is the wrong one.
            Some(_) if silence_us > timeout_us / 2 => {
                (silence_us, vec![Suspect::NoHeartbeats, Suspect::TimeoutTooShort])
            }
            _ => (
                heard_us.filter(|&us| us < timeout_us / 3)?,
                vec![Suspect::TimerNotReset, Suspect::TimeoutTooShort],
            ),
        };
        let pace = match self.pause_us {
            Some(us) => texts::heartbeat_pace(us / 1_000),
            None => texts::no_second_heartbeat().to_owned(),
        };
        let (follower, leader) = (history.name(happened.server), history.name(leader));
        let what = texts::timed_out(follower, waited_us / 1_000, leader, pace);
        Some(Evidence { event, what, causes })
    }
}

/// The longest time between two messages of a leader to one follower, since the faults ended.
fn longest_pause_us(history: &History, healed_us: u64) -> Option<u64> {
    let mut state = history.state(history.position_at(healed_us));
    let mut sent_us = BTreeMap::new();
    let mut longest_us = None;
    while let Some(happened) = history.events().get(state.position()) {
        let sender = state.server(happened.server);
        let changes = history.changes(state.position());
        for change in changes.iter().filter(|_| sender.role == Role::Leader) {
            let Change::Sent(id) = *change else { continue };
            let message = &history.messages()[id.0 as usize].message;
            if matches!(
                message.kind,
                MessageKind::AppendEntries | MessageKind::InstallSnapshot | MessageKind::Other
            ) {
                let last_us = sent_us.insert((happened.server, sender.term, message.to), happened.at_us);
                longest_us = longest_us.max(last_us.map(|us| happened.at_us - us));
            }
        }
        state.advance(history);
    }
    longest_us
}

/// Detects a server that has not voted but refuses a candidate whose log is at least as up to date as its own.
fn needless_refusal(history: &History, state: &State, reply: &Message) -> Option<Evidence> {
    let (from, to) = (reply.from?, reply.to?);
    let (voter, candidate) = (state.server(from), state.server(to));
    let is_refusal = (reply.kind, reply.accepts) == (MessageKind::RequestVoteReply, Some(false));
    if !is_refusal || voter.vote != Vote::None || (candidate.role, candidate.term) != (Role::Candidate, voter.term) {
        return None;
    }
    // The log of a server that reports no state only looks empty.
    voter.commit.and(candidate.commit)?;
    let last = |server: &Server| match server.log.last_index() {
        0 => Some((0, 0)),
        index => Some((history.entry(server.log.get(index)?).term?, index)),
    };
    let (mine, theirs) = (last(voter)?, last(candidate)?);
    (theirs >= mine).then(|| Evidence {
        event: state.position() - 1,
        what: texts::needless_refusal(history.name(from), mine.1, mine.0, history.name(to), theirs.1, theirs.0),
        causes: vec![if theirs.1 < mine.1 {
            Suspect::BothTermAndLength
        } else {
            Suspect::RefusesUpToDate
        }],
    })
}

/// Why the leader commits nothing, or keeps sending a request that a follower rejects.
pub(crate) fn without_progress(history: &History) -> Option<Evidence> {
    let state = history.state(history.events().len());
    let ids = || (0..history.servers().len()).map(|slot| ServerId(slot as u16));
    let leaders = ids().filter(|&id| state.server(id).role == Role::Leader);
    let leader = leaders.max_by_key(|&id| state.server(id).term)?;
    if let Some(evidence) = repeats::stuck_leader(history, &state, leader) {
        return Some(evidence);
    }
    let term = state.server(leader).term;
    let between = |kind: MessageKind, from: ServerId, to: ServerId| -> Vec<&Flight> {
        let is_between = |message: &Message| {
            (message.kind, message.from, message.to, message.term) == (kind, Some(from), Some(to), term)
        };
        let flights = history.messages().iter();
        flights
            .filter(|flight| flight.arrived && is_between(&flight.message))
            .collect()
    };
    ids().find_map(|follower| {
        let requests = between(MessageKind::AppendEntries, leader, follower);
        let replies = between(MessageKind::AppendEntriesReply, follower, leader);
        let index = requests.last()?.message.index?;
        let repeats = requests
            .iter()
            .rev()
            .take_while(|request| request.message.index == Some(index));
        let rejections = replies
            .iter()
            .rev()
            .take_while(|reply| reply.message.accepts == Some(false));
        if repeats.count().min(rejections.clone().count()) < REPEATS_MIN {
            return None;
        }
        let (name, leader_name) = (history.name(follower), history.name(leader));
        let accepted = replies.iter().filter(|reply| reply.message.accepts == Some(true));
        if let Some(reply) = accepted
            .clone()
            .find(|reply| index > 0 && reply.message.index >= Some(index))
        {
            let event = reply.sent? as usize;
            let mine = history.state(event + 1).server(follower).log.get(index)?;
            // If the follower did have the leader's entry, it lost it later, which these messages do not explain.
            return (!history.are_same(mine, state.server(leader).log.get(index)?)).then(|| Evidence {
                event,
                what: texts::false_acknowledgement(name, index, leader_name),
                causes: vec![Suspect::AcknowledgesTooMuch],
            });
        }
        let snapshot = acknowledged_snapshot(
            &between(MessageKind::InstallSnapshot, leader, follower),
            &between(MessageKind::InstallSnapshotReply, follower, leader),
        );
        let mut installed = None;
        if let Some((snapshot, event)) = snapshot {
            // Without the snapshot's index, nothing shows how much the follower has acknowledged.
            installed = Some(snapshot.index?);
            if installed == Some(index) {
                let request = requests.last()?;
                return Some(match request.message.index_term.zip(snapshot.index_term) {
                    Some((claimed, actual)) if claimed != actual => Evidence {
                        event: request.sent? as usize,
                        what: texts::claims_term(leader_name, claimed, index, actual),
                        causes: vec![Suspect::WrongPreviousTerm],
                    },
                    _ => Evidence {
                        event,
                        what: texts::refuses_after_snapshot(name, index, leader_name),
                        causes: vec![Suspect::KeepsConflictingLog, Suspect::WrongSnapshotTerm],
                    },
                });
            }
        }
        let most = accepted.filter_map(|reply| reply.message.index).max().max(installed);
        let most = most.map_or(String::new(), texts::acknowledged_only);
        // After an acknowledgement, the leader knows where the logs match, so it has misread that reply.
        let is_misread = !most.is_empty();
        Some(Evidence {
            event: rejections.last()?.ended as usize,
            what: texts::keeps_sending(leader_name, index, name, &most),
            causes: match is_misread {
                _ if index < state.server(follower).snapshot.max(installed.unwrap_or(0)) => {
                    vec![Suspect::BeforeSnapshot]
                }
                _ if index == 0 => vec![Suspect::RejectsFirst],
                true => vec![Suspect::MatchTooHigh, Suspect::NextNotLowered],
                false => vec![Suspect::NextNotLowered, Suspect::MatchTooHigh],
            },
        })
    })
}

/// The newest snapshot that a follower has acknowledged, and the event in which it first did. In the paper, the reply
/// has only a term, so any reply in the request's term counts unless it says no.
fn acknowledged_snapshot(requests: &[&Flight], replies: &[&Flight]) -> Option<(Message, usize)> {
    let accepted = replies.iter().filter(|reply| reply.message.accepts != Some(false));
    let acknowledged = accepted.filter_map(|reply| {
        let sent = reply.sent?;
        let request = requests
            .iter()
            .filter(|request| request.ended <= sent)
            .max_by_key(|request| request.ended)?;
        Some((request.message, sent as usize))
    });
    acknowledged.min_by_key(|(snapshot, _)| Reverse(snapshot.index))
}
