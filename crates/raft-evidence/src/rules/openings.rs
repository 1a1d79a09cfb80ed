//! Openings: scripted commands that bring a cluster close to a rare violation, before the random faults begin.
//!
//! To show that a rule of Raft is needed, the search switches the rule off and runs clusters under random faults until
//! a property is violated. Some rules matter only after a sequence of events that such faults almost never produce.
//! Each opening edits a `Swarm` (one run's cluster configuration and mix of faults) to play that sequence first.
//!
//! A script lists commands with their times in milliseconds. The times are only approximate: `open_with` delays some at
//! random, and the search tries seeds until the timing works. `TimeOut` makes a follower campaign, and makes a leader
//! send heartbeats. An entry is named after the key that it writes.

use raft_core::{Change, Configuration, Random, ReadMode};
use raft_sim::{ClientId, Command, Config, DiskConfig, Instant, Links, NodeId};

use super::MS;
use super::biases::{frequent_elections, one_entry_per_message, set_faults};
use crate::swarm::{Fault, Swarm, one_in};

/// Exposes a server that saves a new term only after the entries that came with it. S3 acknowledges an entry from term
/// 2 but crashes before the term is durable. Back in term 1, it accepts a delayed entry x from the old leader.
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

/// Exposes a leader that commits an earlier term's entry by counting replicas, as in the paper's figure 8. Each message
/// carries only one entry, so that the old entry `a` can reach a majority ahead of the leader's own no-op.
pub(super) fn figure_8(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    one_entry_per_message(swarm);
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let script = [
        (0, Command::TimeOut { server: s1 }),
        // Only S1 gets `a`.
        (200, partition(&[&[s2, s3]])),
        (200, Command::put(ClientId(1), "a", "1").to(s1)),
        (250, Command::Crash { server: s1 }),
        // S3 wins, but its no-op reaches nobody.
        (255, Command::TimeOut { server: s3 }),
        (280, Command::Cut { from: s3, to: s2 }),
        (300, Command::Crash { server: s3 }),
        // S1 wins again. It replicates `a` to S2, but not its own no-op.
        (300, Command::HealAll),
        (300, Command::Restart { server: s1 }),
        (310, Command::TimeOut { server: s1 }),
        (330, Command::TimeOut { server: s1 }),
        (395, Command::Cut { from: s1, to: s2 }),
        (430, Command::Crash { server: s1 }),
        // S3 wins without `a`.
        (430, Command::Restart { server: s3 }),
        (430, Command::HealAll),
        (440, Command::TimeOut { server: s3 }),
        (480, Command::TimeOut { server: s3 }),
    ];
    open_with(swarm, random, script);
}

/// Exposes a lease that does not allow for clock drift: the old leader still answers reads after a new leader has
/// committed a write.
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
        // S2 and S3 start late, so S1 times out first and wins.
        (0, Command::Crash { server: s2 }),
        (0, Command::Crash { server: s3 }),
        (140, Command::Restart { server: s2 }),
        (140, Command::Restart { server: s3 }),
        // S1's clock runs as slow as allowed, and the other clocks run as fast as allowed.
        (600, drift(s1, -300_000)),
        (600, drift(s2, 300_000)),
        (600, drift(s3, 300_000)),
        // S1 is cut off. Either S2 or S3 takes over, so both get a write.
        (700, partition(&[&[s2, s3]])),
        (820, Command::put(ClientId(2), "x", "2").to(s2)),
        (820, Command::put(ClientId(3), "x", "3").to(s3)),
        // By its own clock, S1 still holds the lease.
        (880, Command::read(ClientId(1), "x", ReadMode::Lease).to(s1)),
        (880, Command::read(ClientId(4), "x", ReadMode::Lease).to(s1)),
    ];
    open_with(swarm, random, script);
    set_faults(swarm, &[]);
}

/// Exposes a joint configuration in which a majority of the new voters is enough: one term gets two leaders.
pub(super) fn new_side_decides(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    let [s1, s2, s3, s4, s5] = [1, 2, 3, 4, 5].map(NodeId);
    let change = |change| Command::ChangeMembers { change };
    let script = [
        (0, Command::TimeOut { server: s1 }),
        (150, change(Change::AddLearner(s4))),
        (300, change(Change::AddLearner(s5))),
        // S2 and S3 never learn of the change from {S1, S2, S3} to {S1, S4, S5}.
        (450, partition(&[&[s1, s4, s5], &[s2, s3]])),
        (460, change(Change::Replace(Configuration::new([s1, s4, s5])))),
        // S4 wins among the new voters, and S2 wins among the old ones.
        (520, Command::TimeOut { server: s4 }),
        (520, Command::TimeOut { server: s2 }),
    ];
    open_with(swarm, random, script);
    set_faults(swarm, &[]);
}

