//! Observes whether the playground is visible, and the sizes of its parts.
//!
//! Time normally runs only while the playground is visible; see [`ViewportObserver::lets_time_run`]. The browser's
//! callbacks change nothing here. They emit a [`ViewportChange`], and the app then updates the `is_…` fields or
//! measures the layout.
//!
//! The app calls `start` after the first render, `observe_parts` after every render, and `stop` when it is destroyed.
//! The closures are fields because JavaScript can call them only for as long as they are alive.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{
    Document, Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver, ResizeObserverEntry,
    VisibilityState,
};
use yew::Callback;

use crate::logs;
use crate::ui::dom;

/// What the observers report.
pub(crate) enum ViewportChange {
    /// The playground has come into view or left it.
    OnScreen(bool),
    /// The document was hidden or shown.
    Visibility,
    /// The playground or its ring has been resized.
    FrameSize,
    LogsSize,
    /// This list of events has been resized.
    StorySize(Element),
}

/// The browser's observers for one playground, from its first render until it is destroyed.
pub(crate) struct ViewportObserver {
    pub(super) is_on_screen: bool,
    /// Whether a script started playback while the playground was off screen, and it has not come into view since.
    pub(super) is_asked_to_play: bool,
    /// Whether the element is in a document.
    pub(super) is_connected: bool,
    intersection: Option<IntersectionObserver>,
    on_intersection: Closure<dyn FnMut(Vec<IntersectionObserverEntry>)>,
    document: Option<Document>,
    on_visibility: Closure<dyn FnMut()>,
    /// Escape exits full screen, which does not always resize the window.
    on_full_screen: Closure<dyn FnMut()>,
    resize_observer: Option<ResizeObserver>,
    on_size: Closure<dyn FnMut(Vec<ResizeObserverEntry>)>,
    /// The elements whose sizes are observed.
    observed: Vec<Element>,
}

impl ViewportObserver {
    pub(crate) fn new(on_change: &Callback<ViewportChange>) -> ViewportObserver {
        let on_screen = on_change.reform(ViewportChange::OnScreen);
        let on_visibility = on_change.reform(|()| ViewportChange::Visibility);
        let on_frame_size = on_change.reform(|()| ViewportChange::FrameSize);
        let on_resize = on_change.reform(size_change_of);
        ViewportObserver {
            is_on_screen: false,
            is_asked_to_play: false,
            is_connected: true,
            intersection: None,
            on_intersection: Closure::new(move |entries: Vec<IntersectionObserverEntry>| {
                if let Some(entry) = entries.last() {
                    on_screen.emit(entry.is_intersecting());
                }
            }),
            document: None,
            on_visibility: Closure::new(move || on_visibility.emit(())),
            on_full_screen: Closure::new(move || on_frame_size.emit(())),
            resize_observer: None,
            on_size: Closure::new(move |entries: Vec<ResizeObserverEntry>| {
                for changed in entries.iter().map(ResizeObserverEntry::target) {
                    on_resize.emit(changed);
                }
            }),
            observed: Vec::new(),
        }
    }

    pub(super) fn lets_time_run(&self) -> bool {
        let document = web_sys::window().and_then(|window| window.document());
        let is_shown = document.is_none_or(|document| document.visibility_state() == VisibilityState::Visible);
        is_shown && (self.is_on_screen || self.is_asked_to_play) && self.is_connected
    }

    /// Starts observing. Called again after the playground has moved, possibly to another document.
    pub(crate) fn start(&mut self, root: &Element) {
        self.stop();
        self.document = root.owner_document();
        self.intersection = self.intersection_observer();
        if let Some(observer) = &self.intersection {
            observer.observe(root);
        }
        self.resize_observer = ResizeObserver::new(self.on_size.as_ref().unchecked_ref()).ok();
        if let Some(document) = &self.document {
            for (event, listener) in self.document_events() {
                let _ = document.add_event_listener_with_callback(event, listener);
            }
        }
        self.observe_parts(root);
    }

    /// Uses the constructor of the playground's own window: Firefox reports nothing to another window's observer.
    fn intersection_observer(&self) -> Option<IntersectionObserver> {
        let window = self.document.as_ref()?.default_view()?;
        let class = Reflect::get(&window, &"IntersectionObserver".into()).ok()?;
        let class: Function = class.unchecked_into();
        let observer = Reflect::construct(&class, &Array::of1(self.on_intersection.as_ref())).ok()?;
        Some(observer.unchecked_into())
    }

    /// Observes the parts that currently exist: the logs and the event list come and go with their tabs.
    pub(crate) fn observe_parts(&mut self, root: &Element) {
        let Some(resize_observer) = &self.resize_observer else {
            return;
        };
        let mut parts = vec![root.clone()];
        for selector in [".picture", ".story .scroller", ".sequence", logs::SCROLLER] {
            parts.extend(dom::find(root, selector));
        }
        if parts != self.observed {
            for old in self.observed.iter().filter(|old| !parts.contains(old)) {
                resize_observer.unobserve(old);
            }
            for new in parts.iter().filter(|new| !self.observed.contains(new)) {
                resize_observer.observe(new);
            }
            self.observed = parts;
        }
    }

    pub(crate) fn stop(&mut self) {
        if let Some(observer) = self.intersection.take() {
            observer.disconnect();
        }
        if let Some(resize_observer) = self.resize_observer.take() {
            resize_observer.disconnect();
        }
        self.observed.clear();
        if let Some(document) = self.document.take() {
            for (event, listener) in self.document_events() {
                let _ = document.remove_event_listener_with_callback(event, listener);
            }
        }
    }

    fn document_events(&self) -> [(&'static str, &Function); 2] {
        [
            ("visibilitychange", self.on_visibility.as_ref().unchecked_ref()),
            ("fullscreenchange", self.on_full_screen.as_ref().unchecked_ref()),
        ]
    }
}

/// Classifies a resized element, which is one of those in [`ViewportObserver::observe_parts`].
fn size_change_of(element: Element) -> ViewportChange {
    let matches = |selector| element.matches(selector).unwrap_or(false);
    if matches(".playground, .picture, .sequence") {
        ViewportChange::FrameSize
    } else if matches(logs::SCROLLER) {
        ViewportChange::LogsSize
    } else {
        ViewportChange::StorySize(element)
    }
}
