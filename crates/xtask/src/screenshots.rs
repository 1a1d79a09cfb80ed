//! `cargo xtask screenshots`: takes pictures of the page, for people to look at, and makes the README's clip, the
//! manual's figures and screenshots and the link previews.

use crate::browser;
use crate::flags::Flags;
use crate::page;
use crate::process::TaskResult;
use crate::tools;

pub(crate) fn run(_: &Flags) -> TaskResult {
    tools::require(
        &[
            tools::FOR_PAGE,
            tools::FOR_CHROMIUM,
            &[&tools::FIREFOX],
            &[&tools::DEJAVU_SANS, &tools::LIBERATION_SANS, &tools::NOTO_SANS_CJK],
        ]
        .concat(),
    )?;
    page::build()?;
    browser::script("screenshots")
}
