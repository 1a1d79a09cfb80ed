//! The whole playground in one file, which needs no web server: programs, texts and examples are inside.
//!
//! esbuild bundles the scripts. The WebAssembly programs are embedded in compressed form, as in any bundle.

use std::fs;

use crate::files::{self, Files};
use crate::notices;
use crate::package::{PAGE, packed_programs};
use crate::process;
use crate::tools;

/// The name of the file.
pub(crate) const NAME: &str = "raft-playground.html";

/// The page's placeholder for the bundled scripts.
const SCRIPT: &str = "<script src=\"main.js\"></script>";

/// The tutorial's equivalent bundle, which it loads as a script when opened from disk.
pub(crate) const FOR_TUTORIAL: &str = "learn-from-disk.js";

/// Builds the single HTML file from the files of the built page.
pub(crate) fn make(page: &Files) -> Result<Vec<u8>, String> {
    // The links that users share point back to the HTML file itself.
    let script = bundle(page, "main.js", "location.pathname")?;
    let licences = page.get(notices::FILE).ok_or("the page has no license file")?;
    let html = fs::read_to_string(process::root().join("web/one-file").join(NAME));
    let html = html.map_err(|error| format!("{NAME}: {error}"))?;
    let html = html.replace(SCRIPT, &format!("<script>{script}</script>"));
    // `-->` would end the HTML comment.
    let licences = String::from_utf8_lossy(licences).replace("-->", "--&gt;");
    Ok(format!("{html}<!--\n{licences}\n-->\n").into_bytes())
}

pub(crate) fn make_for_tutorial(page: &Files) -> Result<Vec<u8>, String> {
    bundle(page, "tutorial.js", &format!("{NAME:?}")).map(String::into_bytes)
}

/// Bundles a script in `web/one-file/` with its imports. `address` is a JavaScript expression for the URL that shared
/// links point to.
fn bundle(page: &Files, entry_point: &str, address: &str) -> Result<String, String> {
    let folder = process::root().join("target/one-file");
    let mut parts: Files = page.clone();
    parts.retain(|name, _| name.ends_with(".js"));
    for script in parts.values_mut() {
        *script = String::from_utf8_lossy(script).replace(PAGE, address).into_bytes();
    }
    parts.extend(packed_programs(page));
    parts.extend(files::read(&process::root().join("web/one-file"))?);
    files::write(&folder, &parts)?;

    let mut esbuild = process::script("esbuild");
    esbuild.env("PATH", tools::path()).current_dir(&folder).args([
        entry_point,
        "--bundle",
        "--minify",
        "--charset=utf8",
        // Old browsers must be able to parse the script, to learn that they are unsupported.
        "--target=es2017",
        "--supported:dynamic-import=true",
        "--log-level=error",
        "--define:import.meta.url=location.href",
    ]);
    process::read(esbuild)
}
