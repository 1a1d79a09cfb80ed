//! Turns a call stack in a student's Go code into function names and quoted lines.
//!
//! A stack is a list of positions such as `raft.go:12`. Nothing here parses Go: the builder, which compiles the
//! solution, supplies an `Outline` of its declarations and their lines of code.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use raft_trace_check::describe::plain;
use raft_trace_text::lab_code as texts;
use raft_trace_text::lab_setup;
use serde::Deserialize;

/// A statement's conditions come before it, so a quote has more lines above than below.
const LINES_ABOVE: usize = 4;
const LINES_BELOW: usize = 1;
const COLUMNS_MAX: usize = 110;
const CALLERS_MAX: usize = 3;
/// The course provides these files.
const COURSE_FILES: [&str; 3] = ["persister.go", "tester1/persister.go", "config.go"];

/// Mirrors `outline` in `go/builder/outline.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Outline {
    /// Where each file is on the disk, by its name in positions.
    paths: BTreeMap<String, PathBuf>,
    declarations: Vec<Declaration>,
    /// The position of each `Struct.field`.
    fields: BTreeMap<String, String>,
    /// The student's packages that `go/standins` replaces, such as `labrpc`. Only additions to them are run.
    pub(crate) replaced_folders: Vec<String>,
    lines_using_additions: Vec<String>,
    /// The variables that the student has added to those packages, and may expect the tester to set.
    added_variables: Vec<String>,
}

#[derive(Deserialize)]
struct Declaration {
    file: String,
    function: String,
    statements: usize,
    #[serde(default)]
    is_lock_wrapper: bool,
    /// The lines that have code, by their numbers.
    lines: BTreeMap<usize, Inputs>,
}

/// What a line uses, directly or through local variables.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Inputs {
    pub(crate) fields: Vec<String>,
    pub(crate) uses_parameter: bool,
}

/// A position in one of the solution's declarations.
pub(crate) struct Frame<'a> {
    declaration: &'a Declaration,
    line: usize,
}

impl Outline {
    /// A reminder that no tester has set the student's added variables, if there are any.
    pub(crate) fn variables_remark(&self) -> Option<String> {
        let names = self.added_variables.join(", ");
        (!names.is_empty()).then(|| lab_setup::added_variables(names))
    }

    /// Whether the line is in a student's addition to a replaced package, or takes a value from one.
    pub(crate) fn depends_on_addition(&self, position: &str) -> bool {
        let (folder, _) = position.split_once('/').unwrap_or_default();
        self.replaced_folders.iter().any(|replaced| replaced == folder)
            || self.lines_using_additions.iter().any(|line| line == position)
    }

    /// Resolves a stack, innermost position first. The course's files are left out unless nothing else would remain.
    pub(crate) fn frames(&self, stack: &[String]) -> Vec<Frame<'_>> {
        let mut frames: Vec<Frame<'_>> = stack.iter().filter_map(|position| self.frame(position)).collect();
        let is_own = |frame: &Frame<'_>| !COURSE_FILES.contains(&&*frame.declaration.file);
        if frames.iter().any(is_own) {
            frames.retain(is_own);
        }
        // Show a closure and its enclosing function as one place.
        let mut seen = BTreeSet::new();
        frames.retain(|frame| seen.insert(frame.function()));
        frames
    }

    /// Whether some function is on both stacks. Every goroutine that `Make` starts has `Make` on its stack, so that one
    /// does not count.
    pub(crate) fn share_function(&self, one: &[String], other: &[String]) -> bool {
        let others = self.frames(other);
        let functions = self.frames(one).into_iter().map(|frame| frame.function());
        functions
            .filter(|&function| function != "Make")
            .any(|function| others.iter().any(|frame| frame.function() == function))
    }

    /// The innermost positions with their functions, in one line.
    pub(crate) fn describe(&self, stack: &[String]) -> String {
        chain(&self.frames(stack), 0)
    }

    /// The position at which a struct declares a field, given as `Struct.field`.
    pub(crate) fn field(&self, path: &str) -> Option<&String> {
        self.fields.get(path)
    }

    /// The numbered lines around the frame, each ending with a newline.
    pub(crate) fn quote(&self, frame: &Frame<'_>, is_marked: bool) -> String {
        // A file that cannot be read is left unquoted.
        let bytes = self.paths.get(&frame.declaration.file).map(fs::read);
        let bytes = bytes.and_then(Result::ok).unwrap_or_default();
        frame.quote(&String::from_utf8_lossy(&bytes), is_marked)
    }

    fn frame(&self, position: &str) -> Option<Frame<'_>> {
        let (file, line) = position.rsplit_once(':')?;
        let line = line.parse().ok()?;
        let mut declarations = self.declarations.iter();
        let declaration =
            declarations.find(|declaration| declaration.file == file && declaration.lines.contains_key(&line))?;
        Some(Frame { declaration, line })
    }
}

