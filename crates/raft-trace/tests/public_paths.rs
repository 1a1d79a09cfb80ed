//! The paths that `docs/compatibility.md` promises. This file stops compiling if one of them disappears.

#![expect(unused_imports, reason = "the imports are the test")]

use raft_trace::describe::{
    all_hold, blame, doubt, grouped, guarantee, guessed_run, headline, no_events, plain, removed, sentence, skipped,
    summary,
};
use raft_trace::language::{Phrase, current, pick, set};
use raft_trace::link::{LEN_MAX, encode, to};
use raft_trace::run::{
    Answer, Entry as RunEntry, Error, Failure, Fault, Finding, Found, Input, Log as RunLog, Maelstrom, Options,
    Outcome, Program, Progress, Reply, Search, Server as RunServer, Totals, Value, json, search,
};
use raft_trace::{
    Cause, Change, Checker, Diagnosis, Doubt, Entry, EntryId, Event, Fact, Flight, Guarantee, History, Loading, Log,
    LogChange, Members, Message, MessageId, MessageKind, Mistake, Problem, Reader, Report, Role, Run, Server, ServerId,
    Skipped, State, Step, Trace, Verdict, Violation, Vote, check, diagnose, first_mistake, localized, read, report,
    verdict,
};

#[test]
fn inline_texts_default_to_english() {
    assert_eq!(pick("term", "任期"), "term");
    assert_eq!(Phrase("term", "任期").to_string(), "term");
    assert_eq!(localized!("term {}", "任期 {}", 2), "term 2");
}
