//! What `run` and `lab` share: shows a search's progress, and reports a finding even if the search is interrupted.
//!
//! A command runs inside `with_reporter`. It passes its search to `Reporter::search`, and ends with
//! `Reporter::report_pass` or `Reporter::report_failure`. Meanwhile, a second thread redraws the status line and
//! watches for signals. After a signal, that thread kills the servers, so that the search returns with what it has
//! found so far.

use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};
use std::{fs, thread};

use clap::ArgMatches;
use clap::parser::ValueSource;
use raft_trace::describe::grouped;
use raft_trace::run::{Fault, Found, Options, Outcome, Program, Progress, Search, Totals, Warned};
use raft_trace_text::{lab_setup, search as texts};

use super::CommandResult;
use super::console::{Status, file_name, say};
use super::finding_files::FindingFiles;
use super::html::HtmlReport;
use super::signals::Signals;

const DEFAULT_SEEDS: u64 = 1_000;
/// How often the progress is shown and signals are noticed.
const TICK: Duration = Duration::from_millis(100);
/// How long the search may take to end after a signal.
const GRACE: Duration = Duration::from_secs(10);

pub(super) struct Reporter<'a> {
    flags: &'a ArgMatches,
    pub(super) trace_file: &'a Path,
    html: Option<HtmlReport>,
    signals: &'a Signals,
    pub(super) status: &'a Status,
    began: Instant,
    warnings_printed: AtomicU64,
}

/// Runs a command while its progress is shown and signals are caught. After a signal, this ends the process instead of
/// returning, unless the command has an error to report.
pub(super) fn with_reporter(flags: &ArgMatches, command: impl FnOnce(&Reporter<'_>) -> CommandResult) -> CommandResult {
    let trace_file = flags.get_one::<PathBuf>("trace").expect("it has a default");
    let html = HtmlReport::from_flags(flags, trace_file)?;
    let signals = &Signals::catch().map_err(|error| texts::no_signals(&error))?;
    Program::use_process_groups();
    let began = Instant::now();
    let status = &Status::default();

    let done = thread::scope(|scope| {
        // Nothing is ever sent. Dropping the sender when the command returns ends the watcher.
        let (_running, finished) = mpsc::channel();
        scope.spawn(move || watch_status_and_signals(&finished, status, signals));
        command(&Reporter {
            flags,
            trace_file,
            html,
            signals,
            status,
            began,
            warnings_printed: AtomicU64::new(0),
        })
    });
    status.clear();
    // An error is still printed, and has its own exit code.
    if signals.has_arrived() && done.is_ok() {
        signals.exit();
    }
    done
}

/// The options that both commands have.
pub(super) fn options(flags: &ArgMatches) -> Options {
    let number = |name: &str| flags.get_one::<u64>(name).copied();
    let first = number("from").unwrap_or_default();
    let cores = || thread::available_parallelism().map_or(1, NonZero::get);
    Options {
        seeds: first..first + number("seeds").unwrap_or(DEFAULT_SEEDS),
        servers: number("servers").map(|servers| servers as usize),
        without: named_faults(flags, "without"),
        timeout_us: None,
        jobs: number("jobs").map_or_else(cores, |jobs| jobs as usize),
    }
}

pub(super) fn named_faults(flags: &ArgMatches, flag: &str) -> Vec<Fault> {
    let named: Vec<&String> = flags.get_many(flag).into_iter().flatten().collect();
    let is_named = |fault: &Fault| named.iter().any(|name| *name == fault.id());
    Fault::ALL.into_iter().filter(is_named).collect()
}

impl Reporter<'_> {
    /// Without `--seeds`, no seed starts after `time_limit`.
    pub(super) fn search(
        &self,
        search: Search<'_>,
        options: &Options,
        time_limit: Duration,
    ) -> Result<Outcome, String> {
        let status = self.status;
        let show_progress = |progress| status.set(describe_progress(progress, options));
        let warn = |warnings: &[Warned], has_failed| {
            status.clear();
            self.print_warnings(warnings, has_failed, options.seeds.start);
        };
        let announce = |found: &Found| self.announce_finding(found, options);

        show_progress(Progress::Played(0));
        let has_time_limit = !self.flags.contains_id("seeds");
        let outcome = search
            .time_limit(has_time_limit.then_some(time_limit))
            .interrupted_by(self.signals.flag())
            .on_progress(&show_progress)
            .on_warnings(&warn)
            .before_shrinking(&announce)
            .run();
        status.clear();
        outcome.map_err(|error| error.to_string())
    }

    /// Saves a finding, and shows that shrinking has begun.
    fn announce_finding(&self, found: &Found, options: &Options) {
        self.status.clear();
        save_unshrunk(found, self.trace_file);
        let seed = found.seed;
        let [steps, _after_shrinking] = found.steps;
        let progress = Progress::Shrinking { seed, steps };
        self.status.set(describe_progress(progress, options));
    }

    pub(super) fn is_interrupted(&self) -> bool {
        self.signals.has_arrived()
    }

    /// Reports a search in which no seed failed. `played` describes the totals.
    pub(super) fn report_pass(&self, totals: &Totals, played: &str, options: &Options) -> ExitCode {
        let seconds = format!("{:.1}", self.began.elapsed().as_secs_f64());
        let passed = seeds_passed(totals.seeds, options);
        let summary = match self.warnings_printed.load(Ordering::Relaxed) {
            0 => texts::nothing_found(&seconds, played),
            count => texts::only_warnings(&seconds, count, played),
        };
        let next = options.seeds.start + totals.seeds;
        let left = options.seeds.end.saturating_sub(next);
        if self.is_interrupted() {
            say(&texts::interrupted(&seconds, &passed));
        } else if left > 0 {
            say(&texts::time_limit(&summary, &passed, next, left));
        } else {
            say(&summary);
        }
        ExitCode::SUCCESS
    }

    /// Saves the trace and its HTML file, prints what to do `next` and ends with the report.
    pub(super) fn report_failure(&self, found: &Found, next: &str, report: &str) -> ExitCode {
        if self.is_interrupted() {
            say(texts::shrinking_interrupted());
        }
        let title = texts::title(found.seed);
        let files = FindingFiles {
            title: &title,
            text: report,
            trace: &found.trace,
        };
        say(&files.save(self.trace_file, self.html.as_ref(), self.flags));
        if !next.is_empty() {
            say(next);
        }
        say(report.trim_end());
        ExitCode::FAILURE
    }

    /// The script is saved next to the trace.
    pub(super) fn script_file(&self) -> PathBuf {
        self.trace_file.with_extension("script")
    }

    /// Saves a run's script of faults for `--replay`. Returns a sentence that says where it is, or why it is not saved.
    pub(super) fn save_script(&self, script: &str) -> String {
        let file = self.script_file();
        match fs::write(&file, script) {
            Ok(()) => lab_setup::script_written(file_name(&file)),
            Err(error) => lab_setup::script_not_written(file_name(&file), &error),
        }
    }

    /// Unless a seed has failed, one warning is shown in full and saved on request. The others get a line each, and
    /// the flags that save them.
    fn print_warnings(&self, warnings: &[Warned], has_failed: bool, first_seed: u64) {
        self.warnings_printed
            .fetch_add(warnings.len() as u64, Ordering::Relaxed);
        // Seed 0 is part of every search, so its warnings must not displace the one that `--from` asks for.
        let preferred = warnings
            .iter()
            .position(|warning| warning.seed == first_seed)
            .unwrap_or(0);
        let in_full = if has_failed { None } else { Some(preferred) };
        for (slot, Warned { seed, summary, .. }) in warnings.iter().enumerate() {
            if Some(slot) != in_full {
                say(&texts::warning(seed, summary));
                say(&texts::save_warning(seed));
            }
        }

        if let Some(warning) = in_full.and_then(|slot| warnings.get(slot)) {
            self.warn_in_full(warning);
        }
    }

    fn warn_in_full(&self, warning: &Warned) {
        let Warned {
            seed,
            text,
            trace,
            script,
            ..
        } = warning;
        let title = &texts::warning_title(seed);
        say(&texts::titled(title, text));
        // A search that passes leaves no files behind unless the user asks for them.
        let is_asked = |flag| self.flags.value_source(flag) == Some(ValueSource::CommandLine);
        if is_asked("trace") || is_asked("html") {
            say(&FindingFiles { title, text, trace }.save(self.trace_file, self.html.as_ref(), self.flags));
            say(&(self.save_script(script) + "\n"));
        } else {
            say(&texts::save_warning(seed));
        }
    }
}

