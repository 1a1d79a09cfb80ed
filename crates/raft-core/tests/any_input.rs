//! Any sequence of events: senseless messages, lost, duplicated and reordered ones, and crashes between writes.
//!
//! The transcripts show what should happen. These tests state only what must never happen, and `proptest` searches for
//! a sequence of events that leads to it. A failure prints the shortest one found.
//!
//! `setup`, `events` and `forgery` generate the inputs. `World::handle` carries out one event and panics if the server
//! breaks an invariant in `checks`, which is why most tests here have no assertions of their own.

mod checks;
mod events;
mod forgery;
mod observed;
mod setup;
mod world;

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngAlgorithm;
use raft_core::{Index, NodeId, Role, Rule, Settings, Term};

use self::events::{Event, any_event, honest_event};
use self::observed::State;
use self::setup::{disk, rule, settings};
use self::world::World;
use crate::server::Server;

/// Election Safety and State Machine Safety (the paper's figure 3), which hold only without forged messages.
#[derive(Default)]
struct Agreement {
    /// Each term's leader, as an index into the world's servers.
    leaders: BTreeMap<Term, usize>,
    /// The first state that any server was seen to have after each entry.
    states: BTreeMap<Index, State>,
}

impl Agreement {
    fn check(&mut self, world: &World) {
        for (server, observed) in world.observed.iter().enumerate() {
            if let Some(term) = observed.leads {
                let first = *self.leaders.entry(term).or_insert(server);
                assert_eq!(first, server, "two leaders of term {term}");
            }

            // A state is a hash of all entries before it, so it is enough to compare from the highest index recorded so
            // far, or from this server's latest state if it is behind.
            let highest_recorded = self.states.keys().next_back().copied().unwrap_or_default();
            let oldest_kept = observed.states.keys().next().copied().unwrap_or_default();
            let start = oldest_kept.max(highest_recorded.min(observed.state.applied));
            for (index, state) in observed.states.range(start..) {
                let agreed = *self.states.entry(*index).or_insert(*state);
                assert_eq!(agreed, *state, "two servers applied different entries");
            }
        }
    }
}

/// Runs without faults until the cluster settles: clocks run at one rate, writes become durable and messages arrive.
fn heal(world: &mut World, agreement: &mut Agreement) {
    // Allow 30 seconds, in steps of 10 ms.
    for _ in 0..3_000 {
        for server in 0..world.servers.len() {
            world.handle(&Event::Wait { server, us: 10_000 });
            world.handle(&Event::Persist {
                server,
                count: usize::MAX,
            });
        }
        for _ in 0..world.network.len() {
            world.handle(&Event::Deliver {
                nth: 0,
                is_copied: false,
            });
        }
        agreement.check(world);
        if is_settled(world) {
            return;
        }
    }
    let nodes = world.servers.iter().map(|server| (server.node(), server.writes()));
    panic!("the cluster does not settle: {:#?}", nodes.collect::<Vec<_>>());
}

/// Whether there is a leader whose whole log is committed, and every member has applied it.
fn is_settled(world: &World) -> bool {
    let mut nodes = world.servers.iter().filter_map(Server::node);
    nodes.any(|leader| {
        let has_applied_all = |id: NodeId| {
            let position = usize::try_from(id.0 - 1).expect("a small number");
            world
                .observed
                .get(position)
                .is_none_or(|observed| observed.state.applied == leader.log().last_index())
        };
        matches!(leader.role(), Role::Leader(_))
            && leader.commit_index() == leader.log().last_index()
            && leader.log().term_at(leader.commit_index()) == Some(leader.current_term())
            && leader.configuration().members().all(has_applied_all)
    })
}

fn without_rule(mut settings: Settings, rule: Option<Rule>) -> Settings {
    if let Some(rule) = rule {
        settings.rules = settings.rules.without(rule);
    }
    settings
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 600,
        // Add a transcript for each failure instead of a file of seeds.
        failure_persistence: None,
        // Each event forks the generator. With the default one, that is most of the time.
        rng_algorithm: RngAlgorithm::XorShift,
        ..ProptestConfig::default()
    })]

    /// The server may also be alone or not a member, or have a log and a vote.
    #[test]
    fn no_input_makes_a_server_panic(
        (id, disk) in (1..4u64).prop_flat_map(|voters| (1..=voters + 1, disk(voters))),
        settings in settings(),
        rule in rule(),
        events in vec(any_event(), 0..60),
    ) {
        let server = Server::with_disk(NodeId(id), without_rule(settings, rule), disk);
        let mut world = World::new(vec![server]);
        for event in &events {
            world.handle(event);
        }
    }

    /// With any one rule off, the cluster may violate Raft's guarantees, but no server panics.
    #[test]
    fn no_input_makes_a_cluster_panic(settings in settings(), rule in rule(), events in vec(any_event(), 0..150)) {
        let mut world = World::honest(1..=3, 4..=5, &without_rule(settings, rule));
        for event in &events {
            world.handle(event);
        }
    }

    /// No message is forged here, so that leaders are elected even with a rule off.
    #[test]
    fn no_missing_rule_makes_a_cluster_panic(
        settings in settings(),
        rule in rule(),
        events in vec(honest_event(), 0..800),
    ) {
        let mut world = World::honest(1..=3, 4..=5, &without_rule(settings, rule));
        for event in &events {
            world.handle(event);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn an_honest_cluster_agrees(
        members in 1..6u64,
        settings in settings(),
        events in vec(honest_event(), 0..1_500),
    ) {
        let mut world = World::honest(1..=members, members + 1..=5, &settings);
        let mut agreement = Agreement::default();
        for event in &events {
            world.handle(event);
            agreement.check(&world);
        }
        heal(&mut world, &mut agreement);
    }

    #[test]
    fn a_clone_behaves_like_its_original(
        settings in settings(),
        before in vec(any_event(), 0..60),
        after in vec(any_event(), 0..60),
    ) {
        let mut world = World::honest(1..=3, 4..=4, &settings);
        for event in &before {
            world.handle(event);
        }
        let mut clone = world.clone();
        for event in &after {
            prop_assert_eq!(world.handle(event), clone.handle(event));
            prop_assert_eq!(&world, &clone);
        }
    }
}
