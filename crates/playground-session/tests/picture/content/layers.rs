//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`.

use std::collections::BTreeSet;

use playground_session::model::Layers;
use playground_session::picture::Still;
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use super::{after_start, picture, texts, texts_with};
use crate::picture::{draw, still, words};

#[test]
fn members_that_never_change_are_stated_only_on_request() {
    let mut session = after_start("", 200);
    let line = "5 voters · a majority is 3".to_owned();
    assert!(!texts(&mut session).contains(&line));
    assert!(texts_with(&mut session, "members").contains(&line));
}

#[test]
fn the_key_lists_only_the_marks_at_a_stop() {
    let example = library(Lang::En).find("split-vote").unwrap();
    let stops = example.stops.len();
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });
    let key_at = |stop| {
        session.update(Action::GoToStop(stop));
        let footer = picture(&mut session).ring.footer.unwrap();
        let words = words(&draw(&mut session, &still(Still::SIZE, Lang::En))).into_iter();
        words
            .filter(|word| footer.overlaps(word.bounds))
            .map(|word| word.text)
            .collect()
    };
    let keys: Vec<BTreeSet<String>> = (0..stops).map(key_at).collect();
    assert!(
        keys[1].contains("slow link") && !keys[1].contains("vote request"),
        "{keys:?}"
    );
    assert!(
        keys[0].contains("vote request") && !keys[0].contains("lost message"),
        "{keys:?}"
    );
}

#[test]
fn a_committed_entry_that_is_not_on_disk_looks_committed_without_the_details() {
    let mut session = after_start("at 200 ms: stall the disk of S2\nat 210 ms: write z=9 by c1 to S2", 400);

    // Five servers have three entries each, but S2 has not saved its last one.
    assert_eq!(solid_entries(&mut session, "logs commits"), 15);
    assert_eq!(solid_entries(&mut session, "logs commits details"), 14);
}

/// Counts the entries that are drawn as committed: closed paths filled with term 1's color.
fn solid_entries(session: &mut Session, layers: &str) -> usize {
    let still = Still {
        layers: Layers::parse(layers).unwrap(),
        ..still(Still::SIZE, Lang::En)
    };
    draw(session, &still)
        .to_string()
        .matches("Z\" fill=\"#1f6fb0\"")
        .count()
}

#[test]
fn countdowns_and_past_votes_appear_only_on_request() {
    let mut session = after_start("at 210 ms: add learner S6", 400);
    let count = |texts: Vec<String>, part: &str| texts.iter().filter(|text| text.contains(part)).count();
    assert_eq!(count(texts(&mut session), " ms"), 0);
    assert_eq!(count(texts(&mut session), "voted for"), 0);
    assert_eq!(count(texts_with(&mut session, "all"), "voted for"), 4);
    assert_eq!(count(texts_with(&mut session, "all"), " ms"), 5);

    // Only the four followers count down to an election. The leader and the learner do not.
    assert_eq!(count(texts_with(&mut session, "countdowns"), "timeout in"), 4);
}

#[test]
fn an_explicit_list_of_layers_gets_no_new_marks() {
    let mut session = after_start("", 200);
    let mut texts = texts_with(&mut session, "roles terms commits");
    texts.sort();
    texts.dedup();
    assert_eq!(texts, ["S1", "S2", "S3", "S4", "S5", "follower", "leader", "term 1"]);
    assert_eq!(texts_with(&mut session, "none"), ["S1", "S2", "S3", "S4", "S5"]);
}

#[test]
fn without_the_commits_layer_no_entry_looks_committed() {
    let mut session = after_start("", 200);

    // Five servers have two entries each.
    assert_eq!(solid_entries(&mut session, "logs commits"), 10);
    assert_eq!(solid_entries(&mut session, "logs"), 0);
}
