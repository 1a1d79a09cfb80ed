//! Improves a parse error. The lines above it are parsed again, so that replacements can be tried in its place.

use playground_text::ServerNames;
use raft_sim::ConfigError;

use super::{Parser, impossible_log, lines, repeated};
use crate::error::{NearestLines, ParseError, ParseErrorKind};
use crate::nearest::{Grammar, with_nearest};

/// Adds to an error what the author could write instead.
pub(super) fn with_suggestions(mut error: ParseError, text: &str, names: ServerNames) -> ParseError {
    let above = lines(text).take(error.line - 1);
    let Some(written) = lines(text).nth(error.line - 1) else {
        return error;
    };
    if matches!(error.kind, ParseErrorKind::Repeated(_)) {
        let names = Parser::new(text).names.or(names);
        error.hint = repeated::hint(&above.collect::<Vec<_>>(), written, names).or(error.hint);
    } else if matches!(error.kind, ParseErrorKind::Config(ConfigError::InitialDisk(_))) && error.hint.is_none() {
        match impossible_log::shortened(text, error.line, names) {
            Some(line) => error.nearest = Some(Box::new(NearestLines::Example(line))),
            None => error.hint = impossible_log::conflicting_line(text, names),
        }
    } else if error.is_about_wording()
        && let Ok(parser) = Parser::parse_lines(text, names, above)
    {
        error = parser.with_nearest(error, written);
    }
    error
}

impl Parser {
    /// Adds the most similar valid lines to the error of `written`. The parser must have read the lines above it.
    fn with_nearest(&self, error: ParseError, written: &str) -> ParseError {
        let mut trial = self.trial_copy();
        if trial.parse_line(&self.prepare_line(1, written)).is_ok() {
            // A trial copy forgets the earlier lines. So this line only conflicts with one of them, and is well worded.
            return error;
        }
        let grammar = Grammar {
            source: &|written| self.prepare_line(1, written),
            parse: &|source| self.trial_copy().parse_line(source),
            fits_cluster: &|written| {
                let mut parser = self.trial_copy();
                parser.parse_line(&self.prepare_line(1, written)).is_ok() && parser.head.build_config().is_ok()
            },
            is_header: trial.script.is_empty(),
            zones: self.head.zones(),
            successors: &self.head.first_followers(),
        };
        with_nearest(error, written, &grammar)
    }
}
