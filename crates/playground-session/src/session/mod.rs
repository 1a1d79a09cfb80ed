//! A session: one user's cluster, and everything that they have open around it.
//!
//! Actions arrive in [`Session::update`] and frames in [`Session::tick`]. The session routes each to the part that owns
//! the data, and no part knows about the session:
//!
//! ```text
//! Session
//! ├── Workbench            the cluster on screen
//! │   ├── Playhead         its timeline, story and playback
//! │   ├── Selected         the details that are open, and the way back
//! │   ├── TimeView         the list of branches
//! │   ├── SequencePanel    the sequence diagram, and its selected arrow
//! │   ├── UndoStack        the user's changes to it
//! │   ├── Clusters         the clusters that undo and redo lead to, among them the user's own during an example
//! │   ├── FirstSteps       the lesson for new users
//! │   ├── RandomFaults     the faults that happen by themselves, if they are on
//! │   └── SceneCache       the latest scenes
//! ├── ExampleState         the open example, tour or puzzle, which drives the workbench
//! ├── Place                what is planned for the history on screen
//! │   ├── StopCondition    the goal that the embedding page waits for
//! │   ├── Episode          what follows the last of the first steps that the user has taken
//! │   └── Screening        the film of the way to a caption or a goal, and how far it has played
//! └── Questions            "What happens next?" after a command
//! ```
//!
//! The session's own methods only connect these parts. `actions` routes actions, `playing` routes frames, `stops`
//! lists where they pause, `scenes` collects the scene, `switching` replaces the cluster, `undoing` and `home` bring
//! one back, `saving` stores them, `link_end` limits a history, `guiding` tells the first steps, and `phrases` serves
//! the embedding page.

mod actions;
mod announcer;
mod clicked_message;
mod clusters;
mod code_sizes;
mod config;
mod example;
mod faults;
mod fingerprints;
mod first_steps;
mod guiding;
mod home;
mod link_end;
mod link_replay;
mod opening;
mod options;
mod phrases;
mod place;
pub(crate) mod playback;
mod player;
mod playhead;
mod playing;
mod preparing;
mod questions;
mod random_faults;
mod reading;
mod requests;
mod saved_cluster;
mod saved_instruction;
mod saving;
mod scene_cache;
mod scenes;
mod screening;
mod selection;
mod sequence_panel;
mod sharing;
pub(crate) mod speed;
mod stop_condition;
mod stops;
mod switching;
mod time_view;
mod undo;
mod undoing;
mod workbench;

use std::cell::RefCell;

use raft_sim::World;

// The types of the commands for `Action::Do`.
pub use raft_core::{Change, Configuration, Instant, NodeId, ReadMode, Rule, Settings};
pub use raft_sim::{
    CodeError, Command, Config, DiskConfig, Links, MessageId, Moment, Recording, Timeline, TraceWriter, Zones,
    example_text,
};

pub use announcer::Notice;
pub use clusters::SavedHome;
pub use config::WRITES_PER_SECOND_MAX;
pub use example::{Solution, check_solution};
pub use link_replay::{LinkReplay, Replay};
pub use options::{OPTIONS, parse_election_timeout, parse_nodes, parse_seed, parse_writes, read_options};
pub use player::Player;
pub use playhead::HistoryId;
pub use preparing::Destination;
pub use raft_scenario::Phrase;
pub use saved_cluster::SavedClusters;
pub use sharing::link_problem;
pub use speed::{
    PACED_MILLI, SLOWDOWN_MILLI_DEFAULT, SLOWDOWN_MILLI_MAX, SLOWDOWN_MILLI_MIN, SPEED_STEPS, TRACE_SPEED_STEPS,
    pace_texts, slowdown_milli, speed_in_short, speed_step, speed_text,
};
pub use stop_condition::Wait;

pub use crate::director::Position;
pub use playground_model::Action;

use playground_model::clauses::Lights;
use playground_model::{Layers, MessageKind};
use playground_text::Locale;
use playground_view::{latest_kinds, lights};

use example::ExampleState;
use place::Place;
use preparing::PreparedCode;
use questions::Questions;
use saved_cluster::SavedBranch;
use workbench::Workbench;

#[derive(Debug)]
pub struct Session {
    bench: Workbench,
    example: ExampleState,
    /// The next example's history, if it has been simulated already.
    prepared_history: Option<Box<Timeline>>,
    prepared_code: Option<Box<PreparedCode>>,
    /// The abandoned branches as they were last saved, beside this history.
    saved_branches: RefCell<Option<(HistoryId, Vec<SavedBranch>)>>,
    questions: Questions,
    place: Place,
    /// Whether playback pauses at the end of each line; see `reading`.
    waits_after_lines: bool,
    has_reduced_motion: bool,
    feedback: Feedback,
    /// Whether the sequence diagram is visible. It is not computed while it is hidden.
    shows_sequence: bool,
    shows_first_steps: bool,
    is_figure: bool,
    is_full_page: bool,
    /// What the reader can see. Nothing else takes time or is narrated.
    watched_layers: Layers,
    /// The language of the lines, which decides how long they take to read.
    locale: Locale,
}

