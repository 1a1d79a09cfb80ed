//! Explains what happened and why: turns events into sentences and causes.

pub(crate) mod acts;
pub(crate) mod decision;
pub(crate) mod event;
pub(crate) mod flight;
pub(crate) mod link;
pub(crate) mod reason;
mod refusals;
pub(crate) mod situation;
pub(crate) mod story;
