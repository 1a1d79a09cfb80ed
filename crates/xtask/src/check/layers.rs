//! Checks that the modules of a crate import only from lower layers.
//!
//! The check reads the source as text. It takes the first name after each `crate::` as an import, and ignores comments
//! and tests.

use std::fs;
use std::path::Path;

use crate::process;

/// A crate, and its modules from the lowest layer up.
const CRATES: &[(&str, &[&str])] = &[
    (
        "crates/playground-session/src",
        &["director", "session", "lesson", "trace", "clip"],
    ),
    (
        "web/src",
        &["ui", "menus", "ring", "logs", "time", "guide", "page", "app", "element"],
    ),
];

pub(super) fn problems() -> Result<Vec<String>, String> {
    let mut problems = Vec::new();
    for (folder, layers) in CRATES {
        let folder = process::root().join(folder);
        let root = folder.join("lib.rs");
        let text = fs::read_to_string(&root).map_err(|error| format!("{}: {error}", root.display()))?;
        for module in modules(&text).filter(|module| !layers.contains(module)) {
            problems.push(format!(
                "{}: module `{module}` is not assigned to a layer",
                root.display()
            ));
        }

        for index in 0..layers.len() {
            problems.extend(layer_problems(&folder, layers, index)?);
        }
    }
    Ok(problems)
}

/// Checks all files of the module `layers[index]` in a crate's source folder.
fn layer_problems(folder: &Path, layers: &[&str], index: usize) -> Result<Vec<String>, String> {
    let layer = layers[index];
    let mut files = Vec::new();
    collect_sources(&folder.join(layer), &mut files)?;
    let file = folder.join(format!("{layer}.rs"));
    if file.exists() {
        files.push(file);
    }

    let mut problems = Vec::new();
    if files.is_empty() {
        problems.push(format!("{}: there is no module `{layer}`", folder.display()));
    }
    for file in files {
        let text = fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()))?;
        let found = violations(&text, layers, index);
        problems.extend(found.into_iter().map(|problem| format!("{}{problem}", file.display())));
    }
    Ok(problems)
}

/// The modules that a file declares.
fn modules(text: &str) -> impl Iterator<Item = &str> {
    let declared = text.lines().map(|line| line.trim_start_matches("pub "));
    declared.filter_map(|line| line.strip_prefix("mod ")?.strip_suffix(';'))
}

/// Collects the source files in a folder, without `*tests.rs`: tests may import everything.
fn collect_sources(folder: &Path, files: &mut Vec<std::path::PathBuf>) -> Result<(), String> {
    if !folder.is_dir() {
        return Ok(());
    }
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    for entry in entries {
        let path = entry.map_err(|error| error.to_string())?.path();
        if path.is_dir() {
            collect_sources(&path, files)?;
        } else if path.extension().is_some_and(|extension| extension == "rs")
            && !path.to_string_lossy().ends_with("tests.rs")
        {
            files.push(path);
        }
    }
    Ok(())
}

/// The lines of a module that import from a higher layer.
fn violations(text: &str, layers: &[&str], index: usize) -> Vec<String> {
    let layer = layers[index];
    let mut problems = Vec::new();
    // The tests at the end of a file may import everything.
    let lines = text.lines().take_while(|line| !line.starts_with("#[cfg(test)]"));
    let mut open_braces = 0;
    for (number, line) in lines.enumerate() {
        let code = line.split("//").next().unwrap_or_default();
        let imported = modules_of_crate(code, &mut open_braces);
        let higher = layers[index + 1..].iter().filter(|other| imported.contains(other));
        problems.extend(higher.map(|other| format!(":{}: `{layer}` imports `{other}`, a higher layer", number + 1)));
    }
    problems
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
}

/// The modules that a line names after `crate::`. `use crate::{` can go on over several lines: `open_braces` says how
/// many of its braces are open.
fn modules_of_crate<'a>(code: &'a str, open_braces: &mut usize) -> Vec<&'a str> {
    let mut found = Vec::new();
    let mut rest = code;
    loop {
        if *open_braces == 0 {
            let Some((_, after)) = rest.split_once("crate::") else {
                return found;
            };
            rest = after;
            if !after.starts_with('{') {
                found.extend(words(after).next());
                continue;
            }
        }
        let Some(after) = read_group(rest, open_braces, &mut found) else {
            return found;
        };
        rest = after;
    }
}

/// Adds the first word of each item in `crate::{…}` to `found`: `{model::{Scene, Log}, view}` gives `model` and `view`.
/// Returns the text after the closing brace, or `None` if the group continues on the next line.
fn read_group<'a>(code: &'a str, open_braces: &mut usize, found: &mut Vec<&'a str>) -> Option<&'a str> {
    let mut is_item_start = true;
    for (at, letter) in code.char_indices() {
        match letter {
            '{' => *open_braces += 1,
            '}' => *open_braces -= 1,
            ',' => is_item_start = true,
            _ if is_item_start && *open_braces == 1 && letter.is_alphabetic() => {
                found.extend(words(&code[at..]).next());
                is_item_start = false;
            }
            _ => {}
        }
        if *open_braces == 0 {
            return Some(&code[at + 1..]);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn modules_are_found_in_any_form_of_import() {
        let mut open_braces = 0;
        let mut found = |code| modules_of_crate(code, &mut open_braces);
        assert_eq!(found("use crate::model::{Scene, view};"), ["model"]);
        assert_eq!(
            found("use crate::{model::{Scene, Log}, session, view::Builder}; crate::layout::x()"),
            ["model", "session", "view", "layout"]
        );

        // One import that spans five lines.
        assert_eq!(found("use crate::{"), [""; 0]);
        assert_eq!(found("    explain, palette::{"), ["explain", "palette"]);
        assert_eq!(found("        session,"), [""; 0]);
        assert_eq!(found("    }, view"), ["view"]);
        assert_eq!(found("};"), [""; 0]);
        assert_eq!(found("let session = view;"), [""; 0]);
    }

    #[test]
    fn a_module_imports_from_lower_layers_only() {
        let layers = ["model", "view", "session"];
        let text = "use crate::model::Scene;\n\
                    use crate::session::Session;\n\
                    // crate::session\n\
                    #[cfg(test)]\n\
                    use crate::session;\n";
        assert_eq!(violations(text, &layers, 2), [] as [String; 0]);
        let found = violations(text, &layers, 1);
        assert_eq!(found, [":2: `view` imports `session`, a higher layer"]);
    }

    #[test]
    fn the_modules_of_this_workspace_keep_to_their_layers() {
        assert_eq!(problems(), Ok(Vec::new()));
    }
}
