//! The state of a running script, and how it records failures and warnings.
//!
//! [`ScriptRunner::perform_action`] carries out one action. The sibling modules add the methods for instructions,
//! captions and waits. Conditions about past events read the runner's [`EventTally`], which counts events by [`Epoch`]:
//! a numbered stretch of the history.
//!
//! A script is a list of blocks. Each waits, for a time (`at 1 s`) or for a condition (`when S1 leads`), and then
//! performs its actions. If the header says `leader: S1`, the script begins with the *opening*: an election that S1
//! wins because the other servers have *manual timeouts*, which means that they time out only when told to.

use std::collections::BTreeMap;

use playground_text::{Text, failures, hints, mistakes};
use raft_core::{Instant, NodeId};

use crate::caption::{Lifeline, Stop};
use crate::condition::Condition;
use crate::ending::Endings;
use crate::evaluate::{Context, Evidence};
use crate::failure::Failure;
use crate::failure_kind::FailureKind;
use crate::limits::{FAILURES_MAX, Limits};
use crate::opening::Opening;
use crate::refusal::expected_refusers;
use crate::server_selector::ServerSelector;
use crate::situation::{describe_servers, describe_situation};
use crate::tally::{Epoch, EventTally};
use crate::task::Choice;
use crate::{
    Block, LocalizedText, MessageFault, MessageFilter, Scenario, ScriptAction, Warning, When, timeouts, warning,
};
use raft_sim::{ClientId, Event, EventId, ManualTimeout, Moment, Property, PropertyKind, Recording, World};

/// The line number of a failure that concerns the whole script. Real lines count from 1.
pub(super) const NO_LINE: usize = 0;

/// A fault for messages that are sent from now on.
#[derive(Clone, Debug)]
pub(super) struct FaultRule {
    pub(super) fault: MessageFault,
    pub(super) filter: MessageFilter,
    /// Whether the rule ends after one message, as in "drop the next vote".
    pub(super) once: bool,
}

/// How far the opening has come. `opening.rs` advances it.
#[derive(Debug)]
pub(super) struct RunningOpening {
    pub(super) plan: Opening,
    pub(super) retries: u32,
    /// While waiting out a threat to the winner: the block that waited for its victory.
    pub(super) victory: Option<Block>,
}

impl RunningOpening {
    pub(super) fn new(plan: Opening) -> RunningOpening {
        RunningOpening {
            plan,
            retries: 0,
            victory: None,
        }
    }
}

/// A question with choices, until the next caption answers it.
#[derive(Debug)]
pub(super) struct OpenQuestion {
    pub(super) line: usize,
    pub(super) text: String,
    /// The question's position in the list of stops.
    pub(super) stop: usize,
    pub(super) choices: Vec<Choice>,
    /// The choices only count the events from this epoch on, which began with the question.
    pub(super) since: Epoch,
}

/// A server that a line names, perhaps before it is added. The line fails if the server is never added.
#[derive(Debug)]
pub(super) struct FutureServer {
    line: usize,
    text: String,
    id: NodeId,
}

impl FutureServer {
    pub(super) fn new(line: usize, text: &str, id: NodeId) -> FutureServer {
        let text = text.to_string();
        FutureServer { line, text, id }
    }
}

