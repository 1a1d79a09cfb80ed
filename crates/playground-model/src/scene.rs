//! Everything that the page shows at one moment.
//!
//! A [`Scene`] is plain data, built from a session or a trace. Its larger parts are behind `Rc`s, and a part that has
//! not changed is shared with the previous scene, so that scenes are cheap to clone and to compare.

mod equality;
mod writes;

use std::rc::Rc;

use playground_text::{Locale, Text};

use super::branches::Branches;
use super::cluster::ClusterSettings;
use super::details::Details;
use super::example::{OpenExample, Stop};
use super::first_steps::{Prompt, Told};
use super::menu::ServerMenu;
use super::network::Setting;
use super::practice::{AttemptResult, Practice, Prediction};
use super::random_faults::FaultCounts;
use super::sequence::Sequence;
use super::situation::Situation;
use super::table::StepBack;
use super::trace::TraceHandle;
use super::zones::ZoneView;
use super::{
    Activity, Cast, ClientView, Focus, Lane, Layer, Layers, Lines, LinkView, LogRow, Mark, MessageView, Presentation,
    Property, Selection, ServerView, SometimesProperty, Staging, Story, Subtitle, Symbol, Target,
};

pub use equality::are_equal;

#[derive(Clone, Debug, Default, Eq)]
pub struct Scene {
    /// Sorted by server number.
    pub servers: Rc<[ServerView]>,
    pub activity: Rc<Activity>,
    /// Sorted by the numbers of both servers.
    pub links: Rc<[LinkView]>,
    pub zones: Rc<[ZoneView]>,
    pub situation: Rc<Situation>,
    /// The sliders for all links and disks.
    pub settings: Rc<[Setting]>,
    pub cluster: Rc<ClusterSettings>,
    /// Messages in flight between servers, by ascending id.
    pub messages: Rc<[MessageView]>,
    /// Messages in flight to and from clients, by ascending id.
    pub requests: Rc<[MessageView]>,
    /// The clients that have made a request, by ascending number.
    pub clients: Rc<[ClientView]>,
    /// One row per server, in the order of `servers`.
    pub logs: Rc<[LogRow]>,
    /// The latest lines of the story, newest first.
    pub story: Rc<[Story]>,
    /// The number of earlier lines, which are not in `story`.
    pub story_before: u64,
    /// The safety properties in the order of the paper, then liveness.
    pub properties: Rc<[Property]>,
    /// The milestones that a history can reach, such as a change of leader.
    pub seen: Rc<[SometimesProperty]>,
    /// One lane per server, in the order of `servers`.
    pub lanes: Rc<[Lane]>,
    /// Oldest first.
    pub marks: Rc<[Mark]>,
    /// The key and the value that the write button writes next.
    pub next_write: (Rc<str>, Rc<str>),
    /// The key that the read button reads: the one that the user wrote last.
    pub next_read: Rc<str>,
    /// The leader, if one is running. The next write goes to it.
    pub leader: Option<u64>,
    /// The running servers that consider themselves leaders, highest term first.
    pub leaders: Rc<[u64]>,
    pub selection: Selection,
    /// Whether there is a previous selection; see [`Action::Back`](super::Action::Back).
    pub can_go_back: bool,
    /// The server that keyboard shortcuts act on.
    pub marked: Option<u64>,
    /// The menu of the marked server.
    pub menu: Option<Rc<ServerMenu>>,
    /// The details of the selection, if it still exists.
    pub details: Option<Rc<Details>>,
    /// What [`Action::Undo`](super::Action::Undo) would revert, as in "crash of S3".
    pub undo: Option<Text>,
    /// What [`Action::Redo`](super::Action::Redo) would bring back.
    pub redo: Option<Text>,
    /// Whether the cluster has stopped because a link could not hold any more of its history.
    pub is_at_link_end: bool,
    pub first_steps: Prompt,
    /// What the reader's last step has led to.
    pub told: Option<Told>,
    /// `None` while random faults are off.
    pub random_faults: Option<FaultCounts>,
    pub example: Option<OpenExample>,
    /// The reader's progress on the current exercise, if any.
    pub practice: Option<Rc<Practice>>,
    /// The open trace. If there is one, the rest of the scene comes from it and nothing can be changed.
    pub trace: Option<TraceHandle>,
    pub playing: bool,
    /// What playback is showing, in one line.
    pub subtitle: Option<Subtitle>,
    pub lines: Option<Lines>,
    pub staging: Staging,
    /// Real time per cluster time, in thousandths. If playback is paced, this scales the whole film.
    pub slowdown_milli: u64,
    /// Whether the speed depends on what there is to see, rather than being constant.
    pub is_paced: bool,
    /// Whether [`Action::CloseExample`](super::Action::CloseExample) returns to the reader's own cluster.
    pub is_away: bool,
    /// The time at the right end of the time slider: a round number beyond the end of the history.
    pub span_us: u64,
    /// The end of the history, if the cursor is in the past.
    pub future_us: Option<u64>,
    /// The number of other branches.
    pub branches: u64,
    /// The list of branches, while it is open.
    pub branch_list: Option<Rc<Branches>>,
    /// The sequence diagram, while it is shown.
    pub sequence: Option<Rc<Sequence>>,
}

