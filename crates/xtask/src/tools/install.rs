//! Checks whether tools are ready, and installs those that are not. Each step is delegated to the tool's [`Source`].

use std::collections::BTreeSet;
use std::fmt;

use super::{NODE, Source, Tool, apt, browsers, font, path};
use crate::process::{self, TaskResult};
use crate::say;

/// A tool that could not be installed, or that does not work.
#[derive(Debug)]
pub(crate) struct Missing {
    tool: &'static str,
    reason: String,
    /// How the user can install the tool.
    by_hand: String,
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Missing { tool, reason, by_hand } = self;
        write!(f, "needs {tool} ({reason}). To get it: {by_hand}")
    }
}

/// Installs missing tools. The error names those that could not be installed.
pub(crate) fn require(tools: &[&Tool]) -> TaskResult {
    let missing = install(tools);
    if missing.is_empty() {
        return Ok(());
    }
    let lines: Vec<String> = missing
        .iter()
        .map(|missing| format!("this command {missing}"))
        .collect();
    // Indent the further lines by the width of "error: ".
    Err(lines.join("\n       "))
}

/// Installs missing tools, and returns those that could not be installed.
pub(crate) fn install(tools: &[&Tool]) -> Vec<Missing> {
    let mut seen = BTreeSet::new();
    let distinct = tools.iter().filter(|tool| seen.insert(tool.name));
    distinct.filter_map(|tool| tool.ensure().err()).collect()
}

impl Tool {
    pub(crate) fn find_in<'a>(&self, missing: &'a [Missing]) -> Option<&'a Missing> {
        missing.iter().find(|missing| missing.tool == self.name)
    }

    /// Whether it is a system package, which only root can install.
    pub(crate) fn is_from_system(&self) -> bool {
        matches!(
            self.source,
            Source::Package(_) | Source::Browser(..) | Source::Font(..) | Source::Python(_)
        )
    }

    /// Installs the tool unless it is ready. A browser is also started once, to check that Playwright can drive it.
    fn ensure(&self) -> Result<(), Missing> {
        if !self.is_ready() {
            self.install().map_err(|reason| self.missing(reason))?;
            // An interrupted installation may have left a program that does not run.
            if !self.is_ready() {
                return Err(self.missing("it was installed but does not run".to_owned()));
            }
        }
        match &self.source {
            Source::Browser(package, name) => browsers::try_out(package, name).map_err(|reason| Missing {
                by_hand: package.or_variable("update it"),
                ..self.missing(reason)
            }),
            _ => Ok(()),
        }
    }

    pub(crate) fn missing(&self, reason: String) -> Missing {
        Missing {
            tool: self.name,
            reason,
            by_hand: self.by_hand(),
        }
    }

    fn is_ready(&self) -> bool {
        match &self.source {
            Source::Target(target) => target.is_ready(),
            Source::Component(component) => component.is_ready(),
            Source::Program(program) => program.is_ready(&path()),
            Source::Folder(folder) => folder.is_ready(),
            Source::Package(package) | Source::Browser(package, _) => package.program().is_some(),
            Source::Font(package, pattern) => font::is_installed(pattern, package),
            Source::Node(node) => node.check().is_ok(),
            Source::Python(_) => {
                process::try_read(process::program("python3").args(["-c", "import ensurepip"])).is_some()
            }
        }
    }

    fn install(&self) -> TaskResult {
        let announced = |install: &dyn Fn() -> TaskResult| {
            say::step(&format!("installing {}: {}", self.name, self.purpose));
            install()
        };
        match &self.source {
            Source::Target(target) => announced(&|| target.install()),
            Source::Component(component) => announced(&|| component.install()),
            Source::Program(program) => announced(&|| program.install()),
            Source::Folder(_) if !NODE.is_ready() => Err("it needs Node.js".to_owned()),
            Source::Folder(folder) => announced(&|| folder.install()),
            Source::Package(package)
            | Source::Browser(package, _)
            | Source::Font(package, _)
            | Source::Python(package) => {
                if apt::can_install() {
                    announced(&|| package.install())
                } else {
                    Err("not installed".to_owned())
                }
            }
            // Node.js is never installed automatically. The check's error says what is wrong.
            Source::Node(node) => node.check(),
        }
    }

    /// Tells the user how to install the tool.
    pub(super) fn by_hand(&self) -> String {
        match &self.source {
            Source::Target(target) => target.by_hand(),
            Source::Component(component) => component.by_hand(),
            Source::Program(program) => program.by_hand(),
            Source::Folder(folder) => folder.by_hand(),
            Source::Package(package)
            | Source::Browser(package, _)
            | Source::Font(package, _)
            | Source::Python(package) => package.by_hand(),
            Source::Node(_) => "see https://nodejs.org".to_owned(),
        }
    }
}
