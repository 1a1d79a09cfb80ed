//! Does the work of `wasm-bindgen --target web`: turns `web.wasm` into `web_bg.wasm` and its script, `web.js`.
//!
//! The `wasm-bindgen` command takes several times as long to compile, because it comes with a test runner and a web
//! server.

use std::error::Error;
use std::path::PathBuf;

use clap::{Arg, Command, value_parser};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let path_arg = |name| Arg::new(name).required(true).value_parser(value_parser!(PathBuf));
    let matches = Command::new("playground-bindings")
        .arg(path_arg("PROGRAM").help("The WebAssembly file that cargo has built"))
        .arg(path_arg("FOLDER").help("The folder to write to"))
        .get_matches();
    let path = |name| matches.get_one::<PathBuf>(name).expect("clap requires it");
    Bindgen::new()
        .input_path(path("PROGRAM"))
        .web(true)?
        // The command's default, so that Trunk builds the same script.
        .omit_default_module_path(false)
        .generate(path("FOLDER"))?;
    Ok(())
}
