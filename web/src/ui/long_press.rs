//! Treats a long touch as a secondary click.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::{Element, MouseEventInit};
use yew::prelude::*;

use crate::ui::dom;

const LONG_PRESS_MS: u32 = 500;

/// A finger that moves more than this many pixels is dragging or scrolling.
const LONG_PRESS_MOVE_MAX_PX: f64 = 10.0;

/// Detects a long press on a server or a link, because not every browser sends `contextmenu` for it.
#[derive(Default)]
pub(crate) struct LongPress {
    pending: RefCell<Option<PendingPress>>,
    /// Whether the press has become a long press, in which case lifting the finger is not a click.
    has_fired: Rc<Cell<bool>>,
}

/// A touch that becomes a long press unless it moves or ends first.
struct PendingPress {
    /// Dropping the timer cancels it.
    _timer: Timeout,
    start_x: f64,
    start_y: f64,
}

impl LongPress {
    pub(crate) fn begin(&self, event: &PointerEvent) {
        self.has_fired.set(false);
        self.cancel();
        if event.pointer_type() != "touch" || !event.is_primary() {
            return;
        }
        if let Some(shape) = dom::closest(event, "[data-server], [data-link]") {
            let (x, y) = dom::client_position(event);
            let at = (event.client_x(), event.client_y());
            let has_fired = Rc::clone(&self.has_fired);
            let timeout = Timeout::new(LONG_PRESS_MS, move || {
                has_fired.set(true);
                dispatch_contextmenu(&shape, at);
            });
            *self.pending.borrow_mut() = Some(PendingPress {
                _timer: timeout,
                start_x: x,
                start_y: y,
            });
        }
    }

    pub(crate) fn cancel_if_moved(&self, event: &PointerEvent) {
        let (x, y) = dom::client_position(event);
        let is_too_far = |press: &PendingPress| (x - press.start_x).hypot(y - press.start_y) >= LONG_PRESS_MOVE_MAX_PX;
        if self.pending.borrow().as_ref().is_some_and(is_too_far) {
            self.cancel();
        }
    }

    pub(crate) fn end(&self, event: &TouchEvent) {
        self.cancel();
        let was_long_press = self.has_fired.replace(false);
        if was_long_press {
            event.prevent_default();
        }
    }

    /// Stops waiting for a long press, for example because the browser has started to scroll.
    pub(crate) fn cancel(&self) {
        self.pending.take();
    }
}

/// Dispatches the `contextmenu` event that a right click would cause.
fn dispatch_contextmenu(shape: &Element, (x, y): (i32, i32)) {
    let init = MouseEventInit::new();
    init.set_client_x(x);
    init.set_client_y(y);
    init.set_bubbles(true);
    init.set_cancelable(true);
    init.set_composed(true);
    if let Ok(event) = MouseEvent::new_with_mouse_event_init_dict("contextmenu", &init) {
        let _ = shape.dispatch_event(&event);
    }
}
