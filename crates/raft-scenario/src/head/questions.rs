//! Pairs the header's questions with their answers and translations, in the order written.

use playground_text::{grammar, hints};

use super::partial_text::PartialText;
use crate::error::ParseError;
use crate::{LocalizedText, Question};

/// Texts, each with its line number.
pub(crate) type TextList = Vec<(usize, String)>;

#[derive(Default)]
pub(crate) struct QuestionLines {
    pub(super) questions_en: TextList,
    pub(super) questions_zh: TextList,
    pub(super) answers_en: TextList,
    pub(super) answers_zh: TextList,
}

impl QuestionLines {
    pub(super) fn finish(&self, last_line: usize) -> Result<Vec<Question>, ParseError> {
        let unpaired = |line| ParseError::missing(line, grammar::answer(), hints::pair_questions());
        if let Some(line) = self.first_unpaired_line() {
            return Err(unpaired(line));
        }
        let count = self.questions_en.len().max(self.questions_zh.len());
        (0..count)
            .map(|position| self.question(position).ok_or_else(|| unpaired(last_line)))
            .collect()
    }

    /// The line of the first question or answer that lacks its counterpart or its translation.
    fn first_unpaired_line(&self) -> Option<usize> {
        let mut pairs = vec![
            (&self.questions_en, &self.answers_en),
            (&self.questions_zh, &self.answers_zh),
        ];
        // A language can be missing altogether.
        if !self.questions_en.is_empty() && !self.questions_zh.is_empty() {
            pairs.push((&self.questions_en, &self.questions_zh));
        }
        pairs.into_iter().find_map(|(one, other)| {
            // If one list is longer, its first surplus text is at the shorter list's length.
            let (line, _) = one.get(other.len()).or(other.get(one.len()))?;
            Some(*line)
        })
    }

    /// Returns `None` if the question or its answer is empty.
    fn question(&self, position: usize) -> Option<Question> {
        Some(Question {
            question: localized(&self.questions_en, &self.questions_zh, position)?,
            answer: localized(&self.answers_en, &self.answers_zh, position)?,
        })
    }
}

fn localized(en: &TextList, zh: &TextList, position: usize) -> Option<LocalizedText> {
    let [en, zh] = [en, zh].map(|texts| texts.get(position).map(|(_, text)| text.clone()));
    PartialText { en, zh }.into_localized()
}
