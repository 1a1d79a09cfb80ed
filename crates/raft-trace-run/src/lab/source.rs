//! Reads the solution's files, to name the function at a position and to quote the lines around it.

use std::fs;
use std::path::{Path, PathBuf};

use command_text::lab_code as texts;
use raft_trace_check::describe::plain;

/// A statement's conditions come before it, so a quote has more lines above than below.
const LINES_ABOVE: usize = 4;
const LINES_BELOW: usize = 1;
const COLUMNS_MAX: usize = 110;
const CALLERS_MAX: usize = 3;
/// The course provides these files.
const COURSE_FILES: [&str; 2] = ["persister.go", "config.go"];

/// The folder of the Raft package.
#[derive(Default)]
pub(super) struct Sources(PathBuf);

/// A position in one of the solution's functions.
pub(super) struct Frame {
    file: String,
    line: usize,
    /// Empty if the file cannot be read.
    pub(super) function: String,
    /// The function's lines of code, and their numbers.
    code: Vec<(usize, String)>,
}

impl Sources {
    pub(super) fn new(package: &Path) -> Sources {
        Sources(package.to_owned())
    }

    /// Takes positions such as `raft.go:12`, innermost first.
    pub(super) fn frames(&self, stack: &[String]) -> Vec<Frame> {
        let mut frames: Vec<Frame> = stack.iter().filter_map(|position| self.frame(position)).collect();
        if frames.iter().any(|it| !COURSE_FILES.contains(&&*it.file)) {
            frames.retain(|it| !COURSE_FILES.contains(&&*it.file));
        }
        // Show a closure and its enclosing function as one place.
        let mut seen = Vec::new();
        frames.retain(|frame| {
            let is_new = frame.function.is_empty() || !seen.contains(&frame.function);
            seen.push(frame.function.clone());
            is_new
        });
        frames
    }

    /// The innermost positions with their functions, in one line.
    pub(super) fn describe(&self, stack: &[String]) -> String {
        chain(&self.frames(stack), 0)
    }

    /// The position of the first of these functions that the package has, or nothing.
    pub(super) fn function(&self, names: &[&str]) -> Vec<String> {
        let find = |name: &&str| self.find(|line| function_name(line) == Some(name));
        names.iter().find_map(find).into_iter().collect()
    }

    /// The position at which a struct declares a field, given as `Struct.field`, or nothing.
    pub(super) fn field(&self, path: &str) -> Vec<String> {
        let (owner, field) = path.split_once('.').unwrap_or_default();
        let mut is_inside = false;
        let found = self.find(|line| {
            is_inside = is_inside && line != "}" || words(line).take(3).eq(["type", owner, "struct"]);
            is_inside && words(line).any(|word| word == field)
        });
        found.into_iter().collect()
    }

    /// The position of the first line that sets the field `name` to true, or nothing.
    pub(super) fn setting(&self, name: &str) -> Vec<String> {
        let sets = |line: &str| {
            let code = line.split_once("//").map_or(line, |(code, _)| code);
            [name, "true"].iter().all(|it| words(code).any(|word| word == *it))
        };
        self.find(sets).into_iter().collect()
    }

    fn find(&self, mut is_wanted: impl FnMut(&str) -> bool) -> Option<String> {
        let entries = fs::read_dir(&self.0).ok()?.flatten();
        let mut names: Vec<String> = entries.filter_map(|it| it.file_name().into_string().ok()).collect();
        names.retain(|name| Path::new(name).extension().is_some_and(|it| it == "go") && !name.ends_with("_test.go"));
        names.sort();
        names
            .iter()
            .filter(|name| !COURSE_FILES.contains(&name.as_str()))
            .find_map(|name| {
                let slot = self.read(name)?.lines().position(&mut is_wanted)?;
                Some(format!("{name}:{}", slot + 1))
            })
    }

    /// A file of another package is named with its folder, which can be at any level above.
    fn read(&self, file: &str) -> Option<String> {
        let bytes = self.0.ancestors().find_map(|folder| fs::read(folder.join(file)).ok())?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    }

    fn frame(&self, position: &str) -> Option<Frame> {
        let (file, line) = position.rsplit_once(':')?;
        Some(Frame::new(
            file,
            line.parse().ok()?,
            &self.read(file).unwrap_or_default(),
        ))
    }
}

impl Frame {
    fn new(file: &str, line: usize, text: &str) -> Frame {
        let lines: Vec<&str> = text.lines().collect();
        let begins_declaration = |line: &&str| ["func", "type", "var"].iter().any(|word| line.starts_with(word));
        let (above, below) = lines.split_at(line.min(lines.len()));
        let first = above.iter().rposition(begins_declaration).unwrap_or(above.len());
        let end = above.len() + below.iter().position(begins_declaration).unwrap_or(below.len());
        let is_code = |(number, text): &(usize, &&str)| {
            *number == line || !text.trim().is_empty() && !text.trim_start().starts_with("//")
        };
        let code = (first + 1..).zip(&lines[first..end]).filter(is_code);
        Frame {
            file: file.to_owned(),
            line,
            function: lines
                .get(first)
                .and_then(|it| function_name(it))
                .unwrap_or_default()
                .to_owned(),
            code: code
                .map(|(number, text)| (number, text.trim_end().replace('\t', "    ")))
                .collect(),
        }
    }

