//! Drives the cluster: turns instructions into recorded commands, and advances the simulation.
//!
//! An *instruction* is what a script says, such as "crash the followers". A *command* is one input to the simulator,
//! such as crashing S2. Commands are recorded, so that the run can be replayed without the script.
//!
//! Two kinds of commands are scheduled for later, and issued between the simulator's own steps:
//!
//! - `endings` undo timed faults, as in "crash S1 for 1 s".
//! - `election_delays` make a waiting server ask for votes; see `shorten_election_delay`.

use raft_core::{ElectionStyle, Instant, NodeId};
use raft_sim::{Command, World};

use super::runner::{FaultRule, ScriptRunner};
use crate::failure_kind::FailureKind;
use crate::instruction::{Instruction, MessageScope, ServerAction};
use crate::refusal::refusal_failure;

impl ScriptRunner {
    /// Runs an instruction. Most become commands at once. One about future messages, such as "drop the next vote",
    /// becomes a fault rule, which `process_events` applies as the messages are sent.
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
        let commands = match instruction.commands(&self.world) {
            // A request about a server that is not a member can fail before there is any command to issue.
            Err(kind @ FailureKind::NotAMember(_)) if self.expects_refusal(instruction, &kind) => return Ok(()),
            commands => commands?,
        };

        let is_timeout = matches!(instruction, Instruction::To(ServerAction::TimeOut, _));
        let mut first_refusal = None;
        for command in commands {
            // Schedule what follows from the command. This depends on the state before the command.
            self.endings.update(&command, lasts_us, &self.world);
            if is_timeout && let Command::TimeOut { server } = command {
                self.shorten_election_delay(server);
            }

            // Look for a refusal among the command's own events, before the fault rules add theirs.
            let first_event = self.events.len();
            if instruction.is_planned_stop() {
                self.issue_planned_stop(command);
            } else {
                self.issue_unprocessed(command);
            }
            if first_refusal.is_none() {
                first_refusal = refusal_failure(&self.events[first_event..], &self.world);
            }
            self.process_events(first_event);
        }

        if let Some(refused) = first_refusal
            && !self.expects_refusal(instruction, &refused)
        {
            return Err(refused);
        }
        Ok(())
    }

    /// Whether the script expects this refusal: either the instruction allows for it, or one of the script's conditions
    /// is about a refusal by that server.
    fn expects_refusal(&self, instruction: &Instruction, refused: &FailureKind) -> bool {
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

    /// Like `issue_unprocessed`, for a crash that the script calls a stop.
    fn issue_planned_stop(&mut self, crash: Command) {
        let moment = self.world.moment();
        self.world.planned_command(&crash, &mut self.events);
        self.recording.planned_stops.push(self.recording.commands.len());
        self.recording.commands.push((moment, crash));
    }

    /// Runs whatever is due first: a simulator step, the end of a timed fault or the end of a shortened election delay.
    pub(super) fn step_cluster(&mut self) {
        self.steps += 1;
        // In a tie, the simulator goes first, then timed faults, then election delays.
        let earliest = self.next_step_at();
        let is_due = |at: Instant| earliest == Some(at) && self.world.next_step_at() != earliest;
        if let Some(at) = self.endings.next_at()
            && is_due(at)
        {
            self.end_timed_faults(at);
        } else if let Some((at, server)) = self.next_delay_end()
            && is_due(at)
        {
            self.end_election_delay(at, server);
        } else {
            let first_event = self.events.len();
            self.world.step(&mut self.events);
            self.process_events(first_event);
        }
    }

    /// Advances the clock to `at`, and undoes every fault that ends then.
    fn end_timed_faults(&mut self, at: Instant) {
        self.world.idle_until(at);
        while let Some(command) = self.endings.pop_due(at) {
            self.issue(command);
        }
    }

    /// Advances the clock to `at`. If the server is still waiting, a second timeout makes it ask for votes.
    fn end_election_delay(&mut self, at: Instant, server: NodeId) {
        self.election_delays.retain(|delay_end| *delay_end != (at, server));
        self.world.idle_until(at);
        if self.world.waits_to_campaign(server) {
            self.issue(Command::TimeOut { server });
        }
    }

    /// When `step_cluster` next has something to run, if ever.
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
