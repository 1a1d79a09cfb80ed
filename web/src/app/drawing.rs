//! Receives each new scene and decides how much of it to render in this frame.
//!
//! A scene reaches the screen in two ways. Yew *renders* the document, which is slow. The [`Painter`] *paints* what
//! moves, which is fast. A scene that differs from the last one only in motion needs no render.
//!
//! Scenes come from the *player*, which is the simulated session or the open trace. A *part* is one area of the page,
//! such as the ring or the log table. The *look* is the choice of visible parts and layers.
//!
//! [`App::refresh`] fetches a scene at some [`Pace`]. If a render is needed, the [`Phase`] is `Rendering` until
//! [`App::end_render`], and then `Shown`. A seek renders only the ring and leads to `Behind` instead. From there,
//! [`App::catch_up`] renders one more part whenever the browser is idle, until the scene on screen is the player's.
//!
//! If the user makes a change that replaces most of the page, such as switching the cluster or the language, it is
//! rendered a frame later. The app's messages are still handled at once, but in that frame the document shows the old
//! cluster and time stands still.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use playground_session::model::{PartSet, Scene, ServerView};
use playground_session::picture::{Clock, Picture};
use playground_session::view::{DrawReason, DrawScheduler};
use playground_text::Locale;
use web_sys::Element;
use yew::prelude::*;

use super::frames::{self, Elapsed, Frames};
use super::reader::prefers_reduced_motion;
use super::{App, Msg, queue};
use crate::page::painter::Painter;
use crate::page::state::Appearance;
use crate::ring::ring_canvas::{CanvasMoment, RingCanvas};
use crate::ui::Tab;

/// The furthest that time can move forward outside a frame without counting as a seek.
const ROUNDING_US_MAX: u64 = 100;
/// Long enough for the browser to draw a frame. Waiting for the frame itself would never end in a hidden tab.
const POSTPONEMENT_MS: u32 = 17;

/// The scene on screen, and the state needed to draw the next one.
pub(super) struct Drawing {
    pub(super) scene: Rc<Scene>,
    /// The servers as rendered, without their moving parts and hidden layers.
    pub(super) servers: Rc<[ServerView]>,
    /// The layout of the ring, updated before each render.
    pub(super) picture: Picture,
    pub(super) phase: Phase,
    /// The cluster time of the last frame or report, against which [`Drawing::has_jumped_to`] detects a seek. `None` if
    /// a different history has started since.
    pub(super) ran_to_us: Cell<Option<u64>>,
    /// Spreads rendering over several frames; `None` if the user prefers reduced motion.
    pub(super) scheduler: Option<DrawScheduler>,
    pub(super) painter: Painter,
    pub(super) frames: Frames,
    /// Nothing is rendered until this timer has fired; see [`App::postpone_render`].
    pub(super) postponement: Option<Timeout>,
}

/// How far rendering of the latest scene has progressed.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Phase {
    /// A render is in progress. Yew yields to the browser during a long one.
    Rendering(Pace),
    /// Some parts may still show the time before the last seek. They catch up one by one when the browser is idle.
    Behind,
    Shown,
}

/// How much of a new scene is rendered in one frame.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Pace {
    /// During playback, the parts beside the ring take turns, so they can be slightly stale.
    Playing,
    /// While the user drags the timeline, only the ring is rendered.
    Seeking,
    /// After a seek, one of the remaining parts is rendered.
    CatchingUp,
    /// Every part is rendered at once.
    Whole,
}