    /// As in `raft.go:12 in Start`.
    pub(super) fn position(&self) -> String {
        let (file, line) = (plain(&self.file), self.line);
        match self.function.as_str() {
            "" => format!("{file}:{line}"),
            function => texts::position(&file, line, plain(function)),
        }
    }

    /// The number of lines of code between the signature and the closing brace.
    pub(super) fn body_lines(&self) -> usize {
        self.code.len().saturating_sub(2)
    }

    pub(super) fn is_method(&self) -> bool {
        self.code.first().is_some_and(|(_, text)| text.starts_with("func ("))
    }

    pub(super) fn mentions(&self, lowercase: &str) -> bool {
        self.code
            .iter()
            .any(|(_, text)| text.to_lowercase().contains(lowercase))
    }

    /// The names in the line, and then those from which its local variables have been computed.
    pub(super) fn inputs(&self) -> Vec<&str> {
        let mut above = self.code.iter().rev().filter(|(number, _)| *number <= self.line);
        let mut names: Vec<&str> = above.next().into_iter().flat_map(|(_, text)| words(text)).collect();
        for (_, text) in above {
            let (targets, value) = text.split_once(":=").or(text.split_once(" = ")).unwrap_or_default();
            if !targets.contains('.') && words(targets).any(|target| names.contains(&target)) {
                names.extend(words(value));
            }
        }
        names
    }

    /// The numbered lines around the position, each ending with a newline.
    pub(super) fn quote(&self) -> String {
        let Some(slot) = self.code.iter().position(|(number, _)| *number == self.line) else {
            return String::new();
        };
        // A signature has no lines above it, so show more below.
        let below = if slot == 0 { LINES_ABOVE } else { LINES_BELOW };
        let lines = &self.code[slot.saturating_sub(LINES_ABOVE)..self.code.len().min(slot + 1 + below)];
        let indents = lines
            .iter()
            .map(|(_, text)| text.bytes().take_while(|&byte| byte == b' ').count());
        let indent = indents.min().unwrap_or(0);
        let quote = |(number, text): &(usize, String)| {
            let mark = if *number == self.line { '>' } else { ' ' };
            let shown: String = text[indent..].chars().take(COLUMNS_MAX).collect();
            let more = if shown.len() < text.len() - indent { "…" } else { "" };
            format!("    {mark} {number:>4} | {}{more}\n", plain(&shown))
        };
        lines.iter().map(quote).collect()
    }
}

/// The innermost positions in one line, at least as far as the frame in this slot.
pub(super) fn chain(frames: &[Frame], slot: usize) -> String {
    let positions: Vec<String> = frames
        .iter()
        .take(CALLERS_MAX.max(slot + 1))
        .map(Frame::position)
        .collect();
    positions.join(" ← ")
}

/// The name of the function or method that a line declares.
fn function_name(line: &str) -> Option<&str> {
    let rest = line.strip_prefix("func")?.trim_start();
    let rest = match rest.strip_prefix('(') {
        Some(receiver) => receiver.split_once(')')?.1,
        None => rest,
    };
    words(rest).next()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |letter: char| !letter.is_alphanumeric() && letter != '_';
    text.split(is_separator).filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "package raft\n\nfunc (rf *Raft) last() int { return 0 }\n\n// Start appends.\n\
                        func (rf *Raft) Start() {\n\tif rf.leads {\n\n\t\t// Why?\n\t\trf.log = nil\n\t}\n\tsave()\n}\n";

    #[test]
    fn a_quote_has_only_its_functions_code() {
        let frame = Frame::new("raft.go", 10, FILE);
        assert_eq!(frame.position(), "raft.go:10 in Start");
        assert_eq!(
            frame.quote(),
            "         6 | func (rf *Raft) Start() {\n         7 |     if rf.leads {\n    \
             >   10 |         rf.log = nil\n        11 |     }\n"
        );
        assert_eq!(
            [frame.body_lines(), Frame::new("raft.go", 3, FILE).body_lines()],
            [4, 0]
        );
    }

    #[test]
    fn inputs_follow_local_variables() {
        let text = "func f() {\n\tnext := rf.next\n\tother := rf.term\n\ti := next - 1\n\tuse(rf.log[i])\n}";
        let frame = Frame::new("raft.go", 5, text);
        assert_eq!(frame.inputs(), ["use", "rf", "log", "i", "next", "1", "rf", "next"]);
    }

    #[test]
    fn a_position_outside_the_file_has_no_quote() {
        for (line, text) in [(0, FILE), (99, FILE), (1, "")] {
            assert_eq!(Frame::new("raft.go", line, text).quote(), "");
        }
    }
}
