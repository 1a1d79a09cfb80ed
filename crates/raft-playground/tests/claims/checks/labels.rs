//! The servers' titles and the clients' boxes.

use super::Table;

pub(super) const TITLES: Table = &[
    ("not_a_member", |o, c| {
        vec![
            !o.now.campaigns(c.it()) && !o.now.leads(c.it()),
            !o.now.members(c.it()).contains(c.it()) || !o.committed_members().contains(c.it()) || !o.now.0.is_sound(),
        ]
    }),
    ("learner", |o, c| {
        vec![!o.now.campaigns(c.it()) && o.now.any(|id| o.now.members(id).learners().contains(&c.it()))]
    }),
];

pub(super) const CLIENTS: Table = &[
    ("refused_by", |o, c| {
        vec![matches!(o.latest_attempt(c.client()), Some((asked, Some(_))) if asked == c.id("server"))]
    }),
    ("value", |o, c| vec![o.has_read(c.client())]),
    ("no_value", |o, c| vec![o.has_read(c.client())]),
];