/// Exposes learners that count toward a majority: a server is elected without a committed entry.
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
        // S3 is cut off and appends a change that drops the learners.
        (450, partition(&[&[1, 2, 4, 5, 6, 7].map(NodeId)])),
        (450, change(Change::Replace(Configuration::new([s3, s4, s5])))),
        // S1 wins. It commits its no-op with S2 and the two learners, but without S4 and S5.
        (470, Command::TimeOut { server: s1 }),
        (485, Command::Cut { from: s1, to: s4 }),
        (485, Command::Cut { from: s1, to: s5 }),
        // S3 can now win with the votes of S4 and S5, because its configuration has no learners.
        (540, Command::Crash { server: s1 }),
        (540, Command::Crash { server: s2 }),
        (540, Command::HealAll),
    ];
    open_with(swarm, random, script);
}

/// Exposes a follower that discards its whole log when it installs a snapshot. The snapshot arrives after the follower
/// has acknowledged a later entry.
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
        // S1 hears nothing from S3 for an election timeout, so it stops keeping the entries that S3 lacks.
        (200, Command::Cut { from: s3, to: s1 }),
        // Entries x and y travel slowly to S3. Only x reaches S2.
        (520, latency(100 * MS)),
        (520, Command::put(ClientId(1), "x", "1").to(s1)),
        (535, Command::put(ClientId(2), "y", "2").to(s1)),
        (543, Command::Cut { from: s1, to: s2 }),
        // S1 compacts x. A fast heartbeat overtakes the entries, and S3 rejects it.
        (556, Command::TakeSnapshot { server: s1 }),
        (556, Command::Heal { from: s3, to: s1 }),
        (556, latency(5 * MS)),
        (557, Command::TimeOut { server: s1 }),
        // S1 sends the snapshot, slowly. Meanwhile x and y arrive, and y is committed.
        (565, latency(90 * MS)),
        // The snapshot has made S3 discard y, so S2 can win without y.
        (666, Command::Crash { server: s1 }),
        (666, Command::HealAll),
        (670, Command::TimeOut { server: s2 }),
    ];
    open_with(swarm, random, script);
}

/// Exposes a follower that acknowledges its whole log instead of only the request's entries. The leader mistakes the
/// follower's leftover entries for its own.
pub(super) fn stale_tail(swarm: &mut Swarm, random: &mut Random) {
    frequent_elections(swarm, random);
    use_three_servers(swarm, 10 * MS);
    let [s1, s2, s3] = [1, 2, 3].map(NodeId);
    let script = [
        (0, Command::TimeOut { server: s3 }),
        // S3 appends x and y, which reach nobody, and S1 takes over.
        (200, partition(&[&[s1, s2]])),
        (200, Command::put(ClientId(1), "x", "1").to(s3)),
        (200, Command::put(ClientId(2), "y", "2").to(s3)),
        (260, Command::TimeOut { server: s1 }),
        // S3 answers S1's empty heartbeat by acknowledging everything up to y.
        (300, Command::HealAll),
        (320, Command::TimeOut { server: s1 }),
        // S1 appends z before that reply arrives, and so counts S3 as having z.
        (325, Command::put(ClientId(3), "z", "3").to(s1)),
        // S1 fails, and S3 campaigns without z.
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

/// Resets the swarm's configuration to the defaults, but with three servers and a constant latency.
pub(super) fn use_three_servers(swarm: &mut Swarm, latency_us: u64) {
    swarm.config = Config {
        servers: 3,
        ..Config::default()
    };
    let network = &mut swarm.config.network;
    network.latency_us_min = latency_us;
    network.latency_us_max = latency_us;
}

/// Splits the network into these groups. A server that is in no group is isolated.
fn partition(groups: &[&[NodeId]]) -> Command {
    let groups = groups.iter().map(|group| group.to_vec()).collect();
    Command::Partition { groups }
}
