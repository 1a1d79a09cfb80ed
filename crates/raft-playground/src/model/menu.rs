//! A server's menu.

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
