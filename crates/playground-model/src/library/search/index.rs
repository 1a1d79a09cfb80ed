//! Describes the examples' texts and a query by weighted features, so that they can be compared.
//!
//! Each example has several texts, such as its title, its questions and its captions. A [`Feature`] has a *weight*,
//! which is higher the fewer examples have it, and a text has a *worth*, which depends on its kind. `ranking`
//! multiplies the two. A *term* here is a search term, not one of Raft's.

use std::collections::HashMap;
use std::rc::Rc;

use super::lexicon::{self, Lexicon, OFF_TOPIC, is_chinese};
use super::spelling::Speller;
use crate::example::Example;
use crate::library::Library;

// How much a match counts in each kind of text. A match in the question itself counts 1.
/// The question in the other language.
const TRANSLATION: f32 = 0.9;
const ANSWER: f32 = 0.7;
const TITLE: f32 = 0.9;
const KEYWORD: f32 = 0.95;
const DESCRIPTION: f32 = 0.5;
const CAPTION: f32 = 0.35;
/// A text that is worth this much says what its example is about.
const TOPIC_WORTH_MIN: f32 = TITLE;

/// The weight of a word that no example contains.
const UNKNOWN_WEIGHT: f32 = 2.5;
/// Unknown Chinese text has one bigram per character, so about two per word.
const UNKNOWN_BIGRAM_WEIGHT: f32 = 0.8;
/// The weight of a word for a topic that no example covers, such as Paxos.
const OFF_TOPIC_WEIGHT: f32 = 8.0;

#[derive(Clone, Debug)]
pub(super) struct Index {
    lexicon: Lexicon,
    pub(super) speller: Speller,
    pub(super) examples: Vec<IndexedExample>,
    /// Each feature's inverse document frequency: the fewer examples have a feature, the more informative it is.
    weights: HashMap<Feature, f32>,
}

/// Something that a query and a text can have in common.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Feature {
    /// A word or phrase, or any of its synonyms.
    Term(Rc<str>),
    /// Two adjacent terms. "Old leader" is more specific than "old" and "leader" separately.
    Pair(Rc<str>, Rc<str>),
    /// A stem as it was written, or two adjacent Chinese characters.
    Word(Rc<str>),
}

#[derive(Clone, Debug)]
pub(super) struct IndexedExample {
    pub(super) example: Rc<Example>,
    /// The stems of the title's words.
    pub(super) title: Vec<Rc<str>>,
    /// The stems of each keyword's words. The title in the other language counts as a keyword.
    keywords: Vec<Vec<Rc<str>>>,
    pub(super) texts: Vec<IndexedText>,
    /// The indexes of the texts that have each feature.
    postings: HashMap<Feature, Vec<usize>>,
}

/// One of an example's texts.
#[derive(Clone, Debug)]
pub(super) struct IndexedText {
    /// How much a match in this text counts, from 0 to 1.
    pub(super) worth: f32,
    /// The question that the text asks or answers.
    pub(super) question: Option<usize>,
    /// The text's distinct terms.
    terms: Vec<Feature>,
    /// The total weight of `terms`.
    pub(super) weight: f32,
}

/// A query's distinct features, with their weights.
#[derive(Default)]
pub(super) struct Query {
    stems: Vec<Rc<str>>,
    pub(super) terms: Vec<(Feature, f32)>,
    pub(super) pairs: Vec<(Feature, f32)>,
    pub(super) words: Vec<(Feature, f32)>,
}

/// An index to which the examples are still being added.
#[derive(Clone, Debug)]
pub(super) struct IndexBuilder {
    index: Index,
    remaining: std::vec::IntoIter<Rc<Example>>,
}

impl IndexBuilder {
    pub(super) fn new(library: &Library) -> IndexBuilder {
        let chapters = library.chapters.iter().filter(|chapter| !chapter.is_course);
        let examples: Vec<_> = chapters.flat_map(|chapter| chapter.examples.clone()).collect();
        IndexBuilder {
            index: Index {
                lexicon: Lexicon::new(&library.synonyms),
                speller: Speller::new(&library.synonyms),
                examples: Vec::new(),
                weights: HashMap::new(),
            },
            remaining: examples.into_iter(),
        }
    }

    /// Adds the next example. Returns whether there was one.
    pub(super) fn advance(&mut self) -> bool {
        let Some(example) = self.remaining.next() else {
            return false;
        };
        let index = &mut self.index;
        let indexed = IndexedExample::new(&example, &index.lexicon, &mut index.speller);
        index.examples.push(indexed);
        true
    }

    pub(super) fn finish(mut self) -> Index {
        while self.advance() {}
        let mut index = self.index;
        index.weights = inverse_document_frequencies(&index.examples);
        for text in index.examples.iter_mut().flat_map(|example| &mut example.texts) {
            text.weight = text.terms.iter().map(|term| index.weights[term]).sum();
        }
        index
    }
}

impl Index {
    pub(super) fn query(&self, text: &str) -> Query {
        let mut query = Query {
            stems: self.speller.stems(text),
            ..Query::default()
        };
        for feature in features(&query.stems, &self.lexicon) {
            let list = match feature {
                Feature::Term(_) => &mut query.terms,
                Feature::Pair(..) => &mut query.pairs,
                Feature::Word(_) => &mut query.words,
            };
            if list.iter().all(|(other, _)| *other != feature) {
                let weight = self.weight(&feature);
                list.push((feature, weight));
            }
        }
        query
    }

