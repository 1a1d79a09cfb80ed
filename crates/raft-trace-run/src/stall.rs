//! Looks for evidence of why a cluster does not recover. Only behavior that repeats after the faults have ended counts.

mod exchange;
mod repeats;

use std::collections::BTreeMap;

pub(crate) use self::exchange::Exchange;
pub(crate) use self::repeats::{lockstep, stuck_candidate};
use raft_trace_check::language::Phrase;
use raft_trace_check::localized;
use raft_trace_check::{Change, Flight, History, Message, MessageKind, Role, Server, ServerId, State, Vote};

/// A single occurrence can be the effect of a message that was still delayed.
const REPEATS_MIN: usize = 5;

const NO_HEARTBEATS: Phrase = Phrase(
    "a leader sends no heartbeats, or sends them too rarely",
    "Leader 不发心跳，或者心跳间隔太长",
);
const TIMER_NOT_RESET: Phrase = Phrase(
    "a follower does not reset its election timer when it hears from the leader",
    "Follower 收到 Leader 的消息后没有重置选举计时器",
);
const TIMEOUT_TOO_SHORT: Phrase = Phrase(
    "the election timeout is sometimes shorter than the time between heartbeats",
    "选举超时有时比心跳间隔还短",
);
const BOTH_TERM_AND_LENGTH: Phrase = Phrase(
    "the up-to-date check demands a log that is at least as long, even if its last term \
                                    is higher; the length only matters if the last terms are equal",
    "比较日志新旧时，即使对方最后一个条目的任期更高，也要求对方的日志不短于自己；其实只有任期相同时才比较长度",
);
const REFUSES_UP_TO_DATE: Phrase = Phrase(
    "a server refuses its vote to a candidate whose log is up to date",
    "Candidate 的日志足够新，节点却拒绝投票",
);
pub(crate) const NEXT_NOT_LOWERED: Phrase = Phrase(
    "a leader does not lower nextIndex after a rejection, or the follower's hint leads it back to the same index",
    "Leader 被拒绝后没有减小 nextIndex，或者 Follower 给出的提示又让它回到了同一个索引",
);
const BEFORE_SNAPSHOT: Phrase = Phrase(
    "a follower rejects a request that starts inside its snapshot, and the leader never moves nextIndex past that snapshot",
    "请求的起点落在 Follower 的快照之内，Follower 拒绝了它，而 Leader 始终没有把 nextIndex 移到快照之后",
);
const REJECTS_FIRST: Phrase = Phrase(
    "a follower rejects a request that starts at the beginning of the log; check prevLogTerm for index 0",
    "请求从日志开头发起，Follower 却拒绝了它；请检查索引 0 对应的 prevLogTerm",
);
pub(crate) const MATCH_TOO_HIGH: Phrase = Phrase(
    "a leader's matchIndex is higher than what the follower acknowledged",
    "Leader 的 matchIndex 超过了 Follower 确认过的位置",
);
const ACKNOWLEDGES_TOO_MUCH: Phrase = Phrase(
    "a follower acknowledges more than the request contained (rule acknowledge-only-the-request)",
    "Follower 确认的范围超出了请求所含的条目（规则 acknowledge-only-the-request）",
);

/// An event, what happened there, and the bugs that fit.
pub(crate) struct Evidence {
    pub(crate) event: usize,
    pub(crate) what: String,
    pub(crate) causes: Vec<Phrase>,
}

impl Evidence {
    /// Whether the likeliest bug is in the server that answers the requests, rather than in their sender.
    pub(crate) fn blames_receiver(&self) -> bool {
        let of_receivers = [
            TIMER_NOT_RESET,
            BOTH_TERM_AND_LENGTH,
            REFUSES_UP_TO_DATE,
            BEFORE_SNAPSHOT,
            REJECTS_FIRST,
            ACKNOWLEDGES_TOO_MUCH,
            repeats::NOT_ADOPTED,
        ];
        self.causes.first().is_some_and(|cause| of_receivers.contains(cause))
    }

    /// Whether followers time out although there is a leader.
    pub(crate) fn is_about_heartbeats(&self) -> bool {
        self.causes.contains(&NO_HEARTBEATS) || self.causes.contains(&TIMER_NOT_RESET)
    }

    pub(crate) fn is_lockstep(&self) -> bool {
        self.causes == [repeats::NOT_RANDOM]
    }

    pub(crate) fn is_about_committing(&self) -> bool {
        self.causes == [repeats::NOT_COMMITTED]
    }
}

