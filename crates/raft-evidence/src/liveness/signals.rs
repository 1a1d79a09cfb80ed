//! Picks out the events that matter for liveness.
//!
//! Events are reported in the middle of a step, when the world cannot be inspected. The checker therefore keeps them as
//! signals, and judges them after the step.

use raft_core::{Reason, Settings, Term};
use raft_sim::{Command, Event, EventKind, NodeId};

/// An event that the checker takes into account.
#[derive(Clone, Copy, Debug)]
pub(super) enum Signal {
    /// The servers, links, clocks or options have changed.
    Disturbed,
    /// Only the heartbeat interval or the election timeouts have changed.
    Retimed,
    /// A server has timed out, or a leader has stepped down because it did not hear from a majority.
    TimedOut {
        server: NodeId,
        /// The term of the next election.
        next_term: Term,
        /// Whether the server has already raised its term.
        has_raised_term: bool,
    },
    /// A server has seen a higher term.
    HigherTerm {
        server: NodeId,
        mine: Term,
        theirs: Term,
    },
    /// The leader has committed its own removal.
    LeaderRemoved,
    /// The target of a leadership transfer has started an election for this term.
    TimeoutNowReceived(NodeId, Term),
    TransferBegan(NodeId),
    TransferAbandoned(NodeId),
}

impl Signal {
    /// The signal for an event, if it matters. `settings` are the settings after the last disturbance.
    pub(super) fn of(event: &Event, settings: Option<&Settings>) -> Option<Signal> {
        let signal = match (&event.kind, event.server) {
            (EventKind::Commanded(command), _) if changes_only_timing(command, settings) => Signal::Retimed,
            (EventKind::Commanded(command), _) if disturbs(command) => Signal::Disturbed,
            (EventKind::Because(reason), Some(server)) => match *reason {
                Reason::ElectionTimedOut { term, .. } | Reason::HeartbeatTimedOut { term, .. } => Signal::TimedOut {
                    server,
                    next_term: term,
                    has_raised_term: true,
                },
                Reason::PreVoteBegan { next_term, .. } => Signal::TimedOut {
                    server,
                    next_term,
                    has_raised_term: false,
                },
                Reason::QuorumLost { term } => Signal::TimedOut {
                    server,
                    next_term: term.next(),
                    has_raised_term: false,
                },
                Reason::HigherTerm { mine, theirs, .. } => Signal::HigherTerm { server, mine, theirs },
                Reason::Removed { .. } => Signal::LeaderRemoved,
                Reason::TimeoutNowReceived { term, .. } => Signal::TimeoutNowReceived(server, term),
                Reason::TransferBegan { to } => Signal::TransferBegan(to),
                Reason::TransferAbandoned { to } => Signal::TransferAbandoned(to),
                _ => return None,
            },
            _ => return None,
        };
        Some(signal)
    }
}

/// Whether the command sets settings that differ from `settings` only in the heartbeat interval and election timeouts.
fn changes_only_timing(command: &Command, settings: Option<&Settings>) -> bool {
    let (Command::SetSettings(new), Some(old)) = (command, settings) else {
        return false;
    };
    let retimed = Settings {
        heartbeat_interval_us: new.heartbeat_interval_us,
        election_timeout_us_min: new.election_timeout_us_min,
        election_timeout_us_max: new.election_timeout_us_max,
        ..old.clone()
    };
    **new == retimed
}

/// Whether a command changes which servers work. Requests of clients and administrators do not.
fn disturbs(command: &Command) -> bool {
    !matches!(
        command,
        Command::Ask { .. }
            | Command::ChangeMembers { .. }
            | Command::ChangeMembersAt { .. }
            | Command::TransferLeadership { .. }
            | Command::TransferLeadershipAt { .. }
            | Command::TakeSnapshot { .. }
    )
}
