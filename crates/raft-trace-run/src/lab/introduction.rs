//! Tells the user what the survey has found: which parts of the lab are tested, and which of the solution's fields
//! seem to hold its log, its commit index and its offset (the index of the log's first element).
//!
//! The survey consists of trial runs of a student's solution before the search. A lab's parts are A (elections), B
//! (replication), C (persistence) and D (snapshots). These are MIT 6.5840's parts. For TinyKV, A to C correspond to
//! project 2A, and D to project 2C.
//!
//! As in the option `--fields commit=commitIndex`, a *key* (`commit`) says what is wanted, and a *field*
//! (`commitIndex`) says where the solution keeps it.

use raft_trace_check::describe::plain;
use raft_trace_text::survey as texts;

use crate::lab::solution::survey::Guess;
use crate::lab::solution::{Lab, Part};

/// Why the part after this one is not tested.
pub(super) fn why_next_part_is_untested(lab: &Lab, part: Part) -> String {
    let description = &lab.built.description;
    match part {
        Part::A => texts::no_commands().to_owned(),
        Part::B => texts::no_saves().to_owned(),
        _ if description.is_tinykv => texts::no_snapshot_method("handleSnapshot"),
        _ if !description.has_snapshots => texts::no_snapshot_method("Snapshot"),
        _ => texts::no_snapshots().to_owned(),
    }
}

/// The text that is printed before the search.
pub(super) fn describe(lab: &Lab) -> String {
    describe_parts(lab) + &describe_fields(lab)
}

/// Says which parts are tested. If the survey rather than the user has left some out, it also says why.
fn describe_parts(lab: &Lab) -> String {
    let last_part = lab.part();
    let is_tinykv = lab.built.description.is_tinykv;
    let parts = match last_part {
        Part::D if is_tinykv => texts::tinykv_a_and_c(),
        _ if is_tinykv => texts::tinykv_a(),
        Part::A => texts::part_a(),
        Part::B => texts::parts_a_and_b(),
        Part::C => texts::parts_a_to_c(),
        Part::D => texts::parts_a_to_d(),
    };
    if lab.settings.part.is_none() && last_part < Part::D {
        texts::testing_because(parts, why_next_part_is_untested(lab, last_part))
    } else {
        texts::testing(parts)
    }
}

/// Describes the guessed fields. TinyKV and part A need no guess, so for them it only warns if `--fields` was given.
fn describe_fields(lab: &Lab) -> String {
    let is_tinykv = lab.built.description.is_tinykv;
    let needs_guess = !is_tinykv && lab.part() > Part::A;
    if needs_guess && let Some(guess) = &lab.survey.guess {
        return describe_guess(guess, lab);
    }

    if lab.settings.fields.is_empty() {
        String::new()
    } else if is_tinykv {
        texts::fields_ignored_for_tinykv().to_owned()
    } else {
        texts::fields_ignored_in_part_a().to_owned()
    }
}

/// Lists the fields that were found, those from `--fields` that were rejected, and the keys that remain unknown.
fn describe_guess(guess: &Guess, lab: &Lab) -> String {
    let mut found = Vec::new();
    let mut unknown_keys = Vec::new();
    for key in super::FIELDS {
        match found_field(guess, key) {
            Some(field) => found.push(format_choice(key, field)),
            None => unknown_keys.push(key),
        }
    }

    let mut text = String::new();
    if !found.is_empty() {
        text += &texts::agreeing_fields(found.join(","));
    }
    for (key, field) in &lab.settings.fields {
        if !found.contains(&format_choice(key, field)) {
            text += &texts::field_ignored(key, plain(field), why_field_is_rejected(guess, key));
        }
    }
    if let Some(&first_key) = unknown_keys.first() {
        text += &texts::unsure(unknown_keys.join(", "), first_key);
    }
    text
}

/// The field that the survey has found for a key, or `None` if it is unsure.
fn found_field<'a>(guess: &'a Guess, key: &str) -> Option<&'a str> {
    let has_log = !guess.log.is_empty();
    match key {
        "log" if has_log => Some(guess.log.as_str()),
        "commit" if !guess.commit.is_empty() => Some(guess.commit.as_str()),
        "offset" if has_log && !guess.is_offset_unsure => match guess.offset.as_str() {
            // No field holds the offset: it is the index of the saved snapshot.
            "" => Some(texts::snapshot_offset()),
            field => Some(field),
        },
        _ => None,
    }
}

/// Writes a key and its field as `--fields` takes them.
fn format_choice(key: &str, field: &str) -> String {
    format!("{key}={}", plain(field))
}

/// Why the survey rejected the field that the user chose for a key. The reasons come from the Go code in `go/mit/`.
fn why_field_is_rejected(guess: &Guess, key: &str) -> &'static str {
    match guess.rejected.get(key).map(String::as_str) {
        Some("missing") => texts::no_such_field(),
        Some("type") if key == "log" => texts::not_a_log(),
        Some("type") => texts::not_an_integer(),
        Some("ahead") => texts::beyond_the_log(),
        Some("behind") => texts::below_applied(),
        _ if matches!(key, "commit" | "offset") && guess.log.is_empty() => texts::needs_the_log(),
        _ => texts::wrong_indexes(),
    }
}