impl Scene {
    /// The story's latest newsworthy line, or else its latest line.
    pub fn latest_news(&self) -> Option<&Story> {
        self.latest_news_in(Layers::ALL)
    }

    /// Like [`Scene::latest_news`], but only about what these layers show.
    pub fn latest_news_in(&self, layers: Layers) -> Option<&Story> {
        let mut lines = self.story.iter().filter(|line| layers.shows_actor(line.who));
        lines.clone().find(|line| line.kind.is_news()).or(lines.next())
    }

    /// Whether the log table is updated together with the ring. Otherwise, entries pass too quickly for anybody to
    /// compare the two, and the table can wait for its turn.
    pub fn has_live_logs(&self) -> bool {
        const WRITES_PER_SECOND_MAX: u64 = 10;
        self.playing && self.is_paced && self.cluster.writes_per_second <= WRITES_PER_SECOND_MAX
    }

    /// Whether an example is between two captions, so that the subtitle takes their place.
    pub fn is_between_captions(&self) -> bool {
        let is_between =
            |open: &OpenExample| open.is_running || (open.is_followed() && !open.is_at_stop && self.subtitle.is_some());
        self.example.as_ref().is_some_and(is_between)
    }

    /// The open example's stop, as long as its caption still matches what is shown.
    pub fn current_stop(&self) -> Option<&Stop> {
        let attempt = self.practice.as_ref().and_then(|practice| practice.attempt.as_ref());
        let has_moved = attempt.is_some_and(|attempt| attempt.outcome != AttemptResult::Open { moves: 0 });
        let open = self.example.as_ref()?;
        if open.has_left || open.is_running || has_moved {
            return None;
        }
        open.stop()
    }

    /// The current caption's notes. They describe one moment, so they go as soon as time moves on.
    pub fn notes(&self) -> &[(u64, Rc<str>)] {
        self.stop_at_cursor().map_or(&[], |stop| &stop.notes)
    }

    /// How far the leader has lowered each follower's nextIndex since the previous caption.
    pub fn steps_back(&self) -> &[StepBack] {
        self.stop_at_cursor().map_or(&[], |stop| &stop.steps_back)
    }

    /// The symbols that are in the picture, if an example is paused at a caption.
    pub fn symbols_at_stop(&self) -> Option<&[Symbol]> {
        self.stop_at_cursor()?;
        let open = self.example.as_ref()?;
        Some(open.example.cast.symbols_by_stop.get(open.reached.checked_sub(1)?)?)
    }

    /// The symbols of the step that the reader is watching.
    pub fn symbols_of_step(&self) -> Option<&[Symbol]> {
        let open = self.example.as_ref().filter(|open| open.is_followed())?;
        Some(open.example.cast.symbols_by_step.get(open.shown_number() - 1)?)
    }

    /// The symbols at the caption of the step that the reader is watching.
    pub fn symbols_at_end_of_step(&self) -> Option<&[Symbol]> {
        let open = self.example.as_ref().filter(|open| open.is_followed())?;
        Some(open.example.cast.symbols_by_stop.get(open.shown_number() - 1)?)
    }

    /// The current stop, but only while playback is paused exactly at it.
    fn stop_at_cursor(&self) -> Option<&Stop> {
        let is_at_stop = !self.playing && self.example.as_ref()?.is_at_stop;
        if is_at_stop { self.current_stop() } else { None }
    }

    /// Whether the picture holds back its verdicts, which would often answer the question on screen or the one that
    /// the example is playing toward. They are shown if the same step also answers the previous question.
    pub fn withholds_verdicts(&self) -> bool {
        let leads_to_question = |open: &OpenExample| {
            let next = open.example.stops.get(open.reached);
            open.is_running && !open.has_left && next.is_some_and(|stop| stop.outline.leads_to_question)
        };
        self.current_stop().is_some_and(|stop| stop.is_question) || self.example.as_ref().is_some_and(leads_to_question)
    }

    /// The display options of the open example, or the defaults if none is open.
    pub fn presentation(&self) -> Presentation {
        self.example
            .as_ref()
            .map(|open| open.example.presentation)
            .unwrap_or_default()
    }

    /// The layers to use if nobody asks for others. A script's own layers say whether its no-ops have labels.
    pub fn default_layers(&self) -> Layers {
        let is_quiet = match &self.example {
            Some(open) => open
                .example
                .presentation
                .layers
                .is_some_and(|layers| layers.has(Layer::QuietNoOps)),
            None => self.trace.is_none(),
        };
        if is_quiet { Layers::FREE_PLAY } else { Layers::DEFAULT }
    }

    /// The locale for this scene's texts. The names in `wanted` override an example's, but not a trace's.
    pub fn locale(&self, wanted: impl Into<Locale>) -> Locale {
        let Locale { lang, names } = wanted.into();
        let traced = self.trace.as_ref().and_then(TraceHandle::open).map(|trace| trace.names);
        Locale {
            lang,
            names: traced.unwrap_or(names.or(self.presentation().names)),
        }
    }

