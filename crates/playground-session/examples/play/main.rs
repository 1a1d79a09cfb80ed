//! Plays a scenario from a file, reports its failures, and prints a link that shows it on the page.
//! `cargo xtask play` runs this example and documents its flags.
//!
//! A scenario with a goal is a puzzle. `--search` looks for *shortcuts*: solutions that take fewer moves than the
//! author's, or that bypass the puzzle's idea.
//!
//! The exit code is 1 if the script fails or `--search` finds a shortcut, and 2 if the file cannot be played.

mod report;

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Arg, ArgAction, Command, value_parser};
use playground_text::{Lang, Locale, Names, problems};
use raft_scenario::{Attempts, Audience, Findings, Play, Puzzle, Scenario, SizeLimit};

/// The usual address of `cargo xtask serve`.
const PAGE: &str = "http://127.0.0.1:8080/";

struct Options {
    file: PathBuf,
    /// Turns on the Raft rules that the scenario turns off.
    all_rules: bool,
    /// Also prints the events.
    events: bool,
    /// Prints the encoded recording instead of the report.
    code: bool,
    /// Overrides the scenario's seed.
    seed: Option<u64>,
    /// How many attempts to make at solving the puzzle.
    search: Option<u64>,
    /// The URL that links begin with, instead of `PAGE`.
    page: Option<String>,
    /// The file to write a trace to.
    trace: Option<String>,
}

fn main() -> ExitCode {
    play(&parse_options()).unwrap_or_else(|message| {
        warn(&message);
        ExitCode::from(2)
    })
}

fn parse_options() -> Options {
    let flag = |name| Arg::new(name).long(name);
    let mut args = Command::new("play")
        .arg(Arg::new("file").required(true).value_parser(value_parser!(PathBuf)))
        .args(["all-rules", "events", "code"].map(|name| flag(name).action(ArgAction::SetTrue)))
        .args(["seed", "search"].map(|name| flag(name).value_parser(value_parser!(u64))))
        .args(["page", "trace"].map(flag))
        .get_matches();
    Options {
        file: args.remove_one("file").expect("clap requires it"),
        all_rules: args.get_flag("all-rules"),
        events: args.get_flag("events"),
        code: args.get_flag("code"),
        seed: args.remove_one("seed"),
        search: args.remove_one("search"),
        page: args.remove_one("page"),
        trace: args.remove_one("trace"),
    }
}