/// What the page shows about the last action, until the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Feedback {
    None,
    /// The user is dragging a message back. Releasing it would delay it by `by_us`.
    DraggedMessage {
        message: u64,
        by_us: u64,
    },
    /// The followed write will make no progress soon.
    WriteIsStuck,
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
        Session::with_bench(Workbench::new(config, seed))
    }

    /// The first visit's cluster, paused shortly before its election.
    pub fn opening() -> Session {
        Session::with_bench(Workbench::opening())
    }

    /// The first visit's cluster, paused after its write has reached every log.
    pub fn opening_result() -> Session {
        let mut session = Session::opening();
        session.finish_opening();
        session
    }

    fn with_bench(bench: Workbench) -> Session {
        Session {
            place: Place::new(bench.playhead.history()),
            bench,
            example: ExampleState::None,
            prepared_history: None,
            prepared_code: None,
            saved_branches: RefCell::default(),
            questions: Questions::Off,
            waits_after_lines: false,
            has_reduced_motion: false,
            feedback: Feedback::None,
            shows_sequence: false,
            shows_first_steps: false,
            is_figure: false,
            is_full_page: false,
            watched_layers: Layers::DEFAULT,
            locale: Locale::default(),
        }
    }

    pub fn timeline(&self) -> &Timeline {
        self.bench.timeline()
    }

    pub fn history(&self) -> HistoryId {
        self.bench.playhead.history()
    }

    pub fn world(&self) -> &World {
        self.bench.world()
    }

    /// The time at the cursor, in microseconds of cluster time.
    pub fn now_us(&self) -> u64 {
        self.bench.playhead.now_us()
    }

    /// The end of the history so far, in microseconds of cluster time.
    pub fn end_us(&self) -> u64 {
        self.bench.playhead.end_us()
    }

    pub fn is_playing(&self) -> bool {
        self.bench.playhead.is_playing()
    }

    pub fn seed(&self) -> u64 {
        self.timeline().recording().seed
    }

    /// The hash of all events up to the cursor.
    pub fn trace_hash(&self) -> u64 {
        self.world().trace_hash().0
    }

    /// The recording, and the moment at the cursor.
    pub fn recorded(&self) -> (Recording, Moment) {
        (self.timeline().recording().clone(), self.timeline().moment())
    }

    /// The code that shows another user exactly the same history and moment.
    pub fn code(&self) -> String {
        sharing::code_of(self.timeline())
    }

    /// The cluster's options in the order of [`OPTIONS`], for [`read_options`]. An option at its default has an empty
    /// value. After an example has been closed, these are the options that the next cluster will get.
    pub fn options(&self) -> Vec<(&'static str, String)> {
        let next = self.example.next_cluster(self.timeline());
        options::write_options(next.as_ref().map_or(self.world(), Timeline::world))
    }

    /// The query string of an address that shows the same failure table. `None` if no address can express its cluster.
    pub fn table_query(&self) -> Option<String> {
        options::table_query(self.world())
    }

    /// The kinds of the latest messages, including those that have already arrived.
    pub fn latest_messages(&self) -> Vec<MessageKind> {
        latest_kinds(self.timeline())
    }

    /// The highlighted clauses in the figure of the rules.
    pub fn lights(&self) -> Lights {
        lights(self.timeline())
    }

    /// What has happened since the last call, oldest first. Events that the cursor jumped over are not included.
    pub fn notices(&mut self) -> Vec<Notice> {
        self.bench.playhead.take_notices()
    }

    /// Whether the cluster is an example's rather than the user's own.
    pub fn shows_example(&self) -> bool {
        self.example
            .open()
            .is_some_and(|open| open.owns_cluster(self.timeline()))
    }

    /// The code of the user's attempt at the open puzzle. `None` before the first move.
    pub fn proof(&self) -> Option<String> {
        self.example.attempt()?.proof(self.timeline())
    }

    /// The puzzle that the user has solved since the last call.
    pub fn take_solution(&mut self) -> Option<Solution> {
        self.example.attempt_mut()?.take_solution(self.bench.timeline())
    }

    /// Says whether the embedding page's script acts from now on. A cluster that only a script has changed is nobody's
    /// work, so it is dropped once a few others have followed it.
    pub fn set_scripted(&mut self, is_scripted: bool) {
        self.bench.is_scripted = is_scripted;
    }

    pub fn is_scripted(&self) -> bool {
        self.bench.is_scripted
    }

    /// Counts a script's changes to the cluster on screen as the user's work, because the user has asked for them.
    pub fn claim_changes(&mut self) {
        if self.bench.undo_stack.has_changes() {
            self.bench.note_work();
        }
    }
}
