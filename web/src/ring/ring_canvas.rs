//! The canvas above the ring, which shows everything that moves there: messages in flight, timers, disk writes, and the
//! selected message's path.
//!
//! The painter passes each moment to [`RingCanvas::show`], which builds a list of marks and sends it to the renderer
//! only if it has changed; see [`crate::ring::canvas_renderer`]. Each message shape is drawn once and then copied; see
//! [`crate::ring::sprites`].

mod still;

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use playground_text::Lang;
use raft_playground::collect::Collect;
use raft_playground::layout::{Point, Ring, timer_left};
use raft_playground::model::{MessageView, Role, Scene, ServerView, TimerKind};
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlCanvasElement, ResizeObserver};

use crate::ring::canvas_renderer::{CanvasRenderer, Marks};
use crate::ring::canvas_style::{CanvasStyle, Colour};
use crate::ring::server;
use crate::ring::sprites::{Shape, Sprites};

/// The minimum hit radius of a message in CSS pixels, for rings so small that
/// [`raft_playground::layout::MESSAGE_REACH`] is less.
const REACH_PX_MIN: f64 = 12.0;
/// While messages move, a press up to this many CSS pixels outside the hit radius is a near miss, and does nothing.
const MISS_PX: f64 = 8.0;
/// The user's reaction time, in real microseconds: a press may be aimed at where a message was this long ago.
const REACTION_US: u64 = 150_000;
/// Messages are drawn at whole pixels, which keeps them sharp and takes a browser half the time. Slow ones would jerk, so
/// while they move they are drawn at fractions of a pixel.
const STEPS_PER_PIXEL: f64 = 4.0;
/// A message is slow if it is in flight for longer than this, in real microseconds.
const SLOW_US: u64 = 1_500_000;

/// The canvas of one playground.
pub(crate) struct RingCanvas {
    surface: Option<Surface>,
    /// In the page at first, and in a worker once that has started.
    renderer: CanvasRenderer,
    /// Read from the style sheet; `None` if it may have changed.
    style: Option<CanvasStyle>,
    /// The classes and theme that were in effect when `style` was read.
    styled_by: String,
    sprites: Sprites,
    shown: CanvasMoment,
    /// The mouse position, in window CSS pixels.
    pointer: Option<(f64, f64)>,
    /// The message under the mouse.
    pointed: Option<u64>,
    drawn: Marks,
    /// Triggers a redraw when sizes, colours or the screen resolution may have changed.
    observer: Option<Observer>,
}

struct Surface {
    /// The canvas's parent element.
    holder: Element,
    canvas: HtmlCanvasElement,
    /// The element that the canvas covers. It has the size of the ring.
    picture: Element,
}

/// The moment that is on the canvas.
struct CanvasMoment {
    scene: Rc<Scene>,
    ring: Ring,
    lang: Lang,
    now_us: u64,
    /// The time shown by the timers, which update less often than messages.
    timers_us: u64,
}

/// A frame being assembled for the renderer.
struct Draft<'a> {
    style: &'a CanvasStyle,
    renderer: &'a CanvasRenderer,
    sprites: &'a mut Sprites,
    marks: Marks,
}

/// The result of hit-testing a press.
pub(crate) enum HitTarget {
    Message(MessageView),
    /// A near miss: the press was aimed at a message that has moved on.
    Missed,
    Elsewhere,
}

impl RingCanvas {
    pub(crate) fn new(scene: Rc<Scene>, renderer: CanvasRenderer) -> Rc<RefCell<RingCanvas>> {
        let canvas = RingCanvas {
            surface: None,
            renderer,
            style: None,
            styled_by: String::new(),
            sprites: Sprites::default(),
            shown: CanvasMoment {
                ring: Ring::new(scene.servers.len()),
                scene,
                lang: Lang::default(),
                now_us: 0,
                timers_us: 0,
            },
            pointer: None,
            pointed: None,
            drawn: Marks::default(),
            observer: None,
        };
        Rc::new_cyclic(|this| {
            let observer = Observer::new(this.clone());
            RefCell::new(RingCanvas { observer, ..canvas })
        })
    }

