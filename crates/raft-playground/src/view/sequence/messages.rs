//! Describes the simulation's messages for a sequence diagram.
//!
//! Each message becomes a [`Content`]: its kind, the paper's fields, and a *subject*, which is the phrase on its arrow.
//! Entries are named by what they hold, such as `x=1`, unless there are too many; then their indexes are given.

use playground_text::{Text, messages, sequence as words, story, trace};
use raft_core::{Body, Change, EntriesRejection, Entry, Index, Message, Payload, Position, ReadMode, VoteDenial};
use raft_sim::{Command, Operation, RetryReason, World, kv};

use crate::explain::flight;
use crate::model::sequence::Content;
use crate::model::{MessageKind, label};
use crate::view::queries::shows_only_terms;
use crate::view::tails::member_change;

/// More entries than this are given by their indexes.
const NAMED_ENTRIES_MAX: usize = 3;

/// Describes a message between servers. If it refuses a vote or rejects entries, `refusal` is the sender's reason.
pub(super) fn content(world: &World, message: &Message<kv::Command>, refusal: Option<Text>) -> Content {
    let plain = Content {
        term: Some(message.term.0),
        ..Content::of_kind(flight::kind(message))
    };
    let with_position = |position: Position| Content {
        index: Some(position.index.0),
        index_term: Some(position.term.0),
        ..plain.clone()
    };
    match &message.body {
        Body::RequestVote { last, .. } => with_position(*last),
        Body::RequestPreVote { next_term, last } => Content {
            term: Some(next_term.0),
            ..with_position(*last)
        },
        Body::AppendEntries(request) => Content {
            is_no_op: !request.entries.is_empty() && request.entries.iter().all(is_no_op),
            subject: entries(
                world,
                request.previous.index.0 + 1,
                &request.entries.iter().collect::<Vec<_>>(),
            ),
            last_index: Some(request.previous.index.0 + request.entries.len() as u64),
            commit: Some(request.commit.0),
            ..with_position(request.previous)
        },
        Body::AppendEntriesReply { match_index, .. } => Content {
            subject: (match_index.0 > 0).then(|| words::has(entry_at(world, message.from.0, *match_index))),
            is_no_op: world.entry(message.from, *match_index).is_some_and(is_no_op),
            index: Some(match_index.0),
            ..plain
        },
        Body::AppendEntriesRejected { previous_index, .. } => Content {
            subject: refusal,
            index: Some(previous_index.0),
            ..plain
        },
        Body::InstallSnapshot(piece) if piece.reports_removal() => Content {
            subject: Some(words::removed()),
            ..plain
        },
        Body::InstallSnapshot(piece) => Content {
            subject: Some(match (piece.offset, piece.done) {
                (0, true) => words::up_to(piece.last.index.0),
                (offset, _) => words::piece(piece.last.index.0, offset),
            }),
            ..with_position(piece.last)
        },
        Body::InstallSnapshotReply { next_offset, .. } => Content {
            subject: Some(words::bytes(*next_offset)),
            ..plain
        },
        Body::RequestVoteReply { granted } | Body::RequestPreVoteReply { granted, .. } => Content {
            subject: if *granted { None } else { refusal },
            ..plain
        },
        Body::TimeoutNow => plain,
    }
}

/// Words a command as a request to a server, if it is one. A new membership is given by its voters only.
pub(super) fn operator_request(command: &Command) -> Option<Text> {
    match command {
        Command::ChangeMembers {
            change: Change::Replace(members),
        }
        | Command::ChangeMembersAt {
            change: Change::Replace(members),
            ..
        } => Some(words::set_voters(
            members.voters().iter().map(|id| story::server(id.0)).collect(),
        )),
        _ => label::request_to_leader(command),
    }
}

/// The operator's request.
pub(super) fn command(request: Text) -> Content {
    Content {
        subject: Some(request),
        ..Content::of_kind(MessageKind::Request)
    }
}

pub(super) fn request(operation: &Operation, is_retry: bool) -> Content {
    let label = label::operation(operation);
    let request = match operation {
        Operation::Write(_) => words::write(&label),
        Operation::Read {
            mode: ReadMode::Local, ..
        } => words::read_locally(&label),
        Operation::Read { .. } => words::read(&label),
    };
    Content {
        subject: Some(if is_retry { words::again(request) } else { request }),
        is_retry,
        ..Content::of_kind(MessageKind::Request)
    }
}

