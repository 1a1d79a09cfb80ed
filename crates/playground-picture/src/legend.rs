//! Samples of the ring's marks, for the legend and the details. They are drawn by the same code as the ring.

use playground_model::{EntryState, Membership, MessageKind, Role, Sign};
use playground_text::{Lang, ring};

use super::entry::Chip;
use super::glyph::{Glyph, Pill};
use super::icon::Icon;
use super::message_glyphs::{kind_glyph, routine_reply};
use super::network::{barrier_shapes, wall_shapes};
use super::servers::{body_shape, down_icon, not_on_disk_underline};
use super::shape::{self, Dash, Pen, Shape};
use crate::layout::{Curve, Font, Point, Rect, tenths};
use crate::palette::{BAD, INK, MUTED, NO_TERM, PANEL, Shade, WIRE, term_color};

/// The height of a sample.
const SIZE: f64 = 22.0;
const FONT: Font = Font::regular(13.0);

/// A few shapes around the origin, in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    pub shapes: Vec<Shape>,
    pub bounds: Rect,
}

impl Sample {
    fn square(shapes: impl Into<Vec<Shape>>) -> Sample {
        Sample {
            shapes: shapes.into(),
            bounds: Rect::around(Point::ORIGIN, SIZE, SIZE),
        }
    }

    fn with_shape(mut self, shape: Shape) -> Sample {
        self.shapes.push(shape);
        self
    }

    fn of(glyph: &Glyph) -> Sample {
        Sample {
            shapes: glyph.shapes(),
            bounds: Rect::around(Point::ORIGIN, (glyph.width() + 2.0).max(SIZE), glyph.size().1.max(SIZE)),
        }
    }
}

/// Draws the mark that a line of the legend explains. Coordinates are pixels from the center of a square of `SIZE`.
pub fn sample(sign: Sign, lang: Lang) -> Sample {
    let origin = Point::ORIGIN;
    let horizontal_line = polyline(&[(-10.0, 0.0), (10.0, 0.0)]);
    match sign {
        Sign::Role(role) if let Some((icon, color)) = down_icon(role) => {
            Sample::square([server_shape(role, Membership::Voter), icon.shape(origin, 9.0, color)])
        }
        Sign::Role(role) => Sample::square([server_shape(role, Membership::Voter)]),
        Sign::Learner => Sample::square([server_shape(Role::Follower, Membership::Learner)]),
        Sign::NotAMember => Sample::square([server_shape(Role::Follower, Membership::NotAMember)]),
        Sign::Accused => Sample::square([Shape::stroked(shape::circle(origin, 9.0), Pen::new(BAD, 3.0))]),
        Sign::Term => term_colors_sample(),
        Sign::Timer => Sample::square([Shape::stroked(
            shape::arc(origin, 8.5, 0.7),
            Pen::new(NO_TERM.line, 3.0),
        )]),
        Sign::Message(MessageKind::Entries(_)) => labeled_entry_sample("x=1".to_owned()),
        Sign::Message(kind) => Sample::of(&kind_glyph(kind, None, NO_TERM.line, FONT, lang).0),
        Sign::Vote(state) => Sample::of(&Glyph::Pip {
            state,
            size: tenths(14.0),
            color: NO_TERM.line,
        }),
        Sign::Majority => Sample::square([Shape::stroked(polyline(&[(0.0, -8.0), (0.0, 8.0)]), Pen::new(INK, 1.5))]),
        Sign::Client => client_sample(),
        Sign::Wall => Sample::square(wall_shapes(
            Curve::straight(Point::new(-8.0, 7.0), Point::new(8.0, -7.0)),
            5.0,
        )),
        Sign::LinkCut => {
            let link = Shape::stroked(horizontal_line, Pen::new(BAD, 1.3).with(Dash::Dotted));
            Sample::square(barrier_shapes(origin, Point::new(1.0, 0.0), false, 24.0)).with_shape(link)
        }
        Sign::LinkSetAlone => Sample::square([Shape::stroked(horizontal_line, Pen::new(WIRE, 2.8))]),
        Sign::Paused => badge_sample(Icon::Pause, INK),
        Sign::Transferring => badge_sample(Icon::Handoff, INK),
        Sign::RoutineReply => Sample::of(&routine_reply()),
        Sign::DiskSlow => badge_sample(Icon::Disk, INK),
        Sign::DiskStalled => badge_sample(Icon::StalledDisk, BAD),
        Sign::Clock => badge_sample(Icon::FastClock, INK),
        Sign::NotOnDisk => not_on_disk_sample(lang),
        Sign::Committed => chip_sample(blank_chip(EntryState::Committed)),
        Sign::Uncommitted => chip_sample(blank_chip(EntryState::Uncommitted)),
        Sign::NotDurable => chip_sample(blank_chip(EntryState::NotDurable)),
        Sign::Kept => chip_sample(blank_chip(EntryState::Kept)),
        Sign::Differs => chip_sample(Chip {
            differs: true,
            ..blank_chip(EntryState::Uncommitted)
        }),
        Sign::NoOp { is_quiet } => chip_sample(Chip::no_op(is_quiet, lang)),
        Sign::Copy => Sample::of(&Glyph::plain_text("𝑥".to_owned(), FONT, INK)),
        // The remaining signs appear only in the page's log table.
        Sign::CommitIndex | Sign::MatchIndex | Sign::NextIndex => {
            let triangle = polyline(&[(0.0, -5.0), (5.5, 4.5), (-5.5, 4.5)]) + "Z";
            Sample::square([Shape::filled(triangle, INK)])
        }
        Sign::InSnapshot => in_snapshot_sample(),
    }
}

