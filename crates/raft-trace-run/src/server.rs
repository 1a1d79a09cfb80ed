//! A server's interface: its inputs and answers.

use std::fmt;

use raft_trace_check::Role;
use serde_json::Value;

/// One server of a cluster. It has no clock, no threads, and no randomness but its seed.
pub trait Server {
    /// Handles one input. `now_us` is the virtual time in microseconds.
    ///
    /// # Errors
    ///
    /// If it cannot go on. A panic counts as [`Failure::Stopped`].
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure>;
}

/// Why a server is called.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// The server forgets everything and starts: for the first time, after a crash or for the next seed.
    Start {
        /// Its name: `S1`, `S2`, and so on.
        server: String,
        /// The names of all servers, including this one.
        servers: Vec<String>,
        /// The seed for the server's random numbers.
        seed: u64,
        /// The last [`Answer::save`] that reached the disk, or null.
        saved: Value,
    },
    /// The time of [`Answer::wake_us`] has come, or has passed.
    Time,
    /// A message arrives as it was sent, with `from` added.
    Receive(Value),
    /// A client writes this number to the cluster's one register. The number is also the id of the request.
    Write(u64),
    /// A client reads the register, in a request with this id.
    Read(u64),
}

/// A server's output and its new state. A field that is `None` is unchanged.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The server's role after this input.
    pub role: Option<Role>,
    /// Its current term.
    pub term: Option<u64>,
    /// The candidate that it voted for in this term. `Some(None)` means that it has not voted.
    pub vote: Option<Option<String>>,
    /// Its log, or the end of it.
    pub log: Option<Log>,
    /// The last index that its snapshot replaces.
    pub snapshot: Option<u64>,
    /// Its commit index.
    pub commit: Option<u64>,
    /// Everything that must survive a crash. The server gets no input until the disk has it.
    pub save: Option<Value>,
    /// Messages that leave when the disk has `save`: objects with `to`, the fields of a trace's message, and any
    /// others.
    pub send: Vec<Value>,
    /// Messages that leave at once.
    pub send_early: Vec<Value>,
    /// Replies to clients. They leave with `send`.
    pub replies: Vec<Reply>,
    /// When to call it with [`Input::Time`]. This replaces the earlier time.
    pub wake_us: Option<u64>,
}

/// All entries of a log after an index.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// The index before the first entry.
    pub after: u64,
    /// The entries after that index.
    pub entries: Vec<Entry>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The term in which the entry was created.
    pub term: u64,
    /// Its content, or null.
    pub value: Value,
}

/// Tells a client that its request has succeeded. A request that fails gets no reply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reply {
    /// The id of the request.
    pub id: u64,
    /// For a read, the register's value, or `None` if nothing has been written yet.
    pub value: Option<u64>,
}

/// Why a server has no answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// The server exited with this output, which counts as a finding.
    Stopped(String),
    /// The server cannot be tested. The text continues a sentence that starts with the server's name.
    Unusable(String),
}

/// Why a server cannot be tested, in sentences for a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error(pub(crate) String);

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

pub(crate) fn name(server: usize) -> String {
    format!("S{}", server + 1)
}

/// The inverse of [`name`].
pub(crate) fn index_of(name: &str) -> Option<usize> {
    let index = name.strip_prefix('S')?.parse::<usize>().ok()?.checked_sub(1)?;
    // Reject other spellings of the number, such as `S01`.
    (self::name(index) == name).then_some(index)
}
