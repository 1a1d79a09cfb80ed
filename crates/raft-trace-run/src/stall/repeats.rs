//! Evidence from what the last leader or a candidate keeps sending, and from the replies that it keeps getting.
//!
//! Each function looks for one pattern in the trace of a cluster that has not recovered since the faults ended at
//! `healed_us`. `end` is the cluster's state at the end of the run. A server is only blamed for ignoring a message if
//! `REPEATS_MIN` more have followed, because it has then had time to act.
//!
//! A [`Flight`] is a message with the events in which it was sent and in which it arrived (`ended`). A trace need not
//! report every field, so most fields are optional. If one that a detector needs is missing, `?` makes it find nothing.

use std::collections::BTreeMap;

use raft_trace_check::{Flight, History, MessageKind, Role, ServerId, State};
use raft_trace_text::stalls as texts;

use super::{Evidence, REPEATS_MIN, Suspect};

/// Detects a candidate that keeps asking for votes without increasing its term.
pub(crate) fn detect_stuck_candidate(history: &History, healed_us: u64) -> Option<Evidence> {
    let end = history.state(history.events().len());
    let at_heal = history.state(history.position_at(healed_us));
    server_ids(history).find_map(|id| detect_unchanged_term(history, &at_heal, &end, id))
}

/// Checks one server for [`detect_stuck_candidate`]. `at_heal` is the cluster's state when the faults ended.
fn detect_unchanged_term(history: &History, at_heal: &State, end: &State, id: ServerId) -> Option<Evidence> {
    if end.server(id).role != Role::Candidate {
        return None;
    }

    // Becoming a candidate accounts for one new term. Each further election should have added another.
    let term_at_end = end.server(id).term?;
    let term_at_heal = at_heal.server(id).term?;
    if term_at_end > term_at_heal + 1 {
        return None;
    }

    // Every election asks all voters, so count the requests to only one of them.
    let voter = server_ids(history).find(|&other| other != id)?;
    let requests = delivered_messages(history, end, MessageKind::RequestVote, id, voter);
    if requests.len() < REPEATS_MIN {
        return None;
    }

    let last_sent = requests.last()?.sent?;
    Some(Evidence {
        event: last_sent as usize,
        what: texts::asks_in_same_term(history.name(id), requests.len()),
        causes: vec![Suspect::SameTerm],
    })
}

/// Detects split votes: nobody has won since the faults ended, and at least 90% of the elections were ties.
pub(crate) fn detect_split_votes(history: &History, healed_us: u64, timeout_us: u64) -> Option<Evidence> {
    let terms = failed_elections(history, healed_us)?;
    let ties: Vec<&Candidates> = terms
        .values()
        .filter(|candidates| is_tie(history, candidates, timeout_us))
        .collect();
    let is_almost_always = ties.len() * 10 >= terms.len() * 9;
    if ties.len() < REPEATS_MIN || !is_almost_always {
        return None;
    }

    // Point at the last server to campaign in the last tie.
    let (last_tie, earlier_ties) = ties.split_last()?;
    let last_campaign = *last_tie.values().max()?;
    Some(Evidence {
        event: last_campaign as usize,
        what: texts::lockstep(last_tie.len(), earlier_ties.len()),
        causes: vec![Suspect::NotRandom],
    })
}

/// One term's candidates, each with the event in which it first asked for votes.
type Candidates = BTreeMap<ServerId, u32>;

/// The elections since the faults ended, by term. `None` if any of them had a winner.
fn failed_elections(history: &History, healed_us: u64) -> Option<BTreeMap<u64, Candidates>> {
    let healed = history.position_at(healed_us) as u32;
    let mut terms: BTreeMap<u64, Candidates> = BTreeMap::new();
    for &Flight { message, sent, .. } in history.messages() {
        let Some(sent) = sent.filter(|&sent| sent >= healed) else {
            continue;
        };
        let Some(term) = message.term else { continue };

        // Only a leader sends AppendEntries.
        if message.kind == MessageKind::AppendEntries && terms.contains_key(&term) {
            return None;
        }
        if message.kind == MessageKind::RequestVote
            && let Some(candidate) = message.from
        {
            terms.entry(term).or_default().entry(candidate).or_insert(sent);
        }
    }
    Some(terms)
}

/// Whether there are several candidates, and all started within a tenth of an election timeout.
fn is_tie(history: &History, candidates: &Candidates, timeout_us: u64) -> bool {
    let times = candidates.values().map(|&event| history.events()[event as usize].at_us);
    let spread_us = times.clone().max().unwrap_or(0) - times.min().unwrap_or(0);
    candidates.len() > 1 && spread_us <= timeout_us / 10
}

