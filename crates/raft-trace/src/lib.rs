//! Reads traces of any Raft implementation, and checks Raft's guarantees.

mod builder;
mod cause;
mod check;
pub mod describe;
mod etcd;
#[cfg(feature = "gzip")]
mod file;
mod history;
mod json;
mod log;
mod native;
mod order;
mod reader;
mod report;
mod runs;
mod statement;
mod time;

pub use check::{Checker, Fact, Guarantee, Step, Violation, check};
#[cfg(feature = "gzip")]
pub use file::read;
pub use history::{
    Change, Entry, EntryId, Event, Flight, History, LogChange, Members, Message, MessageId, MessageKind, Role, Server,
    ServerId, State, Vote,
};
pub use log::Log;
pub use reader::{Loading, Problem, Reader, Run, Skipped, Trace};
pub use report::{Report, report};
