//! Explains two leaders in a term, a second vote, and a leader that was elected without a committed entry.
//!
//! The explanations work back from the violation, mostly through the votes of its term (an [`Election`]). Each returns
//! the steps that led to the violation, and the rule that was most likely broken.
//!
//! A [`Step`] is a fact about one server in one event, such as "S2 voted for S1 in term 3". Events are identified by
//! their index in the history. `history.state(event)` is the cluster's state just before an event.
//!
//! A term that the trace does not report is `None`, which compares as lower than any known term.

use raft_core::Rule;

use super::{CauseChain, is_silent, last_restart, voters};
use crate::history::{Change, History, Message, MessageKind, Role, ServerId, State, Vote};
use crate::quorum::is_majority;
use crate::violation::{Fact, Step};

/// Explains two elections in one term. Two majorities overlap, so either a leader had no majority, a server voted for
/// both, or the leaders disagree about the voters.
pub(super) fn explain_two_leaders(history: &History, first: &Step, second: &Step) -> CauseChain {
    let Fact::Elected { term } = second.fact else {
        return CauseChain::default();
    };
    let election = Election::of(history, term, second.event);
    for leader in [second, first] {
        if let Some(cause) = explain_minority_election(history, &election, term, leader) {
            return cause;
        }
    }

    if let Some((earlier, later)) = election.double_vote(first.server, second.server) {
        return explain_double_vote(history, earlier, later);
    }

    // A candidate voted for its rival but still counted its own vote.
    for (leader, other) in [(first, second), (second, first)] {
        if let Some(vote) = election.vote_of(leader.server, other.server) {
            return CauseChain::new(vec![*vote], Rule::RecordOwnVote);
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
    CauseChain::new(election.votes, rule)
}

/// Explains why a server forgot or ignored its `first` vote when it cast the `second`.
pub(super) fn explain_double_vote(history: &History, first: &Step, second: &Step) -> CauseChain {
    let Fact::Voted { term, candidate } = first.fact else {
        return CauseChain::default();
    };
    // A restart after which the server still knows its vote is not to blame. That can be seen only if the trace
    // reports votes at each start (`restates_votes`).
    let remembers_vote = Fact::Restarted {
        term: Some(term),
        vote: Vote::For(candidate),
    };
    let restart = last_restart(history, first.server, first.event + 1, second.event);
    let restart = restart.filter(|restart| restart.fact != remembers_vote || !history.restates_votes);

    let state = history.state_after(first.event);
    let voter = state.server(first.server);
    // A candidate that asks for votes has voted for itself, whether it remembers that or not.
    let forgot_own_vote = candidate == first.server && voter.vote != Vote::For(candidate);
    let rule = if voter.term < Some(term) {
        Rule::AdoptHigherTerm
    } else if restart.is_some() {
        Rule::PersistVote
    } else if forgot_own_vote {
        Rule::RecordOwnVote
    } else {
        Rule::OneVotePerTerm
    };
    let steps = [Some(*first), restart, Some(*second)];
    CauseChain::new(steps.into_iter().flatten().collect(), rule)
}

/// Explains how a leader was elected although it `lacks` a committed entry. `holders` are the voters that had the
/// entry.
pub(super) fn explain_incomplete_leader(history: &History, lacks: &Step, holders: &[ServerId]) -> CauseChain {
    let state = history.state_after(lacks.event);
    let Some(term) = state.server(lacks.server).term else {
        return CauseChain::default();
    };
    let election = Election::of(history, term, lacks.event);
    let elected = Step {
        event: election_event(history, lacks, term).unwrap_or(lacks.event),
        ..*lacks
    };
    if let Some(cause) = explain_minority_election(history, &election, term, &elected) {
        return cause;
    }

    // If the voters are the same, the electing majority includes a holder. That server's vote is the suspect.
    let is_from_holder = |vote: &&Step| vote.server != lacks.server && holders.contains(&vote.server);
    if let Some(vote) = election.for_candidate(lacks.server).find(is_from_holder) {
        let candidacy = election.candidacy(lacks.server).unwrap_or(lacks.event);
        let candidate_end = LogEnd::of(history, &history.state(candidacy as usize), lacks.server);
        return CauseChain::new(vec![*vote], rule_broken_by_voter(history, vote, term, &candidate_end));
    }

    // No voter had the entry: the leader was elected by different servers from those that committed it.
    let has_changed = history.members().len() > 1;
    let rule = if has_changed {
        Rule::OwnTermBeforeMembership
    } else {
        Rule::LogUpToDate
    };
    CauseChain::new(Vec::new(), rule)
}

/// The event in which the leader won `term`. It precedes `lacks` if the entry was committed after the election.
fn election_event(history: &History, lacks: &Step, term: u64) -> Option<u32> {
    let elected = Change::Role(Role::Leader);
    let event = (0..=lacks.event).rfind(|&event| history.changes_on(lacks.server, event).contains(&elected))?;
    (history.state_after(event).server(lacks.server).term == Some(term)).then_some(event)
}

/// The rule that a server broke by both storing the entry and voting for a candidate without it.
fn rule_broken_by_voter(history: &History, vote: &Step, term: u64, candidate_end: &LogEnd) -> Rule {
    let voter_end = LogEnd::of(history, &history.state(vote.event as usize), vote.server);
    if voter_end > *candidate_end {
        // The voter should have refused. It has either compared only the logs' lengths, or not compared them at all.
        let wins_by_length_only = voter_end.term > candidate_end.term && voter_end.index <= candidate_end.index;
        if wins_by_length_only && !votes_for_shorter_log(history) {
            return Rule::CompareTermFirst;
        }
        return Rule::LogUpToDate;
    }

    // The voter did not have the entry yet. It accepted the entry later, from a leader with a lower term.
    if history.state_after(vote.event).server(vote.server).term < Some(term) {
        Rule::AdoptHigherTerm
    } else {
        Rule::RefuseLowerTerm
    }
}

/// Explains a leader that was elected without a majority, as far as the trace reports votes.
fn explain_minority_election(history: &History, election: &Election, term: u64, leader: &Step) -> Option<CauseChain> {
    let state = history.state_after(leader.event);
    let voter_ids = voters(history, state.server(leader.server));
    let votes_from_others = election
        .for_candidate(leader.server)
        .filter(|vote| vote.event <= leader.event && vote.server != leader.server && voter_ids.contains(&vote.server))
        .count();
    // The leader's own vote may be missing from the trace.
    let vote_count = 1 + votes_from_others;

    // A server about which the trace says nothing may have voted too.
    let silent = voter_ids.iter().filter(|&&id| is_silent(state.server(id))).count();
    if is_majority(vote_count + silent, voter_ids.len()) || !reports_votes(history) {
        return None;
    }

    let fact = Fact::Counted {
        had: vote_count as u32,
        voters: voter_ids.len() as u32,
    };
    let mut steps: Vec<Step> = election.for_candidate(leader.server).copied().collect();
    steps.push(Step { fact, ..*leader });

    let rule = if vote_count * 2 == voter_ids.len() {
        // The leader took exactly half of the votes for a majority.
        Rule::Majority
    } else {
        rule_broken_by_counting(history, election, term, leader, voter_ids.len())
    };
    Some(CauseChain::new(steps, rule))
}

/// Finds the miscount that would give a leader its majority: counting each reply (plus its own vote) instead of each
/// voter, or counting replies from an earlier term.
fn rule_broken_by_counting(
    history: &History,
    election: &Election,
    term: u64,
    leader: &Step,
    voter_count: usize,
) -> Rule {
    let candidacy = election.candidacy(leader.server);
    let mut grants_in_term = 0;
    let mut has_stale_grant = false;
    for flight in history.messages() {
        let reply = &flight.message;
        let has_reached_leader = flight.arrived && flight.ended <= leader.event && reply.to == Some(leader.server);
        if !has_reached_leader || !is_grant(reply) {
            continue;
        }
        let is_during_campaign = candidacy.is_none_or(|start| flight.ended >= start);
        if reply.term == Some(term) {
            grants_in_term += 1;
        } else if reply.term < Some(term) && is_during_campaign {
            has_stale_grant = true;
        }
    }

    if is_majority(grants_in_term + 1, voter_count) {
        Rule::DistinctVotes
    } else if has_stale_grant {
        Rule::MatchVoteTerm
    } else {
        Rule::Majority
    }
}

/// A log's last entry. The greater one is more up to date: terms are compared first, and then indexes (§5.4.1).
#[derive(PartialEq, PartialOrd)]
struct LogEnd {
    term: Option<u64>,
    index: u64,
}

impl LogEnd {
    fn of(history: &History, state: &State, server: ServerId) -> LogEnd {
        let log = &state.server(server).log;
        let index = log.last_index();
        let term = log.get(index).and_then(|id| history.entry(id).term);
        LogEnd { term, index }
    }
}

/// The votes cast in one term.
#[derive(Default)]
struct Election {
    /// In the order in which they were cast, without duplicates.
    votes: Vec<Step>,
}

impl Election {
    /// Collects the votes up to the event `until`, from the servers' states and from their messages.
    fn of(history: &History, term: u64, until: u32) -> Election {
        let mut election = Election::default();
        let mut state = State::new(history.servers().len());
        while state.position() <= until as usize && state.advance(history) {
            let event = state.position() - 1;
            let server = history.events()[event].server;
            let voter = state.server(server);
            if let Vote::For(candidate) = voter.vote
                && voter.term == Some(term)
            {
                election.add(event as u32, server, term, candidate);
            }
            for change in history.changes(event) {
                let Change::Sent(id) = change else { continue };
                let message = history.message(*id);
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

    /// The event of the first vote for a candidate, which is usually its own.
    fn candidacy(&self, candidate: ServerId) -> Option<u32> {
        self.for_candidate(candidate).map(|vote| vote.event).min()
    }

    /// The votes of a server that voted for both candidates, the earlier one first.
    fn double_vote(&self, candidate: ServerId, rival: ServerId) -> Option<(&Step, &Step)> {
        self.for_candidate(candidate).find_map(|vote| {
            let other = self.vote_of(vote.server, rival)?;
            if vote.event <= other.event {
                Some((vote, other))
            } else {
                Some((other, vote))
            }
        })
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
    if message.term != Some(term) {
        return None;
    }
    match message.kind {
        MessageKind::RequestVote => message.from,
        MessageKind::RequestVoteReply if message.accepts == Some(true) => message.to,
        _ => None,
    }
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

fn is_grant(message: &Message) -> bool {
    message.kind == MessageKind::RequestVoteReply && message.accepts == Some(true)
}

/// Whether any server votes for a candidate whose log is shorter than its own and does not end in a later term.
/// Such a server does not even compare lengths.
fn votes_for_shorter_log(history: &History) -> bool {
    let mut state = history.state(0);
    while state.advance(history) {
        let event = state.position() - 1;
        let voter_id = history.events()[event].server;
        let voter = state.server(voter_id);
        let Vote::For(candidate_id) = voter.vote else { continue };
        // In a new term, a vote for the same candidate is a new vote too.
        let is_new_vote = |change: &Change| matches!(change, Change::Vote(_) | Change::Term(_));
        if !history.changes(event).iter().any(is_new_vote) {
            continue;
        }

        // The candidate's log may have changed if its campaign is already over.
        let candidate = state.server(candidate_id);
        if candidate.role != Role::Candidate || candidate.term != voter.term {
            continue;
        }
        let candidate_end = LogEnd::of(history, &state, candidate_id);
        let voter_end = LogEnd::of(history, &state, voter_id);
        if candidate_end.index < voter_end.index && candidate_end.term <= voter_end.term {
            return true;
        }
    }
    false
}
