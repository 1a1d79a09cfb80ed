//! The eight stages of a write, and when each was reached.
//!
//! The client sends the request, the leader appends and replicates the entry, followers store it, the leader commits
//! and applies it, the client gets its answer, and the other servers learn of the commit. A stage that involves several
//! servers is done as soon as the first one has done it; its note says how many have so far.
//!
//! A retried request can be appended more than once. The stages follow the entry that `deciding_entry` chooses.

use std::rc::Rc;

use playground_text::{Text, write as words};
use raft_core::{Index, NodeId, Reason, Rules, Seq};
use raft_sim::{Event, EventId, EventKind, RetryReason, World};

use super::FollowedWrite;
use super::outcome::outcome;
use super::request_history::{
    AppendedEntry, EventAndTime, RequestHistory, deciding_entry, event_and_time, first_applied, request_history,
};
use crate::explain::rule_off::rule_is_off;
use crate::model::details::{WriteDetails, WriteOutcome, WriteStage};
use crate::model::label;
use crate::view::majorities::current_members;

// Positions in the list of stages.
pub(super) const APPENDED: usize = 1;
const REPLICATED: usize = 2;
pub(super) const STORED: usize = 3;
const LEARNED: usize = 7;

pub(super) fn write_details(world: &World, events: &[Event], write: &FollowedWrite) -> WriteDetails {
    let request = request_history(events, write);
    let position = deciding_entry(&request, events);
    let outcome = outcome(world, &request, position.map(|(_, position)| position), events);
    let index = position.map(|(_, position)| position.index.0);
    let entry = match position {
        Some((at, position)) => entry_stages(world, events, at, &position, request.appended_entries.len()),
        None => EntryStages::default(),
    };

    // With some rules off, a leader can commit an entry that no majority stores.
    let commits = if entry.lacked_rule || world.rules() != Rules::ALL {
        words::committed_without_rule()
    } else {
        words::committed()
    };
    let answered = StageProgress {
        done: request.returned,
        notes: Vec::new(),
    };
    let mut stages = vec![
        stage(words::sent(), sent_stage(&request)),
        stage(words::appended(), entry.appended),
        stage(words::replicated(), entry.replicated),
        stage(words::stored(), entry.stored),
        stage(commits, entry.committed),
        stage(words::applied(), entry.applied),
        stage(words::answered(), answered),
        stage(words::learned(), entry.learned),
    ];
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
        stages[next].is_next = !is_lost;
        stages[next].failed = is_lost;
    }
    WriteDetails {
        selection: write.selection(),
        request: Some((label::operation(&write.operation), write.client.0)),
        index,
        can_progress: next.is_some() || (!is_alone && !entry.is_known_everywhere),
        stages: stages.into(),
        outcome,
        is_stuck: false,
    }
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
    lacked_rule: bool,
}

/// The stages of the entry that was appended at `at`. `copies` is how often the request was appended in all.
fn entry_stages(
    world: &World,
    events: &[Event],
    at: EventAndTime,
    position: &AppendedEntry,
    copies: usize,
) -> EntryStages {
    let appended = events.partition_point(|event| event.id.0 < at.0);
    let step = events[appended].step;
    // Start at the beginning of the step, because the leader's messages come before the event that records the append.
    let later = &events[events.partition_point(|event| event.step < step)..];
    let AppendedEntry { leader, index, term } = *position;
    let sent = sent_by_leader(events, later, position);
    let stored = stored_by_followers(world, later, position);

    // The entry was committed in the step in which it was first applied.
    let applied = first_applied(later, position);
    let committed = applied.map(|applied| commit_decision(later, applied));
    let mut of_commit = later
        .iter()
        .filter(|event| Some(event.step) == applied.map(|applied| applied.step));
    let missing_rule = of_commit.find_map(|event| event.missing_rule);
    let mut committed = completed_by(committed);
    committed.notes.extend(missing_rule.map(rule_is_off));

    let committed_by = applied.and_then(|event| event.server).unwrap_or(leader);
    let learned = learned_by_others(later, position, committed_by);
    let followers = count_members(world, &stored, leader);
    let others = count_members(world, &learned, committed_by);
    let (stored_note, learned_note) = if has_member_change_after(later, index) {
        // One of those followers may be the leader by now.
        let note = |count: &MemberCount| words::among_current_members(words::others(count.done, count.total));
        (note(&followers), note(&others))
    } else {
        (
            words::followers(followers.done, followers.total),
            words::others(others.done, others.total),
        )
    };

    let mut notes = vec![words::entry(leader.0, index.0, term.0)];
    if copies > 1 {
        notes.push(words::copies(copies as u64));
    }
    EntryStages {
        appended: StageProgress { done: Some(at), notes },
        replicated: replicated_stage(&sent, &stored),
        stored: completed_by_first(&stored, stored_note),
        committed,
        lacked_rule: missing_rule.is_some(),
        applied: completed_by(applied),
        learned: completed_by_first(&learned, learned_note),
        is_known_everywhere: others.done == others.total,
    }
}

