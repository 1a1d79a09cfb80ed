//! Checks the report that `raft-trace lab` prints for a bug in a student's Raft. A report either proves a cause and
//! marks the line of code at fault, or says that the cause is unknown and marks nothing.

use super::projects::Project;
use crate::exit;

/// A report must fit into a laptop's terminal.
const SCREEN_LINES: usize = 50;
/// Precedes the line at fault in quoted code.
const MARK: &str = "    > ";

/// Expects a failure whose report contains all `mentions`, ends with `cause` and marks a line with `marked_line` in it.
pub(super) fn proven(project: &Project, flags: &str, mentions: &[&str], cause: &str, marked_line: &str) -> String {
    let text = run_until_failure(project, flags, mentions);
    let conclusion = text.lines().last().unwrap();
    assert!(
        conclusion.starts_with("  The cause: ") && conclusion.contains(cause),
        "{cause}\n{text}"
    );
    let marked = text.lines().find(|line| line.starts_with(MARK));
    assert!(
        marked.is_some_and(|line| line.contains(marked_line)),
        "{marked_line}\n{text}"
    );
    text
}

/// Expects a failure whose report contains all `mentions`, but marks no line.
pub(super) fn unknown(project: &Project, flags: &str, mentions: &[&str]) -> String {
    let text = run_until_failure(project, flags, mentions);
    assert!(text.lines().last().unwrap().starts_with("  Cause unknown: "), "{text}");
    assert!(!text.contains(MARK) && !text.contains("The cause"), "{text}");
    text
}

/// Runs `raft-trace lab`, expects it to find a bug, and makes the checks that apply to every report. Returns the
/// report, without the warnings and the progress before it.
fn run_until_failure(project: &Project, flags: &str, mentions: &[&str]) -> String {
    let output = project.expect(&format!("--seeds 1000 {flags}"), exit::FINDING, "");
    let lines = output.lines().skip_while(|line| !line.starts_with("The script is in"));
    let lines: Vec<&str> = lines.filter(|line| !line.starts_with("After ")).collect();
    let text = lines.join("\n");
    assert!(
        mentions.iter().all(|mention| text.contains(mention)),
        "{mentions:?}\n{text}"
    );
    assert!(lines.len() <= SCREEN_LINES, "{text}");
    // A lab's report cites the student's code, not the trace file.
    assert!(!text.contains("trace line"), "{text}");
    println!("{text}");
    text.trim_end().to_owned()
}

/// Declares tests that each replace some text in a correct solution, and then check its report with [`proven`] or
/// [`unknown`]. `flags` are added to the command line. Only `proven` takes a `cause` and a `marked_line`.
///
/// ```text
/// planted! {
///     name_of_the_test: Polling {       // The solution: a variant of `Style`, or `TinyKv`.
///         "raft.go": "old" => "new",    // Replaces every occurrence. The edits are made in order.
///     } proven {
///         mentions: ["anywhere in the report"],
///         cause: "in the report's last line",
///         marked_line: "in the code at fault",
///     }
/// }
/// ```
macro_rules! planted {
    ($(
        $(#[$about:meta])*
        $name:ident: $solution:ident {
            $($file:literal: $from:literal => $to:literal),+ $(,)?
        } $check:ident {
            $(flags: $flags:literal,)?
            $(mentions: [$($mention:literal),+ $(,)?],)?
            $(cause: $cause:literal, marked_line: $marked_line:literal,)?
        }
    )*) => {$(
        $(#[$about])*
        #[test]
        #[ignore = "needs Go 1.21"]
        fn $name() {
            let project = planted!(@project $solution, stringify!($name));
            $(project.edit($file, $from, $to);)+
            let flags = concat!("" $(, $flags)?);
            let mentions = [$($($mention),+)?];
            $crate::run::lab::reports::$check(&project, flags, &mentions $(, $cause, $marked_line)?);
        }
    )*};
    // Internal rules that create the test's copy of the solution.
    (@project TinyKv, $name:expr) => { $crate::run::lab::projects::Project::tinykv($name) };
    (@project $style:ident, $name:expr) => {
        $crate::run::lab::projects::Project::new($name, $crate::run::lab::projects::Style::$style)
    };
}
pub(super) use planted;
