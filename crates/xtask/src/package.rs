//! `cargo xtask package`: makes the folder of the npm package `raft-playground`. It contains:
//!
//! - the built page, for sites that serve the package's folder;
//! - a copy of each WebAssembly file as a script, for bundlers;
//! - the manifest, the types and the README from `web/npm/`.

use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};

use crate::files::{self, Files};
use crate::flags::Flags;
use crate::page;
use crate::process::{self, TaskResult};
use crate::say;
use crate::tools;

/// The manifest's placeholder for the workspace version.
const VERSION_PLACEHOLDER: &str = "0.0.0";

/// The scripts' placeholder for the URL that links point to; see `web/element/sharing/links.js`.
pub(crate) const PAGE: &str = "\"<page>\"";

/// Tells bundlers to leave an import alone.
const NOT_BUNDLED: &str = "/* @vite-ignore */ /* webpackIgnore: true */ ";

pub(crate) fn run(flags: &Flags) -> TaskResult {
    if !flags.get_flag("no-build") {
        tools::require(tools::FOR_PAGE)?;
        page::build()?;
    }
    make(
        &page::dist_folder(),
        flags.get_one::<String>("page").map(String::as_str),
    )?;
    say::line(
        "\nThe package is in target/npm.\nTo pack it into a tarball: npm pack ./target/npm\nTo publish it: npm \
         publish ./target/npm",
    );
    Ok(())
}

/// Makes the folder from the page in `built`. Links lead to the page at `address`.
pub(crate) fn make(built: &Path, address: Option<&str>) -> TaskResult {
    let mut files = files::read(built)?;
    // Link previews only work on a site that knows its address.
    files.retain(|name, _| !name.starts_with("preview-"));
    files.extend(packed_programs(&files));
    for (_, script) in files.iter_mut().filter(|(name, _)| name.ends_with(".js")) {
        let mut text = with_marked_imports(&String::from_utf8_lossy(script));
        if let Some(address) = address {
            text = text.replace(PAGE, &format!("{address:?}"));
        }
        *script = text.into_bytes();
    }
    for (name, content) in files::read(&process::root().join("web/npm"))? {
        let text = String::from_utf8_lossy(&content).replace(VERSION_PLACEHOLDER, env!("CARGO_PKG_VERSION"));
        files.insert(name, text.into_bytes());
    }
    files::write(&process::root().join("target/npm"), &files)
}

/// Each WebAssembly file as a script, which `fetchWasm` in `web/element/loading/loader.js` unpacks.
pub(crate) fn packed_programs(page: &Files) -> Files {
    let pack = |(name, program): (&String, &Vec<u8>)| {
        let script = format!("export default \"{}\";\n", BASE64_STANDARD.encode(files::gzip(program)));
        (format!("packed.{name}.js"), script.into_bytes())
    };
    page.iter()
        .filter(|(name, _)| name.ends_with(".wasm"))
        .map(pack)
        .collect()
}

/// Marks imports of run-time URLs, so that bundlers leave them alone.
fn with_marked_imports(script: &str) -> String {
    // Mark every `import(`, and then unmark those whose argument is a string literal.
    let marked = script.replace("import(", &format!("import({NOT_BUNDLED}"));
    marked.replace(&format!("{NOT_BUNDLED}\""), "\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bundlers_leave_computed_addresses_alone() {
        let marked = with_marked_imports(r#"import("./web.js"), import(a + b)"#);
        assert_eq!(marked, format!(r#"import("./web.js"), import({NOT_BUNDLED}a + b)"#));
    }

    #[test]
    fn the_element_finds_its_page_as_expected() {
        let script = std::fs::read_to_string(process::root().join("web/element/sharing/links.js"));
        assert!(script.expect("the repository").contains(PAGE));
    }
}
