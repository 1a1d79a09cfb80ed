//! Gathers all the evidence for a stall, in which a cluster does not recover after the faults have ended.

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
    pub(crate) fn of(played: &PlayedRun, history: &History, stuck: &Stuck) -> Stall {
        let healed_us = played.healed_us;
        let timeout_us = played.timeout_us;
        let lagging = stuck.lagging.map(|server| ServerId(server as u16));
        let exchange_with = |server| Exchange::find(history, healed_us, lagging.or(server), stuck.absent);

        let evidence = if stuck.has_leader {
            stall::explain_missing_progress(history, exchange_with(None).as_ref())
        } else {
            stall::detect_stuck_candidate(history, healed_us)
                .or_else(|| stall::detect_split_votes(history, healed_us, timeout_us))
        };
        // Even a cluster that ends with a leader may only be between two elections.
        let evidence = evidence.or_else(|| stall::explain_missing_leader(history, healed_us, timeout_us));

        let end = history.state(history.events().len());
        let is_cause = |mistake: &Mistake| has_lasted(history, &end, mistake, healed_us, stuck.has_leader);
        let suspected_server = evidence
            .as_ref()
            .map(|evidence| history.events()[evidence.event].server);
        Stall {
            mistake: internal::find_mistake(history, &names(history), END_OF_TRACE, Scope::Everything, &is_cause),
            exchange: exchange_with(suspected_server),
            evidence,
        }
    }

    /// The position of the suspicious event, if `suspect` is the only bug that fits it.
    pub(crate) fn shows_only(&self, suspect: Suspect) -> Option<u32> {
        let evidence = self.evidence.as_ref().filter(|evidence| evidence.causes == [suspect])?;
        Some(evidence.event as u32)
    }

    /// Collects the evidence for a flood of messages.
    pub(crate) fn of_flood(played: &PlayedRun, history: &History) -> Stall {
        let exchange = Exchange::find(history, played.healed_us, None, NO_SERVERS);
        Stall {
            mistake: None,
            evidence: stall::explain_missing_progress(history, exchange.as_ref()),
            exchange,
        }
    }
}

/// Whether a mistake's effect can still keep the cluster from recovering.
fn has_lasted(history: &History, end: &State, mistake: &Mistake, healed_us: u64, has_leader: bool) -> bool {
    let happened = history.events()[mistake.event as usize];
    let server = end.server(happened.server);
    let is_after_faults = happened.at_us >= healed_us;
    match &mistake.reach {
        Reach::SecondVote(_) => false,
        Reach::Refusals => is_after_faults && !has_leader,
        Reach::Leadership(term) => server.term == Some(*term) || is_after_faults && !has_leader,
        Reach::Entries(reached) => has_leader && differs_from_leader(history, end, server, reached),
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
