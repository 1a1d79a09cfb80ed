//! The lines about entries, members and snapshots.

use playground_session::model::label;
use playground_text::{Lang, story};
use raft_core::{Body, Index, Log, NodeId, Payload, Position, Reason};
use raft_sim::{EventKind, kv};

use super::elections::{gets_old_message, hears, is_in_term, receives, steps_down};
use super::{Claim, Oracle, Table, thing};

pub(super) const CHECKS: Table = &[
    ("replicates", replicates),
    ("passes_on", replicates),
    ("replicates_to_some", replicates_to_some),
    ("passes_on_to_some", replicates_to_some),
    // `facts` has made another clause of the appending.
    ("replicates_and_commits", |oracle, fact| {
        let has_copy = |entry: Position| {
            let cluster = &oracle.before;
            cluster
                .any(|id| id != fact.who() && (cluster.has_entry(id, entry) || cluster.has_compacted(id, entry.index)))
        };
        commits(oracle, fact) && names_own_entries(oracle, fact, has_copy)
    }),
    ("appends_again", |oracle, fact| {
        let server = fact.who();
        let new = oracle.now.payload(server, oracle.now.last_position(server).index);
        let is_same_request = |entry: Position| oracle.before.payload(server, entry.index) == new;
        appends(oracle, fact) && names_own_entries(oracle, fact, is_same_request)
    }),
    ("appends", appends),
    ("receives", appends),
    ("overwrites", |oracle, fact| {
        hears(oracle, fact) && deletes(oracle, fact) && !oracle.received_entries().is_empty()
    }),
    ("rejects_old_leader", |oracle, fact| {
        rejects(oracle, fact) && gets_old_message(oracle, fact) && is_in_term(oracle, fact) && !is_late(oracle)
    }),
    ("rejects_late_message", |oracle, fact| {
        rejects(oracle, fact) && oracle.sender_and_term() == Some((fact.whom(), fact.term("term"))) && is_late(oracle)
    }),
    ("and_retried", |oracle, fact| {
        oracle.has_committed_retry(fact.who(), fact.text("things"))
    }),
    ("rejects_gap", |oracle, fact| {
        rejects_previous(oracle, fact) && oracle.now.last_position(fact.who()).index < fact.index("index")
    }),
    ("rejects_conflict", |oracle, fact| {
        rejects_previous(oracle, fact) && oracle.now.term_at(fact.who(), fact.index("index")).is_some()
    }),
    ("goes_back", |oracle, fact| {
        let starts_there = |body: &Body<_>| match body {
            Body::AppendEntries(request) => {
                request.previous.index.next() == fact.index("index") && !request.entries.is_empty()
            }
            _ => false,
        };
        hears(oracle, fact) && goes_back(oracle, fact) && oracle.replies(fact.who(), starts_there)
    }),
    ("sends_what_is_missing", |oracle, fact| {
        let has_entries = |body: &Body<_>| matches!(body, Body::AppendEntries(request) if !request.entries.is_empty());
        hears(oracle, fact) && goes_back(oracle, fact) && oracle.replies(fact.who(), has_entries)
    }),
    ("commits", commits_with_majority),
    ("commits_range", commits_with_majority),
    ("commits_lost_copy", |oracle, fact| {
        commits(oracle, fact) && !is_on_majority(oracle, fact.who(), oracle.now.commit_index(fact.who()))
    }),
    ("commits_with_no_op", |oracle, fact| {
        // Some of the writes may have been committed before, but not all of them.
        let last_write = oracle.now.commit_index(fact.who()).previous();
        commits_with_no_op(oracle, fact) && oracle.before.committed().last_index() < last_write
    }),
    ("learns_with_no_op", |oracle, fact| {
        let was_committed = |entry: Position| entry.index <= oracle.before.committed().last_index();
        commits_with_no_op(oracle, fact) && names_own_entries(oracle, fact, was_committed)
    }),
    ("holds_commit", |oracle, fact| {
        let (cluster, server) = (&oracle.now, fact.who());
        let is_held = |entry: Position| entry.index > cluster.commit_index(server) && entry.term < cluster.term(server);
        cluster.leads(server) && names_own_entries(oracle, fact, is_held)
    }),
    ("learns_commit", |oracle, fact| {
        applies(oracle, fact) && receives(oracle, fact) && !oracle.before.leads(fact.who())
    }),
    ("applies", applies),
    ("leaves_joint", |oracle, fact| {
        oracle.begins(|cluster| !cluster.is_joint(fact.who()))
            && is_on_majority(oracle, fact.who(), oracle.now.commit_index(fact.who()))
    }),
    ("commits_members", commits_members),
    ("adopts_members", |oracle, fact| {
        oracle.received_entries().into_iter().any(|entry| {
            let is_change = oracle.now.is_member_change(fact.who(), entry.index)
                || oracle.now.has_compacted(fact.who(), entry.index);
            is_change && !oracle.before.has_entry(fact.who(), entry)
        })
    }),
    ("resigns", |oracle, fact| {
        let is_committed = !oracle.committed_members().is_voter(fact.who()) || !oracle.now.world.is_sound();
        steps_down(oracle, fact) && is_committed && !oracle.now.is_voter(fact.who())
    }),
    ("learns_removal", |oracle, fact| {
        let is_out = !oracle.committed_members().contains(fact.who()) || !oracle.now.world.is_sound();
        is_out && oracle.decides(fact.who(), |reason| matches!(reason, Reason::RemovalReported { .. }))
    }),
    ("abandons_transfer", |oracle, fact| {
        oracle.begins(|cluster| cluster.successor(fact.who()) != Some(fact.whom()))
    }),
    ("takes_snapshot", |oracle, fact| {
        oracle.now.snapshot_index(fact.who()) == fact.index("index")
            && oracle.decides(fact.who(), |reason| matches!(reason, Reason::Compacted { .. }))
    }),
    ("take_snapshots", |oracle, fact| {
        oracle.decides(fact.who(), |reason| matches!(reason, Reason::Compacted { .. }))
    }),
    ("sends_snapshot", |oracle, fact| {
        let mut messages = oracle.new_messages(fact.who()).into_iter();
        messages.any(|message| message.to == fact.whom() && matches!(message.body, Body::InstallSnapshot(_)))
            && oracle.now.has_compacted(fact.who(), Index(1))
    }),
    ("installs_snapshot", |oracle, fact| {
        installs_snapshot(oracle, fact) && oracle.now.snapshot_index(fact.who()) == fact.index("index")
    }),
    ("steps_down_for_snapshot", |oracle, fact| {
        installs_snapshot(oracle, fact) && steps_down(oracle, fact)
    }),
];

