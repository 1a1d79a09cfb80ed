//! A child process that answers each line with one line of JSON, and what can go wrong with it.
//!
//! A line on standard output that begins with `{` is the answer. Other lines, and all of standard error, count as
//! debugging output, whose end is quoted when the process fails.

pub(crate) mod children;
mod pipes;

use std::collections::VecDeque;
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, Read as _};
use std::process::Command;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use raft_trace_text::servers as texts;
use serde_json::Value;

use self::children::Child;
use self::pipes::Pipes;
use crate::protocol::short;
use crate::server::Failure;

/// The longest line that a program can write, in megabytes.
const LINE_MB_MAX: u64 = 20;
const LINE_BYTES_MAX: u64 = LINE_MB_MAX * 1_000_000;
/// More lines than this before an answer indicate an endless loop.
const DEBUG_LINES_MAX: usize = 100_000;
/// How many lines of debugging output are kept.
const RECENT_LINES_MAX: usize = 24;
/// No answer takes a year, and a longer time could overflow.
const TIMEOUT_MAX: Duration = Duration::from_secs(365 * 86_400);
/// The final output and the exit code arrive a moment after the program closes stdout.
const EXIT_WAIT: Duration = Duration::from_secs(2);

pub(crate) struct Process {
    child: Child,
    pipes: BufReader<Pipes>,
    output: RecentOutput,
    stderr_reader: JoinHandle<()>,
    timeout: Duration,
}

/// Why an input got no usable answer.
enum NoAnswer {
    /// The program has closed its output, usually by exiting.
    Closed,
    TimedOut,
    /// The program wrote [`DEBUG_LINES_MAX`] lines without answering.
    EndlessOutput,
    LineTooLong,
    TwoAnswers,
}

/// The program's most recent output, other than its answers, in the form in which it is quoted.
#[derive(Clone, Default)]
struct RecentOutput(Arc<Mutex<VecDeque<String>>>);

impl Process {
    /// Starts the program `argv[0]` with the remaining arguments. `timeout` is how long each answer may take.
    pub(crate) fn start(argv: &[OsString], timeout: Duration) -> Result<Process, Failure> {
        let program = argv.first().cloned().unwrap_or_default();
        Process::of(Command::new(program).args(argv.iter().skip(1)), timeout)
    }

    /// Like [`Process::start`], for a command that the caller has prepared.
    pub(crate) fn of(command: &mut Command, timeout: Duration) -> Result<Process, Failure> {
        Process::spawn(command, timeout).map_err(|error| {
            let program = short(&command.get_program().to_string_lossy());
            Failure::Unusable(texts::cannot_start(&program, &error))
        })
    }

    fn spawn(command: &mut Command, timeout: Duration) -> io::Result<Process> {
        // Otherwise Python orders a set differently in each process, and keeps answers in its buffer.
        command.env("PYTHONHASHSEED", "0").env("PYTHONUNBUFFERED", "1");
        // A server in virtual time needs no certificates, and loading them doubles the time that Node takes to start.
        command.env_remove("NODE_EXTRA_CA_CERTS");
        let (child, (stdin, stdout, stderr)) = Child::spawn(command)?;

        // Drain standard error on its own thread, so that the program never blocks on a full pipe.
        let output = RecentOutput::default();
        let mut stderr = BufReader::new(stderr);
        let stderr_output = output.clone();
        let stderr_reader = thread::Builder::new().spawn(move || {
            while let Ok(line) = read_line(&mut stderr) {
                stderr_output.push_line(&line);
            }
        })?;
        Ok(Process {
            child,
            pipes: BufReader::new(Pipes::new(stdin, stdout)?),
            output,
            stderr_reader,
            timeout,
        })
    }

    /// Sends one line, and parses the answer as JSON.
    pub(crate) fn call(&mut self, input: &str) -> Result<Value, Failure> {
        let seconds = self.timeout.as_secs_f64();
        let empty_answer = "{}";
        let line = self.exchange(input, || texts::hangs(seconds, empty_answer))?;
        serde_json::from_slice(&line).map_err(|error| {
            let line = short(String::from_utf8_lossy(&line).trim());
            let problem = texts::answer_not_json(&error, &line);
            Failure::Unusable(problem + &self.output.text())
        })
    }

