//! The canvas that lies over the ring of servers and shows logs, tallies, clients, messages, timers and effects.
//!
//! A [`Picture`] describes these as *marks*: arcs, curves, triangles and *glyphs*, which are small, reusable drawings.
//!
//! The painter passes each moment to [`RingCanvas::show`], which builds a display list and sends it to the renderer
//! only if it has changed; see [`crate::ring::canvas_renderer`]. Each glyph is drawn once and then copied; see
//! [`crate::ring::sprites`].
//!
//! The sprites depend on the canvas's size and colors, which are cached in a [`CanvasStyle`]. Whatever may change them
//! discards the style. The next [`RingCanvas::draw`] then reads it again, resizes the canvas and clears the sprites.
//!
//! There are three kinds of coordinates: pointer events use the window's CSS pixels, the picture uses ring units, and
//! the display list uses canvas pixels. A message has no element to click, so [`RingCanvas::hit_test`] finds it.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use playground_session::layout::Point;
use playground_session::model::{MessageView, Scene};
use playground_session::picture::{Clock, Flight, Mark, Picture};
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlCanvasElement};

use crate::ring::canvas_renderer::{CanvasRenderer, DisplayList, SendBuffer};
use crate::ring::canvas_style::CanvasStyle;
use crate::ring::point_in;
use crate::ring::sprites::Sprites;
use crate::ring::style_observer::StyleObserver;

/// A press up to this many CSS pixels outside a message hits it.
const REACH_PX: f64 = 10.0;
/// While messages move, a press up to this many CSS pixels farther out is a near miss, and does nothing.
const MISS_PX: f64 = 10.0;
/// The user's reaction time, in real microseconds: a press may be aimed at where a message was this long ago.
const REACTION_US: u64 = 150_000;
/// Scales down the distance to a message's middle, so that it only decides between almost equally near messages.
const TIE_BREAK_DIVISOR: f64 = 1_000.0;
/// Sprites are drawn at whole pixels, which keeps them sharp and takes a browser half the time. At this slowdown (in
/// thousandths) and above, messages would move in jerks, so they are drawn at fractional positions.
const SMOOTH_SLOWDOWN_MILLI: u64 = 100_000;

pub(crate) struct RingCanvas {
    surface: Option<Surface>,
    /// The renderer runs on the main thread until the worker has started.
    renderer: CanvasRenderer,
    /// Read from the style sheet; `None` if it may have changed.
    style: Option<CanvasStyle>,
    /// The classes and theme that were in effect when `style` was read.
    style_key: String,
    sprites: Sprites,
    shown: CanvasMoment,
    /// The mouse position, in the window's CSS pixels.
    pointer: Option<(f64, f64)>,
    /// The message under the mouse.
    hovered: Option<u64>,
    /// The list that was last sent to the renderer.
    drawn: DisplayList,
    buffer: SendBuffer,
    /// Triggers a redraw when the size or the colors may have changed.
    observer: Option<StyleObserver>,
}

/// The canvas and the elements around it.
struct Surface {
    /// The canvas's parent element.
    holder: Element,
    canvas: HtmlCanvasElement,
    /// The element that the canvas covers. It has the size of the ring.
    covered: Element,
}

/// The moment that is on the canvas.
pub(crate) struct CanvasMoment {
    pub(crate) scene: Rc<Scene>,
    pub(crate) picture: Picture,
    pub(crate) clock: Clock,
}

/// The result of hit-testing a press.
pub(crate) enum HitTarget {
    Message(MessageView),
    /// A near miss: the press was aimed at a message that has moved on.
    Missed,
    Elsewhere,
}

impl RingCanvas {
    pub(crate) fn new(shown: CanvasMoment, renderer: CanvasRenderer) -> Rc<RefCell<RingCanvas>> {
        let canvas = RingCanvas {
            surface: None,
            renderer,
            style: None,
            style_key: String::new(),
            sprites: Sprites::default(),
            shown,
            pointer: None,
            hovered: None,
            drawn: DisplayList::default(),
            buffer: SendBuffer::default(),
            observer: None,
        };
        Rc::new_cyclic(|this: &Weak<RefCell<RingCanvas>>| {
            let this = this.clone();
            let observer = StyleObserver::new(move || {
                if let Some(canvas) = this.upgrade() {
                    canvas.borrow_mut().restyle();
                }
            });
            RefCell::new(RingCanvas { observer, ..canvas })
        })
    }

