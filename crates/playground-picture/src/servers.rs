//! A server: its shape, its badges, its timer, and the words inside it.
//!
//! A server is drawn in three layers. The *body* at the back shows its role by shape and its term by color. The timer
//! is an arc around the body. The *face* in front has the words and badges, so that passing messages never hide them.
//!
//! `radius` is the radius of a follower's circle. The larger `reach` encloses any role's shape and its timer.

use playground_model::{DiskState, Layer, Membership, Role, Scene, ServerView, TimerKind, label};
use playground_text::{picture, ring as words};

use super::icon::Icon;
use super::shape::{self, Dash, Pen, Shape};
use super::{Clock, Mark, Picture};
use crate::layout::{Detail, Font, Point, Rect, regular_polygon, timer_left};
use crate::palette::{BAD, INK, LINK, MUTED, PANEL, STAGE, Shade, TermColor};

/// The smallest font size to which text is shrunk to make it fit.
pub(super) const FONT_SIZE_MIN: f64 = 12.0;
const PAUSED_COLOR: TermColor = TermColor {
    line: MUTED,
    fill: PANEL,
};
/// The positions of the badges, as shares of a turn from the top.
const ACTIVITY_BADGE: f64 = 0.15;
const DISK_BADGE: f64 = 0.28;
const CLOCK_BADGE: f64 = 0.85;

// These sizes are in multiples of a server's radius.
const CROSS_SIZE: f64 = 0.62;
const CROWN_SIZE: f64 = 0.52;
/// The distance from the top of the text to the crown's center.
const CROWN_RISE: f64 = 0.24;
/// How far the text moves down from the center.
const SHIFT_BELOW_CROWN: f64 = 0.15;
const SHIFT_IN_DIAMOND: f64 = -0.12;
const FOLLOWER_TIMER_RADIUS: f64 = 1.14;
const VALUE_WIDTH_MAX: f64 = 1.7;
/// The term is lower down in the shape, where there is less room.
const TERM_WIDTH_MAX: f64 = 1.6;

impl Picture {
    /// A server's shape, centered on the origin.
    pub fn server(&self, server: &ServerView) -> Vec<Shape> {
        let radius = self.ring.radius;
        let reach = self.ring.reach;
        let mut shapes = vec![body_shape(
            server.role,
            server.membership,
            self.server_color(server),
            radius,
            reach,
        )];
        if server.violates_property {
            shapes.push(Shape::stroked(shape::circle(Point::ORIGIN, reach), Pen::new(BAD, 3.0)));
        }
        shapes
    }

    /// What is written inside a server and on its edge, centered on the origin. The page draws this above the messages.
    pub fn server_face(&self, server: &ServerView) -> Vec<Shape> {
        // The shrunken servers of a crowded ring have no room for a face.
        if self.ring.radius < self.ring.metrics().radius {
            return Vec::new();
        }
        let mut shapes = self.face_rows(server);
        shapes.extend(badges(server).flat_map(|badge| self.badge_shapes(badge)));
        shapes
    }

    /// Where the words inside a server are.
    pub(super) fn face_boxes(&self, server: &ServerView) -> impl Iterator<Item = Rect> {
        let center = self.ring.center(server.id);
        self.server_face(server)
            .into_iter()
            .filter_map(move |shape| match shape {
                Shape::Label(label) => Some(label.bounds().moved(center)),
                Shape::Path { .. } => None,
            })
    }

    /// What is inside a server, from top to bottom: a crown, its name, its term or value, and an icon if it is down.
    fn face_rows(&self, server: &ServerView) -> Vec<Shape> {
        let radius = self.ring.radius;
        let ink = match server.role {
            Role::Leader if !server.paused => PANEL,
            Role::Crashed | Role::Stopped => MUTED,
            _ => INK,
        };

        let name = self.name_inside(server);
        let subtitle = self.term_or_value(server);
        let has_crown = server.role == Role::Leader && self.ring.detail > Detail::Mini;
        let icon = down_icon(server.role);
        let icon_size = radius * CROSS_SIZE;

        // Center the rows vertically as one block.
        let heights = [
            name.as_ref().map(|(_, font)| font.size()),
            subtitle.as_ref().map(|(_, font)| font.size()),
            icon.map(|_| icon_size),
        ];
        // A crown needs room above the name, and a diamond is narrow below its middle.
        let is_diamond = matches!(server.role, Role::Candidate | Role::PreCandidate);
        let shift = if has_crown {
            SHIFT_BELOW_CROWN * radius
        } else if is_diamond && name.is_some() && subtitle.is_some() {
            SHIFT_IN_DIAMOND * radius
        } else {
            0.0
        };
        let top = shift - heights.into_iter().flatten().sum::<f64>() / 2.0;

        let mut shapes = Vec::new();
        if has_crown {
            let center = Point::new(0.0, top - CROWN_RISE * radius);
            shapes.push(Icon::Crown.shape(center, CROWN_SIZE * radius, ink));
        }
        let mut rows = RowStack { bottom: top };
        if let Some((name, font)) = name {
            let center = rows.push(font.size());
            shapes.push(Shape::text(name, center, font, ink));
        }
        if let Some((text, font)) = subtitle {
            let center = rows.push(font.size());
            if server.term_is_volatile && server.value.is_none() {
                let bounds = Rect::around(center, font.width(&text), font.size());
                shapes.push(not_on_disk_underline(bounds, ink));
            }
            shapes.push(Shape::text(text, center, font, ink));
        }
        if let Some((icon, color)) = icon {
            shapes.push(icon.shape(rows.push(icon_size), icon_size, color));
        }
        shapes
    }

