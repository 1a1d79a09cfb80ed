//! Finds the Raft package in a student's folder.
//!
//! This is a search of the text, because the package's `go.mod` decides which Go can parse it. The builder then checks
//! the constructor with Go's type checker.

use std::fs;
use std::path::{Path, PathBuf};

use raft_trace_check::describe::plain;
use raft_trace_text::lab_setup as texts;

use crate::server::Error;

/// Deep enough for `repository/lab3/6.5840/src/raft`, but not so deep that a whole home folder is read.
const DEPTH_MAX: usize = 5;

/// Looks in the folder and below it, and then in the rest of the Go module around it.
///
/// # Errors
///
/// If there is no such package, or more than one.
pub fn find_package(folder: &Path) -> Result<PathBuf, Error> {
    // The user may have named raft.go instead of its folder.
    let folder = match folder.parent() {
        Some(parent) if folder.is_file() => &Path::new(".").join(parent),
        _ => folder,
    };
    let absolute = fs::read_dir(folder).and_then(|_| std::path::absolute(folder));
    let absolute =
        absolute.map_err(|error| Error(raft_trace_text::files::cannot_read(display_path(folder), &error)))?;

    let constructors = nearby_constructors(&absolute);
    let mut packages: Vec<&Path> = constructors
        .iter()
        .filter(|constructor| constructor.has_right_name())
        .filter_map(|constructor| constructor.file.parent())
        .collect();
    packages.dedup();

    let problem = match (&packages[..], constructors.first()) {
        ([package], _) => return Ok(package.to_path_buf()),
        ([], None) => texts::no_package(display_path(&absolute)),
        ([], Some(renamed)) => {
            let file = renamed.file.strip_prefix(&absolute).unwrap_or(&renamed.file);
            texts::renamed_constructor(renamed.expected, plain(&renamed.name), display_path(file), renamed.line)
        }
        _ => texts::several_packages(commands_for(&packages, folder, &absolute)),
    };
    Err(Error(problem))
}

/// One command line for each package. `folder` is what the user has typed, and `absolute` is its full path.
fn commands_for(packages: &[&Path], folder: &Path, absolute: &Path) -> String {
    let mut commands = String::new();
    for package in packages {
        let path = match package.strip_prefix(absolute) {
            Ok(rest) => display_path(&folder.join(rest)),
            Err(_) => display_path(package),
        };
        let quote = if path.contains(' ') { "\"" } else { "" };
        commands += &format!("\n  raft-trace lab {quote}{path}{quote}");
    }
    commands
}

fn display_path(path: &Path) -> String {
    plain(&path.to_string_lossy())
}

/// A function that looks like the constructor that the course's tests call.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Constructor {
    file: PathBuf,
    line: usize,
    name: String,
    expected: &'static str,
}

impl Constructor {
    fn has_right_name(&self) -> bool {
        self.name == self.expected
    }
}

/// The constructors below the folder, sorted by file. If none has the right name, adds those of the enclosing module.
fn nearby_constructors(folder: &Path) -> Vec<Constructor> {
    let mut constructors = Vec::new();
    collect_constructors(folder, DEPTH_MAX, &mut constructors);
    let mut parents = folder.ancestors().skip(1);
    if !constructors.iter().any(Constructor::has_right_name)
        && let Some(module) = parents.find(|parent| parent.join("go.mod").is_file())
    {
        collect_constructors(module, DEPTH_MAX, &mut constructors);
    }
    constructors.sort();
    constructors
}

fn collect_constructors(folder: &Path, depth: usize, found: &mut Vec<Constructor>) {
    // Unreadable folders and entries are skipped.
    let entries: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().collect();
    let here: Vec<Constructor> = entries
        .iter()
        .flat_map(|entry| constructors_in_file(&entry.path()))
        .collect();
    let is_package = here.iter().any(Constructor::has_right_name);
    found.extend(here);
    if is_package || depth == 0 {
        return;
    }
    for entry in &entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        // Skip dependencies, and the folders that Go itself ignores: those that begin with a dot or an underscore.
        let is_foreign = name.starts_with(['.', '_']) || ["vendor", "node_modules", "pkg"].contains(&&*name);
        if !is_foreign && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            collect_constructors(&entry.path(), depth - 1, found);
        }
    }
}

fn constructors_in_file(file: &Path) -> Vec<Constructor> {
    let is_source =
        file.extension().is_some_and(|extension| extension == "go") && !file.to_string_lossy().ends_with("_test.go");
    if !is_source {
        return Vec::new();
    }

    let bytes = fs::read(file).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let declarations = text.match_indices("\nfunc ").chain(text.match_indices("\nvar "));
    declarations
        .filter_map(|(start, keyword)| constructor_at(file, &text, start, keyword))
        .collect()
}

/// Recognizes the declaration whose keyword is at `start` by its name or, if it was renamed, by its signature.
fn constructor_at(file: &Path, text: &str, start: usize, keyword: &str) -> Option<Constructor> {
    let declaration = &text[start + keyword.len()..];
    let name = declaration
        .split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .next()?;
    let signature = declaration.split('{').next()?;
    let is_function = keyword.contains("func") && !name.is_empty();

    // Paxos, in the course's earlier labs, has a `Make` too.
    let expected = if name == "Make" && text.contains("ApplyMsg") {
        "Make"
    } else if name == "NewRawNode" {
        "NewRawNode"
    } else if is_function {
        name_for_signature(signature)?
    } else {
        return None;
    };
    Some(Constructor {
        file: file.to_owned(),
        line: text[..=start].matches('\n').count() + 1,
        name: name.to_owned(),
        expected,
    })
}

/// The name by which the course's tests call a constructor with this signature.
fn name_for_signature(signature: &str) -> Option<&'static str> {
    if signature.contains("ClientEnd") && signature.contains("ApplyMsg") {
        Some("Make")
    } else if signature.contains("*Config) (*RawNode, error)") {
        Some("NewRawNode")
    } else {
        None
    }
}
