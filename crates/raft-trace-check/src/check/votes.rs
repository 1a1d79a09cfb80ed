//! Checks that a server's term never decreases, and that it votes for at most one candidate in each term.
//!
//! A correct server can appear to break these rules in two ways:
//!
//! - It crashes before saving a new term or vote. That is harmless unless the term or vote was *promised*, meaning that
//!   another server can rely on it. Promises are read from the messages that a server sends. If the trace has no
//!   election messages, they are also inferred from the servers' states.
//! - It logs one state change in two lines: first `term 5, vote S1`, where the vote is left over from term 4, and then
//!   `term 5, vote S2`. The state in the first line is *half changed*.
//!
//! Where the trace cannot tell these cases from a bug, the checker raises a `Doubt` instead of reporting a violation.

use super::{Checker, step};
use crate::doubt::Doubt;
use crate::history::{Change, Flight, History, MessageKind, Role, ServerId, Vote};
use crate::violation::{Fact, Guarantee};

/// The longest time between two lines that a server writes without releasing its lock.
const AT_ONCE_US: u64 = 2_000;
/// The most lines that other servers write between those two.
const AT_ONCE_EVENTS: usize = 32;

/// A server's vote in one term. `Checker::votes` holds these by voter and term.
#[derive(Clone, Copy, Debug)]
pub(super) struct CastVote {
    candidate: ServerId,
    event: u32,
    /// Whether another server relies on this vote.
    is_promised: bool,
    /// Why the vote may not count.
    doubt: Option<Doubt>,
}

/// The terms and votes that a server has promised to other servers.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Promises {
    /// The highest term in which the server has promised something.
    term: u64,
    /// The term and candidate of the last vote that the server granted.
    granted: Option<(u64, ServerId)>,
    /// Whether the server has started and has not reported a different term since.
    awaits_term_after_start: bool,
}

/// Whether the server's next line follows immediately and changes only its role or vote, completing this event's state
/// change.
pub(crate) fn is_completed_at_once(history: &History, event: u32) -> bool {
    let this = history.events()[event as usize];
    let next_by_same_server = history
        .events()
        .iter()
        .enumerate()
        .skip(event as usize + 1)
        .take(AT_ONCE_EVENTS)
        .take_while(|(_, next)| next.at_us - this.at_us <= AT_ONCE_US)
        .find(|(_, next)| next.server == this.server);
    let Some((next, _)) = next_by_same_server else {
        return false;
    };

    let changes = history.changes(next);
    let completes =
        |change: &Change| matches!(change, Change::Role(Role::Follower | Role::Candidate) | Change::Vote(_));
    !changes.is_empty() && changes.iter().all(completes)
}

impl Checker {
    /// Checks that the term does not decrease. A restart may lose a term that no other server was told about.
    pub(super) fn check_term(&mut self, event: u32, id: ServerId, before: Option<u64>, changes: &[Change]) {
        if changes.contains(&Change::Started) {
            self.record_mut(id).promises.awaits_term_after_start = true;
            self.forget_unpromised_votes(id, changes);
        }
        let (Some(from), Some(to)) = (before, self.state.server(id).term) else {
            return;
        };
        if from == to {
            return;
        }

        // The first new term after a start must reach the promised term. Any other must reach the previous term.
        let promises = &mut self.record_mut(id).promises;
        let is_first_after_start = std::mem::take(&mut promises.awaits_term_after_start);
        let term_min = if is_first_after_start { promises.term } else { from };
        if to < term_min {
            let fact = Fact::TermFell {
                from: from.max(term_min),
                to,
            };
            self.report_violation(Guarantee::TermsNeverFall, event, vec![step(event, id, fact)]);
        } else if to < from && !self.has_vote_messages {
            // The restart has lost a term, and only messages could show that it was never promised.
            self.raise_doubt(Doubt::Unsaved, event);
        }
    }

    /// Forgets the votes that a restarting server was allowed to lose. Without election messages, the trace does not
    /// show whether anyone relied on them, so they are kept but marked as doubtful.
    fn forget_unpromised_votes(&mut self, id: ServerId, changes: &[Change]) {
        let current = self.state.server(id);
        let has_no_vote = changes.contains(&Change::Vote(None));
        let term_without_vote = if has_no_vote { current.term } else { None };
        self.votes.retain(|&(voter, term), vote| {
            // A candidate must save its new term and its own vote together. If the term has survived the restart, the
            // crash does not excuse the loss of that vote.
            let should_have_survived = vote.candidate == id && term_without_vote == Some(term);
            if voter != id || vote.is_promised || should_have_survived {
                return true;
            }
            if self.has_vote_messages {
                return false;
            }
            vote.doubt = Some(Doubt::Unsaved);
            true
        });
    }

    /// Records an event's promises, and checks the votes that its messages and its new state show.
    pub(super) fn check_votes(&mut self, event: u32, id: ServerId, history: &History) {
        let changes = history.changes(event as usize);
        for change in changes {
            match *change {
                Change::Sent(message) => {
                    self.check_sent_message(event, id, &history.messages()[message.0 as usize], history);
                }
                Change::Log(_) | Change::Role(Role::Leader) if !self.has_vote_messages => {
                    self.record_implied_promise(id, changes);
                }
                _ => (),
            }
        }

        let affects_vote = |change: &Change| matches!(change, Change::Term(_) | Change::Vote(_));
        if changes.iter().any(affects_vote) {
            self.check_reported_vote(event, id, changes);
        }
    }

