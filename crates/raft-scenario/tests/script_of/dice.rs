//! Random input for the tests that write recordings as scripts.

use std::sync::Arc;

use raft_core::{Change, Configuration, ElectionStyle, Random, ReadMode, Rule, Rules, Settings};
use raft_sim::{ClientId, Command, Config, DiskConfig, Links, NodeId, Operation, Timeline, Workload, World, kv};

/// Makes random configurations and commands. Odd values like 100,001 µs show that a script loses no precision.
pub(super) struct Dice(pub(super) Random);

impl Dice {
    pub(super) fn below(&mut self, bound: u64) -> u64 {
        self.0.between(0, bound - 1)
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize].clone()
    }

    pub(super) fn take_some_steps(&mut self, timeline: &mut Timeline) {
        for _ in 0..self.below(6) {
            timeline.step_forward();
        }
    }

    fn settings(&mut self, rules: Rules) -> Settings {
        let other_style = ElectionStyle::TwoStage {
            heartbeat_timeout_us: 123_456,
        };
        let election_style = self.pick(&[ElectionStyle::Standard, ElectionStyle::TWO_STAGE, other_style]);
        let lease_drift_ppm_max = self.pick(&[None, Some(12_345)]);
        Settings {
            election_timeout_us_min: self.pick(&[150_000, 100_001]),
            election_timeout_us_max: self.pick(&[300_000, 1_000_000]),
            heartbeat_interval_us: self.pick(&[75_000, 20_500]),
            election_style,
            pre_vote: election_style == ElectionStyle::Standard && self.below(2) == 0,
            check_quorum: lease_drift_ppm_max.is_some(),
            lease_drift_ppm_max,
            batch_bytes_max: self.pick(&[65_536, 10]),
            in_flight_max: self.pick(&[16, 1]),
            uncommitted_bytes_max: self.pick(&[64 << 20, 1_000]),
            compaction_keeps: self.pick(&[16, 0]),
            snapshot_chunk_bytes: self.pick(&[65_536, 50]),
            announce_commit: self.below(2) == 0,
            rules,
        }
    }

    pub(super) fn config(&mut self) -> Config {
        let rules = self.pick(&[
            Rules::ALL,
            Rules::ALL.without(Rule::NoOpPerTerm).without(Rule::LeaseMargin),
        ]);
        let workload = Workload {
            clients: 3,
            keys: 2,
            reads_percent: 30,
            compare_and_sets_percent: 20,
            read_mode: ReadMode::Local,
            ..Workload::puts(30_000)
        };
        let mut config = Config {
            servers: self.pick(&[3, 5]),
            raft: self.settings(rules),
            disk: self.disk(),
            client_timeout_us: self.pick(&[500_000, 90_000]),
            workload: self.pick(&[None, Some(workload)]),
            snapshot_every: self.pick(&[None, Some(3)]),
            ..Config::default()
        };
        // With a fixed latency, many steps share a microsecond.
        let network = &mut config.network;
        network.latency_us_max = self.pick(&[10_000, 15_000]);
        [network.loss_ppm, network.duplication_ppm, network.reordering_ppm] =
            [(); 3].map(|()| self.pick(&[0, 100_001]));
        config
    }

    fn disk(&mut self) -> DiskConfig {
        DiskConfig {
            write_us_min: self.pick(&[0, 2_000]),
            write_us_max: self.pick(&[2_000, 7_777]),
        }
    }

    /// Draws a command that a user could give in this world. Returns `None` if the drawn command needs a message and
    /// none is in flight.
    pub(super) fn command(&mut self, world: &World) -> Option<Command> {
        // Draw the arguments first, whichever command ends up using them.
        let servers = world.servers().len() as u64;
        let server = NodeId(1 + self.below(servers));
        let from = server;
        let to = NodeId(server.0 % servers + 1);
        let on = self.pick(&[Links::All, Links::One { from, to }]);
        let ppm = self.below(200_000);
        let messages: Vec<_> = world.in_flight().map(|in_flight| in_flight.id).collect();
        let message = (!messages.is_empty()).then(|| self.pick(&messages));
        let next_members = Configuration::new([from, to]).with_learners([NodeId(3), NodeId(1)]);
        let change = self.pick(&[
            Change::AddVoter(NodeId(6)),
            Change::AddLearner(to),
            Change::Remove(to),
            Change::Replace(next_members),
        ]);
        let [key, value]: [Arc<str>; 2] = [(); 2].map(|()| self.pick(&["x", "no", "a b", "-1.5", "值，", ""]).into());
        let is_active = world.server(server)?.is_active();

        // Each number picks a kind of command. If its guard fails, the server restarts instead.
        Some(match self.below(37) {
            0 => Command::Crash { server },
            1 if world.server(server)?.disk().pending() > 0 => Command::CrashWhileWriting { server },
            2 => Command::Pause { server },
            3 => Command::Resume { server },
            4 => Command::SetDrift {
                server,
                ppm: self.pick(&[0, -333_333, 50_000]),
            },
            5 => Command::SetClock {
                server,
                by_us: self.pick(&[0, -1_001, 1_000_000]),
            },
            6 | 7 => Command::TimeOut { server },
            8 => Command::SetDisk {
                server: self.pick(&[None, Some(server)]),
                disk: self.disk(),
            },
            9 => Command::StallDisk { server },
            10 => Command::UnstallDisk { server },
            11 => Command::FailWrite { server },
            12 => Command::EraseDisk { server },
            13 => Command::TakeSnapshot { server },
            14 => Command::Cut { from, to },
            15 => Command::Heal { from, to },
            16 => Command::Partition {
                groups: vec![vec![to, from], vec![NodeId(to.0 % servers + 1)]],
            },
            17 => Command::HealAll,
            18 => Command::SetLatency {
                on,
                us_min: 5_000,
                us_max: self.pick(&[5_000, 20_001]),
            },
            19 => Command::SetLoss { on, ppm },
            20 => Command::SetDuplication { on, ppm },
            21 => Command::SetReordering { on, ppm },
            22 => Command::Drop { message: message? },
            23 => Command::Delay {
                message: message?,
                // The random rate doubles as a delay of up to 200 ms.
                by_us: ppm,
            },
            24 => Command::Duplicate { message: message? },
            25 => Command::put(ClientId(16), key, value).to(server),
            26 => Command::read(
                ClientId(2),
                key,
                self.pick(&[ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local]),
            ),
            27 => {
                let expected = self.pick(&[None, Some(value.clone())]);
                let operation = Operation::Write(kv::Write::CompareAndSet { key, expected, value });
                Command::Ask {
                    client: ClientId(1),
                    to: None,
                    operation,
                }
            }
            28 => Command::ChangeMembers { change },
            29 if is_active => Command::ChangeMembersAt { server, change },
            30 => Command::TransferLeadership { to },
            31 if is_active => Command::TransferLeadershipAt { server, to },
            32 => Command::SetRule {
                rule: self.pick(Rule::ALL),
                on: self.below(2) == 0,
            },
            33 => Command::SetSettings(Arc::new(self.settings(world.rules()))),
            34 => Command::SetServerSettings {
                server,
                settings: Arc::new(self.settings(world.rules())),
            },
            35 => Command::GiveUp {
                client: world.calls().next()?.0,
            },
            _ => Command::Restart { server },
        })
    }
}