/// Why leaders are not elected, or do not last.
pub(crate) fn without_leader(history: &History, healed_us: u64, timeout_us: u64) -> Option<Evidence> {
    let mut state = history.state(history.position_at(healed_us));
    let mut found: Vec<Evidence> = Vec::new();
    let mut contacts = Contacts::default();
    while let Some(happened) = history.events().get(state.position()) {
        let (event, id, now_us) = (state.position(), happened.server, happened.at_us);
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
    let count = |evidence: &Evidence| found.iter().filter(|it| it.causes == evidence.causes).count();
    let most = found.iter().map(count).max().filter(|&most| most >= REPEATS_MIN)?;
    let first = found.iter().position(|it| count(it) == most)?;
    Some(found.swap_remove(first))
}

/// When each server was last elected, last sent anything to another server, and last heard from its leader.
#[derive(Default)]
struct Contacts {
    elected_us: BTreeMap<ServerId, u64>,
    sent_us: BTreeMap<(ServerId, ServerId), u64>,
    heard_us: BTreeMap<ServerId, u64>,
}

impl Contacts {
    /// Why a follower started an election although its term has a leader.
    fn explain(&self, history: &History, event: usize, leader: ServerId, timeout_us: u64) -> Option<Evidence> {
        let happened = history.events()[event];
        let since = |at_us: &u64| happened.at_us.saturating_sub(*at_us);
        let last_us = self.sent_us.get(&(leader, happened.server));
        let silence_us = since(last_us.max(self.elected_us.get(&leader))?);
        let (follower, leader) = (history.name(happened.server), history.name(leader));
        let (what, causes) = if silence_us > timeout_us / 2 {
            let ms = silence_us / 1_000;
            let what = localized!(
                "{follower} timed out after leader {leader} had sent it nothing for {ms} ms",
                "Leader {leader} 已有 {ms} ms 没给 {follower} 发消息，{follower} 超时"
            );
            (what, vec![NO_HEARTBEATS])
        } else {
            let heard_us = self.heard_us.get(&happened.server).map(since);
            let ms = heard_us.filter(|&us| us < timeout_us / 3)? / 1_000;
            let what = localized!(
                "{follower} timed out only {ms} ms after it heard from leader {leader}",
                "{follower} 收到 Leader {leader} 的消息后仅 {ms} ms 就超时了"
            );
            (what, vec![TIMER_NOT_RESET, TIMEOUT_TOO_SHORT])
        };
        Some(Evidence { event, what, causes })
    }
}

/// A server that has not voted refuses a candidate whose log is at least as up to date as its own.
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
        what: localized!(
            "{} (last entry {}, term {}) refused to vote for {} (last entry {}, term {})",
            "{}（最后一个条目 {}，任期 {}）拒绝投票给 {}（最后一个条目 {}，任期 {}）",
            history.name(from),
            mine.1,
            mine.0,
            history.name(to),
            theirs.1,
            theirs.0
        ),
        causes: vec![if theirs.1 < mine.1 {
            BOTH_TERM_AND_LENGTH
        } else {
            REFUSES_UP_TO_DATE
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
        let is_between = |it: &Message| (it.kind, it.from, it.to, it.term) == (kind, Some(from), Some(to), term);
        let flights = history.messages().iter();
        flights.filter(|it| it.arrived && is_between(&it.message)).collect()
    };
    ids().find_map(|follower| {
        let requests = between(MessageKind::AppendEntries, leader, follower);
        let replies = between(MessageKind::AppendEntriesReply, follower, leader);
        let index = requests.last()?.message.index?;
        let repeats = requests.iter().rev().take_while(|it| it.message.index == Some(index));
        let rejections = replies.iter().rev().take_while(|it| it.message.accepts == Some(false));
        if repeats.count().min(rejections.clone().count()) < REPEATS_MIN {
            return None;
        }
        let (name, leader_name) = (history.name(follower), history.name(leader));
        let accepted = replies.iter().filter(|it| it.message.accepts == Some(true));
        if let Some(reply) = accepted.clone().find(|it| index > 0 && it.message.index >= Some(index)) {
            let event = reply.sent? as usize;
            let mine = history.state(event + 1).server(follower).log.get(index)?;
            // If it had the leader's entry, it has lost it since, which these messages do not explain.
            return (!history.are_same(mine, state.server(leader).log.get(index)?)).then(|| Evidence {
                event,
                what: localized!(
                    "{name} acknowledged entry {index}, but its entry there is not {leader_name}'s",
                    "{name} 确认了条目 {index}，但它在该位置的条目与 {leader_name} 的不同"
                ),
                causes: vec![ACKNOWLEDGES_TOO_MUCH],
            });
        }
        let most = accepted.filter_map(|it| it.message.index).max();
        let most = most.map_or(String::new(), |most| {
            localized!(" and has acknowledged only up to {most}", "，而且只确认到 {most}")
        });
        // After an acknowledgement, the leader knows where the logs match, so it has misread that reply.
        let is_misread = !most.is_empty();
        Some(Evidence {
            event: rejections.last()?.ended as usize,
            what: localized!(
                "{leader_name} keeps sending the entries after {index}, though {name} rejects them{most}",
                "{leader_name} 反复发送 {index} 之后的条目，但 {name} 一直拒绝{most}"
            ),
            causes: match is_misread {
                _ if index < state.server(follower).snapshot => vec![BEFORE_SNAPSHOT],
                _ if index == 0 => vec![REJECTS_FIRST],
                true => vec![MATCH_TOO_HIGH, NEXT_NOT_LOWERED],
                false => vec![NEXT_NOT_LOWERED, MATCH_TOO_HIGH],
            },
        })
    })
}
