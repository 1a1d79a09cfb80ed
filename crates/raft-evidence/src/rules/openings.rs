//! Openings: commands at the start of a swarm that bring a cluster near a rare violation.
//!
//! Some rules matter only after a sequence of events that random faults almost never produce. Each function here sets
//! up a swarm (a campaign's cluster and its faults) to play that sequence first. A script lists commands with their
//! times in milliseconds. The times are only approximate: `open_with` delays some at random, and the search tries seeds
//! until the timing works.

use raft_core::{Change, Configuration, Random, ReadMode};
use raft_sim::{ClientId, Command, Config, DiskConfig, Instant, Links, NodeId};

use super::MS;
use super::biases::{frequent_elections, one_entry_per_message, set_faults};
use crate::swarm::{Fault, Swarm, one_in};

/// Server 1 leads term 1 and sends entry x to 3 with a long delay. It crashes before x is durable, and 2 becomes the
/// leader with its vote. Server 3 learns of term 2 with that leader's first entry and acknowledges it. It crashes
/// before the term is durable, and then accepts x.
pub(super) fn term_after_entries(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let disk = |server, write_us_min, write_us_max| Command::SetDisk {
        server: Some(server),
        disk: DiskConfig {
            write_us_min,
            write_us_max,
        },
    };
    let slow = Command::SetLatency {
        on: Links::One { from: s1, to: s3 },
        us_min: 250 * MS,
        us_max: 250 * MS,
    };
    let script = [
        (0, Command::TimeOut { server: s1 }),
        // S1 sends x only to S3, slowly, and loses it in a crash.
        (200, Command::Cut { from: s1, to: s2 }),
        (200, slow),
        (200, disk(s1, 80 * MS, 80 * MS)),
        (205, Command::put(ClientId(1), "x", "1").to(s1)),
        (240, Command::Crash { server: s1 }),
        (240, Command::Restart { server: s1 }),
        (240, disk(s1, 2 * MS, 4 * MS)),
        // S2 wins term 2 with S1's vote, and replicates only to S3.
        (240, Command::Heal { from: s1, to: s2 }),
        (240, Command::Cut { from: s2, to: s3 }),
        (250, Command::TimeOut { server: s2 }),
        (275, Command::Cut { from: s2, to: s1 }),
        (275, Command::Heal { from: s2, to: s3 }),
        (275, disk(s3, 10 * MS, 60 * MS)),
        // S3 restarts without the new term, before x arrives.
        (390, Command::Cut { from: s2, to: s3 }),
        (390, Command::Crash { server: s3 }),
        (390, Command::Restart { server: s3 }),
        (390, disk(s3, 2 * MS, 4 * MS)),
        (490, Command::Crash { server: s2 }),
    ];
    open_with(swarm, random, script);
}

/// Figure 8 with three servers and one entry per message. Server 1 appends a and crashes. Server 3 becomes the leader
/// with the vote of 2, and only it has its no-op. Server 1 becomes the leader again, replicates a to 2, and commits it
/// by counting. Then 3 becomes the leader with the vote of 2.
pub(super) fn figure_8(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    one_entry_per_message(swarm);
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let script = [
        (0, Command::TimeOut { server: s1 }),
        // Only S1 gets a.
        (200, partition(&[&[s2, s3]])),
        (200, Command::put(ClientId(1), "a", "1").to(s1)),
        (250, Command::Crash { server: s1 }),
        // S3 wins, but its no-op reaches nobody.
        (255, Command::TimeOut { server: s3 }),
        (280, Command::Cut { from: s3, to: s2 }),
        (300, Command::Crash { server: s3 }),
        // S1 wins again. It replicates a to S2, but not its own no-op.
        (300, Command::HealAll),
        (300, Command::Restart { server: s1 }),
        (310, Command::TimeOut { server: s1 }),
        (330, Command::TimeOut { server: s1 }),
        (395, Command::Cut { from: s1, to: s2 }),
        (430, Command::Crash { server: s1 }),
        // S3 wins without a.
        (430, Command::Restart { server: s3 }),
        (430, Command::HealAll),
        (440, Command::TimeOut { server: s3 }),
        (480, Command::TimeOut { server: s3 }),
    ];
    open_with(swarm, random, script);
}

/// The clock of the leader, 1, runs as slow as allowed, those of the others as fast as allowed. Then 1 is cut off,
/// another server becomes the leader and commits a write, and clients read from 1.
pub(super) fn old_lease(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, MS);
    swarm.config.client_timeout_us = 40 * MS;
    let raft = &mut swarm.config.raft;
    raft.check_quorum = true;
    raft.lease_drift_ppm_max = Some(300_000);
    raft.election_timeout_us_min = 150 * MS;
    raft.election_timeout_us_max = 200 * MS;
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let drift = |server, ppm| Command::SetDrift { server, ppm };
    let script = [
        (0, Command::Crash { server: s2 }),
        (0, Command::Crash { server: s3 }),
        (140, Command::Restart { server: s2 }),
        (140, Command::Restart { server: s3 }),
        (600, drift(s1, -300_000)),
        (600, drift(s2, 300_000)),
        (600, drift(s3, 300_000)),
        (700, partition(&[&[s2, s3]])),
        (820, Command::put(ClientId(2), "x", "2").to(s2)),
        (820, Command::put(ClientId(3), "x", "3").to(s3)),
        (880, Command::read(ClientId(1), "x", ReadMode::Lease).to(s1)),
        (880, Command::read(ClientId(4), "x", ReadMode::Lease).to(s1)),
    ];
    open_with(swarm, random, script);
    set_faults(swarm, &[]);
}

