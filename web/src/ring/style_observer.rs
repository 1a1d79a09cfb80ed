//! Notices when something outside the program changes how the ring's canvas must look: its size or the color scheme.

use wasm_bindgen::prelude::*;
use web_sys::{Element, MediaQueryList, ResizeObserver};

/// Stops observing when it is dropped.
pub(super) struct StyleObserver {
    sizes: ResizeObserver,
    on_change: Closure<dyn FnMut()>,
    themes: Vec<MediaQueryList>,
}

impl StyleObserver {
    pub(super) fn new(on_change: impl FnMut() + 'static) -> Option<StyleObserver> {
        let on_change: Closure<dyn FnMut()> = Closure::new(on_change);
        let callback: &js_sys::Function = on_change.as_ref().unchecked_ref();
        let window = web_sys::window()?;
        let themes = ["(prefers-color-scheme: dark)", "(forced-colors: active)"];
        let themes = Vec::from_iter(themes.iter().filter_map(|query| window.match_media(query).ok()?));
        for theme in &themes {
            theme.add_event_listener_with_callback("change", callback).ok()?;
        }
        Some(StyleObserver {
            sizes: ResizeObserver::new(callback).ok()?,
            on_change,
            themes,
        })
    }

    /// Observes this element's size instead of the previous one's.
    pub(super) fn observe_size(&self, element: &Element) {
        self.sizes.disconnect();
        self.sizes.observe(element);
    }
}

impl Drop for StyleObserver {
    fn drop(&mut self) {
        self.sizes.disconnect();
        let callback = self.on_change.as_ref().unchecked_ref();
        for theme in &self.themes {
            let _ = theme.remove_event_listener_with_callback("change", callback);
        }
    }
}
