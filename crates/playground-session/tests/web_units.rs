//! Runs the unit tests of `web`. That crate is built only for WebAssembly, and compiling it natively with Yew would
//! take minutes. So each of its files with tests is included here, and may import only what this crate can.

#![allow(dead_code, reason = "the page uses the rest")]

#[path = "../../../web/src/ui/recycled_keys.rs"]
mod recycled_keys;

use std::fs;
use std::path::Path;

#[test]
fn every_file_of_web_with_tests_is_included() {
    let mut files = Vec::new();
    find_tests("../../web/src", &mut files);
    assert!(!files.is_empty(), "the search finds no tests");
    for file in files {
        let attribute = format!("#[path = \"../{file}\"]");
        assert!(
            include_str!("web_units.rs").contains(&attribute),
            "the tests in {file} never run: include it with {attribute}"
        );
    }
}

fn find_tests(folder: &str, found: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = format!("{folder}/{}", entry.unwrap().file_name().display());
        if Path::new(&path).is_dir() {
            find_tests(&path, found);
        } else if path.ends_with(".rs") && fs::read_to_string(&path).unwrap().contains("#[test]") {
            found.push(path);
        }
    }
}
