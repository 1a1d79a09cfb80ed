//! Finds what led to a violation, and the Raft rule that is usually to blame.
//!
//! Rules that leave clear evidence, such as a double vote, are tried first.

use raft_core::Rule;

use crate::check::{Fact, Guarantee, Step, Violation};
use crate::history::{Change, EntryId, Flight, History, Message, MessageKind, Role, Server, ServerId, State, Vote};

pub(crate) fn explain(history: &History, violations: &mut [Violation]) {
    // After a snapshot, logs can differ although no follower has appended without comparing.
    let has_snapshot = |event: u32| installs_snapshot(history.changes(event as usize));
    let logs_differ = violations
        .iter()
        .any(|it| it.guarantee == Guarantee::LogMatching && !has_snapshot(it.event));
    for slot in 0..violations.len() {
        let (earlier, rest) = violations.split_at_mut(slot);
        let violation = &mut rest[0];
        let (mut led_to, rule) = cause(history, violation, earlier, logs_differ);
        led_to.sort_by_key(|step| step.event);
        led_to.dedup();
        led_to.retain(|step| !violation.contradiction.contains(step));
        (violation.led_to, violation.rule) = (led_to, rule);
        if let Some(first) = earlier.iter().find(|first| leads_to(first, violation)) {
            violation.follows_from = first.follows_from.or(Some(first.guarantee));
            violation.rule = first.rule.or(rule);
        }
    }
    // The checker only sees when the logs begin to differ, so date the first step to when its entry was written.
    let matching = violations.iter_mut().find(|it| it.guarantee == Guarantee::LogMatching);
    if let Some([first, _]) = matching.map(|violation| &mut violation.contradiction[..]) {
        first.event = written_at(history, first).unwrap_or(first.event);
    }
}

fn installs_snapshot(changes: &[Change]) -> bool {
    changes.iter().any(|change| matches!(change, Change::Snapshot(_)))
}

/// Whether one mistake explains both: the same rule is to blame, or the later guarantee depends on the first.
fn leads_to(first: &Violation, later: &Violation) -> bool {
    let spoils_logs = first.guarantee == Guarantee::ElectionSafety || first.guarantee.is_about_logs();
    let needs_logs = later.guarantee == Guarantee::CommitsNeverFall || later.guarantee.is_about_logs();
    first.rule.is_some() && first.rule == later.rule || spoils_logs && needs_logs
}

/// The event in which the server wrote the entry that the step `has` refers to.
fn written_at(history: &History, has: &Step) -> Option<u32> {
    let Fact::Has { index, .. } = has.fact else { return None };
    let writes = |change: &Change| matches!(*change, Change::Log(slot) if history.log_change(slot).0.keeps < index);
    (0..=has.event).rev().find(|&event| {
        let event = event as usize;
        history.events()[event].server == has.server && history.changes(event).iter().any(writes)
    })
}

type CauseChain = (Vec<Step>, Option<Rule>);

/// `logs_differ` says whether Log Matching is broken too, perhaps later.
fn cause(history: &History, violation: &Violation, earlier: &[Violation], logs_differ: bool) -> CauseChain {
    let last = violation.contradiction.last().copied();
    let inherited = |guarantee: Guarantee| -> Option<CauseChain> {
        let cause = earlier.iter().find(|violation| violation.guarantee == guarantee)?;
        let steps = cause.led_to.iter().chain(&cause.contradiction).copied();
        Some((steps.collect(), cause.rule))
    };
    let two_leaders = || inherited(Guarantee::ElectionSafety);
    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, [first, second]) => two_leaders_of_a_term(history, first, second),
        (Guarantee::OneVotePerTerm, [first, second]) => voted_twice(history, first, second),
        (Guarantee::LeaderCompleteness, [committed, lacks]) => lost_entry(history, committed, lacks),
        (Guarantee::StateMachineSafety, [first, second]) => inherited(Guarantee::LeaderCompleteness)
            .or_else(two_leaders)
            .or_else(|| inherited(Guarantee::LeaderAppendOnly))
            .unwrap_or_else(|| committed_differently(history, first, second, logs_differ)),
        (Guarantee::LogMatching, _) => two_leaders()
            .or_else(|| inherited(Guarantee::LeaderAppendOnly))
            .unwrap_or((Vec::new(), Some(Rule::CheckPreviousEntry))),
        (Guarantee::LeaderAppendOnly, [removed]) => {
            two_leaders().unwrap_or_else(|| (Vec::new(), overwritten_by_another(history, removed)))
        }
        (Guarantee::TermsNeverFall, _) => {
            let restart = last.and_then(|last| last_restart(history, last.server, 0, last.event));
            match restart {
                // The term and the vote are saved together.
                Some(restart) => (vec![restart], Some(Rule::PersistVote)),
                None => (Vec::new(), Some(Rule::RefuseLowerTerm)),
            }
        }
        (Guarantee::CommitsNeverFall, [fell]) => (Vec::new(), removed_committed(history, fell)),
        _ => (Vec::new(), None),
    }
}

