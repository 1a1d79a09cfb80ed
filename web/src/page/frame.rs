//! Measures the playground and its pictures, and switches full screen on and off.
//!
//! [`measure`] returns a [`Frame`], the layout that fits the playground's size. It also sets the custom properties that
//! the style sheets need. Two of them are zoom factors: `--text` follows the reader's browser font size, and `--zoom`
//! enlarges everything in lecture mode.

use js_sys::{Function, Promise, Reflect};
use playground_session::layout::Frame;
use playground_session::model::example::Stop;
use playground_session::model::{Scene, prose};
use playground_session::picture::poster;
use playground_session::picture::sequence::Heights;
use playground_text::Locale;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;

use crate::ui::dom::{self, set_css_number};

/// In lecture mode, no text may be smaller than this fraction of the height.
const LECTURE_FONT_SHARE_MIN: f64 = 0.018;
/// The smallest font size in the guide and the buttons, in pixels.
const SMALLEST_FONT_PX: f64 = 13.0;
/// The ring's smallest text is 11 pixels high, so in lecture mode the ring is laid out for a smaller area and then
/// enlarged. That allows for a layout that shrinks the ring a little to make room for its clients.
const LECTURE_RING_ZOOM: f64 = SMALLEST_FONT_PX / 11.0 / 0.94;
/// Zoomed parts keep at least a phone's width; any less would clip words.
const LECTURE_WIDTH_PX: f64 = 390.0;

/// The browsers' default font size.
const DEFAULT_FONT_PX: f64 = 16.0;
/// The smallest width and height that the layout supports: a small phone, upright and on its side.
const UPRIGHT_MIN_PX: (f64, f64) = (320.0, 568.0);
const SIDEWAYS_MIN_PX: (f64, f64) = (600.0, 320.0);

/// The playground's classes that `height.css` depends on.
const SIZING_CLASSES: [&str; 9] = [
    "article",
    "as-figure",
    "with-panel",
    "has-ring",
    "has-logs",
    "has-sequence",
    "has-time",
    "has-steps",
    "has-table-key",
];

/// Chooses the layout for the playground's current size, and updates the style sheets' custom properties.
pub(crate) fn measure(root: &Element, scene: &Scene, is_lecture: bool) -> Frame {
    // This changes the size in CSS pixels, so it must come before measuring.
    apply_browser_font_size(root);
    let (width, height) = dom::layout_size(root);
    let servers = scene.seats();
    let zoom = lecture_zoom(width, height);
    set_css_number(root, "--zoom", zoom);
    // The timeline has a lane for each server, and room for those that an example adds later.
    set_css_number(root, "--lanes", servers as f64);
    reserve_height(root, scene);

    if is_lecture {
        Frame::for_audience(width, height, servers, zoom)
    } else {
        Frame::of(width, height, servers)
    }
}

/// The zoom in lecture mode. At a height of 1080px, the smallest text must grow from 13px to 19.4px: a zoom of 1.5.
fn lecture_zoom(width: f64, height: f64) -> f64 {
    let wanted = height * LECTURE_FONT_SHARE_MIN / SMALLEST_FONT_PX;
    let largest = width / LECTURE_WIDTH_PX;
    wanted.min(largest).max(1.0)
}

/// Tells `height.css` how many rows the log table has, and how many servers the ring must have room for.
fn reserve_height(root: &Element, scene: &Scene) {
    if let Some(container) = sized_box(root) {
        set_css_number(&container, "--rows", scene.table_rows() as f64);
        let _ = container.set_attribute("data-seats", &scene.seats().to_string());
    }
}

/// Copies the [`SIZING_CLASSES`] to `data-layout`, because `:has()` would restyle everything after each render.
/// Call this before anything is measured, or the browser has to style the playground twice.
pub(crate) fn copy_layout(root: &Element) {
    let Some(container) = sized_box(root) else { return };
    let classes = root.class_name();
    let sizing_classes: Vec<_> = classes
        .split(' ')
        .filter(|name| SIZING_CLASSES.contains(name))
        .collect();
    let layout = sizing_classes.join(" ");
    if container.get_attribute("data-layout").as_ref() != Some(&layout) {
        let _ = container.set_attribute("data-layout", &layout);
    }
}

/// Tells `height.css` how tall the sequence diagram is, if that is known.
pub(crate) fn set_sequence_height(root: &Element, heights: Option<Heights>) {
    /// The diagram's margins.
    const MARGINS_PX: f64 = 12.0;
    const HEIGHT_MIN: f64 = 180.0;
    const HEIGHT_MAX: f64 = 720.0;
    let Some(container) = sized_box(root) else {
        return;
    };
    let preferred = heights.map(|heights| heights.comfortable.clamp(HEIGHT_MIN, HEIGHT_MAX) + MARGINS_PX);
    // `sequence_size` subtracts a pixel.
    let whole = heights.map(|heights| heights.tight + 1.0);
    for (name, height) in [("--sequence-pixels", preferred), ("--whole-sequence-pixels", whole)] {
        match height {
            Some(height) => set_css_number(&container, name, height.ceil()),
            None => drop(container.style().remove_property(name)),
        }
    }
}

