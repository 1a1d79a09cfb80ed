//! Encodes a lesson as text for links and for the browser's storage. Version 1 must remain readable forever.
//!
//! A lesson link is a moment's link followed by `&lesson=` and the lesson. The page shows the moment as usual, with the
//! lesson beside it, so the same lesson can be attached to a student's own work.
//!
//! The lesson is `l1.` and the base64url of a deflated text of [records]:
//!
//! 1. The FNV-1a hash of all other lines, 32 bits, in decimal.
//! 2. The title, and the tag of the language.
//! 3. For each moment: its [target](LinkTarget), its title and its note.
//!
//! Extra fields in a record are ignored, so that more can be added within version 1.
//!
//! Beginning with the moment lets the link open without showing another cluster first, at the cost of containing that
//! moment twice.

use playground_text::{Text, lesson as words, problems};
use raft_sim::{pack, unpack};

use super::{Lesson, LinkTarget, MOMENTS_MAX, Moment, NOTE_MAX, TITLE_MAX, records, truncated};

const VERSION: &str = "l1.";
pub(super) const FIELD: &str = "&lesson=";
pub(super) const HAND_IN_FIELD: &str = "&by=";
/// Enough for the maximum number of moments, each with the longest code and the longest note.
const BYTES_MAX: usize = 10 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The link was written by a later version of the page.
    Newer,
    Damaged,
}

impl LinkError {
    pub fn problem(self) -> Text {
        problems::bad_link(match self {
            LinkError::Newer => words::of_newer_page(),
            LinkError::Damaged => words::damaged(),
        })
    }
}

impl Lesson {
    /// The fragment of a link that opens the lesson at its first moment, if it has one.
    pub fn link(&self) -> Option<String> {
        Some(format!("{}{FIELD}{}", self.moments.first()?.target, self.encode()))
    }

    /// Finds the lesson in a link, or in a text that contains such a link.
    pub fn in_link(text: &str) -> Option<Result<Lesson, LinkError>> {
        match Lesson::decode(field_in(text, FIELD)?) {
            Ok(lesson) if lesson.moments.is_empty() => Some(Err(LinkError::Damaged)),
            result => Some(result),
        }
    }

    pub fn encode(&self) -> String {
        let mut text = String::new();
        records::write(&mut text, &[&self.title, &self.lang]);
        for Moment { target, title, note } in &self.moments {
            records::write(&mut text, &[&target.to_string(), title, note]);
        }
        let hashed = format!("{}\n{text}", hash(&text));
        format!("{VERSION}{}", pack(&hashed))
    }

    /// Fails unless the text is exactly what [`Lesson::encode`] wrote.
    pub fn decode(code: &str) -> Result<Lesson, LinkError> {
        let Some(packed) = code.strip_prefix(VERSION) else {
            // A prefix such as "l2." is a later version. Anything else is damage.
            let version = code.strip_prefix('l').and_then(|rest| rest.split_once('.'));
            return Err(match version.map(|(version, _)| version.parse::<u64>()) {
                Some(Ok(2..)) => LinkError::Newer,
                _ => LinkError::Damaged,
            });
        };
        let text = unpack(packed, BYTES_MAX).ok_or(LinkError::Damaged)?;
        let (checksum, records) = text.split_once('\n').ok_or(LinkError::Damaged)?;
        if checksum != hash(records).to_string() {
            return Err(LinkError::Damaged);
        }
        // The hash is right, so a text that cannot be read comes from a newer version.
        parse_records(records).ok_or(LinkError::Newer)
    }
}

/// The suffix that is added to every link to the cluster while homework is open, so that the link keeps the task.
pub fn homework_suffix(lesson: &Lesson) -> Option<String> {
    lesson.is_homework().then(|| format!("{FIELD}{}", lesson.encode()))
}

/// Splits a link's fragment into what it opens, and its optional `Lesson` and `HandIn` fields.
pub(super) fn split_fields(fragment: &str) -> (&str, &str) {
    let field_starts = [FIELD, HAND_IN_FIELD]
        .into_iter()
        .filter_map(|field| fragment.find(field));
    fragment.split_at(field_starts.min().unwrap_or(fragment.len()))
}

/// The value that follows a field's name in a link. A trailing period belongs to the surrounding sentence and is
/// dropped.
pub(super) fn field_in<'a>(text: &'a str, field: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(field)?;
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    Some(rest.split(|letter| !is_part(letter)).next()?.trim_end_matches('.'))
}

fn parse_records(text: &str) -> Option<Lesson> {
    let mut records = records::read(text);
    let head = records.next()?;
    let moment = |record: Vec<String>| {
        let [target, title, note] = record.first_chunk()?;
        Some(Moment {
            target: LinkTarget::read(target)?,
            title: truncated(title, TITLE_MAX),
            note: truncated(note, NOTE_MAX),
        })
    };
    let [title, lang] = head.first_chunk()?;
    // Read one record more than the limit, to notice a lesson that has too many.
    let moments: Vec<Moment> = records.take(MOMENTS_MAX + 1).map(moment).collect::<Option<_>>()?;
    (moments.len() <= MOMENTS_MAX).then(|| Lesson {
        title: truncated(title, TITLE_MAX),
        lang: truncated(lang, TITLE_MAX),
        moments,
    })
}

/// Deflate has no checksum, so without this hash a typo in a link could change a task unnoticed.
fn hash(text: &str) -> u32 {
    const FNV_OFFSET_BASIS: u32 = 0x811c_9dc5;
    const FNV_PRIME: u32 = 0x0100_0193;
    let mix = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(FNV_PRIME);
    text.bytes().fold(FNV_OFFSET_BASIS, mix)
}
