//! One step of a figure as an image: the picture, its caption, and the title where the live figure has its buttons.
//!
//! The sizes are those of a live figure in an article's column (`web/element/styles.js`), so that nothing moves when it
//! replaces its poster.

use std::rc::Rc;

use super::paragraph::Paragraph;
use super::shape::{self, Pen, Shape};
use super::sheet::{key, key_height, placed};
use super::still::image;
use super::svg::Element;
use super::{Arrangement, Still, table};
use crate::layout::{Font, Point, Rect};
use crate::model::Scene;
use crate::model::prose::Span;
use crate::palette::{EDGE, INK, MUTED, PANEL};

/// The width of an article's column.
pub const WIDTH: f64 = 680.0;
const FONT: Font = Font::regular(15.0);
const SMALL_FONT: Font = Font::regular(13.0);
/// The space around the ring, and beside the text.
const INSET: f64 = 5.0;
const MARGIN: f64 = 15.0;
/// The room for two lines of a caption, and for the buttons.
const CAPTION_HEIGHT: f64 = 48.0;
const ROW_HEIGHT: f64 = 46.0;

pub struct Poster<'a> {
    pub title: &'a str,
    /// The captions of all steps, because every step has the same layout.
    pub captions: &'a [Vec<Span>],
    /// The index of the caption to show.
    pub step: usize,
}

/// The height of the ring's area in a figure.
pub(super) fn ring_height(seats: usize) -> f64 {
    match seats {
        ..=2 => 190.0,
        3 => 270.0,
        4 => 290.0,
        5 => 386.0,
        _ => 460.0,
    }
}

impl Poster<'_> {
    pub fn draw(&self, still: &Still, scene: &Rc<Scene>, now_us: u64) -> Element {
        let paragraph = |caption: &Vec<Span>| Paragraph::new(caption, FONT, WIDTH - 2.0 * MARGIN);
        let paragraphs: Vec<Paragraph> = self.captions.iter().map(paragraph).collect();
        let heights = paragraphs
            .iter()
            .map(|paragraph| (paragraph.height() + 6.0).max(CAPTION_HEIGHT));
        let caption_height = heights.fold(0.0, f64::max);
        // Longer captions take some room from the ring before the figure grows.
        let slack = if scene.seats() < 5 { 30.0 } else { 80.0 };
        let ring_height = ring_height(scene.seats()) - (caption_height - CAPTION_HEIGHT).clamp(0.0, slack);
        let still = Still {
            size: (WIDTH - 2.0 * INSET, ring_height),
            ..still.clone()
        };
        let (picture, height) = placed(&still, scene, now_us, Point::new(INSET, INSET), f64::MAX);
        let key_row = Rect::new(
            INSET,
            table::height(scene.seats()),
            still.size.0,
            key_height(still.arrangement, still.layers),
        );
        let caption_top = match still.arrangement {
            Arrangement::LogsOnly => key_row.bottom() + INSET,
            _ => height + 2.0 * INSET,
        };
        let whole = Rect::new(0.0, 0.0, WIDTH, (caption_top + caption_height + ROW_HEIGHT).round());
        let frame = Shape::path(
            shape::rounded(whole.grown(-0.5), 12.0),
            Some(PANEL),
            Some(Pen::new(EDGE, 1.0)),
        );
        let mut shapes = self.footer(&still, whole.height - ROW_HEIGHT / 2.0);
        if let Some(caption) = paragraphs.get(self.step) {
            shapes.extend(caption.shapes(Point::new(MARGIN, caption_top + 3.0), INK));
        }
        image(whole, 1.0, still.colors, still.locale)
            .containing([
                Element::new("title").with_text(self.description()),
                Element::of(&frame, still.colors),
                picture,
            ])
            .containing(key(&still, &[scene], key_row))
            .containing(shapes.iter().map(|shape| Element::of(shape, still.colors)))
    }

    fn description(&self) -> String {
        let caption = self.captions.get(self.step);
        caption.map_or_else(
            || self.title.to_owned(),
            |spans| spans.iter().map(|span| &*span.text).collect(),
        )
    }

    fn footer(&self, still: &Still, y: f64) -> Vec<Shape> {
        let title = SMALL_FONT.shortened(self.title, 0.8 * WIDTH);
        let center = Point::new(MARGIN + SMALL_FONT.width(&title) / 2.0, y);
        let mut shapes = vec![Shape::text(title, center, SMALL_FONT, MUTED)];
        if self.captions.len() > 1 {
            let count = playground_text::examples::step_in_short(self.step as u64 + 1, self.captions.len() as u64);
            let count = count.text(still.locale);
            let center = Point::new(WIDTH - MARGIN - SMALL_FONT.width(&count) / 2.0, y);
            shapes.push(Shape::text(count, center, SMALL_FONT, MUTED));
        }
        shapes
    }
}
