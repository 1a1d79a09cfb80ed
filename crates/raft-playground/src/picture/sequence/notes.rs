//! The notes of an author or a trace. One note on adjacent lifelines is drawn as one box across them.

use super::badges::{SAME_ROW_US, Style};
use super::canvas::Canvas;
use super::rows::Row;
use super::{Part, Target};
use crate::model::Actor;
use crate::model::sequence::{Badge, Change};
use crate::palette::{INK, MUTED, PANEL, SPOT};
use crate::picture::shape::{Dash, Pen};

impl Canvas<'_> {
    /// Whether a row is the same note on the next lifeline. `copies` must not be empty.
    pub(super) fn extends_note(&self, copies: &[&Change], row: &Row) -> bool {
        let (Row::Change(next), [.., last]) = (row, copies) else {
            return false;
        };
        let is_adjacent = self.lifelines.windows(2).any(|pair| pair == [last.actor, next.actor]);
        is_adjacent && next.badge == last.badge && next.at.us.abs_diff(last.at.us) <= SAME_ROW_US
    }

    /// Draws one note, which `copies` has for each of its lifelines.
    pub(super) fn draw_note(&mut self, copies: &[&Change]) {
        let first = copies[0];
        let (text, style) = match &first.badge {
            Some(Badge::Note(text)) => (text, Style::new(SPOT, SPOT, INK)),
            Some(Badge::Conditional(text)) => {
                let outline = Pen::new(MUTED, 1.0).with(Dash::Dashed);
                (
                    text,
                    Style {
                        fill: PANEL,
                        outline,
                        ink: INK,
                        is_fact: false,
                    },
                )
            }
            _ => return,
        };
        if !self.can_share_row(first) {
            self.begin_row();
        }
        let actors: Vec<Actor> = copies.iter().map(|copy| copy.actor).collect();
        let lines = self.badge_lines(actors[actors.len() / 2], text, false);
        let part = self.badge_part(&actors, text, &lines, style);
        self.add(Part {
            target: (first.at.event > 0).then_some(Target::Event(first.at.event)),
            points: copies.iter().map(|copy| (copy.actor, copy.at)).collect(),
            ..part
        });
    }

    /// The notes of one moment are side by side, until one lifeline has a second. From then on they are a list of
    /// steps.
    fn can_share_row(&self, note: &Change) -> bool {
        let is_simultaneous = |part: &&Part| {
            part.points
                .iter()
                .any(|(_, at)| (at.step, at.event) == (note.at.step, note.at.event))
        };
        let tops: Vec<f64> = self
            .parts
            .iter()
            .rev()
            .take_while(is_simultaneous)
            .map(|part| part.area.top)
            .collect();
        tops.first().is_some_and(|last| tops.iter().all(|top| top == last))
    }
}
