//! The one-line note on a server's card: what has just happened to it, what its tally counts, what is unusual about it,
//! or its countdown.

use playground_text::{Text, picture as words, ring};

use super::counters::Counter;
use super::glyph::Glyph;
use super::note::Note;
use super::{Clock, Picture};
use crate::model::{EffectKind, Membership, Role, Scene, ServerView, TimerKind, VoteMark, VoteState};
use crate::palette::{BAD, INK, MUTED};
use crate::view::Layers;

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

    pub(super) fn note_glyph(&self, note: &Note, width_max: f64) -> Glyph {
        let font = self.ring.metrics().note;
        let text = font.fitting(note.wordings.iter().map(|wording| self.localize(wording)), width_max);
        Glyph::text(text, font, note.color)
    }

    /// The most important thing to say about a server. A card has room for only one note, so the first that applies
    /// wins.
    pub(super) fn choose_note(
        &self,
        scene: &Scene,
        server: &ServerView,
        counter: Option<Counter>,
        clock: Clock,
    ) -> Option<Note> {
        let counter = if server.paused { None } else { counter };
        let effects = self
            .visible_effects(scene, clock)
            .filter(|(effect, _)| effect.server == server.id);
        let event = effects
            .filter_map(|(effect, _)| self.event_note(&effect.kind, server, counter.as_ref()))
            .last();
        event.or_else(|| match counter {
            Some(counter) if !counter.is_settled => Some(counter.note),
            settled => {
                let tally_note = settled.map(|counter| counter.note);
                trouble_note(server).or_else(|| self.idle_note(scene, server, tally_note, clock))
            }
        })
    }

    /// The note for a server with no news and no trouble. `tally_note` describes a count that has ended.
    fn idle_note(&self, scene: &Scene, server: &ServerView, tally_note: Option<Note>, clock: Clock) -> Option<Note> {
        if let Some(status) = &server.status
            && tally_note.is_none()
        {
            return Some(Note::new(MUTED, [status.clone()]));
        }
        if is_uncounted_learner(scene, server) {
            return Some(Note::new(MUTED, [words::does_not_vote()]));
        }
        let countdown = self.shown_countdown(scene, server, clock);
        countdown.map(|text| Note::new(MUTED, [text])).or(tally_note)
    }

    /// The words for what has just happened to a server, unless its counter has newer things to say.
    fn event_note(&self, event: &EffectKind, server: &ServerView, counter: Option<&Counter>) -> Option<Note> {
        Some(match event {
            EffectKind::Overwritten { first, count, old } => {
                let only = if *count == 1 { old.first() } else { None };
                let named = only.map(|entry| words::overwritten_entry(&self.entry_name(Some(entry), *first)));
                let counted = [words::overwritten(*count), words::overwritten_in_short(*count)];
                Note::new(BAD, Vec::from_iter(named.into_iter().chain(counted)))
            }
            EffectKind::TimedOut => timeout_note(server, counter)?,
            EffectKind::Elected if counter.is_none() || self.is_trace => Note::new(INK, [words::elected()]),
            EffectKind::Refused => Note::new(BAD, [words::refused()]),
            EffectKind::InstalledSnapshot => Note::new(INK, [words::installed_snapshot()]),
            EffectKind::TookSnapshot => Note::new(INK, [words::took_snapshot()]),
            EffectKind::Elected
            | EffectKind::Committed { .. }
            | EffectKind::Received { .. }
            | EffectKind::Lost { .. } => return None,
        })
    }

    fn shown_countdown(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Text> {
        let is_needed = scene.needs_countdowns() && self.layers.has(Layers::DEFAULT);
        // The countdowns would give away the answer to a question about who times out first, so hide them unless the
        // timers look the same.
        if !is_needed && (!self.layers.has(Layers::COUNTDOWNS) || scene.awaits_guess()) {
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
    let counts = counter.iter().flat_map(|counter| &counter.note.wordings);
    let both = counts.map(|count| words::both(words::timed_out(), count.clone()));
    Some(Note::new(INK, Vec::from_iter(both.chain([words::timed_out()]))))
}

/// Mentions a violation, the entries that a crash has lost, or an unusual condition of the server.
fn trouble_note(server: &ServerView) -> Option<Note> {
    if server.violates_property {
        return Some(Note::new(BAD, [ring::legend_accused(), words::accused_in_short()]));
    }
    if let Some(log) = server.log_after_crash
        && log.kept < log.had
    {
        let wordings = [ring::kept(log.kept, log.had), ring::kept_in_short(log.kept, log.had)];
        return Some(Note::new(MUTED, wordings));
    }
    // The title usually says "not a member", but now it says "crashed".
    if server.role == Role::Crashed && server.membership == Membership::NotAMember {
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

/// Whether a server is a learner that does not count toward majorities. With a rule switched off, learners do count.
fn is_uncounted_learner(scene: &Scene, server: &ServerView) -> bool {
    let mut groups = scene.activity.electorate.groups.iter();
    server.membership == Membership::Learner
        && server.role == Role::Follower
        && !groups.any(|(voters, _)| voters.contains(&server.id))
}
