//! Writes the table of each language into a folder, as in `texts.en.txt`. The page loads the reader's.
//!
//! It also writes `catalog.tsv`, in which the browser tests look texts up by key (`e2e/texts.mjs`).

use std::path::PathBuf;
use std::{env, fs};

use playground_text::{Lang, all, table};

fn main() -> std::io::Result<()> {
    let folder = PathBuf::from(env::args().nth(1).expect("the folder to write to"));
    for lang in Lang::ALL {
        let name = format!("texts.{}.txt", lang.file_tag());
        fs::write(folder.join(name), table(lang))?;
    }
    fs::write(folder.join("catalog.tsv"), catalog())
}

/// One line for each text in each language: the language, the key and the template.
fn catalog() -> String {
    let lines = |lang: Lang| {
        all(lang).map(move |(topic, name, template)| format!("{}\t{topic}.{name}\t{template}\n", lang.file_tag()))
    };
    Lang::ALL.into_iter().flat_map(lines).collect()
}