/// The cluster that a script acts on, and everything that the script has produced so far.
///
/// Every command reaches the world through `cluster.rs`, so `recording` reproduces `world`. While the script
/// runs, new events must go through `process_events` before a condition is evaluated, or the tally misses them.
#[derive(Debug)]
pub(super) struct ScriptRunner {
    /// The election that `leader:` asks for, until it is over.
    pub(super) opening: Option<RunningOpening>,
    /// When the opening ended. The script's `at` times count from here.
    pub(super) plot_start: Option<Instant>,
    last_opening_event: Option<EventId>,
    /// The servers that have no zone but need one. Each causes one warning, when it joins the cluster.
    servers_without_zone: Vec<NodeId>,
    /// How many servers have a name, so that captions can refer to them even if they are never added.
    pub(super) named_server_count: u64,
    pub(super) world: World,
    pub(super) recording: Recording,
    pub(super) events: Vec<Event>,
    /// Whether events are kept after they have been counted.
    pub(super) keeps_events: bool,
    pub(super) tally: EventTally,
    limits: Limits,
    /// The number of simulation steps so far, including undone ones.
    pub(super) steps: u64,
    /// How many messages had been sent when they were last examined.
    pub(super) messages_seen: u64,
    /// The active instructions about future messages, like "drop every vote".
    pub(super) fault_rules: Vec<FaultRule>,
    /// Servers that were told to time out, and when their waits in a two-stage election end.
    pub(super) election_delays: Vec<(Instant, NodeId)>,
    /// The commands that will end timed faults.
    pub(super) endings: Endings,
    /// The first epoch whose events count for a waiting block. Timed blocks do not change it, so the next `when` also
    /// counts what happens during them.
    pub(super) last_when_ended: Epoch,
    /// The epoch in which the last `when` began to wait.
    pub(super) last_when_began: Epoch,
    /// The servers that the script expects to refuse something.
    pub(super) expected_refusers: Vec<ServerSelector>,
    /// Servers that got a note or had their links changed before they were added.
    pub(super) future_servers: Vec<FutureServer>,
    /// The servers whose events, messages or links the script is about, each with the first such line.
    pub(super) watched_servers: BTreeMap<NodeId, usize>,
    /// The clients that expectations are about, each with the first such line.
    watched_clients: BTreeMap<ClientId, usize>,
    /// The line of the last `when`, if it timed out.
    pub(super) missed_line: Option<usize>,
    /// The captions so far, each with its moment.
    pub(super) stops: Vec<Stop>,
    /// The notes so far: when each was made, whom it is about, and its text.
    pub(super) notes: Vec<(Moment, Lifeline, LocalizedText)>,
    pub(super) question: Option<OpenQuestion>,
    pub(super) failures: Vec<Failure>,
    pub(super) warnings: Vec<Warning>,
}

impl ScriptRunner {
    /// Creates the scenario's cluster, before the script's first block.
    pub(super) fn new(scenario: &Scenario, keeps_events: bool) -> ScriptRunner {
        let mut runner = ScriptRunner {
            opening: scenario.opening.clone().map(RunningOpening::new),
            plot_start: None,
            last_opening_event: None,
            servers_without_zone: scenario.unplaced.clone(),
            named_server_count: scenario.presentation.names.given().len() as u64,
            world: World::new(scenario.config.clone(), scenario.seed),
            recording: Recording::new(scenario.config.clone(), scenario.seed),
            events: Vec::new(),
            keeps_events,
            tally: EventTally::new(script_conditions(scenario)),
            limits: Limits::default(),
            steps: 0,
            messages_seen: 0,
            fault_rules: Vec::new(),
            election_delays: Vec::new(),
            endings: Endings::default(),
            last_when_ended: Epoch::FIRST,
            last_when_began: Epoch::FIRST,
            expected_refusers: expected_refusers(script_conditions(scenario)),
            future_servers: Vec::new(),
            watched_servers: BTreeMap::new(),
            watched_clients: BTreeMap::new(),
            missed_line: None,
            stops: Vec::new(),
            notes: Vec::new(),
            question: None,
            failures: Vec::new(),
            warnings: scenario.warnings.clone(),
        };
        if let Some(opening) = &scenario.opening {
            runner
                .world
                .set_manual_timeouts(opening.timeouts_during(&scenario.config));
        }
        runner.process_events(0);
        runner
    }

    /// Records that the action `text` on `line` has failed, with a description of the cluster for the author.
    ///
    /// If conditions have failed, pass them as `conditions`, so that the description covers what they ask about.
    /// Failures beyond the first `FAILURES_MAX` are dropped.
    pub(super) fn fail(&mut self, line: usize, text: &str, kind: FailureKind, conditions: &[Condition]) {
        if self.failures.len() >= FAILURES_MAX {
            return;
        }
        let situation = match kind {
            FailureKind::NoServer(_) => describe_servers(&self.world),
            _ => describe_situation(self.context(Epoch::FIRST), conditions),
        };
        self.failures.push(Failure {
            line,
            text: text.to_string(),
            at: self.world.now(),
            kind,
            situation: situation.shortened(),
            evidence: Evidence::of(conditions, self.last_opening_event, self.context(Epoch::FIRST)),
        });
    }

