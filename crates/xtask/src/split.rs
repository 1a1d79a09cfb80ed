//! Splits the program into a file for the first frame, and files that the page loads later.
//!
//! `web/src/app/late.rs` defines what is loaded later. The program must be split between cargo and wasm-bindgen, but Trunk
//! has no hook there. So this starts again from the output of cargo, and replaces the files that Trunk has produced.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::page;
use crate::process::{self, Outcome};
use crate::short_names;
use crate::tools;

/// The options of wasm-opt. In the last two, code that looks alike comes to stand together, which compresses better.
pub(crate) const WASM_OPT: [&str; 4] = ["-Oz", "--low-memory-unused", "--dealign", "--reorder-functions-by-name"];

/// The file for the first frame.
pub(crate) const FIRST_FILE: &str = "web_bg.wasm";

/// The script of the program, by wasm-bindgen.
pub(crate) const SCRIPT: &str = "web.js";

/// The script that loads the other files.
pub(crate) const LOADER: &str = "__wasm_split.js";

/// Fails if the server sends the file with a wrong MIME type. The program itself also starts without the right type, so
/// the other files must load too.
const STREAMING_LOAD: &str = "WebAssembly.instantiateStreaming(src, imports)";
const PLAIN_LOAD: &str = "WebAssembly.instantiate(await (await src).arrayBuffer(), imports)";

/// Makes the script of the element load each file of the program: only that knows where they are.
const START: &str = r#"
export let fetchProgram;
export function start(fetch) {
    fetchProgram = fetch;
    return __wbg_init({ module_or_path: fetch("web_bg.wasm") });
}
"#;

/// Writes both files and their scripts into `page`, the folder of the page.
pub(crate) fn split_program(page: &Path) -> Outcome {
    let parts = folder_with_names();
    let problem = |error| format!("cannot divide the program: {error}");
    // Files of an earlier build may have other names.
    if parts.exists() {
        fs::remove_dir_all(&parts).map_err(problem)?;
    }
    run(
        process::program("wasm-split-cli"),
        [&built()?, &parts],
        &["--target", "web", "--out-name", "web"],
    )?;
    let bindings = ["--target", "web", "--keep-lld-exports", "--no-typescript", "--out-dir"];
    run(
        process::program("wasm-bindgen"),
        [&parts.join("web.wasm")],
        &[&bindings[..], &[&page.to_string_lossy()]].concat(),
    )?;
    let (program, script) = (page.join(FIRST_FILE), page.join(SCRIPT));
    let (shortened, renamed) = short_names::shorten(
        &fs::read(&program).map_err(problem)?,
        &fs::read_to_string(&script).map_err(problem)?,
    )?;
    fs::write(program, shortened).map_err(problem)?;
    let renamed = replaced(SCRIPT, &renamed, "new URL('web_bg.wasm', import.meta.url)", "undefined")?;
    fs::write(script, renamed + START).map_err(problem)?;
    let loader = fs::read_to_string(parts.join(LOADER)).map_err(problem)?;
    let changes = [
        (STREAMING_LOAD, PLAIN_LOAD),
        ("import { initSync }", "import { initSync, fetchProgram }"),
        ("fetch(new URL(\"./", "fetchProgram(\""),
        (", import.meta.url))", ")"),
    ];
    let loader = changes
        .into_iter()
        .try_fold(loader, |loader, (old, new)| replaced(LOADER, &loader, old, new))?;
    fs::write(page.join(LOADER), loader).map_err(problem)?;
    fs::rename(page.join(FIRST_FILE), parts.join(FIRST_FILE)).map_err(problem)?;
    fs::remove_file(parts.join("web.wasm")).map_err(problem)?;
    let finish = |file: String| {
        let named = parts.join(&file);
        if !page::is_quick() {
            run(
                process::script("wasm-opt"),
                [&named],
                &[&WASM_OPT[..], &["-g", "-o", &named.to_string_lossy()]].concat(),
            )?;
        }
        let program = fs::read(&named).map_err(problem)?;
        fs::write(page.join(file), without_names(&program)?).map_err(problem)
    };
    // Side by side, because wasm-opt spends much of its time on one core.
    let files = program_files().map_err(problem)?;
    std::thread::scope(|scope| {
        let jobs: Vec<_> = files.into_iter().map(|file| scope.spawn(|| finish(file))).collect();
        jobs.into_iter()
            .try_for_each(|job| job.join().expect("a failure is an error, not a panic"))
    })
}

