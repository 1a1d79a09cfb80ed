//! A session: the history of a cluster, a cursor in it, and the speed at which it plays.
//!
//! All changes go through [`Session::update`] and [`Session::tick`]. What the page shows follows from the recording and
//! the cursor; all other fields only concern the view.

mod announcements;
mod branches;
mod cluster;
mod commands;
mod examples;
mod first_steps;
mod forecast;
mod goals;
mod home;
mod links;
mod notices;
mod opening;
mod options;
mod phrases;
pub(crate) mod playback;
mod player;
mod playing;
mod predictions;
mod puzzles;
mod scene_cache;
mod seeking;
mod selecting;
mod sharing;
pub(crate) mod speed;
mod tour;
mod undo;
mod zones;

use raft_core::Instant;
use raft_sim::{Timeline, World};

// The types of the commands for `Action::Do`.
pub use raft_core::{Change, Configuration, NodeId, ReadMode, Rule, Settings};
pub use raft_sim::{CodeError, Command, Config, DiskConfig, Links, MessageId, Moment, Recording, Zones, example_text};

pub use cluster::WRITES_PER_SECOND_MAX;
pub use home::Home;
pub use notices::Notice;
pub use options::{OPTIONS, parse_election_timeout, parse_nodes, parse_seed, parse_writes, read_options};
pub use phrases::Wait;
pub use player::{Player, Position};
pub use puzzles::{Solution, check_solution};
pub use sharing::{LinkReplay, Replay, link_problem};
pub use speed::{
    SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, SPEED_STEPS, TRACE_SPEED_STEPS, slowdown_milli,
    speed_in_short, speed_step, speed_text,
};
pub use tour::TOUR_STEPS;
pub use undo::ReplacedCluster;

pub use crate::model::Action;

use crate::explain::event::select_vote;
use crate::model::MessageKind;
use crate::model::figure::Lights;
use crate::view::{SceneBuilder, latest_kinds, lights, menu};
use announcements::Narration;
use branches::TimeView;
use examples::ExampleState;
use first_steps::FirstSteps;
use phrases::StopCondition;
use playback::Playback;
use predictions::Questions;
use scene_cache::SceneCache;
use selecting::Selected;
use undo::UndoStack;

/// A session starts this long before the first election timeout.
const OPENING_US: u64 = 20_000;

#[derive(Debug)]
pub struct Session {
    timeline: Timeline,
    playback: Playback,
    /// Whether playback slows down by itself for elections and writes, as it does on a first visit.
    is_paced: bool,
    /// What the user did to the cluster, for undo.
    undo_stack: UndoStack,
    selected: Selected,
    time_view: TimeView,
    feedback: Feedback,
    narration: Narration,

    first_steps: FirstSteps,
    example: ExampleState,
    home: Option<Box<Home>>,
    /// The next example's history, if it has been simulated already.
    prepared_history: Option<Box<Timeline>>,
    stop_condition: StopCondition,
    questions: Questions,

    builder: SceneBuilder,
    scene_cache: SceneCache,
}

/// What the page shows about the last action, until the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Feedback {
    None,
    /// The user drags a message back, and would delay it by this much on release.
    DraggedMessage {
        message: u64,
        by_us: u64,
    },
    /// The followed write will make no progress soon.
    WriteIsStuck,
    /// In the tour, the user tried to write while there was no leader.
    WroteTooEarly,
}

impl Session {
    /// A paused session with five servers, just before their first election.
    pub fn new(seed: u64) -> Session {
        Session::with_config(Config::default(), seed)
    }

    /// A paused session with a cluster of this configuration, just before its first election.
    ///
    /// # Panics
    ///
    /// If `config` does not pass [`Config::check`].
    pub fn with_config(config: Config, seed: u64) -> Session {
        let timeline = Timeline::new(config, seed);
        let mut session = Session {
            playback: Playback::new(SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MIN),
            undo_stack: UndoStack::default(),
            selected: Selected::default(),
            time_view: TimeView::new(),
            feedback: Feedback::None,
            narration: Narration::new(&timeline),
            first_steps: FirstSteps::default(),
            example: ExampleState::None,
            home: None,
            is_paced: false,
            prepared_history: None,
            stop_condition: StopCondition::Nothing,
            questions: Questions::Off,
            builder: SceneBuilder::default(),
            scene_cache: SceneCache::default(),
            timeline,
        };
        let first = session.timeline.next_step_at().unwrap_or_default();
        session.timeline.wait_until(Instant(first.0.saturating_sub(OPENING_US)));
        session
    }

    /// Carries out an action. An action that is impossible at the moment is ignored.
    pub fn update(&mut self, action: Action) {
        self.begin_action(&action);
        let leader = self.world().leader();
        self.dispatch(action);
        self.follow_cursor();
        self.ask_about_commands(leader);
        self.scene_cache.invalidate_all();
    }

    /// Clears the state that this action ends.
    fn begin_action(&mut self, action: &Action) {
        self.feedback = Feedback::None;
        self.undo_stack.begin();
        if !matches!(action, Action::SeekTo { .. }) {
            self.complete_story();
        }
        if action.moves_time() {
            self.playback.forget_write();
        }
        if let Some(attempt) = self
            .goal_attempt_mut()
            .filter(|_| action.changes_cluster() || action.moves_time())
        {
            attempt.refusal = None;
        }
        if self.stop_condition.is_goal() && (action.changes_cluster() || action.replaces_cluster()) {
            self.stop_condition = StopCondition::Over(Wait::Interrupted);
        }
    }

