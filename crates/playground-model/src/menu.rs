//! A server's menu.

pub mod request_draft;

use playground_text::Text;
use raft_sim::Command;

use super::Action;
use super::practice::Practice;

/// Everything that can be done to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerMenu {
    pub server: u64,
    pub rows: Vec<MenuRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuRow {
    /// A heading for the row's items, such as "Disk".
    pub name: Option<Text>,
    /// Whether a line separates this row from the previous one.
    pub begins_group: bool,
    pub items: Vec<MenuItem>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuItem {
    pub name: Text,
    /// An explanation, if the name needs one.
    pub hint: Option<Text>,
    /// If the item is one of several states, whether it is the current one.
    pub chosen: Option<bool>,
    pub action: Action,
    /// Why the action is currently impossible.
    pub why_not: Option<Text>,
}

impl ServerMenu {
    /// Removes the items that a puzzle forbids.
    pub fn limit(&mut self, practice: &Practice) {
        // A removed row passes its separator on to the next one.
        let mut inherits_separator = false;
        self.rows.retain_mut(|row| {
            row.items.retain(|item| practice.why_not(&item.action).is_none());
            row.begins_group |= inherits_separator;
            inherits_separator = row.begins_group && row.items.is_empty();
            !row.items.is_empty()
        });
        if let Some(first) = self.rows.first_mut() {
            first.begins_group = false;
        }
    }
}

/// Whether an obstacle applies, and the text that explains it.
pub type Obstacle = (bool, fn() -> Text);

impl MenuItem {
    pub fn new(name: Text, action: Action) -> MenuItem {
        MenuItem {
            name,
            hint: None,
            chosen: None,
            action,
            why_not: None,
        }
    }

    pub fn of(name: Text, command: Command) -> MenuItem {
        MenuItem::new(name, Action::Do(command))
    }

    /// Disables the item with the first reason that applies, if any.
    pub fn unless<const N: usize>(mut self, reasons: [Obstacle; N]) -> MenuItem {
        self.why_not = reasons.into_iter().find_map(|(holds, why)| holds.then(why));
        self
    }
}
