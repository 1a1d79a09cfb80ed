//! The viewer for traces: what it shows at each moment, and what can be done with it.
//!
//! A trace is an event log from any Raft implementation, with one JSON object per line and the time `t` in seconds.
//! Several tests use the scenario "persist-vote", in which S3 forgets its vote in a restart and votes again.
//!
//! A trace's violations are listed in `broken`, each with the `steps` that led to it.

use std::fmt::Write as _;

use playground_session::model::trace::OpenTrace;
use playground_session::model::{Action, Membership, Role, Scene, Target, label};
use playground_session::session::Player;
use playground_session::trace::{Opening, Viewer};
use playground_text::Lang;
use raft_scenario::included;

use crate::limit::Limit;

/// Reads a trace piece by piece, as the page does. An error is returned in English.
pub(crate) fn open(text: &str) -> Result<Viewer, String> {
    let mut opening = Opening::new("my.jsonl", Some(text.len() as u64)).map_err(|why| why.text(Lang::En))?;
    for piece in text.as_bytes().chunks(1_000) {
        opening.push(piece).map_err(|why| why.text(Lang::En))?;
    }
    while opening.advance() {
        assert!(!opening.progress().text(Lang::Zh).is_empty());
    }
    opening.finish().map_err(|why| why.text(Lang::En))
}

fn cursor_us(viewer: &Viewer) -> u64 {
    let [now_us, ..] = viewer.time_us();
    now_us
}

/// The trace that the simulator writes for a built-in scenario.
pub(crate) fn trace_of(scenario: &str) -> String {
    let play = included::named(scenario).expect("a known name").scenario().play();
    let mut text = String::new();
    play.recording.write_trace(play.end, |_, lines| text += lines);
    text
}

fn trace_view(scene: &Scene) -> &OpenTrace {
    let trace = scene.trace.as_ref().expect("a trace is shown");
    trace.open().expect("the trace is open")
}

fn names(scene: &Scene) -> Vec<String> {
    scene
        .servers
        .iter()
        .map(|server| server.name.text(scene.locale(Lang::En)))
        .collect()
}

fn count_servers(scene: &Scene, membership: Membership) -> usize {
    scene
        .servers
        .iter()
        .filter(|server| server.membership == membership)
        .count()
}

