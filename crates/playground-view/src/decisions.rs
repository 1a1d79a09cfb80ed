//! Finds what a server has compared to decide on a request.
//!
//! The numbers come from the message and from its receiver just before the arrival. Which check has decided, and how,
//! comes from the reasons that the receiver gives.

use playground_model::{Check, Comparison, Verdict};
use raft_core::{Body, EntriesRejection, Index, Log, Message, NodeId, Position, Reason, Rule, Rules, Term, VoteDenial};
use raft_sim::{Event, EventKind, InFlight, MessageId, Moment, Server, Timeline, World, kv};

use crate::explain::flight::{between_servers, kind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    pub comparison: Comparison,
    /// The moment just after the arrival.
    pub moment: Moment,
    pub interest: Interest,
}

/// When a decision is worth drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interest {
    /// Only if the reader clicks its message.
    Routine,
    /// Also if a line tells of this very step. A new server's empty log rejects the first request as a matter of
    /// course, and a repair ends with a match.
    IfTold,
    /// Also if a line begins with the voter. Its log equals the candidate's, but another server's is newer.
    IfNamed,
    Notable,
}

/// A request, with everything that its receiver can compare it with.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrival {
    id: MessageId,
    message: Message<kv::Command>,
    rules: Rules,
    term: Term,
    voted_for: Option<NodeId>,
    last: Position,
    /// For an AppendEntries, the term of the receiver's entry at the previous index.
    term_at_previous: Option<Term>,
    /// The first entry that the message names and that conflicts with the receiver's, with that one's term. Without a
    /// conflict, it is the last entry that both have.
    overlap: Option<(Position, Term)>,
}

impl Arrival {
    /// The requests of which one may arrive in the next step.
    pub fn due(timeline: &Timeline) -> Vec<Arrival> {
        let next = timeline.next_step_at();
        let due = timeline
            .world()
            .in_flight()
            .filter(|packet| Some(packet.arrives_at) <= next);
        due.filter_map(|packet| Arrival::of(timeline.world(), packet)).collect()
    }

    /// The packet as it would arrive now. `None` unless it is a request that a running server can compare.
    pub fn of(world: &World, packet: &InFlight) -> Option<Arrival> {
        let (_, message) = between_servers(packet)?;
        let node = world.node_of(message.to)?;
        let term_at_previous = match &message.body {
            Body::AppendEntries(request) => node.log().term_at(request.previous.index),
            Body::RequestVote { .. } | Body::RequestPreVote { .. } | Body::InstallSnapshot(_) => None,
            _ => return None,
        };
        Some(Arrival {
            id: packet.id,
            message: message.clone(),
            rules: node.settings().rules,
            term: node.current_term(),
            voted_for: node.voted_for(),
            last: node.log().last_position(),
            term_at_previous,
            overlap: overlap(&message.body, node.log()),
        })
    }

    /// The decision on this request, if the step that has just been taken has made one.
    pub fn decision(&self, timeline: &Timeline) -> Option<Decision> {
        let events = timeline.events();
        let (earlier, own) = events.split_at(events.partition_point(|event| event.step < timeline.world().steps()));
        if !matches!(own.first()?.kind, EventKind::Delivered { message, .. } if message == self.id) {
            return None;
        }
        let first_check = |event: &Event| match (&event.kind, &self.message.body) {
            (EventKind::Because(reason), Body::AppendEntries(request)) => {
                self.check_entries(request.previous, reason, earlier)
            }
            (EventKind::Because(reason), Body::RequestVote { last, .. } | Body::RequestPreVote { last, .. }) => {
                self.check_vote(*last, reason, timeline.world())
            }
            _ => None,
        };
        // What follows from an accepted request says more than its acceptance, unless that has broken a rule.
        let later = own.iter().find_map(|event| self.check_consequence(event));
        let (check, verdict, interest) = match own.iter().find_map(first_check) {
            Some(first @ (_, Verdict::IsIgnored, _)) => first,
            first => later.or(first)?,
        };
        let comparison = Comparison {
            message: self.id.0,
            kind: kind(&self.message),
            sender: self.message.from.0,
            receiver: self.message.to.0,
            check,
            verdict,
            is_sender_unchanged: self.is_sender_unchanged(check, timeline.world()),
        };
        Some(Decision {
            comparison,
            moment: timeline.moment(),
            interest,
        })
    }

