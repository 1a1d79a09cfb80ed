//! Encodes the ring's canvas as numbers, which `element/canvas/canvas-renderer.js` draws on the main thread or in a
//! worker.
//!
//! The renderer gets its canvas first and its style next. After that, it gets each *sprite* (a small picture that it
//! draws once and then copies) before the first [`DisplayList`] that uses it.

use js_sys::{Array, Float32Array};
use playground_session::layout::Point;
use playground_session::palette::Shade;
use playground_session::picture::Pen;
use wasm_bindgen::prelude::*;
use web_sys::OffscreenCanvas;

use crate::ring::canvas_style::CanvasStyle;

#[wasm_bindgen]
extern "C" {
    /// Draws on a canvas, directly or in a web worker: both accept the same messages.
    #[derive(Clone)]
    pub(crate) type CanvasRenderer;

    #[wasm_bindgen(method, js_name = postMessage)]
    fn post(this: &CanvasRenderer, message: &JsValue);

    /// The objects in `transfer` are moved to a worker instead of being copied.
    #[wasm_bindgen(method, js_name = postMessage)]
    fn post_moving(this: &CanvasRenderer, message: &JsValue, transfer: &Array);
}

impl CanvasRenderer {
    /// Hands over the canvas to draw on.
    pub(crate) fn set_canvas(&self, canvas: &OffscreenCanvas) {
        self.post_moving(canvas, &Array::of1(canvas));
    }

    /// Sets the canvas's size and colors and discards all sprites.
    pub(crate) fn set_style(&self, style: &CanvasStyle) {
        let message = [style.width, style.height].into_iter().map(JsValue::from);
        let message: Array = message.chain(style.colors.iter().map(JsValue::from)).collect();
        self.post(&message);
    }

    /// Registers the next sprite. `drawing` holds the instructions for drawing it.
    pub(crate) fn add_sprite(&self, drawing: &JsValue) {
        self.post(drawing);
    }

    /// Clears the canvas and draws these marks.
    pub(crate) fn draw(&self, marks: &DisplayList, buffer: &mut SendBuffer) {
        self.post(&buffer.fill_with(&marks.0));
    }
}

/// Carries a display list out of WebAssembly's memory. It is reused, which is cheaper than allocating one in each
/// frame, so a renderer must draw or copy the list before it returns.
#[derive(Default)]
pub(crate) struct SendBuffer(Float32Array);

impl SendBuffer {
    fn fill_with(&mut self, numbers: &[f32]) -> Float32Array {
        let length = numbers.len() as u32;
        if self.0.length() < length {
            self.0 = Float32Array::new_with_length(length.next_power_of_two());
        }
        let used = self.0.subarray(0, length);
        used.copy_from(numbers);
        used
    }
}

/// Marks in canvas pixels, ordered back to front. Each starts with its kind, or its sprite's number, and its opacity.
#[derive(Default, PartialEq)]
pub(crate) struct DisplayList(Vec<f32>);

// The kinds of marks are negative, so that they differ from every sprite's number.
const ARC: f64 = -1.0;
const CURVE: f64 = -2.0;
const TRIANGLE: f64 = -3.0;

impl DisplayList {
    pub(crate) fn push_sprite(&mut self, number: usize, opacity: f64, top_left: Point) {
        self.push(&[number as f64, opacity, top_left.x, top_left.y]);
    }

    /// An arc that covers `share` of a circle, clockwise from the top.
    pub(crate) fn push_arc(
        &mut self,
        style: &CanvasStyle,
        pen: Pen,
        opacity: f64,
        center: Point,
        radius: f64,
        share: f64,
    ) {
        self.push(&[ARC, opacity]);
        self.push(&style.encode_pen(pen, style.unit));
        self.push_points(style, &[center]);
        self.push(&[radius * style.unit, share]);
    }

    pub(crate) fn push_curve(&mut self, style: &CanvasStyle, pen: Pen, opacity: f64, points: &[Point; 4]) {
        self.push(&[CURVE, opacity]);
        self.push(&style.encode_pen(pen, style.unit));
        self.push_points(style, points);
    }

    pub(crate) fn push_triangle(&mut self, style: &CanvasStyle, fill: Shade, opacity: f64, corners: &[Point; 3]) {
        self.push(&[TRIANGLE, opacity, style.color_index(fill) as f64]);
        self.push_points(style, corners);
    }

    fn push_points(&mut self, style: &CanvasStyle, points: &[Point]) {
        for &point in points {
            let Point { x, y } = style.to_pixels(point);
            self.push(&[x, y]);
        }
    }

    fn push(&mut self, numbers: &[f64]) {
        self.0.extend(numbers.iter().map(|&number| number as f32));
    }
}
