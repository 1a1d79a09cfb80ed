//! `--html`: a report that opens from the disk. It is the single-file page with a finding's text and trace added.

use std::fs;
use std::path::{self, Path, PathBuf};

use clap::ArgMatches;
use raft_trace::link;
use raft_trace_text::{files as texts, language};

use super::console::{cannot_read, file_name};
use super::page;

/// The finding is inserted after this tag of `web/one-file/raft-playground.html`.
const BODY_TAG: &str = "<body>";

/// The start of the markup that `finding.html` adds.
const FINDING: &str = "<details id=\"finding\"";

/// A report that is ready to be written.
pub(super) struct HtmlReport {
    file: PathBuf,
    /// The page up to and including `BODY_TAG`.
    head: String,
    /// The rest of the page.
    body: String,
}

impl HtmlReport {
    /// The report that the flags ask for, if any. Call this before the search, so that a wrong flag fails at once.
    pub(super) fn from_flags(flags: &ArgMatches, trace_file: &Path) -> Result<Option<HtmlReport>, String> {
        let page_file = flags.get_one::<PathBuf>("page-file").map(PathBuf::as_path);
        let beside_trace = page_file.map(|_| trace_file.with_extension("html"));
        let Some(file) = flags.get_one::<PathBuf>("html").or(beside_trace.as_ref()) else {
            return Ok(None);
        };
        for input in page_file.into_iter().chain([trace_file]) {
            if is_same_file(file, input) {
                return Err(texts::would_overwrite(file_name(input)));
            }
        }

        let page = match page_file {
            Some(file) => fs::read_to_string(file).map_err(|error| cannot_read(file, &error))?,
            None => page::built_in().map(str::to_owned).ok_or(texts::no_built_in_page())?,
        };
        let (head, body) = split(&page).ok_or(texts::not_the_page())?;
        Ok(Some(HtmlReport {
            file: file.clone(),
            head: head.to_owned(),
            body: body.to_owned(),
        }))
    }

    /// A report based on the page that is compiled into release binaries. `None` if this binary has no page.
    pub(super) fn built_in(file: &Path) -> Option<HtmlReport> {
        let (head, body) = split(page::built_in()?)?;
        Some(HtmlReport {
            file: file.to_owned(),
            head: head.to_owned(),
            body: body.to_owned(),
        })
    }

    /// Writes the report. Both `Ok` and `Err` hold a sentence for the user.
    pub(super) fn write(&self, title: &str, text: &str, trace: &[u8]) -> Result<String, String> {
        let finding = format!(
            include_str!("finding.html"),
            lang = language::current().tag(),
            title = escape(title),
            subtitle = texts::subtitle(),
            text = escape(text.trim_end()),
            code = link::encode(trace),
        );
        let name = file_name(&self.file);
        match fs::write(&self.file, format!("{}\n{finding}{}", self.head, self.body)) {
            Ok(()) => Ok(texts::report_written(&name)),
            Err(error) => Err(texts::report_not_written(&name, &error)),
        }
    }
}

/// Splits the page where the finding goes. Returns `None` for anything but the unused single-file page, whose program
/// is an inline script in its body. The site's `index.html` needs other files, and an earlier report already has a
/// trace.
fn split(page: &str) -> Option<(&str, &str)> {
    let (head, body) = page.split_at(page.find(BODY_TAG)? + BODY_TAG.len());
    let has_program = body.split_once("<script>")?.1.contains("raft-playground") && !head.contains("<script");
    (has_program && !body.contains(FINDING)).then_some((head, body))
}

pub(super) fn is_same_file(a: &Path, b: &Path) -> bool {
    // A file that does not exist yet has no canonical path.
    let resolve = |file| fs::canonicalize(file).or_else(|_| path::absolute(file)).ok();
    resolve(a).is_some_and(|a| Some(a) == resolve(b))
}

/// Escapes text for an element's content or a double-quoted attribute.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