#[test]
fn huge_values_that_differ_only_in_the_middle_get_different_labels() {
    let padding = "A".repeat(1_000);
    let line = |server: &str, replicas: u32| {
        let value = format!("put /spec {padding}{replicas}{padding}==");
        format!(r#"{{"t":1,"server":"{server}","term":1,"log":[{{"term":1,"value":"{value}"}}]}}"#) + "\n"
    };
    let mut viewer = open(&(line("a", 3) + &line("b", 5) + &line("c", 3))).expect("a trace");
    viewer.update(Action::SeekTo { us: u64::MAX });
    let scene = viewer.scene();
    let labels: Vec<_> = scene.logs.iter().map(|log| log.entry(1).unwrap().label).collect();
    assert_ne!(labels[0], labels[1]);
    assert_eq!(labels[0], labels[2]);
    assert!(label::value(&labels[0]).starts_with("AAAA"));
}

#[test]
fn a_trace_opens_at_its_first_violation_with_the_causes() {
    let mut viewer = open(&trace_of("persist-vote")).expect("a trace");
    let scene = viewer.scene();
    let violation = &trace_view(&scene).broken[0];
    assert_eq!(violation.headline.text(Lang::En), "S3 voted twice in term 1");
    let steps: Vec<String> = violation.steps.iter().map(|step| step.what.text(Lang::En)).collect();
    let expected = [
        "S3 voted for S1 in term 1",
        "S3 restarted in term 1 without a vote",
        "S3 voted for S2 in term 1",
    ];
    assert_eq!(steps, expected);
    assert_eq!(
        violation.rule.as_ref().map(|(_, example)| *example),
        Some("persist-vote")
    );

    // The viewer is paused right after the last step.
    assert_eq!(cursor_us(&viewer), violation.steps[2].at_us);
    assert!(scene.servers[2].violates_property && !scene.playing);
}

#[test]
fn a_violation_points_at_its_index_only_while_the_cursor_is_there() {
    let mut viewer = open(&trace_of("check-previous-entry")).unwrap();
    assert_eq!(viewer.scene().pointed_at(), [Target::Index(3)]);
    viewer.update(Action::StepBack);
    assert_eq!(viewer.scene().pointed_at(), []);
}

#[test]
fn a_later_violation_is_listed_second_as_a_consequence() {
    let mut viewer = open(&trace_of("persist-vote")).expect("a trace");
    let scene = viewer.scene();
    let violation = &trace_view(&scene).broken[0];

    // The double vote comes first among the properties too. It broke Election Safety later.
    assert_eq!(scene.properties[0].name, violation.name);
    assert!(scene.properties[1].violation.is_some());
    assert!(!violation.is_consequence && trace_view(&scene).broken[1].is_consequence);
}

#[test]
fn going_to_a_cause_shows_the_moment_before_the_violation() {
    let mut viewer = open(&trace_of("persist-vote")).expect("a trace");
    let scene = viewer.scene();
    let violation = &trace_view(&scene).broken[0];

    viewer.update(Action::GoToEvent {
        event: violation.steps[1].event,
    });
    let scene = viewer.scene();
    assert_eq!(cursor_us(&viewer), violation.steps[1].at_us);
    assert!(!scene.servers[2].violates_property);
    let latest = scene.story[0].what.text(Lang::En);
    assert_eq!(latest, "S3 restarted in term 1");
}

#[test]
fn servers_have_their_own_names_and_come_and_go() {
    let mut text = String::new();
    // Twelve servers start, one each second. Then the first becomes the leader and the only member.
    for server in 0..12 {
        let name = format!("raft-node-{server}.example.org:8080");
        let at = 1 + server;
        let _ = writeln!(text, r#"{{"t":{at},"server":"{name}","event":"start","term":1}}"#);
    }
    let leader = r#""raft-node-0.example.org:8080""#;
    let _ = writeln!(
        text,
        r#"{{"t":20,"server":{leader},"role":"leader","members":[{leader}]}}"#
    );
    let mut viewer = open(&text).expect("a trace");
    viewer.update(Action::SeekTo { us: 0 });
    let scene = viewer.scene();
    // The names are shortened. Only the first server has started so far.
    assert_eq!(names(&scene)[..2], ["node-0", "node-1"]);
    assert_eq!(scene.servers.len(), 12);
    assert_eq!(count_servers(&scene, Membership::Unknown), 11);

    viewer.update(Action::SeekTo { us: u64::MAX });
    let scene = viewer.scene();
    assert_eq!(count_servers(&scene, Membership::Voter), 1);
    assert_eq!(scene.leader, Some(1));
}

#[test]
fn a_trace_is_read_only() {
    let mut viewer = open(&trace_of("persist-vote")).expect("a trace");
    let before = viewer.scene();
    for action in [
        Action::WriteNext,
        Action::Crash { server: 1 },
        Action::ToggleLink { a: 1, b: 2 },
        Action::Undo,
        Action::OpenRun(7),
    ] {
        viewer.update(action);
        assert_eq!(viewer.scene(), before);
    }
}

#[test]
fn playback_speed_adapts_to_the_trace_length() {
    let line = |at: u64, role| format!("{{\"t\":{at},\"server\":\"a\",\"term\":1,\"role\":\"{role}\"}}\n");
    for seconds in [4, 4 * 3_600] {
        let text = [
            line(0, "follower"),
            line(seconds / 2, "leader"),
            line(seconds, "follower"),
        ]
        .concat();
        let mut viewer = open(&text).expect("a trace");
        viewer.update(Action::SeekTo { us: 0 });
        viewer.update(Action::Play);
        let mut frames = 0;
        let mut was_leader = false;
        let mut limit = Limit::default();
        while viewer.scene_while_playing().playing {
            limit.count();
            viewer.tick(16_667);
            was_leader |= viewer.ring_scene().servers[0].role == Role::Leader;
            frames += 1;
        }
        // Playback takes between 20 and 200 seconds at 60 frames a second.
        assert!((1_200..12_000).contains(&frames), "{seconds} s take {frames} frames");
        assert!(was_leader);
        assert_eq!(cursor_us(&viewer), seconds * 1_000_000);
    }
}

#[test]
fn a_step_is_one_event() {
    let mut viewer = open(&trace_of("persist-vote")).expect("a trace");
    viewer.update(Action::SeekTo { us: 0 });
    let first = viewer.scene();
    viewer.update(Action::StepForward);
    let second = viewer.scene();
    assert_ne!(first, second);

    viewer.update(Action::StepBack);
    assert_eq!(viewer.scene().servers, first.servers);
}

#[test]
fn several_runs_are_offered_and_the_broken_one_is_shown() {
    let good = r#"{"t":0.1,"server":"a","role":"leader","term":1}"#;
    let bad = r#"{"t":0.2,"server":"b","role":"leader","term":1}"#;
    let text = format!("{{\"run\":\"one\"}}\n{good}\nsome output\n{{\"run\":\"two\"}}\n{good}\n{bad}\n");
    let mut viewer = open(&text).expect("a trace");
    let scene = viewer.scene();
    let runs: Vec<(String, bool)> = trace_view(&scene)
        .runs
        .iter()
        .map(|(name, is_broken)| (name.text(Lang::En), *is_broken))
        .collect();
    assert_eq!(runs, [("one".to_owned(), false), ("two".to_owned(), true)]);
    assert_eq!(trace_view(&scene).run, 1);
    assert_eq!(scene.servers.len(), 2);
    let not_read = trace_view(&scene).skipped[0].text(Lang::En);
    assert_eq!(not_read, "Not JSON: line 3");

    viewer.update(Action::OpenRun(0));
    assert_eq!(trace_view(&viewer.scene()).run, 0);
    assert_eq!(viewer.scene().servers.len(), 1);
}

#[test]
fn a_non_trace_gets_a_clear_error() {
    let why = open("hello\n").err().expect("no trace");
    assert!(why.starts_with("my.jsonl contains no Raft server events."), "{why}");
}

#[test]
fn an_archive_must_be_extracted_first() {
    let why = open("PK\x03\x04 and so on").err().expect("an archive");
    assert_eq!(
        why,
        "my.jsonl cannot be opened. This is a ZIP archive: extract it first."
    );
}

#[test]
fn an_oversized_file_is_refused_before_it_is_read() {
    let why = Opening::new("my.jsonl", Some(3_000_000_000)).err().expect("too large");
    assert_eq!(
        why.text(Lang::En),
        "my.jsonl cannot be opened. Its uncompressed size is over the limit of 1,000 MB."
    );
}

#[test]
fn a_limit_is_reported_even_if_only_the_last_line_exceeds_it() {
    let line = format!(r#"{{"t":1,"server":"{}"}}"#, "n".repeat(1_001));
    for text in [line.clone() + "\n", line] {
        assert_eq!(
            open(&text).err().expect("too long"),
            "my.jsonl cannot be opened. A server’s name at line 1 is over the limit of 1,000 bytes."
        );
    }
}

#[test]
fn a_correct_trace_begins_where_something_happens() {
    // The first event other than a start is the election at 3 s. In line 4, b starts again with a lower term, which
    // the viewer reports as a doubt rather than a violation.
    let text = r#"{"t":0,"server":"a","event":"start","term":0}
        {"t":1,"server":"b","event":"start","term":0}
        {"t":3,"server":"b","role":"candidate","term":1}
        {"t":4,"server":"b","event":"start","term":0}"#;
    let mut viewer = open(text).expect("a trace");
    let scene = viewer.scene();
    assert_eq!(cursor_us(&viewer), 3_000_000);
    assert_eq!(scene.servers[1].role, Role::Candidate);
    assert!(
        trace_view(&scene).doubts[0]
            .text(Lang::En)
            .starts_with("Cannot tell whether line 4")
    );
}

#[test]
fn messages_and_events_name_their_place_in_the_code() {
    let mut viewer = open(concat!(
        r#"{"t":1,"server":"S1","role":"candidate","term":1,"send":{"to":"S2","type":"RequestVote"},"#,
        r#""source":"vote.go:7"}
{"t":2,"server":"S2","receive":{"from":"S1","type":"RequestVote"},"role":"candidate","term":2}
{"t":3,"server":"S2","role":"leader"}"#
    ))
    .unwrap();
    assert_eq!(
        viewer.scene().messages[0].text.text(Lang::En),
        "RequestVote from S1 to S2, sent at vote.go:7"
    );

    viewer.update(Action::SeekTo { us: u64::MAX });
    let reason = |line: &playground_session::model::Story| line.why.as_ref().map(|why| why.text(Lang::En));
    let reasons: Vec<String> = viewer.scene().story.iter().filter_map(reason).collect();
    let expected = [
        "It received a message that was sent at vote.go:7.",
        "This happened at vote.go:7.",
    ];
    assert_eq!(reasons, expected);
}

#[test]
fn other_kinds_of_logs_get_a_next_step() {
    // Each case is a line from another tool's log, and a word from the advice for that tool.
    for (log, advice) in [
        (
            concat!(
                r#"{"level":"info","ts":"2026-03-01T10:00:00.1Z","logger":"raft","#,
                r#""msg":"8e9e05c5 became leader at term 2"}"#
            ),
            "with_tla",
        ),
        (
            "raft2020/03/01 10:00:00 INFO: 8e9e05c5 became leader at term 2",
            "with_tla",
        ),
        (
            "2026-03-01T10:00:00.1Z [INFO]  agent.server.raft: entering candidate state: term=2",
            "Consul",
        ),
        (
            r#"{"@level":"info","@message":"entering leader state","@module":"storage.raft","node":"a"}"#,
            "Vault",
        ),
        ("{:type :invoke, :f :read, :value nil, :process 0}", "Knossos"),
        (
            r#"{"id":1,"src":"n1","dest":"n2","body":{"type":"request_vote","term":2}}"#,
            "--maelstrom",
        ),
        (
            "Test (3A): initial election ...\n2026/03/01 10:00:00 [0] starts an election",
            "raft-trace lab",
        ),
        ("008258 VOTE S1 Granting vote to S0 at T2", "raft-trace lab"),
    ] {
        let message = open(log).err().expect(log);
        assert!(message.contains(advice) && !message.contains("rename"), "{message}");
    }
}

#[test]
fn a_valid_trace_gets_no_hint_despite_a_line_from_another_kind_of_log() {
    let trace = "etcdserver: starting\n{\"t\":1,\"server\":\"S1\",\"term\":1}";
    let hint = raft_trace_check::read(trace.as_bytes()).unwrap().hint;
    assert!(hint.is_none());
}

#[test]
fn a_trace_opens_where_its_test_failed() {
    let start = r#"{"t":0,"server":"S1","role":"leader","term":2}
        {"t":1,"server":"S1","role":"follower","term":1}"#;
    let panic = r#"{"t":3,"server":"S1","event":"test failed: S1 panics"}"#;
    let two_leaders = r#"{"t":3,"server":"S2","role":"leader","term":2}
        {"t":3,"server":"S2","event":"test failed: Election Safety is broken"}"#;
    let no_hints = r#"{"t":2,"server":"S1","event":"no hints"}"#;

    // The failure is listed first, although S1's term decreased earlier.
    check_opens_at_failure(&[start, panic], &["S1 panics", "S1’s term decreased"]);
    // "no hints" hides the earlier violation.
    check_opens_at_failure(&[start, no_hints, panic], &["S1 panics"]);
    // A failure that names a violated property is shown as that violation.
    check_opens_at_failure(&[start, two_leaders], &["Two leaders in term 2", "S1’s term decreased"]);
}

/// Checks that a trace whose test fails at 3 s opens there, even though another event follows.
#[track_caller]
fn check_opens_at_failure(lines: &[&str], expected_headlines: &[&str]) {
    let later_event = r#"{"t":4,"server":"S1","term":5}"#;
    let mut viewer = open(&format!("{}\n{later_event}", lines.join("\n"))).expect("a trace");
    let scene = viewer.scene();
    let broken = trace_view(&scene).broken.iter();
    let headlines: Vec<String> = broken.map(|violation| violation.headline.text(Lang::En)).collect();
    assert_eq!(headlines, expected_headlines);
    assert_eq!(cursor_us(&viewer), 3_000_000);
    assert!(scene.properties[0].violation.is_some());
}
