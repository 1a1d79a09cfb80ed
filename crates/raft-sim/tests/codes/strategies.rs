//! Proptest strategies for *codes* (recordings as text in links), built up from their parts to `code` at the end. The
//! codes are valid but need not make sense: a command can name a server or a message that does not exist.

use std::sync::Arc;

use proptest::prelude::*;
use raft_core::session::ClientId;
use raft_core::{Change, Configuration, ElectionStyle, ReadMode, Retention, Rule, Rules, Settings};
use raft_sim::{
    Code, Command, Config, DiskConfig, InitialDisk, Instant, Links, MessageId, Moment, NetworkConfig, NodeId,
    Operation, Recording, Term, Workload, kv,
};

/// Mostly small or round numbers, sometimes any.
fn number() -> BoxedStrategy<u64> {
    prop_oneof![
        0..20u64,
        (0..500u64).prop_map(|ms| ms * 1_000),
        any::<u64>(),
        Just(u64::MAX)
    ]
    .boxed()
}

fn server() -> BoxedStrategy<NodeId> {
    prop_oneof![9 => 0..12u64, 1 => any::<u64>()].prop_map(NodeId).boxed()
}

fn servers() -> BoxedStrategy<Vec<NodeId>> {
    prop::collection::vec(server(), 0..5).boxed()
}

fn message() -> BoxedStrategy<MessageId> {
    number().prop_map(MessageId).boxed()
}

fn text() -> BoxedStrategy<Arc<str>> {
    let number = (0..30u64).prop_map(|number| number.to_string());
    prop_oneof![
        Just("x".to_owned()),
        number,
        "[0-9]{0,22}",
        "\\PC{0,9}",
        any::<String>()
    ]
    .prop_map(Arc::from)
    .boxed()
}

fn read_mode() -> BoxedStrategy<ReadMode> {
    prop_oneof![Just(ReadMode::ReadIndex), Just(ReadMode::Lease), Just(ReadMode::Local)].boxed()
}

fn operation() -> BoxedStrategy<Operation> {
    let put = (text(), text()).prop_map(|(key, value)| Operation::Write(kv::Write::Put { key, value }));
    let compare_and_set = (text(), prop::option::of(text()), text())
        .prop_map(|(key, expected, value)| Operation::Write(kv::Write::CompareAndSet { key, expected, value }));
    let read = (text(), read_mode()).prop_map(|(key, mode)| Operation::Read { key, mode });
    prop_oneof![put, compare_and_set, read].boxed()
}

fn links() -> BoxedStrategy<Links> {
    let one = (server(), server()).prop_map(|(from, to)| Links::One { from, to });
    prop_oneof![Just(Links::All), one].boxed()
}

fn configuration() -> BoxedStrategy<Configuration> {
    let simple =
        (servers(), servers()).prop_map(|(voters, learners)| Configuration::new(voters).with_learners(learners));
    (simple, servers())
        .prop_map(|(next, outgoing)| {
            if outgoing.is_empty() {
                next
            } else {
                Configuration::new(outgoing).joint_with(&next)
            }
        })
        .boxed()
}

fn change() -> BoxedStrategy<Change> {
    prop_oneof![
        server().prop_map(Change::AddVoter),
        server().prop_map(Change::AddLearner),
        server().prop_map(Change::Remove),
        configuration().prop_map(Change::Replace),
    ]
    .boxed()
}

fn rule() -> BoxedStrategy<Rule> {
    prop::sample::select(Rule::ALL).boxed()
}

fn min_and_max() -> BoxedStrategy<(u64, u64)> {
    (number(), number()).prop_map(|(a, b)| (a.min(b), a.max(b))).boxed()
}

