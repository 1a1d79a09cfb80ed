//! Checks that the servers do not waste the network, by comparing what each one receives with what Raft needs.
//!
//! [`CostChecker`] begins after a disturbance, such as a restart, when a group with a majority works again. It counts
//! the requests between its servers. Replies need no bound: there is at most one to each request that arrives.
//!
//! The bound follows from the settings, from the time, and from the work: *entries* are those that the server lacked,
//! and those that leaders have appended since. A *round trip* is twice the longest latency and a disk write. A message
//! can be sent as many as *copies* = 2 + round trip / heartbeat interval times before its answer arrives, because
//! heartbeats repeat it. A server receives at most:
//!
//! | traffic | allowance (the rows of one kind add up) |
//! | --- | --- |
//! | AppendEntries | one in each heartbeat interval, and one for each read that asks a majority |
//! | | three for each entry: messages that overtake earlier ones are rejected and sent again |
//! | | one for each entry if the leader announces commits |
//! | | 2 × copies from each leader, until it knows where the logs match |
//! | | copies for each pair of conflicting terms on the way there: a round trip skips one such pair (§5.3) |
//! | | three full windows from each leader, until it has found out that messages overtake each other |
//! | | one for each message that was on its way at the beginning, such as all heartbeats of a pause |
//! | bytes of entries | 3 × copies of each entry from each leader |
//! | | copies of each entry for each pair of conflicting terms, and one for each message that was on its way |
//! | | as many full windows as each leader needs to halve the window down to one message |
//! | snapshots | two from each leader since it joined: the log can be compacted again while the first one arrives |
//! | chunks | 1 + copies of each: the network may duplicate them, too; three times that for a removed server |
//! | vote requests | from each other server two in a heartbeat interval, until there must be a leader |
//!
//! A network that duplicates messages raises the bound only for chunks and for the bytes of those windows, which count
//! four times. A request can then draw four replies, and while late acknowledgements alternate with late rejections,
//! each reply makes the leader send the missing entries again. These copies are accepted, so they cause no further
//! ones. The messages and bytes for each committed entry stay limited.

mod account;
mod usage;

use std::collections::{BTreeMap, BTreeSet};

use raft_core::aliases::ReadIndexStarted;
use raft_core::{Configuration, EntriesRejection, Index, Payload, Reason};
use raft_sim::{Event, EventKind, Instant, NodeId, Packet, World};

use account::{Account, Volume};

pub use usage::{Resource, Usage, Usages};

/// How many sends to allow for each that is needed. A message that overtakes an earlier one is rejected and resent.
const REORDERING_FACTOR: u64 = 3;

/// The log can be compacted again while the first snapshot is on its way.
const SNAPSHOTS_PER_LEADER: u64 = 2;

/// Counts the requests to each server. The caller passes every event to `record`, and calls `count` after each step.
#[derive(Clone, Debug)]
pub struct CostChecker {
    since: Instant,
    /// All messages up to this number have been counted.
    last_counted_message: u64,
    accounts: BTreeMap<NodeId, Account>,
    /// The members of the latest configuration.
    members: Vec<NodeId>,
    /// The entries that leaders have appended.
    appended: Volume,
    /// Appended entries whose size is still to be added.
    unsized_entries: Vec<(NodeId, Index)>,
    /// How many leaders were elected.
    leaders_elected: u64,
    /// How often a leader handed over or was removed, after which there is another election.
    handovers: u64,
    /// How many rounds of messages leaders have started for reads.
    reads: u64,
}

impl CostChecker {
    /// Begins to count. A server that is not among `members` starts anew when it joins.
    pub fn new(world: &World, members: Vec<NodeId>) -> CostChecker {
        let accounts = world.running_nodes().map(|node| (node.id(), Account::new(node, world)));
        CostChecker {
            since: world.now(),
            last_counted_message: world.messages(),
            accounts: accounts.collect(),
            members,
            appended: Volume::default(),
            unsized_entries: Vec::new(),
            leaders_elected: 0,
            handovers: 0,
            reads: 0,
        }
    }

    /// Records an event.
    pub fn record(&mut self, event: &Event) {
        let (EventKind::Because(reason), Some(server)) = (&event.kind, event.server) else {
            return;
        };
        match *reason {
            Reason::Appended { index, .. } => self.unsized_entries.push((server, index)),
            Reason::EntriesRejected {
                by: EntriesRejection::PreviousDiffers { mine, previous },
                ..
            } => {
                if let Some(account) = self.accounts.get_mut(&server) {
                    account.conflicts.insert((mine, previous.term));
                }
            }
            Reason::Elected { .. } => self.leaders_elected += 1,
            Reason::TransferBegan { .. } | Reason::Removed { .. } => self.handovers += 1,
            ReadIndexStarted { .. } => self.reads += 1,
            _ => (),
        }
    }

