//! Draws the footer below the ring of servers. It has up to two parts:
//!
//! 1. The *status line* says how many voters there are and how many are needed.
//! 2. The *key* is the legend of the picture's symbols. The smallest pictures have no room for a *tally* (a count of
//!    votes or of an entry's copies) beside a server, so a tally replaces the key. It has one dot, or *pip*, per voter.
//!
//! When no majority is left, a warning replaces the status line. If the layout has no status line, the warning goes in
//! a red box (a *plate*) at the picture's edge. If there is no room for that either, the warning replaces the key.
//!
//! Drawing means appending [`Mark`]s to a display list. `Mark::stamp` places a [`Glyph`], such as a text, at a point.

use playground_model::zones::Quorum;
use playground_model::{Layer, Layers, Membership, Role, Scene, ServerView, TallyGroup};
use playground_text::{Text, picture as words};

use super::counters::Counter;
use super::glyph::Glyph;
use super::pips::Pips;
use super::writes::TrayLabels;
use super::{Clock, Mark, Picture, key_marks};
use crate::layout::{Detail, FOOTER_ROW, Point, Rect, Ring};
use crate::palette::{BAD, INK, PANEL};

/// The space between the name, the pips and the note of a tally in the footer.
const GAP: f64 = 6.0;
/// The width that such a tally has for each pip, if there is room.
const PIP_PITCH: f64 = 11.0;

/// The part of the footer below the status line.
pub(super) fn key_area(ring: &Ring) -> Rect {
    let footer = ring.footer.unwrap_or_default();
    let above = if ring.spec.has_status { FOOTER_ROW } else { 0.0 };
    Rect {
        top: footer.top + above,
        height: footer.height - above,
        ..footer
    }
}

/// Whether the layers ask for the number of voters, either always or only in a cluster whose membership changes.
pub(super) fn shows_voters(scene: &Scene, layers: Layers) -> bool {
    let members_change = scene.activity.has_new_members || scene.cast().is_some_and(|cast| cast.members_change);
    layers.has(Layer::Members) || (layers.has(Layer::ChangingMembers) && members_change)
}

impl Picture {
    /// The pixels from the top of the key to the picture's lower edge, if there is a key. The smallest pictures
    /// need that place for their tallies.
    pub fn key_height_px(&self) -> Option<f64> {
        let key = key_area(&self.ring);
        (key.height > 0.0 && self.ring.detail > Detail::Mini)
            .then(|| (self.ring.frame.bottom() - key.top) * self.ring.scale)
    }

    pub(super) fn draw_footer(&self, scene: &Scene, writes: &TrayLabels, clock: Clock, marks: &mut Vec<Mark>) {
        let Some(footer) = self.ring.footer else { return };
        let warning = self.warning_glyph(scene, footer.width);
        if self.ring.spec.has_status {
            let row = Rect {
                height: FOOTER_ROW,
                ..footer
            };
            if let Some(line) = warning.or_else(|| self.voters_glyph(scene, row.width)) {
                marks.push(Mark::stamp(line, row.center()));
            }
        } else if let Some(warning) = warning {
            let (Some(place), Some(quorum)) = (self.ring.warning, scene.situation.quorum) else {
                // The layout has no place for the warning, so it replaces the key.
                marks.push(Mark::stamp(warning, footer.center()));
                return;
            };
            self.draw_warning_plate(place, quorum, marks);
        }

        match self.footer_counter(scene, clock) {
            Some((server, counter)) => self.draw_tally_in_footer(server, counter, marks),
            None => match self.shared_key_glyph(writes) {
                Some(sentence) => self.draw_key_after(sentence, marks),
                None => marks.extend(self.key.marks.iter().cloned()),
            },
        }
    }

    /// Draws a sentence, followed by as much of the key as there is room for.
    fn draw_key_after(&self, sentence: Glyph, marks: &mut Vec<Mark>) {
        const SPACE: f64 = 16.0;
        let row = key_area(&self.ring);
        let taken = sentence.width() + SPACE;
        let rest = Rect::new(row.left + taken, row.top, row.width - taken, row.height);
        let key = key_marks(&self.key.source, &self.ring, rest);
        let key_left = key
            .iter()
            .filter_map(Mark::bounds)
            .map(|bounds| bounds.left)
            .reduce(f64::min);
        let x = key_left.map_or(row.center().x, |left| left - SPACE - sentence.width() / 2.0);
        marks.push(Mark::stamp(sentence, Point::new(x, row.center().y)));
        marks.extend(key);
    }

    /// Draws a red box that says "No majority", with a count such as "3 available, needs 4" on a second line.
    fn draw_warning_plate(&self, place: Rect, quorum: Quorum, marks: &mut Vec<Mark>) {
        const RADIUS: f64 = 8.0;
        const HALF_LINE_EMS: f64 = 0.55;
        let font = self.ring.metrics().note;
        let half_line = Point::new(0.0, HALF_LINE_EMS * font.size());
        let line = |text: Text, font| Glyph::plain_text(self.localize(&text), font, PANEL);
        let heading = line(words::majority_lost(), font.with_weight(true));
        marks.push(Mark::plate(place, RADIUS, Some(BAD), None));
        // Omit a count that is only one server's view, because there is no room to name that server.
        if quorum.counted_by.is_some() {
            marks.push(Mark::stamp(heading, place.center()));
            return;
        }
        let count = line(words::connected(quorum.connected, quorum.needed), font);
        marks.extend([
            Mark::stamp(heading, place.center() - half_line),
            Mark::stamp(count, place.center() + half_line),
        ]);
    }

