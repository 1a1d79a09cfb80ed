//! Draws what a server compares when a request arrives.
//!
//! The request carries the entry that it names as an *outline*. On arrival, the outline moves next to the slot that it
//! is held against, and the *result* appears beside it. Both take the rows of the receiver's title and note, so they
//! cover nothing and the layout stays as it is.

use playground_model::{Check, Comparison, EntryState, EntryView, Phase, Role, Scene, Share, Verdict};
use playground_text::{comparison as words, picture, ring};

use super::cards::clamp_to_row;
use super::entry::Chip;
use super::glyph::Glyph;
use super::highlight::{frame, spot};
use super::icon::Icon;
use super::shape::Pen;
use super::trays::Tray;
use super::{Clock, Mark, Picture};
use crate::layout::{Card, Curve, Detail, Font, Point, Rect};
use crate::palette::{BAD, GOOD, PANEL, Shade};

/// The space beside an outline, and between the result's icon and its word.
const GAP: f64 = 4.0;

/// A result in one of its wordings: the formula, above an icon and a word. The smallest cards have only one line.
#[derive(Clone)]
struct ResultText {
    lines: Vec<Vec<Glyph>>,
    line_height: f64,
}

impl Picture {
    /// The outline of the entry that a request names, if it names one.
    fn outline(&self, comparison: &Comparison, detail: Detail) -> Option<Chip> {
        let named = comparison.carried()?;
        let (index, term) = (named.index.0, named.term.0);
        let place = match comparison.check {
            Check::PreviousEntry { .. } => words::previous(index),
            _ if index == 0 => words::no_last(),
            _ => words::last(index),
        };
        let term_text = match detail {
            Detail::Full => ring::term(term),
            _ => picture::term_in_short(term),
        };
        let size = detail.metrics().note.size().min(12.0);
        let mut lines = vec![(self.localize(&place), Font::bold(size))];
        lines.extend((index > 0).then(|| (self.localize(&term_text), Font::regular(size - 1.0))));
        if detail == Detail::Mini {
            lines.clear();
        }
        Some(Chip {
            colors: [self.term_color(term).line, PANEL],
            ..Chip::around(lines, EntryState::Unknown, detail)
        })
    }

    /// The outline beside its request. It has words on the smallest rings too, unless they would cover a server.
    pub(super) fn carried_outline(&self, comparison: &Comparison) -> Option<Chip> {
        let [from, to] = [comparison.sender, comparison.receiver].map(|server| self.ring.center(server));
        let room = from.distance(to) - 2.0 * self.ring.reach;
        let with_words = self.outline(comparison, self.ring.detail.max(Detail::Small));
        with_words
            .filter(|outline| outline.width() <= room)
            .or_else(|| self.outline(comparison, self.ring.detail))
    }

    pub(super) fn draw_comparisons(&self, scene: &Scene, trays: &[Tray], clock: Clock, marks: &mut Vec<Mark>) {
        for (comparison, phase) in scene.staging.shown_comparisons() {
            let Some(card) = self.ring.seat(comparison.receiver).card else {
                continue;
            };
            let tray = trays.iter().find(|tray| tray.server == comparison.receiver);
            let Some((tray, outline)) = tray.zip(self.outline(&comparison, self.ring.detail)) else {
                self.draw_state_check(scene, &comparison, card, marks);
                continue;
            };
            let effects = self.visible_effects(scene, clock);
            let deleted: Vec<_> = effects
                .filter(|(effect, _)| effect.server == tray.server)
                .flat_map(|(effect, _)| self.former_slots(effect, tray))
                .collect();
            match phase {
                Phase::Decided(share) if !deleted.is_empty() => self.draw_deleted(&deleted, share, tray, card, marks),
                _ => self.draw_entry_check((comparison, phase), tray, card, outline, marks),
            }
        }
    }

