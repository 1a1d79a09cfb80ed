//! Drives the cluster: turns instructions into recorded commands, and advances the simulation.
//!
//! The script schedules two kinds of commands for later: the end of a timed fault, as in "crash S1 for 1 s", and the
//! end of a shortened election delay. They are issued between the simulator's own steps, in the order of their times.

use raft_core::{ElectionStyle, Instant, NodeId};

use super::messages::FaultRule;
use super::runner::ScriptRunner;
use crate::failure::FailureKind;
use crate::instruction::{Instruction, MessageScope, ServerAction};
use crate::refusal::refusal_failure;
use raft_sim::{Command, World};

impl ScriptRunner {
    pub(super) fn run_instruction(&mut self, instruction: &Instruction) -> Result<(), FailureKind> {
        match instruction {
            Instruction::LeaveMessages => self.fault_rules.clear(),
            Instruction::AutomaticTimeouts => self.end_manual_timeouts(),
            Instruction::Messages(fault, scope, filter) if *scope != MessageScope::Now => {
                self.fault_rules.push(FaultRule {
                    fault: *fault,
                    filter: filter.clone().resolve_roles(&self.world)?,
                    once: *scope == MessageScope::Next,
                });
            }
            instruction => self.issue_commands(instruction)?,
        }
        Ok(())
    }

    /// Issues all of an instruction's commands, even after a refusal. Fails if the first refusal is unexpected.
    fn issue_commands(&mut self, instruction: &Instruction) -> Result<(), FailureKind> {
        let lasts_us = match instruction {
            Instruction::For(_, us) => Some(*us),
            _ => None,
        };
        let mut refused = None;
        let commands = match instruction.commands(&self.world) {
            Err(kind @ FailureKind::NotAMember(_)) if self.is_expected(instruction, &kind) => return Ok(()),
            commands => commands?,
        };

        for command in commands {
            self.endings.update(&command, lasts_us, &self.world);
            if let (Instruction::To(ServerAction::TimeOut, _), &Command::TimeOut { server }) = (instruction, &command) {
                self.shorten_election_delay(server);
            }
            let first_event = self.events.len();
            self.issue_unprocessed(command);
            refused = refused.or_else(|| refusal_failure(&self.events[first_event..], &self.world));
            self.process_events(first_event);
        }

        if let Some(refused) = refused
            && !self.is_expected(instruction, &refused)
        {
            return Err(refused);
        }
        Ok(())
    }

    /// Whether the script expects that a server refuses an instruction.
    fn is_expected(&self, instruction: &Instruction, refused: &FailureKind) -> bool {
        let is_named = |by| {
            self.expected_refusers
                .iter()
                .any(|who| who.ids(&self.world).contains(&by))
        };
        match (instruction, refused) {
            (Instruction::Request { may_be_refused, .. }, _) if *may_be_refused => true,
            (_, FailureKind::Refused { by: Some(by), .. }) => is_named(*by),
            _ => false,
        }
    }

    /// In a two-stage election, a server that times out waits for a random time before it asks for votes. A server that
    /// the script times out gets the shortest wait, so that it asks first, as in a standard election.
    fn shorten_election_delay(&mut self, server: NodeId) {
        let settings = self.world.settings_of(server);
        if delays_election(&self.world, server) {
            let end = self.world.now().after_us(settings.election_timeout_us_min);
            self.election_delays.push((end, server));
        }
    }

    /// Issues and records a command, and processes its events.
    pub(super) fn issue(&mut self, command: Command) {
        let first_event = self.events.len();
        self.issue_unprocessed(command);
        self.process_events(first_event);
    }

    /// Issues and records a command. The caller must pass its events to `process_events`.
    pub(super) fn issue_unprocessed(&mut self, command: Command) {
        let moment = self.world.moment();
        self.world.command(&command, &mut self.events);
        self.recording.commands.push((moment, command));
    }

    /// Runs whatever is due first: a simulator step, the end of a timed fault or the end of a shortened election delay.
    pub(super) fn step_cluster(&mut self) {
        self.steps += 1;
        // Simulator steps go before anything that the script has scheduled for the same time.
        let next = self.next_step_at();
        let is_due = |at: Instant| next == Some(at) && self.world.next_step_at() != next;
        match (self.endings.next_at(), self.next_delay_end()) {
            (Some(at), _) if is_due(at) => {
                self.world.idle_until(at);
                while let Some(command) = self.endings.pop_due(at) {
                    self.issue(command);
                }
            }
            (_, Some((at, server))) if is_due(at) => {
                self.election_delays.retain(|delay_end| *delay_end != (at, server));
                self.world.idle_until(at);
                if self.world.waits_to_campaign(server) {
                    self.issue(Command::TimeOut { server });
                }
            }
            _ => {
                let first_event = self.events.len();
                self.world.step(&mut self.events);
                self.process_events(first_event);
            }
        }
    }

    pub(super) fn next_step_at(&self) -> Option<Instant> {
        let delay_end = self.next_delay_end().map(|(at, _)| at);
        self.world
            .next_step_at()
            .into_iter()
            .chain(delay_end)
            .chain(self.endings.next_at())
            .min()
    }

    fn next_delay_end(&self) -> Option<(Instant, NodeId)> {
        self.election_delays.iter().copied().min()
    }
}

/// Whether a server that times out now will wait before it asks for votes.
pub(crate) fn delays_election(world: &World, server: NodeId) -> bool {
    world.settings_of(server).election_style != ElectionStyle::Standard && !world.waits_to_campaign(server)
}
