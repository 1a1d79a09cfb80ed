//! How an author chooses a sequence diagram's lifelines (its columns), labels and layers.
//!
//! The diagram is checked as rows of text, as a screen reader would read it from top to bottom. A script that begins
//! with `ELECTED` has three servers, led by S1.

use super::*;

#[test]
fn an_author_chooses_the_start_the_lifelines_and_the_names() {
    let rows = rows_of(&format!(
        "lifelines: S2, S1, c1\nlabels: c1 = app, AppendEntries = MsgApp, vote = Vote(a, b)\nlayers: +fields -replies\n\
         {ELECTED}+10 ms: write x=1 by c1 to S1\n+100 ms:\n  begin the diagram\n  write y=2 by c1 to S1\n\
         +60 ms:\n  say: Done.\n  note on S2: has both"
    ));
    let expected = [
        "app to S1: write y=2",
        "S1 to S2: MsgApp [y=2]; term 1, prevLogIndex 2, prevLogTerm 1, leaderCommit 2",
        "S2: has both",
        "Not shown: S3",
    ];
    assert_in_order(&rows, &expected);
    assert!(
        !rows.concat().contains("write x=1") && !rows.concat().contains("OK"),
        "{rows:#?}"
    );
}

#[test]
fn a_label_with_fields_takes_their_values_from_the_message() {
    let labels =
        "labels: RequestPreVote = ask(now={currentTerm}, next={term}), entries = put {term}.{lastIndex} {entries}";
    let rows = rows_of(&format!("options: pre-vote\n{labels}\n{ELECTED}"));
    assert_in_order(&rows, &["S1 to S2 and S3: ask(now=0, next=1)", "put 1.1 no-op"]);

    // A field that the message lacks is refused.
    let why = played(&format!("labels: vote = {{matchIndex}}\n{ELECTED}")).expect_err("a refusal");
    assert!(
        why.contains("no field “matchIndex”") && why.contains("voteGranted"),
        "{why}"
    );
}

#[test]
fn a_label_in_quotes_is_exact_but_never_hides_a_refusal() {
    let labels = r#"labels: vote = "yes, gladly", acknowledgement = "ack""#;
    let rows = rows_of(&format!("{labels}\n{ELECTED}then: add voter S4\n+100 ms: heal\n"));
    assert_in_order(&rows, &["S4 to S1: rejected: no entry", "S4 to S1: ack"]);
    assert!(rows.iter().all(|row| !row.contains("ack:")), "{rows:#?}");
    let rows = rows_of(&format!("{labels}\n{ELECTED}"));
    assert!(rows.iter().any(|row| row.ends_with("to S1: yes, gladly")), "{rows:#?}");
}

#[test]
fn a_refusal_says_that_it_refuses_under_any_label() {
    for (labels, expected) in [
        ("acknowledgement = Stored", "S4 to S1: rejected: no entry"),
        ("acknowledgement = Reply({success})", "S4 to S1: Reply(false)"),
        ("rejection = Reply", "S4 to S1: Reply: rejected, no entry"),
    ] {
        let rows = rows_of(&format!(
            "labels: {labels}\n{ELECTED}then: add voter S4\n+100 ms: heal\n"
        ));
        assert_in_order(&rows, &[expected]);
    }
    let rows = rows_of("labels: vote = Yes\nlog of S2, S3: 1\nterm of S1: 1\nat 0 ms: time out S1\n+50 ms: heal\n");
    assert_in_order(&rows, &["S2 to S1: vote denied"]);
}

