//! Messages that no server has sent. Most purely random ones are rejected as invalid, so [`make_plausible`] adapts them
//! to their receiver, which lets them reach the handlers.

use proptest::collection::vec;
use proptest::prelude::*;
use raft_core::{
    AppendEntries, Body, Entries, Entry, Index, InstallSnapshot, Message, Node, NodeId, Payload, Position, Round, Term,
};

use super::events::members;

/// Mostly small numbers, so that they often match; sometimes the highest valid or the highest possible ones.
pub(super) fn number() -> impl Strategy<Value = u64> {
    let valid_max = Term::VALID_MAX.0;
    prop_oneof![
        40 => 0..6u64,
        1 => valid_max - 1..=valid_max + 1,
        1 => u64::MAX - 1..=u64::MAX,
    ]
}

fn position() -> impl Strategy<Value = Position> {
    (number(), number()).prop_map(|(term, index)| Position {
        term: Term(term),
        index: Index(index),
    })
}

fn entry() -> impl Strategy<Value = Entry<String>> {
    let joint = (members(), members()).prop_map(|(from, to)| from.joint_with(&to));
    let payload = prop_oneof![
        4 => Just(Payload::NoOp),
        4 => "[a-z]{0,9}".prop_map(Payload::Command),
        1 => members().prop_map(Payload::Configuration),
        1 => joint.prop_map(Payload::Configuration),
    ];
    (number(), payload).prop_map(|(term, payload)| Entry {
        term: Term(term),
        payload,
    })
}

/// Entries with increasing terms, and sometimes with any terms.
fn entries() -> impl Strategy<Value = Entries<String>> {
    let in_order = vec(entry(), 0..5).prop_map(|mut entries| {
        entries.sort_by_key(|entry| entry.term);
        entries
    });
    prop_oneof![4 => in_order, 1 => vec(entry(), 0..5)].prop_map(Entries::from)
}

pub(super) fn message() -> impl Strategy<Value = Message<String>> {
    let round = || number().prop_map(Round);
    let body = prop_oneof![
        2 => (number(), position()).prop_map(|(term, last)| Body::RequestPreVote { next_term: Term(term), last }),
        2 => (number(), any::<bool>()).prop_map(|(term, granted)| {
            let next_term = Term(term);
            Body::RequestPreVoteReply { next_term, granted }
        }),
        2 => (position(), any::<bool>()).prop_map(|(last, transfer)| Body::RequestVote { last, transfer }),
        2 => any::<bool>().prop_map(|granted| Body::RequestVoteReply { granted }),
        4 => (position(), entries(), number(), round()).prop_map(|(previous, entries, commit, round)| {
            let commit = Index(commit);
            Body::AppendEntries(AppendEntries { previous, entries, commit, round })
        }),
        2 => (number(), round()).prop_map(|(index, round)| {
            let match_index = Index(index);
            Body::AppendEntriesReply { match_index, round }
        }),
        2 => (number(), position(), round()).prop_map(|(index, hint, round)| {
            let previous_index = Index(index);
            Body::AppendEntriesRejected { previous_index, hint, round }
        }),
        4 => (position(), members(), number(), vec(any::<u8>(), 0..5), any::<bool>(), round()).prop_map(
            |(last, configuration, offset, data, done, round)| {
                Body::InstallSnapshot(InstallSnapshot { last, configuration, offset, data, done, round })
            }
        ),
        2 => (number(), number(), round()).prop_map(|(last, next_offset, round)| {
            let last_index = Index(last);
            Body::InstallSnapshotReply { last_index, next_offset, round }
        }),
        1 => Just(Body::TimeoutNow),
    ];
    (number(), number(), number(), body).prop_map(|(from, to, term, body)| Message {
        from: NodeId(from),
        to: NodeId(to),
        term: Term(term),
        body,
    })
}

/// Makes a forged message look valid to this server: counts terms from the server's own, and uses positions in its log.
pub(super) fn make_plausible(message: Message<String>, node: &Node<String>) -> Message<String> {
    let members: Vec<NodeId> = node.configuration().members().collect();
    // The sender is a member, if the node knows any. The term is the node's own, or up to two higher.
    let from = members.get(message.from.0 as usize % members.len().max(1));
    let from = *from.unwrap_or(&message.from);
    let term = Term(node.current_term().0.max(1) + message.term.0 % 3);

    let mut body = message.body;
    match &mut body {
        Body::RequestPreVote { next_term, last } => {
            *next_term = Term(term.0 + 1 + next_term.0 % 2);
            *last = wrap_into_log(*last, node);
        }
        Body::RequestPreVoteReply { next_term, .. } => *next_term = Term(node.current_term().0 + next_term.0 % 2),
        Body::RequestVote { last, .. } => *last = wrap_into_log(*last, node),
        Body::AppendEntries(request) => {
            request.previous = wrap_into_log(request.previous, node);
            request.entries = with_ordered_terms(&request.entries, request.previous.term, term);
        }
        Body::AppendEntriesRejected {
            previous_index, hint, ..
        } => {
            *hint = wrap_into_log(*hint, node);
            *previous_index = hint.index.max(*previous_index);
        }
        Body::InstallSnapshot(chunk) => {
            // The last entry is at the end of the log, inside it or beyond it.
            let in_log = wrap_into_log(chunk.last, node);
            chunk.last = Position {
                index: Index(in_log.index.0.saturating_add(chunk.last.index.0 % 3)),
                term: in_log.term.min(term).max(Term(1)),
            };
            // A small offset has a chance of continuing an earlier chunk.
            chunk.offset %= 7;
        }
        Body::InstallSnapshotReply { last_index, .. } => *last_index = node.snapshot().last.index,
        Body::RequestVoteReply { .. } | Body::AppendEntriesReply { .. } | Body::TimeoutNow => {}
    }
    Message {
        from,
        to: node.id(),
        term,
        body,
    }
}

/// Maps any position to one in the node's log, from its base to its last entry.
fn wrap_into_log(position: Position, node: &Node<String>) -> Position {
    let base = node.log().base().index.0;
    let last = node.log().last_index().0;
    let index = Index(base + position.index.0 % (last - base + 1));
    node.log().position_at(index).expect("the index is in the log")
}

/// Caps the entries' terms at the leader's, and raises them where they would decrease.
fn with_ordered_terms(entries: &[Entry<String>], previous_term: Term, leader_term: Term) -> Entries<String> {
    let mut entries = entries.to_vec();
    let mut lowest = previous_term.max(Term(1));
    for entry in &mut entries {
        entry.term = entry.term.min(leader_term).max(lowest);
        lowest = entry.term;
    }
    entries.into()
}
