//! Time: playing and seeking, the lanes, the space-time diagram, and the branches.

pub(crate) mod branches;
pub(crate) mod diagram;
pub(crate) mod lanes;
mod seek_gesture;
pub(crate) mod transport;
