//! Brief marks for important moments. Each is a function of its age in cluster time, and is already visible at age
//! zero, where examples and single steps pause.
//!
//! Most of them are drawn at a server's *tray*, the box beside it that shows the end of its log.

use super::columns::Columns;
use super::message_glyphs::lost_message;
use super::shape::Pen;
use super::{Clock, Mark, Picture, has_heavy_workload};
use crate::layout::{Card, Point, Rect};
use crate::model::{Effect, EffectKind, EntryState, EntryView, MessageView, Role, Scene};
use crate::palette::{BAD, GOOD, Shade};
use crate::view::Layers;

/// With reduced motion, an effect is frozen at this progress.
const FROZEN_PROGRESS: f64 = 0.3;
/// An effect fades out during this final share of its duration.
const FADE_SHARE: f64 = 0.18;
/// The space between overwritten entries.
const GAP: f64 = 2.0;
const OVERWRITTEN_OPACITY: f64 = 0.7;

impl Picture {
    /// The effects that are currently visible, each with its progress from 0 to 1.
    pub(super) fn visible_effects<'a>(
        &self,
        scene: &'a Scene,
        clock: Clock,
    ) -> impl Iterator<Item = (&'a Effect, f64)> {
        let layers = self.layers;
        let entries_slide =
            scene.playing && !clock.is_calm && layers.has(Layers::ENTRIES) && !has_heavy_workload(scene);
        let is_shown = move |(effect, _): &(&Effect, f64)| is_visible(effect, scene, layers, entries_slide);
        let effects = scene.activity.effects_at(clock.now_us).filter(is_shown);
        effects.map(move |(effect, progress)| (effect, if clock.is_calm { FROZEN_PROGRESS } else { progress }))
    }

    /// Draws what effects add besides their notes: a frame around a committed entry, overwritten entries and lost
    /// messages.
    pub(super) fn draw_effects(&self, scene: &Scene, columns: &Columns, clock: Clock, marks: &mut Vec<Mark>) {
        // The places that overwritten entries have been moved to.
        let mut taken = Vec::new();
        for (effect, progress) in self.visible_effects(scene, clock) {
            let mut drawn = Vec::new();
            match effect.kind {
                // Leave the frame out while anything is highlighted, so that the two don't compete.
                EffectKind::Committed { index } if self.pointed_at(scene).targets().next().is_none() => {
                    drawn.extend(self.entry_frame(effect.server, columns, index, GOOD));
                }
                EffectKind::Overwritten { first, count, ref old } => {
                    // `old` holds only the last few of the overwritten entries.
                    let first_kept = first + count - old.len() as u64;
                    let shown = (first_kept..).zip(old);
                    self.draw_overwritten(effect.server, shown, columns, &mut taken, &mut drawn);
                    // A trace does not say what the old entries were, so mark their places instead.
                    if old.is_empty() {
                        let places = first.max(columns.first)..=columns.last().min(first + count - 1);
                        drawn.extend(places.filter_map(|index| self.entry_frame(effect.server, columns, index, BAD)));
                    }
                }
                EffectKind::Lost { from } => drawn.push(Mark::stamp(lost_message(), self.halfway(from, effect.server))),
                _ => {}
            }
            let opacity = ((1.0 - progress) / FADE_SHARE).min(1.0);
            marks.extend(drawn.into_iter().map(|mark| mark.faded(opacity)));
        }
    }

    /// A frame around an entry in a server's tray, if the tray shows that index.
    fn entry_frame(&self, server: u64, columns: &Columns, index: u64, color: Shade) -> Option<Mark> {
        let slot = columns.slot(self.tray(server)?, index)?;
        let pen = Pen::new(color, 2.0);
        Some(Mark::plate(slot.grown(1.2), slot.height / 4.0, None, Some(pen)))
    }

    /// Draws the overwritten entries in red frames, pushed out of the tray to a place that is not `taken` yet.
    fn draw_overwritten<'a>(
        &self,
        server: u64,
        old: impl Iterator<Item = (u64, &'a EntryView)>,
        columns: &Columns,
        taken: &mut Vec<Rect>,
        marks: &mut Vec<Mark>,
    ) {
        let Some((tray, card)) = self.tray(server).zip(self.ring.seat(server).card) else {
            return;
        };
        let mut old = old.skip_while(|(index, _)| *index < columns.first).peekable();
        let Some(first) = old.peek().and_then(|(index, _)| columns.slot(tray, *index)) else {
            return;
        };

        let slots = self.former_slots(old, tray, first, columns);
        let block = Rect {
            width: slots.last().map_or(first, |(last, _)| *last).right() - first.left,
            ..first
        };

        // Move them as one block to a free spot near the tray.
        let Some(spot) = self.spot_near_tray(block, card, taken) else {
            return;
        };
        taken.push(spot.grown(2.0 * GAP));
        let offset = spot.center() - block.center();
        for (slot, entry) in slots {
            let place = slot.moved(offset);
            marks.push(Mark::stamp(self.entry_glyph(place, entry, columns), place.center()).faded(OVERWRITTEN_OPACITY));
            marks.push(Mark::plate(place, place.height / 6.0, None, Some(Pen::new(BAD, 1.8))));
        }
    }

    /// Lines overwritten entries up where they were in the tray, from the slot `first` to the tray's end.
    fn former_slots<'a>(
        &self,
        old: impl Iterator<Item = (u64, &'a EntryView)>,
        tray: Rect,
        first: Rect,
        columns: &Columns,
    ) -> Vec<(Rect, &'a EntryView)> {
        let mut slots = Vec::new();
        let mut next_left = first.left;
        for (index, entry) in old {
            let width = match columns.slot(tray, index) {
                Some(slot) => slot.width,
                // The log has become shorter, so this index no longer has a column.
                None => self.column_width(entry, columns),
            };
            next_left += width + GAP;
            let slot = Rect::new(next_left - width - GAP, first.top, width, first.height);
            if slot.right() > tray.right() {
                break;
            }
            slots.push((slot, entry));
        }
        slots
    }

    /// A free spot for a `block` of entries, preferably on the side of the tray that faces away from the card's title.
    fn spot_near_tray(&self, block: Rect, card: Card, taken: &[Rect]) -> Option<Rect> {
        let shift = card.open_side() * (card.log.height + card.indexes.height + GAP);
        let near = block.center() + Point::new(0.0, shift);
        let distance_max = 3.0 * self.ring.reach;
        let spot = self.ring.free_spot(near, block.width, block.height, distance_max)?;

        // On a link, the entries would look like a message. The card's note says what has happened anyway.
        let is_free = !self.ring.is_on_link(spot) && !taken.iter().any(|other| other.overlaps(spot));
        is_free.then_some(spot)
    }
}