/// Servers 4 and 5 are learners. Server 1 appends a change to {1, 4, 5}, which neither 2 nor 3 receives. Server 4 has a
/// majority of the new voters, and 2 and 3 are a majority of the old ones. Then 4 and 2 campaign at the same time.
pub(super) fn new_side_decides(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    let [s1, s2, s3, s4, s5] = [1, 2, 3, 4, 5].map(NodeId);
    let change = |change| Command::ChangeMembers { change };
    let script = [
        (0, Command::TimeOut { server: s1 }),
        (150, change(Change::AddLearner(s4))),
        (300, change(Change::AddLearner(s5))),
        (450, partition(&[&[s1, s4, s5], &[s2, s3]])),
        (460, change(Change::Replace(Configuration::new([s1, s4, s5])))),
        (520, Command::TimeOut { server: s4 }),
        (520, Command::TimeOut { server: s2 }),
    ];
    open_with(swarm, random, script);
    set_faults(swarm, &[]);
}

/// Servers 6 and 7 are learners. Server 3 appends a change to {3, 4, 5} that no other server has. Server 1 becomes the
/// leader, and its entry counts as committed with 2, 6 and 7. Then 3 becomes the leader with the majorities of its own
/// configuration, which include 4 and 5.
pub(super) fn learners_decide(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    swarm.config.servers = 5;
    let [s1, s2, s3, s4, s5] = [1, 2, 3, 4, 5].map(NodeId);
    let change = |change| Command::ChangeMembers { change };
    let script = [
        (0, Command::TimeOut { server: s3 }),
        (150, change(Change::AddLearner(NodeId(6)))),
        (300, change(Change::AddLearner(NodeId(7)))),
        (450, partition(&[&[1, 2, 4, 5, 6, 7].map(NodeId)])),
        (450, change(Change::Replace(Configuration::new([s3, s4, s5])))),
        (470, Command::TimeOut { server: s1 }),
        (485, Command::Cut { from: s1, to: s4 }),
        (485, Command::Cut { from: s1, to: s5 }),
        (540, Command::Crash { server: s1 }),
        (540, Command::Crash { server: s2 }),
        (540, Command::HealAll),
    ];
    open_with(swarm, random, script);
}

/// Makes a snapshot arrive after entries that follow it.
///
/// S1 leads and has not heard from S3 for an election timeout, so it no longer keeps the entries that S3 lacks. Entries
/// x and y travel slowly to S3, and only x reaches S2. S1 compacts x, learns that S3 lacks y, and sends the snapshot.
/// But x and y arrive first, and y is committed.
pub(super) fn late_snapshot(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    swarm.config.raft.batch_bytes_max = 1;
    swarm.config.raft.compaction_keeps = 0;
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let latency = |us| Command::SetLatency {
        on: Links::One { from: s1, to: s3 },
        us_min: us,
        us_max: us,
    };
    let script = [
        (0, Command::TimeOut { server: s1 }),
        (200, Command::Cut { from: s3, to: s1 }),
        (520, latency(100 * MS)),
        (520, Command::put(ClientId(1), "x", "1").to(s1)),
        (535, Command::put(ClientId(2), "y", "2").to(s1)),
        (543, Command::Cut { from: s1, to: s2 }),
        (556, Command::TakeSnapshot { server: s1 }),
        (556, Command::Heal { from: s3, to: s1 }),
        (556, latency(5 * MS)),
        (557, Command::TimeOut { server: s1 }),
        (565, latency(90 * MS)),
        (666, Command::Crash { server: s1 }),
        (666, Command::HealAll),
        (670, Command::TimeOut { server: s2 }),
    ];
    open_with(swarm, random, script);
}

/// S3 leads and appends x and y, which reach nobody. S1 is elected with S2's vote. S3 receives S1's empty heartbeat and
/// acknowledges up to y. S1 appends z before that reply arrives, and so wrongly counts S3 as having z.
pub(super) fn stale_tail(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let script = [
        (0, Command::TimeOut { server: s3 }),
        (200, partition(&[&[s1, s2]])),
        (200, Command::put(ClientId(1), "x", "1").to(s3)),
        (200, Command::put(ClientId(2), "y", "2").to(s3)),
        (260, Command::TimeOut { server: s1 }),
        (300, Command::HealAll),
        (320, Command::TimeOut { server: s1 }),
        (325, Command::put(ClientId(3), "z", "3").to(s1)),
        (340, Command::Cut { from: s1, to: s2 }),
        (340, Command::Cut { from: s1, to: s3 }),
        (350, Command::Crash { server: s1 }),
        (350, Command::HealAll),
        (360, Command::TimeOut { server: s3 }),
    ];
    open_with(swarm, random, script);
}

/// Makes the swarm start with these commands, in order. One in four is delayed by up to 20 ms. After the script, the
/// only faults are occasional timeouts.
pub(super) fn open_with<const N: usize>(swarm: &mut Swarm, random: &mut Random, script: [(u64, Command); N]) {
    let mut at = Instant(0);
    for (ms, command) in script {
        let jitter_us = if one_in(random, 4) {
            random.between(0, 20 * MS)
        } else {
            0
        };
        at = at.max(Instant(ms * MS + jitter_us));
        swarm.opening.push((at, command));
    }
    set_faults(swarm, &[(Fault::TimeOut, 1)]);
    swarm.fault_phase_us = 3_000 * MS;
    swarm.pause_us = 300 * MS;
}

/// Three servers on a network with a constant latency.
pub(super) fn use_three_servers(swarm: &mut Swarm, latency_us: u64) {
    swarm.config = Config {
        servers: 3,
        ..Config::default()
    };
    let network = &mut swarm.config.network;
    network.latency_us_min = latency_us;
    network.latency_us_max = latency_us;
}

fn partition(groups: &[&[NodeId]]) -> Command {
    let groups = groups.iter().map(|group| group.to_vec()).collect();
    Command::Partition { groups }
}
