//! Which events a sequence diagram draws, folds or highlights.
//!
//! The diagram is checked as rows of text, as a screen reader would read it from top to bottom. A script that begins
//! with `ELECTED` has three servers, led by S1.

use super::*;
use crate::controls::Controls;

#[test]
fn an_election_and_a_write_each_fit_in_400_pixels() {
    let election = drawing(&mut played(&format!("show: sequence\n{ELECTED}+200 ms: say: Elected.")).unwrap());
    let expected = [
        "S1: candidate, term 1",
        "S1 to S2 and S3: RequestVote, term 1",
        "vote granted",
        "S1: leader, term 1",
    ];
    assert_in_order(&rows(&election), &expected);

    let script = format!("show: sequence\n{ELECTED}+200 ms: write x=1 by c1 to S1\n+300 ms: say: Written.");
    let write = drawing(&mut played(&script).unwrap());
    let expected = [
        "client to S1: write x=1",
        "S1 to S2 and S3: AppendEntries [x=1]",
        "S1: commits x=1 (on 2 of 3 voters)",
        "S1 to client: x=1 written",
        "heartbeat, commit 2",
        "applies x=1",
        "Not shown: other heartbeats.",
    ];
    assert_in_order(&rows(&write), &expected);
    assert!(
        !rows(&write).concat().contains("RequestVote"),
        "the election only sets the stage"
    );

    for drawing in [election, write] {
        assert!(HEADS_HEIGHT + drawing.height <= 400.0, "{:#?}", rows(&drawing));
    }
}

#[test]
fn a_delayed_request_arrives_after_the_restart() {
    let drawing = drawing(&mut example("persist-vote"));
    let expected = [
        "S2: candidate, term 1",
        "S3: crashes, forgets its vote",
        "S3: restarts",
        "S2 to S3: RequestVote, term 1, delayed",
        "S3 to S2: vote granted",
        "violates “Election Safety”",
    ];
    assert_in_order(&rows(&drawing), &expected);
}

#[test]
fn elections_without_a_winner_are_folded() {
    let drawing = drawing(&mut example("equal-logs-may-win"));
    let rows = rows(&drawing);
    assert_in_order(
        &rows,
        &["candidate, term 1", "more elections without a winner", "vote denied"],
    );
    assert!(rows.len() < 60, "{rows:#?}");
}

#[test]
fn a_long_story_keeps_its_beginning_and_its_end() {
    let rows = rows(&drawing(&mut example("pre-vote-off")));
    assert_in_order(
        &rows,
        &[
            "S1: leader, term 1",
            "S1: follower, term 2",
            "more events left out",
            "term",
        ],
    );
    assert!(rows.len() < 120, "{rows:#?}");
}

#[test]
fn a_cut_from_before_the_diagram_is_shown_at_its_top() {
    let rows = rows_of(&format!(
        "{ELECTED}then: cut S1 <-> S3\n+60 ms: begin the diagram; write x=1 by c1\n+50 ms: heal\n"
    ));
    assert_in_order(&rows, &["S1 cannot reach S3", "write x=1"]);
}

#[test]
fn a_joint_commit_is_not_explained_by_one_majority() {
    let rows = rows(&drawing(&mut example("all-at-once")));
    assert!(
        rows.iter()
            .any(|row| row.contains("commits “old+new voters” (on S1, S2, S4")),
        "{rows:#?}"
    );
}

#[test]
fn a_crash_continues_the_diagram_and_each_branch_has_its_own() {
    let mut session = played(&format!("show: sequence\n{ELECTED}+200 ms: say: Elected.")).unwrap();
    let before = rows(&drawing(&mut session));
    let crash_us = session.now_us();
    session.update(Action::Toggle { server: 1 });
    session.seek_to_us(2_000_000);
    let after = rows(&drawing(&mut session));
    assert_eq!(after[..4], before[..4]);
    assert_in_order(&after, &["S1: crashes", "S1 (down)", "leader, term"]);

    // Crashing S2 in the past starts a branch, in which S1 never crashes.
    session.seek_to_us(crash_us / 2);
    session.update(Action::Toggle { server: 2 });
    session.seek_to_us(2_000_000);
    let other = rows(&drawing(&mut session)).concat();
    assert!(
        other.contains("S2: crashes") && !other.contains("S1: crashes"),
        "{other}"
    );
}

#[test]
fn a_selected_arrow_goes_to_its_flight_and_marks_its_causes() {
    let mut session = shown(Session::new(7));
    session.seek_to_us(1_000_000);
    let before = drawing(&mut session);
    let vote = before.parts.iter().find(|part| part.text.contains("vote granted"));
    let Some(Target::Message(event)) = vote.expect("a vote").target else {
        panic!("a vote is a message");
    };
    session.update(Action::SelectArrow {
        event,
        has_details: true,
    });
    assert!(matches!(session.scene().selection, Selection::Message(_)));
    assert!(session.now_us() < 500_000);
    let selected = drawing(&mut session);
    assert_eq!(selected.parts.len(), before.parts.len(), "the diagram keeps its end");
    let marked = selected.parts.iter().filter(|part| is_marked(part));
    let marked: Vec<String> = marked.map(|part| part.text.clone()).collect();
    assert_in_order(&marked, &["candidate", "RequestVote", "voteGranted"]);

    session.update(Action::Select(Selection::Nothing));
    assert_eq!(session.now_us(), 1_000_000);
}

