//! Draws one frame of a *clip*, which is an animated GIF of a history. A frame is a [`Still`], the picture of one
//! moment, above a caption and a clock.
//!
//! The other saved images, posters and strips, share the helpers that place a still and draw a log table's key.

use std::rc::Rc;

use super::paragraph::Paragraph;
use super::shape::{self, Pen, Shape};
use super::still::{background, mark_element, svg_root};
use super::svg::{Colors, Element};
use super::{Arrangement, Picture, Still, table};
use crate::layout::{Font, Point, Rect, tenths};
use crate::model::Scene;
use crate::model::prose::Span;
use crate::palette::{EDGE, INK, MUTED, PANEL};
use crate::view::Layers;

const FONT: Font = Font::regular(17.0);
const CLOCK_FONT: Font = Font::regular(13.0);
const LINE_HEIGHT: f64 = 23.0;
const MARGIN: f64 = 12.0;
/// The room for the clock beside a frame's caption.
const CLOCK_WIDTH: f64 = 68.0;
const KEY_HEIGHT: f64 = 22.0;
/// A wider clip is laid out at this width and then scaled up.
const WIDTH_MAX: f64 = 640.0;
/// The height of the ring's area, relative to its width.
const HEIGHT_SHARE: f64 = 0.92;

pub struct Caption<'a> {
    pub spans: &'a [Span],
    /// Whether the cluster has moved on from what the caption describes.
    pub is_past: bool,
    pub clock: &'a str,
}

/// The sizes that all frames of a clip share.
#[derive(Clone, Copy, Debug)]
pub struct FrameLayout {
    /// The size of the ring's area.
    pub area: (f64, f64),
    caption_top: f64,
    height: f64,
    /// Pixels per unit.
    scale: f64,
}

impl FrameLayout {
    /// Creates a layout with room for the longest caption.
    pub fn new<'a>(
        width: f64,
        arrangement: Arrangement,
        layers: Layers,
        servers: usize,
        captions: impl Iterator<Item = &'a [Span]>,
    ) -> FrameLayout {
        let layout_width = width.min(WIDTH_MAX);
        let area = (layout_width, (layout_width * HEIGHT_SHARE).round());
        let caption_top = match arrangement {
            Arrangement::LogsOnly => table::height(servers) + key_height(arrangement, layers),
            Arrangement::LogsBelow => area.1 + table::height(servers),
            Arrangement::RingOnly | Arrangement::Slide => area.1,
        };
        let heights =
            captions.map(|spans| Paragraph::new(spans, FONT, caption_width(layout_width)).height() + 2.0 * MARGIN);
        FrameLayout {
            area,
            caption_top,
            height: caption_top + heights.fold(0.0, f64::max),
            scale: width / layout_width,
        }
    }

    pub fn pixels(self) -> (f64, f64) {
        ((self.area.0 * self.scale).round(), (self.height * self.scale).round())
    }
}

fn caption_width(frame_width: f64) -> f64 {
    // There is a margin at each side, and one between the caption and the clock.
    frame_width - 3.0 * MARGIN - CLOCK_WIDTH
}

/// Draws one frame of a clip.
pub fn frame(still: &Still, scene: &Rc<Scene>, now_us: u64, caption: Option<&Caption>, layout: FrameLayout) -> Element {
    let whole = Rect::new(0.0, 0.0, layout.area.0, layout.height);
    let colors = still.colors;
    let caption = caption.map(|caption| caption_elements(caption, layout, colors));
    // The outline sets the clip apart from a page of the same color.
    let border = outline(whole.grown(-0.5));
    let (picture, _) = place_still(still, scene, now_us, Point::ORIGIN, layout.caption_top);
    let key_row = Rect::new(
        MARGIN / 2.0,
        layout.caption_top - KEY_HEIGHT - MARGIN / 2.0,
        whole.width - MARGIN,
        KEY_HEIGHT,
    );
    svg_root(whole, layout.scale, colors, still.locale)
        .containing([background(whole, PANEL, colors), picture])
        .containing(table_key_elements(still, &[scene], key_row))
        .containing(caption.unwrap_or_default())
        .containing([Element::of(&border, colors)])
}

/// The caption's lines, and the clock to the right of the first line.
fn caption_elements(caption: &Caption, layout: FrameLayout, colors: Colors) -> Vec<Element> {
    let (width, _) = layout.area;
    let top = layout.caption_top + MARGIN;
    let color = if caption.is_past { MUTED } else { INK };
    let paragraph = Paragraph::new(caption.spans, FONT, caption_width(width));
    let mut elements = paragraph.elements(Point::new(MARGIN, top), color, colors);

    let clock_x = width - MARGIN - CLOCK_FONT.width(caption.clock) / 2.0;
    let clock_center = Point::new(clock_x, top + LINE_HEIGHT / 2.0);
    let clock = Shape::text(caption.clock.to_owned(), clock_center, CLOCK_FONT, MUTED);
    elements.push(Element::of(&clock, colors));
    elements
}

/// The height to reserve for a key. A still with a ring needs none, because the ring has its own key.
pub(super) fn key_height(arrangement: Arrangement, layers: Layers) -> f64 {
    if arrangement == Arrangement::LogsOnly && layers.has(Layers::KEY) {
        KEY_HEIGHT
    } else {
        0.0
    }
}

pub(super) fn table_key_elements(still: &Still, scenes: &[&Scene], row: Rect) -> Vec<Element> {
    if key_height(still.arrangement, still.layers) == 0.0 {
        return Vec::new();
    }
    let marks = Picture::new(scenes[0], Still::SIZE, still.layers, still.locale).table_key(scenes, row);
    marks.iter().map(|mark| mark_element(mark, still.colors)).collect()
}

/// Returns a still as a group whose top left corner is at `corner`, together with its height.
pub(super) fn place_still(
    still: &Still,
    scene: &Rc<Scene>,
    now_us: u64,
    corner: Point,
    height_max: f64,
) -> (Element, f64) {
    let (content, frame, scale) = still.content(scene, now_us);
    let scale = scale.min(height_max / frame.height);
    let left = corner.x + (still.size.0 - frame.width * scale) / 2.0;
    let transform = format!("translate({} {}) scale({scale:.4})", tenths(left), tenths(corner.y));
    (
        Element::new("g").with("transform", transform).containing(content),
        frame.height * scale,
    )
}

pub(super) fn outline(area: Rect) -> Shape {
    Shape::stroked(shape::rounded(area, 0.0), Pen::new(EDGE, 1.0))
}
