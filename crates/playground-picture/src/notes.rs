//! Chooses the one-line note on a server's card.
//!
//! A card has room for only one note, so the first of these that applies wins:
//!
//! 1. The latest thing that has just happened to the server, such as a timeout.
//! 2. A count in progress. A [`Counter`] counts a candidate's votes or the copies of a leader's entry.
//! 3. Trouble, such as a violated guarantee or entries lost in a crash.
//! 4. Routine information, such as the countdown of the server's timer.
//!
//! A [`Note`] has several wordings, from the longest to the shortest, so that it fits cards of different widths.

use playground_model::{
    DiskState, EffectKind, Layer, Layers, Membership, Scene, ServerView, Target, TimerKind, VoteMark, VoteState,
};
use playground_text::{Text, controls, picture as words, ring};

use super::counters::Counter;
use super::glyph::Glyph;
use super::note::Note;
use super::{Clock, Picture};
use crate::palette::{BAD, INK, MUTED};

/// While time runs, countdowns are rounded to this many milliseconds, so that they can be read.
const COUNTDOWN_STEP_MS: u64 = 10;

impl Picture {
    /// The time left on a server's timer, in words, rounded down to a multiple of `step_ms`.
    pub fn countdown(server: &ServerView, now_us: u64, step_ms: u64) -> Option<Text> {
        let timer = server.timer?;
        let ms = timer.deadline_us.saturating_sub(now_us) / 1_000 / step_ms * step_ms;
        Some(match timer.kind {
            TimerKind::Election => ring::timeout_in(ms),
            TimerKind::ElectionDelay => ring::election_in(ms),
            TimerKind::Heartbeat => ring::heartbeat_in(ms),
        })
    }

    /// The note in the longest wording that fits into `width_max`.
    pub(super) fn note_glyph(&self, note: &Note, width_max: f64) -> Glyph {
        let font = self.ring.metrics().note;
        let text = font.fitting(note.wordings.iter().map(|wording| self.localize(wording)), width_max);
        Glyph::text(text, font, note.color)
    }

    /// Chooses a server's note, in the order of priority given at the top of this file.
    pub(super) fn choose_note(
        &self,
        scene: &Scene,
        server: &ServerView,
        counter: Option<Counter>,
        clock: Clock,
    ) -> Option<Note> {
        let counter = if server.paused { None } else { counter };

        let mut latest_event_note = None;
        for (effect, _progress) in self.visible_effects(scene, clock) {
            if effect.server == server.id
                && let Some(note) = self.event_note(scene, &effect.kind, server, counter.as_ref())
            {
                latest_event_note = Some(note);
            }
        }
        if latest_event_note.is_some() {
            return latest_event_note;
        }

        let final_count = match counter {
            Some(counter) if !counter.is_settled => return Some(counter.note),
            Some(counter) => Some(counter.note),
            None => None,
        };
        trouble_note(server).or_else(|| self.routine_note(scene, server, final_count, clock))
    }

    /// The note for a server with no news and no trouble. `final_count` is the result of a count that ended a while
    /// ago. It hides the server's status, but gives way to the other routine notes.
    fn routine_note(
        &self,
        scene: &Scene,
        server: &ServerView,
        final_count: Option<Note>,
        clock: Clock,
    ) -> Option<Note> {
        if let Some(status) = &server.status
            && final_count.is_none()
        {
            return Some(Note::new(MUTED, [status.clone()]));
        }
        let countdown = self.shown_countdown(scene, server, clock);
        let countdown = countdown.map(|text| Note::new(MUTED, [text]));
        countdown
            .or_else(|| self.own_timeout_note(scene, server))
            .or(final_count)
    }

    /// An election timeout that differs from the cluster's, while the words point at its server.
    fn own_timeout_note(&self, scene: &Scene, server: &ServerView) -> Option<Note> {
        let (us_min, us_max) = server.own_timeout_us?;
        let duration = if us_min == us_max {
            controls::milliseconds(us_max)
        } else {
            words::duration_range(us_min, us_max)
        };
        let is_pointed_at = self.pointed_at(scene).has(Target::Server(server.id));
        is_pointed_at.then(|| Note::new(INK, [words::own_timeout(duration.clone()), duration]))
    }

