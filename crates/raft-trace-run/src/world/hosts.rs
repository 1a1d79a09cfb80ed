//! Runs each server like a real machine. It handles one input at a time and blocks on its disk, and only the disk
//! survives a crash.
//!
//! An input waits in the server's inbox until the server is free. The server is then called, and its answer takes
//! effect in this order:
//!
//! - Its early messages (`send_early`) leave at once.
//! - If it has new state to save, the server blocks until the disk has written that state.
//! - Its replies to clients and its other messages leave.
//!
//! The trace records the answer's state just before anyone else can see it: before the early messages if there are any,
//! and otherwise after the write.
//!
//! Because a server waits for its disk, as with `fsync`, the protocol needs no input that says that a write has
//! finished.

use std::collections::VecDeque;

use raft_trace_check::Role;
use raft_trace_text::servers as texts;
use serde_json::Value;

use super::link::Link;
use super::{Decision, Halt, ScheduledEvent, VirtualWorld};
use crate::clients::ReplyOrigin;
use crate::cluster::error;
use crate::script::{FaultScript, Trigger};
use crate::server::{Answer, Failure, Input, Reply, name};
use crate::trace_line::Occurrence;

/// This many alarms in a row, each less than [`BUSY_US`] after the last, count as a busy loop.
const BUSY_ALARMS_MAX: u64 = 1_000;
const BUSY_US: u64 = 10;

#[derive(Default)]
pub(super) struct ServerHost {
    pub(super) is_up: bool,
    /// How often the server has crashed. A scheduled save or restart with an older count is obsolete.
    pub(super) crashes: u64,
    /// How long a disk write takes.
    pub(super) disk_us: u64,
    pub(super) paused_until_us: u64,
    pub(super) send_delay: SendDelay,
    /// How many messages it has sent to each server.
    pub(super) sent: Vec<u64>,
    /// The last state that was saved.
    disk: Value,
    /// When the server has asked to be woken.
    pub(super) alarm_us: Option<u64>,
    /// How many alarms in a row have asked for the next one within [`BUSY_US`].
    busy_alarms: u64,
    pub(super) campaigns: u64,
    inbox: VecDeque<HostTask>,
    /// The answer whose `save` the disk is writing.
    saving: Option<PendingSave>,
}

/// The messages that a server sends before `until_us` take `extra_us` longer.
#[derive(Clone, Copy, Default)]
pub(super) struct SendDelay {
    pub(super) until_us: u64,
    pub(super) extra_us: u64,
}

/// An input for a server.
pub(super) struct HostTask {
    pub(super) input: Input,
    /// Set if the input is a message from a server.
    pub(super) envelope: Option<Envelope>,
}

/// How the trace identifies a message.
#[derive(Clone, Copy)]
pub(super) struct Envelope {
    pub(super) from: usize,
    pub(super) id: u64,
}

/// An answer that has not taken full effect yet.
struct PendingSave {
    task: HostTask,
    answer: Answer,
    /// Whether the trace already has the answer's state.
    is_recorded: bool,
}

impl HostTask {
    /// A start, an alarm or a client's request.
    pub(super) fn local(input: Input) -> HostTask {
        HostTask { input, envelope: None }
    }
}

impl ServerHost {
    pub(super) fn new(script: &FaultScript) -> ServerHost {
        ServerHost {
            disk_us: script.disk_us,
            sent: vec![0; script.servers],
            ..ServerHost::default()
        }
    }

    /// The next input, if the server is free. An alarm that is due comes before the inbox.
    fn next_task(&mut self, now_us: u64) -> Option<HostTask> {
        if !self.is_up || self.saving.is_some() || now_us < self.paused_until_us {
            return None;
        }
        if self.alarm_us.is_some_and(|at_us| at_us <= now_us) {
            self.alarm_us = None;
            return Some(HostTask::local(Input::Time));
        }
        self.inbox.pop_front()
    }

    /// How long the answer blocks the server. Saving what the disk already has takes no time.
    fn write_us(&self, answer: &Answer) -> u64 {
        match &answer.save {
            Some(save) if *save != self.disk => self.disk_us,
            _ => 0,
        }
    }
}

impl VirtualWorld<'_, '_> {
    /// Starts a server from the state on its disk, unless it is already running.
    pub(super) fn start(&mut self, server: usize) -> Result<(), Halt> {
        if self.hosts[server].is_up {
            return Ok(());
        }
        self.hosts[server].is_up = true;

        let input = Input::Start {
            server: name(server),
            servers: (0..self.script.servers).map(name).collect(),
            // A 31-bit seed fits an integer in every language.
            seed: self.rng_for(Decision::ServerSeed { server }).next_u64() >> 33,
            saved: self.hosts[server].disk.clone(),
        };
        self.call(server, HostTask::local(input))
    }

