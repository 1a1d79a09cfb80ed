//! Improves a parse error. The lines above it are parsed again, so that replacements can be tried in its place.

use playground_text::ServerNames;
use raft_sim::ConfigError;

use super::{Parser, impossible_log, lines, repeated};
use crate::error::{NearestLines, ParseError, ParseErrorKind};
use crate::nearest::{Grammar, with_nearest};

/// The line number for a line that is only parsed as a trial.
const TRIAL_LINE: usize = 1;

/// Adds to an error what the author could write instead.
pub(super) fn with_suggestions(mut error: ParseError, text: &str, names: ServerNames) -> ParseError {
    let above = lines(text).take(error.line - 1);
    let Some(written) = lines(text).nth(error.line - 1) else {
        return error;
    };
    if matches!(error.kind, ParseErrorKind::Repeated(_)) {
        // The line sets something that an earlier line has already set.
        let names = Parser::new(text).names.or(names);
        error.hint = repeated::hint(&above.collect::<Vec<_>>(), written, names).or(error.hint);
    } else if matches!(error.kind, ParseErrorKind::Config(ConfigError::InitialDisk(_))) && error.hint.is_none() {
        // Raft could not have produced the given logs, terms and votes. Suggest a shorter log or blame another line.
        match impossible_log::shortened(text, error.line, names) {
            Some(line) => error.nearest = Some(Box::new(NearestLines::Example(line))),
            None => error.hint = impossible_log::conflicting_line(text, names),
        }
    } else if error.is_about_wording()
        && let Ok(parser) = Parser::parse_lines(text, names, above)
    {
        // The line does not fit the grammar. Suggest similar lines that do.
        error = parser.with_nearest(error, written);
    }
    error
}

impl Parser {
    /// Adds the most similar valid lines to the error of `written`. The parser must have read the lines above it.
    fn with_nearest(&self, error: ParseError, written: &str) -> ParseError {
        let mut trial = self.trial_copy();
        if trial.parse_line(&self.prepare_line(TRIAL_LINE, written)).is_ok() {
            // A trial copy forgets the earlier lines. So this line only conflicts with one of them, and is well worded.
            return error;
        }

        // The search tries each candidate on a fresh copy of the parser, so that candidates cannot affect each other.
        let grammar = Grammar {
            source: &|candidate| self.prepare_line(TRIAL_LINE, candidate),
            parse: &|source| self.trial_copy().parse_line(source),
            fits_cluster: &|candidate| {
                let mut parser = self.trial_copy();
                parser.parse_line(&self.prepare_line(TRIAL_LINE, candidate)).is_ok()
                    && parser.head.build_config().is_ok()
            },
            is_header: trial.script.is_empty(),
            zones: self.head.zones(),
            successors: &self.head.first_followers(),
        };
        with_nearest(error, written, &grammar)
    }
}