impl Drawing {
    /// Prepares the first render, which shows `scene` at `now_us`.
    pub(super) fn new(
        ctx: &Context<App>,
        scene: Rc<Scene>,
        now_us: u64,
        appearance: &Appearance,
        locale: Locale,
        reduced_motion: bool,
    ) -> Drawing {
        let ring = appearance.layers.ring_of(&scene);
        let mut picture = Picture::new(&scene, appearance.ring_size, appearance.layers, locale);
        picture.highlight = ctx.props().options.highlight.clone();
        let first_moment = CanvasMoment {
            scene: Rc::clone(&ring),
            picture: picture.clone(),
            clock: Clock::at(now_us),
        };
        let canvas = RingCanvas::new(first_moment, ctx.props().renderer.clone());

        Drawing {
            servers: Rc::clone(&ring.servers),
            phase: Phase::Rendering(Pace::Whole),
            ran_to_us: Cell::new(Some(now_us)),
            scheduler: (!reduced_motion).then(DrawScheduler::default),
            painter: Painter::new(ring, picture.clone(), canvas, reduced_motion),
            frames: Frames::new(ctx.link().callback(Msg::Frame)),
            postponement: None,
            picture,
            scene,
        }
    }

    pub(super) fn is_rendering(&self) -> bool {
        matches!(self.phase, Phase::Rendering(_))
    }

    pub(super) fn postpone(&mut self, ctx: &Context<App>) {
        let app = ctx.link().clone();
        self.postponement = Some(Timeout::new(POSTPONEMENT_MS, move || queue::send(&app, Msg::RenderDue)));
    }

    /// Whether reaching `us` took a seek. Commands round the time up slightly, which doesn't count as one.
    pub(super) fn has_jumped_to(&self, us: u64) -> bool {
        let Some(last_us) = self.ran_to_us.get() else {
            return true;
        };
        !(last_us..=last_us + ROUNDING_US_MAX).contains(&us)
    }

    /// Enters [`Phase::Rendering`] at the pace that the current phase implies. Called before every render.
    pub(super) fn begin_render(&mut self) {
        self.phase = Phase::Rendering(match self.phase {
            Phase::Rendering(pace) => pace,
            Phase::Behind => Pace::Seeking,
            Phase::Shown if self.scene.playing => Pace::Playing,
            Phase::Shown => Pace::Whole,
        });
    }

    /// Called once everything due at this pace is on screen. After a seek, schedules the next part to catch up.
    fn finish_pace(&mut self, pace: Pace, ctx: &Context<App>) {
        // Without a scheduler, every render covers all parts.
        let may_have_stale_parts = matches!(pace, Pace::Seeking | Pace::CatchingUp) && self.scheduler.is_some();
        if may_have_stale_parts {
            self.phase = Phase::Behind;
            self.frames.request_idle(&ctx.link().callback(|()| Msg::CatchUp));
        } else {
            self.phase = Phase::Shown;
        }
    }
}

impl App {
    /// Plays and draws one animation frame, and requests the next. Returns whether a render is needed.
    pub(super) fn on_frame(&mut self, ctx: &Context<App>, elapsed: Elapsed) -> bool {
        // A new cluster must not run before it is shown.
        if self.drawing.postponement.is_none() {
            self.advance_player(elapsed);
        }
        self.drawing.painter.begin_frame(elapsed.us);

        // One render at a time: if every frame started a new one, none would ever finish.
        let needs_render = if self.drawing.is_rendering() {
            false
        } else {
            self.refresh_and_paint(ctx, Pace::Playing)
        };

        // If only the timers move, the loop can skip frames.
        let can_skip_frames = !self.drawing.is_rendering() && self.drawing.painter.moves_only_timers();
        self.drawing.frames.request_next(can_skip_frames);
        needs_render
    }

    /// Lets the browser draw a frame before the render. This is for the user's changes that replace most of the page,
    /// because working them out and rendering them in one frame would freeze a slow phone.
    pub(super) fn postpone_render(&mut self, ctx: &Context<App>) {
        if self.may_postpone_render() {
            self.drawing.postpone(ctx);
        }
    }

    /// For input that the playground does not see as a click or a key, such as the browser's Back or pasting a script.
    pub(crate) fn note_user_input(&self) {
        self.root.is_led_by_user.set(true);
    }