    /// Records a failure that is not about a condition, such as an instruction that cannot be carried out.
    fn fail_without_conditions(&mut self, line: usize, text: &str, kind: FailureKind) {
        self.fail(line, text, kind, &[]);
    }

    /// Starts the script's clock and lets the other servers time out again. Does nothing unless the opening is running.
    pub(super) fn end_opening(&mut self) {
        if let Some(opening) = self.opening.take() {
            self.plot_start = Some(self.world.now());
            self.last_opening_event = Some(EventId(self.world.events()));
            self.set_manual_timeouts(opening.plan.timeouts_after(&self.recording.config, &self.world));
        }
    }

    /// Ends the manual timeouts that have no end yet, so that those servers time out on their own again.
    pub(super) fn end_manual_timeouts(&mut self) {
        self.set_manual_timeouts(timeouts::end_open_timeouts(
            &self.recording.config.manual_timeouts,
            self.world.now(),
        ));
    }

    /// Manual timeouts are configuration rather than commands, so the recording's configuration must change too.
    fn set_manual_timeouts(&mut self, timeouts: Vec<ManualTimeout>) {
        self.recording.config.manual_timeouts.clone_from(&timeouts);
        self.world.set_manual_timeouts(timeouts);
    }

    /// Carries out an action. `line` and `text` identify it in a failure.
    pub(super) fn perform_action(&mut self, line: usize, text: &str, action: &ScriptAction) {
        for id in warning::watched_servers(action) {
            self.watched_servers.entry(id).or_insert(line);
        }
        match action {
            ScriptAction::Expect(conditions) | ScriptAction::ExpectWithin(conditions, _) => {
                self.check_expectation(line, text, conditions);
            }
            ScriptAction::Say(caption) => self.add_caption(line, text, caption),
            ScriptAction::Narrate(_) | ScriptAction::BeginDiagram => {}
            ScriptAction::Note(owner, note) => self.add_note(line, text, owner, note),
            ScriptAction::Do(instruction) => {
                if let Some(id) = instruction.future_server(&self.world) {
                    self.future_servers.push(FutureServer::new(line, text, id));
                }
                let result = self.run_instruction(instruction);
                self.warn_of_missing_zones(line);
                if let Err(kind) = result {
                    self.fail_without_conditions(line, text, kind);
                }
            }
        }
    }

    /// Records a failure unless all conditions are true now, counting the events of the whole history.
    fn check_expectation(&mut self, line: usize, text: &str, conditions: &[Condition]) {
        for id in conditions.iter().filter_map(Condition::watched_client) {
            self.watched_clients.entry(id).or_insert(line);
        }
        match Condition::truth_of_all(conditions, self.context(Epoch::FIRST)) {
            Ok(true) => self.check_other_reading(line, conditions, Epoch::FIRST),
            Ok(false) => self.fail(line, text, FailureKind::False, conditions),
            Err(why) => self.fail(line, text, FailureKind::CannotTell(why), conditions),
        }
    }

    /// Given conditions that hold, turns the warning about an ambiguous one into a flaw if its other reading is false.
    pub(super) fn check_other_reading(&mut self, line: usize, conditions: &[Condition], since: Epoch) {
        for condition in conditions {
            if let Some(advice) = condition.advice_on_ambiguity()
                && !condition.other_reading(&self.world).holds(self.context(since))
            {
                self.warnings
                    .retain(|warning| warning.line != line || warning.message != advice);
                self.warnings.push(Warning::flaw(line, advice));
            }
        }
    }

