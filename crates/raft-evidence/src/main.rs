//! The command line for the benchmarks, the fuzzer and the model checker. `cargo xtask` runs it in release mode.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant as Clock;

use clap::builder::RangedU64ValueParser;
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use raft_evidence::campaign::FailedCampaign;
use raft_evidence::reproduce::Goal;
use raft_evidence::{bench, figure16, jobs, report, rules, shrink, table, verify};

fn main() -> ExitCode {
    let matches = command().get_matches();
    let (name, flags) = matches.subcommand().expect("clap requires a command");
    let path = |id: &str| flags.get_one::<PathBuf>(id).map(PathBuf::as_path);
    match name {
        "bench" => run_bench(path("wasm")),
        "figure16" => run_figure16(),
        "fuzz" => FuzzArgs::new(flags).run(),
        "rule" => run_rule(flags.get_one::<String>("id").expect("clap requires it")),
        "rules" => run_rules(path("file")),
        "verify" => exit_code(verify::verify(flags.get_flag("large"))),
        _ => unreachable!("clap rejects other commands"),
    }
}

fn command() -> Command {
    let file = |id: &'static str| Arg::new(id).value_name("FILE").value_parser(value_parser!(PathBuf));
    let number = |id: &'static str| Arg::new(id).long(id).value_name("N");
    Command::new("raft-evidence")
        .subcommand_required(true)
        .args_override_self(true)
        .subcommands([
            Command::new("bench")
                .about("Measure speed and memory use and check them against their budgets")
                .arg(file("wasm").long("wasm").help("Also measure this WebAssembly program")),
            Command::new("figure16").about("Compare election times with Figure 16 of the Raft paper"),
            Command::new("fuzz")
                .about("Simulate clusters with random faults")
                .args([
                    number("seeds")
                        .value_parser(value_parser!(u64).range(1..))
                        .default_value("1000")
                        .help("Number of seeds"),
                    number("from")
                        .value_parser(value_parser!(u64))
                        .default_value("0")
                        .help("The first seed"),
                    number("jobs")
                        .value_parser(RangedU64ValueParser::<usize>::new().range(1..=jobs::JOBS_MAX as u64))
                        .help("Number of threads [default: one per core]"),
                ]),
            Command::new("rule")
                .about("Turn off one rule and report what breaks")
                .arg(Arg::new("id").value_name("ID").required(true).help("The rule's ID")),
            Command::new("rules")
                .about("Turn off each rule in turn and print a table of what breaks")
                .arg(file("file").help("Write the table to this file instead")),
            Command::new("verify").about("Run the model checker on the core").arg(
                Arg::new("large")
                    .long("large")
                    .action(ArgAction::SetTrue)
                    .help("Explore the larger models"),
            ),
        ])
}

