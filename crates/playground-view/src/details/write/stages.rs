//! The eight stages of a write, and when each was reached.
//!
//! The client sends the request, the leader appends and replicates the entry, followers store it, the leader commits
//! and applies it, the client gets its answer, and the other servers learn of the commit. A stage that involves several
//! servers is done as soon as the first one has done it; its note says how many have so far.
//!
//! A retried request can be appended more than once. The stages follow the entry that `deciding_entry` chooses.
//!
//! The stages are reconstructed from the simulator's events, which are in chronological order. One *step* of the
//! simulation, such as the delivery of a message, can produce several events.

use std::rc::Rc;

use playground_model::details::{WriteDetails, WriteOutcome, WriteStage};
use playground_model::label;
use playground_model::rule_off::rule_is_off;
use playground_text::{Text, write as words};
use raft_core::{Index, NodeId, Reason, Rule, Rules, Seq};
use raft_sim::{Event, EventKind, RetryReason, World};

use super::FollowedWrite;
use super::outcome::outcome;
use super::request_history::{
    AppendedEntry, EventAndTime, RequestHistory, deciding_entry, event_and_time, first_applied, request_history,
};
use crate::majorities::current_members;

// Positions in the list of stages.
pub(super) const APPENDED: usize = 1;
const REPLICATED: usize = 2;
pub(super) const STORED: usize = 3;
const LEARNED: usize = 7;

/// Works out how far a write has come, which stage is next, and the write's outcome so far.
pub(super) fn write_details(world: &World, events: &[Event], write: &FollowedWrite) -> WriteDetails {
    let request = request_history(events, write);
    let deciding = deciding_entry(&request, events);
    let entry = deciding.map(|(_, entry)| entry);
    let outcome = outcome(world, &request, entry, events);
    let progress = match deciding {
        Some((appended_at, entry)) => entry_stages(world, events, appended_at, &entry, request.appended_entries.len()),
        None => EntryStages::default(),
    };
    let is_known_everywhere = progress.is_known_everywhere;

    let mut stages = all_stages(world, &request, progress);
    // A single server has nobody to replicate to.
    let is_alone = world.members().len() == 1;
    if is_alone {
        stages.remove(LEARNED);
        stages.drain(REPLICATED..=STORED);
    }

    // An overwritten entry is lost, but a request that is not in any log may still be in flight.
    let is_lost = matches!(outcome, WriteOutcome::Overwritten(_));
    let next = stages.iter().position(|stage| stage.done.is_none());
    if let Some(next) = next {
        stages[next].is_next = !is_lost && !request.is_abandoned;
        stages[next].failed = is_lost;
    }
    WriteDetails {
        selection: write.selection(),
        request: Some((label::operation(&write.operation), write.client.0)),
        index: entry.map(|entry| entry.index.0),
        can_progress: next.is_some() || (!is_alone && !is_known_everywhere),
        stages: stages.into(),
        outcome,
        is_stuck: false,
    }
}

/// Lists all eight stages in order, each with its description.
fn all_stages(world: &World, request: &RequestHistory, entry: EntryStages) -> Vec<WriteStage> {
    // With some rules off, a leader can commit an entry that no majority stores.
    let commit_text = if entry.is_due_to_disabled_rule || world.rules() != Rules::ALL {
        words::committed_without_rule()
    } else {
        words::committed()
    };
    let answered = StageProgress {
        done: request.returned,
        notes: Vec::new(),
    };
    vec![
        stage(words::sent(), sent_stage(request)),
        stage(words::appended(), entry.appended),
        stage(words::replicated(), entry.replicated),
        stage(words::stored(), entry.stored),
        stage(commit_text, entry.committed),
        stage(words::applied(), entry.applied),
        stage(words::answered(), answered),
        stage(words::learned(), entry.learned),
    ]
}

/// When a stage was completed, and notes about it.
#[derive(Default)]
struct StageProgress {
    done: Option<EventAndTime>,
    notes: Vec<Text>,
}

fn stage(what: Text, StageProgress { done, notes }: StageProgress) -> WriteStage {
    WriteStage {
        what,
        done,
        is_next: false,
        failed: false,
        notes: Rc::from(notes),
    }
}

/// The client's stage. Its notes name the server that was asked last, the number of tries and the last refusal.
fn sent_stage(request: &RequestHistory) -> StageProgress {
    let mut notes = Vec::new();
    if let Some((_, to)) = request.asked.last() {
        notes.push(words::to(to.0));
    }
    if request.asked.len() > 1 {
        notes.push(words::tries(request.asked.len() as u64));
    }
    if let Some(&(from, why)) = request.turned_away_by.last() {
        notes.push(match (why, why.leader()) {
            (RetryReason::OutcomeUnknown { .. }, _) => words::outcome_unknown(from.0),
            (_, Some(leader)) => words::redirected(from.0, leader.0),
            (_, None) => words::rejected(from.0),
        });
    }
    StageProgress {
        done: request.asked.first().map(|&(at, _)| at),
        notes,
    }
}

