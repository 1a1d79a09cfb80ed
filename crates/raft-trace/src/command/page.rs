//! What this build knows about the page. A release has the page's address and a copy of it; a build from source has
//! neither. `docs/contributing/development.md` describes the two variables that provide them.

use clap::ArgMatches;
use clap::parser::ValueSource;
use raft_trace::language::pick;
use raft_trace::link;
use raft_trace::localized;

/// Where the page is published.
pub(super) const PUBLISHED: Option<&str> = option_env!("RAFT_TRACE_PAGE_URL");

/// Where `cargo xtask serve` serves the page.
pub(super) const LOCAL: &str = "http://127.0.0.1:8080/";

/// The single-file page, which `build.rs` provides.
pub(super) fn built_in() -> Option<&'static str> {
    Some(include_str!(concat!(env!("OUT_DIR"), "/page.html"))).filter(|page| !page.is_empty())
}

/// The address that links lead to.
pub(super) fn address(flags: &ArgMatches) -> &str {
    flags.get_one::<String>("page").map_or(LOCAL, String::as_str)
}

/// Whether links lead to a page that the user does not have to start first.
pub(super) fn is_known(flags: &ArgMatches) -> bool {
    PUBLISHED.is_some() || flags.value_source("page") == Some(ValueSource::CommandLine)
}

/// One line that tells the user how to see a trace. A link comes last, where it is easy to copy.
pub(super) fn how_to_view(flags: &ArgMatches, trace: &[u8]) -> String {
    let address = address(flags);
    let from_source = pick(
        "To view it, drop the trace onto a release's raft-playground.html",
        "要查看，请把事件记录拖到发布版的 raft-playground.html 上",
    );
    match (is_known(flags), link::to(address, trace)) {
        (true, Some(link)) => localized!("View it: {link}", "查看：{link}"),
        (true, None) => localized!(
            "The trace is too long for a link. To view it, drop the file onto {address}",
            "事件记录太长，链接里放不下。要查看，请把文件拖到 {address} 页面上"
        ),
        (false, Some(link)) => localized!(
            "{from_source}, or run `cargo xtask serve` in the source tree and open {link}",
            "{from_source}，或者在源码目录里运行 `cargo xtask serve`，再打开 {link}"
        ),
        (false, None) => localized!(
            "{from_source}, or onto the page that `cargo xtask serve` starts in the source tree.",
            "{from_source}，或者拖到源码目录里 `cargo xtask serve` 启动的页面上。"
        ),
    }
}
