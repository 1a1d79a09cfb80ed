//! What could not be read in a file.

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

impl Skipped {
    /// Whether the whole line was left out, not only a part of it.
    #[must_use]
    pub fn is_whole_line(&self) -> bool {
        !matches!(
            self.problem,
            Problem::UnknownField(_) | Problem::WrongValue(_) | Problem::OtherUnit(_) | Problem::NotUtf8
        )
    }
}
