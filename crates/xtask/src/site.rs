//! `cargo xtask site`: makes the folder for a public address.
//!
//! It has the page, the same in one file for readers without a network, and beside each file its compressed copies, for
//! hosts that send them.

use crate::args::Flags;
use crate::files::{self, Files};
use crate::one_file;
use crate::page;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

pub(crate) fn run(_: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)?;
    page::build()?;
    make()?;
    say::line(
        "\nThe site is in target/site. Any web server can serve it from any path.\nThe file raft-playground.html also \
         works on its own, without a server.",
    );
    Ok(())
}

/// Makes the folder from the built page.
pub(crate) fn make() -> TaskResult {
    say::step("compressing the files: about 10 seconds");
    let mut site = Files::new();
    let mut page = files::read(&page::dist_folder())?;
    // No server sends it, so it needs no compressed copies.
    site.insert(one_file::FOR_TUTORIAL.to_owned(), one_file::make_for_tutorial(&page)?);
    page.insert(one_file::NAME.to_owned(), one_file::make(&page)?);
    for (name, content) in page {
        site.insert(format!("{name}.br"), files::brotli(&content)?);
        site.insert(format!("{name}.gz"), files::gzip(&content));
        site.insert(name, content);
    }
    // Otherwise GitHub Pages leaves out files whose names begin with `_`.
    site.insert(".nojekyll".to_owned(), Vec::new());
    files::write(&process::root().join("target/site"), &site)
}
