//! Checks for the inspector, the panel with the details of a selected server or log entry.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster. `claim` has the text's arguments and the server that it is about.

use raft_core::{NodeId, Position};

use super::{Claim, Oracle, Table};

pub(super) const SERVER: Table = &[
    ("in_earlier_term", |oracle, claim| {
        let server = claim.server();
        vec![
            claim.term("term") < oracle.now.term(server),
            !oracle.now.leads(server) && !oracle.now.campaigns(server),
        ]
    }),
    ("started", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.is_down(server),
            !oracle.now.leads(server) && !oracle.now.campaigns(server),
        ]
    }),
    ("majority_would_vote", |oracle, claim| {
        vec![oracle.now.is_candidate(claim.server())]
    }),
    ("crashed", |oracle, claim| vec![oracle.now.is_down(claim.server())]),
    ("won", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.election(server).was_joint && oracle.election(server).votes == claim.number("votes"),
            claim.number("votes") >= claim.number("needed"),
        ]
    }),
    ("votes_of_needed", |oracle, claim| {
        let tally = oracle.now.vote_tally(claim.server());
        vec![tally.contains(&claim.count("votes", "needed"))]
    }),
    ("last_heard_ago", |oracle, claim| {
        vec![oracle.last_heard_ms_ago(claim.server(), claim.number("ms"))]
    }),
    ("old_and_new", |oracle, claim| vec![oracle.now.is_joint(claim.server())]),
    ("log_of", |oracle, claim| {
        let server = claim.server();
        let log = oracle.now.log(server);
        let last = oracle.now.last_position(server);
        vec![
            log.is_some_and(|log| log.first_index() == claim.index("first")),
            last.index == claim.index("last"),
            last.term == claim.term("term"),
        ]
    }),
    ("log_empty", |oracle, claim| {
        let server = claim.server();
        let last = oracle.now.last_position(server);
        vec![oracle.now.payload(server, last.index).is_none()]
    }),
    ("voted_for_itself", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.is_candidate(server), oracle.now.is_voter(server)]
    }),
    ("own_vote_does_not_count", |oracle, claim| {
        let server = claim.server();
        vec![oracle.now.is_candidate(server), !oracle.now.is_voter(server)]
    }),
    ("is_learner", |oracle, claim| {
        let lists_as_learner = |id| oracle.now.members(id).learners().contains(&claim.server());
        vec![oracle.now.any(lists_as_learner)]
    }),
    ("is_outsider", |oracle, claim| {
        let members = oracle.now.members(oracle.now.reference_server());
        vec![!members.contains(claim.server())]
    }),
    ("not_in_own_log", |oracle, claim| {
        vec![oracle.now.members(claim.server()) != oracle.now.members(oracle.now.reference_server())]
    }),
    ("leadership", |oracle, claim| vec![oracle.now.leads(claim.server())]),
];

