//! The manual's list of examples is up to date. `UPDATE_GOLDENFILES=1` regenerates it.

use std::fmt::Write as _;

use playground_model::example::Example;
use playground_text::Lang;
use playground_view::library;

const PAGE: &str = "../../docs/examples.md";
const HEAD: &str = "\
# Examples

Open one with `<raft-playground example=\"split-vote&step=2\">`, or on the page with \
`#example=split-vote&step=2`. An example
about a rule also exists with that rule on: put `with-` before its ID. `cargo xtask lines` prints the captions.

`UPDATE_GOLDENFILES=1 cargo test -p playground-view --test integration manual::` writes this page \
from the [scenarios](scenarios.md).
";

#[test]
fn the_manual_lists_each_example_with_its_steps() {
    let page = render_page();
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        std::fs::write(PAGE, &page).unwrap();
    }
    let is_current = std::fs::read_to_string(PAGE).unwrap().lines().eq(page.lines());
    assert!(
        is_current,
        "an example has changed: run this test with UPDATE_GOLDENFILES=1"
    );
}

/// The page in Markdown, with a table of examples for each chapter.
fn render_page() -> String {
    let mut page = HEAD.to_owned();
    for chapter in &library(Lang::En).chapters {
        if chapter.examples.is_empty() {
            continue;
        }
        writeln!(page, "\n## {}\n", chapter.title).unwrap();
        page.push_str("| ID | Title | Steps |\n| --- | --- | --- |\n");
        for example in &chapter.examples {
            let steps = step_count(example);
            writeln!(page, "| `{}` | {} | {steps} |", example.id, example.title).unwrap();
        }
    }
    page
}

/// The page doesn't count a tour's conclusion as a step, and a puzzle's later steps are its solution.
fn step_count(example: &Example) -> usize {
    match example.puzzle() {
        Some(_) => 1,
        None => example.stops.len() - usize::from(example.has_goals()),
    }
}
