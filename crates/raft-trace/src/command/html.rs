//! `--html`: a report that opens from the disk. It is the single-file page with a finding's text and trace added.

use std::fs;
use std::path::{self, Path, PathBuf};

use clap::ArgMatches;
use raft_trace::language::pick;
use raft_trace::localized;
use raft_trace::{language, link};

use super::console::file_name;
use super::{cannot_read, page};

/// The finding is inserted after this tag of `web/one-file/raft-playground.html`.
const BODY: &str = "<body>";

/// The start of the markup that `finding.html` adds.
const FINDING: &str = "<details id=\"finding\"";

/// A report that is ready to be written.
pub(super) struct HtmlReport {
    file: PathBuf,
    /// The page up to and including `BODY`.
    head: String,
    body: String,
}

impl HtmlReport {
    /// The report that the flags ask for, if any. Call this first, so that a mistake does not waste a search.
    pub(super) fn requested(flags: &ArgMatches, trace_file: &Path) -> Result<Option<HtmlReport>, String> {
        let Some(file) = flags.get_one::<PathBuf>("html") else {
            return Ok(None);
        };
        let page_file = flags.get_one::<PathBuf>("page-file").map(PathBuf::as_path);
        if let Some(other) = page_file
            .into_iter()
            .chain([trace_file])
            .find(|other| is_same_file(file, other))
        {
            return Err(localized!(
                "The report would overwrite {}. Give --html another name.",
                "报告会覆盖 {}。请给 --html 换一个文件名。",
                file_name(other)
            ));
        }
        let page = match page_file {
            Some(file) => fs::read_to_string(file).map_err(|error| cannot_read(file, &error))?,
            None => page::built_in().map(str::to_owned).ok_or(
                pick("A build from source does not contain the page. For --html, add --page-file raft-playground.html, \
                 which you can download from a release or build with `cargo xtask site`.", "从源码构建的版本不含页面。使用 --html 时请加上 --page-file raft-playground.html；这个文件可以从发布页下载，也可以用 `cargo xtask site` 构建。"),
            )?,
        };
        let (head, body) = split(&page).ok_or(
            pick("That is not the single-file page. --page-file needs raft-playground.html, from a release or from `cargo \
             xtask site`.", "这不是单文件版的页面。--page-file 需要 raft-playground.html，可以从发布页下载，也可以用 `cargo xtask site` 构建。"),
        )?;
        Ok(Some(HtmlReport {
            file: file.clone(),
            head: head.to_owned(),
            body: body.to_owned(),
        }))
    }

    /// A report with the page that a release contains.
    pub(super) fn built_in(file: &Path) -> Option<HtmlReport> {
        let (head, body) = split(page::built_in()?)?;
        Some(HtmlReport {
            file: file.to_owned(),
            head: head.to_owned(),
            body: body.to_owned(),
        })
    }

    /// Writes the report. Either way, the result is a sentence for the user.
    pub(super) fn write(&self, title: &str, text: &str, trace: &[u8]) -> Result<String, String> {
        let finding = format!(
            include_str!("finding.html"),
            lang = language::current().tag(),
            title = escape(title),
            subtitle = pick(
                ": what <code>raft-trace</code> found",
                "：<code>raft-trace</code> 的检查结果"
            ),
            text = escape(text.trim_end()),
            code = link::encode(trace),
        );
        let name = file_name(&self.file);
        match fs::write(&self.file, format!("{}\n{finding}{}", self.head, self.body)) {
            Ok(()) => Ok(localized!(
                "The report is in {name}; open it in a browser.",
                "报告在 {name}，请用浏览器打开。"
            )),
            Err(error) => Err(localized!(
                "The report could not be written to {name}: {error}",
                "报告无法写入 {name}：{error}"
            )),
        }
    }
}

/// Splits the page where the finding goes. The site's `index.html` would need other files, and an earlier report
/// already has a trace.
fn split(page: &str) -> Option<(&str, &str)> {
    let (head, body) = page.split_at(page.find(BODY)? + BODY.len());
    let has_program = body.split_once("<script>")?.1.contains("raft-playground") && !head.contains("<script");
    (has_program && !body.contains(FINDING)).then_some((head, body))
}

pub(super) fn is_same_file(a: &Path, b: &Path) -> bool {
    // A file that does not exist yet has no canonical path.
    let resolve = |file| fs::canonicalize(file).or_else(|_| path::absolute(file)).ok();
    resolve(a).is_some_and(|a| Some(a) == resolve(b))
}

/// For the content of an element, or an attribute in double quotes.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
