//! Stills with captions: a frame of a clip, and a strip of numbered steps.

use std::rc::Rc;

use super::shape::{self, Pen, Shape};
use super::still::{ground, image, mark};
use super::svg::Element;
use super::{Arrangement, Picture, Still, table};
use crate::layout::{Font, Point, Rect, tenths};
use crate::model::Scene;
use crate::palette::{EDGE, INK, MUTED, PANEL, Shade};
use crate::view::Layers;

const FONT: Font = Font::regular(17.0);
const LINE: f64 = 23.0;
const MARGIN: f64 = 12.0;
/// Captions with more lines than this are truncated.
const LINES_MAX: usize = 12;
/// The room for the clock beside a frame's caption, and for the number beside a strip's.
const CLOCK_WIDTH: f64 = 68.0;
const NUMBER_WIDTH: f64 = 34.0;
const KEY_HEIGHT: f64 = 22.0;
/// A wider clip is laid out at this width and then scaled up.
const WIDTH_MAX: f64 = 640.0;
const HEIGHT_SHARE: f64 = 0.92;
/// The space around and between the stills of a strip.
const GAP: f64 = 22.0;
/// The size of the ring's area in a strip.
pub const PANEL_SIZE: (f64, f64) = (520.0, 480.0);
/// The width limits for a table without a ring, and for a row of stills.
const TABLE_WIDTH_MIN: f64 = 300.0;
const TABLE_WIDTH_MAX: f64 = 820.0;
const ROW_WIDTH_MAX: f64 = 1_750.0;

pub struct Caption<'a> {
    pub text: &'a str,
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
        captions: impl Iterator<Item = &'a str>,
    ) -> FrameLayout {
        let units = width.min(WIDTH_MAX);
        let area = (units, (units * HEIGHT_SHARE).round());
        let caption_top = match arrangement {
            Arrangement::LogsOnly => table::height(servers) + key_height(arrangement, layers),
            Arrangement::LogsBelow => area.1 + table::height(servers),
            Arrangement::RingOnly | Arrangement::Slide => area.1,
        };
        let lines = captions.map(|text| wrapped(text, caption_width(units)).len()).max();
        FrameLayout {
            area,
            caption_top,
            height: caption_top + lines.map_or(0.0, |lines| lines as f64 * LINE + 2.0 * MARGIN),
            scale: width / units,
        }
    }

    pub fn pixels(self) -> (f64, f64) {
        ((self.area.0 * self.scale).round(), (self.height * self.scale).round())
    }
}

fn caption_width(frame_width: f64) -> f64 {
    frame_width - 3.0 * MARGIN - CLOCK_WIDTH
}

/// Draws one frame of a clip.
pub fn frame(still: &Still, scene: &Rc<Scene>, now_us: u64, caption: Option<&Caption>, layout: FrameLayout) -> Element {
    let (whole, colors) = (Rect::new(0.0, 0.0, layout.area.0, layout.height), still.colors);
    let mut shapes = Vec::new();
    if let Some(caption) = caption {
        let (top, small) = (layout.caption_top + MARGIN, Font::regular(13.0));
        let color = if caption.is_past { MUTED } else { INK };
        shapes.extend(paragraph(
            caption.text,
            Point::new(MARGIN, top),
            caption_width(whole.width),
            color,
        ));
        let clock = Point::new(
            whole.width - MARGIN - small.width(caption.clock) / 2.0,
            top + LINE / 2.0,
        );
        shapes.push(Shape::text(caption.clock.to_owned(), clock, small, MUTED));
    }
    // The outline sets the clip apart from a page of the same color.
    shapes.push(outline(whole.grown(-0.5)));
    let (picture, _) = placed(still, scene, now_us, Point::ORIGIN, layout.caption_top);
    let key_row = Rect::new(
        MARGIN / 2.0,
        layout.caption_top - KEY_HEIGHT - MARGIN / 2.0,
        whole.width - MARGIN,
        KEY_HEIGHT,
    );
    image(whole, layout.scale, colors, still.lang)
        .containing([ground(whole, PANEL, colors), picture])
        .containing(key(still, &[scene], key_row))
        .containing(shapes.iter().map(|shape| Element::of(shape, colors)))
}

/// One step of a strip.
pub struct Panel<'a> {
    pub still: Still,
    pub scene: Rc<Scene>,
    pub now_us: u64,
    pub caption: &'a str,
}