    /// Lights up the receiver's vote or term.
    fn draw_state_check(&self, scene: &Scene, comparison: &Comparison, card: Card, marks: &mut Vec<Mark>) {
        let rows = comparison_rows(card);
        let [long, short] = self.result_texts(comparison);
        let result = if long.width() <= rows.width { long } else { short };
        let center = self.ring.center(comparison.receiver);
        let near_x = self.tray(comparison.receiver).map_or(center, Rect::center).x;
        let area = result.bounds(Point::new(clamp_to_row(rows, near_x, result.width()), rows.center().y));

        let server = &scene.servers[comparison.receiver as usize - 1];
        match (comparison.check, self.term_bounds(server)) {
            // A leader's term is white, and needs its dark background.
            (Check::Terms { .. }, Some(term)) if server.role == Role::Leader => marks.push(frame(term.moved(center))),
            (Check::Terms { .. }, Some(term)) => marks.push(spot(term.moved(center))),
            _ => marks.push(spot(area)),
        }
        result.draw(area, marks);
    }

    /// Holds an outline against its slot.
    fn draw_entry_check(
        &self,
        (comparison, phase): (Comparison, Phase),
        tray: &Tray,
        card: Card,
        outline: Chip,
        marks: &mut Vec<Mark>,
    ) {
        let rows = comparison_rows(card);
        let slot = comparison.slot().and_then(|index| tray.slot(index));
        let (width, height) = outline.size();
        let slot_x = slot.map_or(tray.area.left, |slot| slot.center().x);
        let aligned = Rect::around(
            Point::new(clamp_to_row(rows, slot_x, width), rows.center().y),
            width,
            height,
        );
        let (place, result, area) = self.place_result(&self.result_texts(&comparison), aligned, card);

        if let Phase::Held(share) = phase
            && share != Share::WHOLE
        {
            let receiver = self.ring.center(comparison.receiver);
            let arrival =
                receiver + receiver.direction(self.ring.center(comparison.sender)) * (self.ring.reach + width / 2.0);
            marks.push(Mark::stamp(
                Glyph::Entry(outline),
                arrival.toward(place.center(), share.get()),
            ));
            return;
        }
        // The smallest cards have room for the result alone.
        if self.ring.frame.overhang(place) == 0.0 {
            if let Some(slot) = slot.filter(|_| place != aligned) {
                let edge = |rect: Rect, side: f64| rect.center() + Point::new(0.0, side * rect.height / 2.0);
                let line = Curve::straight(edge(slot, -card.open_side()), edge(place, card.open_side()));
                marks.push(Mark::curve(line, Pen::new(outline.colors[0], 1.3)));
            }
            marks.extend([spot(place), Mark::stamp(Glyph::Entry(outline), place.center())]);
        }
        result.draw(area, marks);
    }

    /// Moves the entries that the receiver has just deleted out of its tray, to where the outline was.
    fn draw_deleted(&self, slots: &[(Rect, &EntryView)], share: Share, tray: &Tray, card: Card, marks: &mut Vec<Mark>) {
        let (Some(&(first, _)), Some(&(last, _))) = (slots.first(), slots.last()) else {
            return;
        };
        let way = Point::new(0.0, comparison_rows(card).center().y - first.center().y);
        for &(slot, entry) in slots {
            marks.extend(self.overwritten_entry(slot.moved(way * share.get()), entry, tray));
        }
        let block = Rect {
            width: last.right() - first.left,
            ..first.moved(way)
        };
        let font = self.ring.metrics().note;
        let word = ResultText {
            lines: vec![vec![Glyph::text(
                self.localize(&words::deleted()),
                font.with_weight(true),
                BAD,
            )]],
            line_height: font.size() + 1.0,
        };
        if let Some((word, area)) = self.room_beside(&[word], block, card) {
            word.draw(area, marks);
        }
    }