    /// Catches up with a render of the page, which may have replaced the canvas's parent or changed its colors.
    pub(crate) fn attach(&mut self, root: &Element) {
        let holder = root.query_selector(".motion").ok().flatten();
        if self.surface.as_ref().map(|surface| &surface.holder) != holder.as_ref() {
            self.mount(holder);
        }
        let Some(Surface { covered, .. }) = &self.surface else {
            return;
        };

        // The style sheet picks the colors by theme and class, so a change to either outdates the cached style.
        let theme = root.get_attribute("data-theme").unwrap_or_default();
        let style_key = [theme, root.class_name(), covered.class_name()].join(" ");
        if self.style_key != style_key {
            self.style_key = style_key;
            self.style = None;
        }
    }

    /// Creates a canvas inside `holder`. Without a holder, the page has no ring, and nothing is drawn.
    fn mount(&mut self, holder: Option<Element>) {
        self.surface = holder.and_then(|holder| Surface::new(holder, &self.renderer));
        self.style = None;
        if let (Some(observer), Some(surface)) = (&self.observer, &self.surface) {
            observer.observe_size(&surface.covered);
        }
    }

    /// Hands drawing to a worker, on a new canvas. The script removes the old canvas once the worker has drawn a frame.
    pub(crate) fn move_to_worker(&mut self, worker: CanvasRenderer) {
        self.renderer = worker;
        self.mount(self.surface.as_ref().map(|surface| surface.holder.clone()));
        self.draw();
    }

    /// Redraws the canvas if it now covers a different number of screen pixels.
    pub(crate) fn rescale(&mut self) {
        if let Some(surface) = &self.surface {
            // Discarding an outdated style makes `draw` read it again.
            self.style.take_if(|style| !style.is_sharp_on(&surface.covered));
            self.draw();
        }
    }

    /// Reads the canvas's size and colors again, and redraws it.
    pub(crate) fn restyle(&mut self) {
        self.style = None;
        self.draw();
    }

    pub(crate) fn show(&mut self, moment: CanvasMoment) {
        // The style's scale depends on the ring's geometry.
        if !Rc::ptr_eq(&self.shown.picture.ring, &moment.picture.ring) {
            self.style = None;
        }
        self.shown = moment;
        self.draw();
    }

    /// Draws the current moment, unless the canvas already shows it.
    pub(crate) fn draw(&mut self) {
        self.update_hovered();
        let Some(surface) = &self.surface else { return };
        let needs_reset = self.style.is_none() || self.sprites.is_full();
        if needs_reset {
            let Some(style) = CanvasStyle::read(&surface.canvas, &surface.covered, &self.shown.picture.ring) else {
                return;
            };
            surface.resize(&style);
            self.renderer.set_style(&style);
            self.sprites.clear();
            self.style = Some(style);
        }
        let list = self.display_list();
        // Resizing clears the canvas, so redraw even if the list is unchanged.
        if list != self.drawn || needs_reset {
            self.renderer.draw(&list, &mut self.buffer);
            self.drawn = list;
        }
    }

    /// Converts the current moment's marks to drawing commands, and creates any sprites that are missing.
    fn display_list(&mut self) -> DisplayList {
        let mut list = DisplayList::default();
        let scene = &self.shown.scene;
        let Some(style) = &self.style else {
            return list;
        };
        let is_slow_motion = scene.playing && scene.slowdown_milli >= SMOOTH_SLOWDOWN_MILLI;
        for mark in self.shown.marks(self.hovered) {
            match mark {
                Mark::Stamp {
                    glyph,
                    at,
                    opacity,
                    message,
                } => {
                    let Some(sprite) = self.sprites.get_or_create(&glyph, style, &self.renderer) else {
                        continue;
                    };
                    let mut top_left = style.to_pixels(at) - sprite.half;
                    let is_slow_message = is_slow_motion && message.is_some();
                    if !is_slow_message {
                        top_left = Point::new(top_left.x.round(), top_left.y.round());
                    }
                    list.push_sprite(sprite.number, opacity, top_left);
                }
                Mark::Arc {
                    center,
                    radius,
                    share,
                    pen,
                    opacity,
                } => list.push_arc(style, pen, opacity, center, radius, share),
                Mark::Curve { curve, pen, opacity } => list.push_curve(style, pen, opacity, &curve.0),
                Mark::Triangle { corners, fill, opacity } => list.push_triangle(style, fill, opacity, &corners),
            }
        }
        list
    }

