//! Applies a script's steps to the cluster, and heals the faults at the end of the script.
//!
//! A step acts on a `Group`, which is a set of servers with one bit for each. A step that has an effect also adds a
//! line to the story, the list of faults and requests in the user's report. Each line knows when its fault ends, so
//! that a shortened report can keep the faults that end last.

use raft_trace_check::Role;
use raft_trace_text::story as texts;

use super::hosts::{HostTask, SendDelay};
use super::{Halt, ScheduledEvent, StoryLine, VirtualWorld};
use crate::clients::RequestKind;
use crate::script::{Group, NO_SERVERS, NetworkFaults, ScriptStep, StepAction, StepTarget, contains, members};
use crate::server::{Input, name};
use crate::trace_line::Occurrence;

/// The duration and the end of a link fault in the story, for as long as its real end is unknown.
const UNTIL_RESTORED: u64 = u64::MAX;

impl VirtualWorld<'_, '_> {
    pub(super) fn run_script_step(&mut self, ScriptStep { target, action, .. }: ScriptStep) -> Result<(), Halt> {
        match target {
            StepTarget::Servers(group) => self.apply_action(group, action),
            StepTarget::Leaders(fallback) => {
                let leaders = self.servers_where(|server| self.recorder.servers[server].role == Role::Leader);
                let group = if leaders == NO_SERVERS { fallback } else { leaders };
                self.apply_action(group, action)
            }
            StepTarget::Next(trigger) => {
                self.awaited_triggers.push((trigger, action));
                Ok(())
            }
        }
    }

    pub(super) fn apply_action(&mut self, group: Group, action: StepAction) -> Result<(), Halt> {
        let group = group & self.all_servers();
        let running = group & self.servers_where(|server| self.hosts[server].is_up);
        let has_two_sides = group != NO_SERVERS && group != self.all_servers();
        match action {
            StepAction::Write => self.request_from_each(running, RequestKind::Write)?,
            StepAction::Read => self.request_from_each(running, RequestKind::Read)?,
            StepAction::Crash { down_us } => self.crash_for(running, down_us),
            StepAction::Pause { us } => self.pause_for(running, us),
            StepAction::Delay { us } => self.delay_messages(group, us),
            StepAction::SlowDisk { write_us } => self.slow_disks(group, write_us),
            StepAction::Isolate | StepAction::IsolateWithWrite if !has_two_sides => (),
            StepAction::Isolate => self.partition(group),
            StepAction::IsolateWithWrite => {
                self.partition(group);
                self.request_from_each(running, RequestKind::Write)?;
            }
            StepAction::Cut(receivers) => self.cut_links(group, receivers),
            StepAction::Heal => self.restore_links(),
        }
        Ok(())
    }

    fn request_from_each(&mut self, group: Group, kind: RequestKind) -> Result<(), Halt> {
        members(group, self.script.servers).try_for_each(|server| self.send_request(server, kind))
    }

    pub(super) fn send_request(&mut self, server: usize, kind: RequestKind) -> Result<(), Halt> {
        let id = self.clients.request(self.now_us, server, kind);
        // The requests that test the recovery are not part of the story.
        if self.now_us <= self.script.end_us {
            let is_merged = self.merge_into_write_series(server, id);
            if !is_merged {
                let line = self.add_story_line(texts::request(kind.text(), id, name(server)));
                line.is_request = true;
            }
        }

        let input = match kind {
            RequestKind::Write => Input::Write(id),
            RequestKind::Read => Input::Read(id),
        };
        self.deliver(server, HostTask::local(input))
    }

    fn crash_for(&mut self, group: Group, down_us: u64) {
        self.add_fault_to_story(group, down_us, |target| texts::crash(target, format_ms(down_us)));
        for server in members(group, self.script.servers) {
            self.crash(server);
            let crashes = self.hosts[server].crashes;
            self.schedule(down_us, ScheduledEvent::Start { server, crashes });
        }
    }

    fn pause_for(&mut self, group: Group, us: u64) {
        self.add_fault_to_story(group, us, |target| texts::pause(target, format_ms(us)));
        for server in members(group, self.script.servers) {
            self.hosts[server].paused_until_us = self.now_us + us;
            self.recorder
                .write_note(self.now_us, server, &format!("pause for {}", format_ms(us)));
            self.schedule(us, ScheduledEvent::Wake(server));
        }
    }

    /// Delays the messages that the group sends during the next election timeout.
    fn delay_messages(&mut self, group: Group, extra_us: u64) {
        let window_us = self.script.timeout_us;
        self.add_fault_to_story(group, window_us + extra_us, |target| {
            texts::delay(format_ms(window_us), target, format_ms(extra_us))
        });
        let until_us = self.now_us + window_us;
        for server in members(group, self.script.servers) {
            self.hosts[server].send_delay = SendDelay { until_us, extra_us };
        }
    }

    fn slow_disks(&mut self, group: Group, write_us: u64) {
        self.add_fault_to_story(group, 0, |target| texts::slow_disk(target, format_ms(write_us)));
        for server in members(group, self.script.servers) {
            self.hosts[server].disk_us = write_us;
        }
    }

    fn partition(&mut self, group: Group) {
        let has_changed = self.isolate(group);
        if has_changed {
            let others = self.names(self.all_servers() & !group).join(", ");
            self.end_link_faults();
            self.add_fault_to_story(group, UNTIL_RESTORED, |target| texts::partition(target, &others));
        }
    }

