//! A line that the user draws across the ring. On release it partitions the cluster: servers on different sides of it
//! can no longer reach each other.
//!
//! The line itself is view state; only the resulting partition is a session action.

use std::rc::Rc;

use playground_session::layout::{Point, Ring, tenths};
use playground_session::model::network;
use playground_session::session::Action;
use playground_text::{Locale, story};
use yew::prelude::*;

use crate::ring::{point_in, shapes};
use crate::ui::PartitionGesture;
use crate::ui::dom::{self, closest};

/// A movement shorter than this, in ring units, is a click.
const LENGTH_MIN: f64 = 24.0;
/// Longer than any picture's diagonal, in ring units.
const BEYOND_EDGE: f64 = 1_000.0;
/// How far the circle that marks a server's side extends beyond the server's reach, in ring units.
const HALO_MARGIN: f64 = 2.0;
/// The left mouse button or a touch, as a value of `MouseEvent.button` and as a bit in `MouseEvent.buttons`.
const MAIN_BUTTON: i16 = 0;
const MAIN_BUTTON_BIT: u16 = 1;

/// The line drawn so far, in ring units.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct PartitionLine {
    from: Point,
    to: Point,
    /// Whether the line has ever been longer than [`LENGTH_MIN`], which rules out a click.
    is_drag: bool,
}

/// The state of a partition that the user is setting up.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Partitioning {
    /// Whether the user has turned on line drawing, which also enables it for touch.
    pub(crate) is_drawing_mode: bool,
    /// The servers chosen for one side, with one bit per server ID.
    pub(crate) side: u64,
    pub(crate) line: Option<PartitionLine>,
}

impl Partitioning {
    /// Updates the line. When the gesture ends, returns the action that partitions the cluster.
    pub(crate) fn update(&mut self, gesture: PartitionGesture, ring: &Ring) -> Option<Action> {
        let current = &mut self.line;
        let is_over = matches!(gesture, PartitionGesture::End | PartitionGesture::Cancel);
        if is_over && current.is_some_and(|line| line.is_drag) {
            self.is_drawing_mode = false;
        }
        match gesture {
            PartitionGesture::Begin(at) => {
                *current = Some(PartitionLine {
                    from: at,
                    to: at,
                    is_drag: false,
                });
            }
            PartitionGesture::To(at, layer, pointer_id) => {
                let line = current.as_mut()?;
                line.to = at;
                if line.length() > LENGTH_MIN && !line.is_drag {
                    line.is_drag = true;
                    let _ = layer.set_pointer_capture(pointer_id);
                }
            }
            PartitionGesture::Cancel => *current = None,
            PartitionGesture::End => {
                let sides = current.take()?.sides(ring)?.into();
                return Some(Action::PartitionAlongLine { sides });
            }
        }
        None
    }
}

impl PartitionLine {
    fn length(&self) -> f64 {
        (self.to.x - self.from.x).hypot(self.to.y - self.from.y)
    }

    /// The SVG path between two positions along the line, where 0 is `from` and 1 is `to`.
    fn path(&self, start: f64, end: f64) -> String {
        let x = |position: f64| tenths(self.from.x + (self.to.x - self.from.x) * position);
        let y = |position: f64| tenths(self.from.y + (self.to.y - self.from.y) * position);
        format!("M{} {}L{} {}", x(start), y(start), x(end), y(end))
    }

    /// Which side of the line each server is on, in the order of their IDs. `None` while the gesture may still be a
    /// click.
    fn sides(&self, ring: &Ring) -> Option<Vec<bool>> {
        self.is_drag.then(|| ring.sides(self.from, self.to))
    }
}

/// Begins a line unless the press is on a server. Touch needs drawing mode, so that brushing the ring draws nothing.
pub(crate) fn on_pointer_down(event: &PointerEvent, ring: &Ring) -> Option<PartitionGesture> {
    let is_intended = event.pointer_type() != "touch" || closest(event, ".draws").is_some();
    let is_on_server = closest(event, ".shape").is_some();
    if !event.is_primary() || event.button() != MAIN_BUTTON || !is_intended || is_on_server {
        return None;
    }
    Some(PartitionGesture::Begin(point_of(event, ring)?))
}

pub(crate) fn on_pointer_move(event: &PointerEvent, ring: &Ring) -> Option<PartitionGesture> {
    let is_pressed = event.buttons() & MAIN_BUTTON_BIT != 0;
    if !event.is_primary() || !is_pressed {
        return None;
    }
    let layer = closest(event, ".ring")?;
    Some(PartitionGesture::To(point_of(event, ring)?, layer, event.pointer_id()))
}

/// The pointer's position, in ring units.
fn point_of(event: &PointerEvent, ring: &Ring) -> Option<Point> {
    Some(point_in(ring, &closest(event, ".ring")?, dom::client_position(event)))
}

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) line: Option<PartitionLine>,
    pub(crate) locale: Locale,
}

/// The line, with the servers on its two sides highlighted.
pub(crate) fn view(props: &Props) -> Html {
    let Some((line, sides)) = props.line.and_then(|line| Some((line, line.sides(&props.ring)?))) else {
        return Html::default();
    };
    let ring = &props.ring;
    let is_partition = network::partition_of_sides(&sides).is_some();
    // The line extends past both edges of the picture, because the partition follows the whole straight line.
    let far = BEYOND_EDGE / line.length().max(1.0);
    html! {
        <svg class="partition-line" viewBox={shapes::view_box(ring.frame)} aria-hidden="true">
            if is_partition {
                { for ring.seats.iter().map(|seat| seat.center).zip(&sides).map(|(Point { x, y }, side)| html! {
                    <circle
                        class={if *side { "one-side" } else { "other-side" }}
                        cx={tenths(x).to_string()}
                        cy={tenths(y).to_string()}
                        r={tenths(ring.reach + HALO_MARGIN).to_string()}
                    />
                }) }
                <text class="one-side" x="10" y="1.1em">{ names_on_side(&sides, true, props.locale) }</text>
                <text class="other-side" x="10" y="2.5em">{ names_on_side(&sides, false, props.locale) }</text>
            }
            <path class="beyond" d={line.path(-far, far)} />
            <path class="drawn" d={line.path(0.0, 1.0)} />
        </svg>
    }
}

fn names_on_side(sides: &[bool], wanted: bool, locale: Locale) -> String {
    let mut names = Vec::new();
    for (server, &side) in (1..).zip(sides) {
        if side == wanted {
            names.push(story::server(server).text(locale));
        }
    }
    names.join(" ")
}
