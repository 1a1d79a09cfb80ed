//! Draws the notes of an author or a trace in a sequence diagram. A note that concerns several lifelines comes as one
//! *copy* for each, and the copies on adjacent lifelines are drawn as one box across them.

use playground_model::Actor;
use playground_model::sequence::{Badge, Change};

use super::badges::{SAME_ROW_US, Style};
use super::canvas::Canvas;
use super::rows::Row;
use super::{Part, Target};
use crate::palette::{INK, MUTED, PANEL, SPOT};
use crate::shape::{Dash, Pen};

impl Canvas<'_> {
    /// Whether a row is the same note on the next lifeline. `copies` must not be empty.
    pub(super) fn extends_note(&self, copies: &[&Change], row: &Row) -> bool {
        let (Row::Change(next), [.., last]) = (row, copies) else {
            return false;
        };
        let is_adjacent = self.lifelines.windows(2).any(|pair| pair == [last.actor, next.actor]);
        is_adjacent && next.badge == last.badge && next.at.us.abs_diff(last.at.us) <= SAME_ROW_US
    }

    /// Draws one box across the lifelines of all `copies`. A plain note is highlighted, and a conditional one, such as
    /// "[if async] calls back", has a dashed outline.
    pub(super) fn draw_note(&mut self, copies: &[&Change]) {
        let first = copies[0];
        let (text, style) = match &first.badge {
            Some(Badge::Note(text)) => (text, Style::new(SPOT, SPOT, INK)),
            Some(Badge::Conditional(text)) => {
                let style = Style {
                    outline: Pen::new(MUTED, 1.0).with(Dash::Dashed),
                    ..Style::new(PANEL, MUTED, INK)
                };
                (text, style)
            }
            _ => return,
        };
        if !self.can_share_row(first) {
            self.begin_row();
        }

        // The text is wrapped as if it were a badge on the middle lifeline.
        let actors: Vec<Actor> = copies.iter().map(|copy| copy.actor).collect();
        let middle = actors[actors.len() / 2];
        let lines = self.badge_lines(middle, text, style.is_fact);
        let part = self.badge_part(&actors, text, &lines, style);
        self.add(Part {
            // Event IDs start at 1. An author's note has 0, because there is no event to select.
            target: (first.at.event > 0).then_some(Target::Event(first.at.event)),
            points: copies.iter().map(|copy| (copy.actor, copy.at)).collect(),
            ..part
        });
    }

    /// Whether a note may go beside the preceding parts: they must be from the same moment and all be in one row. Once
    /// a moment has taken two rows, its notes read as a list of steps, so each further one gets its own row.
    fn can_share_row(&self, note: &Change) -> bool {
        let is_simultaneous = |part: &&Part| {
            part.points
                .iter()
                .any(|(_, at)| at.step == note.at.step && at.event == note.at.event)
        };
        let mut simultaneous = self.parts.iter().rev().take_while(is_simultaneous);
        let Some(latest) = simultaneous.next() else {
            return false;
        };
        simultaneous.all(|part| part.area.top == latest.area.top)
    }
}
