//! Appends events to a history, and saves a *keyframe* (a copy of the whole state) every few thousand events. A
//! reader can then reach any moment by replaying from the keyframe before it.
//!
//! For each event, call `begin_event`, add and apply its changes, and call `end_event`. Call `complete_keyframes` last,
//! when the end of every message is known.

use super::{Change, EVENTS_PER_KEYFRAME, Event, History, LogChange, MessageId, Server, ServerId, State};
use crate::log::{EntryId, Log};

impl History {
    /// Begins an event, before any of its changes. Saves `state` as a keyframe if one is due.
    pub(crate) fn begin_event(&mut self, state: &mut State) {
        if self.events.len().is_multiple_of(EVENTS_PER_KEYFRAME) {
            let copy_bytes = |server: &Server| size_of::<Server>() + server.log.copy_bytes();
            self.owned_bytes += state.servers.iter().map(copy_bytes).sum::<usize>();
            self.keyframes.push(state.clone());
            // Keep the next copy small. `complete_keyframes` later works out which messages each keyframe needs.
            state.sent.clear();
        }
    }

    /// Ends an event after its changes have been added and applied. `line` is the event's line in the trace file.
    pub(crate) fn end_event(&mut self, at_us: u64, line: u32, server: ServerId, state: &mut State) {
        self.events.push(Event {
            at_us,
            line,
            server,
            changes_end: u32::try_from(self.changes.len()).unwrap_or(u32::MAX),
        });
        state.position += 1;
    }

    /// Stores a log change that keeps the `old` log up to the index `keeps` and replaces the rest with `entries`.
    /// Returns a `Change` that refers to it.
    pub(crate) fn add_log_change(&mut self, old: &Log, keeps: u64, entries: &[EntryId]) -> Change {
        let removes_from = self.first_removed_index(old, keeps + 1, entries);

        // All log changes share one list of entries, and each has a range in it.
        let start = self.written.len() as u32;
        self.written.extend_from_slice(entries);
        let len = entries.len() as u32;
        self.log_changes.push(LogChange {
            keeps,
            removes_from,
            start,
            len,
        });
        Change::Log(self.log_changes.len() as u32 - 1)
    }

    /// The first index at which `old` loses an entry when everything from `first_index` on is replaced with `entries`.
    /// Writing the same entry again loses nothing: replacing `a b c` with `a b` loses only `c`.
    fn first_removed_index(&self, old: &Log, first_index: u64, entries: &[EntryId]) -> Option<u64> {
        for (index, old_entry) in old.iter_from(first_index) {
            let offset = usize::try_from(index - first_index).ok();
            let replacement = offset.and_then(|offset| entries.get(offset));
            let is_kept = replacement.is_some_and(|&new_entry| self.are_same(old_entry, new_entry));
            if !is_kept {
                return Some(index);
            }
        }
        None
    }

    /// Adds to each keyframe the messages that were in flight then. Stops once the history is larger than `bytes_max`.
    pub(crate) fn complete_keyframes(&mut self, bytes_max: usize) {
        let mut in_flight: Vec<MessageId> = Vec::new();
        let mut next_message = 0;
        for slot in 0..self.keyframes.len() {
            // Add the messages that were sent since the previous keyframe, and drop those that have ended. `sent`
            // and `ended` are event numbers. If the trace shows only an arrival, the message counts as sent then.
            let next_event = self.keyframes[slot].position as u32;
            while let Some(flight) = self.messages.get(next_message)
                && flight.sent.unwrap_or(flight.ended) < next_event
            {
                in_flight.push(MessageId(next_message as u32));
                next_message += 1;
            }
            in_flight.retain(|id| self.messages[id.0 as usize].ended >= next_event);

            self.keyframes[slot].sent.clone_from(&in_flight);
            self.owned_bytes += size_of_val(&*in_flight);
            if self.memory_bytes() > bytes_max {
                return;
            }
        }
    }
}