    fn badge_shapes(&self, Badge { turn, icon, color }: Badge) -> [Shape; 2] {
        let at = Point::at_turn(turn) * (self.ring.radius + 5.0);
        let size = self.ring.metrics().note.size();
        let disc = Shape::path(shape::circle(at, size * 0.75), Some(PANEL), Some(Pen::new(color, 1.3)));
        [disc, icon.shape(at, size * 0.8, color)]
    }

    /// Draws each timer as an arc that shrinks as its time runs out.
    pub(super) fn draw_timers(&self, scene: &Scene, clock: Clock, marks: &mut Vec<Mark>) {
        let radius = self.ring.radius;
        let reach = self.ring.reach;
        for server in scene.servers.iter() {
            let Some(timer) = &server.timer else { continue };
            let center = self.ring.center(server.id);
            let line = self.server_color(server).line;
            let (width, color, opacity) = match timer.kind {
                TimerKind::Heartbeat => (1.5, line, 0.55),
                TimerKind::ElectionDelay => (radius / 9.0, LINK, 1.0),
                TimerKind::Election => (radius / 9.0, line, 0.55),
            };
            // The corners of a hexagon or a diamond stick out farther than a follower's circle.
            let orbit = if server.role == Role::Follower {
                radius * FOLLOWER_TIMER_RADIUS
            } else {
                reach - width / 2.0
            };
            if timer.kind == TimerKind::ElectionDelay {
                // The heartbeat timeout has expired and stays visible as a full circle.
                marks.push(Mark::arc(center, reach - 1.0, 1.0, Pen::new(MUTED, 1.0)).faded(0.5));
            }

            // Round the arc to whole units, so that a timer that has barely moved needs no redraw.
            let circumference = std::f64::consts::TAU * orbit;
            let left = timer_left(timer, clock.timers_us) * scene.staging.timer_factor(server.id);
            let share_left = ((left * circumference).ceil() / circumference).min(1.0);
            marks.push(Mark::arc(center, orbit, share_left, Pen::new(color, width)).faded(opacity));
        }
    }

    /// A server's name and its font, if the name fits inside the shape. Otherwise, the name goes on the card.
    pub(super) fn name_inside(&self, server: &ServerView) -> Option<(String, Font)> {
        let metrics = self.ring.metrics();
        let name = self.localize(&server.name);
        let font = if server.value.is_some() {
            metrics.title
        } else {
            metrics.name
        };
        let font = font.shrunk_for(&name, 0.9 * self.ring.name_room()?, FONT_SIZE_MIN);
        Some((name, font))
    }

    fn term_or_value(&self, server: &ServerView) -> Option<(String, Font)> {
        let metrics = self.ring.metrics();
        // Only a trace sets `status`, and there, term 0 means that no term was reported.
        let is_term_unknown = server.term == 0 && server.status.is_some();
        if server.role.is_down() || is_term_unknown {
            return None;
        }

        if let Some(pair) = &server.value {
            // If "x=1" does not fit, "1" may.
            let wordings = [pair.to_string(), label::value(pair).to_owned()];
            return Some(fit_subtitle(wordings, metrics.name, VALUE_WIDTH_MAX * self.ring.radius));
        }
        if !self.layers.has(Layer::Terms) || self.layers.has(Layer::Values) {
            return None;
        }
        let wordings = [words::term(server.term), picture::term_in_short(server.term)];
        let wordings = wordings.map(|wording| self.localize(&wording));
        Some(fit_subtitle(wordings, metrics.note, TERM_WIDTH_MAX * self.ring.radius))
    }

    fn server_color(&self, server: &ServerView) -> TermColor {
        if server.paused {
            PAUSED_COLOR
        } else {
            self.term_color(server.term)
        }
    }
}