    /// Finds the canvas after a render.
    pub(crate) fn attach(&mut self, root: &Element, lang: Lang) {
        self.shown.lang = lang;
        let holder = root.query_selector(".motion").ok().flatten();
        if self.surface.as_ref().map(|surface| &surface.holder) != holder.as_ref() {
            self.mount(holder);
        }
        let Some(Surface { picture, .. }) = &self.surface else {
            return;
        };
        let theme = root.get_attribute("data-theme").unwrap_or_default();
        let styled_by = [theme, root.class_name(), picture.class_name()].join(" ");
        if self.styled_by != styled_by {
            self.styled_by = styled_by;
            self.style = None;
        }
    }

    /// Creates a canvas inside `holder`.
    fn mount(&mut self, holder: Option<Element>) {
        self.surface = holder.and_then(|holder| Surface::new(holder, &self.renderer));
        self.style = None;
        if let (Some(observer), Some(surface)) = (&self.observer, &self.surface) {
            observer.sizes.disconnect();
            observer.sizes.observe(&surface.picture);
        }
    }

    /// Hands drawing to a worker, on a new canvas. The script removes the old canvas once the worker has drawn a frame.
    pub(crate) fn move_to(&mut self, worker: CanvasRenderer) {
        self.renderer = worker;
        self.mount(self.surface.as_ref().map(|surface| surface.holder.clone()));
        self.draw();
    }

    /// Shows a moment. `timers` is whether the timers move as well.
    pub(crate) fn show(&mut self, scene: &Rc<Scene>, now_us: u64, timers: bool) {
        if self.shown.ring.centers.len() != scene.servers.len() {
            self.shown.ring = Ring::new(scene.servers.len());
            self.style = None;
        }
        if self.shown.scene.clients.is_empty() != scene.clients.is_empty() {
            self.style = None;
        }
        self.shown.scene = Rc::clone(scene);
        self.shown.now_us = now_us;
        if timers {
            self.shown.timers_us = now_us;
        }
        self.draw();
    }

    /// Draws the current moment, unless the canvas already shows it.
    pub(crate) fn draw(&mut self) {
        self.update_pointed();
        let Some(surface) = &self.surface else { return };
        let is_new = self.style.is_none();
        if is_new {
            // Every pixel costs time per frame, so only cover the corners if there are clients, which is rare.
            let ring = self.shown.scene.clients.is_empty().then_some(&self.shown.ring);
            let Some(style) = CanvasStyle::read(&surface.canvas, &surface.picture, ring) else {
                return;
            };
            surface.resize(&style);
            self.renderer.set_style(&style);
            self.sprites.clear();
            self.style = Some(style);
        }
        let Some(style) = &self.style else { return };
        let mut draft = Draft {
            style,
            renderer: &self.renderer,
            sprites: &mut self.sprites,
            marks: Marks::default(),
        };
        self.shown.draw(&mut draft, self.pointed);
        let marks = draft.marks;
        // Resizing clears the canvas, so redraw even if the marks are unchanged.
        if marks != self.drawn || is_new {
            self.renderer.draw(&marks);
            self.drawn = marks;
        }
    }

    /// Hit-tests a press at this window position.
    pub(crate) fn aim(&self, x: f64, y: f64) -> HitTarget {
        let (Some(surface), Some(style)) = (&self.surface, &self.style) else {
            return HitTarget::Elsewhere;
        };
        let CanvasMoment {
            scene, ring, now_us, ..
        } = &self.shown;
        let reach = style.reach(REACH_PX_MIN);
        let moved_us = if scene.playing {
            REACTION_US * 1_000 / scene.slowdown_milli.max(1)
        } else {
            0
        };
        let point = surface.point(x, y);
        match ring.nearest_message(scene.in_flight(), *now_us, moved_us, point) {
            Some((message, distance)) if distance <= reach => HitTarget::Message(message.clone()),
            Some((_, distance)) if scene.playing && distance <= reach + MISS_PX / style.css_unit => HitTarget::Missed,
            _ => HitTarget::Elsewhere,
        }
    }

