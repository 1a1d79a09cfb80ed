//! What `cargo xtask play` prints.

#[path = "../examples/play/report.rs"]
#[allow(dead_code, reason = "the command uses the rest")]
mod report;

use playground_session::view::presentation;
use playground_text::{Lang, Locale};
use raft_scenario::Scenario;

#[test]
fn the_report_uses_the_authors_names_and_says_which_message_was_sent() {
    let script = "version: 2\ntitle: Trees\nservers: 3\nnames: oak, elm, ash\n\
                  at 0 ms: time out oak\n\
                  at 100 ms: crash elm\n\
                  +100 ms: expect ash leads";
    let scenario = Scenario::parse(script).unwrap();
    let play = scenario.play();
    let locale = Locale {
        lang: Lang::En,
        names: presentation(&scenario).unwrap().names,
    };
    let mut out = String::new();
    report::events(&play, locale, &mut out);
    report::end(&scenario, &play, locale, &mut out);
    out += &report::failures("trees.raft", &play, &[], locale);
    for expected in [
        "ash votes for oak in term 1",
        "ash votes for oak · arrived",
        "oak sends elm a heartbeat · the receiver was down",
        "elm: down",
        "ash follows oak in term 1",
    ] {
        assert!(out.contains(expected), "{expected}: {out}");
    }
    for unexpected in ["S1", "S2", "S3", "sent a message", "received a message"] {
        assert!(!out.contains(unexpected), "{unexpected}: {out}");
    }
}
