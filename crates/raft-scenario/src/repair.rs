//! Tests a parse error's hint before the author sees it.
//!
//! Some hints rewrite a part of the author's line, and come with a [`Repair`]: the whole line after that rewrite. The
//! repaired line can still be invalid, because the hint was wrong or because the line has further mistakes.

use playground_text::{Text, grammar, hints};

use crate::error::{ParseError, Repair};

/// How many mistakes in one line a hint corrects at most.
const REPAIRS_MAX: usize = 4;

/// The hint that tells the author to write `wording`.
pub(crate) fn write(wording: &str) -> Text {
    hints::write(grammar::quoted(wording))
}

/// Keeps, extends or drops the error's hint, depending on where following it leads. `parse` tries a line in place of
/// the rejected one.
pub(crate) fn with_tried_hint(mut error: ParseError, parse: impl Fn(&str) -> Result<(), ParseError>) -> ParseError {
    let Some(first_repair) = error.repair.take() else {
        return error;
    };
    let Err(second_error) = parse(&first_repair.line) else {
        // The hint alone fixes the line.
        return error;
    };

    // Follow the hints of the further errors. If they lead to a valid line, suggest that whole line.
    let mut next_repair = second_error.repair;
    for _ in 1..REPAIRS_MAX {
        let Some(Repair { line, .. }) = next_repair.as_deref() else {
            break;
        };
        match parse(line) {
            Ok(()) => return error.with_hint(write(line.trim())),
            Err(next_error) => next_repair = next_error.repair,
        }
    }

    // No valid line was found. The hint is still useful if it got the parser past the rewritten part.
    let is_rewrite_rejected = second_error.column <= first_repair.end_column;
    if is_rewrite_rejected {
        error.hint = None;
    }
    error
}
