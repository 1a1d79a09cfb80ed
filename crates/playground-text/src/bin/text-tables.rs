//! Writes each language's table to a file such as `texts.en.txt`. The page loads only the reader's language.

use std::path::Path;
use std::{env, fs};

use playground_text::{Lang, all, table};

fn main() -> std::io::Result<()> {
    let folder = env::args().nth(1).expect("the folder to write to");
    for lang in Lang::ALL {
        let name = format!("texts.{}.txt", lang.file_tag());
        fs::write(Path::new(&folder).join(name), table(lang))?;
    }
    fs::write(Path::new(&folder).join("catalog.tsv"), catalog())
}

/// The browser tests look texts up in this catalog (`e2e/texts.mjs`). Each line has a language, a key and a template.
fn catalog() -> String {
    let lines = |lang: Lang| {
        all(lang).map(move |(topic, name, template)| format!("{}\t{topic}.{name}\t{template}\n", lang.file_tag()))
    };
    Lang::ALL.into_iter().flat_map(lines).collect()
}
