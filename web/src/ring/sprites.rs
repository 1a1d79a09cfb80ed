//! The glyphs on the ring's canvas. Each is drawn once as a small picture and then copied, which takes a browser much
//! less time than drawing its outlines and text in every frame. The [renderer](crate::ring::canvas_renderer) keeps the
//! pictures.

use std::collections::HashMap;

use js_sys::Array;
use raft_playground::layout::{FONT_FAMILY, Point, tenths};
use raft_playground::picture::{Glyph, Label, Pen, Shape};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ImageBitmap, OffscreenCanvas, OffscreenCanvasRenderingContext2d as Context, Path2d};

use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::canvas_style::CanvasStyle;

/// Every new value adds sprites, so they are all discarded once there are this many.
const SPRITES_MAX: usize = 800;

#[derive(Clone, Copy)]
pub(crate) struct Sprite {
    pub(crate) number: usize,
    /// From its top left corner to its centre, in whole pixels.
    pub(crate) half: Point,
}

#[derive(Default)]
pub(crate) struct Sprites {
    drawn: HashMap<Glyph, Sprite>,
    /// All sprites are drawn here, because creating a canvas takes longer than drawing on it.
    scratch: Option<(OffscreenCanvas, Context)>,
}

impl Sprites {
    pub(crate) fn get(&mut self, glyph: &Glyph, style: &CanvasStyle, renderer: &CanvasRenderer) -> Option<Sprite> {
        if let Some(sprite) = self.drawn.get(glyph) {
            return Some(*sprite);
        }
        let (width, height) = glyph.size();
        let [x, y] = [width, height].map(|length| ((length / 2.0 + Glyph::BLEED) * style.unit).ceil());
        let sprite = Sprite {
            number: self.drawn.len(),
            half: Point::new(x, y),
        };
        renderer.add(&self.draw(glyph, style, sprite.half)?);
        self.drawn.insert(glyph.clone(), sprite);
        Some(sprite)
    }

    pub(crate) fn is_full(&self) -> bool {
        self.drawn.len() >= SPRITES_MAX
    }

    pub(crate) fn clear(&mut self) {
        self.drawn.clear();
    }

    fn draw(&mut self, glyph: &Glyph, style: &CanvasStyle, half: Point) -> Option<ImageBitmap> {
        if self.scratch.is_none() {
            let canvas = OffscreenCanvas::new(1, 1).ok()?;
            let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
            self.scratch = Some((canvas, context));
        }
        let (canvas, context) = self.scratch.as_ref()?;
        canvas.set_width(2 * half.x as u32);
        canvas.set_height(2 * half.y as u32);
        context
            .set_transform(style.unit, 0.0, 0.0, style.unit, half.x, half.y)
            .ok()?;
        context.set_line_cap("round");
        context.set_line_join("round");
        context.set_text_align("center");
        for shape in glyph.shapes() {
            paint(context, &shape, style)?;
        }
        canvas.transfer_to_image_bitmap().ok()
    }
}

fn paint(context: &Context, shape: &Shape, style: &CanvasStyle) -> Option<()> {
    match shape {
        Shape::Path { d, fill, pen, opacity } => {
            let path = Path2d::new_with_path_string(d).ok()?;
            context.set_global_alpha(*opacity);
            if let Some(fill) = fill {
                context.set_fill_style_str(style.colour(*fill));
                context.fill_with_path_2d(&path);
            }
            if let Some(pen) = pen {
                take_pen(context, *pen, style)?;
                context.stroke_with_path(&path);
            }
            Some(())
        }
        Shape::Label(label) => {
            let (weight, size) = (if label.font.is_bold { 700 } else { 400 }, tenths(label.font.size()));
            // A fallback typeface is squeezed to the width that the layout has reserved.
            let (x, y, width) = (label.center.x, label.baseline(), label.width());
            context.set_global_alpha(1.0);
            context.set_font(&format!("{weight} {size}px {FONT_FAMILY}"));
            if let Some(halo) = label.halo {
                take_pen(context, Pen::new(halo, Label::HALO_WIDTH), style)?;
                context.stroke_text_with_max_width(&label.text, x, y, width).ok()?;
            }
            context.set_fill_style_str(style.colour(label.colour));
            context.fill_text_with_max_width(&label.text, x, y, width).ok()
        }
    }
}

fn take_pen(context: &Context, pen: Pen, style: &CanvasStyle) -> Option<()> {
    context.set_stroke_style_str(style.colour(pen.colour));
    context.set_line_width(pen.width.get());
    let dashes: Array = pen.dashes().into_iter().flatten().map(JsValue::from).collect();
    context.set_line_dash(&dashes).ok()
}
