//! The menu of a server.

use playground_text::Text;

use super::Action;

/// Everything that can be done to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerMenu {
    pub server: u64,
    pub rows: Vec<MenuRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuRow {
    /// The heading of several items, as in "Disk".
    pub name: Option<Text>,
    /// Whether a line separates it from the previous row.
    pub begins_group: bool,
    pub items: Vec<MenuItem>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuItem {
    pub name: Text,
    /// An explanation, if the name needs one.
    pub hint: Option<Text>,
    /// For a choice between states: whether this is the current one.
    pub chosen: Option<bool>,
    pub action: Action,
    /// Why the action is impossible now.
    pub why_not: Option<Text>,
}
