//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod decisions;
mod evidence;
mod frozen;
mod implementation_guide;
mod manual;
mod other_quorums;
mod search;
