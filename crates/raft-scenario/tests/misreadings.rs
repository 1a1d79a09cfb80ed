//! Tests lines that the parser could silently misread. Scripts resemble English, so such lines are easy to write:
//! "S1 has no quorum" could be about a key named "quorum", and "say: Goodbye; crash S1" could be one long caption.
//!
//! Each of them must get its obvious meaning, be reported as a problem, or pass with a warning.

use playground_text::Lang;
use raft_scenario::{Attempts, Audience, Scenario};

/// The first error or failure of a script in a cluster of three that S1 leads.
fn first_problem(script: &str) -> Option<String> {
    match Scenario::parse(&format!("version: 2\ntitle: t\nservers: 3\nleader: S1\n{script}")) {
        Ok(scenario) => scenario
            .play()
            .failures
            .first()
            .map(|failure| format!("{failure}\n{}", failure.situation.text(Lang::En))),
        Err(error) => Some(error.to_string()),
    }
}

fn assert_all_pass(scripts: &[&str]) {
    for script in scripts {
        assert_eq!(first_problem(script), None, "{script}");
    }
}

/// Each case is a script and a phrase that its first error or failure must contain.
fn assert_all_reported(cases: &[(&str, &str)]) {
    for &(script, expected) in cases {
        let problem = first_problem(script).unwrap_or_default();
        assert!(problem.contains(expected), "{script}\n{problem}");
    }
}

#[test]
fn a_plural_means_all_matching_servers() {
    assert_all_pass(&[
        "then: crash everybody\n+1 ms: restart the crashed servers; expect everybody is up",
        "then: crash S2, S3\n+1 ms: restart the crashed server; expect S3 is down",
        "then: crash S3\n+1 ms: expect the crashed servers do not lead; remove the crashed servers",
        "then: isolate S1; isolate S2\n+1 s: crash the candidates; expect S2, S3 are down",
        "then: isolate S1\nwhen two servers lead: crash the leaders; expect nobody leads",
    ]);
}

#[test]
fn somebody_in_a_zone_is_one_of_its_servers() {
    let text = "version: 2\ntitle: t\nzones: east: 1 + west: 2\nleader: S1\n\
        then: expect a server in zone east leads and nobody in zone west leads\n\
        then: crash somebody in zone west; expect somebody in zone west is down and S3 is up";
    assert!(Scenario::parse(text).unwrap().play().failures.is_empty());
}

#[test]
fn an_alternative_does_not_hide_an_unknown_zone() {
    assert_all_reported(&[
        ("when a server leads or zone S5 leads", "zone"),
        ("then: expect S1 leads or S2 follows zone mars", "cannot tell"),
    ]);
}

#[test]
fn declared_server_names_are_recognized() {
    assert_all_pass(&[
        "names: a1, a2, a3, a4\nthen: say: Look.\n  look at S4",
        "names: Li\u{e8}ge, Malmo\u{308}\nthen: expect Lie\u{300}ge leads and Malm\u{f6} follows S1",
        "names: Leader, follower, 1\nthen: crash S3; expect the leader is S1 and a follower is up",
    ]);
}

#[test]
fn captions_and_notes_are_told_apart_from_instructions() {
    assert_all_pass(&[
        "then\n  say: Now try to\n    crash S1\nthen: expect S1 leads",
        "then: say: It is your turn; crash the leader.\nthen: expect S1 leads",
        "then\n  say: Now try to\n    crash the leader\nthen: expect S1 leads",
        "then\nsay: Look.\n  note on S2: commit; write x=1",
        "then\n  say: Look.\ncrash S2\n    crash S3\nthen: expect S3 is down",
    ]);
}

#[test]
fn keys_and_values_are_told_apart_from_keywords() {
    assert_all_pass(&[
        "then: read color.\nexpect S1 has no color",
        "then: write to S1 color=red; expect S1 has no color",
        "then: writes color=1; expect S1 has no color",
        "then: expect S2 has no leader; write leader=me\nwhen S2 has leader=me: expect not S2 has no leader",
        "then: expect S1 has no color and S1 has no \"quorum\" and S1 has no k2; read color",
        "then: write x=1 if no x\nwhen S2 logged x=1",
        "log of S1, S2, S3: 1\nthen: expect S2 logged x=101",
        "then: write x='a b'; write y=‘c d’\nwhen S1 has x=\"a b\" and S1 has y=\"c d\"",
    ]);
}

