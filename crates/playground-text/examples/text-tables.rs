//! Writes each language's table to a file such as `texts.en.txt`. The page loads only the reader's language.

use std::fs;
use std::path::PathBuf;

use clap::{Arg, Command, value_parser};
use playground_text::{Lang, all, table};

fn main() -> std::io::Result<()> {
    let arg = Arg::new("FOLDER").required(true).value_parser(value_parser!(PathBuf));
    let matches = Command::new("text-tables")
        .arg(arg.help("The folder to write to"))
        .get_matches();
    let folder: &PathBuf = matches.get_one("FOLDER").expect("clap requires it");
    for lang in Lang::ALL {
        let name = format!("texts.{}.txt", lang.file_tag());
        fs::write(folder.join(name), table(lang))?;
    }
    fs::write(folder.join("catalog.tsv"), catalog())
}

/// The browser tests look texts up in this catalog (`e2e/support/texts.mjs`). Each line has a language, a key and a
/// template.
fn catalog() -> String {
    let lines = |lang: Lang| {
        all(lang).map(move |(topic, name, template)| format!("{}\t{topic}.{name}\t{template}\n", lang.file_tag()))
    };
    Lang::ALL.into_iter().flat_map(lines).collect()
}
