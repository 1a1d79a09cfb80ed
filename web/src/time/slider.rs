//! The time slider's input: converts pointer positions and keys to seeks. `lanes.rs` renders the slider.
//!
//! The slider runs from time zero at its left edge to `span_us` at its right. The keys move relative to the current
//! time, which they read from the slider's `aria-valuenow`, in milliseconds.

use std::rc::Rc;

use playground_session::layout::{self, mark_at, share, time_at};
use playground_session::model::{Lane, Mark};
use playground_session::session::Action;
use playground_text::{Locale, controls};
use web_sys::Element;
use yew::prelude::*;

use crate::time::seek_gesture::{self, Gesture};
use crate::ui::{Intent, Ui, dom};

/// A click within this distance of a mark seeks to that mark.
const REACH_PX: f64 = 12.0;
/// How many presses of an arrow key, and of Page Up, cross the whole slider.
const ARROW_STEPS: u64 = 200;
const PAGE_STEPS: u64 = 20;
/// Server IDs start at 1.
const NO_SERVER: u64 = 0;

/// The slider's key listener. A key that seeks also pauses playback.
pub(super) fn seek_by_key(span_us: u64, ui: &Ui) -> Callback<KeyboardEvent> {
    let sender = ui.clone();
    ui.on_some(move |event: KeyboardEvent| {
        let us = time_for_key(&slider_of(&event)?, &event, span_us)?;
        sender.send(Action::Pause);
        dom::consume(&event);
        Some(Intent::SeekInSlices(us))
    })
}

/// The listener for all pointer events on the slider. A press near a mark snaps to it.
pub(super) fn seek_to_pointer(lanes: &[Lane], marks: &Rc<[Mark]>, span_us: u64, ui: &Ui) -> Callback<PointerEvent> {
    let servers: Vec<u64> = lanes.iter().map(|lane| lane.server).collect();
    let marks = Rc::clone(marks);
    let sender = ui.clone();
    ui.on_some(move |event: PointerEvent| {
        let slider = slider_of(&event)?;
        let area = dom::bounds(&slider);
        let x_fraction = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        show_time_under_pointer(&slider, x_fraction, span_us, sender.locale);

        let gesture = seek_gesture::track_pointer(&slider, &event)?;
        // Seeking pauses playback, or the chosen moment would pass immediately.
        if gesture != Gesture::Drag {
            sender.send(Action::Pause);
        }

        let mut us = time_at(x_fraction, span_us);
        if gesture == Gesture::Press {
            let server = server_under_pointer(&slider, &event, &servers)?;
            let reach_us = (REACH_PX / area.width().max(1.0) * span_us as f64) as u64;
            us = mark_at(&marks, server, us, reach_us).map_or(us, |mark| mark.at_us);
        }
        Some(Intent::SeekInSlices(us))
    })
}

/// The server whose lane is under the pointer, or `NO_SERVER` below the last lane.
fn server_under_pointer(slider: &Element, event: &PointerEvent, servers: &[u64]) -> Option<u64> {
    let lanes = dom::bounds(&dom::find(slider, ".past")?);
    // The style sheet scales the lanes, so their height has to be measured.
    let y_fraction = (f64::from(event.client_y()) - lanes.top()) / lanes.height().max(1.0);
    let row = y_fraction * servers.len() as f64;
    Some(servers.get(row.max(0.0) as usize).copied().unwrap_or(NO_SERVER))
}

/// The slider that received the event.
fn slider_of(event: &Event) -> Option<Element> {
    dom::closest(event, ".lanes")
}

fn show_time_under_pointer(slider: &Element, x_fraction: f64, span_us: u64, locale: Locale) {
    let Ok(Some(pointed)) = slider.query_selector(".pointed") else {
        return;
    };
    let us = time_at(x_fraction, span_us);
    let _ = pointed.set_attribute("x", &percent(us, span_us));
    // In the slider's right half, the class `late` moves the label to the left of its line.
    let _ = pointed.set_attribute("class", if x_fraction > 0.5 { "pointed late" } else { "pointed" });
    if let Some(text) = pointed.last_element_child() {
        dom::write_text(&text, &controls::seconds(us).text(locale));
    }
}

/// The simulated time that a key seeks to.
fn time_for_key(slider: &Element, event: &KeyboardEvent, span_us: u64) -> Option<u64> {
    if dom::has_modifier(event) {
        return None;
    }
    let now_us = slider.get_attribute("aria-valuenow")?.parse::<u64>().ok()? * 1_000;
    let step = span_us / ARROW_STEPS;
    let page = span_us / PAGE_STEPS;
    match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => Some(now_us.saturating_sub(step)),
        "ArrowRight" | "ArrowUp" => Some(now_us + step),
        // In lecture mode, these keys come from the presenter's remote.
        "PageDown" | "PageUp" if dom::is_inside(slider, ".lecture") => None,
        "PageDown" => Some(now_us.saturating_sub(page)),
        "PageUp" => Some(now_us + page),
        "Home" => Some(0),
        "End" => Some(span_us),
        _ => None,
    }
}

/// The position of a time on the slider.
pub(super) fn percent(us: u64, span_us: u64) -> String {
    layout::percent(share(us, 0, span_us), 1.0)
}
