//! Small pictures that look the same wherever they are. The page draws each one once and then copies it.
//!
//! A [`Glyph`] is a description without a position. Layout code measures it with [`Glyph::size`], and
//! [`Glyph::shapes`] turns it into paths and labels. Its lengths are [`Tenths`] rather than floats, so that glyphs can
//! be compared and hashed.

use super::entry::Chip;
use super::icon::Icon;
use super::shape::{self, Dash, Label, Pen, Shape};
use crate::layout::{Font, Point, Rect, Tenths, tenths};
use crate::model::VoteState;
use crate::palette::{BAD, MUTED, PANEL, STAGE, Shade, WIRE};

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
    Entry(Chip),
    Pill(Pill),
    Icon {
        icon: Icon,
        size: Tenths,
        color: Shade,
    },
    /// One voter in a tally.
    Pip {
        state: VoteState,
        size: Tenths,
        color: Shade,
    },
}

/// A rectangle with rounded corners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Plate {
    pub(super) size: [Tenths; 2],
    pub(super) radius: Tenths,
    pub(super) fill: Option<Shade>,
    pub(super) pen: Option<Pen>,
}

/// An icon or a few words in a capsule: a message that carries no entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pill {
    pub(super) icon: Option<Icon>,
    pub(super) text: String,
    pub(super) font: Font,
    pub(super) color: Shade,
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
        match *self {
            Glyph::Text {
                ref text,
                font,
                color,
                halo,
            } => vec![Shape::Label(Label {
                halo,
                ..Label::new(text.clone(), Point::ORIGIN, font, color)
            })],
            Glyph::Plate(Plate { radius, fill, pen, .. }) => {
                vec![Shape::path(
                    shape::rounded(self.bounds(Point::ORIGIN), radius.get()),
                    fill,
                    pen,
                )]
            }
            Glyph::Entry(ref chip) => chip.shapes(),
            Glyph::Pill(ref pill) => pill.shapes(),
            Glyph::Icon { icon, size, color } => vec![icon.shape(Point::ORIGIN, size.get(), color)],
            Glyph::Pip { state, size, color } => pip_shapes(state, size.get(), color),
        }
    }
}

impl Pill {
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
        self.icon.map_or(0.0, |_| self.font.size() - 2.5)
    }

    fn content_width(&self) -> f64 {
        let gap = if self.icon.is_some() && !self.text.is_empty() {
            3.0
        } else {
            0.0
        };
        self.icon_size() + gap + self.font.width(&self.text)
    }

    fn size(&self) -> (f64, f64) {
        let height = self.font.size() + if self.text.is_empty() { 4.5 } else { 6.0 };
        // A lone icon or character gets no padding, so that its capsule is a circle.
        let padding = if self.text.chars().count() > 1 { 10.0 } else { 0.0 };
        ((self.content_width() + padding).max(height), height)
    }

    fn shapes(&self) -> Vec<Shape> {
        let (width, height) = self.size();
        let (background, ink) = if self.is_filled {
            (self.color, PANEL)
        } else {
            (PANEL, self.color)
        };
        let outline = shape::rounded(Rect::around(Point::ORIGIN, width, height), height);
        // The content is centered, with the icon at its left end and the text at its right end.
        let half = self.content_width() / 2.0;
        let icon_at = Point::new(self.icon_size() / 2.0 - half, 0.0);
        let text_at = Point::new(half - self.font.width(&self.text) / 2.0, 0.0);
        let mut shapes = vec![Shape::path(
            outline,
            Some(background),
            Some(Pen::new(self.color, 1.3).with(self.dash)),
        )];
        shapes.extend(self.icon.map(|icon| icon.shape(icon_at, self.icon_size(), ink)));
        shapes.extend((!self.text.is_empty()).then(|| Shape::text(self.text.clone(), text_at, self.font, ink)));
        shapes
    }
}

fn pip_shapes(state: VoteState, size: f64, color: Shade) -> Vec<Shape> {
    let disc = |radius| shape::circle(Point::ORIGIN, radius);
    match state {
        VoteState::Granted => vec![
            Shape::filled(disc(size / 2.0), color),
            Icon::Tick.shape(Point::ORIGIN, size * 0.6, PANEL),
        ],
        VoteState::Pending => vec![Shape::path(
            disc(size / 2.0 - 0.7),
            Some(PANEL),
            Some(Pen::new(MUTED, 1.3)),
        )],
        VoteState::Missing => vec![Shape::stroked(disc(size / 2.0 - 0.7), Pen::new(WIRE, 0.8))],
        VoteState::Denied => vec![Icon::Cross.shape(Point::ORIGIN, size * 0.9, BAD)],
    }
}
