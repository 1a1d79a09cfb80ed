//! A server in any language: a program that reads each input as a line of JSON and answers with another.

use std::ffi::OsString;
use std::time::Duration;

use raft_trace_text::servers as texts;

use crate::process::{Process, children};
use crate::protocol;
use crate::server::{Answer, Failure, Input, Server};

/// A program as a server. It is started at the first call, and killed when this is dropped.
pub struct Program {
    words: Vec<OsString>,
    wait: Duration,
    process: Option<Process>,
}

impl Program {
    /// `words` are the program and its arguments; `wait` is how long an answer may take.
    #[must_use]
    pub fn new(words: Vec<OsString>, wait: Duration) -> Program {
        Program {
            words,
            wait,
            process: None,
        }
    }

    /// On Unix, starts all later programs and Maelstrom nodes in process groups of their own. Killing a server then
    /// also kills the processes that it has started, as `go run` and shell scripts do.
    ///
    /// Ctrl-C does not reach those groups, so the caller must handle signals and call [`Program::kill_all`].
    pub fn use_process_groups() {
        children::use_process_groups();
    }

    /// Kills all programs and Maelstrom nodes that this process is running. Calls that are waiting for them fail.
    pub fn kill_all() {
        children::kill_all();
    }
}

impl Server for Program {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let process = match &mut self.process {
            Some(process) => process,
            not_started => not_started.insert(Process::start(&self.words, self.wait)?),
        };
        let answer = process.call(&protocol::write_input(now_us, input))?;
        protocol::read_answer(answer).map_err(|problem| Failure::Unusable(texts::invalid_answer(&problem)))
    }
}
