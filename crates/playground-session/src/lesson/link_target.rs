//! What a link to the page opens: a recorded history, an example's stop, or a puzzle. Each moment of a lesson has such
//! a target.
//!
//! A link's fragment has one of three forms:
//!
//! - `CODE`
//! - `example=ID&step=N`, optionally followed by `&at=MICROSECONDS`
//! - `puzzle=ID`, optionally followed by `&CODE`

use std::fmt;
use std::rc::Rc;

use playground_model::example::{ExampleKind, OpenExample};
use raft_sim::{Code, example_name, example_text};

use crate::session::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    /// The code of a recording.
    Recording(Rc<str>),
    Example {
        id: Rc<str>,
        /// Counted from 1.
        stop_number: usize,
        /// A time after `stop_number`, in microseconds.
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
        // A link can name an example only if it has an ID.
        if let Some(open) = open
            && !open.example.id.is_empty()
        {
            let id = open.example.id.clone();
            if open.is_attempt() {
                let proof = session.proof().map(Rc::from);
                return LinkTarget::Puzzle { id, proof };
            }

            let follows_example = !open.has_left && (open.is_at_stop || session.shows_example());
            if follows_example {
                // Link to the last caption reached, or to the first if none has been. The exact time is added unless
                // the example is at a stop or playing toward the next one.
                let stop_number = open.reached.max(1);
                let needs_time = !(open.is_at_stop || open.is_running && session.is_playing());
                let us = needs_time.then(|| session.now_us());
                return LinkTarget::Example { id, stop_number, us };
            }
        }
        LinkTarget::Recording(session.code().into())
    }

    /// The target for exactly one of an example's captions.
    pub(super) fn at_stop(id: &Rc<str>, stop_number: usize) -> LinkTarget {
        LinkTarget::Example {
            id: id.clone(),
            stop_number,
            us: None,
        }
    }

    /// The ID of the target's example or puzzle, and the stop's number.
    pub fn example(&self) -> Option<(&Rc<str>, usize)> {
        match self {
            LinkTarget::Recording(_) => None,
            LinkTarget::Example { id, stop_number, .. } => Some((id, *stop_number)),
            LinkTarget::Puzzle { id, .. } => Some((id, 1)),
        }
    }

    /// Whether two targets open the same thing. Unlike `==`, this ignores how their codes and scripts were compressed,
    /// which differs between browsers and between releases.
    pub(super) fn is_same_as(&self, other: &LinkTarget) -> bool {
        self == other || self.repacked() == other.repacked()
    }

    fn repacked(&self) -> LinkTarget {
        let mut target = self.clone();
        let (id, code) = match &mut target {
            LinkTarget::Recording(code) => (None, Some(code)),
            LinkTarget::Example { id, .. } => (Some(id), None),
            LinkTarget::Puzzle { id, proof } => (Some(id), proof.as_mut()),
        };
        if let Some(id) = id
            && let Some(script) = example_text(id)
        {
            *id = example_name(&script).into();
        }
        if let Some(code) = code
            && let Ok(decoded) = Code::decode(code)
        {
            *code = decoded.encode().into();
        }
        target
    }

    /// The zero-based index of the target's caption, if it can be reached without reopening the example that is open.
    pub(super) fn stop_in(&self, open: &OpenExample) -> Option<usize> {
        let LinkTarget::Example {
            id,
            stop_number,
            us: None,
        } = self
        else {
            return None;
        };
        if *id != open.example.id || open.kind == ExampleKind::Tour {
            return None;
        }
        // A number beyond the example's end means its last stop.
        let stop_number = (*stop_number).min(open.example.stops.len());
        Some(stop_number.saturating_sub(1))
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
            Some(("example", id)) => read_example(id, parts.next()?, parts.next())?,
            Some(("puzzle", id)) => read_puzzle(id, parts.next())?,
            Some(_) => return None,
        };

        // Any further part makes the link invalid.
        parts.next().is_none().then_some(target)
    }
}

/// Parses an example's ID, its `step=N` part and its optional `at=MICROSECONDS` part. Step 0 is read as step 1.
fn read_example(id: &str, stop_part: &str, time_part: Option<&str>) -> Option<LinkTarget> {
    let id = url_safe(id)?;
    let stop_number: usize = stop_part.strip_prefix("step=")?.parse().ok()?;
    let us = match time_part {
        Some(part) => Some(part.strip_prefix("at=")?.parse().ok()?),
        None => None,
    };
    Some(LinkTarget::Example {
        id,
        stop_number: stop_number.max(1),
        us,
    })
}

/// Parses a puzzle's ID and the optional code of its moves. The code is not decoded here.
fn read_puzzle(id: &str, code: Option<&str>) -> Option<LinkTarget> {
    let id = url_safe(id)?;
    let proof = match code {
        Some(code) => Some(url_safe(code)?),
        None => None,
    };
    Some(LinkTarget::Puzzle { id, proof })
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
            LinkTarget::Example { id, stop_number, us } => {
                write!(f, "example={id}&step={stop_number}")?;
                if let Some(us) = us {
                    write!(f, "&at={us}")?;
                }
                Ok(())
            }
            LinkTarget::Puzzle { id, proof } => {
                write!(f, "puzzle={id}")?;
                if let Some(proof) = proof {
                    write!(f, "&{proof}")?;
                }
                Ok(())
            }
        }
    }
}
