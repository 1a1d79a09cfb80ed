//! The details of a log entry: which servers have it, whether it is committed and why, and who first appended it.
//!
//! An entry is identified by its index and term (§5.3), so the details can follow it after the selected server has lost
//! it. They use what the simulator knows, which can be more than any running server knows. Throughout this file, `at`
//! is the entry's index.
//!
//! The user can switch off Raft's rules. `World::is_sound` says whether Raft's guarantees still hold, and explanations
//! that rely on those guarantees are given only then.

mod history;

use playground_model::details::EntryDetails;
use playground_model::{Selection, Tally, label};
use playground_text::{Text, logs};
use raft_core::{Index, Node, NodeId, Payload, Position, Rule, Rules, Term};
use raft_sim::{InitialDisk, Server, Timeline, World, kv};

use self::history::{append_line, commit_line, why_missing};
use crate::majorities::{current_members, electorate};
use crate::queries::{leader_node, running_nodes};

/// The details of the entry that the user selected in `server`'s log. Returns `None` if there is no such server.
pub(super) fn entry_details<'a>(timeline: &'a Timeline, server: u64, at: Index, term: Term) -> Option<EntryDetails> {
    let world = timeline.world();
    let selected = world.server(NodeId(server))?;
    let in_log_of = |server: &'a Server| server.log().get(at).filter(|entry| entry.term == term);
    // If this server has lost the entry, another one may still have it.
    let entry = in_log_of(selected).or_else(|| world.servers().iter().find_map(in_log_of));
    let is_there = in_log_of(selected).is_some();

    let replicas = world.servers().iter();
    let replicas = replicas.map(|server| (server.id().0, replica(world, server, at, term).text()));
    let neighbour = |index: Index| {
        let Term(term) = selected.log().get(index)?.term;
        let Index(index) = index;
        Some(Selection::Entry { server, index, term })
    };
    let payload = entry.map(|entry| &entry.payload);
    let verdict = if is_there {
        describe_present_entry(world, selected, at, term)
    } else {
        why_missing(timeline, selected, at, term)
    };

    Some(EntryDetails {
        server,
        index: at.0,
        term: term.0,
        label: entry.map(label::entry).unwrap_or_default(),
        purpose: payload.and_then(purpose),
        replicas: replicas.collect(),
        verdict,
        is_there,
        write: payload.and_then(client_and_serial),
        origin: append_line(timeline, at, term).or_else(|| commit_line(timeline, at, term)),
        neighbours: [at.previous(), at.next()].map(neighbour),
    })
}

/// Explains an entry that nobody requested: a new leader's no-op, or an entry that the cluster started with.
fn purpose(payload: &Payload<kv::Command>) -> Option<Text> {
    match payload {
        Payload::NoOp => Some(logs::no_op()),
        Payload::Command(command) if command.client == InitialDisk::CLIENT => Some(logs::initial_entry()),
        Payload::Command(_) | Payload::Configuration(_) => None,
    }
}

/// Identifies the client's write in an entry. The entries that a cluster starts with have only a placeholder client.
fn client_and_serial(payload: &Payload<kv::Command>) -> Option<(u64, u64)> {
    match payload {
        Payload::Command(command) if command.client != InitialDisk::CLIENT => {
            Some((command.client.0, command.serial.0))
        }
        _ => None,
    }
}

/// Says whether an entry in the server's log is committed. If the entry is a retry that deduplication skips, the text
/// also names the original entry.
fn describe_present_entry(world: &World, server: &Server, at: Index, term: Term) -> Text {
    let original = label::original(at, |index| server.log().get(index));
    let verdict = commit_verdict(world, at, term);
    match original {
        Some(original) if world.rules().has(Rule::DeduplicateRetries) => logs::copy_of(verdict, original.0),
        _ => verdict,
    }
}

/// What a server has at an entry's index.
#[derive(Clone, Copy)]
enum Replica {
    Durable,
    /// On the disk of a crashed server.
    DurableAndDown,
    /// Only in memory so far.
    Volatile,
    /// A different entry, from this term.
    Other(Term),
    Missing,
    /// The index is covered by a snapshot, which is durable and holds only committed entries.
    Compacted,
}

impl Replica {
    fn is_stored(self) -> bool {
        matches!(self, Replica::Durable | Replica::DurableAndDown | Replica::Compacted)
    }

    fn text(self) -> Text {
        match self {
            Replica::Durable => logs::durable(),
            Replica::DurableAndDown => logs::durable_and_down(),
            Replica::Volatile => logs::volatile(),
            Replica::Other(term) => logs::other(term.0),
            Replica::Missing => logs::missing(),
            Replica::Compacted => logs::compacted(),
        }
    }
}

/// Compares what a server has at index `at` with the entry from `term`.
fn replica(world: &World, server: &Server, at: Index, term: Term) -> Replica {
    let log = server.log();
    match log.get(at) {
        Some(entry) if entry.term != term => Replica::Other(entry.term),
        Some(_) => match server.node() {
            None => Replica::DurableAndDown,
            Some(_) if at <= world.stored_index(server) => Replica::Durable,
            Some(_) => Replica::Volatile,
        },
        None if at <= log.base().index => compacted_replica(world, server, at, term),
        None => Replica::Missing,
    }
}

