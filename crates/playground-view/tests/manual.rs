//! The manual's list of examples is up to date. `UPDATE_GOLDENFILES=1` regenerates it.

use std::fmt::Write as _;

use playground_model::example::Example;
use playground_text::Lang;
use playground_view::library;

const PAGE: &str = "../../docs/examples.md";
/// A caption is cut at the first comma, colon or period after this many bytes, so that it stays recognizable.
const CAPTION_BYTES_MIN: usize = 24;
const HEAD: &str = "\
# Examples and their steps

Open one with `<raft-playground example=\"split-vote&step=2\">`, or on the page with \
`#example=split-vote&step=2`. An example
about a rule also exists with that rule on: put `with-` before its name.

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
        page.push_str("| name | title | steps |\n| --- | --- | --- |\n");
        for example in &chapter.examples {
            let steps = steps_cell(example);
            writeln!(page, "| `{}` | {} | {steps} |", example.id, example.title).unwrap();
        }
    }
    page
}

/// A table cell with each step's number and the beginning of its caption.
fn steps_cell(example: &Example) -> String {
    let mut lines = Vec::new();
    for (step, stop) in (1_usize..).zip(&example.stops) {
        // The page doesn't count a tour's conclusion as a step.
        let is_conclusion = example.has_goals() && example.puzzle().is_none() && step == example.stops.len();
        let label = if is_conclusion {
            "End".to_owned()
        } else {
            step.to_string()
        };
        lines.push(format!("**{label}** {}", beginning(&stop.text)));
    }
    // A puzzle's later captions give its solution away.
    if example.puzzle().is_some() {
        lines.truncate(1);
    }
    // An unescaped bar would end the cell.
    lines.join("<br>").replace('|', "\\|")
}

/// The first clauses of a caption, enough to recognize it.
fn beginning(caption: &str) -> String {
    let caption = caption.replace('\n', " ");
    let ends = [". ", "? ", "! ", ": "]
        .iter()
        .flat_map(|mark| caption.match_indices(mark));
    let end = ends
        .map(|(offset, _)| offset)
        .filter(|&end| end > CAPTION_BYTES_MIN)
        .min();
    caption[..end.unwrap_or(caption.len())].trim_end_matches('.').to_owned()
}