    /// Converts a window position to ring units.
    pub(crate) fn point(&self, x: f64, y: f64) -> Option<Point> {
        Some(self.surface.as_ref()?.point(x, y))
    }

    pub(crate) fn picture(&self) -> Option<&Element> {
        Some(&self.surface.as_ref()?.picture)
    }

    /// The ring that is shown, and its time.
    pub(crate) fn moment(&self) -> (&Ring, u64) {
        (&self.shown.ring, self.shown.now_us)
    }

    /// Sets the mouse's window position, which highlights a nearby message.
    pub(crate) fn set_pointer(&mut self, pointer: Option<(f64, f64)>) {
        if pointer.is_some() || self.pointer.is_some() {
            self.pointer = pointer;
            self.draw();
        }
    }

    /// Updates the hovered message, which can change even if the pointer is still. It determines the tooltip and,
    /// through the style sheet, the cursor.
    fn update_pointed(&mut self) {
        let pointed = match self.pointer.map(|(x, y)| self.aim(x, y)) {
            Some(HitTarget::Message(message)) => Some(message),
            _ => None,
        };
        let id = pointed.as_ref().map(|message| message.id);
        if std::mem::replace(&mut self.pointed, id) == id {
            return;
        }
        let Some(picture) = self.picture() else { return };
        let _ = match pointed {
            Some(message) => picture
                .set_attribute("title", &message.text.text(self.shown.lang))
                .and_then(|()| picture.set_attribute("data-message", "")),
            None => picture
                .remove_attribute("title")
                .and_then(|()| picture.remove_attribute("data-message")),
        };
    }
}

impl Surface {
    fn new(holder: Element, renderer: &CanvasRenderer) -> Option<Surface> {
        let canvas = holder.owner_document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        let content = canvas.transfer_control_to_offscreen().ok()?;
        renderer.take(&content);
        holder.append_child(&canvas).ok()?;
        Some(Surface {
            picture: holder.parent_element()?,
            holder,
            canvas,
        })
    }

    /// Sizes the canvas so that each of its pixels covers one screen pixel.
    fn resize(&self, style: &CanvasStyle) {
        let css = self.canvas.style();
        for (name, pixels) in [("width", style.width), ("height", style.height)] {
            let _ = css.set_property(name, &crate::ui::numbers::px(pixels / style.density / style.zoom));
        }
    }

    fn point(&self, x: f64, y: f64) -> Point {
        let area = self.picture.get_bounding_client_rect();
        let (x, y) = (x - area.left(), y - area.top());
        raft_playground::layout::point_in_ring(x, y, area.width(), area.height())
    }
}

impl CanvasMoment {
    /// Draws everything that moves, back to front.
    fn draw(&self, draft: &mut Draft<'_>, pointed: Option<u64>) {
        let CanvasMoment { scene, ring, .. } = self;
        let style = draft.style;
        let selected = scene.selected_message();
        if let Some(message) = selected {
            let (from, to) = ring.path(message);
            let [from, to] = [from, to].map(|end| style.to_pixels(end, 1.0));
            draft.marks.line(from, to, 2.0 * style.unit, Colour::Link);
        }
        for message in scene.in_flight() {
            let pose = ring.message(message, self.now_us);
            let takes_us = message
                .arrives_us
                .saturating_sub(message.sent_us)
                .saturating_mul(scene.slowdown_milli)
                / 1_000;
            let is_slow = scene.playing && takes_us > SLOW_US;
            let at = style.to_pixels(pose.at, if is_slow { STEPS_PER_PIXEL } else { 1.0 });
            let is_selected = selected.is_some_and(|selected| selected.id == message.id);
            if is_selected || pointed == Some(message.id) {
                let (colour, width) = if is_selected {
                    (Colour::Link, 2.0)
                } else {
                    (Colour::Muted, 1.0)
                };
                let radius = style.reach(REACH_PX_MIN) * style.unit;
                draft.marks.arc(at, [radius, 1.0, width * style.density], colour);
            }
            if pose.opacity > 0.0 {
                for shape in Shape::of(message, ring).into_iter().flatten() {
                    draft.shape(shape, at, pose.opacity);
                }
            }
        }
        for server in scene.servers.iter() {
            self.draw_timer(draft, server);
        }
        let writing = scene.servers.iter().filter(|server| server.writing);
        for server in writing.filter(|it| server::shows_disk_writes(it)) {
            let at = style.to_pixels(server::disk_badge(server.id, ring), 1.0);
            draft.shape(Shape::DiskWrite, at, 1.0);
        }
    }

