//! `LICENSES.txt`: the licences of everything compiled into the page, which must be distributed with it.

use std::path::Path;
use std::{fmt, fs};

use crate::metadata::{Metadata, npm_libraries};
use crate::process::{self, TaskResult};

pub(crate) const FILE: &str = "LICENSES.txt";

/// Cargo does not list the standard library.
const STANDARD_LIBRARY: &str = include_str!("notices/standard-library.txt");

/// The experiments draw these measurements.
const PUBLISHED_CURVES: &str = "The published curves in experiments-published.js and experiment-downtime.*.svg:\n\n\
    By Diego Ongaro, from https://github.com/ongardie/dissertation, digitized from the figure and downsampled.\n\
    Licensed under CC BY 4.0: https://creativecommons.org/licenses/by/4.0/";

const LICENCE_FILE_PREFIXES: &[&str] = &["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE", "UNLICENSE"];

const SEPARATOR: &str = "\n\n--------------------------------------------------------------------------------\n\n";

/// A text, and the crates that it belongs to.
struct Notice {
    names: Vec<String>,
    text: String,
}

/// Writes the file into the folder of the page.
pub(crate) fn write(page: &Path) -> TaskResult {
    let metadata = Metadata::read_for_page()?;
    let mut notices = Vec::new();
    add("The Raft Playground", &texts(&process::root())?, &mut notices);

    // Macros count too: the program contains the code that they write.
    let crates = metadata
        .compiled_into("web")
        .chain(metadata.compiled_into("guess-encoding"));
    let libraries = npm_libraries()?;
    for package in crates.filter(|package| !package.is_ours).chain(&libraries) {
        let name = format!("{} {}", package.name, package.version);
        let mut texts = texts(&package.folder)?;
        if texts.is_empty() {
            let license = package.license.as_deref().unwrap_or_default();
            if !license.contains("Apache-2.0") {
                return Err(format!("`{name}` does not include its license text"));
            }
            // The Apache licence's text is already at the top of the file, as one of our own licences.
            texts.push(format!("By {}, licensed under {license}.", package.authors.join(", ")));
        }
        add(&name, &texts, &mut notices);
    }

    let mut file = notices
        .iter()
        .map(Notice::to_string)
        .collect::<Vec<_>>()
        .join(SEPARATOR);
    file += SEPARATOR;
    file += PUBLISHED_CURVES;
    file += SEPARATOR;
    file += STANDARD_LIBRARY;
    fs::write(page.join(FILE), file).map_err(|error| format!("cannot write {FILE}: {error}"))
}

/// The texts of all licences in a folder, sorted by the names of their files.
fn texts(folder: &Path) -> Result<Vec<String>, String> {
    let problem = |error| format!("cannot read the licenses in {}: {error}", folder.display());
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).map_err(problem)? {
        let path = entry.map_err(problem)?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_uppercase();
        if path.is_file() && LICENCE_FILE_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
            files.push(path);
        }
    }
    files.sort();
    files
        .iter()
        .map(|file| fs::read_to_string(file).map_err(problem))
        .collect()
}

/// Adds a package's licence texts. Packages with the same text share one notice.
fn add(name: &str, texts: &[String], notices: &mut Vec<Notice>) {
    for text in texts {
        // Some differ only in whitespace and line endings.
        let text = text.lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
        let text = text.trim_matches('\n').to_owned();
        match notices.iter_mut().find(|notice| notice.text == text) {
            Some(notice) if notice.names.iter().any(|known| known == name) => {}
            Some(notice) => notice.names.push(name.to_owned()),
            None => notices.push(Notice {
                names: vec![name.to_owned()],
                text,
            }),
        }
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:\n\n{}", self.names.join(", "), self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crates_with_the_same_licence_share_its_text() {
        let mut notices = Vec::new();
        add("a 1", &["MIT \r\nBy A.\r\n".to_owned()], &mut notices);
        add("b 2", &["\nMIT\nBy A.".to_owned(), "Zlib".to_owned()], &mut notices);
        let notices: Vec<String> = notices.iter().map(Notice::to_string).collect();
        assert_eq!(notices, ["a 1, b 2:\n\nMIT\nBy A.", "b 2:\n\nZlib"]);
    }

    #[test]
    fn our_own_licences_are_found() {
        let texts = texts(&process::root()).expect("the repository");
        assert!(texts.iter().any(|text| text.contains("Apache License")));
        assert!(texts.iter().any(|text| text.contains("Permission is hereby granted")));
    }
}
