//! Works out an example's cast: everything that appears in it at one time or another.
//!
//! The picture uses the cast to make room from the start. A symbol is one kind of mark, such as a heartbeat or a
//! committed entry. To find the symbols, the recording is replayed and examined at each stop (the moment of a caption)
//! and at a few moments between stops.

use std::collections::BTreeSet;

use raft_core::NodeId;
use raft_scenario::Play;
use raft_sim::{Command, Moment, Server, Timeline, World};

use super::effects::effects;
use super::in_flight::in_flight;
use super::links::links;
use super::tails::tails;
use crate::explain::flight;
use crate::model::example::Stop;
use crate::model::situation::Situation;
use crate::model::{Cargo, Cast, EffectKind, EntryState, EntryView, NO_OP_LABEL, Role, Symbol};

/// A longer history would take too long to replay, so it gets the usual symbols.
pub(super) const STEPS_MAX: u64 = 20_000;
/// How many moments between two stops are examined.
const SAMPLES: u64 = 12;

pub(super) fn cast(play: &Play, stops: &[Stop]) -> Cast {
    let mut commands = play.recording.commands.iter().map(|(_, command)| command);
    let mut cast = Cast {
        servers: play.world.servers().len(),
        clients: play.world.clients().len(),
        members_change: commands
            .any(|command| matches!(command, Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. })),
        names_indexes: stops
            .iter()
            .any(|stop| !stop.entries.is_empty() || names_an_index(&stop.text)),
        ..Cast::default()
    };

    let mut timeline = Timeline::replay(play.recording.clone());
    let mut at_stops = BTreeSet::new();
    let mut between = BTreeSet::new();
    let mut previous = None;
    for stop in stops.iter().take_while(|stop| stop.step <= STEPS_MAX && !stop.is_end) {
        if let Some(from_step) = previous {
            add_symbols_on_the_way(&mut timeline, from_step, stop, &mut between);
        }
        previous = Some(stop.step);

        timeline.seek(stop.moment());
        cast.loses_majority |= Situation::of(&timeline).shortage.is_some();
        cast.has_values |= has_values(timeline.world());

        let mut symbols = BTreeSet::from([Symbol::Timer]);
        let notable_messages = add_symbols(&timeline, &mut symbols);
        // A stop is busy if clearly more than one broadcast is in flight.
        cast.is_busy |= notable_messages > cast.servers + 1;
        cast.symbols_by_stop.push(symbols.iter().copied().collect());
        at_stops.extend(symbols);
    }

    if is_open_ended(stops) {
        // Only the links are known in advance.
        cast.has_values = true;
        at_stops.retain(|symbol| matches!(symbol, Symbol::SlowLink | Symbol::AlteredLink));
        cast.symbols = Symbol::USUAL.into_iter().chain(at_stops).collect();
        cast.symbols_by_stop.clear();
        return cast;
    }

    // A disk write takes so little time that nobody would see it between stops.
    between.remove(&Symbol::NotDurable);
    cast.symbols = at_stops.union(&between).copied().collect();
    cast
}

/// Whether any server's state machine holds a value.
fn has_values(world: &World) -> bool {
    let mut states = world.servers().iter().filter_map(Server::state);
    states.any(|state| state.iter().next().is_some())
}

/// Whether a replay cannot tell what will appear. Without captions, or with goals to reach, the reader decides what
/// happens. A very long history is not replayed to its end.
fn is_open_ended(stops: &[Stop]) -> bool {
    stops
        .iter()
        .any(|stop| stop.is_end || !stop.goals().is_empty() || stop.step > STEPS_MAX)
}

/// Adds the symbols at up to [`SAMPLES`] evenly spaced steps before a stop.
fn add_symbols_on_the_way(timeline: &mut Timeline, from_step: u64, stop: &Stop, symbols: &mut BTreeSet<Symbol>) {
    let stride = 1 + (stop.step.saturating_sub(from_step) / SAMPLES) as usize;
    for step in (from_step..stop.step).step_by(stride) {
        timeline.seek(Moment { step, ..stop.moment() });
        add_symbols(timeline, symbols);
    }
}

/// Adds the symbols at the timeline's cursor, and returns how many messages between servers are not routine.
fn add_symbols(timeline: &Timeline, symbols: &mut BTreeSet<Symbol>) -> usize {
    let (messages, _) = in_flight(timeline, None, None);
    for message in &messages {
        match &message.cargo {
            Cargo::Entry(_, entry) => add_entry_symbols(entry, symbols),
            Cargo::NoNews => symbols.extend([Symbol::Heartbeat]),
            Cargo::Removal => symbols.extend([Symbol::Rejected]),
            _ => symbols.extend(Symbol::of_message(message.kind)),
        }
    }
    let has_lost = effects(timeline, &[])
        .iter()
        .any(|effect| matches!(effect.kind, EffectKind::Lost { .. }));
    symbols.extend(has_lost.then_some(Symbol::Lost));

    let world = timeline.world();
    for entry in tails(world).iter().flat_map(|tail| &tail.entries) {
        add_entry_symbols(entry, symbols);
    }
    symbols.extend(link_symbol(world));
    let has_tally = |server| !matches!(flight::role(server), Role::Follower | Role::Crashed);
    symbols.extend(world.servers().iter().any(has_tally).then_some(Symbol::Tally));
    messages.iter().filter(|message| !message.is_routine()).count()
}

/// The symbol for the links that are drawn thick because they have their own settings, if there are any.
fn link_symbol(world: &World) -> Option<Symbol> {
    let network = world.network();
    let is_slow = |from, to| network.link(NodeId(from), NodeId(to)).latency_us_max > network.all().latency_us_max;
    let mut thick = links(world);
    thick.retain(|link| link.has_own_settings && !link.is_cut() && !link.is_dead);
    if thick.is_empty() {
        return None;
    }
    let are_all_slow = thick
        .iter()
        .all(|link| is_slow(link.a, link.b) || is_slow(link.b, link.a));
    if are_all_slow {
        Some(Symbol::SlowLink)
    } else {
        Some(Symbol::AlteredLink)
    }
}

fn add_entry_symbols(entry: &EntryView, symbols: &mut BTreeSet<Symbol>) {
    let state = match entry.state {
        EntryState::Committed => Some(Symbol::Committed),
        EntryState::Uncommitted => Some(Symbol::Uncommitted),
        EntryState::NotDurable | EntryState::CommittedElsewhere => Some(Symbol::NotDurable),
        EntryState::Kept | EntryState::Unknown => None,
    };
    symbols.extend(state);
    if &*entry.label == NO_OP_LABEL {
        symbols.insert(Symbol::NoOp);
    }
    if entry.differs {
        symbols.insert(Symbol::Differs);
    }
}

/// Whether a caption says something like "entry 2".
fn names_an_index(caption: &str) -> bool {
    let caption = caption.to_lowercase();
    let is_numbered = |word| {
        let mut rests = caption.split(word).skip(1);
        rests.any(|rest: &str| rest.trim_start().starts_with(|letter: char| letter.is_ascii_digit()))
    };
    ["entry", "entries", "index", "indexes", "条目", "索引"]
        .into_iter()
        .any(is_numbered)
}
