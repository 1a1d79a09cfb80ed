//! The commands of `raft-trace`. The two that read a trace file are here, and `run` and `lab` have their own modules.

mod console;
mod flags;
mod html;
mod lab;
mod locale;
mod page;
mod picture;
mod run;
mod search;
mod signals;

use std::fs::{self, File};
use std::io::{self, Read, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::ArgMatches;
use raft_trace::language::{self, pick};
use raft_trace::localized;
use raft_trace::{Report, Trace, link};

use self::console::{file_name, note, say};
use self::html::HtmlReport;
pub(crate) use self::locale::take_language;

/// A command's exit code, or the problem that kept it from doing its work.
pub(crate) type Done = Result<ExitCode, String>;

/// `raft-trace run`, `raft-trace lab` and `raft-trace link`.
pub(crate) fn subcommand() -> Done {
    let flags = flags::subcommands().get_matches();
    // Only now is it clear whether a `--lang` was meant for the user's program.
    locale::choose(flags.get_one::<String>("lang").map(String::as_str));
    match flags.subcommand() {
        Some(("run", flags)) => run::run(flags),
        Some(("lab", flags)) => lab::run(flags),
        Some((_, flags)) => print_link(flags),
        None => Err("specify a command".to_string()),
    }
}

/// `raft-trace FILE`. The file can be far larger than its history, so it is read in pieces.
pub(crate) fn check(file: &Path) -> Done {
    let trace = match file.as_os_str() == "-" {
        true => read(io::stdin().lock()),
        false => File::open(file).and_then(read),
    };
    let trace = trace.map_err(|error| cannot_read(file, &error))?;
    Ok(print_verdict(&trace, &raft_trace::report(&trace)))
}

/// `raft-trace FILE --html OUT`.
pub(crate) fn check_with_report() -> Done {
    let flags = flags::check().get_matches();
    let file = trace_file(&flags)?;
    let html = HtmlReport::requested(&flags, file)?;
    let (bytes, trace) = read_whole(file)?;
    let report = raft_trace::report(&trace);
    let code = print_verdict(&trace, &report);
    if let Some(html) = html.filter(|_| !trace.runs.is_empty()) {
        say(&html.write(&file_name(file), &report.text, &bytes)?);
    }
    Ok(code)
}

fn print_verdict(trace: &Trace, report: &Report) -> ExitCode {
    // A closed pipe must not cause a panic.
    let _ = io::stdout().write_all(report.text.as_bytes());
    match (trace.runs.len(), report.violations) {
        (0, _) => ExitCode::from(2),
        (_, 0) => ExitCode::SUCCESS,
        _ => ExitCode::FAILURE,
    }
}

fn print_link(flags: &ArgMatches) -> Done {
    let file = trace_file(flags)?;
    let (bytes, trace) = read_whole(file)?;
    if trace.runs.is_empty() {
        return Err(raft_trace::report(&trace).text.trim_end().to_string());
    }
    let name = file_name(file);
    say(&link::to(page::address(flags), &bytes).ok_or(localized!("{name} is too long for a link. Share the file instead; it opens when dropped onto the page. To get a report \
         that opens by itself, run `raft-trace {name} --html report.html`.", "{name} 太长，链接里放不下。请直接分享文件，拖到页面上就能打开。如果想要一份能单独打开的报告，请运行 `raft-trace {name} --html report.html`。"
    ))?);
    if !page::is_known(flags) {
        note(pick(
            "This link works while `cargo xtask serve` is running. To link to another copy of the page, use --page.",
            "这个链接只在 `cargo xtask serve` 运行时有效。要链接到别处的页面，请用 --page。",
        ));
    }
    Ok(ExitCode::SUCCESS)
}

fn trace_file(flags: &ArgMatches) -> Result<&PathBuf, &'static str> {
    flags.get_one("file").ok_or("specify a file")
}

/// Returns the file's bytes, and the trace in them.
fn read_whole(file: &Path) -> Result<(Vec<u8>, Trace), String> {
    let whole = || {
        let mut bytes = Vec::new();
        match file.as_os_str() == "-" {
            true => _ = io::stdin().read_to_end(&mut bytes)?,
            false => bytes = fs::read(file)?,
        }
        let trace = read(&bytes[..])?;
        Ok((bytes, trace))
    };
    whole().map_err(|error| cannot_read(file, &error))
}

/// Reads a trace. If the input is another kind of log, says what to do with it.
fn read(input: impl Read) -> io::Result<Trace> {
    let (trace, hint) = raft_trace::read_with_hint(input)?;
    if let Some(hint) = hint {
        note(&hint.text(language::current()));
    }
    Ok(trace)
}

fn cannot_read(file: &Path, error: &io::Error) -> String {
    localized!("cannot read {}: {error}", "无法读取 {}：{error}", file_name(file))
}
