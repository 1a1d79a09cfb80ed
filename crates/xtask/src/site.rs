//! `cargo xtask site`: builds `target/site`, the folder to upload to a web host.
//!
//! The folder holds the page and its single-file build, which works offline. Files have Brotli and gzip copies beside
//! them, for hosts that serve precompressed files.

use crate::files::{self, Files};
use crate::flags::Flags;
use crate::one_file;
use crate::page;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

pub(crate) fn run(flags: &Flags) -> TaskResult {
    tools::require(tools::FOR_PAGE)?;
    if !flags.get_flag("no-build") {
        page::build()?;
    }
    make(flags.get_one::<String>("page").map(String::as_str))?;
    say::line(
        "\nThe site is in target/site. Any web server can serve it from any path.\nThe file raft-playground.html also \
         works on its own, without a server.",
    );
    Ok(())
}

/// Makes the folder from the built page. `address` is the site's public URL, if known.
pub(crate) fn make(address: Option<&str>) -> TaskResult {
    say::step("compressing the files");
    let mut site = Files::new();
    let mut page = files::read(&page::dist_folder())?;
    if let Some(address) = address {
        for (_, html) in page.iter_mut().filter(|(name, _)| name.ends_with(".html")) {
            *html = with_absolute_preview(&String::from_utf8_lossy(html), address).into_bytes();
        }
    }
    // This file is only ever loaded from disk, so it needs no compressed copies.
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

/// Makes the URL of the page's preview image absolute, because most chat programs ignore a relative one.
///
/// The pages get no `og:url`: some programs would open that address instead of the link, which has the recording.
fn with_absolute_preview(html: &str, address: &str) -> String {
    const IMAGE: &str = r#"<meta property="og:image" content=""#;
    let folder = address.trim_end_matches("index.html").trim_end_matches('/');
    let folder = folder.replace('&', "&amp;").replace('"', "&quot;");
    html.replace(IMAGE, &format!("{IMAGE}{folder}/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_preview_image_gets_the_sites_address() {
        let html = include_str!("../../../index.html");
        for address in [
            "https://a.test/raft",
            "https://a.test/raft/",
            "https://a.test/raft/index.html",
        ] {
            let published = with_absolute_preview(html, address);
            assert!(
                published.contains(r#"content="https://a.test/raft/preview-index.png""#),
                "{address}"
            );
        }
    }
}
