//! The `message` command, with which a script makes up a message.

use raft_core::{AppendEntries, Body, Index, InstallSnapshot, Round, Term};

use super::cluster::Result;
use super::command::Command;
use super::parse::{parse_entries, parse_members, parse_position};

/// Builds the message's body from the command's arguments. Each `kind` uses only some of them.
pub(super) fn body(command: &Command) -> Result<Body<String>> {
    let Command::Message {
        kind,
        last,
        prev,
        entries,
        commit,
        matched,
        hint,
        round,
        transfer,
        next_term,
        members,
        offset,
        data,
        done,
        ..
    } = command
    else {
        return Err("only messages have a body".into());
    };

    let position = |text: &Option<String>| parse_position(text.as_deref().unwrap_or("0@0"));
    // Round 1 by default: a message of round zero expects no reply.
    let round = Round(round.unwrap_or(1));
    let next_term = Term(next_term.unwrap_or_default());
    let last = position(last)?;
    let transfer = *transfer;

    Ok(match kind.as_str() {
        "pre_vote" => Body::RequestPreVote { next_term, last },
        "pre_vote_granted" => Body::RequestPreVoteReply {
            next_term,
            granted: true,
        },
        "pre_vote_denied" => Body::RequestPreVoteReply {
            next_term,
            granted: false,
        },
        "vote" => Body::RequestVote { last, transfer },
        "granted" => Body::RequestVoteReply { granted: true },
        "denied" => Body::RequestVoteReply { granted: false },
        "append" => Body::AppendEntries(AppendEntries {
            previous: position(prev)?,
            entries: parse_entries(entries.as_deref().unwrap_or_default())?.into(),
            commit: Index(commit.unwrap_or_default()),
            round,
        }),
        "accepted" => Body::AppendEntriesReply {
            match_index: Index(matched.unwrap_or_default()),
            round,
        },
        "rejected" => Body::AppendEntriesRejected {
            previous_index: position(prev)?.index,
            hint: position(hint)?,
            round,
        },
        "snapshot" => Body::InstallSnapshot(InstallSnapshot {
            last,
            configuration: parse_members(members.as_deref().unwrap_or("{1,2,3}"))?,
            offset: offset.unwrap_or_default(),
            data: data.clone().into_bytes(),
            done: *done,
            round,
        }),
        "snapshot_reply" => Body::InstallSnapshotReply {
            last_index: last.index,
            next_offset: offset.unwrap_or_default(),
            round,
        },
        "timeout_now" => Body::TimeoutNow,
        _ => {
            return Err(
                "the kind of a message is pre_vote, pre_vote_granted, pre_vote_denied, vote, granted, denied, append, \
                 accepted, rejected, snapshot, snapshot_reply or timeout_now"
                    .into(),
            );
        }
    })
}
