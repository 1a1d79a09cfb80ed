//! All built-in examples in one language, by chapter.

mod search;

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::example::{Chapter, Example, WITH};
use search::SearchIndex;

pub use search::{Article, SearchHit};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Library {
    pub chapters: Vec<Chapter>,
    /// The search's table of synonyms, with one line per meaning.
    pub synonyms: Rc<str>,
    #[serde(skip)]
    index: SearchIndex,
}

impl Library {
    pub fn new(chapters: Vec<Chapter>, synonyms: &str) -> Library {
        Library {
            chapters,
            synonyms: synonyms.into(),
            index: SearchIndex::default(),
        }
    }

    /// Serializes the library. Only the same build can read the result.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_allocvec(self).expect("a library is plain data")
    }

    /// Returns `None` if the bytes are not a library.
    pub fn from_bytes(bytes: &[u8]) -> Option<Library> {
        postcard::from_bytes(bytes).ok()
    }

    /// Looks up an example. The ID `with-X` names the variant of example X that has its disabled rule switched back on.
    pub fn find(&self, id: &str) -> Option<Rc<Example>> {
        let named = |id: &str| self.examples().find(|example| &*example.id == id);
        let variant = || named(id.strip_prefix(WITH)?)?.with_rule.clone();
        named(id).cloned().or_else(variant)
    }

    /// The example to watch after this one.
    pub fn after(&self, id: &str) -> Option<Rc<Example>> {
        let id = id.strip_prefix(WITH).unwrap_or(id);
        self.examples().skip_while(|example| &*example.id != id).nth(1).cloned()
    }

    /// The example to watch before this one.
    pub fn before(&self, id: &str) -> Option<Rc<Example>> {
        let mut pairs = self.examples().zip(self.examples().skip(1));
        pairs
            .find(|(_, next)| &*next.id == id)
            .map(|(example, _)| example.clone())
    }

    /// The variant with the rule off, given the variant with the rule on.
    pub fn without_rule(&self, example: &Example) -> Option<Rc<Example>> {
        self.find(example.id_without_rule()?)
    }

    /// The first example that shows what breaks without a rule.
    pub fn first_with_rule(&self) -> Option<Rc<Example>> {
        self.examples().find(|example| example.with_rule.is_some()).cloned()
    }

    pub fn course_that_ends_with(&self, id: &str) -> Option<&Chapter> {
        self.courses()
            .find(|course| course.examples.last().is_some_and(|last| &*last.id == id))
    }

    pub fn courses(&self) -> impl Iterator<Item = &Chapter> {
        self.chapters.iter().filter(|chapter| chapter.is_course)
    }

    /// All puzzles, easiest first.
    pub fn puzzles(&self) -> impl Iterator<Item = &Rc<Example>> {
        self.examples().filter(|example| example.puzzle().is_some())
    }

    fn examples(&self) -> impl Iterator<Item = &Rc<Example>> {
        self.chapters.iter().flat_map(|chapter| &chapter.examples)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_file_is_a_library() {
        let chapter = Chapter {
            title: "选举".into(),
            is_course: false,
            parts: Vec::new(),
            examples: vec![Rc::default()],
        };
        let library = Library::new(vec![chapter], "leader, 领导者");
        let bytes = library.to_bytes();
        assert_eq!(Library::from_bytes(&bytes), Some(library));
        assert!((0..bytes.len()).all(|len| Library::from_bytes(&bytes[..len]).is_none()));
    }
}