    /// Stops a server at once. It loses its alarm and its unread inputs, and possibly the write in progress.
    pub(super) fn crash(&mut self, server: usize) {
        let host = &mut self.hosts[server];
        let saving = host.saving.take();
        let mut unread = std::mem::take(&mut host.inbox);
        host.crashes += 1;
        host.is_up = false;
        host.alarm_us = None;
        host.paused_until_us = 0;

        if let Some(mut saving) = saving {
            // Half of the interrupted writes still reach the disk. The messages that waited for them never leave.
            let reaches_disk = self.rng_for(Decision::InterruptedWrite { server }).between(0, 1) == 0;
            if reaches_disk {
                self.record_answer(server, &mut saving);
                self.hosts[server].disk = saving.answer.save.unwrap_or_default();
            } else if !saving.is_recorded {
                // No one has seen the answer, so its input counts as never read.
                unread.push_front(saving.task);
            }
        }

        for task in unread {
            if let (Input::Receive(message), Some(Envelope { from, id })) = (task.input, task.envelope) {
                self.lose(&message, Link { from, to: server }, id);
            }
        }
        if let Some(lab) = &mut self.cluster.lab {
            lab.crash(server, self.now_us);
        }
        self.recorder.write_crash(self.now_us, server);
        self.counts.crashes += 1;
    }

    pub(super) fn deliver(&mut self, server: usize, task: HostTask) -> Result<(), Halt> {
        self.hosts[server].inbox.push_back(task);
        self.handle_inputs(server)
    }

    /// Passes a server its pending inputs, starting with the alarm.
    pub(super) fn handle_inputs(&mut self, server: usize) -> Result<(), Halt> {
        while let Some(task) = self.hosts[server].next_task(self.now_us) {
            self.call(server, task)?;
        }
        Ok(())
    }

    /// Passes one input to the server's program, checks the answer and begins to carry it out. Halts the run if the
    /// program has stopped or its answer is invalid.
    pub(super) fn call(&mut self, server: usize, task: HostTask) -> Result<(), Halt> {
        let now_us = self.now_us;
        let unusable = |problem: &str| Halt::Unusable(error(server, now_us, &task.input, problem));
        let answer = match self.cluster.call(server, now_us, &task.input) {
            Ok(answer) => answer,
            Err(Failure::Unusable(problem)) => return Err(unusable(&problem)),
            Err(Failure::Stopped(output)) => {
                // End the trace with the fatal input and a crash.
                self.recorder
                    .write_state(now_us, server, cause_of(&task), &Answer::default());
                self.recorder.write_crash(now_us, server);
                let error = error(server, now_us, &task.input, &texts::stopped(&output));
                return Err(Halt::Stopped { server, text: error.0 });
            }
        };

        // These compare the answer with the server's previous state and alarm, so they come before both are updated.
        self.check_names(&answer).map_err(|problem| unusable(&problem))?;
        self.note_habits(server, &task.input, &answer);
        self.count_campaign(server, &answer)?;
        self.set_alarm(server, &task.input, answer.wake_us)
            .map_err(|problem| unusable(&problem))?;
        self.begin_save(server, task, answer)
    }

    /// Sends an answer's early messages and starts its disk write. If the write takes no time, completes the answer.
    fn begin_save(&mut self, server: usize, task: HostTask, mut answer: Answer) -> Result<(), Halt> {
        let early = std::mem::take(&mut answer.send_early);
        let write_us = self.hosts[server].write_us(&answer);
        let mut saving = PendingSave {
            task,
            answer,
            is_recorded: false,
        };

        // Without early messages, no one sees the new state before it is saved, so a crash can safely undo it.
        if !early.is_empty() {
            self.record_answer(server, &mut saving);
            self.send_all(server, early)?;
        }

        if write_us == 0 {
            return self.complete_answer(server, saving);
        }
        self.hosts[server].saving = Some(saving);
        let crashes = self.hosts[server].crashes;
        self.schedule(write_us, ScheduledEvent::Saved { server, crashes });
        Ok(())
    }

    /// Unblocks a server whose disk write has finished.
    pub(super) fn finish_save(&mut self, server: usize) -> Result<(), Halt> {
        if let Some(saving) = self.hosts[server].saving.take() {
            self.complete_answer(server, saving)?;
        }
        self.handle_inputs(server)
    }

