//! Explains a failure. Each module describes what was seen of one kind of failure and where, and gathers the clues for
//! the detectors. None of them names a cause.

pub(super) mod harms;
pub(super) mod stalls;
pub(super) mod violations;

use super::cause::BlindSpot;
use super::detectors::{Clues, prove};
use super::explanation::Conclusion;
use super::inquiry::Inquiry;

/// `blind_spot` is what the report says if no detector has a proof.
fn conclude(inquiry: Inquiry<'_>, clues: &Clues<'_>, blind_spot: BlindSpot) -> Conclusion {
    prove(inquiry, clues).map_or(Conclusion::Unknown(blind_spot), Conclusion::Proven)
}