#[test]
fn slow_disks_and_automatic_timeouts_allow_an_election() {
    assert_all_pass(&[
        "disk of S3: 30 s\nthen: expect S1 leads",
        "timeouts: automatic\nthen: crash S1\nwhen somebody leads",
        "timeouts: manual\n\
         timeouts of S3: automatic\n\
         then: crash S1\n\
         when S3 leads",
    ]);
}

#[test]
fn membership_changes_and_partitions_affect_the_intended_servers() {
    assert_all_pass(&[
        "then: try to promote S4\n+100 ms: expect S4 is no member",
        "then: demote S3\n\
         +100 ms: expect S3 is a learner; promote S3\n\
         +100 ms: expect S3 is a voter",
        "then: partition S1 | the rest alone; expect S2 cannot reach S3",
        "then: partition S1, S2; expect S3 is isolated",
    ]);
}

#[test]
fn negations_apply_to_groups_counts_and_indexes() {
    assert_all_pass(&[
        "loss S3 -> S1: 100%\nthen: expect S1 got a vote from a majority and not S1 got a vote from everybody",
        "then: reboot S2; reboot S2; reboot S2; expect not S2 never crashed twice",
        "then: expect nextIndex of S2 is 2 and matchIndex of S2 is 1 and nextIndex of S2 is not 3",
    ]);
}

#[test]
fn a_line_that_would_vanish_into_a_text_is_reported() {
    assert_all_reported(&[
        ("then: say: Look.\n  note on S1: a; crash S1", "part of the text"),
        ("then\n  say: Goodbye\n    crash S1", "part of the text"),
        ("then: say: Goodbye; crash S1", "part of the text"),
        ("then\n  say: Goodbye.\n    crash S1", "part of the text"),
        ("then\n  say: Goodbye\n    note on S1: leaves", "part of the text"),
        (
            "then: say: Look.\n  note on S1: old; note on S2: new",
            "part of the text",
        ),
        ("text: Why.\n  seed: 7\nthen", "indented"),
    ]);
}

#[test]
fn a_word_that_is_not_meant_as_a_key_is_reported() {
    assert_all_reported(&[
        ("then: expect S1 has no S2", "is not a key"),
        ("then: expect S1 has no 2", "is not a key"),
        ("latency: 1h-2s\nthen: crash S1", "expected"),
        ("then: say: It must get votes.\nexpect S1 has no votes", "is not a key"),
        ("then: expect S1 has no quorum", "is not a key"),
        ("then: expect c1 was told no answer", "is not a key"),
        ("then: read locally", "expected a key"),
    ]);
}

#[test]
fn a_condition_on_compacted_entries_is_reported() {
    assert_all_reported(&[
        (
            "compaction keeps: 0 entries\n\
             manual snapshot reserve: none\n\
             then: write x=1\n\
             +100 ms: take a snapshot on S1\n\
             +100 ms: expect not S1 logged x=1",
            "S1 logged x=1, which is now in a snapshot",
        ),
        (
            "compaction keeps: 0 entries\n\
             manual snapshot reserve: none\n\
             then: write x=1\n\
             +100 ms: take a snapshot on S1\n\
             +100 ms: expect S1 has log 1 1",
            "S1 has compacted the log up to entry 2",
        ),
        (
            "compaction keeps: 0 entries\n\
             manual snapshot reserve: none\n\
             then: write x=1\n\
             +100 ms: take a snapshot on S1; write x=2\n\
             +100 ms: expect S1 has log 1 1 2",
            "S1 has compacted the log up to entry 2; S1 has log … 1",
        ),
    ]);
}

#[test]
fn wrong_ways_to_ask_for_manual_timeouts_get_a_hint() {
    assert_all_reported(&[
        ("then: set timeouts of S1: manual", "timeouts: manual"),
        ("timeouts of zone west: manual", "timeouts: manual"),
        ("election timeout: manual", "timeouts: manual"),
        ("election timeout of S2: never", "timeouts: manual"),
    ]);
}

#[test]
fn an_instruction_for_the_wrong_servers_is_reported() {
    assert_all_reported(&[
        ("then: remove S2\n+100 ms: demote S2", "S2 is not a member"),
        ("then: remove S2\n+100 ms: replace S2 by S4", "S2 is not a member"),
        ("then: promote S5", "S5 is not a member"),
        ("then: partition S1", "stay together"),
        ("then: partition S1, S2 | S2, S3", "S2 is in two groups"),
        ("then: write x=1 to S2, S3", "a single server"),
        ("then: transfer leadership to everybody", "a single server"),
        ("then: drop every RequestVote from a candidate", "no server matches"),
    ]);
}

