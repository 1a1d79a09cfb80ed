//! What a message in the ring looks like.
//!
//! A message with log entries looks like its first entry, and a heartbeat is a heart. Most others are a [`Pill`], which
//! is a capsule with an icon and a few words. Where there is no room for words, a message is a *sign*: the same shape
//! without its text.

use playground_text::{Lang, Text, logs, picture as words};

use super::Picture;
use super::glyph::{Glyph, Pill};
use super::icon::Icon;
use super::shape::Dash;
use crate::layout::{Detail, Font, is_dense};
use crate::model::{AnswerView, Cargo, MessageKind, MessageView};
use crate::palette::{BAD, GOOD, INK, MUTED, Shade};

/// The maximum text width of a client's request or answer.
const REQUEST_WIDTH_MAX: f64 = 60.0;

impl Picture {
    /// A message's glyph and the color of its trail.
    pub(super) fn message_glyph(&self, message: &MessageView, is_sign: bool) -> (Glyph, Shade) {
        let color = self.term_color(message.term).line;
        let font = self.ring.metrics().note;
        let is_roomy = self.ring.detail == Detail::Full && !is_dense(self.ring.seats.len());
        let shortened = |text: &str| font.abridged(text, REQUEST_WIDTH_MAX);
        // `None` stands for the kind's usual word, and an empty text for a sign.
        let text = match (&message.cargo, message.kind) {
            (Cargo::Entry(_, entry), MessageKind::Entries(count)) => {
                return (Glyph::Entry(self.chip_in_flight(entry, count, is_sign)), color);
            }
            (Cargo::NoNews, _) => return (routine_reply(), MUTED),
            (Cargo::Removal, _) => {
                let text = if is_sign {
                    String::new()
                } else {
                    self.localize(&words::removed())
                };
                return kind_glyph(MessageKind::Rejected, Some(text), color, font, self.locale.lang);
            }
            _ if is_sign => Some(String::new()),
            (Cargo::Confirms(index, entry), _) => {
                let name = self.entry_name(Some(entry), *index);
                Some(if is_roomy {
                    self.localize(&words::has(&name))
                } else {
                    name
                })
            }
            (Cargo::Write(write), _) if is_roomy => Some(self.localize(&words::write(&shortened(write)))),
            (Cargo::Write(write), _) => Some(shortened(write)),
            (Cargo::Read(key), _) => Some(self.localize(&words::read(&shortened(key)))),
            (Cargo::Answer(answer), _) => Some(self.answer_words(answer, is_roomy, REQUEST_WIDTH_MAX)),
            _ => None,
        };
        kind_glyph(message.kind, text, color, font, self.locale.lang)
    }

    /// An answer in words. Each key and value is shortened to `width_max`.
    pub(super) fn answer_words(&self, answer: &AnswerView, is_roomy: bool, width_max: f64) -> String {
        let short = |text: &str| self.ring.metrics().note.abridged(text, width_max);
        self.localize(&match answer {
            AnswerView::Written(write) if !is_roomy => return short(write),
            AnswerView::Written(write) => words::written(&short(write)),
            AnswerView::NotWritten(write) => words::not_written(&short(write)),
            AnswerView::Value {
                key,
                value: Some(value),
            } => words::value(&short(key), &short(value)),
            AnswerView::Value { key, value: None } if !is_roomy => words::no_value_in_short(&short(key)),
            AnswerView::Value { key, value: None } => words::no_value(&short(key)),
        })
    }
}

pub(super) fn lost_message() -> Glyph {
    Glyph::icon(Icon::Cross, 10.0, MUTED)
}

pub(super) fn routine_reply() -> Glyph {
    Glyph::icon(Icon::HollowHeart, 10.0, MUTED)
}

/// The glyph for a kind of message, and the color of its trail. `text` replaces the usual word, and an empty one
/// leaves only the sign.
pub(super) fn kind_glyph(
    kind: MessageKind,
    text: Option<String>,
    term_color: Shade,
    font: Font,
    lang: Lang,
) -> (Glyph, Shade) {
    use MessageKind as M;
    let (icon, word, color): (_, Text, _) = match kind {
        M::Heartbeat => return (Glyph::icon(Icon::Heart, font.size() + 1.0, term_color), term_color),
        M::Entries(count) => (None, words::entries(count), term_color),
        M::Accepted | M::SnapshotReceived => (Some(Icon::Tick), words::ack(), term_color),
        M::Rejected => (Some(Icon::Cross), words::rejected(), BAD),
        M::VoteRequest => (None, words::vote_request(), term_color),
        M::VoteGranted => (Some(Icon::Tick), words::vote(), GOOD),
        M::VoteDenied => (Some(Icon::Cross), words::no_vote(), BAD),
        M::PreVoteRequest => (None, words::pre_vote_request(), term_color),
        M::PreVoteGranted => (Some(Icon::Tick), words::would_vote(), GOOD),
        M::PreVoteDenied => (Some(Icon::Cross), words::would_not_vote(), BAD),
        M::Snapshot => (Some(Icon::Disk), logs::snapshot(), term_color),
        M::TimeoutNow => (Some(Icon::Handoff), words::take_over(), term_color),
        M::Request => (None, words::request(), INK),
        M::Answer => (Some(Icon::Tick), words::reply(), INK),
        M::RequestRejected => (Some(Icon::Cross), words::retry(), BAD),
    };
    let text = text.unwrap_or_else(|| word.text(lang));
    // A request needs an icon only if it has no words.
    let icon = match (icon, kind) {
        (None, M::VoteRequest | M::PreVoteRequest) if text.is_empty() => Some(Icon::Question),
        (None, _) if text.is_empty() => Some(Icon::Dots),
        _ => icon,
    };

    let is_pre_vote = matches!(kind, M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied);
    let pill = Pill {
        is_filled: matches!(kind, M::VoteGranted | M::VoteDenied | M::Request),
        dash: if is_pre_vote { Dash::Dashed } else { Dash::Solid },
        ..Pill::new(icon, text, font, color)
    };
    (Glyph::Pill(pill), color)
}