    /// The number of servers, including those that join later in the example.
    pub fn seats(&self) -> usize {
        self.servers.len().max(self.cast().map_or(0, |cast| cast.servers))
    }

    /// Whether the state machines are worth a column. They are not while the reader follows an example in which all
    /// stay empty.
    pub fn has_values(&self) -> bool {
        self.example
            .as_ref()
            .is_none_or(|open| open.has_left || open.example.cast.has_values)
    }

    /// The number of rows that a figure's log table has room for.
    pub fn table_rows(&self) -> usize {
        self.presentation().omissions.rows_left(self.seats())
    }

    /// Every server, client and symbol that the open example ever shows.
    pub fn cast(&self) -> Option<&Cast> {
        self.example.as_ref().map(|open| &open.example.cast)
    }

    pub fn has_past_subtitle(&self) -> bool {
        self.subtitle.as_ref().is_some_and(|subtitle| subtitle.is_past)
    }

    /// What the subtitle is about, while the reader should look at nothing else.
    pub fn focus(&self) -> Option<&Focus> {
        self.subtitle.as_ref()?.focus.as_ref()
    }

    /// What the subtitle, the current caption or a trace's violation points at.
    pub fn pointed_at(&self) -> Vec<Target> {
        if let Some(focus) = self.focus() {
            return self.highlighted_by(focus);
        }
        let Some((open, stop)) = self.example.as_ref().zip(self.current_stop()) else {
            let trace = self.trace.as_ref().and_then(TraceHandle::open);
            return Vec::from_iter(trace.and_then(|trace| trace.violated_index).map(Target::Index));
        };
        let mut targets = actors_pointed_at(open, stop);
        targets.extend(stop.entries.iter().copied().map(Target::Index));
        targets
    }

    /// A line has one focus. It highlights no empty cell, and of most of the cluster only the protagonist, or a pair
    /// that acts together.
    fn highlighted_by(&self, focus: &Focus) -> Vec<Target> {
        let named = self
            .servers
            .iter()
            .filter(|server| focus.targets.has(Target::Server(server.id)));
        let count = named.count();
        let names_most = 2 * count > self.servers.len() && (count > 2 || focus.protagonist.is_some());
        let copy = |row: &LogRow, index| {
            let server = row.server;
            (index <= row.last_index()).then_some(Target::Entry { server, index })
        };
        let mut targets = Vec::from_iter(focus.protagonist.filter(|_| names_most).map(Target::Server));
        for target in focus.targets.targets() {
            let mut rows = self.logs.iter();
            match target {
                Target::Server(_) if names_most => {}
                Target::Server(_) | Target::Client(_) => targets.push(target),
                Target::Index(index) => targets.extend(rows.filter_map(|row| copy(row, index))),
                Target::Entry { server, index } => {
                    targets.extend(rows.find(|row| row.server == server).and_then(|row| copy(row, index)));
                }
            }
        }
        targets
    }

    /// Whether the reader's next move depends on the timers: either a puzzle is paused with no leader, or a question is
    /// about timers that look the same.
    pub fn needs_countdowns(&self) -> bool {
        let is_puzzle = self
            .practice
            .as_ref()
            .is_some_and(|practice| practice.attempt.is_some());
        let is_paused_without_leader = !self.playing && self.leader.is_none();
        (is_puzzle && is_paused_without_leader) || self.prediction().is_some_and(|prediction| prediction.is_close)
    }

    /// The open question about the running cluster.
    pub fn prediction(&self) -> Option<&Prediction> {
        self.practice.as_ref()?.prediction.as_ref()
    }

    /// Whether the reader is asked to predict something, by an example or about the running cluster.
    pub fn awaits_guess(&self) -> bool {
        let open = self.example.as_ref().filter(|open| !open.has_left && !open.is_running);
        let has_choices = open.and_then(OpenExample::stop).and_then(Stop::choices).is_some();
        let is_unanswered = |prediction: &Prediction| {
            !prediction.choices.is_empty() && prediction.guess.is_none() && prediction.answer.is_none()
        };
        has_choices || self.prediction().is_some_and(is_unanswered)
    }

    pub fn selected(&self) -> Option<u64> {
        match self.selection {
            Selection::Server(server) => Some(server),
            _ => None,
        }
    }

    /// All messages in flight: first those between servers, then those to and from clients.
    pub fn in_flight(&self) -> impl Iterator<Item = &MessageView> {
        self.messages.iter().chain(self.requests.iter())
    }

    /// The selected message, if it is still in flight.
    pub fn selected_message(&self) -> Option<&MessageView> {
        let Selection::Message(id) = self.selection else {
            return None;
        };
        self.in_flight().find(|message| message.id == id)
    }
}

/// The servers and clients that a caption points at. In a tour, the reader's own history may have given their roles to
/// others.
fn actors_pointed_at(open: &OpenExample, stop: &Stop) -> Vec<Target> {
    if open.is_tour() && !open.is_at_stop {
        return Vec::new();
    }
    let servers = stop.servers.iter().copied().map(Target::Server);
    servers
        .chain(stop.clients.iter().copied().map(Target::Client))
        .collect()
}
