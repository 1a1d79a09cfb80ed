//! Writes each language's table to a file such as `texts.en.txt`. The page loads only the reader's language.

use std::path::Path;
use std::{env, fs};

use playground_text::{Lang, table};

fn main() -> std::io::Result<()> {
    let folder = env::args().nth(1).expect("the folder to write to");
    for lang in Lang::ALL {
        let name = format!("texts.{}.txt", lang.file_tag());
        fs::write(Path::new(&folder).join(name), table(lang))?;
    }
    Ok(())
}
