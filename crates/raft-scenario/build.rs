//! Lists the scenarios in `scenarios/`, so that a new one needs no Rust. `contents.txt` gives the chapters and the
//! order.
//!
//! A course is a chapter without a folder. It lists scenarios from other chapters, and can add a setting to them.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

struct Chapter {
    /// The name of the chapter's folder. A course has a name but no folder.
    name: String,
    title: String,
    files: Vec<File>,
    /// The title of each part, with the index of its first file.
    parts: Vec<(usize, String)>,
}

struct File {
    name: String,
    /// A setting that is added to the scenario, unless the scenario already contains that line.
    setting: Option<String>,
}

fn main() {
    let out = env::var_os("OUT_DIR").expect("cargo names the folder");
    let out = Path::new(&out).join("scenarios.rs");
    if env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm") {
        // The page gets its examples from files, so a new example does not recompile the program.
        println!("cargo::rerun-if-changed=build.rs");
        fs::write(out, "&[]").expect("the folder can be written to");
        return;
    }
    println!("cargo::rerun-if-changed=scenarios");
    let root = env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the folder");
    let folder = Path::new(&root).join("scenarios");
    let chapters = list_chapters(&folder);
    let all_paths: Vec<PathBuf> = chapters
        .iter()
        .flat_map(|chapter| paths_in(&folder.join(&chapter.name)))
        .collect();
    let code: String = chapters
        .into_iter()
        .map(|chapter| generate_chapter(chapter, &folder, &all_paths))
        .collect();
    fs::write(out, format!("&[{code}]")).expect("the folder can be written to");
}

/// The chapters in `contents.txt`, followed by any folders that it does not list.
fn list_chapters(folder: &Path) -> Vec<Chapter> {
    let contents = fs::read_to_string(folder.join("contents.txt")).expect("there is a list of the chapters");
    let mut chapters = parse_contents(&contents);
    for path in paths_in(folder).into_iter().filter(|path| path.is_dir()) {
        let name = name_of(&path);
        if !chapters.iter().any(|chapter| chapter.name == name) {
            chapters.push(Chapter::new(&name, &name));
        }
    }
    chapters
}

/// The Rust code for one chapter. A course has no files of its own, so files are looked up in `all_paths`.
fn generate_chapter(chapter: Chapter, folder: &Path, all_paths: &[PathBuf]) -> String {
    let Chapter {
        name,
        title,
        mut files,
        parts,
    } = chapter;
    let own_paths = paths_in(&folder.join(&name));
    let is_course = own_paths.is_empty();

    // Files that `contents.txt` does not list come last.
    for name in own_paths.iter().map(|path| name_of(path)) {
        if !files.iter().any(|file| file.name == name) {
            files.push(File { name, setting: None });
        }
    }

    let mut code = format!("Chapter {{ is_course: {is_course}, {}, parts: &[", title_fields(&title));
    for (first, title) in parts {
        let _ = write!(code, "Part {{ first: {first}, {} }},", title_fields(&title));
    }
    code += "], scenarios: &[\n";
    for File { name: file, setting } in files {
        let Some(path) = all_paths.iter().find(|path| name_of(path) == file) else {
            println!("cargo::error=scenarios/contents.txt lists `{file}`, but there is no such scenario");
            continue;
        };
        let source = read_scenario(path, setting.as_deref());
        let id = if is_course { format!("{name}-{file}") } else { file };
        let _ = writeln!(
            code,
            "    Included {{ chapter: {name:?}, name: {id:?}, source: {source:?} }},"
        );
    }
    code + "]},\n"
}

/// The Rust code for a title such as `Roles | 角色`.
fn title_fields(title: &str) -> String {
    let (en, zh) = title.split_once('|').unwrap_or((title, title));
    format!("en: {:?}, zh: {:?}", en.trim(), zh.trim())
}

/// Reads a scenario, and adds the setting to its header unless it is already there.
fn read_scenario(path: &Path, setting: Option<&str>) -> String {
    let source = fs::read_to_string(path).expect("a scenario is a text");
    // An editor or a checkout on Windows may have given it CRLF line endings.
    let source = source.replace("\r\n", "\n");
    let Some(setting) = setting else { return source };
    if source.lines().any(|line| line == setting) {
        return source;
    }

    // The setting replaces the empty line after the header, so that errors still name the right line.
    let Some((head, script)) = source.split_once("\n\n") else {
        let file = name_of(path);
        println!("cargo::error=`{file}` needs an empty line after its header to make room for `{setting}`");
        return source;
    };
    format!("{head}\n{setting}\n{script}")
}

/// An unindented line begins a chapter. An indented line is a part's title if it has a number, a setting if it has a
/// colon, and otherwise a file's name.
fn parse_contents(contents: &str) -> Vec<Chapter> {
    let mut chapters: Vec<Chapter> = Vec::new();
    // The setting applies to the files below it.
    let mut setting = None;
    let has_content = |line: &&str| !line.starts_with('#') && !line.trim().is_empty();
    for line in contents.lines().filter(has_content) {
        if !line.starts_with(' ') {
            let (name, title) = line.split_once(':').expect("a chapter has a title");
            chapters.push(Chapter::new(name.trim(), title.trim()));
            setting = None;
            continue;
        }
        let chapter = chapters.last_mut().expect("a file stands below its chapter");
        let line = line.trim().to_owned();
        if let Some((_number, title)) = line.split_once(". ") {
            chapter.parts.push((chapter.files.len(), title.to_owned()));
        } else if line.contains(':') {
            setting = Some(line);
        } else {
            let setting = setting.clone();
            chapter.files.push(File { name: line, setting });
        }
    }
    chapters
}

impl Chapter {
    fn new(name: &str, title: &str) -> Chapter {
        Chapter {
            name: name.to_owned(),
            title: title.to_owned(),
            files: Vec::new(),
            parts: Vec::new(),
        }
    }
}

/// A folder's contents, sorted by name and without hidden files such as `.DS_Store`.
fn paths_in(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let entries = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn name_of(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}