/// Why a server removed committed entries, if that is how its commit index fell.
fn removed_committed(history: &History, fell: &Step) -> Option<Rule> {
    let changes = history.changes(fell.event as usize);
    changes
        .iter()
        .find(|it| matches!(**it, Change::Log(slot) if history.log_change(slot).0.removes_from.is_some()))?;
    let is_received = |it: &&Flight| it.arrived && it.message.to == Some(fell.server) && it.ended <= fell.event;
    let received = history.messages().iter().filter(is_received);
    let request = received.max_by_key(|flight| flight.ended);
    match request.map(|flight| (flight.message.kind, flight.message.index)) {
        Some((MessageKind::InstallSnapshot, _)) => Some(Rule::KeepMatchingSuffix),
        _ if installs_snapshot(changes) => Some(Rule::KeepMatchingSuffix),
        Some((_, None)) => None,
        _ => Some(Rule::TruncateOnlyOnConflict),
    }
}

/// The last restart of a server between two events.
fn last_restart(history: &History, server: ServerId, after: u32, until: u32) -> Option<Step> {
    let mut events = (after..=until).rev();
    let event = events.find(|&event| {
        let happened = history.events().get(event as usize);
        let is_here = happened.is_some_and(|event| event.server == server);
        is_here && history.changes(event as usize).contains(&Change::Started)
    })?;
    // The first start is not a restart.
    let has_run = history.events()[..event as usize]
        .iter()
        .any(|event| event.server == server);
    let state = history.state(event as usize + 1);
    let Server { term, vote, .. } = *state.server(server);
    let fact = Fact::Restarted { term, vote };
    has_run.then_some(Step { event, server, fact })
}

fn voted_twice(history: &History, first: &Step, second: &Step) -> CauseChain {
    let Fact::Voted { term, candidate } = first.fact else {
        return (Vec::new(), None);
    };
    // A restart after which the server still knows its vote is not to blame.
    let kept = Fact::Restarted {
        term: Some(term),
        vote: Vote::For(candidate),
    };
    let restart = last_restart(history, first.server, first.event + 1, second.event);
    let restart = restart.filter(|restart| restart.fact != kept || !history.restates_votes);
    let state = history.state(first.event as usize + 1);
    let then = state.server(first.server);
    // A candidate that asks for votes has voted for itself, whether it remembers that or not.
    let own = candidate == first.server && then.vote != Vote::For(candidate);
    let rule = match restart {
        _ if then.term < Some(term) => Rule::AdoptHigherTerm,
        Some(_) => Rule::PersistVote,
        None if own => Rule::RecordOwnVote,
        None => Rule::OneVotePerTerm,
    };
    let steps = [Some(*first), restart, Some(*second)];
    (steps.into_iter().flatten().collect(), Some(rule))
}

/// The votes cast in one term.
#[derive(Default)]
struct Election {
    /// In the order in which they were cast, without duplicates.
    votes: Vec<Step>,
}

impl Election {
    fn of(history: &History, term: u64, until: u32) -> Election {
        let mut election = Election::default();
        let mut state = State::new(history.servers().len());
        while state.position() <= until as usize && state.advance(history) {
            let event = state.position() - 1;
            let server = history.events()[event].server;
            let now = state.server(server);
            if let (Some(now), Vote::For(candidate)) = (now.term, now.vote)
                && now == term
            {
                election.add(event as u32, server, term, candidate);
            }
            for change in history.changes(event) {
                let Change::Sent(id) = change else { continue };
                let message = &history.messages()[id.0 as usize].message;
                if let Some(candidate) = vote_in(message, term) {
                    election.add(event as u32, server, term, candidate);
                }
            }
        }
        election
    }

