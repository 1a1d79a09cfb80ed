//! Recognizes logs that people mistake for traces, in order to tell them what to do next. These logs are never read.

use playground_text::{Text, trace as words};

/// Only this many lines at the start of a file are examined.
pub(crate) const LINES_MAX: u32 = 2_000;

/// A line belongs to a kind of log if it contains a marker from each of that kind's groups. For example, a
/// Maelstrom line needs one spelling of `src` and one of `dest`. The first matching row wins.
const MARKERS: [(OtherLog, &[&[&str]]); 9] = [
    (OtherLog::Maelstrom, &[&["\"src\"", ":src "], &["\"dest\"", ":dest "]]),
    (OtherLog::Jepsen, &[&[":invoke", "\"invoke\""]]),
    (
        OtherLog::Etcd,
        &[&[
            "etcdserver",
            "etcdmain",
            "rafthttp",
            "\"caller\":\"wal/",
            "\"caller\":\"mvcc/",
            "\"caller\":\"embed/",
        ]],
    ),
    (
        OtherLog::Etcd,
        &[&["\"logger\":\"raft\"", "raft20", " raft: "], &[" at term ", "[term: "]],
    ),
    (
        OtherLog::HashiCorp,
        &[&[
            "agent.server",
            "storage.raft",
            "nomad.raft",
            "Consul agent",
            "Vault server",
            "core: vault ",
        ]],
    ),
    (OtherLog::HashiCorp, &[&["] raft: ", "]  raft: "]]),
    (
        OtherLog::Course,
        &[&[
            "Test (2",
            "Test (3",
            "Test (4",
            "6.5840/",
            "6.824/",
            "TestInitialElection",
        ]],
    ),
    (
        OtherLog::Course,
        &[
            &["--- FAIL: Test", "--- PASS: Test"],
            &["2A ", "2B ", "2C ", "2D ", "3A ", "3B ", "3C ", "3D "],
        ],
    ),
    // The topics of the debug format that the course recommends, as in `008258 VOTE S1 …`.
    (
        OtherLog::Course,
        &[&[" TIMR S", " VOTE S", " LEAD S", " TERM S", " LOG1 S", " CMIT S"]],
    ),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OtherLog {
    Etcd,
    /// Consul, Vault or Nomad.
    HashiCorp,
    Jepsen,
    Maelstrom,
    /// MIT's 6.5840.
    Course,
}

impl OtherLog {
    pub(crate) fn of(line: &str) -> Option<OtherLog> {
        let has_any = |group: &&[&str]| group.iter().any(|marker| line.contains(marker));
        let found = MARKERS.iter().find(|(_, groups)| groups.iter().all(has_any));
        let found = found.map(|&(kind, _)| kind);
        found.or_else(|| is_debug_print(line).then_some(OtherLog::Course))
    }

    pub(crate) fn hint(self) -> Text {
        match self {
            OtherLog::Etcd => words::log_of_etcd("etcd", "with_tla"),
            OtherLog::HashiCorp => words::log_of_hashicorp("Consul", "Vault", "Nomad"),
            OtherLog::Jepsen => words::jepsen_history("Jepsen", "Knossos", "Porcupine"),
            OtherLog::Maelstrom => {
                words::maelstrom_messages("Maelstrom", "raft-trace run --maelstrom -- python3 node.py")
            }
            OtherLog::Course => words::course_log("raft-trace lab"),
        }
    }
}

/// Whether a line about Raft starts with the date that Go's `log` package writes. The course's `DPrintf` uses that
/// package.
fn is_debug_print(line: &str) -> bool {
    let date = line.split(' ').next().unwrap_or_default();
    // As in 2024/02/29.
    let is_date = date.split('/').map(str::len).eq([4, 2, 2]);
    let line = line.to_lowercase();
    let words = ["appendentries", "requestvote", "election", "vote", "leader"];
    is_date && words.iter().any(|word| line.contains(word))
}
