//! `--first-node`, with Maelstrom nodes that expect their IDs to start at `n0`.

use std::path::PathBuf;

use super::{changed, expect, folder};
use crate::exit;

const RUN: &str = "run --maelstrom --servers 3 --timeout-ms 300 --seeds 1 --jobs 1";
const RECEIVE: &str = "receive(JSON.parse(line))";
const ADVICE: &str = "Add --first-node n0.";

/// A correct node that also runs `statement` on the body of its `init` message.
fn node(name: &str, statement: &str) -> PathBuf {
    let hook =
        format!(r#"{{ const init = JSON.parse(line).body; if (init.type === "init") {statement}; {RECEIVE}; }}"#);
    let text = changed(include_str!("../../programs/maelstrom.cjs"), RECEIVE, &hook);
    folder(name, "node.cjs", &text)
}

#[test]
fn a_node_that_indexes_by_its_id_passes_with_the_suggested_flag() {
    let folder = node("indexes", "init.node_ids[init.node_id.slice(1)].length");
    let text = expect(&folder, &format!("{RUN} -- node node.cjs"), exit::FINDING, ADVICE);
    assert!(text.find("TypeError").unwrap() < text.find(ADVICE).unwrap(), "{text}");

    // The advice is translated.
    expect(
        &folder,
        &format!("{RUN} --lang zh -- node node.cjs"),
        exit::FINDING,
        "请加上 --first-node n0",
    );

    // Following the advice fixes the crash.
    let text = expect(
        &folder,
        &format!("{RUN} --first-node n0 -- node node.cjs"),
        exit::SUCCESS,
        "Nothing found",
    );
    assert!(!text.contains("not checked"), "{text}");
}

/// Without `--timeout-ms`, a probe run first measures the election timeout. A crash there is an error, not a finding.
#[test]
fn the_flag_is_suggested_if_the_probe_crashes() {
    let folder = node("needs-n0", r#"require("assert")(init.node_ids.includes("n0"))"#);
    expect(&folder, "run --maelstrom -- node node.cjs", exit::ERROR, ADVICE);
}

#[test]
fn the_flag_is_not_suggested_for_another_crash() {
    let folder = node("crashes", r#"require("assert")(init.node_id !== "n2")"#);
    let text = expect(
        &folder,
        &format!("{RUN} -- node node.cjs"),
        exit::FINDING,
        "AssertionError",
    );
    assert!(!text.contains("--first-node"), "{text}");
}

#[test]
fn the_flag_needs_maelstrom() {
    let folder = folder("no-maelstrom", "empty", "");
    expect(&folder, "run --first-node n0 -- ./node", exit::ERROR, "--maelstrom");
}
