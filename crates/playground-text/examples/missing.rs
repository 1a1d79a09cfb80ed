//! Prints the texts that an added language lacks, in English, as lines for its `texts.txt`.

use playground_text::{Lang, missing};

fn main() -> Result<(), &'static str> {
    let lang = std::env::args().nth(1).and_then(|tag| Lang::from_tag(&tag));
    let lang = lang.ok_or("name a folder in crates/playground-text/languages")?;
    missing(lang).for_each(|line| println!("{line}"));
    Ok(())
}