#[test]
fn a_denied_pre_vote_can_be_labeled() {
    // S1's log is behind, so both of its peers deny the pre-vote.
    let steps = "options: pre-vote\nlog of S2, S3: 1\nterm of S1: 1\nat 0 ms: time out S1\n+50 ms: heal\n";
    for (labels, expected) in [
        ("PreVote = Poll", "Poll: denied, your log is behind"),
        ("PreVote = Poll({voteGranted})", "Poll(false)"),
        ("PreVote denial = No({voteGranted}), PreVote = Yes", "No(false)"),
        (r#"PreVote = "Yes", PreVote denial = "No""#, "No"),
        (r#"PreVote = "Yes""#, "pre-vote denied"),
        ("vote = Ballot({voteGranted}), denial = Ballot", "pre-vote denied"),
    ] {
        let rows = rows_of(&format!("labels: {labels}\n{steps}"));
        assert_in_order(&rows, &[&format!("S2 to S1: {expected}")]);
    }
}

#[test]
fn a_refused_request_can_be_labeled() {
    let steps = "+50 ms: write x=1 by c1 to S2\n+100 ms: heal\n";
    for (labels, expected) in [
        ("answer = Done, refusal = Error", "Error: redirect to S1"),
        ("answer = Reply({content})", "Reply(redirect to S1)"),
        ("answer = Done", "redirect to S1"),
    ] {
        let rows = rows_of(&format!("labels: {labels}\n{ELECTED}{steps}"));
        assert_in_order(&rows, &[&format!("S2 to client: {expected}")]);
    }
}

#[test]
fn a_missing_comma_before_the_label_of_a_refusal_is_reported() {
    for next in ["PreVote denial = No", "refusal = No"] {
        let why = played(&format!("labels: vote = Yes; {next}\n{ELECTED}")).expect_err(next);
        assert!(why.contains("previous label"), "{why}");
    }
}

#[test]
fn a_specific_label_overrides_a_general_one() {
    let steps = "then: write k=7 to S1\nwhen S3 applied k=7: say: Applied.\n";
    let rows = rows_of(&format!(
        "labels: entries = Data, AppendEntries = Sync\n{ELECTED}{steps}"
    ));
    assert_in_order(&rows, &["Data [k=7]", ": Sync"]);
}

#[test]
fn a_failed_condition_is_no_success() {
    let rows = rows_of(&format!(
        "labels: answer = \"Success\"\n{ELECTED}then: write x=2 if x=1 by c1\n+100 ms: heal\n"
    ));
    assert_in_order(&rows, &["S1 to client: not as expected"]);
}

#[test]
fn a_narrow_column_does_not_cut_the_name_of_the_operator() {
    let mut session = played(&format!("{ELECTED}+10 ms: add voter S4\n+100 ms: say: Done.")).unwrap();
    let drawing = draw_session(&mut session, Layers::DEFAULT, 300.0, Lang::En);
    let mut shapes = drawing.heads.iter().flat_map(|head| &head.shapes);
    assert!(shapes.any(|shape| matches!(shape, Shape::Label(label) if label.text == "ops")));
}

#[test]
fn the_operator_has_a_lifeline_unless_the_author_leaves_it_out() {
    let script = format!(
        "{ELECTED}+10 ms\n  begin the diagram\n  note on S4: waiting\n  add voter S4\n\
            +100 ms: note on the operator: done\n"
    );
    let rows = rows_of(&format!("show: sequence\nlabels: operator = admin\n{script}"));
    assert_in_order(
        &rows,
        &[
            "S4: waiting",
            "admin to S1: add S4 as a voter",
            "S4: starts",
            "admin: done",
        ],
    );

    // Without the operator's lifeline, the request is still shown, but not as an arrow.
    let rows = rows_of(&format!("show: sequence\nlifelines: S1, S4\n{script}"));
    assert_in_order(&rows, &["operator: add S4 as a voter", "S4: starts"]);
}

#[test]
fn a_hidden_layer_keeps_the_rejection_that_deposes_a_leader() {
    let steps =
        "then: isolate S1; time out S2\nwhen S2 leads\n+100 ms: heal S1 <-> S3\n+200 ms: expect S1 is a follower\n";
    let rows = rows_of(&format!("layers: -heartbeats -replies\n{ELECTED}{steps}"));
    assert_in_order(&rows, &["S3 to S1: rejected: my term is 2", "S1: follower, term 2"]);
    assert!(!rows.iter().any(|row| row.contains("OK")), "{rows:#?}");
}

#[test]
fn a_bad_lifeline_or_label_is_refused_with_its_line() {
    for (line, given) in [
        ("lifelines: S1, S7", "“S7”"),
        ("lifelines: S1, S1", "“S1”"),
        ("labels: Append = MsgApp", "“Append = MsgApp”"),
    ] {
        let why = played(&format!("{line}\nat 0 ms: say: Hello.")).expect_err("a refusal");
        // `played` adds three header lines, so the error is in line 4.
        assert!(why.contains(given) && why.contains("line 4"), "{why}");
    }
}
