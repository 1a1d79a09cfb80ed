//! How the canvas of the ring looks: its size in pixels, and the colours and sizes that the style sheet gives it.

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
    /// How many times the style sheet enlarges the picture, as in lecture mode.
    pub(crate) zoom: f64,
    /// How many times larger than in `glyph.rs` messages are.
    pub(crate) shapes: f64,
    /// The size of the letters on messages, in units of the ring.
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
    /// Reads the style of a canvas in the centre of `picture`. It has to show what is up to [`SERVER_EXTENT`] from a server, or
    /// everything. Returns `None` while it has no size.
    pub(crate) fn read(canvas: &HtmlCanvasElement, picture: &Element, ring: Option<&Ring>) -> Option<CanvasStyle> {
        let window = web_sys::window()?;
        let area = picture.get_bounding_client_rect();
        let density = window.device_pixel_ratio().max(0.1);
        let css_unit = (area.width() / RING_WIDTH).min(area.height() / RING_HEIGHT);
        // Shapes are larger on a small screen.
        let around = SERVER_EXTENT / css_unit.min(1.0);
        let Point { x, y } = ring.map_or(HALF_SIZE, |ring| ring.extent(around));
        // An even number of pixels less than the area, so that its pixels are those of the screen.
        let [width, height] = [(area.width(), x), (area.height(), y)].map(|(length, half)| {
            let length = (length * density).round();
            length - 2.0 * (length / 2.0 - half * css_unit * density).floor()
        });
        if width < 1.0 || height < 1.0 {
            return None;
        }
        // The width before it is enlarged.
        let width_before = window.get_computed_style(picture).ok()??.get_property_value("width");
        let width_before = js_sys::parse_float(&width_before.unwrap_or_default());
        let style = window.get_computed_style(canvas).ok()??;
        let value = |name: &str| style.get_property_value(name).unwrap_or_default();
        // Reads a length, too. The browser does it, see `numbers.rs`.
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
            colours: COLOURS.iter().map(|name| value(name).trim().to_owned()).collect(),
        })
    }

    /// Where a point of the ring is on the canvas, to a fraction of a pixel.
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
