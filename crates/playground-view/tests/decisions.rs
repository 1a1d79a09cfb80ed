//! `decisions.txt` shows each kind of reason that the built-in scenarios produce, with its wording.
//! `UPDATE_GOLDENFILES=1` rewrites it.

use std::collections::BTreeMap;
use std::fs;

use playground_view::report::Decision;
use raft_scenario::included;
use raft_sim::{EventKind, Replayer};

const FILE: &str = "tests/decisions.txt";

#[test]
fn each_kind_of_decision_is_worded_with_its_own_numbers() {
    let mut by_kind = BTreeMap::new();
    for scenario in included::all() {
        let play = scenario.scenario().play();
        let mut events = Vec::new();
        Replayer::new(&play.recording).advance_to(play.end.at, &play.recording, &mut events);
        for event in events {
            if let (Some(server), EventKind::Because(reason)) = (event.server, event.kind) {
                let kind = format!("{reason:?}").replace(char::is_numeric, "");
                let worded = || format!("{reason:?}\n    {}\n", Decision::of(server, &reason));
                by_kind.entry(kind).or_insert_with(worded);
            }
        }
    }
    let text: String = by_kind.into_values().collect();
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(FILE, &text).unwrap();
    }
    assert_eq!(text, fs::read_to_string(FILE).unwrap().replace('\r', ""));
}
