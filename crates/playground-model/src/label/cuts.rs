//! Cuts a key or a value down to a part that still tells it from similar ones. An ellipsis stands for what is missing.

use unicode_segmentation::UnicodeSegmentation;

/// Of many similar texts, only this many suggest a part to keep.
const OTHERS_MAX: usize = 8;

/// The part of a text that is kept.
#[derive(Clone, Copy)]
enum Part {
    Start,
    End,
    BothEnds,
    /// The end of a path, from a slash on.
    LastSegments,
    /// From this byte on.
    From(usize),
}

/// The first kind of cut that is telling at the greatest length that fits. `others` suggest where to look.
pub(super) fn cut<'a>(
    text: &str,
    others: impl IntoIterator<Item = &'a str>,
    fits: impl Fn(&str) -> bool,
    is_telling: impl Fn(&str) -> bool,
) -> Option<String> {
    // A word is recognized by its start. Names with numbers, and most other texts, also differ at the end.
    let natural = if text.contains('/') {
        Part::LastSegments
    } else if text.chars().all(char::is_alphabetic) {
        Part::Start
    } else {
        Part::BothEnds
    };
    let differences = others.into_iter().take(OTHERS_MAX);
    let differences = differences.map(|other| Part::From(common_prefix_len(text, other)));
    [natural, Part::BothEnds, Part::End, Part::Start]
        .into_iter()
        .chain(differences)
        .filter_map(|part| longest(text, part, &fits))
        .find(|form| is_telling(form))
}

/// Whether a text with ellipses could stand for `text`.
pub(super) fn could_be(form: &str, text: &str) -> bool {
    let (Some((start, _)), Some((_, end))) = (form.split_once('…'), form.rsplit_once('…')) else {
        return form == text;
    };
    let Some(mut rest) = text.strip_prefix(start).and_then(|rest| rest.strip_suffix(end)) else {
        return false;
    };
    form[start.len()..form.len() - end.len()].split('…').all(|piece| {
        let found = rest.split_once(piece);
        found.inspect(|(_, after)| rest = after).is_some()
    })
}

fn longest(text: &str, part: Part, fits: impl Fn(&str) -> bool) -> Option<String> {
    // The lengths end one letter short of the whole text.
    let lengths = (1..).zip(text.graphemes(true).skip(1)).map(|(length, _)| length);
    let forms = lengths.map(|length| match part {
        Part::Start => format!("{}…", start(text, length)),
        Part::End | Part::LastSegments => format!("…{}", end(text, length)),
        Part::BothEnds => format!("{}…{}", start(text, length.div_ceil(2)), end(text, length / 2)),
        Part::From(at) => {
            let kept = start(&text[at..], length);
            let after = if at + kept.len() < text.len() { "…" } else { "" };
            let before = if at > 0 { "…" } else { "" };
            format!("{before}{kept}{after}")
        }
    });
    let form = forms.take_while(|form| fits(form)).last()?;
    match (part, form.split_once('/')) {
        (Part::LastSegments, Some((_, segments))) if !segments.is_empty() => Some(format!("…/{segments}")),
        _ => Some(form),
    }
}

fn start(text: &str, letters: usize) -> &str {
    let after = text.grapheme_indices(true).nth(letters);
    after.map_or(text, |(at, _)| &text[..at])
}

fn end(text: &str, letters: usize) -> &str {
    let kept = text.grapheme_indices(true).rev().take(letters);
    kept.last().map_or("", |(at, _)| &text[at..])
}

/// In bytes.
fn common_prefix_len(one: &str, other: &str) -> usize {
    let pairs = one.graphemes(true).zip(other.graphemes(true));
    pairs
        .take_while(|(mine, theirs)| mine == theirs)
        .map(|(letter, _)| letter.len())
        .sum()
}
