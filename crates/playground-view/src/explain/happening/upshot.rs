//! The *upshot* of a happening is what it means in the light of earlier ones, such as a vote that has split. Free play
//! tells it instead of the happening, because there is no caption to explain what the user has caused. An example tells
//! only that elections keep failing.

use playground_model::{Actor, label};
use playground_text::story;
use raft_core::{Node, NodeId, Reason, Rule, Term};
use raft_sim::{Command, EventKind, Milestone, MilestoneKind, Timeline};

use super::{Deed, Denial, Happening, Prelude, What};
use crate::majorities::{can_answer, reachable_voters};
use crate::queries::past_commands;

/// Elections keep failing once this many terms in a row have had no winner.
const FAILED_TERMS: u64 = 2;
/// A server has just returned for this many of the longest election timeouts.
const RETURN_TIMEOUTS: u64 = 3;

impl Happening {
    /// Call this just after the happening's step.
    pub fn upshot(&self, timeline: &Timeline) -> Option<Happening> {
        let (&[Actor::Server(server)], None) = (&self.who[..], self.violates) else {
            return None;
        };
        let node = timeline.world().node_of(NodeId(server))?;
        let what = match self.what {
            What::Denies(Denial::AlreadyVoted | Denial::Rival) => {
                return Some(Happening {
                    what: What::SplitsVote,
                    who: rivals_in_split_vote(node.current_term(), timeline)?,
                    whom: Vec::new(),
                    ..self.clone()
                });
            }
            What::Campaigns {
                after: Prelude::Timeout | Prelude::FailedElection | Prelude::Wait,
                ..
            }
            | What::Without(Rule::RandomizedTimeouts, Deed::Campaigns) => {
                let after = if !reachable_voters(timeline.world(), node).is_met() {
                    Prelude::FailuresOutOfReach
                } else if matches!(self.what, What::Without(..)) {
                    Prelude::FailuresInStep
                } else {
                    Prelude::Failures
                };
                let Term(term) = node.candidate_state().map(|_| node.current_term())?;
                follows_failures(node.id(), term, timeline).then_some(What::Campaigns { term, after })?
            }
            What::AsksForPreVotes if follows_failed_pre_votes(node.id(), timeline) => What::PreVotesKeepFailing,
            What::Appends(_) | What::Applies => return self.catching_up(node.id(), timeline),
            What::TakesSnapshot {
                index: Some(index),
                is_ordered: true,
            } if node.log().base().index.0 < index => What::SnapshotKeepsEntries,
            _ => return None,
        };
        Some(Happening { what, ..self.clone() })
    }

    /// The user's request that has just joined a client's queue. It shows nothing yet, but no click goes unanswered.
    pub fn of_queued_request(timeline: &Timeline) -> Option<Happening> {
        let (_, Command::Ask { client, operation, .. }) = past_commands(timeline).last()? else {
            return None;
        };
        timeline.world().has_queued(*client).then(|| Happening {
            what: What::Queues,
            who: vec![Actor::Client(client.0)],
            whom: Vec::new(),
            things: vec![story::entry(label::brief(&label::operation(operation)).into())],
            retried: Vec::new(),
            entries: Vec::new(),
            violates: None,
            moment: timeline.moment(),
            message: None,
        })
    }

    /// Whether a server that has just returned gets the last of the entries that were committed without it.
    fn catching_up(&self, server: NodeId, timeline: &Timeline) -> Option<Happening> {
        let events = timeline.events().iter().rev();
        let mut own = events
            .filter(|event| event.step <= self.moment.step)
            .take_while(|event| event.step == self.moment.step);
        let (leader, first, last) = own.find_map(|event| match event.kind {
            EventKind::Because(Reason::EntriesAccepted {
                from,
                matched,
                appended,
                ..
            }) => Some((from, matched.0 + 1 - appended, matched.0)),
            _ => None,
        })?;
        let leader = timeline
            .world()
            .node_of(leader)
            .filter(|node| node.leader_state().is_some())?;
        let has_caught_up = (first..=last).contains(&leader.commit_index().0) && has_missed(server, first, timeline);
        has_caught_up.then(|| Happening {
            what: What::CatchesUp {
                from_kept_entries: first <= leader.snapshot().last.index.0,
            },
            whom: vec![Actor::Server(leader.id().0)],
            things: Vec::new(),
            ..self.clone()
        })
    }
}

