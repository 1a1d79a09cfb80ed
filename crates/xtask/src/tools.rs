//! The tools that the commands need, with pinned versions, and their installation.
//!
//! Missing tools are announced and installed. If that fails, the error tells the user how to install
//! the tool by hand. This file lists the tools, `install` checks and installs them, and each other module
//! handles one kind of tool.
//!
//! The user's own programs stay as they are: tools go into a cache folder of this project, and npm packages
//! into the repository. Only root on Debian or Ubuntu gets system packages.

mod apt;
mod browsers;
mod crates;
mod font;
mod install;
mod node;
mod npm;
mod rustup;

use std::ffi::OsString;
use std::process::Command;

use crate::process;
use apt::Package;
use crates::Program;
pub(crate) use install::{Missing, install, require};
use node::Node;
use npm::Folder;
use rustup::{Component, RustTarget};

pub(crate) struct Tool {
    /// Includes the version if it is pinned.
    name: &'static str,
    purpose: &'static str,
    source: Source,
}

/// Where a tool comes from, which decides how it is detected and installed.
enum Source {
    Target(RustTarget),
    Component(Component),
    /// A program that `cargo install` builds.
    Program(Program),
    /// The npm packages of one of the repository's folders.
    Folder(Folder),
    /// A Debian or Ubuntu package.
    Package(Package),
    /// A browser's package, and Playwright's name for that browser.
    Browser(Package, &'static str),
    /// A font's package, and a fontconfig pattern. Any font that matches the pattern will do.
    Font(Package, &'static str),
    Node(Node),
    /// Python with `venv`, which Debian ships separately; this is the package to install.
    Python(Package),
}

pub(crate) const NODE: Tool = Tool {
    name: "Node.js 20.19 or later",
    purpose: "runs the build's scripts and the tests",
    source: Source::Node(Node { oldest: [20, 19] }),
};

pub(crate) const NODE_24: Tool = Tool {
    name: "Node.js 24 or later",
    source: Source::Node(Node { oldest: [24, 0] }),
    ..NODE
};

pub(crate) const WASM_TARGET: Tool = Tool {
    name: "the Rust target wasm32-unknown-unknown",
    purpose: "the page is compiled to WebAssembly",
    source: Source::Target(RustTarget("wasm32-unknown-unknown")),
};

pub(crate) const BARE_METAL_TARGET: Tool = Tool {
    name: "the Rust target thumbv7em-none-eabihf",
    purpose: "raft-core must build without the standard library",
    source: Source::Target(RustTarget("thumbv7em-none-eabihf")),
};

pub(crate) const RUSTFMT: Tool = Tool {
    name: "rustfmt",
    purpose: "checks formatting",
    source: Source::Component(Component("rustfmt")),
};

pub(crate) const CLIPPY: Tool = Tool {
    name: "clippy",
    purpose: "catches common mistakes",
    source: Source::Component(Component("clippy")),
};

pub(crate) const TRUNK: Tool = Tool {
    name: "Trunk 0.21.14",
    purpose: "builds the page for those who prefer it",
    source: Source::Program(Program {
        package: "trunk",
        version: "0.21.14",
        programs: &["trunk"],
        options: " --no-default-features",
        has_version_flag: true,
    }),
};

/// Must have exactly the version of the crate `wasm-bindgen` in Cargo.lock.
pub(crate) const WASM_BINDGEN: Tool = Tool {
    name: "wasm-bindgen 0.2.129",
    purpose: "Trunk needs this command",
    source: Source::Program(Program {
        package: "wasm-bindgen-cli",
        version: "0.2.129",
        programs: &["wasm-bindgen"],
        options: " --no-default-features --bin wasm-bindgen",
        has_version_flag: true,
    }),
};

pub(crate) const TYPOS: Tool = Tool {
    name: "typos 1.52.0",
    purpose: "checks spelling",
    source: Source::Program(Program {
        package: "typos-cli",
        version: "1.52.0",
        programs: &["typos"],
        options: "",
        has_version_flag: true,
    }),
};

pub(crate) const CARGO_SHEAR: Tool = Tool {
    name: "cargo-shear 1.13.0",
    purpose: "finds unused dependencies",
    source: Source::Program(Program {
        package: "cargo-shear",
        version: "1.13.0",
        programs: &["cargo-shear"],
        options: "",
        has_version_flag: false,
    }),
};

pub(crate) const CARGO_FUZZ: Tool = Tool {
    name: "cargo-fuzz 0.13.1",
    purpose: "builds and runs the fuzz target",
    source: Source::Program(Program {
        package: "cargo-fuzz",
        version: "0.13.1",
        programs: &["cargo-fuzz"],
        options: "",
        has_version_flag: true,
    }),
};

pub(crate) const MDBOOK: Tool = Tool {
    name: "mdBook 0.5.4",
    purpose: "builds a site from the manual's recipe",
    source: Source::Program(Program {
        package: "mdbook",
        version: "0.5.4",
        programs: &["mdbook"],
        options: " --no-default-features --features search",
        has_version_flag: true,
    }),
};

pub(crate) const RESVG: Tool = Tool {
    name: "resvg 0.47.0",
    purpose: "must draw a figure's image as Chromium does",
    source: Source::Program(Program {
        package: "resvg",
        version: "0.47.0",
        programs: &["resvg"],
        options: "",
        has_version_flag: true,
    }),
};

/// These npm packages are pinned by package-lock.json.
pub(crate) const JAVASCRIPT_CHECKS: Tool = Tool {
    name: "ESLint 10.17.0 with TypeScript 7.0.2",
    purpose: "check the JavaScript code; Ruff and Pyright are included for the Python code",
    source: Source::Folder(Folder(".")),
};

/// These npm packages are pinned by web/package-lock.json.
pub(crate) const WASM_OPT: Tool = Tool {
    name: "esbuild with wasm-opt 132",
    purpose: "optimize the WebAssembly, bundle the scripts and serve the page",
    source: Source::Folder(Folder("web")),
};

/// These npm packages are pinned by e2e/package-lock.json.
pub(crate) const BROWSER_TESTS: Tool = Tool {
    name: "Playwright 1.64.1 with axe",
    purpose: "drives the browsers and checks the page's accessibility",
    source: Source::Folder(Folder("e2e")),
};

/// These npm packages are pinned by e2e/package/package-lock.json.
pub(crate) const PACKAGE_TESTS: Tool = Tool {
    name: "Vite with React and Preact",
    purpose: "used to test the npm package in an app",
    source: Source::Folder(Folder("e2e/package")),
};

pub(crate) const CHROMIUM: Tool = Tool {
    name: "Chromium",
    purpose: "used to test the page",
    source: Source::Browser(
        Package {
            // The first has no browser UI, and runs the tests about 20% faster.
            names: &["chromium-headless-shell", "chromium", "chromium-browser"],
            programs: &[
                "chromium-headless-shell",
                "chromium",
                "chromium-browser",
                "google-chrome",
                "/Applications/Chromium.app/Contents/MacOS/Chromium",
                "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
                "C:/Program Files/Google/Chrome/Application/chrome",
                "C:/Program Files (x86)/Microsoft/Edge/Application/msedge",
            ],
            variable: Some("PLAYGROUND_CHROMIUM"),
        },
        "chromium",
    ),
};

pub(crate) const FIREFOX: Tool = Tool {
    name: "Firefox",
    purpose: "used to test the page",
    source: Source::Browser(
        Package {
            names: &["firefox-esr", "firefox"],
            programs: &[
                // If both are installed, the first is newer.
                "firefox",
                "firefox-esr",
                "/Applications/Firefox.app/Contents/MacOS/firefox",
                "C:/Program Files/Mozilla Firefox/firefox",
            ],
            variable: Some("PLAYGROUND_FIREFOX"),
        },
        "firefox",
    ),
};

#[cfg(target_os = "linux")]
pub(crate) const WEBKIT: Tool = Tool {
    name: "WebKit",
    purpose: "used to test the page in the iPhone's browser engine",
    source: Source::Package(Package {
        names: &["webkit2gtk-driver", "webkitgtk-webdriver"],
        programs: &["WebKitWebDriver"],
        variable: None,
    }),
};

#[cfg(target_os = "linux")]
pub(crate) const SCREEN: Tool = Tool {
    name: "Xvfb",
    purpose: "WebKit needs a display",
    source: Source::Package(Package {
        names: &["xvfb"],
        programs: &["Xvfb"],
        variable: None,
    }),
};

pub(crate) const CHINESE_FONT: Tool = Tool {
    name: "a font with Chinese characters",
    purpose: "needed for the Chinese version of the page",
    source: Source::Font(NOTO_CJK_PACKAGE, ":lang=zh-cn"),
};

pub(crate) const NOTO_SANS_CJK: Tool = Tool {
    name: "the font Noto Sans CJK",
    purpose: "used for Chinese text in the committed pictures",
    source: Source::Font(NOTO_CJK_PACKAGE, "Noto Sans CJK SC"),
};

const NOTO_CJK_PACKAGE: Package = Package {
    names: &["fonts-noto-cjk"],
    programs: &[],
    variable: None,
};

pub(crate) const DEJAVU_SANS: Tool = Tool {
    name: "the font DejaVu Sans",
    purpose: "the system's font in the committed pictures",
    source: Source::Font(
        Package {
            names: &["fonts-dejavu-core"],
            programs: &[],
            variable: None,
        },
        "DejaVu Sans",
    ),
};

pub(crate) const LIBERATION_SANS: Tool = Tool {
    name: "the font Liberation Sans",
    purpose: "stands in for Helvetica and Arial in the committed pictures",
    source: Source::Font(
        Package {
            names: &["fonts-liberation"],
            programs: &[],
            variable: None,
        },
        "Liberation Sans",
    ),
};

pub(crate) const GIT: Tool = Tool {
    name: "git",
    purpose: "used to test installing the npm package from a repository",
    source: Source::Package(Package {
        names: &["git"],
        programs: &["git"],
        variable: None,
    }),
};

pub(crate) const PROTOC: Tool = Tool {
    name: "the protobuf compiler",
    purpose: "needed to build the `raft` crate for the benchmark",
    source: Source::Package(Package {
        names: &["protobuf-compiler"],
        programs: &["protoc"],
        variable: Some("PROTOC"),
    }),
};

pub(crate) const HUGO: Tool = Tool {
    name: "Hugo",
    purpose: "builds a site from the manual's recipe",
    source: Source::Package(Package {
        names: &["hugo"],
        programs: &["hugo"],
        variable: None,
    }),
};

pub(crate) const PYTHON_VENV: Tool = Tool {
    name: "Python 3 with venv",
    purpose: "runs MkDocs and Sphinx",
    source: Source::Python(Package {
        names: &["python3-venv"],
        programs: &[],
        variable: None,
    }),
};

pub(crate) const RSVG: Tool = Tool {
    name: "rsvg-convert",
    purpose: "must draw a figure's image as Chromium does",
    source: Source::Package(Package {
        names: &["librsvg2-bin"],
        programs: &["rsvg-convert"],
        variable: None,
    }),
};

/// The tools that build the page.
pub(crate) const FOR_PAGE: &[&Tool] = &[&NODE, &WASM_TARGET, &WASM_OPT];

/// The tools that run the page in Chromium. Playwright must come before a browser, because it is used to try the
/// browser out.
pub(crate) const FOR_CHROMIUM: &[&Tool] = &[&BROWSER_TESTS, &CHROMIUM];

/// The search path, with the installed tools first.
pub(crate) fn path() -> OsString {
    let ours = [
        &TRUNK,
        &WASM_BINDGEN,
        &TYPOS,
        &CARGO_SHEAR,
        &CARGO_FUZZ,
        &MDBOOK,
        &RESVG,
        &WASM_OPT,
        &BROWSER_TESTS,
    ];
    let ours = ours.iter().filter_map(|tool| match &tool.source {
        Source::Program(program) => Some(program.folder()),
        Source::Folder(folder) => Some(folder.programs()),
        _ => None,
    });
    let theirs = process::path();
    let folders = ours.chain(std::env::split_paths(&theirs));
    // Fails only if the name of a folder contains the separator; such a folder cannot be on a search path.
    std::env::join_paths(folders).unwrap_or(theirs)
}

/// Runs a script of `e2e/package.json`, and tells it where the browsers are.
pub(crate) fn e2e_script(name: &str) -> Result<Command, String> {
    let mut command = process::npm("e2e", &format!("run --silent {name}"));
    for browser in [&CHROMIUM, &FIREFOX] {
        if let Source::Browser(package, _) = &browser.source {
            browsers::locate(package, &mut command)?;
        }
    }
    Ok(command)
}

/// Whether the output of `--version` contains exactly this version.
fn names_version(text: &str, version: &str) -> bool {
    text.split_whitespace()
        .any(|word| word.trim_start_matches('v') == version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_must_match_exactly() {
        assert!(names_version("trunk 0.21.14\n", "0.21.14"));
        assert!(names_version("wasm-opt version 132 (version_132)", "132"));
        assert!(names_version("typos-cli v1.52.0", "1.52.0"));
        assert!(!names_version("trunk 0.21.140", "0.21.14"));
        assert!(!names_version("trunk 0.21.1", "0.21.14"));
        assert!(!names_version("", "0.21.14"));
    }

    #[test]
    fn missing_tool_is_named_with_the_command_that_installs_it() {
        let text = BROWSER_TESTS.missing("npm is not there".to_owned()).to_string();
        assert!(
            text.contains("needs Playwright 1.64.1 with axe (npm is not there)"),
            "{text}"
        );
        assert!(text.contains("cd e2e && npm ci"), "{text}");
        assert!(CHROMIUM.by_hand().contains("PLAYGROUND_CHROMIUM"));
        assert!(TRUNK.by_hand().contains("cargo install trunk --version 0.21.14"));
    }

    #[test]
    fn failed_installation_is_an_error() {
        let folder = Folder("no-such-folder");
        assert!(!folder.is_ready());
        assert!(
            folder
                .install()
                .is_err_and(|reason| reason.contains("package-lock.json"))
        );
    }

    /// Trunk downloads another wasm-bindgen, or refuses, when the two differ.
    #[test]
    fn wasm_bindgen_version_matches_the_lock_file() {
        let lock = read("Cargo.lock");
        let Source::Program(program) = &WASM_BINDGEN.source else {
            unreachable!()
        };
        let version = program.version;
        let entry = format!("name = \"wasm-bindgen\"\nversion = \"{version}\"\n");
        assert!(lock.contains(&entry), "Cargo.lock does not have wasm-bindgen {version}");
    }

    #[test]
    fn wasm_opt_version_matches_package_json() {
        assert!(read("web/package.json").contains("\"binaryen\": \"132.0.0\""));
        assert!(WASM_OPT.name.ends_with(" 132"));
    }

    #[test]
    fn playwright_version_matches_package_json() {
        let package = read("e2e/package.json");
        assert!(package.contains("\"@playwright/test\": \"1.64.1\""));
        assert!(BROWSER_TESTS.name.contains(" 1.64.1 "));
    }

    #[test]
    fn eslint_and_typescript_versions_match_package_json() {
        let package = read("package.json");
        assert!(package.contains("\"eslint\": \"10.17.0\""));
        assert!(package.contains("\"typescript\": \"7.0.2\""));
        assert_eq!(JAVASCRIPT_CHECKS.name, "ESLint 10.17.0 with TypeScript 7.0.2");
    }

    fn read(file: &str) -> String {
        let text = std::fs::read_to_string(process::root().join(file));
        text.expect("a file of the repository").replace("\r\n", "\n")
    }
}
