//! Records what the safety properties need to know about the past: the leaders, the committed entries and the reads.
//!
//! Many states share one history, so it is copied only when an action changes it.

use std::borrow::Cow;

use raft_core::{Effect, Index, Node, Position, Reason};

use super::properties;
use crate::verify::state::{Committed, ObservedPast};

/// Updates the observer's history after an effect.
pub(super) fn record_effect(history: &mut Cow<'_, ObservedPast>, node: &Node<u64>, effect: Effect<u64>) {
    let committed_at = |index: Index| {
        let position = usize::try_from(index.0 - 1).expect("the first index is 1");
        history.committed.get(position).map(|known| &known.entry)
    };
    match effect {
        // The first entry that any server applies at an index is the one that all others must apply there.
        Effect::Apply { index, entry } => match committed_at(index) {
            Some(known) if *known == entry => {}
            Some(_) => history.to_mut().has_diverged = true,
            None => {
                let in_term = node.current_term();
                history.to_mut().committed.push(Committed { entry, in_term });
            }
        },
        Effect::Restore { snapshot } => {
            let Position { term, index } = snapshot.last;
            if committed_at(index).map(|known| known.term) != Some(term) {
                history.to_mut().has_diverged = true;
            }
        }
        Effect::Because(Reason::Elected { term, .. }) => {
            let leadership = (term, node.id());
            if let Err(position) = history.leaders.binary_search(&leadership) {
                history.to_mut().leaders.insert(position, leadership);
            }
        }
        Effect::ReadReady { id, index } => {
            // A read is stale if it misses an entry that was already committed when the read was requested.
            let mut reads = history.reads.iter();
            let is_stale = reads.any(|&(read_id, committed)| read_id == id && index < committed);
            let history = history.to_mut();
            history.read = true;
            history.has_stale_read |= is_stale;
        }
        _ => {}
    }
}

/// Notes if a leader has changed or removed entries of its own log.
pub(super) fn record_log_change(history: &mut Cow<'_, ObservedPast>, before: &Node<u64>, after: &Node<u64>) {
    let leadership = |node: &Node<u64>| node.leader_state().map(|_| node.current_term());
    let still_leads = leadership(before).is_some() && leadership(before) == leadership(after);
    if still_leads && !properties::extends_log(after.log(), before.log()) {
        history.to_mut().leader_rewrote_log = true;
    }
}
