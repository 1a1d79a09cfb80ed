//! The page's lesson state and its persistence.
//!
//! Local storage holds two lessons: the one that the user is preparing, and the one last taught. Other tabs share that
//! storage, so every edit first rereads it. A stored lesson that cannot be decoded is never overwritten.

use std::rc::Rc;

use playground_text::{Lang, Text, lesson as words};
use raft_playground::lesson::{Edit, HandIn, Lesson, LessonProgress, MOMENTS_MAX};
use raft_playground::model::example::OpenExample;

use crate::ui::storage::StorageItem;

/// This item is written only when the user edits the lesson, never when they open a link.
const OWN_LESSON: StorageItem = StorageItem::local("raft-playground-lesson");
const LAST_TAUGHT: StorageItem = StorageItem::local("raft-playground-last-lesson");

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Classroom {
    /// The lesson that the user is preparing.
    pub(crate) own_lesson: Rc<Lesson>,
    /// The lesson before the last removal; kept until the next edit.
    pub(crate) before_removal: Option<Rc<Lesson>>,
    /// Whether the latest edit is missing from storage.
    is_unstored: bool,
    /// Why the last edit failed or could not be stored.
    pub(crate) problem: Option<Text>,
    /// The lesson or homework that is open, and the position in it.
    pub(crate) progress: Option<LessonProgress>,
    /// The lesson most recently taught in this browser.
    pub(crate) last_taught: Option<LessonProgress>,
    /// The student's name and written answer.
    pub(crate) hand_in: HandIn,
    /// Whether the lecturer's pointer is switched on.
    pub(crate) is_pointing: bool,
    pub(crate) experiment: Option<Experiment>,
    /// After a reload: whether the puzzle attempt being opened is the user's own.
    pub(crate) awaits_own_attempt: bool,
    /// Whether full screen has yet to be restored. A reload exits it, and browsers only re-enter it on a key press.
    pub(crate) lacks_full_screen: bool,
}

/// The user's changes to an example. After a reload, they wait here until the example has been reopened.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Experiment {
    pub(crate) example_id: Rc<str>,
    /// The code of the changed recording.
    pub(crate) code: Rc<str>,
    pub(crate) is_playing: bool,
}

impl Classroom {
    /// Returns the name and answer for the open task, for editing. Any that belong to another task are discarded.
    pub(crate) fn hand_in_for(&mut self, open: Option<&OpenExample>) -> Option<&mut HandIn> {
        let lesson = self.progress.as_ref().map(LessonProgress::lesson);
        self.hand_in = HandIn::for_task(&self.hand_in, lesson, open)?;
        Some(&mut self.hand_in)
    }

    /// Rereads the stored lesson, because another tab may have changed it. Returns whether the lesson may be
    /// overwritten.
    pub(crate) fn read_stored(&mut self) -> bool {
        self.last_taught = LAST_TAUGHT.read().and_then(|text| LessonProgress::read(&text));
        match OWN_LESSON.read().map(|code| Lesson::decode(&code)) {
            Some(Ok(stored)) if !self.is_unstored && stored != *self.own_lesson => {
                self.own_lesson = Rc::new(stored);
                self.before_removal = None;
            }
            Some(Err(_)) => {
                self.problem = Some(words::unreadable());
                return false;
            }
            _ => {}
        }
        true
    }

    /// Applies an edit to the user's lesson and stores the result. A failure is left in `problem`.
    pub(crate) fn edit(&mut self, edit: Edit, lang: Lang) {
        self.problem = None;
        let may_store = self.read_stored();
        let before = self.own_lesson.clone();
        let removes = matches!(edit, Edit::Remove(_) | Edit::Clear);
        let adds = matches!(edit, Edit::Add(_));
        let was_applied = Rc::make_mut(&mut self.own_lesson).edit(edit, lang);
        if was_applied {
            self.before_removal = removes.then_some(before);
            self.store(may_store);
        } else if adds {
            self.problem = Some(words::full(MOMENTS_MAX as u64));
        }
    }

    /// Undoes the last removal, unless another tab has changed the lesson since.
    pub(crate) fn undo(&mut self) {
        let may_store = self.read_stored();
        if let Some(before) = self.before_removal.take() {
            self.own_lesson = before;
            self.store(may_store);
        }
    }

    /// Writes the user's lesson to storage if `may_store`. If the lesson remains unstored, `problem` says so.
    fn store(&mut self, may_store: bool) {
        let written = if may_store {
            OWN_LESSON.write(&self.own_lesson.encode())
        } else {
            None
        };
        self.is_unstored = written.is_none();
        if self.is_unstored {
            self.problem.get_or_insert_with(words::not_stored);
        }
    }

    /// Stores the class's progress, for next week or in case the tab is closed by mistake.
    pub(crate) fn store_progress(&self) {
        if let Some(progress) = &self.progress
            && !progress.lesson().is_homework()
        {
            LAST_TAUGHT.write(&progress.write());
        }
    }
}
