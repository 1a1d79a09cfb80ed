//! The frame loop. It calls back before every repaint, or less often if little is moving.
//!
//! The loop stops when it is dropped. The first frame after a start reports zero elapsed time, however long the loop
//! was stopped. The session limits how much time a late frame can catch up.
//!
//! A running loop goes from `Requested` to `InFrame` when the browser calls back. The app handles the frame and calls
//! [`Frames::request_next`], which leads back to `Requested`, either directly or after a wait in `Resting`.
//!
//! When only timers move, and slowly, the loop skips three frames out of four, because most of a frame's cost is
//! browser overhead. It also waits for a render in progress, which would otherwise never finish.

use std::cell::Cell;
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use yew::Callback;
use yew::platform::spawn_local;

/// At 60 frames per second, a resting loop skips three out of four frames: this is just over 3 × 16.7 ms.
const REST_MS: u32 = 53;
const FRAMES_PER_REST: u64 = 4;

/// The real time since the loop last called back.
#[derive(Clone, Copy)]
pub(crate) struct Elapsed {
    pub(crate) us: u64,
    /// More than one if the loop has skipped frames, so that skipping is not mistaken for a slow frame.
    pub(crate) frames: u64,
}

pub(crate) struct Frames(Rc<FrameLoop>);

struct FrameLoop {
    on_frame: Closure<dyn FnMut(f64)>,
    state: Cell<LoopState>,
    /// The time of the last frame, in milliseconds; `None` after a start.
    last_ms: Cell<Option<f64>>,
    /// How many frames the next callback stands for.
    frames: Cell<u64>,
    is_idle_requested: Cell<bool>,
}

#[derive(Default)]
enum LoopState {
    #[default]
    Stopped,
    /// Holds the browser's request ID.
    Requested(i32),
    /// A frame has begun, and [`Frames::request_next`] has not been called yet.
    InFrame,
    /// Skipping frames until the timer requests the next one.
    Resting { _timer: Timeout },
}

impl Frames {
    /// Creates a stopped loop. `on_frame` must lead to a call of [`Frames::request_next`].
    pub(crate) fn new(on_frame: Callback<Elapsed>) -> Frames {
        Frames(Rc::new_cyclic(|frame_loop: &Weak<FrameLoop>| {
            let frame_loop = frame_loop.clone();
            let on_frame = Closure::new(move |now_ms: f64| {
                let Some(frame_loop) = frame_loop.upgrade() else { return };
                frame_loop.state.set(LoopState::InFrame);
                let last_ms = frame_loop.last_ms.replace(Some(now_ms));
                let elapsed_ms = last_ms.map_or(0.0, |last| (now_ms - last).max(0.0));
                let us = (elapsed_ms * 1_000.0) as u64;
                let frames = frame_loop.frames.replace(1);
                on_frame.emit(Elapsed { us, frames });
            });
            FrameLoop {
                on_frame,
                state: Cell::default(),
                last_ms: Cell::new(None),
                frames: Cell::new(1),
                is_idle_requested: Cell::new(false),
            }
        }))
    }

    /// Calls back when the browser is idle, unless such a call is pending.
    pub(crate) fn request_idle(&self, then: &Callback<()>) {
        let frame_loop = Rc::clone(&self.0);
        if !frame_loop.is_idle_requested.get() {
            frame_loop.is_idle_requested.set(true);
            when_idle(then.reform(move |()| frame_loop.is_idle_requested.set(false)));
        }
    }

    pub(crate) fn set_running(&self, running: bool) {
        // `take` leaves the state at `Stopped`. Dropping a `Resting` state cancels its timer.
        match (running, self.0.state.take()) {
            (true, LoopState::Stopped) => {
                self.0.last_ms.set(None);
                self.0.request();
            }
            (true, state) => self.0.state.set(state),
            (false, LoopState::Requested(id)) => {
                if let Some(window) = web_sys::window() {
                    let _ = window.cancel_animation_frame(id);
                }
            }
            (false, _) => {}
        }
    }

    /// Asks for the next frame, unless the loop was stopped. Each frame costs the browser time, even one in which
    /// nothing is drawn, so the loop rests when it can.
    pub(crate) fn request_next(&self, can_rest: bool) {
        match self.0.state.take() {
            LoopState::InFrame if can_rest => {
                let frame_loop = Rc::downgrade(&self.0);
                let _timer = Timeout::new(REST_MS, move || {
                    if let Some(frame_loop) = frame_loop.upgrade() {
                        frame_loop.request();
                    }
                });
                self.0.frames.set(FRAMES_PER_REST);
                self.0.state.set(LoopState::Resting { _timer });
            }
            LoopState::InFrame => self.0.request(),
            state => self.0.state.set(state),
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.set_running(false);
    }
}

impl FrameLoop {
    fn request(&self) {
        let window = web_sys::window().expect("a page has a window");
        let id = window.request_animation_frame(self.on_frame.as_ref().unchecked_ref());
        self.state.set(LoopState::Requested(id.expect("a window gives frames")));
    }
}

/// Calls back once, as soon as the browser has nothing more urgent to do.
fn when_idle(then: Callback<()>) {
    /// The longest wait, however busy the browser is.
    const TIMEOUT_MS: u32 = 100;
    let window = web_sys::window().expect("a page has a window");
    let request = js_sys::Reflect::get(&window, &"requestIdleCallback".into()).unwrap_or_default();
    let Ok(request) = request.dyn_into::<js_sys::Function>() else {
        // Safari lacks `requestIdleCallback`, so a short delay has to do.
        Timeout::new(TIMEOUT_MS / 4, move || then.emit(())).forget();
        return;
    };
    let options = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&options, &"timeout".into(), &TIMEOUT_MS.into());
    let callback = Closure::once_into_js(move || then.emit(()));
    let _ = request.call2(&window, &callback, &options);
}

/// Calls back as soon as Yew has finished its current work.
///
/// After 16 ms, Yew 0.23 defers its remaining work, which would delay a seek by a frame. Long work is therefore split
/// into pieces.
pub(crate) fn after_yew(then: Callback<()>) {
    spawn_local(async move { then.emit(()) });
}
