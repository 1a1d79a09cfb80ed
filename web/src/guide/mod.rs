//! The explanatory panel beside the ring: its tabs, and the details that open over them.

pub(crate) mod caption;
pub(crate) mod details;
pub(crate) mod example;
pub(crate) mod failures;
pub(crate) mod figure_menu;
pub(crate) mod figure_row;
pub(crate) mod first_steps;
pub(crate) mod goals;
pub(crate) mod guarantees;
pub(crate) mod hand_in;
pub(crate) mod headline;
pub(crate) mod lesson;
mod line_bar;
pub(crate) mod page_row;
pub(crate) mod panel_focus;
pub(crate) mod picture_switch;
pub(crate) mod prediction;
pub(crate) mod progress;
pub(crate) mod puzzle;
pub(crate) mod remote;
pub(crate) mod rule_sheet;
pub(crate) mod story;
pub(crate) mod subtitle;
pub(crate) mod tabs;
pub(crate) mod trace;