    fn add(&mut self, event: u32, server: ServerId, term: u64, candidate: ServerId) {
        let fact = Fact::Voted { term, candidate };
        if !self.votes.iter().any(|vote| (vote.server, vote.fact) == (server, fact)) {
            self.votes.push(Step { event, server, fact });
        }
    }

    fn vote_of(&self, voter: ServerId, candidate: ServerId) -> Option<&Step> {
        self.for_candidate(candidate).find(|vote| vote.server == voter)
    }

    fn for_candidate(&self, leader: ServerId) -> impl Iterator<Item = &Step> {
        let is_for = move |vote: &&Step| matches!(vote.fact, Fact::Voted { candidate, .. } if candidate == leader);
        self.votes.iter().filter(is_for)
    }
}

/// The candidate that a message votes for in this term, if any.
fn vote_in(message: &Message, term: u64) -> Option<ServerId> {
    let candidate = match message.kind {
        MessageKind::RequestVote => message.from,
        MessageKind::RequestVoteReply if message.accepts == Some(true) => message.to,
        _ => None,
    };
    candidate.filter(|_| message.term == Some(term))
}

pub(crate) fn voters(history: &History, server: &Server) -> Vec<ServerId> {
    match server.members {
        Some(members) => history.members()[members as usize].voters.clone(),
        None => (0..history.servers().len()).map(|slot| ServerId(slot as u16)).collect(),
    }
}

fn two_leaders_of_a_term(history: &History, first: &Step, second: &Step) -> CauseChain {
    let Fact::Elected { term } = second.fact else {
        return (Vec::new(), None);
    };
    let election = Election::of(history, term, second.event);
    for leader in [second, first] {
        if let Some(cause) = elected_by_minority(history, &election, term, leader) {
            return cause;
        }
    }
    for vote in election.for_candidate(first.server) {
        if let Some(other) = election.vote_of(vote.server, second.server) {
            let (earlier, later) = if vote.event <= other.event {
                (vote, other)
            } else {
                (other, vote)
            };
            return voted_twice(history, earlier, later);
        }
    }
    // A candidate voted for its rival but still counted its own vote.
    for (leader, other) in [(first, second), (second, first)] {
        if let Some(vote) = election.vote_of(leader.server, other.server) {
            return (vec![*vote], Some(Rule::RecordOwnVote));
        }
    }
    // Both have a majority and nobody voted twice, so they disagree about who the voters are.
    let has_joint = history.members().iter().any(|members| !members.old_voters.is_empty());
    let rule = if has_joint {
        Rule::OverlappingMajorities
    } else if history.members().len() > 1 {
        Rule::ConfigurationWhenAppended
    } else {
        Rule::OneVotePerTerm
    };
    (election.votes, Some(rule))
}

/// Explains a leader that was elected without a majority, as far as the trace reports votes.
fn elected_by_minority(history: &History, election: &Election, term: u64, leader: &Step) -> Option<CauseChain> {
    let state = history.state(leader.event as usize + 1);
    let voters = voters(history, state.server(leader.server));
    let had = election.for_candidate(leader.server);
    let had = had.filter(|vote| vote.event <= leader.event && vote.server != leader.server);
    // The leader's own vote may be missing from the trace.
    let had = 1 + had.filter(|vote| voters.contains(&vote.server)).count();
    let silent = voters.iter().filter(|&&id| is_silent(state.server(id))).count();
    if (had + silent) * 2 > voters.len() || !reports_votes(history) {
        return None;
    }
    let fact = Fact::Counted {
        had: had as u32,
        voters: voters.len() as u32,
    };
    let mut steps: Vec<Step> = election.for_candidate(leader.server).copied().collect();
    steps.push(Step { fact, ..*leader });
    let replies = || {
        let received = history.messages().iter().filter(|flight| {
            flight.arrived && flight.ended <= leader.event && flight.message.to == Some(leader.server)
        });
        received.filter(|flight| is_grant(&flight.message))
    };
    let in_term = replies().filter(|flight| flight.message.term == Some(term)).count();
    let candidacy = election.for_candidate(leader.server).map(|vote| vote.event).min();
    let is_late = |flight: &Flight| flight.message.term < Some(term) && Some(flight.ended) >= candidacy;
    let rule = if had * 2 == voters.len() {
        Rule::Majority
    } else if (in_term + 1) * 2 > voters.len() {
        Rule::DistinctVotes
    } else if replies().any(is_late) {
        Rule::MatchVoteTerm
    } else {
        Rule::Majority
    };
    Some((steps, Some(rule)))
}

