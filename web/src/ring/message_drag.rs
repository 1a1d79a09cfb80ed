//! Lets the user press a message to select it, or drag it back toward its sender to delay it.
//!
//! Messages are drawn on a canvas, so a press lands on whatever is below them: a link or the ring itself. This module
//! hit-tests messages before any ring element sees the event and stops the event on a hit. Only the shapes of servers
//! and clients take priority.
//!
//! A gesture has three stages. The press selects the message and captures the pointer. Each move previews a delay with
//! `Action::DragMessage`. The release records the delay as a `Command::Delay`, unless the gesture was canceled. The
//! browser also sends `mousedown`, `touchstart` and `click` for the same press, so [`DragState`] remembers what it hit.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use playground_session::layout::Point;
use playground_session::model::{MessageView, Selection};
use playground_session::session::{Action, Command, MessageId};
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, EventTarget, MouseEvent, PointerEvent, ShadowRoot};

use crate::ring::ring_canvas::{HitTarget, RingCanvas};
use crate::ui::{Ui, dom};

/// A press becomes a drag after this distance, in ring units.
const DRAG_DISTANCE_MIN: f64 = 5.0;

/// The listeners run in the capture phase, before those of the ring's elements.
const USE_CAPTURE: bool = true;
/// The value of `MouseEvent.button` for the left mouse button or a touch.
const MAIN_BUTTON: i16 = 0;

const EVENTS: [&str; 9] = [
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerout",
    "mousedown",
    "touchstart",
    "click",
    "contextmenu",
];

/// Handles one playground's pointer events.
pub(crate) struct MessageDrag {
    listener: Closure<dyn FnMut(Event)>,
    /// The node that the listener is attached to, once started.
    root: Cell<Option<EventTarget>>,
}

struct DragState {
    canvas: Rc<RefCell<RingCanvas>>,
    ui: Ui,
    /// The message that the pointer is holding.
    pressed: Option<PressedMessage>,
    /// Whether the last press hit a message. If so, its follow-up events are also kept from the ring's elements.
    was_aimed_at_message: bool,
    /// The server, link or client that was pressed.
    pressed_button: Option<Element>,
}

struct PressedMessage {
    /// The message as it was when it was pressed.
    message: MessageView,
    pointer_id: i32,
    /// Where the press started.
    from: Point,
    /// The delay being previewed, or 0 if there is none.
    delay_us: u64,
}

impl MessageDrag {
    pub(crate) fn new(canvas: Rc<RefCell<RingCanvas>>, ui: Ui) -> MessageDrag {
        let mut state = DragState {
            canvas,
            ui,
            pressed: None,
            was_aimed_at_message: false,
            pressed_button: None,
        };
        MessageDrag {
            listener: Closure::new(move |event: Event| state.on_event(&event)),
            root: Cell::default(),
        }
    }

    /// Starts listening. Yew handles all events at its mount point, so these listeners must be on an element outside
    /// it.
    pub(crate) fn start(&self, root: &Element) {
        let outside: EventTarget = root.get_root_node().into();
        for event in EVENTS {
            let listener = self.listener.as_ref().unchecked_ref();
            let _ = outside.add_event_listener_with_callback_and_bool(event, listener, USE_CAPTURE);
        }
        self.root.set(Some(outside));
    }
}

impl Drop for MessageDrag {
    fn drop(&mut self) {
        if let Some(root) = self.root.take() {
            for event in EVENTS {
                let listener = self.listener.as_ref().unchecked_ref();
                let _ = root.remove_event_listener_with_callback_and_bool(event, listener, USE_CAPTURE);
            }
        }
    }
}

impl DragState {
    fn on_event(&mut self, event: &Event) {
        let target = dom::target(event);
        let mut should_stop = false;
        match event.type_().as_str() {
            "pointerdown" => should_stop = self.on_pointer_down(event.unchecked_ref()),
            "pointermove" => should_stop = self.on_pointer_move(event.unchecked_ref(), target.as_ref()),
            "click" | "contextmenu" => should_stop = self.on_click(event, target.as_ref()),
            "pointerout" => self.on_pointer_out(event.unchecked_ref()),
            "pointerup" | "pointercancel" => self.release_message(event.unchecked_ref()),
            "mousedown" if self.was_aimed_at_message => {
                // Focus the stage instead of the element below the message, so that shortcuts work.
                event.prevent_default();
                dom::closest(event, ".stage").inspect(dom::focus_without_scrolling);
            }
            // A finger that holds a message must not scroll the page.
            "touchstart" if self.pressed.is_some() => event.prevent_default(),
            _ => {}
        }
        if should_stop {
            event.stop_propagation();
        }
    }

    /// Ends the hover if the pointer has left the page, rather than moved on to another element.
    fn on_pointer_out(&self, event: &PointerEvent) {
        if event.related_target().is_none() {
            self.canvas.borrow_mut().set_pointer(None);
        }
    }

    /// Notes what was pressed. Returns whether to stop the event.
    fn on_pointer_down(&mut self, event: &PointerEvent) -> bool {
        let element = pressed_element(event);
        self.pressed_button = element.as_ref().and_then(button_of);
        let can_hit_message = element.as_ref().is_some_and(yields_to_messages);
        self.was_aimed_at_message = if can_hit_message {
            self.grab_message(event)
        } else {
            false
        };
        self.was_aimed_at_message
    }

