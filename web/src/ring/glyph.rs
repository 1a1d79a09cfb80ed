//! The shapes of messages and votes, for the ring and the legends.
//!
//! The shape shows the kind of a message. Messages from a leader are arrows that point to the receiver, vote requests
//! are squares (dashed for a pre-vote), and client requests are capsules. A reply has a tick or a cross; replies to a
//! candidate or a client keep the outline of the request. Shapes are data, because the ring creates its messages
//! without Yew.

use std::fmt::Write as _;

use raft_playground::layout::tenths;
use raft_playground::model::{MessageKind, VoteState};
use yew::{Html, classes, html};

/// A path: its class and its outline.
type Stroke = (&'static str, &'static str);

/// The corners of a shape that points to the right.
pub(crate) type Corners = &'static [(f64, f64)];

/// The shape of a message around the origin.
pub(crate) struct Glyph {
    pub(crate) class: &'static str,
    /// The arrow that points to the receiver.
    pub(crate) pointer: Option<Corners>,
    /// All other paths.
    pub(crate) strokes: &'static [Stroke],
    /// The label's class, and its text if that is constant.
    pub(crate) sign: Option<(&'static str, &'static str)>,
}

/// The class of [`Glyph::pointer`].
pub(crate) const POINTER: &str = "solid";
const ARROW: Corners = &[(-10.0, -8.0), (4.0, -8.0), (11.0, 0.0), (4.0, 8.0), (-10.0, 8.0)];
const SMALL_ARROW: Corners = &[(-6.0, -4.5), (1.0, -4.5), (6.0, 0.0), (1.0, 4.5), (-6.0, 4.5)];
const SQUARE: Stroke = ("hollow", "M-7 -8H7Q8 -8 8 -7V7Q8 8 7 8H-7Q-8 8 -8 7V-7Q-8 -8 -7 -8Z");
const CIRCLE: Stroke = ("hollow", "M-8.6 0A8.6 8.6 0 1 1 8.6 0A8.6 8.6 0 1 1 -8.6 0Z");
const CAPSULE: Stroke = ("capsule", "M-5 -7H5A7 7 0 0 1 5 7H-5A7 7 0 0 1 -5 -7Z");
const TICK: Stroke = ("yes", "M-4 0.4L-1.2 3.2L4 -3");
const CROSS: Stroke = ("no", "M-3.6 -3.6L3.6 3.6M3.6 -3.6L-3.6 3.6");
const BARS: Stroke = ("yes", "M-3.6 -3H3.6M-3.6 0H3.6M-3.6 3H3.6");
const DOTS: Stroke = ("dots", "M-4.4 0H-4.3M0 0H0.1M4.4 0H4.5");

pub(crate) fn glyph(kind: MessageKind) -> Glyph {
    use MessageKind as M;
    let strokes: &'static [Stroke] = match kind {
        M::Heartbeat | M::Entries(_) | M::Snapshot | M::TimeoutNow => &[],
        M::VoteRequest | M::PreVoteRequest => &[SQUARE],
        M::VoteGranted | M::PreVoteGranted => &[SQUARE, TICK],
        M::VoteDenied | M::PreVoteDenied => &[SQUARE, CROSS],
        M::Accepted => &[CIRCLE, TICK],
        M::SnapshotReceived => &[CIRCLE, BARS],
        M::Rejected => &[CIRCLE, CROSS],
        M::Request => &[CAPSULE, DOTS],
        M::Answer => &[CAPSULE, TICK],
        M::RequestRejected => &[CAPSULE, CROSS],
    };
    Glyph {
        class: match kind {
            M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => "glyph asks-first",
            M::Request => "glyph asked",
            M::Answer | M::RequestRejected => "glyph told",
            _ => "glyph",
        },
        pointer: match kind {
            M::Heartbeat => Some(SMALL_ARROW),
            M::Entries(_) | M::Snapshot | M::TimeoutNow => Some(ARROW),
            _ => None,
        },
        strokes,
        sign: match kind {
            M::Entries(_) => Some(("count entries", "")),
            M::Snapshot => Some(("count", "≡")),
            M::TimeoutNow => Some(("count", "!")),
            M::VoteRequest | M::PreVoteRequest => Some(("question", "?")),
            _ => None,
        },
    }
}

/// The vertical position of [`Glyph::sign`].
pub(crate) const SIGN_Y: f64 = 3.8;

/// The shape of a message in a legend, pointing to the right.
pub(crate) fn message(kind: MessageKind) -> Html {
    let Glyph {
        class,
        pointer,
        strokes,
        sign,
    } = glyph(kind);
    let text = match kind {
        MessageKind::Entries(entries) => entries.to_string(),
        _ => sign.map_or_else(String::new, |(_, text)| text.to_owned()),
    };
    html! {
        <g {class}>
            if let Some(corners) = pointer { <path class={POINTER} d={rotated(corners, 0.0)} /> }
            { for strokes.iter().map(|(class, d)| html! { <path class={*class} d={*d} /> }) }
            if let Some((class, _)) = sign { <text class={classes!(class)} y={tenths(SIGN_Y).to_string()}>{ text }</text> }
        </g>
    }
}

/// The path of an arrow that is rotated by `heading` degrees. The corners are rotated here, because a browser repaints
/// a moving element in every frame if there is a `transform` inside it.
pub(crate) fn rotated(corners: Corners, heading: f64) -> String {
    let (sin, cos) = crate::ui::numbers::sin_cos(heading.to_radians());
    let mut outline = String::new();
    for (index, (x, y)) in corners.iter().enumerate() {
        let (x, y) = (tenths(x * cos - y * sin), tenths(x * sin + y * cos));
        let _ = write!(outline, "{}{x} {y}", if index == 0 { "M" } else { "L" });
    }
    outline + "Z"
}

/// The state of a vote as the candidate knows it, around the origin.
pub(crate) fn vote(state: VoteState) -> Html {
    match state {
        VoteState::Granted => html! { <circle class="vote granted" r="4.6" /> },
        VoteState::Denied => html! { <path class="vote denied" d="M-3.6 -3.6L3.6 3.6M3.6 -3.6L-3.6 3.6" /> },
        VoteState::Pending => html! { <circle class="vote on-its-way" r="4.2" /> },
        VoteState::Missing => html! { <circle class="vote silent" r="1.6" /> },
    }
}
