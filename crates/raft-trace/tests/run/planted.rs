//! The search finds each planted bug, blames the right rule, and finds nothing in a correct server.
//!
//! The server under test is a small Raft in which one `Bug` can be switched on ("planted"). For each seed, the search
//! runs a cluster through a random script of faults and requests. It then shrinks a failing script and reports it.

use std::time::Instant;

use raft_core::Rule;
use raft_trace::run::{Fault, Finding, Found, Options, Outcome, search};
use raft_trace::{Change, History};

use super::seeds;
use super::server::{Bug, Raft};

fn run(bug: Option<Bug>, options: &Options) -> Outcome {
    search(&|| Box::new(Raft::new(bug)), options, &|_| ()).unwrap()
}

fn find_with(bug: Bug, options: &Options) -> Found {
    match run(Some(bug), options) {
        Outcome::Found(found) => found,
        Outcome::Passed(totals) => panic!("{bug:?} is not found: {totals}"),
    }
}

/// Plants the bug in a correct server, and expects a finding within 1,000 seeds.
pub(super) fn find(bug: Bug) -> Found {
    // Begin at seed 1, or where `RAFT_SEEDS` says.
    let first = seeds(0).start;
    let began = Instant::now();
    let options = Options {
        seeds: first..first + 1_000,
        ..Options::default()
    };
    let found = find_with(bug, &options);
    println!(
        "{bug:?}: after {} seeds and {:.1?}\n{found}",
        found.seed - first + 1,
        began.elapsed()
    );
    found
}

/// Reads back the trace of the failing run.
fn history(found: &Found) -> History {
    let mut trace = raft_trace::read(found.trace.as_bytes()).unwrap();
    assert_eq!(trace.skipped, []);
    trace.runs.remove(0).history
}

/// Finds the bug. Its saved trace must show the same violation, the report must blame one of `rules`, and shrinking
/// must have shortened the script.
fn check_blame(bug: Bug, rules: &[Rule]) {
    let found = find(bug);
    let violation = raft_trace::check(&history(&found)).remove(0);
    assert_eq!(found.finding, Finding::Broken(violation.guarantee));
    let rule = violation.rule.unwrap();
    assert!(rules.contains(&rule), "{found}");
    assert!(found.to_string().contains(&format!("(rule {})", rule.id())));
    let [steps_before, steps_after] = found.steps;
    assert!(steps_after < steps_before, "{found}");
}

#[test]
fn forgotten_vote() {
    check_blame(Bug::ForgetsVote, &[Rule::PersistVote]);
}

#[test]
fn half_as_majority() {
    check_blame(Bug::HalfIsMajority, &[Rule::Majority]);
}

#[test]
fn log_truncated_by_a_late_message() {
    check_blame(Bug::LateMessageCutsLog, &[Rule::TruncateOnlyOnConflict]);
}

#[test]
fn commit_of_an_old_term() {
    check_blame(Bug::CommitsOldTerm, &[Rule::CommitOwnTermOnly]);
}

#[test]
fn answers_before_saving() {
    check_blame(
        Bug::AnswersBeforeSaving,
        &[Rule::PersistVote, Rule::PersistBeforeAcknowledge],
    );
}

#[test]
fn snapshot_over_newer_entries() {
    check_blame(Bug::SnapshotOverNewerEntries, &[Rule::KeepMatchingSuffix]);
}

#[test]
fn vote_for_an_older_log() {
    check_blame(Bug::VotesForOlderLog, &[Rule::LogUpToDate, Rule::CompareTermFirst]);
}

/// This bug makes the server panic, and the report quotes the panic.
#[test]
fn next_index_from_a_late_rejection() {
    let found = find(Bug::NextIndexFromLateRejection);
    assert_eq!(found.finding, Finding::Stopped);
    let report = found.to_string();
    assert!(report.contains("stopped: panic: the next index is at least 1"));
}

#[test]
fn stale_read() {
    let found = find(Bug::ReadsLocally);
    assert_eq!(found.finding, Finding::NotLinearizable);
    let last_line = found.trace.lines().last().unwrap();
    assert!(last_line.contains("Linearizability is broken: read"));
}

