//! Writes and reads the *markers* of a rewritten trace: the objects that are not events. Links contain them, so they
//! must remain readable forever.
//!
//! ```text
//! {"run":"my test"}
//! {"raft-trace:resume":0}
//! {"raft-trace:skipped":[{"problem":"value","detail":"role","count":1,"lines":[3]}],"first_unread_line":3}
//! ```

use super::Object;
use crate::json::{self, JsonValue};
use crate::problem::{PROBLEMS_MAX, Problem, Skipped};
use crate::quote;
use crate::runs::{RunMarkers, RunSwitch};

const OPENING: &[u8] = br#"{"raft-trace:"#;
const RESUME: &str = "raft-trace:resume";
const SKIPPED: &str = "raft-trace:skipped";
const FIRST_UNREAD_LINE: &str = "first_unread_line";

#[derive(Debug, PartialEq)]
pub(crate) enum Marker {
    /// Begins a run of this name. This is the native format's own marker.
    Begin(String),
    /// Continues the run with this index, as `=== CONT` does in Go's output.
    Resume(usize),
    /// Says what could not be read in the original file, which the verdict depends on.
    Skipped {
        skipped: Vec<Skipped>,
        first_unread_line: Option<u32>,
    },
}

/// A marker for each switch between runs, in a file with this many records. A run without events is never shown, so it
/// loses its name.
pub(super) fn of_runs(marks: &RunMarkers, records: usize) -> Vec<(RunSwitch, Marker)> {
    let switches = marks.switches();
    let ends = switches.iter().skip(1).map(|next| next.record).chain([records]);
    let mut has_events = vec![false; marks.count()];
    for (switch, end) in switches.iter().zip(ends) {
        has_events[switch.run] |= switch.record < end;
    }

    let mut runs_begun = 0;
    let markers = switches.iter().map(|&switch| {
        if switch.run < runs_begun {
            return (switch, Marker::Resume(switch.run));
        }
        runs_begun += 1;
        let name = if has_events[switch.run] {
            marks.name(switch.run)
        } else {
            ""
        };
        (switch, Marker::Begin(name.to_owned()))
    });
    markers.collect()
}

impl Marker {
    pub(super) fn to_json(&self) -> String {
        let mut object = Object::default();
        match self {
            Marker::Begin(name) => object.add("run", name),
            Marker::Resume(run) => object.add(RESUME, run),
            Marker::Skipped {
                skipped,
                first_unread_line,
            } => {
                object.add(SKIPPED, skipped.iter().map(write_skipped).collect::<Vec<_>>());
                object.add_some(FIRST_UNREAD_LINE, *first_unread_line);
            }
        }
        object.to_json()
    }

    /// Reads a marker that only a rewritten trace has. Returns `None` for any other object.
    pub(crate) fn read(text: &[u8]) -> Option<Marker> {
        if !text.starts_with(OPENING) {
            return None;
        }
        let mut resumed_run = None;
        let mut skipped = None;
        let mut first_unread_line = None;
        json::fields(text, |key, value| match key {
            RESUME => resumed_run = number(&value),
            SKIPPED => skipped = Some(read_list(&value, read_skipped)),
            FIRST_UNREAD_LINE => first_unread_line = number(&value),
            _ => (),
        })
        .ok()?;
        match skipped {
            Some(skipped) => Some(Marker::Skipped {
                skipped,
                first_unread_line,
            }),
            None => resumed_run.map(Marker::Resume),
        }
    }
}

fn write_skipped(skipped: &Skipped) -> Object {
    let (name, detail) = describe(&skipped.problem);
    let mut object = Object::default();
    object.add("problem", name);
    object.add_some("detail", detail);
    object.add("count", skipped.count);
    object.add("lines", &skipped.lines);
    object
}

fn read_skipped(value: &JsonValue<'_>) -> Option<Skipped> {
    let JsonValue::Object(text) = value else { return None };
    let mut name = String::new();
    let mut detail = String::new();
    let mut count = None;
    let mut lines = Vec::new();
    json::fields(text, |key, value| match key {
        "problem" => value.as_name().unwrap_or_default().clone_into(&mut name),
        "detail" => detail = quote::short(value.as_name().unwrap_or_default()),
        "count" => count = number::<u32>(&value),
        "lines" => lines = read_list(&value, number),
        _ => (),
    })
    .ok()?;
    Some(Skipped {
        problem: problem(&name, &detail)?,
        count: count?.into(),
        lines,
    })
}

/// A problem's name in a marker, and its detail if it has one.
fn describe(problem: &Problem) -> (&'static str, Option<&str>) {
    match problem {
        Problem::NotJson => ("not-json", None),
        Problem::CutOff => ("cut-off", None),
        Problem::Malformed => ("malformed", None),
        Problem::Lacks(field) => ("lacks", Some(field)),
        Problem::TooManyServers => ("servers", None),
        Problem::UnknownField(field) => ("field", Some(field)),
        Problem::WrongValue(field) => ("value", Some(field)),
        Problem::WrongTime => ("time", None),
        Problem::OtherUnit(unit) => ("unit", Some(unit)),
        Problem::OtherNames(names) => ("names", Some(names)),
        Problem::OtherQuotes => ("quotes", None),
        Problem::NotUtf8 => ("encoding", None),
        Problem::AfterEnd => ("after-end", None),
        Problem::Archive(_) | Problem::Damaged => ("damaged", None),
        Problem::NewestFirst => ("newest-first", None),
    }
}

/// The inverse of [`describe`].
fn problem(name: &str, detail: &str) -> Option<Problem> {
    let one_of = |known: &[&'static str]| known.iter().copied().find(|&word| word == detail);
    Some(match name {
        "not-json" => Problem::NotJson,
        "cut-off" => Problem::CutOff,
        "malformed" => Problem::Malformed,
        "lacks" => Problem::Lacks(one_of(&["server", "t"])?),
        "servers" => Problem::TooManyServers,
        "field" => Problem::UnknownField(detail.to_owned()),
        "value" => Problem::WrongValue(detail.to_owned()),
        "time" => Problem::WrongTime,
        "unit" => Problem::OtherUnit(one_of(&["ms", "us", "ns"])?),
        "names" => Problem::OtherNames(detail.to_owned()),
        "quotes" => Problem::OtherQuotes,
        "encoding" => Problem::NotUtf8,
        "after-end" => Problem::AfterEnd,
        "damaged" => Problem::Damaged,
        "newest-first" => Problem::NewestFirst,
        _ => return None,
    })
}

/// The readable items of a list. Anyone can write a marker, so their number is limited.
fn read_list<T>(value: &JsonValue<'_>, read: impl Fn(&JsonValue<'_>) -> Option<T>) -> Vec<T> {
    // Problems without a field's name are still recorded beyond `PROBLEMS_MAX`.
    const ITEMS_MAX: usize = 2 * PROBLEMS_MAX;
    let mut items = Vec::new();
    if let JsonValue::List(text) = value {
        // If the list is malformed, the items before the error still count.
        let _ = json::items(text, |item| {
            if items.len() < ITEMS_MAX {
                items.extend(read(&item));
            }
        });
    }
    items
}

fn number<T: TryFrom<u64>>(value: &JsonValue<'_>) -> Option<T> {
    value.as_u64()?.try_into().ok()
}
