//! Embeds the Go module, which `raft-trace lab` compiles together with a solution.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

const MODULE: &str = "src/lab/go";

fn main() {
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    println!("cargo::rerun-if-changed={MODULE}");
    fs::write(folder.join("lab_sources.rs"), format!("[{}]", lab_sources(""))).expect("OUT_DIR is writable");
}

/// Lists the name and contents of each file below a folder of the module, as array elements. Tests are left out.
fn lab_sources(folder: &str) -> String {
    let entries = fs::read_dir(Path::new(MODULE).join(folder)).expect("the Go module is part of the crate");
    let mut names: Vec<_> = entries.flatten().map(|entry| entry.file_name()).collect();
    names.sort();
    names.iter().fold(String::new(), |mut elements, name| {
        let name = format!("{folder}{}", name.display());
        let file = Path::new(MODULE).join(&name);
        if name.ends_with("_test.go") || name.ends_with("testdata") {
            return elements;
        }
        if file.is_dir() {
            elements += &lab_sources(&format!("{name}/"));
        } else if file
            .extension()
            .is_some_and(|extension| extension == "go" || extension == "mod")
        {
            let text = fs::read_to_string(&file).expect("Go sources are UTF-8");
            let _ = writeln!(elements, "({name:?}, {text:?}),");
        }
        elements
    })
}
