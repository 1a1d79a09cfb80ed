//! Chooses the glyph that represents a message as it travels across the ring of servers.
//!
//! A message with log entries looks like its first entry, and a heartbeat is a heart. Most others are a [`Pill`], which
//! is a capsule with an icon and a few words. Where there is no room for words, a message is a *sign*: the same shape
//! without its text.

use playground_model::{AnswerView, Cargo, MessageKind, MessageView, Scene, label};
use playground_text::{Lang, Text, logs, picture as words, trace};

use super::Picture;
use super::glyph::{Glyph, Pill};
use super::icon::Icon;
use super::shape::Dash;
use crate::layout::{Detail, Font, is_dense};
use crate::palette::{BAD, GOOD, INK, MUTED, Shade};

/// The size of the gray icons for a lost message and a routine reply.
const MUTED_ICON_SIZE: f64 = 10.0;

impl Picture {
    /// Returns a message's glyph and the color of the trail behind it. With `is_sign`, the glyph has no text.
    pub(super) fn message_glyph(&self, scene: &Scene, message: &MessageView, is_sign: bool) -> (Glyph, Shade) {
        let color = self.term_color(message.term).line;
        let kind = match (&message.cargo, message.kind) {
            (Cargo::Entry(_, entry), MessageKind::Entries(count)) => {
                return (Glyph::Entry(self.chip_in_flight(scene, entry, count, is_sign)), color);
            }
            (Cargo::NoNews, _) => return (routine_reply(), MUTED),
            // A server learns of its removal from an empty snapshot, which is drawn like a rejection.
            (Cargo::Removal, _) => MessageKind::Rejected,
            (Cargo::LeadershipCheck, kind) => return (self.leadership_check(kind, is_sign, color), color),
            _ => message.kind,
        };
        let text = if is_sign {
            Some(String::new())
        } else {
            self.payload_text(scene, &message.cargo)
        };
        kind_glyph(kind, text, color, self.ring.metrics().note, self.locale.lang)
    }

    /// The heartbeat that asks whether its sender is still the leader, or its reply. Unlike others, it is in a pill.
    fn leadership_check(&self, kind: MessageKind, is_sign: bool, color: Shade) -> Glyph {
        let (icon, text) = match kind {
            MessageKind::Heartbeat if is_sign => (Icon::Heart, String::new()),
            MessageKind::Heartbeat => (Icon::Heart, self.localize(&words::still_leader())),
            _ if is_sign => (Icon::Tick, String::new()),
            _ => (Icon::Tick, self.localize(&words::is_still_leader())),
        };
        Glyph::Pill(Pill::new(Some(icon), text, self.ring.metrics().note, color))
    }

    /// Describes what a message carries, such as the write `x=3`. Returns `None` if the message's kind says it all.
    fn payload_text(&self, scene: &Scene, cargo: &Cargo) -> Option<String> {
        let shorten = |label: &str| self.write_name(scene, label);
        // Only a large ring with few servers has room for the longer wordings.
        let is_roomy = self.ring.detail == Detail::Full && !is_dense(self.ring.seats.len());
        let text = match cargo {
            Cargo::Nothing | Cargo::NoNews | Cargo::LeadershipCheck | Cargo::Entry(..) => return None,
            Cargo::Removal => self.localize(&words::removed()),
            Cargo::Refusal(reason) => self.localize(reason),
            Cargo::Confirms(index, entry) => {
                let name = self.entry_name(scene, Some(entry), *index);
                if is_roomy {
                    self.localize(&words::has(&name))
                } else {
                    name
                }
            }
            Cargo::Write(write, conditional) => {
                let phrase = if is_roomy { words::write } else { trace::name };
                self.localize(&label::Conditional::added_to(*conditional, phrase(&shorten(write))))
            }
            Cargo::Read(key, mode) => self.localize(&label::read(&shorten(key), *mode)),
            Cargo::Answer(answer) => self.answer_words(scene, answer, is_roomy),
        };
        Some(text)
    }

    /// Describes a server's answer to a client. `is_roomy` selects the longer wording where there are two.
    fn answer_words(&self, scene: &Scene, answer: &AnswerView, is_roomy: bool) -> String {
        let short = |label: &str| self.write_name(scene, label);
        let text = match answer {
            AnswerView::Written(write) if !is_roomy => return short(write),
            AnswerView::Written(write) => words::written(&short(write)),
            AnswerView::NotWritten(write) => words::not_written(&short(write)),
            AnswerView::Unknown(write) => playground_text::ring::unknown(&short(write)),
            AnswerView::Unread(key) => playground_text::ring::unread(&short(key)),
            AnswerView::Value {
                key,
                value: Some(value),
            } => {
                let pair = format!("{key}={value}");
                match short(&pair) {
                    whole if whole == pair => words::value(key, value),
                    part => words::got(&part),
                }
            }
            AnswerView::Value { key, value: None } if !is_roomy => words::no_value_in_short(&short(key)),
            AnswerView::Value { key, value: None } => words::no_value(&short(key)),
        };
        self.localize(&text)
    }
}

pub(super) fn lost_message() -> Glyph {
    Glyph::icon(Icon::Cross, MUTED_ICON_SIZE, MUTED)
}

/// The glyph for an acknowledgment that tells the leader nothing new, such as the reply to a heartbeat.
pub(super) fn routine_reply() -> Glyph {
    Glyph::icon(Icon::HollowHeart, MUTED_ICON_SIZE, MUTED)
}

/// Returns the glyph for a kind of message, and the color of its trail.
///
/// If `text` is `None`, the pill shows the kind's default label. If `text` is empty, the pill shows only an icon.
pub(super) fn kind_glyph(
    kind: MessageKind,
    text: Option<String>,
    term_color: Shade,
    font: Font,
    lang: Lang,
) -> (Glyph, Shade) {
    use MessageKind as M;
    let (icon, default_label, color): (_, Text, _) = match kind {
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
    let text = text.unwrap_or_else(|| default_label.text(lang));
    // A pill must not be blank, so a kind without an icon of its own gets one when it has no text.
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
