//! Plays back traces, the recordings of other programs' Raft clusters. The page drives a trace's [`Viewer`] through the
//! same [`Player`] interface as a simulated cluster, but cannot change what happens.
//!
//! A trace holds one or more runs, each a list of events. The cursor has a position, which is the number of events that
//! have happened, and a time, which can lie between two events. Playback applies the events to the state one by one; a
//! jump asks the history for the state at the new position.
//!
//! A scene has two halves: the ring of servers, and the panels beside it. Each is rebuilt only when it is dirty, so
//! whatever changes the state or the selection must set `dirty`. During playback, the panels are rebuilt less often.

mod activity;
mod broken;
mod cues;
mod logs;
mod messages;
mod names;
mod opening;
mod overview;
mod ring;
mod run_check;
mod scenes;
mod sequence;

use std::rc::Rc;

use playground_model::sequence::{Plot, Sequence};
use playground_model::trace::TraceViolation;
use playground_model::{Action, Layers, Mark, Property, Role, Scene, Selection};
use playground_text::Text;
use raft_trace_check::{History, Skipped, State, Violation};

use crate::director::{Brief, Footage};
use crate::session::playback::Playback;
use crate::session::{Notice, Player, Position};
use logs::SharedLogs;
use overview::{NoteKind, Overview};
use playground_model::example::Outline;
use playground_text::Locale;
use scenes::Extent;

pub use opening::Opening;

/// A trace may play up to 1,000 times faster than real time.
const FASTEST_SLOWDOWN_MILLI: u64 = 1;
/// During playback, the parts beside the ring are updated at this interval.
const PANELS_INTERVAL_US: u64 = 250_000;
/// Up to this many events, playing forward is faster than starting from a stored state.
const SMALL_MOVE_EVENTS: usize = 1_000;

/// A trace with a cursor.
pub struct Viewer {
    name: Rc<str>,
    runs: Rc<[PreparedRun]>,
    /// The index of the open run in `runs`.
    run_index: usize,
    /// The lines of the file that were ignored, grouped by reason.
    skipped: Vec<Skipped>,
    /// The cluster at the cursor.
    state: State,
    now_us: u64,
    playback: Playback,
    /// Whether the user has stepped forward or back and the step has not been announced yet.
    has_stepped: bool,
    /// The selected server, counted from 1.
    marked: Option<u64>,
    /// The event that is selected in the diagram.
    selected: Option<u64>,
    /// Selecting a message in the sequence diagram moves the cursor to it temporarily. This is the position to return
    /// to, and the diagram still ends there.
    position_before_selection: Option<usize>,
    shows_sequence: bool,
    watched_layers: Layers,
    logs: SharedLogs,
    last_scene: Rc<Scene>,
    /// Which parts of the last scene are out of date.
    dirty: Dirty,
    /// The real time that has been played since the panels were last built.
    panels_age_us: u64,
}

/// One run, with everything that does not depend on the cursor.
struct PreparedRun {
    history: Rc<History>,
    names: Vec<Rc<str>>,
    title: Text,
    /// Why a new run is assumed to start here, if no line of the trace announces it.
    guessed: Option<Text>,
    /// What cannot be determined from the trace.
    doubts: Rc<[Text]>,
    violations: Vec<Violation>,
    /// For each failure in `broken`, the index of the event at which it happens.
    failing_events: Vec<u32>,
    /// The failures as the page describes them: the violated guarantees, and a test that has failed.
    broken: Rc<[TraceViolation]>,
    properties: Rc<[Property]>,
    /// The notable events, for the time slider.
    marks: Rc<[Mark]>,
    overview: Overview,
}

impl PreparedRun {
    /// The time of the last event. It is at least 1, so that callers can divide by it.
    fn end_us(&self) -> u64 {
        self.history.events().last().map_or(1, |event| event.at_us.max(1))
    }

    /// The number of events until there is something to see, that is, until a server does more than start.
    fn first_activity(&self) -> usize {
        let mut notes = self.overview.notes.iter();
        let first = notes.find(|note| !matches!(note.what, NoteKind::Started | NoteKind::Members(_)));
        first.map_or(self.history.events().len(), |note| note.event as usize + 1)
    }

    /// The number of events up to and including the failure that the page lists first.
    fn first_failure(&self) -> Option<usize> {
        self.failing_events.first().map(|&event| event as usize + 1)
    }
}

/// An event's id on the page: its position in the trace, counted from 1.
fn event_id(event: u32) -> u64 {
    u64::from(event) + 1
}

#[derive(Clone, Copy, Debug)]
struct Dirty {
    ring: bool,
    panels: bool,
}

impl Dirty {
    const ALL: Dirty = Dirty {
        ring: true,
        panels: true,
    };
}