fn exit_code(has_passed: bool) -> ExitCode {
    if has_passed {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

/// Reports an unusable argument with the exit code that clap uses.
fn bad_argument(problem: &str) -> ExitCode {
    eprintln!("error: {problem}");
    ExitCode::from(2)
}

fn run_bench(wasm: Option<&Path>) -> ExitCode {
    let rows = match bench::run(wasm) {
        Ok(rows) => rows,
        Err(problem) => {
            eprintln!("{problem}");
            return ExitCode::FAILURE;
        }
    };
    for row in &rows {
        println!("{row}");
    }
    exit_code(rows.iter().all(bench::Measurement::meets_budget))
}

fn run_figure16() -> ExitCode {
    let start = Clock::now();
    let rows = figure16::LINES.map(|line| {
        eprintln!("{line} ms: {} crashes", line.trials);
        figure16::CurveComparison::new(line, line.run(line.trials, jobs::available()))
    });
    eprintln!("done in {:.1} s\n", start.elapsed().as_secs_f64());
    println!(
        "Time from a leader's crash until all other servers have received the next leader's first heartbeat, in ms\n\n\
         {}",
        figure16::HEAD
    );
    for row in &rows {
        println!("{row}");
    }
    println!("\n{}\n\n{}", figure16::summary(&rows), figure16::ATTRIBUTION);
    exit_code(rows.iter().all(figure16::CurveComparison::is_near))
}

/// The arguments of `fuzz`.
struct FuzzArgs {
    seeds: u64,
    from: u64,
    jobs: usize,
}

impl FuzzArgs {
    fn new(flags: &ArgMatches) -> FuzzArgs {
        FuzzArgs {
            seeds: *flags.get_one("seeds").expect("it has a default"),
            from: *flags.get_one("from").expect("it has a default"),
            jobs: flags.get_one("jobs").copied().unwrap_or_else(jobs::available),
        }
    }

    fn run(&self) -> ExitCode {
        let start = Clock::now();
        let seeds = self.from..self.from.saturating_add(self.seeds);
        let total = jobs::run(seeds, self.jobs);
        if !total.failures.is_empty() {
            total.failures.values().for_each(|kind| print_failure(&kind.first));
            println!("{} of {} seeds failed:", total.failed(), self.seeds);
            for jobs::FailuresOfKind { seeds, first } in total.failures.values() {
                println!("{seeds:>6} like seed {}: {}", first.seed, first.problem.describe());
            }
            return ExitCode::FAILURE;
        }

        let seconds = start.elapsed().as_secs_f64();
        let rate = total.events as f64 / seconds.max(0.001);
        println!(
            "{} seeds, {} simulated seconds, {} events and {} committed entries in {seconds:.1} s on {} threads: \
             {rate:.0} events per second",
            total.passed,
            total.cluster_us / 1_000_000,
            total.events,
            total.committed,
            jobs::threads(self.seeds, self.jobs),
        );
        println!(
            "No property was violated, every working majority kept committing despite faulty servers, and every \
             cluster recovered."
        );
        let usages = total.usages.iter();
        let shares: Vec<String> = usages
            .map(|(resource, usage)| format!("{}% for {}", usage.share(), resource.name()))
            .collect();
        println!(
            "The most that any server received, as a share of its limit, was {}.",
            shares.join(", ")
        );
        ExitCode::SUCCESS
    }
}

/// Prints the seed, the problem, and the shortest history that shows it.
fn print_failure(failure: &FailedCampaign) {
    let seed = failure.seed;
    let what = failure.problem.describe();
    println!("Seed {seed}: {what}, after {:.1} s.", failure.moment.at.0 as f64 / 1e6);
    println!("To reproduce it: cargo xtask fuzz --seeds 1 --from {seed}");
    println!(
        "Shrinking its {} commands, which can take a minute.\n",
        failure.recording.commands.len()
    );
    // Shrinking can hit the same failed assertion many times, so silence the panic messages meanwhile.
    std::panic::set_hook(Box::new(|_| ()));
    let counterexample = shrink::shrink(&failure.recording, Goal::of(&failure.problem), failure.moment.at);
    let _ = std::panic::take_hook();
    println!("{}", report::of_failure(failure, counterexample.as_ref()));
}

/// Searches for a violation without one rule, and prints the full report.
fn run_rule(id: &str) -> ExitCode {
    let Some(search) = rules::SEARCHES.iter().find(|search| search.rule.id() == id) else {
        return bad_argument(&format!("unknown rule `{id}`"));
    };
    let result = search.run();
    println!("{id} off: {} after {:?} seeds", search.breaks.id(), result.seeds);
    match &result.counterexample {
        Some(counterexample) => println!("{}", report::report(counterexample)),
        None => println!("not found"),
    }
    result.panics.iter().for_each(|failure| print_failure(failure));
    ExitCode::SUCCESS
}

/// Searches for a violation without each rule, and writes the table.
fn run_rules(path: Option<&Path>) -> ExitCode {
    let start = Clock::now();
    let done = AtomicUsize::new(0);
    let results = rules::run_all(jobs::available(), |search, result| {
        let done = done.fetch_add(1, Ordering::Relaxed) + 1;
        let seconds = start.elapsed().as_secs_f64();
        let median = result
            .median()
            .map_or_else(|| "not found".to_owned(), |median| format!("median {median} seeds"));
        let commands = result
            .counterexample
            .as_ref()
            .map_or(0, |counterexample| counterexample.recording.commands.len());
        let id = search.rule.id();
        let breaks = search.breaks.id();
        let total = rules::SEARCHES.len();
        println!("{seconds:6.0} s  {done:2} of {total}  {id:<30} {breaks:<22} {median}, {commands} commands");
    });

    let rows: Vec<table::RuleRow> = results.iter().map(table::RuleRow::from).collect();
    let text = table::write(&rows);
    if let Some(path) = path {
        if let Err(error) = std::fs::write(path, &text) {
            return bad_argument(&format!("cannot write {}: {error}", path.display()));
        }
        println!("Wrote {}", path.display());
    } else {
        println!("{text}");
    }

    let mut is_ok = true;
    for failure in results.iter().flat_map(|result| &result.panics) {
        is_ok = false;
        print_failure(failure);
    }
    exit_code(is_ok)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses the flags of `fuzz` into (seeds, first seed, jobs), or returns clap's exit code.
    fn fuzz(flags: &[&str]) -> Result<(u64, u64, usize), i32> {
        let matches = command().try_get_matches_from(["raft-evidence", "fuzz"].iter().chain(flags));
        let matches = matches.map_err(|error| error.exit_code())?;
        let campaign = FuzzArgs::new(matches.subcommand_matches("fuzz").expect("the command is `fuzz`"));
        Ok((campaign.seeds, campaign.from, campaign.jobs))
    }

    #[test]
    fn command_line_is_consistent() {
        command().debug_assert();
    }

    #[test]
    fn a_campaign_has_seeds_and_not_too_many_threads() {
        assert_eq!(fuzz(&[]), Ok((1_000, 0, jobs::available())));
        assert_eq!(fuzz(&["--jobs", "2", "--jobs", "1"]), Ok((1_000, 0, 1)));
        assert_eq!(fuzz(&["--seeds", "5", "--from", "7", "--jobs", "256"]), Ok((5, 7, 256)));

        // Invalid arguments exit with code 2.
        for refused in ["0", "257", "4294967295", "18446744073709551616", "-1", "many"] {
            assert_eq!(fuzz(&["--jobs", refused]), Err(2), "{refused}");
        }
        assert_eq!(fuzz(&["--seeds", "0"]), Err(2));
        assert_eq!(fuzz(&["--jobs"]), Err(2));
        assert_eq!(fuzz(&["--threads", "2"]), Err(2));
    }
}