    /// Cuts links in one direction, in addition to those that are already cut.
    fn cut_links(&mut self, senders: Group, receivers: Group) {
        let receivers = receivers & self.all_servers() & !senders;
        let has_changed = self.set_links(|server, cut| {
            if contains(senders, server) {
                cut | receivers
            } else {
                cut
            }
        });
        if has_changed {
            let receivers = self.names(receivers).join(", ");
            self.add_fault_to_story(senders, UNTIL_RESTORED, |target| texts::cut(target, &receivers));
        }
    }

    fn restore_links(&mut self) {
        let has_changed = self.set_links(|_, _| NO_SERVERS);
        if has_changed {
            self.end_link_faults();
            self.add_story_line(texts::heal().to_owned());
        }
    }

    /// If a majority lacks the entry that this leader has just committed, lets that majority elect the next leader.
    pub(super) fn expose_unsafe_commit(&mut self, leader: usize) {
        if !self.script.tests_commits || self.is_testing_commit || self.now_us >= self.script.end_us {
            return;
        }
        let servers = &self.recorder.servers;
        let holders = self.servers_where(|server| !servers[server].lacks_commit_of(&servers[leader]));
        if holders.count_ones() as usize * 2 < self.script.servers {
            self.is_testing_commit = true;
            self.schedule(0, ScheduledEvent::TestCommit(holders));
        }
    }

    /// Ends all faults. Returns the servers that stay cut off.
    pub(super) fn heal(&mut self) -> Result<Group, Halt> {
        let absent = if self.script.loses_minority {
            self.minority_with_newest_logs()
        } else {
            NO_SERVERS
        };
        self.end_story(absent);

        self.awaited_triggers.clear();
        self.isolate(absent);
        self.network = NetworkFaults {
            loss_percent: 0,
            repeat_percent: 0,
            late_percent: 0,
            jitter_us: 0,
            ..self.network
        };
        // Messages that are already delayed stay delayed, and new messages overtake them.
        for server in 0..self.script.servers {
            self.hosts[server].disk_us = 0;
            self.hosts[server].paused_until_us = 0;
            self.hosts[server].send_delay = SendDelay::default();
            self.start(server)?;
            self.handle_inputs(server)?;
        }
        Ok(absent)
    }

    /// Notes in the story that all faults end now, except that the `absent` servers stay cut off.
    fn end_story(&mut self, absent: Group) {
        let others = self.all_servers() & !absent;
        let ending = match absent {
            NO_SERVERS => texts::faults_end().to_owned(),
            _ => texts::faults_end_except(self.names(absent).join(", "), self.names(others).join(", ")),
        };
        for line in &mut self.story {
            line.until_us = line.until_us.min(self.now_us);
        }
        self.add_story_line(ending);
    }

    /// The largest minority, made up of the servers whose logs are most up to date.
    fn minority_with_newest_logs(&self) -> Group {
        let mut by_log: Vec<usize> = (0..self.script.servers).collect();
        by_log.sort_by_key(|&server| self.recorder.servers[server].last_entry());
        let minority = (self.script.servers - 1) / 2;
        by_log.iter().rev().take(minority).map(|server| 1 << server).sum()
    }

    /// Cuts the links between the group and the rest, and restores all others. Returns whether anything changed.
    fn isolate(&mut self, group: Group) -> bool {
        let rest = self.servers_where(|server| !contains(group, server));
        self.set_links(|server, _| if contains(group, server) { rest } else { group })
    }

    /// Updates the set of servers that each server cannot reach. Returns whether anything changed.
    fn set_links(&mut self, cut: impl Fn(usize, Group) -> Group) -> bool {
        let mut has_changed = false;
        for server in 0..self.script.servers {
            let new = cut(server, self.cut[server]);
            if self.cut[server] != new {
                self.cut[server] = new;
                has_changed = true;
                self.recorder
                    .write(self.now_us, server, Occurrence::Cut(self.names(new)));
            }
        }
        has_changed
    }

    fn all_servers(&self) -> Group {
        self.servers_where(|_| true)
    }

    pub(super) fn servers_where(&self, predicate: impl Fn(usize) -> bool) -> Group {
        (0..self.script.servers)
            .filter(|&server| predicate(server))
            .map(|server| 1 << server)
            .sum()
    }

    fn names(&self, group: Group) -> Vec<String> {
        members(group, self.script.servers).map(name).collect()
    }

    /// Adds a fault to the story, unless it affects no server. `describe` gets the names of the group's servers.
    fn add_fault_to_story(&mut self, group: Group, lasts_us: u64, describe: impl FnOnce(&str) -> String) {
        if group != NO_SERVERS {
            let what = describe(&self.names(group).join(", "));
            let until_us = self.now_us.saturating_add(lasts_us);
            self.add_story_line(what).until_us = until_us;
        }
    }

    /// Notes in the story that the earlier cuts and partitions end now.
    fn end_link_faults(&mut self) {
        for line in self.story.iter_mut().filter(|line| line.until_us == UNTIL_RESTORED) {
            line.until_us = self.now_us;
        }
    }

    fn add_story_line(&mut self, what: String) -> &mut StoryLine {
        self.story.push(StoryLine {
            at_us: self.now_us,
            what,
            is_request: false,
            until_us: self.now_us,
        });
        self.story.last_mut().expect("a line was just added")
    }
}

fn format_ms(us: u64) -> String {
    format!("{} ms", us.div_ceil(1_000))
}
