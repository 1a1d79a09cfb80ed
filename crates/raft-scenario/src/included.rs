//! The scenarios that come with the simulation: those of the lecture, one for each rule that breaks without it, and more.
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
    /// Its title in English.
    pub en: &'static str,
    /// Its title in Chinese.
    pub zh: &'static str,
    /// In the order in which they are best read.
    pub scenarios: &'static [Included],
}

/// A scenario that comes with the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Included {
    /// The name of its chapter.
    pub chapter: &'static str,
    /// Its name, which links contain too: it never changes. The scenario of a rule has the name of the rule. In a course,
    /// the name of the course precedes it: `course-roles`.
    pub name: &'static str,
    /// Its text, for [`Scenario::parse`].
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

/// The scenario with this name.
pub fn named(name: &str) -> Option<&'static Included> {
    all().find(|included| included.name == name)
}
