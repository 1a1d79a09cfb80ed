//! The one-line note on a server's card: what its tally counts, what is unusual about it, or its countdown.

use playground_text::{Text, picture as words, ring};

use super::glyph::{Glyph, Pill};
use super::{Clock, Mark, Picture};
use crate::layout::Detail;
use crate::model::{Copies, EffectKind, Outlook, Role, Scene, ServerView, Tally, TallyGroup, TimerKind, VoteState};
use crate::palette::{BAD, GOOD, INK, MUTED, Shade};
use crate::view::Layers;

/// While time runs, countdowns are rounded to this many milliseconds, so that they can be read.
const COUNTDOWN_STEP_MS: u64 = 10;

/// A line of text in several wordings, from the longest to the shortest.
pub(super) struct Note {
    pub(super) wordings: Vec<Text>,
    pub(super) color: Shade,
}

impl Note {
    fn new(color: Shade, wordings: impl Into<Vec<Text>>) -> Note {
        let wordings = wordings.into();
        Note { wordings, color }
    }
}

impl Picture {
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

    pub(super) fn note_glyph(&self, note: &Note, width_max: f64) -> Glyph {
        let font = self.ring.metrics().note;
        let text = font.fitting(note.wordings.iter().map(|it| self.words(it)), width_max);
        Glyph::text(text, font, note.color)
    }

    /// The note that explains what a server's tally counts.
    pub(super) fn tally_note(&self, scene: &Scene, server: &ServerView) -> Option<Note> {
        match Tally::of_votes(server) {
            Some(tally) => Some(votes_note(server, &tally)),
            None => Some(self.copies_note(self.copies(scene, server)?)),
        }
    }

    /// The most important thing to say about a server.
    pub(super) fn note(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Note> {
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
        // The countdowns would give away the answer to a question about who times out first, so hide them unless the
        // timers look the same.
        if !is_needed && (!self.layers.has(Layers::COUNTDOWNS) || scene.awaits_guess()) {
            return None;
        }
        Picture::countdown(
            server,
            clock.timers_us,
            if scene.playing { COUNTDOWN_STEP_MS } else { 1 },
        )
    }

    /// The leader's note is about its tally, so its countdown goes on the edge of its shape, unless an effect needs
    /// that spot.
    pub(super) fn leaders_countdown(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Mark> {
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
    // A candidate's own vote counts only once it is on disk, so the candidate waits for that first.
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
