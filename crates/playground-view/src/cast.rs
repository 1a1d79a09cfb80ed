//! Works out an example's [`Cast`].
//!
//! A *symbol* is a kind of mark that the legend can explain, such as a heartbeat or a committed entry. To find the
//! symbols, the example is replayed and examined at each stop and at a few moments between stops.

use std::collections::{BTreeMap, BTreeSet};

use playground_model::example::Stop;
use playground_model::{Cargo, Cast, Copies, EffectKind, EntryState, EntryView, MessageView, Outlook, Role, Symbol};
use raft_core::NodeId;
use raft_scenario::Play;
use raft_sim::{Command, EventKind, Moment, Server, Timeline, World};

use super::copies::copies;
use super::effects::effects;
use super::in_flight::in_flight;
use super::links::links;
use super::tails::tails;
use crate::explain::flight;
use crate::situation::situation_at;

/// A longer history would take too long to replay, so it gets the usual symbols.
pub(super) const STEPS_MAX: u64 = 20_000;
/// How many moments between two stops are examined.
const SAMPLES: u64 = 12;

/// The cast of an example that has been played to its end. Its story begins at `start`.
pub(super) fn cast(play: &Play, start: Moment, stops: &[Stop]) -> Cast {
    let mut commands = play.recording.commands.iter().map(|(_, command)| command);
    let mut cast = Cast {
        servers: play.world.servers().len(),
        clients: play.world.clients().len(),
        members_change: commands
            .any(|command| matches!(command, Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. })),
        named_indexes: stops.iter().flat_map(named_indexes).collect(),
        wants_indexes: stops.iter().any(|stop| !stop.entries.is_empty()),
        ..Cast::default()
    };

    let mut timeline = Timeline::replay(play.recording.clone());
    let mut from_step = start.step;
    for stop in stops.iter().take_while(|stop| stop.step <= STEPS_MAX && !stop.is_end) {
        let mut of_step = sample_symbols_before(&mut timeline, from_step, stop);
        // A disk write takes so little time that nobody would see it between stops.
        of_step.remove(&Symbol::NotDurable);

        timeline.seek(stop.moment());
        cast.loses_majority |= situation_at(&timeline).shortage.is_some();
        cast.has_values |= has_values(timeline.world());

        let mut symbols = BTreeSet::from([Symbol::Timer]);
        let messages = messages_between_servers(&timeline);
        add_symbols(&timeline, &messages, &mut symbols);
        cast.is_busy |= is_busy(&messages, cast.servers);
        cast.symbols_by_stop.push(symbols.iter().copied().collect());
        of_step.extend(symbols);
        cast.symbols_by_step.push(of_step.into_iter().collect());
        from_step = stop.step;
    }

    if let Some(last) = stops.iter().rfind(|stop| stop.step <= STEPS_MAX) {
        timeline.seek(last.moment());
        cast.client_servers = client_servers(&timeline, start);
    }

    let mut symbols: BTreeSet<Symbol> = cast.symbols_by_step.iter().flatten().copied().collect();
    if is_open_ended(stops) {
        // Anything may happen, so assume values and the usual symbols. From the replay, keep only the symbols for
        // links with their own settings.
        cast.has_values = true;
        symbols.retain(|symbol| matches!(symbol, Symbol::SlowLink | Symbol::AlteredLink));
        symbols.extend(Symbol::USUAL);
        cast.symbols_by_stop.clear();
        cast.symbols_by_step.clear();
    }
    cast.symbols = symbols.into_iter().collect();
    cast
}

