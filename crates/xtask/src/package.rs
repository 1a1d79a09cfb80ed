//! `cargo xtask package`: makes the folder of the npm package `raft-playground`.
//!
//! It has the whole page, for sites that serve its folder; the program once more as scripts, for bundlers; and what is in
//! `web/npm/`: the manifest, the types and a README.

use base64::prelude::{BASE64_STANDARD, Engine};

use crate::args::Flags;
use crate::experiments;
use crate::files::{self, Files};
use crate::page;
use crate::process::{self, Outcome};
use crate::say;
use crate::tools;

/// Stands in the manifest for the version of the workspace.
const VERSION: &str = "0.0.0";

/// Stands in the scripts for the address of the page to which links lead, see `web/element/folder.js`.
pub(crate) const PAGE: &str = "\"<page>\"";

/// Tells bundlers to leave an import alone.
const NOT_BUNDLED: &str = "/* @vite-ignore */ /* webpackIgnore: true */ ";

pub(crate) fn run(flags: &Flags) -> Outcome {
    tools::require(tools::FOR_PAGE)?;
    page::build()?;
    make(flags.get_one::<String>("page").map(String::as_str))?;
    say::line(
        "\nThe package is in target/npm.\n\
         To make one file of it: npm pack ./target/npm\n\
         To publish it: npm publish ./target/npm",
    );
    Ok(())
}

/// Makes the folder from the built page. Links lead to the page at this address.
pub(crate) fn make(address: Option<&str>) -> Outcome {
    let mut files = files::read(&page::dist_folder())?;
    files.extend(packed_programs(&files));
    let names: Vec<String> = files.keys().cloned().collect();
    for (_, script) in files.iter_mut().filter(|(name, _)| name.ends_with(".js")) {
        let mut text = with_marked_imports(&with_fixed_imports(&String::from_utf8_lossy(script), &names));
        if let Some(address) = address {
            text = text.replace(PAGE, &format!("{address:?}"));
        }
        *script = text.into_bytes();
    }
    for (name, content) in files::read(&process::root().join("web/npm"))? {
        let text = String::from_utf8_lossy(&content).replace(VERSION, env!("CARGO_PKG_VERSION"));
        files.insert(name, text.into_bytes());
    }
    files::write(&process::root().join("target/npm"), &files)
}

/// Each WebAssembly file of the playground as a script, which `fetchProgram` in `web/element/program.js` unpacks.
pub(crate) fn packed_programs(page: &Files) -> Files {
    let programs = page
        .iter()
        .filter(|(name, _)| name.ends_with(".wasm") && *name != experiments::PROGRAM);
    programs.map(|(name, program)| packed(name, program)).collect()
}

/// The name and the content of the script for one WebAssembly file.
pub(crate) fn packed(name: &str, program: &[u8]) -> (String, Vec<u8>) {
    let script = format!("export default \"{}\";\n", BASE64_STANDARD.encode(files::gzip(program)));
    (format!("packed.{name}.js"), script.into_bytes())
}

/// Marks the imports of addresses that only the browser knows.
fn with_marked_imports(script: &str) -> String {
    let marked = script.replace("import(", &format!("import({NOT_BUNDLED}"));
    marked.replace(&format!("{NOT_BUNDLED}\""), "\"")
}

/// Replaces each import of a file whose name depends on a variable by imports of all such files: in packages, bundlers
/// find only fixed names.
///
/// ``import(`./text.${lang}.js`)`` becomes `({"en": () => import("./text.en.js"), …})[lang]()`.
fn with_fixed_imports(script: &str, files: &[String]) -> String {
    let (start, end) = ("import(`./", "`)");
    let mut parts = script.split(start);
    let mut fixed = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let import = part.split_once(end).and_then(|(name, rest)| {
            let (before, name) = name.split_once("${")?;
            let (variable, after) = name.split_once('}')?;
            Some((before, variable, after, rest))
        });
        let Some((before, variable, after, rest)) = import else {
            fixed += start;
            fixed += part;
            continue;
        };
        let values = files
            .iter()
            .filter_map(|name| name.strip_prefix(before)?.strip_suffix(after));
        let imports = values.map(|value| format!("{value:?}: () => import(\"./{before}{value}{after}\")"));
        let imports: Vec<String> = imports.collect();
        fixed += &format!("({{{}}})[{variable}](){rest}", imports.join(", "));
    }
    fixed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_get_fixed_names() {
        let names = ["text.en.js", "text.zh.js", "web.js"];
        let files = names.map(str::to_owned);
        let check = |script: &str, expected: &str| assert_eq!(with_fixed_imports(script, &files), expected);
        check(
            "a = import(`./text.${lang}.js`).then(b);",
            r#"a = ({"en": () => import("./text.en.js"), "zh": () => import("./text.zh.js")})[lang]().then(b);"#,
        );
        check("import(\"./web.js\")", "import(\"./web.js\")");
        check("import(`./web.js`)", "import(`./web.js`)");
    }

    #[test]
    fn bundlers_leave_computed_addresses_alone() {
        let marked = with_marked_imports(r#"import("./web.js"), import(a + b)"#);
        assert_eq!(marked, format!(r#"import("./web.js"), import({NOT_BUNDLED}a + b)"#));
    }

    #[test]
    fn the_element_finds_its_page_as_expected() {
        let script = std::fs::read_to_string(process::root().join("web/element/folder.js"));
        assert!(script.expect("the repository").contains(PAGE));
    }
}