/// The candidates of a term, if each could reach a majority, but everyone it reaches has voted and too few for it.
fn rivals_in_split_vote(term: Term, timeline: &Timeline) -> Option<Vec<Actor>> {
    let world = timeline.world();
    let in_term = || world.running_nodes().filter(|node| node.current_term() == term);
    // A server that is down may have voted before it crashed.
    let vote_of = |voter: NodeId| {
        let server = world.server(voter)?;
        let saved = server.disk().stable().hard_state;
        let (its_term, vote) = server.node().map_or((saved.current_term, saved.voted_for), |node| {
            (node.current_term(), node.voted_for())
        });
        vote.filter(|_| its_term == term)
    };
    let is_blocked = |candidate: &Node<_>| {
        let could_win = candidate.configuration().is_quorum(world.rules(), |voter| {
            vote_of(voter).map_or(can_answer(world, candidate.id(), voter), |vote| vote == candidate.id())
        });
        reachable_voters(world, candidate).is_met() && !could_win
    };
    let candidates: Vec<_> = in_term().filter(|node| node.candidate_state().is_some()).collect();
    let is_split = candidates.len() > 1 && !has_winner(term.0, timeline) && candidates.iter().copied().all(is_blocked);
    is_split.then(|| candidates.iter().map(|node| Actor::Server(node.id().0)).collect())
}

/// Whether a server has been through the terms just before `term`, and none of them has had a winner.
fn follows_failures(server: NodeId, term: u64, timeline: &Timeline) -> bool {
    let has_failed = |term: u64| {
        let entries = [
            MilestoneKind::BecameCandidate(Term(term)),
            MilestoneKind::BecameFollower(Term(term)),
        ];
        let mut own = past_milestones(timeline).filter(|milestone| milestone.server == Some(server));
        own.any(|milestone| entries.contains(&milestone.kind)) && !has_winner(term, timeline)
    };
    term > FAILED_TERMS && (term - FAILED_TERMS..term).all(has_failed)
}

/// Whether nothing has come of the rounds of pre-votes before the one that a server has just begun.
fn follows_failed_pre_votes(server: NodeId, timeline: &Timeline) -> bool {
    let own = past_milestones(timeline).filter(|milestone| milestone.server == Some(server));
    let mut rounds = own.take_while(|milestone| matches!(milestone.kind, MilestoneKind::BeganPreVote(_)));
    rounds.nth(FAILED_TERMS as usize).is_some()
}

fn has_winner(term: u64, timeline: &Timeline) -> bool {
    past_milestones(timeline).any(|milestone| milestone.kind == MilestoneKind::Elected(Term(term)))
}

/// Whether a server has just returned, and the entry at `index` was committed before that.
fn has_missed(server: NodeId, index: u64, timeline: &Timeline) -> bool {
    let world = timeline.world();
    let recent_us = RETURN_TIMEOUTS * world.settings().election_timeout_us_max;
    let commands = past_commands(timeline).iter().rev();
    let mut recent = commands.take_while(|(moment, _)| world.now().since_us(moment.at) <= recent_us);
    let returned = recent.find(|(_, command)| match *command {
        Command::Restart { server: to } | Command::Resume { server: to } | Command::Heal { to, .. } => to == server,
        Command::HealAll => true,
        _ => false,
    });
    returned.is_some_and(|(moment, _)| {
        let mut earlier = past_milestones(timeline).filter(|milestone| milestone.moment <= *moment);
        earlier.any(|milestone| matches!(milestone.kind, MilestoneKind::Committed(last) if last.0 >= index))
    })
}

/// Newest first.
fn past_milestones(timeline: &Timeline) -> impl Iterator<Item = &Milestone> {
    let milestones = timeline.milestones().iter().rev();
    milestones.skip_while(|milestone| milestone.moment > timeline.moment())
}
