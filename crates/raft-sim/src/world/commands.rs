//! Carries out commands: everything that changes the cluster from outside.
//!
//! [`World::command`] emits a `Commanded` event, which is the `cause` of everything that the command does. A command
//! that makes no sense at the moment, such as restarting a running server, changes nothing.
//!
//! This file handles the faults of servers. The submodules handle the network, an administrator's requests and the
//! settings. Throughout, `pos` is a server's position in `World::servers`.

mod admin;
mod network;
mod settings;

use std::sync::Arc;

use raft_core::{Configuration, Input, Instant, NodeId};

use super::World;
use crate::client::QueuedCall;
use crate::command::Command;
use crate::event_queue::Scheduled;
use crate::server::CrashKind;
use crate::{Clock, Config, DiskConfig, EventId, EventKind, InFlight, Observer, Properties};

impl World {
    /// Carries out a command immediately. This counts as a step.
    pub fn command(&mut self, command: &Command, observer: &mut dyn Observer) {
        self.carry_out(command, CrashKind::Sudden, observer);
    }

    /// Like [`World::command`], but a [`Command::Crash`] is reported as a planned stop. The history and its hash are
    /// the same.
    pub fn planned_command(&mut self, command: &Command, observer: &mut dyn Observer) {
        self.carry_out(command, CrashKind::Planned, observer);
    }

    /// `crash_kind` applies to a [`Command::Crash`].
    fn carry_out(&mut self, command: &Command, crash_kind: CrashKind, observer: &mut dyn Observer) {
        self.begin_step(self.now);
        let cause = self.emit(None, command.server(), EventKind::Commanded(command.clone()), observer);
        match command {
            Command::Crash { server } => self.crash(*server, crash_kind, cause, observer),
            Command::CrashWhileWriting { server } => self.crash(*server, CrashKind::Torn, cause, observer),
            Command::Restart { server } => self.restart(*server, cause, observer),
            Command::Pause { server } => self.pause(*server, cause, observer),
            Command::Resume { server } => self.resume(*server, cause, observer),
            Command::SetDrift { server, ppm } => {
                self.change_clock(*server, cause, |clock, now| clock.set_drift(now, *ppm));
            }
            Command::SetClock { server, by_us } => {
                self.change_clock(*server, cause, |clock, now| clock.shift(now, *by_us));
            }
            Command::TimeOut { server } => self.time_out(*server, cause),

            Command::SetDisk { server, disk } => self.set_disk(*server, disk),
            Command::StallDisk { server } => {
                if let Some(pos) = self.position(*server) {
                    self.servers[pos].disk.stall();
                }
            }
            Command::UnstallDisk { server } => self.unstall_disk(*server),
            Command::FailWrite { server } => {
                if let Some(pos) = self.position(*server) {
                    self.servers[pos].disk.fail_next();
                }
            }
            Command::EraseDisk { server } => self.erase_disk(*server, cause, observer),
            Command::TakeSnapshot { server } => {
                if let Some(pos) = self.position(*server).filter(|&pos| self.servers[pos].is_active()) {
                    self.take_snapshot(pos, self.config.manual_retention, cause, observer);
                }
            }

            Command::Cut { from, to } => self.cut([(*from, *to)], cause, observer),
            Command::Heal { from, to } => self.network.heal(*from, *to),
            Command::Partition { groups } => self.partition(groups, cause, observer),
            Command::HealAll => self.network.heal_all(),
            Command::SetLatency { on, us_min, us_max } if us_min <= us_max => {
                self.set_links(*on, |link| {
                    link.latency_us_min = *us_min;
                    link.latency_us_max = *us_max;
                });
            }
            Command::SetLatency { .. } => (),
            Command::SetLoss { on, ppm } => self.set_links(*on, |link| link.loss_ppm = *ppm.min(&Config::PPM_MAX)),
            Command::SetDuplication { on, ppm } => {
                self.set_links(*on, |link| link.duplication_ppm = *ppm.min(&Config::PPM_MAX));
            }
            Command::SetReordering { on, ppm } => {
                self.set_links(*on, |link| link.reordering_ppm = *ppm.min(&Config::PPM_MAX));
            }
            Command::Drop { message } => self.drop_in_flight(|in_flight| in_flight.id == *message, cause, observer),
            Command::Delay { message, by_us } => self.delay(*message, *by_us),
            Command::Duplicate { message } => self.duplicate_in_flight(*message, cause, observer),

            Command::Ask { client, to, operation } => {
                let call = QueuedCall {
                    to: *to,
                    operation: operation.clone(),
                    cause: Some(cause),
                };
                self.enqueue_call(*client, call, observer);
            }
            Command::GiveUp { client } => self.give_up(*client, cause, observer),
            Command::StopWorkload => self.is_workload_stopped = true,
            Command::ChangeMembers { change } => self.change_members(None, change, cause, observer),
            Command::ChangeMembersAt { server, change } => {
                self.change_members(Some(*server), change, cause, observer);
            }
            Command::TransferLeadership { to } => {
                self.call_leader(Input::TransferLeadership { to: *to }, cause, observer);
            }
            Command::TransferLeadershipAt { server, to } => {
                self.call_server(*server, Input::TransferLeadership { to: *to }, cause, observer);
            }

            Command::SetRule { rule, on } => self.set_rule(*rule, *on),
            Command::SetSettings(settings) => self.set_settings(settings),
            Command::SetServerSettings { server, settings } => self.set_server_settings(*server, settings),
        }

        // Any command except a client's own may disturb the cluster, so the deadline for making progress restarts.
        if !matches!(command, Command::Ask { .. } | Command::GiveUp { .. }) {
            self.restart_liveness();
        }
        self.check_liveness(observer);
    }