    /// Counts the messages that servers of the group have sent each other in the last step.
    pub fn count(&mut self, world: &World, group: &BTreeSet<NodeId>) {
        // An event names only an entry's index, so its size is looked up after the step.
        for (server, index) in std::mem::take(&mut self.unsized_entries) {
            let Some(server) = world.server(server) else { continue };
            let Some((_, entry)) = server.log().iter_from(index).next() else {
                continue;
            };
            self.appended.add([entry]);
            if let Payload::Configuration(next) = &entry.payload {
                self.change_members(next);
            }
        }

        if self.last_counted_message == world.messages() {
            return;
        }

        // Count the new messages, except for the duplicates that the network has made.
        for in_flight in world.in_flight() {
            if in_flight.id.0 > self.last_counted_message
                && in_flight.origin == in_flight.id
                && let Packet::Raft(message) = &in_flight.packet
                && group.contains(&message.from)
                && let Some(account) = self.accounts.get_mut(&message.to)
            {
                account.add(message, world);
            }
        }
        self.last_counted_message = world.messages();
    }

    /// A leader keeps no entries for a server that is not a member, so one that joins may need a snapshot each time.
    fn change_members(&mut self, next: &Configuration) {
        for (id, account) in &mut self.accounts {
            if next.contains(*id) && !self.members.contains(id) {
                account.snapshots.clear();
            }
        }
        self.members = next.members().collect();
    }

    /// What each server has received.
    pub fn usages(&self, world: &World) -> impl Iterator<Item = (NodeId, Usages)> {
        self.accounts
            .iter()
            .map(|(&id, account)| (id, self.usage(account, world)))
    }

    /// Applies the bounds in the table at the top of the file.
    fn usage(&self, account: &Account, world: &World) -> Usages {
        let copies = copies_per_message(world);
        let chunks_needed: u64 = account.snapshots.values().map(|chunks| chunks.needed).sum();

        let appends = Usage {
            spent: account.appends,
            allowed: self.appends_allowed(account, copies, world),
        };
        let entry_bytes = Usage {
            spent: account.entries.bytes,
            allowed: self.entry_bytes_allowed(account, copies, world),
        };
        let snapshots = Usage {
            spent: account.most_snapshots_from_one_leader(),
            allowed: SNAPSHOTS_PER_LEADER,
        };
        let chunks = Usage {
            spent: account.snapshots.values().map(|chunks| chunks.sent).sum(),
            allowed: (1 + copies) * chunks_needed,
        };
        let vote_requests = Usage {
            spent: account.vote_requests,
            allowed: self.vote_requests_allowed(world),
        };
        Usages([appends, entry_bytes, snapshots, chunks, vote_requests])
    }

    fn appends_allowed(&self, account: &Account, copies: u64, world: &World) -> u64 {
        let settings = world.settings();
        let leaders = 1 + self.leaders_elected;
        let entries = account.lacked.entries + self.appended.entries;

        let heartbeats = world.now().since_us(self.since) / settings.heartbeat_interval_us + 1;
        let replication = REORDERING_FACTOR * entries;
        let announcements = if settings.announce_commit { entries } else { 0 };
        let probes = copies * (2 * leaders + account.conflicts.len() as u64);
        let first_windows = REORDERING_FACTOR * settings.in_flight_max as u64 * leaders;
        heartbeats + self.reads + replication + announcements + probes + first_windows + account.unanswered
    }

    fn entry_bytes_allowed(&self, account: &Account, copies: u64, world: &World) -> u64 {
        let leaders = 1 + self.leaders_elected;
        let needed_bytes = account.lacked.bytes + self.appended.bytes;
        let sends_per_entry =
            copies * (REORDERING_FACTOR * leaders + account.conflicts.len() as u64) + account.unanswered;

        // Each leader can also resend full windows while it halves the window down to one message.
        let window = world.settings().in_flight_max as u64;
        let window_bytes = window * account.lacked.largest.max(self.appended.largest);
        let halvings = u64::from(window.ilog2()) + 2;
        // If a request and both its replies are duplicated, the leader gets four replies.
        let is_duplicating = world.network().all().duplication_ppm > 0;
        let replies = if is_duplicating { 4 } else { 1 };

        sends_per_entry * needed_bytes + leaders * halvings * replies * window_bytes
    }

    fn vote_requests_allowed(&self, world: &World) -> u64 {
        // A leader that hands over or is removed causes another election.
        let elections = 1 + self.handovers;
        let election_us = world
            .now()
            .since_us(self.since)
            .min(elections * world.liveness_timeout_us());
        let intervals = election_us / world.settings().heartbeat_interval_us + 2;
        let other_servers = world.servers().len() as u64 - 1;
        2 * other_servers * intervals
    }
}

/// The *copies* in the table at the top of the file.
///
/// How often a message can be sent before its answer arrives: once, and again with each heartbeat in a round trip.
fn copies_per_message(world: &World) -> u64 {
    let write_us = world.servers().iter().map(|server| server.disk().config().write_us_max);
    let round_trip_us = 2 * world.network().all().latency_us_max + write_us.max().unwrap_or(0);
    let heartbeats = round_trip_us / world.settings().heartbeat_interval_us + 1;
    1 + heartbeats
}

#[cfg(test)]
mod tests;
