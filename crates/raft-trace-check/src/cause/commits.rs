//! Explains an entry that was committed too early, or committed differently on two servers.
//!
//! For a leader, the explanation counts the voters that really had the entry, and looks for the reason why the leader
//! counted more. For a follower, it asks whether the follower accepted a request that it should have rejected, or only
//! advanced its commit index too far.
//!
//! An explanation is a `CauseChain`: the steps that led to the commit, and the rule of Raft that was probably broken. A
//! `Step` is a fact about one server at one event, and a `Flight` is a message with the events of its departure and
//! arrival. Traces can leave out messages or their fields, so some rules are only a best guess.

use raft_core::Rule;

use super::{CauseChain, has_entry, is_silent, voters, written_at};
use crate::history::{Change, Flight, History, MessageKind, Role, ServerId, State};
use crate::log::EntryId;
use crate::quorum::is_majority;
use crate::violation::{Fact, Step};

/// Explains why `first` and `second` committed different entries at one index, when no leader is known to have lacked a
/// committed entry. Either a follower committed too much, or one of two leaders committed too early. The second commit
/// is suspected first. `logs_differ` says whether the trace also violates Log Matching.
pub(super) fn explain_different_commits(
    history: &History,
    first: &Step,
    second: &Step,
    logs_differ: bool,
) -> CauseChain {
    let is_follower = |step: &&Step| {
        let state = history.state_after(step.event);
        state.server(step.server).role != Role::Leader
    };
    if let Some(follower) = [second, first].into_iter().find(is_follower) {
        return explain_follower_commit(history, follower, logs_differ);
    }

    for leader in [second, first] {
        if let Fact::Committed { index, entry, .. } = leader.fact
            && let Some(cause) =
                explain_minority_commit(history, leader, &history.state_after(leader.event), index, entry)
        {
            return cause;
        }
    }
    CauseChain::default()
}

/// Explains a follower that committed a wrong entry. If it accepted a request that begins after that entry, it skipped
/// the consistency check. Otherwise it committed beyond the entries that it had checked. In a trace without requests, a
/// violation of Log Matching (`logs_differ`) points to the former.
fn explain_follower_commit(history: &History, follower: &Step, logs_differ: bool) -> CauseChain {
    let Fact::Committed { index, entry, in_term } = follower.fact else {
        return CauseChain::default();
    };
    let has_wrong_entry = Step {
        fact: Fact::Has {
            index,
            entry,
            previous: None,
        },
        ..*follower
    };
    let written = written_at(history, &has_wrong_entry).map(|event| Step {
        event,
        ..has_wrong_entry
    });

    let rule = if has_accepted_request_after(history, follower, index, in_term).unwrap_or(logs_differ) {
        Rule::CheckPreviousEntry
    } else {
        Rule::BoundCommitByMatch
    };
    CauseChain::new(written.into_iter().collect(), rule)
}

/// Whether the follower, before its commit, accepted an AppendEntries from `term` whose prevLogIndex is at least
/// `index`. Its entry at `index` is wrong, so the consistency check should have rejected such a request. Returns `None`
/// if the trace shows no delivered request with a prevLogIndex.
fn has_accepted_request_after(history: &History, follower: &Step, index: u64, term: Option<u64>) -> Option<bool> {
    let is_request = |flight: &Flight| {
        flight.arrived && flight.message.kind == MessageKind::AppendEntries && flight.message.index.is_some()
    };
    if !history.messages().iter().any(is_request) {
        return None;
    }

    // Follow the follower's requests and replies up to the commit. Such a request counts as accepted if the reply is
    // not a rejection, or if it is the last request and has no reply.
    let mut awaits_reply = false;
    for (event, change) in changes_by(history, follower.server) {
        match *change {
            Change::Received(id) => {
                if event > follower.event as usize {
                    break;
                }
                let request = history.message(id);
                if request.kind == MessageKind::AppendEntries {
                    let begins_after = request.index.is_some_and(|previous| previous >= index);
                    awaits_reply = begins_after && (request.term.is_none() || request.term == term);
                }
            }
            Change::Sent(id) if history.message(id).kind == MessageKind::AppendEntriesReply => {
                if awaits_reply && history.message(id).accepts != Some(false) {
                    return Some(true);
                }
                awaits_reply = false;
            }
            _ => (),
        }
    }
    Some(awaits_reply)
}

/// All of a server's changes in order, each with its event.
fn changes_by(history: &History, server: ServerId) -> impl Iterator<Item = (usize, &Change)> {
    (0..history.events().len())
        .filter(move |&event| history.events()[event].server == server)
        .flat_map(move |event| history.changes(event).iter().map(move |change| (event, change)))
}

/// Explains an entry that was committed before a majority had it. `state` is the cluster after the commit. Returns
/// `None` if a majority may have had the entry, counting the servers about which the trace is silent.
pub(super) fn explain_minority_commit(
    history: &History,
    committed: &Step,
    state: &State,
    index: u64,
    entry: EntryId,
) -> Option<CauseChain> {
    let voter_ids = voters(history, state.server(committed.server));
    let silent = voter_ids.iter().filter(|&&id| is_silent(state.server(id))).count();
    let holder_count = holders(history, committed, index, entry).len();
    if is_majority(holder_count + silent, voter_ids.len()) {
        return None;
    }

    let fact = Fact::Counted {
        had: holder_count as u32,
        voters: voter_ids.len() as u32,
    };
    let counted = Step { fact, ..*committed };
    if let Some(step) = find_false_acknowledgement(history, committed, index, entry) {
        return Some(CauseChain::new(vec![step, counted], Rule::AcknowledgeOnlyTheRequest));
    }

    let is_exactly_half = holder_count * 2 == voter_ids.len();
    let rule = if is_held_by_learner(history, state, &voter_ids, index, entry) {
        Rule::OnlyVotersCount
    } else if is_exactly_half || has_replies_from_minority(history, committed, &voter_ids, index, entry) {
        // The leader took too few servers for a majority.
        Rule::Majority
    } else {
        // Enough voters replied, but too few had the entry. The leader probably took a rejection's index for a match.
        Rule::HintIsNotMatch
    };
    Some(CauseChain::new(vec![counted], rule))
}

