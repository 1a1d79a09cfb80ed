//! During playback, the ring of servers is updated in every frame, and the panels beside it less often.
//!
//! Two mechanisms keep frames cheap. The session rebuilds the panels' data only a few times a second, and even less
//! often on a slow machine. The `DrawScheduler` then spreads each such update over several frames.

use std::rc::Rc;

use playground_session::model::Scene;
use playground_session::session::{Action, Player, Session};
use playground_session::view::{DrawReason, DrawScheduler};

use crate::controls::Controls;

/// The real time between frames, at about 60 frames a second.
const FRAME_US: u64 = 16_000;

/// A paused cluster whose clients have been writing for a second. Its speed is constant.
fn busy_session(writes_per_second: u64) -> Session {
    let mut session = Session::new(7);
    session.update(Action::ToggleConstantSpeed);
    session.update(Action::SetWritesPerSecond {
        writes: writes_per_second,
    });
    session.seek_to_us(1_000_000);
    session
}

#[test]
fn playing_updates_the_ring_before_the_panels() {
    let mut session = busy_session(100);
    session.update(Action::Play);
    let mut motion_frames = 0;
    let mut panel_frames = 0;
    let mut before = session.scene_while_playing();
    for _ in 0..100 {
        session.tick(FRAME_US);
        let scene = session.scene_while_playing();
        let simulated_messages = session.world().in_flight().count();
        assert_eq!(scene.in_flight().count(), simulated_messages, "the ring is up to date");
        if scene.differs_in_motion_only(&before) {
            motion_frames += 1;
        } else if !Rc::ptr_eq(&scene.logs, &before.logs) || !Rc::ptr_eq(&scene.story, &before.story) {
            // A scene shares the previous scene's logs and event list (`story`) unless they have been rebuilt.
            panel_frames += 1;
        }
        before = scene;
    }
    assert!(
        motion_frames > 30,
        "{motion_frames} frames only moved messages and timers"
    );
    assert!(
        (2..=17).contains(&panel_frames),
        "{panel_frames} frames updated the panels"
    );

    // As soon as playback pauses, everything is up to date.
    session.update(Action::Pause);
    assert_eq!(session.scene_while_playing(), session.scene());
    let (mut replayed, _) = Session::with_code(&session.code()).unwrap();
    assert_eq!(session.scene().logs, replayed.scene().logs);
}

/// A model of how long a computer takes to draw frames.
struct Machine {
    frame_us: u64,
    /// The extra time for a frame that updates the panels.
    panels_us: u64,
    /// When a single frame takes 300 ms longer for an unrelated reason.
    stall_at_us: Option<u64>,
}

impl Machine {
    /// Plays a busy cluster for 12 seconds of real time, and counts the frames in which the list of events changes.
    fn count_panel_updates(mut self) -> u64 {
        let mut session = busy_session(500);
        session.update(Action::Play);

        let mut updates = 0;
        let mut elapsed_us = 0;
        let mut next_frame_us = self.frame_us;
        let mut story = session.scene_while_playing().story.clone();
        while elapsed_us < 12_000_000 {
            elapsed_us += next_frame_us;
            session.tick(next_frame_us);
            let scene = session.scene_while_playing();

            next_frame_us = self.frame_us;
            if scene.story != story {
                updates += 1;
                next_frame_us += self.panels_us;
            }
            if self.stall_at_us.is_some_and(|at_us| elapsed_us >= at_us) {
                self.stall_at_us = None;
                next_frame_us += 300_000;
            }
            story = scene.story.clone();
        }
        updates
    }
}

#[test]
fn fast_machines_update_panels_four_times_a_second() {
    let machine = Machine {
        frame_us: FRAME_US,
        panels_us: 0,
        stall_at_us: None,
    };
    let updates = machine.count_panel_updates();
    assert!(updates > 40, "{updates} in 12 s");
}

#[test]
fn slow_machines_update_panels_less_often() {
    let machine = Machine {
        frame_us: 50_000,
        panels_us: 200_000,
        stall_at_us: None,
    };
    let updates = machine.count_panel_updates();
    // Updates may take a tenth of the time. At 200 ms each, that allows about six in 12 seconds.
    assert!((4..=8).contains(&updates), "{updates} in 12 s");
}

/// An update's cost is measured against normal frames. One stalled frame, whenever it occurs, must not make normal
/// frames look so slow that updates seem cheap.
#[test]
#[ignore = "slow"]
fn the_lower_rate_of_panel_updates_survives_a_stall() {
    for at_us in (1_000_000..4_000_000).step_by(50_000) {
        let machine = Machine {
            frame_us: 17_000,
            panels_us: 240_000,
            stall_at_us: Some(at_us),
        };
        let updates = machine.count_panel_updates();
        assert!(updates <= 8, "a stall after {at_us} µs, {updates} in 12 s");
    }
}

/// How many of the four panels differ between two scenes: the logs, the list of events, the timeline and the rest.
fn count_changed_panels(one: &Scene, other: &Scene) -> usize {
    let logs = one.logs != other.logs;
    let events = one.story != other.story;
    let timeline = one.lanes != other.lanes
        || one.marks != other.marks
        || one.span_us != other.span_us
        || one.sequence != other.sequence
        || one.branch_list != other.branch_list;
    let rest = one.properties != other.properties
        || one.clients != other.clients
        || one.details != other.details
        || one.settings != other.settings
        || one.cluster != other.cluster
        || one.seen != other.seen
        || one.next_write != other.next_write
        || one.next_read != other.next_read;
    [logs, events, timeline, rest].into_iter().map(usize::from).sum()
}

#[test]
fn at_most_one_panel_is_redrawn_per_frame() {
    let mut session = busy_session(500);
    session.show_sequence(true);
    session.update(Action::Play);
    let mut scheduler = DrawScheduler::default();
    let mut shown = session.scene();
    let mut panels_drawn = 0;
    // For how many frames in a row the screen has lagged behind the session.
    let mut frames_behind = 0;
    let mut frames_behind_max = 0;
    for _ in 0..600 {
        session.tick(FRAME_US);
        let latest = session.scene_while_playing();
        let next = scheduler.next_scene(DrawReason::Playing, &shown, &latest);
        assert_eq!(
            next.in_flight().count(),
            session.world().in_flight().count(),
            "the messages in flight are up to date"
        );
        let panels = count_changed_panels(&next, &shown);
        assert!(panels <= 1, "{panels} panels in one frame");
        panels_drawn += panels;
        frames_behind = if next == latest { 0 } else { frames_behind + 1 };
        frames_behind_max = frames_behind_max.max(frames_behind);
        shown = next;
    }

    assert!(panels_drawn > 120, "only {panels_drawn} panels drawn");
    // Catching up takes two frames for each of the four panels, and twice as many if the ring is redrawn in between.
    assert!(frames_behind_max <= 16, "up to date after {frames_behind_max} frames");

    session.update(Action::Pause);
    let latest = session.scene_while_playing();
    assert_eq!(
        scheduler.next_scene(DrawReason::Playing, &shown, &latest),
        latest,
        "everything is up to date while paused"
    );
}
