//! A sequence diagram as an image: the whole story at once, with its numbered captions below.

use super::numbers::{NUMBER_RADIUS, number_shapes};
use super::{Drawing, HEADS_HEIGHT, Subject, draw};
use crate::layout::{Font, Point, Rect};
use crate::model::prose::Span;
use crate::palette::{EDGE, INK, MUTED, PANEL};
use crate::picture::paragraph::Paragraph;
use crate::picture::shape::{self, Pen, Shape};
use crate::picture::still::svg_root;
use crate::picture::svg::{Colors, Element};

const FONT: Font = Font::regular(15.0);
const TITLE_FONT: Font = Font::regular(13.0);
const INSET: f64 = 6.0;
const MARGIN: f64 = 15.0;
const GAP_BEFORE_CAPTIONS: f64 = 12.0;
const CAPTION_GAP: f64 = 6.0;
/// Half the height of a caption's line.
const HALF_LINE: f64 = 10.5;
/// The column of the captions' numbers, which reaches a little into the margin.
const NUMBER_LEFT: f64 = MARGIN - 4.0;
const NUMBER_WIDTH: f64 = 2.0 * NUMBER_RADIUS + 8.0;
/// The room for the title, where the live figure has its buttons.
const TITLE_HEIGHT: f64 = 46.0;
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

pub fn draw_image(subject: &Subject, texts: &Words, width: f64, colors: Colors) -> Element {
    // A window height of 0 gives the tightest diagram. If that is too short, draw it again, stretched.
    let mut drawing = draw(subject, width - 2.0 * INSET, 0.0);
    if HEADS_HEIGHT + drawing.height < DIAGRAM_HEIGHT_MIN {
        drawing = draw(subject, width - 2.0 * INSET, DIAGRAM_HEIGHT_MIN);
    }
    let scale = (width - 2.0 * INSET) / drawing.width;
    let captions_top = INSET + (HEADS_HEIGHT + drawing.height) * scale + GAP_BEFORE_CAPTIONS;
    let diagram = diagram_element(drawing, scale, colors);

    // Each caption is a paragraph, with its number to the left.
    let is_numbered = subject.numbers_captions();
    let indent = if is_numbered { NUMBER_WIDTH } else { 0.0 };
    let text_left = if is_numbered {
        NUMBER_LEFT + NUMBER_WIDTH
    } else {
        MARGIN
    };
    let mut text_elements = Vec::new();
    let mut bottom = captions_top;
    for (number, caption) in texts.captions {
        if is_numbered {
            let center = Point::new(NUMBER_LEFT + NUMBER_RADIUS, bottom + HALF_LINE);
            text_elements.extend(number_shapes(*number, center).map(|shape| Element::of(&shape, colors)));
        }
        let paragraph = Paragraph::new(caption, FONT, width - 2.0 * MARGIN - indent);
        text_elements.extend(paragraph.elements(Point::new(text_left, bottom), INK, colors));
        bottom += paragraph.height() + CAPTION_GAP;
    }

    // The title goes at the bottom, and a frame around everything.
    let whole = Rect::new(0.0, 0.0, width, (bottom + TITLE_HEIGHT).max(HEIGHT_MIN).round());
    let title = vec![(TITLE_FONT.shortened(texts.title, 0.8 * width), TITLE_FONT)];
    text_elements.push(Element::line_of_text(
        title,
        Point::new(MARGIN, whole.height - TITLE_HEIGHT / 2.0),
        TITLE_FONT,
        colors.of(MUTED),
    ));
    let frame = Shape::path(
        shape::rounded(whole.grown(-0.5), 12.0),
        Some(PANEL),
        Some(Pen::new(EDGE, 1.0)),
    );
    svg_root(whole, 1.0, colors, subject.locale)
        .containing([
            Element::new("title").with_text(texts.description.to_owned()),
            Element::of(&frame, colors),
            diagram,
        ])
        .containing(text_elements)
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