#[test]
fn an_impossible_message_is_reported() {
    assert_all_reported(&[
        ("then: drop the next answer from S2 to S1", "no message of this kind"),
        ("then: drop every acknowledgement with 2", "no message of this kind"),
        ("then: expect S1 never got an answer", "no message of this kind"),
        ("then: expect S2 sent vote from S3", "subject"),
    ]);
}

#[test]
fn a_condition_that_cannot_work_as_written_is_reported() {
    assert_all_reported(&[
        ("then: expect S2 no longer crashed", "needs a state"),
        ("then: expect nextIndex of S7 is not 3", "there is no S7"),
        ("then: expect S2 removed 0 entries", "above 0"),
        ("then: expect S2 has log", "the terms of its entries"),
    ]);
}

#[test]
fn a_header_that_does_not_fit_the_script_is_reported() {
    assert_all_reported(&[
        ("latency: 200 ms", "votes in time"),
        ("then: say: Look.\n  note on c1: waits", "show: sequence"),
        ("names: \u{e9}, e\u{301}\nthen", "two servers are named"),
    ]);
}

/// A tab-indented line below a caption continues the caption, but is a flaw if it resembles an action.
#[test]
fn a_misspelled_action_after_a_tab_is_a_flaw() {
    for (line, is_doubtful) in [
        ("expect S2 is leeder", true),
        ("\texpect S2 is leading now", true),
        ("crsh S1", true),
        ("write x", true),
        ("and welcome", false),
        ("from S1.", false),
    ] {
        let text = format!("title: t\nthen\n  say: Hello\n\t{line}");
        let mut attempts = Attempts::new(Scenario::parse(&text).expect(line));
        assert_eq!(attempts.play().failures, [], "{line}");
        assert_eq!(!attempts.flaws(Audience::Author).is_empty(), is_doubtful, "{line}");
    }
}

/// The caption and the note are indented in different ways, but the note must not become part of the caption.
#[test]
fn tabs_and_spaces_can_be_mixed() {
    for (say_indent, note_indent) in [
        ("\t", "    "),
        ("    ", "\t"),
        ("\t", "        "),
        ("  ", "\t"),
        ("　　", "    "),
    ] {
        let text = format!("title: t\nthen:\n{say_indent}say: One\n{say_indent}  two.\n{note_indent}note on S2: three");
        let stops = Scenario::parse(&text).expect(&text).play().stops;
        assert_eq!(&*stops[0].text.en, "One two.", "{text}");
        assert_eq!(stops[0].notes.len(), 1, "{text}");
    }
}

#[test]
fn a_state_in_the_past_tense_is_not_read_as_the_present() {
    let after_transfer = |condition| format!("then: transfer leadership to S3\n+300 ms: expect {condition}");
    assert_all_pass(&[&after_transfer(
        "S1 did lead and S1 didn't lead term 2 and S2 did not become leader",
    )]);
    assert_all_reported(&[
        (&after_transfer("S1 did not lead"), "not true"),
        (&after_transfer("S1 has not become the leader"), "not true"),
        (&after_transfer("S2 didn't follow S1"), "in the present"),
        (&after_transfer("S2 did not have x=1"), "in the present"),
        (&after_transfer("c1 did not wait"), "in the present"),
    ]);
}

#[test]
fn a_quoted_comment_mark_is_text() {
    for labels in [
        r#"c2 = "shop #2", vote = yes"#,
        "c2 = “http://shop”, vote = '#1'",
        "c2 = Ann's shop",
        "entries = Append(term={term}, entries=all); done",
    ] {
        let scenario = Scenario::parse(&format!("title: t\nlabels: {labels} # It's a comment.\nthen")).expect(labels);
        let read = scenario.presentation.labels.unwrap().parse(|text| Ok(text.to_owned()));
        assert_eq!(read.as_deref(), Ok(labels));
    }
}

#[test]
fn a_label_that_would_swallow_the_next_one_is_reported() {
    for first in ["shop;", "商店、", "shop (old,", "\"shop,"] {
        assert_all_reported(&[(&format!("labels: c2 = {first} vote = yes"), "previous label")]);
    }
}
