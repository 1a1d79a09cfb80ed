//! Keys and values are written as people write them, and an error says where quotes are still needed.

use raft_scenario::{Phrase, Scenario, completions, script_of};
use raft_sim::Timeline;

use crate::support::{HEAD, parse_error};

const PAIRS: &[(&str, &str)] = &[
    ("price", "12.50"),
    ("delta", "-7"),
    ("delta", "+7"),
    ("limit", "1e9"),
    ("ratio", ".5"),
    ("cpu", "80%"),
    ("fee", "$5"),
    ("fee", "€4.20"),
    ("host", "192.168.0.7:2379"),
    ("host", "::1"),
    ("release", "v2.0.1-rc.1+build5"),
    ("order:7:state", "paid"),
    ("/services/web/", "/srv/www"),
    ("owner", "ann@example.org"),
    ("id", "123e4567-e89b-12d3-a456-426614174000"),
    ("due", "2026-03-01T09:30:00Z"),
    ("库存.北京", "充足"),
    ("用户:7", "张三"),
    // These begin like keywords or names.
    ("log.level", "debug"),
    ("lease:owner", "S1.east"),
    ("snapshot/count", "3"),
    ("committed.index", "4"),
    ("not.ready", "to.do"),
    ("no.7", "by:c1"),
    ("seen:7", "yes"),
    ("stale.reads", "0"),
    ("S1.role", "c1"),
    ("to.do", "crash:S1"),
];

fn parse(script: &str) -> Scenario {
    Scenario::parse(&format!("{HEAD}{script}")).unwrap_or_else(|error| panic!("{script}\n{error}"))
}

/// The triggers and actions, without their text.
fn meaning(script: &str) -> String {
    let blocks = parse(script).script.into_iter().map(|block| {
        let actions: Vec<_> = block.actions.into_iter().map(|(.., action)| action).collect();
        (block.when, actions)
    });
    format!("{:?}", blocks.collect::<Vec<_>>())
}

#[test]
fn data_means_the_same_with_and_without_quotes() {
    const LINES: &[&str] = &[
        "write K=V",
        "write K=V.",
        "write K=V by c2 to S1; read K, crash S1 # why",
        "write K=new if K=V",
        "write K=V if no K",
        "read K locally",
        "drop the next request with K=V to S1",
        "expect S1 has K=V and x=1, S2 has no K",
        "expect S1 does not have K=V or S2 logged K=V",
        "expect K=V is committed within 1 s",
        "expect S1 applied K=V",
        "expect c1 was told no K",
        "when c1 was told K=V",
        "when c1 was told K=V:",
        "when c1 was told K=V: say: It is done: for now.",
        "when S1 has K=V: crash S1",
        "when S1 has K=V:heal",
        "when S1 has K=V：说：完成",
        "when S1 has no K:crash S1",
        "when S1 has K=V within 1 s:crash S1",
    ];
    for (key, value) in PAIRS {
        for line in LINES {
            let script = |key: &str, value: &str| {
                let fill = |letter| match letter {
                    'K' => key.to_owned(),
                    'V' => value.to_owned(),
                    _ => letter.to_string(),
                };
                let line: String = line.chars().map(fill).collect();
                format!("then: write {key}=old\n{line}")
            };
            let bare = script(key, value);
            assert_eq!(
                meaning(&bare),
                meaning(&script(&format!("\"{key}\""), &format!("\"{value}\""))),
                "{bare}"
            );
        }
    }
}

#[test]
fn data_survives_logs_phrases_and_editing_as_a_script() {
    for (key, value) in PAIRS {
        let given = parse(&format!(
            "servers: 1\nlog of S1: [1:{key}={value}, 1:x=1]\nthen: expect S1 has no {key}"
        ));
        let put = given.config.initial_disks[0].commands[0].as_ref().unwrap();
        assert_eq!((&*put.key, &*put.value), (*key, *value));

        let play = parse(&format!(
            "leader: S1\nthen: write {key}={value} if no {key}; read {key}\n+1 s:"
        ))
        .play();
        let script = script_of(&play.recording, play.end, "t");
        assert_eq!(
            Scenario::parse(&script).unwrap().play().recording.commands,
            play.recording.commands,
            "{script}"
        );

        let mut timeline = Timeline::replay(play.recording);
        timeline.seek(play.end);
        assert_eq!(
            Phrase::from(&format!("everybody has {key}={value}")).holds(&timeline),
            Ok(true)
        );
        assert!(
            Phrase::from(&format!("write {key}={value}"))
                .commands(&timeline)
                .is_ok()
        );
        assert!(
            Phrase::from(&format!("c1 was told {key}={value} for 1 s"))
                .judge(&timeline)
                .is_ok()
        );
    }
}

