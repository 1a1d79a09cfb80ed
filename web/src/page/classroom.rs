//! The page's lesson state and its persistence.
//!
//! A lesson is a list of moments, such as examples and recorded clusters, that a teacher prepares and then presents.
//! Homework is opened like a lesson, and a student hands it in with a name and a written answer.
//!
//! Local storage holds two lessons: the one that the user is preparing, and the one last taught. Other tabs share that
//! storage, so every edit first rereads it. A stored lesson that cannot be decoded is never overwritten.

use std::rc::Rc;

use playground_session::lesson::{Edit, HandIn, Lesson, LessonProgress, MOMENTS_MAX};
use playground_session::model::example::OpenExample;
use playground_text::{Lang, Text, lesson as words};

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
    has_unstored_edit: bool,
    /// Whether the link to `own_lesson` includes the solutions of custom puzzles.
    pub(crate) includes_solutions: bool,
    /// Why the last edit failed or could not be stored.
    pub(crate) problem: Option<Text>,
    /// The lesson or homework that is open, and the position in it.
    pub(crate) progress: Option<LessonProgress>,
    /// The lesson most recently taught in this browser.
    pub(crate) last_taught: Option<LessonProgress>,
    /// The student's name, ID and written answer.
    pub(crate) hand_in: HandIn,
    /// Whether `hand_in` came with a link, and nothing says that it is this user's.
    pub(crate) is_hand_in_foreign: bool,
    /// Whether the lecturer's pointer is switched on.
    pub(crate) is_pointing: bool,
    /// After a reload: the user's changes that have yet to be restored.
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
    /// The whole visit that it belongs to, which another reload must find while the experiment is being replayed.
    pub(crate) visit: Rc<str>,
}

impl Classroom {
    /// Returns the name and answer for the open task, for editing. Any that belong to another task are discarded.
    pub(crate) fn hand_in_for(&mut self, open: Option<&OpenExample>) -> Option<&mut HandIn> {
        let lesson = self.progress.as_ref().map(LessonProgress::lesson);
        self.hand_in = HandIn::for_task(&self.hand_in, lesson, open)?;
        Some(&mut self.hand_in)
    }

    /// Somebody who starts over from a classmate's link does not take that classmate's name and answer along.
    pub(crate) fn drop_foreign_hand_in(&mut self) {
        if std::mem::take(&mut self.is_hand_in_foreign) {
            self.hand_in = HandIn::default();
        }
    }

    /// Reloads both lessons, because another tab may have changed them. Returns whether the user's stored lesson may
    /// be overwritten, which it may unless it cannot be decoded.
    pub(crate) fn read_stored(&mut self) -> bool {
        self.last_taught = LAST_TAUGHT.read().and_then(|text| LessonProgress::read(&text));

        let Some(code) = OWN_LESSON.read() else {
            return true;
        };
        let Ok(stored) = Lesson::decode(&code) else {
            self.problem = Some(words::unreadable());
            return false;
        };

        // Adopt another tab's changes, unless that would lose an edit that exists only in this tab.
        if !self.has_unstored_edit && stored != *self.own_lesson {
            self.own_lesson = Rc::new(stored);
            // Undoing a removal would now also undo the other tab's changes.
            self.before_removal = None;
        }
        true
    }

    /// Applies an edit to the user's lesson and stores the result. A failure is left in `problem`.
    pub(crate) fn edit(&mut self, edit: Edit, lang: Lang) {
        self.problem = None;
        let may_store = self.read_stored();
        let before = self.own_lesson.clone();
        let is_removal = matches!(edit, Edit::Remove(_) | Edit::Clear);
        let is_addition = matches!(edit, Edit::Add(_));

        let was_applied = Rc::make_mut(&mut self.own_lesson).edit(edit, lang);
        if was_applied {
            self.before_removal = is_removal.then_some(before);
            self.store(may_store);
        } else if is_addition {
            // The lesson has no room for another moment.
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
        let is_stored = may_store && OWN_LESSON.write(&self.own_lesson.encode()).is_some();
        self.has_unstored_edit = !is_stored;
        if self.has_unstored_edit {
            // Keep a more specific problem, such as an unreadable lesson.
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
