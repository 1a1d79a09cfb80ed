//! Links and homework refer to a built-in example's history, steps, choices and questions, so a change to its words
//! must leave those alone. `frozen.txt` has a row for each example, and for each replay with the rule on.

use std::fmt::Write as _;

use playground_model::example::Example;
use playground_text::Lang;
use playground_view::library;

#[test]
fn no_history_step_or_question_has_changed() {
    let examples = library(Lang::En)
        .chapters
        .into_iter()
        .flat_map(|chapter| chapter.examples);
    let examples = examples.flat_map(|example| [example.with_rule.clone(), Some(example)]);
    let actual: Vec<String> = examples.flatten().map(|example| row(&example)).collect();
    let frozen: Vec<String> = include_str!("frozen.txt").lines().map(str::to_owned).collect();

    let mut changes = String::new();
    for (sign, rows, others) in [('-', &frozen, &actual), ('+', &actual, &frozen)] {
        for row in rows.iter().filter(|row| !others.contains(row)) {
            writeln!(changes, "{sign}{row}").unwrap();
        }
    }
    assert!(changes.is_empty(), "these rows of frozen.txt differ:\n{changes}");
}

/// The ID, each stop as `STEP@MICROSECONDS`, the questions and the recording. A stop that asks something ends in `?`,
/// followed by the index of the right choice and the number of choices.
fn row(example: &Example) -> String {
    let mut row = format!("{} |", example.id);
    for stop in &example.stops {
        let mark = if stop.is_question { "?" } else { "" };
        write!(row, " {}@{}{mark}", stop.step, stop.us).unwrap();
        if let Some((choices, right)) = stop.choices() {
            write!(row, "{right}/{}", choices.len()).unwrap();
        }
    }
    for (question, _) in &example.questions {
        write!(row, " | {question}").unwrap();
    }
    format!("{row} | {}", example.code)
}
