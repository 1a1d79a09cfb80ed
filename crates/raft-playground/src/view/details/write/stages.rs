//! The eight stages of a write, and when each was reached.

use std::rc::Rc;

use playground_text::{Text, write as words};
use raft_core::{NodeId, Reason, Rules, Seq};
use raft_sim::{Event, EventId, EventKind, World};

use super::Write;
use super::outcome::outcome;
use super::request_history::{AppendedEntry, Mark, RequestHistory, mark, place, request_history};
use crate::explain::rule_off::rule_is_off;
use crate::model::details::{WriteDetails, WriteOutcome, WriteStage};
use crate::model::label;

pub(super) fn write_details(world: &World, events: &[Event], write: &Write) -> WriteDetails {
    let request = request_history(events, write);
    let place = place(&request, events);
    let outcome = outcome(world, &request, place.map(|(_, place)| place), events);
    let index = place.map(|(_, place)| place.index.0);
    let entry = match place {
        Some((at, place)) => entry(world, events, at, &place, request.places.len()),
        None => Entry::default(),
    };
    let Entry {
        appended,
        replicated,
        stored,
        committed,
        applied,
        learned,
        is_known_everywhere,
        lacked_rule,
    } = entry;
    // Without some rules, a leader commits what no majority has.
    let commits = match lacked_rule || world.rules() != Rules::ALL {
        true => words::committed_without_rule(),
        false => words::committed(),
    };
    let answered = Reached {
        done: request.returned,
        notes: Vec::new(),
    };
    let mut stages = vec![
        stage(words::sent(), sent(&request)),
        stage(words::appended(), appended),
        stage(words::replicated(), replicated),
        stage(words::stored(), stored),
        stage(commits, committed),
        stage(words::applied(), applied),
        stage(words::answered(), answered),
        stage(words::learned(), learned),
    ];
    // A single server has nobody to replicate to.
    let is_alone = world.members().len() == 1;
    if is_alone {
        stages.remove(7);
        stages.drain(2..4);
    }
    // An entry that was overwritten is lost. A request that no log has can still be in flight.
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
        can_progress: next.is_some() || !is_alone && !is_known_everywhere,
        stages: stages.into(),
        outcome,
        is_stuck: false,
    }
}

/// When a stage was completed, with facts about it.
#[derive(Default)]
struct Reached {
    done: Option<Mark>,
    notes: Vec<Text>,
}

fn stage(what: Text, Reached { done, notes }: Reached) -> WriteStage {
    WriteStage {
        what,
        done,
        is_next: false,
        failed: false,
        notes: Rc::from(notes),
    }
}

fn sent(request: &RequestHistory) -> Reached {
    let mut notes = Vec::new();
    if let Some((_, to)) = request.asked.last() {
        notes.push(words::to(to.0));
    }
    if request.asked.len() > 1 {
        notes.push(words::tries(request.asked.len() as u64));
    }
    if let Some(&(from, leader)) = request.rejected_by.last() {
        notes.push(match leader {
            Some(leader) => words::redirected(from.0, leader.0),
            None => words::rejected(from.0),
        });
    }
    Reached {
        done: request.asked.first().map(|&(at, _)| at),
        notes,
    }
}

/// The stages of the entry, from the log of the leader to the state machines of all.
#[derive(Default)]
struct Entry {
    appended: Reached,
    replicated: Reached,
    stored: Reached,
    committed: Reached,
    applied: Reached,
    learned: Reached,
    /// Whether all servers have applied it.
    is_known_everywhere: bool,
    /// Whether it was committed only because a rule was off.
    lacked_rule: bool,
}

fn entry(world: &World, events: &[Event], at: Mark, place: &AppendedEntry, copies: usize) -> Entry {
    let appended = events.partition_point(|event| event.id.0 < at.0);
    let step = events[appended].step;
    // In the step in which the leader appended it, the messages come before the event that says so.
    let later = &events[events.partition_point(|event| event.step < step)..];
    let AppendedEntry { leader, index, term } = *place;
    let sent = sent_by_leader(events, later, place);
    let stored = stored(world, later, place);
    let first = first_applied(later, place);
    let committed = first.and_then(|first| {
        let decides = |event: &&Event| matches!(event.kind, EventKind::Because(Reason::MajorityMatched { .. }));
        later
            .iter()
            .filter(|event| event.step == first.step)
            .find(decides)
            .or(Some(first))
    });
    let by_server = |event: Option<&Event>| Reached {
        done: event.map(mark),
        notes: event
            .and_then(|event| event.server)
            .map(|server| words::by(server.0))
            .into_iter()
            .collect(),
    };
    let mut of_commit = later
        .iter()
        .filter(|event| Some(event.step) == first.map(|first| first.step));
    let missing_rule = of_commit.find_map(|event| event.missing_rule);
    let mut committed = by_server(committed);
    committed.notes.extend(missing_rule.map(rule_is_off));
    let committed_by = first.and_then(|event| event.server).unwrap_or(leader);
    let learned = learned(later, place, committed_by);
    let count = |servers: &[(NodeId, Mark)], but: NodeId| {
        let members = world.members().into_iter().filter(|&id| id != but);
        let all: Vec<NodeId> = members.collect();
        let some = servers.iter().filter(|(of, _)| all.contains(of)).count();
        (some as u64, all.len() as u64)
    };
    let (followers, all_followers) = count(&stored, leader);
    let (others, all_others) = count(&learned, committed_by);
    let mut notes = vec![words::entry(leader.0, index.0, term.0)];
    if copies > 1 {
        notes.push(words::copies(copies as u64));
    }
    Entry {
        appended: Reached { done: Some(at), notes },
        replicated: Reached {
            done: sent.first().map(|event| mark(event)),
            notes: vec![words::messages(sent.len() as u64)],
        },
        stored: Reached {
            done: stored.first().map(|&(_, at)| at),
            notes: vec![words::followers(followers, all_followers)],
        },
        committed,
        lacked_rule: missing_rule.is_some(),
        applied: by_server(first),
        learned: Reached {
            done: learned.first().map(|&(_, at)| at),
            notes: vec![words::others(others, all_others)],
        },
        is_known_everywhere: others == all_others,
    }
}

