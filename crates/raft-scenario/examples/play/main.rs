//! Plays a scenario from a file, reports its failures, and prints a link that shows it on the page:
//!
//! ```text
//! cargo run -p raft-scenario --example play -- FILE [--all-rules] [--events] [--seed=N] [--code] [--page=URL]
//!     [--trace=OUT] [--search=N]
//! ```
//!
//! `--all-rules` switches all rules on, `--events` prints all events, and `--seed` changes the random numbers, which a
//! good script tolerates. `--code` prints only the code of the recording, and `--page` sets the address of the page in
//! the link. `--trace` writes the history to a file as a trace. `--search` makes this many attempts at a
//! puzzle, to find shorter solutions and ways around its idea. The exit code is 1 if the script has failures, and 2 if
//! the file cannot be played.

mod report;
mod text;

use std::io::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use raft_scenario::Scenario;

/// The usual address of `cargo xtask serve`.
const PAGE: &str = "http://127.0.0.1:8080/";

struct Options {
    file: PathBuf,
    all_rules: bool,
    events: bool,
    code: bool,
    seed: Option<u64>,
    search: Option<u64>,
    page: Option<String>,
    trace: Option<String>,
}

fn main() -> ExitCode {
    let played = match command().try_get_matches() {
        Ok(matches) => play(&Options::new(&matches)),
        // The message quotes the arguments, so it goes through `plain` too.
        Err(error) if error.use_stderr() => Err(error.to_string().trim_end().to_owned()),
        Err(help) => help.exit(),
    };
    match played {
        Ok(code) => code,
        Err(message) => {
            // A closed pipe must not cause a panic, here and below.
            let _ = writeln!(std::io::stderr(), "{}", plain(&message));
            ExitCode::from(2)
        }
    }
}

fn command() -> Command {
    let switch = |id: &'static str| Arg::new(id).long(id).action(ArgAction::SetTrue);
    let option = |id: &'static str, value: &'static str| Arg::new(id).long(id).value_name(value);
    Command::new("play").args_override_self(true).args([
        Arg::new("file")
            .value_name("FILE")
            .required(true)
            .value_parser(value_parser!(PathBuf))
            .help("The scenario file"),
        switch("all-rules").help("Turn on all rules, overriding the scenario"),
        switch("events").help("Also print every event"),
        switch("code").help("Print only the recording's code"),
        option("seed", "N")
            .value_parser(value_parser!(u64))
            .help("Use this random seed instead of the scenario's"),
        option("search", "N")
            .value_parser(value_parser!(u64))
            .help("Make N attempts at a puzzle to look for shorter or unintended solutions"),
        option("page", "URL").help("The page's address, used in the link"),
        option("trace", "OUT").help("Write the history to this file as a trace"),
    ])
}

impl Options {
    fn new(matches: &ArgMatches) -> Options {
        Options {
            file: matches.get_one("file").cloned().expect("clap requires it"),
            all_rules: matches.get_flag("all-rules"),
            events: matches.get_flag("events"),
            code: matches.get_flag("code"),
            seed: matches.get_one("seed").copied(),
            search: matches.get_one("search").copied(),
            page: matches.get_one("page").cloned(),
            trace: matches.get_one("trace").cloned(),
        }
    }
}

fn play(options: &Options) -> Result<ExitCode, String> {
    let path = &options.file;
    let file = &path.display().to_string();
    let bytes = std::fs::read(path).map_err(|error| format!("cannot read {file}: {error}"))?;
    let saved = text::read(&bytes).map_err(|error| format!("{file}: {error}"))?;
    let mut scenario = Scenario::parse(&saved.text).map_err(|error| format!("{file}: {error}"))?;
    if saved.is_guess {
        let encoding = saved.encoding;
        let note = format!("{file} was read as {encoding}. If the title looks wrong, save the file as UTF-8.");
        let _ = writeln!(std::io::stderr(), "{}", plain(&note));
    }
    if options.all_rules {
        scenario = scenario.with_all_rules();
    }
    scenario.seed = options.seed.unwrap_or(scenario.seed);
    let play = scenario.play_as_written();
    if let Some(file) = &options.trace {
        let mut trace = String::new();
        play.recording.write_trace(play.end, |_, lines| trace += lines);
        std::fs::write(file, trace).map_err(|error| format!("cannot write {file}: {error}"))?;
    }
    if options.search.is_some() && scenario.puzzle.is_none() {
        return Err(format!(
            "{file} has no \"goal:\" in its header, so there is nothing to search for"
        ));
    }
    let findings = options.search.and_then(|attempts| scenario.search(attempts));
    let mut out = String::new();
    if options.events {
        play.events.iter().for_each(|event| report::event(event, &mut out));
    }
    if options.code {
        out += &(report::code(&play)? + "\n");
    } else {
        report::end(&scenario, &play, &mut out);
        report::failures(file, &play, &mut out);
        if let Some(puzzle) = &scenario.puzzle {
            report::omissions(puzzle, &mut out);
        }
        // The scenario's text does not include the overridden seed and rules.
        let is_as_written = !options.all_rules && options.seed.is_none();
        let link = match is_as_written && !play.stops.is_empty() {
            true => Ok(format!("example={}", raft_sim::example_name(&saved.text))),
            false => report::code(&play),
        };
        match link {
            Ok(link) => {
                let page = options.page.as_deref().unwrap_or(PAGE);
                if let (Some(findings), Some(puzzle)) = (&findings, &scenario.puzzle) {
                    let name = raft_sim::example_name(&saved.text);
                    report::findings(findings, puzzle, &format!("{page}#puzzle={name}"), &mut out);
                }
                out += &format!("\nTo view it, run `cargo xtask serve` and open {page}#{link}\n");
            }
            Err(reason) => out += &format!("\n{reason}\n"),
        }
    }
    let _ = std::io::stdout().write_all(plain(&out).as_bytes());
    let has_found = findings.is_some_and(|findings| findings.shorter.or(findings.around).is_some());
    Ok(ExitCode::from(u8::from(has_found || !play.failures.is_empty())))
}

/// A title must not contain terminal control codes or change the direction of the text after it.
fn plain(text: &str) -> String {
    let shown = |letter: char| match letter {
        '\n' | '\t' => letter.to_string(),
        '\0'..' ' | '\x7f'..='\u{9f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            letter.escape_default().to_string()
        }
        _ => letter.to_string(),
    };
    text.chars().map(shown).collect()
}
