//! Builds the [`Activity`] for a trace, which is an event log recorded by a Raft implementation.
//!
//! The activity is the part of the cluster's picture that changes with every write:
//!
//! - the *tail* of each log, which is its last few entries;
//! - each leader's *copies*: which voters have the entry that it is trying to commit;
//! - the *electorate*: the voters that count toward a majority;
//! - *effects*: brief animations for events such as an election or a commit.
//!
//! Throughout, `run` is the whole trace, and `state` is the cluster at the moment being shown.

use playground_model::activity::{ROUTINE_EFFECTS, calmed};
use playground_model::zones::Quorum;
use playground_model::{
    Activity, Copies, Effect, EffectKind, EntryState, EntryView, LogTail, Outlook, Tally, VoteState,
};
use raft_trace_check::{EntryId, Role as TracedRole, Server, ServerId, State};

use super::PreparedRun;
use super::logs::entry_label;
use super::overview::{Note, NoteKind};
use super::ring::{authority, can_answer, electorate, leaders};

/// An effect lasts for the run's duration divided by this number.
const EFFECTS_PER_RUN: u64 = 133;
/// Effects are at most this long, so that they do not pile up in a long run that is played slowly.
const EFFECT_US_MAX: u64 = 100_000;
/// Effects come from the run's list of notable events (`Note`). Only this many of the latest are considered.
const NOTES_MAX: usize = 100;

pub(super) fn activity(run: &PreparedRun, state: &State) -> Activity {
    let leaders = leaders(state);
    let leader = leaders.first().map(|&id| server_by_number(state, id));
    // Servers can disagree about the voters. Trust the newest leader, or else the server with the longest log.
    let best_informed = leader.or_else(|| state.servers().iter().max_by_key(|server| server.log.last_index()));
    Activity {
        tails: log_tails(run, state, authority(run, state)),
        copies: leaders.iter().filter_map(|&id| count_copies(run, state, id)).collect(),
        electorate: best_informed
            .map(|server| electorate(run, state, server))
            .unwrap_or_default(),
        // With rival leaders, say whose view of the voters this is.
        electorate_of: (leaders.len() > 1).then(|| leaders[0]),
        effects: recent_effects(run, state),
        ..Activity::default()
    }
}

/// If crashes and cut links leave no server in reach of a majority, returns how close the best-connected one comes.
/// Returns `None` while a majority exists.
pub(super) fn quorum(run: &PreparedRun, state: &State) -> Option<Quorum> {
    let is_up = |&id: &u64| server_by_number(state, id).role != TracedRole::Down;
    let mut viewpoints: Vec<u64> = (1..=state.servers().len() as u64).filter(is_up).collect();
    // If every server is down, S1's voters still give the size of the missing majority.
    if viewpoints.is_empty() && !state.servers().is_empty() {
        viewpoints.push(1);
    }
    let tallies: Vec<_> = viewpoints
        .into_iter()
        .map(|from| reachable_voters(run, state, from))
        .collect();
    Quorum::best_of(&tallies).filter(|quorum| !quorum.is_met())
}

pub(super) fn entry_view(run: &PreparedRun, id: EntryId, state: EntryState) -> EntryView {
    let entry = run.history.entry(id);
    EntryView {
        term: entry.term.unwrap_or(0),
        label: entry_label(&run.history, id),
        change: None,
        state,
        differs: false,
        is_copy: false,
        conditional: None,
    }
}

/// The state of the entry at an index, given the commit index that the trace reports.
pub(super) fn entry_state(index: u64, commit: Option<u64>) -> EntryState {
    match commit {
        Some(commit) if index <= commit => EntryState::Committed,
        Some(_) => EntryState::Uncommitted,
        None => EntryState::Unknown,
    }
}

/// The voters that a server can reach.
fn reachable_voters(run: &PreparedRun, state: &State, from: u64) -> Tally {
    electorate(run, state, server_by_number(state, from)).count(|voter| can_answer(run, state, from, voter))
}

/// The page numbers servers from 1, and the trace from 0.
fn server_by_number(state: &State, id: u64) -> &Server {
    state.server(ServerId(id as u16 - 1))
}

fn log_tails(run: &PreparedRun, state: &State, leader: Option<&Server>) -> Vec<LogTail> {
    let last_indexes = state.servers().iter().map(|server| server.log.last_index());
    let longest = last_indexes.max().unwrap_or(0);
    state
        .servers()
        .iter()
        .map(|server| log_tail(run, server, leader, longest))
        .collect()
}

