//! The cache of sprites for the ring's canvas. A *glyph* is a small group of shapes, such as a message or a log entry.
//! The [renderer](crate::ring::canvas_renderer) draws each glyph once into a bitmap, its *sprite*. Copying the sprite
//! takes a browser much less time than drawing the outlines and text in every frame.
//!
//! The bitmaps live in the renderer, which is written in JavaScript. This module sends it a [`Drawing`] for each new
//! glyph and remembers the sprite's number. Glyphs are measured in the ring's layout units, and sprites in pixels.

use playground_session::layout::{FONT_FAMILY, Point, tenths};
use playground_session::picture::{Glyph, Label, Pen, Shape};
use rustc_hash::FxHashMap;
use serde::Serialize;

use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::canvas_style::CanvasStyle;

/// Every new label, such as a written value, needs new sprites. The cache is cleared once it holds this many.
const SPRITES_MAX: usize = 800;
/// Pens stay in layout units, because the renderer scales the whole drawing.
const PEN_SCALE: f64 = 1.0;

#[derive(Clone, Copy)]
pub(crate) struct Sprite {
    /// Identifies the bitmap. Sprites are numbered from 0, in the order in which they are sent to the renderer.
    pub(crate) number: usize,
    /// The offset from the sprite's top left corner to its centre, in whole pixels.
    pub(crate) half: Point,
}

#[derive(Default)]
pub(crate) struct Sprites {
    drawn: FxHashMap<Glyph, Sprite>,
}

impl Sprites {
    /// Returns a glyph's sprite, and has the renderer draw it if it is new. `None` if the drawing cannot be serialized.
    pub(crate) fn get_or_create(
        &mut self,
        glyph: &Glyph,
        style: &CanvasStyle,
        renderer: &CanvasRenderer,
    ) -> Option<Sprite> {
        if let Some(sprite) = self.drawn.get(glyph) {
            return Some(*sprite);
        }

        // The bitmap has a margin on each side, because outlines stick out of the glyph's bounds.
        let (width, height) = glyph.size();
        let [half_width, half_height] =
            [width, height].map(|length| ((length / 2.0 + Glyph::BLEED) * style.unit).ceil());
        let sprite = Sprite {
            number: self.drawn.len(),
            half: Point::new(half_width, half_height),
        };
        let drawing = Drawing {
            half: [half_width, half_height],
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

/// How to draw a sprite; see `Drawing` in `element/canvas/canvas-renderer.js`. Colors are positions in the palette.
#[derive(Serialize)]
struct Drawing {
    /// Half of the bitmap's width and height, in pixels.
    half: [f64; 2],
    /// Pixels per layout unit.
    scale: f64,
    steps: Vec<Step>,
}

/// One shape of a drawing: a path or a text. Its lengths are in layout units.
#[derive(Serialize)]
struct Step {
    /// An SVG path, or the text to draw if there is a font.
    content: String,
    font: Option<String>,
    /// For a text, `[centre x, baseline y, width]`. A fallback typeface is squeezed to that width. Zeros for a path.
    place: [f64; 3],
    fill: Option<usize>,
    /// The outline, as `[color, width, dash length, gap length]`.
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
                pen: pen.map(|pen| style.encode_pen(pen, PEN_SCALE)),
                opacity,
            },
            Shape::Label(label) => Step::of_label(label, style),
        }
    }

    fn of_label(label: Label, style: &CanvasStyle) -> Step {
        let weight = if label.font.is_bold { 700 } else { 400 };
        let slant = if label.font.is_italic { "italic " } else { "" };
        let size = tenths(label.font.size());
        // A halo is an outline that keeps the text readable on top of lines.
        let halo = label.halo.map(|color| Pen::new(color, Label::HALO_WIDTH));
        Step {
            font: Some(format!("{slant}{weight} {size}px {FONT_FAMILY}")),
            place: [label.center.x, label.baseline(), label.width()],
            fill: Some(style.color_index(label.color)),
            pen: halo.map(|pen| style.encode_pen(pen, PEN_SCALE)),
            opacity: 1.0,
            content: label.text,
        }
    }
}
