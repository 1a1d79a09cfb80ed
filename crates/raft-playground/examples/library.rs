//! Writes scripts that the page imports into a folder: the examples in each language, `examples.en.js` and `examples.zh.js`,
//! and the scenarios that they are made of, `sources.js`.

use std::path::Path;
use std::{env, fs};

use playground_text::Lang;
use raft_playground::view::library;
use raft_sim::scenarios::all;

fn main() -> std::io::Result<()> {
    let folder = env::args().nth(1).expect("the folder to write to");
    let folder = Path::new(&folder);
    for lang in Lang::ALL {
        let name = format!("examples.{}.js", lang.file_tag());
        let file = quoted(&library(lang).write());
        fs::write(folder.join(name), format!("export default {file};\n"))?;
    }
    let sources: Vec<String> = all()
        .map(|scenario| format!("{:?}: {}", scenario.name, quoted(scenario.source)))
        .collect();
    fs::write(
        folder.join("sources.js"),
        format!("export default {{ {} }};\n", sources.join(",\n")),
    )
}

fn quoted(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('`', "\\`").replace("${", "\\${");
    format!("`{escaped}`")
}
