//! A session: the history of a cluster, a cursor in it, and the speed at which it plays.
//!
//! All changes go through [`Session::update`] and [`Session::tick`]. What the page shows follows from the recording and
//! the cursor; all other fields only concern the view.

mod announcements;
mod branches;
mod class;
mod cluster;
mod commands;
mod engine;
mod examples;
mod first_steps;
mod goals;
mod later;
mod links;
mod notices;
mod options;
mod phrases;
pub(crate) mod playback;
mod player;
mod playing;
mod predictions;
mod puzzles;
mod referee;
mod scene_cache;
mod seeking;
mod selecting;
mod sharing;
pub(crate) mod speed;
mod tour;
mod undo;

use std::rc::Rc;

use raft_core::Instant;
use raft_sim::{Timeline, World};

// The types of the commands for `Action::Do`.
pub use raft_core::{Change, Configuration, NodeId, ReadMode, Rule, Settings};
pub use raft_sim::{CodeError, Command, Config, DiskConfig, Links, MessageId, Moment, Recording, example_text};

pub use class::{CheckedLink, ClassList};
pub use cluster::WRITES_PER_SECOND_MAX;
pub use engine::install as install_engine;
pub use later::install as install_later;
pub use notices::Notice;
pub use options::{OPTIONS, parse_nodes, parse_seed, parse_writes, read_options};
pub use phrases::Wait;
pub use player::Player;
pub use puzzles::{Solution, check_solution};
pub use referee::{install as install_referee, is_installed as has_referee};
pub use sharing::{Replay, Replaying, link_problem};
pub use speed::{
    SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, SPEED_STEPS, TRACE_SPEED_STEPS, slowdown_milli,
    speed_in_short, speed_step, speed_text,
};
pub use tour::TOUR_STEPS;
pub use undo::SetAside;

pub use crate::model::Action;

use crate::explain::event::select_vote;
use crate::explain::story::Narrator;
use crate::model::branches::Comparison;
use crate::model::figure::Lights;
use crate::model::opaque::Opaque;
use crate::model::{MessageKind, Selection, TimePanel};
use crate::view::{Builder, DiagramView, latest_kinds, lights, menu};
use first_steps::FirstSteps;
use playback::Playback;
use scene_cache::SceneCache;
use undo::Changes;

/// A session starts this long before the first election timeout.
const OPENING_US: u64 = 20_000;

/// See the [module](self).
#[derive(Debug)]
pub struct Session {
    timeline: Timeline,
    playback: Playback,
    selection: Selection,
    /// What was selected before, the latest last.
    trail: Vec<Selection>,
    /// The server that keys are for.
    marked: Option<u64>,
    /// The message that the user drags back, and its delay if the user lets go now.
    held: Option<(u64, u64)>,
    /// Whether time stands only so that a write can be followed, and is to go on when its details are closed.
    is_held_by_write: bool,
    /// Whether the followed write was just found to make no progress soon.
    is_stuck: bool,
    panel: TimePanel,
    diagram: DiagramView,
    /// The branch to compare with the current one, as in `Branch::place`.
    compared: Option<usize>,
    comparison: Option<Rc<Comparison>>,
    changes: Changes,
    first_steps: FirstSteps,
    example: Option<examples::Open>,
    awaited: phrases::Awaited,
    /// Whether the page asks what the running cluster does next.
    asks_questions: bool,
    question: Option<Opaque<predictions::Asked>>,
    closed_example: Option<cluster::ClosedExample>,
    /// The history of the next example, if it is a long one.
    replayed: Option<Box<Timeline>>,
    narrator: Narrator,
    /// Whether the narrator may not know what led to the cursor.
    is_story_due: bool,
    /// What the user has done before the code for it was there.
    waiting: Vec<Action>,
    /// The last event for which [`Session::notices`] was called.
    last_announced: u64,
    done: Option<announcements::Done>,
    builder: Builder,
    scene_cache: SceneCache,
}

impl Session {
    /// A paused session with five servers, just before their first election.
    #[must_use]
    pub fn new(seed: u64) -> Session {
        Session::with_config(Config::default(), seed)
    }

