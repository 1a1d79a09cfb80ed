//! Checks that each Rust file starts with a description and has no long lines, and that each test file runs.

use std::path::{Path, PathBuf};

use crate::native::PAGE_CRATES;
use crate::process;

/// A text file of the repository.
pub(super) struct TextFile {
    /// Absolute.
    pub(super) path: PathBuf,
    pub(super) text: String,
}

/// Folders without source files; most of them are in `.gitignore`.
const SKIPPED: &[&str] = &[".git", "target", "dist", "node_modules", "results", "screenshots"];

/// The same as `max_width` in `rustfmt.toml`. rustfmt silently leaves alone what it cannot wrap.
const COLUMNS_MAX: usize = 120;

/// These keep each text's English and Chinese templates on one line, however long.
const TEXT_CATALOGS: [&str; 2] = ["crates/playground-text/src", "crates/raft-trace-text/src"];

pub(super) fn problems() -> Result<Vec<String>, String> {
    let root = process::root();
    let files = files_below(&root)?;
    let mut problems = Vec::new();
    for file in &files {
        let path = file.path.strip_prefix(&root).unwrap_or(&file.path);
        if path.extension().is_some_and(|extension| extension == "rs") {
            problems.extend(missing_description(path, &file.text));
            problems.extend(long_lines(path, &file.text));
            problems.extend(stray_slow_test(path, &file.text));
            problems.extend(unlisted_test(&file.path, &files));
        }
    }
    Ok(problems)
}

fn missing_description(path: &Path, text: &str) -> Option<String> {
    if text.starts_with("//!") {
        return None;
    }
    Some(format!("{}: does not start with `//!`", path.display()))
}

fn long_lines(path: &Path, text: &str) -> Vec<String> {
    if TEXT_CATALOGS.iter().any(|catalog| path.starts_with(catalog)) {
        return Vec::new();
    }
    (1..)
        .zip(text.lines())
        .filter(|(_, line)| line.chars().count() > COLUMNS_MAX)
        .map(|(number, _)| format!("{}:{number}: is longer than {COLUMNS_MAX} columns", path.display()))
        .collect()
}

/// Only the page's crates have a stage for their slow tests.
fn stray_slow_test(path: &Path, text: &str) -> Option<String> {
    let is_in_page_crate = PAGE_CRATES
        .iter()
        .any(|name| path.starts_with(Path::new("crates").join(name)));
    let has_slow_test = text.lines().any(|line| line.trim() == r#"#[ignore = "slow"]"#);
    (has_slow_test && !is_in_page_crate)
        .then(|| format!("{}: a test that is marked slow never runs here", path.display()))
}

/// A crate's integration tests are the modules of its `tests/main.rs`. A file that is not listed there would never run.
fn unlisted_test(path: &Path, files: &[TextFile]) -> Option<String> {
    let folder = path.parent()?;
    let name = path.file_stem()?.to_str()?;
    if !folder.ends_with("tests") || name == "main" {
        return None;
    }

    let text_of = |path: PathBuf| files.iter().find(|file| file.path == path).map(|file| &file.text);
    let main = text_of(folder.join("main.rs"))?;
    let manifest = text_of(folder.with_file_name("Cargo.toml"))?;
    if main.contains(&format!("mod {name};")) || manifest.contains(&format!("tests/{name}.rs")) {
        return None;
    }
    Some(format!(
        "{} never runs: add `mod {name};` to the main.rs next to it",
        path.display()
    ))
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
        // Files are skipped by name too, because `.git` is a file in a linked worktree.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_page_crates_may_mark_a_test_slow() {
        let problem = |path| stray_slow_test(Path::new(path), "    #[ignore = \"slow\"]\r\n");
        assert!(problem("crates/raft-sim/tests/world.rs").is_none());
        assert!(problem("crates/raft-trace/tests/run.rs").is_some());
    }

    #[test]
    fn rust_files_start_with_a_description() {
        let problem = |path, text| missing_description(Path::new(path), text);
        assert_eq!(problem("src/log.rs", "//! The log.\n"), None);
        let found = problem("src/log.rs", "use std::fmt;\n//! The log.\n");
        assert_eq!(found.as_deref(), Some("src/log.rs: does not start with `//!`"));
    }

    #[test]
    fn only_the_text_catalogs_may_have_long_lines() {
        let text = format!("{}\r\n{}\n", "§".repeat(120), "x".repeat(121));
        let problems = |path| long_lines(Path::new(path), &text);
        assert_eq!(problems("src/log.rs"), ["src/log.rs:2: is longer than 120 columns"]);
        assert_eq!(problems("crates/playground-text/tests/usage.rs").len(), 1);
        assert!(problems("crates/playground-text/src/story.rs").is_empty());
        assert!(problems("crates/raft-trace-text/src/report.rs").is_empty());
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
