//! Tests the trace checker on runs of the crates `raft` and `openraft`: `raft-libraries FIRST_SEED SEEDS`.
//!
//! The checker must accept every correct run, infer the right logs from their lengths, and name each planted bug.
//! `RAFT_TRACE` names the file for the runs of openraft. The traces that fail are saved beside it.
//!
//! The module `tikv` runs clusters of the crate `raft`, which is TiKV's, and `open` runs clusters of `openraft`.
//! `adapter` connects the crate `raft` to our own fault-injecting test runner, `raft_trace::run`.

mod adapter;
mod open;
mod tikv;
#[path = "../../../../raft-trace/helpers/trace.rs"]
mod trace;
#[path = "../../../../raft-trace/helpers/openraft.rs"]
mod watch;

use std::ops::Range;
use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use adapter::Adapter;
use clap::error::ErrorKind;
use clap::{Arg, Command, value_parser};
use raft_core::Rule;
use raft_trace::run::{Options, Outcome, Server, search};
use raft_trace::{Change, History};
use tikv::lines::{Detail, Logs};

fn main() -> ExitCode {
    let number = |id: &'static str| Arg::new(id).required(true).value_parser(value_parser!(u64));
    let mut command = Command::new("raft-libraries")
        .override_usage("RAFT_TRACE=FILE raft-libraries FIRST_SEED SEEDS")
        .arg(number("FIRST_SEED").help("The first seed"))
        .arg(number("SEEDS").help("Number of runs per library"));
    let matches = command.get_matches_mut();
    let [first, count] = ["FIRST_SEED", "SEEDS"].map(|id| *matches.get_one::<u64>(id).expect("clap requires it"));
    let Some(file) = env::var_os("RAFT_TRACE") else {
        command
            .error(ErrorKind::MissingRequiredArgument, "RAFT_TRACE is not set")
            .exit();
    };

    let seeds = first..first.saturating_add(count);
    let file = Path::new(&file);
    let passed = [
        check_correct_runs(seeds.clone(), file),
        check_correct_adapter(&seeds, file),
        check_faulty_adapter(),
        check_openraft(seeds, file),
        check_planted_bugs(file),
    ];
    if passed.contains(&false) {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    }
}

/// Each bug is planted in the same runs every time, so that it certainly breaks some of them.
const SEEDS_OF_BUGS: Range<u64> = 0..30;

/// The test runner's runs are short, so it makes this many for each seed on the command line.
const ADAPTER_RUNS_PER_SEED: u64 = 20;

/// The test runner must expose the faulty adapter within these seeds.
const SEEDS_OF_FAULTY_ADAPTER: Range<u64> = 1..1_001;

/// Writes each run of the crate `raft` at every level of detail. Returns whether all these traces pass the checker, and
/// the logs that are inferred from lengths match the true ones.
fn check_correct_runs(seeds: Range<u64>, file: &Path) -> bool {
    let mut failures = 0;
    let mut totals = RunTotals::default();
    let mut compared = 0;
    for seed in seeds {
        let lines = tikv::run(seed, None);
        let truth = read_history(&Detail::FULL.write(&lines));
        totals.add(&truth);
        for detail in Detail::ALL {
            let text = detail.write(&lines);
            let history = read_history(&text);
            let mut problem = raft_trace::check(&history)
                .first()
                .map(|violation| format!("{violation:?}"));
            if detail.logs == Logs::Lengths {
                match compare_logs(&history, &truth) {
                    Ok(known) => compared += known,
                    Err(difference) => problem = problem.or(Some(difference)),
                }
            }
            if let Some(problem) = problem {
                failures += 1;
                report_failure(file, &format!("raft-{seed}-{detail}"), &text, &problem);
            }
        }
    }
    println!("raft: {totals}; {compared} inferred entries compared; {failures} traces misjudged");
    failures == 0
}

/// Compares inferred logs with the true ones after each event. Returns how many entries were known.
fn compare_logs(inferred: &History, truth: &History) -> Result<u64, String> {
    let mut inferred_state = inferred.state(0);
    let mut true_state = truth.state(0);
    let mut known = 0;
    while inferred_state.advance(inferred) && true_state.advance(truth) {
        let event = truth.events()[true_state.position() - 1];
        let inferred_log = &inferred_state.server(event.server).log;
        let true_server = true_state.server(event.server);
        if inferred_log.last_index() != true_server.log.last_index() {
            return Err(format!("line {}: the inferred log has the wrong length", event.line));
        }
        for (index, entry) in true_server.log.iter_from(true_server.snapshot + 1) {
            match inferred_log.get(index).and_then(|entry| inferred.entry(entry).term) {
                None => (),
                term if term == truth.entry(entry).term => known += 1,
                Some(term) => return Err(format!("line {}: entry {index} is not from term {term}", event.line)),
            }
        }
    }
    Ok(known)
}

/// Lets the test runner search for a failure in a cluster of adapters.
fn search_adapter(sends_before_saving: bool, seeds: Range<u64>) -> Outcome {
    let new_server = || -> Box<dyn Server> { Box::new(Adapter::new(sends_before_saving)) };
    let options = Options {
        seeds,
        jobs: 2,
        ..Options::default()
    };
    search(&new_server, &options, &|_| ()).expect("the adapter keeps to the protocol")
}

