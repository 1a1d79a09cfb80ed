//! The content of the packaged crate: everything its users need, and nothing of the fuzzer's workspace.

use std::fs;
use std::path::Path;
use std::process::Command;

#[test]
#[ignore = "slow"]
fn the_licences_and_the_readme_are_packed_with_cargo() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["package", "--list", "--allow-dirty", "--offline"]);
    let output = cargo.current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let files = String::from_utf8(output.stdout).unwrap().replace('\\', "/");
    for file in ["LICENSE-APACHE", "LICENSE-MIT", "README.md", "src/lib.rs"] {
        assert!(files.lines().any(|line| line == file), "{file} is missing in:\n{files}");
    }
    assert!(!files.contains("fuzz"), "{files}");
}

/// The crate has copies, because not every system supports symbolic links.
#[test]
fn licences_match_the_repository() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR"));
    for file in ["LICENSE-APACHE", "LICENSE-MIT"] {
        let read = |directory: &Path| fs::read_to_string(directory.join(file)).unwrap();
        assert_eq!(read(directory), read(&directory.join("../..")), "{file}");
    }
}