/// Whether a server that is not a voter has the entry, so that the leader may have counted its copy.
fn is_held_by_learner(history: &History, state: &State, voter_ids: &[ServerId], index: u64, entry: EntryId) -> bool {
    state.servers().iter().enumerate().any(|(slot, server)| {
        let is_learner = !voter_ids.contains(&ServerId(slot as u16));
        is_learner && server.log.last_index() > 0 && has_entry(history, server, index, entry)
    })
}

/// Whether the leader heard from fewer than a majority between appending the entry and committing it. Rejections count,
/// but acknowledgements of earlier entries do not. If the trace has no replies, `often_commits_early` makes a guess.
fn has_replies_from_minority(
    history: &History,
    committed: &Step,
    voter_ids: &[ServerId],
    index: u64,
    entry: EntryId,
) -> bool {
    let replies = history
        .messages()
        .iter()
        .filter(|flight| flight.message.kind == MessageKind::AppendEntriesReply);
    if replies.clone().next().is_none() {
        return often_commits_early(history);
    }

    let leader = committed.server;
    let written = first_write_events(history, committed.event, index, entry)[usize::from(leader.0)];
    let waiting_events = written.unwrap_or(0)..=committed.event;
    let answers = replies.filter(|flight| {
        let reply = &flight.message;
        let is_about_earlier = reply.accepts == Some(true) && reply.index.is_some_and(|last| last < index);
        reply.to == Some(leader) && !is_about_earlier && flight.arrived && waiting_events.contains(&flight.ended)
    });

    // The leader counts itself too.
    let mut answered = 1;
    for &voter in voter_ids {
        if answers.clone().any(|flight| flight.message.from == Some(voter)) {
            answered += 1;
        }
    }
    !is_majority(answered, voter_ids.len())
}

/// Whether leaders habitually commit before a majority has the entry: more than once, and in at least a quarter of
/// their commits.
///
/// This tells two bugs apart. A leader that requires too few copies commits early all the time, while one that misreads
/// rejections does so only after a rejection.
fn often_commits_early(history: &History) -> bool {
    let mut state = history.state(0);
    let mut early_commits = 0_u64;
    let mut commits = 0;
    while state.advance(history) {
        let event = state.position() - 1;
        let leader = state.server(history.events()[event].server);
        if let (Role::Leader, Some(index)) = (leader.role, leader.commit)
            && history.changes(event).contains(&Change::Commit(index))
            && let Some(entry) = leader.log.get(index)
        {
            let voter_ids = voters(history, leader);
            let is_holder = |id: &&ServerId| has_entry(history, state.server(**id), index, entry);
            let holder_count = voter_ids.iter().filter(is_holder).count();
            commits += 1;
            if !is_majority(holder_count, voter_ids.len()) {
                early_commits += 1;
            }
        }
    }
    early_commits > 1 && early_commits * 4 >= commits
}

/// Finds a server that acknowledged the entry without having it.
fn find_false_acknowledgement(history: &History, committed: &Step, index: u64, entry: EntryId) -> Option<Step> {
    let Fact::Committed { in_term, .. } = committed.fact else {
        return None;
    };
    let acknowledgements = history.messages().iter().filter(|flight| {
        let message = &flight.message;
        message.kind == MessageKind::AppendEntriesReply
            && message.accepts != Some(false)
            // An acknowledgement from another term refers to another leader's entry.
            && message.term.zip(in_term).is_none_or(|(term, in_term)| term == in_term)
            && message.index.is_some_and(|acknowledged| acknowledged >= index)
    });

    for flight in acknowledgements {
        let Some(event) = flight.sent else { continue };
        let Some(server) = flight.message.from else { continue };
        if event > committed.event {
            continue;
        }

        let state = history.state_after(event);
        if !has_entry(history, state.server(server), index, entry) {
            let fact = Fact::AcknowledgedWithout { index };
            return Some(Step { event, server, fact });
        }
    }
    None
}

/// The voters that had the entry at any time until it was committed.
pub(super) fn holders(history: &History, committed: &Step, index: u64, entry: EntryId) -> Vec<ServerId> {
    let state = history.state_after(committed.event);
    let mut holders = voters(history, state.server(committed.server));
    let written = first_write_events(history, committed.event, index, entry);
    holders.retain(|&id| written[usize::from(id.0)].is_some() || has_entry(history, state.server(id), index, entry));
    holders
}

/// For each server, the event in which it first wrote the entry to its log, or `None` if it had not done so by the
/// event `until`.
fn first_write_events(history: &History, until: u32, index: u64, entry: EntryId) -> Vec<Option<u32>> {
    let mut first = vec![None; history.servers().len()];
    for event in 0..=until {
        let server = usize::from(history.events()[event as usize].server.0);
        for change in history.changes(event as usize) {
            let Change::Log(slot) = *change else { continue };
            let (change, entries) = history.log_change(slot);
            // The change's new entries start at index `keeps + 1`.
            let written = index
                .checked_sub(change.keeps + 1)
                .and_then(|at| entries.get(at as usize));
            if first[server].is_none() && written.is_some_and(|&written| history.are_same(written, entry)) {
                first[server] = Some(event);
            }
        }
    }
    first
}