/// Valid settings, mostly the usual ones.
fn settings() -> BoxedStrategy<Settings> {
    let options = (any::<(bool, bool, bool, bool)>(), prop::option::of(0..1_000_000u64));
    let times = (2..1_000_000u64, any::<u64>(), 1..1_000_000u64, 2..1_000_000u64);
    let sizes = (number(), 1..=usize::MAX, number(), number(), 1..=usize::MAX);
    let rules = prop::collection::vec(rule(), 0..4);
    let any = (options, times, sizes, rules).prop_map(|(options, times, sizes, rules)| {
        let ((pre_vote, check_quorum, announce_commit, two_stage), lease) = options;
        let (min, spread, heartbeat, heartbeat_timeout) = times;
        let (batch_bytes_max, in_flight_max, uncommitted_bytes_max, compaction_keeps, snapshot_chunk_bytes) = sizes;
        let heartbeat_timeout_us = heartbeat_timeout.max(2);
        Settings {
            election_timeout_us_min: min,
            election_timeout_us_max: min.saturating_add(spread),
            heartbeat_interval_us: heartbeat.min(min - 1).min(heartbeat_timeout_us - 1),
            election_style: if two_stage {
                ElectionStyle::TwoStage { heartbeat_timeout_us }
            } else {
                ElectionStyle::Standard
            },
            pre_vote: pre_vote && !two_stage,
            check_quorum,
            lease_drift_ppm_max: if check_quorum { lease } else { None },
            batch_bytes_max,
            in_flight_max,
            uncommitted_bytes_max,
            compaction_keeps,
            snapshot_chunk_bytes,
            announce_commit,
            rules: rules.into_iter().fold(Rules::ALL, Rules::without),
        }
    });
    prop_oneof![Just(Settings::default()), any].boxed()
}

fn disk() -> BoxedStrategy<DiskConfig> {
    min_and_max()
        .prop_map(|(write_us_min, write_us_max)| DiskConfig {
            write_us_min,
            write_us_max,
        })
        .boxed()
}

fn workload() -> BoxedStrategy<Workload> {
    (1..=16u64, 1..=u64::MAX, 1..=8u64, 0..=50u64, 0..=50u64, read_mode())
        .prop_map(
            |(clients, interval_us, keys, reads, compare_and_sets, read_mode)| Workload {
                clients,
                interval_us,
                keys,
                reads_percent: reads,
                compare_and_sets_percent: compare_and_sets,
                read_mode,
            },
        )
        .boxed()
}

fn config() -> BoxedStrategy<Config> {
    let ppm = || 0..=Config::PPM_MAX;
    let network = (min_and_max(), ppm(), ppm(), ppm()).prop_map(
        |((latency_us_min, latency_us_max), loss, duplication, reordering)| NetworkConfig {
            latency_us_min,
            latency_us_max,
            loss_ppm: loss,
            duplication_ppm: duplication,
            reordering_ppm: reordering,
        },
    );
    let clients = (
        1..=u64::MAX,
        prop::option::of(workload()),
        prop::option::of(1..=u64::MAX),
    );
    let any = (1..=9u64, settings(), network, disk(), clients).prop_map(|(servers, raft, network, disk, clients)| {
        let (client_timeout_us, mut workload, snapshot_every) = clients;
        if let Some(workload) = &mut workload
            && raft.lease_drift_ppm_max.is_none()
            && workload.read_mode == ReadMode::Lease
        {
            workload.read_mode = ReadMode::Local;
        }
        Config {
            former_leaders_answer: false,
            // These three fields vary with the number of servers, instead of having strategies of their own.
            manual_retention: [Retention::Nothing, Retention::ForFollowers, Retention::ForNextLeader]
                [servers as usize % 3],
            newcomers_know_initial_members: servers % 2 == 0,
            manual_timeouts: (5..servers)
                .map(|id| raft_sim::ManualTimeout {
                    server: NodeId(id),
                    until_us: 1_001 * id,
                })
                .collect(),
            servers,
            raft,
            network,
            disk,
            client_timeout_us,
            workload,
            snapshot_every,
            initial_disks: Vec::new(),
            zones: raft_sim::Zones::default(),
        }
    });
    prop_oneof![Just(Config::default()), any, config_with_disks()].boxed()
}

/// A configuration with initial disks. All disks are the same, since a real cluster can always reach such a state.
fn config_with_disks() -> BoxedStrategy<Config> {
    let log = prop::collection::vec((1..=99u64).prop_map(Term), 0..=InitialDisk::ENTRIES_MAX);
    (1..=9u64, log, 1..=99u64, any::<bool>())
        .prop_map(|(servers, mut log, term, has_voted)| {
            log.sort();
            let disk = |server| InitialDisk {
                server: NodeId(server),
                log: log.clone(),
                term: Term(term).max(log.last().copied().unwrap_or_default()),
                vote: has_voted.then_some(NodeId(servers)),
                commands: Vec::new(),
            };
            Config {
                servers,
                initial_disks: (1..=servers).map(disk).collect(),
                zones: raft_sim::Zones::default(),
                ..Config::default()
            }
        })
        .boxed()
}

