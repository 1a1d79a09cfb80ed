//! Each built-in scenario does what it says, and its recording replays without the script.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use playground_text::{Lang, ServerNames};
use raft_core::{ElectionStyle, NodeId, Rule, Rules, SettingsError};
use raft_scenario::included::{Included, all, named};
use raft_scenario::{FailureKind, ParseErrorKind, Play, Scenario};
use raft_sim::{ConfigError, Timeline};

/// Runs a check on all matching scenarios, on all processors, and reports all that fail by name.
fn check_all(is_meant: impl Fn(&Included) -> bool, check: impl Fn(&Included) -> Vec<String> + Sync) {
    let meant: Vec<&Included> = all().filter(|included| is_meant(included)).collect();
    assert!(!meant.is_empty());
    let next = AtomicUsize::new(0);
    let failures = Mutex::new(Vec::new());
    let work = || {
        while let Some(included) = meant.get(next.fetch_add(1, Ordering::Relaxed)) {
            let found = check(included).into_iter();
            let found = found.map(|failure| format!("{}: {failure}", included.name));
            failures.lock().expect("no thread panics").extend(found);
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    let failures = failures.into_inner().expect("no thread panics");
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

fn replays(play: &Play) -> Vec<String> {
    let mut timeline = Timeline::replay(play.recording.clone());
    timeline.seek(play.end);
    let world = timeline.world();
    let same = (world.trace_hash(), world.moment(), world.events()) == (play.trace_hash, play.end, play.world.events());
    let kept = *timeline.recording() == play.recording;
    let failure = "its recording replays as another history";
    (!(same && kept)).then(|| failure.to_string()).into_iter().collect()
}

/// What a caption says must be true whatever the random numbers are.
#[test]
fn scenarios_pass_with_any_seed() {
    const SEEDS: u64 = 20;
    check_all(
        |_| true,
        |included| {
            let mut scenario = included.scenario();
            // The random numbers are part of a puzzle.
            let seeds = scenario.seed..scenario.seed + if scenario.puzzle.is_some() { 1 } else { SEEDS };
            let failures = seeds.enumerate().flat_map(|(nth, seed)| {
                scenario.seed = seed;
                let play = scenario.play();
                let failures = play.failures.iter().map(ToString::to_string);
                let replays = if nth == 0 { replays(&play) } else { Vec::new() };
                let failures = failures.chain(replays);
                failures
                    .map(|failure| format!("with seed {seed}: {failure}"))
                    .collect::<Vec<_>>()
            });
            failures.collect()
        },
    );
}

#[test]
fn without_a_rule_something_breaks() {
    for included in all().filter(|included| included.chapter == "rules") {
        let scenario = included.scenario();
        assert!(!scenario.violates().is_empty(), "{}: nothing breaks", included.name);
        assert!(
            !scenario.config.raft.rules.are_all_on(),
            "{}: no rule is off",
            included.name
        );
    }
}

/// The same scripts, with all rules on: steps can time out, but no property is violated.
#[test]
fn with_all_rules_nothing_breaks() {
    check_all(
        |included| !included.scenario().config.raft.rules.are_all_on(),
        |included| {
            let play = included.scenario().with_all_rules().play();
            let properties = play.world.properties().into_iter();
            let violations = properties.flat_map(raft_sim::Properties::violations);
            let violations = violations.map(|violation| format!("{violation:?} with all rules"));
            violations.chain(replays(&play)).collect()
        },
    );
}

#[test]
fn every_rule_has_its_scenario() {
    for rule in Rule::ALL {
        let included = named(rule.id()).unwrap_or_else(|| panic!("no scenario for {}", rule.id()));
        let rules = included.scenario().config.raft.rules;
        assert_eq!(rules, Rules::ALL.without(*rule), "{} alone is off", rule.id());
    }
}

/// A user's file can be in one language, but these must be in both.
#[test]
fn every_scenario_has_both_languages() {
    for included in all() {
        let Scenario { title, text, .. } = included.scenario();
        assert!(title.en != title.zh && text.en != text.zh, "{}", included.name);
    }
}

/// The lecture uses two-stage elections, but no example should use them before they are explained.
#[test]
fn the_course_uses_two_stage_elections_once_it_has_explained_them() {
    let class: Vec<&Included> = all().filter(|included| included.chapter == "course").collect();
    let explained = class
        .iter()
        .position(|included| included.name == "course-two-stages")
        .expect("the course explains two-stage elections");
    for (index, included) in class.iter().enumerate() {
        let is_two_stage = included.scenario().config.raft.election_style == ElectionStyle::TWO_STAGE;
        assert_eq!(is_two_stage, index >= explained, "{}", included.name);
    }
}

#[test]
fn scenario_names_are_unique() {
    let names: BTreeSet<&str> = all().map(|included| included.name).collect();
    assert_eq!(names.len(), all().count(), "a name is used twice");
}

const HEAD: &str = "title: t\n标题：题\ntext: t\n说明：文\n";

fn error(rest: &str) -> String {
    let scenario = Scenario::parse_without_suggestions(&format!("{HEAD}{rest}"), ServerNames::default());
    scenario.map_or_else(|error| error.to_string(), |_| "no error".to_string())
}

#[test]
fn errors_name_position_and_expectation() {
    let expected = [
        ("at 0 ms: expect nobody leads", "no error"),
        (
            "servers: many",
            "line 5, column 10: expected a number of servers, like \"3\", found \"many\"",
        ),
        (
            "servers: 3\nservers: 3",
            "line 6, column 1: this setting appears twice; remove one of the two lines",
        ),
        (
            "seed: 3\nseed: 4",
            "line 6, column 1: the seed appears twice; remove one of the two lines",
        ),
        (
            "heartbeat 50 ms",
            "line 5, column 11: a colon is missing; write \"heartbeat: 50 ms\"",
        ),
        (
            "at 0 ms: set heartbeat 50 ms",
            "line 5, column 24: a colon is missing; write \"set heartbeat: 50 ms\"",
        ),
        (
            "latency: 10",
            "line 5, column 12: the unit after 10 is missing; write \"10 ms\"",
        ),
        (
            "latency: 10 to 15 m",
            "line 5, column 19: expected \"ms\", \"us\" or \"s\", found \"m\"",
        ),
        ("loss: 5", "line 5, column 8: the unit after 5 is missing; write \"5%\""),
        (
            "without: two-votes",
            "line 5, column 10: there is no rule \"two-votes\"",
        ),
        (
            "at 5 h: crash S1",
            "line 5, column 6: expected \"ms\", \"us\" or \"s\", found \"h\"",
        ),
        (
            "at 9999999 s: crash S1",
            "line 5, column 4: the time is too long: the maximum is one hour (\"3600 s\")",
        ),
        (
            "at 0 ms: crash S10",
            "line 5, column 16: expected a server, \"S1\" to \"S9\" or \"the leader\", found \"S10\"",
        ),
        (
            "at 0 ms: crash S1 S2",
            "line 5, column 19: expected the end of the line, found \"S2\"; \
             separate servers with commas, like \"S1, S2\"",
        ),
        (
            "at 0 ms: explode S1",
            "line 5, column 10: expected an instruction, like \"crash S1\", or \"expect\", found \"explode\"",
        ),
        (
            "at 0 ms:\n  drop the next parcel from S1",
            "line 6, column 17: there is no kind of message \"parcel\"; \
             name a kind, like \"message\", \"heartbeat\" or \"vote\"",
        ),
        (
            "when S1 dreams: crash S1",
            "line 5, column 9: expected a server condition, like \"leads\" or \"has entry 2\", found \"dreams\"",
        ),
        ("  crash S1", "no error"),
        (
            "seed: 3\n  crash S1",
            "line 6, column 3: this line is indented, so it belongs to the line above; remove the leading spaces",
        ),
        (
            "at 0 ms: expect violated gravity",
            "line 5, column 26: there is no property \"gravity\"",
        ),
        (
            "at 0 ms: write x=1 if y=2 by c1",
            "line 5, column 23: expected the same key, found \"y\"",
        ),
        (
            "at 0 ms: set servers: 3",
            "line 5, column 14: expected a server setting, like \"heartbeat: 50 ms\", found \"servers\"; this setting \
             cannot change during a run; put it before the first step",
        ),
        (
            "disk: 20 to 10 ms",
            "line 5, column 7: the shorter time must come first",
        ),
        (
            "at 0 ms: latency 20 to 10 ms",
            "line 5, column 18: the shorter time must come first",
        ),
        (
            "at 0 ms: the disk of S1 takes 20 to 10 ms",
            "line 5, column 31: the shorter time must come first",
        ),
        (
            "loss: 500 %",
            "line 5, column 7: the number is too large: the maximum is 100",
        ),
        (
            "at 0 ms: loss 100.0001 %",
            "line 5, column 15: the number is too large: the maximum is 100",
        ),
        (
            "at 0 ms: the clock of S1 runs 100 % slow",
            "line 5, column 31: the number is too large: the maximum is 90",
        ),
        ("at 0 ms: the clock of S1 runs 90 % slow", "no error"),
        (
            "at 0 ms: the clock of S1 runs 900.1 % fast",
            "line 5, column 31: the number is too large: the maximum is 900",
        ),
    ];
    for (rest, message) in expected {
        if rest == "  crash S1" {
            // The indented line continues the text above.
            assert!(error(rest).starts_with("line 5, column 1: the script is missing"));
            continue;
        }
        assert_eq!(error(rest), message, "{rest}");
    }
    assert_eq!(
        Scenario::parse("").unwrap_err().to_string(),
        "line 1, column 1: the title is missing; begin with a line like \"title: My first scenario\""
    );
}

/// An invalid cluster is blamed on the setting that makes it invalid.
#[test]
fn invalid_config_names_the_line() {
    let raft = |error| ParseErrorKind::Config(ConfigError::Raft(error));
    let servers = ParseErrorKind::Config(ConfigError::Servers(10));
    let too_slow = raft(SettingsError::HeartbeatTooSlow);
    let unchecked = raft(SettingsError::LeaseWithoutCheckQuorum);
    for (settings, line, kind) in [
        ("servers: 10\n\n# many\nlatency: 5 ms", 5, servers.clone()),
        ("latency: 5 ms\nservers: 10\nseed: 3", 6, servers.clone()),
        ("heartbeat: 1 s\nservers: 3", 5, too_slow.clone()),
        ("heartbeat: 100 ms\nelection timeout: 50 to 90 ms", 6, too_slow),
        // The second setting corrects the first.
        (
            "election timeout: 30 to 60 ms\nheartbeat: 10 ms\nservers: 10",
            7,
            servers,
        ),
        ("lease drift: 5 %\noptions: pre-vote\nservers: 3", 5, unchecked),
    ] {
        let error = Scenario::parse(&format!("{HEAD}{settings}\nat 0 ms: crash S1")).unwrap_err();
        assert_eq!((error.line, error.kind), (line, kind), "{settings}");
    }
    for together in [
        "election timeout: 30 to 60 ms\nheartbeat: 10 ms",
        "lease drift: 5 %\noptions: check-quorum",
    ] {
        assert_eq!(
            error(&format!("{together}\nat 0 ms: crash S1")),
            "no error",
            "{together}"
        );
    }
}

#[test]
fn synonyms_parse_like_the_documented_phrases() {
    for (plain, usual) in [
        ("at 0 ms: heal", "at 0 ms: heal everything"),
        ("at 0 ms: heal; crash S1", "at 0 ms: heal everything; crash S1"),
        ("at 0 ms: heal and crash S1", "at 0 ms: heal everything and crash S1"),
        ("at 0 ms: cut off S1", "at 0 ms: isolate S1"),
        ("at 0 ms: expect all have x=1", "at 0 ms: expect everybody has x=1"),
        ("at 0 ms: expect no leader", "at 0 ms: expect nobody leads"),
        ("then when S1 leads: crash S1", "when S1 leads: crash S1"),
        ("when S1 stood: crash S1", "when S1 became a candidate: crash S1"),
        (
            "when S1 stands in term 2: crash S1",
            "when S1 is a candidate in term 2: crash S1",
        ),
        (
            "when S1 refused the entries of S2: crash S1",
            "when S1 rejected the entries of S2: crash S1",
        ),
        (
            "when S1 refused the term of S2: crash S1",
            "when S1 rejected the term of S2: crash S1",
        ),
        ("when S1 cut off 2: crash S1", "when S1 removed 2 entries: crash S1"),
        ("when S1 put a read off: crash S1", "when S1 delayed a read: crash S1"),
        (
            "when c1 was turned away by S2: crash S1",
            "when c1 was refused by S2: crash S1",
        ),
    ] {
        let meant = |script: &str| {
            let scenario = Scenario::parse(&format!("{HEAD}{script}")).unwrap_or_else(|error| panic!("{error}"));
            let steps = scenario.script.into_iter();
            let steps = steps.map(|step| {
                let actions = step.actions.into_iter().map(|(_, _, action)| action);
                (step.when, actions.collect::<Vec<_>>())
            });
            steps.collect::<Vec<_>>()
        };
        assert_eq!(meant(plain), meant(usual), "{plain}");
    }
    let expected = "expected a server, \"somebody\", \"nobody\", a client, \"not\", \"violated\" or \"seen\"";
    assert_eq!(
        error("when any leads: crash S1"),
        format!("line 5, column 6: {expected}, found \"any\"; did you mean \"somebody\"?")
    );
}

/// The order of the settings does not matter.
#[test]
fn a_heartbeat_timeout_means_two_stages() {
    let style = |settings: &str| {
        let scenario = Scenario::parse(&format!("{HEAD}{settings}\nat 0 ms: crash S1"));
        scenario.map(|scenario| scenario.config.raft.election_style)
    };
    let timeout = "heartbeat timeout: 100 ms";
    let standard = "election: standard";
    let two = "election: two-stage";
    let in_two_stages = ElectionStyle::TwoStage {
        heartbeat_timeout_us: 100_000,
    };
    for settings in [
        timeout.to_string(),
        format!("{timeout}\n{two}"),
        format!("{two}\n{timeout}"),
    ] {
        assert_eq!(style(&settings), Ok(in_two_stages), "{settings}");
    }
    for settings in [format!("{timeout}\n{standard}"), format!("{standard}\n{timeout}")] {
        let error = style(&settings).unwrap_err().to_string();
        assert_eq!(
            error,
            "line 6, column 1: the standard election has no heartbeat timeout; \
             remove the timeout, or write \"election: two-stage\"",
            "{settings}"
        );
    }
}

#[test]
fn a_byte_order_mark_is_ignored() {
    let text = format!("{HEAD}at 0 ms: crash S1");
    assert_eq!(Scenario::parse(&format!("\u{feff}{text}")), Scenario::parse(&text));
}

#[test]
fn duplicates_are_not_duplicated() {
    let rest =
        "servers: 3\nat 0 ms: duplicate every message\nwhen the leader leads\n+100 ms: expect everybody has 1 entry";
    let play = Scenario::parse(&format!("{HEAD}{rest}")).unwrap().play();
    assert_eq!(play.failures, []);
    assert_eq!(replays(&play), [""; 0]);
}

/// The failures of a script in a cluster of three, and the number of its commands.
fn failures(script: &str) -> (Vec<FailureKind>, usize) {
    let scenario = Scenario::parse(&format!("{HEAD}servers: 3\n{script}")).unwrap();
    let play = scenario.play();
    let kinds = play.failures.into_iter().map(|failure| failure.kind);
    (kinds.collect(), play.recording.commands.len())
}

/// An instruction without any effect is a failure.
#[test]
fn instructions_for_missing_servers_fail() {
    for (instruction, missing) in [
        ("crash S7", Some(7)),
        ("crash S1, S7", Some(7)),
        ("restart S4", Some(4)),
        ("cut S1 -> S1", None),
        ("partition the leader | the rest", None),
        ("the disk of S7 takes 2 ms", Some(7)),
        ("the clock of S7 runs 5 % fast", Some(7)),
        ("transfer leadership to S7", Some(7)),
        ("remove S1 at S7", Some(7)),
        ("transfer leadership to the leader", None),
        ("write x=1 by c1 to S7", Some(7)),
        ("read x by c1 to S7", Some(7)),
        ("remove S7", Some(7)),
    ] {
        let kind = missing.map_or(FailureKind::NoMatch, |id| FailureKind::NoServer(NodeId(id)));
        assert_eq!(
            failures(&format!("at 10 ms: {instruction}")),
            (vec![kind], 0),
            "{instruction}"
        );
    }
    let at_once = failures("at 0 ms: time out S1\nwhen S1 leads: crash S4");
    assert_eq!(at_once, (vec![FailureKind::NoServer(NodeId(4))], 1));
    // A server that has been added exists from then on.
    let later = failures("at 0 ms: time out S1\nwhen S1 has all matched: add voter S4\nthen: crash S4");
    assert_eq!(later, (vec![], 3));
}

#[test]
fn unknown_server_lists_the_existing_ones() {
    let text = format!("{HEAD}servers: 3\noptions of S9: pre-vote\nat 0 ms: crash S1");
    let failure = Scenario::parse(&text).unwrap().play().failures.remove(0);
    assert_eq!(
        (failure.to_string(), failure.situation.text(Lang::En)),
        (
            "line 6, at 0 ms: there is no S9: options of S9: pre-vote".to_string(),
            "the servers are S1, S2, S3".to_string()
        )
    );
}

#[test]
fn invalid_settings_are_not_applied() {
    let too_slow = FailureKind::Settings(SettingsError::HeartbeatTooSlow);
    assert_eq!(failures("at 10 ms: set heartbeat: 10 s"), (vec![too_slow.clone()], 0));
    let text = format!("{HEAD}at 10 ms: set heartbeat: 10 s");
    assert_eq!(
        Scenario::parse(&text).unwrap().play().failures[0].to_string(),
        "line 5, at 10 ms: this cannot be set because the heartbeat interval must be less than the minimum election \
         timeout: set heartbeat: 10 s"
    );
    // The settings are valid if they are changed one after the other.
    let both = "set heartbeat: 10 s\n    set election timeout: 20 to 30 s";
    assert_eq!(failures(&format!("at 10 ms:\n    {both}")), (vec![too_slow], 1));
    let other_way_round = "set election timeout: 20 to 30 s\n    set heartbeat: 10 s";
    assert_eq!(failures(&format!("at 10 ms:\n    {other_way_round}")), (vec![], 2));
}

/// The time of the last step in milliseconds, and the failures before it.
fn end_ms(script: &str) -> (u64, Vec<FailureKind>) {
    let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}");
    let play = Scenario::parse(&text).unwrap().play();
    let failures = play.failures.into_iter().map(|failure| failure.kind);
    (play.end.at.0 / 1_000, failures.collect())
}

#[test]
fn when_counts_events_during_the_steps_before_it() {
    let write = "at 10 ms: time out S1\nwhen S1 leads: write x=1 by c1";
    let (told, _) = end_ms(&format!("{write}\nwhen c1 was told x=1"));
    for wait in [
        "+200 ms",
        "+100 ms\n+100 ms: crash S3",
        "at 300 ms",
        "+200 ms\nthen: crash S3",
    ] {
        let (alone, _) = end_ms(&format!("{write}\n{wait}"));
        assert!(told < alone, "{wait} is long enough");
        let end = end_ms(&format!("{write}\n{wait}\nwhen c1 was told x=1"));
        assert_eq!(end, (alone, vec![]), "{wait}");
    }
}

/// A script can wait for two clients in any order.
#[test]
fn when_counts_events_during_the_last_when() {
    let write = "at 10 ms: time out S1\nwhen S1 leads: write x=1 by c1\n+5 ms: write y=1 by c2";
    let (last, _) = end_ms(&format!("{write}\nwhen c1 was told x=1\nwhen c2 was told y=1"));
    let other_way_round = end_ms(&format!("{write}\nwhen c2 was told y=1\nwhen c1 was told x=1"));
    assert_eq!(other_way_round, (last, vec![]));
}

#[test]
fn failure_reports_timing_and_cluster_state() {
    let script = "at 10 ms: time out S1; crash S3\nwhen S1 leads: write x=1 by c1\nwhen c1 was told x=1: crash S3\n\
        when S1 has entry 2\nwhen S1 was elected\nexpect S2 leads";
    let play = Scenario::parse(&format!("{HEAD}servers: 3\npatience: 1 s\n{script}"))
        .unwrap()
        .play();
    let failures: Vec<_> = play
        .failures
        .iter()
        .map(|failure| (failure.kind.clone(), failure.situation.text(Lang::En)))
        .collect();
    let situation = "S1 leads term 1, S2 follows S1 in term 1, S3 is down";
    let expected = [(FailureKind::TrueTooEarly, situation), (FailureKind::False, situation)];
    assert_eq!(
        failures,
        expected.map(|(kind, situation)| (kind, situation.to_string()))
    );
}

#[test]
fn a_failure_describes_the_subject_of_its_condition() {
    let script = "at 0 ms: time out S1\nwhen S1 has committed 1: isolate S1; write x=1 by c1 to S1; \
        read y locally by c2 to S2\n+50 ms: crash S3\n";
    let situation = |expected: &str| {
        let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}expect {expected}");
        let mut failures = Scenario::parse(&text).unwrap().play().failures;
        assert_eq!(failures.len(), 1, "{expected}");
        failures.remove(0).situation.text(Lang::En)
    };
    let roles = "S1 leads term 1, S2 follows S1 in term 1, S3 is down";
    for (expected, so) in [
        ("S2 leads", roles),
        ("c1 was told x=1", "c1 has no answer yet and is waiting"),
        ("c2 waits", "c2 was last told no y"),
        ("S1 has x=1", "S1 and S2 have no x; S3 is down"),
        ("S2 logged x=1", "S1 logged x=1; S2 and S3 logged no x"),
        ("S2 has 2 entries", "S1 has 2 entries; S2 and S3 have 1 entry"),
        ("not S1 has entry 1", "S1, S2 and S3 have entry 1 of term 1"),
        ("S2 has log 1 1", "S1 has log 1 1; S2 and S3 have log 1"),
        (
            "S1 has committed 2",
            "S1 has committed 1; S2 has committed 0; S3 is down",
        ),
        ("S1 voted for S2", "S1, S2 and S3 voted for S1"),
        ("S3 is no member", "the members are S1, S2, S3"),
        (
            "S2 leads or S2 has x=1",
            "S1 leads term 1, S2 follows S1 in term 1, S3 is down; S1 and S2 have no x; S3 is down",
        ),
    ] {
        assert_eq!(situation(expected), so, "{expected}");
    }
}

#[test]
fn timed_out_step_still_runs() {
    let text = format!("{HEAD}servers: 3\npatience: 10 ms\nwhen S1 leads and S2 leads: crash S1\nexpect S1 is down");
    let failures = Scenario::parse(&text).unwrap().play().failures;
    let failures: Vec<String> = failures.iter().map(ToString::to_string).collect();
    assert_eq!(
        failures,
        [
            "line 7, at 10 ms: this did not happen in time, so the script continued without it: \
             when S1 leads and S2 leads: crash S1"
        ]
    );
}

#[test]
fn redundant_crashes_and_restarts_are_harmless() {
    let script = "at 0 ms: restart S1; resume S1; crash S2\n+1 ms: crash S2\nexpect S1 is up and S2 is down";
    assert_eq!(failures(script), (vec![], 4));
}

/// "When S2 gets a heartbeat" twice needs two heartbeats.
#[test]
fn when_does_not_count_the_events_of_the_last_when() {
    let beat = "when S2 got heartbeat from S1";
    let end = |script: &str| {
        end_ms(&format!(
            "heartbeat: 50 ms\nat 10 ms: time out S1\nwhen S1 leads\n{script}"
        ))
    };
    let (first, _) = end(beat);
    assert_eq!(end(&format!("{beat}\n{beat}")), (first + 50, vec![]));
    assert_eq!(end(&format!("{beat}\n+10 ms\n{beat}")), (first + 50, vec![]));
}

/// For example, a cluster that enables an option one server at a time, or that has one slow server.
#[test]
fn servers_can_differ_in_their_settings() {
    let settings = |script: &str| {
        let text = format!("{HEAD}servers: 3\n{script}");
        let play = Scenario::parse(&text)
            .unwrap_or_else(|error| panic!("{text}\n{error}"))
            .play();
        assert_eq!(play.failures, [], "{script}");
        assert_eq!(replays(&play), [""; 0], "{script}");
        let nodes = play
            .world
            .servers()
            .iter()
            .map(|server| server.node().unwrap().settings().clone());
        let settings = nodes.map(|settings| (settings.pre_vote, settings.heartbeat_interval_us / 1_000));
        settings.collect::<Vec<_>>()
    };
    let usual = (false, 75);
    let head = "options of S2: pre-vote\nheartbeat of S1 and S2: 50 ms\nat 0 ms: expect nobody leads";
    assert_eq!(settings(head), [(false, 50), (true, 50), usual]);
    // Servers keep their own settings after a crash and after a change of the rules. New settings for all servers
    // replace them.
    let later = "options of S2: pre-vote\nat 0 ms: crash S2; switch off majority\n+1 ms: restart S2";
    assert_eq!(settings(later), [usual, (true, 75), usual]);
    assert_eq!(
        settings(&format!("{later}\n+1 ms: set options of S3: pre-vote")),
        [usual, (true, 75), (true, 75)]
    );
    assert_eq!(
        settings(&format!("{later}\n+1 ms: set heartbeat: 60 ms")),
        [(false, 60); 3]
    );
    assert_eq!(
        error("without of S2: majority"),
        "line 5, column 1: this setting applies to all servers; write it without \"of\""
    );
}

/// The expectations that are false at the end of a script.
fn unmet(script: &str, expectations: &[&str]) -> Vec<String> {
    let expectations: String = expectations
        .iter()
        .map(|expected| format!("\nexpect {expected}"))
        .collect();
    let text = format!("{HEAD}servers: 3\nlatency: 10 ms\ndisk: 2 ms\n{script}{expectations}");
    let play = Scenario::parse(&text)
        .unwrap_or_else(|error| panic!("{text}\n{error}"))
        .play();
    let texts = play.failures.into_iter().map(|failure| failure.text);
    texts
        .map(|text| text.trim_start_matches("expect ").to_string())
        .collect()
}

#[test]
fn one_of_several_can_be_expected() {
    let script = "at 0 ms: time out S1\nwhen S1 or S2 leads";
    let so = [
        "S1 leads or S2 leads",
        "S2 leads or S1 leads and S2 voted for S1",
        "S3 or S1 leads",
        "S1, S2 or S3 leads",
        "S2, S3, or S1 leads",
        "somebody leads",
        "nobody crashed",
        "nobody leads term 2",
    ];
    assert_eq!(unmet(script, &so), [""; 0]);
    let wrong = [
        "S2 leads or S3 leads",
        "S1 leads and S2 leads or S3 leads",
        "S2 or S3 leads",
        "S3, S2 or S2 leads",
        "somebody crashed",
        "nobody leads",
    ];
    assert_eq!(unmet(script, &wrong), wrong);
}

#[test]
fn expectations_can_count_events() {
    let script = "at 0 ms: crash S1\n+1 ms: restart S1\n+1 ms: crash S1\n+1 ms: crash S2";
    let so = [
        "S1 crashed twice",
        "S1 crashed 2 times",
        "S1 crashed at least once",
        "S1 crashed more than once",
        "S2 crashed once and S3 crashed at most once",
        "S3 crashed 0 times",
        "somebody crashed 3 times",
        "c1 asked again at most 3 times",
    ];
    assert_eq!(unmet(script, &so), [""; 0]);
    let wrong = [
        "S1 crashed once",
        "S1 crashed 3 times",
        "S1 crashed at most once",
        "S1, S2 crashed twice",
        "somebody crashed twice",
        "c1 asked again once",
    ];
    assert_eq!(unmet(script, &wrong), wrong);
}

#[test]
fn when_can_wait_for_the_nth_event() {
    let end = |script: &str| {
        end_ms(&format!(
            "heartbeat: 50 ms\nat 10 ms: time out S1\nwhen S1 leads\n{script}"
        ))
    };
    let (once, _) = end("when S2 got heartbeat from S1");
    assert_eq!(end("when S2 got heartbeat from S1 3 times"), (once + 100, vec![]));
}

#[test]
fn membership_conditions_use_the_leaders_configuration() {
    let script = "at 0 ms: time out S1\nwhen S1 has committed 1: add learner S4\n+200 ms: remove S3\n+200 ms";
    let so = [
        "the members are S1, S2, S4",
        "S1 is a voter and S4 is a learner",
        "S4 is a member and S3 is no member",
        "everybody is a member or S3 is no member",
    ];
    assert_eq!(unmet(script, &so), [""; 0]);
    let wrong = [
        "the members are S1, S2, S3, S4",
        "S4 is a voter",
        "S2 is a learner",
        "S3 is a member",
    ];
    assert_eq!(unmet(script, &wrong), wrong);
}

#[test]
fn double_negation_cancels_out() {
    let script = |nots| {
        let text = format!("{HEAD}at 0 ms: expect {}nobody leads", "not ".repeat(nots));
        Scenario::parse(&text).unwrap()
    };
    let actions = |nots| script(nots).script[0].actions[0].2.clone();
    // Nested so deeply that a recursive parser would overflow the stack.
    assert_eq!(actions(200_000), actions(0));
    assert_eq!(actions(200_001), actions(1));
    assert!(script(200_000).play().failures.is_empty());
    assert_eq!(script(200_001).play().failures.len(), 1);
}

/// A hand-written random number generator, because WebAssembly tests cannot use the usual crates.
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % end.max(1)
    }
}