/// The stages of the write's entry, from the leader's log to every server's state machine.
#[derive(Default)]
struct EntryStages {
    appended: StageProgress,
    replicated: StageProgress,
    stored: StageProgress,
    committed: StageProgress,
    applied: StageProgress,
    learned: StageProgress,
    /// Whether all servers have applied the entry.
    is_known_everywhere: bool,
    /// Whether the entry was committed only because a rule was off.
    is_due_to_disabled_rule: bool,
}

/// Follows an entry from the moment it was appended. `append_count` is how often its request was appended in all.
fn entry_stages(
    world: &World,
    events: &[Event],
    appended_at: EventAndTime,
    entry: &AppendedEntry,
    append_count: usize,
) -> EntryStages {
    let AppendedEntry { leader, index, term } = *entry;
    // Include the whole step, because the leader's messages come before the event that records the append.
    let (append_event, _) = appended_at;
    let since_append = events_since_step_of(events, append_event);
    let sent = sent_by_leader(events, since_append, entry);
    let stored = stored_by_followers(world, since_append, entry);

    // The entry was committed in the step in which it was first applied.
    let applied = first_applied(since_append, entry);
    let disabled_rule = applied.and_then(|applied| disabled_rule_in_step(since_append, applied.step));
    let mut committed = completed_by(applied.map(|applied| commit_decision(since_append, applied)));
    committed.notes.extend(disabled_rule.map(rule_is_off));

    // The entry may have been committed by a later leader than the one that appended it.
    let committed_by = applied.and_then(|event| event.server).unwrap_or(leader);
    let learned = learned_by_others(since_append, entry, committed_by);

    let followers = count_members(world, &stored, leader);
    let others = count_members(world, &learned, committed_by);
    let (stored_note, learned_note) = if has_member_change_after(since_append, index) {
        // After a membership change, a former follower may be the leader, so neither note says "followers".
        let note = |count: &MemberCount| words::among_current_members(words::others(count.done, count.total));
        (note(&followers), note(&others))
    } else {
        (
            words::followers(followers.done, followers.total),
            words::others(others.done, others.total),
        )
    };

    let mut notes = vec![words::entry(leader.0, index.0, term.0)];
    if append_count > 1 {
        notes.push(words::copies(append_count as u64));
    }
    EntryStages {
        appended: StageProgress {
            done: Some(appended_at),
            notes,
        },
        replicated: replicated_stage(&sent, &stored),
        stored: completed_by_first(&stored, stored_note),
        committed,
        is_due_to_disabled_rule: disabled_rule.is_some(),
        applied: completed_by(applied),
        learned: completed_by_first(&learned, learned_note),
        is_known_everywhere: others.done == others.total,
    }
}

/// The events from the beginning of the step that contains the event `id`.
fn events_since_step_of(events: &[Event], id: u64) -> &[Event] {
    let step = events[events.partition_point(|event| event.id.0 < id)].step;
    &events[events.partition_point(|event| event.step < step)..]
}

/// The first Raft rule whose absence affected a step. Users can switch rules off to see what breaks.
fn disabled_rule_in_step(events: &[Event], step: u64) -> Option<Rule> {
    events
        .iter()
        .filter(|event| event.step == step)
        .find_map(|event| event.missing_rule)
}

fn has_member_change_after(events: &[Event], index: Index) -> bool {
    events.iter().any(|event| match event.kind {
        EventKind::Because(Reason::ConfigurationInForce { index: change, .. }) => change > index,
        _ => false,
    })
}

fn replicated_stage(sent: &[&Event], stored: &[Completion]) -> StageProgress {
    let mut notes = Vec::new();
    // `sent` has only the first messages. If more followers have stored the entry, that count is too low to show.
    if stored.len() <= sent.len() {
        notes.push(words::messages(sent.len() as u64));
    }
    StageProgress {
        done: sent.first().map(|event| event_and_time(event)),
        notes,
    }
}

/// The decision to commit in the same step as `applied`, or else `applied` itself.
fn commit_decision<'a>(events: &'a [Event], applied: &'a Event) -> &'a Event {
    let decides = |event: &&Event| matches!(event.kind, EventKind::Because(Reason::MajorityMatched { .. }));
    let mut same_step = events.iter().filter(|event| event.step == applied.step);
    same_step.find(decides).unwrap_or(applied)
}

/// A stage that a single event completes, with a note that names the event's server.
fn completed_by(event: Option<&Event>) -> StageProgress {
    StageProgress {
        done: event.map(event_and_time),
        notes: event
            .and_then(|event| event.server)
            .map(|server| words::by(server.0))
            .into_iter()
            .collect(),
    }
}

/// A stage that is done as soon as one of several servers has completed it.
fn completed_by_first(completions: &[Completion], note: Text) -> StageProgress {
    StageProgress {
        done: completions.first().map(|first| first.at),
        notes: vec![note],
    }
}

/// When one server completed a stage.
struct Completion {
    server: NodeId,
    at: EventAndTime,
}

struct MemberCount {
    done: u64,
    total: u64,
}

