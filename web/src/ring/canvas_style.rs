//! The ring canvas's size in pixels, and the colors that it gets from the style sheet.

use raft_playground::layout::{Point, Ring};
use raft_playground::palette::{Shade, shades};
use raft_playground::picture::Pen;
use rustc_hash::FxHashMap;
use web_sys::{Element, HtmlElement};

use crate::ring::area_of;

pub(crate) struct CanvasStyle {
    /// The size of the canvas in its own pixels.
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// Canvas pixels per CSS pixel, and per ring unit.
    pub(crate) density: f64,
    pub(crate) unit: f64,
    /// The picture's CSS zoom factor, as in lecture mode.
    pub(crate) zoom: f64,
    /// Where the ring's origin is on the canvas.
    origin: Point,
    /// The palette in the current theme, and the position of each name in it.
    pub(crate) colors: Vec<String>,
    positions: FxHashMap<&'static str, usize>,
}

impl CanvasStyle {
    /// Reads the style of a canvas that covers `picture`. Returns `None` while `picture` has no size.
    pub(crate) fn read(canvas: &HtmlElement, picture: &Element, ring: &Ring) -> Option<CanvasStyle> {
        let (window, area) = (web_sys::window()?, area_of(picture));
        let density = window.device_pixel_ratio().max(0.1);
        let [width, height] = [area.width, area.height].map(|length| (length * density).round());
        if width < 1.0 || height < 1.0 {
            return None;
        }
        let style = window.get_computed_style(picture).ok()??;
        let value = |name: &str| style.get_property_value(name).unwrap_or_default();
        // With forced colors, the palette names system colors, which a worker cannot look up.
        let resolved = |color: String| {
            if color.starts_with('#') {
                return Some(color);
            }
            canvas.style().set_property("fill", &color).ok()?;
            window.get_computed_style(canvas).ok()??.get_property_value("fill").ok()
        };
        let colors = shades().map(|shade| resolved(value(&format!("--{}", shade.name)).trim().to_owned()));
        let width_before_zoom = js_sys::parse_float(&value("width"));
        let unit = ring.scale_in(area) * density;
        Some(CanvasStyle {
            width,
            height,
            density,
            unit,
            zoom: if width_before_zoom > 0.0 {
                area.width / width_before_zoom
            } else {
                1.0
            },
            origin: Point::new(width, height) * 0.5 - ring.frame.center() * unit,
            colors: colors.collect::<Option<_>>()?,
            positions: shades().map(|shade| shade.name).zip(0..).collect(),
        })
    }

    /// Converts a ring point to canvas pixels.
    pub(crate) fn to_pixels(&self, at: Point) -> Point {
        self.origin + at * self.unit
    }

    pub(crate) fn position(&self, shade: Shade) -> usize {
        self.positions[shade.name]
    }

    /// A pen in the renderer's format: color, width, dash length and gap length.
    pub(crate) fn pen(&self, pen: Pen, scale: f64) -> [f64; 4] {
        let [dash, gap] = pen.dashes().unwrap_or_default();
        [
            self.position(pen.color) as f64,
            pen.width.get() * scale,
            dash * scale,
            gap * scale,
        ]
    }
}
