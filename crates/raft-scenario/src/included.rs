//! The built-in scenarios. They include the lecture's, and one for each rule that shows what breaks without the rule.
//!
//! Each scenario is a separate file, so that it can be read, changed and added without Rust; `build.rs` lists them.
//! Programs that do not use [`CHAPTERS`] do not contain their texts, and the WebAssembly build has none.

use crate::Scenario;

/// All scenarios by chapter, in the order in which they are best read.
pub const CHAPTERS: &[Chapter] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// Synonyms for the search, one meaning per line. The file documents its format.
pub const SYNONYMS: &str = include_str!("../scenarios/synonyms.txt");

/// Scenarios about one topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// Whether the chapter is a tour through scenarios of other chapters, possibly with different settings.
    pub is_course: bool,
    /// The title in English.
    pub en: &'static str,
    /// The title in Chinese.
    pub zh: &'static str,
    /// Empty if the chapter is not divided.
    pub parts: &'static [Part],
    /// In the order in which they are best read.
    pub scenarios: &'static [Included],
}

/// A run of scenarios within a chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// The index of its first scenario.
    pub first: usize,
    /// The title in English.
    pub en: &'static str,
    /// The title in Chinese.
    pub zh: &'static str,
}

/// A built-in scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Included {
    pub chapter: &'static str,
    /// Links contain the name, so it never changes. A rule's scenario is named after the rule. In a course, the
    /// course's name is a prefix, as in `course-roles`.
    pub name: &'static str,
    /// The text for [`Scenario::parse`].
    pub source: &'static str,
}

impl Included {
    /// The parsed scenario.
    ///
    /// # Panics
    ///
    /// Never: a test parses all of them.
    pub fn scenario(&self) -> Scenario {
        match Scenario::parse(self.source) {
            Ok(scenario) => scenario,
            Err(error) => panic!("{}: {error}", self.name),
        }
    }
}

/// All scenarios, chapter by chapter.
pub fn all() -> impl Iterator<Item = &'static Included> {
    CHAPTERS.iter().flat_map(|chapter| chapter.scenarios)
}

pub fn named(name: &str) -> Option<&'static Included> {
    all().find(|included| included.name == name)
}
