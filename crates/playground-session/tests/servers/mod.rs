//! Tests a server's menu, its inspector and its role diagram, and the cluster's options. This file has the shared
//! helpers.

mod inspector;
mod menu;
mod options;
mod roles;

use playground_session::model::Selection;
use playground_session::model::details::{Details, FieldName, ServerDetails};
use playground_session::model::menu::{MenuItem, MenuRow};
use playground_session::session::{Action, Session};
use playground_text::{Lang, Text};

use crate::controls::Controls;

fn session_and_leader() -> (Session, u64) {
    let mut session = Session::new(7);
    session.seek_to_us(1_000_000);
    let leader = session.world().leader().expect("a leader within a second").0;
    (session, leader)
}

fn inspect(session: &mut Session, server: u64) -> ServerDetails {
    session.update(Action::Select(Selection::Server(server)));
    match session.scene().details.as_deref() {
        Some(Details::Server(details)) => (**details).clone(),
        other => panic!("not a server: {other:?}"),
    }
}

fn open_menu(session: &mut Session, server: u64) -> Vec<MenuRow> {
    session.update(Action::Mark { server });
    let menu = session.scene().menu.clone().expect("the marked server has a menu");
    assert_eq!(menu.server, server);
    menu.rows.clone()
}

fn menu_item(session: &mut Session, server: u64, name: &Text) -> MenuItem {
    let rows = open_menu(session, server);
    let mut items = rows.into_iter().flat_map(|row| row.items);
    items
        .find(|item| item.name == *name)
        .unwrap_or_else(|| panic!("no {name:?}"))
}

/// Clicks a menu item, which must be enabled.
fn choose(session: &mut Session, server: u64, name: &Text) {
    let item = menu_item(session, server, name);
    assert_eq!(item.why_not, None, "{name:?}");

    session.update(item.action);
}

/// The English value of the inspector's field with this label, or `None` if there is no such field.
fn inspector_field(session: &mut Session, server: u64, label: &str) -> Option<String> {
    let sections = inspect(session, server).sections;
    let mut fields = sections.iter().flat_map(|section| &section.fields);
    let field = fields.find(|field| match &field.name {
        FieldName::Paper(name) => *name == label,
        FieldName::Words(name) => name.text(Lang::En) == label,
    })?;
    let values: Vec<String> = field.values.iter().map(|value| value.text(Lang::En)).collect();
    Some(values.join("; "))
}

/// The next of the five servers around the ring.
fn server_after(server: u64) -> u64 {
    server % 5 + 1
}
