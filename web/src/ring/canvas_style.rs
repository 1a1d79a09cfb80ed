//! The ring canvas's size in pixels, and the colours and sizes that it gets from the style sheet.

use raft_playground::collect::Collect;
use raft_playground::layout::{MESSAGE_REACH, Point, RING_HEIGHT, RING_WIDTH, Ring};
use web_sys::{Element, HtmlCanvasElement};

/// The length of the smallest message shape, in ring units.
const SHAPE_LENGTH_MIN: f64 = 12.0;
/// Its minimum length on screen.
const SHAPE_PX_MIN: f64 = 13.0;

/// How far a server's timer and passing messages reach from its centre.
const SERVER_EXTENT: f64 = 50.0;
const HALF_SIZE: Point = Point {
    x: RING_WIDTH / 2.0,
    y: RING_HEIGHT / 2.0,
};

pub(crate) struct CanvasStyle {
    /// The size of the canvas in its own pixels.
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// Canvas pixels per CSS pixel, and per ring unit.
    pub(crate) density: f64,
    pub(crate) unit: f64,
    /// CSS pixels per ring unit.
    pub(crate) css_unit: f64,
    /// The picture's CSS zoom factor, as in lecture mode.
    pub(crate) zoom: f64,
    /// The scale of messages relative to their size in `glyph.rs`.
    pub(crate) shapes: f64,
    /// The font size on messages, in ring units.
    pub(crate) letters: f64,
    pub(crate) font: String,
    /// In the order of [`Colour`].
    colours: Vec<String>,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Colour {
    Ink,
    Muted,
    Panel,
    Stage,
    Link,
    Good,
    Bad,
}

/// The custom properties of the colours.
const COLOURS: [&str; 7] = ["--ink", "--muted", "--panel", "--stage", "--link", "--good", "--bad"];

impl CanvasStyle {
    /// Reads the style of a canvas centred in `picture`. Given a `ring`, the canvas only extends [`SERVER_EXTENT`]
    /// beyond the servers; otherwise it covers the whole picture. Returns `None` while it has no size.
    pub(crate) fn read(canvas: &HtmlCanvasElement, picture: &Element, ring: Option<&Ring>) -> Option<CanvasStyle> {
        let window = web_sys::window()?;
        let area = picture.get_bounding_client_rect();
        let density = window.device_pixel_ratio().max(0.1);
        let css_unit = (area.width() / RING_WIDTH).min(area.height() / RING_HEIGHT);
        // Shapes are larger on a small screen.
        let around = SERVER_EXTENT / css_unit.min(1.0);
        let Point { x, y } = ring.map_or(HALF_SIZE, |ring| ring.extent(around));
        // Trim an even number of pixels from the area, so that the centred canvas stays aligned with screen pixels.
        let [width, height] = [(area.width(), x), (area.height(), y)].map(|(length, half)| {
            let length = (length * density).round();
            length - 2.0 * (length / 2.0 - half * css_unit * density).floor()
        });
        if width < 1.0 || height < 1.0 {
            return None;
        }
        // The width before CSS zoom.
        let width_before = window.get_computed_style(picture).ok()??.get_property_value("width");
        let width_before = js_sys::parse_float(&width_before.unwrap_or_default());
        let style = window.get_computed_style(canvas).ok()??;
        let value = |name: &str| style.get_property_value(name).unwrap_or_default();
        // `parseFloat` also accepts lengths such as `13px`, and keeps Rust's float parser out of the download.
        let number = |name: &str| Some(js_sys::parse_float(&value(name))).filter(|number| number.is_finite());
        let larger = number("stroke-width").unwrap_or(1.0);
        Some(CanvasStyle {
            width,
            height,
            density,
            unit: css_unit * density,
            css_unit,
            zoom: if width_before > 0.0 {
                area.width() / width_before
            } else {
                1.0
            },
            shapes: larger.max(SHAPE_PX_MIN / SHAPE_LENGTH_MIN / css_unit),
            letters: number("font-size").unwrap_or(12.0),
            font: value("font-family"),
            colours: COLOURS.iter().map(|name| value(name).trim().to_owned()).collect_vec(),
        })
    }

    /// Converts a ring point to canvas pixels, rounded to `1 / steps_per_pixel`.
    pub(crate) fn to_pixels(&self, at: Point, steps_per_pixel: f64) -> Point {
        let round = |at: f64| (at * steps_per_pixel).round() / steps_per_pixel;
        Point {
            x: round(self.width / 2.0 + (at.x - RING_WIDTH / 2.0) * self.unit),
            y: round(self.height / 2.0 + (at.y - RING_HEIGHT / 2.0) * self.unit),
        }
    }

    /// The hit radius of a message in ring units, at least `px_min` CSS pixels.
    pub(crate) fn reach(&self, px_min: f64) -> f64 {
        MESSAGE_REACH.max(px_min / self.css_unit)
    }

    pub(crate) fn colour(&self, colour: Colour) -> &str {
        &self.colours[colour as usize]
    }

    /// In the order of [`Colour`].
    pub(crate) fn colours(&self) -> &[String] {
        &self.colours
    }
}
