//! Decides when a pointer on the time slider seeks.
//!
//! A mouse seeks as soon as it is pressed. A finger or a pen may be about to scroll the page, so it seeks only once it
//! has moved sideways or has been lifted. If it does scroll, the browser cancels the pointer.

use web_sys::{Element, PointerEvent};

use crate::ui::dom;

/// A touch that moves this many pixels is not a tap.
const TAP_MOVE_MAX_PX: f64 = 10.0;

/// The slider's attribute that holds where a touch began, as "x y", while the touch may still be a tap or a scroll.
/// The position is kept in the DOM because each render replaces the listeners.
const TOUCH_START_ATTRIBUTE: &str = "data-touch";
/// The value of `MouseEvent.button` for the left mouse button or a touch.
const MAIN_BUTTON: i16 = 0;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Gesture {
    /// A mouse press or a tap.
    Press,
    /// A touch has begun to move sideways.
    DragStart,
    /// A drag continues, possibly outside the slider.
    Drag,
}

/// Follows a pointer as it is pressed, moved and released. Returns `None` if this event does not seek.
pub(super) fn track_pointer(slider: &Element, event: &PointerEvent) -> Option<Gesture> {
    if event.type_() == "pointerdown" {
        return press(slider, event);
    }
    if !slider.has_pointer_capture(event.pointer_id()) {
        return None;
    }
    let is_released = event.type_() == "pointerup";
    let Some((from_x, from_y)) = undecided_touch(slider) else {
        // This is a mouse, or a touch that is already dragging.
        return (!is_released).then_some(Gesture::Drag);
    };
    let (x, y) = dom::client_position(event);
    let sideways = (x - from_x).abs();
    let vertical = (y - from_y).abs();
    if sideways.hypot(vertical) < TAP_MOVE_MAX_PX {
        is_released.then_some(Gesture::Press)
    } else if sideways > vertical {
        slider.remove_attribute(TOUCH_START_ATTRIBUTE).ok()?;
        Some(Gesture::DragStart)
    } else {
        None
    }
}

fn press(slider: &Element, event: &PointerEvent) -> Option<Gesture> {
    if event.button() != MAIN_BUTTON {
        return None;
    }
    slider.set_pointer_capture(event.pointer_id()).ok()?;
    if matches!(&*event.pointer_type(), "touch" | "pen") {
        let position = format!("{} {}", event.client_x(), event.client_y());
        slider.set_attribute(TOUCH_START_ATTRIBUTE, &position).ok()?;
        return None;
    }
    slider.remove_attribute(TOUCH_START_ATTRIBUTE).ok()?;
    Some(Gesture::Press)
}

fn undecided_touch(slider: &Element) -> Option<(f64, f64)> {
    let position = slider.get_attribute(TOUCH_START_ATTRIBUTE)?;
    let (x, y) = position.split_once(' ')?;
    Some((js_sys::parse_float(x), js_sys::parse_float(y)))
}
