//! The example that a link points to, as `link-parser.js` has parsed it.

use wasm_bindgen::prelude::*;

use crate::app::examples::Position;

#[wasm_bindgen]
extern "C" {
    /// See `Target` in `web.d.ts`.
    pub type Target;

    #[wasm_bindgen(method, getter)]
    pub(super) fn id(this: &Target) -> String;
    /// The example's step, counted from 1.
    #[wasm_bindgen(method, getter)]
    fn step(this: &Target) -> f64;
    /// A time after that step, in microseconds.
    #[wasm_bindgen(method, getter)]
    fn at(this: &Target) -> Option<f64>;
    /// An encoded attempt at a puzzle.
    #[wasm_bindgen(method, getter)]
    fn proof(this: &Target) -> Option<String>;
    /// The question to answer first, counted from 1.
    #[wasm_bindgen(method, getter)]
    fn question(this: &Target) -> Option<f64>;
}

impl Target {
    /// Where in the example the link opens.
    pub(super) fn position(&self) -> Position {
        let question_index = self.question().and_then(|number| (number as usize).checked_sub(1));
        Position::new(self.step() as usize, self.at(), self.proof()).answering(question_index)
    }
}
