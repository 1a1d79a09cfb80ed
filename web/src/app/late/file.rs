//! The boundaries between the WebAssembly files.

// The macro declares functions of the later files as foreign functions and calls them. This is safe because
// `wasm-split-cli` splits the program after it was compiled as a whole, so both sides agree on the types.
#![allow(unsafe_code)]

use raft_playground::session::Session;
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use yew::html::Scope;

use super::{Second, TraceView};
use crate::app::job::Worker;
use crate::app::snapshot::snapshot;
use crate::app::{App, links, phrases, practice, script, traces};
use crate::guide::trace;
use crate::page::painter::Painter;
use crate::page::{late_parts, style};
use crate::ring::legend;

/// Loads the second file, unless it is loaded, and returns its entry points. The file contains all code that only this
/// function reaches.
#[wasm_split(late, fallible)]
pub(super) fn second() -> Result<Second, SplitLoaderError> {
    Ok(Second {
        install,
        part: late_parts::loaded,
        code: Session::code,
        snapshot,
        still_motion: Painter::still,
        examples: App::handle_examples,
        report: App::report,
        arrange: App::arrange,
        open: links::open,
        add_signs: legend::add,
        latest_messages: Session::latest_messages,
        lacks_referee: practice::lacks_referee,
        proof: Session::proof,
        ask: super::load_and_answer,
        options: Session::options,
        keep_options: App::keep_options,
    })
}

/// Loads the code that lets time run, and returns what enables it.
#[wasm_split(engine, fallible)]
pub(super) fn engine() -> Result<fn(), SplitLoaderError> {
    Ok(raft_playground::session::install_engine)
}

type Scripts = (fn(script::Task, Worker), fn(&Scope<App>, &phrases::Request));

/// Loads the code that reads and plays scenarios, and judges goals. Examples without goals are recordings and do not need it.
#[wasm_split(scenario, fallible)]
pub(super) fn scripts() -> Result<Scripts, SplitLoaderError> {
    raft_playground::session::install_referee();
    Ok((script::run, phrases::answer))
}

type Traces = (fn(traces::Task), TraceView);

/// Loads the code that reads, shows and writes traces, with its texts.
#[wasm_split(trace, fallible)]
pub(super) fn traces() -> Result<Traces, SplitLoaderError> {
    playground_text::install_trace();
    Ok((traces::run, trace::view))
}

fn install() {
    raft_playground::session::install_later();
    style::add_late();
}
