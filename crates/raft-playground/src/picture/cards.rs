//! The two lines of a server's card: its title, followed by a tally if it has one, and one note.

use playground_text::{Text, picture as words, ring};

use super::glyph::{Glyph, Pill};
use super::servers::{SIZE_MIN, not_on_disk};
use super::shape::{Label, Pen, Shape};
use super::{Clock, Mark, Picture};
use crate::layout::{Curve, Detail, Point, Rect, tenths};
use crate::model::{
    Copies, EffectKind, Outlook, Role, Scene, ServerView, Tally, TallyGroup, TimerKind, VoteMark, VoteState,
};
use crate::palette::{BAD, GOOD, INK, MUTED, STAGE, Shade};
use crate::view::Layers;

/// The space between a title and its tally.
const GAP: f64 = 6.0;
/// The room for the bar that marks a majority, and between the groups of a joint tally, in pips.
const BAR: f64 = 0.35;
const BETWEEN_GROUPS: f64 = 0.7;
/// While time runs, countdowns are rounded to this many milliseconds, so that they can be read.
const COUNTDOWN_STEP_MS: u64 = 10;

/// A line of text in several wordings, from the longest to the shortest.
pub(super) struct Note {
    pub(super) wordings: Vec<Text>,
    pub(super) colour: Shade,
}

impl Note {
    fn new(colour: Shade, wordings: impl Into<Vec<Text>>) -> Note {
        let wordings = wordings.into();
        Note { wordings, colour }
    }
}

/// The positions of a tally's parts.
pub(super) struct Pips {
    pub(super) marks: Vec<(VoteMark, Point)>,
    bars: Vec<Point>,
    pitch: f64,
}

impl Picture {
    /// A server's title: its role, and its vote if it has cast one.
    pub fn title(&self, server: &ServerView) -> Vec<Shape> {
        let Some(label) = self.title_label(server) else {
            return Vec::new();
        };
        let is_volatile = server.vote_is_volatile && self.layers.shown_vote(server).is_some();
        let frame = is_volatile.then(|| not_on_disk(label.bounds(), MUTED));
        [Shape::Label(label)].into_iter().chain(frame).collect()
    }

    /// The place of each vote in a candidate's tally.
    pub fn vote_places(&self, server: &ServerView) -> Vec<(VoteMark, Rect)> {
        let Some((tally, row)) = Tally::of_votes(server).zip(self.tally_row(server)) else {
            return Vec::new();
        };
        let pips = Pips::new(&tally, row);
        let place = |&(mark, center): &(VoteMark, Point)| (mark, Rect::around(center, pips.pitch, row.height));
        pips.marks.iter().map(place).collect()
    }

    /// The time left on a server's timer, in words.
    pub fn countdown(server: &ServerView, now_us: u64, step_ms: u64) -> Option<Text> {
        let timer = server.timer?;
        let ms = timer.deadline_us.saturating_sub(now_us) / 1_000 / step_ms * step_ms;
        Some(match timer.kind {
            TimerKind::Election => ring::timeout_in(ms),
            TimerKind::ElectionDelay => ring::election_in(ms),
            TimerKind::Heartbeat => ring::heartbeat_in(ms),
        })
    }

    pub(super) fn draw_cards(&self, scene: &Scene, clock: Clock, marks: &mut Vec<Mark>) {
        for server in scene.servers.iter() {
            let Some(card) = self.ring.seat(server.id).card else {
                continue;
            };
            if let Some((tally, row)) = self.tally(scene, server).zip(self.tally_row(server)) {
                Pips::new(&tally, row).draw(self.colour(server.term).line, marks);
            }
            marks.extend(self.leaders_countdown(scene, server, clock));
            if let Some(note) = self.note(scene, server, clock).filter(|_| card.note.height > 0.0) {
                let glyph = self.note_glyph(&note, card.note.width);
                let x = self.line_x(server, card.note, glyph.size().0);
                marks.push(Mark::stamp(glyph, Point::new(x, card.note.center().y)));
            }
        }
    }

    pub(super) fn note_glyph(&self, note: &Note, width_max: f64) -> Glyph {
        let font = self.ring.metrics().note;
        let text = font.fitting(note.wordings.iter().map(|it| self.words(it)), width_max);
        Glyph::text(text, font, note.colour)
    }

    /// A candidate's votes, or a leader's copies.
    pub(super) fn tally(&self, scene: &Scene, server: &ServerView) -> Option<Tally> {
        Tally::of_votes(server).or_else(|| Some(self.copies(scene, server)?.tally.clone()))
    }

    /// What a server's tally counts.
    pub(super) fn tally_note(&self, scene: &Scene, server: &ServerView) -> Option<Note> {
        match Tally::of_votes(server) {
            Some(tally) => Some(votes_note(server, &tally)),
            None => Some(self.copies_note(self.copies(scene, server)?)),
        }
    }

