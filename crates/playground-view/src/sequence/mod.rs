//! Collects the data for a simulation's sequence diagram.
//!
//! A diagram is a list of *items*, such as messages and changes of role, from a `Window` of the history. By default,
//! the window holds the latest events. An example has a [`Plot`] instead, in which its author says where the diagram
//! begins. The plot can also have *breaks*: moments at which the diagram is cleared and starts afresh.
//!
//! A `Replay` plays the window on its own cursor and passes the events to a [`Recorder`], which turns them into
//! items. It starts a little early, so that the recorder can tell which messages merely repeat earlier ones:
//!
//! ```text
//! checkpoint ── skipped ──┬── warm-up ──┬── window ──┐
//!                  recording starts  from_us       until
//! ```
//!
//! The replay is kept from one diagram to the next, so that playback only has to record the new events.
//!
//! The window is bounded, so a diagram's cost does not depend on the history's length. Virtual scrolling would need
//! every row's position, and therefore a replay of the whole history.

mod events;
mod folding;
mod messages;
mod recorder;
mod states;

pub(crate) use messages::operator_request;

use raft_core::{ElectionStyle, Instant, Rule};
use raft_sim::{Command, Cursor, EventId, MilestoneKind, Moment, Timeline, World};

use self::events::{Listener, cuts, log_of};
use self::recorder::READ_ITEMS_MAX;
pub use self::recorder::Recorder;
use playground_model::sequence::{Plot, Sequence};
use playground_model::states::States;

use self::states::{current_states, states};

/// By default, a diagram reaches back at most this many milestones, such as elections and commits.
pub const MILESTONES_MAX: usize = 60;
/// By default, a diagram has at most this many items.
pub const ITEMS_MAX: usize = 100;
/// An example's diagram reaches back much further, to keep its beginning. It is shortened in the middle when drawn.
const PLOT_MILESTONES_MAX: usize = 1_000;
/// However few milestones there are, a diagram reaches back only so many steps, because it has to replay them at once.
const STEPS_MAX: u64 = 30_000;
const PLOT_STEPS_MAX: u64 = 100_000;
/// How long before the window the recording starts.
const WARM_UP_US: u64 = 400_000;
/// If the diagram begins this far beyond what has been replayed, a new replay starts from a checkpoint.
const CATCH_UP_US_MAX: u64 = 2_000_000;
/// The most causes that are looked up for a selected event.
const CAUSES_MAX: usize = 200;

#[derive(Debug, Default)]
pub struct SequenceView {
    replay: Option<Replay>,
    causes: Causes,
    /// The servers' states at the diagram's end. They are only updated while the timeline is at that moment, so they do
    /// not change when the user selects an earlier message.
    final_states: Option<States>,
}

/// The events that have led to the selected one. They are kept until the selection or the history changes.
#[derive(Debug, Default)]
struct Causes {
    /// The selected event's id, or 0 if nothing is selected.
    of_event: u64,
    events: Vec<u64>,
}

/// How far back a diagram goes.
struct Window {
    from_us: u64,
    /// Where the author wants the diagram to begin. `from_us` is later if that is too long ago.
    plot_start_us: Option<u64>,
    /// The step of the break at which the diagram begins, if it begins at one.
    break_step: Option<u64>,
    items_max: usize,
}

#[derive(Debug)]
struct Replay {
    cursor: Cursor,
    listener: Listener,
    /// The time at which the warm-up ends. The recorded items are complete from here on.
    since_us: u64,
    /// The step of the break at `since_us`, if there is one.
    break_step: Option<u64>,
    initial_state: InitialState,
}

/// The cluster when a diagram begins.
#[derive(Debug)]
struct InitialState {
    /// Each server's log, written as the terms of its entries. Empty if these are the same for all servers.
    logs: Vec<Option<playground_text::Text>>,
    /// The links that are cut, as `(sender, receiver)`.
    cuts: Vec<(u64, u64)>,
    states: States,
}

impl SequenceView {
    /// The diagram up to a moment of the timeline. `selected` is the event to highlight, together with its causes.
    pub fn sequence(
        &mut self,
        timeline: &Timeline,
        plot: Option<&Plot>,
        until: Moment,
        selected: Option<u64>,
    ) -> Sequence {
        let mut sequence = self.replay_window(timeline, plot, until);
        self.update_causes(timeline, selected);
        if plot.is_some() {
            if until == timeline.moment() {
                self.final_states = Some(current_states(timeline));
            }
            sequence.after.clone_from(&self.final_states);
            sequence.zones = zones(timeline.world());
        }

        let settings = timeline.world().settings();
        let rules_off = Rule::ALL.iter().filter(|rule| !settings.rules.has(**rule));
        Sequence {
            has_workload: timeline.recording().config.workload.is_some(),
            has_two_stage_elections: matches!(settings.election_style, ElectionStyle::TwoStage { .. }),
            rules_off: rules_off.copied().collect(),
            selected,
            causes: self.causes.events.clone(),
            ..sequence
        }
    }