/// Plays the scenario and prints the report. An `Err` says why the file cannot be played.
fn play(options: &Options) -> Result<ExitCode, String> {
    let file = &options.file.display().to_string();
    let LoadedScenario {
        source,
        scenario,
        locale,
    } = load_scenario(options)?;

    let mut attempts = Attempts::new(scenario.clone());
    let play = attempts.play();
    let flaws = attempts.flaws(Audience::Author);
    let has_failures = !play.failures.is_empty() || !flaws.is_empty();
    if let Some(note) = playground_session::view::warnings(&attempts, Audience::Author) {
        warn(&format!("{file}: {}", note.text(locale)));
    }
    if let Some(trace_file) = &options.trace {
        write_trace(&play, trace_file)?;
    }

    if options.search.is_some() && scenario.puzzle.is_none() {
        return Err(format!(
            "{file} has no \"goal:\" in its header, so there is nothing to search for"
        ));
    }
    let findings = options.search.and_then(|count| scenario.search(count));

    let mut out = String::new();
    if options.events {
        report::events(&play, locale, &mut out);
    }
    if options.code {
        out += &(report::code(&play)? + "\n");
        // Standard output has only the code.
        if has_failures {
            warn(report::failures(file, &play, &flaws, locale).trim());
        }
    } else {
        report::end(&scenario, &play, locale, &mut out);
        out += &report::failures(file, &play, &flaws, locale);
        if let Some(puzzle) = &scenario.puzzle {
            report::omissions(puzzle, &mut out);
        }
        let search = findings.as_ref().zip(scenario.puzzle.as_ref());
        append_links(options, &source, &play, search, &mut out);
    }
    // A closed pipe is not an error.
    let _ = std::io::stdout().write_all(escaped(&out).as_bytes());

    let has_shortcut = findings.is_some_and(|findings| findings.shorter.or(findings.around).is_some());
    Ok(if has_shortcut || has_failures {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

struct LoadedScenario {
    /// The file's text, which does not reflect `--all-rules` and `--seed`.
    source: String,
    scenario: Scenario,
    /// English, with the scenario's names for the servers.
    locale: Locale,
}

/// Reads and parses the scenario's file, and applies `--all-rules` and `--seed`.
fn load_scenario(options: &Options) -> Result<LoadedScenario, String> {
    let path = &options.file;
    let file = path.display();
    let bytes = read_up_to_limit(path).map_err(|error| format!("cannot read {file}: {error}"))?;
    let decoded = playground_encoding::decode(&bytes);
    raft_scenario::check_file(&bytes, &decoded.text).map_err(|error| format!("{file}: {}", error.text(Lang::En)))?;
    // This comes first, because a wrong guess can be the cause of a mistake.
    if let Some(encoding) = decoded.guessed_encoding {
        let note = problems::guessed_encoding(encoding).text(Lang::En);
        warn(&format!("{file}: {note}"));
    }
    let mut scenario = Scenario::parse(&decoded.text).map_err(|error| {
        let locale = Locale {
            lang: Lang::En,
            names: declared_names(&decoded.text),
        };
        format!("{file}: {}", error.describe().text(locale))
    })?;
    let presentation = playground_session::view::presentation(&scenario).map_err(|error| format!("{file}: {error}"))?;
    let locale = Locale {
        lang: Lang::En,
        names: presentation.names,
    };

    if options.all_rules {
        scenario = scenario.with_all_rules();
    }
    scenario.seed = options.seed.unwrap_or(scenario.seed);
    Ok(LoadedScenario {
        source: decoded.text,
        scenario,
        locale,
    })
}

/// The servers' names in a script that does not parse, provided that its `names:` line does.
fn declared_names(text: &str) -> Names {
    let is_names = |line: &&str| {
        line.split([':', '：'])
            .next()
            .is_some_and(|heading| heading.trim().eq_ignore_ascii_case("names"))
    };
    let line = text.lines().map(str::trim).find(is_names).unwrap_or_default();
    let header = Scenario::parse_without_suggestions(&format!("title: t\n{line}\nat 0 ms"), Names::default());
    header.map(|header| header.presentation.names).unwrap_or_default()
}

/// Prints a line to standard error. Unlike `eprintln!`, it does not panic if the pipe is closed.
fn warn(message: &str) {
    let _ = writeln!(std::io::stderr(), "{}", escaped(message));
}

fn write_trace(play: &Play, trace_file: &str) -> Result<(), String> {
    let mut trace = String::new();
    play.recording.write_trace(play.end, |_, lines| trace += lines);
    std::fs::write(trace_file, trace).map_err(|error| format!("cannot write {trace_file}: {error}"))
}

/// Appends a link that shows the scenario on the page, and the links to what a search has found.
///
/// If possible, a scenario with captions is linked by its source `text`, so that the page shows the captions too.
/// Otherwise, the link carries only the recording.
fn append_links(options: &Options, text: &str, play: &Play, search: Option<(&Findings, &Puzzle)>, out: &mut String) {
    // The scenario's text does not include the overridden seed and rules.
    let is_as_written = !options.all_rules && options.seed.is_none();
    let packed_text = raft_sim::example_name(text);
    let fits_in_link = raft_sim::example_text(&packed_text).is_some();
    let has_captions = !play.stops.is_empty();
    let link = if is_as_written && has_captions && fits_in_link {
        Ok(format!("example={packed_text}"))
    } else {
        report::code(play)
    };

    match link {
        Ok(link) => {
            let page = options.page.as_deref().unwrap_or(PAGE);
            if let Some((findings, puzzle)) = search {
                report::findings(findings, puzzle, &format!("{page}#puzzle={packed_text}"), out);
            }
            *out += &format!("\nTo view it, run `cargo xtask serve` and open {page}#{link}\n");
        }
        Err(reason) => *out += &format!("\n{reason}\n"),
    }
}

/// Reads a file, but stops one byte past the size limit, which is enough to tell that the file is too large.
fn read_up_to_limit(path: &Path) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let limit = SizeLimit::Scenario.bytes_max() as u64 + 1;
    File::open(path)?.take(limit).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Escapes terminal control codes and changes of text direction, which a script could contain.
fn escaped(text: &str) -> String {
    let shown = |letter: char| match letter {
        '\n' | '\t' => letter.to_string(),
        '\0'..' ' | '\x7f'..='\u{9f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            letter.escape_default().to_string()
        }
        _ => letter.to_string(),
    };
    text.chars().map(shown).collect()
}
