//! Generates messages that no server has sent. A node rejects most purely random ones (`forged`) as invalid, so
//! `plausible` adapts a message to its receiver, which lets it reach the handlers.
//!
//! Every choice consumes bytes from a [`Script`], which is the fuzzer's input.

use raft_core::{Body, Entry, Index, Message, Node, NodeId, Position, Term};

use super::script::Script;

/// How far a plausible snapshot can reach beyond its receiver's commit index, in entries.
const SNAPSHOT_AHEAD_MAX: u64 = 8;

/// A message with arbitrary fields. One in sixteen also has an arbitrary receiver.
pub(super) fn forged(node: &Node<u64>, script: &mut Script) -> Message<u64> {
    Message {
        from: script.id(),
        to: if script.below(16) == 0 { script.id() } else { node.id() },
        term: Term(script.number()),
        body: script.body(),
    }
}

/// A forged message that looks valid: from a member, with about the server's own term, and with positions in its log.
pub(super) fn plausible(node: &Node<u64>, script: &mut Script) -> Message<u64> {
    let from = plausible_sender(node, script);
    let term = plausible_term(node, script);
    let mut body = script.body();
    adapt_body(&mut body, node, term);
    Message {
        from,
        to: node.id(),
        term,
        body,
    }
}

/// One of the members that the receiver knows, or server 1 if it knows none.
fn plausible_sender(node: &Node<u64>, script: &mut Script) -> NodeId {
    let members: Vec<NodeId> = node.configuration().members().collect();
    let choice = usize::from(script.byte());
    if members.is_empty() {
        NodeId(1)
    } else {
        members[choice % members.len()]
    }
}

/// Usually the receiver's own term, and sometimes one of the next two.
fn plausible_term(node: &Node<u64>, script: &mut Script) -> Term {
    let terms_ahead = match script.below(16) {
        14 => 1,
        15 => 2,
        _ => 0,
    };
    // Staying 3 below the maximum leaves room for that increase and for a pre-vote's next term.
    Term(node.current_term().0.clamp(1, Term::VALID_MAX.0 - 3) + terms_ahead)
}

/// Makes an arbitrary body consistent with the receiver's log and with the message's `term`.
fn adapt_body(body: &mut Body<u64>, node: &Node<u64>, term: Term) {
    match body {
        Body::RequestPreVote { next_term, last } => {
            *next_term = term.next();
            *last = wrap_into_log(node, *last);
        }
        Body::RequestVote { last, .. } => *last = wrap_into_log(node, *last),
        Body::AppendEntries(request) => {
            request.previous = wrap_into_log(node, request.previous);
            // Terms must not decrease along the log, and should not exceed the message's term.
            let mut entry_term = request.previous.term.max(Term(1));
            let entries = request.entries.iter().map(|entry| {
                entry_term = entry.term.clamp(entry_term, term.max(entry_term));
                let payload = entry.payload.clone();
                Entry {
                    term: entry_term,
                    payload,
                }
            });
            request.entries = entries.collect();
        }
        Body::AppendEntriesRejected {
            previous_index, hint, ..
        } => {
            *hint = wrap_into_log(node, *hint);
            *previous_index = (*previous_index).max(hint.index);
        }
        Body::InstallSnapshot(chunk) => {
            // The snapshot ends a few entries after the commit index, but before the highest valid index.
            let commit = node.commit_index().0.min(Index::VALID_MAX.0 - SNAPSHOT_AHEAD_MAX - 1);
            let entries_ahead = 1 + chunk.last.index.0 % SNAPSHOT_AHEAD_MAX;
            chunk.last.index = Index(commit + entries_ahead);
            chunk.last.term = chunk.last.term.clamp(Term(1), term);
        }
        Body::RequestPreVoteReply { next_term, .. } => *next_term = node.current_term().next(),
        Body::RequestVoteReply { .. }
        | Body::AppendEntriesReply { .. }
        | Body::InstallSnapshotReply { .. }
        | Body::TimeoutNow => {}
    }
}

/// Maps any position to one in the node's log, from its last compacted entry to its last entry.
fn wrap_into_log(node: &Node<u64>, position: Position) -> Position {
    let base = node.log().base().index.0;
    let last = node.log().last_index().0;
    let index = Index(base + position.index.0 % (last - base + 1));
    node.log().position_at(index).unwrap_or_default()
}
