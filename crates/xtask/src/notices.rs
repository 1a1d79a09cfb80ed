//! `LICENSES.txt`: the licences of everything compiled into the page, which must be distributed with it.

use std::path::Path;
use std::{fmt, fs};

use crate::metadata::{Metadata, Package, npm_libraries};
use crate::process::{self, TaskResult};

pub(crate) const FILE: &str = "LICENSES.txt";

/// Cargo does not list the standard library.
const STANDARD_LIBRARY: &str = include_str!("notices/standard-library.txt");

/// The credit for the dissertation's measurements, which the page's charts include.
const PUBLISHED_CURVES: &str = "The published curves in experiments-published.js and experiment-downtime.*.svg:\n\n\
    By Diego Ongaro, from https://github.com/ongardie/dissertation, digitized from the figure and downsampled.\n\
    Licensed under CC BY 4.0: https://creativecommons.org/licenses/by/4.0/";

const LICENCE_FILE_PREFIXES: &[&str] = &["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE", "UNLICENSE"];

const SEPARATOR: &str = "\n\n--------------------------------------------------------------------------------\n\n";

/// A licence text, and the packages that use it.
struct Notice {
    names: Vec<String>,
    text: String,
}

/// Writes the file into the folder of the page.
pub(crate) fn write(page: &Path) -> TaskResult {
    let metadata = Metadata::read_for_page()?;
    let mut notices = Vec::new();
    add_notices("The Raft Playground", &read_licences(&process::root())?, &mut notices);

    // Macros count too: the program contains the code that they write.
    let crates = metadata
        .compiled_into("web")
        .chain(metadata.compiled_into("playground-encoding"));
    let libraries = npm_libraries()?;
    for package in crates.filter(|package| !package.is_ours).chain(&libraries) {
        let name = format!("{} {}", package.name, package.version);
        add_notices(&name, &package_licences(&name, package)?, &mut notices);
    }

    let mut sections: Vec<String> = notices.iter().map(Notice::to_string).collect();
    sections.push(PUBLISHED_CURVES.to_owned());
    sections.push(STANDARD_LIBRARY.to_owned());
    fs::write(page.join(FILE), sections.join(SEPARATOR)).map_err(|error| format!("cannot write {FILE}: {error}"))
}

/// The licence texts that must be distributed with a third-party package. `name` is for the error message.
fn package_licences(name: &str, package: &Package) -> Result<Vec<String>, String> {
    let texts = read_licences(&package.folder)?;
    if !texts.is_empty() {
        return Ok(texts);
    }

    // The package ships no licence file. For the Apache licence, crediting the authors is enough, because its text is
    // already at the top of the file, as one of our own licences.
    let license = package.license.as_deref().unwrap_or_default();
    if !license.contains("Apache-2.0") {
        return Err(format!("`{name}` does not include its license text"));
    }
    Ok(vec![format!(
        "By {}, licensed under {license}.",
        package.authors.join(", ")
    )])
}

/// The texts of all licences in a folder, sorted by the names of their files.
fn read_licences(folder: &Path) -> Result<Vec<String>, String> {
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
fn add_notices(name: &str, texts: &[String], notices: &mut Vec<Notice>) {
    for text in texts {
        // Normalize whitespace and line endings, in which copies of the same licence often differ.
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
        add_notices("a 1", &["MIT \r\nBy A.\r\n".to_owned()], &mut notices);
        add_notices("b 2", &["\nMIT\nBy A.".to_owned(), "Zlib".to_owned()], &mut notices);
        let notices: Vec<String> = notices.iter().map(Notice::to_string).collect();
        assert_eq!(notices, ["a 1, b 2:\n\nMIT\nBy A.", "b 2:\n\nZlib"]);
    }

    #[test]
    fn our_own_licences_are_found() {
        let texts = read_licences(&process::root()).expect("the repository");
        assert!(texts.iter().any(|text| text.contains("Apache License")));
        assert!(texts.iter().any(|text| text.contains("Permission is hereby granted")));
    }
}
