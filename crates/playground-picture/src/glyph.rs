//! Small pictures that look the same wherever they are. The page draws each one once and then copies it.
//!
//! A [`Glyph`] is a description without a position. Layout code measures it with [`Glyph::size`], and
//! [`Glyph::shapes`] turns it into paths and labels. Its lengths are [`Tenths`] rather than floats, so that glyphs can
//! be compared and hashed.

use playground_model::VoteState;

use super::entry::Chip;
use super::icon::Icon;
use super::shape::{self, Dash, Label, Pen, Shape};
use crate::layout::{Font, Point, Rect, Tenths, tenths};
use crate::palette::{BAD, MUTED, PANEL, STAGE, Shade, WIRE};

/// The width of the line around a pill or a pending vote.
const OUTLINE_WIDTH: f64 = 1.3;

/// A glyph is centered on the origin.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Glyph {
    Text {
        text: String,
        font: Font,
        color: Shade,
        halo: Option<Shade>,
    },
    Plate(Plate),
    /// A log entry.
    Entry(Chip),
    Pill(Pill),
    Icon {
        icon: Icon,
        size: Tenths,
        color: Shade,
    },
    /// A dot that stands for one voter in a count toward a majority.
    Pip {
        state: VoteState,
        size: Tenths,
        color: Shade,
    },
}

/// A rectangle with rounded corners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Plate {
    /// The width and the height.
    pub(super) size: [Tenths; 2],
    pub(super) radius: Tenths,
    pub(super) fill: Option<Shade>,
    /// The outline, if there is one.
    pub(super) pen: Option<Pen>,
}

/// An icon or a few words in a capsule: a message that carries no entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pill {
    pub(super) icon: Option<Icon>,
    pub(super) text: String,
    pub(super) font: Font,
    pub(super) color: Shade,
    /// Whether `color` fills the capsule. Otherwise it colors the content, on the panel's background.
    pub(super) is_filled: bool,
    pub(super) dash: Dash,
}

impl Glyph {
    /// Text with a halo: an outline in the background's color that keeps it readable on top of lines.
    pub(super) fn text(text: String, font: Font, color: Shade) -> Glyph {
        Glyph::Text {
            text,
            font,
            color,
            halo: Some(STAGE),
        }
    }

    /// Text on a plate, which needs no halo.
    pub(super) fn plain_text(text: String, font: Font, color: Shade) -> Glyph {
        Glyph::Text {
            text,
            font,
            color,
            halo: None,
        }
    }

    pub(super) fn plate((width, height): (f64, f64), radius: f64, fill: Option<Shade>, pen: Option<Pen>) -> Glyph {
        Glyph::Plate(Plate {
            size: [width, height].map(tenths),
            radius: tenths(radius),
            fill,
            pen,
        })
    }

    pub(super) fn icon(icon: Icon, size: f64, color: Shade) -> Glyph {
        let size = tenths(size);
        Glyph::Icon { icon, size, color }
    }

    /// The width and height, excluding outlines and halos, which stick out by up to [`Glyph::BLEED`].
    pub fn size(&self) -> (f64, f64) {
        match self {
            Glyph::Text { text, font, .. } => (font.width(text), font.size()),
            Glyph::Plate(Plate { size, .. }) => (size[0].get(), size[1].get()),
            Glyph::Entry(chip) => chip.size(),
            Glyph::Pill(pill) => pill.size(),
            Glyph::Icon { size, .. } | Glyph::Pip { size, .. } => (size.get(), size.get()),
        }
    }

    pub(super) fn width(&self) -> f64 {
        let (width, _) = self.size();
        width
    }

    pub fn has_text(&self) -> bool {
        match self {
            Glyph::Text { text, .. } | Glyph::Pill(Pill { text, .. }) => !text.is_empty(),
            Glyph::Entry(chip) => !chip.lines.is_empty(),
            Glyph::Plate(_) | Glyph::Icon { .. } | Glyph::Pip { .. } => false,
        }
    }

    /// How far a glyph can draw outside its bounds.
    pub const BLEED: f64 = 4.0;

    pub fn bounds(&self, center: Point) -> Rect {
        let (width, height) = self.size();
        Rect::around(center, width, height)
    }

