//! The cursor in a timeline. Every move of the cursor goes through here, so that the story is complete wherever the
//! cursor stops.
//!
//! The *story* is the list of sentences about past events. The narrator, which writes it, must see each step, so a jump
//! replays the steps that lead to its target. Events that the cursor plays through are announced to screen readers;
//! events that it jumps over are not.
//!
//! The methods that move the cursor differ in how they get there:
//!
//! | method | target | how |
//! | --- | --- | --- |
//! | `step`, `advance_to`, `play_to_moment` | ahead of the cursor | narrates every step on the way |
//! | `jump_within_history` | up to the end | restarts the story before the target if necessary, then seeks |
//! | `jump_to` | anywhere | like `jump_within_history`, and simulates whatever lies beyond the end |
//! | `skip_to` | a moment | seeks first, then replays what the story lacks |
//! | `seek_to` | the slider's time | within the history, leaves the story outdated until `complete_story` |

use std::sync::atomic::{AtomicU64, Ordering};

use playground_model::Layers;
use playground_model::example::Outline;
use playground_text::Text;
use playground_view::explain::story::{Narrator, STORY_US};
use playground_view::queries::past_commands;
use raft_core::Instant;
use raft_sim::{Command, Config, Event, EventId, EventKind, Moment, Recording, Timeline, World};

use super::announcer::{Announcer, LastAction, Notice};
use super::code_sizes::CodeSizes;
use super::fingerprints::Fingerprints;
use super::playback::Playback;
use super::speed::SLOWDOWN_MILLI_MIN;
use crate::director::scout::{self, UserActions};
use crate::director::{Brief, Director, Position};

/// A new cluster starts this long before its first election timeout.
const LEAD_IN_US: u64 = 20_000;
/// How far one seek may go beyond the end of the history; more would take too long.
const SEEK_AHEAD_US_MAX: u64 = 60_000_000;
/// After a switch to another branch, the story goes on from the fork if that is at most this many steps back.
const RETOLD_STEPS_MAX: u64 = 10_000;
/// The minimum length of the time slider, in cluster time.
const SPAN_US_MIN: u64 = 1_000_000;
/// Another branch can stretch the slider to at most this multiple of the current branch's length.
const BRANCH_ROOM_MAX: u64 = 20;

/// Names a history for as long as it is on screen. A command, another branch and another cluster each get a new ID,
/// which no other session has. Moving the cursor keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistoryId(u64);

