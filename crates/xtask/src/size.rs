//! `cargo xtask size`: compares the compressed sizes of first visits with their budgets.
//!
//! What counts is the time until the page is usable, which `bench --browser` measures. These limits only catch
//! accidents, such as a second copy of a library, and are no reason to trade clarity for bytes.

use crate::files::{self, Files};
use crate::flags::Flags;
use crate::page;
use crate::process::TaskResult;
use crate::say;
use crate::tools;

/// The files that a first-time visitor downloads, and the limit on their total size.
struct Visit {
    what: &'static str,
    /// File names without their hashes, separated by spaces. For translated files, this lists the largest language.
    files: &'static str,
    /// In bytes, compressed with Brotli.
    budget: usize,
}

const VISITS: [Visit; 3] = [
    Visit {
        what: "the page, until it is interactive",
        files: "index.html page.css icon.svg first-wide.svg \
                raft-playground.js folder.js bindings.js web_bg.wasm styles.js texts.zh.js",
        budget: 1_530_000,
    },
    Visit {
        what: "the tutorial text",
        files: "learn.zh.html learn.css preferences.js",
        budget: 22_000,
    },
    Visit {
        what: "an experiment, until its first run finishes",
        files: "experiments.js folder.js experiments-figure.js experiments-published.js \
                experiments.wasm experiments-worker.js",
        budget: 160_000,
    },
];

pub(crate) fn run(_: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)?;
    page::build()?;
    check()
}

/// Compares the built page with the budgets.
pub(crate) fn check() -> TaskResult {
    let page = files::read(&page::dist_folder())?;
    // All sizes are printed before the first failure is returned.
    let outcomes = VISITS.each_ref().map(|visit| check_visit(visit, &page));
    outcomes.into_iter().collect()
}

/// Prints the size of each of the visit's files, and fails if their total exceeds the budget.
fn check_visit(Visit { what, files, budget }: &Visit, page: &Files) -> TaskResult {
    say::step(&format!("{what}, in bytes"));
    say::line(&format!("{:>10} {:>10} {:>10}  file", "raw", "gzip", "brotli"));
    let mut total = 0;
    let mut gzip_total = 0;
    for wanted in files.split(' ') {
        let found = page.iter().find(|(name, _)| files::without_hash(name) == wanted);
        let (name, content) = found.ok_or(format!("dist/ has no {wanted}"))?;
        let compressed = files::brotli(content)?.len();
        let gzipped = files::gzip(content).len();
        say::line(&format!("{:>10} {gzipped:>10} {compressed:>10}  {name}", content.len()));
        gzip_total += gzipped;
        total += compressed;
    }
    say::line(&format!("{gzip_total:>21} {total:>10}  total; the budget is {budget}"));
    match total.saturating_sub(*budget) {
        0 => Ok(()),
        excess => Err(format!("{what}: {excess} bytes over budget")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_limits_the_sum_of_the_named_files() {
        let page = Files::from(["a-0123456789ab.js", "b.css", "c.js"].map(|name| (name.to_owned(), b"raft".to_vec())));
        let each = files::brotli(b"raft").expect("Node is installed").len();
        let visit = |files, budget| {
            check_visit(
                &Visit {
                    what: "it",
                    files,
                    budget,
                },
                &page,
            )
        };
        assert_eq!(visit("a.js b.css", 2 * each), Ok(()));
        assert_eq!(
            visit("a.js b.css", 2 * each - 2),
            Err("it: 2 bytes over budget".to_owned())
        );
        assert_eq!(visit("d.js", each), Err("dist/ has no d.js".to_owned()));
    }
}