/// Places the rows of a server's face from top to bottom.
struct RowStack {
    bottom: f64,
}

impl RowStack {
    /// Adds a row and returns its center.
    fn push(&mut self, height: f64) -> Point {
        self.bottom += height;
        Point::new(0.0, self.bottom - height / 2.0)
    }
}

/// Shrinks the font a little before it resorts to the short wording, so that "term 10" does not become "T10" beside
/// "term 9".
fn fit_subtitle([long, short]: [String; 2], font: Font, width_max: f64) -> (String, Font) {
    let font = font.shrunk_for(&long, width_max, FONT_SIZE_MIN - 1.0);
    (font.fitting([long, short], width_max), font)
}

/// The icon inside a server that is down.
pub(super) fn down_icon(role: Role) -> Option<(Icon, Shade)> {
    match role {
        Role::Crashed => Some((Icon::Cross, BAD)),
        Role::Stopped => Some((Icon::Power, MUTED)),
        Role::Follower | Role::PreCandidate | Role::Candidate | Role::Leader => None,
    }
}

/// The outline that shows a role: a solid hexagon for a leader, a diamond for a candidate, and otherwise a circle.
pub(super) fn body_shape(role: Role, membership: Membership, color: TermColor, radius: f64, reach: f64) -> Shape {
    let circle = shape::circle(Point::ORIGIN, radius);
    let pen = Pen::new(color.line, 1.8);
    let diamond = || shape::rounded_polygon(&regular_polygon(4, reach), reach * 0.4);
    let (outline, fill, pen) = match (role, membership) {
        (Role::Crashed, _) => (circle, STAGE, Pen::new(BAD, 1.6).with(Dash::Dashed)),
        (Role::Stopped, _) => (circle, STAGE, Pen::new(MUTED, 1.6).with(Dash::Dashed)),
        (Role::Leader, _) => {
            let hexagon = shape::rounded_polygon(&regular_polygon(6, reach * 0.93), reach * 0.14);
            // A paused leader stays hollow.
            let is_paused = color.fill == PAUSED_COLOR.fill;
            let fill = if is_paused { PAUSED_COLOR.fill } else { color.line };
            (hexagon, fill, pen)
        }
        (Role::Candidate, _) => (diamond(), color.fill, Pen::new(color.line, 2.4)),
        (Role::PreCandidate, _) => (diamond(), color.fill, pen.with(Dash::Dashed)),
        (Role::Follower, Membership::Voter) => (circle, color.fill, pen),
        (Role::Follower, Membership::Learner) => (circle, PANEL, pen.with(Dash::Dotted)),
        (Role::Follower, Membership::NotAMember | Membership::Unknown) => {
            (circle, STAGE, Pen::new(MUTED, 1.4).with(Dash::Dotted))
        }
    };
    Shape::path(outline, Some(fill), Some(pen))
}

/// The line under a value that a crash would lose. It is dotted like an entry that is not on disk.
pub(super) fn not_on_disk_underline(text: Rect, color: Shade) -> Shape {
    let ends = [text.left + 2.0, text.right() - 2.0].map(|x| Point::new(x, text.bottom() + 0.5));
    Shape::stroked(shape::polyline(ends), Pen::new(color, 1.2).with(Dash::Dotted))
}

/// An icon in a small circle on a server's edge.
#[derive(Clone, Copy)]
struct Badge {
    /// The position, as a share of a turn from the top.
    turn: f64,
    icon: Icon,
    color: Shade,
}

fn badges(server: &ServerView) -> impl Iterator<Item = Badge> {
    let badge = |turn, icon, color| Badge { turn, icon, color };
    let activity = if server.paused {
        Some(badge(ACTIVITY_BADGE, Icon::Pause, INK))
    } else if server.transferring_to.is_some() {
        Some(badge(ACTIVITY_BADGE, Icon::Handoff, INK))
    } else {
        None
    };
    let clock_icon = if server.drift_ppm > 0 {
        Icon::FastClock
    } else {
        Icon::SlowClock
    };
    let disk = match server.disk {
        DiskState::Normal => None,
        DiskState::Slow => Some(badge(DISK_BADGE, Icon::Disk, INK)),
        DiskState::Stalled | DiskState::Failed => Some(badge(DISK_BADGE, Icon::StalledDisk, BAD)),
    };
    let all = [
        activity,
        (server.drift_ppm != 0).then_some(badge(CLOCK_BADGE, clock_icon, INK)),
        disk,
    ];
    let shown = match (server.role, server.disk) {
        (Role::Crashed, DiskState::Failed) => [None, None, disk],
        (Role::Crashed | Role::Stopped, _) => [None; 3],
        _ => all,
    };
    shown.into_iter().flatten()
}
