//! Drives the Go program that runs a student's Raft (a *solution*). `go/host` is the other side of this protocol.
//!
//! One process holds all servers of the cluster. This side decides when a message arrives or a server crashes. The
//! program runs the student's code in virtual time and answers with a line of JSON.
//!
//! Each run gets a new process, so package variables never carry over. Messages and disks stay in that process,
//! so they never cross the pipe, and a solution that polls costs no round trips.
//!
//! A command is a line with a word and numbers, the first of which is the time in microseconds:
//!
//! | command | answer |
//! | --- | --- |
//! | `start US SERVER SEED SERVERS`, `receive US SERVER KEY`, `write US SERVER ID` | what the server has done |
//! | `wait US UNTIL_US RUNNING` | the first thing that one of the running servers does by itself, if any |
//! | `lose US KEY`, `crash US SERVER` | none |
//! | `end US` | a [`Summary`] |
//!
//! `KEY` identifies a message in the program, `ID` is a write's number, and `RUNNING` has one bit for each server.
//!
//! Timers are inside the program too, so they take two steps. [`LabProcess::wait`] lets time pass until a server acts,
//! and keeps that server's answer. The simulation then collects the answer by calling the server with [`Input::Time`].

mod lab_run;
mod wire;

use std::fmt::{self, Write as _};
use std::process::Command;
use std::sync::Arc;

use raft_trace_text::lab_setup as texts;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

pub(crate) use self::lab_run::LabRun;
pub(crate) use self::wire::{Abilities, Printed, Summary};
use self::wire::{Reply, Settings, parse_answer};
use super::Lab;
use super::journal::Journal;
use crate::process::Process;
use crate::script::{FaultScript, Group};
use crate::server::{Answer, Failure, Input};

/// One run of the program.
pub(crate) struct LabProcess {
    /// After a failure, every further command returns that failure.
    process: Result<Process, Failure>,
    /// Commands that need no answer are sent together with the next command that does.
    queued_commands: String,
    /// When the next timer fires on any server.
    next_timer_us: Option<u64>,
    /// The answer that `wait` has received, until `call` collects it.
    timer_answer: Option<Result<Answer, Failure>>,
    /// The newest command that each server has applied since it started.
    pub(crate) applied: Vec<u64>,
    /// The servers that act as leaders although their `GetState` does not say so yet.
    pub(crate) unadmitted_leaders: Group,
    /// Everything that is collected for judging the run afterwards.
    pub(crate) run: LabRun,
}

impl LabProcess {
    /// Starts the program. If that fails, the first command returns the failure. With `keeps_journal`, the program also
    /// reports which line of the student's code changes which field.
    pub(crate) fn start(lab: &Lab, script: &FaultScript, keeps_journal: bool) -> LabProcess {
        let built = &lab.built;
        let conditions = script.lab.unwrap_or_default();
        let output_file = built.folder.path().join("output.txt");
        // The program appends to this file, so remove the last run's output.
        let _ = std::fs::remove_file(&output_file);

        let settings = Settings {
            seed: script.seed,
            stalls: conditions.stalls,
            snapshot_interval: conditions.snapshot_interval,
            project: &built.description.project,
            output_file: if lab.settings.debug { "output.txt" } else { "" },
            keeps_journal,
            fields: &lab.settings.fields,
            guess: lab.survey.guess.as_ref(),
        };

        let mut command = Command::new(&built.program);
        command.current_dir(built.folder.path());
        command.env("RAFT_TRACE_LAB", json!(settings).to_string());
        // Only one goroutine runs at a time.
        command.env("GOMAXPROCS", "1");
        LabProcess {
            process: Process::of(&mut command, lab.settings.wait),
            queued_commands: String::new(),
            next_timer_us: None,
            timer_answer: None,
            applied: vec![0; script.servers],
            unadmitted_leaders: 0,
            run: LabRun {
                is_tinykv: built.description.is_tinykv,
                withholds_hints: lab.settings.withholds_hints,
                has_journal: keeps_journal,
                journal: Journal::new(
                    lab.survey.guess.clone().unwrap_or_default(),
                    built.description.is_tinykv,
                ),
                outline: Arc::clone(&built.description.outline),
                has_snapshots: conditions.snapshot_interval > 0,
                ..LabRun::default()
            },
        }
    }

