//! Tells the user what the survey has found: which parts of the lab are tested, and which of the solution's fields
//! seem to hold its log, its commit index and its offset (the index of the log's first element).
//!
//! The survey consists of trial runs of a student's solution before the search. A lab's parts are A (elections), B
//! (replication), C (persistence) and D (snapshots).

use command_text::survey as texts;
use raft_trace_check::describe::plain;

use crate::solution::survey::Guess;
use crate::solution::{Lab, Part};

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

pub(super) fn describe(lab: &Lab) -> String {
    let part = lab.part();
    let is_tinykv = lab.built.description.is_tinykv;
    let parts = match part {
        Part::D if is_tinykv => texts::tinykv_a_and_c(),
        _ if is_tinykv => texts::tinykv_a(),
        Part::A => texts::part_a(),
        Part::B => texts::parts_a_and_b(),
        Part::C => texts::parts_a_to_c(),
        Part::D => texts::parts_a_to_d(),
    };
    let mut text = if lab.settings.part.is_none() && part < Part::D {
        texts::testing_because(parts, why_next_part_is_untested(lab, part))
    } else {
        texts::testing(parts)
    };

    if let Some(guess) = lab.survey.guess.as_ref()
        && !is_tinykv
        && part > Part::A
    {
        text += &describe_guess(guess, lab);
    } else if !lab.settings.fields.is_empty() {
        text += if is_tinykv {
            texts::fields_ignored_for_tinykv()
        } else {
            texts::fields_ignored_in_part_a()
        };
    }
    text
}

/// Lists the fields that were found, those from `--fields` that were rejected, and those that remain unknown.
fn describe_guess(guess: &Guess, lab: &Lab) -> String {
    let is_unsure = |name: &str| match name {
        "log" => guess.log.is_empty(),
        "commit" => guess.commit.is_empty(),
        _ => guess.log.is_empty() || guess.is_offset_unsure,
    };
    let offset = match guess.offset.as_str() {
        "" => texts::snapshot_offset(),
        offset => offset,
    };
    let guessed = [("log", &*guess.log), ("commit", &guess.commit), ("offset", offset)];
    let certain = guessed.iter().filter(|(name, _)| !is_unsure(name));
    let known: Vec<String> = certain
        .map(|(name, field)| format!("{name}={}", plain(field)))
        .collect();

    let mut text = String::new();
    if !known.is_empty() {
        text += &texts::agreeing_fields(known.join(","));
    }

    let is_rejected = |(name, field): &(&String, &String)| !known.contains(&format!("{name}={}", plain(field)));
    for (name, field) in lab.settings.fields.iter().filter(is_rejected) {
        text += &texts::field_ignored(name, plain(field), why_field_is_rejected(guess, name));
    }

    let unsure: Vec<&str> = super::FIELDS.into_iter().filter(|name| is_unsure(name)).collect();
    if !unsure.is_empty() {
        text += &texts::unsure(unsure.join(", "), unsure[0]);
    }
    text
}

/// Why the survey rejected the field that the user chose for `name`.
fn why_field_is_rejected(guess: &Guess, name: &str) -> &'static str {
    match (guess.rejected.get(name).map_or("", String::as_str), name) {
        ("missing", _) => texts::no_such_field(),
        ("type", "log") => texts::not_a_log(),
        ("type", _) => texts::not_an_integer(),
        ("ahead", _) => texts::beyond_the_log(),
        ("behind", _) => texts::below_applied(),
        (_, "commit" | "offset") if guess.log.is_empty() => texts::needs_the_log(),
        _ => texts::wrong_indexes(),
    }
}