/// Changes a script that a tool has written.
fn replaced(name: &str, script: &str, old: &str, new: &str) -> Result<String, String> {
    match script.contains(old) {
        true => Ok(script.replace(old, new)),
        false => Err(format!("{name} has no `{old}`: has the tool that writes it changed?")),
    }
}

/// The files of the last build with function names, which `cargo xtask size` needs.
pub(crate) fn folder_with_names() -> PathBuf {
    process::root().join("target/page-with-names")
}

/// The names of all parts of the program, in order. Code that several later files share has a file of its own.
pub(crate) fn program_files() -> std::io::Result<Vec<String>> {
    let names = fs::read_dir(folder_with_names())?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut names = names.collect::<std::io::Result<Vec<_>>>()?;
    names.retain(|name| name.ends_with(".wasm"));
    names.sort();
    Ok(names)
}

/// The files that a page needs so that time runs, by the comment that the tool writes at each: `/* engine, late */`.
pub(crate) fn engine_files() -> std::io::Result<Vec<String>> {
    let loader = fs::read_to_string(folder_with_names().join(LOADER))?;
    Ok(engine_files_in(&loader))
}

fn engine_files_in(loader: &str) -> Vec<String> {
    let shared = loader.split("/* ").filter_map(|part| {
        let (users, file) = part.split_once(" */")?;
        let is_needed = users.split(", ").any(|user| user == "engine");
        let name = file.split_once("\"./").filter(|_| is_needed)?.1;
        Some(name.split_once('"')?.0.to_owned())
    });
    shared.chain(["split_engine.wasm".to_owned()]).collect()
}

/// The path of the program that cargo has built for Trunk. Cargo reports it again without building.
fn built() -> Result<PathBuf, String> {
    let build = "build --quiet --profile page --locked --offline --target wasm32-unknown-unknown --package web";
    let messages = process::read(process::cargo(build).arg("--message-format=json-render-diagnostics"))?;
    // Only the message about this artifact contains such a path, in quotes.
    let built = messages.split('"').find(|word| word.ends_with("web.wasm"));
    Ok(PathBuf::from(
        built.ok_or("cargo does not say where it has put web.wasm")?,
    ))
}

fn run<const FILES: usize>(mut command: Command, files: [&PathBuf; FILES], words: &[&str]) -> Outcome {
    command.env("PATH", tools::path()).args(files).args(words);
    // It is set for Trunk, but these tools would log too much with it.
    command.env_remove("RUST_LOG");
    process::run(command)
}

/// Removes the function names, which the page does not need.
fn without_names(program: &[u8]) -> Result<Vec<u8>, String> {
    use wasmparser::{Parser, Payload};
    let mut kept = Vec::new();
    let mut end = 0;
    for part in Parser::new(0).parse_all(program) {
        let part = part.map_err(|error| format!("wasm-opt has written no program: {error}"))?;
        let section = match &part {
            Payload::Version { range, .. } => Some(range.clone()),
            part => part.as_section().map(|(_, range)| range),
        };
        let Some(section) = section else { continue };
        let section_end = section.end as usize;
        // The bytes before the content are the kind and the length of the section.
        if !matches!(&part, Payload::CustomSection(section) if section.name() == "name") {
            kept.extend_from_slice(&program[end..section_end]);
        }
        end = section_end;
    }
    Ok(kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_engine_needs_what_it_shares_with_others() {
        let loader = r#"/* engine, late */ const a = fetch(new URL("./chunk_5.wasm", import.meta.url));
            /* late, trace */ const b = fetch(new URL("./chunk_6.wasm", import.meta.url));"#;
        assert_eq!(engine_files_in(loader), ["chunk_5.wasm", "split_engine.wasm"]);
    }
}
