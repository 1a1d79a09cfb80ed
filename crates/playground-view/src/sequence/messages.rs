//! Describes the simulation's messages for a sequence diagram.
//!
//! Each message becomes a [`Content`]: its kind, the paper's fields, and a *subject*, which is the phrase on its arrow.
//! Entries are named by what they hold, such as `x=1`, unless there are too many; then their indexes are given.
//!
//! Besides servers and clients, a diagram can show the *operator*: the person who asks a server to change the members
//! or to transfer leadership.

use playground_model::label::Conditional;
use playground_model::sequence::Content;
use playground_model::{MessageKind, label};
use playground_text::{Text, messages, sequence as words, story, trace};
use raft_core::{
    Body, Change, EntriesRejection, Entry, Index, Message, NodeId, Payload, Position, ReadMode, Refusal, VoteDenial,
};
use raft_sim::{Command, Operation, RetryReason, World, kv};

use crate::explain::flight;
use crate::queries::shows_only_terms;
use crate::requests::request_in_words;
use crate::tails::member_change;

/// More entries than this are given by their indexes.
const NAMED_ENTRIES_MAX: usize = 3;

/// Describes a message between servers. If it refuses a vote or rejects entries, `refusal` is the sender's reason.
pub(super) fn content(world: &World, message: &Message<kv::Command>, refusal: Option<Text>) -> Content {
    let base = Content {
        term: Some(message.term.0),
        ..Content::of_kind(flight::kind(message))
    };
    let with_position = |position: Position| Content {
        index: Some(position.index.0),
        index_term: Some(position.term.0),
        ..base.clone()
    };
    match &message.body {
        Body::RequestVote { last, .. } => with_position(*last),
        // A pre-vote request shows the term that its sender wants to start.
        Body::RequestPreVote { next_term, last } => Content {
            term: Some(next_term.0),
            ..with_position(*last)
        },
        Body::AppendEntries(request) => {
            let sent: Vec<_> = request.entries.iter().collect();
            Content {
                is_no_op: !sent.is_empty() && sent.iter().copied().all(is_no_op),
                subject: entries(world, request.previous.index.0 + 1, &sent),
                last_index: Some(request.previous.index.0 + sent.len() as u64),
                commit: Some(request.commit.0),
                ..with_position(request.previous)
            }
        }
        Body::AppendEntriesReply { match_index, .. } => Content {
            subject: (match_index.0 > 0).then(|| words::has(name_entry_at(world, message.from.0, *match_index))),
            is_no_op: world.entry(message.from, *match_index).is_some_and(is_no_op),
            index: Some(match_index.0),
            ..base
        },
        Body::AppendEntriesRejected { previous_index, .. } => Content {
            subject: refusal,
            index: Some(previous_index.0),
            ..base
        },
        // This message also serves to tell a server that it has been removed from the cluster.
        Body::InstallSnapshot(chunk) if chunk.is_configuration_report() => Content {
            subject: Some(words::removed()),
            ..base
        },
        Body::InstallSnapshot(chunk) => {
            let is_whole_snapshot = chunk.offset == 0 && chunk.done;
            let subject = if is_whole_snapshot {
                words::up_to(chunk.last.index.0)
            } else {
                words::piece(chunk.last.index.0, chunk.offset)
            };
            Content {
                subject: Some(subject),
                ..with_position(chunk.last)
            }
        }
        Body::InstallSnapshotReply { next_offset, .. } => Content {
            subject: Some(words::bytes(*next_offset)),
            ..base
        },
        Body::RequestVoteReply { granted } | Body::RequestPreVoteReply { granted, .. } => Content {
            subject: if *granted { None } else { refusal },
            ..base
        },
        Body::TimeoutNow => base,
    }
}

/// Words a command as a request to a server, if it is one. A new membership is given by its voters only.
pub(crate) fn operator_request(world: &World, command: &Command) -> Option<Text> {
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
        _ => request_in_words(world, command),
    }
}

/// Describes the operator's message to a server, given its text from [`operator_request`].
pub(super) fn command(request: Text) -> Content {
    Content {
        subject: Some(request),
        ..Content::of_kind(MessageKind::Request)
    }
}

