//! Checks that each Rust file starts with a description.

use std::path::{Path, PathBuf};

use crate::process;

/// A text file of the repository.
pub(super) struct TextFile {
    /// Absolute.
    pub(super) path: PathBuf,
    pub(super) text: String,
}

/// Folders without source files; most of them are in `.gitignore`.
const SKIPPED: &[&str] = &[".git", "target", "dist", "node_modules", "results", "screenshots"];

pub(super) fn problems() -> Result<Vec<String>, String> {
    let root = process::root();
    let files = files_below(&root)?;
    let problems = files.iter().filter_map(|file| {
        let path = file.path.strip_prefix(&root).unwrap_or(&file.path);
        problem_of(path, &file.text)
    });
    Ok(problems.chain(unlisted_tests(&files)).collect())
}

/// A crate's integration tests are the modules of its `tests/main.rs`. A file that is not listed there would never run.
fn unlisted_tests(files: &[TextFile]) -> impl Iterator<Item = String> {
    files.iter().filter_map(|file| {
        let folder = file.path.parent().filter(|folder| folder.ends_with("tests"))?;
        let name = file
            .path
            .file_name()?
            .to_str()?
            .strip_suffix(".rs")
            .filter(|&name| name != "main")?;
        let text_of = |path: PathBuf| files.iter().find(|file| file.path == path).map(|file| &file.text);
        let (main, manifest) = (
            text_of(folder.join("main.rs"))?,
            text_of(folder.with_file_name("Cargo.toml"))?,
        );
        let is_listed = main.contains(&format!("mod {name};")) || manifest.contains(&format!("tests/{name}.rs"));
        (!is_listed).then(|| {
            format!(
                "{} never runs: add `mod {name};` to the main.rs next to it",
                file.path.display()
            )
        })
    })
}

/// All text files in a folder and its subfolders, sorted by path.
///
/// `git ls-files` would save 20 lines, but fail in a source archive.
pub(super) fn files_below(folder: &Path) -> Result<Vec<TextFile>, String> {
    let mut files = Vec::new();
    walk(folder, &mut files).map_err(|error| format!("cannot read {}: {error}", folder.display()))?;
    files.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(files)
}

fn walk(folder: &Path, files: &mut Vec<TextFile>) -> std::io::Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name();
        let kind = entry.file_type()?;
        // In a second working tree `.git` is a file with the path of the first one.
        if SKIPPED.iter().any(|skipped| name == *skipped) {
            continue;
        }
        if kind.is_dir() {
            walk(&entry.path(), files)?;
        } else if kind.is_file() {
            // Files that are not UTF-8 are pictures.
            if let Ok(text) = String::from_utf8(std::fs::read(entry.path())?) {
                files.push(TextFile {
                    path: entry.path(),
                    text,
                });
            }
        }
    }
    Ok(())
}

fn problem_of(path: &Path, text: &str) -> Option<String> {
    let is_rust = path.extension().is_some_and(|extension| extension == "rs");
    (is_rust && !text.starts_with("//!")).then(|| format!("{}: does not start with `//!`", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rust_files_start_with_a_description() {
        let problem = |path, text| problem_of(Path::new(path), text);
        assert_eq!(problem("src/log.rs", "//! The log.\n"), None);
        assert_eq!(problem("notes.md", "The log.\n"), None);
        let found = problem("src/log.rs", "use std::fmt;\n//! The log.\n");
        assert_eq!(found.as_deref(), Some("src/log.rs: does not start with `//!`"));
    }

    #[test]
    fn files_exclude_installed_packages() {
        let files = files_below(&process::root()).expect("the repository");
        assert!(files.iter().any(|file| file.path.ends_with("xtask/src/check/tidy.rs")));
        assert!(
            !files
                .iter()
                .any(|file| file.path.components().any(|part| part.as_os_str() == "node_modules"))
        );
    }
}