    /// Works out what follows from the recording and the cursor: the caption that has been reached, the goals that are met,
    /// and whether the open question is still about this history.
    fn follow_cursor(&mut self) {
        self.sync_caption();
        self.check_goals();
        self.close_outdated_question();
    }

    fn dispatch(&mut self, action: Action) {
        match action {
            _ if self.is_too_early(&action) => self.feedback = Feedback::WroteTooEarly,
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
            Action::GoToMoment(moment) => self.go_to_moment(moment),
            Action::NextStage => self.next_stage(),

            Action::Select(selection) => self.change_selection(|session| session.select(selection)),
            Action::Back => self.change_selection(Session::go_back),
            Action::Mark { server } if self.exists(server) => self.selected.server = Some(server),
            Action::Mark { .. } => {}
            Action::NextMessage { back } => self.next_message(back),
            Action::SelectNextEvent { forward } => self.select_next_event(forward),
            Action::SelectVote { candidate, voter } => {
                if let Some(selection) = select_vote(&self.timeline, NodeId(candidate), NodeId(voter)) {
                    self.select(selection);
                }
            }
            Action::DragMessage { message, by_us } => self.feedback = Feedback::DraggedMessage { message, by_us },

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
            Action::ToggleZone { zone, fault } => self.toggle_zone(zone, fault),
            Action::SetDial { dial, on, stop } => self.commands(dial.set(self.world(), on, stop)),
            Action::SetDisk { server, disk } => self.commands(menu::set_disk(self.world(), NodeId(server), disk)),

            Action::ToggleSwitch(switch) => self.commands(switch.toggle(self.world()).into_iter().collect()),
            Action::SwitchAllRulesOn => self.switch_all_rules_on(),
            Action::Undo => self.undo(),
            Action::TakeFirstStep(index) => self.take_first_step(index),
            Action::OpenExample { example, stop } => self.open_example(example, stop),
            Action::ShowAnswer(question) => self.show_answer(question),
            Action::NextStop => self.next_stop(),
            Action::GoToStop(stop) => self.go_to_stop(stop),
            Action::LeaveExample => self.leave_example(),
            Action::Forward => self.forward(),
            Action::Backward => self.backward(),
            Action::CloseExample => self.return_home(),
            Action::Reply(reply) => self.reply(reply),
            Action::OpenProof(code) => self.open_proof(code),
            Action::OpenRun(_) => {}
            Action::TranslateExample(example) => self.translate_example(example),
            Action::Reset { seed } => self.restart_with_seed(seed),
            Action::SetServers { servers } => {
                self.restart_with(|config| (config.servers, config.zones) = (servers, Zones::default()));
            }
            Action::SetZones(zones) => self.restart_with(|config| config.set_zones(zones)),
            Action::EditZones(edit) => self.edit_zones(edit),
            Action::SetElectionTimeout { ms } => self.restart_with(|config| cluster::set_election_timeout(config, ms)),
            Action::OpenOutage(outage) => self.open_outage(outage),
            Action::SetWritesPerSecond { writes } => {
                self.restart_with(|config| config.workload = cluster::workload(writes));
            }
            Action::SetSnapshotEvery { entries } => {
                self.restart_with(|config| config.snapshot_every = (entries > 0).then_some(entries));
            }

            Action::TogglePanel(panel) => self.time_view.toggle(panel),
            Action::MoveDiagram(from_us) => self.time_view.diagram.window.move_to(from_us),
            Action::ZoomDiagram { closer, about_us } => {
                self.time_view
                    .diagram
                    .window
                    .zoom(closer, about_us, self.world().now().0);
            }
            Action::CycleBranches => self.switch_to_branch(0),
            Action::SwitchBranch(index) => self.switch_to_branch(index),
            Action::Compare(index) => {
                if index.is_some() {
                    self.playback.pause();
                }
                self.time_view.compared = index;
            }
        }
    }

    fn set_slowdown(&mut self, milli: u64) {
        self.note_chosen_speed();
        self.is_paced = false;
        self.playback.set_slowdown(milli);
    }

    /// The time at the cursor, in microseconds of cluster time.
    pub fn now_us(&self) -> u64 {
        self.world().now().0
    }

    /// The end of the history so far, in microseconds of cluster time.
    pub fn end_us(&self) -> u64 {
        self.timeline.end().at.0
    }

    pub fn is_playing(&self) -> bool {
        self.playback.is_playing()
    }

    pub fn seed(&self) -> u64 {
        self.timeline.recording().seed
    }

    /// The hash over all events up to the cursor.
    pub fn trace_hash(&self) -> u64 {
        self.world().trace_hash().0
    }

    /// The recording, and the moment at the cursor.
    pub fn recorded(&self) -> (Recording, Moment) {
        (self.timeline.recording().clone(), self.timeline.moment())
    }

    /// The kinds of the latest messages, including those that have already arrived.
    pub fn latest_messages(&self) -> Vec<MessageKind> {
        latest_kinds(&self.timeline)
    }

    /// The highlighted clauses in the figure of the rules.
    pub fn lights(&self) -> Lights {
        lights(&self.timeline)
    }

    pub fn world(&self) -> &World {
        self.timeline.world()
    }

    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }
}
