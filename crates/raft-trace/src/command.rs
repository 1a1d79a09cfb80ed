//! The commands of `raft-trace`. The two that read a trace file are here, and `run` and `lab` have their own modules.
//!
//! `flags` declares the command line. `search` drives a search and reports its finding, even after a signal.

mod console;
mod finding_files;
mod flags;
mod html;
mod lab;
mod locale;
mod page;
mod run;
mod search;
mod signals;

use std::env;
use std::fs::File;
use std::io::{self, Read, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::ArgMatches;
use raft_trace::{Report, Trace, link};
use raft_trace_check::internal::{Limits, without_own_names};
use raft_trace_text::{files as texts, language};

use self::console::{cannot_read, file_name, note, say};
use self::html::HtmlReport;

/// The exit code for a file that has no events, or some that cannot be read.
const EXIT_NO_VERDICT: u8 = 2;

/// A command's exit code, or the problem that kept it from doing its work.
pub(crate) type CommandResult = Result<ExitCode, String>;

/// Parses the command line and does what it asks for.
pub(crate) fn execute() -> CommandResult {
    let mut words: Vec<_> = env::args_os().skip(1).collect();
    locale::take_language(&mut words);
    // A lone argument that names a file is a trace, even if the file is called `run` or `lab`.
    if let [file] = &words[..]
        && Path::new(file).is_file()
    {
        return check(Path::new(file));
    }
    let flags = flags::command().get_matches();
    // Choose the language again: only the full parse tells our `--lang` from one that is meant for the user's program.
    locale::choose(flags.get_one::<String>("lang").map(String::as_str));

    let file = flags.get_one::<PathBuf>("file");
    let wants_html = flags.contains_id("html");
    match (flags.subcommand(), file) {
        (None, Some(file)) if wants_html => check_with_report(file, &flags),
        (None, Some(file)) => check(file),
        // A subcommand's `--html` belongs after its name.
        _ if wants_html => Err(flags::usage()),
        (Some(("run", flags)), None) => run::run(flags),
        (Some(("lab", flags)), None) => lab::run(flags),
        (Some(("link", flags)), None) => print_link(flags),
        _ => Err(flags::usage()),
    }
}

/// `raft-trace FILE`. The file can be far larger than its history, so it is read in pieces.
fn check(file: &Path) -> CommandResult {
    let trace = open(file).and_then(read).map_err(|error| cannot_read(file, &error))?;
    Ok(print_verdict(&trace, &raft_trace::report(&trace)))
}

/// `raft-trace FILE --html OUT`.
fn check_with_report(file: &Path, flags: &ArgMatches) -> CommandResult {
    let html = HtmlReport::from_flags(flags, file)?;
    let (bytes, mut trace) = read_whole(file)?;
    let code = print_verdict(&trace, &raft_trace::report(&trace));
    if let Some(html) = html
        && !trace.runs.is_empty()
    {
        // The report's text must not name the fields that its trace leaves out.
        trace.skipped = without_own_names(&trace.skipped);
        say(&html.write(&file_name(file), &raft_trace::report(&trace).text, &bytes)?);
    }
    Ok(code)
}

fn print_verdict(trace: &Trace, report: &Report) -> ExitCode {
    // A closed pipe must not cause a panic.
    let _ = io::stdout().write_all(report.text.as_bytes());
    if report.violations > 0 || report.has_failed_test {
        ExitCode::FAILURE
    } else if trace.runs.is_empty() || trace.first_unread_line.is_some() {
        ExitCode::from(EXIT_NO_VERDICT)
    } else {
        ExitCode::SUCCESS
    }
}

fn print_link(flags: &ArgMatches) -> CommandResult {
    let file = flags.get_one::<PathBuf>("file").expect("clap requires it");
    let (bytes, trace) = read_whole(file)?;
    if trace.runs.is_empty() {
        return Err(raft_trace::report(&trace).text.trim_end().to_string());
    }
    let name = file_name(file);
    say(&link::to(page::address(flags), &bytes).ok_or(texts::too_long_for_link(&name))?);
    if !page::is_known(flags) {
        note(texts::local_link());
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns the file's bytes, and the trace in them.
fn read_whole(file: &Path) -> Result<(Vec<u8>, Trace), String> {
    let whole = || {
        let mut bytes = Vec::new();
        // One byte over the limit is enough for the reader to refuse the file.
        open(file)?
            .take(Limits::STANDARD.file_bytes as u64 + 1)
            .read_to_end(&mut bytes)?;
        let trace = read(&bytes[..])?;
        Ok((bytes, trace))
    };
    whole().map_err(|error| cannot_read(file, &error))
}

/// Opens a file, or standard input for `-`.
fn open(file: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if file.as_os_str() == "-" {
        Box::new(io::stdin().lock())
    } else {
        Box::new(File::open(file)?)
    })
}

/// Reads a trace. If the input is another kind of log, says what to do with it.
fn read(input: impl Read) -> io::Result<Trace> {
    let trace = raft_trace::read(input)?;
    if let Some(hint) = &trace.hint {
        note(&hint.text(language::current()));
    }
    Ok(trace)
}
