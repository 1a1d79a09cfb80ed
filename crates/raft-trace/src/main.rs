//! `raft-trace FILE`: checks Raft's guarantees on a trace, for example in CI.
//!
//! The exit code is 0 if they hold, 1 if one is broken, and 2 if nothing could be read.

mod command;

use std::io::{self, Write as _};
use std::path::Path;
use std::process::ExitCode;

use raft_trace::language::Phrase;

const USAGE: Phrase = Phrase(
    include_str!("command/usage.en.txt"),
    include_str!("command/usage.zh.txt"),
);

fn main() -> ExitCode {
    let mut words: Vec<_> = std::env::args_os().skip(1).collect();
    command::take_language(&mut words);
    let is_subcommand = |word| word == "run" || word == "lab" || word == "link";
    let done = match &words[..] {
        [word] if word == "--help" || word == "-h" => print(USAGE.to_string().trim_end()),
        // A trace can have the name of a command.
        [file] if Path::new(file).is_file() => command::check(Path::new(file)),
        [word] if word == "--version" => print(concat!("raft-trace ", env!("CARGO_PKG_VERSION"))),
        [word, ..] if is_subcommand(word) => command::subcommand(),
        [file] => command::check(Path::new(file)),
        _ if words.iter().any(|word| word.as_encoded_bytes().starts_with(b"--html")) => command::check_with_report(),
        _ => Err(USAGE.to_string().trim_end().to_owned()),
    };
    done.unwrap_or_else(|problem| {
        let _ = writeln!(io::stderr(), "{problem}");
        ExitCode::from(2)
    })
}

fn print(text: &str) -> command::Done {
    // A closed pipe must not cause a panic.
    let _ = writeln!(io::stdout(), "{text}");
    Ok(ExitCode::SUCCESS)
}
