//! Plays a script in virtual time. The submodules run the servers, the network and the faults.
//!
//! The world is a discrete-event simulation: it takes the earliest event from a queue, moves its clock there and
//! handles the event, which can schedule more events. A run has two phases. Until `script.end_us`, the script injects
//! faults and requests. Then the faults are healed, and the cluster is checked once per election timeout until it has
//! recovered or counts as stuck. A `Halt` can end either phase.
//!
//! Besides the trace, a run produces a story, which tells the user what the script has done. Servers are identified by
//! their index, so S1 is 0.
//!
//! This world is separate from the playground's simulator, which seeks by cloning its nodes. A process cannot be
//! cloned.

mod answers;
mod faults;
mod hosts;
mod lab;
mod link;
mod network;

use std::collections::BTreeMap;

use hosts::ServerHost;
use lab::WriteSeries;
use link::Link;
use network::Packet;
use raft_core::Random;

use crate::clients::{Clients, RequestKind};
use crate::cluster::RunningCluster;
use crate::habits::Habits;
use crate::lab::solution::protocol::LabRun;
use crate::recorder::Recorder;
use crate::recovery::{Recovery, RecoveryStep, Stuck};
use crate::script::{FaultScript, Group, NO_SERVERS, NetworkFaults, StepAction, Trigger};
use crate::server::Error;

/// The result of playing a script.
pub(crate) struct PlayedRun {
    pub(crate) trace: String,
    pub(crate) end_us: u64,
    /// Why the run ended early or failed.
    pub(crate) halt: Option<Halt>,
    pub(crate) clients: Clients,
    pub(crate) story: Vec<StoryLine>,
    pub(crate) counts: Counts,
    /// What the servers were seen to do, such as saving state, that helps to explain a failure.
    pub(crate) habits: Habits,
    /// When the faults ended.
    pub(crate) healed_us: u64,
    pub(crate) timeout_us: u64,
    pub(crate) lab: Option<LabRun>,
}

/// The description of a fault or a request that took effect.
pub(crate) struct StoryLine {
    pub(crate) at_us: u64,
    pub(crate) what: String,
    pub(crate) is_request: bool,
    /// When the fault ends, or `u64::MAX` for links that are still cut.
    pub(crate) until_us: u64,
}

