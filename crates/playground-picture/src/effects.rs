//! Draws *effects*: short-lived marks for something that has just happened, such as a commit or a lost message.
//!
//! An effect's look depends on its *progress*, which runs from 0 to 1 in simulated time. It is fully visible at 0,
//! because examples and single steps pause at exactly that moment, and it fades out at the end.
//!
//! Most effects are drawn at a server's tray. A tray has a *slot* for each log index that it shows. The words that go
//! with an effect are in `notes`.
//!
//! A steady stream of commits has no effects.

use playground_model::{Effect, EffectKind, EntryState, EntryView, Layer, Layers, MessageView, Role, Scene};

use super::glyph::Glyph;
use super::message_glyphs::lost_message;
use super::shape::Pen;
use super::subject::Subject;
use super::trays::Tray;
use super::{Clock, Mark, Picture, has_heavy_workload};
use crate::layout::{Card, Point, Rect};
use crate::palette::{BAD, GOOD, Shade};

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
        // Whether received entries are animated. `clock.is_calm` means that the reader prefers reduced motion.
        let entries_slide = scene.playing && !clock.is_calm && layers.has(Layer::Entries) && !has_heavy_workload(scene);
        let is_shown = move |(effect, _): &(&Effect, f64)| {
            let is_about_hidden = matches!(effect.kind, EffectKind::Committed { index } if scene.hides_index(index));
            is_visible(effect, scene, layers, entries_slide) && !is_about_hidden
        };
        let with_progress = move |effect| Some((effect, scene.staging.progress_of(effect, clock.now_us)?));
        let effects = scene.activity.effects.iter().filter_map(with_progress).filter(is_shown);
        effects.map(move |(effect, progress)| (effect, if clock.is_calm { FROZEN_PROGRESS } else { progress }))
    }

    /// Draws a frame around a newly committed entry, the entries that were overwritten, and a cross for a lost message.
    pub(super) fn draw_effects(
        &self,
        scene: &Scene,
        trays: &[Tray],
        subject: &Subject,
        clock: Clock,
        marks: &mut Vec<Mark>,
    ) {
        // The places that overwritten entries have been moved to.
        let mut taken = Vec::new();
        for (effect, progress) in self.visible_effects(scene, clock) {
            let mut drawn = Vec::new();
            let tray = trays.iter().find(|tray| tray.server == effect.server);
            match (&effect.kind, tray) {
                // Leave the frame out while anything is highlighted, so that the two don't compete.
                (&EffectKind::Committed { index }, Some(tray)) if self.pointed_at(scene).targets().next().is_none() => {
                    drawn.extend(entry_frame(tray, index, GOOD));
                }
                (EffectKind::Overwritten { .. }, _) if !subject.is_about(effect.server) => {}
                // A trace does not say what the old entries were, so frame their slots instead.
                (EffectKind::Overwritten { first, count, old }, Some(tray)) if old.is_empty() => {
                    let indexes = tray.columns.first.max(*first)..=tray.columns.last().min(first + count - 1);
                    drawn.extend(indexes.filter_map(|index| entry_frame(tray, index, BAD)));
                }
                (EffectKind::Overwritten { .. }, Some(tray)) => {
                    self.draw_pushed_out(effect, tray, &mut taken, &mut drawn);
                }
                (&EffectKind::Lost { from }, _) => {
                    drawn.push(Mark::stamp(lost_message(), self.halfway(from, effect.server)));
                }
                _ => {}
            }
            let opacity = ((1.0 - progress) / FADE_SHARE).min(1.0);
            marks.extend(drawn.into_iter().map(|mark| mark.faded(opacity)));
        }
    }

    /// Draws the overwritten entries next to the tray, as if the new entries had pushed them out. Adds the area used to
    /// `taken`, or draws nothing if there is no room.
    fn draw_pushed_out(&self, effect: &Effect, tray: &Tray, taken: &mut Vec<Rect>, marks: &mut Vec<Mark>) {
        let slots = self.former_slots(effect, tray);
        let (Some(&(first, _)), Some(&(last, _)), Some(card)) =
            (slots.first(), slots.last(), self.ring.seat(tray.server).card)
        else {
            return;
        };
        let block = Rect {
            width: last.right() - first.left,
            ..first
        };

        // Move the entries as one block to a free spot near the tray.
        let Some(spot) = self.spot_near_tray(block, card, taken) else {
            return;
        };
        taken.push(spot.grown(2.0 * GAP));
        let offset = spot.center() - block.center();
        for (slot, entry) in slots {
            marks.extend(self.overwritten_entry(slot.moved(offset), entry, tray));
        }
    }

    /// An entry in a red frame, struck out.
    fn overwritten_entry(&self, place: Rect, entry: &EntryView, tray: &Tray) -> [Mark; 2] {
        let mut chip = self.quieted(self.slot_chip(place, entry, &tray.columns), entry);
        chip.is_struck_out = true;
        [
            Mark::stamp(Glyph::Entry(chip), place.center()).faded(OVERWRITTEN_OPACITY),
            Mark::plate(place, place.height / 6.0, None, Some(Pen::new(BAD, 1.8))),
        ]
    }

    /// Lines the entries that an effect has overwritten up where they were in the tray, as far as they fit.
    fn former_slots<'a>(&self, effect: &'a Effect, tray: &Tray) -> Vec<(Rect, &'a EntryView)> {
        let EffectKind::Overwritten { first, count, old } = &effect.kind else {
            return Vec::new();
        };
        // `old` holds only the last few of the overwritten entries.
        let indexed = (first + count - old.len() as u64..).zip(old);
        let drawn = indexed.filter(|(_, entry)| !(tray.columns.hides_no_ops && entry.is_no_op()));
        let mut old = drawn.skip_while(|(index, _)| *index < tray.columns.first).peekable();
        // An entry that a hidden no-op has replaced has lost its column.
        let nearest_slot = |index: u64| {
            let columns = &tray.columns;
            let mut indexes = (index..=columns.last()).chain((columns.first..index).rev());
            tray.slot(index).or_else(|| {
                indexes
                    .find_map(|index| tray.slot(index))
                    .filter(|_| columns.hides_no_ops)
            })
        };
        let Some(first_slot) = old.peek().and_then(|(index, _)| nearest_slot(*index)) else {
            return Vec::new();
        };

        let mut slots = Vec::new();
        let mut next_left = first_slot.left;
        for (index, entry) in old {
            let own_width = self.column_width(entry, &tray.columns);
            let width = match tray.slot(index) {
                Some(slot) => slot.width.max(own_width),
                // The log has become shorter, so this index no longer has a column.
                None => own_width,
            };
            next_left += width + GAP;
            let slot = Rect::new(next_left - width - GAP, first_slot.top, width, first_slot.height);
            if slot.right() > tray.area.right() {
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

/// A frame around an entry, if the tray shows that index.
fn entry_frame(tray: &Tray, index: u64, color: Shade) -> Option<Mark> {
    let slot = tray.slot(index)?;
    let pen = Pen::new(color, 2.0);
    Some(Mark::plate(slot.grown(1.2), slot.height / 4.0, None, Some(pen)))
}

/// Whether an effect should be drawn: its layer must be on, and later events must not have made it misleading.
fn is_visible(effect: &Effect, scene: &Scene, layers: Layers, entries_slide: bool) -> bool {
    let server = &scene.servers[effect.server as usize - 1];
    let role = server.role;
    if !layers.has(Layer::Effects) {
        return false;
    }
    match effect.kind {
        // A timeout is outdated once the server has won, crashed or voted as a follower.
        EffectKind::TimedOut => {
            !matches!(role, Role::Leader | Role::Crashed | Role::Stopped) && server.follower_vote().is_none()
        }
        EffectKind::Elected => role == Role::Leader,
        // Only the leader's highest committed entry gets a frame.
        EffectKind::Committed { index } => {
            let next = scene.activity.tails[effect.server as usize - 1].get(index.saturating_add(1));
            let is_latest = next.is_none_or(|entry| entry.state != EntryState::Committed);
            let is_sound = !server.violates_property && !effect.breaks_rule;
            role == Role::Leader && is_sound && is_latest && layers.has(Layer::Commits)
        }
        EffectKind::Refused | EffectKind::TimerReset | EffectKind::InstalledSnapshot | EffectKind::TookSnapshot => {
            !role.is_down()
        }
        EffectKind::ClockJumped { .. } | EffectKind::DiskErased | EffectKind::Overwritten { .. } => true,
        EffectKind::Received { .. } => entries_slide,
        // Hide a lost message's cross while another message is on the link, or it would seem to mark that one.
        EffectKind::Lost { from } => {
            let is_on_same_link =
                |message: &MessageView| (message.from, message.to) == (from, effect.server) && !message.is_routine();
            let mut staged = scene.staging.messages.iter();
            let is_still_flying = staged.any(|(message, _)| (message.from, message.to) == (from, effect.server));
            let is_shown = layers.shows_losses() && !scene.leaves_out_loss([from, effect.server]);
            is_shown && !is_still_flying && !scene.messages.iter().any(is_on_same_link)
        }
    }
}
