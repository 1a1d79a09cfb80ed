//! The page downloads the whole catalog, so every text in it must be used.

use std::fs;
use std::path::Path;

const RUST_FOLDERS: &[&str] = &[
    "../../web/src",
    "../playground-model/src",
    "../playground-picture/src",
    "../playground-view/src",
    "../playground-session/src",
    "../raft-scenario/src",
    "../raft-trace-check/src",
    "../raft-trace-report/src",
    "../raft-trace-run/src",
];

/// Relative to `web/`.
const SCRIPT_FOLDERS: [&str; 5] = ["cli", "element", "teaching", "clips", "experiments"];

#[test]
fn every_text_is_used() {
    let web = Path::new("../../web");
    let mut scripts = SCRIPT_FOLDERS.map(|folder| scripts_in(&web.join(folder))).concat();
    // The clip dialog labels the layers that the program lists.
    scripts += &fs::read_to_string("../playground-model/src/layers.rs").expect("the layers are there");
    let mut unused = playground_text::unused(playground_text::names(), RUST_FOLDERS);
    unused.retain(|&(topic, name)| {
        let is_in_script = playground_text::SCRIPT_TOPICS.contains(&topic) && scripts.contains(&format!("\"{name}\""));
        !is_in_script
    });
    assert_eq!(unused, [], "remove these texts from the catalog");
}

/// The text of all scripts in a folder. They name a text by a string.
fn scripts_in(folder: &Path) -> String {
    let files = fs::read_dir(folder).expect("the scripts are there");
    let texts = files.map(|file| match file.expect("a folder can be read").path() {
        path if path.is_dir() => scripts_in(&path),
        path => fs::read_to_string(path).unwrap_or_default(),
    });
    texts.collect()
}