impl PlayedRun {
    /// The script of this run, for `raft-trace lab --replay`.
    pub(crate) fn saved_script(&self, script: &FaultScript) -> String {
        script.write(self.lab.as_ref().is_some_and(|run| run.withholds_hints))
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Counts {
    pub(crate) messages: u64,
    pub(crate) crashes: u64,
    pub(crate) elections: u64,
    pub(crate) commits: u64,
}

/// Why a run ends without the cluster having recovered.
pub(crate) enum Halt {
    /// A server exited with this output.
    Stopped {
        server: usize,
        text: String,
    },
    /// A server sends messages endlessly, perhaps for a known reason.
    Flood {
        server: usize,
        text: String,
        cause: Option<&'static str>,
    },
    Stuck(Stuck),
    /// A course's solution has done something that [`PlayedRun::lab`] describes.
    Harm,
    /// A server cannot be tested, for example because its answer is malformed.
    Unusable(Error),
}

enum ScheduledEvent {
    ScriptStep(usize),
    /// A script step has waited for a trigger, such as an election, and this server has now fired it.
    TriggeredFault(usize, StepAction),
    /// Only this minority has an entry that was just committed. Isolating it lets the others overwrite the entry.
    TestCommit(Group),
    Arrive(Packet),
    /// The server's alarm is due, or its pause is over.
    Wake(usize),
    /// A disk write has finished. `crashes` is the server's crash count when the event was scheduled, because a later
    /// crash makes the event obsolete.
    Saved {
        server: usize,
        crashes: u64,
    },
    /// The server starts, unless it has crashed again since this was scheduled.
    Start {
        server: usize,
        crashes: u64,
    },
    Heal,
    CheckRecovery,
}

/// Identifies a random decision of the world.
#[derive(Clone, Copy)]
enum Decision {
    /// Whether the link's message with this number is lost, repeated or late.
    MessageFate { link: Link, number: u64 },
    /// The seed with which a server starts.
    ServerSeed { server: usize },
    /// Whether the write that a crash interrupts reaches the disk.
    InterruptedWrite { server: usize },
    /// How long the RPC of a lost message takes to fail.
    CallFailure { link: Link },
}

struct VirtualWorld<'a, 'b> {
    script: &'a FaultScript,
    cluster: &'a mut RunningCluster<'b>,
    now_us: u64,
    /// Ordered by time, and then by when they were scheduled.
    queue: BTreeMap<(u64, u64), ScheduledEvent>,
    /// How many events have been scheduled so far.
    scheduled: u64,
    hosts: Vec<ServerHost>,
    network: NetworkFaults,
    /// For each server, the servers that its messages cannot reach.
    cut: Vec<Group>,
    in_flight: u64,
    /// The steps that wait for a server to do something, oldest first.
    awaited_triggers: Vec<(Trigger, StepAction)>,
    recorder: Recorder,
    clients: Clients,
    story: Vec<StoryLine>,
    counts: Counts,
    habits: Habits,
    /// Whether the script's remaining steps are skipped, because a commit is being tested.
    is_testing_commit: bool,
    /// For a course's solution: the latest writes to one server, which share a line of the story.
    write_series: Option<WriteSeries>,
    /// The number of messages at which the servers count as flooding the network.
    messages_max: u64,
}

pub(crate) fn play(script: &FaultScript, cluster: &mut RunningCluster<'_>) -> PlayedRun {
    cluster.begin_run(script);
    let mut world = VirtualWorld {
        script,
        cluster,
        now_us: 0,
        queue: BTreeMap::new(),
        scheduled: 0,
        hosts: (0..script.servers).map(|_| ServerHost::new(script)).collect(),
        network: script.network,
        cut: vec![NO_SERVERS; script.servers],
        in_flight: 0,
        awaited_triggers: Vec::new(),
        recorder: Recorder::new(script.seed, script.servers),
        clients: Clients::default(),
        story: Vec::new(),
        counts: Counts::default(),
        habits: Habits::default(),
        is_testing_commit: false,
        write_series: None,
        messages_max: network::messages_max(script),
    };

    let halt = world.run().err();
    let lab = world.cluster.end_run(world.now_us);
    PlayedRun {
        trace: match &lab {
            Some(lab) => lab.finish_trace(world.recorder.text),
            None => world.recorder.text,
        },
        end_us: world.now_us,
        halt,
        clients: world.clients,
        story: world.story,
        counts: world.counts,
        habits: world.habits,
        healed_us: script.end_us,
        timeout_us: script.timeout_us,
        lab,
    }
}

impl VirtualWorld<'_, '_> {
    fn run(&mut self) -> Result<(), Halt> {
        for server in 0..self.script.servers {
            self.schedule(0, ScheduledEvent::Start { server, crashes: 0 });
        }
        for (index, step) in self.script.steps.iter().enumerate() {
            self.schedule(step.at_us, ScheduledEvent::ScriptStep(index));
        }
        self.schedule(self.script.end_us, ScheduledEvent::Heal);

        let mut recovery = Recovery::new(self.script.end_us, self.script.timeout_us);
        loop {
            self.run_timers()?;
            let Some(((at_us, _), event)) = self.queue.pop_first() else {
                break;
            };
            self.now_us = at_us;

            match event {
                ScheduledEvent::ScriptStep(_) | ScheduledEvent::TriggeredFault(..) if self.is_testing_commit => (),
                ScheduledEvent::TestCommit(holders) => self.apply_action(holders, StepAction::Isolate)?,
                ScheduledEvent::ScriptStep(index) => self.run_script_step(self.script.steps[index])?,
                ScheduledEvent::TriggeredFault(server, action) => self.apply_action(1 << server, action)?,
                ScheduledEvent::Arrive(packet) => self.receive_packet(packet)?,
                ScheduledEvent::Wake(server) => self.handle_inputs(server)?,
                ScheduledEvent::Saved { server, crashes } if crashes == self.hosts[server].crashes => {
                    self.finish_save(server)?;
                }
                ScheduledEvent::Start { server, crashes } if crashes == self.hosts[server].crashes => {
                    self.start(server)?;
                }
                ScheduledEvent::Saved { .. } | ScheduledEvent::Start { .. } => (),
                ScheduledEvent::Heal if !self.script.heals => break,
                ScheduledEvent::Heal => {
                    self.renew_message_limit();
                    recovery.absent = self.heal()?;
                    self.schedule(self.script.timeout_us, ScheduledEvent::CheckRecovery);
                }
                ScheduledEvent::CheckRecovery => {
                    match recovery.check(&self.admitted_states(), &self.clients, self.habits, self.lab_goal()) {
                        RecoveryStep::Done => break,
                        RecoveryStep::Stuck(stuck) => return Err(Halt::Stuck(stuck)),
                        RecoveryStep::SendRequests(server) => self.send_recovery_requests(server)?,
                        RecoveryStep::Wait => (),
                    }
                    self.schedule(self.script.timeout_us, ScheduledEvent::CheckRecovery);
                }
            }
        }
        Ok(())
    }

    /// Sends a read and a write. A course's Raft has no reads, so it gets two writes.
    fn send_recovery_requests(&mut self, server: usize) -> Result<(), Halt> {
        if !self.script.has_clients() {
            return Ok(());
        }
        let first = if self.script.lab.is_some() {
            RequestKind::Write
        } else {
            RequestKind::Read
        };
        self.send_request(server, first)?;
        self.send_request(server, RequestKind::Write)
    }

    fn schedule(&mut self, after_us: u64, event: ScheduledEvent) {
        self.scheduled += 1;
        self.queue.insert((self.now_us + after_us, self.scheduled), event);
    }

    /// A generator for one decision. It does not depend on other decisions, so most of a history stays the same when a
    /// step is removed.
    fn rng_for(&self, decision: Decision) -> Random {
        // The middle number keeps the kinds of decisions apart: no server's index is near `u64::MAX`.
        let key = match decision {
            Decision::MessageFate { link, number } => [link.from as u64, link.to as u64, number],
            Decision::ServerSeed { server } => [server as u64, u64::MAX, self.hosts[server].crashes],
            Decision::InterruptedWrite { server } => [server as u64, u64::MAX - 1, self.hosts[server].crashes],
            Decision::CallFailure { link } => [link.id(), u64::MAX - 2, self.now_us],
        };
        let mix = |seed: u64, number: u64| Random::new(seed).next_u64() ^ number;
        Random::new(key.into_iter().fold(self.script.seed, mix))
    }
}