    /// Updates the hovered or the dragged message. Returns whether to stop the event.
    fn on_pointer_move(&mut self, event: &PointerEvent, target: Option<&Element>) -> bool {
        if self.pressed.is_none() {
            let can_hover = event.pointer_type() != "touch" && event.buttons() == 0;
            let is_hovering = can_hover && target.is_some_and(yields_to_messages);
            let pointer = is_hovering.then(|| dom::client_position(event));
            self.canvas.borrow_mut().set_pointer(pointer);
        }
        self.drag_message(event)
    }

    /// Returns whether to stop a click, because its press was aimed at something other than its target.
    fn on_click(&mut self, event: &Event, target: Option<&Element>) -> bool {
        // Keys also cause clicks, without a press.
        let is_by_key = event.unchecked_ref::<MouseEvent>().detail() == 0 && event.type_() == "click";
        if is_by_key {
            return false;
        }
        let was_aimed_at_message = std::mem::take(&mut self.was_aimed_at_message);
        // Browsers snap taps to nearby targets, and a near miss must not crash a server.
        let button = target.and_then(button_of);
        let is_near_miss = button.is_some() && button != self.pressed_button;
        was_aimed_at_message || is_near_miss
    }

    /// Selects and holds the message under the pointer. Returns whether the press hit or narrowly missed a message.
    fn grab_message(&mut self, event: &PointerEvent) -> bool {
        if !event.is_primary() || event.button() != MAIN_BUTTON {
            return false;
        }

        let canvas = self.canvas.borrow();
        let (x, y) = dom::client_position(event);
        let message = match canvas.hit_test(x, y) {
            HitTarget::Message(message) => message,
            HitTarget::Missed => return true,
            HitTarget::Elsewhere => return false,
        };
        let (Some(from), Some(picture)) = (canvas.to_ring_point(x, y), canvas.covered_element()) else {
            return false;
        };

        // Follow the pointer even outside the picture, and tell the style sheets that a message is held.
        let _ = picture.set_pointer_capture(event.pointer_id());
        let _ = picture.set_attribute("data-message", "held");
        let selection = Selection::Message(message.id);
        self.pressed = Some(PressedMessage {
            message,
            pointer_id: event.pointer_id(),
            from,
            delay_us: 0,
        });
        drop(canvas);
        self.ui.send(Action::Select(selection));
        true
    }

    /// Previews the delay for the pointer's position. Returns whether this pointer is dragging a message.
    fn drag_message(&mut self, event: &PointerEvent) -> bool {
        let is_same_pointer = |pressed: &&mut PressedMessage| pressed.pointer_id == event.pointer_id();
        let Some(pressed) = self.pressed.as_mut().filter(is_same_pointer) else {
            return false;
        };
        let by_us = pressed.delay_at(&self.canvas.borrow(), dom::client_position(event));
        if by_us != pressed.delay_us {
            pressed.delay_us = by_us;
            let message = pressed.message.id;
            self.ui.send(Action::DragMessage { message, by_us });
        }
        true
    }

    /// Lets go of the message that this pointer holds, and applies or discards the previewed delay.
    fn release_message(&mut self, event: &PointerEvent) {
        let Some(pressed) = self.pressed.take_if(|pressed| pressed.pointer_id == event.pointer_id()) else {
            return;
        };
        if let Some(picture) = self.canvas.borrow().covered_element() {
            let _ = picture.remove_attribute("data-message");
        }
        let message = pressed.message.id;
        let by_us = pressed.delay_us;
        if by_us == 0 {
            return;
        }
        if event.type_() == "pointerup" {
            let message = MessageId(message);
            self.ui.send(Action::Do(Command::Delay { message, by_us }));
        } else {
            // The gesture was canceled, so reset the preview.
            self.ui.send(Action::DragMessage { message, by_us: 0 });
        }
    }
}

impl PressedMessage {
    /// The delay that moves the message to this window position.
    fn delay_at(&self, canvas: &RingCanvas, (x, y): (f64, f64)) -> u64 {
        let Some(point) = canvas.to_ring_point(x, y) else {
            return 0;
        };
        let (dx, dy) = (point.x - self.from.x, point.y - self.from.y);
        if dx * dx + dy * dy < DRAG_DISTANCE_MIN * DRAG_DISTANCE_MIN {
            return 0;
        }
        // The message keeps its distance from the pointer.
        let (flight, now_us) = canvas.flight(&self.message);
        flight.held_back_us(now_us, flight.at(now_us) + Point::new(dx, dy))
    }
}

/// The server, link or client that an element belongs to.
fn button_of(element: &Element) -> Option<Element> {
    element.closest(".picture [role=button]").ok()?
}

/// Whether messages take priority over an element. They do in the whole picture except on servers, clients and
/// the invitation, and not at all while the user is drawing a partition (`.draws`).
fn yields_to_messages(element: &Element) -> bool {
    let is_in = |selector| matches!(element.closest(selector), Ok(Some(_)));
    is_in(".picture:not(.draws)") && !is_in(".shape, .vote-mark, .client, .invitation-label")
}

/// The element exactly under the pointer, which may differ from the target that a browser picks for a touch.
fn pressed_element(event: &PointerEvent) -> Option<Element> {
    let root = event.current_target()?.dyn_into::<ShadowRoot>().ok()?;
    root.element_from_point(event.client_x() as f32, event.client_y() as f32)
}
