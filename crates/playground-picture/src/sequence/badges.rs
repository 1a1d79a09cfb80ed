//! Draws a sequence diagram's badges. A badge is a box on one lifeline that says what has happened there, such as a new
//! role or a commit.
//!
//! A change of a server's *standing*, which is its role and term, also begins a new phase of its lifeline. That happens
//! even if the change's badge is hidden.
//!
//! [`Canvas::draw_change`] is the entry point. It chooses the badge's text and colors, breaks the text into lines, and
//! puts the box at the highest free place. Badges on neighboring lifelines share a row if they fit side by side and
//! happened at about the same time. Their widths therefore depend on the *pitch*, the distance between two lifelines.
//!
//! The result is a [`Part`], the canvas's unit of layout. A part's `points` say on which lifelines and at what times
//! its events happened.

use std::borrow::Cow;

use playground_model::sequence::{Badge, Change, Stamp, Standing};
use playground_model::{Actor, Layer, Role};
use playground_text::{Text, sequence as words};

use super::canvas::{Canvas, PITCH_MIN, Phase, block_width, line_height, text_block, wrap_lines};
use super::{Part, Target};
use crate::layout::{Font, Rect};
use crate::palette::{BAD, INK, MUTED, PANEL, STAGE, Shade, WIRE};
use crate::shape::{self, Pen, Shape};

pub(super) const FONT: Font = Font::regular(12.0);
/// The space between the text and the box's left or right edge.
pub(super) const PADDING: f64 = 6.0;
const LINES_MAX: usize = 6;
const CORNER_RADIUS: f64 = 6.0;
/// A badge grows to keep a long word on one line, but only up to this width.
const WORD_WIDTH_MAX: f64 = 200.0;
/// Extra width for such a word, so that it is not broken because of a rounding error.
const WORD_SLACK: f64 = 1.0;
/// The space inside the box, above and below the text together.
const PADDING_Y: f64 = 4.0;
/// The space outside the box, above and below it together.
const MARGIN_Y: f64 = 6.0;
/// The space that is kept free on each side of the box.
const MARGIN_X: f64 = 1.0;
/// The part of the pitch that text cannot use if badges are side by side: the padding on both sides, and a gap.
const COLUMN_INSET: f64 = 3.0 * PADDING;
/// Things that are farther apart in time do not share a row.
pub(super) const SAME_ROW_US: u64 = 20_000;

#[derive(Clone, Copy)]
pub(super) struct Style {
    pub(super) fill: Shade,
    pub(super) outline: Pen,
    /// The text's color.
    pub(super) ink: Shade,
    /// Whether the badge reports a *fact*: an event such as a commit or a crash, rather than a role. Followers often
    /// report the same fact at once, so their badges are kept narrow enough to share a row.
    pub(super) is_fact: bool,
}

impl Style {
    pub(super) fn new(fill: Shade, outline: Shade, ink: Shade) -> Style {
        let outline = Pen::new(outline, 1.0);
        Style {
            fill,
            outline,
            ink,
            is_fact: false,
        }
    }

    /// A fact's style: an outlined box in the background's color.
    pub(super) fn of_fact(outline: Shade, ink: Shade) -> Style {
        Style {
            is_fact: true,
            ..Style::new(STAGE, outline, ink)
        }
    }
}

