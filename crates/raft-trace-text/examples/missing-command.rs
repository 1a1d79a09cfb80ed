//! Prints the texts that an added language lacks, in English, as lines for its `command.txt`.

use clap::{Arg, Command};
use playground_text::Lang;
use raft_trace_text::missing;

fn main() {
    let language = |tag: &str| Lang::from_tag(tag).ok_or("name a folder in crates/playground-text/languages");
    let matches = Command::new("missing-command")
        .arg(
            Arg::new("LANGUAGE")
                .required(true)
                .value_parser(language)
                .help("The language's tag, such as `de`"),
        )
        .get_matches();
    let lang = *matches.get_one("LANGUAGE").expect("clap requires it");
    missing(lang).for_each(|line| println!("{line}"));
}
