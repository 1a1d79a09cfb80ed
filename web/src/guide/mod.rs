//! The panel beside the ring that explains: its tabs, and the details that open over them.

pub(crate) mod details;
pub(crate) mod example;
pub(crate) mod first_steps;
pub(crate) mod guarantees;
pub(crate) mod panel_focus;
pub(crate) mod progress;
mod role_diagram;
pub(crate) mod story;
pub(crate) mod tabs;
pub(crate) mod trace;