    /// The diagram's items, and the state of the cluster before them.
    fn replay_window(&mut self, timeline: &Timeline, plot: Option<&Plot>, until: Moment) -> Sequence {
        let window = Window::new(timeline, plot, until);
        let captioned_moments = plot.map_or(&[][..], |plot| &plot.told);
        let reusable = self
            .replay
            .take()
            .filter(|replay| replay.is_reusable_for(&window, until, captioned_moments));
        let replay =
            reusable.unwrap_or_else(|| Replay::new(timeline, window.from_us, window.break_step, captioned_moments));
        let replay = self.replay.insert(replay);
        replay.advance(timeline, until.at);

        let recorder = &replay.listener.recorder;
        let mut sequence = recorder.sequence(window.from_us, window.break_step, until.step, window.items_max);
        sequence.has_earlier |= window.from_us > window.plot_start_us.unwrap_or(0);

        // The initial state describes the top of the diagram only if nothing has been left out in between.
        if !sequence.has_earlier {
            sequence.cuts.clone_from(&replay.initial_state.cuts);
            sequence.before = plot.map(|_| replay.initial_state.states.clone());
            for (server, log) in sequence.servers.iter_mut().zip(&replay.initial_state.logs) {
                server.log.clone_from(log);
            }
        }
        sequence
    }

    fn update_causes(&mut self, timeline: &Timeline, selected: Option<u64>) {
        let of_event = selected.unwrap_or(0);
        if self.causes.of_event == of_event {
            return;
        }
        let mut events = Vec::new();
        if let Some(selected) = selected {
            for cause in timeline.abridged_causes(EventId(selected), CAUSES_MAX) {
                events.push(cause.id.0);
                // Include the decision behind each cause, because that is the event that the diagram labels.
                events.extend(cause.reason.map(|decision| decision.0));
            }
        }
        self.causes = Causes { of_event, events };
    }

    /// Call this when the history changes after a step. What has been replayed up to there is still true.
    pub fn forget_after(&mut self, step: u64) {
        self.replay.take_if(|replay| replay.cursor.world().steps() > step);
        self.causes = Causes::default();
    }
}

impl Window {
    fn new(timeline: &Timeline, plot: Option<&Plot>, until: Moment) -> Window {
        // A reader who rewinds to before the plot's start sees what led to it.
        let start_us = plot.map(|plot| if plot.from_us <= until.at.0 { plot.from_us } else { 0 });
        let last_break = plot.and_then(|plot| plot.last_break_before(until.step));
        let beginning_us = last_break.map(|(_, break_us)| break_us).or(start_us);

        // A workload produces events without end, so an example with one gets the default limits. So does one whose
        // beginning is out of reach anyway.
        let plot_reach_us = reach_us(timeline, until, PLOT_MILESTONES_MAX, PLOT_STEPS_MAX);
        let has_workload = timeline.recording().config.workload.is_some();
        let keeps_beginning = !has_workload && beginning_us.is_some_and(|us| us >= plot_reach_us);
        let earliest_us = if keeps_beginning {
            plot_reach_us
        } else {
            reach_us(timeline, until, MILESTONES_MAX, STEPS_MAX)
        };

        // The latest break replaces the plot's start, unless it is too long ago.
        let (break_step, plot_start_us) = match last_break {
            Some((step, break_us)) if break_us >= earliest_us => (Some(step), Some(break_us)),
            _ => (None, start_us),
        };
        Window {
            from_us: earliest_us.max(plot_start_us.unwrap_or(0)),
            plot_start_us,
            break_step,
            items_max: if keeps_beginning { READ_ITEMS_MAX } else { ITEMS_MAX },
        }
    }
}