    /// Yew cannot hold back a render that has begun, so ask this before fetching the new scene.
    pub(super) fn may_postpone_render(&self) -> bool {
        self.root.is_led_by_user.get() && !self.drawing.is_rendering()
    }

    /// Passes the elapsed real time to the player.
    fn advance_player(&mut self, elapsed: Elapsed) {
        let has_jumped = self.drawing.has_jumped_to(self.now().us);
        // Each skipped frame gets its own tick, so that the player does not mistake them for one slow frame.
        for _ in 0..elapsed.frames {
            self.player().tick(elapsed.us / elapsed.frames);
        }
        // Playing is not a seek. But if a seek came before this frame, keep the old time so that it is still detected.
        if !has_jumped {
            self.drawing.ran_to_us.set(Some(self.now().us));
        }
    }

    /// Fetches the player's current scene and makes it the one to show. Returns whether a render is needed.
    pub(super) fn refresh(&mut self, ctx: &Context<App>, pace: Pace) -> bool {
        if pace != Pace::Playing {
            self.session.get_mut().set_reduced_motion(prefers_reduced_motion());
        }
        let mut scene = self.next_scene(pace);
        self.ui.locale = self.locale_for(&scene);
        let has_new_look = self.appearance.derive_for_scene(&scene);
        let has_other_lines = self
            .player()
            .watch(self.appearance.watched_layers(&scene), self.ui.locale);
        // Whether the sequence diagram is shown depends on the scene's example. If that changes, fetch the scene again.
        let tab = self.appearance.shown_tab(&self.panels, &scene);
        let is_figure = self.appearance.show != PartSet::ALL && self.appearance.fits_figure(&self.panels, &scene);
        let has_toggled_figure = self.session.get_mut().set_figure(is_figure);
        let has_toggled_guide = self.player().show_first_steps(tab == Tab::Start);
        let shows_sequence = self.appearance.shows_sequence(tab);
        let has_toggled_sequence = self.player().show_sequence(shows_sequence);
        if has_toggled_figure || has_toggled_guide || has_toggled_sequence || has_other_lines {
            scene = self.next_scene(Pace::Whole);
        }

        let mut needs_render = self.update_ring(ctx, &scene, has_new_look);
        self.request_measurements(ctx, &scene, has_new_look);

        // Adopt the scene and report what has changed.
        let before = std::mem::replace(&mut self.drawing.scene, scene);
        needs_render |= self.report_changes(ctx, &before);
        needs_render |= self.update_invitation();
        // The viewport reports its own changes, so a frame need not ask the browser about them.
        if pace != Pace::Playing || !self.drawing.scene.playing {
            self.start_or_stop_frames();
        }

        if needs_render || self.drawing.is_rendering() {
            self.drawing.phase = Phase::Rendering(pace);
        } else {
            self.drawing.finish_pace(pace, ctx);
        }
        needs_render
    }

    /// Runs the frame loop only while the scene is playing and the viewport lets time run.
    fn start_or_stop_frames(&mut self) {
        let is_playing = self.drawing.scene.playing;
        // A script's request to play off screen ends when playback stops.
        self.viewport.is_asked_to_play &= is_playing;
        self.drawing
            .frames
            .set_running(is_playing && self.viewport.lets_time_run());
    }

    /// Compares a new scene with the one on screen, and returns whether a render is needed. Motion alone goes straight
    /// to the painter. `has_new_look` is whether the visible parts or layers have changed.
    fn update_ring(&mut self, ctx: &Context<App>, scene: &Rc<Scene>, has_new_look: bool) -> bool {
        if !has_new_look && Rc::ptr_eq(scene, &self.drawing.scene) {
            return false;
        }
        let ring = self.appearance.layers.ring_of(scene);
        if !has_new_look && scene.differs_in_motion_only(&self.drawing.scene) {
            self.drawing.painter.update_motion(&ring);
            return false;
        }

        // Keep the rendered servers if only their moving parts have changed.
        if !have_same_structure(&ring.servers, &self.drawing.servers) {
            if ring.servers.len() != self.drawing.servers.len() {
                ctx.link().send_message(Msg::Resized);
            }
            self.drawing.servers = Rc::clone(&ring.servers);
        }
        true
    }