impl Viewer {
    /// Starts at the violation in the first run that has one.
    fn new(name: Rc<str>, runs: Rc<[PreparedRun]>, skipped: Vec<Skipped>) -> Viewer {
        let mut viewer = Viewer {
            name,
            runs,
            run_index: 0,
            skipped,
            state: State::default(),
            now_us: 0,
            watched_layers: Layers::DEFAULT,
            playback: Playback::new(FASTEST_SLOWDOWN_MILLI),
            has_stepped: false,
            marked: None,
            selected: None,
            position_before_selection: None,
            shows_sequence: false,
            logs: SharedLogs::default(),
            last_scene: Rc::default(),
            dirty: Dirty::ALL,
            panels_age_us: 0,
        };
        viewer.rewind_trace();
        viewer
    }

    /// Pauses at a run's first failure, or else at its first activity.
    fn open_run(&mut self, run: usize) {
        let Some(opened) = self.runs.get(run) else { return };
        let position = opened.first_failure().unwrap_or_else(|| opened.first_activity());
        self.run_index = run;
        self.playback.pause();
        self.marked = None;
        self.selected = None;
        self.position_before_selection = None;
        self.logs = SharedLogs::default();
        self.go_after_events(position);
    }

    fn current_run(&self) -> &PreparedRun {
        &self.runs[self.run_index]
    }

    /// Goes to the moment after the first `position` events.
    fn go_after_events(&mut self, position: usize) {
        let history = Rc::clone(&self.current_run().history);
        self.state = history.state(position);
        let last = position.checked_sub(1).and_then(|event| history.events().get(event));
        self.now_us = last.map_or(0, |event| event.at_us);
        self.playback.cut();
    }

    /// Pauses at `position` after a single step, which will be announced.
    fn step_to(&mut self, position: usize) {
        self.playback.pause();
        self.has_stepped = true;
        self.go_after_events(position);
    }

    /// Pauses right after the event with this id. Ids count from 1, so the id is also the new position.
    fn pause_after_event(&mut self, id: u64) {
        self.playback.pause();
        self.go_after_events(usize::try_from(id).unwrap_or(usize::MAX));
    }

    /// Deselects everything, and moves the cursor back if the selection had moved it.
    fn clear_selection(&mut self) {
        self.marked = None;
        self.selected = None;
        if let Some(origin) = self.position_before_selection.take() {
            self.go_after_events(origin);
        }
    }

    fn seek_to(&mut self, us: u64) {
        let us = us.min(self.current_run().end_us());
        let position = self.current_run().history.position_at(us);
        self.go_after_events(position);
        self.now_us = us;
    }

    /// Starts playback, from the beginning if the cursor is at the end.
    fn play(&mut self) {
        if self.now_us >= self.current_run().end_us() {
            self.go_after_events(0);
        }
        self.playback.play();
    }

    /// Advances to `us`, but stops early at the next violation.
    fn play_to(&mut self, us: u64) {
        let history = Rc::clone(&self.current_run().history);
        while let Some(next) = history.events().get(self.state.position())
            && next.at_us <= us
        {
            self.state.advance(&history);
            self.dirty = Dirty::ALL;
            let position = self.state.position();
            let has_just_happened = |&event: &u32| event as usize + 1 == position;
            if self.current_run().failing_events.iter().any(has_just_happened) {
                self.now_us = next.at_us;
                self.playback.pause();
                return;
            }
        }
        self.now_us = us.min(self.current_run().end_us());
        if self.now_us == self.current_run().end_us() {
            self.playback.pause();
            self.dirty = Dirty::ALL;
        }
    }
}

/// An unknown role is drawn as a follower.
fn shown_role(role: raft_trace_check::Role) -> Role {
    match role {
        raft_trace_check::Role::Unknown | raft_trace_check::Role::Follower => Role::Follower,
        raft_trace_check::Role::PreCandidate => Role::PreCandidate,
        raft_trace_check::Role::Candidate => Role::Candidate,
        raft_trace_check::Role::Leader => Role::Leader,
        raft_trace_check::Role::Down => Role::Crashed,
    }
}