    /// Without messages, a running server has promised any term in which it leads or accepts entries.
    fn record_implied_promise(&mut self, id: ServerId, changes: &[Change]) {
        let current = self.state.server(id);
        let is_running = current.role != Role::Down && !changes.contains(&Change::Started);
        if let Some(term) = current.term
            && is_running
        {
            self.record_promise(id, term);
        }
    }

    /// Records the vote that a message casts, if any, and the term that it promises. A rejection promises nothing, and
    /// an acknowledgement promises only the acknowledged entry's term.
    fn check_sent_message(&mut self, event: u32, id: ServerId, flight: &Flight, history: &History) {
        let message = &flight.message;
        let Some(term) = message.term.or(self.state.server(id).term) else {
            return;
        };
        let accepts = message.accepts == Some(true);
        let promised = match (message.kind, message.to) {
            (MessageKind::RequestVote, _) => {
                // A candidate may request votes even though it has voted for another server.
                let has_voted_for_rival = matches!(self.state.server(id).vote, Vote::For(candidate) if candidate != id);
                if !has_voted_for_rival {
                    self.record_vote(event, id, term, id, None);
                }
                // etcd may request votes before saving its term, because it counts its own vote only after saving.
                if history.sends_are_queued { None } else { Some(term) }
            }
            (MessageKind::RequestVoteReply, Some(candidate)) if accepts => {
                self.record_mut(id).promises.granted = Some((term, candidate));
                self.record_vote(event, id, term, candidate, None);
                Some(term)
            }
            (MessageKind::AppendEntries | MessageKind::InstallSnapshot, _) => Some(term),
            (MessageKind::AppendEntriesReply, _) if accepts => {
                let entry = message.index.and_then(|index| self.state.server(id).log.get(index));
                entry.and_then(|entry| history.entry(entry).term)
            }
            _ => None,
        };

        // etcd logs a message when it is queued, so only its arrival proves that it left.
        if let Some(term) = promised
            && (flight.arrived || !history.sends_are_queued)
        {
            self.record_promise(id, term);
        }
    }

    /// Records that another server relies on this server's term and on its vote in that term.
    fn record_promise(&mut self, id: ServerId, term: u64) {
        let promises = &mut self.record_mut(id).promises;
        promises.term = promises.term.max(term);
        if let Some(cast) = self.votes.get_mut(&(id, term)) {
            cast.is_promised = true;
        }
    }

    /// Checks the vote in the server's state, after its term or vote has changed.
    fn check_reported_vote(&mut self, event: u32, id: ServerId, changes: &[Change]) {
        let server = self.state.server(id);
        let (Vote::For(candidate), Some(term)) = (server.vote, server.term) else {
            return;
        };
        // A buggy server may vote without adopting the candidate's term. Its reply has already been recorded as a vote
        // in that later term, so the same vote must not count in the server's own term too.
        let granted = self.servers[usize::from(id.0)].promises.granted;
        if granted.is_some_and(|(in_term, to)| to == candidate && in_term > term) {
            return;
        }

        // A line that is written in the middle of a state change can show the new term with the old term's vote.
        let is_carried_over = !changes.contains(&Change::Vote(Some(candidate)));
        let is_unasked = self.is_unasked_vote(id, term, candidate);
        let doubt = (is_carried_over && is_unasked).then_some(Doubt::HalfChanged);
        self.record_vote(event, id, term, candidate, doubt);

        // Without messages, a vote for another server is itself the evidence that the two have talked in this term.
        if !self.has_vote_messages && doubt.is_none() && candidate != id {
            self.record_promise(id, term);
            if self.state.server(candidate).term.is_some_and(|theirs| theirs >= term) {
                self.record_promise(candidate, term);
            }
        }
    }

    /// Whether the server has no visible reason to vote for `candidate` in `term`.
    fn is_unasked_vote(&self, id: ServerId, term: u64, candidate: ServerId) -> bool {
        let role = self.state.server(id).role;
        let is_half_changed = self.servers[usize::from(id.0)].is_half_changed;
        if candidate == id {
            // Only a candidate has a reason to vote for itself.
            return is_half_changed && !matches!(role, Role::Candidate | Role::Unknown);
        }

        // A vote for another server is suspect if the voter is campaigning itself, or if the other server has not
        // campaigned in this term.
        let candidates_vote = self.votes.get(&(candidate, term));
        let has_campaigned = candidates_vote.is_some_and(|vote| vote.candidate == candidate);
        role == Role::Candidate || (is_half_changed && !has_campaigned)
    }

    /// Records a vote. Contradicting an earlier vote is a violation, or only a doubt if that vote was in doubt.
    fn record_vote(&mut self, event: u32, id: ServerId, term: u64, candidate: ServerId, doubt: Option<Doubt>) {
        let new = CastVote {
            candidate,
            event,
            is_promised: false,
            doubt,
        };
        // The term's first vote is kept for later comparisons, unless it is in doubt.
        let known = self.votes.entry((id, term)).or_insert(new);
        let first = *known;
        if first.doubt.is_some() {
            *known = new;
        }
        if first.candidate == candidate {
            return;
        }

        match first.doubt {
            Some(Doubt::HalfChanged) => self.raise_doubt(Doubt::HalfChanged, first.event),
            Some(doubt) => self.raise_doubt(doubt, event),
            None => {
                let voted = |CastVote { event, candidate, .. }| step(event, id, Fact::Voted { term, candidate });
                self.report_violation(Guarantee::OneVotePerTerm, event, vec![voted(first), voted(new)]);
            }
        }
    }
}