    /// Stores an answer's state on the disk, and releases the replies and messages that have waited for it.
    fn complete_answer(&mut self, server: usize, mut saving: PendingSave) -> Result<(), Halt> {
        self.record_answer(server, &mut saving);
        let PendingSave { task, answer, .. } = saving;
        if let Some(save) = answer.save {
            self.hosts[server].disk = save;
        }
        self.reply_to_clients(server, &task.input, answer.replies)?;
        self.send_all(server, answer.send)
    }

    /// Delivers the replies that a server gave in its answer to `input`.
    fn reply_to_clients(&mut self, server: usize, input: &Input, replies: Vec<Reply>) -> Result<(), Halt> {
        // A program that never reports its role is traced as a follower, so trust roles only once there was a leader.
        let are_roles_known = self.counts.elections > 0;
        for reply in replies {
            let origin = ReplyOrigin {
                server,
                role: are_roles_known.then_some(self.recorder.servers[server].role),
                is_immediate: matches!(*input, Input::Read(id) | Input::Write(id) if id == reply.id),
            };
            match self.clients.reply(self.now_us, reply, origin) {
                Ok(Some(note)) => self.recorder.write_note(self.now_us, server, &note),
                Ok(None) => (),
                Err(problem) => return Err(Halt::Unusable(error(server, self.now_us, input, &problem))),
            }
        }
        Ok(())
    }

    /// Writes an answer's state to the trace, at most once, and fires the script's steps that wait for such a change.
    fn record_answer(&mut self, server: usize, saving: &mut PendingSave) {
        if saving.is_recorded {
            return;
        }
        saving.is_recorded = true;

        // The recorder recognizes a start by this role.
        if matches!(saving.task.input, Input::Start { .. }) {
            self.recorder.servers[server].role = Role::Down;
        }

        let cause = cause_of(&saving.task);
        for trigger in self.recorder.write_state(self.now_us, server, cause, &saving.answer) {
            self.counts.elections += u64::from(trigger == Trigger::Elected);
            self.counts.commits += u64::from(trigger == Trigger::Committed);
            if trigger == Trigger::Committed {
                self.expose_unsafe_commit(server);
            }
            self.fire_waiting_step(server, trigger);
        }
    }

    /// Applies to `server` the script's oldest step that waits for this trigger, such as "crash the next leader".
    fn fire_waiting_step(&mut self, server: usize, trigger: Trigger) {
        let waiting = &mut self.awaited_triggers;
        if let Some(index) = waiting.iter().position(|&(awaited, _)| awaited == trigger) {
            let (_, action) = waiting.remove(index);
            self.schedule(0, ScheduledEvent::TriggeredFault(server, action));
        }
    }

    /// Moves the server's alarm to `wake_us`, or keeps the old alarm if that is `None`. Fails on a busy loop.
    fn set_alarm(&mut self, server: usize, input: &Input, wake_us: Option<u64>) -> Result<(), String> {
        let Some(wake_us) = wake_us else { return Ok(()) };
        let host = &mut self.hosts[server];

        // Even an overdue alarm waits a microsecond, so that time always advances.
        let after_us = wake_us.saturating_sub(self.now_us).max(1);
        if *input == Input::Time {
            host.busy_alarms = if after_us < BUSY_US { host.busy_alarms + 1 } else { 0 };
        }
        if host.busy_alarms > BUSY_ALARMS_MAX {
            return Err(texts::busy_loop(wake_us, texts::use_virtual_time()));
        }

        // The old alarm's event stays scheduled. That is harmless, because `next_task` checks whether an alarm is due.
        let alarm_us = Some(self.now_us + after_us);
        if host.alarm_us != alarm_us {
            host.alarm_us = alarm_us;
            self.schedule(after_us, ScheduledEvent::Wake(server));
        }
        Ok(())
    }
}

/// Why a server was called, for the trace.
fn cause_of(task: &HostTask) -> Option<Occurrence<'static>> {
    match (&task.input, task.envelope) {
        (_, Some(Envelope { from, id })) => Some(Occurrence::Receive { from: name(from), id }),
        (Input::Start { .. }, _) => Some(Occurrence::Event("start".to_owned())),
        (Input::Write(id), _) => Some(Occurrence::Event(format!("write {id}"))),
        (Input::Read(id), _) => Some(Occurrence::Event(format!("read {id}"))),
        (Input::Time | Input::Receive(_), _) => None,
    }
}