/// Describes a client's request to a server.
pub(super) fn request(operation: &Operation, is_retry: bool) -> Content {
    let label = label::operation(operation);
    let request = match operation {
        Operation::Write(write) => Conditional::added_to(Conditional::of_write(write), words::write(&label)),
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
        (Err(RetryReason::Refused(Refusal::NotLeader { leader: Some(leader) })), _) => words::try_at(leader.0),
        (Err(RetryReason::Refused(Refusal::NotLeader { leader: None })), _) => words::not_the_leader(),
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
pub(super) fn refusal(why: Refusal) -> Content {
    let reason = match why {
        Refusal::NotLeader { leader: Some(leader) } => Some(words::try_at(leader.0)),
        Refusal::NotLeader { leader: None } => Some(words::not_the_leader()),
        Refusal::ChangeUnderWay { .. } => Some(words::change_under_way()),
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
pub(super) fn denial(why: VoteDenial) -> Text {
    match why {
        VoteDenial::LowerTerm { mine, .. } => words::term_is(mine.0),
        VoteDenial::AlreadyVoted { for_ } => words::voted_for(for_.0),
        VoteDenial::LogBehind { mine, theirs } if mine == theirs => words::logs_equal(),
        VoteDenial::LogBehind { .. } => words::log_behind(),
        VoteDenial::LeaderAlive { .. } => words::has_a_leader(),
    }
}

/// Why a follower rejected entries.
pub(super) fn rejection(why: EntriesRejection) -> Text {
    match why {
        EntriesRejection::LowerTerm { mine, .. } => words::term_is(mine.0),
        EntriesRejection::PreviousMissing { previous, .. } => words::lacks_entry(previous.index.0),
        EntriesRejection::PreviousDiffers { mine, previous } => words::entry_differs(previous.index.0, mine.0),
    }
}

/// Names entries of a server's log, from `first` to `last` inclusive. Falls back to their indexes if there are too
/// many, or if the log lacks any of them.
pub(super) fn entries_of(world: &World, server: u64, first: u64, last: u64) -> Text {
    if last.saturating_sub(first) >= NAMED_ENTRIES_MAX as u64 {
        return name_by_index(first, last);
    }
    let found: Option<Vec<_>> = (first..=last)
        .map(|index| world.entry(NodeId(server), Index(index)))
        .collect();
    let names = found.and_then(|found| entries(world, first, &found));
    names.unwrap_or_else(|| name_by_index(first, last))
}

/// Names a server's entries at these ascending indexes, or the range that they span if they are many.
pub(super) fn entries_at(world: &World, server: u64, indexes: &[u64]) -> Option<Text> {
    if indexes.len() > NAMED_ENTRIES_MAX {
        return Some(name_by_index(*indexes.first()?, *indexes.last()?));
    }
    let runs = indexes.chunk_by(|index, next| index + 1 == *next);
    runs.map(|run| entries_of(world, server, run[0], run[run.len() - 1]))
        .reduce(words::with_comma)
}

fn name_entry_at(world: &World, server: u64, index: Index) -> Text {
    entries_of(world, server, index.0, index.0)
}

pub(super) fn is_no_op(entry: &Entry<kv::Command>) -> bool {
    matches!(entry.payload, Payload::NoOp)
}

/// Names consecutive entries, the first of which is at index `first`. Returns `None` if there are none.
pub(super) fn entries(world: &World, first: u64, entries: &[&Entry<kv::Command>]) -> Option<Text> {
    let is_too_long = entries.len() > NAMED_ENTRIES_MAX;
    // A range reads better than a long list, or than a list whose entries have no content to tell them apart.
    let prefers_range = is_too_long || shows_only_terms(world) || entries.iter().copied().all(is_no_op);
    if entries.len() > 1 && prefers_range {
        return Some(name_by_index(first, first + entries.len() as u64 - 1));
    }
    let names = (first..)
        .zip(entries)
        .map(|(index, entry)| name_entry(world, index, entry));
    names.reduce(words::with_comma)
}

fn name_entry(world: &World, index: u64, entry: &Entry<kv::Command>) -> Text {
    match &entry.payload {
        Payload::NoOp => words::no_op(),
        // The example gives its logs as terms without commands, like most of the paper's figures.
        Payload::Command(_) if shows_only_terms(world) => words::entry(index),
        Payload::Command(_) => {
            // The client's request has given the condition already.
            let has_failed = world.failed_writes().contains(Index(index), entry.term);
            Conditional::added_to(
                has_failed.then_some(Conditional::Failed),
                trace::name(&label::entry(entry)),
            )
        }
        Payload::Configuration(_) => words::in_quotes(member_change(world, Index(index), entry).text()),
    }
}

fn name_by_index(first: u64, last: u64) -> Text {
    if first < last {
        messages::entries(first, last)
    } else {
        words::entry(last)
    }
}