#[test]
fn cluster_that_does_not_recover() {
    assert_eq!(find(Bug::NeverSendsAgain).finding, Finding::NoProgress);
    assert_eq!(find(Bug::FixedTimeout).finding, Finding::NoLeader);
}

#[test]
fn no_false_alarm() {
    let options = Options {
        seeds: seeds(100),
        jobs: 2,
        ..Options::default()
    };
    match run(None, &options) {
        Outcome::Found(found) => panic!("{found}"),
        Outcome::Passed(totals) => {
            println!("The correct server in Rust. {totals}");
            assert_eq!(totals.seeds, options.seeds.end - options.seeds.start);
            // Passing means little unless the clusters have done some work.
            assert!(
                totals.elections > totals.seeds && totals.replies > totals.seeds,
                "{totals}"
            );
        }
    }
}

#[test]
fn a_finding_depends_only_on_its_seed() {
    let find_with_jobs = |seeds, jobs| {
        let options = Options {
            seeds,
            jobs,
            ..Options::default()
        };
        find_with(Bug::VotesForOlderLog, &options)
    };

    let parallel = find_with_jobs(1..1_001, 4);
    let sequential = find_with_jobs(1..1_001, 1);
    assert_eq!(parallel.trace, sequential.trace);

    let single_seed = find_with_jobs(parallel.seed..parallel.seed + 1, 1);
    assert_eq!(parallel.trace, single_seed.trace);
}

/// A server forgets its vote only in a crash, so without crashes the bug stays hidden.
#[test]
fn faults_can_be_left_out() {
    let options = Options {
        seeds: 1..31,
        without: vec![Fault::Crashes],
        ..Options::default()
    };
    assert!(matches!(run(Some(Bug::ForgetsVote), &options), Outcome::Passed(totals) if totals.crashes == 0));
}

#[test]
fn the_trace_tells_which_links_are_cut() {
    let without = Fault::ALL
        .into_iter()
        .filter(|&fault| fault != Fault::Partitions)
        .collect();
    let options = Options {
        without,
        ..Options::default()
    };

    let history = history(&find_with(Bug::VotesForOlderLog, &options));

    // With no other faults, a message is lost exactly if its link is cut.
    let mut lost = 0;
    for event in 0..history.events().len() {
        for change in history.changes(event) {
            let (Change::Lost(id) | Change::Received(id)) = *change else {
                continue;
            };
            let message = history.messages()[id.0 as usize].message;
            let sender_cut = history.state(event).server(message.from.unwrap()).cut;
            // `History::cut` lists the servers that the sender cannot reach.
            let is_cut = sender_cut.is_some_and(|cut| history.cut(cut).contains(&message.to.unwrap()));
            assert_eq!(is_cut, matches!(change, Change::Lost(_)));
            lost += u32::from(is_cut);
        }
    }
    assert!(lost > 0);
}

/// Servers 1 and 3 each lead one half of a cluster of four, and commit different entries at index 1.
#[test]
fn commits_in_both_halves_blame_the_majority_rule() {
    let halves = r#"{"t":1,"server":1,"role":"leader","term":1,"log":[1]}
{"t":1,"server":2,"term":1,"log":[1],"send":{"type":"AppendEntriesReply","to":1,"term":1,"ok":true,"index":1}}
{"t":1,"server":3,"role":"leader","term":2,"log":[2]}
{"t":1,"server":4,"term":2,"log":[2],"send":{"type":"AppendEntriesReply","to":3,"term":2,"ok":true,"index":1}}
"#;
    // It must not matter which leader commits first.
    for order in [[1, 3], [3, 1]] {
        let commits = order.map(|leader| format!("{{\"t\":1,\"server\":{leader},\"commit\":1}}\n"));
        let text = halves.to_owned() + &commits.concat();

        let trace = raft_trace::read(text.as_bytes()).unwrap();

        assert_eq!(raft_trace::check(&trace.runs[0].history)[0].rule, Some(Rule::Majority));
    }
}
