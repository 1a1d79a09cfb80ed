//! [Go to the figure](guide)

pub mod guide;