/// The messages with which the leader sent the entry first.
fn sent_by_leader<'a>(events: &'a [Event], later: &'a [Event], place: &AppendedEntry) -> Vec<&'a Event> {
    let AppendedEntry { leader, index, .. } = *place;
    let is_sent = |event: &&Event| event.server == Some(leader) && matches!(event.kind, EventKind::Sent { .. });
    let step = later.first().map(|event| event.step);
    let same_step = later.iter().take_while(|event| Some(event.step) == step);
    let mut sent: Vec<&Event> = same_step.filter(is_sent).collect();
    if sent.is_empty() {
        // The entry left later, as the first ones of a new leader do. Which messages had it is known from the disk writes
        // that they led to.
        let cause = |event: &Event| find(events, event.cause?);
        let has_it = |event: &&Event| matches!(event.kind, EventKind::WriteIssued { entries: Some((first, last)), .. } if (first..=last).contains(&index));
        let arrived = later.iter().filter(has_it).filter_map(cause);
        for event in arrived.filter_map(cause).filter(is_sent) {
            if let Err(place) = sent.binary_search_by_key(&event.id, |event| event.id) {
                sent.insert(place, event);
            }
        }
    }
    sent
}

fn find(events: &[Event], id: EventId) -> Option<&Event> {
    let place = events.binary_search_by_key(&id, |event| event.id).ok()?;
    Some(&events[place])
}

/// The first time that an entry was applied anywhere.
pub(super) fn first_applied<'a>(events: &'a [Event], place: &AppendedEntry) -> Option<&'a Event> {
    events.iter().find(
        |event| matches!(event.kind, EventKind::Applied { index, term } if (index, term) == (place.index, place.term)),
    )
}

/// When each server but one first applied an entry or a snapshot with it, in order. A server that restarts applies it
/// again.
fn learned(events: &[Event], place: &AppendedEntry, but: NodeId) -> Vec<(NodeId, Mark)> {
    let mut learned: Vec<(NodeId, Mark)> = Vec::new();
    // Otherwise a snapshot has another entry in its place.
    let is_committed = first_applied(events, place).is_some();
    for event in events {
        let has_it = match event.kind {
            EventKind::Applied { index, term } => (index, term) == (place.index, place.term),
            EventKind::Restored { last } => is_committed && last.index >= place.index,
            _ => false,
        };
        if let Some(server) = event.server.filter(|&server| has_it && server != but)
            && learned.iter().all(|&(of, _)| of != server)
        {
            learned.push((server, mark(event)));
        }
    }
    learned
}

/// When an entry became durable on each follower that has it on its disk, in order.
fn stored(world: &World, events: &[Event], place: &AppendedEntry) -> Vec<(NodeId, Mark)> {
    let AppendedEntry { leader, index, term } = *place;
    let is_committed = first_applied(events, place).is_some();
    // Another leader may have overwritten it, or written another entry there before.
    let has_it = |&(of, _): &(NodeId, Mark)| {
        let stable = world.server(of).map(|server| server.disk().stable());
        stable.is_some_and(|stable| {
            stable.log.term_at(index) == Some(term) || is_committed && stable.snapshot.last.index >= index
        })
    };
    let mut under_way: Vec<(NodeId, Seq)> = Vec::new();
    let mut stored: Vec<(NodeId, Mark)> = Vec::new();
    for event in events {
        let Some(server) = event.server.filter(|&server| server != leader) else {
            continue;
        };
        match event.kind {
            EventKind::WriteIssued {
                seq,
                entries: Some((first, last)),
            } if (first..=last).contains(&index) => under_way.push((server, seq)),
            // A disk write becomes durable together with all earlier ones.
            EventKind::WriteDurable { seq } => {
                let is_done = |&(of, wanted): &(NodeId, Seq)| of == server && wanted <= seq;
                if under_way.iter().any(is_done) && stored.iter().all(|&(of, _)| of != server) {
                    stored.push((server, mark(event)));
                }
            }
            // Pending writes are lost, and their numbers start again.
            EventKind::Crashed { .. } => under_way.retain(|&(of, _)| of != server),
            _ => {}
        }
    }
    stored.retain(has_it);
    stored
}