fn command() -> BoxedStrategy<Command> {
    let server_fault = (0..11, server()).prop_map(|(which, server)| match which {
        0 => Command::Crash { server },
        1 => Command::Restart { server },
        2 => Command::Pause { server },
        3 => Command::Resume { server },
        4 => Command::TimeOut { server },
        5 => Command::StallDisk { server },
        6 => Command::UnstallDisk { server },
        7 => Command::EraseDisk { server },
        8 => Command::FailWrite { server },
        9 => Command::CrashWhileWriting { server },
        _ => Command::TakeSnapshot { server },
    });
    let cut_or_heal = (any::<bool>(), server(), server()).prop_map(|(cut, from, to)| {
        if cut {
            Command::Cut { from, to }
        } else {
            Command::Heal { from, to }
        }
    });
    let link_rate = (0..3, links(), number()).prop_map(|(which, on, ppm)| match which {
        0 => Command::SetLoss { on, ppm },
        1 => Command::SetDuplication { on, ppm },
        _ => Command::SetReordering { on, ppm },
    });
    let latency = (links(), number(), number());
    let ask = (
        prop_oneof![1..=16u64, any::<u64>()],
        prop::option::of(server()),
        operation(),
    );
    prop_oneof![
        4 => server_fault,
        2 => cut_or_heal,
        2 => link_rate,
        1 => (server(), any::<i64>()).prop_map(|(server, ppm)| Command::SetDrift { server, ppm }),
        1 => (server(), any::<i64>()).prop_map(|(server, by_us)| Command::SetClock { server, by_us }),
        1 => (prop::option::of(server()), disk()).prop_map(|(server, disk)| Command::SetDisk { server, disk }),
        1 => prop::collection::vec(servers(), 0..4).prop_map(|groups| Command::Partition { groups }),
        1 => Just(Command::HealAll),
        1 => Just(Command::StopWorkload),
        1 => latency.prop_map(|(on, us_min, us_max)| Command::SetLatency { on, us_min, us_max }),
        1 => message().prop_map(|message| Command::Drop { message }),
        1 => (message(), number()).prop_map(|(message, by_us)| Command::Delay { message, by_us }),
        1 => message().prop_map(|message| Command::Duplicate { message }),
        4 => ask.prop_map(|(client, to, operation)| Command::Ask { client: ClientId(client), to, operation }),
        1 => change().prop_map(|change| Command::ChangeMembers { change }),
        1 => (server(), change()).prop_map(|(server, change)| Command::ChangeMembersAt { server, change }),
        1 => server().prop_map(|to| Command::TransferLeadership { to }),
        1 => (server(), server()).prop_map(|(server, to)| Command::TransferLeadershipAt { server, to }),
        1 => (rule(), any::<bool>()).prop_map(|(rule, on)| Command::SetRule { rule, on }),
        1 => settings().prop_map(|settings| Command::SetSettings(settings.into())),
        1 => (server(), settings()).prop_map(|(server, settings)| {
            Command::SetServerSettings { server, settings: settings.into() }
        }),
    ]
    .boxed()
}

/// The steps and microseconds to the next moment.
fn gap_to_next_moment() -> BoxedStrategy<(u64, u64)> {
    let us = prop_oneof![
        Just(0),
        0..3_000_000u64,
        (0..30_000u64).prop_map(|points| points * 100),
        any::<u64>()
    ];
    (prop_oneof![9 => 1..1_000u64, 1 => any::<u64>()], us).boxed()
}

pub(super) fn code() -> BoxedStrategy<Code> {
    let commands = prop::collection::vec((gap_to_next_moment(), command()), 0..40);
    let head = (config(), prop_oneof![number(), any::<u64>()], 0..5u32, any::<u16>());
    (head, commands, gap_to_next_moment(), any::<prop::sample::Index>())
        .prop_map(|((config, seed, engine, trace), gaps_and_commands, last_gap, nth)| {
            let mut commands: Vec<(Moment, Command)> = Vec::new();
            let mut last = Moment::default();
            for ((steps, us), command) in gaps_and_commands {
                let Some(step) = last.step.checked_add(steps) else {
                    break;
                };
                last = Moment {
                    step,
                    at: Instant(last.at.0.saturating_add(us)),
                };
                commands.push((last, command));
            }

            // The moment to show is between the commands, or after them.
            let (steps, us) = last_gap;
            let after = commands
                .get(nth.index(commands.len() + 1))
                .map_or(last, |(moment, _)| *moment);
            Code {
                recording: Recording { config, seed, commands },
                moment: Moment {
                    step: after.step.saturating_add(steps),
                    at: Instant(after.at.0.saturating_add(us)),
                },
                engine,
                trace,
            }
        })
        .boxed()
}
