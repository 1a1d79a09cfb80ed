//! `cargo xtask finish`: the last steps of each build of the page. A hook in `Trunk.toml` runs it.
//!
//! Trunk calls it in `cargo xtask build`, and after each rebuild in `cargo xtask serve`. To add a step, add a function
//! to [`STEPS`]. It gets the folder with the files of the page, and can change them or add others.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::args::Flags;
use crate::files;
use crate::notices;
use crate::page;
use crate::process::{self, Outcome};
use crate::split;
use crate::tools;

const ELEMENT: &str = "raft-playground.js";

/// Run in this order.
const STEPS: &[fn(&Path) -> Outcome] = &[
    split::split_program,
    write_texts,
    write_examples,
    write_element,
    minify_scripts,
    notices::write,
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

/// Joins the script of the element. It gets the version, and warns if a page has two.
fn write_element(folder: &Path) -> Outcome {
    // esbuild would also join what is loaded on demand, so it sees those imports as calls of a function.
    const HIDDEN_IMPORT: &str = "importOnDemand(";
    let version = env::var(page::VERSION).unwrap_or_else(|_| env!("CARGO_PKG_VERSION").to_owned());
    let line = |version: &str| format!("const VERSION = {version:?};");
    let mut scripts = files::read(&process::root().join("web/element"))?;
    for script in scripts.values_mut() {
        let text = String::from_utf8_lossy(script).replace(&line("0.0.0"), &line(&version));
        *script = text.replace("import(", HIDDEN_IMPORT).into_bytes();
    }
    let sources = process::root().join("target/element");
    files::write(&sources, &scripts)?;
    let mut esbuild = process::script("esbuild");
    esbuild.env("PATH", tools::path()).current_dir(sources);
    esbuild.args([ELEMENT, "--bundle", "--format=iife", "--log-level=error"]);
    let joined = process::read(esbuild)?.replace(HIDDEN_IMPORT, "import(");
    fs::write(folder.join(ELEMENT), joined).map_err(|error| format!("{ELEMENT}: {error}"))
}

/// Makes the scripts short. Each has inside what it imports, so that a failed download concerns only one file, and can be
/// tried again.
fn minify_scripts(folder: &Path) -> Outcome {
    let short = [
        "--minify",
        "--charset=utf8",
        "--log-level=error",
        "--outdir=.",
        "--allow-overwrite",
    ];
    let whole = ["--bundle", "--format=esm", "--external:./sources.js"];
    // These load others on demand.
    esbuild(folder, &[ELEMENT, "files.js", "scenario.js"], &[&short])?;
    esbuild(
        folder,
        &["beside.js", "print.js", "share.js", "surroundings.js", split::SCRIPT],
        &[&short, &whole],
    )?;
    for inside in [split::LOADER, "easel.js", "snippets"] {
        let inside = folder.join(inside);
        let removed = if inside.is_dir() {
            fs::remove_dir_all(&inside)
        } else {
            fs::remove_file(&inside)
        };
        removed.map_err(|error| format!("{}: {error}", inside.display()))?;
    }
    Ok(())
}

fn esbuild(folder: &Path, scripts: &[&str], options: &[&[&str]]) -> Outcome {
    let mut esbuild = process::script("esbuild");
    esbuild.env("PATH", tools::path()).current_dir(folder);
    process::run(esbuild.args(scripts).args(options.concat()))
}
