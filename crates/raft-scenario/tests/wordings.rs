//! Tests phrases that people try in scenario scripts. The parser must accept each one, or say what works instead.

use playground_text::Lang;
use raft_scenario::Scenario;

use Outcome::{Accepted, Means, Refused};

enum Outcome {
    Accepted,
    /// The wording is a synonym: it parses to the same settings and actions as this one.
    Means(&'static str),
    /// The error contains this text.
    Refused(&'static str),
}

/// Wordings of actions, which are parsed as part of a step.
#[rustfmt::skip]
const ACTIONS: &[(&str, Outcome)] = &[
    ("stop the workload", Accepted),
    ("set workload: 8 clients every 10 ms", Refused("with \"stop the workload\"")),
    ("set client timeout: 100 ms", Refused("this setting cannot change during a run")),
    ("repeat 3 times", Refused("no loops")),
    ("cut c1 <-> S1", Refused("drop every message from c1")),
    ("isolate c1", Refused("drop every message from c1")),
    ("partition S1, c1 | S2, S3, c2", Refused("drop every message from c1")),
    ("crash c1", Refused("drop every message from c1")),
    ("pause S1 for 200 ms", Accepted),
    ("isolate S1 for 1 s", Accepted),
    ("stall the disk of the leader for 500 ms", Accepted),
    ("loss 5% for 1 s", Refused("\"for\" only works with")),
    ("latency of S3 200 ms", Refused("\"latency S3 <-> the rest 200 ms\"")),
    ("latency S3 200 ms", Refused("\"S3 <-> the rest\"")),
    ("latency S3 <-> everybody 200 ms", Accepted),
    ("latency S3 <-> the rest 200 ms", Accepted),
    ("slow down S3", Refused("\"latency S3 <-> the rest 200 ms\"")),
    ("loss 0.5 %", Accepted),
    ("bandwidth 1 MB/s", Refused("no bandwidth limit")),
    ("write 100 values", Refused("\"workload: 1 client every 10 ms\"")),
    ("write x=2 to S2 by c2 if x=1", Means("write x=2 if x=1 by c2 to S2")),
    ("read x to S2 locally by c2", Means("read x locally by c2 to S2")),
    ("delay the next vote by 5 ms to S1", Means("delay the next vote to S1 by 5 ms")),
    ("latency 40 ms between S1 and S2", Means("latency S1 <-> S2 40 ms")),
    ("transfer leadership to S2 from S1", Means("transfer leadership to S2 at S1")),
    ("expect S1 has entry 2 on disk of term 1", Means("expect S1 has entry 2 of term 1 on disk")),
    ("expect c1 was redirected to S1 by S2", Means("expect c1 was redirected by S2 to S1")),
    ("expect S1 crashes and S2 is elected", Means("expect S1 crashed and S2 was elected")),
    ("write x=1", Means("write x=1 by c1")),
    ("read x to S2 and crash S1", Means("read x by c1 to S2; crash S1")),
    ("delete x by c1", Refused("cannot delete keys")),
    ("write x=1 by c1 to a follower", Accepted),
    ("promote S3", Accepted),
    ("demote S3", Accepted),
    ("promote S3 to voter", Means("promote S3")),
    ("demote S3 to learner", Means("demote S3")),
    ("add non-voter S4", Means("add learner S4")),
    ("add learner S4 in zone b", Refused("there is no zone")),
    ("snapshot S1", Means("take a snapshot on S1")),
    ("compact the log of S1", Means("take a snapshot on S1")),
    ("partition S1 from S2, S3", Means("partition S1 | S2, S3")),
    ("read x from S2", Means("read x by c1 to S2")),
    ("write 20 entries", Refused("\"workload: 1 client every 10 ms\"")),
    ("write x=1 20 times", Refused("no loops")),
    ("cut the link from S1 to S2", Means("cut S1 -> S2")),
    ("expect the term of S1 is still 1", Means("expect S1 is in term 1")),
    ("expect x=1 is gone", Refused("S1 does not have x=1")),
    ("expect S3 has a=1 and b=2", Means("expect S3 has a=1 and S3 has b=2")),
    ("expect somebody has a=1 and b=2", Refused("S1 has x=1 and y=2")),
    ("drop the next reply from S1 to c1", Refused("\"answer\"")),
    ("wait 100 ms", Refused("\"+100 ms:\"")),
    ("expect S3 catches up with S1", Means("expect S3 has the log of S1")),
    ("expect c1 gets x=1", Means("expect c1 was told x=1")),
    ("expect exactly one leader", Refused("\"somebody leads and not two servers lead\"")),
    ("expect S1 sent no snapshot to S3", Means("expect S1 never sent snapshot to S3")),
    ("expect the leader is in zone a", Refused("\"zone east leads\"")),
    ("step down S1", Refused("\"transfer leadership to a follower\"")),
    ("S1 steps down", Refused("\"transfer leadership to a follower\"")),
    ("transfer leadership", Refused("\"transfer leadership to a follower\"")),
    ("transfer leadership to a follower", Accepted),
    ("kill S1", Means("crash S1")),
    ("shut down S1", Means("stop S1")),
    ("wipe S1", Means("erase the disk of S1")),
    ("restart everybody", Accepted),
    ("drop every heartbeat to S3", Accepted),
    ("drop the next 3 heartbeats from S1", Refused("once for each message")),
    ("expect S1 still leads", Means("expect S1 leads")),
    ("expect S1 is still the leader", Means("expect the leader is S1")),
    ("expect S1 never became a candidate", Means("expect not S1 became a candidate")),
    ("expect S2 was never elected", Means("expect not S2 was elected")),
    ("expect S1 never leads", Refused("\"S1 was never elected\"")),
    ("expect S1 does not lead", Means("expect not S1 leads")),
    ("expect S2 is not the leader", Means("expect the leader is not S2")),
    ("expect S2 is not a voter", Means("expect not S2 is a voter")),
    ("expect S2 is not a member", Means("expect S2 is no member")),
    ("expect S2 does not have x=1", Means("expect not S2 has x=1")),
    ("expect S2 has not=1", Means("expect S2 has \"not\"=1")),
    ("expect c1 was not told x=1", Means("expect not c1 was told x=1")),
    ("expect everybody does not lead", Refused("\"nobody leads\"")),
    ("expect no election", Refused("\"nobody is past term 2\"")),
    ("expect the leader has not changed", Refused("\"S1 still leads term 1\"")),
    ("expect S1 leads within 500 ms", Accepted),
    ("expect the term is at most 2", Refused("\"nobody is past term 2\"")),
    ("expect S1 is in term 2 or less", Refused("\"S1 is not past term 2\"")),
    ("expect S1 has at most 20 entries", Means("expect S1 lacks entry 21")),
    ("expect S1 has at least 1 entry", Means("expect S1 has entry 1")),
    ("expect S1 has committed at least 1", Means("expect S1 has committed 1")),
    ("expect S1 has committed exactly 1", Means("expect S1 has commit index 1")),
    ("expect S1 has committed at most 1", Refused("\"S1 has not committed 3\"")),
    ("expect S3 has caught up", Means("expect S3 has the log of the leader")),
    ("expect all logs are equal", Refused("\"everybody has the same log\"")),
    ("expect everybody has the log of the leader", Accepted),
    ("expect c1 was told ok", Refused("\"c1 was told a value\"")),
    ("expect c1 timed out", Refused("\"c1 asked again\"")),
    ("expect every client was told a value", Refused("name each client")),
    ("expect no client waits", Means("expect not a client waits")),
    ("expect entry 1 is committed", Accepted),
    ("expect S1 believes S2 has entry 1", Accepted),
    ("expect nextIndex of S2 is 2", Means("expect the next index of S2 is 2")),
    ("expect S2 became a candidate 0 times", Accepted),
    ("expect S2 was elected at most 0 times", Accepted),
    ("expect exactly one server leads", Refused("\"somebody leads and not two servers lead\"")),
    ("expect at most one server leads", Refused("\"not two servers lead\"")),
    ("expect S2, S3 follow S1", Accepted),
    ("expect S2 and S3 follow S1", Means("expect S2, S3 follow S1")),
    ("expect (S2 leads or S1 leads) and S3 is up", Refused("no parentheses")),
    ("expect the members are S1, S2, S3 within 1 s", Accepted),
    ("expect S2 believes the members are S1 and S2 within 1 s", Accepted),
    ("expect no violations", Means("expect nothing violated")),
    ("assert c1 is not waiting", Means("expect not c1 waits")),
    ("expect S1 has fewer than 9 entries", Means("expect S1 has at most 8 entries")),
    ("expect S1 has more than 9 entries", Means("expect S1 has at least 10 entries")),
    ("expect S1 has fewer than 0 entries", Refused("above 0")),
    ("expect S1 crashed fewer than 3 times", Means("expect S1 crashed at most twice")),
    ("expect S1 crashed fewer than 0 times", Refused("above 0")),
    ("expect S3 received a snapshot", Means("expect S3 installed a snapshot")),
    ("expect S3 received a snapshot from S1", Means("expect S3 got snapshot from S1")),
    ("expect S1 sent a heartbeat", Means("expect S1 sent heartbeat")),
    ("drop all messages from S1", Means("drop every message from S1")),
    ("drop all from S1", Refused("name a kind")),
    ("shut down S2 for 2 min", Means("stop S2 for 120 s")),
    ("freeze S2; unfreeze S2", Means("pause S2; resume S2")),
    ("disconnect S3; reconnect S3", Means("isolate S3; rejoin S3")),
    ("disconnect S3 from S1", Refused("\"cut S1 <-> S2\"")),
    ("put x=1; get x", Means("write x=1; read x")),
    ("replace S2 with S6", Means("replace S2 by S6")),
    ("set heartbeat to 75 ms", Means("set heartbeat: 75 ms")),
    ("set the election timeout to 150 to 300 ms", Means("set election timeout: 150 to 300 ms")),
    ("set options of S2 to none", Means("set options of S2: none")),
    ("set latency to 50 ms; set disk: 5 ms", Means("latency 50 ms; disk 5 ms")),
    ("set loss S1 -> S2 to 5%", Means("loss S1 -> S2 5%")),
    ("set heartbeat: 5 ms with loss: 5%", Refused("an instruction of their own")),
];

/// Wordings of whole lines, most of them settings.
#[rustfmt::skip]
const LINES: &[(&str, Outcome)] = &[
    ("every 100 ms: crash the leader", Refused("no loops")),
    ("when S1 leads within 500 ms", Accepted),
    ("learners: S4", Refused("\"zones: 2/1L\"")),
    ("zones: 2/1L", Accepted),
    ("log of S1, S2, S3: [1, 1, 1]", Means("log of S1, S2, S3: 1 1 1")),
    ("term of everybody: 5", Refused("\"term of S1, S2, S3: 5\"")),
    ("goal: S1 leads\nmay: partition, heal\nthen: say: Go.", Accepted),
    ("batch: 64 KB", Means("batch: 64000 bytes")),
    ("batch: 1.5KiB", Means("batch: 1536 bytes")),
    ("snapshot chunk: 1 MiB", Means("snapshot chunk: 1048576 bytes")),
    ("uncommitted: 999999999 MiB", Refused("the maximum is 1000000000")),
    ("latency of S3: 100 ms", Refused("\"latency S1 <-> S2: 10 ms\"")),
    ("latency: 100 ms ± 20 ms", Refused("\"latency: 80 to 120 ms\"")),
    ("latency: 500 us", Accepted),
    ("jitter: 5 ms", Refused("\"latency: 80 to 120 ms\"")),
    ("workload: 100 writes per second", Refused("\"workload: 1 client every 10 ms\"")),
    ("workload: 32 clients every 10 ms", Refused("1 to 16 clients")),
    ("workload: 3 clients every 10 ms, 100 keys", Refused("1 to 8 keys")),
    ("workload: 3 clients every 10 ms, 100 % writes", Refused("all remaining requests are writes")),
    ("election timeout: 1 to 2 s", Accepted),
    ("election timeout: 1 s", Accepted),
    ("options: leases", Refused("\"lease drift: 5%\"")),
    ("nodes: 3", Means("servers: 3")),
    ("pre-vote: on", Refused("\"options: pre-vote, check-quorum\"")),
    ("servers: 11", Refused("1 to 9 servers")),
];

#[test]
fn wordings_are_accepted_or_explained() {
    let mut wrong = Vec::new();
    for (prefix, table) in [("+1 s: ", ACTIONS), ("", LINES)] {
        let meaning = |wording: &str| {
            Scenario::parse(&format!("title: t\n{prefix}{wording}\nthen")).map(|scenario| {
                let actions = scenario.script.into_iter().flat_map(|step| step.actions);
                (scenario.config, actions.map(|(.., action)| action).collect::<Vec<_>>())
            })
        };
        for (wording, outcome) in table {
            let parsed = meaning(wording).map_err(|error| error.to_string());
            let is_right = match (outcome, &parsed) {
                (Accepted, Ok(_)) => true,
                (Means(other), Ok(parsed)) => meaning(other).as_ref() == Ok(parsed),
                (Refused(text), Err(error)) => error.contains(text) && !error.contains("did you mean"),
                _ => false,
            };
            if !is_right {
                wrong.push(format!("{wording}: {:?}", parsed.err()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_rewritten_line_is_only_suggested_if_it_parses() {
    for (line, hint) in [
        ("heartbeat 50", Some("write \"heartbeat: 50 ms\"")),
        ("at 5 set heartbeat 50", None),
        (
            "at 5 ms set heartbeat 50",
            Some("write \"at 5 ms: set heartbeat: 50 ms\""),
        ),
        ("at 5: pause S1 for 20", Some("write \"at 5 ms: pause S1 for 20 ms\"")),
        ("then: set heartbeat to 75", Some("write \"75 ms\"")),
        // "explode" is invalid too, so the hint corrects only the time instead of quoting the whole line.
        ("at 5: explode", Some("write \"5 ms\"")),
        ("heartbeat is 50 ms", None),
        ("seed random", None),
        ("when S1 leads crash S77", None),
        ("latency: 20 to 10", None),
    ] {
        let error = Scenario::parse(&format!("title: t\n{line}")).expect_err(line);
        assert_eq!(error.hint.map(|hint| hint.text(Lang::En)).as_deref(), hint, "{line}");
    }
}
