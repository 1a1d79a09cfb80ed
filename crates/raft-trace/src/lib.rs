//! Reads traces of any Raft implementation, and checks Raft's guarantees.

mod builder;
mod cause;
mod check;
mod decode;
pub mod describe;
mod doubt;
mod etcd;
mod field_aliases;
mod file;
mod first_entry;
mod history;
mod json;
mod killed_instances;
mod lines;
#[cfg(not(target_arch = "wasm32"))]
pub mod link;
mod log;
mod native;
mod objects;
mod order;
mod reader;
mod report;
#[cfg(not(target_arch = "wasm32"))]
pub mod run;
mod runs;
mod statement;
mod time;

pub use check::{Checker, Fact, Guarantee, Step, Verdict, Violation, check, verdict};
pub use doubt::Doubt;
pub use file::read;
pub use history::{
    Change, Entry, EntryId, Event, Flight, History, LogChange, Members, Message, MessageId, MessageKind, Role, Server,
    ServerId, State, Vote,
};
pub use log::Log;
pub use reader::{Loading, Problem, Reader, Run, Skipped, Trace};
pub use report::{Report, report};