    /// Returns the line that answers the input. `describe_hang` words the error for a timeout.
    pub(crate) fn exchange(&mut self, input: &str, describe_hang: impl FnOnce() -> String) -> Result<Vec<u8>, Failure> {
        let problem = match self.send_and_read(input) {
            Ok(line) => return Ok(line),
            Err(NoAnswer::Closed) => return Err(self.await_exit()),
            Err(NoAnswer::EndlessOutput) => texts::endless_output().to_owned(),
            Err(NoAnswer::LineTooLong) => texts::long_line(LINE_MB_MAX),
            Err(NoAnswer::TwoAnswers) => texts::two_answers().to_owned(),
            Err(NoAnswer::TimedOut) => describe_hang(),
        };
        Err(Failure::Unusable(problem + &self.output.text()))
    }

    /// Writes an input, and reads up to the first line that begins like an answer.
    fn send_and_read(&mut self, input: &str) -> Result<Vec<u8>, NoAnswer> {
        self.pipes.get_mut().deadline = Instant::now() + self.timeout.min(TIMEOUT_MAX);
        // If the program has exited, its earlier output is more informative than this error.
        let _ = self.pipes.get_mut().send(format!("{input}\n").as_bytes());

        for _ in 0..DEBUG_LINES_MAX {
            let line = read_line(&mut self.pipes)?;
            // `read_line` cuts a line off at this length.
            if line.len() as u64 == LINE_BYTES_MAX {
                self.output.push_line(&line);
                return Err(NoAnswer::LineTooLong);
            }
            if line.trim_ascii_start().starts_with(b"{") {
                // A second answer that is already buffered would be mistaken for the answer to the next input.
                if self.pipes.buffer().starts_with(b"{") {
                    return Err(NoAnswer::TwoAnswers);
                }
                return Ok(line);
            }

            // Debugging output. A program that keeps printing never blocks a read, so check the deadline here too.
            self.output.push_line(&line);
            if Instant::now() > self.pipes.get_ref().deadline {
                return Err(NoAnswer::TimedOut);
            }
        }
        Err(NoAnswer::EndlessOutput)
    }

    /// Waits up to [`EXIT_WAIT`] for the exit status and the end of standard error, and returns both as a failure.
    fn await_exit(&mut self) -> Failure {
        let deadline = Instant::now() + EXIT_WAIT;
        let mut status = None;
        while (status.is_none() || !self.stderr_reader.is_finished()) && Instant::now() < deadline {
            thread::sleep(Duration::from_millis(1));
            status = self.child.exit_status();
        }
        let status = status.map_or(texts::closed_output().to_owned(), |status| status.to_string());
        Failure::Stopped(status + &self.output.text())
    }
}

/// Reads a line with its newline, or the first [`LINE_BYTES_MAX`] bytes of a longer line.
fn read_line(from: &mut impl BufRead) -> Result<Vec<u8>, NoAnswer> {
    let mut line = Vec::new();
    match from.take(LINE_BYTES_MAX).read_until(b'\n', &mut line) {
        Ok(1..) => Ok(line),
        Err(error) if error.kind() == io::ErrorKind::TimedOut => Err(NoAnswer::TimedOut),
        _ => Err(NoAnswer::Closed),
    }
}

impl RecentOutput {
    fn push_line(&self, line: &[u8]) {
        let line = short(String::from_utf8_lossy(line).replace('\t', "    ").trim_end());
        let mut lines = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if lines.len() == RECENT_LINES_MAX {
            lines.pop_front();
        }
        lines.push_back(line);
    }

    /// Returns the lines, each indented and preceded by a newline.
    fn text(&self) -> String {
        let lines = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        lines.iter().map(|line| format!("\n  | {line}")).collect()
    }
}