/// Shows the progress and acts on signals until `finished` is closed. The search cannot do either while it waits for a
/// server.
fn watch_status_and_signals(finished: &Receiver<()>, status: &Status, signals: &Signals) {
    let began = Instant::now();
    let mut interrupted_at = None;
    while finished.recv_timeout(TICK) == Err(RecvTimeoutError::Timeout) {
        if !signals.has_arrived() {
            status.show(began.elapsed());
            continue;
        }
        Program::kill_all();
        let first_noticed = *interrupted_at.get_or_insert_with(Instant::now);
        if first_noticed.elapsed() > GRACE {
            signals.exit();
        }
    }
}

fn describe_progress(progress: Progress, options: &Options) -> String {
    match progress {
        Progress::Played(0) => texts::starting().to_owned(),
        Progress::Played(done) => texts::searching(grouped(done), grouped(options.seeds.end - options.seeds.start)),
        Progress::Shrinking { seed, steps } => texts::shrinking(seed, steps),
    }
}

fn seeds_passed(count: u64, options: &Options) -> String {
    let all = options.seeds.end - options.seeds.start;
    texts::seeds_passed(grouped(count), grouped(all))
}

/// Saves a finding before it is shrunk, so that it survives even if this process is killed.
fn save_unshrunk(found: &Found, trace_file: &Path) {
    // A pipe or a device would get two traces, because the second cannot replace the first.
    let is_replaceable = fs::metadata(trace_file).map_or(true, |file| file.is_file());
    let seed = found.seed;
    if is_replaceable && fs::write(trace_file, &found.trace).is_ok() {
        say(&texts::fails_and_saved(seed, file_name(trace_file)));
    } else {
        say(&texts::fails(seed));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_does_not_read_like_a_verdict() {
        let options = Options {
            seeds: 0..1_000,
            ..Options::default()
        };
        let after = |seeds| describe_progress(Progress::Played(seeds), &options);
        assert_eq!(after(0), "running the first seeds");
        assert_eq!(after(3), "ran 3 of 1,000 seeds so far");
    }
}