/// Adds, removes, duplicates and swaps characters and lines, and makes numbers large.
fn edit(text: &str, random: &mut Random) -> String {
    let mut chars: Vec<char> = text.chars().collect();
    for _ in 0..=random.below(4) {
        let at = random.below(chars.len());
        match random.below(6) {
            0 => drop(chars.drain(at..(at + 1 + random.below(8)).min(chars.len()))),
            1 => chars.insert(
                at,
                ['9', ':', ' ', '\n', '-', '>', ',', '%', '.', '票', '\t', '\u{301}'][random.below(12)],
            ),
            2 => {
                let piece: Vec<char> = chars[at..(at + random.below(30)).min(chars.len())].to_vec();
                let to = random.below(chars.len());
                chars.splice(to..to, piece);
            }
            3 => chars.splice(at..at, "18446744073709551616".chars()).for_each(drop),
            4 => {
                let mut lines: Vec<String> = chars.iter().collect::<String>().lines().map(String::from).collect();
                let one = random.below(lines.len());
                let other = random.below(lines.len());
                if !lines.is_empty() {
                    lines.swap(one, other);
                }
                chars = lines.join("\n").chars().collect();
            }
            _ => chars.truncate(at),
        }
    }
    chars.into_iter().collect()
}

/// A text that is still a scenario can be played, even if it makes no sense.
#[test]
fn edited_scenarios_play_and_replay() {
    let mut random = Random(7);
    let mut played = 0;
    for included in all().filter(|included| included.chapter != "course") {
        for _ in 0..10 {
            let lines: Vec<&str> = included.source.lines().collect();
            // Edits of whole lines leave more valid scenarios than edits of characters.
            let one = random.below(lines.len());
            let other = random.below(lines.len());
            let mut mixed = lines.clone();
            mixed.swap(one, other);
            if random.below(2) == 0 {
                mixed.remove(random.below(lines.len()));
            }
            let Ok(mut scenario) = Scenario::parse_without_suggestions(&mixed.join("\n"), ServerNames::default())
            else {
                continue;
            };
            scenario.wait_us_max = 500_000;
            assert_eq!(replays(&scenario.play()), [""; 0], "{}", mixed.join("\n"));
            played += 1;
        }
    }
    assert!(played > 100, "only {played} edited scenarios still parsed");
}

#[test]
fn random_edits_never_panic_and_errors_point_into_the_text() {
    let mut random = Random(42);
    for _ in 0..20 {
        for included in all().filter(|included| included.chapter != "course") {
            let text = edit(included.source, &mut random);
            if let Err(error) = Scenario::parse_without_suggestions(&text, ServerNames::default()) {
                let line = text.lines().nth(error.line - 1).unwrap_or_default();
                assert!(error.column <= line.chars().count() + 1, "{error}\n{line}");
            }
        }
    }
}

#[test]
fn a_course_applies_its_election_style_to_its_scenarios() {
    let style = |name| named(name).unwrap().scenario().config.raft.election_style;
    assert_eq!(style("split-vote"), ElectionStyle::Standard);
    assert_eq!(style("course-split-vote"), ElectionStyle::TWO_STAGE);
    assert_eq!(all().find(|included| included.source.contains('\r')), None);
}
