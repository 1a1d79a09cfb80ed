//! A text format with one record per line and tabs between the fields. Within a field, `\t`, `\n` and `\\` stand for a
//! tab, a line break and a backslash.
//!
//! Lessons and saved visits use this format. Stored data needs its parser forever, so serde could not replace it.

/// Appends one record to `text`.
pub(super) fn write(text: &mut String, fields: &[&str]) {
    for (nth, field) in fields.iter().enumerate() {
        if nth > 0 {
            text.push('\t');
        }
        for letter in field.chars() {
            match letter {
                '\t' => text.push_str("\\t"),
                '\n' => text.push_str("\\n"),
                '\\' => text.push_str("\\\\"),
                letter => text.push(letter),
            }
        }
    }
    text.push('\n');
}

/// The fields of each record. Every record has at least one field, which may be empty.
pub(super) fn read(text: &str) -> impl Iterator<Item = Vec<String>> {
    text.split_terminator('\n')
        .map(|record| record.split('\t').map(unescaped).collect())
}

fn unescaped(field: &str) -> String {
    let mut letters = field.chars();
    let next = || {
        Some(match letters.next()? {
            '\\' => match letters.next()? {
                't' => '\t',
                'n' => '\n',
                letter => letter,
            },
            letter => letter,
        })
    };
    std::iter::from_fn(next).collect()
}

/// Writes one digit per flag.
pub(super) fn write_flags(flags: &[bool]) -> String {
    flags.iter().map(|&is_set| if is_set { '1' } else { '0' }).collect()
}

pub(super) fn read_flags(field: &str) -> Vec<bool> {
    field.bytes().map(|digit| digit == b'1').collect()
}