impl Canvas<'_> {
    /// Draws a change's badge, if it has one. A new standing, a pause or a resumption also starts a new phase.
    pub(super) fn draw_change(&mut self, change: &Change) {
        const UNKNOWN: Standing = Standing {
            role: Role::Follower,
            term: 0,
        };
        let actor = change.actor;
        let standing = change.standing.or(self.standing(actor)).unwrap_or(UNKNOWN);

        // A new phase would begin at the badge or, without one, at the lifeline's latest event.
        let y = match &change.badge {
            Some(badge) => {
                self.keep_apart_from_earlier(change);
                let Some((text, style)) = self.badge_text_and_style(badge, standing) else {
                    // Notes have their own layout and never start a phase.
                    self.draw_note(&[change]);
                    return;
                };
                self.draw_badge(actor, &text, style, Some(change.at))
            }
            None => self.y_of_last_part_on(actor),
        };

        let starts_phase = change.standing.is_some() || matches!(change.badge, Some(Badge::Pauses | Badge::Resumes));
        if starts_phase {
            self.phases.push(Phase {
                actor,
                top: y,
                is_paused: change.badge == Some(Badge::Pauses),
                standing,
            });
        }
    }

    /// A badge's text and colors. `None` for a note, which has a layout of its own.
    fn badge_text_and_style<'b>(&self, badge: &'b Badge, standing: Standing) -> Option<(Cow<'b, Text>, Style)> {
        let role = self.role_style(standing);
        let fact = Style::of_fact(self.term_color(standing.term).line, INK);
        let routine = Style::of_fact(WIRE, INK);
        let fault = Style::of_fact(BAD, BAD);
        Some(match badge {
            Badge::Role(why) => (Cow::Owned(self.role_label(standing, why.as_ref())), role),
            Badge::Term => (Cow::Owned(self.term_label(standing.term)), role),
            Badge::Fact(text, _) | Badge::NoOpCommit(text) | Badge::Log(text) => (Cow::Borrowed(text), fact),
            Badge::Routine(text, _) => (Cow::Borrowed(text), routine),
            Badge::Resumes => (Cow::Owned(words::resumes()), routine),
            Badge::Pauses => (Cow::Owned(words::paused()), fault),
            Badge::Fault(text) => (Cow::Borrowed(text), fault),
            Badge::Violation(text) => (Cow::Borrowed(text), Style::new(BAD, BAD, PANEL)),
            Badge::Note(_) | Badge::Conditional(_) => return None,
        })
    }

    /// Where the last thing happened on a lifeline, or else the top of the diagram.
    fn y_of_last_part_on(&self, actor: Actor) -> f64 {
        let is_on_lifeline = |(other, _): &(Actor, Stamp)| [actor, Actor::Cluster].contains(other);
        let part = self.parts.iter().rfind(|part| part.points.iter().any(is_on_lifeline));
        part.map_or(0.0, |part| part.y)
    }

    /// A new role with its reason in parentheses. A leader's reason is its votes, so it needs the `PAST_VOTES` layer.
    fn role_label(&self, standing: Standing, why: Option<&Text>) -> Text {
        let label = self.subject.standing_label(standing);
        let shows_reason = standing.role != Role::Leader || self.subject.layers.has(Layer::PastVotes);
        match why {
            Some(why) if shows_reason => words::in_parentheses(label, why.clone()),
            _ => label,
        }
    }

    /// The badge for a new term. Neighbors often enter a term together, so the long wording must fit in one column.
    fn term_label(&self, term: u64) -> Text {
        let long = words::enters_term(term);
        let fits = FONT.width(&self.subject.localize(&long)) + COLUMN_INSET <= self.pitch;
        if fits { long } else { words::term(term) }
    }

    pub(super) fn role_style(&self, Standing { role, term }: Standing) -> Style {
        let color = self.term_color(term);
        match role {
            Role::Leader => Style::new(color.line, color.line, PANEL),
            Role::Crashed => Style::of_fact(BAD, BAD),
            Role::Stopped => Style::of_fact(MUTED, MUTED),
            Role::Follower | Role::PreCandidate | Role::Candidate => Style::new(color.fill, color.line, INK),
        }
    }

    /// Adds a badge and returns the y of its middle. `at` is `None` for a state from before the diagram began.
    pub(super) fn draw_badge(&mut self, actor: Actor, text: &Text, style: Style, at: Option<Stamp>) -> f64 {
        let lines = self.badge_lines(actor, text, style.is_fact);
        let mut part = self.badge_part(&[actor], text, &lines, style);
        if let Some(at) = at {
            part.points = vec![(actor, at)];
            // A click selects the badge's event. An ID of 0 means that there is none to select.
            if at.event > 0 {
                part.target = Some(Target::Event(at.event));
            }
        }
        let y = part.y;
        self.add(part);
        y
    }

    /// Breaks a badge's text into lines. For `is_fact`, see [`Style::is_fact`].
    pub(super) fn badge_lines(&self, actor: Actor, text: &Text, is_fact: bool) -> Vec<String> {
        let localized = self.subject.localize(text);
        let width_max = self.badge_text_width_max(actor, &localized);

        // Within its own column, a follower's badge can share a row with its neighbors' badges.
        let column = self.pitch - COLUMN_INSET;
        let is_follower = self
            .standing(actor)
            .is_some_and(|standing| standing.role == Role::Follower);
        let width = if fits_in_two_lines(&localized, column) && is_fact && is_follower {
            column.min(width_max)
        } else {
            width_max
        };

        break_before_remark(&localized, width).unwrap_or_else(|| wrap_lines(&localized, FONT, width, LINES_MAX))
    }

    /// The widest that a badge's text can be while staying inside the diagram and clear of the neighboring lifelines.
    fn badge_text_width_max(&self, actor: Actor, text: &str) -> f64 {
        const CLEARANCE: f64 = 8.0;
        let to_neighbor = self.pitch.max(PITCH_MIN) - CLEARANCE;
        let to_edge = (self.lifeline_x(actor) - self.left).min(self.right - self.lifeline_x(actor));
        // The box can reach almost to the next lifeline on one side. On the other, the diagram's edge may come first.
        let room = (to_neighbor + to_neighbor.min(to_edge)).min(self.right - self.left) - 2.0 * PADDING;

        // Exceed that room rather than break an identifier such as `nextIndex[S5]`.
        let mut width_max = room;
        for word in text.split(' ').filter(|word| word.is_ascii()) {
            width_max = width_max.max(FONT.width(word).min(WORD_WIDTH_MAX) + WORD_SLACK);
        }
        width_max
    }

    /// Lays out a badge without adding it to the canvas. It spans `actors`, which are adjacent, from left to right.
    pub(super) fn badge_part(&self, actors: &[Actor], text: &Text, lines: &[String], style: Style) -> Part {
        // Make the box large enough to hold the text and to overhang the outer lifelines.
        let first_x = self.lifeline_x(actors[0]);
        let last_x = self.lifeline_x(actors[actors.len() - 1]);
        let inner_width_min = last_x - first_x + 2.0 * PADDING;
        let width = block_width(lines, FONT).max(inner_width_min) + 2.0 * PADDING;
        let height = lines.len() as f64 * line_height(FONT) + PADDING_Y;

        // Center the box on its lifelines as far as possible, and find the highest free place there.
        let center = if actors.len() == 1 {
            self.center_avoiding_lanes(first_x, width)
        } else {
            first_x.midpoint(last_x)
        };
        let x = self.clamp_center(center, width);
        let area = self.find_place(
            x - width / 2.0 - MARGIN_X,
            x + width / 2.0 + MARGIN_X,
            height + MARGIN_Y,
        );

        let frame = Rect::around(area.center(), width, height);
        let mut shapes = vec![Shape::path(
            shape::rounded(frame, CORNER_RADIUS),
            Some(style.fill),
            Some(style.outline),
        )];
        shapes.extend(text_block(lines, frame.center(), FONT, style.ink));

        Part {
            target: None,
            area,
            branches: Vec::new(),
            shapes,
            text: self.subject.localize(&self.spoken_badge(actors, text)),
            points: Vec::new(),
            y: frame.center().y,
        }
    }

    /// A badge's text for screen readers, after the names of its lifelines.
    fn spoken_badge(&self, actors: &[Actor], text: &Text) -> Text {
        let names = actors.iter().map(|&actor| self.lifeline_name(actor));
        match names.reduce(words::with_comma) {
            Some(names) => words::with_colon(names, text.clone()),
            None => text.clone(),
        }
    }

    /// The x of a badge's center. A delayed message runs down a *lane* beside the lifeline and would seem to come out
    /// of a badge that covers it. So the badge moves aside, unless it would leave the diagram or reach the next
    /// lifeline.
    fn center_avoiding_lanes(&self, lifeline: f64, width: f64) -> f64 {
        let mut lanes = self.lanes.iter().map(|lane| lane.corner.x);
        let Some(lane) = lanes.find(|lane| (lane - lifeline).abs() < width / 2.0) else {
            return lifeline;
        };
        let away_from_lane = (lifeline - lane).signum();
        let center = lane + away_from_lane * (width / 2.0 + PADDING);
        let is_inside_diagram = self.clamp_center(center, width) == center;
        if width < self.pitch && is_inside_diagram {
            center
        } else {
            lifeline
        }
    }

    /// Moves a badge below anything that happened clearly earlier, because things in one row look simultaneous.
    fn keep_apart_from_earlier(&mut self, change: &Change) {
        // In a diagram that shows the servers' states, the order of faults and role changes is often the point, so any
        // difference in time starts a new row.
        let needs_exact_order =
            matches!(change.badge, Some(Badge::Fault(_) | Badge::Role(_))) && self.subject.layers.has(Layer::States);
        let tolerance_us = if needs_exact_order { 0 } else { SAME_ROW_US };
        let is_earlier = |part: &&Part| {
            part.points
                .iter()
                .any(|(_, other)| other.us + tolerance_us < change.at.us)
        };
        if let Some(earlier) = self.parts.iter().rfind(is_earlier) {
            self.continue_below(earlier.area.bottom() + self.spacing);
        }
    }
}

/// Whether a text fits in two lines without a break inside an ASCII word. Chinese has no spaces between words, so
/// other text may be broken.
fn fits_in_two_lines(text: &str, width: f64) -> bool {
    let is_unbroken = |word: &str| !word.is_ascii() || FONT.width(word) <= width;
    FONT.wrapped(text, width).len() <= 2 && text.split(' ').all(is_unbroken)
}

/// Breaks "statement (remark)" into two lines before the parenthesis. Returns `None` if the text fits on one line, has
/// no remark, or would still be too wide.
fn break_before_remark(text: &str, width: f64) -> Option<Vec<String>> {
    if FONT.width(text) <= width {
        return None;
    }
    let (statement, remark) = text.split_at(text.find(['(', '（'])?);
    let lines = vec![statement.trim().to_owned(), remark.trim().to_owned()];
    (block_width(&lines, FONT) <= width).then_some(lines)
}
