//! Appends events to a history, and saves a *keyframe* (a copy of the whole state) every few thousand events.
//!
//! For each event, call `begin_event`, add and apply its changes, and call `end_event`. Call `complete_keyframes` last,
//! when the end of every message is known.

use super::{Change, EVENTS_PER_KEYFRAME, Event, History, LogChange, MessageId, Server, ServerId, State};
use crate::log::{EntryId, Log};

impl History {
    /// Begins an event, before any of its changes.
    pub(crate) fn begin_event(&mut self, state: &mut State) {
        if self.events.len().is_multiple_of(EVENTS_PER_KEYFRAME) {
            let copy_bytes = |server: &Server| size_of::<Server>() + server.log.copy_bytes();
            self.owned_bytes += state.servers.iter().map(copy_bytes).sum::<usize>();
            self.keyframes.push(state.clone());
            state.sent.clear();
        }
    }

    /// Ends an event after its changes have been added and applied.
    pub(crate) fn end_event(&mut self, at_us: u64, line: u32, server: ServerId, state: &mut State) {
        self.events.push(Event {
            at_us,
            line,
            server,
            changes_end: u32::try_from(self.changes.len()).unwrap_or(u32::MAX),
        });
        state.position += 1;
    }

    /// Returns a change that keeps the `old` log up to the index `keeps`, and replaces the rest with `entries`.
    pub(crate) fn add_log_change(&mut self, old: &Log, keeps: u64, entries: &[EntryId]) -> Change {
        // Find the first old entry that is dropped or replaced by a different one.
        let mut replaced = old.iter_from(keeps + 1);
        let removes_from = replaced.find_map(|(index, old_entry)| {
            let offset = usize::try_from(index - keeps - 1).ok();
            let new = offset.and_then(|offset| entries.get(offset));
            new.is_none_or(|&new| !self.are_same(old_entry, new)).then_some(index)
        });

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

    /// Adds to each keyframe the messages that were in flight then. Stops once the history is larger than `bytes_max`.
    pub(crate) fn complete_keyframes(&mut self, bytes_max: usize) {
        let mut in_flight: Vec<MessageId> = Vec::new();
        let mut next = 0;
        for slot in 0..self.keyframes.len() {
            // Add the messages that were sent since the previous keyframe, and drop those that have ended.
            let position = self.keyframes[slot].position as u32;
            while let Some(flight) = self.messages.get(next)
                && flight.sent.unwrap_or(flight.ended) < position
            {
                in_flight.push(MessageId(next as u32));
                next += 1;
            }
            in_flight.retain(|id| self.messages[id.0 as usize].ended >= position);

            self.keyframes[slot].sent.clone_from(&in_flight);
            self.owned_bytes += size_of_val(&*in_flight);
            if self.memory_bytes() > bytes_max {
                return;
            }
        }
    }
}