/// Whether the layers show an effect and it still fits the scene.
fn is_visible(effect: &Effect, scene: &Scene, layers: Layers, entries_slide: bool) -> bool {
    let server = &scene.servers[effect.server as usize - 1];
    let role = server.role;
    if !layers.has(Layers::EFFECTS) {
        return false;
    }
    match effect.kind {
        // The server's role may have changed since it timed out.
        EffectKind::TimedOut => !matches!(role, Role::Leader | Role::Crashed) && server.follower_vote().is_none(),
        EffectKind::Elected => role == Role::Leader,
        EffectKind::Committed { index } => {
            let next = scene.activity.tails[effect.server as usize - 1].get(index.saturating_add(1));
            let is_latest = next.is_none_or(|entry| entry.state != EntryState::Committed);
            role == Role::Leader && !server.violates_property && is_latest && layers.has(Layers::COMMITS)
        }
        EffectKind::Refused | EffectKind::InstalledSnapshot | EffectKind::TookSnapshot => role != Role::Crashed,
        EffectKind::Overwritten { .. } => true,
        EffectKind::Received { .. } => entries_slide,
        // Hide a lost message's cross while another message is on the link, or it would seem to mark that one.
        EffectKind::Lost { from } => {
            let follows =
                |message: &MessageView| (message.from, message.to) == (from, effect.server) && !message.is_routine();
            layers.shows_losses() && !scene.messages.iter().any(follows)
        }
    }
}
