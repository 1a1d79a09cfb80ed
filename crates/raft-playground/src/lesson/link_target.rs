//! What a link to the page opens: a recorded history, one of an example's captions (a *step*), or a puzzle. Each moment
//! of a lesson has such a target.
//!
//! A link's fragment has one of three forms, where a *code* is a recording as text:
//!
//! - `CODE`
//! - `example=ID&step=N`, optionally followed by `&at=MICROSECONDS`
//! - `puzzle=ID`, optionally followed by `&CODE`

use std::fmt;
use std::rc::Rc;

use raft_sim::Code;

use crate::model::example::{ExampleKind, OpenExample};
use crate::session::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    /// The code of a recording.
    Recording(Rc<str>),
    Example {
        id: Rc<str>,
        /// Counted from 1.
        step: usize,
        /// A time after `step`, in microseconds.
        us: Option<u64>,
    },
    Puzzle {
        id: Rc<str>,
        /// The code of the moves so far.
        proof: Option<Rc<str>>,
    },
}

impl LinkTarget {
    /// The target for what a session is showing. An example keeps its captions unless the user has changed its cluster.
    pub fn of(session: &Session, open: Option<&OpenExample>) -> LinkTarget {
        match open.filter(|open| !open.example.id.is_empty()) {
            Some(open) if open.is_attempt() => LinkTarget::Puzzle {
                id: open.example.id.clone(),
                proof: session.proof().map(Rc::from),
            },
            Some(open) if !open.has_left && (open.is_at_stop || session.shows_example()) => LinkTarget::Example {
                id: open.example.id.clone(),
                step: open.reached.max(1),
                us: (!open.is_at_stop && !open.is_running).then(|| session.now_us()),
            },
            _ => LinkTarget::Recording(session.code().into()),
        }
    }

    pub(super) fn step(id: &Rc<str>, step: usize) -> LinkTarget {
        LinkTarget::Example {
            id: id.clone(),
            step,
            us: None,
        }
    }

    /// The ID of the target's example or puzzle, and the step.
    pub fn example(&self) -> Option<(&Rc<str>, usize)> {
        match self {
            LinkTarget::Recording(_) => None,
            LinkTarget::Example { id, step, .. } => Some((id, *step)),
            LinkTarget::Puzzle { id, .. } => Some((id, 1)),
        }
    }

    /// The zero-based index of the target's caption, if it can be reached without reopening the example that is open.
    pub(super) fn stop_in(&self, open: &OpenExample) -> Option<usize> {
        match self {
            LinkTarget::Example { id, step, us: None } if *id == open.example.id && open.kind != ExampleKind::Tour => {
                Some((*step).min(open.example.stops.len()).saturating_sub(1))
            }
            _ => None,
        }
    }

    /// Parses what [`Display`](fmt::Display) writes. Only URL-safe characters are accepted.
    pub(super) fn read(text: &str) -> Option<LinkTarget> {
        // A link that a student hands in can also name a question or the failure table, which are not part of the
        // moment.
        let mut parts = text
            .split('&')
            .filter(|part| !part.starts_with("question=") && *part != "failure-table");
        let first = parts.next()?;
        let target = match first.split_once('=') {
            None => LinkTarget::Recording(url_safe(first).filter(|code| Code::decode(code).is_ok())?),
            Some(("example", id)) => LinkTarget::Example {
                id: url_safe(id)?,
                step: parts.next()?.strip_prefix("step=")?.parse::<usize>().ok()?.max(1),
                us: match parts.next() {
                    Some(at) => Some(at.strip_prefix("at=")?.parse().ok()?),
                    None => None,
                },
            },
            Some(("puzzle", id)) => LinkTarget::Puzzle {
                id: url_safe(id)?,
                proof: match parts.next() {
                    Some(code) => Some(url_safe(code)?),
                    None => None,
                },
            },
            Some(_) => return None,
        };
        parts.next().is_none().then_some(target)
    }
}

/// The text, if it is nonempty and needs no escaping in a URL.
fn url_safe(text: &str) -> Option<Rc<str>> {
    let is_safe = |letter: u8| letter.is_ascii_alphanumeric() || b"-_.".contains(&letter);
    (!text.is_empty() && text.bytes().all(is_safe)).then(|| text.into())
}

/// Formats the target as a link's fragment.
impl fmt::Display for LinkTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LinkTarget::Recording(code) => f.write_str(code),
            LinkTarget::Example { id, step, us } => {
                write!(f, "example={id}&step={step}")?;
                us.map_or(Ok(()), |us| write!(f, "&at={us}"))
            }
            LinkTarget::Puzzle { id, proof } => {
                write!(f, "puzzle={id}")?;
                proof.as_ref().map_or(Ok(()), |proof| write!(f, "&{proof}"))
            }
        }
    }
}
