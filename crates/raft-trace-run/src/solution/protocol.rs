//! Talks to the program that runs a solution's cluster. `lab/host` is the other side.
//!
//! A solution is a student's Raft in Go, and the program holds all of its servers. This side decides when a message
//! arrives or a server crashes. The program runs the student's code and answers with a line of JSON.
//!
//! Each run gets a new process, so package variables never carry over. Messages and disks stay in that process.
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

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::process::Command;
use std::sync::Arc;

use command_text::lab_setup as texts;
use raft_trace_check::internal;
use raft_trace_check::internal::NO_HINTS;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Lab;
use super::deadlock::Wait;
use super::harm::Harm;
use super::journal::{Journal, Write};
use super::limit::Limit;
use super::notes::Note;
use super::source::Outline;
use super::survey::Guess;
use crate::process::Process;
use crate::script::{FaultScript, Group};
use crate::server::{Answer, Entry, Failure, Input, Log, name};

/// One run of the program.
pub(crate) struct LabProcess {
    /// After a failure, every further command returns that failure.
    process: Result<Process, Failure>,
    /// Commands that need no answer are sent together with the next command that does.
    unsent: String,
    /// When the next timer fires on any server.
    next_us: Option<u64>,
    /// The answer that `wait` has received, until the world asks for it.
    pending: Option<Result<Answer, Failure>>,
    /// The newest command that each server has applied since it started.
    pub(crate) applied: Vec<u64>,
    /// The servers that act as leaders although their `GetState` does not say so yet.
    pub(crate) unadmitted_leaders: Group,
    pub(crate) run: LabRun,
}

/// What only the program knows about a run.
#[derive(Default)]
pub(crate) struct LabRun {
    /// What the solution has done that the course's tests would reject.
    pub(crate) harm: Option<Harm>,
    pub(crate) printed: Vec<Printed>,
    pub(crate) summary: Summary,
    pub(crate) is_tinykv: bool,
    pub(crate) has_snapshots: bool,
    pub(crate) withholds_hints: bool,
    /// Whether the run is played for a report. If not, the journal is empty.
    pub(crate) has_journal: bool,
    /// Which line has changed which field.
    pub(crate) journal: Journal,
    /// The solution's functions and their lines.
    pub(crate) outline: Arc<Outline>,
}

/// The program's last answer in a run.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Summary {
    /// The long waits among which a deadlock is looked for.
    pub(crate) waits: Vec<Wait>,
    /// Goroutines that have waited a long time for something other than a lock. Empty without a journal.
    pub(crate) idle: Vec<Wait>,
    pub(crate) warnings: Vec<Note>,
    /// Set if the newest applied command was not at the index that `Start` had returned.
    pub(crate) misplaced: Option<Note>,
    #[serde(flatten)]
    pub(crate) abilities: Abilities,
    /// Which of the solution's fields seem to hold its log, commit index and vote. Only a survey run finds these.
    pub(crate) guess: Option<Guess>,
    /// Whether this run contradicts the guess that it was given.
    pub(crate) is_guess_wrong: bool,
}

/// The parts of Raft that the run has shown the solution to implement.
#[derive(Default, Deserialize)]
pub(crate) struct Abilities {
    pub(crate) replicates: bool,
    pub(crate) saves: bool,
    pub(crate) snapshots: bool,
}

#[derive(Deserialize)]
pub(crate) struct Printed {
    /// -1 for a goroutine that belongs to no server.
    pub(crate) server: i64,
    pub(crate) us: u64,
    pub(crate) text: String,
}

/// Passed to the program in the environment variable `RAFT_TRACE_LAB`.
#[derive(Serialize)]
struct Settings<'a> {
    seed: u64,
    stalls: bool,
    snapshot_interval: u64,
    project: &'a Value,
    output_file: &'a str,
    keeps_journal: bool,
    fields: &'a BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    guess: Option<&'a Guess>,
}

/// The program's answer to `start`, `receive`, `write` and `wait`.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Reply {
    server: Option<usize>,
    us: u64,
    next_us: Option<u64>,
    state: Option<State>,
    send: Vec<Value>,
    applied: u64,
    harm: Option<Harm>,
    printed: Vec<Printed>,
    writes: Vec<Write>,
}

#[derive(Deserialize)]
struct State {
    #[serde(default)]
    is_unadmitted: bool,
    role: String,
    term: u64,
    /// A server's index, or -1.
    vote: i64,
    commit: u64,
    log: Option<LogChange>,
}

#[derive(Deserialize)]
struct LogChange {
    snapshot: u64,
    after: u64,
    /// Each entry's term and command. The command is a write's number, or 0 if no client has sent it.
    entries: Vec<(u64, u64)>,
}

impl LabProcess {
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
            unsent: String::new(),
            next_us: None,
            pending: None,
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

    pub(crate) fn call(&mut self, server: usize, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        let reply = match input {
            Input::Time => return self.pending.take().unwrap_or_else(|| Ok(Answer::default())),
            Input::Start { servers, seed, .. } => {
                self.ask(format_args!("start {now_us} {server} {seed} {}", servers.len()))
            }
            Input::Receive(message) => self.ask(format_args!("receive {now_us} {server} {}", message["key"])),
            Input::Write(id) | Input::Read(id) => self.ask(format_args!("write {now_us} {server} {id}")),
        };
        reply.map(|reply| self.accept(reply))
    }

