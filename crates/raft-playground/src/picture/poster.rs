//! One step of a figure as an image: the picture, its caption, and the title where the live figure has its buttons.
//!
//! A poster has one height at every width, and the live figure keeps that height, so that nothing moves when it starts.
//! The height therefore has room for the live figure both in an article's column and on a phone.

use std::rc::Rc;

use super::paragraph::Paragraph;
use super::shape::{self, Pen, Shape};
use super::sheet::{key_height, place_still, table_key_elements};
use super::still::svg_root;
use super::svg::Element;
use super::{Arrangement, Still, table};
use crate::layout::{Font, Point, Rect};
use crate::model::Scene;
use crate::model::prose::Span;
use crate::palette::{EDGE, INK, MUTED, PANEL};

/// The width of an article's column.
pub const WIDTH: f64 = 680.0;
/// The columns of a large and a small phone.
const PHONE_WIDTH_MAX: f64 = 400.0;
const PHONE_WIDTH_MIN: f64 = 320.0;
const FONT: Font = Font::regular(15.0);
const SMALL_FONT: Font = Font::regular(13.0);
/// The space around the ring, and beside the text.
pub const INSET: f64 = 5.0;
const MARGIN: f64 = 15.0;
/// The room for two lines of a caption, and for the buttons.
pub const CAPTION_HEIGHT: f64 = 48.0;
pub const ROW_HEIGHT: f64 = 46.0;
/// On a phone, each of a question's choices can need a line of its own.
const CHOICE_HEIGHT: f64 = 32.0;

/// The height of a figure's ring in pixels. The build passes these to `web/element/height.css`.
#[derive(Clone, Copy, Debug)]
pub struct RingHeights {
    /// In an article's column, and on a phone.
    pub wide: f64,
    pub narrow: f64,
    /// Long captions take room from the ring, down to these heights, before the poster grows.
    pub wide_min: f64,
    pub narrow_min: f64,
    /// The ring's minimum height while the live figure shows a question's choices.
    pub squeezed: f64,
}

impl RingHeights {
    pub fn of(seats: usize) -> RingHeights {
        let [wide, narrow, wide_min, narrow_min] = match seats {
            ..=2 => [190.0, 190.0, 160.0, 150.0],
            3 => [270.0, 292.0, 240.0, 248.0],
            4 => [290.0, 302.0, 260.0, 268.0],
            5 => [386.0, 372.0, 306.0, 290.0],
            6 => [460.0, 412.0, 380.0, 340.0],
            7 => [460.0, 432.0, 380.0, 360.0],
            _ => [460.0, 452.0, 380.0, 380.0],
        };
        RingHeights {
            wide,
            narrow,
            wide_min,
            narrow_min,
            squeezed: (0.75 * narrow_min).round(),
        }
    }
}

pub struct Poster {
    pub title: String,
    /// The captions of all steps, because every step has the same layout.
    pub captions: Vec<Vec<Span>>,
    /// How many choices the live figure offers below each caption.
    pub choice_counts: Vec<usize>,
    /// The index of the caption to show.
    pub step: usize,
    pub still: Still,
    pub scene: Rc<Scene>,
    pub now_us: u64,
}

impl Poster {
    /// The image for an article's column.
    pub fn draw(&self) -> Element {
        let height = self.height();
        self.root(height).containing(self.draw_content(WIDTH, height))
    }

    /// The image with a second layout, which browsers show if a page narrows the image to a phone's column but keeps
    /// its height. Other programs ignore the rule for that, and so does a page that inlines the image.
    pub fn draw_responsive(&self) -> Element {
        let height = self.height();
        let swap = "svg:root>.wide{display:none}svg:root>.narrow{display:inline}";
        let rule = format!("@media(max-aspect-ratio:{PHONE_WIDTH_MAX}/{height}){{{swap}}}");
        // The browser shrinks the view box to the column's width. This layout fills the room above and below it too.
        let scale = WIDTH / PHONE_WIDTH_MAX;
        // Its height is scale * height, and it is centered on the view box.
        let top = (1.0 - scale) * height / 2.0;
        let narrow = Element::new("g")
            .with("class", "narrow")
            .with("display", "none")
            .with("transform", format!("translate(0 {top:.1}) scale({scale})"));
        self.root(height).containing([
            Element::new("style").with_text(rule),
            Element::new("g")
                .with("class", "wide")
                .containing(self.draw_content(WIDTH, height)),
            narrow.containing(self.draw_content(PHONE_WIDTH_MAX, height)),
        ])
    }

    /// The alternative text.
    pub fn description(&self) -> String {
        let caption = self.captions.get(self.step);
        caption.map_or_else(
            || self.title.clone(),
            |spans| spans.iter().map(|span| &*span.text).collect(),
        )
    }