impl Replay {
    /// Replays up to the start of a window and captures the initial state there. `captioned_moments` are the moments
    /// with a caption or a note, as `(step, time_us)`. The messages that they describe are shown even if routine.
    fn new(timeline: &Timeline, since_us: u64, break_step: Option<u64>, captioned_moments: &[(u64, u64)]) -> Replay {
        // Skip to the warm-up without recording anything. `advance_cursor` includes the time that it is given, so each
        // phase stops one microsecond early.
        let warm_up_start_us = since_us.saturating_sub(WARM_UP_US);
        let mut cursor = timeline.cursor_before(Instant(warm_up_start_us));
        if let Some(before_us) = warm_up_start_us.checked_sub(1) {
            timeline.advance_cursor(&mut cursor, Instant(before_us), |_, _| {});
        }

        // Record the warm-up.
        let mut listener = Listener::new(cursor.world());
        listener.recorder.captioned_moments = captioned_moments.to_vec();
        if let Some(before_us) = since_us.checked_sub(1) {
            timeline.advance_cursor(&mut cursor, Instant(before_us), |world, event| {
                listener.observe(timeline, world, event);
            });
        }

        let mut initial_state = InitialState::of(cursor.world());
        // A break can fall between two steps of the same microsecond.
        if let Some(break_step) = break_step {
            timeline.advance_cursor(&mut cursor, Instant(since_us), |world, event| {
                listener.observe(timeline, world, event);
                if event.step <= break_step {
                    initial_state = InitialState::of(world);
                }
            });
        }
        Replay {
            cursor,
            listener,
            since_us,
            break_step,
            initial_state,
        }
    }

    /// Whether this replay can be continued for a diagram, instead of starting a new one.
    fn is_reusable_for(&self, window: &Window, until: Moment, captioned_moments: &[(u64, u64)]) -> bool {
        let is_near = window.from_us <= self.cursor.world().now().0 + CATCH_UP_US_MAX;
        // A diagram that begins where its plot says shows the initial state, which the replay must have captured at
        // exactly that moment. For any other diagram, an earlier start will do.
        let covers_start = if window.plot_start_us == Some(window.from_us) {
            self.since_us == window.from_us && self.break_step == window.break_step
        } else {
            self.since_us <= window.from_us
        };
        let recorder = &self.listener.recorder;
        covers_start && is_near && recorder.remembers(until.step) && recorder.captioned_moments == captioned_moments
    }

    fn advance(&mut self, timeline: &Timeline, until: Instant) {
        timeline.advance_cursor(&mut self.cursor, until, |world, event| {
            self.listener.observe(timeline, world, event);
        });
    }
}

impl InitialState {
    fn of(world: &World) -> InitialState {
        let mut logs: Vec<_> = world.servers().iter().map(|server| Some(log_of(server))).collect();
        // The logs are shown only if they differ.
        if logs.iter().all(|log| *log == logs[0]) {
            logs.clear();
        }
        InitialState {
            logs,
            cuts: cuts(world),
            states: states(world),
        }
    }
}

/// The earliest time that is within so many milestones, and about so many steps, before `until`.
fn reach_us(timeline: &Timeline, until: Moment, milestones_max: usize, steps_max: u64) -> u64 {
    let milestones = timeline.milestones();
    let passed = milestones.partition_point(|milestone| milestone.moment.step <= until.step);
    let by_milestones = passed.checked_sub(milestones_max).map(|nth| milestones[nth].moment.at);
    let by_steps = timeline.rough_time_of(until.step.saturating_sub(steps_max));
    by_steps.max(by_milestones.unwrap_or_default()).0
}

/// Each zone's name and the ids of its servers, including those that have yet to join.
fn zones(world: &World) -> Vec<(String, Vec<u64>)> {
    let zones = &world.config().zones;
    let all = zones.list.iter().enumerate();
    all.map(|(nth, zone)| {
        let servers = zones.servers_of(nth).chain(zone.newcomers.iter().copied());
        (zone.name.to_string(), servers.map(|id| id.0).collect())
    })
    .collect()
}

/// The default start of an example's diagram, which skips an election that only sets the stage.
///
/// This is the time of the first command other than a forced timeout, provided that exactly one leader has been elected
/// by then and the first caption, at `first_stop`, does not come earlier. Otherwise it is 0. The timeline must have
/// reached that caption.
pub(crate) fn plot_start_us(timeline: &Timeline, first_stop: Moment) -> u64 {
    let is_setup = |command: &Command| matches!(command, Command::TimeOut { .. });
    let mut commands = timeline.recording().commands.iter();
    match commands.find(|(_, command)| !is_setup(command)) {
        Some(&(first, _)) if first.step <= first_stop.step && leaders_elected_by(timeline, first) == 1 => first.at.0,
        _ => 0,
    }
}

fn leaders_elected_by(timeline: &Timeline, moment: Moment) -> usize {
    let elections = timeline
        .milestones()
        .iter()
        .filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)));
    elections.filter(|election| election.moment.step <= moment.step).count()
}
