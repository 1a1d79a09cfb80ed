//! Draws a *poster*: the static SVG image that an article shows until the interactive ("live") figure replaces it.
//!
//! ```text
//! +--------------------------------------------------+
//! | picture: the ring of servers, the logs, or both  |  takes the remaining height
//! | caption of one stop                              |  as high as the longest caption
//! | title (the live figure adds its buttons here)    |  ROW_HEIGHT
//! +--------------------------------------------------+
//! ```
//!
//! The live figure takes over the poster's height, so that the page does not shift. That height is the same at every
//! width and every stop, so it must be enough for the worst case, both in an article's column and on a phone.
//!
//! Lengths are in pixels.

use std::rc::Rc;

use playground_model::Scene;
use playground_model::prose::Span;

use super::paragraph::Paragraph;
use super::shape::{self, Pen, Shape};
use super::sheet::{key_height, place_still, table_key_elements};
use super::still::svg_root;
use super::svg::Element;
use super::{Arrangement, Still, table};
use crate::layout::{Font, Point, Rect};
use crate::palette::{EDGE, INK, MUTED, PANEL};

/// The width of an article's column.
pub const WIDTH: f64 = 680.0;
/// The text width on a large and on a small phone.
const PHONE_WIDTH_MAX: f64 = 400.0;
const PHONE_WIDTH_MIN: f64 = 320.0;
/// The width of a live sequence diagram on a phone.
pub const PHONE_DIAGRAM_WIDTH: f64 = 340.0;
const FONT: Font = Font::regular(15.0);
const SMALL_FONT: Font = Font::regular(13.0);
/// The space around the picture.
pub const INSET: f64 = 5.0;
/// The space to the left and right of the caption and the title.
const MARGIN: f64 = 15.0;
/// The minimum height of the caption area, which fits two lines.
pub const CAPTION_HEIGHT: f64 = 48.0;
/// The height of the bottom row, which holds the title or the buttons.
pub const ROW_HEIGHT: f64 = 46.0;
/// On a phone, the title, a notice or the invitation to click a server has a line above the buttons.
pub const INVITATION_HEIGHT: f64 = 30.0;
/// A caption can be a multiple-choice question. On a phone, each choice can need a line of this height.
const CHOICE_HEIGHT: f64 = 32.0;
/// The space above and below a caption's text.
const CAPTION_PADDING: f64 = 3.0;
pub const BORDER_WIDTH: f64 = 1.0;
const CORNER_RADIUS: f64 = 12.0;

/// The height of a figure's ring in pixels. The build passes these to `web/element/host/height.css`.
#[derive(Clone, Copy, Debug)]
pub struct RingHeights {
    /// The preferred height in an article's column.
    pub wide: f64,
    /// The preferred height on a phone.
    pub narrow: f64,
    /// Long captions take room from the ring, down to these heights, before the poster grows.
    pub wide_min: f64,
    pub narrow_min: f64,
    /// The ring's minimum height while the live figure shows a question's choices.
    pub squeezed: f64,
}