    /// Warns about the servers that this line has added without a zone.
    fn warn_of_missing_zones(&mut self, line: usize) {
        let is_added = |id: &mut NodeId| self.world.server(*id).is_some();
        for id in self.servers_without_zone.extract_if(.., is_added) {
            let message = mistakes::with_hint(failures::unplaced(id.0), hints::name_zone(id.0));
            self.warnings.push(Warning::doubt(line, message));
        }
    }

    /// Whether all conditions are true, counting the events from `since` on.
    pub(super) fn holds(&self, conditions: &[Condition], since: Epoch) -> bool {
        let context = self.context(since);
        conditions.iter().all(|condition| condition.holds(context))
    }

    /// What conditions are evaluated against: the current state, and the events from `since` on.
    pub(super) fn context(&self, since: Epoch) -> Context<'_> {
        Context {
            world: &self.world,
            tally: &self.tally,
            since,
        }
    }

    /// If the run has exceeded one of its [`Limits`], returns a message that says which.
    pub(super) fn exceeded_limit(&mut self) -> Option<Text> {
        self.limits.exceeded(&self.world, self.steps, &self.tally)
    }

    /// Checks that all servers that the script named in advance were eventually added. A missing server is a
    /// flaw if the script only watched it, and a failure if the script acted on it.
    pub(super) fn check_servers(&mut self) {
        for (&id, &line) in &self.watched_servers {
            if self.world.server(id).is_none() {
                let message = failures::server_is_missing(id.0);
                self.warnings.push(Warning::flaw(line, message));
            }
        }
        for FutureServer { line, text, id } in std::mem::take(&mut self.future_servers) {
            if self.world.server(id).is_none() {
                self.fail_without_conditions(line, &text, FailureKind::NoServer(id));
            }
        }
    }

    /// An expectation about a client that never sends a request checks nothing.
    pub(super) fn check_clients(&mut self) {
        for (&id, &line) in &self.watched_clients {
            if self.world.client(id).is_none() {
                self.warnings
                    .push(Warning::flaw(line, failures::client_is_missing(id.0)));
            }
        }
    }

    /// Checks that only expected properties have been violated.
    pub(super) fn check_violations(&mut self, expected: &[Property]) {
        let Some(properties) = self.world.properties() else {
            return;
        };
        let violated = properties.violations().map(|violation| violation.property);
        // A script that means to lose a committed entry need not list each property that the loss violates.
        let expects_loss = expected
            .iter()
            .any(|property| matches!(property, Property::LeaderCompleteness | Property::StateMachineSafety));
        let follows_from_loss = |property| matches!(property, Property::LeaderCompleteness | Property::Durability);
        let is_expected = |property| expected.contains(&property) || (expects_loss && follows_from_loss(property));
        let unexpected: Vec<Property> = violated.filter(|&property| !is_expected(property)).collect();
        for property in unexpected {
            debug_assert_ne!(property.kind(), PropertyKind::Sometimes, "these are not violated");
            // A violation belongs to the whole run, so there is no line to quote.
            self.fail_without_conditions(NO_LINE, "", FailureKind::Violated(property));
        }
    }
}

/// The top-level conditions of a script.
fn script_conditions(scenario: &Scenario) -> impl Iterator<Item = &Condition> {
    scenario.script.iter().flat_map(block_conditions)
}

/// The conditions that a block waits for, those that it expects, and those that decide its questions' answers.
fn block_conditions(block: &Block) -> impl Iterator<Item = &Condition> {
    let awaited = match &block.when {
        When::Until(conditions) => &conditions[..],
        When::At(_) | When::AtStep(..) | When::After(_) => &[],
    };
    let choices = block.captions().flat_map(|(_, caption)| &caption.choices);
    let expected = block.actions.iter().flat_map(|(_, _, action)| match action {
        ScriptAction::Expect(conditions) | ScriptAction::ExpectWithin(conditions, _) => &conditions[..],
        ScriptAction::Do(_)
        | ScriptAction::Say(_)
        | ScriptAction::Narrate(_)
        | ScriptAction::Note(..)
        | ScriptAction::BeginDiagram => &[],
    });
    awaited
        .iter()
        .chain(expected)
        .chain(choices.flat_map(|choice| &choice.conditions))
}