    /// Hit-tests a press at this window position.
    pub(crate) fn hit_test(&self, x: f64, y: f64) -> HitTarget {
        let (Some(point), Some(style)) = (self.to_ring_point(x, y), &self.style) else {
            return HitTarget::Elsewhere;
        };
        let CanvasMoment { scene, picture, clock } = &self.shown;
        // Simulated time is real time divided by the slowdown, which is in thousandths.
        let reaction_us = if scene.playing {
            REACTION_US * 1_000 / scene.slowdown_milli.max(1)
        } else {
            0
        };

        let flights = picture.flights(scene, *clock);
        // `unit` converts ring units to canvas pixels, and `density` converts those to CSS pixels.
        let distance_px =
            |flight: &Flight| flight.distance(point, clock.now_us, reaction_us) * style.unit / style.density;
        // Where messages overlap, the one whose middle is nearest wins.
        let rank = |flight: &Flight| distance_px(flight) + flight.at(clock.now_us).distance(point) / TIE_BREAK_DIVISOR;
        match flights.iter().min_by(|one, other| rank(one).total_cmp(&rank(other))) {
            Some(flight) if distance_px(flight) <= REACH_PX => HitTarget::Message(flight.message.clone()),
            Some(flight) if scene.playing && distance_px(flight) <= REACH_PX + MISS_PX => HitTarget::Missed,
            _ => HitTarget::Elsewhere,
        }
    }

    /// Converts a window position to ring units.
    pub(crate) fn to_ring_point(&self, x: f64, y: f64) -> Option<Point> {
        Some(point_in(&self.shown.picture.ring, self.covered_element()?, (x, y)))
    }

    /// The element that the canvas covers.
    pub(crate) fn covered_element(&self) -> Option<&Element> {
        Some(&self.surface.as_ref()?.covered)
    }

    /// A message's flight at the displayed moment, and that moment's time.
    pub(crate) fn flight<'a>(&self, message: &'a MessageView) -> (Flight<'a>, u64) {
        let CanvasMoment { scene, picture, clock } = &self.shown;
        (picture.flight(scene, message), clock.now_us)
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
    fn update_hovered(&mut self) {
        let hovered = match self.pointer.map(|(x, y)| self.hit_test(x, y)) {
            Some(HitTarget::Message(message)) => Some(message),
            _ => None,
        };
        let id = hovered.as_ref().map(|message| message.id);
        if self.hovered == id {
            return;
        }
        self.hovered = id;
        let Some(covered) = self.covered_element() else { return };
        if let Some(message) = hovered {
            let _ = covered.set_attribute("title", &message.text.text(self.shown.picture.locale));
            let _ = covered.set_attribute("data-message", "");
        } else {
            let _ = covered.remove_attribute("title");
            let _ = covered.remove_attribute("data-message");
        }
    }
}

impl Surface {
    fn new(holder: Element, renderer: &CanvasRenderer) -> Option<Surface> {
        let canvas = holder.owner_document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        let content = canvas.transfer_control_to_offscreen().ok()?;
        renderer.set_canvas(&content);
        holder.append_child(&canvas).ok()?;
        Some(Surface {
            covered: holder.parent_element()?,
            holder,
            canvas,
        })
    }

    /// Sizes the canvas so that each of its pixels covers one screen pixel.
    fn resize(&self, style: &CanvasStyle) {
        let css = self.canvas.style();
        for (name, pixels) in [("width", style.width), ("height", style.height)] {
            let _ = css.set_property(name, &format!("{}px", pixels / style.density / style.zoom));
        }
    }
}

impl CanvasMoment {
    /// The picture's marks, and the highlights around the selected message and the one under the mouse.
    fn marks(&self, hovered: Option<u64>) -> Vec<Mark> {
        let CanvasMoment { scene, picture, clock } = self;
        let mut marks = picture.marks(scene, *clock);
        let selected = scene.selected_message().map(|message| message.id);
        if selected.is_some() || hovered.is_some() {
            for flight in picture.flights(scene, *clock) {
                let id = Some(flight.message.id);
                if id == selected || id == hovered {
                    marks.extend(flight.highlight(clock.now_us, id == selected));
                }
            }
        }
        marks
    }
}