impl RingHeights {
    /// The heights for a ring with this many servers, including those that join later.
    pub fn of(servers: usize) -> RingHeights {
        let [wide, narrow, wide_min, narrow_min] = match servers {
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
    /// The captions of all stops, because every stop has the same layout.
    pub captions: Vec<Vec<Span>>,
    /// The choices that the live figure offers below each caption.
    pub choices: Vec<Vec<Rc<str>>>,
    /// The index of the caption to show.
    pub stop: usize,
    /// How to draw the picture: its arrangement, colors, layers and language.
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

    /// Draws an image that contains both a wide and a narrow layout.
    ///
    /// On a phone, the page narrows the image but keeps its height. A media query on the aspect ratio then switches to
    /// the narrow layout. Programs other than browsers, and pages that inline the SVG, always show the wide layout.
    pub fn draw_responsive(&self) -> Element {
        let height = self.height();
        let swap = "svg:root>.wide{display:none}svg:root>.narrow{display:inline}";
        let rule = format!("@media(max-aspect-ratio:{PHONE_WIDTH_MAX}/{height}){{{swap}}}");

        // The browser scales the view box down to the phone's width and centers it vertically. The narrow layout undoes
        // that: it is scaled up by the same factor, and overflows the view box equally at the top and the bottom.
        let scale = WIDTH / PHONE_WIDTH_MAX;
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

    /// The height to reserve for the live figure on a phone. If it is a sequence diagram, `diagram_height` is that
    /// diagram's height at [`PHONE_DIAGRAM_WIDTH`].
    pub fn narrow_height(&self, diagram_height: Option<f64>) -> f64 {
        /// A narrow ring has its logs above and below the servers, and needs this much more for the author's notes.
        const RING_EXTRA: f64 = 90.0;
        /// The space below each caption, in a diagram's list of captions.
        const CAPTION_GAP: f64 = 6.0;
        let height = match diagram_height {
            Some(diagram) => {
                let captions = self.caption_heights_on_phone();
                let list: f64 = captions.iter().map(|caption| caption + CAPTION_GAP).sum();
                diagram + 2.0 * (INSET + CAPTION_PADDING) + list.max(CAPTION_HEIGHT) + ROW_HEIGHT
            }
            None if self.still.arrangement == Arrangement::LogsOnly => self.height(),
            None => self.height() + RING_EXTRA,
        };
        (height + INVITATION_HEIGHT).ceil()
    }

    /// The alternative text.
    pub fn description(&self) -> String {
        let caption = self.captions.get(self.stop).filter(|spans| !spans.is_empty());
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
        let caption_heights = self.caption_heights_on_phone();
        let mut tallest_question: f64 = 0.0;
        for (caption_height, choices) in caption_heights.iter().zip(&self.choices) {
            tallest_question = tallest_question.max(caption_height + choices.len() as f64 * CHOICE_HEIGHT);
        }

        let with_longest_caption =
            self.picture_height(ring.narrow_min) + caption_area_height(caption_heights.iter().copied());
        let with_choices = self.picture_height(ring.squeezed) + tallest_question;
        with_longest_caption.max(with_choices)
    }

    fn caption_heights_on_phone(&self) -> Vec<f64> {
        let text_width = PHONE_WIDTH_MIN - 2.0 * MARGIN;
        let captions = self.captions.iter();
        captions
            .map(|caption| Paragraph::live_height(caption, FONT, text_width))
            .collect()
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
        caption_room(&self.captions, &self.choices, width)
    }

    /// Lays the poster out from the bottom up: the title's row, the caption, and the picture in the remaining room.
    fn draw_content(&self, width: f64, height: f64) -> Vec<Element> {
        let colors = self.still.colors;
        let whole = Rect::new(0.0, 0.0, width, height);
        let above_caption = whole.height - ROW_HEIGHT - self.caption_height(width);
        let height_without_ring = self.picture_height(0.0);
        let ring_height = above_caption - height_without_ring;
        let caption_top = self.picture_height(ring_height);
        let smallest_ring_height = RingHeights::of(1).narrow_min;
        let still = Still {
            size: (width - 2.0 * INSET, ring_height.max(smallest_ring_height)),
            ..self.still.clone()
        };

        let (picture, _) = place_still(
            &still,
            &self.scene,
            &[],
            self.now_us,
            Point::new(INSET, INSET),
            above_caption - INSET,
        );
        // The legend below the log table. It is empty if there is a ring, which has its own.
        let key_row = Rect::new(
            INSET,
            table::height(self.scene.table_rows()),
            still.size.0,
            key_height(still.arrangement, still.layers),
        );

        let mut content = vec![Element::of(&background(whole), colors), picture];
        content.extend(table_key_elements(&still, &[&self.scene], key_row));
        if let Some(caption) = self.captions.get(self.stop) {
            content.extend(wrap_caption(caption, width).elements(
                Point::new(MARGIN, caption_top + CAPTION_PADDING),
                INK,
                colors,
            ));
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

/// The height that a poster leaves for its tallest caption, in any font. Its live figure leaves the same, so that the
/// picture stays in place. In an article's column, that includes the `choices` below each caption.
pub fn caption_room(captions: &[Vec<Span>], choices: &[Vec<Rc<str>>], poster_width: f64) -> f64 {
    caption_area_height(captions.iter().enumerate().map(|(nth, caption)| {
        let choices = choices.get(nth).filter(|_| poster_width == WIDTH);
        wrap_caption(caption, poster_width).height() + choices.map_or(0.0, |choices| choices_height(choices))
    }))
}

/// The height of a question's choices in an article's column, where they flow in rows.
fn choices_height(choices: &[Rc<str>]) -> f64 {
    /// A button's padding and border, and the gap after it.
    const AROUND_WORDS: f64 = 32.0;
    /// The space above and below all rows.
    const PADDING: f64 = 4.0;
    let mut rows = 0.0;
    let mut room = 0.0;
    for choice in choices {
        let width = SMALL_FONT.with_weight(true).width_in_any_font(choice) + AROUND_WORDS;
        if width > room {
            rows += 1.0;
            room = WIDTH - 2.0 * MARGIN;
        }
        room -= width;
    }
    if choices.is_empty() {
        0.0
    } else {
        rows * CHOICE_HEIGHT + 2.0 * PADDING
    }
}

/// A rounded panel whose border lies just inside `bounds`.
pub(super) fn background(bounds: Rect) -> Shape {
    let outline = shape::rounded(bounds.grown(-BORDER_WIDTH / 2.0), CORNER_RADIUS);
    Shape::path(outline, Some(PANEL), Some(Pen::new(EDGE, BORDER_WIDTH)))
}

fn wrap_caption(caption: &[Span], poster_width: f64) -> Paragraph {
    Paragraph::new(caption, FONT, poster_width - 2.0 * MARGIN)
}

/// The height of a caption area that fits the tallest of these texts, with padding.
fn caption_area_height(heights: impl Iterator<Item = f64>) -> f64 {
    heights
        .map(|height| (height + 2.0 * CAPTION_PADDING).max(CAPTION_HEIGHT))
        .fold(0.0, f64::max)
}
