//! Decides when long work yields to the browser, and when it reports its progress.

use js_sys::{Date, Promise};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::MessageChannel;

/// How long the work may block the page.
const SLICE_MS: f64 = 16.0;
/// Progress appears only after this delay: most work finishes before anyone would notice it.
const SHOWN_AFTER_MS: f64 = 400.0;
const PROGRESS_INTERVAL_MS: f64 = 200.0;

pub(crate) struct Slices {
    yield_at_ms: f64,
    show_at_ms: f64,
}

impl Slices {
    pub(crate) fn begin() -> Slices {
        Slices {
            yield_at_ms: Date::now() + SLICE_MS,
            show_at_ms: Date::now() + SHOWN_AFTER_MS,
        }
    }

    /// Whether to show the progress now. If so, the interval until the next report begins.
    pub(crate) fn is_progress_due(&mut self) -> bool {
        let now = Date::now();
        let is_due = now >= self.show_at_ms;
        if is_due {
            self.show_at_ms = now + PROGRESS_INTERVAL_MS;
        }
        is_due
    }

    pub(crate) async fn yield_if_due(&mut self) {
        if Date::now() >= self.yield_at_ms {
            self.yield_now().await;
        }
    }

    pub(crate) async fn yield_now(&mut self) {
        next_task().await;
        self.yield_at_ms = Date::now() + SLICE_MS;
    }
}

/// Lets the browser handle input and draw. A timeout would do that too, but browsers delay a chain of timeouts by 4 ms
/// each, and by a second in a hidden tab.
async fn next_task() {
    let Ok(channel) = MessageChannel::new() else { return };
    let received = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
    if channel.port2().post_message(&JsValue::NULL).is_ok() {
        let _ = JsFuture::from(received).await;
    }
    channel.port1().close();
}