/// Whether the entry or the whole range that `things` names is among those in the `logs` that `fit`.
pub(super) fn names_entries<const N: usize>(
    fact: &Claim,
    logs: [Option<&Log<kv::Command>>; N],
    fits: impl Fn(Position) -> bool,
) -> bool {
    let entries = logs
        .into_iter()
        .flatten()
        .flat_map(|log| log.iter_from(log.first_index()));
    let fitting: Vec<_> = entries
        .filter(|&(index, entry)| {
            fits(Position {
                index,
                term: entry.term,
            })
        })
        .collect();
    let has = |wanted: u64| fitting.iter().any(|(index, _)| index.0 == wanted);
    let number = |word: &str| word.parse::<u64>().expect("an index");
    let name = thing(fact);
    match name.split(' ').collect::<Vec<_>>()[..] {
        ["entries", first, "to", last] => (number(first)..=number(last)).all(has),
        ["entry", index] => has(number(index)),
        ["conflicting", "entries"] => !fitting.is_empty(),
        _ => fitting
            .iter()
            .any(|(_, entry)| story::entry(label::entry_name(entry)).text(Lang::En) == name),
    }
}

/// The same for the entries that `who` has at any point of the step. One step can append an entry and compact it.
fn names_own_entries(oracle: &Oracle, fact: &Claim, fits: impl Fn(Position) -> bool) -> bool {
    let server = fact.who();
    let logs = [
        oracle.before.log(server),
        oracle.now.log(server),
        Some(oracle.now.committed()),
    ];
    names_entries(fact, logs, |entry| {
        (oracle.now.has_entry(server, entry) || oracle.now.has_compacted(server, entry.index)) && fits(entry)
    })
}

fn appends(oracle: &Oracle, fact: &Claim) -> bool {
    let (before, server) = (&oracle.before, fact.who());
    names_own_entries(oracle, fact, |entry| {
        !before.has_entry(server, entry) && !before.has_compacted(server, entry.index)
    })
}

/// Whether the leader `who` sends the entry to each of its followers as it appends it.
fn replicates(oracle: &Oracle, fact: &Claim) -> bool {
    let is_follower = |id| id != fact.who() && oracle.now.members(fact.who()).contains(id);
    replicates_to_some(oracle, fact) && oracle.now.all(|id| !is_follower(id) || sends_entry(oracle, fact, id))
}

fn replicates_to_some(oracle: &Oracle, fact: &Claim) -> bool {
    appends(oracle, fact) && oracle.now.any(|id| sends_entry(oracle, fact, id))
}

