//! `cargo xtask size`: compares the compressed sizes of first visits with their budgets, and lists the size of each part
//! of the program.
//!
//! A first transfer is all files that are referenced from the first one on, directly or indirectly. Link targets and files
//! that are loaded on demand do not count.

use std::collections::BTreeMap;
use std::path::Path;

use crate::args::Flags;
use crate::experiments;
use crate::files::{self, Files};
use crate::page;
use crate::process::Outcome;
use crate::say;
use crate::split;
use crate::tools;
use crate::weigh;

/// A first visit, and the most that it may download, compressed. 1 KB is 1000 bytes.
struct Visit {
    what: &'static str,
    first: &'static str,
    budget: usize,
}

/// Until the cluster runs.
const PAGE: Visit = Visit {
    what: "the page",
    first: "index.html",
    budget: 295_000,
};

/// Until somebody turns to it.
const RING: Visit = Visit {
    what: "an embedded ring",
    first: "raft-playground.js",
    budget: 240_000,
};

/// Until its text stands. Its figures follow, each like an embedded ring.
const LESSON: Visit = Visit {
    what: "the text of the article",
    first: "learn.zh.html",
    budget: 18_000,
};

/// Until its first run has ended.
const EXPERIMENTS: Visit = Visit {
    what: "an experiment",
    first: experiments::DOWNLOADS[0],
    budget: 140_000,
};

/// Comes unasked when a playground stands, for readers who print.
const PRINTING: &str = "print.js";

/// The size of a file in bytes.
struct Size {
    name: String,
    raw: usize,
    compressed: usize,
}

pub(crate) fn run(_: &Flags) -> Outcome {
    tools::require(tools::FOR_PAGE)?;
    page::build()?;
    check()
}

/// Compares the built page with the budgets.
pub(crate) fn check() -> Outcome {
    let files = files::read(&page::dist_folder())?;
    let compressed = files
        .iter()
        .map(|(name, content)| Ok((name, files::brotli(content)?.len())));
    let compressed = compressed.collect::<Result<BTreeMap<_, _>, String>>()?;
    let measure = |name: String| Size {
        raw: files[&name].len(),
        compressed: compressed[&name],
        name,
    };
    // A visit loads the texts of one language: this counts the larger one.
    let texts = files.keys().filter(|name| name.starts_with("text."));
    let texts = texts.cloned().map(measure).max_by_key(|texts| texts.compressed);
    let texts = texts.map(|texts| texts.name);
    let engine = split::engine_files().map_err(|error| format!("cannot read {}: {error}", split::LOADER))?;
    let sizes = |first: &str, others: &[String]| -> Vec<Size> {
        let found = first_transfer(&files, first).into_iter();
        found.chain(texts.clone()).chain(others.to_vec()).map(measure).collect()
    };
    say::step("what the program is made of, in bytes before compression");
    say::line(&weigh::table()?);
    let page = sizes(PAGE.first, &engine);
    let ring = sizes(RING.first, &[PRINTING.to_owned()]);
    let lesson = Vec::from([LESSON.first, "learn.css"].map(str::to_owned).map(measure));
    for (visit, sizes) in [(PAGE, &page), (RING, &ring), (LESSON, &lesson)] {
        say::step(&format!("first transfer of {}, in bytes", visit.what));
        say::line(&table(sizes, visit.budget));
    }
    say::step("loaded later, in bytes");
    let is_counted = |name: &String| page.iter().any(|size| size.name == *name);
    let later = files.keys().filter(|name| is_loaded_later(name) && !is_counted(name));
    let later = later.filter(|name| *name != experiments::PROGRAM);
    say::line(&lines(&later.cloned().map(measure).collect::<Vec<_>>()));
    say::step(&format!("all that {} downloads, in bytes", EXPERIMENTS.what));
    let experiments = experiments::DOWNLOADS.map(|name| measure(name.to_owned()));
    say::line(&table(&experiments, EXPERIMENTS.budget));
    verdict(&experiments, &EXPERIMENTS)?;
    verdict(&page, &PAGE)?;
    verdict(&lesson, &LESSON)?;
    verdict(&ring, &RING)
}

/// The first file, and all files that the files found so far reference.
fn first_transfer(files: &Files, first: &str) -> Vec<String> {
    let mut found: Vec<String> = files.keys().filter(|name| *name == first).cloned().collect();
    let mut next = 0;
    while next < found.len() {
        let text = loaded_text(&found[next], &files[&found[next]]);
        for name in files.keys().filter(|name| !is_loaded_later(name)) {
            if !found.contains(name) && references(&text, name) {
                found.push(name.clone());
            }
        }
        next += 1;
    }
    found
}

/// Scripts that are loaded after the first frame.
const LATER_SCRIPTS: [&str; 6] = [
    "beside.js",
    "files.js",
    "print.js",
    "scenario.js",
    "share.js",
    "steering.js",
];

