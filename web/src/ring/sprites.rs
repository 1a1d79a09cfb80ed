//! The cache of sprites for the ring's canvas. A *glyph* is a small group of shapes, such as a message or a log entry.
//! The [renderer](crate::ring::canvas_renderer) draws each glyph once into a bitmap, its *sprite*. Copying the sprite
//! takes a browser much less time than drawing the outlines and text in every frame.

use raft_playground::layout::{FONT_FAMILY, Point, tenths};
use raft_playground::picture::{Glyph, Label, Pen, Shape};
use rustc_hash::FxHashMap;
use serde::Serialize;

use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::canvas_style::CanvasStyle;

/// Every new label, such as a written value, needs new sprites. The cache is cleared once it holds this many.
const SPRITES_MAX: usize = 800;

#[derive(Clone, Copy)]
pub(crate) struct Sprite {
    pub(crate) number: usize,
    /// The offset from the sprite's top left corner to its centre, in whole pixels.
    pub(crate) half: Point,
}

#[derive(Default)]
pub(crate) struct Sprites {
    drawn: FxHashMap<Glyph, Sprite>,
}

impl Sprites {
    pub(crate) fn get_or_create(
        &mut self,
        glyph: &Glyph,
        style: &CanvasStyle,
        renderer: &CanvasRenderer,
    ) -> Option<Sprite> {
        if let Some(sprite) = self.drawn.get(glyph) {
            return Some(*sprite);
        }
        let (width, height) = glyph.size();
        let [x, y] = [width, height].map(|length| ((length / 2.0 + Glyph::BLEED) * style.unit).ceil());
        let sprite = Sprite {
            number: self.drawn.len(),
            half: Point::new(x, y),
        };
        let drawing = Drawing {
            half: [x, y],
            scale: style.unit,
            steps: glyph.shapes().into_iter().map(|shape| Step::of(shape, style)).collect(),
        };
        renderer.add_sprite(&serde_wasm_bindgen::to_value(&drawing).ok()?);
        self.drawn.insert(glyph.clone(), sprite);
        Some(sprite)
    }

    pub(crate) fn is_full(&self) -> bool {
        self.drawn.len() >= SPRITES_MAX
    }

    pub(crate) fn clear(&mut self) {
        self.drawn.clear();
    }
}

/// How to draw a sprite; see `Drawing` in `element/canvas-renderer.js`. Colors are positions in the palette.
#[derive(Serialize)]
struct Drawing {
    half: [f64; 2],
    /// Pixels per unit.
    scale: f64,
    steps: Vec<Step>,
}

#[derive(Serialize)]
struct Step {
    /// An SVG path, or the text to draw if there is a font.
    content: String,
    font: Option<String>,
    /// A text's centre, baseline and width. A fallback typeface is squeezed to that width. Zeros for a path.
    place: [f64; 3],
    fill: Option<usize>,
    /// The color, the width, and the lengths of a dash and a gap.
    pen: Option<[f64; 4]>,
    opacity: f64,
}

impl Step {
    fn of(shape: Shape, style: &CanvasStyle) -> Step {
        match shape {
            Shape::Path { d, fill, pen, opacity } => Step {
                content: d,
                font: None,
                place: [0.0; 3],
                fill: fill.map(|fill| style.color_index(fill)),
                pen: pen.map(|pen| style.encode_pen(pen, 1.0)),
                opacity,
            },
            Shape::Label(label) => {
                let weight = if label.font.is_bold { 700 } else { 400 };
                let size = tenths(label.font.size());
                Step {
                    font: Some(format!("{weight} {size}px {FONT_FAMILY}")),
                    place: [label.center.x, label.baseline(), label.width()],
                    fill: Some(style.color_index(label.color)),
                    pen: label
                        .halo
                        .map(|halo| style.encode_pen(Pen::new(halo, Label::HALO_WIDTH), 1.0)),
                    opacity: 1.0,
                    content: label.text,
                }
            }
        }
    }
}
