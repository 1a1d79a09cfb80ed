//! Time: playing and seeking, the lanes, the sequence diagram, and the branches.

pub(crate) mod branches;
pub(crate) mod lanes;
mod seek_gesture;
pub(crate) mod sequence;
pub(crate) mod sequence_scroll;
mod slider;
pub(crate) mod transport;
