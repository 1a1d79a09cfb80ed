//! Checks the servers' titles and the clients' status boxes against the `Oracle`, an independent replay of the
//! simulation. `oracle.now` is the real cluster.
//!
//! A table entry pairs a text's name in `playground_text` with its check. Each check quotes its text and returns the
//! [`Conditions`] that must all hold when the page shows it. `claim` has the text's {arguments}, and `claim.server()`
//! is the server that the text is about.

use super::{Claim, Conditions, Oracle, Table};

/// The titles that a server can have in place of its role.
pub(super) const TITLES: Table = &[("not_a_member", not_a_member), ("learner", learner)];

/// The status of the client `claim.client()`.
pub(super) const CLIENTS: Table = &[("refused_by", refused_by), ("value", value), ("no_value", no_value)];

/// "not a member"
///
/// The server must be missing from its own configuration or from the committed one. This is checked only while the
/// cluster is *sound*: no safety rule has been off and no guarantee has been violated.
fn not_a_member(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let neither_leads_nor_campaigns = !oracle.now.campaigns(server) && !oracle.now.leads(server);
    let is_excluded_if_sound = !oracle.now.members(server).contains(server)
        || !oracle.committed_members().contains(server)
        || !oracle.now.world.is_sound();
    vec![neither_leads_nor_campaigns, is_excluded_if_sound]
}

/// "learner"
///
/// It is enough that any server lists it as a learner, because its own log may lack the change.
fn learner(oracle: &Oracle, claim: &Claim) -> Conditions {
    let server = claim.server();
    let is_passive_learner =
        !oracle.now.campaigns(server) && oracle.now.any(|id| oracle.now.members(id).learners().contains(&server));
    vec![is_passive_learner]
}

/// "refused by {server}"
fn refused_by(oracle: &Oracle, claim: &Claim) -> Conditions {
    let attempt = oracle.latest_attempt(claim.client());
    let was_refused_by_server =
        attempt.is_some_and(|attempt| attempt.refusal.is_some() && attempt.server == claim.id("server"));
    vec![was_refused_by_server]
}

/// "{key} was {value}"
fn value(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_read(claim.client(), claim.word("key"), Some(claim.word("value")))]
}

/// "{key} was unset"
fn no_value(oracle: &Oracle, claim: &Claim) -> Conditions {
    vec![oracle.has_read(claim.client(), claim.word("key"), None)]
}
