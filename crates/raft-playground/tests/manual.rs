//! The manual's list of examples is up to date. `UPDATE_GOLDENFILES=1` regenerates it.

use std::fmt::Write as _;

use playground_text::Lang;
use raft_playground::view::library;

const PAGE: &str = "../../docs/examples.md";
/// A caption is cut at the first comma, colon or period after this many bytes, so that it stays recognizable.
const TOO_SHORT_BYTES: usize = 24;
const HEAD: &str = "\
# Examples and their steps

Open one with `<raft-playground example=\"split-vote&step=2\">`, or on the page with \
`#example=split-vote&step=2`. An example
about a rule also exists with that rule on: put `with-` before its name.

`UPDATE_GOLDENFILES=1 cargo test -p raft-playground --test integration manual::` writes this page \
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

fn render_page() -> String {
    let mut page = HEAD.to_owned();
    for chapter in library(Lang::En)
        .chapters
        .iter()
        .filter(|chapter| !chapter.examples.is_empty())
    {
        write!(
            page,
            "\n## {}\n\n| name | title | steps |\n| --- | --- | --- |\n",
            chapter.title
        )
        .unwrap();
        for example in &chapter.examples {
            let steps = (1..)
                .zip(&example.stops)
                // The other captions of a puzzle give its solution away.
                .take_while(|(step, _)| *step == 1 || example.puzzle().is_none())
                .map(|(step, stop)| format!("**{step}** {}", beginning(&stop.text)));
            let steps = steps.collect::<Vec<_>>().join("<br>").replace('|', "\\|");
            writeln!(page, "| `{}` | {} | {steps} |", example.id, example.title).unwrap();
        }
    }
    page
}

/// The first clauses of a caption, enough to recognize it.
fn beginning(caption: &str) -> String {
    let caption = caption.replace('\n', " ");
    let ends = [". ", ", ", ": "].iter().flat_map(|mark| caption.match_indices(mark));
    let end = ends
        .map(|(offset, _)| offset)
        .filter(|&end| end > TOO_SHORT_BYTES)
        .min();
    caption[..end.unwrap_or(caption.len())].trim_end_matches('.').to_owned()
}