fn term_colors_sample() -> Sample {
    // The colors of terms 1 to 3, as three stripes of 7 pixels with the second one centered.
    let patch = |term: u8| {
        let place = Rect::new(7.0 * f64::from(term) - 17.5, -8.0, 7.0, 16.0);
        Shape::filled(shape::rounded(place, 1.0), term_color(term.into()).line)
    };
    Sample::square([1, 2, 3].map(patch))
}

fn client_sample() -> Sample {
    let outline = shape::rounded(Rect::around(Point::ORIGIN, 20.0, 15.0), 5.0);
    Sample::square([Shape::path(
        outline,
        Some(PANEL),
        Some(Pen::new(INK, 1.3).with(Dash::Dashed)),
    )])
}

fn not_on_disk_sample(lang: Lang) -> Sample {
    let term = Glyph::plain_text(ring::term(2).text(lang), FONT, INK);
    let sample = Sample::of(&term).with_shape(not_on_disk_underline(term.bounds(Point::ORIGIN), INK));
    Sample {
        bounds: Rect::around(Point::ORIGIN, sample.bounds.width + 6.0, SIZE),
        ..sample
    }
}

fn in_snapshot_sample() -> Sample {
    let bracket = Shape::stroked(
        polyline(&[(-11.0, -10.0), (10.0, -10.0), (10.0, -7.0)]),
        Pen::new(MUTED, 2.0),
    );
    chip_sample(Chip::blank(EntryState::Committed, 18.0, 13.0)).with_shape(bracket)
}

fn labeled_entry_sample(text: String) -> Sample {
    let font = FONT.with_weight(true);
    let chip = Chip::blank(EntryState::Uncommitted, font.width(&text) + 8.0, 20.0);
    Sample::of(&Glyph::Entry(Chip {
        lines: vec![(text, font)],
        ..chip
    }))
}

fn server_shape(role: Role, membership: Membership) -> Shape {
    const RADIUS: f64 = 8.5;
    body_shape(role, membership, NO_TERM, RADIUS, SIZE / 2.0)
}

fn badge_sample(icon: Icon, color: Shade) -> Sample {
    Sample::of(&Glyph::Pill(Pill::new(Some(icon), String::new(), FONT, color)))
}

/// The box of a log entry, without text.
fn blank_chip(state: EntryState) -> Chip {
    Chip::blank(state, 20.0, 16.0)
}

fn chip_sample(chip: Chip) -> Sample {
    Sample::of(&Glyph::Entry(chip))
}

fn polyline(points: &[(f64, f64)]) -> String {
    shape::polyline(points.iter().map(|&(x, y)| Point::new(x, y)))
}