/// Draws numbered stills in rows, each with its caption below. `panels` must not be empty.
pub fn strip(panels: &[Panel], title: &str) -> Element {
    let Still {
        arrangement,
        colors,
        layers,
        lang,
        ..
    } = panels[0].still;
    let table_width = |panel: &Panel| {
        Picture::new(&panel.scene, PANEL_SIZE, panel.still.layers, lang).table_width(&panel.scene, TABLE_WIDTH_MAX)
    };
    let width = match arrangement {
        Arrangement::LogsOnly => panels.iter().map(table_width).fold(TABLE_WIDTH_MIN, f64::max),
        _ => PANEL_SIZE.0,
    };
    // Use as few rows as possible, and fill them evenly.
    let rows = panels.len().div_ceil((ROW_WIDTH_MAX / (width + GAP)) as usize);
    let columns = panels.len().div_ceil(rows);
    let labels = labelled(panels);
    let (mut pictures, mut shapes, mut top) = (Vec::new(), Vec::new(), GAP);
    for (row, panels) in panels.chunks(columns).enumerate() {
        let left = |column: usize| GAP + column as f64 * (width + GAP);
        let mut bottom = top;
        for (column, panel) in panels.iter().enumerate() {
            let corner = Point::new(left(column), top);
            let still = Still {
                size: (width, PANEL_SIZE.1),
                ..panel.still.clone()
            };
            let (picture, height) = placed(&still, &panel.scene, panel.now_us, corner, f64::MAX);
            pictures.push(picture);
            shapes.push(outline(Rect::new(corner.x, top, width, height)));
            bottom = bottom.max(top + height);
        }
        let mut lines = 1;
        for column in 0..panels.len() {
            let corner = Point::new(left(column), bottom + MARGIN);
            let (number, caption) = labels[row * columns + column].clone();
            let center = corner + Point::new(LINE, LINE) * 0.5;
            shapes.push(Shape::filled(shape::circle(center, LINE / 2.0 + 1.0), INK));
            shapes.push(Shape::text(number, center, Font::bold(14.0), PANEL));
            let text = paragraph(
                caption,
                corner + Point::new(NUMBER_WIDTH, 0.0),
                width - NUMBER_WIDTH,
                INK,
            );
            lines = lines.max(text.len());
            shapes.extend(text);
        }
        top = bottom + MARGIN + lines as f64 * LINE + GAP;
    }
    let whole = Rect::new(
        0.0,
        0.0,
        GAP + columns as f64 * (width + GAP),
        top + key_height(arrangement, layers),
    );
    let scenes: Vec<&Scene> = panels.iter().map(|panel| &*panel.scene).collect();
    let key_row = Rect::new(GAP, top - MARGIN, whole.width - 2.0 * GAP, KEY_HEIGHT);
    pictures.extend(key(&panels[0].still, &scenes, key_row));
    image(whole, 1.0, colors, lang)
        .containing([
            Element::new("title").with_text(title.to_owned()),
            ground(whole, PANEL, colors),
        ])
        .containing(pictures)
        .containing(shapes.iter().map(|shape| Element::of(shape, colors)))
}

/// Each panel's label and caption. If all captions begin with labels of their own, such as "(a)" or "1.", those are used.
fn labelled<'a>(panels: &[Panel<'a>]) -> Vec<(String, &'a str)> {
    let own = |panel: &Panel<'a>| {
        let (label, rest) = match panel.caption.strip_prefix(['(', '（']) {
            Some(caption) => caption.split_once([')', '）'])?,
            None => (panel.caption.split_once(". ")).filter(|(label, _)| label.parse::<u8>().is_ok())?,
        };
        let is_label = (1..=2).contains(&label.len()) && label.chars().all(|it| it.is_ascii_alphanumeric());
        is_label.then(|| (label.to_owned(), rest.trim_start()))
    };
    let numbered = || {
        (1..)
            .zip(panels)
            .map(|(nth, panel)| (nth.to_string(), panel.caption))
            .collect()
    };
    panels.iter().map(own).collect::<Option<_>>().unwrap_or_else(numbered)
}

/// The height to reserve for a key. A still with a ring needs none, because the ring has its own key.
fn key_height(arrangement: Arrangement, layers: Layers) -> f64 {
    if arrangement == Arrangement::LogsOnly && layers.has(Layers::KEY) {
        KEY_HEIGHT
    } else {
        0.0
    }
}

fn key(still: &Still, scenes: &[&Scene], row: Rect) -> Vec<Element> {
    if key_height(still.arrangement, still.layers) == 0.0 {
        return Vec::new();
    }
    let marks = Picture::new(scenes[0], PANEL_SIZE, still.layers, still.lang).table_key(scenes, row);
    marks.iter().map(|it| mark(it, still.colors)).collect()
}

/// Returns a still as a group whose top left corner is at `corner`, together with its height.
fn placed(still: &Still, scene: &Rc<Scene>, now_us: u64, corner: Point, height_max: f64) -> (Element, f64) {
    let (content, frame, scale) = still.content(scene, now_us);
    let scale = scale.min(height_max / frame.height);
    let left = corner.x + (still.size.0 - frame.width * scale) / 2.0;
    let transform = format!("translate({} {}) scale({scale:.4})", tenths(left), tenths(corner.y));
    (
        Element::new("g").with("transform", transform).containing(content),
        frame.height * scale,
    )
}

fn outline(area: Rect) -> Shape {
    Shape::stroked(shape::rounded(area, 0.0), Pen::new(EDGE, 1.0))
}

fn paragraph(text: &str, corner: Point, width: f64, color: Shade) -> Vec<Shape> {
    let line = |(nth, text): (usize, String)| {
        let center = corner + Point::new(FONT.width(&text) / 2.0, (nth as f64 + 0.5) * LINE);
        Shape::text(text, center, FONT, color)
    };
    wrapped(text, width).into_iter().enumerate().map(line).collect()
}

fn wrapped(text: &str, width: f64) -> Vec<String> {
    let mut lines = FONT.wrapped(text, width);
    if lines.len() > LINES_MAX {
        let rest = lines.split_off(LINES_MAX - 1).join(" ");
        lines.push(FONT.shortened(&rest, width));
    }
    lines
}
