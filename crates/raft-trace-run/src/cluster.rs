//! The servers under test. A [`Server`] is created on its first call and reused across seeds, but a course's solution
//! gets a new process for each run.

use std::any::Any;
use std::panic::{self, AssertUnwindSafe};

use raft_trace_text::servers as texts;

use crate::lab::solution::Lab;
use crate::lab::solution::protocol::{LabProcess, LabRun};
use crate::protocol::{short, write_input};
use crate::script::FaultScript;
use crate::server::{Answer, Error, Failure, Input, Server, name};

/// A server that asks to be woken more than an hour from now is probably using the real clock.
const WAKE_US_MAX: u64 = 3_600_000_000;

pub(crate) type ServerFactory<'a> = &'a (dyn Fn() -> Box<dyn Server> + Sync);

/// What a search tests: a user's own servers, or a student's solution of a course lab.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'a> {
    Servers(ServerFactory<'a>),
    Lab(&'a Lab),
}

pub(crate) struct RunningCluster<'a> {
    subject: Subject<'a>,
    /// `None` for a server that has not been called yet, or whose last call failed.
    servers: Vec<Option<Box<dyn Server>>>,
    /// The solution's process, during a run.
    pub(crate) lab: Option<LabProcess>,
    /// Whether a solution records which line changes which field. That is slow, so only the run for a report does it.
    pub(crate) keeps_journal: bool,
    /// The number of calls so far, which limits the shrinking of a solution's script.
    pub(crate) call_count: u64,
    /// Records every call while it is `Some`.
    pub(crate) calls: Option<Vec<ServerCall>>,
}

pub(crate) struct ServerCall {
    pub(crate) server: usize,
    pub(crate) at_us: u64,
    pub(crate) input: Input,
    pub(crate) answer: Answer,
}

impl<'a> RunningCluster<'a> {
    pub(crate) fn new(subject: Subject<'a>) -> RunningCluster<'a> {
        RunningCluster {
            subject,
            servers: Vec::new(),
            lab: None,
            keeps_journal: false,
            call_count: 0,
            calls: None,
        }
    }

    /// A new cluster of the same subject, whose servers have not run yet.
    pub(crate) fn fresh(&self) -> RunningCluster<'a> {
        RunningCluster::new(self.subject)
    }

    /// A fresh cluster that keeps a journal, so that a report can point to lines of the solution.
    pub(crate) fn with_journal(&self) -> RunningCluster<'a> {
        RunningCluster {
            keeps_journal: true,
            ..self.fresh()
        }
    }

    pub(crate) fn begin_run(&mut self, script: &FaultScript) {
        if let Subject::Lab(lab) = self.subject {
            self.lab = Some(LabProcess::start(lab, script, self.keeps_journal));
        }
    }

    pub(crate) fn end_run(&mut self, now_us: u64) -> Option<LabRun> {
        self.lab.take().map(|lab| lab.end(now_us))
    }

    /// Passes one input to a server, and returns its answer with the messages sorted by receiver.
    pub(crate) fn call(&mut self, server: usize, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        self.call_count += 1;
        let mut answer = match (self.subject, &mut self.lab) {
            (Subject::Servers(make), _) => self.call_server(make, server, now_us, input),
            (Subject::Lab(_), Some(lab)) => lab.call(server, now_us, input),
            (Subject::Lab(_), None) => unreachable!("a solution is called only during a run"),
        }?;
        if let Some(wake_us) = answer.wake_us.filter(|us| us.saturating_sub(now_us) > WAKE_US_MAX) {
            return Err(Failure::Unusable(texts::distant_wake(
                wake_us,
                texts::use_virtual_time(),
            )));
        }

        // Only the order of the messages to each server matters, so a program can iterate over a hash map of its peers.
        for messages in [&mut answer.send, &mut answer.send_early] {
            messages.sort_by(|a, b| a["to"].as_str().cmp(&b["to"].as_str()));
        }
        if let Some(calls) = &mut self.calls {
            calls.push(ServerCall {
                server,
                at_us: now_us,
                input: input.clone(),
                answer: answer.clone(),
            });
        }
        Ok(answer)
    }

    fn call_server(
        &mut self,
        make: ServerFactory<'_>,
        server: usize,
        now_us: u64,
        input: &Input,
    ) -> Result<Answer, Failure> {
        if self.servers.len() <= server {
            self.servers.resize_with(server + 1, || None);
        }
        // A server that fails is dropped, so its state after a panic is never seen.
        let mut instance = self.servers[server].take().unwrap_or_else(make);
        let answer = match panic::catch_unwind(AssertUnwindSafe(|| instance.call(now_us, input))) {
            Ok(answer) => answer?,
            Err(payload) => return Err(Failure::Stopped(format!("panic: {}", short(panic_message(&*payload))))),
        };
        self.servers[server] = Some(instance);
        Ok(answer)
    }
}

fn panic_message(payload: &(dyn Any + Send)) -> &str {
    match payload.downcast_ref::<String>() {
        Some(message) => message,
        None => payload.downcast_ref::<&str>().copied().unwrap_or_default(),
    }
}

/// An error that names the server, its problem and the input that exposed it.
pub(crate) fn error(server: usize, now_us: u64, input: &Input, problem: &str) -> Error {
    Error(texts::with_input(
        name(server),
        problem,
        short(&write_input(now_us, input)),
    ))
}
