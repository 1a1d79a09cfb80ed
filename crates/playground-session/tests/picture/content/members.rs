//! What the picture says about elections and changes of membership.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`.

use super::{START, after_start, assert_says, picture, step_until, texts_with};
use crate::controls::Controls;
use crate::picture::session_at;

#[test]
fn a_newcomer_has_its_seat_from_the_start_and_its_entries_say_what_they_do() {
    let script = format!("servers: 3\n{START}at 300 ms: add learner S4\nat 600 ms: add S4");
    let [mut before, mut as_learner, mut as_voter] = [200, 500, 800].map(|ms| session_at(&script, ms));
    assert_says(&mut before, &["S4", "not added yet", "3 voters · a majority is 2"]);
    assert_says(&mut as_learner, &["add", "learner", "3 voters · a majority is 2"]);
    assert_says(&mut as_voter, &["promote", "4 voters · a majority is 3"]);
    assert_eq!(picture(&mut before).ring.seats, picture(&mut as_voter).ring.seats);
}

#[test]
fn an_election_shows_its_requests_votes_and_tally() {
    let mut session = after_start("at 300 ms: crash S2\nat 340 ms: time out S4", 347);
    assert_says(
        &mut session,
        &["crashed", "candidate", "timed out · 1 vote, needs 3", "vote?"],
    );

    for text in [
        "follower · voted for S4",
        "vote",
        "2 votes, needs 3",
        "won with 3 votes",
    ] {
        step_until(&mut session, text);
    }
}

#[test]
fn a_winner_keeps_its_votes_until_the_voters_change() {
    let layers = "roles votes";
    let mut session = after_start("at 300 ms: remove S5", 200);
    assert!(texts_with(&mut session, layers).contains(&"won with 5 votes".to_owned()));

    session.seek_to_us(400_000);
    let texts = texts_with(&mut session, layers);
    assert!(!texts.iter().any(|text| text.contains("won with")), "{texts:?}");
    let votes = texts.iter().filter(|text| text.contains("voted for S2"));
    assert_eq!(votes.count(), 3, "a removed server's vote no longer matters");
}

#[test]
fn joint_consensus_has_two_tallies() {
    let mut session = session_at(&format!("servers: 3\n{START}at 300 ms: replace S3 by S4"), 306);
    assert_says(
        &mut session,
        &[
            "1 old, needs 2 · 1 new, needs 2",
            "for S2: needs 2 of 3 old voters and 2 of 3 new voters",
        ],
    );
    step_until(&mut session, "old+new is committed");
    let tally = &session.scene().activity.commits[0].tally;
    assert_eq!(tally.groups.len(), 2, "{tally:?}");
    assert!(tally.is_met(), "{tally:?}");
}

#[test]
fn a_crashed_server_shows_that_it_was_removed() {
    let mut session = after_start("at 300 ms: crash S5\nat 310 ms: remove S5", 500);
    assert_says(&mut session, &["crashed", "not a member"]);
}