    /// Passes an input to a server and returns its answer. The protocol has no reads, so a read is sent as a write.
    pub(crate) fn call(&mut self, server: usize, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let reply = match input {
            Input::Time => return self.timer_answer.take().unwrap_or_else(|| Ok(Answer::default())),
            Input::Start { servers, seed, .. } => {
                self.ask(format_args!("start {now_us} {server} {seed} {}", servers.len()))
            }
            Input::Receive(message) => self.ask(format_args!("receive {now_us} {server} {}", message["key"])),
            Input::Write(id) | Input::Read(id) => self.ask(format_args!("write {now_us} {server} {id}")),
        };
        reply.map(|reply| self.absorb_reply(reply))
    }

    /// Advances time until one of the `running` servers acts, and returns the time and the server. Returns `None` if
    /// none acts by `until_us`.
    pub(crate) fn wait(&mut self, now_us: u64, until_us: u64, running: Group) -> Option<(u64, usize)> {
        // Skip the round trip to the program if no timer is set, or none is due in time.
        let next_timer_us = self.next_timer_us?;
        if next_timer_us > until_us {
            return None;
        }
        match self.ask::<Reply>(format_args!("wait {now_us} {until_us} {running}")) {
            Ok(reply) => {
                let actor = reply.server.map(|server| (reply.us, server));
                self.timer_answer = Some(Ok(self.absorb_reply(reply)));
                actor
            }
            Err(failure) => {
                self.timer_answer = Some(Err(failure));
                // The failure belongs to no server, so S1 reports it.
                Some((now_us, 0))
            }
        }
    }

    /// Adds a message's fields to the journal. The journal finds them by position, so this must be called for each
    /// message that goes into the trace, in the same order.
    pub(crate) fn note_sent(&mut self, message: &Value) {
        let fields = message.get("fields").and_then(|fields| Vec::deserialize(fields).ok());
        self.run.journal.add_message(fields.unwrap_or_default());
    }

    /// Makes the RPC of a lost message fail at the given time.
    pub(crate) fn lose(&mut self, message: &Value, fails_us: u64) {
        self.queue(format_args!("lose {fails_us} {}", message["key"]), fails_us);
    }

    /// Crashes a server. The RPCs that it has not answered fail at once.
    pub(crate) fn crash(&mut self, server: usize, now_us: u64) {
        self.queue(format_args!("crash {now_us} {server}"), now_us);
    }

    /// Ends the run and returns what has been collected. The summary is empty if the program has failed.
    pub(crate) fn end(mut self, now_us: u64) -> LabRun {
        let summary = self.ask(format_args!("end {now_us}"));
        self.run.has_summary = summary.is_ok();
        self.run.summary = summary.unwrap_or_default();
        self.run
    }

    /// Queues a command that has no answer. Its effect counts as a timer, so that `wait` does not skip over it.
    fn queue(&mut self, command: fmt::Arguments<'_>, takes_effect_us: u64) {
        let _ = writeln!(self.queued_commands, "{command}");
        self.next_timer_us = Some(self.next_timer_us.map_or(takes_effect_us, |us| us.min(takes_effect_us)));
    }

    /// Sends the queued commands and this one, and waits for the answer.
    fn ask<T: DeserializeOwned>(&mut self, command: fmt::Arguments<'_>) -> Result<T, Failure> {
        let _ = write!(self.queued_commands, "{command}");
        let process = self.process.as_mut().map_err(|failure| failure.clone())?;
        let line = process.exchange(&std::mem::take(&mut self.queued_commands), || texts::hangs().to_owned());
        let reply = line.and_then(|line| parse_answer(&line));
        reply.inspect_err(|failure| self.process = Err(failure.clone()))
    }

    /// Records a reply's diagnostics, such as printed lines and journal entries, and returns the server's state and
    /// messages as an [`Answer`].
    fn absorb_reply(&mut self, mut reply: Reply) -> Answer {
        self.next_timer_us = reply.next_us;
        self.run.harm = reply.harm;
        self.run.printed.extend(reply.printed);
        self.run.journal.extend(reply.writes);

        if let (Some(server), Some(state)) = (reply.server, &reply.state) {
            let bit: Group = 1 << server;
            if state.is_unadmitted {
                self.unadmitted_leaders |= bit;
            } else {
                self.unadmitted_leaders &= !bit;
            }
        }
        // `--no-hints` hides the student's lines of code, and `sent_at` names the line that sent the message.
        if self.run.withholds_hints {
            for message in reply.send.iter_mut().filter_map(Value::as_object_mut) {
                message.remove("sent_at");
            }
        }
        if let Some(applied) = reply.server.and_then(|server| self.applied.get_mut(server)) {
            *applied = reply.applied;
        }

        let cluster_size = self.applied.len();
        let state = reply.state.map(|state| state.into_answer(cluster_size));
        Answer {
            send: reply.send,
            ..state.unwrap_or_default()
        }
    }
}
