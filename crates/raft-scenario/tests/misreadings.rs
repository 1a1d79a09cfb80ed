//! Lines that could be read as something else get their obvious meaning, or an error.

use playground_text::Lang;
use raft_scenario::{Attempts, Scenario};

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

#[test]
fn these_mean_what_they_say() {
    for script in [
        "then: read color.\nexpect S1 has no color",
        "then: writes color=1; expect S1 has no color",
        "then\n  say: Now try to\n    crash S1\nthen: expect S1 leads",
        "disk of S3: 30 s\nthen: expect S1 leads",
        "names: a1, a2, a3, a4\nthen: say: Look.\n  look at S4",
        "timeouts: automatic\nthen: crash S1\nwhen somebody leads",
        "timeouts: manual\n\
         timeouts of S3: automatic\n\
         then: crash S1\n\
         when S3 leads",
        "then: expect S2 has no leader; write leader=me\nwhen S2 has leader=me: expect not S2 has no leader",
        "then: expect S1 has no color and S1 has no \"quorum\" and S1 has no k2; read color",
        "then: try to promote S4\n+100 ms: expect S4 is no member",
        "then: demote S3\n\
         +100 ms: expect S3 is a learner; promote S3\n\
         +100 ms: expect S3 is a voter",
        "then: write x=1 if no x\nwhen S2 logged x=1",
        "log of S1, S2, S3: 1\nthen: expect S2 logged x=101",
        "then: write x='a b'; write y=‘c d’\nwhen S1 has x=\"a b\" and S1 has y=\"c d\"",
        "names: Li\u{e8}ge, Malmo\u{308}\nthen: expect Lie\u{300}ge leads and Malm\u{f6} follows S1",
        "names: Leader, follower, 1\nthen: crash S3; expect the leader is S1 and a follower is up",
        "then: partition S1 | the rest alone; expect S2 cannot reach S3",
        "then: partition S1, S2; expect S3 is isolated",
        "loss S3 -> S1: 100%\nthen: expect S1 got a vote from a majority and not S1 got a vote from everybody",
        "then: reboot S2; reboot S2; reboot S2; expect not S2 never crashed twice",
        "then: expect nextIndex of S2 is 2 and matchIndex of S2 is 1 and nextIndex of S2 is not 3",
        "then: say: It is your turn; crash the leader.\nthen: expect S1 leads",
        "then\n  say: Now try to\n    crash the leader\nthen: expect S1 leads",
        "then\nsay: Look.\n  note on S2: commit; write x=1",
        "then\n  say: Look.\ncrash S2\n    crash S3\nthen: expect S3 is down",
    ] {
        assert_eq!(first_problem(script), None, "{script}");
    }
}

