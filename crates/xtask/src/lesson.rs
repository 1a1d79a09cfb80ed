//! Builds the article `web/learn/` into the folder of the page: its script, its pictures, and its service worker.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use crate::files;
use crate::finish::esbuild;
use crate::process::{self, Outcome};

const WORKER: &str = "learn-worker.js";
/// Stands in the worker for its version and the names of the files that it saves.
const FILES: &str = "<files>";
/// No figure needs these.
const NOT_SAVED: [&str; 4] = ["LICENSES.txt", "article.html", "example.html", "split_trace.wasm"];

pub(crate) fn write(folder: &Path) -> Outcome {
    // A classic script, which browsers also load from a disk.
    esbuild(&process::root().join("web/learn"), &["learn.js"], "iife", folder)?;
    let pictures = "run --quiet --locked --offline --package raft-playground --example pictures --";
    process::run(process::cargo(pictures).arg(folder))
}

/// Must come last: it lists the other files.
pub(crate) fn write_worker(folder: &Path) -> Outcome {
    let mut saved = files::read(folder)?;
    saved.retain(|name, _| !NOT_SAVED.contains(&name.as_str()));
    let mut version = DefaultHasher::new();
    saved.hash(&mut version);
    let list = saved
        .keys()
        .fold(format!("{:x}", version.finish()), |list, name| list + " " + name);
    let source = fs::read_to_string(process::root().join("web/learn/worker").join(WORKER));
    let written = source.and_then(|source| fs::write(folder.join(WORKER), source.replace(FILES, &list)));
    written.map_err(|error| format!("{WORKER}: {error}"))
}