/// A server's last entries, with those marked that conflict with the leader's. `longest` is the highest last index of
/// any log.
fn log_tail(run: &PreparedRun, server: &Server, leader: Option<&Server>, longest: u64) -> LogTail {
    LogTail::new(server.log.base(), server.log.last_index(), longest, |index| {
        let entry = server.log.get(index)?;
        let leaders_entry = leader.and_then(|leader| leader.log.get(index));
        let state = match server.role {
            // A crashed server keeps its entries on disk, but has no commit index.
            TracedRole::Down => EntryState::Kept,
            _ => entry_state(index, server.commit),
        };
        Some(EntryView {
            differs: leaders_entry.is_some_and(|other| !run.history.are_same(entry, other)),
            ..entry_view(run, entry, state)
        })
    })
}

/// Tallies the servers that have a leader's first uncommitted entry, or its last entry if all are committed. A trace
/// does not say what the leader knows, so this counts the copies that actually exist.
fn count_copies(run: &PreparedRun, state: &State, id: u64) -> Option<Copies> {
    let leader = server_by_number(state, id);
    let commit = leader.commit?;
    let index = commit.saturating_add(1).min(leader.log.last_index());
    let entry = leader.log.get(index)?;

    // Copies are tallied like votes: a voter has the entry, can still get it, or is unreachable.
    let state_of = |voter: u64| {
        if has_copy(run, server_by_number(state, voter), index, entry) {
            VoteState::Granted
        } else if can_answer(run, state, id, voter) {
            VoteState::Pending
        } else {
            VoteState::Missing
        }
    };
    let tally = electorate(run, state, leader).tally(state_of);
    if tally.groups.is_empty() {
        // The leader knows of no voters.
        return None;
    }

    let terms = run.history.entry(entry).term.zip(leader.term);
    let is_from_earlier_term = terms.is_some_and(|(entry_term, current_term)| entry_term < current_term);
    let outlook = if index <= commit {
        Outlook::Committed
    } else if is_from_earlier_term && tally.is_met() {
        // A majority alone does not commit an earlier term's entry (Raft paper, §5.4.2).
        Outlook::OldTerm
    } else {
        Outlook::Waiting
    };
    Some(Copies {
        leader: id,
        winning_votes: None,
        needs_newer_entry: false,
        is_stranded: !reachable_voters(run, state, id).is_met(),
        index,
        entry: Some(entry_view(run, entry, EntryState::Unknown)),
        outlook,
        tally,
    })
}

/// Whether a server has this entry at `index`, or has compacted that index into a snapshot.
fn has_copy(run: &PreparedRun, server: &Server, index: u64, entry: EntryId) -> bool {
    let log = &server.log;
    index <= log.base() || log.get(index).is_some_and(|other| run.history.are_same(entry, other))
}

/// The effects of the latest events up to `state`, oldest first.
fn recent_effects(run: &PreparedRun, state: &State) -> Vec<Effect> {
    let lasts_us = effect_us(run);
    let notes = &run.overview.notes;
    let end = notes.partition_point(|note| (note.event as usize) < state.position());
    let mut recent: Vec<Effect> = notes[end.saturating_sub(NOTES_MAX)..end]
        .iter()
        .filter_map(|note| effect_of(run, note, lasts_us))
        .collect();
    let latest_us = recent.last().map_or(0, |effect| effect.at_us);

    // `calmed` drops repetitive effects, for which it looks back `ROUTINE_EFFECTS` durations from each one. Keep the
    // effects that may still be visible (one duration), and that much history before them.
    let window_us = (ROUTINE_EFFECTS + 1) * lasts_us;
    recent.retain(|effect| latest_us.saturating_sub(effect.at_us) < window_us);
    calmed(&recent)
}

pub(super) fn effect_us(run: &PreparedRun) -> u64 {
    (run.end_us() / EFFECTS_PER_RUN).clamp(1, EFFECT_US_MAX)
}

fn effect_of(run: &PreparedRun, note: &Note, lasts_us: u64) -> Option<Effect> {
    let event = &run.history.events()[note.event as usize];
    let kind = match note.what {
        NoteKind::BecameCandidate(_) | NoteKind::BeganPreVote => EffectKind::TimedOut,
        NoteKind::Elected(_) => EffectKind::Elected,
        NoteKind::Committed(index) => EffectKind::Committed { index },
        NoteKind::Removed(first, last) => EffectKind::Overwritten {
            first,
            count: last.checked_sub(first)? + 1,
            old: Vec::new(),
        },
        _ => return None,
    };
    Some(Effect {
        breaks_rule: false,
        at_us: event.at_us,
        lasts_us,
        server: u64::from(event.server.0) + 1,
        kind,
    })
}
