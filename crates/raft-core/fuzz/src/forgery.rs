//! Generates messages that no server has sent. A node rejects most purely random ones (`forged`) as invalid, so
//! `plausible` adapts a message to its receiver, which lets it reach the handlers.

use raft_core::{Body, Entry, Index, Message, Node, NodeId, Position, Term};

use super::script::Script;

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
    let members: Vec<NodeId> = node.configuration().members().collect();
    let nth = usize::from(script.byte()).checked_rem(members.len());
    let from = nth.map_or(NodeId(1), |nth| members[nth]);

    // The term is the receiver's own in 14 of 16 cases, and otherwise higher by 1 or 2. Staying 3 below the maximum
    // leaves room for that increase and for `term.next()`.
    let terms_ahead = script.below(16).saturating_sub(13);
    let term = Term(node.current_term().0.clamp(1, Term::VALID_MAX.0 - 3) + terms_ahead);

    // Maps any position to one in the receiver's log.
    let in_log = |position: Position| {
        let base = node.log().base().index.0;
        let last = node.log().last_index().0;
        let index = Index(base + position.index.0 % (last - base + 1));
        node.log().position_at(index).unwrap_or_default()
    };

    let mut body = script.body();
    match &mut body {
        Body::RequestPreVote { next_term, last } => {
            *next_term = term.next();
            *last = in_log(*last);
        }
        Body::RequestVote { last, .. } => *last = in_log(*last),
        Body::AppendEntries(request) => {
            request.previous = in_log(request.previous);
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
            *hint = in_log(*hint);
            *previous_index = (*previous_index).max(hint.index);
        }
        Body::InstallSnapshot(chunk) => {
            // The snapshot ends 1 to 8 entries after the commit index, at a valid index.
            chunk.last.index = Index(node.commit_index().0.min(Index::VALID_MAX.0 - 9) + 1 + chunk.last.index.0 % 8);
            chunk.last.term = chunk.last.term.clamp(Term(1), term);
        }
        Body::RequestPreVoteReply { next_term, .. } => *next_term = node.current_term().next(),
        Body::RequestVoteReply { .. }
        | Body::AppendEntriesReply { .. }
        | Body::InstallSnapshotReply { .. }
        | Body::TimeoutNow => {}
    }
    Message {
        from,
        to: node.id(),
        term,
        body,
    }
}
