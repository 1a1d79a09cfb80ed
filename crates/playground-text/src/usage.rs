//! Finds the texts that no source file uses.

use std::collections::{HashMap, HashSet};
use std::fs;
use std::path::Path;

/// Those of a catalog's texts, given by topic and name, that no Rust file in `folders` mentions.
///
/// # Panics
///
/// If a folder cannot be read.
pub fn unused<'a>(names: impl Iterator<Item = (&'a str, &'a str)>, folders: &[&str]) -> Vec<(&'a str, &'a str)> {
    let mut names: Vec<_> = names.collect();
    let topics = names.iter().map(|&(topic, _)| topic).collect();
    let mut used = HashSet::new();
    for folder in folders {
        find_used_texts(Path::new(folder), &topics, &mut used);
    }
    names.retain(|&(topic, name)| !used.contains(&(topic.to_owned(), name.to_owned())));
    names
}

/// Adds the topic and the name of each text that a source file in a folder mentions, as in `story::elected`.
fn find_used_texts(folder: &Path, topics: &HashSet<&str>, used: &mut HashSet<(String, String)>) {
    for file in fs::read_dir(folder).expect("the sources are there") {
        let path = file.expect("a folder can be read").path();
        if path.is_dir() {
            find_used_texts(&path, topics, used);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let code = fs::read_to_string(&path).expect("a source can be read");
            let words: Vec<&str> = code
                .split(|letter: char| !letter.is_alphanumeric() && letter != '_' && letter != ':')
                .collect();
            // A file can import a topic under another name.
            let renamed: HashMap<&str, &str> = words
                .windows(3)
                .filter(|words| words[1] == "as")
                .map(|words| (words[2], words[0].rsplit("::").next().unwrap_or_default()))
                .filter(|(_, topic)| topics.contains(topic))
                .collect();
            for word in words {
                let mut path = word.rsplit("::");
                if let (Some(name), Some(topic)) = (path.next(), path.next()) {
                    let topic = renamed.get(topic).unwrap_or(&topic);
                    used.insert(((*topic).to_owned(), name.to_owned()));
                }
            }
        }
    }
}
