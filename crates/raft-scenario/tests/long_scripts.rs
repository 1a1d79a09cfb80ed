//! A script's cost is proportional to what happens in it, and every script ends. Work is counted, not timed.

use std::fmt::Write as _;

use playground_text::Lang;
use raft_scenario::{FailureKind, Play, Scenario};

fn parse(rest: &str) -> Scenario {
    Scenario::parse(&format!("title: t\n{rest}")).unwrap_or_else(|error| panic!("{error}\n{rest}"))
}

/// Plays a script and returns the work that it took.
fn measure_work(rest: &str) -> u64 {
    let mut playing = parse(rest).begin();
    let mut advances = 0;
    while playing.advance() {
        advances += 1;
        assert!(advances <= 10_000_000, "the script does not end");
    }
    playing.work()
}

const BUSY: &str = "servers: 3\n\
    workload: 4 clients every 20 ms, 4 keys\n\
    patience: 3600 s\n\
    \n\
    at 0 ms: time out S1\n";

/// Lines that differ in one number.
fn numbered_lines(count: u64, line: impl Fn(u64) -> String) -> String {
    (0..count).fold(String::new(), |mut lines, nth| {
        let _ = writeln!(lines, "{}", line(nth));
        lines
    })
}

/// Generates a script of a given size.
type ScriptOf = fn(u64) -> String;

/// Each script is played at two sizes, one twice as long as the other in its text or its history.
#[test]
#[ignore = "slow"]
fn work_grows_linearly_with_script_size() {
    let scripts: &[(&str, ScriptOf)] = &[
        ("a value that never comes", |size| {
            format!(
                "patience: {size} s\n\
                 workload: 4 clients every 20 ms, 4 keys\n\
                 at 0 ms: time out S1\n\
                 when c1 was told x=1"
            )
        }),
        ("a count over a long history", |size| {
            format!("{BUSY}when S2 got message from the leader {} times", size * 100)
        }),
        ("an entry that is in no log", |size| {
            format!(
                "{BUSY}at {size} s\nwhen S1 logged x=1 or S1 has committed {}",
                size * 100
            )
        }),
        ("logs that are the same", |size| {
            format!("{BUSY}when S1 has the log of S2 and S1 has committed {}", size * 100)
        }),
        ("many steps that wait", |size| {
            BUSY.to_string() + &"when S2 got heartbeat from the leader\n".repeat(size as usize * 10)
        }),
        ("many steps that look back", |size| {
            let line = |_| "when S1 sent heartbeat to S2: write x=1 by c5\nwhen c5 was told x=1".to_string();
            BUSY.to_string() + &numbered_lines(size, line)
        }),
        ("many expectations after a long history", |size| {
            let expected = numbered_lines(size * 10, |nth| {
                format!("expect not c1 was told x={nth} and S1 applied {}", nth + 2)
            });
            format!("{BUSY}at {size} s\n{expected}")
        }),
        ("a wide condition", |size| {
            let any: Vec<String> = (0..size * 10).map(|nth| format!("c1 was told x={nth}")).collect();
            format!("{BUSY}when {} or S1 has committed 20", any.join(" or "))
        }),
    ];
    for (name, script) in scripts {
        let [once, twice] = [20, 40].map(|size| measure_work(&script(size)));

        assert!(once > 1_000, "{name}: nothing happens: {once}");
        // Linear growth doubles the work. Allow a factor of 2.25.
        assert!(twice < once * 9 / 4, "{name}: {once}, then {twice}");
    }
}

/// Plays a script, and asserts that a limit has stopped it.
fn play_until_stopped(rest: &str) -> Play {
    let play = parse(rest).play();
    let first = play.failures.first().map(|failure| &failure.kind);
    assert_eq!(first, Some(&FailureKind::TooManySteps), "{:?}", play.failures);
    play
}

#[test]
fn endless_script_stops_with_a_reason() {
    let flood = "servers: 9\n\
        latency: 3600 s\n\
        election timeout: 2 to 4 ms\n\
        heartbeat: 1 ms\n\
        at 10 s: crash S1\n\
        at 11 s: crash S2";
    let play = play_until_stopped(flood);
    let [failure] = &play.failures[..] else {
        panic!("expected exactly one failure: {:?}", play.failures);
    };
    assert_eq!(failure.line, 6);
    assert_eq!(&*failure.text, "at 10 s: crash S1");
    let why = failure.situation.text(Lang::En);
    assert!(
        why.contains("messages are in flight, most of them") && why.contains("lower the latency"),
        "{why}"
    );
}

#[test]
#[ignore = "slow"]
fn multiplying_messages_hit_the_limit() {
    // Each line doubles the messages in flight, so the limit is reached well before the last line.
    let double = "  duplicate the message\n".repeat(40);
    let play = play_until_stopped(&format!("latency: 1 s\nat 0 ms: time out S1\n+1 ms:\n{double}"));
    let line = play.failures[0].line;
    assert!((10..30).contains(&line), "stopped in line {line}");
}

#[test]
#[ignore = "slow"]
fn timed_out_waits_count_towards_the_limit_even_if_undone() {
    // The last step of each group waits for an event that has just happened and does not happen again.
    let again = |nth| {
        format!(
            "+1 ms: write x={nth} by c1\n\
             when c1 was told x={nth}\n\
             when S1 applied {}",
            nth + 2
        )
    };
    let script = "servers: 3\n\
        heartbeat: 1 ms\n\
        patience: 3600 s\n\
        at 0 ms: time out S1\n\
        when S1 leads\n"
        .to_string();
    let play = play_until_stopped(&(script + &numbered_lines(4, again)));
    assert!(play.end.step < 10_000, "the waits are undone: {:?}", play.end);
    let why = play.failures[0].situation.text(Lang::En);
    assert!(why.contains("steps without success"), "{why}");
}

#[test]
#[ignore = "slow"]
fn conditions_that_take_too_long_are_named() {
    let wide = vec!["c1 was told x=1"; 2_000].join(" or ");
    let play = play_until_stopped(&format!("{BUSY}when {wide}"));
    let why = play.failures[0].situation.text(Lang::En);
    assert!(why.contains("conditions"), "{why}");
}

/// If parsing took quadratic time in the line's length, this test would run for minutes.
#[test]
#[ignore = "slow"]
fn a_line_can_be_long() {
    let many = vec!["S1 leads"; 38_000].join(" and ");
    let play = parse(&format!("at 0 ms: time out S1\nwhen {many}: expect {many}")).play();
    assert_eq!(play.failures, []);
}
