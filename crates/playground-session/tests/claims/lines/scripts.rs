//! Writes random scripts without `narrate`. They favor what tempts a line to merge: two leaders, several clients, and
//! many actions at one instant. They also have what makes a usual clause false: late and duplicated requests, writes
//! to a leader that has only just won, small windows, snapshots over conflicting logs, and changes of members.

use raft_core::{Random, Rule};

use crate::claims::reader::pick;

const SETTINGS: &[&str] = &[
    "options: pre-vote, check-quorum",
    "options: check-quorum, announce-commit\nlease drift: 5 %",
    "election: two-stage",
    "latency: 1 to 3 ms",
    "latency: 10 ms\nelection timeout: 150 to 160 ms",
    "disk: 10 to 30 ms",
    "batch: 1 byte",
    "duplication: 20 %\nreordering: 20 %",
    "client timeout: 60 ms",
    "snapshot every: 3 entries\ncompaction keeps: 0 entries",
    "workload: 2 clients every 100 ms",
    "in flight: 1 message",
    "in flight: 1 message\nbatch: 1 byte",
    "compaction keeps: 0 entries\nmanual snapshot reserve: none",
    "snapshot every: 2 entries\ncompaction keeps: 0 entries\nclient timeout: 5 s",
];

/// `A` and `B` are different servers, `C` is a client, `K` a key and `V` a new value.
const REQUESTS: &[&str] = &[
    "write K=V by C to A",
    "write K=V by C to S1",
    "write K=V by C to S1",
    "write K=V by C to S3",
    "write K=V by C to S3",
    "write x=1 by C",
    "write K=V if no K by C",
    "read K by C to A",
    "read K locally by C to A",
    "read K with lease by C",
];
const FAULTS: &[&str] = &[
    "crash A for 200 ms",
    "crash A in the middle of a write",
    "reboot A",
    "reboot everybody",
    "restart everybody",
    "pause A for 100 ms",
    "time out A",
    "time out A; time out B",
    "take a snapshot on A",
    "the clock of A jumps forward by 50 ms",
    "the clock of A jumps back by 50 ms",
    "stall the disk of A for 400 ms",
    "erase the disk of A; restart A",
    "the next write of A fails",
    "cut A -> B for 100 ms",
    "cut A <-> B for 100 ms",
    "isolate A for 300 ms",
    "partition A, B | the rest",
    "heal everything",
    "heal everything",
    "latency A <-> B 40 ms",
    "drop every entries from A",
    "duplicate every message from A",
    "delay every RequestVote from A by 30 ms",
    "delay the next RequestVote from A by 100 ms; time out A",
    "duplicate every RequestVote from A; time out A",
    "delay every entries from A by 80 ms",
    "delay the next request by 90 ms",
    "duplicate the next request",
    "delay the next answer by 200 ms",
    "leave messages alone",
    "take a snapshot on everybody",
    "demote A",
    "promote A",
    "add learner A at S1",
    "replace members by A, B",
    "remove A at B",
    "add voter A at S3",
    "transfer leadership to A at S1",
    "set election timeout of A: 200 to 250 ms",
];

pub(crate) fn random(seed: u64) -> String {
    let random = &mut Random::new(seed);
    let servers = pick(random, &[3, 4, 5, 5, 7]);
    let setting = pick(random, SETTINGS);
    let mut script = format!("version: 2\ntitle: Random\nseed: {seed}\nservers: {servers}\n{setting}\n");
    if seed.is_multiple_of(3) {
        script += &format!("without: {}\n", pick(random, Rule::ALL).id());
    }
    script += "at 0 ms: time out S1\n";
    if seed.is_multiple_of(6) {
        script += &format!("    switch off {}\n", pick(random, Rule::ALL).id());
    }
    if seed.is_multiple_of(2) {
        script += "+300 ms: isolate S1; time out S3\n";
    }
    if seed % 4 == 2 {
        // S1 keeps these to itself, and may get a snapshot instead.
        script += "    write a=1 by c1 to S1; write b=1 by c2 to S1\n+200 ms: take a snapshot on S3\n";
    }
    script += "+300 ms: say: Ready.\n";

    let mut values = 2..;
    for _ in 0..12 {
        script += &format!("+{} ms:\n", random.between(0, 12).pow(2));
        if random.between(0, 1) == 0 {
            script += "    say: A caption.\n";
        }
        if random.between(0, 5) == 0 {
            // An election takes about this long, so the write may reach a leader that has yet to hear from anybody.
            let election = format!("time out A\n+{} ms: write K=V by C to A", random.between(10, 30));
            script += &format!("    {}\n", fill(&election, servers, values.next().unwrap(), random));
        }
        let templates = pick(random, &[REQUESTS, FAULTS]);
        for value in values.by_ref().take(random.between(1, 4) as usize) {
            script += &format!("    {}\n", fill(pick(random, templates), servers, value, random));
        }
    }
    script + "+600 ms: say: The end.\n"
}

fn fill(template: &str, servers: u64, value: u64, random: &mut Random) -> String {
    let one = random.between(1, servers);
    let other = (one + random.between(0, servers - 2)) % servers + 1;
    template
        .replace('A', &format!("S{one}"))
        .replace('B', &format!("S{other}"))
        .replace('C', &format!("c{}", random.between(3, 7)))
        .replace('K', pick(random, &["x", "y"]))
        .replace("=V", &format!("={value}"))
}
