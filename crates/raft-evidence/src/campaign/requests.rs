//! Draws the requests of a campaign's clients and administrators: reads, writes and membership changes.
//!
//! Every write has a value of its own, so a read shows which write it has seen.

use raft_core::{Change, Configuration, ReadMode};
use raft_sim::{ClientId, Command, Config, NodeId, Operation, Server, kv};

use super::Campaign;
use crate::swarm::{flip_coin, one_in, pick_index};

impl Campaign {
    pub(super) fn draw_membership_command(&mut self) -> Command {
        let change = self.random_change();
        Command::ChangeMembers { change }
    }

    pub(super) fn random_change(&mut self) -> Change {
        let server = NodeId(self.random.between(1, Config::SERVERS_MAX));
        match self.random.between(0, 4) {
            0 => Change::AddLearner(server),
            1 | 2 => Change::AddVoter(server),
            3 => Change::Remove(self.random_server_or_leader()),
            _ => Change::Replace(self.random_configuration()),
        }
    }

    /// A random configuration with at least one voter.
    fn random_configuration(&mut self) -> Configuration {
        let mut voters = vec![NodeId(self.random.between(1, Config::SERVERS_MAX))];
        let mut learners = Vec::new();
        for id in (1..=Config::SERVERS_MAX).map(NodeId) {
            match self.random.between(0, 5) {
                0..=2 => voters.push(id),
                3 => learners.push(id),
                _ => (),
            }
        }
        Configuration::new(voters).with_learners(learners)
    }

    /// A client's read or write. Half of the calls name the server to ask.
    pub(super) fn random_call(&mut self) -> Command {
        let client = ClientId(self.random.between(1, self.swarm.clients));
        let key = ["a", "b", "c", "d"][pick_index(&mut self.random, usize::try_from(self.swarm.keys).unwrap_or(1))];
        let to = flip_coin(&mut self.random).then(|| self.random_server_or_leader());
        let operation = if self.random.between(0, 99) < self.swarm.reads_percent {
            let mode = self.random_read_mode();
            Operation::Read { key: key.into(), mode }
        } else {
            Operation::Write(self.random_write(key))
        };
        Command::Ask { client, to, operation }
    }

    fn random_read_mode(&mut self) -> ReadMode {
        let has_leases = self.swarm.config.raft.lease_drift_ppm_max.is_some();
        match self.random.between(0, 5) {
            0 => ReadMode::Local,
            1..=3 if has_leases => ReadMode::Lease,
            _ => ReadMode::ReadIndex,
        }
    }

    /// Usually a put. Otherwise a compare-and-set that expects a random server's value, which may be stale.
    fn random_write(&mut self, key: &str) -> kv::Write {
        self.values_written += 1;
        let key = key.into();
        let value = self.values_written.to_string().into();
        if !one_in(&mut self.random, 4) {
            return kv::Write::Put { key, value };
        }
        let server = self.random_server();
        let state = self.world.server(server).and_then(Server::state);
        let expected = state.and_then(|state| state.get(&key)).cloned();
        kv::Write::CompareAndSet { key, expected, value }
    }

    pub(super) fn next_put(&mut self, client: ClientId) -> Command {
        self.values_written += 1;
        Command::put(client, "a", self.values_written.to_string())
    }
}
