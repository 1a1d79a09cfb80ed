//! How the simulation differs for a lab, which is a student's Raft from a university course: the servers keep their own
//! timers inside one Go program, and a lost message makes an RPC fail.

use std::borrow::Cow;

use raft_trace_check::Role;
use raft_trace_text::story as texts;
use serde_json::Value;

use super::hosts::HostTask;
use super::link::Link;
use super::{Decision, Halt, VirtualWorld};
use crate::recorder::TracedState;
use crate::recovery::LabGoal;
use crate::script::members;
use crate::server::{Input, name};

/// The course's network takes up to this long to fail a call to a server that cannot be reached.
const FAILURE_US_MAX: u64 = 7_000_000;

/// Consecutive writes to one server. They share a line of the story (the report's list of faults and requests), because
/// a line for each would bury the faults.
#[derive(Clone, Copy)]
pub(super) struct WriteSeries {
    server: usize,
    first_id: u64,
    /// The index of the series' line in the story.
    line_index: usize,
}

impl VirtualWorld<'_, '_> {
    /// Fires the servers' timers, one at a time, until the next scheduled event. Does nothing outside a lab.
    pub(super) fn run_timers(&mut self) -> Result<(), Halt> {
        loop {
            // A timer can send messages, which schedules new events, so look at the queue again each time.
            let until_us = match self.queue.keys().next() {
                Some(&(next_event_us, _)) => next_event_us,
                None => self.now_us,
            };
            let running = self
                .servers_where(|server| self.hosts[server].is_up && self.now_us >= self.hosts[server].paused_until_us);
            let Some(lab) = &mut self.cluster.lab else {
                return Ok(());
            };
            // Stop once the solution has done something that the course's tests would reject, such as panicking.
            if lab.run.has_harm() {
                return Err(Halt::Harm);
            }

            // Let the Go program run until a timer makes a server act, and then collect what that server did.
            let Some((at_us, server)) = lab.wait(self.now_us, until_us, running) else {
                return Ok(());
            };
            self.now_us = at_us;
            self.call(server, HostTask::local(Input::Time))?;
        }
    }

    /// Makes the RPC of a lost message fail after a random delay. Most calls fail quickly, so that a solution that
    /// waits for each reply still makes progress in a short run.
    pub(super) fn fail_call(&mut self, message: &Value, link: Link) {
        let mut rng = self.rng_for(Decision::CallFailure { link });
        // Halving the delay up to 12 times spreads it from milliseconds to seconds.
        let delay_us = rng.between(0, FAILURE_US_MAX) >> rng.between(0, 12);
        if let Some(lab) = &mut self.cluster.lab {
            lab.lose(message, self.now_us + delay_us);
        }
    }

    /// Merges a write into the story's last line if that line is about writes to the same server, and returns whether
    /// it did. If not, the caller must add a line, which begins a new series.
    pub(super) fn merge_into_write_series(&mut self, server: usize, id: u64) -> bool {
        if let Some(series) = self.write_series
            && series.server == server
            && series.line_index + 1 == self.story.len()
        {
            self.story[series.line_index].what = texts::writes(series.first_id, id, name(server));
            return true;
        }

        // Begin a series at the line that the caller is about to add. Outside a lab, every write keeps its own line.
        if self.script.lab.is_some() {
            self.write_series = Some(WriteSeries {
                server,
                first_id: id,
                line_index: self.story.len(),
            });
        }
        false
    }

    /// The servers' states as the course's tests see them: a server leads only if its `GetState` says so.
    pub(super) fn admitted_states(&self) -> Cow<'_, [TracedState]> {
        let mut states = Cow::from(&self.recorder.servers);
        if let Some(lab) = &self.cluster.lab {
            // These servers already act as leaders, but their `GetState` does not admit it yet.
            for server in members(lab.unadmitted_leaders, self.script.servers) {
                states.to_mut()[server].role = Role::Candidate;
            }
        }
        states
    }

    /// What the cluster must do to count as recovered: apply a new write on every server or, if the script has no
    /// clients, keep one leader. `None` outside a lab.
    pub(super) fn lab_goal(&self) -> Option<LabGoal<'_>> {
        let lab = self.cluster.lab.as_ref()?;
        Some(if self.script.has_clients() {
            LabGoal::Applied(&lab.applied)
        } else {
            LabGoal::SteadyLeader
        })
    }
}