    pub fn shapes(&self) -> Vec<Shape> {
        let center = Point::ORIGIN;
        match *self {
            Glyph::Text {
                ref text,
                font,
                color,
                halo,
            } => vec![Shape::Label(Label {
                halo,
                ..Label::new(text.clone(), center, font, color)
            })],
            Glyph::Plate(Plate { radius, fill, pen, .. }) => {
                vec![Shape::path(
                    shape::rounded(self.bounds(center), radius.get()),
                    fill,
                    pen,
                )]
            }
            Glyph::Entry(ref chip) => chip.shapes(center),
            Glyph::Pill(ref pill) => pill.shapes(center),
            Glyph::Icon { icon, size, color } => vec![icon.shape(center, size.get(), color)],
            Glyph::Pip { state, size, color } => pip_shapes(state, center, size.get(), color),
        }
    }
}

impl Pill {
    /// How much smaller the icon is than the font.
    const ICON_INSET: f64 = 2.5;
    /// The space between the icon and the text.
    const GAP: f64 = 3.0;
    // Each padding is the total for both sides.
    const PADDING_X: f64 = 10.0;
    const TEXT_PADDING_Y: f64 = 6.0;
    const ICON_PADDING_Y: f64 = 4.5;

    pub(super) fn new(icon: Option<Icon>, text: String, font: Font, color: Shade) -> Pill {
        Pill {
            icon,
            text,
            font: font.with_weight(true),
            color,
            is_filled: false,
            dash: Dash::Solid,
        }
    }

    fn icon_size(&self) -> f64 {
        if self.icon.is_some() {
            self.font.size() - Self::ICON_INSET
        } else {
            0.0
        }
    }

    fn content_width(&self) -> f64 {
        let has_both = self.icon.is_some() && !self.text.is_empty();
        let gap = if has_both { Self::GAP } else { 0.0 };
        self.icon_size() + gap + self.font.width(&self.text)
    }

    fn size(&self) -> (f64, f64) {
        let padding_y = if self.text.is_empty() {
            Self::ICON_PADDING_Y
        } else {
            Self::TEXT_PADDING_Y
        };
        let height = self.font.size() + padding_y;
        // A lone icon or character gets no padding, so that its capsule is a circle.
        let is_round = self.text.chars().count() <= 1;
        let padding_x = if is_round { 0.0 } else { Self::PADDING_X };
        ((self.content_width() + padding_x).max(height), height)
    }

    fn shapes(&self, center: Point) -> Vec<Shape> {
        let (width, height) = self.size();
        let (background, ink) = if self.is_filled {
            (self.color, PANEL)
        } else {
            (PANEL, self.color)
        };
        let outline = shape::rounded(Rect::around(center, width, height), height);
        // The content is centered, with the icon at its left end and the text at its right end.
        let half = self.content_width() / 2.0;
        let icon_at = center + Point::new(self.icon_size() / 2.0 - half, 0.0);
        let text_at = center + Point::new(half - self.font.width(&self.text) / 2.0, 0.0);
        let pen = Pen::new(self.color, OUTLINE_WIDTH).with(self.dash);
        let mut shapes = vec![Shape::path(outline, Some(background), Some(pen))];
        if let Some(icon) = self.icon {
            shapes.push(icon.shape(icon_at, self.icon_size(), ink));
        }
        if !self.text.is_empty() {
            shapes.push(Shape::text(self.text.clone(), text_at, self.font, ink));
        }
        shapes
    }
}

/// A granted vote is a ticked disc, a pending one an empty circle, a missing one a thin ring, and a denied one a cross.
fn pip_shapes(state: VoteState, center: Point, size: f64, color: Shade) -> Vec<Shape> {
    /// Keeps an outline, which is centered on its circle, within the pip's size.
    const OUTLINE_INSET: f64 = 0.7;
    const THIN_OUTLINE_WIDTH: f64 = 0.8;
    // The icons' sizes, as fractions of the pip's size.
    const TICK_SCALE: f64 = 0.6;
    const CROSS_SCALE: f64 = 0.9;

    let disc = |radius| shape::circle(center, radius);
    match state {
        VoteState::Granted => vec![
            Shape::filled(disc(size / 2.0), color),
            Icon::Tick.shape(center, size * TICK_SCALE, PANEL),
        ],
        VoteState::Pending => vec![Shape::path(
            disc(size / 2.0 - OUTLINE_INSET),
            Some(PANEL),
            Some(Pen::new(MUTED, OUTLINE_WIDTH)),
        )],
        VoteState::Missing => vec![Shape::stroked(
            disc(size / 2.0 - OUTLINE_INSET),
            Pen::new(WIRE, THIN_OUTLINE_WIDTH),
        )],
        VoteState::Denied => vec![Icon::Cross.shape(center, size * CROSS_SCALE, BAD)],
    }
}
