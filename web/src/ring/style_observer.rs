//! Notices when something outside the program changes how the ring's canvas must look: its size or the color scheme.

use wasm_bindgen::prelude::*;
use web_sys::{Element, MediaQueryList, ResizeObserver};

/// Stops observing when it is dropped.
pub(super) struct StyleObserver {
    resize_observer: ResizeObserver,
    on_change: Closure<dyn FnMut()>,
    media_queries: Vec<MediaQueryList>,
}

impl StyleObserver {
    pub(super) fn new(on_change: impl FnMut() + 'static) -> Option<StyleObserver> {
        let on_change: Closure<dyn FnMut()> = Closure::new(on_change);
        let callback: &js_sys::Function = on_change.as_ref().unchecked_ref();
        let window = web_sys::window()?;
        let queries = ["(prefers-color-scheme: dark)", "(forced-colors: active)"];
        let media_queries = Vec::from_iter(queries.iter().filter_map(|query| window.match_media(query).ok()?));
        for query in &media_queries {
            query.add_event_listener_with_callback("change", callback).ok()?;
        }
        Some(StyleObserver {
            resize_observer: ResizeObserver::new(callback).ok()?,
            on_change,
            media_queries,
        })
    }

    /// Observes this element's size instead of the previous one's.
    pub(super) fn observe_size(&self, element: &Element) {
        self.resize_observer.disconnect();
        self.resize_observer.observe(element);
    }
}

impl Drop for StyleObserver {
    fn drop(&mut self) {
        self.resize_observer.disconnect();
        let callback = self.on_change.as_ref().unchecked_ref();
        for query in &self.media_queries {
            let _ = query.remove_event_listener_with_callback("change", callback);
        }
    }
}
