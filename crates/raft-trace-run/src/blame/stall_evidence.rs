//! Gathers all the evidence for a stall, in which a cluster does not recover after the faults have ended.
//!
//! The cause can be a single event, such as a server losing an entry that it had acknowledged. The trace checker finds
//! those, and calls them [`Mistake`]s. The cause can also be a loop, such as a request that is rejected every time.
//! The detectors in [`stall`] find those. This module asks both, and leaves it to the caller to choose a diagnosis.

use std::ops::RangeInclusive;

use raft_trace_check::internal::{self, Reach, Scope};
use raft_trace_check::{History, Mistake, Role, Server, ServerId, State};
use raft_trace_report::names;

use crate::recovery::Stuck;
use crate::script::NO_SERVERS;
use crate::stall::{self, Evidence, Exchange, Suspect};
use crate::world::PlayedRun;

/// A position after every event.
const END_OF_TRACE: u32 = u32::MAX;

/// The evidence for why a cluster does not recover.
pub(crate) struct Stall {
    /// A mistake whose effect has lasted until the end.
    pub(crate) mistake: Option<Mistake>,
    /// A suspicious event that keeps repeating, and the bugs that fit it.
    pub(crate) evidence: Option<Evidence>,
    /// A request and its reply that keep repeating.
    pub(crate) exchange: Option<Exchange>,
}

impl Stall {
    /// Collects the evidence from a run's trace. `stuck` describes the cluster when the wait for recovery ended.
    pub(crate) fn of(played: &PlayedRun, history: &History, stuck: &Stuck) -> Stall {
        let healed_us = played.healed_us;
        let evidence = find_repeating_event(played, history, stuck);

        // A mistake from which the cluster has recovered does not explain the stall.
        let end = history.state(history.events().len());
        let is_cause = |mistake: &Mistake| has_lasted(history, &end, mistake, healed_us, stuck.has_leader);
        let mistake = internal::find_mistake(history, &names(history), END_OF_TRACE, Scope::Everything, &is_cause);

        // Prefer an exchange with the server that lags behind, or else with the server of the repeating event.
        let repeating_server = evidence
            .as_ref()
            .map(|evidence| history.events()[evidence.event].server);
        let preferred_server = lagging_server(stuck).or(repeating_server);
        let exchange = Exchange::find(history, healed_us, preferred_server, stuck.absent);

        Stall {
            mistake,
            evidence,
            exchange,
        }
    }

    /// The position of the suspicious event, if `suspect` is the only bug that fits it.
    pub(crate) fn shows_only(&self, suspect: Suspect) -> Option<u32> {
        let evidence = self.evidence.as_ref().filter(|evidence| evidence.causes == [suspect])?;
        Some(evidence.event as u32)
    }

    /// Collects the evidence for a flood, in which the servers send too many messages. Only a loop can explain that.
    pub(crate) fn of_flood(played: &PlayedRun, history: &History) -> Stall {
        let exchange = Exchange::find(history, played.healed_us, None, NO_SERVERS);
        Stall {
            mistake: None,
            evidence: stall::explain_missing_progress(history, exchange.as_ref()),
            exchange,
        }
    }
}

/// Looks for a loop in replication if the cluster ends with a leader, and otherwise for a loop in its elections.
fn find_repeating_event(played: &PlayedRun, history: &History, stuck: &Stuck) -> Option<Evidence> {
    let healed_us = played.healed_us;
    let timeout_us = played.timeout_us;
    let evidence = if stuck.has_leader {
        let exchange = Exchange::find(history, healed_us, lagging_server(stuck), stuck.absent);
        stall::explain_missing_progress(history, exchange.as_ref())
    } else {
        stall::detect_stuck_candidate(history, healed_us)
            .or_else(|| stall::detect_split_votes(history, healed_us, timeout_us))
    };
    // Even a cluster that ends with a leader may only be between two elections.
    evidence.or_else(|| stall::explain_missing_leader(history, healed_us, timeout_us))
}

/// The trace's ID for the first server that is behind the leader.
fn lagging_server(stuck: &Stuck) -> Option<ServerId> {
    stuck.lagging.map(|index| ServerId(index as u16))
}

/// Whether a mistake's effect can still keep the cluster from recovering.
fn has_lasted(history: &History, end: &State, mistake: &Mistake, healed_us: u64, has_leader: bool) -> bool {
    let event = history.events()[mistake.event as usize];
    let server = end.server(event.server);
    let may_block_elections = event.at_us >= healed_us && !has_leader;
    match &mistake.reach {
        // Voting twice can elect two leaders, but cannot prevent an election.
        Reach::SecondVote(_) => false,
        // The server refuses votes that it should grant.
        Reach::Refusals => may_block_elections,
        // The server can lead a term that it has not won fairly. This matters as long as it stays in that term.
        Reach::Leadership(term) => server.term == Some(*term) || may_block_elections,
        // Entries were lost or changed. This matters until the leader has repaired them.
        Reach::Entries(indexes) => has_leader && differs_from_leader(history, end, server, indexes),
    }
}

/// Whether the server lacks one of the leader's entries at these indexes, and its snapshot does not cover it either.
fn differs_from_leader(history: &History, end: &State, server: &Server, indexes: &RangeInclusive<u64>) -> bool {
    let Some(leader) = end.servers().iter().find(|server| server.role == Role::Leader) else {
        return false;
    };
    leader
        .log
        .iter_from(*indexes.start())
        .filter(|(index, _)| indexes.contains(index) && *index > server.log.base())
        .any(|(index, entry)| server.log.get(index).is_none_or(|own| !history.are_same(own, entry)))
}