fn has_member_change_after(events: &[Event], index: Index) -> bool {
    events.iter().any(|event| match event.kind {
        EventKind::Because(Reason::ConfigurationInForce { index: change, .. }) => change > index,
        _ => false,
    })
}

fn replicated_stage(sent: &[&Event], stored: &[Completion]) -> StageProgress {
    let mut notes = Vec::new();
    // Only the first messages are known, and some followers may have been sent the entry later.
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

/// The messages in which the leader first sent the entry. `later` is the part of `events` that begins with the step in
/// which the entry was appended.
fn sent_by_leader<'a>(events: &'a [Event], later: &'a [Event], position: &AppendedEntry) -> Vec<&'a Event> {
    let AppendedEntry { leader, index, .. } = *position;
    let is_sent = |event: &&Event| event.server == Some(leader) && matches!(event.kind, EventKind::Sent { .. });
    let step = later.first().map(|event| event.step);
    let same_step = later.iter().take_while(|event| Some(event.step) == step);
    let mut sent: Vec<&Event> = same_step.filter(is_sent).collect();
    if sent.is_empty() {
        // The entry was sent in a later step, as happens with a new leader's first entries. Identify the messages that
        // carried it by the disk writes that they caused.
        let cause = |event: &Event| find_event(events, event.cause?);
        let has_entry = |event: &&Event| match event.kind {
            EventKind::WriteIssued {
                entries: Some((first, last)),
                ..
            } => (first..=last).contains(&index),
            _ => false,
        };
        // Follow the causes back twice: from the disk write to the message's arrival, and from there to its sending.
        let arrived = later.iter().filter(has_entry).filter_map(cause);
        for event in arrived.filter_map(cause).filter(is_sent) {
            if let Err(index) = sent.binary_search_by_key(&event.id, |event| event.id) {
                sent.insert(index, event);
            }
        }
    }
    sent
}

fn find_event(events: &[Event], id: EventId) -> Option<&Event> {
    let index = events.binary_search_by_key(&id, |event| event.id).ok()?;
    Some(&events[index])
}

/// When each server other than `except` first applied the entry or a snapshot that contains it, in order. Only the
/// first time counts, because a server applies the entry again after a restart.
fn learned_by_others(events: &[Event], position: &AppendedEntry, except: NodeId) -> Vec<Completion> {
    let mut learned: Vec<Completion> = Vec::new();
    // If the entry was not committed, a snapshot has a different entry at its index.
    let is_committed = first_applied(events, position).is_some();
    for event in events {
        let has_entry = match event.kind {
            EventKind::Applied { index, term } => (index, term) == (position.index, position.term),
            EventKind::Restored { last } => is_committed && last.index >= position.index,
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
fn stored_by_followers(world: &World, events: &[Event], position: &AppendedEntry) -> Vec<Completion> {
    let AppendedEntry { leader, index, term } = *position;
    let is_committed = first_applied(events, position).is_some();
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
    let learned = learned_by_others(events, position, leader);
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
                let is_done = |&(of, pending_seq): &(NodeId, Seq)| of == server && pending_seq <= seq;
                if pending_writes.iter().any(is_done) && stored.iter().all(|earlier| earlier.server != server) {
                    stored.push(Completion {
                        server,
                        at: event_and_time(event),
                    });
                }
            }
            // A crash loses the pending writes and restarts their sequence numbers.
            EventKind::Crashed { .. } => pending_writes.retain(|&(of, _)| of != server),
            _ => {}
        }
    }
    stored
}
