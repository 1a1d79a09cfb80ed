//! `cargo xtask systems`: installs the npm package into the sites of `e2e/systems/`, builds each for production as the
//! manual says, and uses the result in Chromium. A *system* is a bundler, a framework, a site generator or a
//! slide tool.

use crate::flags::Flags;
use crate::process::{self, TaskResult};
use crate::tools::Tool;
use crate::{browser, package, page, tools};

/// The tests that have no folder of their own.
const OTHERS: [&str; 2] = ["converters", "recipes"];

/// The extra tools that some systems need.
const NEEDS: [(&str, &[&Tool]); 3] = [
    ("mdbook", &[&tools::MDBOOK]),
    ("hugo", &[&tools::HUGO]),
    ("converters", &[&tools::RESVG, &tools::RSVG]),
];

pub(crate) fn run(flags: &Flags) -> TaskResult {
    let chosen: Vec<&str> = flags
        .get_many::<String>("name")
        .unwrap_or_default()
        .map(String::as_str)
        .collect();
    if let Some(name) = chosen.iter().find(|name| !is_known(name)) {
        return Err(format!(
            "unknown system `{name}`: use `converters`, `recipes` or the name of a folder in e2e/systems/apps, \
             e2e/systems/generators or e2e/systems/slides"
        ));
    }

    let is_chosen = |name| chosen.is_empty() || chosen.contains(&name);
    // Only a full run insists on Node.js 24, because some systems also build with an older version.
    if chosen.is_empty() {
        tools::require(&[&tools::NODE_24])?;
    }
    if ["mkdocs", "sphinx", "zensical"].into_iter().any(is_chosen) {
        tools::require(&[&tools::PYTHON_VENV])?;
    }
    let needs = NEEDS.into_iter().filter(|(name, _)| is_chosen(name));
    let needs: Vec<&Tool> = needs.flat_map(|(_, tools)| tools).copied().collect();
    tools::require(&[tools::FOR_PAGE, tools::FOR_CHROMIUM, &needs].concat())?;

    page::build()?;
    package::make(&page::dist_folder(), None)?;
    let mut tests = browser::command("systems")?;
    tests
        .env("PATH", tools::path())
        .env("PLAYGROUND_SYSTEMS", chosen.join(" "));
    process::run(tests)
}

fn is_known(name: &str) -> bool {
    let folder = process::root().join("e2e/systems");
    OTHERS.contains(&name)
        || ["apps", "generators", "slides"]
            .iter()
            .any(|kind| folder.join(kind).join(name).is_dir())
}
