//! An added language's file, which has lines of the form `name = words`, and comments after `#`.

use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Translation<'a> {
    file: String,
    /// The line number and the template for each name.
    lines: BTreeMap<&'a str, (usize, &'a str)>,
    unused: BTreeSet<&'a str>,
}

impl<'a> Translation<'a> {
    /// `file` names the file in error messages.
    ///
    /// # Errors
    ///
    /// If a line has no `=`, or repeats a name.
    pub fn parse(file: String, text: &'a str) -> Result<Self, String> {
        let mut lines = BTreeMap::new();
        let numbered = (1..).zip(text.trim_start_matches('\u{feff}').lines().map(str::trim));
        for (number, line) in numbered.filter(|(_, line)| !line.is_empty() && !line.starts_with('#')) {
            let (name, words) = line
                .split_once('=')
                .ok_or(format!("{file}:{number}: expected `name = words`"))?;
            let (name, words) = (name.trim(), words.trim());
            // Quotes keep spaces at the ends.
            let quoted = words.strip_prefix('"').and_then(|words| words.strip_suffix('"'));
            if let Some((first, _)) = lines.insert(name, (number, quoted.unwrap_or(words))) {
                return Err(format!("{file}:{number}: {name} is already in line {first}"));
            }
        }
        let unused = lines.keys().copied().collect();
        Ok(Translation { file, lines, unused })
    }

    /// A text's translation, if there is one. Marks the name as used.
    pub fn get(&mut self, name: &str) -> Option<&'a str> {
        self.unused.remove(name);
        Some(self.lines.get(name)?.1).filter(|words| !words.is_empty())
    }

    /// The file, the line and the name of a translated text, for an error.
    pub(crate) fn location(&self, name: &str) -> String {
        format!("{}:{}: {name}", self.file, self.lines[name].0)
    }

    /// # Panics
    ///
    /// If the file contains a name that was never looked up. This fails the build.
    pub fn assert_all_used(&self) {
        if let Some(name) = self.unused.first() {
            panic!("{} is not the name of a text", self.location(name));
        }
    }
}
