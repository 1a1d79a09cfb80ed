//! Explains why servers deny votes, reject entries and requests, and ignore messages. An explanation is a sentence and
//! the section of the Raft paper or dissertation that covers it.

use playground_model::Section::{self, Dissertation, Paper};
use playground_text::{Text, messages, reasons};
use raft_core::{EntriesRejection, IgnoreReason, Position, Refusal, VoteDenial};

/// Why `server` denied its vote to `candidate`.
pub(crate) fn denied(server: u64, candidate: u64, denial: VoteDenial) -> (Text, Section) {
    match denial {
        VoteDenial::LowerTerm { mine, theirs } => (
            reasons::candidate_in_lower_term(candidate, mine.0, theirs.0),
            Paper("5.1"),
        ),
        VoteDenial::AlreadyVoted { for_ } if for_.0 == server => (reasons::voted_for_itself(), Paper("5.2")),
        VoteDenial::AlreadyVoted { for_ } => (reasons::voted_for_another(for_.0), Paper("5.2")),
        VoteDenial::LogBehind { mine, theirs } => (
            reasons::log_behind(candidate, log_end(mine), log_end(theirs)),
            Paper("5.4.1"),
        ),
        VoteDenial::LeaderAlive { heard_us_ago } => (leader_alive(heard_us_ago), Dissertation("9.6")),
    }
}

/// Describes a log by its last entry.
pub(crate) fn log_end(last: Position) -> Text {
    match last.index.0 {
        0 => messages::log_is_empty(),
        index => messages::log_ends_with(index, last.term.0),
    }
}

fn leader_alive(heard_us_ago: u64) -> Text {
    match heard_us_ago / 1_000 {
        0 => reasons::has_leader(),
        ms => reasons::heard_leader(ms),
    }
}

/// Why a follower rejected AppendEntries.
pub(crate) fn rejected(leader: u64, rejection: EntriesRejection) -> (Text, Section) {
    match rejection {
        EntriesRejection::LowerTerm { mine, theirs } => {
            (reasons::leader_in_lower_term(leader, mine.0, theirs.0), Paper("5.1"))
        }
        EntriesRejection::PreviousMissing { last, previous } => {
            let why = match last.0 {
                0 => reasons::log_empty(previous.index.0),
                last => reasons::previous_missing(previous.index.0, last),
            };
            (why, Paper("5.3"))
        }
        EntriesRejection::PreviousDiffers { mine, previous } => {
            let why = reasons::previous_differs(previous.index.0, previous.term.0, mine.0);
            (why, Paper("5.3"))
        }
    }
}

/// Why a server ignored a message.
pub(super) fn ignored(reason: IgnoreReason) -> (Text, Section) {
    match reason {
        IgnoreReason::SecondLeader => (reasons::second_leader(), Paper("5.2")),
        IgnoreReason::TruncatesCommitted { commit_index } => (reasons::deletes_committed(commit_index.0), Paper("5.4")),
        IgnoreReason::LeaderAlive { heard_us_ago } => (leader_alive(heard_us_ago), Dissertation("4.2.3")),
        IgnoreReason::NotAVoter => (reasons::not_a_voter(), Dissertation("4.2.1")),
        IgnoreReason::ChunkOutOfOrder { next_offset } => (reasons::piece_out_of_order(next_offset), Paper("7")),
        IgnoreReason::NotForMe => (reasons::for_another_server(), Paper("5.1")),
        IgnoreReason::UnknownServer => (reasons::from_no_member(), Paper("6")),
        IgnoreReason::InvalidMessage => (reasons::invalid_message(), Paper("2")),
        IgnoreReason::OldTerm { theirs } => (reasons::term_is_over(theirs.0), Paper("5.1")),
        IgnoreReason::StaleMessage => (reasons::stale_message(), Paper("5.1")),
    }
}

/// Why a server refused a request, such as a write or a membership change.
pub(super) fn refusal(why: Refusal) -> (Text, Option<Section>) {
    let (why, section) = match why {
        Refusal::NotLeader { leader: Some(leader) } => (reasons::not_leader(leader.0), Paper("8")),
        Refusal::NotLeader { leader: None } => (reasons::not_leader_either(), Paper("8")),
        Refusal::Transferring { to } => (reasons::transferring(to.0), Dissertation("3.10")),
        Refusal::TooMuchUncommitted { bytes } => return (reasons::too_much_uncommitted(bytes), None),
        Refusal::NoLeases => (reasons::leases_off(), Dissertation("6.4.1")),
        Refusal::ChangeUnderWay { index } => (reasons::change_under_way(index.0), Paper("6")),
        Refusal::NothingCommittedInTerm => (reasons::nothing_committed_in_term(), Dissertation("4.1")),
        Refusal::NoChange => (reasons::already_in_effect(), Paper("6")),
        Refusal::NoVoters => (reasons::no_voters_left(), Paper("6")),
        Refusal::NotAVoter => (reasons::only_voters_lead(), Dissertation("3.10")),
    };
    (why, Some(section))
}
