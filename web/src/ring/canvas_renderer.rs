//! Encodes the ring's canvas as numbers, which `element/canvas-renderer.js` draws on the main thread or in a worker.

use js_sys::{Array, Float32Array};
use raft_playground::layout::Point;
use wasm_bindgen::prelude::*;
use web_sys::{ImageBitmap, OffscreenCanvas};

use crate::ring::canvas_style::{CanvasStyle, Colour};

#[wasm_bindgen]
extern "C" {
    /// Draws on a canvas, directly or in a web worker: both accept the same messages.
    #[derive(Clone)]
    pub(crate) type CanvasRenderer;

    /// The objects in `transfer` are moved to a worker instead of being copied.
    #[wasm_bindgen(method, js_name = postMessage)]
    fn post(this: &CanvasRenderer, message: &JsValue, transfer: &Array);
}

impl CanvasRenderer {
    /// Hands over the canvas to draw on.
    pub(crate) fn take(&self, canvas: &OffscreenCanvas) {
        self.post(canvas, &Array::of1(canvas));
    }

    /// Sets the canvas's size and colours, and discards all sprites.
    pub(crate) fn set_style(&self, style: &CanvasStyle) {
        let message = [style.width, style.height].into_iter().map(JsValue::from);
        let message: Array = message.chain(style.colours().iter().map(JsValue::from)).collect();
        self.post(&message, &Array::new());
    }

    /// Registers the next sprite.
    pub(crate) fn add(&self, picture: &ImageBitmap) {
        self.post(picture, &Array::of1(picture));
    }

    /// Clears the canvas and draws these marks.
    pub(crate) fn draw(&self, marks: &Marks) {
        let marks = Float32Array::from(&marks.0[..]);
        self.post(&marks, &Array::of1(&marks.buffer()));
    }
}

/// Marks in canvas pixels, ordered back to front.
#[derive(Default, PartialEq)]
pub(crate) struct Marks(Vec<f32>);

impl Marks {
    /// A sprite, given by its number and its top left corner.
    pub(crate) fn picture(&mut self, number: usize, at: Point, opacity: f64) {
        self.push(number as f64, at, [opacity, 0.0, 0.0], Colour::Ink);
    }

    /// An arc that covers `share` of a circle, clockwise from the top.
    pub(crate) fn arc(&mut self, at: Point, [radius, share, width]: [f64; 3], colour: Colour) {
        self.push(-1.0, at, [radius, share, width], colour);
    }

    /// A dotted line.
    pub(crate) fn line(&mut self, from: Point, to: Point, width: f64, colour: Colour) {
        self.push(-2.0, from, [to.x, to.y, width], colour);
    }

    fn push(&mut self, what: f64, at: Point, [a, b, width]: [f64; 3], colour: Colour) {
        let numbers = [what, at.x, at.y, a, b, width, f64::from(colour as u8)];
        self.0.extend(numbers.map(|number| number as f32));
    }
}
