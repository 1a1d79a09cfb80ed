//! Looks ahead for the next moment at which a followed write makes progress, so that the reader can jump there.
//!
//! The page shows a client's write as a list of *stages*, from sending the request until the other servers learn of the
//! commit. A stage can have *notes*, such as how many followers have stored the entry so far.
//!
//! The search simulates ahead until a summary of that list, the [`WriteProgress`], changes. Building the summary reads
//! all events, so a cheap [`WriteWatcher`] first rules out the steps that have nothing to do with the write.

use std::rc::Rc;

use playground_text::Text;
use raft_core::{Index, Instant, NodeId, Seq};
use raft_sim::{Event, EventKind, Moment, Timeline, World};

use super::FollowedWrite;
use super::request_history::request_history;
use super::stages::{APPENDED, STORED, write_details};

impl FollowedWrite {
    /// The next moment before `until` at which the write makes progress: a stage is completed, the client resends its
    /// request, or another server learns of the commit.
    pub fn next_progress(&self, timeline: &Timeline, until: Instant) -> Option<Moment> {
        let current = self.progress(timeline.world(), timeline.events());
        let mut watcher = WriteWatcher {
            write: self,
            indexes: self.indexes(timeline.events()),
            pending_disk_writes: Vec::new(),
        };
        // Catch up on the disk writes that are already pending.
        watcher.observe_all(timeline.events());

        timeline.find_ahead(until, |world, events| {
            // `events` includes the past, which the watcher has already seen.
            let step_start = events.partition_point(|event| event.step < world.steps());
            let concerns_write = watcher.observe_all(&events[step_start..]);
            if !concerns_write {
                return false;
            }
            // A leader may have appended the write in this step.
            watcher.indexes = self.indexes(events);
            self.progress(world, events) != current
        })
    }

    fn progress(&self, world: &World, events: &[Event]) -> WriteProgress {
        let stages = write_details(world, events, self).stages;
        let stages_done = stages.iter().filter(|stage| stage.done.is_some()).count();
        let request_notes = stages[..=APPENDED].iter().map(|stage| stage.notes.clone()).collect();
        let last_stage = stages.len() - 1;
        let catch_up_notes = [STORED, last_stage].map(|stage| stages[stage].notes.clone());
        WriteProgress {
            stages_done,
            request_notes,
            catch_up_notes: (stages_done == stages.len()).then_some(catch_up_notes),
        }
    }

    /// The indexes at which leaders have appended the write. A retried write can have several.
    fn indexes(&self, events: &[Event]) -> Vec<Index> {
        let appended_entries = request_history(events, self).appended_entries;
        appended_entries
            .into_iter()
            .map(|(_, position)| position.index)
            .collect()
    }
}

/// The parts of a write's details in which a change counts as progress.
#[derive(PartialEq)]
struct WriteProgress {
    stages_done: usize,
    /// The notes on sending and appending, which change when the client retries.
    request_notes: Vec<Rc<[Text]>>,
    /// Once all stages are done, the notes that change when a lagging server stores the entry or learns of the commit.
    catch_up_notes: Option<[Rc<[Text]>; 2]>,
}

/// Picks out the events that concern one write. It must see every event in order, to keep track of the disk writes.
struct WriteWatcher<'a> {
    write: &'a FollowedWrite,
    /// The indexes at which leaders have appended the write.
    indexes: Vec<Index>,
    /// Pending disk writes that may contain the entry, each as its server and sequence number.
    pending_disk_writes: Vec<(NodeId, Seq)>,
}

impl WriteWatcher<'_> {
    /// Observes every one of the events, and returns whether any of them concerns the write.
    fn observe_all(&mut self, events: &[Event]) -> bool {
        let mut concerns_write = false;
        for event in events {
            concerns_write |= self.observe(event);
        }
        concerns_write
    }

    /// Updates the pending disk writes, and returns whether the event concerns the client's write.
    fn observe(&mut self, event: &Event) -> bool {
        match &event.kind {
            EventKind::Asked { client, serial, .. }
            | EventKind::RequestDelivered { client, serial, .. }
            | EventKind::TurnedAway { client, serial, .. }
            | EventKind::Returned { client, serial, .. } => self.write.is_request(*client, *serial),
            EventKind::Applied { index, .. } => self.indexes.contains(index),
            // A server can also get the write as part of a snapshot.
            EventKind::Restored { last, .. } => self.indexes.iter().any(|index| *index <= last.index),
            EventKind::WriteIssued {
                seq,
                entries: Some((first, last)),
            } => {
                let has_entry = self.indexes.iter().any(|index| (first..=last).contains(&index));
                if has_entry && let Some(server) = event.server {
                    self.pending_disk_writes.push((server, *seq));
                }
                has_entry
            }
            EventKind::WriteDurable { seq } => {
                // This disk write and all of the server's earlier ones are now durable.
                let before = self.pending_disk_writes.len();
                self.pending_disk_writes
                    .retain(|(server, pending_seq)| event.server != Some(*server) || pending_seq > seq);
                self.pending_disk_writes.len() < before
            }
            _ => false,
        }
    }
}
