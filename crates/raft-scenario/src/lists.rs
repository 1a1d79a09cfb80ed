//! Joins texts into lists, with each language's punctuation.

use playground_text::{Text, grammar};

/// Quotes each wording and lists them as alternatives: `"fast", "slow" or "right"`.
pub(crate) fn one_of(wordings: &[&str]) -> Text {
    alternatives(wordings.iter().copied().map(grammar::quoted))
}

/// Like [`one_of`], but sorted and without repeats. A long list merges wordings that begin alike: "is …".
pub(crate) fn one_of_many(mut wordings: Vec<&str>) -> Text {
    const IN_FULL_MAX: usize = 24;
    fn first_word(wording: &str) -> &str {
        wording.split_once(' ').map_or(wording, |(first, _)| first)
    }
    wordings.sort_unstable();
    wordings.dedup();
    let is_long = wordings.len() > IN_FULL_MAX;
    let groups = wordings.chunk_by(|one, other| is_long && first_word(one) == first_word(other));
    alternatives(groups.map(|group| match group {
        [wording] => grammar::quoted(wording),
        _ => grammar::quoted(&format!("{} …", first_word(group[0]))),
    }))
}

/// Like [`one_of`], with the end of the line as the last alternative.
pub(crate) fn one_of_or_end(wordings: &[&str]) -> Text {
    let wordings = wordings.iter().copied().map(grammar::quoted);
    alternatives(wordings.chain([grammar::end_of_line()]))
}

fn alternatives(texts: impl Iterator<Item = Text>) -> Text {
    let mut texts: Vec<Text> = texts.collect();
    let last = texts.pop().expect("there is at least one alternative");
    match join(&texts, grammar::list) {
        Some(others) => grammar::either(others, last),
        None => last,
    }
}

/// Joins texts with a template that joins two. Returns `None` if there are no texts.
///
/// A script can make the list arbitrarily long, so it is split in halves to keep the nesting shallow.
pub(crate) fn join(texts: &[Text], pair: fn(Text, Text) -> Text) -> Option<Text> {
    if texts.len() < 2 {
        return texts.first().cloned();
    }
    let (first, second) = texts.split_at(texts.len() / 2);
    Some(pair(join(first, pair)?, join(second, pair)?))
}
