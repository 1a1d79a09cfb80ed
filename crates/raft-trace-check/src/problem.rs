//! The reasons why a line of a trace cannot be read, and a count of the affected lines for the report.

use crate::field_aliases;

/// How many lines are listed for each kind of problem.
const LISTED_LINES_MAX: usize = 5;
/// How many kinds of problems are distinguished. A file in another format can have any number of unknown fields.
pub(crate) const PROBLEMS_MAX: usize = 50;
/// Stands for the name of an unknown field.
const ANY_FIELD: &str = "…";

/// Why a line, or a part of it, was not read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Problem {
    /// The line is not JSON. It may be the program's other output.
    NotJson,
    /// The line's JSON is truncated.
    CutOff,
    /// The line starts like JSON but has a syntax error.
    Malformed,
    /// The line lacks this required field.
    Lacks(&'static str),
    /// The line names a new server after the limit of 1,000 has been reached.
    TooManyServers,
    /// The line has this unknown field.
    UnknownField(String),
    /// This field has an invalid value.
    WrongValue(String),
    /// The line's time is neither a number nor a date.
    WrongTime,
    /// The line's `t` is too large for seconds and was read in this unit.
    OtherUnit(&'static str),
    /// The line's fields have different names. Holds the suggested renames.
    OtherNames(String),
    /// The line uses non-JSON quotation marks, as when Python prints a dictionary.
    OtherQuotes,
    /// The line is not valid UTF-8.
    NotUtf8,
    /// The line's run has already ended.
    AfterEnd,
    /// The file is an archive of this kind.
    Archive(&'static str),
    /// The compressed file is damaged or cut off here.
    Damaged,
    /// Time runs backwards from here on, so the file is not judged.
    NewestFirst,
}

/// A problem and the lines that have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Skipped {
    /// Why the lines were skipped.
    pub problem: Problem,
    /// How many lines have the problem.
    pub count: u64,
    /// The numbers of the first few such lines, starting at 1.
    pub lines: Vec<u32>,
}

/// Records a problem in a line. Beyond [`PROBLEMS_MAX`] kinds, new problems with field names are merged.
pub(crate) fn record(known: &mut Vec<Skipped>, problem: Problem, line: u32) {
    let is_new = known.iter().all(|skipped| skipped.problem != problem);
    let must_merge = is_new && known.len() >= PROBLEMS_MAX;
    let problem = match problem {
        Problem::UnknownField(_) if must_merge => Problem::UnknownField(ANY_FIELD.to_string()),
        Problem::OtherNames(_) if must_merge => Problem::Lacks("server"),
        _ => problem,
    };
    match known.iter_mut().find(|skipped| skipped.problem == problem) {
        // This line is already listed.
        Some(skipped) if skipped.lines.last() == Some(&line) => (),
        Some(skipped) => {
            skipped.count += 1;
            if skipped.lines.len() < LISTED_LINES_MAX {
                skipped.lines.push(line);
            }
        }
        None => known.push(Skipped {
            problem,
            count: 1,
            lines: vec![line],
        }),
    }
}

/// The same problems for a link or a report, without the names of the program's own fields, which can be secrets. A
/// well-known name for one of our fields, such as `votedFor`, is kept.
#[must_use]
pub fn without_own_names(skipped: &[Skipped]) -> Vec<Skipped> {
    let mut nameless = Vec::new();
    for mut lines in skipped.iter().cloned() {
        lines.problem = match lines.problem {
            Problem::UnknownField(name) if field_aliases::resolve(&name).is_none() => {
                Problem::UnknownField(ANY_FIELD.to_string())
            }
            Problem::OtherNames(_) => Problem::Lacks("server"),
            problem => problem,
        };
        // A logger adds several fields to the same lines.
        if !nameless.contains(&lines) {
            nameless.push(lines);
        }
    }
    nameless
}
