//! Builds the files of `<raft-experiment>`: its program, its scripts, and pictures for readers without JavaScript.
//!
//! The program is separate from that of the playground, so that a first visit does not pay for it. It is linked from the
//! core and the simulator as cargo has compiled them for the page.

use std::fs;
use std::path::Path;

use crate::finish;
use crate::process::{self, Outcome};

pub(crate) const PROGRAM: &str = "experiments.wasm";

/// The script that a page includes, the one that comes when the reader is near, and the one that a run starts.
const SCRIPTS: [&str; 3] = ["experiments.js", "experiments-figure.js", "experiments-worker.js"];

/// All that a reader downloads, in that order.
pub(crate) const DOWNLOADS: [&str; 5] = [SCRIPTS[0], SCRIPTS[1], "experiments-published.js", PROGRAM, SCRIPTS[2]];

/// Writes all files into the folder of the page.
pub(crate) fn write(page: &Path) -> Outcome {
    write_program(page)?;
    let sources = process::root().join("web/experiments");
    finish::esbuild(&sources, &SCRIPTS, "esm", page)?;
    process::run(process::program("node").arg(sources.join("build.mjs")).arg(page))
}

fn write_program(page: &Path) -> Outcome {
    let mut build = process::cargo("rustc --quiet --profile page --locked --offline --target wasm32-unknown-unknown");
    build.args(["--package", "raft-experiments", "--crate-type", "cdylib"]);
    build.args(["--message-format=json-render-diagnostics", "--", "-Cstrip=symbols"]);
    let messages = process::read(build)?;
    // Only the message about this artifact contains such a path, in quotes.
    let built = messages.split('"').find(|word| word.ends_with(PROGRAM));
    let built = built.ok_or(format!("cargo does not say where it has put {PROGRAM}"))?;
    let copied = fs::copy(built, page.join(PROGRAM));
    copied
        .map(drop)
        .map_err(|error| format!("cannot copy {built}: {error}"))
}
