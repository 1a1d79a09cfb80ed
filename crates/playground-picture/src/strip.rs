//! Draws a *strip*: one SVG image that tells a history like a comic. Each of its *panels* has a *still* (the picture
//! of one moment), a number and a caption.
//!
//! ```text
//! heading
//! still          still
//! (1) caption    (2) caption
//! key, if the stills are log tables
//! ```
//!
//! A strip is laid out for its width and never scaled, so its text has the same size at any width.

use std::rc::Rc;

use playground_model::prose::Span;
use playground_model::{Layers, Scene};

use super::paragraph::Paragraph;
use super::poster::{RingHeights, background};
use super::shape::{self, Pen, Shape};
use super::sheet::{key_height, place_still, table_key_elements};
use super::still::svg_root;
use super::svg::Element;
use super::{Arrangement, Picture, Still};
use crate::layout::{Font, Point, Rect};
use crate::palette::{EDGE, INK, MUTED, PANEL};

const FONT: Font = Font::regular(15.0);
/// The space around the strip, and between its stills.
const MARGIN: f64 = 6.0;
const GAP: f64 = 18.0;
const HEADING_CORNER: Point = Point::new(MARGIN + 4.0, 13.5);
/// Beside the heading, a page adds a button when it makes the image interactive.
const BUTTON_ROOM: f64 = 125.0;
/// The space above and beside a caption.
const CAPTION_INSET: f64 = 6.0;
/// The disk behind a step's number.
const NUMBER_RADIUS: f64 = 11.0;
/// How far a caption is indented to make room for the disk.
const NUMBER_WIDTH: f64 = 30.0;
/// The narrowest stills that are put side by side.
const RING_WIDTH_MIN: f64 = 500.0;
const TABLE_WIDTH_MIN: f64 = 300.0;

/// One step of a strip.
pub struct Panel {
    pub scene: Rc<Scene>,
    pub now_us: u64,
    /// Overrides the strip's layers.
    pub layers: Layers,
    pub caption: Vec<Span>,
}

/// Draws the strip, with `still` as the style of every panel. `heading` is drawn above the stills, and `description` is
/// the alternative text. `checkpoint` is told how many panels are done. Returns `None` as soon as it returns false.
pub async fn draw(
    still: &Still,
    mut panels: Vec<Panel>,
    width: f64,
    heading: Option<&str>,
    description: &str,
    mut checkpoint: impl AsyncFnMut(usize) -> bool,
) -> Option<Element> {
    let room = width - 2.0 * MARGIN;
    let peers: Vec<_> = panels.iter().map(|panel| still.layers.ring_of(&panel.scene)).collect();
    let columns = column_count(still, &peers, room);
    let column_stride = (room + GAP) / columns as f64;
    let servers_max = panels.iter().map(|panel| panel.scene.seats()).max().unwrap_or(1);
    let still = Still {
        size: (column_stride - GAP, RingHeights::of(servers_max).wide),
        ..still.clone()
    };

    let mut labels = take_labels(&mut panels).into_iter();
    let mut content = Content::default();
    let mut bottom = MARGIN;
    if let Some(heading) = heading {
        let heading = Paragraph::new(&[Span::words(heading.to_owned())], FONT, room - BUTTON_ROOM);
        content.texts = heading.elements(HEADING_CORNER, MUTED, still.colors);
        bottom = heading.height() + 2.0 * HEADING_CORNER.y;
    }
    for (nth, row) in panels.chunks(columns).enumerate() {
        let top = bottom;
        if nth > 0 {
            let ends = [MARGIN, width - MARGIN].map(|x| Point::new(x, top - GAP / 2.0));
            content
                .shapes
                .push(Shape::stroked(shape::polyline(ends), Pen::new(EDGE, 1.0)));
        }
        for ((column, panel), label) in row.iter().enumerate().zip(&mut labels) {
            let left = MARGIN + column as f64 * column_stride;
            let panel_bottom = content.add_panel(&still, panel, &peers, label, Point::new(left, top));
            bottom = bottom.max(panel_bottom + GAP);
            if !checkpoint(content.stills.len()).await {
                return None;
            }
        }
    }

    let key_row = Rect::new(
        MARGIN,
        bottom - MARGIN,
        room,
        key_height(still.arrangement, still.layers),
    );
    let whole = Rect::new(0.0, 0.0, width, (key_row.bottom() + MARGIN).round());
    let scenes: Vec<&Scene> = panels.iter().map(|panel| &*panel.scene).collect();
    let strip = svg_root(whole, 1.0, still.colors, still.locale)
        .containing([
            Element::new("title").with_text(description.to_owned()),
            Element::of(&background(whole), still.colors),
        ])
        .containing(content.stills)
        .containing(table_key_elements(&still, &scenes, key_row))
        .containing(content.shapes.iter().map(|shape| Element::of(shape, still.colors)))
        .containing(content.texts);
    Some(strip)
}

