//! Animates the page between Yew's renders. A *render* rebuilds the DOM from a scene. A *paint* only updates what moves
//! with time: the canvas on the ring of servers, the countdowns for screen readers, the clock, and the time slider's
//! cursor and lanes (one for each server).
//!
//! Logs, messages and timers are on a canvas; see [`crate::ring::ring_canvas`]. After each render the painter finds the
//! other elements by their class and matches them with the parts of the scene in document order. In each frame it
//! writes only values that have visibly changed, and never reads from the DOM. Elements that move often are in separate
//! layers above the others, so that the browser repaints only those.
//!
//! The app calls [`Painter::after_render`] after each render. In each frame, it calls [`Painter::begin_frame`] and
//! then, unless a render is due, [`Painter::paint`]. Messages move in every painted frame. Timers, the clock and the
//! slider each have an [`Interval`], and the clock and the slider are updated only in frames in which the timers move.

use std::cell::RefCell;
use std::rc::Rc;

use playground_session::model::Scene;
use playground_session::picture::{Clock, Picture};
use wasm_bindgen::JsCast;
use web_sys::Element;

use crate::page::moving_element::{MovingElement, MovingKind, PaintTime};
use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::ring_canvas::{CanvasMoment, RingCanvas};
use crate::ring::server::has_countdown;

/// Timers and the cursor move slowly enough to look smooth at this interval. They all update in the same frames.
const TIMERS_EVERY_US: u64 = 60_000;
/// Below this slowdown, timers and the cursor are fast enough to need every frame. A slowdown is real time per
/// simulated time, in thousandths, so this is ten times slower than real time.
const TIMERS_SLOWDOWN_MILLI_MIN: u64 = 10_000;
/// At this slowdown and above, the cursor moves only when the clock does, since the browser composites the page then
/// anyway.
const CURSOR_SLOWDOWN_MILLI_MIN: u64 = 20_000;
const CLOCK_EVERY_US: u64 = 100_000;
/// How often the time slider's value and the countdowns are updated for screen readers.
const SLIDER_EVERY_US: u64 = 1_000_000;
/// If the user prefers reduced motion, everything is updated only this often, like slides.
const SLIDES_EVERY_US: u64 = 500_000;

pub(crate) struct Painter {
    scene: Rc<Scene>,
    picture: Picture,
    canvas: Rc<RefCell<RingCanvas>>,
    elements: Vec<MovingElement>,
    timers_interval: Interval,
    /// The real time since the timers last moved.
    since_timers_us: u64,
    /// The simulated time that the timers show. It lags behind the messages' time until the timers next move.
    timers_us: u64,
    clock_interval: Interval,
    slider_interval: Interval,
    /// The interval between full paints, which replace animation if the user prefers reduced motion.
    slides: Option<Interval>,
    /// The time shown by the last full paint.
    painted_at: Option<PaintTime>,
    /// The real time since the last frame was painted.
    elapsed_us: u64,
    /// The simulated time of that frame, and the slowdown measured since the frame before it.
    frame_us: u64,
    slowdown_milli: u64,
    /// Reused to format attributes.
    buffer: String,
}

/// Fires periodically in real time.
struct Interval {
    period_us: u64,
    waited_us: u64,
}

impl Painter {
    pub(crate) fn new(
        scene: Rc<Scene>,
        picture: Picture,
        canvas: Rc<RefCell<RingCanvas>>,
        reduced_motion: bool,
    ) -> Painter {
        let every = |period_us| Interval {
            period_us,
            waited_us: 0,
        };
        Painter {
            scene,
            picture,
            canvas,
            elements: Vec::new(),
            timers_interval: every(TIMERS_EVERY_US),
            since_timers_us: 0,
            timers_us: 0,
            clock_interval: every(CLOCK_EVERY_US),
            slider_interval: every(SLIDER_EVERY_US),
            slides: reduced_motion.then(|| every(SLIDES_EVERY_US)),
            painted_at: None,
            elapsed_us: 0,
            frame_us: 0,
            slowdown_milli: u64::MAX,
            buffer: String::new(),
        }
    }

    /// Finds and paints the moving elements after a render.
    ///
    /// While the cluster `is_running`, renders are frequent, so existing elements wait for their usual interval. If the
    /// cluster is paused or the `picture` has changed, everything is painted at once.
    pub(crate) fn after_render(
        &mut self,
        root: &Element,
        scene: &Rc<Scene>,
        picture: &Picture,
        now: PaintTime,
        is_running: bool,
    ) {
        let can_defer_updates = is_running && *picture == self.picture;
        let has_same_time_scale = scene.span_us == self.scene.span_us;
        if !can_defer_updates || !has_same_time_scale {
            self.elements.iter_mut().for_each(MovingElement::invalidate);
        }
        self.scene = Rc::clone(scene);
        self.picture = picture.clone();
        self.canvas.borrow_mut().attach(root);
        self.track_all_elements(root, scene);

        match self.painted_at {
            // With reduced motion, time must appear to stand still until the next slide.
            Some(last_slide) if can_defer_updates && self.slides.is_some() => {
                self.canvas.borrow_mut().draw();
                self.write_due(last_slide, |_| true);
            }
            Some(_) if can_defer_updates => self.paint(now),
            _ => self.paint_all(now),
        }
    }

    /// Rebuilds `self.elements` from the DOM, in which a render may have added or removed elements.
    fn track_all_elements(&mut self, root: &Element, scene: &Scene) {
        // Reuse each element's animation: creating one costs more than all the DOM writes together.
        let mut old_elements = std::mem::take(&mut self.elements);

        let countdowns = (0..scene.servers.len())
            .filter(|&index| has_countdown(&scene.servers[index]))
            .map(MovingKind::Countdown);
        self.track_elements(&mut old_elements, root, ".remaining", countdowns);

        for (selector, kind) in [
            (".to-come", MovingKind::LanesFuture),
            (".cursor", MovingKind::LanesCursor),
            (".clock", MovingKind::Clock),
            (".lanes", MovingKind::Slider),
        ] {
            self.track_elements(&mut old_elements, root, selector, std::iter::once(kind));
        }
    }

