//! Compares the simulator's checkers, which keep little and check as they go, with a naive one that collects a whole
//! history and then applies each definition to it. The histories are random, with rules switched off.

use std::collections::BTreeSet;

use raft_core::session::Serial;
use raft_core::{Entry, Index, Log, Payload, Random, Reason, Rule, Rules, Term};
use raft_sim::{
    ClientId, Command, Config, Event, EventKind, Instant, NodeId, Observer, Property, Recording, Replayer, Timeline,
    Workload, World, kv,
};

const PROPERTIES: [Property; 4] = [
    Property::ElectionSafety,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
    Property::Durability,
];

struct Leader {
    server: NodeId,
    term: Term,
    log: Log<kv::Command>,
}

struct Applied {
    index: Index,
    entry: Entry<kv::Command>,
    in_term: Term,
    is_by_leader: bool,
    /// Whether the server then confirmed the entry's write to its client.
    is_confirmed: bool,
}

#[derive(Default)]
struct History {
    leaders: Vec<Leader>,
    applied: Vec<Applied>,
}

fn write_in(entry: &Entry<kv::Command>) -> Option<(ClientId, Serial)> {
    match &entry.payload {
        Payload::Command(command) => Some((command.client, command.serial)),
        _ => None,
    }
}

impl History {
    fn add(&mut self, event: &Event, world: &World) {
        let Some(node) = event.server.and_then(|server| world.node_of(server)) else {
            return;
        };
        match event.kind {
            EventKind::Because(Reason::Elected { term, .. }) => {
                self.leaders.push(Leader {
                    server: node.id(),
                    term,
                    log: node.log().clone(),
                });
            }
            EventKind::Applied { index, .. } => self.applied.push(Applied {
                index,
                entry: node.log().get(index).expect("nothing is compacted").clone(),
                in_term: node.current_term(),
                is_by_leader: node.leader_state().is_some(),
                is_confirmed: false,
            }),
            // All calls are writes, and each is answered right after its entry has been applied.
            EventKind::Answered { result: Ok(_), .. } => self.applied.last_mut().unwrap().is_confirmed = true,
            _ => (),
        }
    }

    fn first_at(&self, index: Index) -> &Applied {
        self.applied.iter().find(|applied| applied.index == index).unwrap()
    }

    /// The term in which an entry was committed, if it was.
    fn committed_in(&self, applied: &Applied) -> Option<Term> {
        let first = self.first_at(applied.index);
        if first.entry == applied.entry {
            Some(first.in_term)
        } else {
            (applied.is_by_leader || applied.is_confirmed).then_some(applied.in_term)
        }
    }

    fn later_leaders(&self, applied: &Applied) -> impl Iterator<Item = &Leader> {
        let term = self.committed_in(applied);
        self.leaders
            .iter()
            .filter(move |leader| term.is_some_and(|term| term < leader.term))
    }

    fn violates(&self, property: Property) -> bool {
        let mut applied = self.applied.iter();
        match property {
            Property::ElectionSafety => self.leaders.iter().any(|one| {
                let mut others = self.leaders.iter();
                others.any(|other| other.term == one.term && other.server != one.server)
            }),
            Property::StateMachineSafety => applied.any(|applied| self.first_at(applied.index).entry != applied.entry),
            Property::LeaderCompleteness => applied.any(|applied| {
                let is_committed = applied.is_by_leader || self.first_at(applied.index).entry == applied.entry;
                let mut leaders = self.later_leaders(applied);
                is_committed && leaders.any(|leader| leader.log.get(applied.index) != Some(&applied.entry))
            }),
            Property::Durability => applied.filter(|applied| applied.is_confirmed).any(|applied| {
                self.later_leaders(applied).any(|leader| {
                    let mut entries = leader.log.iter_from(Index(1));
                    !entries.any(|(_, entry)| write_in(entry) == write_in(&applied.entry))
                })
            }),
            _ => unreachable!("{property:?} has no naive check"),
        }
    }
}

/// A few seconds of writes, partitions, crashes and forced elections.
fn draw(rules: Rules, seed: u64) -> (Recording, Instant) {
    let mut random = Random::new(seed);
    let mut config = Config {
        servers: random.between(2, 5),
        workload: Some(Workload {
            clients: 3,
            ..Workload::puts(random.between(50_000, 400_000))
        }),
        snapshot_every: None,
        ..Config::default()
    };
    config.raft.rules = rules;
    let servers = config.servers;
    let mut timeline = Timeline::new(config, seed);
    for _ in 0..random.between(2, 14) {
        timeline.advance_to(timeline.world().now().after_us(random.between(1, 400_000)));
        let server = NodeId(random.between(1, servers));
        timeline.record(match random.between(0, 5) {
            0 => Command::Crash { server },
            1 => Command::Restart { server },
            2 => Command::TimeOut { server },
            _ => {
                let (one, other): (Vec<_>, Vec<_>) = (1..=servers).map(NodeId).partition(|_| random.between(0, 1) == 0);
                Command::Partition {
                    groups: vec![one, other],
                }
            }
        });
    }
    (timeline.recording().clone(), timeline.world().now().after_us(500_000))
}

struct Events(Vec<Event>);

impl Observer for Events {
    fn observe(&mut self, event: Event) {
        self.0.push(event);
    }
}

#[test]
fn the_checkers_agree_with_the_definitions() {
    let mut violated = BTreeSet::new();
    for &rule in Rule::ALL {
        for seed in 1..=40 {
            // Without a majority, most histories go wrong, so that the other rule's effects mix with its own.
            let rules = Rules::ALL.without(rule);
            let (recording, end) = draw(
                if seed % 2 == 0 {
                    rules
                } else {
                    rules.without(Rule::Majority)
                },
                seed,
            );
            let mut replayer = Replayer::new(&recording);
            let mut history = History::default();
            let mut events = Events(Vec::new());
            while replayer.world.now() < end && replayer.step(&recording, &mut events) {
                events
                    .0
                    .drain(..)
                    .for_each(|event| history.add(&event, &replayer.world));
            }

            let properties = replayer.world.properties().unwrap();
            let verdicts = PROPERTIES.map(|property| history.violates(property));
            let fast_verdicts = PROPERTIES.map(|property| properties.violation(property).is_some());
            assert_eq!(fast_verdicts, verdicts, "{PROPERTIES:?} without {rule:?}, seed {seed}");
            violated.extend((0..PROPERTIES.len()).filter(|&number| verdicts[number]));
        }
    }
    assert_eq!(
        violated.len(),
        PROPERTIES.len(),
        "each property is violated in some history"
    );
}
