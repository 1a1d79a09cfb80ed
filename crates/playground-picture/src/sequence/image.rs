//! A sequence diagram as an image: the whole story at once, with its numbered captions below.

use playground_model::prose::Span;

use super::numbers::{NUMBER_RADIUS, number_shapes};
use super::{Drawing, HEADS_HEIGHT, Subject, draw};
use crate::layout::{Font, Point, Rect};
use crate::palette::{EDGE, INK, MUTED, PANEL};
use crate::paragraph::Paragraph;
use crate::poster::CAPTION_HEIGHT;
use crate::shape::{self, Pen, Shape};
use crate::still::svg_root;
use crate::svg::{Colors, Element};

const FONT: Font = Font::regular(15.0);
const TITLE_FONT: Font = Font::regular(13.0);
/// The space between the image's edge and the diagram.
const INSET: f64 = 6.0;
/// The space between the image's edge and the texts.
const MARGIN: f64 = 15.0;
const GAP_BEFORE_CAPTIONS: f64 = 12.0;
const CAPTION_GAP: f64 = 6.0;
/// Half the height of a caption's line.
const HALF_LINE: f64 = 10.5;
/// The column of the captions' numbers, which reaches a little into the margin.
const NUMBER_LEFT: f64 = MARGIN - 4.0;
const NUMBER_WIDTH: f64 = 2.0 * NUMBER_RADIUS + 8.0;
/// The room for the title, where the interactive figure has its buttons.
const TITLE_HEIGHT: f64 = 46.0;
/// The title is shortened to this share of the image's width.
const TITLE_WIDTH_SHARE: f64 = 0.8;
const FRAME_RADIUS: f64 = 12.0;
const FRAME_LINE_WIDTH: f64 = 1.0;
/// The interactive figure that replaces an image keeps its height, and needs at least this much.
const HEIGHT_MIN: f64 = 300.0;
const DIAGRAM_HEIGHT_MIN: f64 = 180.0;

/// What an image says beside the diagram.
pub struct Words<'a> {
    pub title: &'a str,
    /// The alternative text.
    pub description: &'a str,
    /// Each caption with its number, which is not drawn if the caption is the only one.
    pub captions: &'a [(usize, Vec<Span>)],
}

/// Draws an SVG image of the given width. From top to bottom, it has the diagram, the captions and the title.
pub fn draw_image(subject: &Subject, texts: &Words, width: f64, colors: Colors) -> Element {
    // A diagram with many lifelines can come out wider than requested, and is then scaled down.
    let diagram_width = width - 2.0 * INSET;
    let drawing = draw_compact_diagram(subject, diagram_width);
    let scale = diagram_width / drawing.width;
    let captions_top = INSET + (HEADS_HEIGHT + drawing.height) * scale + GAP_BEFORE_CAPTIONS;
    let diagram = diagram_element(drawing, scale, colors);

    // The image's height is known once the captions have been wrapped. They get as much room as in the live figure.
    let (captions, captions_bottom) = caption_elements(subject, texts, captions_top, width, colors);
    let height = (captions_bottom.max(captions_top + CAPTION_HEIGHT) + TITLE_HEIGHT)
        .max(HEIGHT_MIN)
        .round();
    let image = Rect::new(0.0, 0.0, width, height);

    let alternative_text = Element::new("title").with_text(texts.description.to_owned());
    svg_root(image, 1.0, colors, subject.locale)
        .containing([alternative_text, frame_element(image, colors), diagram])
        .containing(captions)
        .containing([title_element(texts.title, image, colors)])
}

/// Draws the diagram as short as possible, but stretches it to [`DIAGRAM_HEIGHT_MIN`] if necessary.
fn draw_compact_diagram(subject: &Subject, width: f64) -> Drawing {
    // `draw` spreads the rows to fill the given height, so 0 gives the tightest diagram.
    let tightest = draw(subject, width, 0.0);
    if HEADS_HEIGHT + tightest.height < DIAGRAM_HEIGHT_MIN {
        draw(subject, width, DIAGRAM_HEIGHT_MIN)
    } else {
        tightest
    }
}

/// Draws each caption as a paragraph, with its number to the left. Returns the elements and the y at which they end.
fn caption_elements(subject: &Subject, texts: &Words, top: f64, width: f64, colors: Colors) -> (Vec<Element>, f64) {
    let is_numbered = subject.numbers_captions();
    let indent = if is_numbered { NUMBER_WIDTH } else { 0.0 };
    let text_left = if is_numbered {
        NUMBER_LEFT + NUMBER_WIDTH
    } else {
        MARGIN
    };
    let mut elements = Vec::new();
    let mut bottom = top;
    for (number, caption) in texts.captions {
        if is_numbered {
            let center = Point::new(NUMBER_LEFT + NUMBER_RADIUS, bottom + HALF_LINE);
            elements.extend(number_shapes(*number, center).map(|shape| Element::of(&shape, colors)));
        }
        let paragraph = Paragraph::new(caption, FONT, width - 2.0 * MARGIN - indent);
        elements.extend(paragraph.elements(Point::new(text_left, bottom), INK, colors));
        bottom += paragraph.height() + CAPTION_GAP;
    }
    (elements, bottom)
}

/// The visible title, in the image's bottom left corner.
fn title_element(title: &str, image: Rect, colors: Colors) -> Element {
    let text = TITLE_FONT.shortened(title, TITLE_WIDTH_SHARE * image.width);
    let start = Point::new(MARGIN, image.height - TITLE_HEIGHT / 2.0);
    Element::line_of_text(vec![(text, TITLE_FONT)], start, TITLE_FONT, colors.of(MUTED))
}

/// The background and its border. The border is inset by half its width, so that the image's edge does not clip it.
fn frame_element(image: Rect, colors: Colors) -> Element {
    let outline = shape::rounded(image.grown(-FRAME_LINE_WIDTH / 2.0), FRAME_RADIUS);
    let frame = Shape::path(outline, Some(PANEL), Some(Pen::new(EDGE, FRAME_LINE_WIDTH)));
    Element::of(&frame, colors)
}

/// The diagram as one scaled group, with the lifelines' heads above its body.
fn diagram_element(drawing: Drawing, scale: f64, colors: Colors) -> Element {
    let to_element = |shape: Shape| Element::of(&shape, colors);
    let parts = drawing.parts.into_iter().flat_map(|part| part.shapes);
    let body = drawing.behind.into_iter().chain(parts).chain(drawing.numbers);
    let heads = drawing.heads.into_iter().flat_map(|head| head.shapes);
    Element::new("g")
        .with("transform", format!("translate({INSET} {INSET}) scale({scale:.4})"))
        .containing([Element::group_at(Point::new(0.0, HEADS_HEIGHT)).containing(body.map(to_element))])
        .containing(heads.map(to_element))
}
