//! `cargo xtask systems`: installs the npm package into the sites of `e2e/systems/`, builds each for production, and uses the
//! result in Chromium.

use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::{browser, package, page, tools};

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let chosen: Vec<&str> = flags
        .get_many::<String>("name")
        .unwrap_or_default()
        .map(String::as_str)
        .collect();
    let folder = process::root().join("e2e/systems");
    if let Some(name) = chosen.iter().find(|name| !folder.join(name).is_dir()) {
        return Err(format!(
            "unknown system `{name}`: use the name of a folder in e2e/systems"
        ));
    }
    // Some systems also build with an older Node.js.
    if chosen.is_empty() {
        tools::require(&[&tools::NODE_24])?;
    }
    tools::require(&[tools::FOR_PAGE, tools::FOR_CHROMIUM].concat())?;
    page::build()?;
    package::make(None)?;
    process::run(
        browser::command("systems", "about 4 minutes for all systems")?.env("PLAYGROUND_SYSTEMS", chosen.join(" ")),
    )
}
