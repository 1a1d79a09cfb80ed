//! Effects: short-lived marks on the ring for what has just happened to a server, such as an election, a commit or a
//! lost message. An effect begins with an event and lasts for a fixed span of cluster time, unless newer events end it.
//!
//! They are read from the events that a timeline always remembers, so they do not depend on how the cursor got there.

use playground_model::activity::{ROUTINE_EFFECTS, calmed};
use playground_model::{Effect, EffectKind, EntryState, TAIL_ENTRIES};
use raft_core::{Log, NodeId, Reason, Rule};
use raft_sim::{Command, Event, EventKind, Timeline, kv};

use super::tails::entry_view;
use crate::explain::story::starts_election;
use crate::queries::is_on_quorum;

/// About a second on screen, and shorter than the time between two heartbeats.
const EFFECT_US: u64 = 30_000;
/// An overwritten entry leaves no other trace in the picture, so it stays longer.
const OVERWRITTEN_US: u64 = 2 * EFFECT_US;
/// A received entry is shown moving into the follower's log, and arrives about when the follower acknowledges it.
const RECEIVED_US: u64 = 4_000;
/// In a busy cluster, only this many recent steps are considered.
const STEPS_MAX: u64 = 1_000;
/// Events are read further back than their effects last, because `calmed` needs the earlier commits to recognize a
/// steady stream of them.
const LOOK_BACK_US: u64 = (ROUTINE_EFFECTS + 1) * EFFECT_US;

/// The effects to show at the cursor. `known` holds the effects from an earlier scene of the same history.
pub(super) fn effects(timeline: &Timeline, known: &[Effect]) -> Vec<Effect> {
    let events = timeline.events();
    // Measure ages from the last event rather than the cursor, so that the scene does not change as time passes.
    let Some(latest) = events.last() else {
        return Vec::new();
    };
    let is_old = |event: &Event| latest.at.since_us(event.at) >= LOOK_BACK_US || event.step + STEPS_MAX < latest.step;
    let recent = &events[events.partition_point(is_old)..];
    let all: Vec<Effect> = recent
        .iter()
        .filter_map(|event| effect_begun_by(timeline, event, known))
        .collect();
    let mut effects = calmed(&all);
    effects.retain(|effect| effect.at_us + effect.lasts_us > latest.at.0 && !is_superseded(effect, recent));
    effects
}

/// Whether a later event on the same server ends an effect early. An election, a commit or a refusal is no longer shown
/// once the leader appends another entry. A membership change also ends an election's effect, because the votes were
/// counted among the old voters.
fn is_superseded(effect: &Effect, events: &[Event]) -> bool {
    let since = events.iter().rev().take_while(|event| event.at.0 >= effect.at_us);
    let mut own = since.filter(|event| event.server == Some(NodeId(effect.server)));
    own.any(|event| match (&effect.kind, &event.kind) {
        (EffectKind::Elected, EventKind::Because(Reason::ConfigurationInForce { .. })) => true,
        (
            EffectKind::Elected | EffectKind::Committed { .. } | EffectKind::Refused,
            EventKind::Because(Reason::Appended { .. }),
        ) => event.at.0 > effect.at_us,
        _ => false,
    })
}

fn effect_begun_by(timeline: &Timeline, event: &Event, known: &[Effect]) -> Option<Effect> {
    let server = match &event.kind {
        EventKind::Commanded(command) => command.server().filter(|&id| timeline.world().server(id).is_some())?,
        _ => event.server?,
    };
    let kind = effect_kind(timeline, event, server, known)?;
    Some(Effect {
        breaks_rule: breaks_rule(timeline, event, server, &kind),
        at_us: event.at.0,
        lasts_us: duration_us(&kind),
        server: server.0,
        kind,
    })
}

/// Whether a victory or a commit lacks the majority that Raft requires, or a rule would otherwise have prevented it.
fn breaks_rule(timeline: &Timeline, event: &Event, server: NodeId, kind: &EffectKind) -> bool {
    match *kind {
        EffectKind::Elected => {
            let earlier = timeline.events().iter().rev().skip_while(|later| later.id > event.id);
            let own = earlier.filter(|earlier| earlier.server == Some(server));
            // Without a no-op, the victory itself is still in order.
            own.take_while(|earlier| !starts_election(earlier))
                .any(|earlier| earlier.missing_rule.is_some_and(|rule| rule != Rule::NoOpPerTerm))
        }
        EffectKind::Committed { index } => {
            let world = timeline.world();
            let is_short = |members| !is_on_quorum(world, server, members, raft_core::Index(index));
            event.missing_rule.is_some() || world.configuration(server).is_some_and(is_short)
        }
        _ => false,
    }
}

