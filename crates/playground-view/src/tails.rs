//! The tail of each server's log: the last few entries, which the ring shows beside the server.

use playground_model::label::Conditional;
use playground_model::{EntryState, EntryView, LogTail, MemberChange, label};
use raft_core::{Entry, Index, Node, Payload};
use raft_sim::{Server, World, kv};

use super::queries::{authority, known_members, shows_only_terms};

pub(super) fn tails(world: &World) -> Vec<LogTail> {
    let last_index = |server: &Server| server.log().last_index().0;
    let longest = world.servers().iter().map(last_index).max().unwrap_or(0);
    let leader = authority(world);
    world
        .servers()
        .iter()
        .map(|server| tail(world, server, longest, leader))
        .collect()
}

/// One server's tail, in which entries that differ from the leader's are marked. `longest` is the last index of the
/// cluster's longest log.
fn tail(world: &World, server: &Server, longest: u64, leader: Option<&Node<kv::Command>>) -> LogTail {
    let log = server.log();
    LogTail::new(log.base().index.0, log.last_index().0, longest, |index| {
        let entry = log.get(Index(index))?;
        let index = Index(index);
        let leaders_entry = leader.and_then(|leader| leader.log().get(index));
        Some(EntryView {
            differs: leaders_entry.is_some_and(|other| other != entry),
            is_copy: label::original(index, |earlier| log.get(earlier)).is_some(),
            ..entry_view(world, index, entry, entry_state(world, server, index))
        })
    })
}

/// A crashed server's entries are those that its disk has kept.
fn entry_state(world: &World, server: &Server, index: Index) -> EntryState {
    match server.node() {
        None => EntryState::Kept,
        Some(node) => EntryState::of(index <= world.stored_index(server), index <= node.commit_index()),
    }
}

/// The view of one entry. It has no label if the initial logs were given as bare terms, as in the paper's figures.
pub(super) fn entry_view(world: &World, index: Index, entry: &Entry<kv::Command>, state: EntryState) -> EntryView {
    EntryView {
        term: entry.term.0,
        label: if shows_only_terms(world) {
            "".into()
        } else {
            label::entry(entry)
        },
        change: matches!(entry.payload, Payload::Configuration(_)).then(|| member_change(world, index, entry)),
        state,
        differs: false,
        is_copy: false,
        conditional: Conditional::of_entry(index, entry, world.failed_writes()),
    }
}

/// How a configuration entry changes the members. Asks every server that has the entry, because some may have compacted
/// the configuration before it.
pub(super) fn member_change(world: &World, index: Index, entry: &Entry<kv::Command>) -> MemberChange {
    let holders = world
        .servers()
        .iter()
        .filter(|server| server.log().get(index) == Some(entry));
    let mut changes = holders.filter_map(|server| MemberChange::at(server.log(), index, &known_members(world, server)));
    changes
        .find(|&change| change != MemberChange::Other)
        .unwrap_or(MemberChange::Other)
}
