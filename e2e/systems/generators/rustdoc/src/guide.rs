//! Before the figure.
//!
// THE_IMAGE
//!
//! After the figure.