impl<'a> Frame<'a> {
    /// Empty outside a function.
    pub(crate) fn function(&self) -> &'a str {
        &self.declaration.function
    }

    /// As in `raft.go:12 in Start`.
    pub(crate) fn position(&self) -> String {
        let file = plain(&self.declaration.file);
        let line = self.line;
        match self.function() {
            "" => format!("{file}:{line}"),
            function => texts::position(&file, line, plain(function)),
        }
    }

    /// Whether the function only wraps a lock, or has at most this many statements.
    pub(crate) fn is_helper(&self, statements_max: usize) -> bool {
        self.declaration.is_lock_wrapper || self.declaration.statements <= statements_max
    }

    pub(crate) fn inputs(&self) -> &'a Inputs {
        &self.declaration.lines[&self.line]
    }

    /// Whether any line of the function uses a field of this name.
    pub(crate) fn function_uses(&self, field: &str) -> bool {
        let mut fields = self.declaration.lines.values().flat_map(|line| &line.fields);
        fields.any(|name| name == field)
    }

    /// `source` is the text of the whole file. The quoted lines lose their common indentation.
    fn quote(&self, source: &str, is_marked: bool) -> String {
        let source: Vec<&str> = source.lines().collect();
        let mut lines = BTreeMap::new();
        for number in self.nearby_lines() {
            if let Some(text) = source.get(number - 1) {
                lines.insert(number, text.trim_end().replace('\t', "    "));
            }
        }
        let indent = lines.values().map(|text| indentation(text)).min().unwrap_or(0);

        let mut quote = String::new();
        for (number, text) in lines {
            let mark = if is_marked && number == self.line { '>' } else { ' ' };
            quote += &format!("    {mark} {number:>4} | {}\n", clip_line(&text[indent..]));
        }
        quote
    }

    /// The numbers of the frame's line and of its neighbors in the same declaration.
    fn nearby_lines(&self) -> Vec<usize> {
        let numbers: Vec<usize> = self.declaration.lines.keys().copied().collect();
        let slot = numbers.partition_point(|&number| number < self.line);
        // A signature has no lines above it, so show more below.
        let below = if slot == 0 { LINES_ABOVE } else { LINES_BELOW };
        let start = slot.saturating_sub(LINES_ABOVE);
        let end = numbers.len().min(slot + 1 + below);
        numbers[start..end].to_vec()
    }
}

fn indentation(line: &str) -> usize {
    line.bytes().take_while(|&byte| byte == b' ').count()
}

/// Makes a line safe to print, and cuts it off after `COLUMNS_MAX` characters.
fn clip_line(line: &str) -> String {
    let shown: String = line.chars().take(COLUMNS_MAX).collect();
    let ellipsis = if shown.len() < line.len() { "…" } else { "" };
    format!("{}{ellipsis}", plain(&shown))
}

/// Joins the innermost positions into one line, as in `raft.go:40 in persist ← raft.go:12 in Start`. Shows up to
/// `CALLERS_MAX` frames, or more if that is needed to include `frames[focus]`.
pub(crate) fn chain(frames: &[Frame<'_>], focus: usize) -> String {
    let positions: Vec<String> = frames
        .iter()
        .take(CALLERS_MAX.max(focus + 1))
        .map(Frame::position)
        .collect();
    positions.join(" ← ")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const FILE: &str = "package raft\n\nfunc (rf *Raft) last() int { return 0 }\n\n// Start appends.\n\
                        func (rf *Raft) Start() {\n\tif rf.leads {\n\n\t\t// Why?\n\t\trf.log = nil\n\t}\n\
                        \tsave()\n}\n";

    fn outline() -> Outline {
        let lines = json!({"6": {}, "7": {}, "10": {}, "11": {}, "12": {}, "13": {}});
        let start = json!({"file": "raft.go", "function": "Start", "statements": 3, "lines": lines});
        serde_json::from_value(json!({ "declarations": [start] })).unwrap()
    }

    #[test]
    fn a_quote_has_only_its_functions_code() {
        let outline = outline();
        let frame = outline.frame("raft.go:10").unwrap();
        assert_eq!(frame.position(), "raft.go:10 in Start");
        assert_eq!(
            frame.quote(FILE, true),
            "         6 | func (rf *Raft) Start() {\n         7 |     if rf.leads {\n    \
             >   10 |         rf.log = nil\n        11 |     }\n"
        );
        assert_eq!(frame.quote(FILE, false), frame.quote(FILE, true).replace('>', " "));
    }

    #[test]
    fn a_missing_line_or_file_has_no_quote() {
        let outline = outline();
        assert!(outline.frame("raft.go:99").is_none());
        assert!(outline.frame("other.go:10").is_none());

        // The line is known, but the outline has no path for its file.
        assert_eq!(outline.quote(&outline.frame("raft.go:10").unwrap(), true), "");
    }
}