#[test]
fn a_colon_ends_the_trigger_if_actions_follow_it() {
    for (tight, spaced) in [
        ("when S1 has x=1:crash S1", "when S1 has x=1: crash S1"),
        ("when S1 has x=a:say:b=c", "when S1 has x=a: say: b=c"),
        ("when S1 applied 2:say:x=1", "when S1 applied 2: say: x=1"),
        ("when S1 leads:say:x=1", "when S1 leads: say: x=1"),
        (
            "when S1 has x=\"a:b\" and y=1:heal",
            "when S1 has x=\"a:b\" and y=1: heal",
        ),
        ("when S1 has x=a:heal: crash S1", "when S1 has x=\"a:heal\": crash S1"),
        ("then:write x=1,write y=2.//why", "then: write x=1; write y=2"),
        (
            "then: expect S1 leads and cut S1->S2",
            "then: expect S1 leads; cut S1 -> S2",
        ),
    ] {
        assert_eq!(meaning(tight), meaning(spaced), "{tight}");
    }
    assert!(parse_error("when S1 has x=1:crsh S1").contains("\"crash\""));
    assert!(parse_error("when S1 has x=a:80: crsh S1").contains("\"crash\""));
}

#[test]
fn an_error_says_where_quotes_are_needed() {
    let asks_for_quotes = |line: &str| parse_error(&format!("then: {line}")).contains("needs quotes");
    for data in [
        "x=a,b",
        "n=1,000",
        "x=a;b",
        "x=a=b",
        "x=#fff",
        "x=(1)",
        "x=[::1]:80",
        "x=a->b",
        "x=O'Brien",
        "x=two words",
        "a[0]=1",
        "x=甲，乙",
        "x=http://example.org",
        "x={}",
    ] {
        for line in ["write _", "write _ by c2", "expect S1 has _", "expect c1 was told _"] {
            let line = line.replace('_', data);
            assert!(
                asks_for_quotes(&line),
                "{line}: {}",
                parse_error(&format!("then: {line}"))
            );
        }
    }
    assert!(asks_for_quotes("write my key=1"));
    assert!(asks_for_quotes("read a[0]"));
    for line in [
        "expect S1 has x!=1",
        "expect S1 has x>=1",
        "write x+=1",
        "write x==1",
        "write x=1;crsh S1",
    ] {
        assert_ne!(parse_error(&format!("then: {line}")), "no error", "{line}");
        assert!(!asks_for_quotes(line), "{line}");
    }
}

#[test]
fn a_value_that_runs_into_a_comment_gets_a_warning() {
    let warnings = |line: &str| parse(line).play().warnings.len();
    assert_eq!(warnings("then: write page=/docs#top"), 1);
    assert_eq!(warnings("when S1 has url=http://example.org"), 1);
    assert_eq!(warnings("then: write x=1#why"), 0);
}

#[test]
fn prose_that_reads_like_new_data_is_still_prose() {
    assert_eq!(parse_error("then: say: First; write price=9.99"), "no error");
    assert_eq!(parse_error("then: say: Done.\n    read app.mode"), "no error");
}

#[test]
fn the_editor_completes_after_data_but_not_inside_it() {
    let options = |line: &str| completions(&format!("{HEAD}{line}")).options;
    assert_eq!(options("then: write file=a.t"), [""; 0]);
    assert_eq!(options("then: write addr=db:t"), [""; 0]);
    assert!(options("then: write a.b=1.5 t").contains(&"to".to_owned()));
    assert!(options("when S1 has addr=db:80: cr").contains(&"crash".to_owned()));
    assert!(options("when S1 has x=1.5：cr").contains(&"crash".to_owned()));
}
