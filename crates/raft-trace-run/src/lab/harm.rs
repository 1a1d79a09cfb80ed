//! Behavior that the course's tests would reject, and the explanation for a server that stops.

use std::collections::BTreeSet;

use command_text::harm as texts;
use raft_trace_check::describe::plain;
use serde::Deserialize;

use super::conventions;
use super::deliveries::Delivery;
use super::explanation::{Explanation, Focus, Place};
use super::journal::{Field, Write};
use super::lost_state;
use super::protocol::LabRun;
use super::source::Frame;
use crate::protocol::short;
use crate::server::{Error, name};

/// How many of the fields that a panicking line uses are traced back.
const INPUTS_MAX: usize = 3;

/// Mirrors `Harm` in `lab/host/protocol.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Harm {
    pub(super) kind: String,
    pub(super) server: usize,
    text: String,
    pub(super) at: Vec<String>,
    pub(super) this: Delivery,
    pub(super) other: Delivery,
    /// Where the skipped entry or snapshot was eventually handed over.
    pub(super) late_at: Vec<String>,
    pub(super) is_overtaken: bool,
    pub(super) senders_differ: bool,
}

impl Harm {
    /// Whether the harm is a panic outside the solution's code.
    pub(super) fn is_ours(&self) -> bool {
        self.kind == "panic" && self.at.is_empty()
    }

    pub(super) fn involves_snapshot(&self) -> bool {
        self.other.kind == "snapshot"
    }

    /// Whether the harm is an out-of-range panic whose index comes from the commit index or the last applied index.
    pub(super) fn fails_to_read_committed(&self, run: &LabRun, at_us: u64) -> bool {
        let frames = run.sources.frames(&self.at);
        let is_input = |write: &Write| frames.iter().any(|it| it.inputs().contains(&write.name()));
        let mut indexes = [Field::Commit, Field::Applied]
            .into_iter()
            .filter_map(|kind| run.journal.last(self.server, at_us, kind));
        self.text.contains("out of range") && indexes.any(is_input)
    }

    pub(super) fn as_error(&self) -> Error {
        Error(texts::wrong_signature(short(&self.text)))
    }
}

/// Explains a panic, an exit, an endless loop or a TinyKV `Ready` that cannot be carried out.
pub(super) fn stop(harm: &Harm, run: &LabRun, at_us: u64) -> Explanation {
    let (server, text) = (name(harm.server), short(&harm.text));
    let found = |place| Explanation {
        headline: crash_headline(&harm.kind, &server, &text),
        places: vec![place],
        ..Explanation::default()
    };
    let function = |name| Place::new(texts::ran(&server, name), &run.sources.function(&[name]));
    if let Some(headline) = conventions::headline(&harm.kind, &server, &plain(&harm.text)) {
        let place = match harm.at.is_empty() {
            true => function("newRaft"),
            false => Place::new(texts::did_that(&server), &harm.at),
        };
        return Explanation {
            headline,
            ..found(place)
        };
    }
    match harm.kind.as_str() {
        "ready" => found(function("Advance")).with_causes(&[texts::not_advanced()], false),
        "unstable" => found(function("Ready")).with_causes(&[texts::stabled_too_high()], false),
        "unsaved" => {
            let cut = run
                .journal
                .before(harm.server, at_us)
                .find(|it| it.kind == Field::Log && it.removes_entries());
            let what = texts::last_removed(&server);
            found(Place::of_write(what, cut)).with_causes(&[texts::stabled_not_lowered()], false)
        }
        _ => {
            let place = Place::new(texts::stopped(&server), &harm.at);
            let mut stopped = found(place.with_focus(Focus::Panic));
            stopped.places.extend(inputs(harm, run, at_us));
            stopped
        }
    }
}

/// Where the fields that the failing line depends on got their values. A bad index is often set long before its use.
fn inputs(harm: &Harm, run: &LabRun, at_us: u64) -> Vec<Place> {
    let frames = run.sources.frames(&harm.at);
    let names = frames
        .iter()
        .take(Focus::Panic.among(&frames) + 1)
        .rev()
        .flat_map(Frame::inputs);
    let is_index = |it: &&Write| match it.kind {
        Field::Term | Field::Vote | Field::Role => false,
        Field::Other => it.name() != "me" && !it.field.contains('['),
        _ => true,
    };
    let mut fields = BTreeSet::new();
    let latest = run
        .journal
        .before(harm.server, at_us)
        .filter(|it| fields.insert(&it.field));
    let mut writes: Vec<&Write> = latest.filter(is_index).collect();
    // In a slice such as nextIndex, prefer the element closest to the number in the panic's message.
    let mut numbers = harm
        .text
        .split(|letter: char| !letter.is_ascii_digit() && letter != '-');
    let index: Option<i64> = numbers.find_map(|word| word.parse().ok());
    writes.sort_by_key(|it| index.map(|index| it.new.abs_diff(index).min(2)));
    let mut found: Vec<&Write> = Vec::new();
    for write in names.filter_map(|name| writes.iter().find(|it| it.name() == name)) {
        if found.iter().all(|known| known.field != write.field) {
            found.push(write);
        }
    }
    let place = |&write: &&Write| {
        let Write { field, old, new, .. } = write;
        let field = if write.is_log {
            format!("len({field})")
        } else {
            field.clone()
        };
        match write.at.is_empty() {
            true => lost_state::restoring(run, harm.server).named(texts::unchanged(&field, new)),
            false => Place::new(texts::last_changed(&field, old, new), &write.at),
        }
    };
    found.truncate(INPUTS_MAX);
    let mut places: Vec<Place> = found.iter().map(place).collect();
    // A leader should have reset these when it was elected.
    let role = run.journal.last(harm.server, at_us, Field::Role);
    let is_stale = |it: &&&Write| {
        matches!(it.kind, Field::Next | Field::Match) && !it.is_first && role.is_some_and(|role| it.us < role.us)
    };
    places.extend(
        found
            .iter()
            .find(is_stale)
            .map(|Write { field, .. }| Place::of_write(texts::not_reset(field), role)),
    );
    places
}

fn crash_headline(kind: &str, server: &str, text: &str) -> String {
    match (kind, text.split_once(' ')) {
        ("exit", _) => texts::exits(server, text),
        ("loop", _) => texts::loops(server),
        ("rpc", _) => texts::cannot_encode(server, text),
        ("handler", _) => texts::no_handler(server, text),
        ("ready", _) => texts::always_ready(server),
        ("unstable", Some((first, last))) => texts::gap_in_storage(server, first, last),
        ("unsaved", _) => texts::applies_unsaved(server, text),
        _ => texts::panics(server, text),
    }
}