/// How an event on `server` is shown, or `None` if it has no effect.
fn effect_kind(timeline: &Timeline, event: &Event, server: NodeId, known: &[Effect]) -> Option<EffectKind> {
    let kind = match event.kind {
        EventKind::Refused { .. } => match timeline.event(event.cause?)?.kind {
            EventKind::Commanded(_) => EffectKind::Refused,
            _ => return None,
        },
        EventKind::Because(Reason::VoteDenied { .. }) if event.missing_rule == Some(Rule::KeepTimerOnDeniedVote) => {
            EffectKind::TimerReset
        }
        EventKind::Commanded(Command::SetClock { by_us, .. }) => EffectKind::ClockJumped { by_us },
        EventKind::Commanded(Command::EraseDisk { .. }) => EffectKind::DiskErased,
        EventKind::Because(Reason::SnapshotInstalled { .. }) => EffectKind::InstalledSnapshot,
        // Only a snapshot that the user asked for gets an effect.
        EventKind::Because(Reason::Compacted { .. }) => match timeline.event(event.cause?)?.kind {
            EventKind::Commanded(_) => EffectKind::TookSnapshot,
            _ => return None,
        },
        // On a cut link, the barrier already says that nothing gets through.
        EventKind::Lost { from, .. } if !timeline.world().network().is_cut(from, server) => {
            EffectKind::Lost { from: from.0 }
        }
        EventKind::Because(
            Reason::ElectionTimedOut { .. } | Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. },
        ) => EffectKind::TimedOut,
        EventKind::Because(Reason::Elected { .. }) => EffectKind::Elected,
        EventKind::Because(Reason::MajorityMatched { index, .. }) => EffectKind::Committed { index: index.0 },
        EventKind::Because(Reason::EntriesAccepted {
            truncated: count @ 1.., ..
        }) => overwrite(timeline, event, server, count, known)?,
        EventKind::Restored {
            discarded: Some((first, last)),
            ..
        } => overwrite(timeline, event, server, last.0 + 1 - first.0, known)?,
        EventKind::Because(Reason::EntriesAccepted {
            matched,
            appended: appended @ 1..,
            ..
        }) if age_us(timeline, event)? < RECEIVED_US => EffectKind::Received {
            first: (matched.0 + 1).saturating_sub(appended),
        },
        _ => return None,
    };
    Some(kind)
}

fn duration_us(kind: &EffectKind) -> u64 {
    match kind {
        EffectKind::Overwritten { .. } => OVERWRITTEN_US,
        EffectKind::Received { .. } => RECEIVED_US,
        _ => EFFECT_US,
    }
}

fn age_us(timeline: &Timeline, event: &Event) -> Option<u64> {
    Some(timeline.events().last()?.at.since_us(event.at))
}

/// The effect of an event that has deleted the last `count` entries of a log, unless it is over.
fn overwrite(timeline: &Timeline, event: &Event, server: NodeId, count: u64, known: &[Effect]) -> Option<EffectKind> {
    if age_us(timeline, event)? >= OVERWRITTEN_US {
        return None;
    }
    known_overwrite(known, event, server).or_else(|| find_overwritten_entries(timeline, event, server, count))
}

/// The overwrite that an earlier scene found for this event. Reusing it saves a replay.
fn known_overwrite(known: &[Effect], event: &Event, server: NodeId) -> Option<EffectKind> {
    let effect = known.iter().find(|effect| {
        effect.at_us == event.at.0 && effect.server == server.0 && matches!(effect.kind, EffectKind::Overwritten { .. })
    })?;
    Some(effect.kind.clone())
}

/// A server's log just before `event`, found by replaying the history.
pub(crate) fn log_before(timeline: &Timeline, event: &Event, server: NodeId) -> Option<Log<kv::Command>> {
    logs_around(timeline, event, server).0
}

/// A server's log before and after the step of `event`.
fn logs_around(
    timeline: &Timeline,
    event: &Event,
    server: NodeId,
) -> (Option<Log<kv::Command>>, Option<Log<kv::Command>>) {
    let mut cursor = timeline.cursor_before(event.at);
    // The server may have joined since then.
    let mut before = cursor.world().server(server).map(|found| found.log().clone());
    let mut after = None;
    timeline.advance_cursor(&mut cursor, event.at, |world, passed| {
        if passed.step <= event.step
            && passed.server == Some(server)
            && let Some(found) = world.server(server)
        {
            let log = if passed.step < event.step {
                &mut before
            } else {
                &mut after
            };
            *log = Some(found.log().clone());
        }
    });
    (before, after)
}

/// Finds the `count` entries that `event` deleted from a server's log. They are gone from the current world.
fn find_overwritten_entries(timeline: &Timeline, event: &Event, server: NodeId, count: u64) -> Option<EffectKind> {
    let (Some(before), Some(after)) = logs_around(timeline, event, server) else {
        return None;
    };
    // The deleted entries were the last `count` of the old log. Without a rule, some of them come back at once.
    let last = before.last_index().0;
    let deleted = before.iter_from(raft_core::Index((last + 1).saturating_sub(count)));
    let restored = deleted.take_while(|&(index, entry)| after.get(index) == Some(entry));
    let count = Some(count - restored.count() as u64).filter(|&count| count > 0)?;
    // Only the last few are shown.
    let shown = before.iter_from(raft_core::Index((last + 1).saturating_sub(count.min(TAIL_ENTRIES))));
    let old = shown.map(|(index, entry)| entry_view(timeline.world(), index, entry, EntryState::Uncommitted));
    Some(EffectKind::Overwritten {
        first: (last + 1).saturating_sub(count),
        count,
        old: old.collect(),
    })
}