impl Player for Viewer {
    fn update(&mut self, action: Action) {
        let position = self.state.position();
        // Once the user moves on from a selected message, the cursor no longer returns to where it was before.
        if action.moves_time() && !matches!(action, Action::SelectArrow { .. }) {
            self.position_before_selection = None;
        }
        match action {
            Action::Play | Action::Resume => self.play(),
            Action::Pause => self.playback.pause(),
            Action::TogglePlay if self.playback.is_playing() => self.playback.pause(),
            Action::TogglePlay => self.play(),
            Action::Slower
            | Action::Faster
            | Action::SetSlowdown { .. }
            | Action::SetPace { .. }
            | Action::ToggleConstantSpeed => self.playback.change_speed(&action),

            Action::StepForward | Action::Forward => {
                let end = self.current_run().history.events().len();
                self.step_to((position + 1).min(end));
            }
            Action::StepBack | Action::Backward => self.step_to(position.saturating_sub(1)),
            Action::SeekTo { us } => self.seek_to(us),
            Action::GoToEvent { event } => self.pause_after_event(event),

            Action::Mark { server } | Action::Toggle { server } | Action::Select(Selection::Server(server)) => {
                self.marked = Some(server);
            }
            Action::Select(Selection::Event(event)) => self.selected = Some(event),
            Action::Select(Selection::Nothing) | Action::Back => self.clear_selection(),
            Action::SelectArrow { event, has_details } => {
                self.selected = Some(event);
                if has_details {
                    self.position_before_selection.get_or_insert(position);
                    self.pause_after_event(event);
                }
            }

            Action::OpenRun(run) => self.open_run(run),
            // The remaining actions, such as those that change the cluster, do not apply to a trace.
            _ => return,
        }
        self.dirty = Dirty::ALL;
    }

    fn rewind_trace(&mut self) {
        let first_failing = self.runs.iter().position(|run| run.first_failure().is_some());
        self.update(Action::OpenRun(first_failing.unwrap_or(0)));
    }

    fn tick(&mut self, elapsed_us: u64) {
        if !self.playback.is_playing() {
            return;
        }
        self.panels_age_us += elapsed_us;
        if self.playback.is_paced() {
            let brief = Brief {
                layers: self.watched_layers,
                locale: Locale::default(),
                stop: None,
                is_passage: false,
                thinking_speed: None,
                constant_speed: None,
                haste: None,
            };
            let look_ahead =
                |until_us| cues::look_ahead(&self.runs[self.run_index], &self.state, self.now_us, until_us);
            self.playback
                .director
                .prepare(self.now_us, brief, &Outline::default(), look_ahead);
        }
        let Position { us, .. } = self.playback.advance(self.now_us, elapsed_us);
        self.play_to(us);
    }

    fn show_sequence(&mut self, is_shown: bool) -> bool {
        let is_change = std::mem::replace(&mut self.shows_sequence, is_shown) != is_shown;
        self.dirty.panels |= is_change;
        is_change
    }

    fn sequence(&self, plot: Option<&Plot>) -> Sequence {
        let from_us = plot.map_or(0, |plot| plot.from_us);
        sequence::sequence(self.current_run(), from_us, self.state.position(), None)
    }

    fn scene(&mut self) -> Rc<Scene> {
        self.build_scene(Extent::RingAndPanels)
    }

    fn scene_while_playing(&mut self) -> Rc<Scene> {
        if self.playback.is_playing() && self.panels_age_us < PANELS_INTERVAL_US {
            self.build_scene(Extent::Ring)
        } else {
            self.build_scene(Extent::RingAndPanels)
        }
    }

    fn ring_scene(&mut self) -> Rc<Scene> {
        self.build_scene(Extent::Ring)
    }

    fn announcements(&mut self, _: Layers) -> Vec<Text> {
        let has_stepped = std::mem::take(&mut self.has_stepped);
        if !has_stepped {
            return Vec::new();
        }
        Vec::from_iter(self.scene().story.first().map(|line| line.what.clone()))
    }

    fn notices(&mut self) -> Vec<Notice> {
        Vec::new()
    }

    fn time_us(&self) -> [u64; 2] {
        [self.now_us, self.current_run().end_us()]
    }

    fn copy(&self) -> Box<dyn Player> {
        let mut copy = Viewer::new(Rc::clone(&self.name), Rc::clone(&self.runs), Vec::new());
        copy.open_run(self.run_index);
        Box::new(copy)
    }

    fn go_to_position(&mut self, Position { us, .. }: Position) {
        let history = Rc::clone(&self.current_run().history);
        let position = history.position_at(us);
        match position.checked_sub(self.state.position()) {
            Some(events_ahead) if events_ahead < SMALL_MOVE_EVENTS => {
                for _ in 0..events_ahead {
                    self.state.advance(&history);
                }
            }
            _ => self.go_after_events(position),
        }
        self.now_us = us;
        self.dirty = Dirty::ALL;
    }

    fn look_ahead(&self, until_us: u64) -> Footage {
        cues::look_ahead(self.current_run(), &self.state, self.now_us, Some(until_us))
    }

    fn watch(&mut self, layers: Layers, _: Locale) -> bool {
        self.watched_layers = layers;
        false
    }
}