/// What has been drawn so far, from back to front.
#[derive(Default)]
struct Content {
    stills: Vec<Element>,
    /// The lines between the rows, and the numbers.
    shapes: Vec<Shape>,
    /// The heading and the captions.
    texts: Vec<Element>,
}

impl Content {
    /// Draws a panel with `label` as its number. Returns the y of the panel's bottom edge.
    fn add_panel(&mut self, still: &Still, panel: &Panel, peers: &[Rc<Scene>], label: String, top_left: Point) -> f64 {
        let still = &Still {
            layers: panel.layers,
            ..still.clone()
        };
        let (width, _) = still.size;
        let (picture, height) = place_still(still, &panel.scene, peers, panel.now_us, top_left, f64::MAX);
        self.stills.push(picture);

        let below_still = Point::new(top_left.x + CAPTION_INSET, top_left.y + height + CAPTION_INSET);
        let disk_center = below_still + Point::new(NUMBER_RADIUS, NUMBER_RADIUS);
        self.shapes
            .push(Shape::filled(shape::circle(disk_center, NUMBER_RADIUS), INK));
        self.shapes
            .push(Shape::text(label, disk_center, Font::bold(13.0), PANEL));

        let caption = Paragraph::new(&panel.caption, FONT, width - NUMBER_WIDTH - 2.0 * CAPTION_INSET);
        let caption_corner = below_still + Point::new(NUMBER_WIDTH, 0.0);
        self.texts.extend(caption.elements(caption_corner, INK, still.colors));
        below_still.y + caption.height().max(2.0 * NUMBER_RADIUS)
    }
}

/// How many stills go side by side in the width `room`. Uses as few rows as possible and fills them evenly: if 4 fit,
/// 6 panels become 3 + 3 rather than 4 + 2. `scenes` must not be empty.
fn column_count(still: &Still, scenes: &[Rc<Scene>], room: f64) -> usize {
    let table_width = |scene: &Rc<Scene>| {
        Picture::new(scene, Still::SIZE, still.layers, still.locale).table_width(scene, scenes, room)
    };
    let width_min = match still.arrangement {
        Arrangement::LogsOnly => scenes.iter().map(table_width).fold(TABLE_WIDTH_MIN, f64::max),
        _ => RING_WIDTH_MIN,
    };
    let fitting = (((room + GAP) / (width_min + GAP)) as usize).max(1);
    let rows = scenes.len().div_ceil(fitting);
    scenes.len().div_ceil(rows)
}

/// Returns a label for each panel: normally 1, 2, 3 and so on. If every caption begins with its own label, such as
/// "(a)" or "1.", removes those labels from the captions and returns them instead.
fn take_labels(panels: &mut [Panel]) -> Vec<String> {
    let Some((labels, rests)) = panels.iter().map(split_label).collect::<Option<(Vec<_>, Vec<_>)>>() else {
        return (1..=panels.len()).map(|nth| nth.to_string()).collect();
    };
    for (panel, rest) in panels.iter_mut().zip(rests) {
        panel.caption[0].text = rest;
    }
    labels
}

/// A caption's own label and the text after it, if it begins with a label.
fn split_label(panel: &Panel) -> Option<(String, String)> {
    let caption = &panel.caption.first()?.text;
    let (label, rest) = match caption.strip_prefix(['(', '（']) {
        Some(caption) => caption.split_once([')', '）'])?,
        None => caption
            .split_once(". ")
            .filter(|(label, _)| label.parse::<u8>().is_ok())?,
    };
    let is_label = (1..=2).contains(&label.len()) && label.chars().all(|letter| letter.is_ascii_alphanumeric());
    is_label.then(|| (label.to_owned(), rest.to_owned()))
}
