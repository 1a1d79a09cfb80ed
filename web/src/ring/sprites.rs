//! The shapes on the canvas of the ring. Each is drawn once as a small picture and then copied, which takes a browser
//! much less time than drawing its outlines in every frame. The [renderer](crate::ring::canvas_renderer) keeps the pictures.

use js_sys::Array;
use raft_playground::layout::Ring;
use raft_playground::model::{MessageKind, MessageView};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ImageBitmap, OffscreenCanvas, OffscreenCanvasRenderingContext2d, Path2d};

use crate::ring::canvas_renderer::CanvasRenderer;
use crate::ring::canvas_style::{CanvasStyle, Colour};
use crate::ring::glyph::{self, SIGN_Y};
use crate::ring::server;
use crate::ui::numbers::px;

/// How far a shape extends from its centre, including its outline.
const HALF: f64 = 13.0;
/// The longest text that fits on a message.
const SIGN_WIDTH_MAX: f64 = 16.0;
/// Up to this many entries, the count is part of the message's sprite. Larger counts get a separate sprite, or there
/// would be too many.
const FEW_ENTRIES: u64 = 9;

/// A sprite's identity: it looks the same at any position.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shape {
    /// Holds the direction (see [`Ring::bearing`]) if the shape points to the receiver, and the number of servers.
    Message(MessageKind, Option<u64>, usize),
    /// The number of entries that a message carries.
    Entries(u64),
    /// The badge of a server that writes to its disk.
    DiskWrite,
}

impl Shape {
    /// The shapes that show a message, one above the other.
    pub(crate) fn of(message: &MessageView, ring: &Ring) -> [Option<Shape>; 2] {
        let points = glyph::glyph(message.kind).pointer.is_some();
        let bearing = points.then(|| ring.bearing(message.from, message.to));
        let (kind, entries) = match message.kind {
            MessageKind::Entries(entries) if entries > FEW_ENTRIES => {
                (MessageKind::Entries(0), Some(Shape::Entries(entries)))
            }
            kind => (kind, None),
        };
        [Some(Shape::Message(kind, bearing, ring.centers.len())), entries]
    }
}

/// The shapes drawn so far, indexed by sprite number. For a few dozen, a linear search is as fast as a map and needs
/// less code.
#[derive(Default)]
pub(crate) struct Sprites(Vec<Shape>);

impl Sprites {
    /// A shape's sprite number, and the offset from the sprite's corner to its centre.
    pub(crate) fn get(&mut self, shape: Shape, style: &CanvasStyle, renderer: &CanvasRenderer) -> Option<(usize, f64)> {
        let half = (HALF * style.unit * style.shapes).ceil();
        let number = self.0.iter().position(|drawn| *drawn == shape).unwrap_or(self.0.len());
        if number == self.0.len() {
            renderer.add(&draw(shape, style, half)?);
            self.0.push(shape);
        }
        Some((number, half))
    }

    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }
}

fn draw(shape: Shape, style: &CanvasStyle, half: f64) -> Option<ImageBitmap> {
    let side = 2 * half as u32;
    let canvas = OffscreenCanvas::new(side, side).ok()?;
    let context: OffscreenCanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let scale = style.unit * style.shapes;
    context.set_transform(scale, 0.0, 0.0, scale, half, half).ok()?;
    context.set_line_cap("round");
    context.set_line_join("round");
    let pen = Pen { context, style };
    match shape {
        Shape::Message(kind, bearing, servers) => pen.message(kind, bearing, servers)?,
        Shape::Entries(entries) => pen.sign(&entries.to_string(), Colour::Panel)?,
        Shape::DiskWrite => {
            pen.context.begin_path();
            pen.context.arc(0.0, 0.0, 9.0, 0.0, std::f64::consts::TAU).ok()?;
            pen.context.set_fill_style_str(style.colour(Colour::Stage));
            pen.context.fill();
            pen.path(server::DISK, None, Some((Colour::Muted, 1.5)))?;
        }
    }
    canvas.transfer_to_image_bitmap().ok()
}

struct Pen<'a> {
    context: OffscreenCanvasRenderingContext2d,
    style: &'a CanvasStyle,
}

impl Pen<'_> {
    /// Draws a message as the style sheet draws it in legends.
    fn message(&self, kind: MessageKind, bearing: Option<u64>, servers: usize) -> Option<()> {
        let glyph = glyph::glyph(kind);
        let is_pre_vote = matches!(
            kind,
            MessageKind::PreVoteRequest | MessageKind::PreVoteGranted | MessageKind::PreVoteDenied
        );
        if let (Some(corners), Some(bearing)) = (glyph.pointer, bearing) {
            let heading = 180.0 * bearing as f64 / servers as f64;
            let outline = glyph::rotated(corners, heading);
            self.path(&outline, Some(Colour::Ink), Some((Colour::Stage, 1.0)))?;
        }
        for &(class, d) in glyph.strokes {
            let is_dashed = class == "hollow" && is_pre_vote;
            if is_dashed {
                self.set_dashes(&[3.0, 2.0]);
            }
            let (fill, stroke) = match class {
                "hollow" => (Some(Colour::Panel), (Colour::Ink, 1.7)),
                "capsule" if kind == MessageKind::Request => (Some(Colour::Link), (Colour::Link, 1.7)),
                "capsule" => (Some(Colour::Panel), (Colour::Link, 1.7)),
                "dots" => (None, (Colour::Panel, 2.4)),
                "no" => (None, (Colour::Bad, 2.2)),
                _ => (None, (Colour::Good, 2.2)),
            };
            self.path(d, fill, Some(stroke))?;
            if is_dashed {
                self.set_dashes(&[]);
            }
        }
        match (kind, glyph.sign) {
            (MessageKind::Entries(entries @ 1..), _) => self.sign(&entries.to_string(), Colour::Panel),
            (_, Some(("question", text))) => self.sign(text, Colour::Ink),
            (_, Some((_, text))) => self.sign(text, Colour::Panel),
            (_, None) => Some(()),
        }
    }

    fn sign(&self, text: &str, colour: Colour) -> Option<()> {
        // As large as the letters beside it, but no larger than the shape.
        let size = (self.style.letters / self.style.shapes).clamp(10.5, 12.5);
        self.context
            .set_font(&["700 ", &px(size), " ", &self.style.font].concat());
        self.context.set_text_align("center");
        self.context.set_fill_style_str(self.style.colour(colour));
        self.context
            .fill_text_with_max_width(text, 0.0, SIGN_Y, SIGN_WIDTH_MAX)
            .ok()
    }

    fn path(&self, d: &str, fill: Option<Colour>, stroke: Option<(Colour, f64)>) -> Option<()> {
        let path = Path2d::new_with_path_string(d).ok()?;
        if let Some(colour) = fill {
            self.context.set_fill_style_str(self.style.colour(colour));
            self.context.fill_with_path_2d(&path);
        }
        if let Some((colour, width)) = stroke {
            self.context.set_stroke_style_str(self.style.colour(colour));
            self.context.set_line_width(width);
            self.context.stroke_with_path(&path);
        }
        Some(())
    }

    fn set_dashes(&self, dashes: &[f64]) {
        let dashes: Array = dashes.iter().copied().map(JsValue::from).collect();
        let _ = self.context.set_line_dash(&dashes);
    }
}
