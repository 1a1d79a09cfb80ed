//! The transcripts of the core describe each decision as the page does. `UPDATE_GOLDENFILES=1` rewrites them.

#[path = "../../raft-core/tests/script/mod.rs"]
#[allow(dead_code, unused_imports, reason = "the tests of the core use the rest")]
mod script;
#[path = "../../raft-core/tests/server/mod.rs"]
mod server;

use raft_playground::view::report::Decision;

#[test]
fn transcripts_have_the_words_of_the_page() {
    let mut player = script::Player::default();
    player.describe = Some(|server, reason, rule| Decision::of(server, reason).without(rule).to_string());
    for file in std::fs::read_dir("../raft-core/tests/transcripts").unwrap() {
        goldenscript::run(&mut player, file.unwrap().path()).unwrap();
    }
}
