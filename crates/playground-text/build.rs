//! Compiles in the languages beyond English and Chinese, by generating `added.rs` with their names and file contents.
//!
//! Each language is a folder named by its tag, such as `de`, in `languages/` or in the folder that
//! `PLAYGROUND_LANGUAGES` names. A missing file counts as empty.

use std::path::{Path, PathBuf};
use std::{env, fs};

#[path = "src/translation.rs"]
#[allow(dead_code, unreachable_pub, reason = "the library uses the rest")]
mod translation;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let root = PathBuf::from(env::var_os("PLAYGROUND_LANGUAGES").unwrap_or("languages".into()));
    println!("cargo::rerun-if-env-changed=PLAYGROUND_LANGUAGES");
    println!("cargo::rerun-if-changed={}", root.display());
    let found = fs::read_dir(&root).map_err(|error| format!("{}: {error}", root.display()))?;
    let mut folders: Vec<PathBuf> = found
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| path.is_dir())
        .collect();
    folders.sort();

    let mut lang_infos = String::new();
    let mut files = Vec::new();
    let mut command_files = Vec::new();
    for folder in folders {
        let tag = folder.file_name().unwrap_or_default().to_string_lossy();
        let is_tag = tag
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || letter == '-');
        if !is_tag || ["en", "zh", "zh-CN"].contains(&&*tag) {
            return Err(format!(
                "{}: name the folder by the tag of a new language, as de or pt-BR",
                folder.display()
            )
            .into());
        }

        let read = |name: &str| match fs::read_to_string(folder.join(name)) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(String::new()),
            text => text.map_err(|error| format!("{tag}/{name}: {error}")),
        };
        let [texts, examples] = [read("texts.txt")?, read("examples.txt")?];
        let mut translated = translation::Translation::parse(format!("{tag}/texts.txt"), &texts)?;
        let name = translated.get("language.name").unwrap_or(&tag);
        let comma = translated.get("language.comma").unwrap_or(", ");
        let and = translated.get("language.and").unwrap_or(" and ");
        lang_infos +=
            &format!("LangInfo {{ tag: {tag:?}, name: {name:?}, comma: {comma:?}, list: [{comma:?}, {and:?}] }},");
        files.push([texts, examples]);
        command_files.push(read("command.txt")?);
    }

    let code = format!(
        "const ADDED: &[LangInfo] = &[{lang_infos}];\n\
         #[cfg(not(target_family = \"wasm\"))]\nconst FILES: &[[&str; 2]] = &{files:?};\n\
         const COMMAND_FILES: &[&str] = &{command_files:?};\n"
    );
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("added.rs"), code)?)
}
