//! Embeds what the command needs at run time: the Go sources of `raft-trace lab`, and the page for `--html`.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(folder.join("page.html"), page()).expect("OUT_DIR is writable");
    println!("cargo::rerun-if-changed=lab");
    fs::write(folder.join("lab_sources.rs"), format!("[{}]", lab_sources(""))).expect("OUT_DIR is writable");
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

/// The elements of an array with the name and the text of each file below a folder of `lab/`, without tests.
fn lab_sources(folder: &str) -> String {
    let entries = fs::read_dir(Path::new("lab").join(folder)).expect("lab/ is part of the crate");
    let mut names: Vec<_> = entries.flatten().map(|entry| entry.file_name()).collect();
    names.sort();
    names.iter().fold(String::new(), |mut elements, name| {
        let name = format!("{folder}{}", name.display());
        let file = Path::new("lab").join(&name);
        if name.ends_with("_test.go") || name.ends_with("testdata") {
            return elements;
        }
        if file.is_dir() {
            elements += &lab_sources(&format!("{name}/"));
        } else if file.extension().is_some_and(|it| it == "go" || it == "mod") {
            let text = fs::read_to_string(&file).expect("Go sources are UTF-8");
            let _ = writeln!(elements, "({name:?}, {text:?}),");
        }
        elements
    })
}