pub(super) const ENTRY: Table = &[
    ("durable", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.stores(server, claim.subject.entry),
            !oracle.now.is_down(server),
        ]
    }),
    ("durable_and_down", |oracle, claim| {
        let server = claim.server();
        vec![
            oracle.now.stores(server, claim.subject.entry),
            oracle.now.is_down(server),
        ]
    }),
    ("volatile", |oracle, claim| {
        let server = claim.server();
        let entry = claim.subject.entry;
        let is_in_memory = oracle.now.has_entry(server, entry) || oracle.now.has_compacted(server, entry.index);
        vec![is_in_memory, !oracle.now.stores(server, entry)]
    }),
    ("missing", |oracle, claim| {
        vec![oracle.now.last_position(claim.server()).index < claim.subject.entry.index]
    }),
    ("compacted", |oracle, claim| {
        let entry = claim.subject.entry;
        vec![oracle.now.has_compacted(claim.server(), entry.index) && oracle.now.is_entry_committed(entry)]
    }),
    ("other", |oracle, claim| {
        let server = claim.server();
        let entry = claim.subject.entry;
        let other = Position {
            term: claim.term("term"),
            ..entry
        };
        vec![
            other != entry,
            oracle.now.has_entry(server, other) || oracle.now.stores(server, other),
        ]
    }),
    ("stored_on_majority", |oracle, claim| {
        let entry = claim.subject.entry;
        let reference = oracle.now.reference_server();
        let stores_entry = |id| oracle.now.stores(id, entry);
        vec![
            oracle.now.is_entry_committed(entry),
            oracle.now.count_voters_where(reference, stores_entry) == claim.number("servers"),
            oracle.now.voter_count(reference) == claim.number("voters"),
        ]
    }),
    ("stored_on_old_and_new", |oracle, claim| {
        let entry = claim.subject.entry;
        let members = oracle.now.members(oracle.now.reference_server());
        let is_on_majority_of = |voters: &[NodeId]| {
            let copies = voters.iter().filter(|&&id| oracle.now.stores(id, entry)).count();
            2 * copies > voters.len()
        };
        vec![
            oracle.now.is_entry_committed(entry),
            is_on_majority_of(members.outgoing()) && is_on_majority_of(members.voters()),
        ]
    }),
    ("committed_before", |oracle, claim| {
        vec![oracle.now.is_entry_committed(claim.subject.entry)]
    }),
    ("stored_on_too_few", |oracle, claim| {
        let entry = claim.subject.entry;
        vec![
            !oracle.now.is_entry_committed(entry) && claim.number("servers") < claim.number("needed"),
            oracle.now.tally(oracle.now.leader(), |id| oracle.now.stores(id, entry))
                == [claim.count("servers", "needed")],
        ]
    }),
    ("lacks_both_majorities", |oracle, claim| {
        vec![
            oracle.now.is_joint(oracle.now.leader()),
            !is_stored_on_quorum(oracle, claim),
        ]
    }),
    ("of_earlier_term", |oracle, claim| {
        let entry = claim.subject.entry;
        let term = claim.term("term");
        vec![
            !oracle.now.is_entry_committed(entry),
            is_stored_on_quorum(oracle, claim),
            entry.term < term,
            oracle.now.term(oracle.now.leader()) == term,
        ]
    }),
    ("not_acknowledged", |oracle, claim| {
        vec![
            !oracle.now.is_entry_committed(claim.subject.entry),
            is_stored_on_quorum(oracle, claim),
        ]
    }),
    ("no_leader", |oracle, claim| {
        vec![
            oracle.now.world.leader().is_none(),
            !oracle.now.world.is_sound() || oracle.now.committed().last_index() < claim.subject.entry.index,
        ]
    }),
    ("leader_lacks", |oracle, claim| {
        let leader = claim.leader();
        vec![
            oracle.now.leads(leader),
            !oracle.now.has_entry(leader, claim.subject.entry),
        ]
    }),
    ("superseded", |oracle, claim| {
        let rival = Position {
            index: claim.index("index"),
            term: claim.term("term"),
        };
        let entry = claim.subject.entry;
        let takes_same_index = rival.index == entry.index && rival != entry;
        let precedes_with_higher_term = rival.index < entry.index && rival.term > entry.term;
        vec![
            oracle.now.is_entry_committed(rival),
            takes_same_index || precedes_with_higher_term,
        ]
    }),
    ("copy_of", |oracle, claim| {
        let server = claim.server();
        let entry = claim.subject.entry;
        let first = claim.index("first");
        vec![
            first < entry.index,
            oracle.now.payload(server, first) == oracle.now.payload(server, entry.index),
        ]
    }),
];

fn is_stored_on_quorum(oracle: &Oracle, claim: &Claim) -> bool {
    oracle
        .now
        .is_quorum(oracle.now.leader(), |id| oracle.now.stores(id, claim.subject.entry))
}
