//! Long work, such as playing a script or reading a trace. It is done in slices, so that the page goes on to answer, shows the
//! progress, and can cancel it.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use js_sys::{Date, Promise};
use playground_text::Text;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::MessageChannel;
use yew::html::Scope;

use super::{App, Msg};

/// The page does not answer for so long.
const SLICE_MS: f64 = 16.0;
/// Most jobs are done before anybody would notice them.
const SHOWN_AFTER_MS: f64 = 400.0;
/// So often the progress is shown.
const PROGRESS_MS: f64 = 200.0;

type Progress = RefCell<Option<Text>>;

/// The job of a playground, if it has one. A new one cancels the one before.
#[derive(Default)]
pub(super) struct Job(RefCell<Rc<Progress>>);

impl Job {
    pub(super) fn begin(&self, app: &Scope<App>) -> Worker {
        self.cancel();
        Worker {
            progress: Rc::downgrade(&self.0.borrow()),
            app: app.clone(),
            rest_at: Date::now() + SLICE_MS,
            show_at: Date::now() + SHOWN_AFTER_MS,
        }
    }

    pub(super) fn cancel(&self) {
        self.0.take();
    }

    pub(super) fn progress(&self) -> Option<Text> {
        self.0.borrow().borrow().clone()
    }
}

/// The side of a job that does the work.
pub(super) struct Worker {
    /// Gone when the job is cancelled.
    progress: Weak<Progress>,
    app: Scope<App>,
    rest_at: f64,
    show_at: f64,
}

impl Worker {
    /// Lets the page answer if the slice is over. Returns whether the work is to go on.
    pub(super) async fn rest(&mut self, progress: impl FnOnce() -> Text) -> bool {
        let now = Date::now();
        if now >= self.rest_at {
            if now >= self.show_at {
                self.show_at = now + PROGRESS_MS;
                self.show(progress());
            }
            next_task().await;
            self.rest_at = Date::now() + SLICE_MS;
        }
        self.progress.strong_count() > 0
    }

    pub(super) fn show(&self, progress: Text) {
        if let Some(shown) = self.progress.upgrade() {
            let is_first = shown.replace(Some(progress)).is_none();
            self.app.send_message(Msg::Progress { is_first });
        }
    }

    /// Sends the result, unless the job was cancelled.
    pub(super) fn finish(self, result: Msg) {
        if let Some(shown) = self.progress.upgrade() {
            shown.take();
            self.app.send_message(result);
        }
    }
}

/// Lets the browser handle input and draw. A timeout would do that too, but browsers delay a chain of timeouts by 4 ms each,
/// and by a second in a hidden tab.
async fn next_task() {
    let Ok(channel) = MessageChannel::new() else { return };
    let received = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
    if channel.port2().post_message(&JsValue::NULL).is_ok() {
        let _ = JsFuture::from(received).await;
    }
    channel.port1().close();
}
