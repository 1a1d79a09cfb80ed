//! Buttons, keys and menus: the header, the row below the ring, and a server's context menu.

pub(crate) mod actions;
pub(crate) mod conditions;
pub(crate) mod controls;
pub(crate) mod examples;
pub(crate) mod header;
pub(crate) mod help;
pub(crate) mod lesson_menu;
pub(crate) mod main_menu;
pub(crate) mod menu;
pub(crate) mod network_sliders;
pub(crate) mod partition_menu;
pub(crate) mod rule_off;
pub(crate) mod rules;
pub(crate) mod settings_panel;
pub(crate) mod share;
mod solution_box;
mod switch;
pub(crate) mod zone_bar;
pub(crate) mod zone_editor;