/// Whether any server is known to have voted for another one.
fn reports_votes(history: &History) -> bool {
    let votes_for_another = |event: usize| {
        let server = history.events()[event].server;
        let is_for_another = |change: &Change| matches!(change, Change::Vote(Some(candidate)) if *candidate != server);
        history.changes(event).iter().any(is_for_another)
    };
    history.messages().iter().any(|flight| is_grant(&flight.message))
        || (0..history.events().len()).any(votes_for_another)
}

/// Whether the trace says nothing about a server, whose file may be missing.
fn is_silent(server: &Server) -> bool {
    server.role == Role::Unknown && server.log.last_index() == 0
}

fn is_grant(message: &Message) -> bool {
    message.kind == MessageKind::RequestVoteReply && message.accepts == Some(true)
}

/// Why a later leader lacks a committed entry.
fn lost_entry(history: &History, committed: &Step, lacks: &Step) -> CauseChain {
    let (&Fact::Committed { index, entry, in_term }, Fact::Lacks { .. }) = (&committed.fact, lacks.fact) else {
        return (Vec::new(), None);
    };
    let state = history.state(committed.event as usize + 1);
    let committer = state.server(committed.server);
    // The last entry that was committed with it must be of the leader's own term (§5.4.2), and on a majority.
    let last = committer.commit.unwrap_or(index).min(committer.log.last_index());
    let last_entry = committer.log.get(last).unwrap_or(entry);
    let last_term = history.entry(last_entry).term;
    if committer.role == Role::Leader && last_term.is_some() && last_term < in_term {
        return (Vec::new(), Some(Rule::CommitOwnTermOnly));
    }
    let holders = holders(history, committed, index, entry);
    if let Some(cause) = counted_wrongly(history, committed, &state, last, last_entry) {
        return cause;
    }
    if let Some(step) = accepted_late(history, committed, &holders) {
        return (vec![step], Some(Rule::RefuseLowerTerm));
    }
    if let Some(lost) = removed(history, &holders, committed, lacks.event) {
        return lost;
    }
    elected_without(history, lacks, &holders)
}

/// The voters that had the entry at any time until it was committed.
fn holders(history: &History, committed: &Step, index: u64, entry: EntryId) -> Vec<ServerId> {
    let state = history.state(committed.event as usize + 1);
    let mut holders = voters(history, state.server(committed.server));
    let had = first_written(history, committed.event, index, entry);
    holders.retain(|&id| had[usize::from(id.0)].is_some() || has(history, state.server(id), index, entry));
    holders
}

