//! Generates the actions and selections of a *random reader*, a simulated user of the page.
//!
//! An action is chosen by matching on a random number, so the width of an arm's range is that action's weight.

use playground_session::model::Selection;
use playground_session::model::cluster::Switch;
use playground_session::model::network::Preset;
use playground_session::session::{Action, Command, Session};
use raft_core::{Change, Configuration, NodeId, Random, ReadMode, Reason, Rule};
use raft_sim::{Event, EventKind, Links, MessageId};

/// A random action that needs no menu.
pub(crate) fn random_action(random: &mut Random, session: &Session) -> Action {
    let servers = session.world().servers().len() as u64;
    let server = random.between(1, servers);
    let leader = session.world().leader().map_or(server, |leader| leader.0);
    let everybody = (1..=servers).map(NodeId);
    match random.between(0, 20) {
        0..=2 => Action::Toggle { server },
        3 => Action::Toggle { server: leader },
        4..=7 => Action::WriteNext,
        8 => Action::WriteNextTo { server },
        9 => Action::ReadNext,
        10 | 11 => Action::Partition(Preset::ALL[random.between(0, Preset::ALL.len() as u64 - 1) as usize]),
        12 => Action::ToggleLink {
            a: server,
            b: server % servers + 1,
        },
        13 | 14 => Action::Do(Command::HealAll),
        15 => Action::Undo,
        16 => Action::SeekTo {
            us: random.between(session.now_us() / 2, session.now_us()),
        },
        // The random `server` doubles as a second die, which makes these two actions rarer.
        17 if server == 1 => Action::DoAll(everybody.map(|server| Command::Crash { server }).collect()),
        17 if server == 2 => Action::Do(Command::Pause { server: NodeId(leader) }),
        17 | 18 => Action::DoAll(
            everybody
                .flat_map(|server| [Command::Restart { server }, Command::Resume { server }])
                .collect(),
        ),
        _ => Action::TakeFirstStep,
    }
}

/// A random action from the menus.
pub(super) fn advanced_action(random: &mut Random, session: &Session) -> Action {
    let world = session.world();
    let servers = world.servers().len() as u64;
    let server = NodeId(random.between(1, servers));
    // The cluster grows to at most seven servers.
    let newcomer = NodeId((servers + 1).min(7));
    let change = |change| Command::ChangeMembers { change };
    Action::Do(match random.between(0, 21) {
        0 => change(Change::AddVoter(newcomer)),
        1 => change(Change::AddLearner(server)),
        2 => change(Change::Remove(server)),
        3..=5 => change(Change::Replace(Configuration::new([NodeId(1), server, newcomer]))),
        6 => Command::TakeSnapshot { server },
        7 | 8 => Command::TakeSnapshot {
            server: world.leader().unwrap_or(server),
        },
        9 | 10 => Command::TransferLeadership { to: server },
        11 | 12 => Command::TimeOut { server },
        13 => Command::StallDisk { server },
        14 => {
            return Action::DoAll(
                (1..=servers)
                    .map(NodeId)
                    .map(|server| Command::UnstallDisk { server })
                    .collect(),
            );
        }
        15 => Command::SetLoss {
            on: Links::All,
            ppm: pick(random, &[0, 200_000]),
        },
        16 => Command::SetDuplication {
            on: Links::All,
            ppm: pick(random, &[0, 300_000]),
        },
        17 => {
            return Action::ReadFrom {
                server: server.0,
                mode: pick(random, &[ReadMode::Local, ReadMode::Lease]),
            };
        }
        18 => Command::Delay {
            message: MessageId(world.messages()),
            by_us: 50_000,
        },
        19 => Command::SetDrift {
            server,
            ppm: pick(random, &[-500_000, 0]),
        },
        _ => return random_option(random),
    })
}

pub(super) fn random_option(random: &mut Random) -> Action {
    Action::ToggleSwitch(pick(random, &Switch::ALL))
}

/// Switches a random rule on or off. About one time in three, it is the majority rule.
pub(super) fn toggle_rule(random: &mut Random, session: &Session) -> Action {
    let any = pick(random, Rule::ALL);
    let rule = pick(random, &[any, any, Rule::Majority]);
    Action::Do(Command::SetRule {
        rule,
        on: !session.world().rules().has(rule),
    })
}

/// Those decisions in a step whose effects only the inspector explains, each with the first message that it caused.
pub(super) fn minor_events(step: &[Event]) -> Vec<Selection> {
    let mut events = Vec::new();
    for decision in step {
        if let EventKind::Because(
            Reason::VoteCounted { .. }
            | Reason::PreVoteCounted { .. }
            | Reason::MajorityMatched { .. }
            | Reason::CommitLearned { .. }
            | Reason::Ignored { .. }
            | Reason::SnapshotChunkReceived { .. },
        ) = decision.kind
        {
            let is_reply =
                |event: &&Event| event.reason == Some(decision.id) && matches!(event.kind, EventKind::Sent { .. });
            events.push(decision);
            events.extend(step.iter().find(is_reply));
        }
    }
    events.iter().map(|event| Selection::Event(event.id.0)).collect()
}

/// A message that has just been sent, a server, or one of its last entries.
pub(super) fn random_selection(random: &mut Random, session: &Session) -> Selection {
    let world = session.world();

    if let Some(message) = world.in_flight().find(|message| message.sent_at == world.now())
        && random.between(0, 1) == 0
    {
        return Selection::Message(message.id.0);
    }
    let server = pick(random, &Vec::from_iter(world.servers()));
    let log = server.log();
    let index = pick(random, &[log.last_index(), log.last_index().previous()]);
    match log.get(index) {
        Some(entry) if random.between(0, 1) == 0 => Selection::Entry {
            server: server.id().0,
            index: index.0,
            term: entry.term.0,
        },
        _ => Selection::Server(server.id().0),
    }
}

pub(super) fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.between(0, choices.len() as u64 - 1) as usize]
}