fn sends_entry(oracle: &Oracle, fact: &Claim, to: NodeId) -> bool {
    let sent = oracle.sent_entries(fact.who(), to);
    names_own_entries(oracle, fact, |entry| sent.contains(&entry))
}

pub(super) fn deletes(oracle: &Oracle, fact: &Claim) -> bool {
    let replacements = oracle.received_entries();
    let is_replaced = |old: Position| {
        replacements
            .iter()
            .any(|new| new.index == old.index && new.term != old.term)
    };
    let server = fact.who();
    names_entries(fact, [oracle.before.log(fact.who())], |entry| {
        if oracle.now.has_compacted(server, entry.index) {
            return is_replaced(entry) || oracle.discarded_entries(server).contains(&entry);
        }
        !oracle.now.has_entry(server, entry)
            || oracle.now.payload(server, entry.index) != oracle.before.payload(server, entry.index)
    })
}

fn installs_snapshot(oracle: &Oracle, fact: &Claim) -> bool {
    matches!(oracle.received_body(), Some(Body::InstallSnapshot(_)))
        && oracle.now.snapshot_index(fact.who()) > oracle.before.snapshot_index(fact.who())
}

fn rejects(oracle: &Oracle, fact: &Claim) -> bool {
    let is_rejection = |body: &Body<_>| body.carries_only_term() || matches!(body, Body::AppendEntriesRejected { .. });
    hears(oracle, fact) && oracle.replies(fact.who(), is_rejection)
}

/// Whether the sender of the message that arrives has left its term.
fn is_late(oracle: &Oracle) -> bool {
    let is_past = |(sender, term)| oracle.now.term(sender).max(oracle.now.saved_state(sender).current_term) > term;
    oracle.sender_and_term().is_some_and(is_past)
}

fn rejects_previous(oracle: &Oracle, fact: &Claim) -> bool {
    let lacks = |entry: Position| entry.index == fact.index("index") && !oracle.now.has_entry(fact.who(), entry);
    rejects(oracle, fact) && oracle.received_previous().is_some_and(lacks)
}

pub(super) fn goes_back(oracle: &Oracle, fact: &Claim) -> bool {
    oracle.decides(fact.who(), |reason| matches!(reason, Reason::NextIndexDecreased { .. }))
}

/// A write that is named by its value must be committed for the first time.
pub(super) fn commits(oracle: &Oracle, fact: &Claim) -> bool {
    let names_value = thing(fact).contains('=');
    let is_committed = |entry: Position| {
        oracle.newly_committed(fact.who()).any(|index| index == entry.index)
            && !(names_value && is_repeated(oracle, fact.who(), entry.index))
    };
    oracle.before.leads(fact.who()) && names_own_entries(oracle, fact, is_committed)
}

/// Whether the request in a server's entry at `index` has been committed before.
fn is_repeated(oracle: &Oracle, server: NodeId, index: Index) -> bool {
    let committed = oracle.before.committed();
    let mut earlier = committed
        .iter_from(committed.first_index())
        .take_while(|(at, _)| *at < index);
    earlier.any(|(_, entry)| Some(&entry.payload) == oracle.before.payload(server, index))
}

fn commits_with_no_op(oracle: &Oracle, fact: &Claim) -> bool {
    let (cluster, server) = (&oracle.before, fact.who());
    let is_own_no_op = |index| {
        cluster.payload(server, index) == Some(&Payload::NoOp)
            && cluster.term_at(server, index) == Some(cluster.term(server))
    };
    commits(oracle, fact) && oracle.newly_committed(server).any(is_own_no_op)
}

fn commits_with_majority(oracle: &Oracle, fact: &Claim) -> bool {
    commits(oracle, fact) && names_own_entries(oracle, fact, |entry| is_on_majority(oracle, fact.who(), entry.index))
}

/// Whether a real majority has the leader's entry.
fn is_on_majority(oracle: &Oracle, leader: NodeId, index: Index) -> bool {
    let cluster = &oracle.before;
    cluster.is_majority(leader, |id| {
        cluster.term_at(id, index) == cluster.term_at(leader, index) || cluster.has_compacted(id, index)
    })
}

fn commits_members(oracle: &Oracle, fact: &Claim) -> bool {
    oracle
        .newly_committed(fact.who())
        .any(|index| oracle.before.is_member_change(fact.who(), index))
}

/// A write that is named by its value must take effect.
fn applies(oracle: &Oracle, fact: &Claim) -> bool {
    let names_value = thing(fact).contains('=');
    names_own_entries(oracle, fact, |entry| {
        oracle.has_event(fact.who(), |kind| match *kind {
            EventKind::Applied { index, took_effect, .. } => index == entry.index && (took_effect || !names_value),
            _ => false,
        })
    })
}
