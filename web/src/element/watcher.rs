//! Long work that a script has asked for. The script shows its progress and can cancel it.

use playground_text::{Lang, Text};
use wasm_bindgen::prelude::*;
use web_sys::AbortSignal;

use crate::app::slices::Slices;

#[wasm_bindgen]
extern "C" {
    /// See `Watcher` in `web.d.ts`.
    pub type Watcher;

    #[wasm_bindgen(method, getter)]
    fn signal(this: &Watcher) -> AbortSignal;

    #[wasm_bindgen(method, js_name = onProgress)]
    fn on_progress(this: &Watcher, text: &str);
}

impl Watcher {
    /// Returns the function to call after each piece of the work. It returns false once the work has been canceled.
    pub(super) fn checkpoints(self, lang: Lang) -> impl AsyncFnMut(Text) -> bool {
        let mut slices = Slices::begin();
        let signal = self.signal();
        async move |progress: Text| {
            if slices.is_progress_due() && !signal.aborted() {
                self.on_progress(&progress.text(lang));
            }
            slices.yield_if_due().await;
            !signal.aborted()
        }
    }
}