    fn root(&self, height: f64) -> Element {
        let whole = Rect::new(0.0, 0.0, WIDTH, height);
        svg_root(whole, 1.0, self.still.colors, self.still.locale)
            .containing([Element::new("title").with_text(self.description())])
    }

    /// The smallest height that is enough for every caption, both in an article and on a phone.
    fn height(&self) -> f64 {
        let ring = RingHeights::of(self.scene.seats());
        (self.height_in_article(ring).max(self.height_on_phone(ring)) + ROW_HEIGHT).round()
    }

    /// Room for the full ring with up to two lines, and for the smallest ring with the longest caption.
    fn height_in_article(&self, ring: RingHeights) -> f64 {
        let caption_height = self.caption_height(WIDTH);
        let with_full_ring = self.picture_height(ring.wide) + caption_height.min(CAPTION_HEIGHT);
        let with_longest_caption = self.picture_height(ring.wide_min) + caption_height;
        with_full_ring.max(with_longest_caption)
    }

    /// Room for the smallest ring with the longest caption, and for the squeezed ring with a question's choices.
    fn height_on_phone(&self, ring: RingHeights) -> f64 {
        let text_width = PHONE_WIDTH_MIN - 2.0 * MARGIN;
        let caption_heights: Vec<f64> = self
            .captions
            .iter()
            .map(|caption| Paragraph::live_height(caption, FONT, text_width))
            .collect();
        let question_heights = caption_heights
            .iter()
            .zip(&self.choice_counts)
            .map(|(height, &count)| height + count as f64 * CHOICE_HEIGHT);
        let with_longest_caption = self.picture_height(ring.narrow_min) + caption_room(caption_heights.iter().copied());
        let with_choices = self.picture_height(ring.squeezed) + question_heights.fold(0.0, f64::max);
        with_longest_caption.max(with_choices)
    }

    /// The height of everything above the caption.
    fn picture_height(&self, ring_height: f64) -> f64 {
        let Still {
            arrangement, layers, ..
        } = self.still;
        let table_height = table::height(self.scene.table_rows());
        match arrangement {
            Arrangement::LogsOnly => table_height + key_height(arrangement, layers) + INSET,
            Arrangement::LogsBelow => ring_height + table_height + 2.0 * INSET,
            Arrangement::RingOnly | Arrangement::Slide => ring_height + 2.0 * INSET,
        }
    }

    fn caption_height(&self, width: f64) -> f64 {
        caption_room(
            self.captions
                .iter()
                .map(|caption| wrap_caption(caption, width).height()),
        )
    }

    /// Lays the poster out from the bottom up: the title's row, the caption, and the picture in the remaining room.
    fn draw_content(&self, width: f64, height: f64) -> Vec<Element> {
        let colors = self.still.colors;
        let whole = Rect::new(0.0, 0.0, width, height);
        let room = whole.height - ROW_HEIGHT - self.caption_height(width);
        let height_without_ring = self.picture_height(0.0);
        let ring_height = room - height_without_ring;
        let caption_top = self.picture_height(ring_height);
        let still = Still {
            size: (width - 2.0 * INSET, ring_height.max(RingHeights::of(1).narrow_min)),
            ..self.still.clone()
        };

        let frame = Shape::path(
            shape::rounded(whole.grown(-0.5), 12.0),
            Some(PANEL),
            Some(Pen::new(EDGE, 1.0)),
        );
        let (picture, _) = place_still(&still, &self.scene, self.now_us, Point::new(INSET, INSET), room - INSET);
        let key_row = Rect::new(
            INSET,
            table::height(self.scene.table_rows()),
            still.size.0,
            key_height(still.arrangement, still.layers),
        );

        let mut content = vec![Element::of(&frame, colors), picture];
        content.extend(table_key_elements(&still, &[&self.scene], key_row));
        if let Some(caption) = self.captions.get(self.step) {
            content.extend(wrap_caption(caption, width).elements(Point::new(MARGIN, caption_top + 3.0), INK, colors));
        }
        content.push(self.draw_title(width, whole.height - ROW_HEIGHT / 2.0));
        content
    }

    fn draw_title(&self, width: f64, y: f64) -> Element {
        // Leave a fifth of the width spare, in case the viewer substitutes a wider font.
        let title = SMALL_FONT.shortened(&self.title, 0.8 * width);
        let fill = self.still.colors.of(MUTED);
        Element::line_of_text(vec![(title, SMALL_FONT)], Point::new(MARGIN, y), SMALL_FONT, fill)
    }
}

fn wrap_caption(caption: &[Span], poster_width: f64) -> Paragraph {
    Paragraph::new(caption, FONT, poster_width - 2.0 * MARGIN)
}

/// The room that every one of these captions fits into.
fn caption_room(heights: impl Iterator<Item = f64>) -> f64 {
    heights
        .map(|height| (height + 6.0).max(CAPTION_HEIGHT))
        .fold(0.0, f64::max)
}