/// For each server, the event in which it first had the entry.
fn first_written(history: &History, until: u32, index: u64, entry: EntryId) -> Vec<Option<u32>> {
    let mut first = vec![None; history.servers().len()];
    for event in 0..=until {
        let server = usize::from(history.events()[event as usize].server.0);
        for change in history.changes(event as usize) {
            let Change::Log(slot) = *change else { continue };
            let (change, entries) = history.log_change(slot);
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

fn has(history: &History, server: &Server, index: u64, entry: EntryId) -> bool {
    let mine = server.log.get(index);
    index <= server.log.base() || mine.is_some_and(|mine| history.are_same(mine, entry))
}

/// Detects an entry that was committed before a majority had it.
fn counted_wrongly(
    history: &History,
    committed: &Step,
    state: &State,
    index: u64,
    entry: EntryId,
) -> Option<CauseChain> {
    let voters = voters(history, state.server(committed.server));
    let silent = voters.iter().filter(|&&id| is_silent(state.server(id))).count();
    let had = holders(history, committed, index, entry).len();
    if (had + silent) * 2 > voters.len() {
        return None;
    }
    let fact = Fact::Counted {
        had: had as u32,
        voters: voters.len() as u32,
    };
    let counted = Step { fact, ..*committed };
    if let Some(step) = acknowledged_without(history, committed, index, entry) {
        return Some((vec![step, counted], Some(Rule::AcknowledgeOnlyTheRequest)));
    }
    let mut others = (0..state.servers().len()).map(|slot| ServerId(slot as u16));
    let has_learner = others.any(|id| {
        let server = state.server(id);
        !voters.contains(&id) && server.log.last_index() > 0 && has(history, server, index, entry)
    });
    let rule = if has_learner {
        Rule::OnlyVotersCount
    } else if had * 2 == voters.len() || answered_by_minority(history, committed, &voters, (index, entry)) {
        Rule::Majority
    } else {
        Rule::HintIsNotMatch
    };
    Some((vec![counted], Some(rule)))
}

/// Whether fewer than a majority have replied since the leader had the entry, not counting acknowledgements of earlier
/// entries. Without messages, the other commits decide.
fn answered_by_minority(
    history: &History,
    committed: &Step,
    voters: &[ServerId],
    (index, entry): (u64, EntryId),
) -> bool {
    let since = first_written(history, committed.event, index, entry)[usize::from(committed.server.0)];
    let is_reply = |flight: &&Flight| flight.message.kind == MessageKind::AppendEntriesReply;
    let replies = history.messages().iter().filter(is_reply);
    let knows_replies = replies.clone().next().is_some();
    let has_answered = |voter: &&ServerId| {
        replies.clone().any(|flight| {
            let message = &flight.message;
            let is_from = (message.from, message.to) == (Some(**voter), Some(committed.server));
            let is_about_earlier = message.accepts == Some(true) && message.index.is_some_and(|last| last < index);
            is_from
                && !is_about_earlier
                && flight.arrived
                && (since..=Some(committed.event)).contains(&Some(flight.ended))
        })
    };
    let answered = voters.iter().filter(has_answered).count();
    match knows_replies {
        true => (answered + 1) * 2 <= voters.len(),
        false => often_commits_early(history),
    }
}

/// Whether at least a quarter of all commits come before a majority has the entry. A wrong majority causes that all the
/// time, but a wrong match index only after a rejection.
fn often_commits_early(history: &History) -> bool {
    let (mut state, mut early, mut all) = (history.state(0), 0, 0);
    while state.advance(history) {
        let event = state.position() - 1;
        let leader = state.server(history.events()[event].server);
        if let (Role::Leader, Some(index)) = (leader.role, leader.commit)
            && history.changes(event).contains(&Change::Commit(index))
            && let Some(entry) = leader.log.get(index)
        {
            let voters = voters(history, leader);
            let has_entry = |id: &&ServerId| has(history, state.server(**id), index, entry);
            let had = voters.iter().filter(has_entry).count();
            (early, all) = (early + u64::from(had * 2 <= voters.len()), all + 1);
        }
    }
    early > 1 && early * 4 >= all
}

/// Finds a server that accepted the committed entry although it knew a later term than the sending leader's.
fn accepted_late(history: &History, committed: &Step, holders: &[ServerId]) -> Option<Step> {
    let Fact::Committed { index, entry, in_term } = committed.fact else {
        return None;
    };
    let mut state = State::new(history.servers().len());
    while state.position() <= committed.event as usize {
        let event = state.position();
        let server = history.events()[event].server;
        let had = state.server(server).log.get(index);
        state.advance(history);
        let now = state.server(server);
        let has = now.log.get(index);
        if has != had
            && has.is_some_and(|has| history.are_same(has, entry))
            && now.role != Role::Down
            && now.term > in_term
            && holders.contains(&server)
        {
            let fact = Fact::Has {
                index,
                entry,
                previous: None,
            };
            let event = event as u32;
            return Some(Step { event, server, fact });
        }
    }
    None
}

/// Finds a server that had the committed entry but removed it before the leader was elected.
fn removed(history: &History, holders: &[ServerId], committed: &Step, until: u32) -> Option<CauseChain> {
    let Fact::Committed { index, entry, .. } = committed.fact else {
        return None;
    };
    // The leader can learn of the acknowledgement after its sender has removed the entry.
    let then = history.state(committed.event as usize + 1);
    let had_removed = |id: &ServerId| !has(history, then.server(*id), index, entry);
    let mut state = if holders.iter().any(had_removed) {
        history.state(0)
    } else {
        then.clone()
    };
    let mut request: Vec<Option<Message>> = vec![None; history.servers().len()];
    while state.position() <= until as usize {
        let event = state.position();
        let server = history.events()[event].server;
        let before = state.server(server);
        let (role, term, last) = (before.role, before.term, before.log.last_index());
        let had = before.log.get(index).is_some_and(|mine| history.are_same(mine, entry));
        state.advance(history);
        let mut has_started = false;
        for change in history.changes(event) {
            match change {
                Change::Received(id) => {
                    request[usize::from(server.0)] = Some(history.messages()[id.0 as usize].message);
                }
                Change::Started => has_started = true,
                _ => (),
            }
        }
        let now = state.server(server);
        let has = now.log.get(index).is_some_and(|mine| history.are_same(mine, entry));
        if !had || has || index <= now.log.base().max(now.snapshot) || !holders.contains(&server) {
            continue;
        }
        if event <= committed.event as usize && !had_removed(&server) {
            continue;
        }
        let first = (1..=index).rev().take_while(|&at| now.log.get(at).is_none()).last();
        let removed = Step {
            event: event as u32,
            server,
            fact: Fact::Removed {
                first: first.unwrap_or(index),
                last,
            },
        };
        let request = request[usize::from(server.0)];
        let rule = if has_started || now.role == Role::Down || role == Role::Down {
            Rule::PersistBeforeAcknowledge
        } else if request.is_some_and(|request| request.kind == MessageKind::InstallSnapshot) {
            Rule::KeepMatchingSuffix
        } else if request.is_some_and(|request| request.term.is_some() && request.term < term) {
            Rule::RefuseLowerTerm
        } else if now.log.get(index).is_none() {
            Rule::TruncateOnlyOnConflict
        } else {
            // Another leader's entry replaced it, so that leader was elected without it.
            continue;
        };
        return Some((vec![removed], Some(rule)));
    }
    None
}

/// Finds a server that acknowledged the entry without having it.
fn acknowledged_without(history: &History, committed: &Step, index: u64, entry: EntryId) -> Option<Step> {
    let (until, Fact::Committed { in_term, .. }) = (committed.event, committed.fact) else {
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
        let (Some(event), Some(server)) = (flight.sent.filter(|&sent| sent <= until), flight.message.from) else {
            continue;
        };
        let state = history.state(event as usize + 1);
        let log = &state.server(server).log;
        if index > log.base() && !log.get(index).is_some_and(|mine| history.are_same(mine, entry)) {
            let fact = Fact::AcknowledgedWithout { index };
            return Some(Step { event, server, fact });
        }
    }
    None
}

/// Explains why servers that had the entry voted for a candidate without it.
fn elected_without(history: &History, lacks: &Step, holders: &[ServerId]) -> CauseChain {
    let state = history.state(lacks.event as usize + 1);
    let Some(term) = state.server(lacks.server).term else {
        return (Vec::new(), None);
    };
    let last = |state: &State, server: ServerId| {
        let log = &state.server(server).log;
        let term = log.get(log.last_index()).and_then(|id| history.entry(id).term);
        (term, log.last_index())
    };
    let election = Election::of(history, term, lacks.event);
    // An entry can be committed after the election of a leader that lacks it.
    let is_election = |&event: &u32| {
        let event = event as usize;
        history.events()[event].server == lacks.server && history.changes(event).contains(&Change::Role(Role::Leader))
    };
    let event = (0..=lacks.event).rfind(is_election);
    let event = event.filter(|&it| history.state(it as usize + 1).server(lacks.server).term == Some(term));
    let elected = Step {
        event: event.unwrap_or(lacks.event),
        ..*lacks
    };
    if let Some(cause) = elected_by_minority(history, &election, term, &elected) {
        return cause;
    }
    let candidacy = election.for_candidate(lacks.server).map(|vote| vote.event).min();
    let theirs = last(&history.state(candidacy.unwrap_or(lacks.event) as usize), lacks.server);
    for vote in election.for_candidate(lacks.server) {
        if vote.server == lacks.server || !holders.contains(&vote.server) {
            continue;
        }
        let before = history.state(vote.event as usize);
        let mine = last(&before, vote.server);
        if mine > theirs {
            let is_longer = mine.0 > theirs.0 && mine.1 <= theirs.1;
            let rule = if is_longer && !votes_for_shorter_log(history) {
                Rule::CompareTermFirst
            } else {
                Rule::LogUpToDate
            };
            return (vec![*vote], Some(rule));
        }
        // The voter did not have the entry yet. It accepted the entry later, from a leader with a lower term.
        let after = history.state(vote.event as usize + 1);
        let rule = if after.server(vote.server).term < Some(term) {
            Rule::AdoptHigherTerm
        } else {
            Rule::RefuseLowerTerm
        };
        return (vec![*vote], Some(rule));
    }
    // No voter had the entry: the leader was elected by different servers from those that committed it.
    let has_changed = history.members().len() > 1;
    let rule = if has_changed {
        Rule::OwnTermBeforeMembership
    } else {
        Rule::LogUpToDate
    };
    (Vec::new(), Some(rule))
}

/// Whether any server votes for a candidate whose log is behind its own by every measure.
fn votes_for_shorter_log(history: &History) -> bool {
    let mut state = history.state(0);
    while state.advance(history) {
        let event = state.position() - 1;
        let voter = state.server(history.events()[event].server);
        let last_term = |server: &Server| history.entry(server.log.get(server.log.last_index())?).term;
        let is_new_vote = |change: &Change| matches!(change, Change::Vote(_) | Change::Term(_));
        if let Vote::For(id) = voter.vote
            && history.changes(event).iter().any(is_new_vote)
            && let candidate = state.server(id)
            && (candidate.role, candidate.term) == (Role::Candidate, voter.term)
            && candidate.log.last_index() < voter.log.last_index()
            && last_term(candidate) <= last_term(voter)
        {
            return true;
        }
    }
    false
}

/// Explains two different committed entries when no leader is known to have lacked one: either a follower committed too
/// much, or one of two leaders committed too early.
fn committed_differently(history: &History, first: &Step, second: &Step, logs_differ: bool) -> CauseChain {
    let is_follower = |step: &&Step| {
        let state = history.state(step.event as usize + 1);
        state.server(step.server).role != Role::Leader
    };
    let Some(follower) = [second, first].into_iter().find(is_follower) else {
        let too_early = |leader: &Step| {
            let Fact::Committed { index, entry, .. } = leader.fact else {
                return None;
            };
            counted_wrongly(history, leader, &history.state(leader.event as usize + 1), index, entry)
        };
        return [second, first].into_iter().find_map(too_early).unwrap_or_default();
    };
    let Fact::Committed { index, entry, in_term } = follower.fact else {
        return (Vec::new(), None);
    };
    let has = Step {
        fact: Fact::Has {
            index,
            entry,
            previous: None,
        },
        ..*follower
    };
    let written = written_at(history, &has).map(|event| Step { event, ..has });
    let rule = match accepted_after(history, follower, index, in_term).unwrap_or(logs_differ) {
        true => Rule::CheckPreviousEntry,
        false => Rule::BoundCommitByMatch,
    };
    (written.into_iter().collect(), Some(rule))
}

/// Whether the follower has accepted a request of this term that begins after the index. `None` if the trace has no
/// requests.
fn accepted_after(history: &History, follower: &Step, index: u64, term: Option<u64>) -> Option<bool> {
    let is_request =
        |it: &&Flight| it.arrived && it.message.kind == MessageKind::AppendEntries && it.message.index.is_some();
    history.messages().iter().find(is_request)?;
    let mut is_unanswered = false;
    let events = (0..history.events().len()).filter(|&event| history.events()[event].server == follower.server);
    'events: for event in events {
        for change in history.changes(event) {
            let (Change::Received(id) | Change::Sent(id)) = change else {
                continue;
            };
            let message = &history.messages()[id.0 as usize].message;
            match (change, message.kind) {
                (Change::Received(_), _) if event > follower.event as usize => break 'events,
                (Change::Received(_), MessageKind::AppendEntries) => {
                    is_unanswered = message.index >= Some(index) && (message.term.is_none() || message.term == term);
                }
                (Change::Sent(_), MessageKind::AppendEntriesReply) => {
                    if is_unanswered && message.accepts != Some(false) {
                        return Some(true);
                    }
                    is_unanswered = false;
                }
                _ => (),
            }
        }
    }
    Some(is_unanswered)
}

/// A leader only removes its own entries if it accepts those of an earlier leader, or if it writes over them itself.
fn overwritten_by_another(history: &History, removed: &Step) -> Option<Rule> {
    let Fact::Removed { first, .. } = removed.fact else {
        return None;
    };
    let state = history.state(removed.event as usize + 1);
    let leader = state.server(removed.server);
    let new = leader.log.get(first)?;
    (history.entry(new).term < leader.term).then_some(Rule::RefuseLowerTerm)
}
