//! Randomized tests of *initial disks*: the logs, terms and votes with which a cluster's servers start.
//!
//! `Config::check` is tested from both sides: it must accept all disks that a real cluster reaches, and Raft
//! must be safe from all disks that it accepts. Each test ends by asserting that it has met enough interesting cases.

use raft_core::{ElectionStyle, Random, ReadMode};
use raft_sim::{
    ClientId, Command, Config, DiskConfig, Index, InitialDisk, Instant, NodeId, Server, Term, Workload, World,
};

use super::{SECOND, violated};

fn choose<T: Copy>(random: &mut Random, options: &[T]) -> T {
    options[random.between(0, options.len() as u64 - 1) as usize]
}

/// Any election style, often with one entry per message and slow disks, which leave the most unusual states.
fn random_config(random: &mut Random, servers: u64) -> Config {
    let mut config = Config {
        servers,
        disk: DiskConfig {
            write_us_min: 1_000,
            write_us_max: choose(random, &[4_000, 30_000]),
        },
        ..Config::default()
    };
    match random.between(0, 3) {
        0 => config.raft.election_style = ElectionStyle::TWO_STAGE,
        1 => config.raft.pre_vote = true,
        _ => (),
    }
    config.raft.batch_bytes_max = choose(random, &[1, 1, 65_536]);
    config
}

/// Runs for a short random time, and then injects a fault or makes a request.
fn disturb(world: &mut World, random: &mut Random) {
    world.advance_to(world.now().after_us(random.between(0, 40_000)), &mut ());
    let mut random_server = || NodeId(random.between(1, world.servers().len() as u64));
    let server = random_server();
    let other = random_server();
    let leader = world.leader().unwrap_or(server);
    let client = ClientId(random.between(1, 8));
    let key = choose(random, &["x", "y", "z"]);

    let commands = match random.between(0, 13) {
        0 => vec![Command::Crash { server }],
        1 => vec![Command::Crash { server: leader }, Command::Restart { server: leader }],
        2 => vec![Command::CrashWhileWriting { server }, Command::Restart { server }],
        3 => vec![Command::Restart { server }, Command::Restart { server: other }],
        4..=6 => vec![Command::TimeOut { server }],
        7 => {
            let others = world.servers().iter().map(Server::id).filter(|&id| id != leader);
            let groups = vec![others.collect()];
            vec![Command::Partition { groups }]
        }
        8 => vec![Command::Cut {
            from: leader,
            to: other,
        }],
        9 => vec![Command::HealAll],
        10 => vec![Command::read(client, key, ReadMode::ReadIndex).to(leader)],
        _ => vec![Command::put(client, key, world.steps().to_string()).to(leader)],
    };
    for command in commands {
        world.command(&command, &mut ());
    }
}

fn copy_disk(server: &Server) -> InitialDisk {
    let stable = server.disk().stable();
    InitialDisk {
        server: server.id(),
        log: stable.log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect(),
        term: stable.hard_state.current_term,
        vote: stable.hard_state.voted_for,
        commands: Vec::new(),
    }
}

#[test]
fn the_disks_of_real_clusters_are_accepted() {
    let mut checked = 0;
    let mut diverged = 0;
    for seed in 0..1_500 {
        let mut random = Random::new(seed);
        let servers = choose(&mut random, &[1, 2, 3, 3, 3, 4, 5, 5, 7]);
        let mut config = random_config(&mut random, servers);
        let mut world = World::without_properties(config.clone(), seed);
        for _ in 0..120 {
            disturb(&mut world, &mut random);

            config.initial_disks = world.servers().iter().map(copy_disk).collect();
            let disks = &config.initial_disks;
            if disks.iter().any(|disk| disk.log.len() > InitialDisk::ENTRIES_MAX) {
                break;
            }
            assert_eq!(config.check(), Ok(()), "seed {seed}: {disks:?}");
            checked += 1;
            diverged += u64::from(have_diverged(disks));
        }
    }
    assert!(checked > 100_000, "only {checked} cases were checked");
    assert!(diverged > 5_000, "only {diverged} cases had diverged logs");
}

/// Whether two logs have different entries at the same index.
fn have_diverged(disks: &[InitialDisk]) -> bool {
    let differ = |one: &InitialDisk, other: &InitialDisk| one.log.iter().zip(&other.log).any(|(a, b)| a != b);
    disks.iter().any(|one| disks.iter().any(|other| differ(one, other)))
}

/// Logs that branch off each other, with random terms and votes. They are not taken from any history.
fn random_disks(random: &mut Random, servers: u64) -> Vec<InitialDisk> {
    // Picks one of the logs and drops up to two entries from its end.
    let prefix = |random: &mut Random, logs: &[Vec<Term>]| {
        let log = &logs[random.between(0, logs.len() as u64 - 1) as usize];
        log[..log.len().saturating_sub(random.between(0, 2) as usize)].to_vec()
    };

    let last_term = random.between(1, 5);
    let mut logs = vec![Vec::new()];
    for term in 1..=last_term {
        let mut log = prefix(random, &logs);
        log.extend(vec![Term(term); random.between(1, 3) as usize]);
        logs.push(log);
    }

    let disk = |server| {
        let mut disk = InitialDisk::new(NodeId(server), prefix(random, &logs));
        disk.term = Term(random.between(disk.term.0, last_term + 1));
        disk.vote = (random.between(0, 3) == 0).then(|| NodeId(random.between(1, servers)));
        disk
    };
    (1..=servers).map(disk).collect()
}

/// Whether there is a leader, and all servers have exactly the committed entries and the same state machine.
fn has_converged(world: &World) -> bool {
    let last = world.properties().unwrap().committed().last_position();
    let agrees = |server: &Server| server.log().last_position() == last && server.state() == world.servers()[0].state();
    world.leader().is_some() && last.index > Index(0) && world.servers().iter().all(agrees)
}

#[test]
fn accepted_disks_are_safe_and_converge() {
    let mut accepted = 0;
    let mut diverged = 0;
    for seed in 0..3_000 {
        let mut random = Random::new(seed);
        let servers = random.between(1, 7);
        let mut config = random_config(&mut random, servers);
        config.initial_disks = random_disks(&mut random, servers);
        config.workload = (seed % 4 == 0).then(|| Workload::puts(200_000));
        config.snapshot_every = (seed % 5 == 0).then_some(4);
        if config.check().is_err() {
            continue;
        }
        accepted += 1;
        diverged += u64::from(have_diverged(&config.initial_disks));

        let mut world = World::new(config.clone(), seed);
        for _ in 0..40 {
            disturb(&mut world, &mut random);
        }

        world.command(&Command::StopWorkload, &mut ());
        world.command(&Command::HealAll, &mut ());
        for server in (1..=servers).map(NodeId) {
            world.command(&Command::Restart { server }, &mut ());
        }

        while !has_converged(&world) {
            assert!(world.now() < Instant(100 * SECOND), "seed {seed}: {config:?}");
            world.advance_to(world.now().after_us(SECOND / 2), &mut ());
        }
        assert_eq!(violated(&world), [], "seed {seed}: {config:?}");
    }
    assert!(accepted > 1_000, "only {accepted} cases were accepted");
    assert!(diverged > 300, "only {diverged} cases had diverged logs");
}