    /// Whether the sender still has what its request says.
    fn is_sender_unchanged(&self, check: Check, world: &World) -> bool {
        world.node_of(self.message.from).is_some_and(|sender| match check {
            Check::LastTerms { theirs, .. } | Check::Lengths { theirs, .. } => sender.log().last_position() == theirs,
            Check::PreviousEntry { theirs, .. } | Check::Conflict { theirs, .. } => {
                sender.log().term_at(theirs.index) == Some(theirs.term)
            }
            Check::Terms { theirs, .. } => sender.current_term().0 == theirs,
            Check::Commit { .. } | Check::Vote { .. } => true,
        })
    }

    fn check_vote(&self, theirs: Position, reason: &Reason, world: &World) -> Option<(Check, Verdict, Interest)> {
        let mine = self.last;
        let compares_terms = self.rules.has(Rule::CompareTermFirst);
        let has_entries = theirs.index.0 > 0 && mine.index.0 > 0;
        let logs = if compares_terms && has_entries && theirs.term != mine.term {
            Check::LastTerms { theirs, mine }
        } else {
            Check::Lengths { theirs, mine }
        };
        let vote = |NodeId(given_to)| Check::Vote { given_to };
        let rival = self
            .voted_for
            .filter(|&given_to| given_to != self.message.from && self.term == self.message.term);

        let (check, verdict) = match (*reason, rival) {
            // A pre-vote asks about a term that its sender is not in, so the picture has nothing to compare.
            (
                Reason::PreVoteDenied {
                    by: VoteDenial::LowerTerm { .. },
                    ..
                },
                _,
            ) => return None,
            (Reason::VoteDenied { by, .. } | Reason::PreVoteDenied { by, .. }, _) => match by {
                VoteDenial::LowerTerm { theirs, .. } => (self.terms(theirs), Verdict::Fails),
                VoteDenial::AlreadyVoted { for_ } => (vote(for_), Verdict::Fails),
                VoteDenial::LogBehind { .. } => (logs, Verdict::Fails),
                VoteDenial::LeaderAlive { .. } => return None,
            },
            (Reason::VoteGranted { .. }, Some(rival)) => (vote(rival), Verdict::IsIgnored),
            (Reason::VoteGranted { .. } | Reason::PreVoteGranted { .. }, _) if theirs < mine => {
                (logs, Verdict::IsIgnored)
            }
            (Reason::VoteGranted { .. } | Reason::PreVoteGranted { .. }, _) => (logs, Verdict::Passes),
            _ => return None,
        };
        // A late request can arrive after its election, when the winner's log has grown.
        let is_newer = |server: &Server| {
            let last = server.log().last_position();
            last > theirs && last.term < self.message.term
        };
        let interest = if verdict != Verdict::Passes || theirs != mine {
            Interest::Notable
        } else if world.servers().iter().any(is_newer) {
            Interest::IfNamed
        } else {
            Interest::Routine
        };
        Some((check, verdict, interest))
    }