/// Returns whether the test runner finds no failure in the crate `raft`, and its clients get replies.
fn check_correct_adapter(seeds: &Range<u64>, file: &Path) -> bool {
    let start = seeds.start.saturating_mul(ADAPTER_RUNS_PER_SEED);
    let end = seeds.end.saturating_mul(ADAPTER_RUNS_PER_SEED);
    let sends_before_saving = false;
    match search_adapter(sends_before_saving, start..end) {
        Outcome::Passed(totals) => {
            println!("raft in virtual time: nothing found. {totals}");
            totals.replies > 0
        }
        Outcome::Found(found) => {
            report_failure(file, &format!("run-{}", found.seed), &found.trace, &found.to_string());
            false
        }
    }
}

/// Returns whether the test runner catches an adapter that sends its messages before it has saved its state.
fn check_faulty_adapter() -> bool {
    let sends_before_saving = true;
    let Outcome::Found(found) = search_adapter(sends_before_saving, SEEDS_OF_FAULTY_ADAPTER) else {
        println!("raft, sending before saving: bug not found");
        return false;
    };
    println!(
        "raft, sending before saving: {:?} at seed {}",
        found.finding, found.seed
    );
    true
}

/// Returns whether all runs of openraft pass the checker, and something was committed.
fn check_openraft(seeds: Range<u64>, file: &Path) -> bool {
    let mut failures = 0;
    let mut totals = RunTotals::default();
    for seed in seeds {
        fs::write(file, "").expect("the trace can be written");
        open::run(seed);
        let text = fs::read_to_string(file).expect("the trace can be read");
        let history = read_history(&text);
        totals.add(&history);
        if let Some(violation) = raft_trace::check(&history).first() {
            failures += 1;
            report_failure(file, &format!("openraft-{seed}"), &text, &format!("{violation:?}"));
        }
    }
    println!("openraft: {totals}; {failures} traces misjudged");
    failures == 0 && totals.commits > 0
}

/// Checks every planted bug, even after one has failed. Returns whether all have passed.
fn check_planted_bugs(file: &Path) -> bool {
    let mut passed = true;
    for bug in tikv::bugs::ALL {
        passed &= check_planted_bug(bug, file);
    }
    passed
}

/// Runs the crate `raft` with one rule broken. Returns whether the checker blames that rule at least once, and for
/// every violating trace that has messages. Without messages, two bugs can look the same.
fn check_planted_bug(bug: Rule, file: &Path) -> bool {
    let mut has_wrong_blame = false;
    let mut broken = 0;
    let mut identified = 0;
    for seed in SEEDS_OF_BUGS {
        let lines = tikv::run(seed, Some(bug));
        for detail in [Detail::FULL, Detail::STATE, Detail::LIKE_ETCD] {
            let text = detail.write(&lines);
            let Some(first) = raft_trace::check(&read_history(&text)).into_iter().next() else {
                continue;
            };
            broken += 1;
            if first.rule == Some(bug) {
                identified += 1;
            } else {
                has_wrong_blame |= detail.has_messages;
                report_failure(
                    file,
                    &format!("{}-{seed}-{detail}", bug.id()),
                    &text,
                    &format!("blames {:?}", first.rule),
                );
            }
        }
    }
    println!(
        "raft without {}: rule identified in {identified} of {broken} broken traces",
        bug.id()
    );
    identified > 0 && !has_wrong_blame
}

fn read_history(text: &str) -> History {
    let mut trace = raft_trace::read(text.as_bytes()).expect("a text can be read");
    assert_eq!(trace.runs.len(), 1);
    assert!(trace.skipped.is_empty(), "{:?}", trace.skipped);
    trace.runs.remove(0).history
}

/// Saves a trace in the same folder as `beside`, and prints its path and its problem.
fn report_failure(beside: &Path, name: &str, text: &str, problem: &str) {
    let file = beside.with_file_name(format!("{name}.jsonl"));
    fs::write(&file, text).expect("the trace can be written");
    println!("  {}: {problem}", file.display());
}

/// How much has happened in the runs.
#[derive(Default)]
struct RunTotals {
    runs: usize,
    crashes: usize,
    commits: usize,
    snapshots: usize,
    configurations: usize,
}

impl RunTotals {
    fn add(&mut self, history: &History) {
        self.runs += 1;
        self.configurations += history.members().len();
        for change in (0..history.events().len()).flat_map(|event| history.changes(event)) {
            match change {
                Change::Role(raft_trace::Role::Down) => self.crashes += 1,
                // A commit index of 0 commits nothing.
                Change::Commit(1..) => self.commits += 1,
                Change::Snapshot(_) => self.snapshots += 1,
                _ => (),
            }
        }
    }
}

impl std::fmt::Display for RunTotals {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{} runs with {} commits, {} crashes, ",
            self.runs, self.commits, self.crashes
        )?;
        write!(
            f,
            "{} snapshots and {} configurations",
            self.snapshots, self.configurations
        )
    }
}