    /// The warning as one line, worded to fit `width_max`. Returns `None` if there is a majority or the warning's layer
    /// is off, and while the reader is asked a question, which the warning might answer.
    fn warning_glyph(&self, scene: &Scene, width_max: f64) -> Option<Glyph> {
        let is_shown = self.layers.has(Layer::Quorum) && !scene.withholds_verdicts();
        let quorum = scene.situation.quorum?;
        if !is_shown || quorum.is_met() {
            return None;
        }

        let font = self.ring.metrics().title.with_weight(true);
        let wordings = quorum.warning();
        let text = font.fitting(wordings.map(|text| self.localize(&text)), width_max);
        Some(Glyph::plain_text(text, font, BAD))
    }

    /// The status line's text about the voters, if it is shown. If the count is one server's view, it names the server.
    pub fn voters_line(&self, scene: &Scene) -> Option<Text> {
        // The line would give away the answer if the reader is asked whether the remaining servers are enough.
        let is_spoiler = scene.withholds_verdicts() && scene.situation.shortage.is_some();
        if !shows_voters(scene, self.layers) || is_spoiler {
            return None;
        }

        let text = describe_voters(scene)?;
        Some(match scene.activity.electorate_of {
            Some(server) => words::according_to(scene.servers[server as usize - 1].name.clone(), text),
            None => text,
        })
    }

    fn voters_glyph(&self, scene: &Scene, width_max: f64) -> Option<Glyph> {
        let text = self.voters_line(scene)?;
        let font = self.ring.metrics().title;
        Some(Glyph::plain_text(
            font.shortened(&self.localize(&text), width_max),
            font,
            INK,
        ))
    }

    /// Chooses the tally that replaces the key in the smallest pictures, and returns it with the server that counts.
    fn footer_counter<'a>(&self, scene: &'a Scene, clock: Clock) -> Option<(&'a ServerView, Counter)> {
        if self.ring.detail > Detail::Mini {
            return None;
        }
        let servers = scene.servers.iter();
        let counters = servers.filter_map(|server| Some((server, self.counter(scene, server, clock)?)));
        // Prefer a leader with a majority, then the highest term, then a leader to a candidate, then the highest count.
        counters.max_by_key(|(server, counter)| {
            let mut leaders = scene.situation.leaders.iter();
            let has_majority = leaders.any(|leader| leader.server == server.id && !leader.is_stranded());
            let count = counter.tally.groups.first().map(TallyGroup::count);
            (has_majority, server.term, server.role == Role::Leader, count)
        })
    }

    /// Draws the server's name, one pip for each voter, and the count in words.
    fn draw_tally_in_footer(&self, server: &ServerView, Counter { tally, note, .. }: Counter, marks: &mut Vec<Mark>) {
        let row = key_area(&self.ring);
        let font = self.ring.metrics().title.with_weight(true);
        // The name gets at most a quarter of the row, the pips a third, and the note the rest.
        let name = Glyph::text(font.shortened(&self.localize(&server.name), row.width / 4.0), font, INK);
        let pips_width = (Pips::length(&tally) * PIP_PITCH).min(row.width / 3.0);
        let note = self.note_glyph(&note, row.width - name.width() - pips_width - 2.0 * GAP);

        let [name_at, pips_at, note_at] = center_side_by_side(row, [name.width(), pips_width, note.width()]);
        Pips::new(&tally, pips_at).draw(self.term_color(server.term).line, marks);
        marks.extend([Mark::stamp(name, name_at.center()), Mark::stamp(note, note_at.center())]);
    }
}

/// Says how many voters there are, and how many of them are needed.
fn describe_voters(scene: &Scene) -> Option<Text> {
    // There is one group of voters, or an old and a new one during joint consensus.
    let groups = &scene.activity.electorate.groups;
    let sizes: Vec<(u64, u64)> = groups
        .iter()
        .map(|(voters, needed)| (voters.len() as u64, *needed))
        .collect();
    // If learners are counted toward the quorum, the text must say "members" instead of "voters".
    let counts_learners = groups
        .iter()
        .flat_map(|(voters, _)| voters)
        .filter_map(|&id| scene.servers.get(id as usize - 1))
        .any(|server| server.membership == Membership::Learner);
    Some(match sizes[..] {
        [(voters, needed)] if !counts_learners && needed == voters / 2 + 1 => words::voters(voters, needed),
        [(members, needed)] if counts_learners => words::members_and_quorum(members, needed),
        [(voters, needed)] => words::voters_and_quorum(voters, needed),
        [(old, old_needed), (new, new_needed)] => words::joint_voters(old_needed, old, new_needed, new),
        _ => return None,
    })
}

/// Centers three boxes in a row, with a gap between neighbors.
fn center_side_by_side(row: Rect, widths: [f64; 3]) -> [Rect; 3] {
    let total_width = widths.iter().sum::<f64>() + 2.0 * GAP;
    let mut next_left = row.center().x - total_width / 2.0;
    let mut places = widths.map(|width| Rect { width, ..row });
    for place in &mut places {
        next_left += place.width + GAP;
        place.left = next_left - place.width - GAP;
    }
    places
}