    /// Advances time until a server acts, and returns the time and the server. The next [`Input::Time`] gets its
    /// answer.
    pub(crate) fn wait(&mut self, now_us: u64, until_us: u64, running: Group) -> Option<(u64, usize)> {
        if self.next_us? > until_us {
            return None;
        }
        match self.ask::<Reply>(format_args!("wait {now_us} {until_us} {running}")) {
            Ok(reply) => {
                let actor = reply.server.map(|server| (reply.us, server));
                self.pending = Some(Ok(self.accept(reply)));
                actor
            }
            Err(failure) => {
                self.pending = Some(Err(failure));
                // The failure belongs to no server, so S1 reports it.
                Some((now_us, 0))
            }
        }
    }

    /// Must be called for each message that goes into the trace, in the same order.
    pub(crate) fn note_sent(&mut self, message: &Value) {
        let fields = message.get("fields").and_then(|fields| Vec::deserialize(fields).ok());
        self.run.journal.add_message(fields.unwrap_or_default());
    }

    /// Makes the RPC of a lost message fail at the given time.
    pub(crate) fn lose(&mut self, message: &Value, fails_us: u64) {
        self.queue(format_args!("lose {fails_us} {}", message["key"]), fails_us);
    }

    /// The calls that the server has not answered fail at once.
    pub(crate) fn crash(&mut self, server: usize, now_us: u64) {
        self.queue(format_args!("crash {now_us} {server}"), now_us);
    }

    pub(crate) fn end(mut self, now_us: u64) -> LabRun {
        self.run.summary = self.ask(format_args!("end {now_us}")).unwrap_or_default();
        self.run
    }

    /// Queues a command that has no answer. Its effect counts as a timer, so that `wait` does not skip over it.
    fn queue(&mut self, command: fmt::Arguments<'_>, takes_effect_us: u64) {
        let _ = writeln!(self.unsent, "{command}");
        self.next_us = Some(self.next_us.unwrap_or(u64::MAX).min(takes_effect_us));
    }

    /// Sends the queued commands and this one, and waits for the answer.
    fn ask<T: DeserializeOwned>(&mut self, command: fmt::Arguments<'_>) -> Result<T, Failure> {
        let _ = write!(self.unsent, "{command}");
        let process = self.process.as_mut().map_err(|failure| failure.clone())?;
        let line = process.exchange(&std::mem::take(&mut self.unsent), || texts::hangs().to_owned());
        let reply = line.and_then(|line| parse_answer(&line));
        reply.inspect_err(|failure| self.process = Err(failure.clone()))
    }

    /// Keeps the parts of a reply that only a lab has, and converts the rest to an ordinary server's answer.
    fn accept(&mut self, mut reply: Reply) -> Answer {
        self.next_us = reply.next_us;
        self.run.harm = reply.harm;
        self.run.printed.extend(reply.printed);
        self.run.journal.extend(reply.writes);

        if let (Some(server), Some(state)) = (reply.server, &reply.state) {
            self.unadmitted_leaders &= !(1 << server);
            self.unadmitted_leaders |= Group::from(state.is_unadmitted) << server;
        }
        if self.run.withholds_hints {
            for message in reply.send.iter_mut().filter_map(Value::as_object_mut) {
                message.remove("sent_at");
            }
        }
        if let Some(applied) = reply.server.and_then(|server| self.applied.get_mut(server)) {
            *applied = reply.applied;
        }

        let state = reply.state.map(|state| state.into_answer(self.applied.len()));
        Answer {
            send: reply.send,
            ..state.unwrap_or_default()
        }
    }
}

impl State {
    fn into_answer(self, servers: usize) -> Answer {
        let entry = |&(term, command): &(u64, u64)| Entry {
            term,
            value: match command {
                0 => Value::Null,
                _ => format!("write {command}").into(),
            },
        };
        let vote = usize::try_from(self.vote).ok().filter(|&vote| vote < servers);
        Answer {
            role: internal::parse_role(&self.role),
            term: Some(self.term),
            vote: Some(vote.map(name)),
            commit: Some(self.commit),
            snapshot: self.log.as_ref().map(|log| log.snapshot),
            log: self.log.map(|log| Log {
                after: log.after,
                entries: log.entries.iter().map(entry).collect(),
            }),
            ..Answer::default()
        }
    }
}

impl LabRun {
    pub(crate) fn has_harm(&self) -> bool {
        self.harm.is_some()
    }

    /// Removes the guessed state from the trace of a run that contradicts the guess, so that no server is blamed
    /// wrongly. Also tells the trace's readers if they must not name causes.
    pub(crate) fn finish_trace(&self, mut trace: String) -> String {
        // The run's name and S1's start come first.
        if let Some((end, _)) = trace.match_indices('\n').nth(1)
            && self.withholds_hints
        {
            trace.insert_str(
                end + 1,
                &format!("{{\"us\":0,\"server\":\"S1\",\"event\":\"{NO_HINTS}\"}}\n"),
            );
        }
        if !self.summary.is_guess_wrong {
            return trace;
        }
        trace.lines().map(without_guesses).collect()
    }
}

fn parse_answer<T: DeserializeOwned>(line: &[u8]) -> Result<T, Failure> {
    if let Some(limit) = Limit::in_answer(line) {
        return Err(Failure::Unusable(limit.describe()));
    }
    serde_json::from_slice(line).map_err(|error| Failure::Unusable(command_text::servers::invalid_answer(&error)))
}

/// Removes the log and the commit index from a line of the trace.
fn without_guesses(line: &str) -> String {
    let mut fields: serde_json::Map<String, Value> = serde_json::from_str(line).unwrap_or_default();
    fields.retain(|key, _| !["log", "after", "snapshot", "commit"].contains(&key.as_str()));
    // The reader would infer logs from these.
    if let Some(Value::Object(message)) = fields.get_mut("send") {
        message.retain(|key, _| !["index", "index_term", "commit"].contains(&key.as_str()));
    }
    Value::Object(fields).to_string() + "\n"
}