    /// Finds room for a result beside an outline that is `aligned` with its slot. If there is none, the outline gives
    /// way. Returns the outline's place, the wording and its place.
    fn place_result(&self, wordings: &[ResultText; 2], aligned: Rect, card: Card) -> (Rect, ResultText, Rect) {
        if let Some((result, area)) = self.room_beside(wordings, aligned, card) {
            return (aligned, result, area);
        }
        let [_, short] = wordings;
        let area = short.beside(aligned, (card.bounds.center().x - aligned.center().x).signum());
        let shift = Point::new(
            clamp_to_row(card.bounds, area.center().x, area.width) - area.center().x,
            0.0,
        );
        (aligned.moved(shift), short.clone(), area.moved(shift))
    }

    /// The first wording that has room beside a place, preferably to the left, and the area that it takes.
    fn room_beside(&self, wordings: &[ResultText], place: Rect, card: Card) -> Option<(ResultText, Rect)> {
        let mut choices = [-1.0, 1.0]
            .into_iter()
            .flat_map(|side| wordings.iter().map(move |text| (text, text.beside(place, side))));
        let (text, area) = choices.find(|&(_, area)| self.ring.is_free_beside(card, area))?;
        Some((text.clone(), area))
    }

    /// The long wording and the short one.
    fn result_texts(&self, comparison: &Comparison) -> [ResultText; 2] {
        let font = self.ring.metrics().note;
        let (icon, color): (Icon, Shade) = match comparison.verdict {
            Verdict::Passes => (Icon::Tick, GOOD),
            Verdict::Fails | Verdict::IsIgnored => (Icon::Cross, BAD),
        };
        let mut texts = comparison.formula().map(|formula| {
            let formula = Glyph::text(self.localize(&formula), font.with_weight(true), color);
            let icon = Glyph::icon(icon, font.size() - 2.0, color);
            let conclusion = Glyph::text(self.localize(&comparison.conclusion()), font, color);
            let lines = match (self.ring.detail, comparison.verdict) {
                // A cross would say that the message is refused.
                (Detail::Mini, Verdict::IsIgnored) => vec![vec![formula, conclusion]],
                (Detail::Mini, _) => vec![vec![icon, formula]],
                (_, Verdict::IsIgnored) => vec![vec![formula], vec![conclusion]],
                _ => vec![vec![formula], vec![icon, conclusion]],
            };
            ResultText {
                lines,
                line_height: font.size() + 1.0,
            }
        });
        // On one line, "1 < 2" would not say what is counted.
        if let (Detail::Mini, Check::Lengths { .. }) = (self.ring.detail, comparison.check)
            && comparison.verdict != Verdict::IsIgnored
        {
            let conclusion = self.localize(&comparison.conclusion());
            texts[1].lines = vec![vec![
                Glyph::icon(icon, font.size() - 2.0, color),
                Glyph::text(conclusion, font.with_weight(true), color),
            ]];
        }
        texts
    }
}

impl ResultText {
    fn width(&self) -> f64 {
        self.lines.iter().map(|line| line_width(line)).fold(0.0, f64::max)
    }

    fn bounds(&self, center: Point) -> Rect {
        Rect::around(center, self.width(), self.line_height * self.lines.len() as f64)
    }

    /// Its area to the left (-1) or to the right (1) of a place.
    fn beside(&self, place: Rect, side: f64) -> Rect {
        let distance = place.width / 2.0 + GAP + self.width() / 2.0;
        self.bounds(place.center() + Point::new(side * distance, 0.0))
    }

    fn draw(self, area: Rect, marks: &mut Vec<Mark>) {
        let mut y = area.top + self.line_height / 2.0;
        for line in self.lines {
            let mut left = area.center().x - line_width(&line) / 2.0;
            for glyph in line {
                let width = glyph.width();
                marks.push(Mark::stamp(glyph, Point::new(left + width / 2.0, y)));
                left += width + GAP;
            }
            y += self.line_height;
        }
    }
}

fn line_width(line: &[Glyph]) -> f64 {
    line.iter().map(|glyph| glyph.width() + GAP).sum::<f64>() - GAP
}

/// The rows of a card's title and note.
fn comparison_rows(card: Card) -> Rect {
    Rect {
        top: card.title.top.min(card.note.top),
        height: card.title.height + card.note.height,
        ..card.title
    }
}
