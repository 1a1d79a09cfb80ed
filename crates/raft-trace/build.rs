//! Embeds the page for `--html`.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(folder.join("page.html"), page()).expect("OUT_DIR is writable");
}

/// Only a release sets the variable, so that a build from source needs neither Node.js nor the WebAssembly tools.
fn page() -> String {
    println!("cargo::rerun-if-env-changed=RAFT_TRACE_PAGE_FILE");
    env::var_os("RAFT_TRACE_PAGE_FILE").map_or_else(String::new, |file| {
        println!("cargo::rerun-if-changed={}", file.display());
        fs::read_to_string(&file).unwrap_or_else(|error| {
            panic!("RAFT_TRACE_PAGE_FILE must be the absolute path of a page, but {file:?} cannot be read: {error}")
        })
    })
}
