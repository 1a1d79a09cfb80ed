//! The whole playground in one file, which needs no web server: programs, texts and examples are inside.
//!
//! esbuild joins the scripts. The programs stand in them compressed, as in any bundle.

use crate::files::{self, Files};
use crate::notices;
use crate::package::{PAGE, packed_programs};
use crate::process;
use crate::tools;

/// The name of the file.
pub(crate) const NAME: &str = "raft-playground.html";

/// Stands in the page for the joined scripts.
const SCRIPT: &str = "<script src=\"main.js\"></script>";

/// Makes the file from those of the built page.
pub(crate) fn make(page: &Files) -> Result<Vec<u8>, String> {
    let folder = process::root().join("target/one-file");
    let mut parts: Files = page.clone();
    parts.retain(|name, _| name.ends_with(".js"));
    for script in parts.values_mut() {
        // Links lead to this file.
        let text = String::from_utf8_lossy(script).replace(PAGE, "location.pathname");
        *script = text.into_bytes();
    }
    parts.extend(packed_programs(page));
    parts.extend(files::read(&process::root().join("web/one-file"))?);
    files::write(&folder, &parts)?;
    let mut esbuild = process::script("esbuild");
    esbuild.env("PATH", tools::path()).current_dir(&folder).args([
        "main.js",
        "--bundle",
        "--minify",
        "--charset=utf8",
        "--log-level=error",
        "--define:import.meta.url=location.href",
    ]);
    let script = process::read(esbuild)?;
    let licences = page.get(notices::FILE).ok_or("the page has no licences")?;
    let text = |name: &str| String::from_utf8_lossy(&parts[name]).into_owned();
    let html = text(NAME).replace(SCRIPT, &format!("<script>{script}</script>"));
    // An arrow would end the comment.
    let licences = String::from_utf8_lossy(licences).replace("-->", "--&gt;");
    Ok(format!("{html}<!--\n{licences}\n-->\n").into_bytes())
}
