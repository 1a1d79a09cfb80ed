//! Explains what happened and why: turns events into sentences and causes.

pub(crate) mod acts;
pub(crate) mod decision;
pub mod event;
pub mod flight;
pub mod happening;
pub mod link;
pub mod reason;
mod refusals;
pub mod situation;
pub mod story;
