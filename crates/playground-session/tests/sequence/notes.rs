//! Where an author's notes appear in a sequence diagram.
//!
//! The diagram is checked as rows of text, as a screen reader would read it from top to bottom. A script that begins
//! with `ELECTED` has three servers, led by S1.

use super::*;
use crate::controls::Controls;

#[test]
fn a_note_needs_no_caption_and_does_not_outlive_its_history() {
    let script = format!(
        "{ELECTED}+10 ms: write x=1 by c1 to S1\nwhen S1 logged x=1: note on S1: appends it\n\
         +500 ms: note on S2: has had it for a long time by now"
    );
    assert!(played(&script).is_err(), "the ring would not show them");

    let mut session = played(&format!("show: sequence\nlayers: -waits\n{script}")).unwrap();
    let whole = rows(&drawing(&mut session));
    assert_in_order(
        &whole,
        &["write x=1", "S1: appends it", "AppendEntries [x=1]", "S2: has had it"],
    );
    assert!(!whole.concat().contains(" ms"), "{whole:#?}");

    // A crash between the two notes starts a branch that only has the first note.
    let end_us = session.now_us();
    session.seek_to_us(end_us - 200_000);
    session.update(Action::Toggle { server: 2 });
    session.seek_to_us(2 * end_us);
    let changed = rows(&drawing(&mut session)).concat();
    assert!(
        changed.contains("appends it") && !changed.contains("has had it"),
        "{changed}"
    );
}

#[test]
fn one_note_spans_adjacent_lifelines_and_stays_above_what_its_event_sends() {
    let steps = "then: note on S1, S2, S3: all is well\nthen: write x=1 by c1; delay the next answer by 5 ms\n\
        when S1 has committed 2: note on S1: done\n+50 ms: heal\n";
    let rows = rows_of(&format!("show: sequence\n{ELECTED}then: begin the diagram\n{steps}"));
    assert_in_order(
        &rows,
        &["S1, S2, S3: all is well", "commits x=1", "S1: done", "x=1 written"],
    );
}

#[test]
fn a_note_on_several_lifelines_is_not_torn_by_a_message_in_flight() {
    let steps = "then: write x=1 by c1 to S1\n+1 ms: note on c1, S1, S2, S3: nobody has x\n\
        when S1 logged x=1: note on S1, S2: S1 has x\n+50 ms: heal\n";
    let rows = rows_of(&format!("show: sequence\n{ELECTED}{steps}"));
    assert_in_order(
        &rows,
        &["client, S1, S2, S3: nobody has x", "write x=1", "S1, S2: S1 has x"],
    );
}

#[test]
fn a_note_on_a_client_leaves_its_caption_whole() {
    let steps = "then: write x=1 by c1\n\
        when c1 was told x=1\n  say: Done.\n  note on c1: [if async] calls back\n  说: 完成。\n";
    let mut session = played(&format!("show: sequence\n{ELECTED}{steps}")).expect("a valid script");
    assert_in_order(
        &rows(&drawing(&mut session)),
        &["x=1 written", "client: [if async] calls back"],
    );
    assert_eq!(
        session.scene().example.as_ref().map(|open| open.example.stops.len()),
        Some(1)
    );
}

#[test]
fn a_routine_exchange_is_drawn_if_the_author_tells_it() {
    let start = format!("show: sequence\n{ELECTED}when S3 got heartbeat from S1\n+20 ms: begin the diagram\n");
    let heartbeats = |rows: &[String]| rows.iter().filter(|row| row.contains(": heartbeat")).count();
    assert_eq!(heartbeats(&rows_of(&format!("{start}+200 ms: note on S1: quiet\n"))), 0);

    // A note on a heartbeat's arrival makes that one round of heartbeats appear.
    let rows = rows_of(&format!(
        "{start}when S3 got heartbeat from S1: note on S3: resets its timer\n+200 ms: note on S1: quiet\n"
    ));
    assert_eq!(heartbeats(&rows), 1);
    assert_in_order(&rows, &["heartbeat", "S3: resets its timer", "S3 to S1: OK"]);
    assert_in_order(&rows, &["heartbeat", "S2 to S1: OK"]);
}

#[test]
fn a_note_stays_above_an_arrow_that_is_lost() {
    let steps = "then: drop the next entries from S1 to S3; write k=7 to S1\n\
        when S1 logged k=7: note on S1: about to send\n+50 ms: heal\n";
    let rows = rows_of(&format!("show: sequence\n{ELECTED}{steps}"));
    assert_in_order(&rows, &["S1: about to send", "S3 (lost)"]);
}

#[test]
fn a_note_has_the_markup_of_a_caption() {
    let steps = "then: note on S2: `follow(S1)` tracks S1\n";
    let rows = rows_of(&format!("show: sequence\nnames: east, west\n{ELECTED}{steps}"));
    assert_in_order(&rows, &["west: follow(S1) tracks east"]);
}
