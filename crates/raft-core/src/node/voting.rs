//! The voter's side of elections (§5.2, §5.4.1): deciding whether to grant a vote or a pre-vote.
//!
//! `self.rule(…)` is always true in correct Raft. The other branches are the bugs that switching a rule off introduces.

use core::cmp::Ordering;

use super::Node;
use crate::role::Role;
use crate::{Body, Command, HardState, Instant, NodeId, Position, Reason, Rule, Seq, Sink, Term, VoteDenial};

impl<C: Command> Node<C> {
    /// Figure 2, "RequestVote RPC, receiver implementation".
    pub(super) fn handle_request_vote(
        &mut self,
        now: Instant,
        candidate: NodeId,
        term: Term,
        last: Position,
        effects: &mut impl Sink<C>,
    ) {
        let denial = self.vote_denial(candidate, term, last);
        match denial {
            Some(by) => {
                effects.because(Reason::VoteDenied { to: candidate, by });
                if !self.rule(Rule::KeepTimerOnDeniedVote) {
                    self.reset_election_timer(now);
                }
            }
            None => {
                effects.because(Reason::VoteGranted { to: candidate, term });
                self.grant_vote(now, candidate, effects);
            }
        }

        // A granted vote must be durable before the candidate may count it (figure 2: "updated on stable storage before
        // responding to RPCs"). A denial promises nothing and is sent immediately.
        let written = self.persist_changes(effects);
        let granted = denial.is_none();
        let reply = || Body::RequestVoteReply { granted };
        if granted {
            self.send_in_term(term, candidate, reply, written, effects);
        } else {
            self.send(candidate, reply, Seq::NONE, effects);
        }
    }

    /// Returns the reason to deny the vote, if there is one.
    fn vote_denial(&self, candidate: NodeId, term: Term, last: Position) -> Option<VoteDenial> {
        let HardState {
            current_term,
            voted_for,
        } = self.hard_state;
        // 1. "Reply false if term < currentTerm" (§5.1).
        if term < current_term {
            return Some(VoteDenial::LowerTerm {
                mine: current_term,
                theirs: term,
            });
        }

        // 2. "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as
        //    receiver's log, grant vote" (§5.2, §5.4). A vote belongs to its term.
        let given = voted_for.filter(|&for_| for_ != candidate && term == current_term);
        if let Some(for_) = given
            && self.rule(Rule::OneVotePerTerm)
        {
            return Some(VoteDenial::AlreadyVoted { for_ });
        }
        self.log_denial(last)
    }

    /// Returns a denial if the candidate's log is less up-to-date than this server's (§5.4.1). Entries that are not
    /// durable yet count too: that can only make the voter stricter.
    fn log_denial(&self, theirs: Position) -> Option<VoteDenial> {
        let mine = self.log.last_position();
        let theirs_is = if self.rule(Rule::CompareTermFirst) {
            theirs.cmp(&mine)
        } else {
            theirs.index.cmp(&mine.index)
        };
        let suffices = match theirs_is {
            Ordering::Less => false,
            Ordering::Equal => self.rule(Rule::EqualLogsMayWin),
            Ordering::Greater => true,
        };
        (!suffices && self.rule(Rule::LogUpToDate)).then_some(VoteDenial::LogBehind { mine, theirs })
    }

    /// Records the vote and restarts the election timer, so that the candidate has time to win (§5.2). A pre-candidate
    /// becomes a follower: a late pre-vote could otherwise make it depose the candidate that it has just voted for.
    ///
    /// Only the first request restarts the timer. A candidate that repeats its request may not be receiving any
    /// replies. It can then never win, and must not keep other servers from campaigning.
    fn grant_vote(&mut self, now: Instant, candidate: NodeId, effects: &mut impl Sink<C>) {
        if self.voted_for() == Some(candidate) {
            return;
        }
        self.set_hard_state(HardState {
            voted_for: Some(candidate),
            ..self.hard_state
        });
        if let Role::PreCandidate(_) = self.role {
            self.become_follower(now, None, effects);
        }
        self.reset_election_timer(now);
    }

    /// Answers a pre-vote request (dissertation, §9.6). The server records nothing and restarts no timer.
    pub(super) fn handle_request_pre_vote(
        &mut self,
        now: Instant,
        candidate: NodeId,
        next_term: Term,
        last: Position,
        effects: &mut impl Sink<C>,
    ) {
        let denial = self.pre_vote_denial(now, next_term, last);
        effects.because(match denial {
            Some(by) => Reason::PreVoteDenied { to: candidate, by },
            None => Reason::PreVoteGranted {
                to: candidate,
                next_term,
            },
        });

        // The request may have carried a higher term, which must be written.
        self.persist_changes(effects);
        let granted = denial.is_none();
        let reply = || Body::RequestPreVoteReply { next_term, granted };
        self.send(candidate, reply, Seq::NONE, effects);
    }

    fn pre_vote_denial(&self, now: Instant, next_term: Term, last: Position) -> Option<VoteDenial> {
        if next_term <= self.current_term() {
            return Some(VoteDenial::LowerTerm {
                mine: self.current_term(),
                theirs: next_term,
            });
        }
        if let Some(heard_us_ago) = self.leader_heard_us_ago(now) {
            return Some(VoteDenial::LeaderAlive { heard_us_ago });
        }
        self.log_denial(last)
    }
}