    /// A paused session with a cluster of this configuration, just before its first election.
    ///
    /// # Panics
    ///
    /// If `config` does not pass [`Config::check`].
    #[must_use]
    pub fn with_config(config: Config, seed: u64) -> Session {
        let timeline = Timeline::new(config, seed);
        let mut session = Session {
            playback: Playback::new(SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MIN),
            selection: Selection::Nothing,
            trail: Vec::new(),
            marked: None,
            held: None,
            is_held_by_write: false,
            is_stuck: false,
            panel: TimePanel::Nothing,
            diagram: DiagramView::new(),
            compared: None,
            comparison: None,
            changes: Changes::default(),
            first_steps: FirstSteps::default(),
            example: None,
            awaited: phrases::Awaited::Nothing,
            asks_questions: false,
            question: None,
            closed_example: None,
            replayed: None,
            narrator: later::installed().map_or_else(Narrator::default, |later| (later.narrator)(&timeline)),
            is_story_due: later::installed().is_none(),
            waiting: Vec::new(),
            last_announced: timeline.world().events(),
            done: None,
            builder: Builder::default(),
            scene_cache: SceneCache::default(),
            timeline,
        };
        let first = session.timeline.next_step_at().unwrap_or_default();
        session.timeline.wait_until(Instant(first.0.saturating_sub(OPENING_US)));
        session
    }

    /// Carries out an action. An action that is impossible at the moment is ignored.
    pub fn update(&mut self, action: Action) {
        match later::installed() {
            Some(later) => {
                self.do_what_waits();
                (later.update)(self, action);
            }
            None => self.wait_with(action),
        }
    }

    /// Keeps an action for later, but for those that need no more code.
    fn wait_with(&mut self, action: Action) {
        match action {
            Action::Play if self.waiting.is_empty() => self.playback.play(),
            Action::Pause if self.waiting.is_empty() => self.playback.pause(),
            Action::TogglePlay if self.waiting.is_empty() && self.playback.is_playing() => self.playback.pause(),
            Action::TogglePlay if self.waiting.is_empty() => self.playback.play(),
            Action::SetSlowdown { milli } => self.set_slowdown(milli),
            action => self.waiting.push(action),
        }
        self.scene_cache.invalidate_all();
    }

    fn do_what_waits(&mut self) {
        if let Some(later) = later::installed() {
            for action in std::mem::take(&mut self.waiting) {
                (later.update)(self, action);
            }
        }
    }