/// Whether a script of the first transfer loads this file after the first frame. Such files do not count.
fn is_loaded_later(name: &str) -> bool {
    LATER_SCRIPTS.contains(&name) || name.ends_with(".wasm") && name != split::FIRST_FILE
}

/// The part of a file that can load other files: a page without its links, a script, or a style sheet.
fn loaded_text(name: &str, content: &[u8]) -> String {
    let text = String::from_utf8_lossy(content);
    match Path::new(name).extension().and_then(|extension| extension.to_str()) {
        Some("html") => without_links(&text),
        Some("js" | "mjs" | "css") => text.into_owned(),
        _ => String::new(),
    }
}

/// Removes `<a …>` tags and comments, which load nothing.
fn without_links(html: &str) -> String {
    let mut kept = String::new();
    let mut rest = html;
    loop {
        let start = [("<a ", ">"), ("<a\n", ">"), ("<!--", "-->")]
            .into_iter()
            .filter_map(|(open, close)| Some((rest.find(open)?, close)))
            .min();
        let Some((start, close)) = start else {
            return kept + rest;
        };
        kept += &rest[..start];
        let end = rest[start..]
            .find(close)
            .map_or(rest.len(), |end| start + end + close.len());
        rest = &rest[end..];
    }
}

/// Whether a text references a file: in quotes or brackets, perhaps after a path.
fn references(text: &str, file: &str) -> bool {
    text.match_indices(file).any(|(start, _)| {
        let before = text[..start].chars().next_back();
        let after = text[start + file.len()..].chars().next();
        matches!(before, Some('"' | '\'' | '`' | '(' | '/' | '=' | ' '))
            && matches!(after, Some('"' | '\'' | '`' | ')' | '?' | '#' | ' ' | '>'))
    })
}

fn lines(sizes: &[Size]) -> String {
    let mut lines = format!("{:>10} {:>10}  file", "raw", "brotli");
    for Size { name, raw, compressed } in sizes {
        lines += &format!("\n{raw:>10} {compressed:>10}  {name}");
    }
    lines
}

fn table(sizes: &[Size], budget: usize) -> String {
    let raw: usize = sizes.iter().map(|size| size.raw).sum();
    lines(sizes) + &format!("\n{raw:>10} {:>10}  together; the budget is {budget}", total(sizes))
}

fn verdict(sizes: &[Size], Visit { what, first, budget }: &Visit) -> Outcome {
    if sizes.is_empty() {
        return Err(format!("dist/ has no {first}"));
    }
    match total(sizes).checked_sub(*budget) {
        None | Some(0) => Ok(()),
        Some(excess) => Err(format!(
            "the first transfer of {what} is {excess} bytes above its budget"
        )),
    }
}

fn total(sizes: &[Size]) -> usize {
    sizes.iter().map(|size| size.compressed).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files(files: &[(&str, &str)]) -> Files {
        let file = |(name, text): &(&str, &str)| (name.to_string(), text.as_bytes().to_vec());
        files.iter().map(file).collect()
    }

    #[test]
    fn the_first_transfer_follows_names_from_the_page() {
        let files = files(&[
            (
                "index.html",
                r#"<script type="module">import init from './web.js'</script>
                <link rel="stylesheet" href="./style.css"><a href="./example.html">example</a>
                <!-- <img src="old.svg"> -->"#,
            ),
            ("web.js", "fetch(new URL('web_bg.wasm', import.meta.url))"),
            ("web_bg.wasm", "names 'tour.txt', but is no script"),
            ("style.css", "@font-face { src: url(fonts/a.woff2) }"),
            ("fonts/a.woff2", ""),
            ("example.html", ""),
            ("old.svg", ""),
            ("tour.txt", ""),
            ("b.js", ""),
        ]);
        let found = first_transfer(&files, "index.html");
        assert_eq!(
            found,
            ["index.html", "style.css", "web.js", "fonts/a.woff2", "web_bg.wasm"]
        );
    }

    #[test]
    fn a_part_of_a_longer_name_is_not_that_file() {
        assert!(references("import './web.js'", "web.js"));
        assert!(references("src=web.js>", "web.js"));
        assert!(!references("import './oldweb.js'", "web.js"));
        assert!(!references("import './web.jsx'", "web.js"));
    }

    #[test]
    fn the_budget_is_a_limit_for_the_sum() {
        let file = |compressed| Size {
            name: "a file".to_owned(),
            raw: 0,
            compressed,
        };
        assert_eq!(verdict(&[file(RING.budget - 1), file(1)], &RING), Ok(()));
        assert!(verdict(&[file(RING.budget), file(1)], &RING).is_err_and(|why| why.contains("1 bytes above")));
        assert_eq!(verdict(&[], &RING), Err("dist/ has no raft-playground.js".to_owned()));
        assert!(table(&[file(2), file(3)], 5).contains(" 5  together"));
    }
}
