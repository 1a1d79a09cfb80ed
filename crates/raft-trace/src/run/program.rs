//! A server in any language: a program that speaks the protocol.

use std::ffi::OsString;
use std::time::Duration;

use super::process::Process;
use super::protocol;
use super::server::{Answer, Failure, Input, Server};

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
}

impl Server for Program {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let process = match &mut self.process {
            Some(process) => process,
            none => none.insert(Process::start(&self.words, self.wait)?),
        };
        let answer = process.call(&protocol::write_input(now_us, input))?;
        protocol::read_answer(answer)
            .map_err(|problem| Failure::Unusable(format!("gave an invalid answer: {problem}.")))
    }
}
