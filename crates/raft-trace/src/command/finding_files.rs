//! Saves the trace of a finding (a failure or a warning), and gives the user a way to view it in the playground's page.
//!
//! That is usually an HTML file next to the trace. A link that contains the trace has thousands of characters, so it is
//! printed only on request.

use std::fs;
use std::path::Path;

use clap::ArgMatches;
use raft_trace::link;
use raft_trace_text::files as texts;

use super::console::file_name;
use super::html::{HtmlReport, escape, is_same_file};
use super::page;

/// A failure or a warning, with its report's text and the trace of its run.
pub(super) struct FindingFiles<'a> {
    pub(super) title: &'a str,
    pub(super) text: &'a str,
    pub(super) trace: &'a str,
}

impl FindingFiles<'_> {
    /// Returns the lines that tell the user where everything is. `html` is the report that the user has asked for.
    pub(super) fn save(&self, trace_file: &Path, html: Option<&HtmlReport>, flags: &ArgMatches) -> String {
        let name = file_name(trace_file);
        let mut lines = vec![match fs::write(trace_file, self.trace) {
            Ok(()) => texts::trace_written(&name),
            Err(error) => texts::trace_not_written(&name, &error),
        }];

        // With only `--page-file`, the report goes next to the trace, which a pipe or a device does not allow.
        let has_destination = flags.contains_id("html") || is_regular_file(trace_file);
        let html = if has_destination { html } else { None };
        if let Some(html) = html {
            lines.push(self.write_report(html));
        }

        if page::is_requested(flags) {
            lines.push(match link::to(page::address(flags), self.trace.as_bytes()) {
                Some(link) => texts::view(&link),
                None => drag_and_drop_advice(flags),
            });
        } else if html.is_none() {
            lines.push(
                self.write_html_beside(trace_file, flags)
                    .unwrap_or_else(|| drag_and_drop_advice(flags)),
            );
        }
        lines.join("\n")
    }

    /// Returns a sentence that says where the report is, or why it could not be written.
    fn write_report(&self, html: &HtmlReport) -> String {
        let (Ok(sentence) | Err(sentence)) = html.write(self.title, self.text, self.trace.as_bytes());
        sentence
    }

    /// Writes an HTML file next to the trace: a whole report in a release, or a redirect in a build from source, which
    /// lacks the page. Returns a sentence for the user, or `None` if there is no file that opens the trace.
    fn write_html_beside(&self, trace_file: &Path, flags: &ArgMatches) -> Option<String> {
        let file = trace_file.with_extension("html");
        if !is_regular_file(trace_file) || is_same_file(&file, trace_file) {
            return None;
        }
        if let Some(html) = HtmlReport::built_in(&file) {
            return Some(self.write_report(&html));
        }

        // Without a link, the file is still replaced, so that it does not open an earlier finding.
        let link = link::to(page::address(flags), self.trace.as_bytes());
        let written = fs::write(&file, self.redirect_page(link.as_deref(), flags));
        if written.is_err() || link.is_none() {
            return None;
        }

        let name = file_name(&file);
        Some(if page::is_known(flags) {
            texts::open(&name)
        } else {
            texts::serve_and_open(&name)
        })
    }

    /// An HTML page that redirects to the link. If the trace is too long for a link, the page shows the report's text.
    fn redirect_page(&self, link: Option<&str>, flags: &ArgMatches) -> String {
        let title = escape(self.title);
        let body = match link.map(escape) {
            Some(link) => {
                format!("<meta http-equiv=\"refresh\" content=\"0; url={link}\">\n<a href=\"{link}\">{title}</a>")
            }
            None => format!(
                "<p>{}</p>\n<pre>{}</pre>",
                escape(&drag_and_drop_advice(flags)),
                escape(self.text)
            ),
        };
        let head = format!("<!doctype html>\n<meta charset=\"utf-8\">\n<title>{title}</title>");
        format!("{head}\n{body}\n")
    }
}

/// A trace can also go to a pipe or a device.
fn is_regular_file(file: &Path) -> bool {
    fs::symlink_metadata(file).is_ok_and(|metadata| metadata.is_file())
}

/// The advice to drop the trace file onto the page, for when there is no link.
fn drag_and_drop_advice(flags: &ArgMatches) -> String {
    if page::is_known(flags) {
        texts::drop_onto(page::address(flags))
    } else {
        texts::serve_and_drop().to_owned()
    }
}
