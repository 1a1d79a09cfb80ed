//! Checks that the servers do not waste the network, by comparing what each one receives with what Raft needs.
//!
//! [`CostChecker`] begins after a disturbance, such as a restart, when a group with a majority works again. It counts
//! the requests between its servers. Replies need no bound: there is at most one to each request that arrives.
//!
//! Five kinds of traffic are limited for each server: AppendEntries requests, the bytes of their entries, snapshots,
//! snapshot chunks and vote requests. Each limit adds up the legitimate reasons for sending, given the settings, the
//! elapsed time and the work to do. The functions that compute the limits explain each reason, using these terms:
//!
//! - The *needed entries* are those that the server lacked at first, plus those that leaders have appended since.
//! - *Copies* is how often a message can be sent before its answer arrives, because heartbeats repeat it.
//! - A *window* is the most messages with entries that a leader may have in flight to one follower.
//! - A *conflict* is a pair of terms, the server's and the leader's, for which the server has rejected a request. Each
//!   round trip skips one conflict (§5.3).

mod account;
mod usage;

use std::collections::{BTreeMap, BTreeSet};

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
    /// What each server has received so far.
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
    /// Starts counting. If a server that is not among `members` joins later, its count of snapshots is reset.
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

    /// Notes the events that raise the limits: new entries, conflicts, elections and reads.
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
            Reason::ReadIndexStarted { .. } => self.reads += 1,
            _ => (),
        }
    }

    /// Counts the messages that servers of the group have sent each other in the last step.
    pub fn count(&mut self, world: &World, group: &BTreeSet<NodeId>) {
        self.measure_appended_entries(world);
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

    /// Adds the last step's new entries to `appended` and follows their membership changes. An event names only an
    /// entry's index, so the entry is looked up after the step.
    fn measure_appended_entries(&mut self, world: &World) {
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

    /// Pairs each kind of traffic that a server has received with its limit.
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
            // The extra copy allows for duplication by the network.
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
        // A leader that announces commits can send one more request for each entry.
        let announcements = if settings.announce_commit { entries } else { 0 };
        // Finding where the logs match takes two round trips for each leader and one for each conflict.
        let probes = copies * (2 * leaders + account.conflicts.len() as u64);
        // Each leader sends full windows until it notices that messages overtake each other.
        let first_windows = REORDERING_FACTOR * settings.in_flight_max as u64 * leaders;
        // Each read that asks a majority can cause a request, and so can each message that was in flight at first.
        heartbeats + self.reads + replication + announcements + probes + first_windows + account.unanswered
    }

    fn entry_bytes_allowed(&self, account: &Account, copies: u64, world: &World) -> u64 {
        let leaders = 1 + self.leaders_elected;
        let needed_bytes = account.lacked.bytes + self.appended.bytes;
        // Every leader can send all needed entries, and repeat them after reordering. They can be sent again after each
        // conflict, and for each message that was in flight at first.
        let sends_per_entry =
            copies * (REORDERING_FACTOR * leaders + account.conflicts.len() as u64) + account.unanswered;

        // Each leader can also resend full windows while it halves the window down to one message.
        let window = world.settings().in_flight_max as u64;
        let window_bytes = window * account.lacked.largest.max(self.appended.largest);
        let halvings = u64::from(window.ilog2()) + 2;
        // If a request and both its replies are duplicated, the leader gets four replies. While late acknowledgements
        // alternate with late rejections, each reply makes it resend the entries. Those copies are accepted, so they
        // cause no further ones.
        let is_duplicating = world.network().all().duplication_ppm > 0;
        let replies = if is_duplicating { 4 } else { 1 };

        sends_per_entry * needed_bytes + leaders * halvings * replies * window_bytes
    }

    /// Allows two requests from each other server per heartbeat interval, but only for as long as elections may take.
    fn vote_requests_allowed(&self, world: &World) -> u64 {
        // A leader that hands over or is removed causes another election.
        let elections = 1 + self.handovers;
        let election_us = world
            .now()
            .since_us(self.since)
            .min(elections * world.liveness_timeout_us());
        // The 2 covers a partial interval at each end.
        let intervals = election_us / world.settings().heartbeat_interval_us + 2;
        let other_servers = world.servers().len() as u64 - 1;
        2 * other_servers * intervals
    }
}

/// How often a message can be sent before its answer arrives: once, and again with each heartbeat in a round trip. For
/// example, a round trip of 120 ms can include three heartbeats that are 50 ms apart, which makes four copies.
fn copies_per_message(world: &World) -> u64 {
    let write_us = world.servers().iter().map(|server| server.disk().config().write_us_max);
    let round_trip_us = 2 * world.network().all().latency_us_max + write_us.max().unwrap_or(0);
    let heartbeats = round_trip_us / world.settings().heartbeat_interval_us + 1;
    1 + heartbeats
}

#[cfg(test)]
mod tests;
