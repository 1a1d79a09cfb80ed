//! During playback, the ring of servers is updated in every frame, and the panels beside it less often.

use raft_playground::model::Scene;
use raft_playground::session::{Action, Player, Session};
use raft_playground::view::{DrawReason, DrawScheduler};

use crate::controls::Controls;

#[test]
fn playing_updates_the_ring_before_the_panels() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 100 });
    session.seek_to_us(1_000_000);
    session.update(Action::Play);
    let mut motion_frames = 0;
    let mut full_frames = 0;
    let mut before = session.scene_while_playing();
    for _ in 0..100 {
        session.tick(16_000);
        let scene = session.scene_while_playing();
        let exact = session.world().in_flight().count();
        assert_eq!(scene.in_flight().count(), exact, "the ring is up to date");
        if scene.differs_in_motion_only(&before) {
            motion_frames += 1;
        } else if !std::rc::Rc::ptr_eq(&scene.logs, &before.logs) || !std::rc::Rc::ptr_eq(&scene.story, &before.story) {
            full_frames += 1;
        }
        before = scene;
    }
    assert!(
        motion_frames > 30 && (2..=17).contains(&full_frames),
        "{motion_frames} motion-only frames, {full_frames} full frames"
    );

    // As soon as playback pauses, everything is up to date.
    session.update(Action::Pause);
    assert_eq!(session.scene_while_playing(), session.scene());
    let fresh = Session::with_code(&session.code()).unwrap().0.scene();
    assert_eq!(session.scene().logs, fresh.logs);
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
        let mut session = Session::new(7);
        session.update(Action::SetWritesPerSecond { writes: 500 });
        session.seek_to_us(1_000_000);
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
        frame_us: 16_000,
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
    assert!((4..=8).contains(&updates), "a tenth of the time, {updates} in 12 s");
}

#[test]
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
    let differ = [
        one.logs != other.logs,
        one.story != other.story,
        (&one.lanes, &one.marks, one.span_us) != (&other.lanes, &other.marks, other.span_us)
            || (&one.sequence, &one.branch_list) != (&other.sequence, &other.branch_list),
        (&one.properties, &one.clients, &one.details) != (&other.properties, &other.clients, &other.details)
            || (&one.settings, &one.cluster, &one.seen) != (&other.settings, &other.cluster, &other.seen)
            || (&one.next_write, &one.next_read) != (&other.next_write, &other.next_read),
    ];
    differ.into_iter().filter(|&differs| differs).count()
}

#[test]
fn at_most_one_panel_is_redrawn_per_frame() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 500 });
    session.seek_to_us(1_000_000);
    session.show_sequence(true);
    session.update(Action::Play);
    let mut scheduler = DrawScheduler::default();
    let mut shown = session.scene();
    let mut frames_behind_max = 0;
    let mut parts_drawn = 0;
    let mut frames_behind = 0;
    for _ in 0..600 {
        session.tick(16_000);
        let latest = session.scene_while_playing();
        let next = scheduler.next_scene(DrawReason::Playing, &shown, &latest);
        assert_eq!(
            next.in_flight().count(),
            session.world().in_flight().count(),
            "the messages in flight are up to date"
        );
        let parts = count_changed_panels(&next, &shown);
        assert!(parts <= 1, "{parts} parts in one frame");
        parts_drawn += parts;
        frames_behind = if next == latest { 0 } else { frames_behind + 1 };
        frames_behind_max = frames_behind_max.max(frames_behind);
        shown = next;
    }

    // Two frames for each of the four parts, and twice as many if the ring is redrawn in between.
    assert!(
        parts_drawn > 120 && frames_behind_max <= 16,
        "{parts_drawn} parts drawn, up to date after {frames_behind_max} frames"
    );

    session.update(Action::Pause);
    let latest = session.scene_while_playing();
    assert_eq!(
        scheduler.next_scene(DrawReason::Playing, &shown, &latest),
        latest,
        "everything is up to date while paused"
    );
}