    fn weight(&self, feature: &Feature) -> f32 {
        if let Some(&weight) = self.weights.get(feature) {
            return weight;
        }
        match feature {
            Feature::Term(term) if &**term == OFF_TOPIC => OFF_TOPIC_WEIGHT,
            Feature::Term(term) if term.starts_with(is_chinese) => UNKNOWN_BIGRAM_WEIGHT,
            _ => UNKNOWN_WEIGHT,
        }
    }
}

impl Query {
    pub(super) fn has_term(&self, term: &str) -> bool {
        let term = Feature::Term(term.into());
        self.terms.iter().any(|(feature, _)| *feature == term)
    }
}

impl IndexedExample {
    /// Indexes an example and teaches the speller its words.
    fn new(example: &Rc<Example>, lexicon: &Lexicon, speller: &mut Speller) -> IndexedExample {
        let mut indexed = IndexedExample {
            example: example.clone(),
            title: lexicon::stems(&example.title),
            keywords: example
                .also
                .lines()
                .skip(example.questions.len())
                .map(lexicon::stems)
                .collect(),
            texts: Vec::new(),
            postings: HashMap::new(),
        };
        speller.add_suggestions(&example.title);
        let mut add = |text: &str, worth: f32, question: Option<usize>| {
            let stems = lexicon::stems(text);
            speller.add_valid_stems(&stems);
            indexed.add_text(features(&stems, lexicon), worth, question);
        };

        // `also` has one line for each question's translation, and then the keywords.
        let mut also = example.also.lines();
        for (nth, (question, answer)) in example.questions.iter().enumerate() {
            add(question, 1.0, Some(nth));
            add(also.next().unwrap_or_default(), TRANSLATION, Some(nth));
            add(answer, ANSWER, Some(nth));
        }
        add(&example.title, TITLE, None);
        for keywords in also {
            add(keywords, KEYWORD, None);
        }
        add(&example.text, DESCRIPTION, None);
        example.stops.iter().for_each(|stop| add(&stop.text, CAPTION, None));
        indexed
    }

    fn add_text(&mut self, features: Vec<Feature>, worth: f32, question: Option<usize>) {
        let index = self.texts.len();
        let mut terms = Vec::new();
        for feature in features {
            // An example that mentions an off-topic word in passing is not about it.
            let is_off_topic = matches!(&feature, Feature::Term(term) if &**term == OFF_TOPIC);
            // Postings are in ascending order, so a feature that this text has already added ends with `index`.
            if is_off_topic || self.texts_with(&feature).last() == Some(&index) {
                continue;
            }
            if matches!(feature, Feature::Term(_)) {
                terms.push(feature.clone());
            }
            self.postings.entry(feature).or_default().push(index);
        }
        self.texts.push(IndexedText {
            worth,
            question,
            terms,
            // `IndexBuilder::finish` fills this in once every feature's weight is known.
            weight: 0.0,
        });
    }

    /// The indexes of the texts that have a feature.
    pub(super) fn texts_with(&self, feature: &Feature) -> &[usize] {
        self.postings.get(feature).map_or(&[], Vec::as_slice)
    }

    /// Whether the title, a question or a keyword has exactly the query's terms, as "The leader crashes" does for
    /// "leader died". A single term proves nothing, because it can be all that the stop words leave of a long question.
    pub(super) fn has_same_terms(&self, query: &Query) -> bool {
        let is_same = |text: &IndexedText| {
            text.terms.len() == query.terms.len() && query.terms.iter().all(|(term, _)| text.terms.contains(term))
        };
        let mut topics = self.texts.iter().filter(|text| text.worth >= TOPIC_WORTH_MIN);
        query.terms.len() > 1 && topics.any(is_same)
    }

    /// Whether the query is one of the keywords, word for word.
    pub(super) fn has_keyword(&self, query: &Query) -> bool {
        !query.stems.is_empty() && self.keywords.contains(&query.stems)
    }

    pub(super) fn title_equals(&self, query: &Query) -> bool {
        !query.stems.is_empty() && self.title == query.stems
    }

    pub(super) fn title_contains(&self, query: &Query) -> bool {
        !query.stems.is_empty() && query.stems.iter().all(|stem| self.title.contains(stem))
    }
}

fn inverse_document_frequencies(examples: &[IndexedExample]) -> HashMap<Feature, f32> {
    let mut counts: HashMap<&Feature, usize> = HashMap::new();
    for feature in examples.iter().flat_map(|example| example.postings.keys()) {
        *counts.entry(feature).or_default() += 1;
    }
    let weight = |count: usize| (1.0 + examples.len() as f32 / (1 + count) as f32).ln();
    counts
        .into_iter()
        .map(|(feature, count)| (feature.clone(), weight(count)))
        .collect()
}

/// The features of a text or a query. A feature can occur more than once.
fn features(stems: &[Rc<str>], lexicon: &Lexicon) -> Vec<Feature> {
    let terms = lexicon.terms(stems);
    let pairs = terms
        .windows(2)
        .map(|pair| Feature::Pair(pair[0].clone(), pair[1].clone()));
    let words = stems.iter().filter(|stem| !stem.starts_with(is_chinese)).cloned();
    let bigrams = stems
        .windows(2)
        .filter(|pair| pair.iter().all(|stem| stem.starts_with(is_chinese)))
        .map(|pair| pair.concat().into());
    let words = words.chain(bigrams).map(Feature::Word);
    terms
        .iter()
        .cloned()
        .map(Feature::Term)
        .chain(pairs)
        .chain(words)
        .collect()
}