#[test]
#[ignore = "slow"]
fn a_quiet_minute_is_one_line_and_a_busy_one_is_cut_short() {
    let mut session = shown(Session::new(7));
    session.seek_to_us(60_000_000);
    assert_in_order(&rows(&drawing(&mut session)), &["leader, term 1", "heartbeats"]);
    assert!(sequence(&mut session).items.len() < 30);

    session.update(Action::SetWritesPerSecond { writes: 500 });
    session.seek_to_us(63_000_000);
    let rows = rows(&drawing(&mut session));
    assert_in_order(&rows, &["Earlier events", "AppendEntries", "automatic clients"]);
    assert!(sequence(&mut session).items.len() <= 100);

    session.show_sequence(false);
    assert!(session.scene().sequence.is_none());
}

#[test]
fn a_trace_marks_what_led_to_its_violation() {
    let mut viewer = crate::trace::open(&crate::trace::trace_of("persist-vote")).expect("a trace");
    viewer.show_sequence(true);
    let drawing = draw_scene(&viewer.scene(), Layers::DEFAULT, ARTICLE_WIDTH, Lang::En);
    let marked = drawing.parts.iter().filter(|part| is_marked(part));
    let marked: Vec<String> = marked.map(|part| part.text.clone()).collect();
    assert_in_order(&marked, &["S3: restarts", "violates"]);
}

#[test]
fn a_trace_that_does_not_tell_an_outcome_gets_none() {
    let trace = r#"{"t":1,"server":"A","role":"candidate","term":1}
{"t":1,"server":"B","send":{"type":"RequestVoteReply","to":"A","term":1}}
{"t":2,"server":"A","receive":{"type":"RequestVoteReply","from":"B","term":1}}"#;
    let mut viewer = crate::trace::open(trace).expect("a trace");
    viewer.show_sequence(true);
    viewer.update(Action::SeekTo { us: 10_000_000 });
    let rows = rows(&draw_scene(&viewer.scene(), Layers::ALL, ARTICLE_WIDTH, Lang::En));
    assert_in_order(&rows, &["B to A: RequestVoteReply"]);
    // "ranted" matches both "granted" and "voteGranted".
    assert!(rows.iter().all(|row| !row.contains("ranted")), "{rows:#?}");
}

#[test]
fn the_image_has_the_whole_story_with_every_caption() {
    let mut session = example("persist-vote");
    session.update(Action::GoToStop(0));
    let look = Look {
        is_sequence: true,
        ..Look::default()
    };
    let image = Clip::of_moment(&mut session, Lang::En).poster(None, &look).to_string();
    for words in [
        "S3 voted for S1, crashed",
        "The term has two leaders",
        "violates “Election Safety”",
    ] {
        assert!(image.contains(words), "{words}");
    }
}

#[test]
fn only_a_client_without_an_answer_times_out() {
    let times_out = |fault: &str| {
        let steps = format!("at 0 ms: {fault}; write k=7 to S2\n+600 ms: say: No leader.");
        let rows = rows_of(&format!("timeouts: manual\nlayers: +states\n{steps}"));
        rows.concat().contains("times out")
    };
    assert!(times_out("crash S2"));
    assert!(!times_out("heal"));
}

#[test]
fn a_retry_is_applied_only_without_the_rule_against_it() {
    for (setting, expected) in [("", 1), ("without: deduplicate-retries\n", 2)] {
        let script = format!(
            "version: 2\ntitle: t\nservers: 3\nleader: S1\ntimeouts: manual\nlayers: +values\n{setting}\
             at 0 ms: isolate S3; drop the next answer; write k=5 to S1\n\
             when c1 was told k=5: heal everything\nwhen S3 applied 3: say: Done."
        );
        let example = Rc::new(crate::authoring::played(&script).example);
        let mut session = shown(Session::new(1));
        session.update(Action::OpenExample { example, stop: 0 });
        session.update(Action::GoToStop(0));
        let rows = rows(&drawing(&mut session));
        let applies = rows.iter().filter(|row| row.contains("S3") && row.contains("applies"));
        assert_eq!(
            applies.flat_map(|row| row.matches("k=5")).count(),
            expected,
            "{rows:#?}"
        );

        let on_ring = &session.scene().activity.tails[2];
        assert_eq!([2, 3].map(|index| on_ring.get(index).unwrap().is_copy), [false, true]);
    }
}