/// Why a leader whose messages arrive still makes no progress.
pub(super) fn detect_stuck_leader(history: &History, end: &State, leader: ServerId) -> Option<Evidence> {
    let mut followers = server_ids(history).filter(|&id| id != leader);
    followers
        .find_map(|follower| detect_ignored_commit_index(history, end, leader, follower))
        .or_else(|| detect_missing_commit(history, end, leader))
}

/// Detects a follower that accepts the leader's requests but does not adopt their commit index.
fn detect_ignored_commit_index(
    history: &History,
    end: &State,
    leader: ServerId,
    follower: ServerId,
) -> Option<Evidence> {
    // Take a request that the follower has had time to act on.
    let requests = delivered_messages(history, end, MessageKind::AppendEntries, leader, follower);
    let request = requests.iter().rev().nth(REPEATS_MIN)?;

    // The paper's figure 2 says: commitIndex = min(leaderCommit, index of last new entry).
    let prev_log_index = request.message.index?;
    let leader_commit = request.message.commit?;
    let last_new_index = prev_log_index + u64::from(request.message.entries);
    let expected_commit = leader_commit.min(last_new_index);
    let commit = end.server(follower).commit?;
    if commit >= expected_commit {
        return None;
    }

    // That rule applies only if the follower accepted the request. Replies are not paired with requests here, so look
    // twice as far back and require all of them to accept.
    let replies = replies(history, end, leader, follower);
    let mut recent_replies = replies.iter().rev().take(2 * REPEATS_MIN);
    if replies.is_empty() || recent_replies.any(|reply| reply.message.accepts != Some(true)) {
        return None;
    }

    Some(Evidence {
        event: request.ended as usize,
        what: texts::commit_stayed(history.name(follower), expected_commit, commit),
        causes: vec![Suspect::NotAdopted],
    })
}

/// Detects a leader that does not commit an entry from its own term, although a majority has acknowledged it.
fn detect_missing_commit(history: &History, end: &State, leader: ServerId) -> Option<Evidence> {
    let server = end.server(leader);
    let followers = server_ids(history).filter(|&id| id != leader);
    let mut acknowledgements: Vec<_> = followers
        .filter_map(|follower| old_acknowledgement(history, end, leader, follower))
        .collect();
    acknowledgements.sort_unstable();

    // Together with the leader, this many followers are a majority. With five servers that is two, so the
    // second-highest acknowledged index should be committed.
    let needed = history.servers().len() / 2;
    let rank_from_top = needed.checked_sub(1)?;
    let &Acknowledgement { index, event } = acknowledgements.iter().rev().nth(rank_from_top)?;

    // A leader is right not to commit an earlier term's entry by counting replicas (section 5.4.2).
    let is_from_own_term = history.entry(server.log.get(index)?).term == server.term;
    let commit = server.commit?;
    (is_from_own_term && index > commit).then(|| Evidence {
        event: event as usize,
        what: texts::does_not_commit(index, history.name(leader)),
        causes: vec![Suspect::NotCommitted],
    })
}

/// A follower's confirmation that it has the log up to `index`, by which these are sorted.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Acknowledgement {
    index: u64,
    /// The event in which the reply arrived.
    event: u32,
}

/// What the follower acknowledged `REPEATS_MIN` replies ago, so that the leader has had time to act on it.
fn old_acknowledgement(
    history: &History,
    end: &State,
    leader: ServerId,
    follower: ServerId,
) -> Option<Acknowledgement> {
    let replies = replies(history, end, leader, follower);
    let reply = replies.iter().rev().nth(REPEATS_MIN)?;
    if reply.message.accepts != Some(true) {
        return None;
    }
    Some(Acknowledgement {
        index: reply.message.index?,
        event: reply.ended,
    })
}

pub(super) fn server_ids(history: &History) -> impl Iterator<Item = ServerId> + use<> {
    (0..history.servers().len()).map(|slot| ServerId(slot as u16))
}

/// The delivered messages of this kind from the sender's last term.
fn delivered_messages<'a>(
    history: &'a History,
    end: &State,
    kind: MessageKind,
    from: ServerId,
    to: ServerId,
) -> Vec<&'a Flight> {
    let wanted = (kind, Some(from), Some(to), end.server(from).term);
    let is_wanted = |flight: &&Flight| {
        let message = &flight.message;
        flight.arrived && (message.kind, message.from, message.to, message.term) == wanted
    };
    history.messages().iter().filter(is_wanted).collect()
}

/// The follower's delivered replies to the leader's appends. Empty unless both servers end in the same term.
fn replies<'a>(history: &'a History, end: &State, leader: ServerId, follower: ServerId) -> Vec<&'a Flight> {
    let mut replies = delivered_messages(history, end, MessageKind::AppendEntriesReply, follower, leader);
    replies.retain(|reply| reply.message.term == end.server(leader).term);
    replies
}
