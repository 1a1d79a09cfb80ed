//! What the user can ask of lessons, and of the page in front of a class.

use std::rc::Rc;

use raft_playground::lesson::Edit;

use super::Intent;

/// Moments are given by their index.
#[derive(Clone)]
pub(crate) enum LessonIntent {
    /// The keys of a presenter's remote.
    Forward,
    Backward,
    TogglePointer,
    /// A link was opened, which may contain a lesson.
    LinkOpened(Rc<str>),
    PageLeft,
    PageReloaded,
    /// The user opens the menu.
    Look,
    Keep,
    Edit(Edit),
    /// Brings back what was removed last.
    Undo,
    Show(usize),
    CopyLink,
    CopyHomework(usize),
    Save,
    Hold(Which),
    /// Adds the moments of another lesson to the user's own.
    Adopt(Which),
    GoTo(usize),
    GoBack,
    Close,
    /// The example that was open before a reload is open again.
    ResumeExperiment,
    /// After a reload: the moves in the open puzzle are the user's own.
    AdoptAttempt,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Which {
    Mine,
    /// The lesson that was held last.
    Last,
    /// The course with this index.
    Ready(usize),
}

impl From<LessonIntent> for Intent {
    fn from(intent: LessonIntent) -> Intent {
        Intent::Classroom(intent)
    }
}