    fn check_entries(
        &self,
        theirs: Position,
        reason: &Reason,
        earlier: &[Event],
    ) -> Option<(Check, Verdict, Interest)> {
        let previous = Check::PreviousEntry {
            theirs,
            mine: self.term_at_previous.map(|term| term.0),
        };
        let (check, verdict) = match *reason {
            Reason::EntriesRejected {
                by: EntriesRejection::LowerTerm { theirs, .. },
                ..
            } => (self.terms(theirs), Verdict::Fails),
            Reason::EntriesRejected { .. } if self.last.index.0 == 0 => {
                return Some((previous, Verdict::Fails, Interest::IfTold));
            }
            Reason::EntriesRejected { .. } => (previous, Verdict::Fails),
            Reason::EntriesAccepted { .. } if self.message.term < self.term => {
                // A removed server may accept a lower term's entries, to learn of its removal.
                if self.rules.has(Rule::RefuseLowerTerm) {
                    return None;
                }
                (self.terms(self.message.term), Verdict::IsIgnored)
            }
            // There is nothing to compare before the first entry, or within a snapshot.
            Reason::EntriesAccepted { .. } if theirs.index.0 == 0 || self.term_at_previous.is_none() => return None,
            Reason::EntriesAccepted { .. } if self.term_at_previous != Some(theirs.term) => {
                (previous, Verdict::IsIgnored)
            }
            Reason::EntriesAccepted { .. } if !self.follows_rejection(earlier) => {
                return Some((previous, Verdict::Passes, Interest::Routine));
            }
            Reason::EntriesAccepted { .. } => return Some((previous, Verdict::Passes, Interest::IfTold)),
            _ => return None,
        };
        Some((check, verdict, Interest::Notable))
    }

    /// The check behind a deletion, or behind a commit that goes too far.
    fn check_consequence(&self, event: &Event) -> Option<(Check, Verdict, Interest)> {
        let (check, verdict) = match (&event.kind, &self.message.body) {
            (
                EventKind::Because(Reason::EntriesAccepted { truncated: 1.., .. })
                | EventKind::Restored { discarded: Some(_), .. },
                _,
            ) => {
                let (theirs, mine) = self.overlap?;
                let verdict = if theirs.term == mine {
                    Verdict::IsIgnored
                } else {
                    Verdict::Fails
                };
                (Check::Conflict { theirs, mine: mine.0 }, verdict)
            }
            (EventKind::Because(Reason::CommitLearned { .. }), Body::AppendEntries(request))
                if event.missing_rule == Some(Rule::BoundCommitByMatch) =>
            {
                let check = Check::Commit {
                    theirs: request.commit.0,
                    checked: request.previous.index.0 + request.entries.len() as u64,
                };
                (check, Verdict::IsIgnored)
            }
            _ => return None,
        };
        Some((check, verdict, Interest::Notable))
    }

    fn terms(&self, theirs: Term) -> Check {
        Check::Terms {
            theirs: theirs.0,
            mine: self.term.0,
        }
    }

    /// Whether the same leader's last request has failed the consistency check, so that this one repairs the log.
    fn follows_rejection(&self, earlier: &[Event]) -> bool {
        let mut own = earlier
            .iter()
            .rev()
            .filter(|event| event.server == Some(self.message.to));
        let was_rejected = own.find_map(|event| match event.kind {
            EventKind::Because(Reason::EntriesAccepted { .. }) => Some(false),
            EventKind::Because(Reason::EntriesRejected { from, by }) => {
                Some(from == self.message.from && !matches!(by, EntriesRejection::LowerTerm { .. }))
            }
            _ => None,
        });
        was_rejected.unwrap_or(false)
    }
}

/// See [`Arrival::overlap`]. A snapshot names only its last entry.
fn overlap(body: &Body<kv::Command>, log: &Log<kv::Command>) -> Option<(Position, Term)> {
    let named: Vec<Position> = match body {
        Body::AppendEntries(request) => {
            let indexes = (request.previous.index.0 + 1..).map(Index);
            let entries = indexes.zip(request.entries.iter()).map(|(index, entry)| Position {
                index,
                term: entry.term,
            });
            let previous = Some(request.previous).filter(|previous| previous.index.0 > 0);
            previous.into_iter().chain(entries).collect()
        }
        Body::InstallSnapshot(chunk) => vec![chunk.last],
        _ => return None,
    };
    let mut pairs = named
        .iter()
        .filter_map(|&theirs| Some((theirs, log.term_at(theirs.index)?)));
    let conflict = pairs.clone().find(|(theirs, mine)| theirs.term != *mine);
    conflict.or(pairs.next_back())
}
