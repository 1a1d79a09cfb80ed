//! The markup in an author's text: backticks enclose code, and outside them, `S1` to `S9` refer to servers and `C1` to
//! a client.

use playground_text::Names;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub text: String,
    pub is_code: bool,
}

impl Span {
    /// A text without markup.
    pub fn words(text: String) -> Span {
        Span { text, is_code: false }
    }
}

/// Splits a text into words and code. A backtick without a partner is an ordinary character.
pub fn spans(text: &str, names: Names) -> Vec<Span> {
    let words = |text| Span::words(with_names(text, names));
    let mut spans = Vec::new();
    let mut rest = text;
    while let Some((before, quoted)) = rest.split_once('`')
        && let Some((code, after)) = quoted.split_once('`')
    {
        spans.extend([
            words(before),
            Span {
                text: code.to_owned(),
                is_code: true,
            },
        ]);
        rest = after;
    }
    spans.push(words(rest));
    spans.retain(|span| !span.text.is_empty());
    spans
}

/// A text for places that cannot show code.
pub fn plain(text: &str, names: Names) -> String {
    spans(text, names).into_iter().map(|span| span.text).collect()
}

/// Whether a text has a label such as "x=1", and not merely as part of "x=10".
pub fn names(text: &str, label: &str) -> bool {
    let continues = |letter: char| letter.is_ascii_alphanumeric();
    text.match_indices(label)
        .any(|(at, _)| !text[..at].ends_with(continues) && !text[at + label.len()..].starts_with(continues))
}

/// Replaces each whole word from `S1` to `S9` with that server's name, and `C1` or `c1` with that client's if it has
/// one. `S10` and `OS1` stay as they are.
fn with_names(text: &str, names: Names) -> String {
    let is_boundary = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
    let pieces = text.split_inclusive(is_boundary).flat_map(|piece| {
        let (word, boundary) = piece.split_at(piece.trim_end_matches(is_boundary).len());
        match word.as_bytes() {
            [b'S', digit @ b'1'..=b'9'] => [names.of((digit - b'0').into()), boundary.into()],
            [b'C' | b'c', ..] if let Some(name) = word[1..].parse().ok().and_then(|client| names.of_client(client)) => {
                [name.into(), boundary.into()]
            }
            _ => [word.into(), boundary.into()],
        }
    });
    pieces.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_get_their_names_outside_code() {
        let names = Names::new(&["a", "b", "c"]);
        assert_eq!(
            plain("S1’s log, 由S2写入 `S3`; S4, S10, OS1 `", names),
            "a’s log, 由b写入 S3; S4, S10, OS1 `"
        );
        let is_code: Vec<bool> = spans("`member add` adds S1", names)
            .iter()
            .map(|span| span.is_code)
            .collect();
        assert_eq!(is_code, [true, false]);
    }
}
