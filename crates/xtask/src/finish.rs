//! `cargo xtask finish`: the last steps of each build of the page. A hook in `Trunk.toml` runs it.
//!
//! Trunk calls it in `cargo xtask build`, and after each rebuild in `cargo xtask serve`. To add a step, add a function
//! to [`STEPS`]. It gets the folder with the files of the page, and can change them or add others.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::args::Flags;
use crate::experiments;
use crate::files;
use crate::lesson;
use crate::notices;
use crate::page;
use crate::process::{self, Outcome};
use crate::split;
use crate::tools;

const ELEMENT: &str = "raft-playground.js";
/// The other scripts that a browser loads.
const MODULES: [&str; 10] = [
    "article.js",
    "beside.js",
    "embed.js",
    "files.js",
    "frame.js",
    "print.js",
    "scenario.js",
    "share.js",
    "steering.js",
    "surroundings.js",
];

/// Run in this order.
const STEPS: &[fn(&Path) -> Outcome] = &[
    split::split_program,
    write_texts,
    write_examples,
    write_scripts,
    join_program_scripts,
    experiments::write,
    lesson::write,
    notices::write,
    lesson::write_worker,
];

pub(crate) fn run(_: &Flags) -> Outcome {
    let folder = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.ok_or("only Trunk calls this, while it builds the page: `cargo xtask build`")?;
    STEPS.iter().try_for_each(|step| step(&folder))
}

/// Writes one file of texts per language, of which the page loads one.
fn write_texts(folder: &Path) -> Outcome {
    let write = "run --quiet --locked --offline --package playground-text --example tables --";
    process::run(process::cargo(write).arg(folder))
}

/// Plays the scenarios and writes one file of examples per language, which the page loads when they are first needed.
fn write_examples(folder: &Path) -> Outcome {
    let write = "run --quiet --locked --offline --package raft-playground --example library --";
    process::run(process::cargo(write).arg(folder))
}

/// Joins the scripts of the element and makes them short. Each has inside what it imports, so that a failed download concerns
/// only one file, and can be tried again.
fn write_scripts(folder: &Path) -> Outcome {
    // esbuild would also join what is loaded on demand, so it sees those imports as calls of a function.
    const HIDDEN_IMPORT: &str = "importOnDemand(";
    // The element warns if a page has two versions.
    let version = env::var(page::VERSION).unwrap_or_else(|_| env!("CARGO_PKG_VERSION").to_owned());
    let line = |version: &str| format!("const VERSION = {version:?};");
    let mut scripts = files::read(&process::root().join("web/element"))?;
    scripts.extend(files::read(&process::root().join("web/page"))?);
    for script in scripts.values_mut() {
        let text = String::from_utf8_lossy(script).replace(&line("0.0.0"), &line(&version));
        *script = text.replace("import(", HIDDEN_IMPORT).into_bytes();
    }
    let sources = process::root().join("target/element");
    files::write(&sources, &scripts)?;
    esbuild(&sources, &[ELEMENT], "iife", folder)?;
    esbuild(&sources, &MODULES, "esm", folder)?;
    for name in MODULES.iter().chain([&ELEMENT]) {
        let path = folder.join(name);
        let shown = fs::read_to_string(&path).and_then(|text| fs::write(&path, text.replace(HIDDEN_IMPORT, "import(")));
        shown.map_err(|error| format!("{name}: {error}"))?;
    }
    Ok(())
}

/// Joins the scripts that wasm-bindgen and wasm-split-cli have written.
fn join_program_scripts(folder: &Path) -> Outcome {
    esbuild(folder, &[split::SCRIPT], "esm", folder)?;
    let removed =
        fs::remove_file(folder.join(split::LOADER)).and_then(|()| fs::remove_dir_all(folder.join("snippets")));
    removed.map_err(|error| format!("cannot remove the parts of {}: {error}", split::SCRIPT))
}

pub(crate) fn esbuild(sources: &Path, scripts: &[&str], format: &str, to: &Path) -> Outcome {
    let mut esbuild = process::script("esbuild");
    esbuild.env("PATH", tools::path()).current_dir(sources).args(scripts);
    esbuild.args([
        "--bundle",
        "--minify",
        "--charset=utf8",
        "--log-level=error",
        "--allow-overwrite",
    ]);
    process::run(esbuild.args([format!("--format={format}"), format!("--outdir={}", to.display())]))
}
