//! Proptest strategies for codes, built up from their parts to `code` at the end. The codes are valid but need not make
//! sense: a command can name a server or a message that does not exist.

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

/// A key or a value: "x", a small number, digits that may overflow a `u64`, printable characters, or anything.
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

/// Valid settings: the defaults half of the time.
fn settings() -> BoxedStrategy<Settings> {
    prop_oneof![Just(Settings::default()), random_settings()].boxed()
}

prop_compose! {
    /// Draws each setting independently, and then resolves the conflicts that `Settings::check` would reject.
    fn random_settings()(
        (pre_vote, check_quorum, announce_commit, two_stage) in any::<(bool, bool, bool, bool)>(),
        lease_drift_ppm_max in prop::option::of(0..1_000_000u64),
        (election_timeout_us_min, election_spread_us) in (2..1_000_000u64, any::<u64>()),
        (heartbeat_interval_us, heartbeat_timeout_us) in (1..1_000_000u64, 2..1_000_000u64),
        batch_bytes_max in number(),
        in_flight_max in 1..=usize::MAX,
        uncommitted_bytes_max in number(),
        compaction_keeps in number(),
        snapshot_chunk_bytes in 1..=usize::MAX,
        disabled_rules in prop::collection::vec(rule(), 0..4),
    ) -> Settings {
        let shortest_timeout_us = u64::min(election_timeout_us_min, heartbeat_timeout_us);
        Settings {
            election_timeout_us_min,
            election_timeout_us_max: election_timeout_us_min.saturating_add(election_spread_us),
            heartbeat_interval_us: heartbeat_interval_us.min(shortest_timeout_us - 1),
            election_style: if two_stage {
                ElectionStyle::TwoStage { heartbeat_timeout_us }
            } else {
                ElectionStyle::Standard
            },
            pre_vote: pre_vote && !two_stage,
            check_quorum,
            lease_drift_ppm_max: if check_quorum { lease_drift_ppm_max } else { None },
            batch_bytes_max,
            in_flight_max,
            uncommitted_bytes_max,
            compaction_keeps,
            snapshot_chunk_bytes,
            announce_commit,
            rules: disabled_rules.into_iter().fold(Rules::ALL, Rules::without),
        }
    }
}

fn disk() -> BoxedStrategy<DiskConfig> {
    min_and_max()
        .prop_map(|(write_us_min, write_us_max)| DiskConfig {
            write_us_min,
            write_us_max,
        })
        .boxed()
}

prop_compose! {
    fn workload()(
        clients in 1..=16u64,
        interval_us in 1..=u64::MAX,
        keys in 1..=8u64,
        reads_percent in 0..=50u64,
        compare_and_sets_percent in 0..=50u64,
        read_mode in read_mode(),
    ) -> Workload {
        Workload { clients, interval_us, keys, reads_percent, compare_and_sets_percent, read_mode }
    }
}

prop_compose! {
    fn network()(
        (latency_us_min, latency_us_max) in min_and_max(),
        loss_ppm in 0..=Config::PPM_MAX,
        duplication_ppm in 0..=Config::PPM_MAX,
        reordering_ppm in 0..=Config::PPM_MAX,
    ) -> NetworkConfig {
        NetworkConfig { latency_us_min, latency_us_max, loss_ppm, duplication_ppm, reordering_ppm }
    }
}

fn config() -> BoxedStrategy<Config> {
    prop_oneof![Just(Config::default()), config_without_disks(), config_with_disks()].boxed()
}

prop_compose! {
    fn config_without_disks()(
        servers in 1..=9u64,
        raft in settings(),
        network in network(),
        disk in disk(),
        client_timeout_us in 1..=u64::MAX,
        mut workload in prop::option::of(workload().boxed()),
        snapshot_every in prop::option::of(1..=u64::MAX),
    ) -> Config {
        // A workload can use lease reads only if the settings enable them.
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
    }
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
        1 => number().prop_map(|client| Command::GiveUp { client: ClientId(client) }),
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

/// The distance between two moments of a recording.
#[derive(Clone, Copy, Debug)]
struct Gap {
    steps: u64,
    us: u64,
}

impl Gap {
    fn after(self, moment: Moment) -> Moment {
        Moment {
            step: moment.step.saturating_add(self.steps),
            at: Instant(moment.at.0.saturating_add(self.us)),
        }
    }
}

fn gap() -> BoxedStrategy<Gap> {
    let steps = prop_oneof![9 => 1..1_000u64, 1 => any::<u64>()];
    let round_us = (0..30_000u64).prop_map(|hundreds| hundreds * 100);
    let us = prop_oneof![Just(0), 0..3_000_000u64, round_us, any::<u64>()];
    (steps, us).prop_map(|(steps, us)| Gap { steps, us }).boxed()
}

/// Gives each command a moment by adding up the gaps. Drops the remaining commands if the step count overflows.
fn schedule(commands: Vec<(Gap, Command)>) -> Vec<(Moment, Command)> {
    let mut scheduled = Vec::new();
    let mut moment = Moment::default();
    for (gap, command) in commands {
        if moment.step.checked_add(gap.steps).is_none() {
            break;
        }
        moment = gap.after(moment);
        scheduled.push((moment, command));
    }
    scheduled
}

/// A recording of fewer than 40 commands, and a moment to show, which follows a random one of them.
pub(super) fn code() -> BoxedStrategy<Code> {
    let seed = prop_oneof![number(), any::<u64>()];
    let engine = 0..5u32;
    let trace = any::<u16>();
    let commands = prop::collection::vec((gap(), command()), 0..40).prop_map(schedule);
    let choice = any::<prop::sample::Index>();
    (config(), seed, engine, trace, commands, gap(), choice)
        .prop_map(|(config, seed, engine, trace, commands, gap, choice)| {
            let chosen = commands.get(choice.index(commands.len() + 1)).or(commands.last());
            let chosen_moment = chosen.map_or(Moment::default(), |(moment, _)| *moment);
            Code {
                recording: Recording::with_commands(config, seed, commands),
                moment: gap.after(chosen_moment),
                engine,
                trace,
            }
        })
        .boxed()
}
