//! An element of the document that shows the time, such as the clock or the timeline's cursor.
//!
//! Yew renders these elements without their values. The painter decides when each is due, and [`MovingElement::write`]
//! then updates its text, its attributes or its position. A position is set by seeking a [`ScrubbedAnimation`].

use std::fmt::Write as _;

use playground_session::layout::share;
use playground_session::model::Scene;
use playground_session::picture::Picture;
use playground_text::{Locale, controls};
use web_sys::Element;

use crate::page::scrubbed_animation::{AnimationProgress, Keyframe, ScrubbedAnimation};
use crate::ui::dom;

/// The time to show, in simulated microseconds.
#[derive(Clone, Copy)]
pub(crate) struct PaintTime {
    /// The position of the cursor.
    pub(crate) us: u64,
    /// The latest time that has been simulated.
    pub(crate) end_us: u64,
}

pub(super) struct MovingElement {
    element: Element,
    pub(super) kind: MovingKind,
    /// The last value written, to skip redundant writes. `None` forces a write in the next frame.
    value: Option<WrittenValue>,
    /// Set only for the kinds that have [`keyframes`].
    animation: Option<ScrubbedAnimation>,
}

/// The kind of a moving element. A variant that belongs to a server holds the server's index in the scene.
#[derive(Clone, Copy)]
pub(super) enum MovingKind {
    Countdown(usize),
    Clock,
    LanesCursor,
    /// Covers the time in the lanes that has not been simulated yet.
    LanesFuture,
    Slider,
}

/// A value, rounded to the precision at which it is written to the DOM.
#[derive(Clone, Copy, PartialEq)]
enum WrittenValue {
    Milliseconds(u64),
    /// The time of an animation.
    AnimationProgress(AnimationProgress),
}

impl MovingElement {
    /// Starts tracking `element`. If it is among the last render's `old_elements`, its value and animation carry over.
    pub(super) fn new(element: Element, kind: MovingKind, old_elements: &mut [MovingElement]) -> MovingElement {
        let old = old_elements.iter_mut().find(|moving| moving.element == element);
        let value = old.as_ref().and_then(|moving| moving.value);
        let old_animation = old.and_then(|moving| moving.animation.take());
        let animation = match keyframes(kind) {
            Some(keyframes) => old_animation.or_else(|| ScrubbedAnimation::new(&element, &keyframes)),
            None => None,
        };
        MovingElement {
            element,
            kind,
            value,
            animation,
        }
    }

    /// Forgets the last value, so that the element is written even if it is not due.
    pub(super) fn invalidate(&mut self) {
        self.value = None;
    }

    pub(super) fn needs_write(&self) -> bool {
        self.value.is_none()
    }

    /// Makes the element show this time. `buffer` is scratch space for formatting.
    pub(super) fn write(&mut self, scene: &Scene, locale: Locale, now: PaintTime, buffer: &mut String) {
        let now_ms = now.us / 1_000;
        match self.kind {
            MovingKind::Countdown(index) => {
                if let Some(text) = Picture::countdown(&scene.servers[index], now.us, 1) {
                    self.value = Some(WrittenValue::Milliseconds(now_ms));
                    dom::write_text(&self.element, &text.text(locale));
                }
            }
            MovingKind::Clock => {
                let has_changed = self.replace_value(WrittenValue::Milliseconds(now_ms));
                if has_changed {
                    dom::write_text(&self.element, &controls::seconds(now.us).text(locale));
                }
            }
            MovingKind::LanesCursor => self.seek(share(now.us, 0, scene.span_us)),
            MovingKind::LanesFuture => self.seek(share(now.end_us, 0, scene.span_us)),
            MovingKind::Slider => {
                let has_changed = self.replace_value(WrittenValue::Milliseconds(now_ms));
                if has_changed {
                    self.set_attribute("aria-valuenow", buffer, format_args!("{now_ms}"));
                    let spoken = spoken_time(scene, now.us, locale);
                    self.set_attribute("aria-valuetext", buffer, format_args!("{spoken}"));
                }
            }
        }
    }

    /// Positions the element by seeking its animation to `progress`, from 0 to 1.
    fn seek(&mut self, progress: f64) {
        let step = AnimationProgress::at(progress);
        let has_changed = self.replace_value(WrittenValue::AnimationProgress(step));
        if has_changed && let Some(animation) = &self.animation {
            animation.seek(step);
        }
    }

    /// Remembers the value to write. Returns whether it differs from the last one.
    fn replace_value(&mut self, value: WrittenValue) -> bool {
        self.value.replace(value) != Some(value)
    }

    fn set_attribute(&self, name: &str, buffer: &mut String, value: std::fmt::Arguments<'_>) {
        buffer.clear();
        let _ = buffer.write_fmt(value);
        let _ = self.element.set_attribute(name, buffer);
    }
}

/// The slider's value for screen readers: the time and, while paused, the latest event.
fn spoken_time(scene: &Scene, now_us: u64, locale: Locale) -> String {
    let mut spoken = controls::seconds_of(now_us, scene.span_us / 1_000).text(locale);
    let latest = scene.story.iter().find(|line| line.at_us <= now_us);
    if !scene.playing
        && let Some(line) = latest
    {
        spoken = spoken + locale.lang.comma() + &line.what.text(locale);
    }
    spoken
}

/// The keyframes of an element that is positioned by an animation.
fn keyframes(kind: MovingKind) -> Option<[Keyframe; 2]> {
    let from_to = |from: &str, to: &str| {
        [(0.0, from), (1.0, to)].map(|(offset, transform)| Keyframe {
            offset,
            transform: transform.to_owned(),
        })
    };
    match kind {
        MovingKind::LanesCursor => Some(from_to("translateX(0%)", "translateX(100%)")),
        MovingKind::LanesFuture => Some(from_to("scaleX(1)", "scaleX(0)")),
        _ => None,
    }
}
