//! The name, the ID and the written answer that a student adds to a link. Version 1 must remain readable forever.
//!
//! They follow the link as `&by=b1.` and the base64url of one deflated [record](records): the name, the answer, and
//! then the ID if there is one.

use std::rc::Rc;

use playground_model::example::{ExampleKind, OpenExample};
use raft_sim::{pack, unpack};

use super::link::{HAND_IN_FIELD, LinkError, field_in};
use super::{Lesson, NOTE_MAX, TITLE_MAX, records, truncated};

const VERSION: &str = "b1.";
/// The task name shared by all homework lessons. One name is enough, because opening another lesson replaces the
/// student's name and answer anyway.
const HOMEWORK: &str = "homework";
/// The limit for an unpacked record. The name and the ID are limited like a title, and the answer like a note. A
/// character takes up to four bytes in UTF-8, and one more character's worth leaves room for the separators.
const RECORD_BYTES_MAX: usize = 4 * (2 * TITLE_MAX + NOTE_MAX + 1);

/// What a student hands in for a *task*: a puzzle, or a lesson that was set as homework.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandIn {
    /// The task that the name and answer belong to, so that they don't follow the reader to the next puzzle. Either a
    /// puzzle's id or [`HOMEWORK`].
    task: Rc<str>,
    pub name: Rc<str>,
    /// Tells namesakes apart. It is optional.
    pub id: Rc<str>,
    pub answer: Rc<str>,
}

impl HandIn {
    /// Returns the hand-in for the open task: `last` if it belongs to that task, and otherwise a blank one. Homework
    /// takes precedence over an open puzzle. Returns `None` if neither is open.
    pub fn for_task(last: &HandIn, lesson: Option<&Lesson>, open: Option<&OpenExample>) -> Option<HandIn> {
        let task = if lesson.is_some_and(Lesson::is_homework) {
            HOMEWORK.into()
        } else if let Some(open) = open
            && open.kind == ExampleKind::Puzzle
        {
            open.example.id.clone()
        } else {
            return None;
        };
        if task == last.task {
            return Some(last.clone());
        }
        Some(HandIn {
            task,
            ..HandIn::default()
        })
    }

    pub fn is_empty(&self) -> bool {
        [&self.name, &self.id, &self.answer]
            .iter()
            .all(|text| text.trim().is_empty())
    }

    /// The name and the ID, for the browser to remember.
    pub fn signature(&self) -> String {
        let mut record = String::new();
        records::write(&mut record, &[self.name.trim(), self.id.trim()]);
        record
    }

    /// Takes the name and the ID from a [`signature`](HandIn::signature), unless it has no name.
    pub fn sign(&mut self, signature: &str) {
        if let Some([name, id]) = records::read(signature).next().as_deref()
            && !name.trim().is_empty()
        {
            self.name = truncated(name, TITLE_MAX);
            self.id = truncated(id, TITLE_MAX);
        }
    }

    /// The text to append to a link; `None` if all fields are blank.
    pub fn suffix(&self) -> Option<String> {
        if self.is_empty() {
            return None;
        }
        let mut fields = vec![self.name.trim(), self.answer.trim()];
        if !self.id.trim().is_empty() {
            fields.push(self.id.trim());
        }
        let mut record = String::new();
        records::write(&mut record, &fields);
        Some(format!("{HAND_IN_FIELD}{VERSION}{}", pack(&record)))
    }

    /// The hand-in in a link. Returns `None` if the link has no `&by=` field, and an error if it is
    /// damaged.
    pub fn in_link(link: &str) -> Option<Result<HandIn, LinkError>> {
        let code = field_in(link, HAND_IN_FIELD)?;
        // The field does not name its task, so take that from the rest of the link.
        let task = match Lesson::in_link(link) {
            Some(_) => HOMEWORK,
            None => field_in(link, "puzzle=").unwrap_or_default(),
        };
        Some(HandIn::decode(task, code).ok_or(LinkError::Damaged))
    }

    /// Decodes the value of a link's `&by=` field. Returns `None` if it is damaged or has another version.
    fn decode(task: &str, code: &str) -> Option<HandIn> {
        let packed = code.strip_prefix(VERSION)?;
        let text = unpack(packed, RECORD_BYTES_MAX)?;
        let record = records::read(&text).next()?;
        let [name, answer] = record.first_chunk()?;
        let id = record.get(2).map_or("", String::as_str);
        Some(HandIn::of([task, name, answer, id]))
    }

    /// Rebuilds a hand-in from its [`fields`](HandIn::fields), and truncates those that are too long.
    pub(super) fn of([task, name, answer, id]: [&str; 4]) -> HandIn {
        HandIn {
            task: task.into(),
            name: truncated(name, TITLE_MAX),
            id: truncated(id, TITLE_MAX),
            answer: truncated(answer, NOTE_MAX),
        }
    }

    pub(super) fn fields(&self) -> [&str; 4] {
        [&self.task, &self.name, &self.answer, &self.id]
    }
}