    pub(crate) fn canvas(&self) -> Rc<RefCell<RingCanvas>> {
        Rc::clone(&self.canvas)
    }

    /// Hands drawing of the canvas to a worker.
    pub(crate) fn render_in_worker(&mut self, worker: CanvasRenderer) {
        self.canvas.borrow_mut().move_to_worker(worker);
    }

    /// Keeps the canvas sharp after the page's scale or the screen's resolution has changed.
    pub(crate) fn rescale(&self) {
        self.canvas.borrow_mut().rescale();
    }

    /// Redraws the canvas in the style sheet's current colors.
    pub(crate) fn recolor(&self) {
        self.canvas.borrow_mut().restyle();
    }

    /// Shows a scene that differs from the rendered one only in messages and timers. If anything else has changed, the
    /// next render calls [`Painter::after_render`].
    pub(crate) fn update_motion(&mut self, scene: &Rc<Scene>) {
        if !scene.differs_in_motion_only(&self.scene) {
            return;
        }
        self.scene = Rc::clone(scene);
    }

    /// Paints everything, whether or not it is due.
    pub(crate) fn paint_all(&mut self, now: PaintTime) {
        self.timers_us = now.us;
        self.paint_canvas(now);
        self.painted_at = Some(now);
        self.write_due(now, |_| true);
    }

    /// Starts a frame, `elapsed_us` of real time after the previous one.
    pub(crate) fn begin_frame(&mut self, elapsed_us: u64) {
        self.elapsed_us += elapsed_us;
    }

    /// Whether painting can wait until the timers next move.
    pub(crate) fn moves_only_timers(&self) -> bool {
        self.slowdown_milli >= TIMERS_SLOWDOWN_MILLI_MIN
            && self.scene.in_flight().next().is_none()
            && !self.scene.staging.is_moving()
            && self.scene.activity.effects_at(self.timers_us).next().is_none()
    }

    /// Paints the parts that are due in this frame.
    pub(crate) fn paint(&mut self, now: PaintTime) {
        let elapsed_us = std::mem::take(&mut self.elapsed_us);
        if let Some(slides) = &mut self.slides {
            let slide_due = slides.advance(elapsed_us);
            if slide_due {
                self.paint_all(now);
            }
            return;
        }

        let played_us = now.us.saturating_sub(std::mem::replace(&mut self.frame_us, now.us));
        self.slowdown_milli = (elapsed_us * 1_000).checked_div(played_us).unwrap_or(u64::MAX);
        let is_fast = self.slowdown_milli < TIMERS_SLOWDOWN_MILLI_MIN;
        self.since_timers_us += elapsed_us;
        let timers_due = self.timers_interval.advance(elapsed_us) || is_fast;
        // The clock and the slider update only in frames in which the timers move, because a repaint costs about the
        // same however much has changed.
        let mut clock_due = false;
        let mut slider_due = false;
        if timers_due {
            self.timers_us = now.us;
            let since_us = std::mem::take(&mut self.since_timers_us);
            clock_due = self.clock_interval.advance(since_us);
            slider_due = self.slider_interval.advance(since_us);
        }
        let cursor_moves_with_timers = self.slowdown_milli < CURSOR_SLOWDOWN_MILLI_MIN;
        let cursor_due = clock_due || (timers_due && cursor_moves_with_timers);

        self.paint_canvas(now);
        self.write_due(now, |kind| match kind {
            MovingKind::Clock => clock_due,
            MovingKind::Slider | MovingKind::Countdown(_) => slider_due,
            MovingKind::LanesCursor | MovingKind::LanesFuture => cursor_due,
        });
    }

    /// Paints the canvas, with the messages at `now` and the timers at `self.timers_us`.
    fn paint_canvas(&mut self, now: PaintTime) {
        self.canvas.borrow_mut().show(CanvasMoment {
            scene: Rc::clone(&self.scene),
            picture: self.picture.clone(),
            clock: Clock {
                now_us: now.us,
                timers_us: self.timers_us,
                is_calm: self.slides.is_some(),
            },
        });
    }

    /// Adds the elements that match a selector, one for each of `kinds`, and reuses their animations from
    /// `old_elements`.
    fn track_elements(
        &mut self,
        old_elements: &mut [MovingElement],
        root: &Element,
        selector: &str,
        kinds: impl Iterator<Item = MovingKind>,
    ) {
        let Ok(found) = root.query_selector_all(selector) else {
            return;
        };
        for (index, kind) in (0..found.length()).zip(kinds) {
            if let Some(element) = found.item(index).and_then(|node| node.dyn_into::<Element>().ok()) {
                self.elements.push(MovingElement::new(element, kind, old_elements));
            }
        }
    }

    /// Updates the elements whose kind is due, and those that have no value yet.
    fn write_due(&mut self, now: PaintTime, is_due: impl Fn(MovingKind) -> bool) {
        for moving in &mut self.elements {
            if moving.needs_write() || is_due(moving.kind) {
                moving.write(&self.scene, self.picture.locale, now, &mut self.buffer);
            }
        }
    }
}

impl Interval {
    /// Lets real time pass. Returns whether the interval has fired, in which case it starts again from zero.
    fn advance(&mut self, elapsed_us: u64) -> bool {
        self.waited_us += elapsed_us;
        let due = self.waited_us >= self.period_us;
        if due {
            self.waited_us = 0;
        }
        due
    }
}