/// Describes a server's answer to a client. `operation` is `None` if the client has stopped waiting for it.
pub(super) fn answer(operation: Option<&Operation>, result: &Result<kv::Answer, RetryReason>) -> Content {
    let label = operation.map(label::operation);
    let subject = match (result, label.as_deref()) {
        (Err(RetryReason::OutcomeUnknown { .. }), _) => words::outcome_unknown(),
        (Err(RetryReason::Refused(raft_core::Refusal::NotLeader { leader: Some(leader) })), _) => {
            words::try_at(leader.0)
        }
        (Err(RetryReason::Refused(raft_core::Refusal::NotLeader { leader: None })), _) => words::not_the_leader(),
        (Err(RetryReason::Refused(_)), _) => words::refused(),
        (Ok(kv::Answer::NotAsExpected), _) => words::not_as_expected(),
        (Ok(_), None) => words::late_answer(),
        (Ok(kv::Answer::Written), Some(write)) => words::written(write),
        (Ok(kv::Answer::Value(Some(value))), Some(key)) => trace::name(&format!("{key}={value}")),
        (Ok(kv::Answer::Value(None)), Some(key)) => words::no_value(key),
    };
    Content {
        subject: Some(subject),
        asks_to_retry: result.is_err(),
        ..Content::of_kind(match result {
            Err(_) | Ok(kv::Answer::NotAsExpected) => MessageKind::RequestRejected,
            Ok(_) => MessageKind::Answer,
        })
    }
}

/// A server's refusal of the operator's request.
pub(super) fn refusal(why: raft_core::Refusal) -> Content {
    let reason = match why {
        raft_core::Refusal::NotLeader { leader: Some(leader) } => Some(words::try_at(leader.0)),
        raft_core::Refusal::NotLeader { leader: None } => Some(words::not_the_leader()),
        raft_core::Refusal::ChangeUnderWay { .. } => Some(words::change_under_way()),
        _ => None,
    };
    let subject = match reason {
        Some(reason) => words::with_colon(words::refuses(), reason),
        None => words::refuses(),
    };
    Content {
        subject: Some(subject),
        ..Content::of_kind(MessageKind::RequestRejected)
    }
}

/// Why a server denied a vote.
pub(super) fn denial(by: VoteDenial) -> Text {
    match by {
        VoteDenial::LowerTerm { mine, .. } => words::term_is(mine.0),
        VoteDenial::AlreadyVoted { for_ } => words::voted_for(for_.0),
        VoteDenial::LogBehind { mine, theirs } if mine == theirs => words::logs_equal(),
        VoteDenial::LogBehind { .. } => words::log_behind(),
        VoteDenial::LeaderAlive { .. } => words::has_a_leader(),
    }
}

/// Why a follower rejected entries.
pub(super) fn rejection(by: EntriesRejection) -> Text {
    match by {
        EntriesRejection::LowerTerm { mine, .. } => words::term_is(mine.0),
        EntriesRejection::PreviousMissing { previous, .. } => words::lacks_entry(previous.index.0),
        EntriesRejection::PreviousDiffers { mine, previous } => words::entry_differs(previous.index.0, mine.0),
    }
}

/// Names entries of a server's log, from the first to the last index.
pub(super) fn entries_of(world: &World, server: u64, first: u64, last: u64) -> Text {
    if last.saturating_sub(first) >= NAMED_ENTRIES_MAX as u64 {
        return by_index(first, last);
    }
    let found: Option<Vec<_>> = (first..=last)
        .map(|index| world.entry(raft_core::NodeId(server), Index(index)))
        .collect();
    let names = found.and_then(|found| entries(world, first, &found));
    names.unwrap_or_else(|| by_index(first, last))
}

fn entry_at(world: &World, server: u64, index: Index) -> Text {
    entries_of(world, server, index.0, index.0)
}

pub(super) fn is_no_op(entry: &Entry<kv::Command>) -> bool {
    matches!(entry.payload, Payload::NoOp)
}

/// Names consecutive entries, the first of which is at index `first`. Returns `None` if there are none.
pub(super) fn entries(world: &World, first: u64, entries: &[&Entry<kv::Command>]) -> Option<Text> {
    let name = |(index, entry): (u64, &&Entry<kv::Command>)| match &entry.payload {
        Payload::NoOp => words::no_op(),
        Payload::Command(_) if shows_only_terms(world) => words::entry(index),
        Payload::Command(_) => trace::name(&label::entry(entry)),
        Payload::Configuration(_) => words::in_quotes(member_change(world, Index(index), entry).text()),
    };
    let have_names = entries.len() <= NAMED_ENTRIES_MAX && !shows_only_terms(world);
    if entries.len() > 1 && (!have_names || entries.iter().copied().all(is_no_op)) {
        return Some(by_index(first, first + entries.len() as u64 - 1));
    }
    (first..).zip(entries).map(name).reduce(words::with_comma)
}

fn by_index(first: u64, last: u64) -> Text {
    if first < last {
        messages::entries(first, last)
    } else {
        words::entry(last)
    }
}
