//! A leader's decisions about reads.

use playground_model::Section::{Dissertation, Paper};
use playground_text::{events, reasons, story};

use super::Decision;

pub(super) fn queued(server: u64) -> Decision {
    let why = reasons::nothing_committed_in_term();
    Decision::new(story::queued_read(server), why, Paper("8"))
}

pub(super) fn began_confirming(server: u64) -> Decision {
    let why = reasons::may_be_deposed();
    Decision::new(story::confirms_leadership(server), why, Paper("8"))
}

pub(super) fn confirmed(server: u64) -> Decision {
    Decision::new(events::read_ready(server), reasons::leadership_confirmed(), Paper("8"))
}

pub(super) fn used_lease(server: u64, left_us: u64) -> Decision {
    let why = reasons::lease_valid(left_us / 1_000);
    Decision::new(events::read_ready(server), why, Dissertation("6.4.1"))
}