    /// What [`Session::update`] does.
    fn carry_out(&mut self, action: Action) {
        self.held = None;
        self.is_stuck = false;
        self.changes.begin();
        if !matches!(action, Action::SeekTo { .. }) {
            self.complete_story();
        }
        let is_early = self.is_too_early(&action);
        self.note_early_write(is_early);
        let (was_at, leader) = (self.selection, self.world().leader());
        if action.changes_cluster() || action.moves_time() {
            self.goal_attempt_mut()
                .into_iter()
                .for_each(|attempt| attempt.refusal = None);
        }
        let ends_wait = self.awaited.is_goal() && (action.changes_cluster() || action.begins_anew());
        self.is_held_by_write &= !action.moves_time();
        match action {
            _ if is_early => {}
            Action::Play => self.play(),
            Action::Pause => self.playback.pause(),
            Action::TogglePlay if self.playback.is_playing() => self.playback.pause(),
            Action::TogglePlay => self.play(),
            Action::Slower => self.set_slowdown(speed::slower(self.current_slowdown())),
            Action::Faster => self.set_slowdown(speed::faster(self.current_slowdown())),
            Action::SetSlowdown { milli } => self.set_slowdown(milli),

            Action::StepForward => self.step_forward(),
            Action::StepBack => self.step_back(),
            Action::SeekTo { us } => self.seek_to(us),
            Action::GoToEvent { event } => self.go_to_event(event),
            Action::NextStage => self.next_stage(),

            Action::Select(selection) => self.select(selection),
            Action::Back => self.go_back(),
            Action::Mark { server } if self.exists(server) => self.marked = Some(server),
            Action::Mark { .. } => {}
            Action::NextMessage { back } => self.next_message(back),
            Action::SelectNextEvent { forward } => self.select_next_event(forward),
            Action::SelectVote { candidate, voter } => {
                if let Some(selection) = select_vote(&self.timeline, NodeId(candidate), NodeId(voter)) {
                    self.select(selection);
                }
            }
            Action::DragMessage { message, by_us } => self.held = Some((message, by_us)),

            Action::Do(command) => self.command(command),
            Action::DoAll(commands) => self.commands(commands),
            Action::Crash { server } => self.command(Command::Crash { server: NodeId(server) }),
            Action::Restart { server } => self.command(Command::Restart { server: NodeId(server) }),
            Action::Toggle { server } => self.toggle(server),
            Action::Write { key, value } => self.write(self.world().leader(), &key, &value),
            Action::WriteTo { server, key, value } => self.write(Some(NodeId(server)), &key, &value),
            Action::WriteNext => self.write_next(),
            Action::WriteNextTo { server } => self.write_next_to(server),
            Action::WriteAndFollow => self.write_and_follow(),
            Action::ReadNext => self.read_next(),
            Action::ReadFrom { server, mode } => self.read_from(server, mode),

            Action::ToggleLink { a, b } if self.exists(a) && self.exists(b) && a != b => {
                self.commands(links::toggle(self.world(), NodeId(a), NodeId(b)));
            }
            Action::ToggleLink { .. } => {}
            Action::Isolate { server } => self.commands(menu::isolate(self.world(), NodeId(server))),
            Action::Partition(preset) => self.partition(preset),
            Action::PartitionAlongLine { sides } => self.commands(links::partition_along_line(self.world(), &sides)),
            Action::SetDial { dial, on, stop } => self.commands(dial.set(self.world(), on, stop)),
            Action::SetDisk { server, disk } => self.commands(menu::set_disk(self.world(), NodeId(server), disk)),

            Action::ToggleSwitch(switch) => self.commands(switch.toggle(self.world()).into_iter().collect()),
            Action::SwitchAllRulesOn => self.switch_all_rules_on(),
            Action::Undo => self.undo(),
            Action::TakeFirstStep(place) => self.take_first_step(place),
            Action::OpenExample { example, stop } => self.open_example(example, stop),
            Action::NextStop => self.next_stop(),
            Action::GoToStop(stop) => self.go_to_stop(stop),
            Action::LeaveExample => self.leave_example(),
            Action::Forward => self.forward(),
            Action::Backward => self.backward(),
            Action::CloseExample => self.close_example(),
            Action::Reply(reply) => self.reply(reply),
            Action::OpenProof(code) => self.open_proof(code),
            Action::OpenRun(_) => {}
            Action::TranslateExample(example) => self.translate_example(example),
            Action::Reset { seed } => self.restart_with_seed(seed),
            Action::SetServers { servers } => self.restart_with(|config| config.servers = servers),
            Action::SetWritesPerSecond { writes } => {
                self.restart_with(|config| config.workload = cluster::workload(writes));
            }
            Action::SetSnapshotEvery { entries } => {
                self.restart_with(|config| config.snapshot_every = (entries > 0).then_some(entries));
            }

            Action::TogglePanel(panel) if panel == self.panel => self.panel = TimePanel::Nothing,
            Action::TogglePanel(panel) => self.panel = panel,
            Action::MoveDiagram(from_us) => self.diagram.window.look(from_us),
            Action::ZoomDiagram { closer, about_us } => {
                self.diagram.window.zoom(closer, about_us, self.world().now().0);
            }
            Action::CycleBranches => self.switch_to_branch(0),
            Action::SwitchBranch(place) => self.switch_to_branch(place),
            Action::Compare(place) => {
                if place.is_some() {
                    self.playback.pause();
                }
                self.compared = place;
            }
        }
        if ends_wait {
            self.awaited = phrases::Awaited::Over(Wait::Interrupted);
        }
        self.go_on_after_write(was_at);
        self.settle_example();
        self.check_goals();
        self.settle_question(leader);
        self.scene_cache.invalidate_all();
    }

    fn set_slowdown(&mut self, milli: u64) {
        self.note_chosen_speed();
        self.playback.set_slowdown(milli);
    }

    /// The time at the cursor, in microseconds of cluster time.
    #[must_use]
    pub fn now_us(&self) -> u64 {
        self.world().now().0
    }

    /// The end of the history so far, in microseconds of cluster time.
    #[must_use]
    pub fn end_us(&self) -> u64 {
        self.timeline.end().at.0
    }

    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.playback.is_playing()
    }

    #[must_use]
    pub fn seed(&self) -> u64 {
        self.timeline.recording().seed
    }

    /// The hash over all events up to the cursor.
    #[must_use]
    pub fn trace_hash(&self) -> u64 {
        self.world().trace_hash().0
    }

    /// The recording, and the moment at the cursor.
    #[must_use]
    pub fn recorded(&self) -> (Recording, Moment) {
        (self.timeline.recording().clone(), self.timeline.moment())
    }

    /// The kinds of the latest messages, also of those that have arrived.
    #[must_use]
    pub fn latest_messages(&self) -> Vec<MessageKind> {
        latest_kinds(&self.timeline)
    }

    /// What is lit in the figure of the rules.
    #[must_use]
    pub fn lights(&self) -> Lights {
        lights(&self.timeline)
    }

    #[must_use]
    pub fn world(&self) -> &World {
        self.timeline.world()
    }

    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }
}
