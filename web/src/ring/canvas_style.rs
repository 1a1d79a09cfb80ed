//! The ring canvas's size in pixels, and the colors that it gets from the style sheet.

use playground_session::layout::{Point, Rect, Ring};
use playground_session::palette::{Shade, shades};
use playground_session::picture::Pen;
use rustc_hash::FxHashMap;
use web_sys::{Element, HtmlElement};

use crate::ring::area_of;
use crate::ui::dom;

pub(crate) struct CanvasStyle {
    /// The size of the canvas in its own pixels.
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// Canvas pixels per CSS pixel.
    pub(crate) density: f64,
    /// Canvas pixels per ring unit, the unit in which the picture is laid out.
    pub(crate) unit: f64,
    /// How much the picture is enlarged, by lecture mode or by the host page.
    pub(crate) zoom: f64,
    /// Where the ring's origin is on the canvas.
    origin: Point,
    /// The palette in the current theme, as CSS colors.
    pub(crate) colors: Vec<String>,
    /// Each color's index in `colors`, by name.
    color_indexes: FxHashMap<&'static str, usize>,
}

impl CanvasStyle {
    /// Reads the style of a canvas that covers `picture`. Returns `None` while `picture` has no size.
    pub(crate) fn read(canvas: &HtmlElement, picture: &Element, ring: &Ring) -> Option<CanvasStyle> {
        let density = density();
        let zoom = dom::scale(picture);
        let (css_width, css_height) = dom::layout_size(picture);
        let area = Rect::new(0.0, 0.0, css_width * zoom, css_height * zoom);
        let [width, height] = [area.width, area.height].map(|length| (length * density).round());
        if width < 1.0 || height < 1.0 {
            return None;
        }

        let unit = ring.scale_in(area) * density;
        Some(CanvasStyle {
            width,
            height,
            density,
            unit,
            zoom,
            origin: Point::new(width, height) * 0.5 - ring.frame.center() * unit,
            colors: read_colors(canvas, picture)?,
            color_indexes: shades().map(|shade| shade.name).zip(0..).collect(),
        })
    }

    /// Whether the canvas still has one pixel for each screen pixel of `picture`.
    pub(crate) fn is_sharp_on(&self, picture: &Element) -> bool {
        let density = density();
        density == self.density && (area_of(picture).width * density - self.width).abs() < 1.0
    }

    /// Converts a ring point to canvas pixels.
    pub(crate) fn to_pixels(&self, at: Point) -> Point {
        self.origin + at * self.unit
    }

    pub(crate) fn color_index(&self, shade: Shade) -> usize {
        self.color_indexes[shade.name]
    }

    /// A pen in the renderer's format: color, width, dash length and gap length.
    pub(crate) fn encode_pen(&self, pen: Pen, scale: f64) -> [f64; 4] {
        let [dash, gap] = pen.dashes().unwrap_or_default();
        [
            self.color_index(pen.color) as f64,
            pen.width.get() * scale,
            dash * scale,
            gap * scale,
        ]
    }
}

/// The palette's colors, from the custom properties of `picture`.
fn read_colors(canvas: &HtmlElement, picture: &Element) -> Option<Vec<String>> {
    let window = web_sys::window()?;
    let style = window.get_computed_style(picture).ok()??;
    let mut colors = Vec::new();
    for shade in shades() {
        let value = style
            .get_property_value(&format!("--{}", shade.name))
            .unwrap_or_default();
        let color = value.trim();
        if color.starts_with('#') {
            colors.push(color.to_owned());
            continue;
        }
        // With forced colors, the palette names system colors, which a worker cannot look up. Setting a property and
        // reading it back makes the browser resolve the name.
        canvas.style().set_property("fill", color).ok()?;
        let computed = window.get_computed_style(canvas).ok()??;
        colors.push(computed.get_property_value("fill").ok()?);
    }
    Some(colors)
}

/// Screen pixels per CSS pixel. The result is never zero, so it can be a divisor.
fn density() -> f64 {
    web_sys::window().map_or(1.0, |window| window.device_pixel_ratio().max(0.1))
}
