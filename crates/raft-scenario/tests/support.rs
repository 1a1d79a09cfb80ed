//! Helpers that several test files share.

use playground_text::Names;
use raft_scenario::{Play, Scenario};
use raft_sim::Timeline;

/// A title and a description in both languages. The line after them is line 5.
pub(crate) const HEAD: &str = "title: t\n标题：题\ntext: t\n说明：文\n";

/// The error for a scenario that continues [`HEAD`] with these lines, or "no error".
pub(crate) fn parse_error(rest: &str) -> String {
    let scenario = Scenario::parse_without_suggestions(&format!("{HEAD}{rest}"), Names::default());
    let Err(mut error) = scenario else {
        return "no error".to_string();
    };
    // These lists are long, and `suggestions.rs` tests them.
    error.next_keywords = None;
    error.to_string()
}

/// Replays the recording of a played script. Returns a description of the problem if the history differs, and an empty
/// list otherwise.
pub(crate) fn replay_problems(play: &Play) -> Vec<String> {
    let mut timeline = Timeline::replay(play.recording.clone());
    timeline.seek(play.end);
    let world = timeline.world();
    let is_same_history =
        (world.trace_hash(), world.moment(), world.events()) == (play.trace_hash, play.end, play.world.events());
    let is_same_recording = *timeline.recording() == play.recording;
    if is_same_history && is_same_recording {
        Vec::new()
    } else {
        vec!["its recording replays as another history".to_string()]
    }
}

/// The number of seeds with which each script must pass.
const SEEDS: u64 = 20;

/// Asserts that a script plays without failures with every seed. The title and the seed are added here.
#[track_caller]
pub(crate) fn assert_passes(script: &str) {
    for seed in 1..=SEEDS {
        let scenario = format!("title: t\nseed: {seed}\n{script}");
        let play = Scenario::parse(&scenario).expect("the script parses").play();
        let failures: Vec<String> = play.failures.iter().map(ToString::to_string).collect();
        assert!(failures.is_empty(), "{scenario}\n{}", failures.join("\n"));
    }
}

/// Like [`assert_passes`], with the settings given separately from the steps.
#[track_caller]
pub(crate) fn assert_passes_with(settings: &str, script: &str) {
    assert_passes(&format!("{settings}\n{script}"));
}

/// A setting for each way of holding elections.
pub(crate) const ELECTIONS: [&str; 3] = [
    "options: none",
    "options: pre-vote, check-quorum",
    "election: two-stage",
];
