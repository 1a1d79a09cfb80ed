//! The details of an event, with its causes.

use std::rc::Rc;

use playground_text::Text;

use super::EventLine;
use crate::Section;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventDetails {
    pub event: u64,
    pub at_us: u64,
    pub what: Text,
    pub why: Option<Text>,
    pub section: Option<Section>,
    /// Latest first.
    pub causes: Rc<[EventLine]>,
    pub root: RootCause,
}

/// What is at the beginning of a chain of causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RootCause {
    /// An event without a cause, such as a client's request or the start of the cluster.
    Outside,
    /// Something that the user did.
    ByHand,
    /// The root cause is further back than the causes that are shown.
    NotShown,
}
