//! Writes the texts of each language as scripts that the page imports, into a folder: `text.en.js` and `text.zh.js` for the
//! first picture, `texts.en.js` and `texts.zh.js` with all of them.

use std::path::Path;
use std::{env, fs};

use playground_text::{Lang, first_table, table};

fn main() -> std::io::Result<()> {
    let folder = env::args().nth(1).expect("the folder to write to");
    for lang in Lang::ALL {
        for (name, table) in [("text", first_table(lang)), ("texts", table(lang))] {
            let table = table.replace('\\', "\\\\").replace('`', "\\`").replace('$', "\\$");
            let file = Path::new(&folder).join(format!("{name}.{}.js", lang.file_tag()));
            fs::write(file, format!("export default `{table}`;\n"))?;
        }
    }
    Ok(())
}
