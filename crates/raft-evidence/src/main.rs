//! The command line of the crate. `cargo xtask` runs it in release mode.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::path::Path;
use std::process::ExitCode;
use std::str::FromStr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant as Clock;

use raft_evidence::campaign::FailedCampaign;
use raft_evidence::reproduce::Goal;
use raft_evidence::{bench, figure16, jobs, report, rules, shrink, table, verify};

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words[..] {
        ["bench"] => run_bench(None),
        ["bench", "--wasm", path] => run_bench(Some(Path::new(path))),
        ["figure16"] => run_figure16(),
        ["fuzz", ref flags @ ..] => match FuzzArgs::parse(flags) {
            Ok(campaign) => campaign.run(),
            Err(problem) => usage(&problem),
        },
        ["rules"] => run_rules(None),
        ["rule", id] => run_rule(id),
        ["rules", path] => run_rules(Some(path)),
        ["verify"] => ExitCode::from(u8::from(!verify::verify(false))),
        ["verify", "--large"] => ExitCode::from(u8::from(!verify::verify(true))),
        [] => usage("no command given"),
        [other, ..] => usage(&format!("`{other}` is not a command or has the wrong arguments")),
    }
}

fn usage(problem: &str) -> ExitCode {
    eprintln!(
        "{problem}\nusage: raft-evidence bench [--wasm FILE] | figure16 | fuzz [--seeds N] [--from SEED] [--jobs J] | rules [FILE] | rule ID | verify [--large]"
    );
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
    ExitCode::from(u8::from(!rows.iter().all(bench::Measurement::meets_budget)))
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
    ExitCode::from(u8::from(!rows.iter().all(figure16::CurveComparison::is_near)))
}

/// The arguments of `fuzz`.
struct FuzzArgs {
    seeds: u64,
    from: u64,
    jobs: usize,
}

impl FuzzArgs {
    fn parse(flags: &[&str]) -> Result<FuzzArgs, String> {
        let mut campaign = FuzzArgs {
            seeds: 1_000,
            from: 0,
            jobs: jobs::available(),
        };
        for flag in flags.chunks(2) {
            let &[name, value] = flag else {
                return Err(format!("`{}` needs a number", flag[0]));
            };
            match name {
                "--seeds" => campaign.seeds = number(name, value, &(1..=u64::MAX))?,
                "--from" => campaign.from = number(name, value, &(0..=u64::MAX))?,
                "--jobs" => campaign.jobs = number(name, value, &(1..=jobs::JOBS_MAX))?,
                _ => return Err(format!("unknown flag `{name}`")),
            }
        }
        Ok(campaign)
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
            "{} seeds, {} simulated seconds, {} events and {} committed entries in {seconds:.1} s on {} threads: {rate:.0} events per second",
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

fn number<N>(name: &str, value: &str, range: &RangeInclusive<N>) -> Result<N, String>
where
    N: FromStr + PartialOrd + Display,
{
    let number = value.parse().ok().filter(|number| range.contains(number));
    let (min, max) = (range.start(), range.end());
    number.ok_or_else(|| format!("`{name}` needs a number from {min} to {max}, not `{value}`"))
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
    std::panic::set_hook(Box::new(|_| ()));
    let counterexample = shrink::shrink(&failure.recording, Goal::of(&failure.problem), failure.moment.at);
    let _ = std::panic::take_hook();
    println!("{}", report::of_failure(failure, counterexample.as_ref()));
}

/// Searches for a violation without one rule, and prints the full report.
fn run_rule(id: &str) -> ExitCode {
    let Some(search) = rules::SEARCHES.iter().find(|search| search.rule.id() == id) else {
        return usage(&format!("unknown rule `{id}`"));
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
fn run_rules(path: Option<&str>) -> ExitCode {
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
        let (id, breaks, of) = (search.rule.id(), search.breaks.id(), rules::SEARCHES.len());
        println!("{seconds:6.0} s  {done:2} of {of}  {id:<30} {breaks:<22} {median}, {commands} commands");
    });
    let row: Vec<table::RuleRow> = results.iter().map(table::RuleRow::from).collect();
    let text = table::write(&row);
    match path.map(|path| (path, std::fs::write(path, &text))) {
        Some((path, Ok(()))) => println!("Wrote {path}"),
        Some((path, Err(error))) => return usage(&format!("cannot write {path}: {error}")),
        None => println!("{text}"),
    }
    let mut is_ok = true;
    for failure in results.iter().flat_map(|result| &result.panics) {
        is_ok = false;
        print_failure(failure);
    }
    ExitCode::from(u8::from(!is_ok))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_campaign_has_seeds_and_not_too_many_threads() {
        let jobs = |flags: &[&str]| FuzzArgs::parse(flags).map(|campaign| campaign.jobs);
        assert_eq!(jobs(&["--jobs", "1"]), Ok(1));
        assert_eq!(jobs(&["--from", "0", "--jobs", "256"]), Ok(256));
        for refused in ["0", "257", "4294967295", "18446744073709551616", "-1", "many"] {
            let sentence = format!("`--jobs` needs a number from 1 to 256, not `{refused}`");
            assert_eq!(jobs(&["--jobs", refused]), Err(sentence));
        }
        assert!(jobs(&["--seeds", "0"]).is_err_and(|why| why.starts_with("`--seeds` needs a number from 1")));
        assert_eq!(jobs(&["--jobs"]), Err("`--jobs` needs a number".to_owned()));
        assert_eq!(jobs(&["--threads", "2"]), Err("unknown flag `--threads`".to_owned()));
    }
}