    fn draw_timer(&self, draft: &mut Draft<'_>, server: &ServerView) {
        let Some(timer) = &server.timer else { return };
        let style = draft.style;
        let radius = server::timer_radius(server, &self.ring) * style.unit;
        // Round to whole pixels, so that a timer that has barely moved is not redrawn.
        let length = std::f64::consts::TAU * radius;
        let left = ((timer_left(timer, self.timers_us) * length).ceil() / length).min(1.0);
        let (width, colour) = timer_stroke(server, timer.kind);
        let at = style.to_pixels(self.ring.center(server.id), STEPS_PER_PIXEL);
        draft.marks.arc(at, [radius, left, width * style.unit], colour);
    }
}

/// A timer arc's width, in ring units, and its colour.
fn timer_stroke(server: &ServerView, kind: TimerKind) -> (f64, Colour) {
    let colour = if kind == TimerKind::ElectionDelay {
        Colour::Link
    } else if server.paused {
        Colour::Muted
    } else {
        Colour::Ink
    };
    (if server.role == Role::Leader { 2.5 } else { 4.0 }, colour)
}

impl Draft<'_> {
    fn shape(&mut self, shape: Shape, at: Point, opacity: f64) {
        if let Some((sprite, half)) = self.sprites.get(shape, self.style, self.renderer) {
            let (x, y) = (at.x - half, at.y - half);
            self.marks.picture(sprite, Point { x, y }, opacity);
        }
    }
}

/// Redraws the canvas when something outside the program changes its appearance.
struct Observer {
    sizes: ResizeObserver,
    on_change: Closure<dyn FnMut()>,
    sources: Vec<web_sys::EventTarget>,
}

impl Observer {
    fn new(canvas: Weak<RefCell<RingCanvas>>) -> Option<Observer> {
        let on_change = Closure::new(move || {
            if let Some(canvas) = canvas.upgrade() {
                let mut canvas = canvas.borrow_mut();
                canvas.style = None;
                canvas.draw();
            }
        });
        let callback: &js_sys::Function = on_change.as_ref().unchecked_ref();
        let window = web_sys::window()?;
        let themes = ["(prefers-color-scheme: dark)", "(forced-colors: active)"];
        let themes = themes.iter().filter_map(|query| window.match_media(query).ok()?);
        let mut sources: Vec<web_sys::EventTarget> = themes.map(JsCast::unchecked_into).collect_vec();
        for theme in &sources {
            theme.add_event_listener_with_callback("change", callback).ok()?;
        }
        // The window may have moved to a screen with a different resolution.
        window.add_event_listener_with_callback("resize", callback).ok()?;
        sources.push(window.into());
        Some(Observer {
            sizes: ResizeObserver::new(callback).ok()?,
            on_change,
            sources,
        })
    }
}

impl Drop for Observer {
    fn drop(&mut self) {
        self.sizes.disconnect();
        let callback = self.on_change.as_ref().unchecked_ref();
        for source in &self.sources {
            for event in ["change", "resize"] {
                let _ = source.remove_event_listener_with_callback(event, callback);
            }
        }
    }
}
