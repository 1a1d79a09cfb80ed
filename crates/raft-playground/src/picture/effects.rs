//! Brief highlights of important moments. Each is a function of its age in cluster time, and is already visible at age
//! zero, where examples and single steps pause.

use playground_text::picture as words;

use super::glyph::{Glyph, Icon, Pill};
use super::logs::Columns;
use super::shape::Pen;
use super::{Clock, Mark, Picture};
use crate::layout::{Barriers, Curve, Detail, Point, Rect};
use crate::model::{Effect, EffectKind, EntryView, Role, Scene, ServerView};
use crate::palette::{BAD, GOOD, Shade};
use crate::view::Layers;

/// With reduced motion, an effect is frozen at this progress.
const CALM_PROGRESS: f64 = 0.3;
/// An effect fades out during this final share of its duration.
const FADE: f64 = 0.18;

impl Picture {
    /// The effects that are currently visible, each with its progress from 0 to 1.
    pub(super) fn effects<'a>(&self, scene: &'a Scene, clock: Clock) -> impl Iterator<Item = (&'a Effect, f64)> {
        let layers = self.layers;
        let is_shown = move |(effect, _): &(&Effect, f64)| {
            let ServerView {
                role,
                violates_property,
                ..
            } = scene.servers[effect.server as usize - 1];
            layers.has(Layers::EFFECTS)
                && match effect.kind {
                    // The server's role may have changed since it timed out.
                    EffectKind::TimedOut => !matches!(role, Role::Leader | Role::Crashed),
                    // An election that broke a guarantee is nothing to celebrate.
                    EffectKind::Elected => role == Role::Leader && !violates_property,
                    EffectKind::Committed { .. } => role == Role::Leader && layers.has(Layers::COMMITS),
                    EffectKind::Crashed => role == Role::Crashed,
                    EffectKind::Overwritten { .. } => true,
                    EffectKind::Lost { .. } => layers.has(Layers::LINKS),
                }
        };
        let effects = scene.activity.effects_at(clock.now_us).filter(is_shown);
        effects.map(move |(effect, progress)| (effect, if clock.is_calm { CALM_PROGRESS } else { progress }))
    }

    /// Draws the rings that spread out from servers, behind everything else.
    pub(super) fn draw_ripples(&self, scene: &Scene, clock: Clock, marks: &mut Vec<Mark>) {
        for (effect, progress) in self.effects(scene, clock) {
            let Some(color) = self.ripple_color(scene, effect) else {
                continue;
            };
            let (center, reach) = (self.ring.center(effect.server), self.ring.reach);
            let spread = reach * (0.16 + 0.3 * eased(progress));
            let inner = self.ring.radius * 1.14;
            let outer = reach + spread;
            let glow = Mark::arc(center, inner.midpoint(outer), 1.0, Pen::new(color, outer - inner));
            marks.push(glow.faded(0.2 * (1.0 - progress)));
            marks.push(Mark::arc(center, outer, 1.0, Pen::new(color, 1.6)).faded(0.7 * (1.0 - progress)));
        }
    }

    /// Draws callouts, bursts and highlights in the logs.
    pub(super) fn draw_effects(&self, scene: &Scene, columns: &Columns, clock: Clock, marks: &mut Vec<Mark>) {
        let effects: Vec<_> = self.effects(scene, clock).collect();
        let mut barriers = None;
        for (nth, &(effect, progress)) in effects.iter().enumerate() {
            let slot = |index| columns.slot(self.tray(effect.server)?, index);
            let mut drawn = Vec::new();
            match &effect.kind {
                EffectKind::Committed { index } => {
                    let glow =
                        |slot: Rect| Mark::plate(slot.grown(1.5), slot.height / 4.0, None, Some(Pen::new(GOOD, 2.5)));
                    drawn.extend(slot(*index).map(glow));
                }
                EffectKind::Overwritten { first, count, old } => {
                    let shown = (first + count - old.len() as u64..).zip(old);
                    self.draw_overwritten(effect.server, shown, columns, progress, &mut drawn);
                    // A trace does not say what the old entries were, so mark their places instead.
                    let places = (*first).max(columns.first)..=columns.last().min(first + count - 1);
                    let frame =
                        |slot: Rect| Mark::plate(slot.grown(1.0), slot.height / 4.0, None, Some(Pen::new(BAD, 2.0)));
                    drawn.extend(places.filter(|_| old.is_empty()).filter_map(slot).map(frame));
                }
                EffectKind::Lost { from } => {
                    let barriers = barriers.get_or_insert_with(|| Barriers::new(&self.ring, &scene.links));
                    // Round to a few sizes, so that the page can reuse the glyphs that it has already drawn.
                    let size = (self.ring.radius * (0.85 + 0.25 * eased(progress)) / 2.0).round() * 2.0;
                    let at = self.loss_point(barriers, *from, effect.server);
                    drawn.push(Mark::stamp(Glyph::icon(Icon::Burst, size, BAD), at));
                }
                EffectKind::TimedOut | EffectKind::Elected | EffectKind::Crashed => {}
            }
            let is_superseded =
                |(later, _): &(&Effect, f64)| later.server == effect.server && self.callout(scene, later).is_some();
            drawn.extend(
                self.callout(scene, effect)
                    .filter(|_| !effects[nth + 1..].iter().any(is_superseded)),
            );
            let opacity = ((1.0 - progress) / FADE).min(1.0);
            marks.extend(drawn.into_iter().map(|mark| mark.faded(opacity)));
        }
    }

    fn ripple_color(&self, scene: &Scene, effect: &Effect) -> Option<Shade> {
        match effect.kind {
            EffectKind::TimedOut | EffectKind::Elected => {
                Some(self.color(scene.servers[effect.server as usize - 1].term).line)
            }
            EffectKind::Committed { .. } => Some(GOOD),
            EffectKind::Crashed => Some(BAD),
            EffectKind::Overwritten { .. } | EffectKind::Lost { .. } => None,
        }
    }

    /// A word on the server's edge, opposite its card.
    fn callout(&self, scene: &Scene, effect: &Effect) -> Option<Mark> {
        let word = match effect.kind {
            _ if self.ring.detail == Detail::Mini => return None,
            EffectKind::TimedOut => words::timed_out(),
            EffectKind::Elected => words::elected(),
            EffectKind::Committed { .. } => words::key_committed(),
            _ => return None,
        };
        let seat = self.ring.seat(effect.server);
        let pill = Pill::new(
            None,
            self.words(&word),
            self.ring.metrics().note,
            self.ripple_color(scene, effect)?,
        );
        let at = seat.callout(self.ring.reach)?.center();
        Some(Mark::stamp(Glyph::Pill(pill.filled()), at))
    }

    /// Draws the overwritten entries struck through and pushed out of the tray.
    fn draw_overwritten<'a>(
        &self,
        server: u64,
        old: impl Iterator<Item = (u64, &'a EntryView)>,
        columns: &Columns,
        progress: f64,
        marks: &mut Vec<Mark>,
    ) {
        let Some((tray, card)) = self.tray(server).zip(self.ring.seat(server).card) else {
            return;
        };
        let slots: Vec<_> = old
            .filter_map(|(index, entry)| Some((columns.slot(tray, index)?, entry)))
            .collect();
        let Some(((first, _), (last, _))) = slots.first().zip(slots.last()) else {
            return;
        };
        let all = Rect {
            width: last.right() - first.left,
            ..*first
        };
        let near = all.center() + Point::new(0.0, card.open_side() * (tray.height + 2.0));
        let Some(spot) = self.ring.free_spot(near, all.width, all.height, 3.0 * self.ring.reach) else {
            return;
        };
        let push = (spot.center() - all.center()) * (0.85 + 0.15 * eased(progress));
        for (place, entry) in slots.iter().map(|(slot, entry)| (slot.moved(push), entry)) {
            marks.push(Mark::stamp(self.entry_in(place, entry, columns), place.center()));
            let strike = Curve::straight(
                Point::new(place.left, place.bottom()),
                Point::new(place.right(), place.top),
            );
            marks.push(Mark::curve(strike, Pen::new(BAD, 1.8)));
        }
    }
}

/// Starts fast and slows down.
fn eased(progress: f64) -> f64 {
    1.0 - (1.0 - progress).powi(2)
}