    fn copies<'a>(&self, scene: &'a Scene, server: &ServerView) -> Option<&'a Copies> {
        let mut copies = scene.activity.copies.iter().filter(|_| self.layers.has(Layers::COPIES));
        copies.find(|copies| copies.leader == server.id)
    }

    fn has_tally_row(&self, server: &ServerView) -> bool {
        let counts = !server.votes.is_empty() || server.role == Role::Leader && self.layers.has(Layers::COPIES);
        counts && self.ring.detail > Detail::Mini
    }

    /// The room to the right of the title.
    fn tally_row(&self, server: &ServerView) -> Option<Rect> {
        let row = self
            .ring
            .seat(server.id)
            .card
            .filter(|_| self.has_tally_row(server))?
            .title;
        let left = self
            .title_label(server)
            .map_or(row.left, |title| title.bounds().right() + GAP);
        Some(Rect::new(left, row.top, row.right() - left, row.height))
    }

    fn title_label(&self, server: &ServerView) -> Option<Label> {
        let row = self.ring.seat(server.id).card?.title;
        let (is_bold, colour) = match server.role {
            Role::Follower => (false, MUTED),
            Role::Crashed => (true, BAD),
            Role::Leader | Role::Candidate | Role::PreCandidate => (true, self.colour(server.term).line),
        };
        let has_tally = self.has_tally_row(server);
        let width_max = if has_tally { row.width * 0.6 } else { row.width };
        let wordings = self.title_wordings(server);
        let font = self
            .ring
            .metrics()
            .title
            .with_weight(is_bold)
            .shrunk_for(wordings.last()?, width_max, SIZE_MIN);
        let text = font.fitting(wordings, width_max);
        let half = font.width(&text) / 2.0;
        let x = match has_tally {
            true => (row.center().x - GAP - half).max(row.left + half),
            false => self.line_x(server, row, 2.0 * half),
        };
        Some(Label {
            halo: Some(STAGE),
            ..Label::new(text, Point::new(x, row.center().y), font, colour)
        })
    }

    /// The middle of a line of text. It is centered on the server's log, or else stays as near to the server as it can.
    fn line_x(&self, server: &ServerView, row: Rect, width: f64) -> f64 {
        if self.tray(server.id).is_some() || self.has_tally_row(server) {
            return row.center().x;
        }
        self.ring
            .center(server.id)
            .x
            .min(row.right() - width / 2.0)
            .max(row.left + width / 2.0)
    }

    fn title_wordings(&self, server: &ServerView) -> Vec<String> {
        let role = self
            .layers
            .shows_title(server.role)
            .then(|| self.words(&server.title()));
        let vote = self
            .layers
            .shown_vote(server)
            .filter(|_| self.ring.detail > Detail::Mini);
        let vote = vote.map(|candidate| self.words(&ring::voted_for(candidate)));
        // The shape shows the role anyway, so the other part stays if both don't fit.
        let (parts, essential) = match self.name_inside(server) {
            Some(_) => ([role.clone(), vote.clone()], vote.or(role)),
            None => ([Some(self.words(&server.name)), role], Some(self.words(&server.name))),
        };
        let both = parts
            .into_iter()
            .flatten()
            .reduce(|first, second| first + " · " + &second);
        both.into_iter().chain(essential).collect()
    }

    /// The most important thing to say about a server.
    fn note(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Note> {
        let overwritten = self.effects(scene, clock).find_map(|(effect, _)| match &effect.kind {
            EffectKind::Overwritten { first, count, old } if effect.server == server.id => Some((*first, *count, old)),
            _ => None,
        });
        if let Some((first, count, old)) = overwritten {
            let only = old.first().filter(|_| count == 1);
            let named = only.map(|entry| words::overwritten_entry(&self.entry_name(&entry.label, first)));
            let counted = [words::overwritten(count), words::overwritten_in_short(count)];
            return Some(Note::new(BAD, Vec::from_iter(named.into_iter().chain(counted))));
        }
        let countdown = self
            .shown_countdown(scene, server, clock)
            .map(|it| Note::new(MUTED, [it]));
        let is_settled = self
            .copies(scene, server)
            .is_some_and(|it| it.outlook == Outlook::Committed && !it.is_stranded);
        let tally = self.tally_note(scene, server).filter(|_| !server.paused);
        let conditions = server.conditions();
        match (server.log_after_crash, &server.status) {
            _ if tally.is_some() && !is_settled => tally,
            (Some(log), _) if log.had > 0 => Some(Note::new(
                MUTED,
                [ring::kept(log.kept, log.had), ring::kept_in_short(log.kept, log.had)],
            )),
            _ if !conditions.is_empty() => {
                let first = conditions[0].clone();
                let both = conditions
                    .get(1)
                    .map(|second| words::both(first.clone(), second.clone()));
                Some(Note::new(INK, Vec::from_iter(both.into_iter().chain([first]))))
            }
            (_, Some(status)) if tally.is_none() => Some(Note::new(MUTED, [status.clone()])),
            _ => tally.or(countdown),
        }
    }

    fn shown_countdown(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Text> {
        let is_needed = scene.needs_countdowns() && self.layers.has(Layers::DEFAULT);
        // The countdowns would give away the answer to a question about who times out first.
        if !self.layers.has(Layers::COUNTDOWNS) && !is_needed || scene.awaits_guess() {
            return None;
        }
        Picture::countdown(
            server,
            clock.timers_us,
            if scene.playing { COUNTDOWN_STEP_MS } else { 1 },
        )
    }

    /// The leader's note is about its tally, so its countdown goes on its edge, unless an effect needs that place.
    fn leaders_countdown(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Mark> {
        self.copies(scene, server).filter(|_| self.ring.detail > Detail::Mini)?;
        let text = self.words(&self.shown_countdown(scene, server, clock)?);
        let place = self.ring.seat(server.id).callout(self.ring.reach)?;
        let is_free = self.effects(scene, clock).all(|(effect, _)| effect.server != server.id);
        let font = self.ring.metrics().note;
        let pill = Pill {
            font,
            ..Pill::new(None, text, font, MUTED)
        };
        is_free.then(|| Mark::stamp(Glyph::Pill(pill), place.center()))
    }

    fn copies_note(&self, copies: &Copies) -> Note {
        let entry = self.entry_name(&copies.label, copies.index);
        let can_commit = !copies.is_stranded;
        match (copies.outlook, &copies.tally.groups[..]) {
            (Outlook::Committed, _) if can_commit => {
                Note::new(GOOD, [words::committed(&entry), words::all_committed()])
            }
            (Outlook::Committed, _) => Note::new(BAD, [words::stranded_idle(), words::stranded_in_short()]),
            (Outlook::OldTerm, _) => Note::new(INK, [words::old_term(&entry), words::old_term_in_short()]),
            (Outlook::Waiting, [old, new]) if can_commit => joint_note(words::joint_copies, old, new),
            (Outlook::Waiting, [group]) if can_commit => {
                let (count, needed) = (group.count(), group.needed);
                match self.is_trace {
                    true => Note::new(
                        INK,
                        [
                            words::copies_of_in_short(&entry, count, needed),
                            words::copies(count, needed),
                        ],
                    ),
                    false => Note::new(
                        INK,
                        [
                            words::copies_of(&entry, count, needed),
                            words::confirmed_of(&entry, count, needed),
                            words::confirmed(count, needed),
                        ],
                    ),
                }
            }
            (Outlook::Waiting, _) => Note::new(BAD, [words::stranded(&entry), words::stranded_in_short()]),
        }
    }
}

fn votes_note(server: &ServerView, tally: &Tally) -> Note {
    // A candidate's own vote counts once it is on disk, and the candidate waits for that first.
    let mut votes = server.votes.iter();
    if votes.any(|mark| mark.from == server.id && mark.state == VoteState::Pending) {
        return Note::new(INK, [words::saving_vote(), ring::writing_own_vote()]);
    }
    match &tally.groups[..] {
        [old, new] => joint_note(words::joint_votes, old, new),
        groups => {
            let (count, needed) = groups.first().map_or((0, 0), |group| (group.count(), group.needed));
            let long = if server.role == Role::PreCandidate {
                words::pre_votes
            } else {
                words::votes
            };
            Note::new(INK, [long(count, needed), words::votes_in_short(count, needed)])
        }
    }
}

fn joint_note(long: fn(&str, &str) -> Text, old: &TallyGroup, new: &TallyGroup) -> Note {
    let [old, new] = [old, new].map(|group| format!("{}/{}", group.count(), group.needed));
    Note::new(INK, [long(&old, &new), words::joint(&old, &new)])
}

impl Pips {
    /// Lays out a tally from the left of a row. In each group, a bar follows the last pip that is needed.
    pub(super) fn new(tally: &Tally, row: Rect) -> Pips {
        let pitch = (row.width / Pips::length(tally)).min(row.height * 0.72);
        let (mut marks, mut bars, mut x) = (Vec::new(), Vec::new(), row.left);
        let mut next = |pips: f64| {
            x += pips * pitch;
            Point::new(x - pips * pitch / 2.0, row.center().y)
        };
        for group in &tally.groups {
            for (count, &mark) in (1..).zip(&group.marks) {
                marks.push((mark, next(1.0)));
                bars.extend((count == group.needed).then(|| next(BAR)));
            }
            next(BETWEEN_GROUPS);
        }
        Pips { marks, bars, pitch }
    }

    /// The length of a tally, in pips.
    pub(super) fn length(tally: &Tally) -> f64 {
        let groups = tally
            .groups
            .iter()
            .map(|group| group.marks.len() as f64 + BAR + BETWEEN_GROUPS);
        (groups.sum::<f64>() - BETWEEN_GROUPS).max(1.0)
    }

    pub(super) fn draw(&self, colour: Shade, marks: &mut Vec<Mark>) {
        let size = tenths(self.pitch * 0.88);
        let pip =
            |&(VoteMark { state, .. }, at): &(VoteMark, Point)| Mark::stamp(Glyph::Pip { state, size, colour }, at);
        let half = Point::new(0.0, self.pitch * 0.55);
        let bar = |&at: &Point| Mark::curve(Curve::straight(at - half, at + half), Pen::new(INK, 1.3));
        marks.extend(self.marks.iter().map(pip).chain(self.bars.iter().map(bar)));
    }
}
