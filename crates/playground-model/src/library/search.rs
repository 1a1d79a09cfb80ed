//! Searches the examples for a free-form question, or part of one, in either language.
//!
//! `spelling` completes and corrects the query's words, `lexicon` turns words into terms, `index` records which
//! texts have each term, and `ranking` scores the examples. This module decides which results to list.
//!
//! The search compares words, not meanings. It ignores negation, and it can list a related answer for a question that
//! no example answers.

mod index;
mod lexicon;
mod ranking;
mod spelling;

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use playground_text::{Text, problems};

use self::index::{Index, IndexBuilder, Query};
use self::ranking::Match;
use super::Library;
use crate::example::Example;

/// A search result.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchHit {
    pub example: Rc<Example>,
    /// The index of the example's best-matching question, or `None` if the example is listed by its title.
    pub question: Option<usize>,
    /// Whether the example has so little in common with the query, or stands out so little, that it is often not the
    /// answer.
    pub is_weak: bool,
}

/// A page beside the playground that answers what no example does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Article {
    /// Raft beside Multi-Paxos, VR and ZAB.
    Comparison,
    /// The tutorial's section on what Raft does not promise.
    Limits,
}

/// Each article's term in `synonyms.txt`.
const ARTICLES: [(&str, Article); 2] = [("paxos", Article::Comparison), ("byzantine", Article::Limits)];

/// Results that score less than this share of the best score are dropped.
const SHARE_MIN: f32 = 0.5;
/// A match is weak if it scores less than `STRONG_SCORE_MIN`, or leads the fourth-best example by less than
/// `STRONG_LEAD_MIN`, unless the example has exactly the query's terms. Among the known questions, this flags three
/// fifths of the wrong results and a fifth of the right ones.
const STRONG_SCORE_MIN: f32 = 1.3;
const STRONG_LEAD_MIN: f32 = 0.4;
const RESULTS_MAX: usize = 12;

impl Library {
    /// Says that there is no example with this ID, and suggests the one that a search for its words finds.
    pub fn unknown_id(&self, id: &str) -> Text {
        let hits = self.search(&id.replace(['-', '_'], " "));
        match hits.first() {
            Some(hit) if !hit.is_weak => problems::other_example(id, &hit.example.id, &hit.example.title),
            _ => problems::no_example(id),
        }
    }

    /// The articles whose subjects a query names.
    pub fn articles(&self, query: &str) -> Vec<Article> {
        let query = self.index().query(query);
        let named = ARTICLES.into_iter().filter(|(term, _)| query.has_term(term));
        named.map(|(_, article)| article).collect()
    }

    /// Whether the search completes and corrects the words `typed` to the words `meant`.
    pub fn reads_as(&self, typed: &str, meant: &str) -> bool {
        self.index().speller.stems(typed) == lexicon::stems(meant)
    }

    /// Builds a piece of the index, so that the first search does not have to. Returns whether there is more to do.
    pub fn prepare_search(&self) -> bool {
        if self.index.finished.get().is_some() {
            return false;
        }
        let mut builder = self.take_index_builder();
        if builder.advance() {
            self.index.builder.replace(Some(builder));
        } else {
            self.index.finished.get_or_init(|| builder.finish());
        }
        true
    }

    fn index(&self) -> &Index {
        self.index.finished.get_or_init(|| self.take_index_builder().finish())
    }

    fn take_index_builder(&self) -> Box<IndexBuilder> {
        self.index
            .builder
            .take()
            .unwrap_or_else(|| Box::new(IndexBuilder::new(self)))
    }

    /// The examples that match a query. Direct matches come first, and the others follow by score.
    pub fn search(&self, query: &str) -> Vec<SearchHit> {
        let index = self.index();
        let query = index.query(query);
        let matches = ranking::rank(index, &query);
        let has_relevant_match = matches.iter().any(|found| found.fits);

        // Both thresholds are relative to the other matches, which are sorted best first.
        let listed_score_min = matches.first().map_or(0.0, |best| best.score * SHARE_MIN);
        let clear_lead_score = matches.get(3).map_or(0.0, |fourth| fourth.score + STRONG_LEAD_MIN);
        let strong_score_min = STRONG_SCORE_MIN.max(clear_lead_score);

        let (mut direct, others): (Vec<_>, Vec<_>) = matches
            .into_iter()
            .partition(|found| Directness::of(found, &query).is_some());
        direct.sort_by_cached_key(|found| Directness::of(found, &query));

        // Direct matches are never weak.
        let is_by_title = |found: &Match| found.indexed.title_contains(&query);
        let mut hits = Vec::with_capacity(direct.len());
        for found in &direct {
            hits.push(SearchHit {
                example: found.indexed.example.clone(),
                question: if is_by_title(found) { None } else { found.question },
                is_weak: false,
            });
        }

        // List the best title match again with its question, which takes the reader straight to the answer.
        if let Some(best) = direct.iter().find(|found| is_by_title(found))
            && best.question.is_some()
        {
            hits.push(SearchHit {
                example: best.indexed.example.clone(),
                question: best.question,
                is_weak: false,
            });
        }

        // Even an unrelated query has a best score, so the others are listed only if some example is relevant.
        if has_relevant_match {
            for found in others.iter().take_while(|found| found.score >= listed_score_min) {
                hits.push(SearchHit {
                    example: found.indexed.example.clone(),
                    question: found.question,
                    is_weak: found.score < strong_score_min && !found.indexed.has_same_terms(&query),
                });
            }
        }
        hits.truncate(RESULTS_MAX);
        hits
    }
}

/// Why an example is listed ahead of those that merely score well. The strongest reason sorts first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Directness {
    WholeTitle,
    /// The query is one of the example's keywords. For a common word such as "vote", this puts the example that
    /// teaches it ahead of the many whose titles mention it.
    Keyword,
    /// Shorter titles come first, because the query covers more of them.
    PartOfTitle {
        title_len: usize,
    },
}

impl Directness {
    fn of(Match { indexed, .. }: &Match, query: &Query) -> Option<Directness> {
        if indexed.title_equals(query) {
            Some(Directness::WholeTitle)
        } else if indexed.has_keyword(query) {
            Some(Directness::Keyword)
        } else if indexed.title_contains(query) {
            let title_len = indexed.title.len();
            Some(Directness::PartOfTitle { title_len })
        } else {
            None
        }
    }
}

/// The search index, which is finished by the first search at the latest.
#[derive(Clone, Debug, Default)]
pub(super) struct SearchIndex {
    builder: RefCell<Option<Box<IndexBuilder>>>,
    finished: OnceCell<Index>,
}

/// The index is only a cache, so it never makes two libraries unequal.
impl PartialEq for SearchIndex {
    fn eq(&self, _: &SearchIndex) -> bool {
        true
    }
}

impl Eq for SearchIndex {}