/// What a server has at an index that its snapshot covers.
fn compacted_replica(world: &World, server: &Server, at: Index, term: Term) -> Replica {
    if let Some(other) = committed_term(world, at)
        && other != term
    {
        Replica::Other(other)
    } else if is_on_disk(server, at, term) {
        Replica::Compacted
    } else {
        Replica::Volatile
    }
}

/// Whether the disk has an entry, in its log or in its snapshot. A server compacts before its snapshot is saved.
fn is_on_disk(server: &Server, at: Index, term: Term) -> bool {
    let stable = server.disk().stable();
    at <= stable.snapshot.last.index || stable.log.term_at(at) == Some(term)
}

/// The term of the entry that was committed at an index, even if the only server that knew of it has crashed.
fn committed_term(world: &World, at: Index) -> Option<Term> {
    world.properties()?.committed().term_at(at)
}

/// Whether the entry is committed, and why or why not.
fn commit_verdict(world: &World, at: Index, term: Term) -> Text {
    let members = current_members(world);
    let stores = |id| {
        world
            .server(id)
            .is_some_and(|server| replica(world, server, at, term).is_stored())
    };
    let voters = || members.members().filter(|&id| members.is_voter(id));
    let stored = voters().filter(|&id| stores(id)).count() as u64;

    // A scenario's initial logs can contain entries that are already committed although no server knows it yet.
    let has_committed = |node: &Node<kv::Command>| at <= node.commit_index() && node.log().term_at(at) == Some(term);
    let is_known_committed = committed_term(world, at) == Some(term) || running_nodes(world).any(has_committed);
    let is_committed = is_known_committed || world.config().is_committed_at_start(Position { term, index: at });
    if !is_committed {
        return why_uncommitted(world, at, term, &stores);
    }

    let voter_count = voters().count() as u64;
    let is_on_majority = members.is_quorum(Rules::ALL, stores);
    if is_on_majority && !is_known_committed && world.is_sound() {
        logs::committed_at_start()
    } else if is_on_majority && members.is_joint() {
        logs::stored_on_old_and_new()
    } else if is_on_majority {
        logs::stored_on_majority(stored, voter_count)
    } else if world.is_sound() {
        // A majority had the entry when it was committed, even though no majority of the current voters has it now.
        logs::committed_before()
    } else if precedes_membership_change(world, at, term) {
        logs::committed_before_change()
    } else {
        logs::committed_on_too_few(stored, voter_count)
    }
}

/// What keeps an entry from being committed. `stores` says whether a server has the entry on its disk.
fn why_uncommitted(world: &World, at: Index, term: Term, stores: &impl Fn(NodeId) -> bool) -> Text {
    if world.is_sound()
        && let Some(rival) = committed_rival(world, at, term)
    {
        return logs::superseded(rival.index.0, rival.term.0);
    }
    let Some(leader) = leader_node(world) else {
        return logs::no_leader();
    };
    // The leader counts by its own configuration, even if other servers have a later one.
    let members = leader.configuration();
    let tally = electorate(members, world.rules()).count(|id| stores(NodeId(id)));

    if leader.log().term_at(at) != Some(term) {
        logs::leader_lacks(leader.id().0)
    } else if !tally.is_met() {
        why_too_few(&tally, world.rules())
    } else if !members.is_quorum(Rules::ALL, stores) {
        // A switched-off rule lets the leader settle for these copies, but they are not a real majority.
        logs::not_committed()
    } else if term < leader.current_term() && world.rules().has(Rule::CommitOwnTermOnly) {
        // A leader never commits an earlier term's entry by counting replicas (§5.4.2).
        logs::of_earlier_term(leader.current_term().0)
    } else {
        logs::not_acknowledged()
    }
}

/// Explains a tally of copies that falls short.
fn why_too_few(tally: &Tally, rules: Rules) -> Text {
    if let [group] = &tally.groups[..] {
        logs::stored_on_too_few(group.count(), group.needed)
    } else if rules.has(Rule::Majority) {
        logs::lacks_both_majorities()
    } else {
        logs::not_committed()
    }
}

/// Whether a membership change follows the entry in some log, so that other voters may have committed the entry.
fn precedes_membership_change(world: &World, at: Index, term: Term) -> bool {
    let logs = world.servers().iter().map(Server::log);
    logs.filter(|log| log.term_at(at) == Some(term))
        .flat_map(|log| log.iter_from(log.first_index()))
        .any(|(index, entry)| index > at && matches!(entry.payload, Payload::Configuration(_)))
}

/// A committed entry that rules out an uncommitted one: it has the same index, or a lower index and a higher term.
fn committed_rival(world: &World, at: Index, term: Term) -> Option<Position> {
    let committed = world.properties()?.committed();
    let last = committed.last_position();
    committed.position_at(at).or((last.term > term).then_some(last))
}

#[cfg(test)]
mod tests {
    use raft_sim::{Command, Config};

    use super::*;

    #[test]
    fn an_entry_stays_committed_when_only_a_crashed_leader_knew_it() {
        let mut world = Timeline::new(Config::default(), 7).world().clone();
        let mut steps = 0;
        while world.properties().unwrap().committed().last_index() == Index(0) {
            assert!(steps < 20_000, "too many iterations");
            steps += 1;
            world.step(&mut ());
        }
        let term = world.properties().unwrap().committed().last_position().term;
        let before = commit_verdict(&world, Index(1), term);
        let server = world.leader().unwrap();
        world.command(&Command::Crash { server }, &mut ());
        assert_eq!(commit_verdict(&world, Index(1), term), before);
    }
}