/// How many of the current members other than `except` have completed a stage.
fn count_members(world: &World, completions: &[Completion], except: NodeId) -> MemberCount {
    let members: Vec<NodeId> = current_members(world).members().filter(|&id| id != except).collect();
    let done = completions.iter().filter(|done| members.contains(&done.server));
    MemberCount {
        done: done.count() as u64,
        total: members.len() as u64,
    }
}

/// The events in which the leader first sent the entry. `since_append` is the part of `events` that begins with the
/// step in which the entry was appended.
fn sent_by_leader<'a>(events: &'a [Event], since_append: &'a [Event], entry: &AppendedEntry) -> Vec<&'a Event> {
    let is_leaders_message =
        |event: &Event| event.server == Some(entry.leader) && matches!(event.kind, EventKind::Sent { .. });

    // Usually the leader sends the entry in the same step in which it appends it.
    let append_step = since_append.first().map(|event| event.step);
    let same_step = since_append.iter().take_while(|event| Some(event.step) == append_step);
    let mut sent: Vec<&Event> = same_step.filter(|event| is_leaders_message(event)).collect();
    if !sent.is_empty() {
        return sent;
    }

    // A new leader's first entries are sent later. Find those messages by tracing each disk write of the entry back to
    // the message that caused it. Keep them sorted and free of duplicates.
    for event in since_append {
        if let EventKind::WriteIssued {
            entries: Some((first, last)),
            ..
        } = event.kind
            && (first..=last).contains(&entry.index)
            && let Some(arrival) = cause_of(events, event)
            && let Some(sending) = cause_of(events, arrival)
            && is_leaders_message(sending)
            && let Err(slot) = sent.binary_search_by_key(&sending.id, |known| known.id)
        {
            sent.insert(slot, sending);
        }
    }
    sent
}

fn cause_of<'a>(events: &'a [Event], effect: &Event) -> Option<&'a Event> {
    let id = effect.cause?;
    let index = events.binary_search_by_key(&id, |event| event.id).ok()?;
    Some(&events[index])
}

/// When each server other than `except` first applied the entry or a snapshot that contains it, in order. Only the
/// first time counts, because a server applies the entry again after a restart.
fn learned_by_others(events: &[Event], entry: &AppendedEntry, except: NodeId) -> Vec<Completion> {
    let mut learned: Vec<Completion> = Vec::new();
    // If the entry was not committed, a snapshot has a different entry at its index.
    let is_committed = first_applied(events, entry).is_some();
    for event in events {
        let has_entry = match event.kind {
            EventKind::Applied { index, term, .. } => (index, term) == (entry.index, entry.term),
            EventKind::Restored { last, .. } => is_committed && last.index >= entry.index,
            _ => false,
        };
        if let Some(server) = event.server
            && has_entry
            && server != except
            && learned.iter().all(|earlier| earlier.server != server)
        {
            learned.push(Completion {
                server,
                at: event_and_time(event),
            });
        }
    }
    learned
}

/// When the entry became durable on each follower that still has it on disk or has applied it, in order.
fn stored_by_followers(world: &World, events: &[Event], entry: &AppendedEntry) -> Vec<Completion> {
    let AppendedEntry { leader, index, term } = *entry;
    let is_committed = first_applied(events, entry).is_some();
    // Another leader may have overwritten the entry, or may have written a different one at that index earlier.
    let has_entry = |id: NodeId| {
        let Some(server) = world.server(id) else {
            return false;
        };
        let stable = server.disk().stable();
        stable.log.term_at(index) == Some(term) || (is_committed && stable.snapshot.last.index >= index)
    };

    let mut stored = first_durable_writes(events, index, leader);
    // A follower that has applied the entry did store it, even if its disk has been erased since.
    let learned = learned_by_others(events, entry, leader);
    let has_applied = |server| is_committed && learned.iter().any(|completion| completion.server == server);
    stored.retain(|completion| has_entry(completion.server) || has_applied(completion.server));
    stored
}

/// When any entry at `index` first became durable on each server other than `leader`, in order.
fn first_durable_writes(events: &[Event], index: Index, leader: NodeId) -> Vec<Completion> {
    let mut pending_writes: Vec<(NodeId, Seq)> = Vec::new();
    let mut stored: Vec<Completion> = Vec::new();
    for event in events {
        let Some(server) = event.server.filter(|&server| server != leader) else {
            continue;
        };
        match event.kind {
            EventKind::WriteIssued {
                seq,
                entries: Some((first, last)),
            } if (first..=last).contains(&index) => pending_writes.push((server, seq)),
            // A disk write becomes durable together with all earlier ones.
            EventKind::WriteDurable { seq } => {
                let is_done = |&(writer, pending_seq): &(NodeId, Seq)| writer == server && pending_seq <= seq;
                if pending_writes.iter().any(is_done) && stored.iter().all(|earlier| earlier.server != server) {
                    stored.push(Completion {
                        server,
                        at: event_and_time(event),
                    });
                }
            }
            // A crash loses the pending writes and restarts their sequence numbers.
            EventKind::Crashed { .. } => pending_writes.retain(|&(writer, _)| writer != server),
            _ => {}
        }
    }
    stored
}