    /// Crashes a server, unless it is down already.
    pub(super) fn crash(&mut self, server: NodeId, kind: CrashKind, cause: EventId, observer: &mut dyn Observer) {
        let Some(pos) = self.position(server) else { return };
        let Some(running) = &mut self.servers[pos].running else {
            return;
        };

        let backlog = running.backlog.take().unwrap_or_default();
        let committed = self.properties.as_ref().map(Properties::committed);
        let crash = self.servers[pos].stop(self.now, kind, committed);
        let kind = EventKind::Crashed {
            kept: crash.kept,
            reported_durable: crash.reported_durable,
            had: crash.had,
            on_disk: crash.on_disk,
            lost_term: crash.lost_term,
            lost_vote: crash.lost_vote,
            is_planned: crash.is_planned,
        };
        let crashed = self.emit(Some(cause), Some(server), kind, observer);

        // Messages that arrived while the server was paused can no longer be delivered.
        for event in backlog {
            if let Scheduled::Arrival(message) = Arc::unwrap_or_clone(event) {
                let sent_by = crashed;
                self.handle_arrival(InFlight { sent_by, ..message }, observer);
            }
        }
    }

    /// Erases a server's disk. An initial server gets the initial members again, as it would from its configuration
    /// file.
    fn erase_disk(&mut self, server: NodeId, cause: EventId, observer: &mut dyn Observer) {
        self.crash(server, CrashKind::Sudden, cause, observer);
        if let Some(pos) = self.position(server) {
            let configuration = if server.0 <= self.config.servers {
                self.config.initial_members()
            } else {
                Configuration::default()
            };
            self.servers[pos].erase_disk(configuration);
        }
    }

    fn restart(&mut self, server: NodeId, cause: EventId, observer: &mut dyn Observer) {
        let Some(pos) = self.position(server) else { return };
        if self.servers[pos].running.is_none() {
            self.start_server(pos, Some(cause), observer);
        }
    }

    fn pause(&mut self, server: NodeId, cause: EventId, observer: &mut dyn Observer) {
        let Some(pos) = self.position(server) else { return };
        if let Some(running) = &mut self.servers[pos].running
            && running.backlog.is_none()
        {
            running.backlog = Some(Vec::new());
            self.emit(Some(cause), Some(server), EventKind::Paused, observer);
        }
    }

    /// Resumes a paused server. It first handles its backlog in order, and then any timers that have expired.
    fn resume(&mut self, server: NodeId, cause: EventId, observer: &mut dyn Observer) {
        let Some(pos) = self.position(server) else { return };
        let running = self.servers[pos].running.as_mut();
        if let Some(backlog) = running.and_then(|running| running.backlog.take()) {
            self.emit(Some(cause), Some(server), EventKind::Resumed, observer);
            for event in backlog {
                self.queue.schedule(self.now, Arc::unwrap_or_clone(event));
            }
        }
    }

    fn change_clock(&mut self, server: NodeId, cause: EventId, change: impl FnOnce(&mut Clock, Instant)) {
        let Some(pos) = self.position(server) else { return };
        change(&mut self.servers[pos].clock, self.now);
        self.update_timer(pos, cause);
    }

    /// Sets one server's write times. If `server` is `None`, sets them for all servers, including those added later.
    fn set_disk(&mut self, server: Option<NodeId>, disk: &DiskConfig) {
        if disk.write_us_min > disk.write_us_max {
            return;
        }
        if server.is_none() {
            self.disk_config = disk.clone();
        }
        for target in &mut self.servers {
            if server.is_none_or(|id| id == target.id()) {
                target.disk.config = disk.clone();
            }
        }
    }

    fn unstall_disk(&mut self, server: NodeId) {
        let Some(pos) = self.position(server) else { return };
        for write in self.servers[pos].disk.unstall() {
            self.queue.schedule(self.now, write);
        }
    }
}