    /// Asks for new measurements if a new scene may have another layout than the one on screen.
    fn request_measurements(&self, ctx: &Context<App>, scene: &Scene, has_new_look: bool) {
        if scene.seats() != self.drawing.scene.seats() {
            ctx.link().send_message(Msg::Resized);
        }
        let example_of = |scene: &Scene| scene.example.as_ref().map(|open| Rc::as_ptr(&open.example));
        if has_new_look || example_of(scene) != example_of(&self.drawing.scene) {
            ctx.link().send_message(Msg::LookChanged);
        }
    }

    /// The scene to show at this pace. The scheduler may keep some of its parts as they are on screen.
    fn next_scene(&mut self, pace: Pace) -> Rc<Scene> {
        let (reason, latest) = match pace {
            Pace::Playing => (DrawReason::Playing, self.player().scene_while_playing()),
            Pace::Seeking if self.drawing.scheduler.is_some() => (DrawReason::Seeking, self.player().ring_scene()),
            Pace::CatchingUp => (DrawReason::CatchingUp, self.player().scene()),
            Pace::Seeking | Pace::Whole => return self.player().scene(),
        };
        match &mut self.drawing.scheduler {
            Some(scheduler) => scheduler.next_scene(reason, &self.drawing.scene, &latest),
            None => latest,
        }
    }

    /// Like [`App::refresh`], but also paints the moving parts if no render is going to.
    pub(super) fn refresh_and_paint(&mut self, ctx: &Context<App>, pace: Pace) -> bool {
        let needs_render = self.refresh(ctx, pace);
        let now = self.now();
        if needs_render || self.drawing.postponement.is_some() {
            return needs_render;
        }
        if pace == Pace::Playing {
            self.drawing.painter.paint(now);
        } else {
            self.drawing.painter.paint_all(now);
        }
        false
    }

    /// Called once the components have rendered the scene.
    pub(super) fn end_render(&mut self, ctx: &Context<App>, root: &Element) {
        let Phase::Rendering(pace) = self.drawing.phase else {
            return;
        };
        let now = self.now();
        let scene = Rc::clone(&self.drawing.scene);
        let is_running = pace == Pace::Playing && scene.playing;
        let ring = self.appearance.layers.ring_of(&scene);
        self.drawing
            .painter
            .after_render(root, &ring, &self.drawing.picture, now, is_running);
        self.drawing.finish_pace(pace, ctx);

        if pace == Pace::CatchingUp {
            let root = root.clone();
            frames::after_yew(ctx.link().callback(move |()| {
                // Reading a size forces layout now, while the browser is idle, instead of during the next seek.
                root.client_width();
                Msg::LogsRendered(Rc::clone(&scene))
            }));
        } else if self.drawing.phase == Phase::Shown {
            self.after_logs_render(&scene);
        }
    }

    /// After a seek, renders the next part once the browser is idle, so that the ring keeps up with a drag.
    pub(super) fn catch_up(&mut self, ctx: &Context<App>) {
        if self.drawing.phase != Phase::Behind {
            return;
        }
        if Rc::ptr_eq(&self.player().scene(), &self.drawing.scene) {
            self.drawing.phase = Phase::Shown;
            // The seek may have rendered every part at once.
            self.after_logs_render(&Rc::clone(&self.drawing.scene));
        } else {
            frames::after_yew(ctx.link().callback(|()| Msg::RenderNextPart));
        }
    }
}

/// Whether the two lists of servers are equal apart from their moving parts.
fn have_same_structure(some: &[ServerView], others: &[ServerView]) -> bool {
    let mut pairs = some.iter().zip(others);
    some.len() == others.len() && pairs.all(|(one, other)| one.differs_in_motion_only(other))
}
