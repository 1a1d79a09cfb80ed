//! What this build knows about the page. A release has the page's address and a copy of it; a build from source has
//! neither. `docs/contributing/publishing.md` describes the two variables that provide them.

use clap::ArgMatches;
use clap::parser::ValueSource;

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

/// Whether the user has asked for a link.
pub(super) fn is_requested(flags: &ArgMatches) -> bool {
    flags.value_source("page") == Some(ValueSource::CommandLine)
}

/// Whether links lead to a page that the user does not have to start first.
pub(super) fn is_known(flags: &ArgMatches) -> bool {
    PUBLISHED.is_some() || is_requested(flags)
}