#[test]
fn these_are_reported() {
    for (script, expected) in [
        ("then: say: Look.\n  note on S1: a; crash S1", "part of the text"),
        ("then\n  say: Goodbye\n    crash S1", "part of the text"),
        ("then: expect S2 no longer crashed", "needs a state"),
        ("then: expect S1 has no S2", "is not a key"),
        ("then: expect S1 has no 2", "is not a key"),
        ("then: say: It must get votes.\nexpect S1 has no votes", "is not a key"),
        ("then: expect nextIndex of S7 is not 3", "there is no S7"),
        (
            "compaction keeps: 0 entries\n\
             manual snapshot reserve: none\n\
             then: write x=1\n\
             +100 ms: take a snapshot on S1\n\
             +100 ms: expect not S1 logged x=1",
            "S1 has compacted",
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
        ("then: time out S2\nwhen S1 steps down", "met a higher term"),
        ("latency: 200 ms", "votes in time"),
        ("then: set timeouts of S1: manual", "timeouts: manual"),
        ("timeouts of zone west: manual", "timeouts: manual"),
        ("election timeout: manual", "timeouts: manual"),
        ("election timeout of S2: never", "timeouts: manual"),
        ("then: expect S1 has no quorum", "is not a key"),
        ("then: expect c1 was told no answer", "is not a key"),
        ("then: remove S2\n+100 ms: demote S2", "S2 is not a member"),
        ("then: remove S2\n+100 ms: replace S2 by S4", "S2 is not a member"),
        ("then: promote S5", "S5 is not a member"),
        ("then: partition S1", "stay together"),
        ("then: partition S1, S2 | S2, S3", "S2 is in two groups"),
        ("then: write x=1 to S2, S3", "a single server"),
        ("then: transfer leadership to everybody", "a single server"),
        ("then: read locally", "expected a key"),
        ("then: drop the next answer from S2 to S1", "no message of this kind"),
        ("then: drop every acknowledgement with 2", "no message of this kind"),
        ("then: drop every RequestVote from a candidate", "no server matches"),
        ("then: expect S1 never got an answer", "no message of this kind"),
        ("then: expect S2 sent vote from S3", "subject"),
        ("then: expect S2 removed 0 entries", "above 0"),
        ("then: expect S2 has log", "the terms of its entries"),
        ("then: say: Goodbye; crash S1", "part of the text"),
        ("then\n  say: Goodbye.\n    crash S1", "part of the text"),
        ("then\n  say: Goodbye\n    note on S1: leaves", "part of the text"),
        (
            "then: say: Look.\n  note on S1: old; note on S2: new",
            "part of the text",
        ),
        ("then: say: Look.\n  note on c1: waits", "show: sequence"),
        ("text: Why.\n  seed: 7\nthen", "indented"),
        ("names: \u{e9}, e\u{301}\nthen", "two servers are named"),
    ] {
        let problem = first_problem(script).unwrap_or_default();
        assert!(problem.contains(expected), "{script}\n{problem}");
    }
}

#[test]
fn doubtful_lines_pass_with_a_warning_that_can_be_avoided() {
    let note = |lines: &str| {
        let text = format!("title: t\nzones: 2 + 1\nleader: S1\nthen\n  say: Look\n  {lines}");
        let mut attempts = Attempts::new(Scenario::parse(&text).expect(lines));
        assert_eq!(attempts.play().failures, [], "{lines}");
        attempts.note().map(|note| note.text(Lang::En))
    };
    for (doubtful, warning, clear) in [
        ("note on S1: a; heal", "as text", "note on S1: a; heal."),
        ("note on S1: a; crash the leader", "as text", "note on S1: a; b"),
        ("  crash the leader", "as text", "crash the leader"),
        ("expect S9 never crashed", "no S9", "expect S3 never crashed"),
        ("\texpect S2 is leeder", "as text", "\texpect a new leader."),
        ("expect S1 can reach S9", "no S9", "expect S1 can reach S3"),
        ("drop every vote to S9", "no S9", "drop every vote to S3"),
        ("add voter S4", "in no zone", "add voter S4 in zone A"),
        ("goal: S1 has no quorum", "not a key", "goal: S1 has no \"quorum\""),
        ("write x=1; drop requests", "in flight", "write x=1; drop the request"),
    ] {
        let found = note(doubtful).expect(doubtful);
        assert!(found.contains("line 6"), "{found}");
        assert!(found.contains(warning), "{found}");
        assert_eq!(note(clear), None);
    }
}

#[test]
fn a_misspelled_action_after_a_tab_gets_a_warning() {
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
        assert_eq!(attempts.note().is_some(), is_doubtful, "{line}");
    }
}

#[test]
fn tabs_and_spaces_can_be_mixed() {
    for (first, second) in [
        ("\t", "    "),
        ("    ", "\t"),
        ("\t", "        "),
        ("  ", "\t"),
        ("　　", "    "),
    ] {
        let text = format!("title: t\nthen:\n{first}say: One\n{first}  two.\n{second}note on S2: three");
        let stops = Scenario::parse(&text).expect(&text).play().stops;
        assert_eq!(&*stops[0].text.en, "One two.", "{text}");
        assert_eq!(stops[0].notes.len(), 1, "{text}");
    }
}

#[test]
fn waiting_for_a_link_to_a_missing_server_gets_a_warning() {
    let mut attempts = Attempts::new(Scenario::parse("title: t\nwhen S1 can reach S9").unwrap());
    assert_eq!(attempts.play().failures, []);
    assert!(attempts.note().unwrap().text(Lang::En).contains("no S9"));
}

/// Released scripts can have such lines, so they must still pass, and take no time.
#[test]
fn a_deadline_for_something_not_to_happen_gets_a_warning() {
    for condition in [
        "nothing violated",
        "held log-matching",
        "S2 was never elected",
        "S1 crashed at most once",
    ] {
        let text = format!("title: t\nat 0 ms: expect {condition} within 2 s");
        let mut attempts = Attempts::new(Scenario::parse(&text).expect(condition));

        let play = attempts.play();

        assert_eq!(play.failures, [], "{condition}");
        assert_eq!(play.end.at.0, 0, "{condition}");
        let warning = attempts.note().expect(condition).text(Lang::En);
        assert!(warning.contains(&format!("+2 s: expect {condition}")), "{warning}");
    }
}