impl HistoryId {
    fn new() -> HistoryId {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        HistoryId(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}

#[derive(Debug)]
pub(crate) struct Playhead {
    timeline: Timeline,
    history: HistoryId,
    fingerprints: Fingerprints,
    code_sizes: CodeSizes,
    narrator: Narrator,
    /// Whether the story may be incomplete at the cursor; see [`Playhead::complete_story`].
    is_story_outdated: bool,
    /// The commands that have been recorded since the last frame or jump.
    user_actions: UserActions,
    /// The moment before those commands, until the page has taken its notices.
    unreported_from: Option<Moment>,
    pub(crate) playback: Playback,
    pub(crate) announcer: Announcer,
}

impl Playhead {
    /// A new cluster, paused just before its first election.
    pub(crate) fn new(config: Config, seed: u64) -> Playhead {
        let timeline = Timeline::new(config, seed);
        let first_timeout = timeline.next_step_at().unwrap_or_default();
        let mut playhead = Playhead {
            history: HistoryId::new(),
            fingerprints: Fingerprints::default(),
            code_sizes: CodeSizes::new(&timeline.recording().config),
            narrator: Narrator::new(&timeline),
            is_story_outdated: false,
            user_actions: UserActions::default(),
            unreported_from: None,
            playback: Playback::new(SLOWDOWN_MILLI_MIN),
            announcer: Announcer::new(timeline.world()),
            timeline,
        };
        playhead.wait_until(Instant(first_timeout.0.saturating_sub(LEAD_IN_US)));
        playhead
    }

    pub(crate) fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    pub(crate) fn history(&self) -> HistoryId {
        self.history
    }

    pub(crate) fn fingerprints(&self) -> &Fingerprints {
        &self.fingerprints
    }

    pub(crate) fn into_timeline(self) -> Timeline {
        self.timeline
    }

    pub(crate) fn world(&self) -> &World {
        self.timeline.world()
    }

    pub(crate) fn narrator(&self) -> &Narrator {
        &self.narrator
    }

    pub(crate) fn now_us(&self) -> u64 {
        self.world().now().0
    }

    pub(crate) fn end_us(&self) -> u64 {
        self.timeline.end().at.0
    }

    /// How many of the recorded commands come before the cursor.
    pub(crate) fn commands_done(&self) -> usize {
        past_commands(&self.timeline).len()
    }

    /// Whether the history's code can still be opened if these commands are recorded at the cursor.
    pub(crate) fn has_room_for(&self, commands: &[Command]) -> bool {
        let mut size = self.code_sizes.after(past_commands(&self.timeline));
        let Moment { step, at } = self.timeline.moment();
        for (step, command) in (step..).zip(commands) {
            size.add(Moment { step, at }, command);
        }
        size.fits()
    }

    /// The length of the time slider: a round number beyond the end of the history, so that it rarely changes. It
    /// leaves room for the most recently abandoned branch, so that the lanes keep their scale when the user changes the
    /// past.
    pub(crate) fn span_us(&self) -> u64 {
        let abandoned_us = self.timeline.branches().last().map_or(0, |branch| branch.end.at.0);
        let room_us = self.end_us().saturating_mul(BRANCH_ROOM_MAX);
        round_span_above(abandoned_us.clamp(self.end_us(), room_us))
    }

    /// Whether the last step violated a guarantee.
    pub(crate) fn is_at_violation(&self) -> bool {
        let step = self.world().steps();
        let events = self.timeline.events().iter().rev();
        events
            .take_while(|event| event.step == step)
            .any(|event| matches!(event.kind, EventKind::Violated(_)))
    }

    pub(crate) fn take_notices(&mut self) -> Vec<Notice> {
        if self.is_story_outdated {
            return Vec::new();
        }
        self.unreported_from = None;
        self.announcer.take_notices(&self.timeline, &self.narrator)
    }

    /// `last_change` names what undo would revert.
    pub(crate) fn take_announcements(&mut self, last_change: Option<Text>, layers: Layers) -> Vec<Text> {
        if self.is_story_outdated {
            return Vec::new();
        }
        self.announcer
            .take_announcements(&self.timeline, &self.narrator, last_change, layers)
    }
}

/// Playing forward.
impl Playhead {
    pub(crate) fn is_playing(&self) -> bool {
        self.playback.is_playing()
    }

    pub(crate) fn play(&mut self) {
        self.playback.play();
    }

    pub(crate) fn pause(&mut self) {
        self.playback.pause();
    }

    /// Lets the director plan from the cursor on, unless its film still applies.
    pub(crate) fn plan(&mut self, brief: Brief, outline: &Outline) {
        let now_us = self.now_us();
        let look_ahead = |until_us| scout::look_ahead(&self.timeline, self.user_actions.clone(), until_us);
        self.playback.director.prepare(now_us, brief, outline, look_ahead);
    }

    /// Call this when the user has changed the cluster, so that playback can keep up with them.
    pub(crate) fn note_action(&mut self) {
        let calm_speed = scout::calm_speed(self.world());
        self.playback.haste.note_action(self.now_us(), calm_speed);
    }

    /// The position to play to after a frame.
    pub(crate) fn frame_end(&mut self, elapsed_us: u64) -> Position {
        self.user_actions = UserActions::default();
        self.unreported_from = None;
        self.playback.advance(self.now_us(), elapsed_us)
    }

    /// Goes back to before the commands that the page has not seen yet, so that a film can show them one by one.
    pub(crate) fn rewind_unreported_commands(&mut self) {
        if let Some(moment) = self.unreported_from {
            self.jump_within_history(moment);
        }
    }

    /// Makes the film begin afresh at the cursor.
    pub(crate) fn cut(&mut self) {
        self.playback.cut();
        self.drop_film();
    }

    /// Forgets what was to be shown and said, but leaves the clock alone.
    pub(crate) fn drop_film(&mut self) {
        self.playback.director = Director::default();
        self.user_actions = UserActions::default();
        self.unreported_from = None;
    }

    pub(crate) fn step(&mut self) {
        self.timeline.step_forward();
        self.narrator.update(&self.timeline);
    }

    /// Whether the next step happens no later than `at`.
    pub(crate) fn has_step_until(&self, at: Instant) -> bool {
        self.timeline.next_step_at().is_some_and(|next| next <= at)
    }

    /// Lets time pass, but not beyond the next step.
    pub(crate) fn wait_until(&mut self, at: Instant) {
        self.timeline.wait_until(at);
    }

    pub(crate) fn advance_to(&mut self, at: Instant) {
        while self.has_step_until(at) {
            self.step();
        }
        self.timeline.advance_to(at);
        self.narrator.update(&self.timeline);
    }

    pub(crate) fn play_to_moment(&mut self, moment: Moment) {
        self.advance_to_step(moment.step);
        self.timeline.seek(moment);
        self.narrator.update(&self.timeline);
    }

    pub(crate) fn advance_to_step(&mut self, step: u64) {
        while self.world().steps() < step {
            self.step();
        }
    }
}

/// Jumping.
impl Playhead {
    pub(crate) fn step_back(&mut self) {
        self.announcer.set_last_action(LastAction::Stepped);
        self.pause();
        let Moment { step, at } = self.timeline.moment();
        if let Some(step) = step.checked_sub(1) {
            self.jump_within_history(Moment { step, at });
        }
    }

    /// Follows the time slider. Within the history, this leaves the story to [`Playhead::complete_story`].
    pub(crate) fn seek_to(&mut self, us: u64) {
        let end = self.timeline.end();
        if Instant(us) < end.at {
            self.timeline.seek_to(Instant(us));
            self.cut();
            self.announcer.skip_to(self.timeline.world());
            self.is_story_outdated = true;
        } else {
            self.jump_within_history(end);
            let latest_us = self.span_us().max(end.at.0 + SEEK_AHEAD_US_MAX);
            self.advance_to(Instant(us.min(latest_us)));
            self.finish_jump();
        }
    }

    /// Completes the story after a seek. That takes longer than the seek itself, so dragging the slider does not wait
    /// for it.
    pub(crate) fn complete_story(&mut self) {
        if self.is_story_outdated {
            self.is_story_outdated = false;
            // A jump discards pending announcements. The cursor does not move here, so keep them.
            let announcer = self.announcer.clone();
            self.jump_within_history(self.timeline.moment());
            self.announcer = announcer;
        }
    }

    pub(crate) fn go_to_event(&mut self, event: u64) {
        if let Some(moment) = self.moment_of(event) {
            self.pause();
            self.jump_within_history(moment);
        }
    }

    /// Goes to any moment, even beyond the end of the history so far.
    pub(crate) fn jump_to(&mut self, moment: Moment) {
        if moment <= self.timeline.end() {
            return self.jump_within_history(moment);
        }
        self.jump_within_history(self.timeline.end());
        self.advance_to_step(moment.step);
        self.skip_to(moment);
    }

    /// Goes to a moment that is no later than the end of the history.
    pub(crate) fn jump_within_history(&mut self, moment: Moment) {
        if !self.narrator.covers_time(moment.at) {
            self.restart_story_before(moment);
        }
        self.skip_to(moment);
    }

    /// Seeks to a moment first, and only then replays as much as the story there needs.
    pub(crate) fn skip_to(&mut self, moment: Moment) {
        self.timeline.seek(moment);
        self.finish_jump();
    }

    /// Goes to a time in a timeline that has just been opened, however far ahead that time is.
    pub(crate) fn skip_to_time(&mut self, at: Instant) {
        if at < self.timeline.end().at {
            self.timeline.seek_to(at);
        } else {
            self.advance_to(at);
        }
        self.finish_jump();
    }

    /// Completes the story after the cursor has jumped, and skips the announcements in between.
    pub(crate) fn finish_jump(&mut self) {
        self.cut();
        let moment = self.timeline.moment();
        if !self.narrator.covers_cursor(&self.timeline) {
            self.restart_story_before(moment);
            self.timeline.seek(moment);
        }
        self.narrator.update(&self.timeline);
        // After a quiet period, the story's latest lines are further back. Replay ever longer stretches to find them.
        for back_us in [STORY_US / 10, STORY_US / 3, STORY_US] {
            if self.narrator.covers_time(moment.at) {
                break;
            }
            self.timeline.seek_to(Instant(moment.at.0.saturating_sub(back_us)));
            self.narrator = Narrator::new(&self.timeline);
            self.play_to_moment(moment);
        }
        self.announcer.skip_to(self.timeline.world());
    }

    /// Starts a new story at a checkpoint before `moment`, and narrates up to that moment's step.
    fn restart_story_before(&mut self, moment: Moment) {
        self.timeline.seek_before(moment);
        self.narrator = Narrator::new(&self.timeline);
        self.advance_to_step(moment.step);
    }

    /// When an event happened, according to the story or else the timeline.
    fn moment_of(&self, event: u64) -> Option<Moment> {
        if let [line] = self.narrator.lines_between(event.checked_sub(1)?, event) {
            let Event { step, at, .. } = line.event;
            return Some(Moment { step, at });
        }
        let Event { step, at, .. } = self.timeline.event(EventId(event))?;
        Some(Moment { step, at })
    }
}

/// Changing the history. Nothing else can, so these methods alone renew the [`HistoryId`].
impl Playhead {
    /// Records a command at the cursor. In the past, this begins a new branch.
    pub(crate) fn record(&mut self, command: Command) {
        self.narrator.forget_future(&self.timeline);
        self.playback.cut();
        self.unreported_from.get_or_insert(self.timeline.moment());
        self.timeline.record(command);
        self.history = HistoryId::new();
        let commands = &self.timeline.recording().commands;
        if let [earlier @ .., (moment, command)] = &commands[..] {
            self.fingerprints.record(*moment, command);
            self.code_sizes.follow(commands, earlier.len());
        }
        self.user_actions.add_step(&self.timeline, &mut self.narrator);
    }

    pub(crate) fn forget_commands_to_come(&mut self) {
        let count = self.timeline.recording().commands.len();
        self.timeline.forget_commands_to_come();
        if self.timeline.recording().commands.len() < count {
            self.renew_history();
        }
    }

    /// Rewinds to the last moment that has neither more steps nor a later time than `limit`, and ends the history
    /// there.
    pub(crate) fn cut_off_at(&mut self, limit: Moment) {
        let at = self.world().now().min(limit.at);
        self.timeline.seek_to(at);
        if self.world().steps() > limit.step {
            self.timeline.seek(Moment { at, ..limit });
        }
        self.timeline.forget_future();
        self.narrator.forget_future(&self.timeline);
        self.renew_history();
        self.pause();
        self.finish_jump();
    }

    pub(crate) fn prepare_branch(&mut self, index: usize, until: Instant) -> Option<Instant> {
        self.timeline.prepare_branch(index, until)
    }

    pub(crate) fn prepare_restore(&mut self, recording: &Recording, end: Moment) -> Option<[Instant; 2]> {
        self.timeline.prepare_restore(recording, end)
    }

    pub(crate) fn drop_branch(&mut self, index: usize) {
        self.timeline.drop_branch(index);
    }

    /// Shows another timeline and restarts the story at its cursor. Returns the old timeline.
    pub(crate) fn replace_timeline(&mut self, timeline: Timeline) -> Timeline {
        self.narrator = Narrator::new(&timeline);
        self.cut();
        self.code_sizes = CodeSizes::new(&timeline.recording().config);
        let old = std::mem::replace(&mut self.timeline, timeline);
        self.renew_history();
        old
    }

    /// Lets `switch` choose another history, and goes to its end. Returns false if `switch` does, which means that the
    /// history is unchanged. On the way, `at_divergence` sees the last moment that both histories share.
    pub(crate) fn switch_history(
        &mut self,
        switch: impl FnOnce(&mut Timeline) -> bool,
        at_divergence: impl FnOnce(&Timeline),
    ) -> bool {
        let abandoned = self.timeline.recording().clone();
        let has_switched = switch(&mut self.timeline);
        if !has_switched {
            return false;
        }
        self.renew_history();
        let end = self.timeline.end();
        // The story remains valid up to where the branches diverge.
        if let Some(divergence) = self.timeline.recording().diverges_at(&abandoned) {
            self.timeline.seek(divergence.min(end));
            self.narrator.forget_future(&self.timeline);
            at_divergence(&self.timeline);
            let is_near = end.step - self.world().steps() <= RETOLD_STEPS_MAX;
            if is_near && self.narrator.covers_cursor(&self.timeline) {
                self.advance_to_step(end.step);
            }
        }
        self.skip_to(end);
        true
    }

    fn renew_history(&mut self) {
        let commands = &self.timeline.recording().commands;
        self.history = HistoryId::new();
        let old = std::mem::replace(&mut self.fingerprints, Fingerprints::of(commands));
        self.code_sizes
            .follow(commands, self.fingerprints.shared_commands(&old));
    }
}

/// The first of 1, 2, 5, 10, 20, 50, … times `SPAN_US_MIN` that is greater than `end_us`.
fn round_span_above(end_us: u64) -> u64 {
    let mut decade = SPAN_US_MIN;
    loop {
        let spans = [decade, 2 * decade, 5 * decade];
        if let Some(span) = spans.into_iter().find(|&span| span > end_us) {
            return span;
        }
        decade *= 10;
    }
}