/// The server that each client has sent most calls to, between `start` and the cursor. A tie goes to the server
/// that was asked last. A call counts for the first leader that it asks, or else for the last server.
fn client_servers(timeline: &Timeline, start: Moment) -> Vec<(u64, u64)> {
    let mut calls: BTreeMap<u64, BTreeMap<_, u64>> = BTreeMap::new();
    let mut settled = BTreeSet::new();
    let mut cursor = timeline.cursor_before(start.at);
    timeline.advance_cursor(&mut cursor, timeline.world().now(), |world, event| {
        if let EventKind::Asked { client, serial, to, .. } = event.kind
            && world.now() >= start.at
            && !settled.contains(&(client, serial))
            && let Some(server) = world.servers().get(to.0 as usize - 1)
        {
            calls.entry(client.0).or_default().insert(serial, to.0);
            if flight::role(server) == Role::Leader {
                settled.insert((client, serial));
            }
        }
    });
    let most_asked = |(client, calls): (u64, BTreeMap<_, u64>)| {
        let mut counts = BTreeMap::new();
        for &server in calls.values() {
            *counts.entry(server).or_insert(0) += 1;
        }
        Some((client, calls.into_values().max_by_key(|server| counts[server])?))
    };
    calls.into_iter().filter_map(most_asked).collect()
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

/// The symbols at up to [`SAMPLES`] evenly spaced steps before a stop, and at those that the script has waited for.
fn sample_symbols_before(timeline: &mut Timeline, from_step: u64, stop: &Stop) -> BTreeSet<Symbol> {
    let stride = 1 + (stop.step.saturating_sub(from_step) / SAMPLES) as usize;
    let mut steps: BTreeSet<u64> = (from_step..stop.step).step_by(stride).collect();
    let awaited = stop.outline.awaited_steps.iter();
    steps.extend(awaited.filter(|step| (from_step..stop.step).contains(step)));
    let mut symbols = BTreeSet::new();
    for step in steps {
        timeline.seek(Moment { step, ..stop.moment() });
        add_symbols(timeline, &messages_between_servers(timeline), &mut symbols);
    }
    symbols
}

fn messages_between_servers(timeline: &Timeline) -> Vec<MessageView> {
    let (between_servers, _with_clients) = in_flight(timeline, None, None);
    between_servers
}

/// Whether there are too many messages to label: clearly more than one broadcast, not counting routine messages.
fn is_busy(messages: &[MessageView], server_count: usize) -> bool {
    messages.iter().filter(|message| !message.is_routine()).count() > server_count + 1
}

/// Adds the symbols that are visible at the timeline's current moment, when `messages` are in flight.
fn add_symbols(timeline: &Timeline, messages: &[MessageView], symbols: &mut BTreeSet<Symbol>) {
    for message in messages {
        match &message.cargo {
            Cargo::Entry(_, entry) => add_entry_symbols(entry, symbols),
            _ => symbols.extend(Symbol::of_message(message)),
        }
    }

    let has_lost_message = effects(timeline, &[])
        .iter()
        .any(|effect| matches!(effect.kind, EffectKind::Lost { .. }));
    if has_lost_message {
        symbols.insert(Symbol::Lost);
    }

    let world = timeline.world();
    for entry in tails(world).iter().flat_map(|tail| &tail.entries) {
        add_entry_symbols(entry, symbols);
    }
    if copies(world, &situation_at(timeline).leaders).iter().any(has_dots) {
        symbols.insert(Symbol::Copies);
    }
    symbols.extend(link_symbol(world));
}

/// Whether a leader shows a dot for each copy. It does not for a no-op that it commits without trouble.
fn has_dots(copies: &Copies) -> bool {
    let is_no_op = copies.entry.as_ref().is_some_and(EntryView::is_no_op);
    let is_routine = is_no_op && copies.outlook != Outlook::OldTerm && !copies.is_stranded;
    !is_routine && !copies.tally.groups.is_empty()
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
    if entry.differs {
        symbols.insert(Symbol::Differs);
    }
}

/// The numbers in phrases such as "entry 2", in a stop's caption, lines and notes.
fn named_indexes(stop: &Stop) -> Vec<u64> {
    let lines = stop.outline.narration.iter().map(|line| &line.text);
    let notes = stop.notes.iter().map(|(_, note)| note);
    let number_at_start = |text: &str| {
        text.trim_start()
            .split(|next: char| !next.is_ascii_digit())
            .next()?
            .parse::<u64>()
            .ok()
    };
    let mut indexes = Vec::new();
    for text in lines.chain(notes).chain([&stop.text]).map(|text| text.to_lowercase()) {
        for word in ["entry", "entries", "index", "indexes", "条目", "索引"] {
            indexes.extend(text.split(word).skip(1).filter_map(number_at_start));
        }
    }
    indexes
}