    /// Describes an event that has just happened to a server. Returns `None` if the event needs no words, or if the
    /// counter's note should appear instead, as after an election.
    fn event_note(
        &self,
        scene: &Scene,
        event: &EffectKind,
        server: &ServerView,
        counter: Option<&Counter>,
    ) -> Option<Note> {
        Some(match event {
            EffectKind::Overwritten { first, count, old } => {
                // A single entry is named if there is room. The shorter wordings give only the number of entries.
                let only = if *count == 1 { old.first() } else { None };
                let names = only.map_or_else(Vec::new, |entry| self.entry_names(scene, Some(entry), *first));
                let named = names.iter().map(|name| words::overwritten_entry(name));
                let counted = [words::overwritten(*count), words::overwritten_in_short(*count)];
                Note::new(BAD, Vec::from_iter(named.chain(counted)))
            }
            EffectKind::TimedOut => timeout_note(server, counter)?,
            EffectKind::Elected if counter.is_none() || self.is_trace => Note::new(INK, [words::elected()]),
            EffectKind::TimerReset => Note::new(BAD, [words::timer_reset()]),
            EffectKind::Refused => Note::new(BAD, [words::refused()]),
            &EffectKind::ClockJumped { by_us } if by_us < 0 => {
                Note::new(INK, [words::clock_back(by_us.unsigned_abs())])
            }
            &EffectKind::ClockJumped { by_us } => Note::new(INK, [words::clock_ahead(by_us.unsigned_abs())]),
            EffectKind::DiskErased => Note::new(BAD, [words::disk_erased()]),
            EffectKind::InstalledSnapshot => Note::new(INK, [words::installed_snapshot()]),
            EffectKind::TookSnapshot => Note::new(INK, [words::took_snapshot()]),
            EffectKind::Elected
            | EffectKind::Committed { .. }
            | EffectKind::Received { .. }
            | EffectKind::Lost { .. } => return None,
        })
    }

    /// A server's countdown, if countdowns are shown.
    fn shown_countdown(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Text> {
        // Some puzzles and questions cannot be solved without the exact times.
        let is_needed = scene.needs_countdowns() && self.layers.has(Layers::DEFAULT);
        // During any other question, the countdowns could give away the answer, such as who times out first.
        let is_shown = is_needed || (self.layers.has(Layer::Countdowns) && !scene.awaits_guess());
        if !is_shown {
            return None;
        }
        let step_ms = if scene.playing { COUNTDOWN_STEP_MS } else { 1 };
        Picture::countdown(server, clock.timers_us, step_ms)
    }
}

/// Says that a server has timed out, until the first reply to its vote requests arrives.
fn timeout_note(server: &ServerView, counter: Option<&Counter>) -> Option<Note> {
    let is_reply =
        |vote: &VoteMark| vote.from != server.id && matches!(vote.state, VoteState::Granted | VoteState::Denied);
    if server.votes.iter().any(is_reply) {
        return None;
    }

    // The longer wordings also give the number of votes.
    let counts = counter.iter().flat_map(|counter| &counter.note.wordings);
    let with_count = counts.map(|count| words::both(words::timed_out(), count.clone()));
    Some(Note::new(INK, Vec::from_iter(with_count.chain([words::timed_out()]))))
}

/// Mentions a violation, the entries that a crash has lost, or an unusual condition of the server.
pub(super) fn trouble_note(server: &ServerView) -> Option<Note> {
    if server.violates_property {
        return Some(Note::new(BAD, [ring::legend_accused(), words::accused_in_short()]));
    }
    if server.disk == DiskState::Failed {
        return Some(Note::new(BAD, [ring::disk_failed()]));
    }
    if let Some(log) = server.log_after_crash
        && log.kept < log.had
    {
        let wordings = [ring::kept(log.kept, log.had), ring::kept_in_short(log.kept, log.had)];
        return Some(Note::new(MUTED, wordings));
    }
    // A running server has "not a member" in its card's title. A crashed server's title says "crashed" instead.
    if server.role.is_down() && server.membership == Membership::NotAMember {
        return Some(Note::new(MUTED, [ring::not_a_member()]));
    }
    match &server.conditions()[..] {
        [] => None,
        [only] => Some(Note::new(INK, [only.clone()])),
        [first, second, ..] => {
            let both = words::both(first.clone(), second.clone());
            Some(Note::new(INK, [both, first.clone()]))
        }
    }
}
