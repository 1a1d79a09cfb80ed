//! The servers' titles and the clients' boxes.
//!
//! Each row names a text in `playground_text` and lists the conditions that must all hold when the page shows it.
//! `oracle.now` is the real cluster. `claim` has the text's arguments and the server that it is about.

use super::Table;

pub(super) const TITLES: Table = &[
    ("not_a_member", |oracle, claim| {
        let server = claim.server();
        vec![
            !oracle.now.campaigns(server) && !oracle.now.leads(server),
            !oracle.now.members(server).contains(server)
                || !oracle.committed_members().contains(server)
                || !oracle.now.world.is_sound(),
        ]
    }),
    ("learner", |oracle, claim| {
        let server = claim.server();
        vec![!oracle.now.campaigns(server) && oracle.now.any(|id| oracle.now.members(id).learners().contains(&server))]
    }),
];

pub(super) const CLIENTS: Table = &[
    ("refused_by", |oracle, claim| {
        let attempt = oracle.latest_attempt(claim.client());
        vec![attempt.is_some_and(|attempt| attempt.refusal.is_some() && attempt.server == claim.id("server"))]
    }),
    ("value", |oracle, claim| vec![oracle.has_read(claim.client())]),
    ("no_value", |oracle, claim| vec![oracle.has_read(claim.client())]),
];
