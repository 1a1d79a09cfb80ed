//! The frame loop: while it runs, it calls back before each repaint of the browser.
//!
//! It stops when it is dropped. The first frame after a start has an elapsed time of zero, however long the loop was
//! stopped. The session limits how much time a late frame may catch up.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use yew::Callback;
use yew::platform::spawn_local;

/// Calls back once, as soon as the browser has nothing more urgent to do.
fn when_idle(then: Callback<()>) {
    /// It does not wait longer than this, however busy the browser is.
    const TIMEOUT_MS: u32 = 100;
    let window = web_sys::window();
    let request = window
        .as_ref()
        .map(|window| js_sys::Reflect::get(window, &"requestIdleCallback".into()));
    let Some(request) = request.and_then(|found| found.ok()?.dyn_into::<js_sys::Function>().ok()) else {
        // Safari has no such function.
        Timeout::new(TIMEOUT_MS / 4, move || then.emit(())).forget();
        return;
    };
    let options = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&options, &"timeout".into(), &TIMEOUT_MS.into());
    let _ = request.call2(
        &JsValue::from(window),
        &Closure::once_into_js(move || then.emit(())),
        &options,
    );
}

/// Calls back as soon as Yew is done with what it does now.
///
/// After 16 ms Yew 0.23 puts off the rest of its work, and a seek would come a frame late. So long work is done in pieces.
pub(crate) fn after_yew(then: Callback<()>) {
    spawn_local(async move { then.emit(()) });
}

/// A loop with `requestAnimationFrame`.
pub(crate) struct Frames {
    shared: Rc<Shared>,
    on_frame: Rc<Closure<dyn FnMut(f64)>>,
}

#[derive(Default)]
struct Shared {
    is_idle_requested: Cell<bool>,
    /// The browser's id of the requested frame.
    requested: Cell<Option<i32>>,
    /// The time of the last frame, in milliseconds; `None` after a start.
    last: Cell<Option<f64>>,
}

impl Frames {
    /// Creates a stopped loop. It passes the microseconds since the last frame to `on_frame`.
    pub(crate) fn new(on_frame: Callback<u64>) -> Frames {
        let shared = Rc::new(Shared::default());
        let on_frame = Rc::new_cyclic(|again: &std::rc::Weak<Closure<dyn FnMut(f64)>>| {
            let (again, shared) = (again.clone(), Rc::clone(&shared));
            Closure::new(move |now: f64| {
                shared.requested.set(None);
                let elapsed_ms = shared.last.replace(Some(now)).map_or(0.0, |last| (now - last).max(0.0));
                if let Some(closure) = again.upgrade() {
                    shared.request(&closure);
                }
                on_frame.emit((elapsed_ms * 1_000.0) as u64);
            })
        });
        Frames { shared, on_frame }
    }

    /// Calls back when the browser is idle, unless such a call is pending.
    pub(crate) fn request_idle(&self, then: &Callback<()>) {
        let shared = Rc::clone(&self.shared);
        if !shared.is_idle_requested.replace(true) {
            when_idle(then.reform(move |()| shared.is_idle_requested.set(false)));
        }
    }

    pub(crate) fn set_running(&self, running: bool) {
        match (running, self.shared.requested.get()) {
            (true, None) => {
                self.shared.last.set(None);
                self.shared.request(&self.on_frame);
            }
            (false, Some(_)) => self.shared.cancel(),
            _ => {}
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.shared.cancel();
    }
}

impl Shared {
    fn request(&self, closure: &Closure<dyn FnMut(f64)>) {
        let window = web_sys::window().expect("a page has a window");
        let requested = window.request_animation_frame(closure.as_ref().unchecked_ref());
        self.requested.set(Some(requested.expect("a window gives frames")));
    }

    fn cancel(&self) {
        if let (Some(requested), Some(window)) = (self.requested.take(), web_sys::window()) {
            let _ = window.cancel_animation_frame(requested);
        }
    }
}