/// Tells `figure.css` how much room the open example's image has for its captions.
pub(crate) fn set_caption_room(root: &Element, scene: &Scene, locale: Locale) {
    let stops = scene.example.as_ref().map_or(&[][..], |open| &open.example.stops);
    let caption = |stop: &Stop| prose::spans(&stop.text, locale.names);
    let choices = |stop: &Stop| stop.choices().map(|(choices, _)| choices.to_vec()).unwrap_or_default();
    let captions: Vec<_> = stops.iter().map(caption).collect();
    let choices: Vec<_> = stops.iter().map(choices).collect();
    let room = poster::caption_room(&captions, &choices, poster::WIDTH);
    set_css_number(root, "--poster-caption-pixels", room);
}

/// The element's box around the playground, which reserves its height.
fn sized_box(root: &Element) -> Option<HtmlElement> {
    let found = root.closest(".sized-box").ok()??;
    Some(found.unchecked_into())
}

/// Sets `--text` from the reader's browser font size: 24px instead of 16px gives a zoom of 1.5. The zoom is limited so
/// that the layout keeps a small phone's worth of space. Returns `None` if the styles cannot be read.
///
/// Sizes in `rem` would not work, because they follow the host page's font size and can leave the buttons too small.
fn apply_browser_font_size(root: &Element) -> Option<()> {
    let mount = root.parent_element()?;
    let style = web_sys::window()?.get_computed_style(&mount).ok()??;
    let number = |name| style.get_property_value(name).map(|value| js_sys::parse_float(&value));
    let wanted = number("font-size").ok()? / DEFAULT_FONT_PX;
    let current = number("--text").ok()?;
    let (width, height) = dom::layout_size(root);
    // The measured size is in zoomed pixels, so multiplying it by the current zoom gives the real size.
    let real_width = width * current;
    let real_height = height * current;
    let zoom_max = |(width_min, height_min): (f64, f64)| f64::min(real_width / width_min, real_height / height_min);
    let largest_zoom = zoom_max(UPRIGHT_MIN_PX).max(zoom_max(SIDEWAYS_MIN_PX));
    // Not `clamp`, because `largest_zoom` can be less than 1.
    set_css_number(&mount, "--text", wanted.min(largest_zoom).max(1.0));
    Some(())
}

/// The width and height for which the ring is laid out, unless it is hidden.
pub(crate) fn ring_size(root: &Element, is_lecture: bool) -> Option<(f64, f64)> {
    let picture = root.query_selector(".picture").ok()??;
    let (width, height) = (picture.client_width(), picture.client_height());
    let zoom = if is_lecture { LECTURE_RING_ZOOM } else { 1.0 };
    (width > 0 && height > 0).then(|| (f64::from(width) / zoom, f64::from(height) / zoom))
}

/// The size for which the sequence diagram is laid out, unless it is hidden.
pub(crate) fn sequence_size(root: &Element) -> Option<(f64, f64)> {
    let scroller = root.query_selector(".sequence").ok()??;
    let (width, height) = (scroller.client_width(), scroller.client_height());
    // Subtract a pixel: the browser may have rounded the size up, and any overflow would add a scrollbar.
    (width > 0).then(|| (f64::from(width - 1), f64::from(height - 1)))
}

/// The width of the picture and the row of actions below it, unless the layout has no stage.
pub(crate) fn stage_width(root: &Element) -> Option<f64> {
    let stage = root.query_selector(".stage").ok()??;
    Some(f64::from(stage.client_width()))
}

/// Enters or exits full screen, if the browser allows it.
pub(crate) fn set_full_screen(root: &Element, is_wanted: bool) {
    if is_wanted {
        if let Some(promise) = request_full_screen(root) {
            // Lecture mode is useful even if full screen is refused.
            spawn_local(async {
                let _ = JsFuture::from(promise).await;
            });
        }
    } else if is_full_screen(root)
        && let Some(document) = root.owner_document()
    {
        document.exit_fullscreen();
    }
}

/// Returns the browser's promise, which `web_sys` would drop. Older browsers return none.
fn request_full_screen(root: &Element) -> Option<Promise> {
    let request: Function = Reflect::get(root, &"requestFullscreen".into()).ok()?.dyn_into().ok()?;
    request.call0(root).ok()?.dyn_into().ok()
}

fn is_full_screen(root: &Element) -> bool {
    root.matches(":fullscreen").unwrap_or(false)
}

/// Whether the playground has exited full screen since the last call. Stores the current state in an attribute of
/// `root` for the next call.
pub(crate) fn has_left_full_screen(root: &Element) -> bool {
    const WAS_FULL: &str = "data-full-screen";
    let is_full = is_full_screen(root);
    let was_full = root.has_attribute(WAS_FULL);
    let _ = root.toggle_attribute_with_force(WAS_FULL, is_full);
    was_full && !is_full
}
